/// The pages of a list that is read to its end. Each page is requested while the caller works on the previous one.
///
/// Otherwise, the audit and the services would take turns. With a million orders, an audit then used less than
/// one processor.
struct PrefetchedPages<Page: PagedResponse & Sendable>: AsyncSequence, AsyncIteratorProtocol {
    private let read: @Sendable (String?) async throws -> Page
    private let start: String?
    private var isFinished = false
    private var request: Task<Page, any Error>?

    init(after start: String? = nil, read: @escaping @Sendable (String?) async throws -> Page) {
        self.start = start
        self.read = read
    }

    func makeAsyncIterator() -> Self { self }

    mutating func next() async throws -> Page? {
        guard !isFinished else { return nil }
        let page = if let request { try await request.value } else { try await read(start) }
        isFinished = page.next == nil
        // Unstructured because it outlives this call. If the caller stops early, it ends with its request.
        request = page.next.map { [read] cursor in Task { try await read(cursor) } }
        return page
    }
}
