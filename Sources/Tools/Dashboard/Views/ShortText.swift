import OrderEvents
import ServiceKit

extension Duration {
    /// Rounded for display: `13 ms`, `2.4 s`, `3 min`, `5 h`.
    var shortText: String {
        let seconds = self / .seconds(1)
        return switch seconds {
        case ..<1: "\(Int((seconds * 1_000).rounded())) ms"
        case ..<10: "\((seconds * 10).rounded() / 10) s"
        case ..<120: "\(Int(seconds.rounded())) s"
        case ..<7_200: "\(Int((seconds / 60).rounded())) min"
        default: "\(Int((seconds / 3_600).rounded())) h"
        }
    }
}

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
