import BrokerNode
import Curl
import OrderEvents
import TestSupport
import Testing

/// The management API stands in for the buttons of the UI.
@Suite("What people do in the management UI", .serialized, .broker)
struct ManagementActionTests {
    @Test("a pasted payload needs its version, but no subject")
    func pastedPayload() async throws {
        try await OrderSystem.run { system in
            let order = try await system.deadOrder()
            let (id, body) = try await system.event("order.created", of: order)
            try await system.prints("Desk", "stock", "99", "--name", "Desk", "--set", "5")
            try await system.paste(body, id: id, version: nil)
            try await system.prints("set the header event-version to 2", "dead-letters", "list", "inventory", "--json")
            try await system.paste(body, id: id)
            try await system.prints("reserved", "show", order)
            #expect(try await system.stock(of: 99) == 4)
        }
    }

    @Test("an event with a new id causes no second message")
    func newID() async throws {
        try await OrderSystem.run(environment: ["NOTIFICATION_TRANSPORT": "file"]) { system in
            let order = try await system.order()
            try await system.prints("reserved", "show", order)
            try await system.prints("shipped", "ship", order)
            for (type, version) in [("order.created", 2), ("order.shipped", 1)] {
                let body = try await system.event(type, of: order).body
                for copy in 1...2 { try await system.paste(body, id: "\(type)-\(copy)", type: type, version: version) }
            }
            try await eventually("all are handled") {
                try await system.count("event_receipts", of: "notification") == 6
            }
            #expect(try system.mails().count == 2)
            #expect(try await system.orderctl("message", "resend", order).exit == .code(0))
            #expect(try system.mails().count == 3)
            #expect(try await system.prints("order.created-1", "audit").exit == .code(0))
        }
    }

    @Test("the audit names the event of an invented order, wherever its id sorts")
    func inventedOrder() async throws {
        try await OrderSystem.run { system in
            let order = try await system.order()
            let body = try await system.event("order.created", of: order).body
            let ids = ["000", "test-1", "7fffffff-0000-7000-8000-000000000000"]
            for id in ids { try await system.paste(body.replacing(order, with: "order-\(id)"), id: id) }
            try await eventually("the stock falls") { try await system.stock(of: 8) == 996 }
            let audit = try await system.prints("NOT CLEAN", "audit")
            for id in ids { #expect(audit.output.contains("inventory: double: receipt for event \(id),")) }
        }
    }

    @Test("nothing reads dead letters that a delivery limit would delete")
    func deliveryLimit() async throws {
        try await OrderSystem.run { system in
            _ = try await system.deadOrder()
            for kind in ["policies", "operator-policies"] {
                let policy = #"{"pattern":"^inventory","apply-to":"queues","definition":{"delivery-limit":3}}"#
                try await system.host.manage("PUT", "\(kind)/{vhost}/strict", policy)
                let results = [
                    try await system.orderctl("dead-letters", "list", "inventory"),
                    try await system.orderctl("dead-letters", "replay", "inventory", "--dry-run"),
                    try await system.orderctl("audit"),
                    try await system.orderctl("erase", "--customer", "7", "--dry-run"),
                    try await system.orderctl("backup", system.directory.text(of: kind)),
                ]
                for result in results {
                    #expect(
                        result.exit != .code(0) && (result.output + result.error).contains("policy strict"),
                        "\(result)"
                    )
                }
                let page = try #require(try system.state().dashboard).replacing("/?", with: "/failures?")
                try await eventually("the page names it") {
                    try await system.http.send(HTTPRequest("GET", page)).text.contains("policy strict")
                }
                try await system.host.manage("DELETE", "\(kind)/{vhost}/strict")
                #expect(try await system.deadLetters(of: "inventory").count == 1)
            }
        }
    }

    @Test("after a purge, the audit names the lost order and not the one in a retry queue")
    func purge() async throws {
        try await OrderSystem.run { system in
            try await system.scale("notification=0")
            let waiting = try await system.order()
            let (id, _) = try await system.event("order.created", of: waiting)
            // The claim of a crashed worker postpones the event.
            let claim = "('\(id)', \(Timestamp.now.milliseconds + 120_000), 1)"
            try await system.change(
                "notification",
                "INSERT INTO notification_claims (event_id, expires_at, attempts) VALUES \(claim)"
            )
            try await system.scale("notification=1")
            try await system.journey(of: waiting, has: "notification", "retrying")
            try await system.scale("notification=0")
            let lost = try await system.order()
            try await system.journey(of: lost, has: "inventory", "done")
            try await system.host.manage("DELETE", "queues/{vhost}/notification/contents")
            try await system.scale("notification=1")

            let audit = try await system.prints("NOT CLEAN", "audit").output
            #expect(
                audit.contains("\(lost)  notification: missing") && audit.contains("\(waiting)  notification: waiting")
            )
            #expect(audit.contains("orderctl events replay --to notification --order \(lost)"))
            _ = try await system.orderctl("events", "replay", "--to", "notification", "--order", lost)
            try await system.journey(of: lost, has: "notification", "done")
        }
    }

    @Test("doctor finds events that were moved to a misspelled queue, and ignores other messages")
    func misspelledQueue() async throws {
        try await OrderSystem.run { system in
            _ = try await system.deadOrder()
            let host = try system.host
            try await host.manage("PUT", "queues/{vhost}/unrelated", #"{"durable":true}"#)
            try await host.publish("text", to: "amq.default", key: "unrelated")
            let shovel = """
                {"value":{"src-uri":"amqp:///\(host.encodedName)","src-queue":"inventory.dead","src-delete-after":"queue-length",
                "dest-uri":"amqp:///\(host.encodedName)","dest-queue":"inventroy"}}
                """
            try await host.manage("PUT", "parameters/shovel/{vhost}/move", shovel)
            let doctor = try await system.prints("an unknown queue with 1 event and no consumer", "doctor").output
            #expect(doctor.contains("queue inventroy") && !doctor.contains("unrelated"))
            #expect(try await system.getMessage(of: "inventroy").contains("order.created"))
        }
    }

    @Test("the log and doctor report a full queue that refuses events")
    func fullQueue() async throws {
        try await OrderSystem.run { system in
            let queue = #"{"durable":true,"arguments":{"x-max-length":1,"x-overflow":"reject-publish"}}"#
            try await system.host.manage("PUT", "queues/{vhost}/debug", queue)
            try await system.host.manage("POST", "bindings/{vhost}/e/orders.events/q/debug", "{}")
            for _ in 1...2 { try await system.order() }
            _ = try await system.up.line(containing: "a queue refuses messages: no confirm")
            #expect(!system.up.lines.contains { $0.contains("does not respond") })
            let doctor = try await system.prints("it is full and refuses events", "doctor")
            #expect(doctor.exit == .code(1) && doctor.output.contains("queue debug"))
            try await system.host.manage("DELETE", "queues/{vhost}/debug")
            try await system.waitForCleanAudit()
        }
    }

    @Test("the texts about redeliveries name Get messages")
    func getMessages() async throws {
        try await OrderSystem.run(["--inventory-workers", "0"]) { system in
            for count in [21, 4] {
                try await system.journey(of: system.order(), has: "analytics", "done")
                for _ in 1...count { _ = try await system.getMessage(of: "inventory") }
                try await system.prints("Get messages", "dead-letters", "list", "inventory", "--json")
            }
            try await system.scale("inventory=1")
            #expect(try await system.up.line(containing: "Possible poison messages").contains("Get messages"))
        }
    }

    @Test("a missing read permission is named")
    func permission() async throws {
        try await OrderSystem.run { system in
            _ = try await system.deadOrder()
            let url = try await system.host.setUser(
                password: "secret",
                permissions: #"{"configure":".*","write":".*","read":""}"#
            )
            let result = try await system.orderctl(
                "dead-letters",
                "list",
                "inventory",
                "--rabbitmq-url",
                url,
                "--management-url",
                system.state().management
            )
            #expect(result.error.contains("lacks the read permission for inventory.dead"))
        }
    }
}

extension OrderSystem {
    fileprivate func deadOrder() async throws -> String {
        let order = try await order(sku: "99")
        try await journey(of: order, has: "inventory", "dead-lettered")
        return order
    }

    fileprivate func event(_ type: String, of order: String) async throws -> (id: String, body: String) {
        let sql = "SELECT id || body AS x FROM events WHERE subject = '\(order)' AND type = '\(type)'"
        let row = try #require(try await rows(sql, of: "order-service").first)
        return (String(row.prefix(36)), String(row.dropFirst(36)))
    }

    fileprivate func paste(_ body: String, id: String, type: String = "order.created", version: Int? = 2) async throws {
        try await host.publish(
            body,
            properties: ["message_id": id, "type": type],
            headers: version.map { #"{"event-version":"\#($0)"}"# }
        )
    }

    fileprivate func getMessage(of queue: String) async throws -> String {
        try await host.manage(
            "POST",
            "queues/{vhost}/\(queue)/get",
            #"{"count":1,"ackmode":"reject_requeue_true","encoding":"auto"}"#
        )
    }
}
