import ServiceKit

/// Whether a service keeps up with its events, and what holds it back. `doctor`, `jobs groups` and the dashboard share it.
package struct ServiceLoad: Sendable {
    private static let maxWait: Duration = .seconds(60)
    /// The only rate limit that applies to each worker separately.
    private static let limitPerWorker: String = "notification.rate"

    private let service: String
    private let ready: Int?
    private let running: RunningJobs
    private let metrics: MetricSamples

    /// - Parameters:
    ///   - ready: The messages in the service's queue that no worker holds; nil if that is unknown.
    ///   - running: With the prefetched events.
    ///   - metrics: Those of all workers.
    package init(of service: String, ready: Int?, running: RunningJobs, metrics: MetricSamples) {
        self.service = service
        self.ready = ready
        self.running = running
        self.metrics = metrics
    }

    // MARK: - Backlog

    /// How long the handler with the longest job has run.
    package var longestRun: Duration {
        .milliseconds(running.jobs.filter { $0.waitsFor == nil }.compactMap(\.runningMs).max() ?? 0)
    }

    /// Whether a job has run for over a minute, and for longer than its service expects.
    package var hasLongJob: Bool {
        longestRun > max(.seconds(60), .milliseconds(running.workers.compactMap(\.jobTimeoutMs).max() ?? 0))
    }

    /// Nil if the service keeps up.
    package var backlog: String? {
        (lateEvents ?? lateTimers).map { $0 + (obstacle.map { ", because \($0)" } ?? "") }
    }

    /// - Parameter addWorker: The command that starts another worker.
    func backlogWarning(addWorker: String) -> Finding? {
        guard let backlog else { return nil }
        let remedy: String =
            if obstacle == nil {
                addWorker
            } else if isQueueStalled {
                "orderctl jobs list \(service)  # repair the server; further workers do not help"
            } else if running.waitForRoom(of: service) != nil {
                "orderctl dead-letters list \(service)  # replay or discard some"
            } else if running.timeoutsInARow != nil {
                "orderctl jobs groups \(service)  # repair the handler, or raise endpoint.timeout; further workers do not help"
            } else if rateLimit == Self.limitPerWorker {
                "orderctl jobs list \(service)  # raise the limit, or add a worker, because each has its own"
            } else {
                "orderctl jobs list \(service)  # raise the limit if you can; further workers do not help"
            }
        return .warning(service, backlog, remedy)
    }

    private var lateEvents: String? {
        guard let ready, ready > 0, let wait = excessiveWait(age) else { return nil }
        return "a backlog of \(counted(ready, "event")); the oldest event has been waiting for at least \(wait)"
    }

    /// Due timers, such as bookings, stay in the database until their server has room, so the queue does not show them.
    private var lateTimers: String? {
        // Timers are also late if no worker can reach the broker, which other checks report.
        guard ready != nil, !running.jobs.isEmpty else { return nil }
        return excessiveWait(metrics.max("worker_timers_overdue_seconds").map { .seconds($0) })
            .map { "a backlog of due timers; the oldest has been waiting for at least \($0)" }
    }

    /// The age of an event includes the time for which it has run.
    private func excessiveWait(_ age: Duration?) -> String? {
        guard let wait = age.map({ $0 - longestRun }), wait > Self.maxWait else { return nil }
        return wait.shortText
    }

    /// The youngest job came from the head of the queue, whereas the oldest can be a retry.
    /// The metric has only the oldest, and applies if no worker lists its jobs.
    private var age: Duration? {
        running.workers.compactMap(\.youngestAgeMs).min().map { .milliseconds($0) }
            ?? metrics.max("worker_oldest_event_seconds").map { .seconds($0) }
    }

    /// Nil if only the number of workers limits the service.
    private var obstacle: String? {
        if isQueueStalled { return unavailableServers.map { "\($0) is unavailable" }.joined(separator: " and ") }
        if running.waitForRoom(of: service) != nil { return "\(service).dead is full" }
        if let count = running.timeoutsInARow { return "the last \(count) attempts timed out" }
        return rateLimit.map { "it is at a rate limit (\($0))" }
    }

    /// The name of the limit, if at least half of the jobs wait for one.
    private var rateLimit: String? {
        let jobs: [Job] = running.jobs.filter { $0.waitsFor == CircuitBreaker.Wait.Cause.rateLimit.rawValue }
        return jobs.count * 2 >= running.jobs.count ? jobs.first.map { $0.rateLimit ?? "name unknown" } : nil
    }

    // MARK: - Outages

    /// According to the circuit breakers, which stay open until a call succeeds.
    package var unavailableServers: [String] { Set(metrics.labels("transport", of: "circuit_breaker_open")).sorted() }

    /// For example `60 events wait for smtp`. It leaves out those in retry queues, and is nil if there are no others.
    package var waitForServer: String? {
        guard stalledJobs > 0 else { return nil }
        let count: Int = isQueueStalled ? running.held.count + (ready ?? 0) : stalledJobs
        let mayBeMore: Bool = ready == nil || metrics.sum("worker_timers_overdue_seconds") > 0
        return "\(mayBeMore ? "at least " : "")\(counted(count, "event")) \(count == 1 ? "waits" : "wait") for "
            + unavailableServers.joined(separator: " or ")
    }

    private var stalledJobs: Int {
        guard !unavailableServers.isEmpty else { return 0 }
        if unavailableServers.contains("database") { return running.jobs.count }
        return running.workers.map(\.stalledJobs).reduce(0, +)
    }

    /// A service can have other jobs that still pass, such as text messages while the mail server is down.
    private var isQueueStalled: Bool { stalledJobs * 2 > running.jobs.count }
}

extension ServiceLoad {
    /// One line for each service whose events wait for a server, such as `notification: 60 events wait for smtp`.
    package static func waitsForServers(of services: [String], _ client: ServiceClient) async -> [String] {
        var lines: [String] = []
        for service in services {
            var metrics = MetricSamples()
            for address in client.addresses(of: service) {
                if let samples = await client.metrics(at: address, timeout: .seconds(2)) { metrics.add(samples) }
            }
            guard metrics.sum("circuit_breaker_open") > 0 else { continue }
            let ready: Int?? = await withTimeout(.seconds(5)) {
                try? await QueueReader.with(client.location) { try await $0.counts(of: service)?.ready }
            }
            let running: RunningJobs = await client.runningJobs(of: service, withPrefetched: true, within: .seconds(2))
            let load = ServiceLoad(of: service, ready: ready ?? nil, running: running, metrics: metrics)
            if let wait = load.waitForServer { lines.append("\(service): \(wait)") }
        }
        return lines
    }
}
