package import RabbitMQ

/// The delays between the attempts to handle an event, from the setting `retry.delays`. An event that fails after the
/// last delay is dead-lettered.
package struct RetrySchedule: Hashable, Sendable {
    /// 1 s, 5 s, 30 s, 2 min, 10 min.
    package static let standard = RetrySchedule(
        checked: [.seconds(1), .seconds(5), .seconds(30), .seconds(120), .seconds(600)]
    )

    package let delays: [Duration]

    /// One retry queue exists for each different delay.
    package var queueDelays: [Duration] { delays.reduce(into: []) { if !$0.contains($1) { $0.append($1) } } }

    private init(checked delays: [Duration]) {
        self.delays = delays
    }

    /// - Parameter delays: At most 20, each from 10 ms to 24 h in whole milliseconds; empty for no retries.
    package init(delays: [Duration]) throws(InvalidValue) {
        guard delays.count <= 20 else { throw InvalidValue("must have at most 20 delays") }
        guard delays.allSatisfy({ (.milliseconds(10)...(.seconds(86_400))).contains($0) }) else {
            throw InvalidValue("each delay must be from 10ms to 24h")
        }
        guard delays.allSatisfy({ $0 == .milliseconds($0.milliseconds) }) else {
            throw InvalidValue("each delay must be a whole number of milliseconds")
        }
        self.delays = delays
    }

    /// The delay after the given number of failed attempts, or nil if no retry is left.
    ///
    /// A requested delay, such as that of a `Retry-After` header, is rounded up to that of a retry queue.
    func delay(afterAttempts attempts: Int, requested: Duration? = nil) -> Duration? {
        guard attempts >= 1, attempts <= delays.count else { return nil }
        return requested.flatMap { delay(roundingUp: $0) } ?? delays[attempts - 1]
    }

    /// The shortest delay that is at least as long as requested, otherwise the longest; nil if there is no retry queue.
    func delay(roundingUp requested: Duration) -> Duration? {
        let sorted = delays.sorted()
        return sorted.first { $0 >= requested } ?? sorted.last
    }
}

/// Headers of retried and dead-lettered messages.
package enum RetryHeaders {
    /// Failed attempts so far.
    package static let attempt = "retry-attempt"
    package static let firstFailedAt = "retry-first-failed-at"
    package static let lastFailedAt = "retry-last-failed-at"
    package static let error = "retry-error"
    /// How many of the attempts ended with a crash of the worker; see `PoisonMessages`.
    package static let crashes = "retry-crashes"
    package static let reason = "dead-letter-reason"
    package static let service = "dead-letter-service"

    private static let all: Set = [attempt, firstFailedAt, lastFailedAt, error, crashes, reason, service]

    package static func attempts(in headers: FieldTable) -> Int { count(attempt, in: headers) }
    static func crashes(in headers: FieldTable) -> Int { count(crashes, in: headers) }

    private static func count(_ name: String, in headers: FieldTable) -> Int {
        guard let count = headers[name]?.integer, (0...1_000_000).contains(count) else { return 0 }
        return Int(count)
    }

    /// Removes the headers of earlier failures, so that a replayed message starts with the full retry schedule.
    package static func removeAll(from headers: inout FieldTable) {
        headers.removeAll { all.contains($0) }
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
    fileprivate static func isCopiedDeadLetter(_ headers: FieldTable) -> Bool {
        guard headers[attempt] != nil else { return false }
        if headers[reason] != nil || headers[service] != nil { return true }
        guard case .array(let deaths) = headers["x-death"], case .table(let last) = deaths.first,
            let queue = last["queue"]?.text
        else { return false }
        return !queue.contains(".retry.")
    }
}

/// Why a message is a dead letter.
package enum DeadLetterReason: String, Hashable, Sendable {
    /// Every attempt of the retry schedule failed.
    case exhausted
    /// The handler returned `deadLetter`.
    case permanent
    /// The message has no id, or its body cannot be decoded.
    case undecodable
    /// It crashed its workers, or it reached the queue's delivery limit.
    case deliveryLimit = "delivery-limit"
}

extension Delivery {
    /// Removes the retry headers if the message was copied from a dead-letter queue by hand, so that it gets the full
    /// retry schedule.
    func restartingRetries() -> Delivery {
        guard RetryHeaders.isCopiedDeadLetter(properties.headers) else { return self }
        var delivery = self
        RetryHeaders.removeAll(from: &delivery.properties.headers)
        return delivery
    }

    /// A copy with the same body, id, properties and headers, except those that apply only to this delivery.
    ///
    /// The retry queue determines how long the copy waits, not `expiration`. The broker refuses a `user_id` other than
    /// that of the connection.
    package func copy(exchange: String, routingKey: String) -> OutgoingMessage {
        var properties = properties
        RetryHeaders.removeBrokerHeaders(from: &properties.headers)
        properties.deliveryMode = .persistent
        properties.expiration = nil
        properties.userID = nil
        return OutgoingMessage(exchange: exchange, routingKey: routingKey, properties: properties, body: body)
    }

    /// A copy that records a failed attempt.
    func failedCopy(
        exchange: String,
        routingKey: String,
        attempts: Int,
        error: String,
        at now: String
    ) -> OutgoingMessage {
        var copy = copy(exchange: exchange, routingKey: routingKey)
        let first = copy.properties.headers[RetryHeaders.firstFailedAt] ?? .string(now)
        copy.properties.headers[RetryHeaders.attempt] = .int64(Int64(attempts))
        copy.properties.headers[RetryHeaders.firstFailedAt] = first
        copy.properties.headers[RetryHeaders.lastFailedAt] = .string(now)
        copy.properties.headers[RetryHeaders.error] = .string(error.singleLine(limit: 1_024))
        return copy
    }
}
