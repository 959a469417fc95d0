import Curl
import FoundationEssentials
import Hummingbird
import HummingbirdCore
import OrderEvents
import RabbitMQ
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

/// The pages of the dashboard.
///
/// A page consists of regions. The event stream renders them again every second, and sends those that have changed.
struct DashboardPages: Sendable {
    struct Region: Sendable {
        let id: String
        let html: String
    }

    struct Page: Sendable {
        let title: String
        /// The first part of the path, to mark the link in the navigation.
        let section: String
        let regions: [Region]
    }

    let monitor: SystemMonitor
    let store: RepairStore
    let templates: DashboardTemplates
    /// Whether users may place example orders.
    let hasExamples: Bool

    func location() async throws -> SystemLocation {
        let state = await monitor.current()
        guard let location = state.location else { throw CommandError.unavailable(state.problem ?? "") }
        return location
    }

    // MARK: - Pages

    func render(_ address: PageAddress) async throws -> String {
        layout(try await page(address), address)
    }

    private func layout(_ page: Page, _ address: PageAddress, isLive: Bool = true) -> String {
        struct Link {
            let path: String
            let name: String
            let isCurrent: Bool
        }
        struct Layout {
            let title: String
            let root: String
            let page: String
            let isLive: Bool
            let links: [Link]
            let regions: [Region]
        }
        let links = [("", "Flow"), ("orders", "Orders"), ("failures", "Failures"), ("load", "Load")]
            .map { Link(path: $0.0, name: $0.1, isCurrent: $0.0 == page.section) }
        return templates.render(
            "layout",
            Layout(
                title: page.title,
                root: address.root,
                page: address.text.percentEncoded,
                isLive: isLive,
                links: links,
                regions: page.regions
            )
        )
    }

    func page(_ address: PageAddress) async throws -> Page {
        let state = await monitor.current()
        let root = address.root
        var regions = [Region(id: "problems", html: templates.render("problems", Problems(state, root: root)))]
        func add(_ id: String, _ model: some Any) {
            regions.append(Region(id: id, html: templates.render(id, model)))
        }
        switch address.path.first {
        case nil:
            add("flow", Flow(state, root: root, hasExamples: hasExamples && address.mayChange))
            let orders = try? await orders(limit: 8, [:], state, root: root)
            if let id = address.query["order"], let order = try? await order(id) {
                add("latest", OrderSummary(order, state, root: root))
            }
            add("newest", orders ?? OrderList([], next: nil, root: root))
            return Page(title: "Flow", section: "", regions: regions)
        case "orders" where address.path.count == 2:
            guard let order = try await order(address.path[1]) else {
                throw HTTPProblem(.notFound, "There is no order with this id.")
            }
            let summary = OrderSummary(order, state, root: root, mayChange: address.mayChange)
            for region in ["order", "cancel", "journey"] { add(region, summary) }
            add("lines", OrderLines(order))
            return Page(title: "Order \(summary.reference ?? summary.id)", section: "orders", regions: regions)
        case "orders":
            add("orders", try await orders(limit: 50, address.query, state, root: root))
            return Page(title: "Orders", section: "orders", regions: regions)
        case "failures" where address.path.count == 4:
            add("message", try await message(address.path[3], of: address.path[1], address))
            return Page(title: "Failed message", section: "failures", regions: regions)
        case "failures" where address.path.count == 3:
            add(
                "group",
                GroupDetails(
                    try await group(address.path[2], of: address.path[1]),
                    address.path[1],
                    root: root,
                    mayChange: address.mayChange
                )
            )
            return Page(title: "Failures in \(address.path[1])", section: "failures", regions: regions)
        case "failures":
            add("replays", try await Repairs(store, root: root, mayChange: address.mayChange))
            add("failures", try await failures(state, root: root))
            return Page(title: "Failures", section: "failures", regions: regions)
        default:
            add("load", Load(state))
            add("charts", LoadCharts(state.load))
            return Page(title: "Load", section: "load", regions: regions)
        }
    }

    func error(_ text: String, at path: String) -> String {
        struct Model { let text: String }
        let region = Region(id: "error", html: templates.render("error", Model(text: text)))
        return layout(Page(title: "Error", section: "-", regions: [region]), PageAddress(URI(path)), isLive: false)
    }

    func login(at path: String, isRefused: Bool = false) -> String {
        struct Model {
            let root: String
            let isRefused: Bool
        }
        let address = PageAddress(URI(path))
        let region = Region(
            id: "login",
            html: templates.render("login", Model(root: address.root, isRefused: isRefused))
        )
        return layout(Page(title: "Log in", section: "-", regions: [region]), address, isLive: false)
    }

    // MARK: - Orders

    private func orders(
        limit: Int,
        _ query: [String: String],
        _ state: SystemMonitor.State,
        root: String
    ) async throws -> OrderList {
        let client = ServiceClient(try await location(), http: monitor.http)
        let filter = OrderList.filter(in: query)
        let (orders, next) = try await client.orders("journey=true&limit=\(limit)\(filter)", after: query["after"])
        return OrderList(orders.map { OrderSummary($0, state, root: root) }, next: next, query: query, root: root)
    }

    func order(_ id: String) async throws -> ListedOrder? {
        let client = ServiceClient(try await location(), http: monitor.http)
        guard let id = UUIDv7(id) else { return nil }
        return try await client.json("/orders/\(id)").map(ListedOrder.init)
    }

    /// The path of the page for the id of an order or an event, for a reference, or for a customer id.
    func searchResult(for text: String) async throws -> String {
        guard !text.isEmpty else { return "orders" }
        let client = ServiceClient(try await location(), http: monitor.http)
        if let id = UUIDv7(text) {
            if try await client.json("/orders/\(id)") != nil { return "orders/\(id)" }
            if let order = try await client.json("/events/\(id)")?.object?["subject"]?.string {
                return "orders/\(order.percentEncoded)"
            }
        }
        let (reference, customer) = ("reference=\(text.percentEncoded)", "customer_id=\(text.percentEncoded)")
        let (matches, next) = try await client.orders("limit=1&\(reference)")
        let isCustomer = try await !client.orders("limit=1&\(customer)").orders.isEmpty
        if let match = matches.first, next == nil, !isCustomer { return "orders/\(match.order.id)" }
        return "orders?\(matches.isEmpty && isCustomer ? customer : reference)"
    }

    // MARK: - Failures

    func group(_ id: String, of service: String) async throws -> FailureGroup {
        let groups = try await monitor.failures(of: service)
        guard let group = groups.first(where: { $0.id == id }) else {
            throw HTTPProblem(.notFound, "These messages are no longer in the dead-letter queue.")
        }
        return group
    }

    private func failures(_ state: SystemMonitor.State, root: String) async throws -> FailureList {
        var services: [FailureList.Service] = []
        for service in state.services where service.dead > 0 {
            let groups = try await monitor.failures(of: service.name)
            services.append(
                FailureList.Service(
                    name: service.name,
                    count: counted(service.dead, "dead letter"),
                    groups: groups.map { GroupSummary($0, service.name) }
                )
            )
        }
        return FailureList(services: services, isEmpty: services.isEmpty, root: root)
    }

    private func message(_ key: String, of service: String, _ address: PageAddress) async throws -> MessageView {
        let groups = try await monitor.failures(of: service)
        guard let group = groups.first(where: { $0.letters.contains { $0.key == key } }),
            let index = group.letters.firstIndex(where: { $0.key == key })
        else { throw DeadLetterRepair.missing }
        return MessageView(group, index, service, root: address.root, mayChange: address.mayChange)
    }
}
