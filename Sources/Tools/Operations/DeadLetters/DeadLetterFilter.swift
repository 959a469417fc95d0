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
    /// The ids of the orders.
    package var orders: [String]?
    package var subjects: [String]?

    package init(
        id: String? = nil,
        type: String? = nil,
        reason: String? = nil,
        error: String? = nil,
        olderThan: Duration? = nil
    ) {
        self.id = id
        self.type = type
        self.reason = reason
        self.error = error
        self.olderThan = olderThan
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
        guard let olderThan else { return true }
        guard let failedAt = letter.lastFailedAt.flatMap({ Timestamp($0) }) else { return false }
        return now.milliseconds - failedAt.milliseconds >= olderThan.milliseconds
    }

    /// Release 1.9.0 had another wording for one error. Scripts may search for it, and its backups contain it.
    private static func wordings(of error: String?) -> [String] {
        guard let error else { return [] }
        let synonyms: [String] = [
            DeadLetter.deliveryLimitError,
            "redelivered too often without an ack: a nack with requeue, or the worker crashed or lost its connection "
                + "each time, or it was read with Get messages in the management UI",
        ]
        return synonyms.contains(error) ? synonyms : [error]
    }
}
