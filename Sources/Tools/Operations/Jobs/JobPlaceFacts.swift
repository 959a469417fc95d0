import OrderEvents
import ServiceKit

/// What is known about the jobs of one service, by the ids of their events. Each tool collects only the facts that it needs.
struct JobPlaceFacts: Sendable {
    let service: String
    var receipts: Set<String> = []
    var horizon: RetentionHorizon = RetentionHorizon(nil)
    var deadLetters: Set<String> = []
    var repairs: RepairHistory?
    /// Discards and edits before this time may be missing from ``repairs``.
    var repairsUnknownBefore: Timestamp?
    var running: Set<String> = []
    var retrying: Set<String> = []
    var inOutbox: Set<String> = []
    var lastOutcomes: [String: (state: JobState, at: Timestamp)] = [:]

    /// An outcome survives a purge, so it never shows by itself that a message exists.
    func place(of id: String) -> JobPlace {
        if receipts.contains(id) { return .finished }
        if horizon.covers(id) { return .expired }
        if deadLetters.contains(lastCopy(of: id)) { return .dead }
        if repairs?.isSetAside(id, for: service) == true { return .discarded }
        if isEdited(id) { return .edited }
        if running.contains(id) { return .running }
        if retrying.contains(id) { return .retrying }
        if lastOutcomes[id]?.state == .skipped { return .skipped }
        if let last = lastOutcomes[id], last.state == .deadLettered, let repairsUnknownBefore,
            last.at < repairsUnknownBefore
        {
            return .unknown
        }
        return inOutbox.contains(id) ? .inOutbox : .queuedOrMissing
    }

    /// Adds to ``retrying``. If a queue has fewer messages than jobs, they are those of the newest jobs, because a purge removes all
    /// earlier ones.
    ///
    /// - Parameters:
    ///   - failures: The last outcome of every job of the service whose retry is not due yet.
    ///   - messages: The number in each retry queue, by its name.
    mutating func locateRetries(_ failures: [Journey.Entry], messages: [String: Int]) {
        var remaining: [String: Int] = messages
        for failure in failures.sorted(by: { $0.at > $1.at }) {
            guard let id = failure.eventId, let queue = failure.retryQueue, let count = remaining[queue], count > 0
            else { continue }
            remaining[queue] = count - 1
            retrying.insert(id)
        }
    }

    /// Also true if the copy is dead or was discarded.
    func isEdited(_ id: String) -> Bool { lastCopy(of: id) != id }

    private func lastCopy(of id: String) -> String { repairs?.lastCopy(of: id, for: service) ?? id }
}
