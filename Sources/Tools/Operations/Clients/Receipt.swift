import ServiceKit

/// The record that a service has handled an event.
struct Receipt: Decodable {
    /// In the order of the event ids.
    struct Page: PagedResponse {
        var receipts: [Receipt] = []
        /// If only the ids were requested, a worker since 1.7.0 returns these instead of the receipts.
        var eventIds: [String]?
        var next: String?

        var ids: [String] { eventIds ?? receipts.map(\.eventId) }
    }

    var eventId: String
    /// `done` or `rejected`.
    var state: String
    var detail: String?
}

extension Receipt.Page: Decodable {
    init(from decoder: any Decoder) throws {
        enum Key: CodingKey { case receipts, eventIds, next }
        let members = try decoder.container(keyedBy: Key.self)
        eventIds = try members.decodeIfPresent([String].self, forKey: .eventIds)
        next = try members.decodeIfPresent(String.self, forKey: .next)
        if eventIds == nil { receipts = try members.decode([Receipt].self, forKey: .receipts) }
    }
}

extension ServiceClient {
    func receipts(of service: String, after id: String?) async throws(CommandError) -> Receipt.Page {
        let path: String = "/receipts?limit=10000" + (id.map { "&after=\($0.percentEncoded)" } ?? "")
        return try await get(Receipt.Page.self, path, from: service)
    }

    func receiptPages(of service: String) -> Pages<Receipt.Page> {
        Pages { id throws(CommandError) in try await receipts(of: service, after: id) }
    }

    func receiptIDs(
        of service: String,
        at worker: WorkerAddress,
        after id: String,
        limit: Int
    ) async throws -> Receipt.Page {
        try await get("/receipts?only=ids&limit=\(limit)&after=\(id.percentEncoded)", from: service, at: worker)
    }
}
