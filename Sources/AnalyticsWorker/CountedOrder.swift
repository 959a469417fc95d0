import OrderEvents

/// The data of an order that the totals use.
struct CountedOrder: Hashable, Sendable {
    var createdAt: Timestamp
    /// ISO 4217.
    var currency: String
    /// The total of the order, in hundredths.
    var revenue: Int64
    var products: [Order.Product]

    var minute: Int64 { createdAt.minute }
    var units: Int64 { Int64(products.reduce(0) { $0 + $1.quantity }) }
}

/// An order with values that would distort all figures.
struct ImplausibleOrder: Error, Equatable, CustomStringConvertible {
    let description: String
}

extension Timestamp {
    /// Whole minutes since 1970.
    var minute: Int64 { milliseconds / 60_000 }

    init(minute: Int64) { self.init(milliseconds: minute * 60_000) }
}

extension CountedOrder {
    private static let year2000 = Timestamp(milliseconds: 946_684_800_000)

    init(_ order: Order, now: Timestamp = .now) throws(ImplausibleOrder) {
        guard let createdAt = Timestamp(order.createdAt) else {
            throw ImplausibleOrder(description: "created_at is not an RFC 3339 time")
        }
        // Clocks of publishers may differ by a day.
        guard createdAt >= Self.year2000, createdAt.milliseconds <= now.milliseconds + 86_400_000 else {
            throw ImplausibleOrder(description: "created_at is before 2000 or more than a day in the future")
        }
        guard order.currency.isCurrencyCode else {
            throw ImplausibleOrder(description: "currency is not an ISO 4217 code")
        }
        guard (0...Order.maxUnits).contains(order.units) else {
            throw ImplausibleOrder(description: "quantity out of range")
        }
        guard (0...Order.maxTotal.minorUnits).contains(order.total.minorUnits) else {
            throw ImplausibleOrder(description: "total out of range")
        }
        var products = order.products
        // Version 1 has no other amounts, and an edited event may have a total that differs from its line.
        if order.isShort { products[0].total = order.total }
        self.init(createdAt: createdAt, currency: order.currency, revenue: order.total.minorUnits, products: products)
    }
}
