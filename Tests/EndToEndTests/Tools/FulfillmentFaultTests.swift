import BrokerNode
import TestSupport
import Testing

@Suite("What doctor says about faults of fulfillment", .serialized, .broker)
struct FulfillmentFaultTests {
    @Test("missing events can leave paid orders stuck, which is a warning")
    func missingEvents() async throws {
        try await ShippingShop.run { shop in
            let worker = try await shop.startWorker()
            try await shop.waitUntilShipped([shop.paidOrder()])
            await worker.stop()
            let order = try await shop.paidOrder()
            try await shop.terminals.waitForOutcome("done", of: order, at: "inventory")
            try await shop.terminals.purge("fulfillment")
            try await shop.startWorker()
            let finding = try await shop.terminals.finding(" missing, from ")
            #expect(finding.state == "warning" && finding.detail.contains(/^fulfillment: .*paid orders may be stuck/))
        }
    }

    @Test("a key that is not accepted is named by its setting, and the events wait")
    func refusedKey() async throws {
        try await ShippingShop.run { shop in
            let system = shop.terminals
            try await shop.startWorker().stop()
            var orders: [String] = []
            for _ in 1...5 { orders.append(try await shop.paidOrder()) }
            let strict = try await system.startReady(
                "order-service",
                [
                    "EVENT_TYPES": "order.reserved,payment.completed,payment.refunded",
                    "HTTP_KEYS": "other/admin/\(String(repeating: "0", count: 64))",
                ]
            )
            let settings = [
                "ORDER_SERVICE_URL": try await strict.address(), "ORDER_SERVICE_KEY": "revoked",
                "CARRIER_URL": "http://127.0.0.1:\(shop.carrier.port)/api",
            ]
            let worker = try await system.start("fulfillment-worker", settings)
            let finding = try await system.finding("the server returned 401")
            #expect(finding.detail.contains("order.service.key") && finding.remedy?.contains("server") == false)
            await worker.stop()
            try await shop.startWorker()
            try await shop.waitUntilShipped(orders)
        }
    }
}
