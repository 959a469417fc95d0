internal import OrderEvents
internal import RabbitMQ
internal import Synchronization

/// This instance, as the owner of events in an ``Outbox`` that several instances share.
///
/// Each instance updates its row in `instances(id, seen_ms)` every second. The events of one that stopped or cannot
/// reach the broker are taken over after 5 s.
final class OutboxOwner: Sendable {
    static let heartbeat = Duration.seconds(1)
    private static let instanceTimeout: Int64 = 5_000

    let instance = UUIDv7.next().description
    private let publisher: Publisher
    private let registeredAt = Mutex<ContinuousClock.Instant?>(nil)

    init(publisher: Publisher) {
        self.publisher = publisher
    }

    private var isDisconnected: Bool { if case .waiting = publisher.status { true } else { false } }

    /// Handlers register only if necessary, because concurrent ones would wait for the lock of the row.
    var isRegistered: Bool {
        registeredAt.withLock { $0.map { .now < $0 + Self.heartbeat * 2 } ?? false }
    }

    func register(in transaction: Transaction) throws(DatabaseError) {
        // Without a broker, this instance lets its row expire, so that a connected one takes over its events. It writes
        // another row instead, because the health check depends on this write.
        let id = isDisconnected ? "disconnected" : instance
        try transaction.enqueue(
            unsafeSQL: """
                INSERT INTO instances (id, seen_ms) VALUES ($1, \(transaction.currentTime))
                ON CONFLICT (id) DO UPDATE SET seen_ms = excluded.seen_ms
                """,
            [.text(id)]
        )
        transaction.onCommit { [self, now = ContinuousClock.now] in registeredAt.withLock { $0 = now } }
    }

    /// Takes over the events of those owners whose registration has expired, and returns the number of events.
    func takeOverEvents(of owners: [String], in transaction: Transaction) throws -> Int {
        guard !isDisconnected else { return 0 }
        // ABS also expires rows that were written before the clock was set back.
        try transaction.enqueue(
            unsafeSQL: "DELETE FROM instances WHERE ABS(seen_ms - \(transaction.currentTime)) > $1",
            [.integer(Self.instanceTimeout)]
        )
        let registered = try transaction.query(sql: "SELECT id FROM instances").map { try $0.text("id") }
        var count = 0
        for owner in owners where !registered.contains(owner) {
            count += try transaction.execute(sql: "UPDATE outbox SET owner = \(instance) WHERE owner = \(owner)")
        }
        return count
    }

    /// Lets another instance take over the remaining events without waiting for the timeout.
    func unregister(in transaction: Transaction) throws {
        try transaction.execute(unsafeSQL: "DELETE FROM instances WHERE id = $1", [.text(instance)])
    }
}
