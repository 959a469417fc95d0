import ArgumentParser
import Operations
import OrderEvents

struct EventOptions: ParsableArguments {
    @OptionGroup var time: TimeOptions
    @Option(help: "Only events of this type, for example order.created.") var type: String?
    @Option(help: "Only events of this order, or with this subject.") var order: String?
    @OptionGroup var location: LocationOptions

    func query(now: Timestamp) -> EventQuery {
        EventQuery(type: type, subject: order, since: time.start(now: now)?.text, until: time.end(now: now)?.text)
    }
}
