import RabbitMQ
import ServiceKit
import TestSupport
import Testing

@testable import Operations

@Suite("The rules that doctor and the dashboard share", .withoutDatabase)
struct HealthRulesTests {
    /// A change to a healthy system, and the beginning of each finding that is then not `ok`.
    struct Case: Sendable, CustomTestStringConvertible {
        let expected: [String]
        let change: @Sendable (inout HealthFacts) -> Void

        init(_ expected: String..., change: @escaping @Sendable (inout HealthFacts) -> Void) {
            self.expected = expected
            self.change = change
        }

        /// - Parameter ofOrders: The metrics of the order service.
        init(_ expected: String..., ofWorker: String = "", ofOrders: String = "") {
            self.expected = expected
            change = {
                $0.worker.metrics = MetricSamples(ofWorker)
                $0.orders.metrics = MetricSamples(ofOrders)
            }
        }

        var testDescription: String { expected.first ?? "no finding" }
    }

    private func findings(_ change: (inout HealthFacts) -> Void) -> [Finding] {
        var reader = SettingsReader(of: "orderctl", environment: [:])
        var facts = HealthFacts(location: SystemLocation(reading: &reader))
        facts.orderService.instances = [.init(address: "http://orders", metrics: MetricSamples())]
        facts.services = [.init(name: "mail", instances: [.init(address: "http://mail", metrics: MetricSamples())])]
        facts.queues = ["mail": .counted(ready: 12, workers: 1), "mail.dead": .counted(ready: 0)]
        facts.expectedQueues = ["mail", "mail.dead"]
        change(&facts)
        return facts.findings
    }

    private func check(_ row: Case) {
        let found = findings(row.change).filter { $0.state != .ok }
            .map { "\($0.state.symbol) \($0.check): \($0.detail)" }
        #expect(
            found.count == row.expected.count && zip(found, row.expected).allSatisfy { $0.hasPrefix($1) },
            "\(found)"
        )
    }

    private static let programs: [Case] = [
        Case(),
        Case("✗ order service: no response at http://orders") { $0.orders.readiness = .noResponse },
        Case("✗ mail: no response at http://mail") { $0.worker.readiness = .noResponse },
        Case("! mail: the worker at http://replica may be frozen") { $0.services[0].timedOut = ["http://replica"] },
        Case("✗ mail: not ready: smtp is unavailable") {
            $0.worker.readiness = .notReady(causes: ["smtp is unavailable"])
        },
        Case("! mail: smtp is unavailable", ofWorker: #"circuit_breaker_open{transport="smtp"} 1"#),
        Case("✗ order service: not ready: database: gone; orders are refused") {
            $0.orders.readiness = .notReady(causes: ["database: gone"], hasDatabase: false)
        },
        Case("✗ order service: not ready: outbox: full; orders are refused") {
            $0.orders.readiness = .notReady(causes: ["outbox: full"])
            $0.orders.metrics = MetricSamples("outbox_pending 5\noutbox_limit 5")
        },
        Case(ofWorker: "timers_unreadable_seconds 60"),
        Case("! mail: its timers cannot be read", ofWorker: "timers_unreadable_seconds 61"),
        Case("! order service: its delayed events cannot be read", ofOrders: "timers_unreadable_seconds 61"),
        Case(ofOrders: "events_overdue_seconds 60\noutbox_pending 1000\noutbox_oldest_event_seconds 10"),
        Case("! delayed events: one has been due for 61 s", ofOrders: "events_overdue_seconds 61"),
        Case("! outbox: 1001 events waiting", ofOrders: "outbox_pending 1001"),
        Case("! outbox: 1 event waiting", ofOrders: "outbox_pending 1\noutbox_oldest_event_seconds 11"),
        Case("! mail: mail at http://mail holds its outbox", ofWorker: "outbox_hold_remaining_seconds 9"),
        Case("✗ mail: the broker's max_message_size", ofWorker: #"outbox_oversized_event_bytes{event="a"} 9"#),
        Case("! orders: all recent orders were refused", ofOrders: "orders_refusal_status 422"),
        Case("! posted events: an event", ofOrders: "events_recently_forbidden 1"),
        Case("! payments: a refund is due for 2 orders", ofOrders: "orders_refund_due 2"),
        Case(ofWorker: #"database_last_error_age_seconds{kind="constraint"} 0"#),
        Case("✗ order service: order-service", ofOrders: #"database_last_error_age_seconds{kind="constraint"} 0"#),
        Case(
            "✗ mail: mail at http://mail had a database error (full) 2 s ago: the disk is full",
            ofWorker: #"database_last_error_age_seconds{kind="full"} 2.5"#
        ),
    ]

    private static let queues: [Case] = [
        Case("✗ broker: no connection to RabbitMQ") {
            $0.brokerError = RabbitMQError(.unreachable, during: .connect, "refused")
            $0.queues = [:]
        },
        Case("✗ management API: no response") { $0.management = .failed(.unavailable("no response")) },
        Case("✗ node two: is down") { $0.offlineNodes = ["two"] },
        Case("! queue mail.dead: 1 dead letter") { $0.queues["mail.dead"] = .counted(ready: 1) },
        Case("✗ queue mail.dead: is missing") { $0.queues["mail.dead"] = .missing },
        Case("✗ queue python: is missing") {
            $0.queues["python"] = .missing
            $0.queues["python.dead"] = .counted(ready: 0)
        },
        Case("✗ queues: unavailable: mail; no leader") { $0.queues["mail"] = .unavailable(reason: "no leader") },
        Case("✗ queue order-service: 1 message, but no consumer") { $0.queues["order-service"] = .counted(ready: 1) },
        Case("✗ queue mail: 3 messages, but no consumer, although") { $0.queues["mail"] = .counted(ready: 3) },
        Case("! queue mail: no worker is running, so") { $0.stopWorker(waiting: 0) },
        Case("✗ queue mail: no worker is running: 3 messages") { $0.stopWorker(waiting: 3) },
        Case("! queue mail: no worker is running: 3 messages") {
            $0.stopWorker(waiting: 3)
            $0.neverStarted = ["mail"]
            $0.expectedQueues = []
        },
        Case { $0.queues["mail.retry.5s"] = .counted(ready: 19) },
        Case("! retries: events that wait in retry queues: mail 20") {
            $0.queues["mail.retry.5s"] = .counted(ready: 20)
        },
        Case("! retries: events that wait in retry queues: mail 1; a failed or postponed job waits an hour") {
            $0.queues["mail.retry.1h"] = .counted(ready: 1)
            $0.services[0].hasLongRetries = true
        },
        Case("! mail: a job has been running for 72 s") {
            var job = Job(service: "mail", state: .running, id: "1", type: "a", attempt: 1)
            job.runningMs = 72_000
            $0.services[0].running = RunningJobs(workers: [.init(worker: "w", jobs: [job])])
        },
        Case("! mail: a backlog of 12 events") {
            var worker = RunningJobs.Worker(worker: "w", jobs: [])
            worker.youngestAgeMs = 61_000
            $0.services[0].running = RunningJobs(workers: [worker])
        },
    ]

    private static let unread: [Case] = [
        Case("? mail: cannot read the metrics") { $0.worker.metrics = nil },
        Case("? mail: a worker does not list its running jobs") { $0.services[0].running.unanswered = ["http://mail"] },
        Case("? services: the list may be incomplete") { $0.serviceListError = .unavailable("timeout") },
        Case("? management API: does not respond in time") { $0.management = .slow },
        Case("? skipped: ") { $0.management = .failed(CommandError(.refusedLogin, "no tag")) },
        Case("? queue mail.dead: skipped") { $0.queues["mail.dead"] = .forbidden },
        Case("? events: not checked: all services") { $0.missingEvents = MissingEventsReport(failure: "timeout") },
    ]

    private static let storedData: [Case] = [
        Case("! payments: a payment or refund was refused this week") { $0.stored.ambiguousReferences = ["1001"] },
        Case("! inventory: is retired") { $0.stored.hasUndecidedOrders = true },
        Case("✗ database file: analytics and inventory") {
            $0.stored.sharedDatabases = [.init(location: "file", services: ["analytics", "inventory"])]
        },
        Case("! database file: analytics and inventory both handle") {
            $0.stored.sharedDatabases = [
                .init(location: "file", services: ["analytics", "inventory"], hasFilter: ["analytics": true])
            ]
        },
        Case("! database file: inventory and mail share it; whether") {
            $0.stored.sharedDatabases = [.init(location: "file", services: ["inventory", "mail"])]
        },
    ]

    @Test("a fault has one level and one cause", arguments: programs + queues + storedData)
    func fault(row: Case) { check(row) }

    @Test("an outage of the broker comes first, and says whether orders are accepted", arguments: [true, false])
    func brokerOutage(hasDatabase: Bool) throws {
        let found = findings {
            $0.brokerError = RabbitMQError(.unreachable, during: .connect, "refused")
            $0.orders.readiness = .notReady(causes: ["broker"], hasDatabase: hasDatabase)
        }
        let first = try #require(found.first)
        #expect(first.check == "broker" && first.detail.hasSuffix("orders are still accepted") == hasDatabase)
    }

    @Test("a fact that could not be read is unknown", arguments: unread)
    func unknown(row: Case) { check(row) }

    @Test(
        "queues that were not counted are not reported as empty",
        arguments: [[:], ["mail.dead": .forbidden], ["mail": .unavailable(reason: "")]] as [[String: HealthFacts.Queue]]
    )
    func uncounted(queues: [String: HealthFacts.Queue]) {
        let green = findings { $0.queues = queues }.filter { $0.state == .ok }.map(\.check)
        #expect(Set(green).isDisjoint(with: ["queues", "queued", "instances"]))
    }

    @Test(
        "a database error is a problem for as many seconds as its kind requires",
        arguments: [
            ("misuse", 60.0), ("unsupported", 60), ("corrupt", 60), ("busy", 5), ("conflict", 5), ("full", 5),
            ("readOnly", 5), ("unavailable", 5), ("outcomeUnknown", 5), ("ofLaterVersion", 5),
        ]
    )
    func databaseError(kind: String, seconds: Double) {
        let metric = "database_last_error_age_seconds{kind=\"\(kind)\"}"
        for age in [0, seconds] { check(Case("✗ mail: mail at", ofWorker: "\(metric) \(age)")) }
        check(Case(ofWorker: "\(metric) \(seconds + 0.1)"))
    }
}

extension HealthFacts {
    fileprivate var orders: Instance {
        get { orderService.instances[0] }
        set { orderService.instances[0] = newValue }
    }

    fileprivate var worker: Instance {
        get { services[0].instances[0] }
        set { services[0].instances[0] = newValue }
    }

    fileprivate mutating func stopWorker(waiting: Int) {
        services[0].instances = []
        queues["mail"] = .counted(ready: waiting)
    }
}
