/// The member `payment` of an order: what the order service has counted, in the order's currency.
public struct OrderPayment: Decodable, Equatable, Sendable {
    /// How the money that the shop holds compares with the order's total.
    public enum Status: String, CaseIterable, Decodable, Sendable {
        /// The order needs a payment, and has none, or only payments of 0.
        case unpaid
        /// The order has a payment, but less than the total is held.
        case partial
        /// Exactly the total is held, which may be 0.
        case paid
        /// More than the total is held, or anything for a canceled or rejected order.
        case refundDue = "refund_due"
        /// After a refund, nothing is held.
        case refunded
    }

    /// Follows from the sums, and from the order's total and status.
    public let status: Status
    /// The sum of all payments.
    public let paid: Money
    /// The sum of all refunds.
    public let refunded: Money

    package init(_ status: Status, _ sums: PaymentEvent.Sums = PaymentEvent.Sums()) {
        self.status = status
        (paid, refunded) = (Money(minorUnits: sums.paid ?? 0), Money(minorUnits: sums.refunded ?? 0))
    }

    /// Reads the member `payment` of an order. `JSONDecoder` would take a fifth of the time of an export.
    package init(_ json: JSONValue) throws(UndecodableEvent) {
        guard let fields = json.object, let status = Status(rawValue: try fields.string("status")) else {
            throw UndecodableEvent("payment.status \(Status.rule)")
        }
        self.status = status
        paid = try fields.money("paid")
        refunded = try fields.money("refunded")
    }

    /// Whether the body of a `payment.completed` has the amount 0, in any form that the order service reads.
    ///
    /// Such a payment leaves its order unpaid. An amount that is missing or unreadable is not 0.
    public static func isZero(eventBody body: [UInt8]) -> Bool {
        PaymentEvent(type: PaymentEvent.completed, data: try? JSONValue(body))?.isZero == true
    }

    /// The state of a new order.
    package init(total: Money) {
        self.init(total.minorUnits == 0 ? .paid : .unpaid)
    }
}

extension OrderPayment: JSONWritable {
    /// Writes an object with the three members.
    public func writeJSON(to writer: inout JSONWriter) {
        writer.object { writer in
            writer.member("status", status.rawValue)
            writer.member("paid", paid)
            writer.member("refunded", refunded)
        }
    }
}

extension OrderPayment.Status {
    package static let rule: String = "must be one of \(allCases.map(\.rawValue).joined(separator: ", "))"
}
