import OrderEvents
import RabbitMQ
import ServiceKit

/// A logged event without its body.
struct EventSummary: Decodable, Sendable {
    struct Page: Decodable {
        let events: [EventSummary]
        let next: String?
    }

    let id: String
    let type: String
    let source: String
    let time: String
    /// `pending` or `published`.
    let state: String

    var isPending: Bool { state == "pending" }
}

extension ServiceClient {
    /// Newest first.
    func eventSummaries(before id: String, limit: Int) async throws(CommandError) -> EventSummary.Page {
        let path = "/events?data=false&sort=desc&limit=\(limit)&after=\(id.percentEncoded)"
        return try await get(EventSummary.Page.self, path, from: Topology.orderServiceName)
    }
}
