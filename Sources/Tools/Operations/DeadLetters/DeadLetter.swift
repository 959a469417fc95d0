import OrderEvents
package import RabbitMQ
import ServiceKit

/// A message in a dead-letter queue.
package struct DeadLetter: Hashable, Sendable {
    package let id: String?
    package let type: String?
    /// A `DeadLetterReason`, or the broker's reason from `x-death`.
    package let reason: String
    package let error: String?
    package let attempts: Int
    package let firstFailedAt: String?
    package let lastFailedAt: String?
    package let message: Delivery

    package init(_ delivery: Delivery) {
        let headers = delivery.properties.headers
        let death = Self.lastDeath(in: headers)
        message = delivery
        (id, type) = delivery.properties.event(body: delivery.body)
        attempts = RetryHeaders.attempts(in: headers)
        firstFailedAt = headers[RetryHeaders.firstFailedAt]?.text
        let recorded = (error: headers[RetryHeaders.error]?.text, at: headers[RetryHeaders.lastFailedAt]?.text)
        if let reason = headers[RetryHeaders.reason]?.text {
            self.reason = reason
            error = recorded.error ?? death.map { Self.explanation(of: $0.reason) }
            lastFailedAt = recorded.at ?? death?.time
        } else {
            // The broker itself dead-lettered it. The headers of earlier attempts do not contain the reason.
            reason = death?.reason ?? "unknown"
            error = death.map { Self.explanation(of: $0.reason) } ?? recorded.error
            lastFailedAt = death?.time ?? recorded.at
        }
    }

    private static func lastDeath(in headers: FieldTable) -> (reason: String, time: String?)? {
        guard case .array(let deaths) = headers["x-death"], case .table(let last) = deaths.first,
            let reason = last["reason"]?.text
        else { return nil }
        var time: String?
        if case .timestamp(let seconds) = last["time"] {
            time = Timestamp(milliseconds: Int64(min(seconds, 253_402_300_799)) * 1_000).text
        }
        return (reason.replacing("_", with: "-"), time)
    }

    /// Scripts select dead letters by a part of this text, so add to it only at the end.
    package static let deliveryLimitError: String =
        "redelivered too often without an ack: the worker crashed or lost its connection each time, "
        + "or it was read with Get messages in the management UI, or it got a nack with requeue"

    private static func explanation(of reason: String) -> String {
        switch reason {
        case "delivery-limit": deliveryLimitError
        case "expired": "it expired in the queue"
        case "rejected": "rejected without a reason, or the copy with the reason exceeded a frame or max_message_size"
        default: "dead-lettered by the broker"
        }
    }

    /// If the broker dead-lettered the message, the reason is in `x-death`, which cannot be published again.
    func recordBrokerReason(in headers: inout FieldTable, error: String?) {
        guard headers[RetryHeaders.reason] == nil, message.properties.headers["x-death"] != nil else { return }
        headers[RetryHeaders.reason] = .string(reason)
        headers[RetryHeaders.error] = error.map { .string($0) }
        headers[RetryHeaders.lastFailedAt] = lastFailedAt.map { .string($0) }
    }

    /// The message that restores this one after a discard. It is the same after each reading, and for the restored message.
    func copyForRestore(at service: String) -> MessageDetails {
        // The default exchange, because a service in another language may have no exchange for failures.
        var copy = MessageDetails(message).message(exchange: "", routingKey: ServiceTopology(service).deadLetters)
        recordBrokerReason(in: &copy.properties.headers, error: error)
        return MessageDetails(copy)
    }

    /// False if only a limit of the broker has dead-lettered it. The service may ignore its type, so its replay needs no handler.
    var hasFailedInWorker: Bool { attempts > 0 || !["delivery-limit", "expired", "maxlen"].contains(reason) }

    /// Identifies the message in its queue: its id, or a digest of its body if it has none.
    package var key: String { id ?? "body-\(Hex.text(Digest.sha256(message.body)).prefix(32))" }

    /// Orders messages by their last failure. Unlike their order in the queue, this does not change when they are read.
    package static func isOlder(_ first: DeadLetter, _ second: DeadLetter) -> Bool {
        first.lastFailedAt == second.lastFailedAt
            ? first.key < second.key : first.lastFailedAt ?? "" < second.lastFailedAt ?? ""
    }

    /// The id of the order that the event concerns.
    package var orderID: String? { subject.flatMap { UUIDv7($0) }?.description }

    /// It can contain an email address.
    package var subject: String? { (try? EventEnvelope(message))?.subject ?? message.properties.subject }

    package var maskedSubject: String? { subject.map(PersonalData.withoutAddresses) }

    /// An id can have capitals.
    package func hasSubject(among subjects: [String]) -> Bool {
        guard let subject else { return false }
        return subjects.contains(subject) || UUIDv7(subject).map { subjects.contains($0.description) } == true
    }
}

extension DeadLetter {
    /// A discarded message, which is in no queue.
    package init(_ details: MessageDetails) {
        let message = details.message(exchange: details.exchange, routingKey: details.routingKey)
        self.init(
            Delivery(
                tag: DeliveryTag(epoch: 0, number: 0),
                wasRedelivered: false,
                exchange: message.exchange,
                routingKey: message.routingKey,
                properties: message.properties,
                body: message.body
            )
        )
    }
}

/// An entry of `dead-letters list`, without the message.
extension DeadLetter: Encodable {
    private enum CodingKeys: CodingKey {
        case id, type, reason, error, attempts, firstFailedAt, lastFailedAt, subject
    }

    /// Encodes unknown values as null, so that every object has all members.
    package func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encode(id, forKey: .id)
        try container.encode(type, forKey: .type)
        try container.encode(reason, forKey: .reason)
        try container.encode(error, forKey: .error)
        try container.encode(attempts, forKey: .attempts)
        try container.encode(firstFailedAt, forKey: .firstFailedAt)
        try container.encode(lastFailedAt, forKey: .lastFailedAt)
        try container.encode(maskedSubject, forKey: .subject)
    }
}
