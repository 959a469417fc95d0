import OrderEvents
import ServiceKit

extension Finding {
    /// Reports the recent database errors in the metrics of one instance.
    ///
    /// `/health/ready` does not show them if the database responds and only some statements fail.
    static func databaseErrors(in metrics: MetricSamples, of instance: String, log: String, check: String) -> [Finding]
    {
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
                    "orderctl doctor  # after you have fixed the cause, which is in \(log)"
                )
            }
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
