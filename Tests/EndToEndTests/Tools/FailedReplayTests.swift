import BrokerNode
import TestSupport
import Testing

@Suite("A replay that fails halfway", .serialized, .broker)
struct FailedReplayTests {
    @Test("if its position cannot be stored, it says how many events it has sent")
    func position() async throws {
        try await OrderSystem.run { system in
            for _ in 1...2 { try await system.place(orderBody(product: 1)).accepted() }
            try await system.change(
                "order-service",
                "CREATE TRIGGER refuse BEFORE INSERT ON replays BEGIN SELECT RAISE(ABORT, 'refused'); END"
            )
            let result = try await system.orderctl("events", "replay", "--to", "analytics")
            #expect(result.exit != .code(0))
            #expect(result.error.contains("the replay had sent at least 2 events."), "\(result)")
        }
    }
}
