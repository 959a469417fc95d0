/// An amount of money in hundredths, also in currencies without decimals. Nothing is ever rounded.
public struct Money: Hashable, Sendable, Comparable, CustomStringConvertible {
    /// The reason why a string is not an amount of money.
    public enum ParseError: Error, Hashable, Sendable {
        /// Not a JSON number.
        case notANumber
        /// More than two decimals, such as `0.001`.
        case tooPrecise
        /// More than 64 bits, such as `1e400`.
        case outOfRange
    }

    /// The amount in cents.
    public let minorUnits: Int64

    /// Creates an amount from cents.
    public init(minorUnits: Int64) {
        self.minorUnits = minorUnits
    }

    /// Parses a JSON number. The notation does not matter: `999.990` and `9.9999e2` are the same amount.
    public static func parse(_ text: String) throws(ParseError) -> Money {
        guard (try? JSONValue(Array(text.utf8))) == .number(text) else { throw .notANumber }
        return Money(minorUnits: try DecimalNumber(text).scaled(by: 2))
    }

    /// Compares amounts.
    public static func < (left: Money, right: Money) -> Bool {
        left.minorUnits < right.minorUnits
    }

    /// The sum, or nil if it does not fit 64 bits.
    public func plus(_ other: Money) -> Money? {
        let (sum, overflow) = minorUnits.addingReportingOverflow(other.minorUnits)
        return overflow ? nil : Money(minorUnits: sum)
    }

    /// The difference, or nil if it does not fit 64 bits.
    public func minus(_ other: Money) -> Money? {
        let (difference, overflow) = minorUnits.subtractingReportingOverflow(other.minorUnits)
        return overflow ? nil : Money(minorUnits: difference)
    }

    /// The amount multiplied by `count`, or nil if the product does not fit 64 bits.
    public func times(_ count: Int) -> Money? {
        let (product, overflow) = minorUnits.multipliedReportingOverflow(by: Int64(count))
        return overflow ? nil : Money(minorUnits: product)
    }

    /// The amount with two decimals, for people: `10.00`, `999.90`, `-0.05`.
    public var decimalText: String {
        let (units, cents) = minorUnits.magnitude.quotientAndRemainder(dividingBy: 100)
        return "\(minorUnits < 0 ? "-" : "")\(units).\(cents < 10 ? "0" : "")\(cents)"
    }

    /// The same as ``decimalText``.
    public var description: String { decimalText }

    /// The shortest exact decimal number, for JSON: `10`, `10.5`, `999.99`.
    public var jsonText: String {
        let text = decimalText
        if text.hasSuffix(".00") { return String(text.dropLast(3)) }
        return text.hasSuffix("0") ? String(text.dropLast()) : text
    }
}

/// The exact value of a JSON number: ±0.d₁d₂d₃… × 10^`point`, without zeros at either end of the digits.
package struct DecimalNumber: Comparable, Sendable {
    private let isNegative: Bool
    private let point: Int
    private let digits: [UInt8]

    /// - Parameter text: The text of a ``JSONValue/number(_:)``; it is not checked again.
    package init(_ text: String) {
        let end = text.utf8.firstIndex { $0 == UInt8(ascii: "e") || $0 == UInt8(ascii: "E") } ?? text.endIndex
        var (isNegative, isFraction) = (false, false)
        var point = 0
        var digits: [UInt8] = []
        digits.reserveCapacity(16)
        for byte in text.utf8[..<end] {
            switch byte {
            case UInt8(ascii: "-"): isNegative = true
            case UInt8(ascii: "."): isFraction = true
            case UInt8(ascii: "0") where digits.isEmpty: point -= isFraction ? 1 : 0
            default:
                digits.append(byte - UInt8(ascii: "0"))
                point += isFraction ? 0 : 1
            }
        }
        while digits.last == 0 { digits.removeLast() }
        if end < text.endIndex {
            let exponent = text[end...].dropFirst()
            // No number that a program compares with, or converts to, is near this limit.
            let limit = 1_000_000_000_000
            let value = Int(exponent) ?? (exponent.hasPrefix("-") ? -limit : limit)
            point += min(max(value, -limit), limit)
        }
        self.isNegative = isNegative && !digits.isEmpty
        self.point = digits.isEmpty ? .min : point
        self.digits = digits
    }

    package static func < (left: DecimalNumber, right: DecimalNumber) -> Bool {
        guard left.isNegative == right.isNegative else { return left.isNegative }
        let (small, large) = left.isNegative ? (right, left) : (left, right)
        guard small.point == large.point else { return small.point < large.point }
        return small.digits.lexicographicallyPrecedes(large.digits)
    }

    /// The value times 10^`decimals`, which must be an integer of 64 bits.
    package func scaled(by decimals: Int) throws(Money.ParseError) -> Int64 {
        guard !digits.isEmpty else { return 0 }
        let length = point + decimals
        guard length >= digits.count else { throw .tooPrecise }
        guard length <= 19 else { throw .outOfRange }
        var value: Int64 = 0
        for index in 0..<length {
            let digit = Int64(index < digits.count ? digits[index] : 0)
            let (product, isTooLarge) = value.multipliedReportingOverflow(by: 10)
            let (sum, overflow) = product.addingReportingOverflow(isNegative ? -digit : digit)
            guard !isTooLarge && !overflow else { throw .outOfRange }
            value = sum
        }
        return value
    }
}

extension String {
    /// Whether the text has the form of an ISO 4217 code: three capital letters.
    public var isCurrencyCode: Bool {
        utf8.count == 3 && utf8.allSatisfy { (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains($0) }
    }
}
