import OrderEvents
import RabbitMQ
import ServiceKit

/// The dead letter that replaces a retry when an operator gives it up.
struct AbandonedRetry {
    let deadLetter: OutgoingMessage
    /// Nil if the message is not a valid event, which has no outcomes.
    let outcome: Outcome?
    let isTimer: Bool

    init(_ message: Delivery, of topology: ServiceTopology) {
        let headers: FieldTable = message.properties.headers
        let error: String =
            "given up by an operator" + (headers[RetryHeaders.error]?.text.map { " after: \($0)" } ?? "")
        let attempts: Int = max(1, RetryHeaders.attempts(in: headers))
        let failedAt: Timestamp? = headers[RetryHeaders.lastFailedAt]?.text.flatMap { Timestamp($0) }
        // The worker's clock may be ahead, and this outcome must be the last one.
        let now: Timestamp = max(.now, (failedAt ?? .now) + .milliseconds(1))
        deadLetter = topology.deadLetter(message, .permanent, attempts: attempts, error: error, at: now)
        isTimer = headers[EventHeaders.timer] == .bool(true)
        outcome = (try? EventEnvelope(message))
            .map { event in
                Outcome(
                    eventID: event.id,
                    eventType: event.type,
                    subject: event.subject,
                    state: .deadLettered,
                    attempt: attempts,
                    at: now,
                    detail: error
                )
            }
    }
}
