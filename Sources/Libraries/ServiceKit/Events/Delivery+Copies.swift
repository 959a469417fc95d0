package import RabbitMQ

extension Delivery {
    /// Removes the retry headers if the message was copied from a dead-letter queue by hand, so that it gets the full
    /// retry schedule, like a replayed one.
    func restartingRetries() -> Delivery {
        guard RetryHeaders.isCopiedDeadLetter(headers) else { return self }
        var delivery = self
        RetryHeaders.restart(&delivery.properties.headers)
        return delivery
    }

    /// For a copy whose outcome is `retrying`.
    func needingHandler() -> Delivery {
        var delivery = self
        delivery.properties.headers[EventHeaders.needsHandler] = .bool(true)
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
        copy.properties.headers[RetryHeaders.error] = .string(error.shortenedLine(limit: 1_024))
        copy.properties.headers[RetryHeaders.firstSnoozedAt] = nil
        return copy
    }
}
