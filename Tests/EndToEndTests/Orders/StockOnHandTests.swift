import BrokerNode
import TestSupport
import Testing

@Suite("A catalog whose only count is Stock On Hand", .serialized, .broker)
struct StockOnHandTests {
    private func write(secondCount: String, in shop: Terminals) async throws {
        try await shop.paste(#"printf 'SKU,Name,Stock On Hand\n1,Tea,7\n2,Rice,\#(secondCount)\n' >a.csv"#)
    }

    @Test(
        "an import refuses an invalid value, unless a flag skips its row or the column",
        arguments: [
            (["--columns=stock="], 0, 50, "No count was read"),
            ([], 1, 50, "line 3"),
            (["--on-hand"], 1, 50, "line 3"),
            (["--on-hand", "--skip-bad-rows"], 0, 7, "Skipped"),
            (["--columns=stock=Stock On Hand"], 1, 50, "line 3"),
            (["--columns=stock_on_hand=Stock On Hand"], 1, 50, "line 3"),
        ] as [([String], Int, Int, String)]
    )
    func imported(flags: [String], exit: Int, stock: Int, message: String) async throws {
        try await Terminals.run { shop in
            for program in ["order-service", "inventory-worker"] { try await shop.startReady(program) }
            try await write(secondCount: "2.5", in: shop)
            let run = try await ProgramUnderTest.run(
                "orderctl",
                ["stock", "--import", "a.csv"] + flags,
                environment: shop.host.environment,
                in: shop.directory.path
            )
            #expect(run.exit == .code(Int32(exit)) && run.error.contains(message), "\(run)")
            #expect(try await shop.stock() == stock)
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
}
