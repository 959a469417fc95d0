import BrokerNode
import Curl
import TestSupport
import Testing

@Suite(
    "Paid orders whose failed booking is no longer a dead letter",
    .serialized,
    .broker,
    .tags(.postgreSQL, .rabbitMQ4)
)
struct AbandonedBookingTests {
    private func refusedOrder(_ shop: ShippingShop) async throws -> String {
        // Otherwise, several refusals in a row count as an outage.
        try shop.carrier.control("{}")
        try await shop.waitUntilShipped([shop.paidOrder()])
        try shop.carrier.control(#"{"status":422}"#)
        let order = try await shop.paidOrder()
        try await shop.terminals.waitForOutcome("dead-lettered", of: order, at: "fulfillment")
        return order
    }

    private func reported(in text: String) -> Set<String> {
        Set(text.matches(of: /order (\S+) is reserved and paid, but will not be shipped/).map { String($0.1) })
    }

    @Test("doctor, audit and the dashboard warn of each, until it is restored, shipped or canceled")
    func abandoned() async throws {
        try await ShippingShop.run { shop in
            let system = shop.terminals
            try await shop.startWorker(["RETRY_DELAYS": "100ms"])
            let discarded = try await refusedOrder(shop)
            try await system.paste("orderctl dead-letters discard fulfillment --all")
            let purged = try await refusedOrder(shop)
            try await system.purge("fulfillment.dead")
            let taken = try await refusedOrder(shop)
            let get = #"{"count":1,"ackmode":"ack_requeue_false","encoding":"auto"}"#
            try await system.host.manage("POST", "queues/{vhost}/fulfillment.dead/get", get)
            let dead = try await refusedOrder(shop)

            for command in ["doctor", "audit"] {
                let output = try await system.paste("orderctl \(command)").output
                try #require(reported(in: output) == [discarded, purged, taken], "\(output)")
            }
            let page = HTTPRequest("GET", try await system.startDashboard(["DASHBOARD_CHECK_INTERVAL": "2s"]).url)
            try await eventually(within: .seconds(90), "the dashboard warns") {
                try await reported(in: system.http.send(page).text) == [discarded, purged, taken]
            }

            try shop.carrier.control("{}")
            let remedy = try #require(try await system.finding(discarded).remedy)
            try await system.paste(remedy)
            let replay = try #require(remedy.firstMatch(of: /orderctl dead-letters replay [^`]+/)).0
            try await system.paste(String(replay))
            try await system.paste("orderctl ship \(purged); orderctl cancel \(taken)")
            try await shop.waitUntilShipped([discarded, purged])
            #expect(try await reported(in: system.paste("orderctl doctor").output).isEmpty)
            #expect(try [discarded, purged, taken, dead].map(shop.parcels) == [1, 0, 0, 0])
            try await eventually(within: .seconds(90), "the warnings are gone") {
                try await reported(in: system.http.send(page).text).isEmpty
            }
        }
    }

    @Test("the dashboard keeps its warning while the order service is down")
    func orderServiceDown() async throws {
        try await ShippingShop.run { shop in
            let system = shop.terminals
            try await shop.startWorker(["RETRY_DELAYS": "100ms"])
            let order = try await refusedOrder(shop)
            try await system.paste("orderctl dead-letters discard fulfillment --all")
            var settings = try await system.addresses(of: ["ORDER_SERVICE_URL": shop.orders])
            settings["DASHBOARD_CHECK_INTERVAL"] = "2s"
            let dashboard = try await system.startDashboard(settings)
            _ = try await dashboard.program.line(containing: "A paid order will not be shipped")
            await shop.orders.stop()
            _ = try await dashboard.program.line(containing: "the failed bookings")
            #expect(try await reported(in: system.http.send(HTTPRequest("GET", dashboard.url)).text) == [order])
        }
    }

    @Test("a replayed or edited booking causes no warning while it waits, but does if a purge takes it")
    func waiting() async throws {
        try await ShippingShop.run { shop in
            let system = shop.terminals
            let worker = try await shop.startWorker(["RETRY_DELAYS": "100ms"])
            let edited = try await refusedOrder(shop)
            let id =
                try await
                system.rows("SELECT event_id AS x FROM journey WHERE state = 'dead-lettered'", of: "order-service")[0]
            let replayed = try await refusedOrder(shop)
            await worker.stop()
            try await system.paste(
                #"echo '{"orderID":"\#(edited)"}' | orderctl dead-letters edit fulfillment --id \#(id)"#
            )
            try await system.paste("orderctl dead-letters replay fulfillment")
            let queued = try await system.orderctl("doctor").output
            #expect(reported(in: queued).isEmpty && queued.contains("not checked: the failed bookings"), "\(queued)")

            try shop.carrier.control(#"{"delay":100}"#)
            let holding = try await shop.startWorker(["CARRIER_TIMEOUT": "200s"])
            try await eventually("both are running") { try [edited, replayed].map(shop.parcels) == [1, 1] }
            let running = try await system.orderctl("doctor").output
            #expect(reported(in: running).isEmpty && !running.contains("failed bookings"), "\(running)")

            await holding.stop()
            try await eventually("both are queued") { try await system.waiting(in: "fulfillment") == 2 }
            try await system.purge("fulfillment")
            #expect(try await reported(in: system.orderctl("doctor").output) == [edited, replayed])
        }
    }
}
