package import OrderEvents
package import RabbitMQ
import ServiceKit

/// An event as the order service returns it. Its JSON is an entry of `events list`.
package struct LoggedEvent: Encodable, Sendable {
    /// The maximum number of events in a response to `GET /events`.
    package static let pageSize = 1_000

    package var id: String
    package var type: String
    package var version: Int
    var source: String
    package var subject: String
    package var time: String
    /// `pending` or `published`.
    package var state: String
    var traceparent: String?
    var orderStatus: OrderStatus?
    package var data: JSONValue

    var isPending: Bool { state == "pending" }

    private enum CodingKeys: CodingKey {
        case id, type, version, source, subject, time, state
    }

    init(_ json: JSONValue) throws(CommandError) {
        do throws(UndecodableEvent) {
            guard let object = json.object, let data = object["data"] else {
                throw UndecodableEvent("data is missing")
            }
            id = try object.string("id")
            type = try object.string("type")
            version = Int(clamping: try object.integer("version"))
            source = try object.string("source")
            subject = try object.optionalString("subject") ?? ""
            time = try object.string("time")
            state = try object.string("state")
            traceparent = try object.optionalString("traceparent")
            orderStatus = try object.optionalString("order_status").flatMap(OrderStatus.init)
            self.data = data
        } catch {
            throw ServiceClient.undecodable(error)
        }
    }

    package func message(exchange: String, routingKey: String? = nil) -> OutgoingMessage {
        let event = StoredEvent(
            id: id,
            type: type,
            version: version,
            source: source,
            subject: subject,
            at: Timestamp(time) ?? .now,
            traceparent: traceparent,
            body: data.bytes
        )
        return event.message(exchange: exchange, routingKey: routingKey)
    }
}

/// The filter of `GET /events`.
package struct EventQuery: Codable, Equatable {
    var type: String?
    var subject: String?
    var since: String?
    package var until: String?

    package init(type: String? = nil, subject: String? = nil, since: String? = nil, until: String? = nil) {
        (self.type, self.subject, self.since, self.until) = (type, subject, since, until)
    }

    fileprivate var parameters: String {
        [("type", type), ("subject", subject), ("since", since), ("until", until)]
            .compactMap { name, value in value.map { "&\(name)=\($0.percentEncoded)" } }
            .joined()
    }
}

extension ServiceClient {
    /// Nil if the event does not exist, or retention has deleted it.
    package func event(_ id: String) async throws(CommandError) -> LoggedEvent? {
        try await eventWithJourney(id)?.event
    }

    /// Nil if neither is known. The log does not keep timers, so they have only a journey.
    package func eventWithJourney(_ id: String) async throws(CommandError) -> (event: LoggedEvent?, journey: Journey)? {
        guard let json = try await json("/events/\(id.percentEncoded)") else { return nil }
        return (json.object?["state"]?.string == "unlogged" ? nil : try LoggedEvent(json), Journey(json))
    }

    /// Reads events in the order of their ids.
    ///
    /// - Returns: At most ``LoggedEvent/pageSize`` events, and the id after which the next page begins, if there is
    ///   one.
    package func events(
        _ query: EventQuery,
        after id: String?,
        limit: Int,
        newestFirst: Bool = false
    ) async throws(CommandError) -> (events: [LoggedEvent], next: String?) {
        let after = id.map { "&after=\($0.percentEncoded)" } ?? ""
        let path = "/events?limit=\(limit)\(newestFirst ? "&sort=desc" : "")\(after)\(query.parameters)"
        guard let page = try await json(path)?.object else {
            throw .unavailable("The order service has no /events. Is the service a different version?")
        }
        var events: [LoggedEvent] = []
        for event in page["events"]?.array ?? [] { events.append(try LoggedEvent(event)) }
        return (events, page["next"]?.string)
    }
}
