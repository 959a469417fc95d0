public import OrderEvents
internal import RabbitMQ
internal import Synchronization

/// The data that `Transaction.publish` needs about the event that is being handled.
package final class EventPublishing: Sendable {
    private let outbox: Outbox
    let cause: EventEnvelope
    private let service: String
    private let count = Atomic<Int>(0)
    /// Whether the handler's writes are committed although its event becomes a dead letter. The handler's result cannot
    /// carry this: `Transaction.deadLetterKeepingWrites` is released API that returns a plain `HandlerResult`, and a new
    /// case would break the `switch` statements of users.
    let keepsWrites: Atomic<Bool> = Atomic(false)

    init(outbox: Outbox, service: String, cause: EventEnvelope) {
        self.outbox = outbox
        self.service = service
        self.cause = cause
    }

    fileprivate func publish(_ event: some EventPayload, in transaction: Transaction) throws {
        let type = Swift.type(of: event)
        let number = count.add(1, ordering: .relaxed).newValue
        // The id is derived from that of the cause, so that replaying the history into an empty database creates the
        // same ids. They include the service, because receivers recognize an event by its id alone. The exception is
        // inventory's rejection, whose id other services compute and have stored.
        let isRejection = service == StandardService.inventory.name && type.eventType == Order.Rejected.eventType
        let name = isRejection ? type.eventType : "\(service):\(type.eventType)"
        let purpose = number == 1 ? name : "\(name)/\(number)"
        let event = StoredEvent(
            id: UUIDv7(derivedFrom: cause.id, for: purpose).description,
            type: type.eventType,
            version: event.encodedEventVersion,
            source: "/\(service)-worker",
            subject: event.subject,
            at: .now,
            traceparent: cause.traceparent,
            body: try event.json()
        )
        // The outbox would retry it forever.
        guard event.subject.utf8.count <= 255, event.body.count <= OutgoingMessage.maxBodySize else {
            throw DatabaseError(
                .misuse,
                during: .statement,
                "cannot publish \(event.type): its subject is over 255 bytes, or its JSON is over 16 MiB"
            )
        }
        try outbox.append(event, in: transaction)
    }
}

extension Transaction {
    /// Set while an event handler runs.
    var publishing: EventPublishing? {
        get { attachment as? EventPublishing }
        set { attachment = newValue }
    }

    /// Publishes an event to all services after the transaction has committed, even if the program crashes in between.
    ///
    /// - Throws: `DatabaseError` if the event cannot be stored, if its subject exceeds 255 bytes or its JSON 16 MiB, or
    ///   if the transaction does not belong to the handler of a single event.
    public func publish(_ event: some EventPayload) throws {
        guard let publishing else {
            throw DatabaseError(
                .misuse,
                during: .statement,
                "only an event handler can publish events; in a batch, call publish on the event that causes it"
            )
        }
        try publishing.publish(event, in: self)
    }
}
