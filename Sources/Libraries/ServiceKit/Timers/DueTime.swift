package import OrderEvents

/// The members `after` and `at` in a user's JSON, in the spellings that common frameworks write.
///
/// An error begins with the general rule, for which scripts may search, and ends with the cause if that is known.
package enum DueTime {
    private static let maxLength: Int = 100

    package static func after(_ value: JSONValue, from now: Timestamp) throws(InvalidValue) -> Timestamp {
        guard let delay = value.string.flatMap(delay) else {
            throw InvalidValue("must be a string such as 90s, 1h30m, 3d or P3DT12H" + cause(ofInvalidDelay: value))
        }
        guard delay <= Timers.maxDelay else { throw InvalidValue("is more than 3,650 days") }
        return now + delay
    }

    package static func at(_ value: JSONValue, from now: Timestamp) throws(InvalidValue) -> Timestamp {
        guard let text = value.string, let time = Timestamp(text) ?? rfc3339(text).flatMap({ Timestamp($0) }) else {
            throw InvalidValue(
                "must be a time with an offset, such as 2030-01-31T09:00:00Z" + cause(ofInvalidTime: value)
            )
        }
        guard time <= now + Timers.maxDelay else { throw InvalidValue("is more than 3,650 days ahead") }
        return time
    }

    // MARK: - Delays

    /// Reads `90m`, `9m59.5s`, or ISO 8601 without months and years. A negative delay in ISO 8601 is zero.
    package static func delay(_ text: String) -> Duration? {
        guard text.utf8.count <= maxLength, let seconds = secondsInUnits(text) ?? secondsInISO8601(text) else {
            return nil
        }
        // A longer delay is refused anyway, and could overflow.
        let limited = min(max(seconds, 0), Timers.maxDelay / .seconds(1) + 1)
        return .milliseconds(Int64((limited * 1_000).rounded()))
    }

    private static func secondsInUnits(_ text: String) -> Double? {
        let pattern = /(?:([0-9.]+)d)?(?:([0-9.]+)h)?(?:([0-9.]+)m)?(?:([0-9.]+)s)?(?:([0-9.]+)ms)?/
        guard let match = text.wholeMatch(of: pattern) else { return nil }
        return sum([(match.1, 86_400), (match.2, 3_600), (match.3, 60), (match.4, 1), (match.5, 0.001)])
    }

    /// Java puts the sign of a negative delay before each number: `PT-1H-30M`.
    private static func secondsInISO8601(_ text: String) -> Double? {
        let pattern =
            #/
            (-)?P (?:(0+)Y)? (?:(0+)M)? (?:([0-9.\-]+)W)? (?:([0-9.\-]+)D)?
            (?:T (?:([0-9.\-]+)H)? (?:([0-9.\-]+)M)? (?:([0-9.\-]+)S)?)?
            /#
        guard let match = text.wholeMatch(of: pattern) else { return nil }
        let seconds: Double? = sum([
            (match.2, 0), (match.3, 0), (match.4, 7 * 86_400), (match.5, 86_400), (match.6, 3_600), (match.7, 60),
            (match.8, 1),
        ])
        return seconds.map { match.1 == nil ? $0 : -$0 }
    }

    /// Nil if no part is present, or if one is not a number.
    private static func sum(_ parts: [(number: Substring?, unit: Double)]) -> Double? {
        var total: Double?
        for case let (text?, unit) in parts {
            guard let number = Double(text) else { return nil }
            total = (total ?? 0) + number * unit
        }
        return total
    }

    private static func cause(ofInvalidDelay value: JSONValue) -> String {
        if case .number = value { return "; a number could be seconds or milliseconds" }
        guard let text = value.string, text.utf8.count <= maxLength else { return "" }
        if text.wholeMatch(of: /-?[0-9.]+/) != nil { return "; the number has no unit" }
        if text.prefixMatch(of: /-?P[^T]*[1-9][0-9.]*Y/) != nil { return "; years vary in length" }
        if text.prefixMatch(of: /-?P[^T]*[1-9][0-9.]*M/) != nil { return "; months vary in length" }
        return text.prefixMatch(of: /-[0-9]/) == nil ? "" : "; only a delay in ISO 8601 can be negative"
    }

    // MARK: - Times

    /// Java omits zero seconds, and appends `[Europe/Paris]`. PHP writes the offset as `+0100`, PostgreSQL as `+01`, and Ruby as
    /// ` +0100` or ` UTC`.
    private static func rfc3339(_ text: String) -> String? {
        let pattern =
            #/
            ([0-9\-]{10} [Tt\x20] [0-9]{2}:[0-9]{2}) (:[0-9]{2} (?:\.[0-9]+)?)?
            (?: [Zz] | \x20?UTC | \x20?([+\-][0-9]{2}) (?::?([0-9]{2}))? )
            (?:\[[^\[\]]+\])*
            /#
        guard text.utf8.count <= maxLength, let match = text.wholeMatch(of: pattern) else { return nil }
        return "\(match.1)\(match.2 ?? ":00")\(match.3 ?? "+00"):\(match.4 ?? "00")"
    }

    private static func cause(ofInvalidTime value: JSONValue) -> String {
        if case .number = value { return "; a number could be seconds or milliseconds" }
        guard let text = value.string, text.utf8.count <= maxLength else { return "" }
        if rfc3339(text) != nil { return "; this date, time or offset does not exist, or is before 1970" }
        if Timestamp("\(text)T00:00:00Z") != nil { return "; the date has no time of day" }
        return rfc3339(text.prefix { $0 != "[" } + "Z") == nil ? "" : "; without an offset, the time is ambiguous"
    }
}
