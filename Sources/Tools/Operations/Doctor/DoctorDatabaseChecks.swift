import OrderEvents
import ServiceKit

extension Finding {
    /// Reports the recent database errors in the metrics of one instance.
    ///
    /// `/health/ready` does not show them if the database responds and only some statements fail.
    static func databaseErrors(in metrics: MetricSamples, of instance: String, check: String) -> [Finding] {
        metrics.values(of: "database_last_error_age_seconds", by: "kind").sorted { $0.key < $1.key }
            .compactMap { kind, age in
                // In a worker, a violated constraint causes a dead letter, which another check reports.
                guard kind != "constraint" || check == "order service" else { return nil }
                // These errors last until an operator acts, but may occur only with each retry. The others often end
                // by themselves.
                let window: Double = ["misuse", "unsupported", "corrupt", "constraint"].contains(kind) ? 60 : 5
                guard (0...window).contains(age) else { return nil }
                let meaning = databaseErrorMeanings[kind] ?? "a read or write failed"
                return .problem(
                    check,
                    "\(instance) had a database error (\(kind)) \(Int(age)) s ago: \(meaning)",
                    "orderctl doctor  # after you have fixed the cause, which is in the log of \(instance)"
                )
            }
    }

    /// Reports the running services that share a SQLite file, and a type or timers.
    ///
    /// - Parameter types: The types that each service has announced.
    static func sharedFiles(of consumers: [BrokerFacts.Consumer], types: [String: [String]]) -> [Finding] {
        let standard: [(String, [String])] = StandardService.allCases.map { ($0.name, $0.eventTypes) }
        let types: [String: [String]] = types.merging(standard) { announced, _ in announced }
        let workers: [BrokerFacts.Consumer] = consumers.filter {
            $0.databaseID != nil && $0.database?.hasPrefix("sqlite:") == true && !$0.queue.contains(".")
        }
        var findings: [Finding] = []
        for workers in Dictionary(grouping: workers, by: \.databaseID).values {
            let services: [String] = Set(workers.map(\.queue)).sorted()
            let check = "database \(workers[0].database ?? "")"
            let remedy = "orderctl audit  # first stop them, and \(SharedFile.remedy)"
            for (index, first) in services.enumerated() {
                for second in services[(index + 1)...] {
                    if let conflict = SharedFile.conflict(between: first, and: second, types: types) {
                        findings.problem(check, conflict, remedy)
                    } else if types[first] == nil || types[second] == nil {
                        let detail =
                            "\(first) and \(second) share it; whether they also share a type or timers is unknown"
                        findings.append(.warning(check, detail, remedy))
                    }
                }
            }
        }
        return findings.sorted { $0.detail < $1.detail }
    }

    /// By the name of the `DatabaseError.Kind`.
    private static let databaseErrorMeanings: [String: String] = [
        "busy": "another process holds a lock, or too many writes are waiting",
        "conflict": "a deadlock or a serialization failure",
        "full": "the disk is full",
        "readOnly": "the database cannot be written",
        "constraint": "a row violates a constraint of its table",
        "corrupt": "the database is damaged",
        "unavailable": "the database cannot be opened or reached",
        "outcomeUnknown": "a commit was interrupted and may have taken effect",
        "unsupported": "the database or its settings cannot be used",
        "misuse": "a statement does not match the tables or the privileges",
    ]
}
