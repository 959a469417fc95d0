import Operations
import OrderEvents
import RabbitMQ
import ServiceKit

extension DashboardPages {
    /// `/`
    func flowPage(_ address: PageAddress, _ state: SystemMonitor.State) async -> Page {
        let root = address.root
        var flow = Flow(state, root: root, hasExamples: hasExamples && address.mayChange)
        flow.mayChange = address.mayChange
        var regions = [region("flow", flow)]
        var orders: OrderList? = try? await orders(limit: 8, [:], state, root: root)
        orders?.hasResults = true
        if let id = address.query["order"], let order = try? await order(id) {
            regions.append(region("latest", await summary(of: order, state, root: root)))
        }
        regions.append(region("newest", orders ?? OrderList([], next: nil, root: root)))
        return Page(title: "Flow", section: "", regions: regions)
    }
}

/// The path of an order through the system.
struct Flow {
    struct Service {
        let name: String
        /// Addresses in the management UI.
        let queuePage: String?
        let deadLetterPage: String?
        let waiting: String
        /// Nil if there are none, or the number is unknown.
        let unacknowledged: String?
        let workers: String
        let retrying: Int
        let dead: Int
        let deadLetters: String
        let waitForServer: String?
        let isRetrying: Bool
        let hasDead: Bool
        let rate: String
        let pause: String?
    }

    let root: String
    let rate: String
    let responseTime: String?
    let outbox: Int
    let services: [Service]
    /// Whether the page has buttons that place example orders.
    let hasExamples: Bool
    var mayChange: Bool = false

    init(_ state: SystemMonitor.State, root: String, hasExamples: Bool) {
        self.root = root
        rate = state.orderRate?.shortText ?? "?"
        responseTime = state.responseTime.map { "99% within \(Duration.seconds($0).shortText)" }
        outbox = state.outbox
        services = state.services.filter { $0.name != OrderEvents.orderService }
            .map { service in
                Service(
                    name: service.name,
                    queuePage: state.location?.page(ofQueue: service.name),
                    deadLetterPage: state.location?.page(ofQueue: ServiceTopology(service.name).deadLetters),
                    waiting: service.isCounted ? "\(service.waiting)" : "?",
                    unacknowledged: service.unacknowledged.flatMap { $0 > 0 ? "\($0)" : nil },
                    workers: service.isCounted ? counted(service.workers, "worker") : "? workers",
                    retrying: service.retrying,
                    dead: service.dead,
                    deadLetters: counted(service.dead, "dead letter"),
                    waitForServer: service.load.waitForServer,
                    isRetrying: service.retrying > 0,
                    hasDead: service.dead > 0,
                    rate: service.rate?.shortText ?? "?",
                    pause: service.pause?.text
                )
            }
        self.hasExamples = hasExamples && state.location?.isUp == true
    }
}
