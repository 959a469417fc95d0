import OrderEvents
import ServiceKit

extension StoredEvent {
    /// An event of the order service.
    init<Event: EventPayload>(_ event: Event, id: UUIDv7, at: Timestamp, traceParent: String?) throws {
        self.init(
            id: id.description,
            type: Event.eventType,
            version: event.encodedEventVersion,
            source: OrderEvents.source,
            subject: event.subject,
            at: at,
            traceparent: traceParent,
            body: try event.json()
        )
    }

    /// The id of an order in lower case; any other subject unchanged.
    static func normalized(subject: String) -> String { UUIDv7(subject)?.description ?? subject }
}
