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

    private static let dayComponents: Set<Calendar.Component> = [.year, .month, .day]

    /// The time as RFC 3339 with milliseconds, always 24 characters: `2026-01-02T03:04:05.678Z`.
    public var text: String {
        // `ISO8601Format` gets half of all milliseconds wrong, and appending them to its result takes 0.9 µs.
        let date = Self.calendar.dateComponents(Self.dayComponents, from: Date(timeIntervalSince1970: Double(seconds)))
        let time = milliseconds % 86_400_000
        var text = Array("0000-00-00T00:00:00.000Z".utf8)
        func write(_ number: Int64, endingBefore end: Int) {
            var (rest, index) = (number, end)
            while rest > 0 {
                index -= 1
                text[index] += UInt8(rest % 10)
                rest /= 10
            }
        }
        write(Int64(date.year ?? 0), endingBefore: 4)
        write(Int64(date.month ?? 0), endingBefore: 7)
        write(Int64(date.day ?? 0), endingBefore: 10)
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
        // 60 is a leap second; it counts as the first second of the next minute.
        guard reader.isAtEnd, hour < 24, minute < 60, second <= 60, let midnight = Self.midnight(year, month, day)
        else { return nil }
        milliseconds = midnight + ((hour * 60 + minute) * 60 + second) * 1_000 + thousandths - offset
        guard (0...Self.latest).contains(milliseconds) else { return nil }
    }

    /// In milliseconds since 1970; nil for a date that does not exist, such as February 30.
    private static func midnight(_ year: Int64, _ month: Int64, _ day: Int64) -> Int64? {
        guard (1...12).contains(month),
            let date = calendar.date(from: DateComponents(year: Int(year), month: Int(month), day: Int(day))),
            day == calendar.component(.day, from: date)
        else { return nil }
        return Int64(date.timeIntervalSince1970) * 1_000
    }

    private static let calendar: Calendar = {
        var calendar = Calendar(identifier: .gregorian)
        calendar.timeZone = .gmt
        return calendar
    }()
}

/// Reads a time character by character. `Date.ISO8601FormatStyle` would accept February 30 and text after the time.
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
