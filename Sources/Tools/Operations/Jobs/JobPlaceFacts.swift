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
    var lastOutcomes: [String: (state: ReportedState, at: Timestamp)] = [:]

    /// Where a job is now. An outcome alone never counts as proof that the job's message exists, because outcomes
    /// survive a purge.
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

    /// Adds the jobs whose messages are in a retry queue to ``retrying``. If a queue has fewer messages than jobs, the
    /// messages are assigned to the newest jobs, because a purge removes all earlier messages.
    ///
    /// - Parameters:
    ///   - failures: The last outcome of every job of the service whose retry is not due yet.
    ///   - messages: The number of messages in each retry queue, by the queue's name.
    mutating func locateRetries(_ failures: [Journey.Entry], messages: [String: Int]) {
        var remaining: [String: Int] = messages
        for failure in failures.sorted(by: { $0.at > $1.at }) {
            guard let id = failure.eventId, let queue = failure.retryQueue, let count = remaining[queue], count > 0
            else { continue }
            remaining[queue] = count - 1
            retrying.insert(id)
        }
    }

    /// Whether an edited copy has replaced the job's dead letter, even if that copy is now dead or discarded.
    func isEdited(_ id: String) -> Bool { lastCopy(of: id) != id }

    private func lastCopy(of id: String) -> String { repairs?.lastCopy(of: id, for: service) ?? id }
}
