import BrokerNode
import TestSupport
import Testing

@Suite("A catalog whose only count is Stock On Hand", .serialized, .broker)
struct StockOnHandTests {
    private func write(secondCount: String, in shop: Terminals) async throws {
        try await shop.paste(#"printf 'SKU,Name,Stock On Hand\n1,Tea,7\n2,Rice,\#(secondCount)\n' >a.csv"#)
    }

    @Test(
        "an import ignores the column on request, or if it is invalid and no flag asks for it",
        arguments: [
            ("3", "--columns=stock=", 0, 50, "No count was read"),
            ("2.5", "--json", 0, 50, "line 3"),
            ("2.5", "--on-hand", 1, 50, "Nothing was imported"),
            ("2.5", "--skip-bad-rows", 0, 7, "Skipped"),
            ("2.5", "--columns=stock=Stock On Hand", 1, 50, "Nothing was imported"),
            ("2.5", "--columns=stock_on_hand=Stock On Hand", 1, 50, "Nothing was imported"),
        ]
    )
    func imported(count: String, flag: String, exit: Int, stock: Int, message: String) async throws {
        try await Terminals.run { shop in
            for program in ["order-service", "inventory-worker"] { try await shop.startReady(program) }
            try await write(secondCount: count, in: shop)
            let run = try await shop.orderctl("stock", "--import", "a.csv", flag)
            #expect(run.exit == .code(Int32(exit)) && run.error.contains(message), "\(run)")
            #expect(try await shop.stock() == stock)
        }
    }

    @Test("the warnings about an invalid value do not advise naming the column")
    func advice() async throws {
        try await Terminals.run { shop in
            for program in ["order-service", "inventory-worker"] { try await shop.startReady(program) }
            try await write(secondCount: "2.5", in: shop)
            #expect(try await !shop.paste("orderctl stock --import a.csv").error.contains("--columns"))
        }
    }

    @Test("--on-hand reads the column despite --columns stock=")
    func onHand() async throws {
        try await Terminals.run { shop in
            for program in ["order-service", "inventory-worker"] { try await shop.startReady(program) }
            try await write(secondCount: "3", in: shop)
            try await shop.paste("orderctl stock --import a.csv --columns stock= --on-hand")
            #expect(try await shop.stock() == 7)
        }
    }

    @Test("inventory starts despite an invalid value, and names its row")
    func start() async throws {
        try await Terminals.run { shop in
            try await write(secondCount: "2.5", in: shop)
            try await shop.startReady("order-service")
            let worker = try await shop.startReady("inventory-worker", ["CATALOG_FILE": "a.csv"])
            _ = try await worker.line(containing: "line 3", "2.5")
            #expect(worker.count("orderctl stock --import") == 1, "\(worker.transcript)")
            #expect(try await shop.stock() == 0)
        }
    }
}
