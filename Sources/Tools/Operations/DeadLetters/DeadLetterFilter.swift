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
        if let error, letter.error?.lowercased().contains(error.lowercased()) != true { return false }
        guard olderThan != nil || since != nil || until != nil else { return true }
        guard let failedAt = letter.lastFailedAt.flatMap({ Timestamp($0) }) else { return false }
        if let olderThan, now.milliseconds - failedAt.milliseconds < olderThan.milliseconds { return false }
        if let since, failedAt < since { return false }
        if let until, failedAt > until { return false }
        return true
    }
}
