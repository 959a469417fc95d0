import TestSupport
import Testing

@Suite("Changes of the stock with orderctl", .serialized, .broker, .tags(.core, .postgreSQL))
struct StockImportTests {
    @Test(
        "a catalog can count in stockOnHand, unless it has another count, and a new product without a name gets a warning"
    )
    func catalog() async throws {
        try await Terminals.run { shop in
            for program in ["order-service", "inventory-worker"] { try await shop.startReady(program) }
            let first = try await shop.paste(
                #"printf 'sku,name,stockOnHand\nA,,7\n1,,8\n' >a.csv; orderctl stock --import a.csv --on-hand"#
            )
            #expect(first.error == "Warning: New products without a name have their SKU as their name: A")
            #expect(try await shop.stock(of: "A") == 7)
            for (column, count) in [("stock", 3), ("On hand", 4)] {
                try await shop.paste(
                    #"printf 'sku,stockOnHand,\#(column)\nA,9,\#(count)\n' >a.csv; orderctl stock --import a.csv --on-hand"#
                )
                #expect(try await shop.stock(of: "A") == count)
            }
        }
    }

    @Test("a variant that takes the title of the row above gets a warning only if that replaces its name")
    func sortedCatalog() async throws {
        try await Terminals.run { shop in
            for program in ["order-service", "inventory-worker"] { try await shop.startReady(program) }
            func warning(importing rows: String) async throws -> String {
                let header = "name,slug,sku,Option Value 1,stock"
                return try await shop.paste(#"printf '\#(header)\n\#(rows)' >a.csv; orderctl stock --import a.csv"#)
                    .error
            }
            for _ in 1...2 { #expect(try await warning(importing: #"Tea,tea,A,S,1\n,,B,L,1\nMug,mug,C,S,1"#) == "") }
            #expect(try await warning(importing: #"Tea,tea,A,S,1\nMug,mug,C,S,1\n,tea,B,L,1"#) == "")
            #expect(try await shop.paste("orderctl stock B").output.contains("Tea - L"))
            let text = try await warning(importing: #"Tea,tea,A,S,1\nMug,mug,C,S,1\n,,B,L,1"#)
            #expect(text.contains("replaces their names") && text.hasSuffix(": B"), "\(text)")
        }
    }

    @Test("a negative delivery subtracts once, never below 0, and creates no product")
    func subtraction() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            let inventory = try await shop.startReady("inventory-worker").address()
            try await shop.paste("orderctl stock 1 --set 3; orderctl stock 1 --add=-1")
            for (arguments, error) in [("1 --add=-3", "its stock is 2"), ("NEW --add=-1 --name New", "does not exist")]
            {
                #expect(try await shop.paste("! orderctl stock \(arguments)").error.contains(error))
            }
            let request = """
                curl -sf \(inventory)/stock/1 -H "Authorization: Bearer $(cat .run/operator.key)" \
                -H 'Content-Type: application/json' -H 'Idempotency-Key: a' -d '{"add":-2}'
                """
            try await shop.paste("\(request); \(request); ! orderctl stock NEW")
            #expect(try await shop.stock(of: "1") == 0)
        }
    }
}
