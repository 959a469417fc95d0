import OrderEvents
package import RabbitMQ

/// Headers of retried and dead-lettered messages.
package enum RetryHeaders {
    /// Failed attempts so far.
    package static let attempt = "retry-attempt"
    package static let firstFailedAt = "retry-first-failed-at"
    package static let lastFailedAt = "retry-last-failed-at"
    package static let error = "retry-error"
    /// How many of the attempts ended with a crash of the worker; see `PoisonMessages`.
    package static let crashes = "retry-crashes"
    /// Marks an event whose handler has exceeded `worker.deadline`. It is then handled while no other handler runs.
    static let hung: String = "retry-hung"
    package static let reason = "dead-letter-reason"
    package static let service = "dead-letter-service"

    /// See `CallHistory`.
    static let callFailures: String = "retry-call-failures"
    static let callRefusedAt: String = "retry-call-refused-at"
    static let callsUnknown: String = "retry-calls-unknown"
    /// See `Snooze`.
    static let firstSnoozedAt: String = "retry-first-postponed-at"
    static let lastSnoozedAt: String = "retry-last-postponed-at"
    static let maxCount: Int = 1_000_000

    private static let all: Set = [
        attempt, firstFailedAt, lastFailedAt, error, crashes, reason, service, callFailures, callRefusedAt,
        callsUnknown, hung, firstSnoozedAt, lastSnoozedAt,
    ]

    package static func attempts(in headers: FieldTable) -> Int { count(attempt, in: headers) }
    static func crashes(in headers: FieldTable) -> Int { count(crashes, in: headers) }

    static func count(_ name: String, in headers: FieldTable) -> Int {
        guard let count = headers[name]?.integer, (0...Int64(maxCount)).contains(count) else { return 0 }
        return Int(count)
    }

    /// Prepares a dead letter for its return to the service's queue, where it starts with the full retry schedule.
    package static func restart(_ headers: inout FieldTable, needsHandler: Bool = true) {
        // The id must not depend on the clock, because a worker restarts a copied dead letter at each delivery.
        let time: Timestamp = headers[lastFailedAt]?.text.flatMap { Timestamp($0) } ?? .now
        headers[EventHeaders.replayID] = .int64(time.milliseconds)
        headers.removeAll { all.contains($0) }
        if needsHandler { headers[EventHeaders.needsHandler] = .bool(true) }
    }

    /// Removes headers that the broker wrote or would act on.
    ///
    /// Brokers before 4.0.1 treat a message with `x-death` as part of a cycle and drop it; `CC` and `BCC` would send
    /// the copy to other queues, too.
    package static func removeBrokerHeaders(from headers: inout FieldTable) {
        headers.removeAll { name in
            name == "x-death" || name.hasPrefix("x-first-death-") || name.hasPrefix("x-last-death-")
                || ["x-delivery-count", "x-acquired-count", "CC", "BCC"].contains(name)
        }
    }

    /// Whether the message was copied from a dead-letter queue by hand, for example with the Shovel plugin.
    ///
    /// Such a message has the headers of a dead letter, or was last dead-lettered from a service queue, while an
    /// ordinary retry was last dead-lettered from a retry queue.
    static func isCopiedDeadLetter(_ headers: FieldTable) -> Bool {
        guard headers[attempt] != nil else { return false }
        if headers[reason] != nil || headers[service] != nil { return true }
        guard case .array(let deaths) = headers["x-death"], case .table(let last) = deaths.first,
            let queue = last["queue"]?.text
        else { return false }
        return !queue.contains(".retry.")
    }
}
