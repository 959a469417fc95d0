package import OrderEvents
import RabbitMQ
import ServiceKit

/// The events that were dead letters, discarded or edited at the time of a backup or a replay.
package struct RepairHistory: Sendable {
    private struct Key: Hashable {
        let service: String
        let event: String
    }

    /// Repairs before this time are unknown, because earlier releases deleted them after a week.
    let start: Timestamp
    private var setAside: Set<Key> = []
    /// The time of each event's last discard.
    private var discards: [Key: Timestamp] = [:]
    /// The id of the copy of each edited event.
    private var copies: [Key: String] = [:]

    /// - Parameter dashboard: The database of a ``RepairStore``, if the system has one.
    init(_ dashboard: Database?, at time: Timestamp) async throws {
        let keptSince = try await dashboard?.read { try $0.timeOfMigration(RepairStore.historyMigration.name) }
        start = Timestamp(milliseconds: (keptSince ?? time).milliseconds - RepairStore.retention.milliseconds)
        guard let dashboard else { return }
        // Newest first, because a running dashboard moves rows to `earlier_repairs`.
        for table in ["discarded_messages", "actions"] + (keptSince == nil ? [] : ["earlier_repairs"]) {
            for repair in try await RepairStore.repairs(in: table, of: dashboard).reversed() {
                let key = Key(service: repair.service, event: repair.event)
                if let copy = repair.copy { copies[key] = copies[key] ?? copy } else { setAside.insert(key) }
                if repair.copy == nil { discards[key] = discards[key] ?? UUIDv7(repair.id)?.timestamp }
            }
        }
    }

    package init(_ store: RepairStore) async throws {
        try await self.init(store.database, at: .now)
    }

    var isEmpty: Bool { setAside.isEmpty && copies.isEmpty }

    /// Adds the repairs of another database.
    mutating func add(_ other: RepairHistory) {
        setAside.formUnion(other.setAside)
        discards.merge(other.discards, uniquingKeysWith: max)
        copies.merge(other.copies) { own, _ in own }
    }

    /// Nil unless the event, or an edited copy of it, was discarded and not restored.
    package func timeOfDiscard(of event: String, for service: String) -> Timestamp? {
        versions(of: event, for: service).compactMap { discards[Key(service: service, event: $0)] }.max()
    }

    /// The routing key of each letter is its dead-letter queue.
    mutating func addDeadLetters(_ letters: [OutgoingMessage]) {
        for letter in letters {
            guard let id = letter.properties.event(body: letter.body).id else { continue }
            setAside.insert(Key(service: String(letter.routingKey.prefix { $0 != "." }), event: id))
        }
    }

    /// Whether the event, or an edited copy of it, is a dead letter or was discarded.
    func isSetAside(_ event: String, for service: String) -> Bool {
        versions(of: event, for: service).contains { setAside.contains(Key(service: service, event: $0)) }
    }

    /// The ids of the dead letters and of the discarded events.
    func eventsSetAside(for service: String) -> [String] { setAside.filter { $0.service == service }.map(\.event) }

    /// The id of the last edited copy, or that of the event if it was not edited.
    func lastCopy(of event: String, for service: String) -> String {
        versions(of: event, for: service).last ?? event
    }

    /// A copy can fail and be edited again.
    private func versions(of event: String, for service: String) -> [String] {
        Array(sequence(first: event) { copies[Key(service: service, event: $0)] }.prefix(copies.count + 1))
    }
}
