import CrashPoints
import OrderEvents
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
    /// Whether `data.retention` deletes rows that the handlers need for later events of the same order.
    var hasRowsPerOrder: Bool = false

    /// - Parameter key: Without this function, the handler runs while no other one writes.
    func single<Event: EventPayload>(
        _ type: Event.Type,
        key: (@Sendable (Event) -> String?)? = nil,
        _ handle: @escaping @Sendable (Event, Transaction, EventContext) throws -> HandlerResult
    ) -> EventHandler {
        handler(type) { event, context in
            // The id of the event protects its receipt, also if the key of a repeated event differs.
            let lock: WriteLock = key.map { .keys([context.eventID, $0(event)].compactMap(\.self)) } ?? .exclusive
            return try await applyOnce(event, context, lock: lock) { try handle(event, $0, context) }
        }
    }

    /// Runs a function and stores the receipt in one transaction, unless the event has a receipt already.
    func applyOnce(
        _ event: some EventPayload,
        _ context: EventContext,
        lock: WriteLock,
        _ handle: @escaping @Sendable (Transaction) throws -> HandlerResult
    ) async throws -> HandlerResult {
        try await database.write(lock: lock) { transaction in
            try Timers.remove([context.envelope], in: transaction)
            if let earlier = try settledResult(of: event, context, in: transaction) { return earlier }
            let own = publishing(context, in: transaction)
            let result = try handle(own)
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
        let batches = Batches<Event>(database, size: \.context.envelope.body.count) { items, transaction in
            let outputs = try apply(items, in: transaction, handle)
            for (item, output) in zip(items, outputs) {
                try durableOutcomes?.store(output.value, item.context, in: transaction)
            }
            return outputs
        }
        return handler(type) { event, context in
            let (result, actions) = try await batches.write((event, context))
            for action in actions { action() }
            return result
        }
    }

    private typealias Item<Event> = (event: Event, context: EventContext)
    private typealias Batches<Event: Sendable> = BatchedWrite<Item<Event>, Committed<HandlerResult>>

    /// Passes the events without a receipt to the handler, each only once, and stores their receipts.
    private func apply<Event: EventPayload>(
        _ items: [Item<Event>],
        in transaction: Transaction,
        _ handle: ([BatchedEvent<Event>], Transaction) throws -> [HandlerResult]
    ) throws -> [Committed<HandlerResult>] {
        try Timers.remove(items.map(\.context.envelope), in: transaction)
        var results = try settledResults(of: items, in: transaction)
        let actions = items.map { _ in CommitActions() }
        var seen = Set(results.keys)
        var events: [BatchedEvent<Event>] = []
        for (item, actions) in zip(items, actions) where seen.insert(ExactText(item.context.eventID)).inserted {
            let own = publishing(item.context, in: transaction.collecting(actions))
            events.append(BatchedEvent(payload: item.event, context: item.context, transaction: own))
        }
        let new = try events.isEmpty ? [] : handle(events, transaction)
        guard new.count == events.count else { throw DatabaseError.wrongCount(new.count, for: events.count) }
        for (event, result) in zip(events, new) { results[event.context.eventID] = result }
        let all = items.compactMap { results[$0.context.eventID] }
        // The writes for one event cannot be undone separately, and they may have caused the failure of another.
        guard new.allSatisfy(\.keepsEffect) else {
            throw all.count == 1
                ? Rollback(result: all[0]) : Batches<Event>.Suspects(isSuspect: all.map { !$0.keepsEffect })
        }
        for (event, result) in zip(events, new) {
            try EventReceipts.insert(event.context.eventID, result, in: transaction)
        }
        return zip(all, actions).map { ($0, $1.list) }
    }

    /// Nil if the event must reach its handler.
    func settledResult(
        of event: some EventPayload,
        _ context: EventContext,
        in transaction: Transaction
    ) throws -> HandlerResult? {
        try settledResults(of: [(event, context)], in: transaction).values.first
    }

    private func settledResults<Event: EventPayload>(
        of items: [Item<Event>],
        in transaction: Transaction
    ) throws -> [ExactText: HandlerResult] {
        let events: [(id: String, order: String?)] = items.map { event, context in
            guard hasRowsPerOrder else { return (context.eventID, nil) }
            // The body of an event such as a payment may not name its order. A timer outlives the retention.
            let isOnlyInEnvelope = event.subject.isEmpty && !context.envelope.isTimer
            return (context.eventID, isOnlyInEnvelope ? context.envelope.subject : event.subject)
        }
        return try EventReceipts.settledResults(of: events, in: transaction)
    }

    private func handler<Event: EventPayload>(
        _ type: Event.Type,
        _ write: @escaping @Sendable (Event, EventContext) async throws -> HandlerResult
    ) -> EventHandler {
        EventHandler(type) { event, context in
            await databaseGuard.run {
                do {
                    let result = try await write(event, context)
                    CrashPoint.reached(.effectCommitted)
                    return result
                } catch let rollback as Rollback {
                    return rollback.result
                }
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

/// Thrown to roll back a transaction; contains the handler's result.
private struct Rollback: Error {
    let result: HandlerResult
}
