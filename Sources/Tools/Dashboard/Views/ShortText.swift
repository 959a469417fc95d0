import Operations
import OrderEvents
import ServiceKit

extension Double {
    /// At most one decimal.
    var shortText: String { self < 10 ? "\((self * 10).rounded() / 10)" : "\(Int(rounded()))" }
}

extension String {
    /// The start and the end of a UUID.
    var shortID: String { "\(prefix(8))…\(suffix(4))" }

    /// An RFC 3339 time in the local time zone, without its milliseconds: `2026-01-02 03:04:05`.
    var readableTime: String { Timestamp(self)?.localText ?? self }
}

extension Timestamp {
    /// In the local time zone: `2026-01-02 03:04:05 UTC+01:00`.
    var readableTimeWithZone: String { "\(localText) \(localZoneText)" }

    /// `in 5 min` or `20 s ago`.
    func relativeTime(at now: Timestamp) -> String {
        let text: String = Duration.milliseconds(abs(milliseconds - now.milliseconds)).shortText
        return self < now ? "\(text) ago" : "in \(text)"
    }
}
