import BrokerNode
import Curl
import FoundationEssentials
import ServiceKit
import TestSupport
import Testing

@Suite("Workers that need more from orderctl up", .serialized, .broker)
struct FurtherWorkersTests {
    private static let environment = [
        "HTTP_PORT": "0", "DASHBOARD_PORT": "0", "SHIPPING_MANUAL": "false",
        "HTTP_KEYS": APIKeys.entry(name: "shop", scopes: "admin", key: "secret-of-the-shop"),
    ]

    private func call(
        _ method: String,
        _ path: String,
        key: String = "secret-of-the-shop",
        _ system: OrderSystem
    )
        async throws -> HTTPResponse
    {
        let url = try system.state().order_service + path
        return try await system.http.send(HTTPRequest(method, url, headers: [("Authorization", "Bearer \(key)")]))
    }

    private func listed(_ system: OrderSystem) async throws -> [String]? {
        try decode([String: [String]].self, await call("GET", "/event-types", system).text)["listed"]
    }

    @Test("up lists the awaited types, and a worker that is started by hand gets its settings and its key")
    func atStart() async throws {
        struct UpFile: Decodable { var environments: [String: [String: String]] }
        let environment = Self.environment.merging(["EVENT_TYPES": "parcel.scanned", "PAYMENT_DEADLINE": "1s"]) { $1 }
        try await OrderSystem.run(["--workers", "fulfillment=1"], environment: environment) { system in
            let types = ["order.reserved", "parcel.scanned", "payment.completed", "payment.refunded"]
            #expect(try await listed(system) == types)
            #expect(try await system.orderctl("topology", "check").exit == .code(0))
            let doctor = try await system.orderctl("doctor")
            #expect(doctor.exit == .code(0) && !doctor.output.contains("event.types"), "\(doctor.output)")
            try await system.killAndAwaitRestart("order-service")
            try await eventually("the types are listed after a restart") { try await listed(system) == types }

            let file = try decode(UpFile.self, DocumentationPage.read(system.directory.text(of: "up.json")))
            let key = try #require(file.environments["fulfillment"]?["ORDER_SERVICE_KEY"])
            #expect(try await call("GET", "/orders", key: key, system).status == 403)
            #expect(try await system.orderctl("scale", "fulfillment=0").exit == .code(0))
            try await ProgramUnderTest.with("fulfillment-worker", environment: ["UP_DIRECTORY": system.directory.text])
            {
                worker in
                let order = try await system.orderctl("submit", "--user=1", "--product=1", "--quantity=1", "--price=2")
                #expect(order.exit == .code(0), "\(order.error)")
                try await eventually(within: .seconds(60), "the unpaid order is canceled") {
                    try await system.count("orders WHERE status = 'canceled'", of: "order-service") == 1
                }
                #expect(!(worker.transcript + system.up.transcript).contains(key))
            }
        }
    }

    @Test("workers that are only built change nothing; scale and doctor name one that starts without its types")
    func later() async throws {
        try await OrderSystem.run(environment: Self.environment) { system in
            #expect(try await listed(system) == [])
            for queue in ["fulfillment", "webhooks"] {
                #expect(try await system.management("GET", "queues/{vhost}/\(queue)").status == 404)
            }
            for command in ["doctor", "audit"] {
                let finished = try await system.orderctl(command)
                #expect(finished.exit == .code(0) && !finished.output.contains(/fulfillment|webhooks/), "\(finished)")
            }
            let webhooks = try await system.orderctl("scale", "webhooks=1")
            #expect(webhooks.exit == .code(78) && webhooks.error.contains("endpoint.url"))

            let scale = try await system.orderctl("scale", "fulfillment=2", "--json")
            #expect(scale.exit == .code(0) && scale.output.hasPrefix("["))
            #expect(scale.error.contains("fulfillment waits for order.reserved, payment.completed"), "\(scale.error)")
            let doctor = try await system.orderctl("doctor")
            #expect(doctor.exit == .code(1) && doctor.output.contains(/✗ fulfillment +waits for order.reserved/))
            #expect(doctor.output.contains("EVENT_TYPES=order.reserved,payment.completed"), "\(doctor.output)")

            // Without `up`, only the broker knows these workers.
            let state = try system.state()
            let remote = try system.host.environment.merging([
                "ORDER_SERVICE_URL": state.order_service, "ORDER_SERVICE_KEY": "secret-of-the-shop",
            ]) { $1 }
            try await eventually("doctor finds them through their connections") {
                try await ProgramUnderTest.runOrderctl(["doctor"], environment: remote).output
                    .contains(/✗ fulfillment +waits for order.reserved/)
            }
        }
    }

    @Test("up starts webhooks-worker if it has an endpoint, and logs none of its secrets")
    func webhooks() async throws {
        let secret = Data(repeating: 7, count: 24).base64EncodedString()
        try await PythonServer.run("webhook_server", ["unused"]) { receiver in
            let endpoint = [
                "ENDPOINT_URL": "http://127.0.0.1:\(receiver.port)/?t=t0ken", "ENDPOINT_SECRET": "whsec_\(secret)",
            ]
            try await OrderSystem.run(environment: Self.environment.merging(endpoint) { $1 }) { system in
                #expect(try await system.orderctl("scale", "webhooks=2").exit == .code(0))
                let doctor = try await system.orderctl("doctor")
                #expect(doctor.exit == .code(0) && doctor.output.contains("webhooks 2"), "\(doctor.output)")
                for text in [secret, "t0ken"] { #expect(!(system.up.transcript + doctor.output).contains(text)) }
            }
        }
    }
}
