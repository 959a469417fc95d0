/// A whole number as spreadsheets write it: `50`, `50.0`, `50,00`, `5E+01`, `1 200` or `1,200.00`.
public enum SpreadsheetNumber: Equatable, Sendable {
    case whole(Int64)
    /// `1,200` or `1.200`, which is 1200 in some countries and 1.2 in others.
    case ambiguous
    /// A fraction, a number that is too large, or other text.
    case other

    public init(_ text: String) {
        self = Int64(text).map(Self.whole) ?? (text.utf8.count <= 40 ? Self.formatted(text) : .other)
    }

    /// - Parameter decimalMark: That of the column, if its other values show it.
    package init(_ text: String, decimalMark: Character?) {
        self.init(text)
        guard self == .ambiguous, let decimalMark else { return }
        self.init(text.contains(decimalMark) ? "\(text)0" : text.filter(\.isNumber))
    }

    /// The decimal mark that a number reveals: a point for `0.000`, `6.30` and `1,200,000`, but none for `1.200`.
    package static func decimalMark(of text: String) -> Character? {
        guard let last = text.last(where: ".,".contains), text.last?.isNumber == true, text.utf8.count <= 40,
            text.allSatisfy({ $0.isNumber || ".,'’ \u{A0}\u{202F}".contains($0) }),
            SpreadsheetNumber(text) != .ambiguous
        else { return nil }
        guard text.count(where: { $0 == last }) > 1 else { return last }
        return SpreadsheetNumber(text) == .other ? nil : last == "." ? "," : "."
    }

    private static func formatted(_ text: String) -> SpreadsheetNumber {
        func isMark(_ character: Character) -> Bool { !character.isASCII || !character.isNumber }
        let parts = text.split(maxSplits: 1, omittingEmptySubsequences: false) { $0 == "e" || $0 == "E" }
        var groups = parts[0].split(omittingEmptySubsequences: false, whereSeparator: isMark)
        var marks = Array(parts[0].filter(isMark))
        guard let exponent = parts.count == 2 ? Int8(parts[1]) : 0, !groups.contains("") else { return .other }
        let canBeGrouped = groups[0].count <= 3 && groups[0].first != "0"

        var fraction: Substring = ""
        if let last = marks.last, ".,".contains(last), !marks.dropLast().contains(last) {
            fraction = groups.removeLast()
            marks.removeLast()
            if parts.count == 1, marks.isEmpty, fraction.count == 3, canBeGrouped { return .ambiguous }
        }
        if let mark = marks.first {
            guard canBeGrouped, ".,'’ \u{A0}\u{202F}".contains(mark), marks.allSatisfy({ $0 == mark }),
                groups.dropFirst().allSatisfy({ $0.count == 3 })
            else { return .other }
        }
        let shift = Int(exponent) - fraction.count
        let digits = String(groups.joined()) + fraction + String(repeating: "0", count: max(shift, 0))
        let decimals = max(-shift, 0)
        guard digits.suffix(decimals).allSatisfy({ $0 == "0" }) else { return .other }
        return Int64(digits.dropLast(decimals)).map(Self.whole) ?? .other
    }
}
