import BrokerNode
import TestSupport
import Testing

@Suite("Cancellations during inventory's drain", .serialized, .broker, .tags(.postgreSQL, .rabbitMQ4))
struct CanceledItemDrainTests {
    @Test("a worker that is stopped during a backlog finishes in time, and the stock is exact")
    func drain() async throws {
        try await Terminals.run { system in
            let orders = try await system.startReady("order-service")
            let first = try await system.startReady("inventory-worker")
            try await system.paste("orderctl stock 8 --set 1000")
            await first.stop()
            for number in 1...600 {
                let order = try await system.order("8")
                if number.isMultiple(of: 3) { try await system.cancel(order, at: orders) }
            }
            let stopped = try await system.launch(
                "inventory-worker",
                ["WORKER_CONCURRENCY": "4", "WORKER_DRAIN": "4s"]
            )
            _ = try await stopped.line(containing: "INVENTORY: Updated")
            await stopped.stop()
            #expect(try await stopped.exit() == .code(0) && stopped.count("Drain timeout") == 0)
            try await system.start("inventory-worker")
            try await eventually("all are handled") { try await system.count("event_receipts", of: "inventory") == 800 }
            #expect(try await system.stock(of: "8") == 600)
        }
    }
}
