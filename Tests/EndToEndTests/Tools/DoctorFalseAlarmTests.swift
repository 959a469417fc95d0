import BrokerNode
import Curl
import FoundationEssentials
import Glibc
import Logging
import OrderEvents
import RabbitMQ
import TestSupport
import Testing

@Suite("Events without a receipt that are not missing", .serialized, .broker, .tags(.postgreSQL, .long))
struct DoctorFalseAlarmTests {
    @Test("dead, discarded, edited, running, queued, retrying, skipped and earlier events raise no alarm")
    func explained() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            try await shop.startReady("inventory-worker")
            let filter = ["WORKER_FILTER": "total > 1000"]
            let filtered = try await shop.startReady("notification-worker", filter)
            try await shop.startReady("loyalty-worker", filter)
            let hold = ["JOBS_HOLD_WHILE": shop.directory.text, "WORKER_CONCURRENCY": "2", "RETRY_DELAYS": "10m"]
            let killed = try await shop.startReady("JobWorker", hold.merging(["JOBS_HANDLER": "database"]) { $1 })
            try await shop.order("jam")
            _ = try await killed.line(containing: "scheduled for retry")
            for sku in ["hold", "hold", "discarded", "edited"] { try await shop.order(sku) }
            try await eventually("all are dead letters of inventory") {
                try await shop.messages(in: "inventory.dead") == 5
            }
            try await discardAndEdit(shop)
            killed.process.send(SIGKILL)
            _ = try await killed.exit()
            try await shop.startReady("JobWorker", hold)
            await filtered.stop()
            try await shop.startReady("notification-worker")
            try await shop.startReady("analytics-worker")

            let details: [String] = try await eventualValue(within: .seconds(90), "all events are old enough") {
                let details: [String] = try await check(shop)
                return details.contains { $0.contains("5 events from") } ? details : nil
            }
            let clean = /no loss found at analytics, inventory, jobs \(\d may still be in its queues\), notification:/
            #expect(details.first?.contains(clean) == true, "\(details)")
            #expect(details.last == "not checked: loyalty, because it has a filter")

            let unreadable = ["DASHBOARD_DATABASE": "sqlite:\(shop.directory.text)"]
            try await expectNotChecked(
                "inventory, because the discards in DASHBOARD_DATABASE cannot be read",
                shop,
                unreadable
            )
            let withoutTag = ["RABBITMQ_URL": try await shop.host.setUser(password: "secret")]
            try await expectNotChecked("jobs, because the broker login cannot read", shop, withoutTag)
        }
    }

    @Test("the check has limits, and passes over what retention has deleted or an outbox still has")
    func limits() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            try await shop.startReady("inventory-worker")
            try await shop.change("inventory", "UPDATE event_subscriptions SET since_ms = 0")
            try await addEvents(5, age: .seconds(7 * 86_400 + 600), to: shop)
            #expect(try await check(shop).first?.contains("the log has no event") == true)

            try await addEvents(5, age: .seconds(7_200), to: shop)
            let horizon: Int64 = Timestamp.now.milliseconds - 3_600_000
            try await shop.change("inventory", "INSERT INTO retention_horizons VALUES ('data', \(horizon))")
            let pending: [String] = try await addEvents(1, age: .seconds(1_800), to: shop)
            let details: [String] = try await checkWhileInOutbox(pending[0], shop)
            #expect(details.first?.hasPrefix("no loss found at inventory: 6 events") == true, "\(details)")

            try await addEvents(10_050, age: .seconds(600), to: shop)
            try await shop.waitUntilIdle(["order-service"], ignoring: ["notification"])
            try await shop.waitForStatistics()
            let findings = try DoctorFinding.aboutEvents(in: await shop.orderctl("doctor", "--json"))
            #expect(findings.first?.detail.hasPrefix("inventory: at least 10000 events") == true, "\(findings)")

            try await whileLocked(shop) {
                try await expectNotChecked("inventory, because another client is using its dead letters", shop)
            }
            let host: VirtualHost = shop.host
            _ = try await concurrently(1_001) { _ in
                try await host.publish("text", to: "inventory.failures", key: "dead")
            }
            let gap = try await shop.finding("not checked: inventory, because it has more than 1,000 dead letters")
            #expect(gap.state == "unknown")
        }
    }

    @Test("the events that a former filter has skipped need no look at the dead letters, and no bodies")
    func formerFilter() async throws {
        try await Terminals.run { shop in
            let orders = try await shop.startReady("order-service")
            let filtered = try await shop.startReady("inventory-worker", ["WORKER_FILTER": "total > 1000"])
            try await shop.waitForOutcome("skipped", of: shop.order(), at: "inventory")
            await filtered.stop()
            try await shop.startReady("inventory-worker")
            let url = try await orders.address() + "/events?data=false"
            let page = try await shop.paste(#"curl -s '\#(url)' -H "Authorization: Bearer $(cat .run/operator.key)""#)
            #expect(page.output.contains(#""data":{}"#))
            try await whileLocked(shop) { _ = try await shop.finding("no loss found at inventory: 1 event") }
        }
    }

    @Test("a service without receipts, and one without a running worker, are not checked")
    func notChecked() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            try await shop.startReady("JobWorker", ["JOBS_HANDLER": "unrecorded"])
            try await shop.change("jobs", "UPDATE event_subscriptions SET since_ms = 0")
            try await addEvents(3, age: .seconds(600), to: shop)
            try await expectNotChecked("jobs, because it may keep no receipts for order.created", shop)
            try await expectNotChecked("inventory, because none of its workers responds", shop)
        }
    }

    @Test("a service that is added while orders arrive has not missed those from before its queue was bound")
    func addedService() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            let worker = try await shop.launch("loyalty-worker")
            try await eventually(every: .milliseconds(10), "the worker has connected") {
                try await shop.order()
                return worker.count("Broker connection established") >= 2
            }
            try await shop.order()
            try await shop.waitUntilIdle(["order-service"], ignoring: ["inventory", "notification"])

            try await eventually(within: .seconds(90), "all events are old enough") {
                let count = try await shop.count("events", of: "order-service")
                return try await check(shop).first?.hasPrefix("no loss found at loyalty: \(count) events") == true
            }
            let since = try await shop.number("SELECT since_ms AS x FROM event_subscriptions", of: "loyalty")
            #expect(try await shop.number("SELECT MAX(at_ms) AS x FROM events", of: "order-service") >= since)
        }
    }

    @Test("a new service must handle the events from the time in which it could not connect", arguments: [true, false])
    func lateConnection(hasQueue: Bool) async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            if hasQueue { try #require(try await shop.orderctl("topology", "apply", "loyalty").exit == .code(0)) }
            try await shop.host.manage("PUT", "vhost-limits/{vhost}/max-connections", #"{"value":0}"#)
            let worker = try await shop.start("loyalty-worker")
            _ = try await worker.line(containing: "Broker", "retrying")
            for _ in 1...3 { try await shop.order() }
            try await shop.waitUntilIdle(["order-service"], ignoring: ["inventory", "notification", "loyalty"])
            if hasQueue { try await shop.host.manage("DELETE", "queues/{vhost}/loyalty/contents") }
            try await shop.host.manage("DELETE", "vhost-limits/{vhost}/max-connections")
            _ = try await worker.line(containing: "established", "loyalty-worker consume")

            try await eventually(within: .seconds(120), "the loss is reported") {
                let findings = try DoctorFinding.aboutEvents(in: await shop.orderctl("doctor", "--json"))
                return findings.contains { $0.detail.hasPrefix("loyalty: 3 events are missing") }
            }
        }
    }

    @Test("the events that a restore sends again are not missing")
    func restored() async throws {
        let directory = try TemporaryDirectory("order-system")
        let backup: String = directory.text(of: "backup")
        let start: Timestamp = .now
        var settings = ["JOBS_HOLD_WHILE": backup, "WORKER_CONCURRENCY": "2", "WORKER_DRAIN": "0s"]
        try await OrderSystem.run(OrderSystem.onlyJobs, environment: settings, in: directory) { system in
            try await system.scale("jobs=0")
            for _ in 1...5 { try await system.order(sku: "hold") }
            try await system.published()
            try #require(try await system.orderctl("backup", backup).exit == .code(0))
            settings["DATABASE_URL"] = system.databaseURL
        }
        let restore = try await ProgramUnderTest.run(
            "orderctl",
            ["restore", backup, "--force", "--directory", directory.text],
            environment: TestBroker.current().host.environment.merging(settings) { $1 }
        )
        try #require(restore.exit == .code(0), "\(restore)")
        try await OrderSystem.run(OrderSystem.onlyJobs, environment: settings, in: directory) { system in
            try await eventually(within: .seconds(90), "all events are old enough") {
                let findings = try DoctorFinding.aboutEvents(in: await system.orderctl("doctor", "--json"))
                let alarms = findings.filter { !["ok", "unknown"].contains($0.state) }
                let isCovered = findings.contains { $0.detail.contains("(5 may still be in its queues): 5 events") }
                #expect(alarms.isEmpty)
                #expect(!isCovered || Timestamp.now > start + .seconds(30), "since \(start.text): \(findings)")
                return isCovered
            }
        }
    }

    @Test("an event that a full queue keeps in a worker's outbox is not missing, although the log has it")
    func workersOutbox() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            try await shop.startReady("notification-worker")
            let inventory = try await shop.startReady("inventory-worker")
            try await shop.change("notification", "UPDATE event_subscriptions SET since_ms = 0")
            let queue = #"{"durable":true,"arguments":{"x-max-length":1,"x-overflow":"reject-publish"}}"#
            try await shop.host.manage("PUT", "queues/{vhost}/full", queue)
            try await shop.host.manage("POST", "bindings/{vhost}/e/orders.events/q/full", "{}")
            try await shop.order("1", 9_999)
            _ = try await inventory.line(containing: "Publishing failed; events stay in the outbox")
            // As if the full queue were that of notification.
            try await addEvents(3, age: .seconds(600), to: shop)
            let update =
                "UPDATE events SET type = 'inventory.rejected', source = '/inventory-worker' WHERE source = '/test'"
            try await shop.change("order-service", update)
            #expect(try await check(shop).first?.contains("no loss found at inventory, notification") == true)
        }
    }

    /// Runs `doctor`, which must raise no alarm, and returns what it says about events.
    private func check(_ shop: Terminals, _ settings: [String: String] = [:]) async throws -> [String] {
        let findings = try DoctorFinding.aboutEvents(in: await shop.orderctl("doctor", "--json", settings: settings))
        #expect(
            findings.allSatisfy { $0.state == ($0.detail.hasPrefix("not checked") ? "unknown" : "ok") },
            "\(findings)"
        )
        return findings.map(\.detail)
    }

    /// The event stays in the outbox for as long as its owner, an invented instance, renews its row.
    private func checkWhileInOutbox(_ event: String, _ shop: Terminals) async throws -> [String] {
        try await shop.change(
            "order-service",
            "INSERT INTO instances VALUES ('other', \(Timestamp.now.milliseconds))",
            "INSERT INTO outbox (event_id, at_ms, owner, body_size) VALUES ('\(event)', 0, 'other', 0)"
        )
        async let _ = eventually(within: .seconds(60), every: .seconds(1), "the check ends") {
            try await shop.change("order-service", "UPDATE instances SET seen_ms = \(Timestamp.now.milliseconds)")
            return false
        }
        return try await check(shop)
    }

    private func expectNotChecked(_ text: String, _ shop: Terminals, _ settings: [String: String] = [:]) async throws {
        let details: [String] = try await check(shop, settings)
        #expect(details.contains { $0.hasPrefix("not checked: \(text)") }, "\(details)")
    }

    private func discardAndEdit(_ shop: Terminals) async throws {
        #expect(
            try await shop.orderctl("dead-letters", "discard", "inventory", "--error", "discarded").exit == .code(0)
        )
        let sql = "SELECT id || body AS x FROM events WHERE body LIKE '%\"edited\"%'"
        let row = try #require(try await shop.rows(sql, of: "order-service").first)
        let body = String(row.dropFirst(36)).replacing("edited", with: "1")
        let script = #"printf %s "$1" | "$0" dead-letters edit inventory --id "$2""#
        let arguments = ["-c", script, "\(PackageLayout.programs)/orderctl", body, String(row.prefix(36))]
        #expect(try await shop.launch("/bin/sh", arguments: arguments).exit() == .code(0))
    }

    /// Adds events to the log that no service has received, and returns their ids.
    @discardableResult
    private func addEvents(_ count: Int, age: Duration, to shop: Terminals) async throws -> [String] {
        let start: Timestamp = .now + (.zero - age)
        let ids: [UUIDv7] = (0..<count).map { UUIDv7(at: start + .milliseconds($0)) }
        let rows: [String] = ids.map {
            "('\($0)', \($0.timestamp.milliseconds), 'order.created', 2, '/test', '', '{}')"
        }
        let insert = "INSERT INTO events (id, at_ms, type, version, source, subject, body) VALUES "
        try await shop.change("order-service", insert + rows.joined(separator: ","))
        return ids.map(\.description)
    }

    private func whileLocked(_ shop: Terminals, _ body: () async throws -> Void) async throws {
        let settings = BrokerSettings(endpoints: [try Endpoint(url: shop.host.url)], connectionName: "reader")
        let broker = BrokerAdmin(settings: settings, logger: Logger(label: "reader") { _ in SwiftLogNoOpLogHandler() })
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await broker.run() }
            defer { broker.stop() }
            let lock = QueueDeclaration("inventory.lock", lifetime: .exclusive, arguments: ["x-queue-type": "classic"])
            try await broker.apply(Topology(queues: [lock]), within: .seconds(20))
            try await body()
        }
    }
}
