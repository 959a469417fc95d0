import OrderEvents
import SystemPackage
import TestSupport

@testable import NotificationWorker

extension Order {
    /// Two lines, the second without a name.
    static func lamps(id: String = "o1") -> Order {
        var order = Order(
            id: id,
            customerID: "K-9",
            items: [
                Item(sku: "L-1", name: "Lamp <b>", quantity: 2, price: Money(minorUnits: 1_200)),
                Item(sku: "007", quantity: 3, price: Money(minorUnits: 100)),
            ],
            total: Money(minorUnits: 3_000),
            currency: "GBP",
            createdAt: "2026-01-02T03:04:05.678Z"
        )
        (order.shipping, order.discount) = (Money(minorUnits: 500), Money(minorUnits: 200))
        (order.reference, order.name, order.email) = ("R-77", "Mira", "mira@x.example")
        return order
    }
}

extension CustomerEvent {
    static func short(_ order: ShortOrderCreated) -> CustomerEvent { .created(Order.Created(Order(order))) }

    /// The creation, rejection and cancellation of an order.
    static func all(about order: Order) -> [(id: String, event: CustomerEvent)] {
        let created = "created-\(order.id)"
        let rejected = UUIDv7(derivedFrom: created, for: "inventory.rejected").description
        let shortage = Order.Shortage(sku: "007", name: "Bulb", quantity: 3, remaining: 1)
        let cancellation = Order.Canceled(order, createdEventID: created, reason: "Moved house", canceledAt: .now)
        return [
            (created, .created(Order.Created(order))),
            (rejected, .rejected(Order.Rejected(order, shortages: [shortage], rejectedAt: .now))),
            ("canceled-\(order.id)", .canceled(cancellation)),
        ]
    }
}

/// A file or folder in `Config`.
func shipped(_ name: String) -> String {
    PackageLayout.configuration.appending(name).string
}
