import OrderEvents
import ServiceKit

/// The entries of one order, and what new outcomes change in them.
struct Journey {
    private var entries: [JourneyEntry] = []
    private var lastNumber: Int64
    private let lastStoredNumber: Int64
    /// Entries that are marked as replayed keep their numbers, because their JSON does not change.
    private var markedNumbers: Set<Int64> = []

    init(lastNumber: Int64) {
        (self.lastNumber, lastStoredNumber) = (lastNumber, lastNumber)
    }

    /// The entries that are new or have changed.
    var changes: [JourneyEntry] { entries.filter { $0.number > lastStoredNumber || markedNumbers.contains($0.number) } }

    /// Adds a stored entry.
    mutating func add(_ row: Row) throws {
        if let entry = try JourneyEntry(row) { entries.append(entry) }
    }

    /// Returns whether the outcome has changed the journey.
    mutating func record(_ outcome: Outcome, of service: String) -> Bool {
        let earlier = entries.filter { $0.service == service && $0.eventID == outcome.eventID }
            .sorted { ($0.at, $0.attempt) > ($1.at, $1.attempt) }
        if outcome.state == .replayed { return markAsReplayed(earlier.first, failedBy: outcome.at) }
        var entry = JourneyEntry(
            number: 0,
            service: service,
            eventType: outcome.eventType,
            eventID: outcome.eventID,
            state: outcome.state,
            attempt: Int64(outcome.attempt),
            at: outcome.at,
            nextAt: outcome.nextAt,
            detail: outcome.detail
        )
        if let repeated = Self.entry(repeatedBy: outcome, in: earlier) {
            entry = Self.update(repeated, with: outcome, earlier)
            guard entry != repeated else { return false }
            entries.removeAll { $0 == repeated }
        }
        lastNumber += 1
        entry.number = lastNumber
        entries.append(entry)
        return true
    }

    /// Changes nothing if the result of the replay has arrived first.
    private mutating func markAsReplayed(_ last: JourneyEntry?, failedBy time: Timestamp) -> Bool {
        guard let last, last.state == .deadLettered, last.at <= time, !last.isReplayed,
            let index = entries.firstIndex(of: last)
        else { return false }
        entries[index].nextAt = last.at
        markedNumbers.insert(last.number)
        return true
    }

    /// Finds the entry that an outcome reports again, for example after a redelivery or a replay of the event.
    ///
    /// A service that has handled an event may report any attempt, or only `done` without a detail, even if it rejected
    /// the event.
    private static func entry(repeatedBy outcome: Outcome, in entries: [JourneyEntry]) -> JourneyEntry? {
        let sameState = entries.filter { $0.state == outcome.state }
        if let same = sameState.first(where: { $0.attempt == outcome.attempt }) { return same }
        guard outcome.state.isFinal else { return nil }
        return sameState.first { $0.detail == outcome.detail }
            ?? (outcome.state == .done && outcome.detail == nil ? entries.first { $0.state.isFinal } : nil)
    }

    private static func update(
        _ entry: JourneyEntry,
        with outcome: Outcome,
        _ entries: [JourneyEntry]
    ) -> JourneyEntry {
        var updated = entry
        let at = outcome.at
        if outcome.state.isFinal {
            // The effect was there before, so its time and detail stay. But if the service has failed to handle a
            // repeated event since then, this success must be the last entry.
            let lastFailure = entries.first { $0.state == .retrying || $0.state == .deadLettered }?.at
            if let lastFailure, entry.at < lastFailure, lastFailure <= at { updated.at = at }
            updated.detail = entry.detail ?? outcome.detail
        } else if at > entry.at {
            updated.at = at
            updated.nextAt = outcome.nextAt
            updated.detail = outcome.detail
        }
        return updated
    }
}
