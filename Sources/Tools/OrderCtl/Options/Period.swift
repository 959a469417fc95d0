import ArgumentParser
import OrderEvents
import ServiceKit

/// The options `--since` and `--until` of a report. Dates become times here, because a service may be in another time zone.
struct Period {
    let start: Timestamp?
    /// Exclusive.
    let end: Timestamp?

    init(since: String?, until: String?, now: Timestamp = .now) throws {
        func time(_ flag: String, _ text: String?, isEnd: Bool) throws -> Timestamp? {
            guard let text else { return nil }
            guard let time = Timestamp(text, before: now, isEnd: isEnd) else {
                throw ValidationError("\(flag) \(Timestamp.argumentRule)")
            }
            return time
        }
        (start, end) = (try time("--since", since, isEnd: false), try time("--until", until, isEnd: true))
        if let start, let end, start >= end, since != until { throw ValidationError("--since must be before --until") }
    }
}
