public import OrderEvents

/// One of the events that a batch handler receives; see `WorkerSetup.onBatch(_:_:)`.
public struct BatchedEvent<Payload: EventPayload> {
    /// The decoded body.
    public let payload: Payload
    /// The event's id, attempt and headers.
    public let context: EventContext
    /// The transaction of the batch, with the state of this event.
    let transaction: Transaction

    /// Publishes an event that this one causes, like `Transaction.publish(_:)`.
    public func publish(_ event: some EventPayload) throws {
        try transaction.publish(event)
    }

    /// Runs a function once after the commit, in the trace of this event, for example to log or to count.
    public func onCommit(_ action: @escaping @Sendable () -> Void) {
        transaction.onCommit(action)
    }
}
