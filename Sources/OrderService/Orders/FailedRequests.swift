import Hummingbird
import Metrics
import OrderEvents
import ServiceKit
import Synchronization

/// Counts the orders and posted events that get an error response, for the alerts, and logs the refused ones.
final class FailedRequests: Sendable {
    private let failed: Counter
    private let refused: Counter
    /// By status. Each has its own log, because anyone can cause a 401, whose line would suppress that of a 403.
    private let refusedEvents: [Int: (counter: Counter, log: RefusalLog)]
    private let orderLog: RefusalLog = RefusalLog("Order refused")
    private let recent: Mutex<RecentRefusals> = Mutex(RecentRefusals())
    private let lastForbiddenEvent: Mutex<Timestamp?> = Mutex(nil)
    private let keys: APIKeys

    init(database: Database, keys: APIKeys, metrics: PrometheusRegistry) {
        self.keys = keys
        failed = metrics.counter("orders_failed_total", help: "Orders that got a 5xx status.")
        refused = metrics.counter("orders_refused_total", help: "Orders that got the status 401, 403 or 422.")
        let help = "Posted events whose API key was refused."
        refusedEvents = [401, 403]
            .reduce(into: [:]) { all, status in
                let counter = metrics.counter("events_refused_total", help: help, labels: ["status": "\(status)"])
                all[status] = (counter, RefusalLog("Event refused"))
            }
        let forbidden = metrics.gauge(
            "events_recently_forbidden",
            help: "1 for 30 minutes after a posted event got the status 403; otherwise 0."
        )
        let status = metrics.gauge(
            "orders_refusal_status",
            help: "Status of the last refused order while all recent orders are refused; otherwise 0."
        )
        metrics.addCollector {
            let isRecent = self.lastForbiddenEvent.withLock { $0.map { .now < $0 + .seconds(1_800) } }
            forbidden.set(isRecent == true ? 1 : 0)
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
            orderLog.log(problem, keyName: request.bearerToken.flatMap(keys.key)?.name, to: context.logger, at: .now)
        case ("/events", let status), (ExternalEventRoutes.batchPath, let status):
            guard let token = request.bearerToken, let (counter, log) = refusedEvents[status] else { return }
            counter.increment()
            if status == 403 { lastForbiddenEvent.withLock { $0 = .now } }
            log.log(problem, keyName: keys.key(token)?.name, to: context.logger, at: .now)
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
