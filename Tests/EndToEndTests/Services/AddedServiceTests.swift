import BrokerNode
import Curl
import FoundationEssentials
import SystemPackage
import TestSupport
import Testing

@Suite(
    "Operating a service that was added later, and has payments and timers",
    .serialized,
    .broker,
    .tags(.postgreSQL)
)
struct AddedServiceTests {
    private struct Audit: Decodable {
        struct Finding: Decodable {
            var service: String
            var order: String?
            var detail: String
        }
        var findings: [Finding]
        var not_judged: [String]
        var hints: [String]
        var services: [String: [String: Int]]
    }

    private struct Orders {
        var old: String
        var waiting: String
        var shipped: String
    }

    private static let environment = [
        "EVENT_TYPES": "payment.completed,order.reserved", "PAYMENT_GRACE": "1s", "SHIPPING_MANUAL": "false",
        "PAYMENT_REQUIRE": "any",
    ]

    @Test("the audit finds a lost payment, and a restore sends it and the timers, but no older orders")
    func auditAndRestore() async throws {
        let (directory, backup) = (try TemporaryDirectory("added"), try TemporaryDirectory("added-backup"))
        var (found, settings): (Orders?, [String: String]) = (nil, [:])
        try await OrderSystem.run(environment: Self.environment, in: directory) { system in
            let orders = try await placeOrders(system)
            try await checkPages(of: orders, system)
            try await repairTimer(system)
            try await eventually(within: .seconds(120), "the audit is conclusive") {
                let audit = try await audit(system)
                return audit.not_judged.isEmpty && audit.services.values.allSatisfy { $0["waiting"] == nil }
            }
            let clean = try await audit(system)
            #expect(clean.findings.isEmpty && clean.services["fulfillment"]?["dead"] == 1, "\(clean)")
            let earlier = clean.hints.count {
                $0.contains(/^fulfillment has not handled 1 .* event that arrived while/)
            }
            #expect(earlier == 2 && clean.hints.count == 2, "\(clean.hints)")

            try await loseSecondPayment(of: orders.shipped, system)
            let findings = try await audit(system).findings
            #expect(findings.map(\.order) == [orders.shipped] && findings.map(\.service) == ["fulfillment"])
            #expect(findings.first?.detail.hasPrefix("payment.completed was published") == true)

            // As if the deadline were in the queue, and inventory's snapshot were older than the shipped order.
            let queued = "UPDATE event_timers SET due_ms = 1, send_ms = NULL WHERE key = '\(orders.waiting)'"
            try await system.change("fulfillment", queued)
            try await forgetReservation(of: orders.shipped, system)
            try await succeed(system.orderctl("backup", backup.text))
            (found, settings) = (orders, try system.host.environment)
            settings["PAYMENT_GRACE"] = "1s"
            settings["SHIPPING_MANUAL"] = "false"
            settings["PAYMENT_REQUIRE"] = "any"
            settings["DATABASE_URL"] = system.databaseURL
        }
        let orders = try #require(found)
        let arguments = ["restore", backup.text, "--force", "--directory", directory.text]
        let output = try await succeed(ProgramUnderTest.run("orderctl", arguments, environment: settings))
        #expect(output.hasPrefix("1 overdue timer will fire") && output.contains("fulfillment does not get 2 events"))
        #expect(output.contains("Only then start fulfillment"), "\(output)")
        #expect(output.contains(/\nfulfillment +1\n/) && !output.contains(/\n(analytics|notification)\s/), "\(output)")
        let peek = #"{"count":9,"ackmode":"ack_requeue_true","encoding":"auto"}"#
        let inventory = try await TestBroker.current().host.manage("POST", "queues/{vhost}/inventory/get", peek)
        #expect(inventory.contains(#""order-status":"reserved""#), "\(inventory)")

        // As in the manual: the service with the timers starts last, and `up` finds its types in its database.
        try await OrderSystem.run(environment: settings, in: directory) { system in
            try await succeed(system.orderctl("scale", "fulfillment=1"))
            try await wait(for: "canceled", of: orders.waiting, system)
            try await eventually(within: .seconds(120), "nothing is missing") {
                try await audit(system).findings.isEmpty
            }
            #expect(try await system.count("fulfillments WHERE order_id = '\(orders.old)'", of: "fulfillment") == 0)
            #expect(try await system.count("events WHERE type = 'order.shipped'", of: "order-service") == 1)
            #expect(try await system.deadLetters(of: "fulfillment").map(\.id) == ["pay-1"])

            // Without the stored decision, inventory would reject the shipped order.
            try await forgetReservation(of: orders.shipped, system)
            try await system.change("inventory", "UPDATE stock SET stock = 0 WHERE sku = '2'")
            try await succeed(system.orderctl("events", "replay", "--to", "inventory", "--order", orders.shipped))
            try await eventually(within: .seconds(90), "inventory asks for a recount") {
                try await system.deadLetters(of: "inventory").map(\.type) == ["order.created"]
            }
        }
    }

    /// Of two orders from before the service existed, the first is replayed to it.
    private func placeOrders(_ system: OrderSystem) async throws -> Orders {
        let (replayed, old) = (try await place(system), try await place(system))
        try await eventually(within: .seconds(90), "notification has the old events") {
            try await system.count("event_receipts", of: "notification") == 4
        }
        try await succeed(system.orderctl("scale", "fulfillment=1"))
        try await eventually(within: .seconds(90), "fulfillment has a queue") {
            try await system.management("GET", "queues/{vhost}/fulfillment/bindings").text.contains("orders.events")
        }
        try await succeed(system.orderctl("events", "replay", "--to", "fulfillment", "--order", replayed))
        let orders = Orders(old: old, waiting: try await place(system), shipped: try await place(system))
        let data = #"{"amount":1.25,"metadata":{"payer":"Mira"}}"#
        for _ in 1...2 {
            try await succeed(
                system.orderctl("events", "publish", "payment.completed", "--subject", orders.shipped, "--data", data)
            )
        }
        // It has neither an order nor a UUID, and becomes a dead letter.
        let headers = #"{"cloudEvents_type":"payment.completed"}"#
        try await system.host.publish("{}", properties: ["message_id": "pay-1"], headers: headers)
        try await wait(for: "shipped", of: orders.shipped, system)
        try await eventually(within: .seconds(90), "the log has three payments") {
            let list = try await succeed(system.orderctl("events", "list", "--type", "payment.completed"))
            return list.matches(of: /payment.completed/).count == 3 && list.contains(/pay-1 +payment.completed +1 +-\s/)
        }
        return orders
    }

    private func checkPages(of orders: Orders, _ system: OrderSystem) async throws {
        let address = try #require(try system.state().dashboard).split(separator: "?token=")
        func page(_ path: String) async throws -> String {
            let headers = [("Authorization", "Bearer \(address[1])")]
            return try await system.http.send(HTTPRequest("GET", "\(address[0])\(path)", headers: headers)).text
        }
        try await eventually(within: .seconds(90), "the page shows the deadline") {
            try await page("orders/\(orders.waiting)").contains("fulfillment.deadline")
        }
        let shipped = try await page("orders/\(orders.shipped)")
        #expect(shipped.contains("status shipped") && !shipped.contains("Cancel this order"))
        #expect(shipped.contains("amount") && !shipped.contains("Mira"))
        let list = try await page("orders?status=shipped")
        #expect(list.contains(orders.shipped) && !list.contains(orders.waiting))
        #expect(try await !page("orders?status=failing").contains(orders.waiting))
    }

    /// A deadline with a damaged body fails, fails again after a replay, and takes effect after an edit.
    private func repairTimer(_ system: OrderSystem) async throws {
        let order = try await place(system)
        let row = "event_timers WHERE key = '\(order)'"
        try await eventually(within: .seconds(90), "it has a timer") {
            try await system.count(row, of: "fulfillment") == 1
        }
        let id = try #require(try await system.rows("SELECT id AS x FROM \(row)", of: "fulfillment").first)
        let body = try #require(try await system.rows("SELECT body AS x FROM \(row)", of: "fulfillment").first)
        try await system.change("fulfillment", "UPDATE event_timers SET body = '{}', send_ms = 1 WHERE id = '\(id)'")
        for isReplayed in [false, true] {
            if isReplayed { try await succeed(system.orderctl("dead-letters", "replay", "fulfillment", "--id", id)) }
            try await eventually(within: .seconds(90), "the timer is a dead letter") {
                try await system.deadLetters(of: "fulfillment").contains { $0.id == id }
            }
        }
        let shown = try await succeed(system.orderctl("dead-letters", "show", "fulfillment", "--id", id, "--json"))
        #expect(shown.contains(#""timer":true"#), "\(shown)")
        let edit = #"printf %s "$1" | "$2/orderctl" dead-letters edit fulfillment --id "$3""#
        let arguments = ["-c", edit, "sh", body, PackageLayout.programs.string, id]
        try await succeed(
            ProgramUnderTest.run("/bin/sh", arguments, environment: ["UP_DIRECTORY": system.directory.text])
        )
        try await wait(for: "canceled", of: order, system)
    }

    private func loseSecondPayment(of order: String, _ system: OrderSystem) async throws {
        let sql = "SELECT MAX(id) AS x FROM events WHERE type = 'payment.completed' AND subject = '\(order)'"
        let id = try #require(try await system.rows(sql, of: "order-service").first)
        try await system.change("fulfillment", "DELETE FROM event_receipts WHERE event_id = '\(id)'")
        try await system.change("order-service", "DELETE FROM journey WHERE event_id = '\(id)'")
        // The audit counts messages from the broker's statistics, which are a few seconds old.
        try await system.waitUntilIdle()
        try await system.waitForStatistics()
    }

    private func forgetReservation(of order: String, _ system: OrderSystem) async throws {
        let sql = "SELECT event_id AS x FROM orders WHERE id = '\(order)'"
        let id = try #require(try await system.rows(sql, of: "order-service").first)
        try await system.change(
            "inventory",
            "DELETE FROM event_receipts WHERE event_id = '\(id)'",
            "DELETE FROM reservations WHERE order_id = '\(order)'",
            "UPDATE stock SET stock = stock + 1 WHERE sku = '2'"
        )
    }

    private func place(_ system: OrderSystem) async throws -> String {
        try await system.place(orderBody(product: 2)).accepted()
    }

    private func wait(for status: String, of order: String, _ system: OrderSystem) async throws {
        try await eventually(within: .seconds(90), "order \(order) is \(status)") {
            try await system.count("orders WHERE id = '\(order)' AND status = '\(status)'", of: "order-service") == 1
        }
    }

    private func audit(_ system: OrderSystem) async throws -> Audit {
        try await decode(Audit.self, system.orderctl("audit", "--json").output)
    }

    @discardableResult
    private func succeed(_ program: FinishedProgram) throws -> String {
        try #require(program.exit == .code(0), "\(program.error)")
        return program.output
    }
}
