import OrderEvents
import RabbitMQ
import ServiceKit

/// Consumes the queue `order-service`. All handlers are idempotent, so they need no receipts.
///
/// * The outcomes of all services go to the journeys. Those of inventory also set the status of the order.
/// * `inventory.rejected` goes to the event log, and sets the status with the complete reason.
/// * The types in `event.types` go to the event log.
///
/// `InventoryDecisions` has the rules for the status.
struct OutcomeConsumer: Sendable {
    let database: Database
    let outbox: Outbox
    let journeys: JourneyStore

    func worker(_ settings: OrderServiceSettings, _ context: ProgramContext) -> Worker {
        var definition = WorkerDefinition(
            service: OrderEvents.orderService,
            handlers: handlers(settings.eventTypes, DatabaseGuard(logger: context.logger, metrics: context.metrics))
        )
        definition.topology = .orderService(retry: settings.retry, types: settings.eventTypes.external)
        definition.origins = ForgedEvents(database: database).check
        return Worker(
            definition,
            settings: WorkerSettings(
                // Each message contains up to 256 outcomes.
                prefetch: 32,
                concurrency: 16,
                drain: .seconds(5),
                retry: settings.retry,
                exchange: OrderEvents.outcomesExchange,
                outcomesExchange: nil
            ),
            broker: settings.broker.named("outcomes").identifying(settings.database),
            database: database,
            metrics: context.metrics,
            logger: context.logger
        )
    }

    func handlers(_ types: EventTypes, _ databaseGuard: DatabaseGuard) -> [EventHandler] {
        let external = ExternalEvents(database, outbox: outbox, journeys: journeys, types: types)
        let limit = OutcomeBatchLimit(for: database.location)
        let outcomes = BatchedWrite<OutcomeBatch, HandlerResult>(
            inBackgroundOf: database,
            size: { $0.outcomes.count },
            sizeLimit: { limit.next(after: outbox.reservationCount) }
        ) {
            try record($0, types, in: $1)
        }
        let builtIn: [EventHandler] = [
            EventHandler(OutcomeBatch.self) { batch, _ in
                await databaseGuard.run { try await write(batch, inPartsOf: limit.minimum, to: outcomes) }
            },
            EventHandler(Order.Rejected.self) { event, context in
                await databaseGuard.run { try await record(event, context.envelope) }
            },
        ]
        return builtIn
            + EventHandler.untyped(types.external) { context in
                await databaseGuard.run { try await external.keep(context.envelope) }
            }
    }

    /// Writes a large message in parts. If a part fails, the whole message is handled again; repeating a part changes nothing.
    private func write(
        _ message: OutcomeBatch,
        inPartsOf size: Int,
        to writer: BatchedWrite<OutcomeBatch, HandlerResult>
    ) async throws -> HandlerResult {
        guard message.outcomes.count > size else { return try await writer.write(message) }
        try await withThrowingDiscardingTaskGroup { group in
            for start in stride(from: 0, to: message.outcomes.count, by: size) {
                let outcomes: [Outcome] = Array(message.outcomes[start...].prefix(size))
                let part = OutcomeBatch(service: message.service, outcomes: outcomes)
                // Starts each task immediately, so that the journeys get the outcomes in the order of the message.
                group.addImmediateTask { _ = try await writer.write(part) }
            }
        }
        return .done
    }

    private func record(_ batches: [OutcomeBatch], _ types: EventTypes, in tx: Transaction) throws -> [HandlerResult] {
        try journeys.record(batches, in: tx)
        for batch in batches {
            if let record = batch.record { try ServiceRecords.store(record, of: batch.service, in: tx) }
            try InventoryDecisions.record(batch, announcingIn: types.publishesReservations ? outbox : nil, in: tx)
        }
        return batches.map { _ in .done }
    }

    private func record(_ rejection: Order.Rejected, _ envelope: EventEnvelope) async throws -> HandlerResult {
        let event = StoredEvent(envelope, at: Timestamp(rejection.rejectedAt) ?? .now)
        try await database.write { tx in
            try Outbox.store(event, in: tx)
            try InventoryDecisions.record(rejection, in: tx)
        }
        return .done
    }
}
