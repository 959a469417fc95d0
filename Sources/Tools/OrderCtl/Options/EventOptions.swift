import ArgumentParser
import Operations
import OrderEvents
import ServiceKit

struct EventOptions: ParsableArguments {
    @Option(help: "Only events at or after this time: 2026-01-02T03:04:05Z, a date, or a duration such as 7d.")
    var since: String?
    @Option(help: "Only events at or before this time.") var until: String?
    @Option(help: "Only events of this type, for example order.created.") var type: String?
    @Option(help: "Only events of this order, or with this subject.") var order: String?
    @OptionGroup var location: LocationOptions

    func validate() throws {
        for (name, text) in [("since", since), ("until", until)] {
            if let text, Timestamp(text, before: .now) == nil {
                throw ValidationError("--\(name) \(Timestamp.argumentRule)")
            }
        }
    }

    func query(now: Timestamp) -> EventQuery {
        // `until` is inclusive here, so a day ends with its last millisecond.
        let end = until.flatMap { text -> Timestamp? in
            let (start, end) = (Timestamp(text, before: now), Timestamp(text, before: now, isEnd: true))
            return start == end ? end : end.map { Timestamp(milliseconds: $0.milliseconds - 1) }
        }
        return EventQuery(
            type: type,
            subject: order,
            since: since.flatMap { Timestamp($0, before: now)?.text },
            until: end?.text
        )
    }
}
