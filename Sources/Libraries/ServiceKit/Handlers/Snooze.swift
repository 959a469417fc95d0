import OrderEvents
import RabbitMQ

/// The limits for a job that its HTTP handler postpones with `Retry-After`, which uses no attempt.
///
/// The times of its first and its last snooze travel in the headers of its copies. A failed attempt or a replay removes them.
enum Snooze {
    static let minimum: Duration = .seconds(5)
    static let limit: Duration = .seconds(86_400)

    static func record(in headers: inout FieldTable) {
        let now: FieldValue = .string(Timestamp.now.text)
        headers[RetryHeaders.firstSnoozedAt] = headers[RetryHeaders.firstSnoozedAt] ?? now
        headers[RetryHeaders.lastSnoozedAt] = now
    }

    static func isExhausted(_ headers: FieldTable) -> Bool {
        time(RetryHeaders.firstSnoozedAt, in: headers).map { $0 + limit <= .now } ?? false
    }

    /// If all `retry.delays` are below the minimum, a job passes through a retry queue until the minimum is reached.
    static func hasTimeLeft(_ headers: FieldTable, _ schedule: RetrySchedule) -> Bool {
        guard let last = time(RetryHeaders.lastSnoozedAt, in: headers) else { return false }
        return schedule.delays.allSatisfy { $0 < minimum } && (last..<last + minimum).contains(.now)
    }

    private static func time(_ name: String, in headers: FieldTable) -> Timestamp? {
        headers[name]?.text.flatMap { Timestamp($0) }
    }
}
