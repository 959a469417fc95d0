import Curl
import FoundationEssentials
import OrderEvents
package import ServiceKit

/// Pauses or resumes a service, for `orderctl` and the dashboard.
///
///     store the change ▶ wait until each worker has read it ▶ ask the broker for other consumers
package struct PauseChange: Sendable {
    package struct Report: Encodable, Sendable {
        package let service: String
        package let pause: ServicePause?
        /// The jobs that still run in the workers that have responded.
        package let running: Int
        /// Why some workers may not follow the change. It is stored anyway.
        package var problems: [String] = []
        package var notes: [String] = []

        package var summary: String {
            guard let pause else { return "\(service) is resumed." }
            return "\(service) is \(pause.text). \(counted(running, "job")) still \(running == 1 ? "runs" : "run")."
        }
    }

    /// A worker reads the pause every second, and a read can take 5 s.
    private static let timeout: Duration = .seconds(8)
    /// Short jobs end within this time, and a worker without a known address has read the pause.
    private static let settlingTime: Duration = .seconds(3)

    private let service: String
    private let client: ServiceClient

    package init(of service: String, _ client: ServiceClient) {
        self.service = service
        self.client = client
    }

    /// Repeating it is safe.
    package func perform(_ change: ServicePause.Change) async throws -> Report {
        guard service != OrderEvents.orderService else {
            throw CommandError.negativeResult(
                "\(service) cannot be paused, because the statuses of all orders and the results of all jobs depend on it."
            )
        }
        _ = try await KnownServices(client, timeout: .seconds(2)).selecting(service)
        // Afterward, the broker no longer lists the workers that have paused.
        let api = ManagementAPI(client.location, isOptional: true)
        let consumers = ((try? await BrokerFacts.readConnections(api).consumers) ?? []).filter { $0.queue == service }
        let pause: ServicePause? = try await store(change)
        let start: ContinuousClock.Instant = .now
        while true {
            let running: RunningJobs = await runningJobs()
            let elapsed: Duration = start.duration(to: .now)
            let followers = running.workers.filter { $0.canPause == true }
            if followers.allSatisfy({ $0.follows(pause) }) || elapsed > Self.timeout {
                let lagging: Int? = await laggingConsumers(of: pause)
                if lagging == 0 && (pause == nil || running.jobs.isEmpty) || elapsed > Self.settlingTime {
                    return report(pause, running, lagging: lagging, consumers: consumers.map(\.name))
                }
            }
            try await Task.sleep(for: .milliseconds(200))
        }
    }

    private func runningJobs() async -> RunningJobs {
        await client.runningJobs(of: service, withPrefetched: true, within: .seconds(2))
    }

    /// Asks a worker, because it knows its database. Without one, it opens the database itself.
    private func store(_ change: ServicePause.Change) async throws -> ServicePause? {
        struct Body: Decodable { let pause: ServicePause? }
        let request = Array(try JSONEncoder().encode(change))
        var failure: String = ""
        if let worker = await runningJobs().workers.first(where: { $0.canPause == true })?.address {
            do {
                let timeout: Duration = ServicePause.timeout + .seconds(5)
                let response = try await client.send(ServicePause.path, to: worker, body: request, timeout: timeout)
                return try ServiceClient.decode(Body.self, response, to: ServicePause.path, from: service).pause
            } catch {
                failure = "The request to a worker failed first: \(error)"
            }
        }
        do {
            return try await StoredPause(service: service, location: client.location).apply(change)
        } catch let error as CommandError where !failure.isEmpty {
            throw error.adding(failure)
        }
    }

    /// The number of consumers that are still subscribed, or after `resume`, still paused. Nil if it cannot be read.
    private func laggingConsumers(of pause: ServicePause?) async -> Int? {
        await withTimeout(.seconds(5)) {
            try? await QueueReader.with(client.location) { reader in
                let counts: QueueReader.Counts? = try await reader.counts(of: service)
                return pause != nil ? counts?.subscribed ?? 0 : reader.error == nil ? counts?.paused ?? 0 : nil
            }
        } ?? nil
    }

    /// - Parameter consumers: The names of the queue's consumers before the change.
    private func report(_ pause: ServicePause?, _ running: RunningJobs, lagging: Int?, consumers: [String]) -> Report {
        var report = Report(service: service, pause: pause, running: running.jobs.count)
        for worker in running.workers.sorted(by: { $0.worker < $1.worker }) where !worker.follows(pause) {
            report.problems.append(
                worker.canPause == true
                    ? "\(worker.worker) has not read the change; check that it can read the service's database."
                    : "\(worker.worker) cannot pause, because it was built with an earlier release; stop it."
            )
        }
        let others: [String] = consumers.filter { name in !running.workers.contains { name.hasPrefix("\($0.worker) ") }
        }
        let unasked: String = (others.isEmpty ? running.unanswered : others).sorted().joined(separator: ", ")
        if !unasked.isEmpty { report.notes.append("Could not ask \(unasked).") }
        guard let lagging else {
            let source: String = pause == nil ? "The broker's management API" : "The broker"
            report.notes.append("\(source) does not respond, so it is unknown whether \(service) has other workers.")
            return report
        }
        guard pause != nil else {
            if lagging > report.problems.count {
                report.problems.append(
                    "The broker still shows \(counted(lagging, "paused worker")). Such a worker is frozen, or uses another "
                        + "database than this command. Repeat the command, or stop it."
                )
            }
            return report
        }
        let explained: Int = running.workers.count { !$0.jobs.isEmpty || !$0.follows(pause) }
        // After a change of its prefetch, a worker with several jobs can count as several consumers.
        if lagging > max(explained, running.workers.filter { $0.jobTimeoutMs != nil }.flatMap(\.jobs).count) {
            report.problems.append(
                "The queue still has \(counted(lagging - explained, "consumer")) that could not be asked. Such a consumer is "
                    + "finishing a job, is frozen, or cannot pause, like your own AMQP consumer. Repeat the command, or stop it."
            )
        }
        return report
    }
}

extension RunningJobs.Worker {
    /// Whether it has read the pause, and holds no job that has not begun.
    fileprivate func follows(_ wanted: ServicePause?) -> Bool {
        guard wanted != nil else { return pause == nil }
        let waits: [String?] = [
            CircuitBreaker.Wait.Cause.server.rawValue, CircuitBreaker.Wait.Cause.rateLimit.rawValue,
        ]
        return pause == wanted && prefetched?.isEmpty != false && !jobs.contains { waits.contains($0.waitsFor) }
    }
}

extension ServicePause.Change {
    /// A pause as an operator has typed it. The error begins with `for` or `reason`.
    package init(duration text: String?, reason: String?) throws(InvalidValue) {
        let duration: Duration? = text.flatMap(DueTime.delay)
        guard text == nil || duration.map(ServicePause.durations.contains) == true else {
            throw InvalidValue("for must be a duration from 1s to 365d, such as 20m or 1h30m")
        }
        guard reason == reason?.singleLine(limit: ServicePause.maxReasonSize) else {
            throw InvalidValue("reason must be one line of at most \(ServicePause.maxReasonSize) bytes")
        }
        self = .pause(milliseconds: duration?.milliseconds, reason: reason)
    }
}
