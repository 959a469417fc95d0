import Synchronization

/// A UUID of version 7 (RFC 9562), which begins with the time in milliseconds.
///
/// The ids of one process are strictly ascending, even if its clock is set back.
public struct UUIDv7: Hashable, Sendable, Comparable, LosslessStringConvertible {
    /// 48 bits of time, the version, and 12 bits that count within a millisecond (RFC 9562, section 6.2, method 1).
    package let high: UInt64
    /// The variant and 62 random bits.
    package let low: UInt64

    package init(high: UInt64, low: UInt64) {
        self.high = high
        self.low = low
    }

    /// The smallest id of a time, for ranges.
    package init(firstAt time: Timestamp) {
        self.init(high: UInt64(time.milliseconds) << 16 | 0x7000, low: 0b10 << 62)
    }

    /// A random id with a time that need not be the present.
    package init(at time: Timestamp) {
        let first = UUIDv7(firstAt: time)
        self.init(high: first.high | .random(in: 0...0xFFF), low: first.low | .random(in: 0..<(1 << 62)))
    }

    /// The ``position`` of the newest id of this process.
    private static let newest = Mutex<UInt64>(0)

    /// Creates an id.
    ///
    /// - Parameter other: An id that the new one must follow. It may come from another process, whose clock is ahead.
    public static func next(after other: UUIDv7? = nil) -> UUIDv7 {
        let now = Timestamp.now
        let position = newest.withLock { newest in
            newest = Self.position(after: max(newest, other?.position ?? 0), at: now)
            return newest
        }
        return UUIDv7(
            high: (position >> 12) << 16 | 0x7000 | position & 0xFFF,
            low: 0b10 << 62 | UInt64.random(in: 0..<(1 << 62))
        )
    }

    /// Time and counter as one number. If a millisecond has no number left, or the clock was set back, the next
    /// millisecond is used early.
    static func position(after previous: UInt64, at now: Timestamp) -> UInt64 {
        max(previous + 1, UInt64(now.milliseconds) << 12)
    }

    private var position: UInt64 { (high >> 16) << 12 | high & 0xFFF }

    /// Derives an id from that of an event: always the same id for the same event and purpose.
    ///
    /// - Parameters:
    ///   - cause: The id of the event. If it is a UUIDv7, the new id has the same time.
    ///   - purpose: Distinguishes several ids that are derived from one event, for example by a type of event.
    public init(derivedFrom cause: String, for purpose: String) {
        let bytes = [UInt8]("\(purpose)\u{0}\(cause)".utf8)
        // FNV-1a with the finalizer of SplitMix64: this distinguishes events, but does not protect against forgery.
        func hash(_ seed: UInt64) -> UInt64 {
            var hash: UInt64 = bytes.reduce(0xCBF2_9CE4_8422_2325 ^ seed) { ($0 ^ UInt64($1)) &* 0x100_0000_01B3 }
            hash = (hash ^ hash >> 30) &* 0xBF58_476D_1CE4_E5B9
            hash = (hash ^ hash >> 27) &* 0x94D0_49BB_1331_11EB
            return hash ^ hash >> 31
        }
        let milliseconds = UUIDv7(cause).map { UInt64($0.timestamp.milliseconds) } ?? 0
        high = milliseconds << 16 | 0x7000 | hash(0) & 0xFFF
        low = 0b10 << 62 | hash(0x9E37_79B9_7F4A_7C15) >> 2
    }

    /// Parses 36 characters in upper or lower case; nil if it is not a UUID of version 7.
    public init?(_ description: String) {
        let bytes: Span<UInt8> = description.utf8.span
        guard bytes.count == 36 else { return nil }
        var (high, low): (UInt64, UInt64) = (0, 0)
        for index in bytes.indices {
            let byte: UInt8 = bytes[index]
            if [8, 13, 18, 23].contains(index) {
                guard byte == UInt8(ascii: "-") else { return nil }
            } else if let digit = byte.hexDigitValue {
                if index < 18 { high = high << 4 | UInt64(digit) } else { low = low << 4 | UInt64(digit) }
            } else {
                return nil
            }
        }
        guard high >> 12 & 0xF == 7, low >> 62 == 0b10 else { return nil }
        self.init(high: high, low: low)
    }

    /// The id in lower case: `01890a5d-ac96-774b-bcce-b302099a8057`.
    public var description: String {
        var text = [UInt8](repeating: UInt8(ascii: "-"), count: 36)
        for index in 0..<32 {
            let hyphens: Int = index < 8 ? 0 : min(index / 4 - 1, 4)
            let digit = UInt8((index < 16 ? high : low) >> UInt64(60 - index % 16 * 4) & 0xF)
            text[index + hyphens] = digit < 10 ? UInt8(ascii: "0") + digit : UInt8(ascii: "a") + digit - 10
        }
        return String(decoding: text, as: UTF8.self)
    }

    /// The time of creation. It can be later if the process created a very large number of ids at once.
    public var timestamp: Timestamp {
        Timestamp(milliseconds: Int64(high >> 16))
    }

    /// Compares ids in the order of their texts.
    public static func < (left: UUIDv7, right: UUIDv7) -> Bool {
        (left.high, left.low) < (right.high, right.low)
    }
}

extension UInt8 {
    /// The value of an ASCII character that is a hexadecimal digit, in upper or lower case.
    package var hexDigitValue: UInt8? {
        switch self {
        case UInt8(ascii: "0")...UInt8(ascii: "9"): self - UInt8(ascii: "0")
        case UInt8(ascii: "a")...UInt8(ascii: "f"): self - UInt8(ascii: "a") + 10
        case UInt8(ascii: "A")...UInt8(ascii: "F"): self - UInt8(ascii: "A") + 10
        default: nil
        }
    }
}
