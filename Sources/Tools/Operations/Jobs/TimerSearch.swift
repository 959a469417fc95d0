import ServiceKit

/// Asks each service that has timers for an id. The order service stores a timer's outcome only after it has run, and cannot
/// find the timer of an order by its id.
package struct TimerSearch: Sendable {
    /// For the whole search, because a mistyped id also leads to one.
    private static let timeout: Duration = .seconds(3)
    /// It leaves time to ask another worker of the same service.
    private static let workerTimeout: Duration = .seconds(2)

    /// What the services that know the id report, sorted by service.
    package private(set) var jobs: [JobDetails] = []
    private var silent: [String] = []

    /// A sentence about what was not checked; nil if all services have responded.
    package var note: String? {
        guard !silent.isEmpty else { return nil }
        return
            "It may also be a timer of a service whose workers did not respond: \(silent.sorted().joined(separator: ", "))."
    }

    package init(for id: String, _ client: ServiceClient) async {
        let deadline: ContinuousClock.Instant = .now + Self.timeout
        let known = await KnownServices(recordsOf: client, timeout: Self.workerTimeout)
        let services: [String] = known.names.filter { known.records[$0]?.hasTimers ?? known.addressed.contains($0) }
        let results: [(service: String, job: JobDetails?)] = await withTaskGroup(
            of: (service: String, job: JobDetails?).self
        ) { group in
            for service in services {
                group.addTask {
                    let job: JobDetails? = await withTimeout(deadline - .now) {
                        await JobDetails(of: id, at: service, within: Self.workerTimeout, client)
                    }
                    return (service, job)
                }
            }
            return await group.reduce(into: []) { $0.append($1) }
        }
        jobs = results.compactMap(\.job).filter(\.exists).sorted { $0.service < $1.service }
        silent = results.filter { $0.job?.lacksWorker ?? true }.map(\.service)
    }
}
