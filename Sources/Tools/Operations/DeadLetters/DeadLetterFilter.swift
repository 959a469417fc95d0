package import OrderEvents
import ServiceKit

/// Selects dead letters. All conditions must hold; nil selects all.
package struct DeadLetterFilter: Hashable, Sendable {
    package var id: String?
    package var type: String?
    package var reason: String?
    /// Part of the error; not case-sensitive.
    package var error: String?
    /// Measured from the last failure.
    package var olderThan: Duration?
    /// The bounds for the time of the last failure; both are inclusive.
    package var since: Timestamp?
    package var until: Timestamp?
    /// The ids of the orders.
    package var orders: [String]?
    package var subjects: [String]?

    package init(
        id: String? = nil,
        type: String? = nil,
        reason: String? = nil,
        error: String? = nil,
        olderThan: Duration? = nil,
        since: Timestamp? = nil,
        until: Timestamp? = nil
    ) {
        self.id = id
        self.type = type
        self.reason = reason
        self.error = error
        self.olderThan = olderThan
        self.since = since
        self.until = until
    }

    package func selects(_ letter: DeadLetter, now: Timestamp = .now) -> Bool {
        if let id, letter.id != id { return false }
        if let orders, letter.orderID.map(orders.contains) != true { return false }
        if let subjects, !letter.hasSubject(among: subjects) { return false }
        if let type, letter.type != type { return false }
        if let reason, letter.reason != reason { return false }
        if let error, !Self.wordings(of: letter.error).contains(where: { $0.lowercased().contains(error.lowercased()) })
        {
            return false
        }
        guard olderThan != nil || since != nil || until != nil else { return true }
        guard let failedAt = letter.lastFailedAt.flatMap({ Timestamp($0) }) else { return false }
        if let olderThan, now.milliseconds - failedAt.milliseconds < olderThan.milliseconds { return false }
        if let since, failedAt < since { return false }
        if let until, failedAt > until { return false }
        return true
    }

    /// Phrases that a release has reworded. Scripts may search for either one, and queues and backups can contain both.
    private static let synonyms: [(old: String, new: String)] = [
        (
            "redelivered too often without an ack: a nack with requeue, or the worker crashed or lost its connection "
                + "each time, or it was read with Get messages in the management UI",
            DeadLetter.deliveryLimitError
        ),
        (".key must be a string with", ".key must be an integer, or a string with"),
        (".after \(Duration.textRule)", ".after must be a string such as 90s, 1h30m, 3d or P3DT12H"),
        (".at must be an RFC 3339 time with", ".at must be a time with"),
    ]

    /// The text that 1.10.0 puts before the fault in a job's response, and the text that later releases put after it.
    private static let invalidResponse: (prefix: String, suffix: String) = (
        "the job has run, but its response is invalid, so no timer was changed: ",
        ". The job may have run, but no timer was changed. If the handler stores its responses, correct the stored copy; "
            + "do not delete it"
    )

    /// The error as it is, and in the wordings of other releases.
    private static func wordings(of error: String?) -> [String] {
        guard let error else { return [] }
        // Release 1.12.0 has added the cause of an invalid `after` or `at`.
        let withoutCause = error.replacing(/(P3DT12H|09:00:00Z); [^.]*/) { $0.1 }
        var old = synonyms.reduce(withoutCause) { $0.replacing($1.new, with: $1.old) }
        var new = synonyms.reduce(error) { $0.replacing($1.old, with: $1.new) }
        let (prefix, suffix) = invalidResponse
        if error.hasSuffix(suffix) { old = prefix + old.dropLast(suffix.count) }
        if error.hasPrefix(prefix) { new = new.dropFirst(prefix.count) + suffix }
        return [error, withoutCause, old, new]
    }
}
