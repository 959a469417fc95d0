import Logging
import Metrics
import OrderEvents
import ServiceKit
import ServiceLifecycle

/// Moves the delayed events that are due to the log and the outbox. Every instance runs one. An event whose type has
/// been removed is held until the type is back.
///
/// It writes under the exclusive lock, as a cancellation and an erasure do, so each event is moved once or not at all.
struct DelayedEventRelay: Service {
    private static let interval: Duration = .milliseconds(250)
    /// New orders wait while a batch is moved, so batches are small, and a pause follows each.
    private static let batchSize: Int = 100
    private static let batchBytes: Int = 1 << 20
    private static let pause: Duration = .milliseconds(10)

    let database: Database
    let outbox: Outbox
    let outboxLimit: Int
    let types: EventTypes
    let journeys: JourneyStore
    let metrics: PrometheusRegistry
    let logger: Logger

    func run() async {
        await cancelWhenGracefulShutdown {
            var monitor = TimerReadMonitor(
                reading: "delayed events",
                of: OrderEvents.orderService,
                metrics: metrics,
                logger: logger
            )
            await waitForPrivileges(&monitor)
            await moveRegularly(&monitor)
        }
    }

    /// Missing privileges do not count as a failed read, because the service accepts no delayed events without them.
    private func waitForPrivileges(_ monitor: inout TimerReadMonitor) async {
        var isLogged = false
        repeat {
            let isPermitted: Bool? = await monitor.read {
                try await database.read(timeout: .seconds(5)) { try DelayedEvents.isPermitted(in: $0) }
            }
            if isPermitted == true { return }
            guard isPermitted == false, !isLogged, let grants = await database.missingGrants() else { continue }
            logger.warning("Delayed events are neither accepted nor sent", metadata: ["remedy": "\(grants)"])
            isLogged = true
        } while (try? await Task.sleep(for: .seconds(1))) != nil
    }

    private func moveRegularly(_ monitor: inout TimerReadMonitor) async {
        let log = OutageLog(
            began: "Sending delayed events failed; retrying",
            ended: "Sending delayed events again",
            logger: logger
        )
        let overdue = metrics.gauge(
            "events_overdue_seconds",
            help: "How long the oldest due delayed event has waited for the outbox."
        )
        overdue.set(0)
        var count = 0
        repeat {
            count = 0
            guard let due = await monitor.read(dueEvents) else { continue }
            overdue.set(due.first.map { Double(Timestamp.now.milliseconds - $0.time.milliseconds) / 1_000 } ?? 0)
            do {
                count = try await move(due.map(\.id))
                if count > 0 { log.succeeded() }
            } catch {
                if !Task.isCancelled { log.failed(["error": "\(error)"]) }
            }
        } while (try? await Task.sleep(for: count > 0 ? Self.pause : Self.interval)) != nil
    }

    /// One batch, oldest first.
    private func dueEvents() async throws -> [(id: String, time: Timestamp)] {
        try await database.read(timeout: .seconds(5)) { tx in
            let select: SQLStatement = "SELECT id, due_ms FROM event_timers WHERE due_ms <= \(Timestamp.now)"
            // Usually nothing is due, and the records are not needed.
            guard try tx.queryOne(sql: "\(sql: select) LIMIT 1") != nil else { return [] }
            let sendable = Array(types.sendable(try ServiceRecords.current(in: tx)))
            let due: [(id: String, time: Timestamp)] = try tx.query(
                sql: "\(sql: select) AND type \(in: sendable) ORDER BY due_ms LIMIT \(Self.batchSize)",
                as: (String, Timestamp).self
            )
            return Array(due.prefix(try Self.countThatFits(due.map(\.id), in: tx)))
        }
    }

    /// How many of the first events fill a batch. Measuring a body reads all of it, so this measures 1, 2, 4 and so on at a time.
    private static func countThatFits(_ ids: [String], in tx: Transaction) throws -> Int {
        var count = 0
        var bytes = 0
        while count < ids.count, bytes < batchBytes {
            let next = Array(ids[count...].prefix(count + 1))
            let select: SQLStatement = "SELECT id, LENGTH(body) FROM event_timers WHERE id \(in: next)"
            let sizes = Dictionary(uniqueKeysWithValues: try tx.query(sql: select, as: (String, Int).self))
            for id in next where bytes < batchBytes {
                count += 1
                bytes += sizes[id] ?? 0
            }
        }
        return count
    }

    /// Returns how many it has moved. It fills at most a tenth of the outbox, so that a burst never causes an order to be refused.
    private func move(_ due: [String]) async throws -> Int {
        let room = max(0, max(1, outboxLimit / 10) - outbox.backlog)
        let ids: [String] = due.prefix(room).filter { _ in outbox.reserve() }
        guard !ids.isEmpty else { return 0 }
        var count = 0
        defer { for index in ids.indices { outbox.endReservation(isStored: index < count) } }
        count = try await database.write(timeout: .seconds(10)) { tx in
            let events: [StoredEvent] = try DelayedEvents.take(ids, in: tx)
            for event in events { try outbox.append(event, in: tx) }
            try journeys.recordArrival(of: events, uncounted: [:], in: tx)
            return events.count
        }
        return count
    }
}
