import Curl
package import OrderEvents
package import RabbitMQ
import ServiceKit

/// An event as the order service returns it. Its JSON is an entry of `events list`.
package struct LoggedEvent: Encodable, Sendable {
    package struct Page: PagedResponse, Sendable {
        package let events: [LoggedEvent]
        package let next: String?
    }

    /// The maximum number of events in a response to `GET /events`.
    package static let pageSize = 1_000

    package var id: String
    package var type: String
    package var version: Int
    var source: String
    package var subject: String
    package var time: String
    /// `pending` or `published`. A delayed event that is requested by its id can be `scheduled` or `canceled`.
    package var state: String
    var traceparent: String?
    var orderStatus: OrderStatus?
    package var data: JSONValue

    var isPending: Bool { state == "pending" }
    package var isScheduled: Bool { state == "scheduled" }
    package var isCanceled: Bool { state == "canceled" }
    /// In `order.reserved`, the id of the order's `order.created`.
    var createdEventID: String? { data.object?["created_event_id"]?.string }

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
    package var subject: String?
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
        guard let json = try await jsonIfFound("/events/\(id.percentEncoded)") else { return nil }
        return (json.object?["state"]?.string == "unlogged" ? nil : try LoggedEvent(json), Journey(json))
    }

    /// Reads at most ``LoggedEvent/pageSize`` events, in the order of their ids.
    package func events(
        _ query: EventQuery,
        after id: String?,
        limit: Int,
        newestFirst: Bool = false
    ) async throws(CommandError) -> LoggedEvent.Page {
        let after = id.map { "&after=\($0.percentEncoded)" } ?? ""
        let path = "/events?limit=\(limit)\(newestFirst ? "&sort=desc" : "")\(after)\(query.parameters)"
        guard let page = try await jsonIfFound(path)?.object, let entries = page["events"]?.array else {
            throw .unavailable("The order service does not list its events. If it is behind a proxy, let /events pass.")
        }
        var events: [LoggedEvent] = []
        for event in entries { events.append(try LoggedEvent(event)) }
        return LoggedEvent.Page(events: events, next: page["next"]?.string)
    }

    func eventPages(_ query: EventQuery, after id: String? = nil) -> Pages<LoggedEvent.Page> {
        Pages(after: id) { id throws(CommandError) in try await events(query, after: id, limit: LoggedEvent.pageSize) }
    }

    package func firstEvent(_ query: EventQuery, after id: String? = nil) async throws(CommandError) -> LoggedEvent? {
        try await events(query, after: id, limit: 1).events.first
    }

    /// Returns the id of the stored event, the member `event` of the response, and the whole response.
    package func postEvent(
        type: String,
        subject: String?,
        reference: String?,
        data: JSONValue,
        after: String?,
        key: String?
    ) async throws(CommandError) -> (id: String, event: JSONObject, json: [UInt8]) {
        let body = JSONWriter.object { writer in
            writer.member("type", type)
            writer.member("subject", subject)
            writer.member("reference", reference)
            writer.member("data", data)
            writer.member("after", after)
        }
        let response = try await post(body, "/events", key: key ?? UUIDv7.next().description)
        guard response.status == 201, let event = (try? JSONValue(response.body))?.object?["event"]?.object,
            let id = event["id"]?.string
        else { throw Self.error(response, from: OrderEvents.orderService) }
        return (id, event, response.body)
    }
}
