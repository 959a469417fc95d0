import HummingbirdCore
import Operations
import ServiceKit

/// The pages of the dashboard.
///
/// A page consists of regions. The event stream renders them again every second, and sends those that have changed.
/// The models of a page are inserted by the templates in `Config/dashboard`, which use the names of their properties.
struct DashboardPages: Sendable {
    struct Region: Sendable {
        let id: String
        let html: String
    }

    struct Page: Sendable {
        let title: String
        /// The first part of the path, to mark the link in the navigation.
        let section: String
        var regions: [Region]
        /// Problems of this page, in addition to those of the system.
        var problems: [Problems.Problem] = []
    }

    let monitor: SystemMonitor
    let store: RepairStore
    let templates: DashboardTemplates
    /// Whether users may place example orders.
    let hasExamples: Bool
    let orderReferences = OrderReferences(timeout: .seconds(2))
    let discards = Discards()

    func location() async throws -> SystemLocation {
        let state = await monitor.current()
        guard let location = state.location else { throw CommandError.unavailable(state.problem ?? "") }
        return location
    }

    /// The references of the orders of these dead letters, by the id of the order.
    func references(of letters: [DeadLetter]) async throws -> [String: String] {
        await orderReferences.references(of: letters, ServiceClient(try await location(), http: monitor.http))
    }

    func summary(
        of order: ListedOrder,
        _ state: SystemMonitor.State,
        log: [LoggedEvent]? = nil,
        root: String,
        mayChange: Bool = false
    ) async -> OrderSummary {
        let repairs: RepairHistory? = await discards.history(for: order.journey.entries, in: store)
        return OrderSummary(order, state, repairs: repairs, log: log, root: root, mayChange: mayChange)
    }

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
        let links = [
            ("", "Flow"), ("shop", "Shop"), ("orders", "Orders"), ("jobs", "Jobs"), ("failures", "Failures"),
            ("load", "Load"),
        ]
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
        var page =
            switch (address.path.first, address.path.count) {
            case (nil, _): await flowPage(address, state)
            case ("shop", _): try await shopPage(address)
            case ("orders", 2): try await orderPage(address, state)
            case ("orders", _): try await ordersPage(address, state)
            case ("jobs", _):
                switch (address.query["id"]?.withoutOuterSpaces, address.query["service"]) {
                case (let id?, let service?): try await jobPage(id, at: service, address)
                case (let id?, nil): try await eventPage(id, address, state)
                case (nil, _): try await jobsPage(address, state)
                }
            case ("replays", 3): try await stopReplayPage(address)
            case ("pause", _): try await pausePage(address, state)
            case ("restore", _): try await restorePage(address)
            case ("failures", 4): try await messagePage(address)
            case ("failures", 3): try await groupPage(address)
            case ("failures", _): try await failuresPage(address, state)
            default: loadPage(state)
            }
        // A server may have stopped responding while the page was rendered.
        page.regions.insert(region("problems", Problems(await monitor.state, on: page, root: address.root)), at: 0)
        return page
    }

    /// The update of an open page. After an error, only the problems are updated, and the page keeps its other regions.
    func regions(of address: PageAddress) async -> [Region] {
        do {
            return try await page(address).regions
        } catch {
            return [problems(ofOutdated: address, reason: Self.text(of: error), await monitor.current())]
        }
    }

    /// The update of an open page that is slow to render. If the order service hangs, its requests time out only after 15 s each.
    func regions(whileWaitingFor address: PageAddress) async -> [Region] {
        let state = await monitor.current()
        guard state.isOrderServiceDown else { return [] }
        return [problems(ofOutdated: address, reason: "The order service does not respond.", state)]
    }

    private func problems(ofOutdated address: PageAddress, reason: String, _ state: SystemMonitor.State) -> Region {
        let outdated = Problems.Problem("This page is not up to date. \(reason)", .warning)
        let page = Page(title: "", section: address.path.first ?? "", regions: [], problems: [outdated])
        return region("problems", Problems(state, on: page, root: address.root))
    }

    static func text(of error: any Error) -> String {
        (error as? HTTPProblem)?.detail ?? (error as? any ExplainedError)?.explanation ?? "\(error)"
    }

    /// A region has the name of its template.
    func region(_ id: String, _ model: some Any) -> Region { Region(id: id, html: templates.render(id, model)) }

    func error(_ text: String, at path: String) -> String {
        struct Model { let text: String }
        let region = region("error", Model(text: text))
        return layout(Page(title: "Error", section: "-", regions: [region]), PageAddress(URI(path)), isLive: false)
    }

    func login(at path: String, isRefused: Bool = false) -> String {
        struct Model {
            let root: String
            let isRefused: Bool
        }
        let address = PageAddress(URI(path))
        let region = region("login", Model(root: address.root, isRefused: isRefused))
        return layout(Page(title: "Log in", section: "-", regions: [region]), address, isLive: false)
    }
}
