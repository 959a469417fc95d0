/// What a `payment.completed` or `payment.refunded` says about money.
package struct PaymentEvent: Sendable {
    package static let completed: String = "payment.completed"
    package static let refunded: String = "payment.refunded"
    package static let types: [String] = [completed, refunded]

    package let isRefund: Bool
    /// Whether the event is read as in release 1.2.0, for which an amount that is not a decimal number is absent.
    package let isLenient: Bool
    /// Nil means the order's total or, for a refund, all that is left.
    private let amount: StatedAmount?
    private let hasAmountMember: Bool
    /// Nil means the order's currency.
    private let currency: String?

    package var refundsRest: Bool { isRefund && amount == nil }
    /// Whether the amount is 0, whatever the order's currency is.
    var isZero: Bool { amount?.isZero == true }

    /// Nil for other types.
    package init?(type: String, data: JSONValue?, isLenient: Bool = false) {
        self.init(type: type, data: data, isLenient: isLenient, assumesAmount: isLenient)
    }

    /// Each way in which a stored event may have been counted, beginning with today's. The log does not say which applies.
    package static func readings(type: String, data: JSONValue?) -> [PaymentEvent] {
        [
            PaymentEvent(type: type, data: data),
            PaymentEvent(type: type, data: data, isLenient: false, assumesAmount: true),
            PaymentEvent(type: type, data: data, isLenient: true),
        ]
        .compactMap(\.self)
    }

    /// - Parameter assumesAmount: Whether any data without `amount` means the whole amount, as it did up to release 1.12.0.
    private init?(type: String, data: JSONValue?, isLenient: Bool, assumesAmount: Bool) {
        guard Self.types.contains(type) else { return nil }
        isRefund = type == Self.refunded
        self.isLenient = isLenient
        let code: String = (data?.object?["currency"]?.string ?? "").filter { isLenient || !$0.isWhitespace }
        currency = code.isEmpty ? nil : code.uppercased()
        let value: JSONValue = data?.object?["amount"] ?? .null
        hasAmountMember = value != .null
        let stated: StatedAmount? = isLenient ? StatedAmount(decimal: value) : StatedAmount(value)
        amount = stated ?? (assumesAmount || Self.hasAtMostCurrency(data) ? nil : .unreadable)
    }

    /// Any other member may be an amount under a name that is not read, such as `amount_total`.
    private static func hasAtMostCurrency(_ data: JSONValue?) -> Bool {
        guard let data, data != .null, data != .array([]) else { return true }
        return data.object?.members.allSatisfy { $0.name == "currency" } ?? false
    }

    /// Why the amount of an event is unknown, so that it counts as 0.
    package struct Problem: Equatable, Sendable {
        package let reason: String
    }

    /// The amount in hundredths.
    private func count(total: Money, currency: String, after sums: Sums) -> (Int64, Problem?) {
        func unknown(_ reason: String) -> (Int64, Problem?) { (0, Problem(reason: reason)) }
        let unit: String = self.currency ?? currency
        let meanings: [Substring]? = isLenient ? nil : StatedAmount.currencies(ofSymbol: unit)
        guard meanings?.contains(currency[...]) ?? (unit == currency), amount?.fits(currency) != false else {
            return unknown("the order's currency is \(currency)")
        }
        guard (isRefund ? sums.refunded : sums.paid) ?? 0 <= .max / 4 else {
            return unknown("the amount is out of range")
        }
        guard let amount else {
            guard isRefund else { return (total.minorUnits, nil) }
            guard sums.paid ?? 0 > 0 || total.minorUnits == 0 else {
                return unknown("it has no amount, and precedes its payment")
            }
            return (max(0, (sums.paid ?? 0) - (sums.refunded ?? 0)), nil)
        }
        guard hasAmountMember else { return unknown("its data has other members, but no amount") }
        let readings: Set<Double> = amount.hundredths(in: currency)
        guard readings.count == 1, let stated = readings.first else {
            if !isRefund, readings.contains(Double(total.minorUnits)) { return (total.minorUnits, nil) }
            return unknown(readings.isEmpty ? "the amount is unreadable" : "the amount is ambiguous")
        }
        guard (0...Double(Order.maxTotal.minorUnits)).contains(stated) else {
            return unknown("the amount is out of range")
        }
        return (Int64(stated), nil)
    }

    /// The two sums of an order, in hundredths. Each is nil until the order has an event of its type. A payment of 0 leaves
    /// the order unpaid, but one of unknown amount does not.
    package struct Sums: Hashable, Sendable {
        package private(set) var paid: Int64?
        package private(set) var refunded: Int64?

        package init(paid: Int64? = nil, refunded: Int64? = nil) {
            (self.paid, self.refunded) = (paid, refunded)
        }

        @discardableResult
        package mutating func add(_ event: PaymentEvent, total: Money, currency: String) -> Problem? {
            let (amount, problem): (Int64, Problem?) = event.count(total: total, currency: currency, after: self)
            if event.isRefund {
                refunded = (refunded ?? 0) + amount
            } else if problem != nil || !event.isZero {
                paid = (paid ?? 0) + amount
            }
            return problem
        }
    }
}
