import BrokerNode
import Logging
import OrderEvents
import RabbitMQ
import Synchronization
import TestSupport
import Testing

@testable import ServiceKit

@Suite(
    "Workers with their own broker logins",
    .serialized,
    .privateBroker(additionalUsers: [PermissionRig.loyalty]),
    .tags(.rabbitMQ4)
)
struct LeastPrivilegeTests {
    private let directory: TemporaryDirectory

    init() throws {
        directory = try TemporaryDirectory("logins")
    }

    /// A worker with the login of its service.
    private func worker(
        _ service: String,
        _ handler: ScriptedHandler,
        delays: [Duration] = [.seconds(1)],
        logger: Logger = quiet
    ) throws -> Worker {
        Worker(
            WorkerDefinition(service: service, handlers: [handler.handler]),
            settings: WorkerSettings(concurrency: 2, retry: try RetrySchedule(delays: delays)),
            broker: try PermissionRig().settings(service),
            database: try Database.open(
                .sqlite(path: directory.text(of: "\(service).db")),
                migrations: [PoisonMessages.migration]
            ),
            metrics: PrometheusRegistry(),
            logger: logger
        )
    }

    private func probe(_ number: Int) -> OutgoingMessage {
        var properties = MessageProperties(contentType: "application/json", deliveryMode: .persistent)
        properties.messageID = "event-\(number)"
        properties.type = Probe.eventType
        return OutgoingMessage(
            exchange: OrderEvents.exchange,
            routingKey: "",
            properties: properties,
            body: Array(#"{"number":\#(number)}"#.utf8)
        )
    }

    /// Waits until the worker's connection status contains the text.
    private func reports(_ worker: Worker, _ text: String) async throws {
        try await eventually(within: .seconds(60), "the worker reports \(text), not \(worker.status)") {
            "\(worker.status)".contains(text)
        }
    }

    private func becomesReady(_ worker: Worker) async throws {
        try await eventually(within: .seconds(60), "the worker is ready; its status is \(worker.status)") {
            worker.status.isOpen
        }
    }

    @Test("a consumer declares deleted queues and exchanges again, with the permissions of its own login")
    func deletedObjects() async throws {
        let rig = try PermissionRig()
        let log = RecordingLog()
        let topology = ServiceTopology("inventory").topology(retry: .standard)
        let consumer = Consumer(
            settings: try rig.settings("inventory"),
            queue: "inventory",
            prefetch: 10,
            topology: topology,
            checkInterval: .milliseconds(200),
            logger: log.logger
        )
        try await rig.asOperator { admin in
            try await admin.apply(PermissionRig.topology(), within: .seconds(30))
            try await running(consumer) {
                try await eventually("two topology checks succeed; log: \(log.lines)") {
                    consumer.completedChecks >= 2
                }
                #expect(log.lines(containing: "Broker connection lost").isEmpty, "\(log.lines)")
                for queue in ["inventory.dead", "inventory.retry.5s", "inventory"] {
                    try await admin.deleteQueue(queue, within: .seconds(20))
                    try await eventually("\(queue) exists again; log: \(log.lines)") {
                        try await admin.queue(queue, within: .seconds(20)) != nil
                    }
                }
                try await admin.deleteExchange("inventory.failures", within: .seconds(20))
                try await eventually("the exchange exists again; log: \(log.lines)") {
                    try await admin.hasExchange("inventory.failures", within: .seconds(20))
                }
                try await eventually("the consumer works again") { consumer.status.isOpen }
            }
        }
    }

    @Test("every service can ack, retry, dead-letter, report and publish")
    func wholeWork() async throws {
        let rig = try PermissionRig()
        let handlers = PermissionRig.workers.map { _ in
            ScriptedHandler { event, context in
                switch event.number {
                case 1: .done
                case 2: context.attempt == 1 ? .retry("not yet") : .done
                default: .deadLetter("never")
                }
            }
        }
        let workers = try zip(PermissionRig.workers, handlers).map { try worker($0, $1) }
        // The programs declare everything themselves.
        let publisher = Publisher(
            settings: try rig.settings("order-service"),
            topology: .orderService(retry: .standard),
            logger: quiet
        )
        try await rig.asOperator { admin in
            try await running(workers[0], workers[1], workers[2], workers[3], publisher) {
                for worker in workers { try await becomesReady(worker) }
                for number in 1...3 {
                    let outcome = await publisher.publish(probe(number), within: .seconds(30))
                    #expect(outcome == .confirmed)
                }
                let steps = ["event-1 done", "event-2 retrying", "event-2 done", "event-3 dead-lettered"]
                let expected = Set(PermissionRig.workers.flatMap { service in steps.map { "\(service) \($0)" } })
                // A set, because an outcome is published again if its confirm is lost.
                var reported: Set<String> = []
                try await eventually(within: .seconds(60), "these are reported: \(expected.subtracting(reported))") {
                    while let delivery = try await admin.get(from: "order-service", within: .seconds(20)) {
                        let batch = try OutcomeBatch(json: delivery.body, version: 1)
                        reported.formUnion(batch.outcomes.map { "\(batch.service) \($0.eventID) \($0.state.rawValue)" })
                        admin.settle(delivery.tag, .acknowledge)
                    }
                    return reported.isSuperset(of: expected)
                }
                #expect(reported == expected)
                for service in PermissionRig.workers {
                    let dead = try await admin.queue("\(service).dead", within: .seconds(20))
                    #expect(dead?.messages == 1, "\(service)")
                }
                // A worker's outbox publishes on its own connection.
                let inventory = Publisher(settings: try rig.settings("inventory"), topology: Topology(), logger: quiet)
                let rejected = StoredEvent(
                    id: "rejected-1",
                    type: "inventory.rejected",
                    version: 1,
                    source: "/inventory-worker",
                    subject: "order-1",
                    at: .now,
                    body: Array("{}".utf8)
                )
                try await running(inventory) {
                    let message = rejected.message(exchange: OrderEvents.exchange)
                    #expect(await inventory.publish(message, within: .seconds(30)) == .confirmed)
                }
            }
        }
    }

    @Test(
        "a postponed event returns to its queue through the exchange of its service"
    )
    func requeued() async throws {
        let rig = try PermissionRig()
        let service = "loyalty"
        let seen = Mutex(0)
        let postponing = ScriptedHandler { _, _ in
            seen.withLock { seen in
                seen += 1
                return seen == 1 ? .postpone("later", after: .milliseconds(10)) : .done
            }
        }
        let worker = try worker(service, postponing, delays: [])
        let publisher = Publisher(
            settings: try rig.settings("order-service"),
            topology: .sharedExchanges,
            logger: quiet
        )
        try await rig.asOperator { admin in
            let none = try RetrySchedule(delays: [])
            try await admin.apply(
                .sharedExchanges + ServiceTopology(service).topology(retry: none),
                within: .seconds(30)
            )
            try await running(worker, publisher) {
                #expect(await publisher.publish(probe(1), within: .seconds(30)) == .confirmed)
                try await eventually("it is handled twice") { seen.withLock { $0 } == 2 }
            }
        }
    }

    @Test("a queue that exists with different arguments is used and reported; everything else is declared")
    func differingQueue() async throws {
        let rig = try PermissionRig()
        let log = RecordingLog()
        let handler = ScriptedHandler { _, context in context.attempt == 1 ? .retry("not yet") : .done }
        try await rig.asOperator { admin in
            try await admin.apply(.sharedExchanges, within: .seconds(30))
            for queue in ["loyalty", "loyalty.retry.1s", "loyalty.dead"] {
                try await admin.deleteQueue(queue, within: .seconds(20))
            }
            let classic = QueueDeclaration("loyalty", arguments: ["x-queue-type": "classic"])
            try await admin.apply(Topology(queues: [classic]), within: .seconds(30))
            let worker = try worker("loyalty", handler, logger: log.logger)
            let publisher = Publisher(
                settings: try rig.settings("order-service"),
                topology: .sharedExchanges,
                logger: quiet
            )
            try await running(worker, publisher) {
                try await becomesReady(worker)
                let reported = log.lines(containing: "exists with different arguments")
                #expect(
                    !reported.isEmpty && reported.allSatisfy { $0.contains("queue 'loyalty'") },
                    "\(log.lines)"
                )
                #expect(await publisher.publish(probe(1), within: .seconds(30)) == .confirmed)
                try await eventually("it is retried and handled") { handler.contexts.count == 2 }
                #expect(try await admin.queue("loyalty.dead", within: .seconds(20)) != nil)
                // The error message recommends this.
                try await admin.deleteQueue("loyalty", within: .seconds(20))
                try await eventually("the queue is declared with the right arguments") {
                    try await admin.apply(PermissionRig.topology(), within: .seconds(30)).isEmpty
                }
                try await becomesReady(worker)
            }
        }
    }

    @Test("a worker reports a missing permission and a changed password, and continues when they are repaired")
    func revoked() async throws {
        let rig = try PermissionRig()
        let worker = try worker("analytics", ScriptedHandler { _, _ in .done })
        _ = try await rig.asOperator { try await $0.apply(PermissionRig.topology(), within: .seconds(30)) }
        func permit(read: String) async throws {
            let body = #"{"configure":"^analytics","write":"^(analytics|orders)","read":"\#(read)"}"#
            let status = try await rig.management("PUT", "permissions/%2F/analytics", body)
            #expect([201, 204].contains(status))
        }
        func change(password: String) async throws {
            let body = #"{"password":"\#(password)","tags":""}"#
            let status = try await rig.management("PUT", "users/analytics", body)
            #expect([201, 204].contains(status))
        }
        try await running(worker) {
            try await becomesReady(worker)
            try await permit(read: "^$")
            try await rig.broker.closeAllConnections()
            try await reports(worker, "permissions: write on analytics.dead and read on analytics.failures")
            try await permit(read: "^(analytics|orders)")
            try await becomesReady(worker)

            try await change(password: "another")
            try await rig.broker.closeAllConnections()
            try await reports(worker, "the broker refused the request to log in: 403")
            try await change(password: rig.broker.node.settings.logins.password(of: "analytics") ?? "")
            try await becomesReady(worker)
        }
    }
}
