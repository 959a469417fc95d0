import ServiceKit

/// Reads the receipts of a service in the order of their event ids.
struct ReceiptReader {
    struct Receipt: Decodable {
        var eventId: String
        /// `done` or `rejected`.
        var state: String
        var detail: String?
    }

    struct Page: Decodable {
        var receipts: [Receipt]
        var next: String?
    }

    private let read: (String?) async throws -> Page
    private var receipts: ArraySlice<Receipt> = []
    private var next: String?
    private var isLast = false

    init(after id: String?, read: @escaping (String?) async throws -> Page) {
        self.read = read
        next = id
    }

    /// Returns the state in an event's receipt, and the event ids of the receipts before it. Pass events in id order.
    mutating func receipt(for event: String) async throws -> (state: String?, before: [String]) {
        var before: [String] = []
        while true {
            while let first = receipts.first, first.eventId <= event {
                receipts.removeFirst()
                if first.eventId == event { return (first.state, before) }
                before.append(first.eventId)
            }
            guard receipts.isEmpty, !isLast else { return (nil, before) }
            let page = try await read(next)
            (receipts, next, isLast) = (page.receipts[...], page.next, page.next == nil)
        }
    }
}

extension ServiceClient {
    func receipts(of service: String, after id: String?) async throws(CommandError) -> ReceiptReader.Page {
        let after = id.map { "&after=\($0.percentEncoded)" } ?? ""
        return try await get(ReceiptReader.Page.self, "/receipts?limit=10000\(after)", from: service)
    }
}
