import BrokerNode
import Curl
import Glibc
import TestSupport
import Testing

@Suite("Stopping a worker under load", .serialized, .broker, .tags(.core))
struct DrainTests {
    @Test("it exits with 0 within the drain deadline, and no finished event is redelivered")
    func stopsUnderLoad() async throws {
        try await OrderSystem.run { system in
            #expect(try await system.orderctl("stock", "3", "--add", "10000").exit == .code(0))
            let before = try await system.stock(of: 3)
            let first = try system.pid(of: "inventory-worker-1")
            try await withThrowingTaskGroup(of: Void.self) { group in
                for lane in 0..<4 {
                    group.addTask {
                        for number in 1...250 {
                            try await system.place(orderBody(user: lane * 250 + number, product: 3)).accepted()
                        }
                    }
                }
                try await eventually(within: .seconds(60), "some orders are done") {
                    try await system.stock(of: 3) < before - 50
                }
                kill(first, SIGTERM)
                try await group.waitForAll()
            }
            _ = try await system.up.line(containing: "inventory-worker-1 exited (exit code 0)")
            try await eventually("the worker runs again") { try system.pid(of: "inventory-worker-1") != first }
            try await eventually(within: .seconds(60), "every order is done") {
                try await system.stock(of: 3) == before - 1_000
            }
            #expect(try await duplicates(system) == 0)
            #expect(try await system.messages(in: "inventory.dead") == 0)

            // The count must reveal a single duplicate.
            try await system.publishAgain(#require(await system.recordedOrders().first))
            #expect(try await duplicates(system) == 1)
        }
    }

    /// The number of events that the restarted worker received although they had already been applied.
    private func duplicates(_ system: OrderSystem) async throws -> Double {
        try await system.waitUntilIdle()
        let admin = try system.admin(of: "inventory")
        // A handler counts its event just after the ack, and before it is free again.
        try await eventually("no handler is busy") {
            try await system.metric(#"worker_busy_handlers{service="inventory"}"#, at: admin) == 0
        }
        return try await system.metric(
            #"worker_events_total{outcome="done",service="inventory",type="order.created"}"#,
            at: admin
        )
            - system.metric(#"inventory_orders_total{outcome="sold"}"#, at: admin)
    }

    @Test("a drain timeout names the events that it returns")
    func drainTimeout() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            let worker = try await shop.startReady("JobWorker", ["WORKER_DRAIN": "300ms"])
            try await shop.order("sleep", 150_000)
            _ = try await worker.line(containing: "job begins")
            await worker.stop()
            let event = try await shop.rows("SELECT event_id AS x FROM orders", of: "order-service")[0]
            #expect(try await worker.line(containing: "Drain timeout").contains(event))
        }
    }
}
