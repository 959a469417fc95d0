import HTTPTypes
import Operations
import OrderEvents
import ServiceKit

extension DashboardPages {
    /// `/orders`
    func ordersPage(_ address: PageAddress, _ state: SystemMonitor.State) async throws -> Page {
        let list = try await orders(limit: 50, address.query, state, root: address.root)
        var page = Page(title: "Orders", section: "orders", regions: [region("orders", list)])
        page.problems = try await warnings(aboutSearchFor: address.query["reference"] ?? address.query["customer_id"])
        return page
    }

    func warnings(aboutSearchFor text: String?) async throws -> [Problems.Problem] {
        guard text?.contains("@") == true else { return [] }
        let command: String = try await location().installation.adapted("orderctl orders --email <address>")
        let hint = "This search does not cover the email addresses of orders. For those, run: \(command)"
        return [Problems.Problem(hint, .warning)]
    }

    func orders(
        limit: Int,
        _ query: [String: String],
        _ state: SystemMonitor.State,
        root: String
    ) async throws -> OrderList {
        let client = ServiceClient(try await location(), http: monitor.http)
        let filters: OrderFilter.Values = Dictionary(
            uniqueKeysWithValues: OrderList.filters.map { ($0, query[$0.rawValue]) }
        )
        let page = try await client.orders(filters, withJourneys: true, after: query["after"], limit: limit)
        var summaries: [OrderSummary] = []
        for order in page.orders { summaries.append(await summary(of: order, state, root: root)) }
        return OrderList(summaries, next: page.next, query: query, root: root)
    }

    /// The path of the page for the id of an order or an event, for a reference, or for a customer id.
    func searchResult(for text: String) async throws -> String {
        guard !text.isEmpty else { return "orders" }
        // The monitor's state and its connections would wait for a frozen broker or worker.
        let client = ServiceClient(try await monitor.locate(), connections: 16)
        let id: UUIDv7? = UUIDv7(text)
        if let id, try await client.order(id) != nil { return "orders/\(id)" }
        func eventPage() async throws -> String? {
            guard let (event, _) = try await client.eventWithJourney(id?.description ?? text) else { return nil }
            // An order's journey lacks an event that is still delayed.
            if event?.isScheduled != true, let order = UUIDv7(event?.subject ?? ""),
                try await client.order(order) != nil
            {
                return "orders/\(order)"
            }
            return "jobs?id=\((id?.description ?? text).percentEncoded)"
        }
        if id != nil, let page = try await eventPage() { return page }
        let (reference, customer) = ("reference=\(text.percentEncoded)", "customer_id=\(text.percentEncoded)")
        let byReference = try await client.orders([.reference: text], limit: 1)
        let matches = byReference.orders
        let isCustomer = try await !client.orders([.customerID: text], limit: 1).orders.isEmpty
        // Another publisher's ids can be any text.
        if matches.isEmpty, !isCustomer, id == nil, let page = try? await eventPage() { return page }
        // Only its worker knows a timer that has not run, and the id of an order's timer.
        if matches.isEmpty, !isCustomer, let id = id?.description {
            // The page of orders needs the monitor's state, which waits for a frozen broker or worker.
            async let state: SystemMonitor.State? = withTimeout(.milliseconds(1_500)) { await monitor.current() }
            let search = await TimerSearch(for: id, client)
            if let job = search.jobs.first { return PageAddress.job(id, at: job.service, subject: job.subject) }
            let isSlow: Bool = await state == nil
            if let note = search.note ?? (isSlow ? "RabbitMQ or a worker is slow to respond; see the page Flow." : nil)
            {
                throw HTTPProblem(.notFound, "No order or event has this id. \(note)")
            }
        }
        if let match = matches.first, byReference.next == nil, !isCustomer { return "orders/\(match.order.id)" }
        guard !matches.isEmpty || isCustomer else { return "jobs" + PageAddress.query(["subject": text]) }
        return "orders?\(matches.isEmpty ? customer : reference)"
    }
}

/// A page of orders with its filters, for the templates `orders` and `newest`.
struct OrderList {
    struct StatusLink {
        let name: String
        let query: String
        let isCurrent: Bool
    }

    static let filters: [OrderFilter] = [.userID, .customerID, .reference, .status]

    let orders: [OrderSummary]
    let hasPayments: Bool
    /// Whether the table shows what each service has done.
    var hasResults: Bool = false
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
        hasPayments = orders.contains { $0.payment != nil }
        self.next = next
        self.root = root
        filter = Self.filter(in: query)
        searchedCustomer = query["customer_id"] ?? query["user_id"]
        searchedReference = query["reference"]
        encodedReference = searchedReference?.percentEncoded
        let links: [(name: String, status: String?)] = [
            ("All", nil), ("Accepted", "accepted"), ("Reserved", "reserved"), ("Shipped", "shipped"),
            ("Rejected", "rejected"), ("Canceled", "canceled"), ("With a failure", "failing"),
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
        filters.map(\.rawValue)
            .compactMap { name in query[name].map { "&\(name)=\($0.percentEncoded)" } }
            .joined()
    }
}
