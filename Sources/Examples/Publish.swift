import OrderEvents
import ServiceKit

/// An event of this service. Any service can handle it, as in TwoEvents.swift.
struct CouponIssued: EventPayload, Codable {
    static let eventType = "coupon.issued"

    var orderID: String
    /// Nil for a guest.
    var customerID: String?
    var percent: Int

    /// The event appears in the journey of this order.
    var subject: String { orderID }
}

/// Publishing from a handler: every order of at least 1,000 US dollars earns a coupon.
///
/// The coupon and its event are committed in one transaction. The event is published until the broker confirms it, even
/// if the program crashes in between.
let publish = WorkerProgram(
    service: "coupons",
    summary: "issues coupons",
    migrations: [Migration("coupons-1", sql: "CREATE TABLE coupons (order_id TEXT PRIMARY KEY, percent INTEGER)")]
) { worker in
    worker.on(Order.Created.self) { order, tx in
        guard order.currency == "USD", order.total >= Money(minorUnits: 100_000) else { return .done("No coupon") }
        let coupon = CouponIssued(orderID: order.id, customerID: order.customerID, percent: 10)
        try tx.execute(sql: "INSERT INTO coupons (order_id, percent) VALUES (\(order.id), \(coupon.percent))")
        try tx.publish(coupon)
        return .done("Coupon: \(coupon.percent)%")
    }
}
