import Curl
import Operations
import OrderEvents
import RabbitMQ
import ServiceKit

/// Reads the state of the system for all open pages: at most once per second, and only while a page is open.
/// ``LoadRecorder`` provides the history.
actor SystemMonitor {
    /// What one service is doing.
    struct Service: Sendable {
        let name: String
        /// Whether the broker has responded that there is no such queue.
        var isQueueMissing = false
        /// Why one of its queues could not be counted.
        var outage: String?
        /// Whether `waiting` and `workers` are known.
        var isCounted: Bool = false
        /// The types of events that it handles, if it has announced them.
        var types: [String]?
        var hasTimers: Bool = false
        /// The jobs in the workers that respond.
        var running: RunningJobs = RunningJobs()
        var unacknowledged: Int?
        /// Messages in its queue that no worker holds.
        var waiting = 0
        var workers = 0
        var retrying = 0
        var hasLongRetries: Bool = false
        var dead = 0
        var metrics = MetricSamples()
        /// The number of workers that `metrics` covers. The address of a worker that was started by hand is unknown.
        var measuredWorkers: Int = 0
        /// The base URLs of the workers that have not responded in time.
        var timedOut: [String] = []
        /// Events handled per second, by all workers.
        var rate = 0.0
        /// The age of the oldest event that a worker holds.
        var oldest: Duration?

        var load: ServiceLoad {
            ServiceLoad(of: name, ready: isCounted ? waiting : nil, running: running, metrics: metrics)
        }
    }

    struct State: Sendable {
        var at = ContinuousClock.now
        /// Nil while the system is starting or unreachable.
        var location: SystemLocation?
        var problem: String?
        var brokerProblem: String?
        var offlineNodes: [String] = []
        /// Whether the management API of a cluster has responded before, and now times out.
        var isManagementSilent: Bool = false
        var orderServiceProblem: String?
        /// Why the order service, which responds, refuses orders.
        var causeOfRefusedOrders: String?
        var orders = MetricSamples()
        var orderRate = 0.0
        /// In seconds.
        var responseTime: Double?
        var services: [Service] = []
        /// The base URLs of the frozen workers.
        var frozenWorkers: Set<String> = []
        var load: LoadHistory = LoadHistory()
        var missingEvents: MissingEventsReport = MissingEventsReport()
        var settingDifferences: [SettingDifference] = []
        var unhandledTypes: [Finding] = []

        var outbox: Int { Int(orders.sum("outbox_pending")) }
    }

    let locate: @Sendable () async throws -> SystemLocation
    private let recorder: LoadRecorder
    let missingEvents: MissingEventsMonitor
    let http = HTTPClient(connections: 8)
    /// For health checks. With `http`, they could time out while they wait behind the requests to a frozen worker.
    private let probes: HTTPClient = HTTPClient(connections: 16)
    private var workerTimeouts: WorkerTimeouts = WorkerTimeouts()
    private var broker: BrokerAdmin?
    /// The last state that was read, however old it is.
    private(set) var state = State()
    /// States of the last seconds, from which the rates are calculated.
    private var history: [State] = []
    private var reading: Task<State, Never>?
    private var services: (names: [String], at: ContinuousClock.Instant) = ([], .now - .seconds(60))
    /// All queues, if the management API is available. Asking for a missing queue would close the channel.
    private var queues: Set<String> = []
    private var isCluster: Bool = false
    private var records: [String: ServiceRecord] = [:]
    private var differences: (all: [SettingDifference], at: ContinuousClock.Instant) = ([], .now - .seconds(60))
    private var unhandledTypes: (all: [Finding], at: ContinuousClock.Instant) = ([], .now - .seconds(60))
    private var failures: [String: (groups: [FailureGroup], count: Int, at: ContinuousClock.Instant)] = [:]
    private var readingFailures: [String: Task<[FailureGroup], any Error>] = [:]

    init(
        locate: @escaping @Sendable () async throws -> SystemLocation,
        recorder: LoadRecorder,
        missingEvents: MissingEventsMonitor
    ) {
        self.locate = locate
        self.recorder = recorder
        self.missingEvents = missingEvents
    }

    /// Keeps a connection to the broker open once the system has started.
    func run() async throws {
        while !Task.isCancelled {
            if let settings = try? await locate().broker {
                let broker = BrokerAdmin(settings: settings, logger: BrokerSession.silent)
                self.broker = broker
                await withTaskGroup(of: Void.self) { group in
                    group.addTask { try? await broker.run() }
                    group.addTask { await self.waitForChange(of: settings) }
                    await group.next()
                    group.cancelAll()
                }
                self.broker = nil
            }
            try await Task.sleep(for: .seconds(1))
        }
    }

    /// Returns when the system has another broker or login, for example because `orderctl up` was started again.
    private func waitForChange(of settings: BrokerSettings) async {
        while (try? await Task.sleep(for: .seconds(5))) != nil {
            if let current = try? await locate().broker, current != settings { return }
        }
    }

    /// The state, at most one second old.
    func current() async -> State {
        if state.location != nil, state.at.duration(to: .now) < .milliseconds(900) { return state }
        if let reading { return await reading.value }
        // Unstructured because all pages that are open wait for the same result.
        let task = Task { await self.read() }
        reading = task
        state = await task.value
        reading = nil
        return state
    }

    private func read() async -> State {
        var new = State()
        new.load = await recorder.history
        new.missingEvents = await missingEvents.report
        let location: SystemLocation
        do {
            location = try await locate()
        } catch {
            new.problem = "\(error)"
            return new
        }
        new.location = location
        let broker = await connectedBroker()
        if broker == nil {
            new.brokerProblem = if case .waiting(let error) = self.broker?.status { "\(error)" } else { "no response" }
        }
        let client = ServiceClient(location, http: http)
        async let orders = metrics(of: OrderEvents.orderService, client)
        async let refusal = ServiceClient(location, http: probes).causeOfRefusedOrders(timeout: .seconds(2))
        let api: ManagementAPI = ManagementAPI(location, isOptional: true)
        let reader: QueueReader? = if let broker { await QueueReader(broker, api, withStatistics: true) } else { nil }
        (new.offlineNodes, new.isManagementSilent) = (reader?.offlineNodes ?? [], api.isSilent && isCluster)
        if reader?.isCluster == true { isCluster = true }
        // While a node is frozen, the list would delay the page by a minute.
        let names: [String] = new.isManagementSilent ? services.names : await serviceNames(location)
        new.services = await withTaskGroup(of: Service.self) { group in
            for name in names {
                group.addTask { await self.service(name, client, reader) }
            }
            var services: [Service] = []
            for await service in group { services.append(service) }
            return services.sorted { $0.name < $1.name }
        }
        if new.services.contains(where: { $0.workers > 1 }) { new.settingDifferences = await settingDifferences(api) }
        for samples in await orders { new.orders.add(samples) }
        if await orders.isEmpty { new.orderServiceProblem = "no response at \(location.orderService)" }
        new.causeOfRefusedOrders = await refusal
        new.unhandledTypes = unhandledTypes.all.filter { $0.state != .ok }
        new.frozenWorkers = workerTimeouts.record(new.services.flatMap(\.timedOut), at: .now)
        addRates(to: &new)
        return new
    }

    /// The known services, and the order service if it has queues.
    private func serviceNames(_ location: SystemLocation) async -> [String] {
        if services.at.duration(to: .now) > .seconds(5) {
            let client = ServiceClient(location, http: http)
            let known: KnownServices = await KnownServices(client, timeout: .seconds(2))
            (queues, records) = (known.queues, known.records)
            services = (known.names + [OrderEvents.orderService].filter { queues.contains("\($0).dead") }, .now)
            // This can search the events of a whole day.
            if unhandledTypes.at.duration(to: .now) > .seconds(15) {
                unhandledTypes = (await UnhandledTypes(client, timeout: .seconds(2)).findings(known), .now)
            }
        }
        return services.names
    }

    private func settingDifferences(_ api: ManagementAPI) async -> [SettingDifference] {
        if differences.at.duration(to: .now) > .seconds(5) { differences = (await SettingDifference.read(api), .now) }
        return differences.all
    }

    private func addRates(to new: inout State) {
        history.removeAll { $0.at.duration(to: new.at) > .seconds(5) }
        if let earlier = history.first {
            let seconds = earlier.at.duration(to: new.at) / .seconds(1)
            func rate(_ now: Double, _ before: Double) -> Double { max(0, now - before) / seconds }
            let accepted = "orders_accepted_total"
            new.orderRate = rate(new.orders.sum(accepted), earlier.orders.sum(accepted))
            new.responseTime = new.orders.quantile(0.99, of: "http_request_seconds", since: earlier.orders)
            for index in new.services.indices {
                guard let before = earlier.services.first(where: { $0.name == new.services[index].name }) else {
                    continue
                }
                new.services[index].rate = rate(new.services[index].handled, before.handled)
            }
        }
        // The broker counts the acks of all workers, but its rate is several seconds older than their own metrics.
        for (index, service) in new.services.enumerated() where service.workers > service.measuredWorkers {
            if let sample = new.load.latest(of: service.name) { new.services[index].rate = sample.rate }
        }
        history.append(new)
    }

    /// The connection to the broker, for which this waits at most 3 s; nil if it has failed.
    private func connectedBroker() async -> BrokerAdmin? {
        for _ in 0..<60 {
            switch broker?.status {
            case .open, .blocked: return broker
            case .waiting: return nil
            default: try? await Task.sleep(for: .milliseconds(50))
            }
        }
        return nil
    }

    private func service(_ name: String, _ client: ServiceClient, _ reader: QueueReader?) async -> Service {
        var service = Service(name: name, types: records[name]?.types)
        async let running: RunningJobs =
            name == OrderEvents.orderService
            ? RunningJobs() : client.runningJobs(of: name, withPrefetched: true, within: .seconds(2))
        async let timedOut: [String] =
            name == OrderEvents.orderService
            ? [] : ServiceClient(client.location, http: probes).workersThatTimeOut(of: name, after: .seconds(2))
        service.hasTimers = records[name]?.hasTimers ?? !client.addresses(of: name).isEmpty
        service.isQueueMissing = reader != nil && !queues.isEmpty && !queues.contains(name)
        do {
            if let reader, !service.isQueueMissing, let counts = try await reader.counts(of: name, within: .seconds(4))
            {
                (service.waiting, service.workers) = (counts.ready, counts.workers)
                (service.unacknowledged, service.isCounted) = (counts.unacknowledged, true)
                var lengths: [String: Int] = [:]
                for queue in queues where queue.hasPrefix("\(name).retry.") {
                    lengths[queue] = try await reader.counts(of: queue, within: .seconds(4))?.ready
                }
                service.retrying = lengths.values.reduce(0, +)
                service.hasLongRetries = await LongRetries.exist(at: name, lengths: lengths, client)
                service.dead = try await deadLetterCount(of: name, reader)
            }
            service.isCounted = reader != nil
        } catch {
            service.outage = "\(name): \(error)"
        }
        for samples in await metrics(of: name, client) {
            service.metrics.add(samples)
            service.measuredWorkers += 1
        }
        service.running = await running
        service.timedOut = await timedOut
        if let age = service.metrics.max("worker_oldest_event_seconds"), age > 0 { service.oldest = .seconds(age) }
        return service
    }

    /// The metrics of each instance that responds.
    private func metrics(of service: String, _ client: ServiceClient) async -> [MetricSamples] {
        var instances: [MetricSamples] = []
        for address in client.addresses(of: service) {
            if let samples = await client.metrics(at: address, timeout: .seconds(2)) { instances.append(samples) }
        }
        return instances
    }

    // MARK: - Dead letters

    private func deadLetterCount(of service: String, _ reader: QueueReader) async throws -> Int {
        // While the messages are being read, the queue is empty.
        if readingFailures[service] != nil, let known = failures[service] { return known.count }
        return try await reader.counts(of: "\(service).dead", within: .seconds(4))?.ready ?? 0
    }

    /// The dead letters of a service by cause. They are read again if their number has changed, or after 30 s.
    /// While another client uses the queue, this returns the previous result, so that a page can show a running replay.
    func failures(of service: String) async throws -> [FailureGroup] {
        if let reading = readingFailures[service] { return try await reading.value }
        guard let location = await current().location, let broker = await connectedBroker() else {
            throw CommandError.unavailable("No connection to the broker.")
        }
        // The count only shows whether the messages must be read again.
        let count: Int? = try? await deadLetterCount(of: service, QueueReader(broker))
        if let known = failures[service], known.count == count, known.at.duration(to: .now) < .seconds(30) {
            return known.groups
        }
        if let reading = readingFailures[service] { return try await reading.value }
        // Unstructured because all pages that are open wait for the same result.
        let task = Task { try await self.readFailures(of: service, at: location) }
        readingFailures[service] = task
        defer { readingFailures[service] = nil }
        return try await task.value
    }

    private func readFailures(of service: String, at location: SystemLocation) async throws -> [FailureGroup] {
        let known = failures[service]?.groups
        let timeout = Duration.seconds(known == nil ? 30 : 1)
        do {
            let (count, letters) = try await DeadLetterQueue.withLock(of: service, at: location, timeout: timeout) {
                @Sendable queue, _ in
                (try await queue.count() ?? 0, try await queue.read(with: location.broker))
            }
            let groups = FailureGroup.groups(letters)
            failures[service] = (groups, count, .now)
            return groups
        } catch let error as DeadLettersInUse {
            guard let known else { throw error }
            return known
        }
    }

    /// Makes the next call of ``failures(of:)`` read the queue.
    func forgetFailures(of service: String) {
        failures[service] = nil
    }
}

extension SystemMonitor.Service {
    /// The number of events that its workers have handled since they started.
    fileprivate var handled: Double {
        metrics.sum("worker_events_total", where: "outcome=\"done\"")
            + metrics.sum("worker_events_total", where: "outcome=\"rejected\"")
    }
}
