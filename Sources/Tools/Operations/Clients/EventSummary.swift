import OrderEvents
import ServiceKit

/// A logged event without its body.
struct EventSummary: Decodable, Sendable {
    struct Page: Decodable, PagedResponse {
        let events: [EventSummary]
        let next: String?
    }

    let id: String
    let type: String
    let source: String
    let subject: String
    let time: String
    /// `pending` or `published`.
    let state: String
    var orderStatus: String?

    var isPending: Bool { state == "pending" }
}

extension LoggedEvent {
    var summary: EventSummary {
        EventSummary(id: id, type: type, source: source, subject: subject, time: time, state: state)
    }
}

extension ServiceClient {
    /// Newest first.
    func eventSummaries(
        before id: String,
        until end: Timestamp,
        limit: Int
    ) async throws(CommandError) -> EventSummary.Page {
        let range = "after=\(id.percentEncoded)&until=\(end.text.percentEncoded)"
        let path = "/events?data=false&sort=desc&limit=\(limit)&\(range)"
        return try await get(EventSummary.Page.self, path, from: OrderEvents.orderService)
    }

    func newestEvents(of subject: String, limit: Int, timeout: Duration) async throws(CommandError) -> [EventSummary] {
        let path = "/events?data=false&sort=desc&limit=\(limit)&subject=\(subject.percentEncoded)"
        return try await get(EventSummary.Page.self, path, from: OrderEvents.orderService, timeout: timeout).events
    }

    /// Returns up to 100 events.
    func firstEvents(
        ofType type: String,
        since start: Timestamp,
        timeout: Duration
    ) async throws(CommandError) -> [EventSummary] {
        // `after` makes the query fast, because the log has an index on the ids, which contain the time. `since` is needed, too,
        // because the id of a delayed event that was run early is later than its time.
        let range = "after=\(UUIDv7(firstAt: start))&since=\(start.text.percentEncoded)"
        let path = "/events?data=false&limit=100&type=\(type.percentEncoded)&\(range)"
        return try await get(EventSummary.Page.self, path, from: OrderEvents.orderService, timeout: timeout).events
    }
}
