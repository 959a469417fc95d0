import RabbitMQ
import ServiceKit

/// What the workers are doing about replayed messages that have no result yet.
enum ReplayActivity: Equatable {
    case running
    /// The workers run other jobs, and further ones wait.
    case behindOthers
    /// With what the job waits for.
    case blocked(String)
    /// No worker lists the jobs, or any that could be ahead of them.
    case unknown

    static func read(ids: [String], at service: String, _ client: ServiceClient) async -> ReplayActivity {
        let running = await client.runningJobs(of: service, withPrefetched: true, within: .seconds(2))
        let own = running.jobs.filter { ids.contains($0.id) }
        if own.contains(where: makesProgress) { return .running }
        let isBusy = running.jobs.contains(where: makesProgress)
        if let job = own.first {
            // A job also waits for its server while other jobs use all connections.
            let hasOutage = running.workers.contains { $0.stalledJobs > 0 }
            let needsConnection = job.waitsFor == CircuitBreaker.Wait.Cause.server.rawValue && isBusy && !hasOutage
            return needsConnection ? .behindOthers : .blocked(job.activity)
        }
        guard isBusy else { return .unknown }
        if running.held.contains(where: { ids.contains($0) }) { return .behindOthers }
        let ready = try? await QueueReader.with(client.location) { try await $0.counts(of: service)?.ready }
        return ready ?? 0 > 0 ? .behindOthers : .unknown
    }

    private static func makesProgress(_ job: Job) -> Bool {
        job.waitsFor == nil || job.waitsFor == CircuitBreaker.Wait.Cause.rateLimit.rawValue
    }

    var text: String {
        switch self {
        case .running: "a replayed job is still running"
        case .behindOthers: "its workers are running other jobs"
        case .blocked(let wait): "a replayed job \(wait)"
        case .unknown: "check that a worker is running"
        }
    }
}
