public import OrderEvents

extension Order {
    /// A new order with one line, and an id of its own. Change its properties for other cases.
    ///
    /// For a guest, pass nil as `customerID`.
    public static func example(
        customerID: String? = "123",
        sku: String = "LAMP-1",
        quantity: Int = 1,
        price: Money = Money(minorUnits: 1_999),
        currency: String = "USD"
    ) -> Order {
        let (id, item) = (UUIDv7.next(), Item(sku: sku, quantity: quantity, price: price))
        return Order(
            id: id.description,
            customerID: customerID,
            items: [item],
            total: item.total,
            currency: currency,
            createdAt: id.timestamp.text
        )
    }
}

extension Order.Created {
    /// The event of a new order with one line.
    ///
    /// For a guest, pass nil as `customerID`.
    public static func example(
        customerID: String? = "123",
        sku: String = "LAMP-1",
        quantity: Int = 1,
        price: Money = Money(minorUnits: 1_999),
        currency: String = "USD"
    ) -> Order.Created {
        Order.Created(.example(customerID: customerID, sku: sku, quantity: quantity, price: price, currency: currency))
    }
}

extension Order.Canceled {
    /// The cancellation of an order.
    public static func example(_ order: Order = .example()) -> Order.Canceled {
        Order.Canceled(order, createdEventID: UUIDv7.next().description, canceledAt: .now)
    }
}

extension Order.Reserved {
    /// The reservation of an order.
    public static func example(_ order: Order = .example()) -> Order.Reserved {
        Order.Reserved(order, createdEventID: UUIDv7.next().description, reservedAt: .now)
    }
}

extension Order.Shipped {
    /// The shipment of an order, without a carrier or a tracking number.
    public static func example(_ order: Order = .example()) -> Order.Shipped {
        Order.Shipped(order, createdEventID: UUIDv7.next().description, shippedAt: .now)
    }
}

extension Order.Rejected {
    /// The rejection of an order whose first product is sold out.
    public static func example(_ order: Order = .example()) -> Order.Rejected {
        let shortages = order.items.prefix(1)
            .map { Order.Shortage(sku: $0.sku, name: $0.name ?? $0.sku, quantity: $0.quantity, remaining: 0) }
        return Order.Rejected(order, shortages: shortages, rejectedAt: .now)
    }
}
