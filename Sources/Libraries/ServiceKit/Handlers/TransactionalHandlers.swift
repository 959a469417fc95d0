import CrashPoints
import OrderEvents
import RabbitMQ
import Synchronization

/// Creates handlers that change the service's database once per event.
///
/// A handler runs in a transaction together with the receipts. `done` and `rejected` commit its writes; any other
/// result, or an error, rolls them back.
struct TransactionalHandlers: Sendable {
    let service: String
    let database: Database
    let databaseGuard: DatabaseGuard
    let outbox: Outbox
    let watchdog: HandlerWatchdog = HandlerWatchdog()
    /// Whether `data.retention` deletes rows that the handlers need for later events of the same order.
    var hasRowsPerOrder: Bool = false
    /// Whether `events replay --again` runs the external handlers for events that have a receipt.
    var permitsRepeats: Bool = false

    /// - Parameter key: Returns the key to lock for an event. If the function is nil, the handler runs while no other one writes.
    func single<Event: EventPayload>(
        _ type: Event.Type,
        key: (@Sendable (Event) -> String?)? = nil,
        _ handle: @escaping @Sendable (Event, Transaction, EventContext) throws -> HandlerResult
    ) -> EventHandler {
        EventHandler(type) { event, context in
            // Also locks the event's id, so that two deliveries of one event never run at the same time, even if their
            // keys differ.
            let lock: WriteLock = key.map { .keys([context.eventID, $0(event)].compactMap(\.self)) } ?? .exclusive
            return await commit {
                try await applyOnce(event, context, lock: lock, isExternal: false) { try handle(event, $0, context) }
            }
        }
    }

    /// Runs a function and stores the receipt in one transaction, unless the event has a receipt already.
    func applyOnce(
        _ event: some EventPayload,
        _ context: EventContext,
        lock: WriteLock,
        isExternal: Bool = true,
        _ handle: @escaping @Sendable (Transaction) throws -> HandlerResult
    ) async throws -> HandlerResult {
        try await database.write(lock: lock) { transaction in
            try Timers.remove([context.envelope], in: transaction)
            if let earlier = try settledResults(of: [DecodedEvent(event, context)], in: transaction).values.first {
                // An expired receipt counts as `done` if `events replay --again` requested the external call, which has
                // run by now.
                return isExternal && isRepeat(context) && earlier == EventReceipts.expired ? .done : earlier
            }
            let own = publishing(context, in: transaction)
            let result = try watchdog.watch([context], hasDeadline: !isExternal) { try handle(own) }
            if case .deadLetter = result, own.publishing?.keepsWrites.load(ordering: .relaxed) == true { return result }
            guard result.keepsEffect else { throw Rollback(result: result) }
            try EventReceipts.insert(context.eventID, result, in: transaction)
            return result
        }
    }

    func batch<Event: EventPayload>(
        _ type: Event.Type,
        durableOutcomes: DurableOutcomes? = nil,
        _ handle: @escaping @Sendable ([BatchedEvent<Event>], Transaction) throws -> [HandlerResult]
    ) -> EventHandler {
        let batches: Batches = batches(durableOutcomes) { new, transaction in
            let events: [BatchedEvent<Event>] = new.compactMap { event, own in
                (event.payload as? Event).map { BatchedEvent(payload: $0, context: event.context, transaction: own) }
            }
            return try watchdog.watch(new.map(\.0.context)) { try handle(events, transaction) }
        }
        return EventHandler(batchesOf: type) { events, contexts in
            await write(events.indices.map { DecodedEvent(events[$0], contexts[$0]) }, in: batches)
        }
    }

    private typealias Batches = BatchedWrite<DecodedEvent, Committed<HandlerResult>>
    /// Receives each new event with a transaction for its own actions and events.
    private typealias BatchHandler = @Sendable ([(DecodedEvent, Transaction)], Transaction) throws -> [HandlerResult]

    private func write(_ events: [DecodedEvent], in batches: Batches) async -> [HandlerReport] {
        await databaseGuard.reports(ofBatch: events.count) {
            try await batches.write(contentsOf: events)
                .map { output in
                    switch output {
                    case .success(let (result, actions)):
                        for action in actions { action() }
                        CrashPoint.reached(.effectCommitted)
                        return HandlerReport(result)
                    case .failure(let rollback as Rollback): return HandlerReport(rollback.result)
                    case .failure(let error): return HandlerReport(failure: error, inBatchOf: events.count)
                    }
                }
        }
    }

    private func batches(_ durableOutcomes: DurableOutcomes?, _ handle: @escaping BatchHandler) -> Batches {
        Batches(database, size: \.context.envelope.body.count) { events, transaction in
            let outputs = try apply(events, in: transaction, handle)
            for (event, output) in zip(events, outputs) {
                try durableOutcomes?.store(output.value, event.context, in: transaction)
            }
            return outputs
        }
    }

    /// Passes the events without a receipt to the handler, each only once, and stores their receipts.
    private func apply(
        _ batch: [DecodedEvent],
        in transaction: Transaction,
        _ handle: BatchHandler
    ) throws -> [Committed<HandlerResult>] {
        try Timers.remove(batch.map(\.context.envelope), in: transaction)
        var results = try settledResults(of: batch, in: transaction)
        let actions = batch.map { _ in CommitActions() }
        var seen = Set(results.keys)
        var events: [(DecodedEvent, Transaction)] = []
        for (event, actions) in zip(batch, actions) where seen.insert(ExactText(event.id)).inserted {
            events.append((event, publishing(event.context, in: transaction.collecting(actions))))
        }
        let new = try events.isEmpty ? [] : handle(events, transaction)
        guard new.count == events.count else { throw DatabaseError.wrongCount(new.count, for: events.count) }
        let receipts = zip(events.map(\.0.id), new)
        for (id, result) in receipts { results[id] = result }
        let all = batch.compactMap { results[$0.id] }
        // If any event fails, the whole batch is rolled back, because the writes for one event cannot be undone separately. Each
        // failed event then runs again alone, because the writes for another event may have caused its failure.
        guard new.allSatisfy(\.keepsEffect) else {
            throw all.count == 1 ? Rollback(result: all[0]) : Batches.Suspects(isSuspect: all.map { !$0.keepsEffect })
        }
        for (id, result) in receipts { try EventReceipts.insert(id, result, in: transaction) }
        return zip(all, actions).map { ($0, $1.list) }
    }

    /// The result of an event that has a receipt or has expired; nil if the external handler must run.
    func settledResult(
        of event: some EventPayload,
        _ context: EventContext,
        in transaction: Transaction
    ) throws -> HandlerResult? {
        isRepeat(context) ? nil : try settledResults(of: [DecodedEvent(event, context)], in: transaction).values.first
    }

    func isRepeat(_ context: EventContext) -> Bool {
        permitsRepeats && context.envelope.properties.headers[EventHeaders.again] == .bool(true)
    }

    private func settledResults(
        of events: [DecodedEvent],
        in transaction: Transaction
    ) throws -> [ExactText: HandlerResult] {
        try EventReceipts.settledResults(
            of: events.map { ($0.id, hasRowsPerOrder ? $0.orderID : nil) },
            in: transaction
        )
    }

    /// Runs a write, repeatedly while the database is unavailable.
    private func commit(_ write: @Sendable () async throws -> HandlerResult) async -> HandlerResult {
        await databaseGuard.run {
            do {
                let result = try await write()
                CrashPoint.reached(.effectCommitted)
                return result
            } catch let rollback as Rollback {
                return rollback.result
            }
        }
    }

    private func publishing(_ cause: EventContext, in transaction: Transaction) -> Transaction {
        var transaction = transaction
        transaction.publishing = EventPublishing(outbox: outbox, service: service, cause: cause.envelope)
        return transaction
    }
}

extension Transaction {
    /// Returns `HandlerResult.deadLetter`, and lets the handler's writes be committed nevertheless.
    ///
    /// Use it for an event that is a fact and also needs an operator. There is no receipt, so the handler runs again for
    /// a repeated delivery or a replay, and must then return the same result. In a batch, the writes are rolled back.
    public func deadLetterKeepingWrites(_ reason: String) -> HandlerResult {
        publishing?.keepsWrites.store(true, ordering: .relaxed)
        return .deadLetter(reason)
    }
}

/// An event of any type. This class is not generic, because the compiler cannot specialize this library's code for a
/// service's own types. `Config/bench cost` shows unspecialized code as copies and lookups of metadata.
private final class DecodedEvent: Sendable {
    let payload: any EventPayload
    let context: EventContext

    init(_ payload: any EventPayload, _ context: EventContext) {
        self.payload = payload
        self.context = context
    }

    var id: String { context.eventID }

    /// The order with which the event expires. If the body names no order, as a payment's may not, this is the envelope's
    /// subject. A timer does not use the envelope's subject, because a timer can wait for longer than `data.retention`.
    var orderID: String? {
        payload.subject.isEmpty && !context.envelope.isTimer ? context.envelope.subject : payload.subject
    }
}

/// Thrown to roll back a transaction; contains the handler's result.
private struct Rollback: Error {
    let result: HandlerResult
}
