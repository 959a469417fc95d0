/// A page of orders with its filters, for the templates `orders` and `newest`.
struct OrderList {
    struct StatusLink {
        let name: String
        let query: String
        let isCurrent: Bool
    }

    let orders: [OrderSummary]
    let next: String?
    let root: String
    /// The query parameters that the link to the next page repeats.
    let filter: String
    let statusLinks: [StatusLink]
    let searchedCustomer: String?
    let searchedReference: String?
    /// The same text may be a customer id, too.
    let encodedReference: String?

    init(_ orders: [OrderSummary], next: String?, query: [String: String] = [:], root: String) {
        self.orders = orders
        self.next = next
        self.root = root
        filter = Self.filter(in: query)
        searchedCustomer = query["customer_id"] ?? query["user_id"]
        searchedReference = query["reference"]
        encodedReference = searchedReference?.percentEncoded
        let links: [(name: String, status: String?)] = [
            ("All", nil), ("Accepted", "accepted"), ("Reserved", "reserved"), ("Rejected", "rejected"),
            ("Canceled", "canceled"), ("With a failure", "failing"),
        ]
        statusLinks = links.map { name, status in
            var linked = query
            linked["status"] = status
            let text = String(Self.filter(in: linked).dropFirst())
            return StatusLink(name: name, query: text, isCurrent: status == query["status"])
        }
    }

    /// The parameters that are filters of `GET /orders`, each after an `&`.
    static func filter(in query: [String: String]) -> String {
        ["user_id", "customer_id", "reference", "status"]
            .compactMap { name in query[name].map { "&\(name)=\($0.percentEncoded)" } }
            .joined()
    }
}
