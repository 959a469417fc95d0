/// The `amount` of a payment as providers and people write it, with all that it can mean.
struct StatedAmount: Sendable {
    private static let symbols: [String: String] = [
        "€": "EUR", "£": "GBP", "¥": "JPY CNY", "₹": "INR", "₩": "KRW", "₺": "TRY", "₪": "ILS", "₴": "UAH", "ZŁ": "PLN",
        "KČ": "CZK", "KR": "SEK NOK DKK ISK", "R$": "BRL", "US$": "USD", "CA$": "CAD", "A$": "AUD", "NZ$": "NZD",
        "$": "USD CAD AUD NZD SGD HKD TWD MXN ARS CLP COP",
    ]

    /// It is empty if the amount is unreadable.
    private var readings: [Double] = []
    /// The number can be in the main unit of the currency, in its smallest unit, or in either.
    private var mayBeIn: (main: Bool, minor: Bool) = (true, false)
    /// For each code and symbol, the currencies that it can mean.
    private var currencies: [[Substring]] = []

    static let unreadable = StatedAmount()

    private init() {}

    /// Nil unless the value is a number or a decimal string.
    init?(decimal value: JSONValue) {
        switch value {
        case .number(let text), .string(let text):
            guard text.allSatisfy(" +-.0123456789eE".contains), let number = Double(text.filter { $0 != " " }) else {
                return nil
            }
            readings = [number]
        default: return nil
        }
    }

    /// Nil if the amount is absent.
    init?(_ value: JSONValue) {
        if value == .null || value.string?.allSatisfy(\.isWhitespace) == true { return nil }
        if let decimal = StatedAmount(decimal: value) {
            self = decimal
        } else if let text = value.string {
            read(formatted: text)
        } else if let object = value.object {
            read(object)
        }
    }

    /// The currencies that a symbol in capitals can mean; nil if it is not a known symbol.
    static func currencies(ofSymbol symbol: String) -> [Substring]? {
        symbols[symbol == "KR." ? "KR" : symbol]?.split(separator: " ")
    }

    var isZero: Bool { !readings.isEmpty && readings.allSatisfy { ($0 * 100).rounded() == 0 } }

    func fits(_ currency: String) -> Bool { currencies.allSatisfy { $0.contains(currency[...]) } }

    /// Clients that calculate with floating point send 76.89999999999999. Up to the limit of a total, cents stay exact.
    func hundredths(in currency: String) -> Set<Double> {
        let factors: [Double] =
            (mayBeIn.main ? [100] : []) + (mayBeIn.minor ? [100 / Currency.minorUnits(in: currency)] : [])
        return Set(readings.flatMap { reading in factors.map { (reading * $0).rounded() } })
    }

    /// `{"value": "5.00", "currency": "SEK"}`. Without decimals, some providers mean cents, and others do not.
    private mutating func read(_ object: JSONObject) {
        let inCents: [String] = ["cents", "centamount"]
        let numbers: [(key: String, value: JSONValue)] = object.members.map { (PersonalData.key($0.name), $0.value) }
            .filter { (["value", "amount", "total"] + inCents).contains($0.0) }
        guard numbers.count == 1, case let (key, value) = numbers[0], value.object == nil,
            let inner = StatedAmount(value)
        else { return }
        self = inner
        let isWhole: Bool =
            if case .number(let text) = value { Int64(text) != nil } else { Int64(value.string ?? "") != nil }
        mayBeIn = inCents.contains(key) ? (false, true) : (true, isWhole)
        for (name, value) in object.members
        where ["currency", "currencycode", "currencyiso"].contains(PersonalData.key(name)) {
            guard let code = value.string?.uppercased(), !code.isEmpty else { continue }
            currencies.append((Self.symbols[code] ?? code).split(separator: " "))
        }
    }

    /// `12,50`, `€5.00` or `1.034,45 EUR`.
    private mutating func read(formatted text: String) {
        guard text.utf8.count <= 64,
            let match = text.wholeMatch(of: /\s*([^0-9\s]*)\s*([0-9](?:[0-9.,'’\s]*[0-9])?)\s*([^0-9\s]*)\s*/)
        else { return }
        for unit in [match.1, match.3] where !unit.isEmpty {
            let symbol: String = unit.uppercased()
            guard let codes = Currency.code(symbol).map({ [$0[...]] }) ?? Self.currencies(ofSymbol: symbol) else {
                return
            }
            currencies.append(codes)
        }
        readings = [".", ","].compactMap { Self.number(match.2, decimalMark: $0) }
    }

    private static func number(_ text: Substring, decimalMark: Character) -> Double? {
        let parts: [Substring] = text.split(separator: decimalMark, omittingEmptySubsequences: false)
        let groups: [Substring] = parts[0].split(omittingEmptySubsequences: false) { !$0.isNumber }
        // In India, only the last group has three digits.
        let isGrouped: Bool =
            (1...3).contains(groups[0].count) && groups[0].first != "0" && groups.last?.count == 3
            && groups.dropFirst().allSatisfy { (2...3).contains($0.count) }
        guard parts.count <= 2, groups.count == 1 || isGrouped else { return nil }
        return Double("\(groups.joined()).\(parts.dropFirst().first ?? "0")")
    }
}
