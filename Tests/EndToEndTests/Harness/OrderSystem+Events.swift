import OrderEvents
import TestSupport

extension OrderSystem {
    /// Publishes an event directly to `orders.events`, so that a test decides in which order events arrive.
    func publish<Event: EventPayload>(event: Event, id: String) async throws {
        try await host.publish(
            String(decoding: try event.json(), as: UTF8.self),
            properties: ["message_id": id, "type": Event.eventType],
            headers: #"{"event-version":\#(event.encodedEventVersion)}"#
        )
    }

    /// Publishes the events of four baskets. Only the last one, `kept`, is neither canceled nor rejected.
    func publishCancellationsInAnyOrder() async throws {
        let order = Order.panAndLid
        let shortage = Order.Shortage(sku: "PAN", name: "Pan", quantity: 1, remaining: 0)
        try await publish(event: Order.Canceled(order("early"), createdEventID: "early", canceledAt: .now), id: "c1")
        for id in ["early", "late", "rejected"] { try await publish(event: Order.Created(order(id)), id: id) }
        try await publish(event: Order.Canceled(order("late"), createdEventID: "late", canceledAt: .now), id: "c2")
        try await publish(event: Order.Rejected(order("rejected"), shortages: [shortage], rejectedAt: .now), id: "r1")
        try await publish(event: Order.Created(order("kept")), id: "kept")
    }
}

extension Order {
    static func panAndLid(_ id: String) -> Order {
        let items = ["PAN", "LID"].map { Order.Item(sku: $0, quantity: 1, price: Money(minorUnits: 100)) }
        return Order(
            id: id,
            customerID: nil,
            items: items,
            total: Money(minorUnits: 200),
            currency: "EUR",
            createdAt: Timestamp.now.text
        )
    }
}
