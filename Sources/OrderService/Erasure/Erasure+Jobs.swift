import OrderEvents
import ServiceKit

/// The results of jobs without an order.
extension Erasure {
    /// After this time, the broker's statistics include a retry that a worker has taken.
    private static let overdueAfter: Duration = .seconds(15)

    /// Changes the results of a job, and returns the services that are retrying it.
    ///
    /// - Parameter isLinked: Whether the event is known to have data of the person.
    func apply(toJob event: String, isLinked: Bool, in tx: Transaction) throws -> [RetryingJob] {
        let entries: [JourneyEntry] = try JobOutcomes.entries(of: event, orders: "''", in: tx)
        let isPending: Bool = try PendingJob.exists(event, of: self, in: tx)
        let isOwn: Bool = try !entries.isEmpty && ownsLoggedEvent(event, in: tx)
        for entry in entries.map({ applied(to: $0, isOwn: isOwn) }) {
            try tx.enqueue(
                sql: """
                    UPDATE job_outcomes SET detail = \(entry.detail), subject = \(entry.subject ?? "")
                    WHERE event_id = \(event) AND number = \(entry.number)
                    """
            )
        }
        let retrying: [JourneyEntry] = Dictionary(entries.map { ($0.service, $0) }) { $1 }.values
            .filter { $0.state == .retrying }
        guard !retrying.isEmpty else {
            if isPending { try PendingJob.remove(event, in: tx) }
            return []
        }
        let hasAddress: Bool = entries.flatMap { [$0.subject ?? "", $0.detail ?? ""] }.contains { redacted($0) != $0 }
        let isLinked: Bool = isLinked || isPending || isOwn || hasAddress
        if isLinked { try PendingJob.add(event, of: self, in: tx) }
        return retrying.map { entry in
            let isOverdue: Bool = (entry.nextAt ?? entry.at) + Self.overdueAfter < .now
            return RetryingJob(service: entry.service, eventID: event, isLinked: isLinked, isOverdue: isOverdue)
        }
    }

    /// Whether an event of the person has results that are not erased, because they arrived after an earlier run.
    func changesResults(ofOwnJob event: String, in tx: Transaction) throws -> Bool {
        try JobOutcomes.entries(of: event, orders: "''", in: tx).contains { applied(to: $0, isOwn: true) != $0 }
    }

    /// - Parameter isOwn: Whether the event is the person's. Otherwise, its subject can be the address of another person.
    private func applied(to entry: JourneyEntry, isOwn: Bool) -> JourneyEntry {
        var erased: JourneyEntry = entry
        erased.subject = entry.subject.map { redacted($0, isOwn: isOwn) }
        erased.detail = redactedDetail(of: entry, isOwn: true)
        return erased
    }

    /// Also true for an event that an earlier run has erased.
    private func ownsLoggedEvent(_ id: String, in tx: Transaction) throws -> Bool {
        guard let body = try tx.queryOne(sql: "SELECT body FROM events WHERE id = \(id)")?.json("body") else {
            return false
        }
        return try owns(body) || ownsOrder(namedIn: body, in: tx) || body.object?["erased"] == .bool(true)
    }
}
