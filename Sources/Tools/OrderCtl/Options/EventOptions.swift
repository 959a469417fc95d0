import ArgumentParser
import Operations
import OrderEvents
import ServiceKit

struct EventOptions: ParsableArguments {
    @Option(help: "Only events at or after this time: 2026-01-02T03:04:05Z, or a duration before now, such as 7d.")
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
        EventQuery(
            type: type,
            subject: order,
            since: since.flatMap { Timestamp($0, before: now)?.text },
            until: until.flatMap { Timestamp($0, before: now)?.text }
        )
    }
}
