import BrokerNode
import ServiceKit
import SystemPackage
import TestSupport
import Testing

@Suite("A client that is generated from the OpenAPI description", .serialized, .broker)
struct GeneratedClientTests {
    @Test("openapi-python-client generates each operation without a warning, and each one works")
    func python() async throws {
        let folder = try TemporaryDirectory("generated-client")
        let key = "secret-of-the-generated-client"
        let environment = [
            "HTTP_KEYS": APIKeys.entry(name: "shop", scopes: "admin", key: key),
            "EVENT_TYPES": "payment.completed,order.reserved,mail.send",
        ]
        let workers = ["--notification-workers", "0", "--analytics-workers", "0"]
        try await OrderSystem.run(workers, environment: environment) { system in
            let output = try await Scenario.run(
                "generated_client",
                system.state().order_service,
                key,
                folder.text,
                python: Scenario.pythonWithPackages,
                within: .seconds(400)
            )
            #expect(output.contains("OK: "), "\(output)")
        }
    }
}
