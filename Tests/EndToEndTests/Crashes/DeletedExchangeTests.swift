import BrokerNode
import Curl
import TestSupport
import Testing

@Suite("The exchange of the events is deleted", .serialized, .broker, .tags(.core, .rabbitMQ4))
struct DeletedExchangeTests {
    @Test(
        "every service gets the orders that arrive meanwhile, although its worker binds its queue later than another one"
    )
    func heldOutbox() async throws {
        try await Terminals.run { shop in
            let orderService = try await shop.startReady("order-service")
            try await shop.startReady("inventory-worker")
            try await letPass(.seconds(4), because: "the workers must check their bindings at different times")
            try await shop.startReady("notification-worker")
            try await shop.order("8")
            try await shop.waitUntilIdle(["order-service"])

            try await shop.host.manage("DELETE", "exchanges/{vhost}/orders.events")
            var orders = 1
            try await eventually(within: .seconds(60), every: .milliseconds(250), "both queues are bound again") {
                try await shop.order("8")
                orders += 1
                let bindings = try await shop.management("GET", "exchanges/{vhost}/orders.events/bindings/source").text
                return ["inventory", "notification"].allSatisfy { bindings.contains(#""destination":"\#($0)""#) }
            }
            try await shop.waitUntilIdle(["order-service"], within: .seconds(90))
            for service in ["inventory", "notification"] {
                #expect(try await shop.count("event_receipts", of: service) == orders, "\(service)")
            }
            #expect(orderService.count("The exchange orders.events is gone") == 1, "\(orderService.transcript)")
        }
    }
}
