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

    /// The number of the first ten buyers who are not among the first ten that inventory serves. Before every tenth
    /// of 100 buyers, there can be an unrelated cancellation.
    private func passedOver(cancellations: Int, at orders: ProgramUnderTest, _ system: Terminals) async throws -> Int {
        var worker = try await system.startReady("inventory-worker")
        try await system.paste("orderctl stock 1 --set 10; orderctl stock 8 --set 1000")
        var unrelated: [String] = []
        for _ in 0..<cancellations { unrelated.append(try await system.order("8")) }
        for order in unrelated { try await system.waitForOutcome("done", of: order, at: "inventory") }
        await worker.stop()
        var buyers: [String] = []
        for number in 0..<100 {
            if number.isMultiple(of: 10), let order = unrelated.popLast() { try await system.cancel(order, at: orders) }
            buyers.append(try await system.order("1"))
        }
        try await eventually("all are queued") { try await system.count("outbox", of: "order-service") == 0 }
        worker = try await system.launch("inventory-worker")
        try await eventually("inventory decides") {
            try await system.count("orders WHERE status = 'accepted'", of: "order-service") == 0
        }
        await worker.stop()
        let rejected = try await system.rows(
            "SELECT id AS x FROM orders WHERE status = 'rejected'",
            of: "order-service"
        )
        return Set(buyers.prefix(10)).intersection(rejected).count
    }

    @Test("the buyers behind a cancellation are served in turn", arguments: [1, 10])
    func turns(cancellations: Int) async throws {
        try await Terminals.run { system in
            let orders = try await system.startReady("order-service")
            var counts: [Int] = []
            for _ in 1...5 { counts.append(try await passedOver(cancellations: cancellations, at: orders, system)) }
            // Handlers run at the same time, so a few overtake each other. A random order passes over about seven.
            #expect(counts.sorted()[2] <= 2, "\(counts)")
        }
    }
}
