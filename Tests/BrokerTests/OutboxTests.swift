import OrderEvents
import RabbitMQ
import ServiceLifecycle
import TestSupport
import Testing

@testable import ServiceKit

@Suite("The outbox on a real broker", .serialized, .broker, .tags(.core, .postgreSQL, .rabbitMQ4))
struct OutboxTests {
    private let directory: TemporaryDirectory
    private let admin: BrokerAdmin
    /// Bound to the exchange of all events.
    private static let copy = Topology(
        queues: [QueueDeclaration("outbox.copy", arguments: ["x-queue-type": "quorum"])],
        bindings: [Binding(exchange: OrderEvents.exchange, queue: "outbox.copy")]
    )

    init() throws {
        directory = try TemporaryDirectory("outbox")
        admin = BrokerAdmin(settings: try .suite(), logger: quiet)
    }

    /// One instance of the service; all instances share a database.
    private struct Instance {
        let database: Database
        let outbox: Outbox

        func append(_ ids: [String], at time: Timestamp = .now) async throws {
            try await database.write { [outbox] transaction in
                for id in ids { try outbox.append(OutboxTests.event(id, at: time), in: transaction) }
            }
        }
    }

    private static func event(_ id: String, at time: Timestamp) -> StoredEvent {
        StoredEvent(
            id: id,
            type: Probe.eventType,
            version: 1,
            source: "/test",
            subject: id,
            at: time,
            body: Array(#"{"number":1}"#.utf8)
        )
    }

    private func instance(limit: Int = .max, broker: BrokerSettings? = nil) async throws -> Instance {
        let database = try Database.open(
            TestDatabase.location(directory.text(of: "orders.db")),
            migrations: Outbox.migrations
        )
        let outbox = Outbox(
            database,
            broker: try broker ?? .suite(),
            topology: .sharedExchanges,
            limit: limit,
            keepsHistory: true,
            metrics: PrometheusRegistry(),
            logger: quiet
        )
        try await outbox.refresh()
        return Instance(database: database, outbox: outbox)
    }

    private func ids(_ range: Range<Int>, _ prefix: String = "event") -> [String] {
        range.map { "\(prefix)-\($0 + 1_000)" }
    }

    /// Takes the ids of all messages from the queue.
    private func published(_ count: Int) async throws -> [String] {
        var ids: [String] = []
        try await eventually(within: .seconds(60), "\(count) events are published, not \(ids.count)") {
            while let delivery = try await admin.get(from: "outbox.copy", within: .seconds(20)) {
                ids.append(delivery.properties.messageID ?? "")
                admin.settle(delivery.tag, .acknowledge)
            }
            return ids.count >= count
        }
        return ids
    }

    @Test("events are published once, oldest first, including those stored before a queue existed")
    func order() async throws {
        let instance = try await instance()
        try await running(admin, instance.outbox) {
            try await admin.apply(.sharedExchanges, within: .seconds(20))
            try await admin.deleteQueue("outbox.copy", within: .seconds(20))
            try await instance.append(ids(0..<5))
            try await eventually("the outbox reports that no queue is bound") {
                if case .unroutable = instance.outbox.failure { true } else { false }
            }
            try await admin.apply(Self.copy, within: .seconds(20))
            for start in stride(from: 5, to: 3_000, by: 599) {
                try await instance.append(ids(start..<start + 599))
            }
            let published = try await published(3_000)
            // If the queue is bound in the middle of a batch, the events that the broker returned follow the others.
            #expect((0..<5).contains { Array(published.prefix(5)) == ids($0..<5) + ids(0..<$0) })
            #expect(Array(published.dropFirst(5)) == ids(5..<3_000))
            try await eventually("the outbox is empty") {
                instance.outbox.backlog == 0 && instance.outbox.failure == nil
            }
        }
    }

    @Test("without the write permission, the failure names the remedy, and the events wait for it")
    func missingPermission() async throws {
        let host = try TestBroker.current().host
        let url = try await host.setUser(password: "a", permissions: #"{"configure":".*","write":"^$","read":".*"}"#)
        var broker = try BrokerSettings.suite()
        broker.endpoints = [try Endpoint(url: url)]
        let instance = try await instance(broker: broker)
        try await running(admin, instance.outbox) {
            try await admin.apply(.sharedExchanges + Self.copy, within: .seconds(20))
            try await instance.append(["waiting"])
            try await eventually("the remedy is in \(instance.outbox.failure?.description ?? "a failure")") {
                instance.outbox.failure?.description.contains("definitions.json") == true
            }
            try await host.setUser(password: "a")
            #expect(try await published(1) == ["waiting"])
        }
    }

    @Test("two instances publish their own events, and the events of an instance that crashed are taken over")
    func takeover() async throws {
        let (first, second, crashed) = (try await instance(), try await instance(), try await instance())
        try await running(admin, first.outbox, second.outbox) {
            try await admin.apply(.sharedExchanges + Self.copy, within: .seconds(20))
            // It never runs, as if it had crashed after the commit.
            try await crashed.append(ids(0..<50, "crashed"))
            async let one: Void = first.append(ids(0..<200, "first"))
            async let two: Void = second.append(ids(0..<200, "second"))
            _ = try await (one, two)
            let published = try await published(450)
            #expect(published.count == 450 && Set(published).count == 450)
            #expect(published.filter { $0.hasPrefix("first") } == ids(0..<200, "first"))
            #expect(published.filter { $0.hasPrefix("crashed") } == ids(0..<50, "crashed"))
        }
    }

    @Test("events are taken over although their instance's clock was ahead", arguments: [5, 24 * 60])
    func clockAhead(minutes: Int64) async throws {
        let (instance, crashed) = (try await instance(), try await instance())
        try await running(admin, instance.outbox) {
            try await admin.apply(.sharedExchanges + Self.copy, within: .seconds(20))
            let future = Timestamp(milliseconds: Timestamp.now.milliseconds + minutes * 60_000)
            try await crashed.append(ids(0..<5), at: future)
            _ = try await instance.database.write { transaction in
                try transaction.execute(unsafeSQL: "UPDATE instances SET seen_ms = $1", [.integer(future.milliseconds)])
            }
            #expect(try await published(5) == ids(0..<5))
        }
    }

    @Test("events are taken over from an instance that reaches the database but not the broker")
    func disconnectedInstance() async throws {
        let unreachable = BrokerSettings(endpoints: try Endpoint.parseList("amqp://127.0.0.1:1"), connectionName: "")
        let (connected, disconnected) = (try await instance(), try await instance(broker: unreachable))
        try await running(admin, connected.outbox, disconnected.outbox) {
            try await admin.apply(.sharedExchanges + Self.copy, within: .seconds(20))
            try await disconnected.append(ids(0..<5))
            #expect(try await published(5) == ids(0..<5))
        }
    }

    @Test("an event is published although the outcome of its commit was unknown")
    func unknownCommit() async throws {
        let instance = try await instance()
        try await running(admin, instance.outbox) {
            try await admin.apply(.sharedExchanges + Self.copy, within: .seconds(20))
            try await instance.append(ids(0..<1))
            _ = try await published(1)
            // The same rows as those of `append`, but the outbox is not notified.
            try await instance.database.write { transaction in
                try Outbox.store(Self.event("unknown", at: .now), in: transaction)
                try transaction.execute(
                    sql: "INSERT INTO outbox (event_id, at_ms, owner) SELECT 'unknown', seen_ms, id FROM instances"
                )
            }
            #expect(try await published(1) == ["unknown"])
        }
    }

    @Test("an outbox publishes its remaining events before it stops")
    func stop() async throws {
        let instance = try await instance()
        try await running(admin) {
            try await admin.apply(.sharedExchanges + Self.copy, within: .seconds(20))
            let group = ServiceGroup(services: [instance.outbox], logger: quiet)
            async let ended: Void = group.run()
            try await eventually("it is connected") { instance.outbox.status.isOpen }
            try await instance.append(ids(0..<100))
            await group.triggerGracefulShutdown()
            try await ended
            #expect(try await published(100) == ids(0..<100))
        }
    }

    @Test("the limit counts stored events and reservations")
    func limit() async throws {
        let instance = try await instance(limit: 3)
        // Without a broker connection, because the outbox does not run.
        try await instance.append(ids(0..<2))
        try await instance.outbox.refresh()
        #expect(instance.outbox.backlog == 2 && !instance.outbox.isFull)
        #expect(instance.outbox.reserve())
        try await instance.outbox.refresh()
        #expect(!instance.outbox.reserve() && instance.outbox.isFull)
        instance.outbox.endReservation(isStored: false)
        #expect(instance.outbox.reserve())
    }
}
