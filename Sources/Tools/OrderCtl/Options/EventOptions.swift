import ArgumentParser
import Operations
import OrderEvents

struct EventOptions: ParsableArguments {
    @OptionGroup var time: TimeOptions
    @Option(help: "Only events of this type, for example order.created.", transform: nonEmptyArgument) var type: String?
    @Option(
        help: "Only events with this subject, or those of the order with this id or reference.",
        transform: nonEmptyArgument
    ) var order: String?
    @OptionGroup var location: LocationOptions

    /// Nil if the events are not limited to an order.
    func orderName(_ client: ServiceClient) async throws -> OrderName? {
        guard let order else { return nil }
        return try await OrderName(order, client) { try await client.firstEvent(EventQuery(subject: order)) != nil }
    }

    func query(now: Timestamp) -> EventQuery {
        EventQuery(type: type, subject: order, since: time.start(now: now)?.text, until: time.end(now: now)?.text)
    }
}
