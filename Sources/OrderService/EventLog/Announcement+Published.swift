import Logging
import OrderEvents
import ServiceKit

extension Announcement {
    /// The log line for an event that the broker has confirmed, without personal data.
    init(published event: StoredEvent) throws {
        guard OrderEvents.builtInTypes.contains(event.type) || event.type == Order.Reserved.eventType else {
            // The body and the subject of a posted event can contain anything.
            var fields: Logger.Metadata = ["event_id": .string(event.id), "event_type": .string(event.type)]
            fields["order_id"] = UUIDv7(event.subject).map { .string($0.description) }
            self.init("Event published", title: "📢 Published to '\(event.type)': \(event.id)", fields: fields)
            return
        }
        let order =
            try event.type == Order.Created.eventType
            ? Order.Created(json: event.body, version: event.version).order : Order(JSONObject(body: event.body))
        var fields: Logger.Metadata = [
            "event_id": .string(event.id), "event_type": .string(event.type), "order_id": .string(order.id),
            "quantity": .stringConvertible(order.units), "total": .string(order.total.decimalText),
            "currency": .string(order.currency),
        ]
        // The customer id of a basket is not logged, because some shops use the email address.
        let short = order.shortForm
        fields["user_id"] = short.map { .stringConvertible($0.userID) }
        fields["product_id"] = short.map { .stringConvertible($0.productID) }
        self.init(
            "Event published",
            title: "📢 Published to '\(event.type)': \(short?.summary ?? Self.summary(of: order))",
            fields: fields
        )
    }

    private static func summary(of order: Order) -> String {
        var writer = JSONWriter(spaced: true)
        writer.object { writer in
            writer.member("id", order.id)
            writer.member("lines", order.items.count)
            writer.member("total", order.total)
            writer.member("currency", order.currency)
        }
        return String(decoding: writer.bytes, as: UTF8.self)
    }
}
