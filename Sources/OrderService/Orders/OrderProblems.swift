import Hummingbird
import Metrics
import OrderEvents
import ServiceKit
import Synchronization

/// Counts the orders and posted events that get an error response, for the alerts, and logs the refused ones.
final class OrderProblems: Sendable {
    private let failed: Counter
    private let refused: Counter
    /// By status.
    private let refusedEvents: [Int: Counter]
    private let orderLog: RefusalLog = RefusalLog("Order refused")
    private let eventLog: RefusalLog = RefusalLog("Event refused")
    private let recent: Mutex<RecentRefusals> = Mutex(RecentRefusals())

    init(database: Database, metrics: PrometheusRegistry) {
        failed = metrics.counter("orders_failed_total", help: "Orders that got a 5xx status.")
        refused = metrics.counter("orders_refused_total", help: "Orders that got the status 401, 403 or 422.")
        let help = "Posted events whose API key was refused."
        refusedEvents = [
            401: metrics.counter("events_refused_total", help: help, labels: ["status": "401"]),
            403: metrics.counter("events_refused_total", help: help, labels: ["status": "403"]),
        ]
        let status = metrics.gauge(
            "orders_refusal_status",
            help: "Status of the last refused order while all recent orders are refused; otherwise 0."
        )
        metrics.addCollector {
            // The health checks report a database that cannot be read.
            if let value = try? await self.statusOfLastingRefusal(database) { status.set(value) }
        }
    }

    func record(_ problem: HTTPProblem, of request: Request, context: ServiceRequestContext) {
        guard request.method == .post else { return }
        switch (context.endpointPath, problem.status.code) {
        case ("/orders", 500...): failed.increment()
        case ("/orders", 401), ("/orders", 403), ("/orders", 422):
            // Scanners post forms to any public address.
            guard request.bearerToken != nil || request.isLabeledAsJSON else { return }
            refused.increment()
            recent.withLock { $0.add(status: problem.status.code, at: .now) }
            orderLog.log(problem, to: context.logger, at: .now)
        case ("/events", let status):
            guard request.bearerToken != nil, let counter = refusedEvents[status] else { return }
            counter.increment()
            eventLog.log(problem, to: context.logger, at: .now)
        default: break
        }
    }

    /// Reads the last order from the database, because another instance may have accepted it.
    private func statusOfLastingRefusal(_ database: Database) async throws -> Int {
        let refusals = recent.withLock { $0 }
        guard refusals.start(at: .now) != nil else { return 0 }
        let lastOrder: Timestamp? = try await database.read(timeout: .seconds(2)) {
            try $0.queryOne(sql: "SELECT accepted_ms FROM orders ORDER BY accepted_ms DESC LIMIT 1", as: Timestamp.self)
        }
        return refusals.isLasting(lastOrder: lastOrder, at: .now) ? refusals.lastStatus : 0
    }
}
