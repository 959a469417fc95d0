/// Reads the receipts of a service in the order of their event ids.
struct ReceiptReader {
    private let read: @Sendable (String?) async throws -> Receipt.Page
    private var pages: PrefetchedPages<Receipt.Page>
    private var receipts: ArraySlice<Receipt> = []
    private var next: String?
    private var isLast = false
    private let skipsGaps: Bool

    /// - Parameter skipsGaps: If true, each page begins at the event that is asked for, so `before` is incomplete.
    init(after id: String?, skipsGaps: Bool = false, read: @escaping @Sendable (String?) async throws -> Receipt.Page) {
        self.read = read
        self.skipsGaps = skipsGaps
        pages = PrefetchedPages(after: id, read: read)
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
            // A prefix of an id sorts before it.
            let page = try await skipsGaps ? read(max(next ?? "", String(event.dropLast()))) : pages.next()
            receipts = (page?.receipts ?? [])[...]
            next = page?.next
            isLast = next == nil
        }
    }
}
