import HummingbirdCore
import Operations
import OrderEvents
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
            .filter { $0.key != "token" && !$0.value.withoutOuterSpaces.isEmpty }
        root = path.count < 2 ? "./" : String(repeating: "../", count: path.count - 1)
        text =
            uri.path
            + (query.isEmpty
                ? "" : "?" + query.map { "\($0.key)=\($0.value.percentEncoded)" }.sorted().joined(separator: "&"))
    }
}

/// Addresses below the root.
extension PageAddress {
    /// Such as `?a=1&b=2`; empty if no parameter has a value.
    static func query(_ parameters: KeyValuePairs<String, String?>) -> String {
        let pairs: [String] = parameters.compactMap { name, value in value.map { "\(name)=\($0.percentEncoded)" } }
        return pairs.isEmpty ? "" : "?" + pairs.joined(separator: "&")
    }

    /// The page of a job. It names the order, so that the page still finds the results after an order's timer has run.
    static func job(_ id: String, at service: String, subject: String?) -> String {
        "jobs" + query(["service": service, "id": id, "order": subject.flatMap { UUIDv7($0) }?.description])
    }

    /// The page of a subject; nil unless it is an id.
    static func subject(_ subject: String?, of eventType: String?) -> String? {
        guard let id = subject.flatMap({ UUIDv7($0) }) else { return nil }
        // The subject of another type can be an order or an event, and the search finds both.
        return OrderEvents.builtInTypes.contains(eventType ?? "") ? "orders/\(id)" : "search?q=\(id)"
    }
}
