/// A part of a list that a service returns.
package protocol PagedResponse {
    /// The cursor of the next page; nil on the last one. Other pages can also be shorter than their limit.
    var next: String? { get }
}

/// The pages of a list. Each is requested only when the loop gets to it, so `break` saves the remaining requests.
package struct Pages<Page: PagedResponse>: AsyncSequence, AsyncIteratorProtocol {
    private let read: (String?) async throws(CommandError) -> Page
    private var cursor: String?
    private var isFinished: Bool = false

    package init(after cursor: String? = nil, read: @escaping (String?) async throws(CommandError) -> Page) {
        self.cursor = cursor
        self.read = read
    }

    package func makeAsyncIterator() -> Self { self }

    package mutating func next() async throws(CommandError) -> Page? {
        guard !isFinished else { return nil }
        let page: Page = try await read(cursor)
        cursor = page.next
        isFinished = page.next == nil
        return page
    }
}
