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
}
