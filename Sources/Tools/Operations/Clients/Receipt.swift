import ServiceKit

/// The record that a service has handled an event.
struct Receipt: Decodable {
    /// In the order of the event ids.
    struct Page: Decodable, PagedResponse {
        var receipts: [Receipt]
        var next: String?
    }

    /// A page with only the ids.
    struct IDPage: Decodable {
        var eventIds: [String]
        var next: String?
    }

    var eventId: String
    /// `done` or `rejected`.
    var state: String
    var detail: String?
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
    ) async throws -> Receipt.IDPage {
        try await get("/receipts?only=ids&limit=\(limit)&after=\(id.percentEncoded)", from: service, at: worker)
    }
}
