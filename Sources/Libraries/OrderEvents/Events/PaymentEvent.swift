/// What a `payment.completed` or `payment.refunded` says about money.
package struct PaymentEvent: Sendable {
    package static let completed: String = "payment.completed"
    package static let refunded: String = "payment.refunded"
    package static let types: [String] = [completed, refunded]

    package let isRefund: Bool
    /// Nil means the order's total or, for a refund, all that is left.
    private let amount: Double?
    /// Nil means the order's currency.
    private let currency: String?

    package var refundsRest: Bool { isRefund && amount == nil }

    /// Nil for other types. Earlier releases accepted any data, so none is refused.
    package init?(type: String, data: JSONValue?) {
        guard Self.types.contains(type) else { return nil }
        isRefund = type == Self.refunded
        currency = data?.object?["currency"]?.string.flatMap { $0.isEmpty ? nil : $0.uppercased() }
        switch data?.object?["amount"] {
        case .number(let text), .string(let text):
            amount = text.allSatisfy(" +-.0123456789eE".contains) ? Double(text.filter { $0 != " " }) : nil
        default: amount = nil
        }
    }

    /// The two sums of an order, in hundredths. Each is nil until the order has an event of its type.
    package struct Sums: Equatable, Sendable {
        package private(set) var paid: Int64?
        package private(set) var refunded: Int64?

        package init(paid: Int64? = nil, refunded: Int64? = nil) {
            (self.paid, self.refunded) = (paid, refunded)
        }

        /// - Returns: The reason if the event counts as 0.
        @discardableResult
        package mutating func add(_ event: PaymentEvent, total: Money, currency: String) -> String? {
            let sum: Int64 = (event.isRefund ? refunded : paid) ?? 0
            let implied: Int64 = event.isRefund ? max(0, (paid ?? 0) - sum) : total.minorUnits
            // Clients that calculate with floating point send 76.89999999999999. Up to the limit, cents stay exact.
            let stated: Double? = event.amount.map { ($0 * 100).rounded() }
            let problem: String? =
                if event.currency ?? currency != currency {
                    "the order's currency is \(currency)"
                } else if !(0...Double(Order.maxTotal.minorUnits)).contains(stated ?? 0) || sum > .max / 4 {
                    "the amount is out of range"
                } else {
                    nil
                }
            let result: Int64 = problem == nil ? sum + (stated.map { Int64($0) } ?? implied) : sum
            if event.isRefund { refunded = result } else { paid = result }
            return problem
        }
    }
}
