import RabbitMQ
import ServiceKit

extension HealthRegistry {
    /// Adds the order service's checks for `/health/ready`.
    func addOrderChecks(outbox: Outbox, database: Database, health: DatabaseHealth) {
        register("broker") {
            guard outbox.status.isOpen else { return .failing("\(outbox.status)") }
            if case .broker(let reason) = outbox.failure { return .failing(reason) }
            return .ok
        }
        register("database") {
            if let problem = health.problem { return .failing("\(problem)") }
            do {
                // A stalled disk does not return an error, but the check has a timeout.
                try await database.write(lock: .none) { _ in }
                return .ok
            } catch {
                return .failing("\(error)")
            }
        }
        register("outbox") {
            let reason: String? =
                switch outbox.failure {
                case .unroutable: "no queue is bound to the exchange"
                case .database(let reason): reason
                case .broker(let reason) where outbox.isFull: reason
                case .broker, nil: nil
                }
            let detail = reason.map { ": \($0)" } ?? ""
            if outbox.isFull { return .failing("full; pending events: \(outbox.backlog)\(detail)") }
            return reason == nil ? .ok : .failing("pending events: \(outbox.backlog)\(detail)")
        }
    }
}
