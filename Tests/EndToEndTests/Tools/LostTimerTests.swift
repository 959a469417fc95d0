import BrokerNode
import Curl
import TestSupport
import Testing

@Suite("Timers that the broker has lost", .serialized, .broker, .tags(.postgreSQL, .rabbitMQ4, .long))
struct LostTimerTests {
    private struct Queue: Decodable { var messages: Int? }

    @Test("doctor names no running, dead or waiting timer, and its command sends none of them")
    func lost() async throws {
        try await PythonServer.runEndpoint { endpoint in
            // With `all`, webhooks-worker posts timers of any type except webhooks.timer; its endpoint shows each call.
            let settings = endpoint.endpointSettings.merging(["ENDPOINT_TIMEOUT": "60s", "ENDPOINT_EVENTS": "all"]) {
                $1
            }
            try await OrderSystem.run(environment: settings) { system in
                func doctor() async throws -> String { try await system.orderctl("doctor").output }
                // Until then, doctor reports no timer at all.
                try await eventually("the broker has statistics for all queues") {
                    let queues = try await system.host.manage("GET", "queues/{vhost}?columns=name,messages")
                    return try decode([Queue].self, queues).allSatisfy { $0.messages != nil }
                }
                // Longer than doctor observes the queues.
                try endpoint.control(#"{"delay":16,"only":"held"}"#)
                let rows = [("held", "1"), ("lost", "NULL"), ("dead", "NULL"), ("waiting", "9000000000000")]
                    .map { "('\($0)', 'webhooks.reminder', '\($0)', 1, 's', '{}', 1, \($1))" }
                try await system.change(
                    "webhooks",
                    "INSERT INTO event_timers (id, type, key, version, subject, body, due_ms, send_ms) VALUES "
                        + rows.joined(separator: ", ")
                )
                try await system.host.manage(
                    "POST",
                    "exchanges/{vhost}/webhooks.failures/publish",
                    #"{"routing_key":"dead","payload":"{}","payload_encoding":"string","#
                        + #""properties":{"message_id":"dead","type":"webhooks.reminder"}}"#
                )
                try await eventually("one is being handled") { try endpoint.deliveries().count == 1 }
                let output = try await doctor()
                #expect(output.contains("the broker has lost 1 due timer: webhooks.reminder lost"), "\(output)")
                #expect(output.contains("orderctl timers resend webhooks"))
                let result = try await system.orderctl("timers", "resend", "webhooks")
                #expect(result.output == "1 timer sent to webhooks again.")
                try await eventually("it is handled") { try await system.count("event_receipts", of: "webhooks") == 2 }
                #expect(try endpoint.deliveries().map(\.id) == ["held", "lost"])
            }
        }
    }

    /// Purges three bookings while the carrier is down, and returns their orders. No worker is running afterwards.
    private func loseBookings(_ shop: ShippingShop) async throws -> [String] {
        try shop.carrier.control(#"{"status":503}"#)
        let worker = try await shop.startWorker(["RETRY_DELAYS": "10m"])
        let orders = try await concurrently(3) { _ in try await shop.paidOrder() }
        try await eventually(within: .seconds(90), "the bookings are queued") {
            let queued = "event_timers WHERE type = 'fulfillment.booking' AND send_ms IS NULL"
            return try await shop.terminals.count(queued, of: "fulfillment") == 3
        }
        await worker.stop()
        for queue in ["fulfillment.retry.10m", "fulfillment"] { try await shop.terminals.purge(queue) }
        try shop.carrier.control("{}")
        return orders
    }

    @Test("while orders arrive, lost bookings are found and sent once, also with a filter")
    func steadyFlow() async throws {
        try await ShippingShop.run { shop in
            let lost = try await loseBookings(shop)
            try await shop.startWorker(["WORKER_FILTER": "total > 0"])
            async let _ = shop.keepOrdering()
            let finding = try await shop.terminals.finding("the broker has lost 3 due timers")
            #expect(finding.check == "fulfillment" && finding.state == "problem")
            let remedy = try #require(finding.remedy)
            #expect(try await shop.terminals.paste(remedy).output == "3 timers sent to fulfillment again.")
            #expect(try await shop.terminals.paste(remedy).output == "No timer of fulfillment is lost.")
            try await shop.waitUntilShipped(lost)
            #expect(try lost.map(shop.parcels) == [1, 1, 1])
        }
    }

    @Test("behind a backlog, doctor and audit say that they are not checked, and nothing is sent")
    func backlog() async throws {
        try await ShippingShop.run { shop in
            let system = shop.terminals
            _ = try await loseBookings(shop)
            try shop.carrier.control(#"{"delay":100}"#)
            try await shop.startWorker(["WORKER_CONCURRENCY": "1", "WORKER_PREFETCH": "1", "CARRIER_TIMEOUT": "200s"])
            let slow = try await shop.paidOrder()
            try await eventually("its booking runs") { try shop.parcels(of: slow) == 1 }
            try await system.order("8")
            try await eventually("events wait") { try await system.waiting(in: "fulfillment") > 0 }

            let doctor = try await system.paste("orderctl doctor").output
            #expect(doctor.contains("not checked: the timers of fulfillment, because its queue has a backlog"))
            let audit = try await system.orderctl("audit", "--json").output
            #expect(audit.contains(/"not_checked":\["\d due timers of fulfillment/))
            let resend = try await system.orderctl("timers", "resend", "fulfillment")
            #expect(resend.exit == .code(1) && resend.error.contains("Nothing was sent"), "\(resend)")
        }
    }

    @Test("the dashboard has a banner, a log line and a metric, until they are sent")
    func dashboard() async throws {
        try await ShippingShop.run { shop in
            let system = shop.terminals
            _ = try await loseBookings(shop)
            let worker = try await shop.startWorker()
            let (dashboard, url) = try await system.startDashboard(["DASHBOARD_CHECK_INTERVAL": "2s"])
            func shows(_ count: Double) async throws -> Bool {
                let metric = try await system.metric(
                    #"timers_lost{service="fulfillment"}"#,
                    at: String(url.split(separator: "/?")[0])
                )
                let page = try await system.http.send(HTTPRequest("GET", url)).text
                return metric == count && page.contains("orderctl timers resend fulfillment") == (count > 0)
            }
            try await eventually(within: .seconds(60), "they are reported") { try await shows(3) }
            await worker.stop()
            try await eventually("the banner stays without a worker") {
                try await system.http.send(HTTPRequest("GET", url)).text.contains("an earlier check found")
            }
            try await shop.startWorker()
            try await system.paste("orderctl timers resend fulfillment")
            try await eventually(within: .seconds(60), "the report is gone") { try await shows(0) }
            #expect(dashboard.count("A service has lost timers") == 1)
        }
    }

    @Test("200 bookings that wait for the carrier at two workers raise no alarm", arguments: [nil, "total > 0"])
    func outage(filter: String?) async throws {
        try await ShippingShop.run { shop in
            let system = shop.terminals
            try shop.carrier.control(#"{"status":503}"#)
            var settings = ["RETRY_DELAYS": "1s"]
            settings["WORKER_FILTER"] = filter
            for _ in 1...2 { try await shop.startWorker(settings) }
            let dashboard = try await system.startDashboard(["DASHBOARD_CHECK_INTERVAL": "2s", "LOG_LEVEL": "debug"])
                .program
            let orders = try await concurrently(200) { _ in try await shop.paidOrder() }
            let earlier = dashboard.count("Checked for lost events")
            try await eventually(within: .seconds(300), every: .seconds(5), "the dashboard has checked 20 times") {
                let resend = try await system.orderctl("timers", "resend", "fulfillment")
                #expect(!resend.output.contains("sent to"), "\(resend)")
                return dashboard.count("Checked for lost events") >= earlier + 20
            }
            try shop.carrier.control("{}")
            try await shop.waitUntilShipped(orders)
            #expect(try Set(orders.map(shop.parcels)) == [1])
            for alarm in ["has lost timers", "has missed events", "will not be shipped"] {
                #expect(dashboard.count(alarm) == 0, "\(dashboard.transcript)")
            }
        }
    }
}
