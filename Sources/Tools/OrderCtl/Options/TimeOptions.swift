import ArgumentParser
import OrderEvents
import ServiceKit

/// The flags that select events by their time.
struct TimeOptions: ParsableArguments {
    @Option(help: "Only events at or after this time: 2026-01-02T03:04:05Z, a date, or a duration such as 7d.")
    var since: String?
    @Option(help: "Only events at or before this time.") var until: String?

    func validate() throws {
        for (name, text) in [("since", since), ("until", until)] {
            if let text, Timestamp(text, before: .now) == nil {
                throw ValidationError("--\(name) \(Timestamp.argumentRule)")
            }
        }
    }

    func start(now: Timestamp) -> Timestamp? { since.flatMap { Timestamp($0, before: now) } }

    /// `until` is inclusive here, so a day ends with its last millisecond.
    func end(now: Timestamp) -> Timestamp? {
        guard let until else { return nil }
        let end: Timestamp? = Timestamp(until, before: now, isEnd: true)
        return end == Timestamp(until, before: now) ? end : end.map { Timestamp(milliseconds: $0.milliseconds - 1) }
    }
}
