package import OrderEvents
package import RabbitMQ

extension ServiceTopology {
    /// The copy of a message for the service's dead letters.
    package func deadLetter(
        _ delivery: Delivery,
        _ reason: DeadLetterReason,
        attempts: Int,
        error: String,
        at time: Timestamp
    ) -> OutgoingMessage {
        var copy: OutgoingMessage = delivery.failedCopy(
            exchange: failures,
            routingKey: Self.deadKey,
            attempts: attempts,
            error: error,
            at: time.text
        )
        copy.properties.headers[RetryHeaders.reason] = .string(reason.rawValue)
        copy.properties.headers[RetryHeaders.service] = .string(name)
        return copy
    }
}
