import TestSupport
import Testing

@Suite("A cancellation in inventory's backlog", .serialized, .broker, .tags(.core, .postgreSQL, .rabbitMQ4))
struct CanceledItemTests {
    @Test("the next order gets the last item", arguments: [([:], 50), (["WORKER_CONCURRENCY": "1"], 3)])
    func lastItem(settings: [String: String], rounds: Int) async throws {
        try await Terminals.run { system in
            let orders = try await system.startReady("order-service")
            var worker = try await system.startReady("inventory-worker", settings)
            try await system.paste("orderctl stock 1 --set 1; orderctl stock 8 --set 1000")
            var buyer = try await system.order("1")
            try await system.waitForOutcome("done", of: buyer, at: "inventory")
            for round in 1...rounds {
                await worker.stop()
                for _ in 1...3 { try await system.order("8") }
                try await system.cancel(buyer, at: orders)
                buyer = try await system.order("1")
                try await eventually("all are queued") { try await system.count("outbox", of: "order-service") == 0 }
                worker = try await system.launch("inventory-worker", settings)
                let decision = "SELECT status AS x FROM orders WHERE id = '\(buyer)' AND status <> 'accepted'"
                let status = try await eventualValue("inventory decides") {
                    try await system.rows(decision, of: "order-service").first
                }
                try #require(status == "reserved", "round \(round)")
            }
            #expect(try await system.stock(of: "1") == 0)
        }
    }
}
