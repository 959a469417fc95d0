package import OrderEvents

extension CustomerMessage {
    /// A message about an invented order.
    package init(example kind: Kind, metadata: JSONObject?) {
        let id: String = UUIDv7.next().description
        let items: [Order.Item] = [
            Order.Item(sku: "DESK-140", name: "Oak Desk", quantity: 1, price: Money(minorUnits: 114_900)),
            Order.Item(sku: "LAMP-2", name: "Desk Lamp", quantity: 2, price: Money(minorUnits: 3_990)),
        ]
        let total = Money(minorUnits: 122_570)
        var order = Order(
            id: id,
            customerID: nil,
            items: items,
            total: total,
            currency: "EUR",
            createdAt: Timestamp.now.text
        )
        order.shipping = Money(minorUnits: 690)
        order.discount = Money(minorUnits: 1_000)
        order.tax = Money(minorUnits: 19_570)
        order.isTaxIncluded = true
        order.reference = "1001"
        order.name = "Alex Example"
        order.metadata = metadata
        var shipment = Order.Shipped(order, createdEventID: id, shippedAt: .now)
        shipment.carrier = "Example Post"
        shipment.trackingNumber = "EP123456789"
        shipment.trackingURL = "https://post.example/EP123456789"
        let shortage = Order.Shortage(sku: "LAMP-2", name: "Desk Lamp", quantity: 2, remaining: 1)
        let data: [UInt8] =
            switch kind {
            case .confirmation: Order.Created(order).json()
            case .rejection: Order.Rejected(order, shortages: [shortage], rejectedAt: .now).json()
            case .cancellation:
                Order.Canceled(order, createdEventID: id, reason: "Ordered twice", canceledAt: .now).json()
            case .shipment: shipment.json()
            }
        self.init(kind: kind, version: 2, data: data)
    }
}
