import BrokerNode
import Curl
import TestSupport
import Testing

@Suite("A cancellation in inventory's backlog", .serialized, .broker, .tags(.postgreSQL, .rabbitMQ4))
struct CanceledItemTests {
    private func cancel(_ order: String, at orders: ProgramUnderTest, _ system: Terminals) async throws {
        let response = try await system.http.send(HTTPRequest("POST", "\(orders.address())/orders/\(order)/cancel"))
        try #require(response.status == 200, "\(response.text)")
    }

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
                try await cancel(buyer, at: orders, system)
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

    @Test("a worker that is stopped during a backlog finishes in time, and the stock is exact")
    func drain() async throws {
        try await Terminals.run { system in
            let orders = try await system.startReady("order-service")
            let first = try await system.startReady("inventory-worker")
            try await system.paste("orderctl stock 8 --set 1000")
            await first.stop()
            for number in 1...600 {
                let order = try await system.order("8")
                if number.isMultiple(of: 3) { try await cancel(order, at: orders, system) }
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
