import Operations
import OrderEvents
import RabbitMQ
import ServiceKit

/// An order with the result of each service.
struct OrderSummary {
    struct Result {
        let service: String
        /// The class in the style sheet.
        let state: String
        let symbol: String
        let word: String
        /// Why the service did not handle the event.
        let reason: String?
        /// After the order was accepted.
        let delay: String?
    }

    struct Step {
        let at: String
        let service: String
        let state: String
        let symbol: String
        let word: String
        let event: String
        let attempt: Int
        let next: String?
        let detail: String?
    }

    let root: String
    let id: String
    let shortID: String
    let at: String
    let time: String
    let reference: String?
    /// Nil for a guest.
    let customer: String?
    let encodedCustomer: String?
    /// `2 × LAMP-2`, or `3 lines, 7 units`.
    let contents: String
    let status: String
    let statusReason: String?
    let shortStatusReason: String?
    let mayCancel: Bool
    let total: String
    let isPublished: Bool
    let eventID: String
    let results: [Result]
    let steps: [Step]

    init(_ listed: ListedOrder, _ state: SystemMonitor.State, root: String, mayChange: Bool = false) {
        let (order, json) = (listed.order, listed.json)
        self.root = root
        id = order.id
        shortID = "\(id.prefix(8))…\(id.suffix(4))"
        at = order.createdAt
        time = at.readableTime
        reference = order.reference
        customer = order.customerID
        encodedCustomer = order.customerID?.percentEncoded
        contents =
            order.items.count == 1
            ? "\(order.units) × \(order.items[0].sku)" : "\(order.items.count) lines, \(order.units) units"
        status = listed.status.rawValue
        statusReason = listed.statusReason
        shortStatusReason = listed.statusReason?.shortened(to: 60)
        mayCancel = mayChange && ![.rejected, .canceled, .shipped].contains(listed.status)
        total = listed.totalText
        let event = json.object?["event"]?.object
        isPublished = event?["state"]?.string == "published"
        eventID = event?["id"]?.string ?? ""
        let entries = Journey(json).entries
        let accepted = Timestamp(at)?.milliseconds ?? 0
        results = state.services.map(\.name).filter { $0 != Topology.orderServiceName }
            .map { service in
                let last = Self.result(in: entries.filter { $0.service == service })
                let (symbol, word) = Self.description(of: last?.outcome)
                let delay = last.flatMap { Timestamp($0.at) }.map { Duration.milliseconds($0.milliseconds - accepted) }
                return Result(
                    service: service,
                    state: last?.state ?? "waiting",
                    symbol: symbol,
                    word: word,
                    reason: last?.outcome == .done ? nil : last?.detail?.shortened(to: 100),
                    delay: delay.map { "+\(max($0, .zero).shortText)" }
                )
            }
        steps = entries.map { entry in
            let (symbol, word) = Self.description(of: entry.outcome)
            return Step(
                at: String(entry.at.dropFirst(11).dropLast()),
                service: entry.service,
                state: entry.state,
                symbol: symbol,
                word: word,
                event: entry.eventType ?? "",
                attempt: entry.attempt,
                next: entry.nextAt.map { String($0.dropFirst(11).prefix(8)) },
                detail: entry.detail
            )
        }
    }

    /// A service's last entry for `order.created` or, if it has none, for any event, unless it fails to handle one.
    private static func result(in entries: [Journey.Entry]) -> Journey.Entry? {
        let results = entries.compactMap { entry in entries.last { $0.eventType == entry.eventType } }
        return results.first(where: \.isFailure) ?? results.first { $0.eventType == Order.Created.eventType }
            ?? entries.last
    }

    /// A symbol and a word for each state of a journey.
    private static func description(of state: Outcome.State?) -> (symbol: String, word: String) {
        switch state {
        case .done: ("✓", "done")
        case .rejected: ("–", "rejected")
        case .retrying: ("↻", "will be retried")
        case .deadLettered: ("✗", "failed")
        case .skipped: ("·", "skipped")
        case nil: ("…", "waiting")
        }
    }
}
