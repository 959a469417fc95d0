import BrokerNode
import Curl
import ServiceKit
import SystemPackage
import TestSupport
import Testing

@Suite("A link to webhooks-worker, with a receiver in Python", .broker)
struct PythonHandlerTests {
    private let secret = "whsec_" + String(repeating: "A", count: 32)

    @Test("it counts each order once, after an outage and a repeat, and has a journey, the audit and scale")
    func linkedService() async throws {
        let port = try FreePort.reserve()
        let program = try DocumentationPage.read("Sources/Examples/tally.py").replacing("9000", with: "\(port)")
        try await Terminals.run { shop in
            // `up` looks for workers beside its real path, so it must be a copy. A release build needs its runtime there, too.
            try await shop.paste(
                """
                mkdir -p .build/debug Config
                printf '%s\\n' \(program.shellQuoted) >tally.py
                cp \(PackageLayout.programs)/orderctl .build/debug
                ln -s \(PackageLayout.programs)/swift-runtime .build/debug
                ln -s \(PackageLayout.programs)/order-service \(PackageLayout.programs)/*-worker .build/debug
                rm -f .build/debug/tally-worker
                """
            )
            let start = """
                ln -s webhooks-worker .build/debug/tally-worker
                echo 'endpoint: {url: "http://127.0.0.1:\(port)", events: order.created}' >Config/tally-worker.yaml
                ENDPOINT_SECRET=\(secret) exec .build/debug/orderctl up --json
                """
            let ports = ["HTTP_PORT": "\(try FreePort.reserve())", "DASHBOARD_PORT": "\(try FreePort.reserve())"]
            let up = try await shop.launch("/bin/bash", ports, arguments: ["-ec", start])
            do {
                _ = try await up.line(containing: "order_service", within: .seconds(120))
                try await countOrders(in: shop, port: port)
            } catch {
                Issue.record(error)
            }
            // `Terminals` would kill it, which leaves its programs running.
            await up.stop()
        }
    }

    private func countOrders(in shop: Terminals, port: UInt16) async throws {
        try await shop.paste(
            "orderctl scale tally=2; orderctl submit --user 123 --product 1 --quantity 1 --price 1 --count 3"
        )
        try await shop.finding("endpoint is unavailable")

        let handler = try await shop.launch(
            "/usr/bin/python3",
            ["TALLY_SECRET": secret],
            arguments: ["-u", "tally.py"]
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
