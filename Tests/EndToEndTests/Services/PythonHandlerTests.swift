import BrokerNode
import Curl
import SystemPackage
import TestSupport
import Testing

@Suite("The guide's HTTP handler in Python", .broker)
struct PythonHandlerTests {
    @Test("it counts each order once, after an outage and a repeat, and has a journey, the audit and scale")
    func guide() async throws {
        let blocks = try DocumentationTests.page("Guides/Services").only("## Use another language").blocks
        try #require(blocks.map(\.language) == ["python", "sh", "sh"])
        #expect(try blocks[0].text + "\n" == DocumentationPage.read("Sources/Examples/tally.py"))
        let port = try FreePort.reserve()
        let text = blocks.map { $0.text.replacing("9000", with: "\(port)") }
        try await Terminals.run { shop in
            // `up` looks for workers beside its real path, so it must be a copy. A release build needs its runtime there, too.
            try await shop.paste(
                """
                mkdir -p .build/debug Config Sources/Examples
                printf '%s\\n' \(text[0].shellQuoted) >Sources/Examples/tally.py
                cp \(PackageLayout.programs)/orderctl .build/debug
                ln -s \(PackageLayout.programs)/swift-runtime .build/debug
                ln -s \(PackageLayout.programs)/order-service \(PackageLayout.programs)/*-worker .build/debug
                rm -f .build/debug/tally-worker
                """
            )
            let start = text[1].replacing("Config/run", with: "exec .build/debug/orderctl up --json")
            let ports = ["HTTP_PORT": "\(try FreePort.reserve())", "DASHBOARD_PORT": "\(try FreePort.reserve())"]
            let up = try await shop.launch("/bin/bash", ports, arguments: ["-ec", start])
            do {
                _ = try await up.line(containing: "order_service", within: .seconds(120))
                try await countOrders(in: shop, startingHandlerWith: text[2], port: port)
            } catch {
                Issue.record(error)
            }
            // `Terminals` would kill it, which leaves its programs running.
            await up.stop()
        }
    }

    private func countOrders(in shop: Terminals, startingHandlerWith command: String, port: UInt16) async throws {
        try await shop.paste(
            "orderctl scale tally=2; orderctl submit --user 123 --product 1 --quantity 1 --price 1 --count 3"
        )
        try await shop.finding("endpoint is unavailable")

        let handler = try await shop.launch(
            "/bin/bash",
            arguments: ["-ec", command.replacing("python3", with: "exec python3")]
        )
        _ = try await handler.line(containing: "Orders: 3", within: .seconds(90))
        try await eventually("each order has a result") {
            try await shop.count("journey WHERE service = 'tally' AND state = 'done'", of: "order-service") == 3
        }
        #expect(try await shop.paste("orderctl audit").output.contains(/tally +3/))
        try await shop.paste("orderctl events replay --to tally --again")
        try await eventually("the repeats change nothing") { handler.count("Orders: 3") == 4 }
        let unsigned = HTTPRequest("POST", "http://127.0.0.1:\(port)/", body: Array("{}".utf8))
        #expect(try await shop.http.send(unsigned).status == 401)
    }
}
