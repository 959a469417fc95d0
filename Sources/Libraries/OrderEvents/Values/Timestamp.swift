import FoundationEssentials

/// A time in UTC with milliseconds, in the years 1970 to 9999.
public struct Timestamp: Hashable, Sendable, Comparable {
    private static let latest: Int64 = 253_402_300_799_999

    /// Milliseconds since 1970-01-01T00:00:00Z.
    public let milliseconds: Int64

    /// Creates a time from milliseconds since 1970; earlier and later times are clamped to the years 1970 to 9999.
    public init(milliseconds: Int64) {
        self.milliseconds = min(max(milliseconds, 0), Self.latest)
    }

    /// The current time.
    public static var now: Timestamp {
        Timestamp(milliseconds: Int64(Date().timeIntervalSince1970 * 1_000))
    }

    /// Whole seconds since 1970, as in the AMQP property `timestamp`.
    public var seconds: UInt64 {
        UInt64(milliseconds / 1_000)
    }

    /// Compares times.
    public static func < (left: Timestamp, right: Timestamp) -> Bool {
        left.milliseconds < right.milliseconds
    }

    /// A later time, or an earlier one for a negative duration. Parts of a millisecond are dropped.
    public static func + (time: Timestamp, duration: Duration) -> Timestamp {
        let milliseconds = Int128(time.milliseconds) + duration.attoseconds / 1_000_000_000_000_000
        return Timestamp(milliseconds: Int64(clamping: milliseconds))
    }

    /// The time as RFC 3339 with milliseconds, always 24 characters: `2026-01-02T03:04:05.678Z`.
    public var text: String {
        let (days, time) = milliseconds.quotientAndRemainder(dividingBy: 86_400_000)
        let (year, month, day) = Self.date(ofDay: days)
        var text = Array("0000-00-00T00:00:00.000Z".utf8)
        func write(_ number: Int64, endingBefore end: Int) {
            var (rest, index) = (number, end)
            while rest > 0 {
                index -= 1
                text[index] += UInt8(rest % 10)
                rest /= 10
            }
        }
        write(year, endingBefore: 4)
        write(month, endingBefore: 7)
        write(day, endingBefore: 10)
        write(time / 3_600_000, endingBefore: 13)
        write(time / 60_000 % 60, endingBefore: 16)
        write(time / 1_000 % 60, endingBefore: 19)
        write(time % 1_000, endingBefore: 23)
        return String(decoding: text, as: UTF8.self)
    }

    /// Parses an RFC 3339 time with any offset and any number of decimals; digits after the milliseconds are ignored.
    public init?(_ text: String) {
        var reader = DigitReader(text)
        guard let year = reader.number(4), reader.take("-"), let month = reader.number(2), reader.take("-"),
            let day = reader.number(2), reader.take("T") || reader.take("t") || reader.take(" "),
            let hour = reader.number(2), reader.take(":"), let minute = reader.number(2), reader.take(":"),
            let second = reader.number(2)
        else { return nil }
        var thousandths: Int64 = 0
        if reader.take(".") {
            guard let fraction = reader.thousandths() else { return nil }
            thousandths = fraction
        }
        var offset: Int64 = 0
        if !reader.take("Z") && !reader.take("z") {
            let isBehind = reader.take("-")
            guard isBehind || reader.take("+"), let hours = reader.number(2), hours < 24, reader.take(":"),
                let minutes = reader.number(2), minutes < 60
            else { return nil }
            offset = (hours * 60 + minutes) * (isBehind ? -60_000 : 60_000)
        }
        let days = Self.day(ofYear: year, month, day)
        // 60 is a leap second; it counts as the first second of the next minute. A date such as February 30 does not
        // exist.
        guard reader.isAtEnd, (1...12).contains(month), Self.date(ofDay: days) == (year, month, day),
            hour < 24,
            minute < 60, second <= 60
        else { return nil }
        milliseconds = days * 86_400_000 + ((hour * 60 + minute) * 60 + second) * 1_000 + thousandths - offset
        guard (0...Self.latest).contains(milliseconds) else { return nil }
    }

    // The Gregorian calendar after Howard Hinnant's "chrono-Compatible Low-Level Date Algorithms". Days count from
    // 1970-01-01, and years begin in March, so that the leap day is the last day of a year.

    private static func date(ofDay day: Int64) -> (year: Int64, month: Int64, day: Int64) {
        let (era, dayOfEra) = (day + 719_468).quotientAndRemainder(dividingBy: 146_097)
        let yearOfEra = (dayOfEra - dayOfEra / 1_460 + dayOfEra / 36_524 - dayOfEra / 146_096) / 365
        let dayOfYear = dayOfEra - (365 * yearOfEra + yearOfEra / 4 - yearOfEra / 100)
        let monthFromMarch = (5 * dayOfYear + 2) / 153
        let month = monthFromMarch < 10 ? monthFromMarch + 3 : monthFromMarch - 9
        let dayOfMonth = dayOfYear - (153 * monthFromMarch + 2) / 5 + 1
        return (era * 400 + yearOfEra + (month <= 2 ? 1 : 0), month, dayOfMonth)
    }

    private static func day(ofYear year: Int64, _ month: Int64, _ day: Int64) -> Int64 {
        let (era, yearOfEra) = (month <= 2 ? year - 1 : year).quotientAndRemainder(dividingBy: 400)
        let dayOfYear = (153 * (month > 2 ? month - 3 : month + 9) + 2) / 5 + day - 1
        return era * 146_097 + yearOfEra * 365 + yearOfEra / 4 - yearOfEra / 100 + dayOfYear - 719_468
    }
}

/// Reads a time character by character, without allocating memory: analytics parses one time per order.
private struct DigitReader {
    private var rest: String.UTF8View.Iterator
    private var next: UInt8?

    init(_ text: String) {
        rest = text.utf8.makeIterator()
        next = rest.next()
    }

    var isAtEnd: Bool { next == nil }

    mutating func take(_ character: Unicode.Scalar) -> Bool {
        guard next == UInt8(ascii: character) else { return false }
        next = rest.next()
        return true
    }

    mutating func digit() -> Int64? {
        guard let byte = next, (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte) else { return nil }
        next = rest.next()
        return Int64(byte - UInt8(ascii: "0"))
    }

    /// Reads a number with exactly `width` digits.
    mutating func number(_ width: Int) -> Int64? {
        var number: Int64 = 0
        for _ in 0..<width {
            guard let digit = digit() else { return nil }
            number = number * 10 + digit
        }
        return number
    }

    /// Reads all decimals, at least one, and returns the first three.
    mutating func thousandths() -> Int64? {
        guard let first = digit() else { return nil }
        let number = first * 100 + (digit() ?? 0) * 10 + (digit() ?? 0)
        while digit() != nil {}
        return number
    }
}
