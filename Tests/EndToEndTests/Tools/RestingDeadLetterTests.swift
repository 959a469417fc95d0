import BrokerNode
import Curl
import TestSupport
import Testing

@Suite("Dead letters that rest in their queue", .serialized, .broker, .tags(.core, .rabbitMQ4))
struct RestingDeadLetterTests {
    private func startWithDeadLetter(_ shop: Terminals) async throws -> ProgramUnderTest {
        try await shop.startReady("order-service")
        let worker = try await shop.startReady("inventory-worker")
        try await shop.waitForOutcome("dead-lettered", of: shop.order("99"), at: "inventory")
        return worker
    }

    @Test("after Move messages, dead letters that were read often are not possible poison messages")
    func moved() async throws {
        try await Terminals.run { shop in
            let worker = try await startWithDeadLetter(shop)
            for _ in 1...4 { try await shop.paste("orderctl dead-letters groups inventory") }
            try await shop.paste("orderctl stock 99 --name Desk --set 5")
            let uri = "amqp:///\(shop.host.encodedName)"
            let shovel = """
                {"value":{"src-uri":"\(uri)","src-queue":"inventory.dead","src-delete-after":"queue-length",
                "dest-uri":"\(uri)","dest-queue":"inventory"}}
                """
            try await shop.host.manage("PUT", "parameters/shovel/{vhost}/move", shovel)
            try await eventually("the order takes its stock") { try await shop.stock(of: "99") == 4 }
            await worker.stop()
            #expect(worker.count("Possible poison messages") == 0)
        }
    }

    @Test("the dashboard's check reads them once")
    func readOnce() async throws {
        try await Terminals.run { shop in
            _ = try await startWithDeadLetter(shop)
            let dashboard = try await shop.startDashboard(["DASHBOARD_CHECK_INTERVAL": "1s", "LOG_LEVEL": "debug"])
                .program
            try await eventually(within: .seconds(90), "four checks have covered the event") {
                dashboard.count("no loss found at inventory: 1 event") >= 4
            }
            await dashboard.stop()
            let get = #"{"count":1,"ackmode":"ack_requeue_false","encoding":"auto"}"#
            let message = try await shop.host.manage("POST", "queues/{vhost}/inventory.dead/get", get)
            #expect(message.contains(/"x-delivery-count":1\b/), "\(message)")
        }
    }
}
