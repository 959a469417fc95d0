import BrokerNode
import TestSupport
import Testing

@Suite("Flags that the help does not list", .broker)
struct HiddenFlagsTests {
    @Test("they work on the running system")
    func hiddenFlags() async throws {
        try await OrderSystem.run(["--notification-workers", "0"]) { system in
            let analytics = try #require(try system.state().processes.first { $0.name.hasPrefix("analytics") }?.admin)
            #expect(try await system.orderctl("stats", "--analytics-url", analytics).exit == .code(0))
            let elsewhere = try await system.orderctl("stats", "--analytics-url", try system.state().order_service)
            #expect(elsewhere.exit != .code(0))

            _ = try await system.place(#"{"user_id":1,"product_id":4242,"quantity":1,"price":1}"#)
            try await eventually("the order is a dead letter") {
                try await system.deadLetters(of: "inventory").count == 1
            }
            try await system.published()
            let audit = try await system.orderctl("audit", "--no-broker")
            #expect(audit.output.contains("inventory: missing"), "\(audit.output) \(audit.error)")
            #expect(try await !system.orderctl("audit", "--help").output.contains("--no-broker"))
        }
    }
}
