import BrokerNode
import TestSupport
import Testing

@Suite("orderctl audit with a limited broker login", .broker)
struct AuditLoginTests {
    @Test("without a tag, it finds dead letters and names what it could not read")
    func withoutTag() async throws {
        try await OrderSystem.run(["--notification-workers", "0", "--analytics-workers", "0"]) { system in
            // Without the configure permission, the login cannot declare the lock for the dead letters either.
            let permissions = #"{"configure":"","write":"","read":".*"}"#
            let url = try await system.host.setUser(password: "made-up", permissions: permissions)
            _ = try await system.place(#"{"user_id":1,"product_id":4242,"quantity":1,"price":1}"#)
            try await eventually("the order is a dead letter") {
                try await system.deadLetters(of: "inventory").count == 1
            }
            try await system.published()
            let state = try system.state()
            let audit = try await system.orderctl("audit", "--rabbitmq-url", url, "--management-url", state.management)
            #expect(audit.exit == .code(0), "\(audit.output) \(audit.error)")
            #expect(audit.output.contains("inventory: dead: permanent"))
            #expect(audit.output.contains("Inconclusive: inventory, because the broker login cannot read the messages"))
        }
    }
}
