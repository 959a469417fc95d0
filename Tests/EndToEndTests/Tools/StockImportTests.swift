import TestSupport
import Testing

@Suite("orderctl stock --import", .serialized, .broker, .tags(.postgreSQL))
struct StockImportTests {
    @Test(
        "a catalog can count in stockOnHand, unless it has another count, and a new product without a name gets a warning"
    )
    func catalog() async throws {
        try await Terminals.run { shop in
            for program in ["order-service", "inventory-worker"] { try await shop.startReady(program) }
            let first = try await shop.paste(
                #"printf 'sku,name,stockOnHand\nA,,7\n1,,8\n' >a.csv; orderctl stock --import a.csv"#
            )
            #expect(first.error == "Warning: New products without a name have their SKU as their name: A")
            #expect(try await shop.stock(of: "A") == 7)
            for (column, flag, count) in [("stock", "--on-hand", 3), ("On hand", "", 4)] {
                try await shop.paste(
                    #"printf 'sku,stockOnHand,\#(column)\nA,9,\#(count)\n' >a.csv; orderctl stock --import a.csv \#(flag)"#
                )
                #expect(try await shop.stock(of: "A") == count)
            }
        }
    }
}
