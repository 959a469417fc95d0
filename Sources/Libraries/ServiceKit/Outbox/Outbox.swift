package import Logging
internal import OrderEvents
package import RabbitMQ
internal import ServiceLifecycle
internal import Synchronization

/// Publishes events that a service has stored in the same transaction as the change that caused them.
///
/// `append` writes an event in the transaction of the order or of the handler's effect, so either both are stored or
/// neither is. A row in `outbox(event_id, at_ms, owner)` exists until the broker has confirmed the event, which the
/// ``OutboxRelay`` of its owner publishes. Several instances can share one database; see ``OutboxOwner``.
///
/// An event can be published twice after a crash, a lost connection or a takeover. Its id remains the same. Therefore
/// publishing and heartbeats need no lock, and do not delay the other writes of the service.
package final class Outbox: Service {
    /// How long events are still published after a graceful shutdown begins. The rest is published after the next
    /// start.
    private static let drain = Duration.seconds(5)

    /// Why events are not published at the moment.
    package enum Failure: Hashable, Sendable, CustomStringConvertible {
        /// No queue is bound to the exchange.
        case unroutable(String)
        case broker(String)
        case database(String)

        package var description: String {
            switch self {
            case .unroutable(let reason), .broker(let reason), .database(let reason): reason
            }
        }
    }

    private struct State {
        /// The places of unconfirmed events and of open reservations, from the last count and from changes since then.
        var used: Int = 0
        /// The time of the oldest unconfirmed event, from the last count.
        var oldest: Timestamp?
        /// The numbers of reservations that have begun and ended since the start.
        var reservations: (begun: Int, ended: Int) = (0, 0)
        /// The number of confirmed events that were deleted since the start.
        var removed: Int = 0
    }

    private let database: Database
    private let publisher: Publisher
    private let owner: OutboxOwner
    private let relay: OutboxRelay
    private let oversized: OversizedEvents
    private let limit: Int
    private let keepsHistory: Bool
    private let isHeld: @Sendable () async -> Bool
    private let unwanted: @Sendable (Set<String>) async throws -> Set<String>
    private let onPublished: @Sendable ([StoredEvent]) -> Void
    private let onDatabaseResult: @Sendable (DatabaseError?) -> Void
    private let logger: Logger
    private let state = Mutex(State())

    /// - Parameters:
    ///   - limit: The maximum number of events that wait for the broker.
    ///   - keepsHistory: Whether published events stay in the table `events`. If true, the outbox also writes to the
    ///     database every second, which shows whether the database accepts writes. If false, it connects to the broker
    ///     only when an event is stored.
    ///   - isHeld: While it returns true, events are stored, but not published.
    ///   - unwanted: Selects the types that no service needs. Such an event counts as published even if it reaches no queue.
    ///   - onPublished: Called with the events that the broker has confirmed.
    ///   - onDatabaseResult: Called about every second with the error of the outbox's own writes, or nil.
    package init(
        _ database: Database,
        broker: BrokerSettings,
        topology: Topology = Topology(),
        limit: Int = .max,
        keepsHistory: Bool = false,
        metrics: PrometheusRegistry,
        logger: Logger,
        isHeld: @escaping @Sendable () async -> Bool = { false },
        unwanted: @escaping @Sendable (_ types: Set<String>) async throws -> Set<String> = { _ in [] },
        onPublished: @escaping @Sendable ([StoredEvent]) -> Void = { _ in },
        onDatabaseResult: @escaping @Sendable (DatabaseError?) -> Void = { _ in }
    ) {
        self.database = database
        self.limit = limit
        self.keepsHistory = keepsHistory
        self.isHeld = isHeld
        self.unwanted = unwanted
        self.onPublished = onPublished
        self.onDatabaseResult = onDatabaseResult
        self.logger = logger
        // The outbox has its own connection, because a missing permission for the events exchange closes the channel.
        publisher = Publisher(settings: broker, topology: topology, logger: logger)
        owner = OutboxOwner(publisher: publisher)
        oversized = OversizedEvents(database, metrics: metrics, logger: logger)
        relay = OutboxRelay(
            database,
            publisher: publisher,
            instance: owner.instance,
            keepsHistory: keepsHistory,
            metrics: metrics,
            logger: logger
        )
    }

    package var status: ConnectionStatus { publisher.status }
    /// The stored events that the broker has not confirmed. Reserved places count only toward the limit.
    package var backlog: Int { state.withLock { max(0, $0.used - ($0.reservations.begun - $0.reservations.ended)) } }
    /// The number of places that were reserved since the start: about one for each request that publishes an event.
    package var reservationCount: Int { state.withLock { $0.reservations.begun } }
    package var isFull: Bool { state.withLock { $0.used >= limit } }
    /// The age of the oldest event that the broker has not confirmed, accurate to 1 s.
    package var oldestAge: Duration {
        let oldest = state.withLock { $0.used > 0 ? $0.oldest : nil }
        return oldest.map { .milliseconds(Timestamp.now.milliseconds - $0.milliseconds) } ?? .zero
    }
    package var failure: Failure? { relay.failure }

    // MARK: - Adding events

    /// Stores an event in the transaction of its cause. It is published after the commit.
    package func append(_ event: StoredEvent, in transaction: Transaction) throws(DatabaseError) {
        // A worker's registration expires while the outbox is empty.
        if !keepsHistory, !owner.isRegistered { try owner.register(in: transaction) }
        try Self.store(event, in: transaction)
        try transaction.enqueueInsert(
            unsafeSQL: "INSERT INTO outbox (event_id, at_ms, owner, body_size) VALUES ($1, $2, $3, $4)",
            [
                .text(event.id), .integer(event.at.milliseconds), .text(owner.instance),
                .integer(Int64(event.body.count)),
            ]
        )
        transaction.onCommit { [relay] in relay.wake() }
    }

    /// Adds an event to the history without publishing it. Does nothing if the event is already stored.
    package static func store(_ event: StoredEvent, in transaction: Transaction) throws(DatabaseError) {
        try transaction.enqueueInsert(
            unsafeSQL: """
                INSERT INTO events (id, at_ms, type, version, source, subject, traceparent, body)
                VALUES ($1, $2, $3, $4, $5, $6, $7, $8) ON CONFLICT DO NOTHING
                """,
            [
                .text(event.id), .integer(event.at.milliseconds), .text(event.type), .integer(Int64(event.version)),
                .text(event.source), .text(event.subject), .text(ifPresent: event.traceparent),
                .text(String(decoding: event.body, as: UTF8.self)),
            ]
        )
    }

    /// Reserves a place for one event, unless the limit is reached. If it returns true, call `endReservation`.
    package func reserve() -> Bool { reserve(1, below: limit) == 1 }

    /// Reserves up to `count` places, as long as the outbox is less than half full. Call `endReservations` with the result.
    package func reserveInLowerHalf(_ count: Int) -> Int { reserve(count, below: max(1, limit / 2)) }

    private func reserve(_ count: Int, below limit: Int) -> Int {
        state.withLock { state in
            let places: Int = min(count, max(0, limit - state.used))
            state.used += places
            state.reservations.begun += places
            return places
        }
    }

    /// Frees the reserved place, unless the event has been stored in it.
    package func endReservation(isStored: Bool) { endReservations(1, stored: isStored ? 1 : 0) }

    /// Frees those of the reserved places in which no event has been stored.
    package func endReservations(_ count: Int, stored: Int) {
        state.withLock { state in
            state.used = max(0, state.used - (count - stored))
            state.reservations.ended += count
        }
    }

    // MARK: - Instances

    /// Registers this instance, counts the backlog, and takes over the events of instances that have stopped.
    ///
    /// Call it once before the service accepts work; `run` repeats it every second.
    package func refresh() async throws {
        if !keepsHistory {
            // A worker that publishes no events must not write every second.
            let isEmpty = try await database.read { try $0.queryOne(sql: "SELECT 1 AS one FROM outbox LIMIT 1") == nil }
            if isEmpty { return }
        }
        // Separately, because two instances that each hold their own row and delete that of the other would deadlock.
        try await database.write(lock: .none) { [owner] in try owner.register(in: $0) }
        let owners: [String] = try await countEvents()
        let takenOver: Int = try await database.write(lock: .none) { [owner] in
            try owner.takeOverEvents(of: owners, in: $0)
        }
        if takenOver > 0 {
            logger.info(
                "Taking over the events of a stopped or disconnected instance",
                metadata: ["events": "\(takenOver)"]
            )
        }
        // Also publishes events whose commit took effect although the connection to the database was lost.
        if !owners.isEmpty { relay.wake() }
    }

    /// Updates the backlog, and returns the owners of its events.
    private func countEvents() async throws -> [String] {
        let before: State = state.withLock { $0 }
        let select: @Sendable (Transaction) throws -> [(name: String, count: Int, oldest: Timestamp)] = {
            try $0.query(
                sql: "SELECT owner, COUNT(*) AS count, MIN(at_ms) AS oldest FROM outbox GROUP BY owner",
                as: (String, Int, Timestamp).self
            )
        }
        // On SQLite, new orders would wait for a write that counts a large backlog; see `Config/bench drain`. On PostgreSQL,
        // a locked table can block all connections for reads, which would stop the heartbeat.
        let owners =
            if case .sqlite = database.location {
                try await database.read(select)
            } else {
                try await database.write(lock: .none, select)
            }
        let count: Int = owners.reduce(0) { $0 + $1.count }
        state.withLock { state in
            // The count may or may not include the events that were added or deleted meanwhile, so it gives only a range.
            let added: Int = state.reservations.begun - before.reservations.ended
            let removed: Int = state.removed - before.removed
            state.used = min(max(state.used, count - removed), count + added)
            state.oldest = owners.map(\.oldest).min()
        }
        return owners.map(\.name)
    }

    // MARK: - Publishing

    package func run() async throws {
        try await withThrowingTaskGroup(of: Void.self) { connection in
            await withTaskGroup(of: Void.self) { group in
                group.addTask { await self.refreshRegularly() }
                if !keepsHistory {
                    // Connects when there is something to publish.
                    await relay.waitForEvent()
                    if Task.isShuttingDownGracefully || Task.isCancelled { return group.cancelAll() }
                }
                connection.addTask { [self] in
                    // Without a connection, the program must end.
                    defer { relay.stop() }
                    try await publisher.runUntilStopped()
                }
                group.addTask { [publisher] in
                    guard (try? await gracefulShutdown()) != nil, (try? await Task.sleep(for: Self.drain)) != nil else {
                        return
                    }
                    publisher.stop()
                }
                await withGracefulShutdownHandler {
                    await relay.run(
                        isHeld: isHeld,
                        unwanted: unwanted,
                        onPublished: onPublished,
                        onRemoved: { release($0) },
                        onDatabaseError: onDatabaseResult
                    )
                } onGracefulShutdown: {
                    self.relay.stop()
                }
                group.cancelAll()
            }
            publisher.stop()
            try await connection.waitForAll()
        }
        try? await database.write(lock: .none) { [owner] in try owner.unregister(in: $0) }
    }

    private func release(_ count: Int) {
        state.withLock { state in
            state.used = max(0, state.used - count)
            state.removed += count
        }
    }

    private func refreshRegularly() async {
        while (try? await Task.sleep(for: OutboxOwner.heartbeat)) != nil {
            do {
                try await refresh()
                try await oversized.update(limit: publisher.maxMessageSize)
                onDatabaseResult(nil)
            } catch {
                onDatabaseResult(error as? DatabaseError)
                logger.debug("Updating the outbox failed; retrying", metadata: ["error": "\(error)"])
            }
        }
    }
}
