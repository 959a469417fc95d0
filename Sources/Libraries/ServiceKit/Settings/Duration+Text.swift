extension Duration {
    private static let units: [(name: String, milliseconds: Int64)] = [
        ("h", 3_600_000), ("m", 60_000), ("s", 1_000), ("ms", 1), ("d", 86_400_000),
    ]

    /// The format of a duration, for error messages.
    package static let textRule = "must be a whole number and a unit: 250ms, 5s, 2m, 1h or 7d"

    /// Reads a string such as `250ms`, `5s`, `2m`, `1h` or `7d`; nil if it has another form or is too long.
    package init?(text: String) {
        let digits = text.prefix { $0.isASCII && $0.isNumber }
        guard let number = Int64(digits),
            let unit = Self.units.first(where: { $0.name == text.dropFirst(digits.count) })
        else { return nil }
        let (milliseconds, isTooLong) = number.multipliedReportingOverflow(by: unit.milliseconds)
        if isTooLong { return nil }
        self = .milliseconds(milliseconds)
    }

    /// The text with the largest unit that keeps the number whole: `90s`, `2m`, `24h`.
    ///
    /// The names of retry queues contain this text, so days are never used.
    package var text: String {
        let milliseconds = milliseconds
        let unit = Self.units.first { milliseconds.isMultiple(of: $0.milliseconds) }
        guard milliseconds > 0, let unit else { return "0s" }
        return "\(milliseconds / unit.milliseconds)\(unit.name)"
    }

    /// Whole milliseconds, rounded toward zero.
    package var milliseconds: Int64 {
        components.seconds * 1_000 + components.attoseconds / 1_000_000_000_000_000
    }
}

extension [Duration] {
    /// Reads a comma-separated list such as `1s, 5s, 30s`; nil if one part is not a duration.
    package init?(text: String) {
        let parts = text.split(separator: /\s*,\s*/, omittingEmptySubsequences: false)
        self = parts.compactMap { Duration(text: String($0)) }
        if count != parts.count { return nil }
    }
}
