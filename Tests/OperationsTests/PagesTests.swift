import Synchronization
import TestSupport
import Testing

@testable import Operations

@Suite("Reading a list page by page", .withoutDatabase)
struct PagesTests {
    @Test(
        "each page is requested once, and only if it is needed",
        arguments: [(nil, 9, "-ab"), ("a", 9, "ab"), ("b", 9, "b"), (nil, 2, "-a")] as [(String?, Int, String)]
    )
    func requests(start: String?, wanted: Int, expected: String) async throws {
        var cursors = ""
        let pages = Pages<Receipt.Page>(after: start) { cursor in
            cursors += cursor ?? "-"
            return Receipt.Page(receipts: [], next: ["-": "a", "a": "b"][cursor ?? "-"])
        }
        for try await _ in pages where cursors.count == wanted { break }
        #expect(cursors == expected)
    }

    @Test("a prefetched page is requested once, before the loop gets to it")
    func prefetching() async throws {
        let cursors = Mutex("")
        var pages = PrefetchedPages { cursor in
            cursors.withLock { $0 += cursor ?? "-" }
            return Receipt.Page(receipts: [], next: ["-": "a", "a": "b"][cursor ?? "-"])
        }
        #expect(try await pages.next()?.next == "a")
        try await eventually("the second page is requested") { cursors.withLock { $0 } == "-a" }
        var rest: [String?] = []
        while let page = try await pages.next() { rest.append(page.next) }
        #expect(rest == ["b", nil] && cursors.withLock { $0 } == "-ab")
    }

    private static let filters: [(OrderFilter.Values, String)] = [
        ([.status: nil], ""), ([.status: "shipped", .customerID: "a&b"], "&customer_id=a%26b&status=shipped"),
    ]

    @Test("the filters of orders are encoded, and those without a value are left out", arguments: filters)
    func parameters(filters: OrderFilter.Values, expected: String) {
        #expect(ServiceClient.parameters(filters) == expected)
    }
}
