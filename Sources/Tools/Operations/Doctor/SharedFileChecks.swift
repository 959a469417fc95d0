import OrderEvents
import ServiceKit

/// Reports the running services that share a SQLite file, and a type or timers.
struct SharedFileChecks {
    private static let remedy: String = "orderctl audit  # first stop them, and \(SharedFile.remedy)"

    let client: ServiceClient
    let records: [String: ServiceRecord]

    func findings(for consumers: [BrokerFacts.Consumer]) async -> [Finding] {
        let workers: [BrokerFacts.Consumer] = consumers.filter {
            $0.databaseID != nil && $0.database?.hasPrefix("sqlite:") == true && !$0.queue.contains(".")
        }
        var findings: [Finding] = []
        for workers in Dictionary(grouping: workers, by: \.databaseID).values {
            let services: [String] = Set(workers.map(\.queue)).sorted()
            guard services.count > 1 else { continue }
            findings += await self.findings(for: services, check: "database \(workers[0].database ?? "")")
        }
        return findings.sorted { $0.detail < $1.detail }
    }

    private func findings(for services: [String], check: String) async -> [Finding] {
        let standard: [(String, [String])] = StandardService.allCases.map { ($0.name, $0.eventTypes) }
        let types: [String: [String]] = records.mapValues(\.types).merging(standard) { announced, _ in announced }
        let timers: Double? = await timerCount(in: services)
        var filters: [String: Bool] = [:]
        for service in services {
            filters[service] = (try? await client.eventTypes(of: service))?.hasFilter
        }
        var findings: [Finding] = []
        for (index, first) in services.enumerated() {
            for second in services[(index + 1)...] {
                let pair: [String] = [first, second]
                let hasFilter: Bool = pair.contains { filters[$0] == true }
                let hasTimers: Bool = timers ?? 0 > 0
                if let conflict = SharedFile.conflict(
                    between: first,
                    and: second,
                    types: types,
                    hasFilter: hasFilter,
                    hasTimers: hasTimers
                ) {
                    let isCertain: Bool = hasTimers || pair.allSatisfy { filters[$0] != nil }
                    findings.problem(
                        check,
                        isCertain ? conflict : "\(conflict), unless their filters select different events",
                        Self.remedy
                    )
                } else if let events = SharedFile.commonEvents(of: first, and: second, types: types) {
                    let detail: String =
                        "\(first) and \(second) both handle \(events) and share their receipts; if their filters select "
                        + "the same event, only one of them handles it"
                    findings.append(.warning(check, detail, Self.remedy))
                } else if pair.contains(where: { types[$0] == nil || timers == nil && records[$0]?.hasTimers == true })
                {
                    let detail = "\(first) and \(second) share it; whether they also share a type or timers is unknown"
                    findings.append(.warning(check, detail, Self.remedy))
                }
            }
        }
        return findings
    }

    /// Each worker counts all timers of the file. Nil if none responds.
    private func timerCount(in services: [String]) async -> Double? {
        for address in services.flatMap({ client.addresses(of: $0) }) {
            if let count = await client.metrics(at: address, timeout: .seconds(5))?.max("worker_timers") {
                return count
            }
        }
        return nil
    }
}
