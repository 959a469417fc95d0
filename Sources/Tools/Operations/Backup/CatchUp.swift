import OrderEvents
package import RabbitMQ
import ServiceKit

/// Computes from restored databases what the queues must contain. A backup has no messages except the dead letters.
///
/// A service gets each event of the log for which it has no receipt, unless the event is a dead letter, was discarded or
/// edited, was skipped by its filter, or is not among its ``RestoredWorker/expectedEvents(in:)``. Inventory's decisions are reconciled in both directions:
///
/// * If only the order service has a decision, the event carries it, and inventory follows it.
/// * If only inventory has it, the order service gets it as an outcome.
/// * If an `inventory.rejected` existed only in the broker, it is created again, with the same id.
package struct CatchUp: Sendable {
    package typealias Send = ([OutgoingMessage]) async throws -> Void

    struct Summary: Sendable {
        /// The number of messages by queue.
        var messages: [String: Int] = [:]
        var overdueTimers: Int = 0
        /// The number of events that are not sent because they are older than the service's handler, by service.
        var earlierEvents: [String: Int] = [:]
        var erased = RepeatedErasure.Result()
    }

    let folder: BackupFolder
    let manifest: BackupFolder.Manifest
    let snapshots: [DatabaseSnapshot]
    let erasure: RepeatedErasure

    func run(_ send: Send) async throws -> Summary {
        var databases: [String: Database] = [:]
        defer { for database in databases.values { database.close() } }
        for snapshot in snapshots { databases[snapshot.service] = try Database.open(snapshot.location, migrations: []) }
        guard let orders = databases.removeValue(forKey: OrderEvents.orderService) else {
            throw CommandError.negativeResult("The backup has no database of the order service.")
        }
        defer { orders.close() }
        var summary = Summary()
        summary.erased = try await erasure.apply(to: orders, inventory: databases[StandardService.inventory.name])
        func count(_ messages: [OutgoingMessage]) async throws {
            try Task.checkCancellation()
            for message in messages { summary.messages[message.routingKey, default: 0] += 1 }
            if !messages.isEmpty { try await send(messages) }
        }

        let log = RestoredLog(database: orders)
        var repairs = try await RepairHistory(
            databases[SystemData.dashboard],
            at: Timestamp(manifest.startedAt) ?? .now
        )
        try await folder.deadLetters.read { letters in
            repairs.addDeadLetters(letters)
            try await count(log.addingDecisions(to: letters.map(erasure.applied)))
        }
        for (service, database) in databases {
            try await RestoredWorker(service: service, database: database).expireClaims()
        }
        let withQueues = manifest.services.filter { $0.deadLetters != nil }.map(\.name)
        let workers = databases.filter { withQueues.contains($0.key) }
        var expected: [String: HandledTypes] = [:]
        for (service, database) in workers {
            let worker = RestoredWorker(service: service, database: database)
            summary.overdueTimers += try await worker.resetTimers(repairs)
            let queued = manifest.services.first { $0.name == service }?.queued
            expected[service] = try await worker.expectedEvents(in: log, mayHaveBacklog: queued != 0)
        }
        let earlier = try await Reconciliation(
            log: log,
            workers: workers,
            expected: expected,
            repairs: repairs,
            unread: manifest.unread
        )
        .run(count)
        summary.earlierEvents = earlier
        return summary
    }
}

/// Compares the event log with the receipts, page by page.
private struct Reconciliation: Sendable {
    /// The events of a page that one service handles.
    private struct ServicePage {
        let service: String
        let events: [RestoredLog.Entry]
        let receipts: [ExactText: HandlerResult]
        let withoutReceipt: [RestoredLog.Entry]
    }

    private static let inventory: String = StandardService.inventory.name
    /// An order can have a megabyte.
    private static let batchSize: Int = 100

    let log: RestoredLog
    let workers: [String: Database]
    let expected: [String: HandledTypes]
    let repairs: RepairHistory
    /// The services whose dead letters are not in the backup.
    let unread: [String]

    /// - Returns: The value of ``CatchUp/Summary/earlierEvents``.
    func run(_ send: CatchUp.Send) async throws -> [String: Int] {
        var earlier: [String: Int] = [:]
        // Inventory gets cancellations first and undecided orders last, so that sold orders find their stock.
        var (decided, undecided): ([RestoredLog.Entry], [RestoredLog.Entry]) = ([], [])
        var progress = Progress("events compared")
        var total = 0
        var all = try await log.page(after: "")
        while let end = all.last {
            async let following = log.page(after: end.id)
            for page in try await servicePages(of: all) {
                let (service, receipts) = (page.service, page.receipts)
                var missing = try await missing(page.withoutReceipt, of: service, &earlier, send)
                if service == Self.inventory {
                    let orders = page.events.filter { $0.type == Order.Created.eventType }
                    try await sendDecisions(about: orders, receipts, send)
                    try await sendLostRejections(of: orders, receipts, send)
                    decided += missing.filter { $0.type == Order.Created.eventType && $0.isDecided }
                    undecided += missing.filter { $0.type == Order.Created.eventType && !$0.isDecided }
                    missing.removeAll { $0.type == Order.Created.eventType }
                }
                try await sendEvents(missing, to: service, send)
            }
            total += all.count
            progress.advance(to: total)
            all = try await following
        }
        progress.finish()
        try await sendEvents(decided + undecided, to: Self.inventory, send)
        return earlier
    }

    /// Reads the databases of all services at the same time. The result is in the order of their names.
    private func servicePages(of page: [RestoredLog.Entry]) async throws -> [ServicePage] {
        try await withThrowingTaskGroup(of: ServicePage.self) { group in
            for (service, types) in expected {
                group.addTask {
                    let horizon = try await horizon(of: service)
                    let events = page.filter { !horizon.covers($0.id) && types.start(of: $0.type) != nil }
                    let receipts = try await receipts(for: events.map(\.id), of: service)
                    let rest = events.filter { receipts[$0.id] == nil }
                    return ServicePage(service: service, events: events, receipts: receipts, withoutReceipt: rest)
                }
            }
            return try await group.reduce(into: []) { $0.append($1) }.sorted { $0.service < $1.service }
        }
    }

    /// Retention has deleted the receipts of earlier events. A worker of an earlier release has no horizon.
    private func horizon(of service: String) async throws -> RetentionHorizon {
        try await workers[service]?
            .read { try $0.timeOfMigration(RetentionHorizon.migration.name) == nil ? nil : RetentionHorizon(in: $0) }
            ?? RetentionHorizon(nil)
    }

    /// The receipt of an edited event is that of its last copy.
    private func receipts(for ids: [String], of service: String) async throws -> [ExactText: HandlerResult] {
        let edits = ids.map { (id: $0, copy: repairs.lastCopy(of: $0, for: service)) }.filter { $0.id != $0.copy }
        let all = ids + edits.map(\.copy)
        var results = try await workers[service]?.read { try EventReceipts.results(of: all, in: $0) } ?? [:]
        for edit in edits { results[edit.id] = results[edit.copy] ?? results[edit.id] }
        return results
    }

    /// Selects the events without a receipt that the service has to handle.
    private func missing(
        _ entries: [RestoredLog.Entry],
        of service: String,
        _ earlier: inout [String: Int],
        _ send: CatchUp.Send
    ) async throws -> [RestoredLog.Entry] {
        let reports = try await log.lastReports(of: service, about: entries)
        var facts = JobPlaceFacts(service: service, repairs: repairs)
        // An event that left the dead letters before the dashboard's record begins was discarded or edited.
        if !unread.contains(service) { facts.repairsUnknownBefore = repairs.start }
        facts.inOutbox = Set(entries.filter(\.isInOutbox).map(\.id))
        var (missing, edited): ([RestoredLog.Entry], [RestoredLog.Entry]) = ([], [])
        for entry in entries {
            facts.lastOutcomes[entry.id] = reports[entry.id].map { ($0.state ?? .unknown, $0.at) }
            switch facts.place(of: entry.id) {
            case .edited: edited.append(entry)
            case .inOutbox where service == Self.inventory && entry.isDecided: missing.append(entry)
            case .queuedOrMissing
            where reports[entry.id] == nil && expected[service]?.includes(entry.type, at: entry.at) != true:
                earlier[service, default: 0] += 1
            case .queuedOrMissing: missing.append(entry)
            default: break
            }
        }
        // An edited body existed only in the broker, and the original one must not be handled.
        try await sendEvents(edited, to: service) { messages in
            try await send(messages.map { Self.deadLetter(forLostEditOf: $0, of: service) })
        }
        return missing
    }

    private static func deadLetter(forLostEditOf original: OutgoingMessage, of service: String) -> OutgoingMessage {
        var letter = original
        letter.routingKey = ServiceTopology(service).deadLetters
        letter.properties.headers[RetryHeaders.reason] = "permanent"
        letter.properties.headers[RetryHeaders.service] = .string(service)
        letter.properties.headers[RetryHeaders.error] =
            "the edited copy was not handled before the backup; edit it again"
        letter.properties.headers[RetryHeaders.lastFailedAt] = .string(Timestamp.now.text)
        return letter
    }

    /// Without the header `replayed`, because the service has not received these events yet.
    private func sendEvents(_ entries: [RestoredLog.Entry], to service: String, _ send: CatchUp.Send) async throws {
        for start in stride(from: 0, to: entries.count, by: Self.batchSize) {
            let batch = entries[start...].prefix(Self.batchSize)
            let events = try await log.events(batch.map(\.id))
            let messages = batch.compactMap { entry in
                var message = events[entry.id]?.message(exchange: "", routingKey: service)
                if service == Self.inventory { message?.addDecision(entry.status) }
                return message
            }
            try await send(messages)
        }
    }

    // MARK: - Messages from inventory that were lost with the broker

    private func sendDecisions(
        about orders: [RestoredLog.Entry],
        _ receipts: [ExactText: HandlerResult],
        _ send: CatchUp.Send
    ) async throws {
        let outcomes: [Outcome] = orders.filter { $0.status == .accepted }
            .compactMap { entry in
                guard let (state, detail) = receipts[entry.id]?.finalOutcome else { return nil }
                return Outcome(
                    eventID: repairs.lastCopy(of: entry.id, for: Self.inventory),
                    eventType: entry.type,
                    subject: entry.subject,
                    state: state,
                    attempt: 1,
                    at: .now,
                    detail: detail
                )
            }
        guard !outcomes.isEmpty else { return }
        let event = try Self.event(OutcomeBatch(service: Self.inventory, outcomes: outcomes), id: .next())
        try await send([event.message(exchange: "", routingKey: OrderEvents.orderService)])
    }

    private func sendLostRejections(
        of orders: [RestoredLog.Entry],
        _ receipts: [ExactText: HandlerResult],
        _ send: CatchUp.Send
    ) async throws {
        guard let inventory = workers[Self.inventory].map(RestoredInventory.init) else { return }
        let rejected = orders.filter { $0.status == .rejected || receipts[$0.id]?.finalOutcome?.state == .rejected }
        let logged = try await log.ordersWithRejection(among: rejected.map(\.subject))
        for entry in rejected where !logged.contains(entry.subject) {
            let cause = repairs.lastCopy(of: entry.id, for: Self.inventory)
            let id = UUIDv7(derivedFrom: cause, for: Order.Rejected.eventType)
            let isInOutbox: Bool = try await inventory.isInOutbox(id)
            guard !isInOutbox, let created = try await log.events([entry.id])[entry.id] else { continue }
            let order = try Order.Created(json: created.body, version: created.version).order
            let reason = receipts[entry.id]?.finalOutcome?.detail ?? entry.statusReason ?? ""
            let shortages = try await inventory.shortages(of: order, reason: reason)
            let event = try Self.event(Order.Rejected(order, shortages: shortages, rejectedAt: .now), id: id)
            var services = [OrderEvents.orderService]
            for service in workers.keys where service != Self.inventory && !repairs.isSetAside(event.id, for: service) {
                guard expected[service]?.includes(event.type, at: entry.at) == true else { continue }
                if try await self.receipts(for: [event.id], of: service).isEmpty { services.append(service) }
            }
            try await send(services.map { event.message(exchange: "", routingKey: $0) })
        }
    }

    private static func event<Payload: EventPayload>(_ payload: Payload, id: UUIDv7) throws -> StoredEvent {
        StoredEvent(
            id: id.description,
            type: Payload.eventType,
            version: payload.encodedEventVersion,
            source: "/\(inventory)-worker",
            subject: payload.subject,
            at: .now,
            body: try payload.json()
        )
    }
}
