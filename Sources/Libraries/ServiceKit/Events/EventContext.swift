import RabbitMQ

/// Information about an event in addition to its body.
public struct EventContext: Hashable, Sendable {
    /// The event with all its headers.
    public let envelope: EventEnvelope

    /// The same on every delivery, retry and replay of the event.
    public var eventID: String { envelope.id }
    /// For example `order.created`.
    public var eventType: String { envelope.type }
    /// What the event concerns, usually the id of an order.
    public var subject: String? { envelope.subject }
    /// 1 for the first attempt.
    public var attempt: Int { envelope.attempts + 1 }
    /// Whether an operator replayed the event to this service only.
    public var isReplayed: Bool { envelope.isReplayed }
    /// Whether the event was replayed with `--missing`, because the service should have received it, but never did.
    public var wasMissing: Bool { envelope.properties.headers[EventHeaders.missing] == .bool(true) }

    /// Whether the handler's report may have a `pendingCommit`.
    let mayDeferReceipt: Bool

    package init(envelope: EventEnvelope, mayDeferReceipt: Bool = false) {
        self.envelope = envelope
        self.mayDeferReceipt = mayDeferReceipt
    }
}
