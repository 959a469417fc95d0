import BrokerNode
import TestSupport
import Testing

@Suite("orderctl show", .serialized, .broker, .tags(.postgreSQL))
struct ShowTests {
    @Test("scale, show and jobs list say whether a service is stopped, and the journey names a text message")
    func stoppedService() async throws {
        try await OrderSystem.run { system in
            try await ProgramUnderTest.with("notification-worker", environment: ["UP_DIRECTORY": system.directory.text])
            { worker in
                _ = try await worker.line(containing: "established", "consume")
                let scale = try await system.orderctl("scale", "notification=0")
                #expect(
                    scale.exit == .code(0) && scale.error.ranges(of: "(PID \(worker.process.pid))").count == 1,
                    "\(scale)"
                )
            }
            let order = try await system.place(orderBody(user: 1_003)).accepted()
            try await system.prints("Not reported yet: notification.", "show", order, within: .seconds(20))
            try await system.prints("notification: 1 event queued, and no worker is consuming.", "jobs", "list")
            try await system.scale("notification=1")
            #expect(
                try await !system.prints("Text message written to the log", "show", order).output
                    .contains("Not reported")
            )
        }
    }

    @Test("show names a later event that waits, and does not expect a report from a service that was added later")
    func laterEvent() async throws {
        try await OrderSystem.run { system in
            let order = try await system.order()
            try await system.waitUntilIdle()
            try await system.prints("reserved", "show", order)
            for counts in ["notification=0", "loyalty=1"] { try await system.scale(counts) }
            try await system.prints("shipped", "ship", order)
            try await system.prints(
                "Not reported yet: notification (order.shipped).",
                "show",
                order,
                within: .seconds(30)
            )
            try await system.prints("Newer than this order: loyalty.", "show", order)
        }
    }

    @Test("a service that was added after a payment is newer than the order, although it handles payments")
    func laterService() async throws {
        try await ShippingShop.run { shop in
            let system = shop.terminals
            let order = try await shop.paidOrder()
            try await system.waitForOutcome("done", of: order, at: "inventory")
            try await system.waitUntilIdle(["order-service"])
            try await system.startReady("webhooks-worker", shop.carrier.endpointSettings)
            try await eventually("show names it") {
                try await system.orderctl("show", order).output.contains("Newer than this order: webhooks.")
            }
        }
    }
}
