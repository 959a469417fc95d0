/// The `status` of an order.
package enum OrderStatus: String, CaseIterable, Codable, Sendable {
    /// Stored. Inventory has not decided yet, or its event is a dead letter.
    case accepted
    /// Inventory has taken all lines out of the stock.
    case reserved
    /// At least one line is out of stock, so nothing was taken.
    case rejected
    /// Final. Stock that was taken is returned.
    case canceled
    /// The order is from a release without statuses, and had no journey at the upgrade.
    case unknown
    /// Final. The order was reserved, and has left the warehouse.
    case shipped

    /// The status without what happened after inventory's reservation.
    package var decision: OrderStatus { self == .shipped ? .reserved : self }
}
