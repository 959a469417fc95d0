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
        /// Whether one of its queues could not be counted.
        var hasOutage = false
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
        var dead = 0
        var metrics = MetricSamples()
        /// The number of workers that `metrics` covers. The address of a worker that was started by hand is unknown.
        var measuredWorkers: Int = 0
        /// Events handled per second, by all workers; nil if that is unknown.
        var rate: Double?
        var pause: ServicePause?
        var isPauseKnown = false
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
        var findings: [Finding] = []
        var isBrokerDown = false
        /// Whether the management API of a cluster has responded before, and now times out.
        var isManagementSilent: Bool = false
        var isOrderServiceDown = false
        var orders = MetricSamples()
        /// Nil in the first state that is read.
        var orderRate: Double?
        /// In seconds.
        var responseTime: Double?
        var services: [Service] = []
        var load: LoadHistory = LoadHistory()

        var outbox: Int { Int(orders.sum("outbox_pending")) }
    }

    let locate: @Sendable () async throws -> SystemLocation
    private let recorder: LoadRecorder
    let missingEvents: MissingEventsMonitor
    let http = HTTPClient(connections: 8)
    /// For health checks. With `http`, they could time out while they wait behind the requests to a frozen worker.
    private let probes: HTTPClient = HTTPClient(connections: 16)
    private var broker: BrokerAdmin?
    /// The last state that was read, however old it is.
    private(set) var state = State()
    /// States of the last seconds, from which the rates are calculated.
    private var history: [State] = []
    private var reading: Task<State, Never>?
    private var known: (services: KnownServices?, at: ContinuousClock.Instant) = (nil, .now - .seconds(60))
    private var isCluster: Bool = false
    private var differences: (all: [SettingDifference], at: ContinuousClock.Instant) = ([], .now - .seconds(60))
    private var unhandledTypes: (all: [Finding], at: ContinuousClock.Instant) = ([], .now - .seconds(60))
    private var stored: (facts: StoredDataFacts, at: ContinuousClock.Instant) = (StoredDataFacts(), .now - .seconds(60))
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

    /// Makes the next call of ``current()`` read the state.
    func forgetState() {
        state.at -= .seconds(1)
    }

    /// The pauses for `/metrics`, which Prometheus cannot get from a service whose workers it does not reach.
    func pauseGauges() async -> [String: Double] {
        guard let location = try? await locate(), let samples = await recorder.history.readings.last?.samples else {
            return [:]
        }
        return await ServicePause.gaugeValues(
            workers: samples.mapValues(\.workers),
            ServiceClient(location, http: probes)
        )
    }

    private func read() async -> State {
        var new = State()
        new.load = await recorder.history
        let location: SystemLocation
        do {
            location = try await locate()
        } catch {
            new.problem = "\(error)"
            return new
        }
        new.location = location
        let api = ManagementAPI(location, isOptional: true)
        let broker = await connectedBroker()
        let reader: QueueReader? = if let broker { await QueueReader(broker, api, withStatistics: true) } else { nil }
        if reader?.isCluster == true { isCluster = true }
        new.isManagementSilent = api.isSilent && isCluster
        // While a node is frozen, the list would delay the page by a minute.
        if !new.isManagementSilent { await updateKnownServices(location) }
        let known = self.known.services
        let names =
            (known?.names ?? []) + [OrderEvents.orderService].filter { known?.queues.contains("\($0).dead") == true }
        let client = ServiceClient(location, http: probes)
        async let queues = self.queues(of: names, reader)
        var facts = await HealthFacts(known, client, timeout: .seconds(2))
        await facts.add(queues, client)
        facts.offlineNodes = reader?.offlineNodes ?? []
        if broker == nil {
            facts.brokerError = RabbitMQError(.deadlineExceeded, during: .connect, "no response")
            if case .waiting(let error) = self.broker?.status { facts.brokerError = error }
        } else if api.isSilent {
            facts.management = isCluster ? .failed(.unavailable("does not respond; a node may be frozen")) : .slow
        } else if let error = reader?.error {
            facts.management = .failed(error)
        }
        let expected = Set(location.services + StandardService.names + [OrderEvents.orderService])
        facts.expectedQueues = Set(expected.subtracting(facts.neverStarted).flatMap { [$0, "\($0).dead"] })
        facts.missingEvents = await missingEvents.report
        facts.unhandledTypes = unhandledTypes.all
        if facts.queues.values.contains(where: { $0.workers ?? 0 > 1 }) {
            facts.settingDifferences = await settingDifferences(api)
        }
        if let known, stored.at.duration(to: .now) > .seconds(15) {
            stored = (await StoredDataFacts(known, client, api, timeout: .seconds(2)), .now)
        }
        facts.stored = stored.facts

        new.findings = facts.findings.merged
        new.isBrokerDown = reader == nil
        new.isOrderServiceDown = !facts.orderService.responds
        new.orders = facts.orderService.metrics
        new.services = (facts.services + [facts.orderService]).filter { names.contains($0.name) }
            .sorted { $0.name < $1.name }.map { Service($0, facts, record: known?.records[$0.name]) }
        addRates(to: &new)
        return new
    }

    private func updateKnownServices(_ location: SystemLocation) async {
        guard known.at.duration(to: .now) > .seconds(5) else { return }
        let client = ServiceClient(location, http: http)
        let services = await KnownServices(client, timeout: .seconds(2))
        known = (services, .now)
        // This can search the events of a whole day.
        if unhandledTypes.at.duration(to: .now) > .seconds(15) {
            unhandledTypes = (await UnhandledTypes(client, timeout: .seconds(2)).findings(services), .now)
        }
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
        for (index, service) in new.services.enumerated() {
            guard let rate = new.load.latest(of: service.name)?.rate else { continue }
            // A rate of 0 may only be too old.
            if service.workers > service.measuredWorkers || service.rate == nil && rate > 0 {
                new.services[index].rate = rate
            }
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

    private func queues(of services: [String], _ reader: QueueReader?) async -> [String: HealthFacts.Queue] {
        guard let reader else { return [:] }
        return await withTaskGroup(of: [String: HealthFacts.Queue].self) { group in
            for service in services { group.addTask { await self.queues(of: service, reader) } }
            var queues: [String: HealthFacts.Queue] = [:]
            for await own in group { queues.merge(own) { $1 } }
            return queues
        }
    }

    private func queues(of service: String, _ reader: QueueReader) async -> [String: HealthFacts.Queue] {
        // Asking for a missing queue would close the channel. The list is empty without the management API.
        let listed = known.services?.queues ?? []
        guard listed.isEmpty || listed.contains(service) else { return [service: .missing] }
        var queues: [String: HealthFacts.Queue] = [:]
        for name in [service] + listed.filter({ $0.hasPrefix("\(service).retry.") }) {
            queues[name] = await reader.health(of: name, within: .seconds(4))
            // Each further queue could take as long.
            guard queues[name]?.isKnown == true, queues[service] != .missing else { return queues }
        }
        queues["\(service).dead"] = await deadLetters(of: service, reader)
        return queues
    }

    // MARK: - Dead letters

    private func deadLetters(of service: String, _ reader: QueueReader) async -> HealthFacts.Queue {
        // While the messages are being read, the queue is empty.
        if readingFailures[service] != nil, let known = failures[service] { return .counted(ready: known.count) }
        return await reader.health(of: "\(service).dead", within: .seconds(4))
    }

    /// The dead letters of a service by cause. They are read again if their number has changed, or after 30 s.
    /// While another client uses the queue, this returns the previous result, so that a page can show a running replay.
    func failures(of service: String) async throws -> [FailureGroup] {
        if let reading = readingFailures[service] { return try await reading.value }
        guard let location = await current().location, let broker = await connectedBroker() else {
            throw CommandError.unavailable("No connection to the broker.")
        }
        // The count only shows whether the messages must be read again.
        let count = await deadLetters(of: service, QueueReader(broker)).ready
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
                (try await queue.count() ?? 0, try await queue.take(limit: 20_000))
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
    fileprivate init(_ service: HealthFacts.Service, _ facts: HealthFacts, record: ServiceRecord?) {
        self.init(name: service.name, types: record?.types, running: service.running, metrics: service.metrics)
        hasTimers = record?.hasTimers ?? !service.instances.isEmpty
        pause = service.pause
        isPauseKnown = service.isPauseKnown
        isQueueMissing = facts.queues[name] == .missing
        hasOutage = facts.queues.contains {
            $0.key.split(separator: ".").first == service.name[...] && !$0.value.isKnown
        }
        isCounted = facts.queues[name]?.isKnown == true
        waiting = facts.queues[name]?.ready ?? 0
        workers = facts.queues[name]?.workers ?? 0
        if case .counted(_, _, let count) = facts.queues[name] { unacknowledged = count }
        retrying = facts.retrying(at: name)
        dead = facts.queues["\(name).dead"]?.ready ?? 0
        measuredWorkers = service.instances.count { $0.metrics != nil }
        if let age = metrics.max("worker_oldest_event_seconds"), age > 0 { oldest = .seconds(age) }
    }

    /// The number of events that its workers have handled since they started.
    fileprivate var handled: Double {
        metrics.sum("worker_events_total", where: "outcome=\"done\"")
            + metrics.sum("worker_events_total", where: "outcome=\"rejected\"")
    }
}
