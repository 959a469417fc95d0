package import OrderEvents

/// The members `after` and `at` in a user's JSON, in the spellings that common frameworks write.
package enum DueTime {
    /// A number is refused, because it could be seconds or milliseconds.
    package static func after(_ value: JSONValue, from now: Timestamp) throws(InvalidValue) -> Timestamp {
        guard let delay = value.string.flatMap(delay) else {
            throw InvalidValue("must be a string such as 90s, 1h30m, 3d or P3DT12H")
        }
        guard delay <= Timers.maxDelay else { throw InvalidValue("is more than 3,650 days") }
        return now + delay
    }

    package static func at(_ value: JSONValue, from now: Timestamp) throws(InvalidValue) -> Timestamp {
        guard let text = value.string, let time = Timestamp(text) ?? Timestamp(rfc3339(text)) else {
            throw InvalidValue("must be a time with an offset, such as 2030-01-31T09:00:00Z")
        }
        guard time <= now + Timers.maxDelay else { throw InvalidValue("is more than 3,650 days ahead") }
        return time
    }

    /// Reads `90m`, `1h30m`, or ISO 8601 without months and years, whose lengths vary.
    static func delay(_ text: String) -> Duration? {
        if let simple = Duration(text: text) { return simple }
        guard text.utf8.count <= 64 else { return nil }
        let minute = 60.0
        let hour = 60 * minute
        let day = 24 * hour
        let parts: [(number: Substring?, seconds: Double)]
        if let match = text.wholeMatch(of: /(?:([0-9]+)d)?(?:([0-9]+)h)?(?:([0-9]+)m)?(?:([0-9]+)s)?(?:([0-9]+)ms)?/) {
            parts = [(match.1, day), (match.2, hour), (match.3, minute), (match.4, 1), (match.5, 0.001)]
        } else if let match = text.wholeMatch(
            of: /P(?:([0-9]+)W)?(?:([0-9]+)D)?(?:T(?:([0-9]+)H)?(?:([0-9]+)M)?(?:([0-9]+(?:\.[0-9]+)?)S)?)?/
        ) {
            parts = [(match.1, 7 * day), (match.2, day), (match.3, hour), (match.4, minute), (match.5, 1)]
        } else {
            return nil
        }
        let seconds: [Double] = parts.compactMap { part in part.number.flatMap { Double($0) }.map { $0 * part.seconds }
        }
        guard !seconds.isEmpty else { return nil }
        return Int64(exactly: (seconds.reduce(0, +) * 1_000).rounded()).map { .milliseconds($0) }
    }

    /// PHP writes the offset as `+0100`, and Ruby as ` +0100` or ` UTC`.
    private static func rfc3339(_ text: String) -> String {
        guard let match = text.wholeMatch(of: /(.{19,40}?) ?(?:UTC|([+-][0-9]{2}):?([0-9]{2}))/) else { return text }
        return "\(match.1)\(match.2 ?? "+00"):\(match.3 ?? "00")"
    }
}
