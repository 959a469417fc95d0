import HummingbirdCore
import Operations
import ServiceKit

/// The address of a page within the dashboard.
struct PageAddress: Sendable {
    let path: [String]
    let query: [String: String]
    /// The path to the first page, relative to this one: the dashboard may be below a prefix of a proxy.
    let root: String
    /// Path and query.
    let text: String
    /// Whether the page has forms that change something.
    let mayChange: Bool

    init(_ uri: URI, mayChange: Bool = false) {
        self.mayChange = mayChange
        path = uri.path.split(separator: "/").map { String($0).percentDecoded }
        // A form sends a space as a plus sign.
        let parameters = URI("/?" + (uri.query ?? "").replacing("+", with: "%20")).queryParameters
        query = Dictionary(parameters.map { (String($0.key), String($0.value)) }) { first, _ in first }
            .filter { $0.key != "token" && !$0.value.isEmpty }
        root = path.count < 2 ? "./" : String(repeating: "../", count: path.count - 1)
        text =
            uri.path
            + (query.isEmpty
                ? "" : "?" + query.map { "\($0.key)=\($0.value.percentEncoded)" }.sorted().joined(separator: "&"))
    }
}
