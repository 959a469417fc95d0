import Hummingbird
import Logging
import Metrics
import ServiceKit
import Synchronization

/// Counts the orders that get an error response, for the alerts OrdersFailing and OrdersRefused, and logs the refused ones.
final class OrderProblems: Sendable {
    private static let logInterval: Duration = .seconds(60)
    private static let maxLoggedFields: Int = 5

    private let failed: Counter
    private let refused: Counter
    private let nextLog: Mutex<ContinuousClock.Instant> = Mutex(.now)

    init(metrics: PrometheusRegistry) {
        failed = metrics.counter("orders_failed_total", help: "Orders that got a 5xx status.")
        refused = metrics.counter("orders_refused_total", help: "Orders that got the status 401, 403 or 422.")
    }

    func record(_ problem: HTTPProblem, of request: Request, context: ServiceRequestContext) {
        guard request.method == .post, context.endpointPath == "/orders" else { return }
        switch problem.status.code {
        case 500...: failed.increment()
        case 401, 403, 422:
            // Scanners post forms to any public address.
            guard request.bearerToken != nil || request.isLabeledAsJSON else { return }
            refused.increment()
            logRefusal(problem, to: context.logger, at: .now)
        default: break
        }
    }

    func logRefusal(_ problem: HTTPProblem, to logger: Logger, at now: ContinuousClock.Instant) {
        let isDue = nextLog.withLock { next in
            guard now >= next else { return false }
            next = now + Self.logInterval
            return true
        }
        guard isDue else { return }
        var metadata: Logger.Metadata = ["status": "\(problem.status.code)"]
        let fields = problem.invalidFields.prefix(Self.maxLoggedFields).map { Self.loggedName($0.name) }
        if !fields.isEmpty { metadata["fields"] = .string(fields.joined(separator: ",")) }
        logger.warning("Order refused; logged at most once a minute", metadata: metadata)
    }

    /// The client chooses the name of an unknown member, so it could be a value, such as an email address.
    private static func loggedName(_ name: String) -> String {
        name.wholeMatch(of: /(items\[[0-9]+\]\.?)?([A-Za-z_][A-Za-z0-9_\-]{0,40})?/) == nil ? "(unknown)" : name
    }
}
