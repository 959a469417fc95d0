import OrderEvents
import ServiceKit

/// The record that a service has handled an event.
struct Receipt {
    /// In the order of the event ids.
    struct Page: PagedResponse {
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
    /// `JSONDecoder` would take half of the time of an audit.
    func receipts(of service: String, after id: String?) async throws(CommandError) -> Receipt.Page {
        let path: String = "/receipts?limit=10000" + (id.map { "&after=\($0.percentEncoded)" } ?? "")
        let page: JSONObject? = try await json(path, from: service).object
        let invalid: CommandError = .unavailable("The response of \(service) to /receipts is not a list of receipts.")
        guard let entries = page?["receipts"]?.array else { throw invalid }
        let receipts: [Receipt] = try entries.map { entry throws(CommandError) in
            guard let fields = entry.object, let id = fields["event_id"]?.string, let state = fields["state"]?.string
            else { throw invalid }
            return Receipt(eventId: id, state: state, detail: fields["detail"]?.string)
        }
        return Receipt.Page(receipts: receipts, next: page?["next"]?.string)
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
