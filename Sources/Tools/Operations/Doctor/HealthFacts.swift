import Curl
import OrderEvents
package import RabbitMQ
package import ServiceKit

/// What `doctor` and the dashboard have read about a system. `HealthRules.swift` turns it into findings.
///
/// The dashboard reads most of these facts every second, so each must be cheap.
package struct HealthFacts: Sendable {
    /// One process of a service.
    package struct Instance: Sendable {
        enum Readiness: Equatable {
            case noResponse
            case ready
            case notReady(causes: [String], hasDatabase: Bool = true)
        }

        var address: String
        var readiness = Readiness.ready
        /// Nil if they could not be read.
        package var metrics: MetricSamples?
        /// The comparison of its clock with the local one.
        var clock: [Finding] = []
    }

    package struct Service: Sendable {
        package var name: String
        /// One for each known address.
        package var instances: [Instance] = []
        package var running = RunningJobs()
        /// The base URLs at which a request has timed out. Unlike `instances`, it tells apart the replicas behind one name.
        var timedOut: [String] = []
        /// Also nil if it is unknown.
        package var pause: ServicePause?
        package var isPauseKnown = false
        var record: ServiceRecord?
        /// See ``LongRetries``.
        var hasLongRetries = false
        /// Describes why its jobs are retried. Only `doctor` can afford to read that.
        var commonError: String?

        package var responds: Bool { instances.contains { $0.readiness != .noResponse } }

        package var metrics: MetricSamples {
            instances.compactMap(\.metrics).reduce(into: MetricSamples()) { $0.add($1) }
        }
    }

    package enum Queue: Equatable, Sendable {
        case counted(ready: Int, workers: Int = 0, unacknowledged: Int? = nil)
        case missing
        /// The login has no permission for it.
        case forbidden
        case unavailable(reason: String)

        package var ready: Int? { if case .counted(let ready, _, _) = self { ready } else { nil } }
        package var workers: Int? { if case .counted(_, let workers, _) = self { workers } else { nil } }
        package var isKnown: Bool { ready != nil || self == .missing }
    }

    package enum Management: Sendable {
        case available
        /// It has not responded within the dashboard's short timeout, which a busy broker can exceed.
        case slow
        case failed(CommandError)
    }

    package let location: SystemLocation
    package var orderService = Service(name: OrderEvents.orderService)
    /// The services of the workers.
    package var services: [Service] = []
    /// Why the order service has not listed the services.
    var serviceListError: CommandError?
    /// See ``KnownServices/neverStarted``.
    package internal(set) var neverStarted: Set<String> = []
    /// Why there is no connection to the broker.
    package var brokerError: RabbitMQError?
    package var management = Management.available
    package var offlineNodes: [String] = []
    /// By name; empty without a connection to the broker.
    package var queues: [String: Queue] = [:]
    /// The queues that must exist.
    package var expectedQueues: Set<String> = []
    package var missingEvents = MissingEventsReport()
    package var unhandledTypes: [Finding] = []
    package var settingDifferences: [SettingDifference] = []
    package var stored = StoredDataFacts()

    /// The number of messages in the retry queues of a service.
    package func retrying(at service: String) -> Int {
        queues.filter { $0.key.hasPrefix("\(service).retry.") }.compactMap(\.value.ready).reduce(0, +)
    }
}

// MARK: - Reading

extension HealthFacts {
    /// Reads the order service and the workers. The caller adds the other facts.
    package init(_ known: KnownServices?, _ client: ServiceClient, timeout: Duration) async {
        self.init(location: client.location)
        serviceListError = known?.errors.records
        neverStarted = known?.neverStarted ?? []
        async let instances = client.instances(of: OrderEvents.orderService, timeout: timeout)
        services = await withTaskGroup(of: Service.self) { group in
            for name in known?.names ?? [] {
                group.addTask {
                    async let running = client.runningJobs(of: name, withPrefetched: true, within: timeout)
                    async let timedOut = client.workersThatTimeOut(of: name, after: timeout)
                    let instances = await client.instances(of: name, timeout: timeout)
                    var service = await Service(name: name, instances: instances, running: running, timedOut: timedOut)
                    service.record = known?.records[name]
                    return service
                }
            }
            return await group.reduce(into: []) { $0.append($1) }.sorted { $0.name < $1.name }
        }
        orderService.instances = await instances
    }

    /// Adds the queues, and reads the pauses and whether the retries are long.
    package mutating func add(_ queues: [String: Queue], _ client: ServiceClient) async {
        self.queues = queues
        let lengths = queues.compactMapValues(\.ready)
        services = await withTaskGroup(of: Service.self) { [location] group in
            for service in services {
                group.addTask {
                    var service = service
                    service.hasLongRetries = await LongRetries.exist(at: service.name, lengths: lengths, client)
                    do {
                        service.pause = try await ServicePause.find(
                            of: service.name,
                            running: service.running,
                            workers: queues[service.name]?.workers,
                            record: service.record,
                            at: location
                        )
                        service.isPauseKnown = true
                    } catch {
                        service.isPauseKnown = false
                    }
                    return service
                }
            }
            return await group.reduce(into: []) { $0.append($1) }.sorted { $0.name < $1.name }
        }
    }
}

extension ServiceClient {
    fileprivate func instances(of service: String, timeout: Duration) async -> [HealthFacts.Instance] {
        await withTaskGroup(of: HealthFacts.Instance.self) { group in
            for address in addresses(of: service) { group.addTask { await health(at: address, timeout: timeout) } }
            return await group.reduce(into: []) { $0.append($1) }.sorted { $0.address < $1.address }
        }
    }

    private func health(at address: String, timeout: Duration) async -> HealthFacts.Instance {
        guard let response = await http.readiness(at: address, headers: authorization, timeout: timeout) else {
            return HealthFacts.Instance(address: address, readiness: .noResponse)
        }
        var instance = HealthFacts.Instance(address: address)
        instance.clock = Finding.clock(of: "the order service", date: response.header("Date"), now: .now)
        if response.status != 200 {
            let hasDatabase = response.result(ofCheck: "database") ?? "ok" == "ok"
            instance.readiness = .notReady(causes: response.causes, hasDatabase: hasDatabase)
        }
        instance.metrics = await metrics(at: address, timeout: timeout)
        return instance
    }
}

extension QueueReader {
    package func health(of queue: String, within timeout: Duration) async -> HealthFacts.Queue {
        do {
            guard let counts = try await counts(of: queue, within: timeout) else { return .missing }
            return .counted(ready: counts.ready, workers: counts.workers, unacknowledged: counts.unacknowledged)
        } catch let error as RabbitMQError where error.kind == .refused(.accessRefused) {
            return .forbidden
        } catch {
            return .unavailable(reason: (error as? Unavailable)?.reason ?? "\(error)")
        }
    }
}
