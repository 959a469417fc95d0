package import OrderEvents
import ServiceKit

/// An order as the order service returns it.
package struct ListedOrder: Sendable {
    package struct Page: PagedResponse, Sendable {
        package let orders: [ListedOrder]
        package let next: String?
    }

    /// An event for which the journey has no result of some service.
    package struct UnreportedEvent: Sendable {
        package let type: String
        /// That of the order, if the event's own time is unknown.
        package let time: Timestamp
        /// Whether a client has posted it, or a worker has published it.
        package var isPosted: Bool = false
        /// Whether `event.retention` may have deleted the result.
        package var isExpired: Bool = false
    }

    package let order: Order
    package let status: OrderStatus
    package let statusReason: String?
    /// Nil if the order service does not count payments.
    package let payment: OrderPayment?
    /// All members, including the event and the journey.
    package let json: JSONValue
    package let journey: Journey

    /// The id of its `order.created`, and whether the broker has confirmed that event.
    package var eventID: String? { json.object?["event"]?.object?["id"]?.string }
    package var isPublished: Bool { json.object?["event"]?.object?["state"]?.string == "published" }

    package init(_ json: JSONValue) throws(CommandError) {
        let fields = json.object ?? JSONObject()
        do {
            order = try Order(fields)
            payment = try fields["payment"].map { try OrderPayment($0) }
        } catch {
            throw ServiceClient.undecodable(error)
        }
        status = fields["status"]?.string.flatMap { OrderStatus(rawValue: $0) } ?? .unknown
        statusReason = fields["status_reason"]?.string
        self.json = json
        journey = Journey(json)
    }

    /// The events that a service handles, and for which the journey has no result of it.
    ///
    /// - Parameters:
    ///   - types: Those of the service; nil if they are unknown.
    ///   - log: The order's events that have not expired; nil if they are unknown.
    package func unreportedEvents(
        at service: String,
        handling types: [String]?,
        log: [LoggedEvent]?
    ) -> [UnreportedEvent] {
        let reports: [Journey.Entry] = journey.entries.filter { $0.service == service }
        let isOld: Bool = log?.contains { $0.type == Order.Created.eventType } == false
        var events: [UnreportedEvent] = []
        for type in eventTypes(among: types) where !reports.contains(where: { $0.eventType == type }) {
            let logged: LoggedEvent? = log?.first { $0.type == type }
            let time: Timestamp = Timestamp(logged?.time ?? order.createdAt) ?? .now
            events.append(UnreportedEvent(type: type, time: time, isExpired: isOld && logged == nil))
        }
        let reported = Set(reports.map(\.eventId))
        for arrival in journey.arrivals where !reported.contains(arrival.eventId) {
            guard let type = arrival.eventType, let types, types.contains(type) || types.contains(EventEnvelope.anyType)
            else { continue }
            events.append(UnreportedEvent(type: type, time: arrival.at, isPosted: true))
        }
        return events
    }

    /// Of `order.created` and the event of its status, the types that a service handles.
    private func eventTypes(among types: [String]?) -> [String] {
        guard let types else { return [Order.Created.eventType] }
        let latest: String = status == .rejected ? Order.Rejected.eventType : "order.\(status.rawValue)"
        let own: [String] = [Order.Created.eventType] + ([.accepted, .unknown].contains(status) ? [] : [latest])
        return types.contains(EventEnvelope.anyType) ? own : own.filter(types.contains)
    }

    /// An amount with the decimals of the order's currency.
    package func text(of amount: Money) -> String { amount.decimalText(in: order.currency) }

    /// For example `44.25 GBP`.
    package var totalText: String { "\(text(of: order.total)) \(order.currency)" }
}
