import FoundationEssentials
package import Hummingbird
import Logging
import Metrics
import NIOCore
import NIOHTTP1
import Synchronization
import Tracing

package typealias ProblemObserver = @Sendable (HTTPProblem, Request, ServiceRequestContext) -> Void

extension Router where Context == ServiceRequestContext {
    /// Creates a router whose routes require the keys.
    ///
    /// - Parameters:
    ///   - rate: The maximum number of requests per second for each client; nil for no limit.
    ///   - onProblem: Receives each error response, also if the request was refused before it reached its route.
    package convenience init(
        keys: APIKeys,
        rate: Double? = nil,
        access: @escaping RouteAccess.Rule = RouteAccess.standard,
        metrics: PrometheusRegistry,
        onProblem: ProblemObserver? = nil
    ) {
        self.init(context: ServiceRequestContext.self)
        add(
            middleware: RequestMiddleware(
                keys: keys,
                rate: rate,
                access: access,
                metrics: metrics,
                onProblem: onProblem
            )
        )
    }
}

/// Everything that applies to all requests: API keys, the rate limit, metrics, and problem documents for errors.
private struct RequestMiddleware: RouterMiddleware {
    private let keys: APIKeys
    private let access: RouteAccess.Rule
    private let limiter: SharedRateLimiter?
    private let duration: Metrics.Timer
    private let responses: [Counter]
    private let unauthorized: Counter
    private let limited: Counter
    private let onProblem: ProblemObserver?

    init(
        keys: APIKeys,
        rate: Double?,
        access: @escaping RouteAccess.Rule,
        metrics: PrometheusRegistry,
        onProblem: ProblemObserver?
    ) {
        self.keys = keys
        self.access = access
        self.onProblem = onProblem
        limiter = rate.map { SharedRateLimiter(rate: $0) }
        duration = metrics.timer("http_request_seconds", help: "Time from the head of a request to its response.")
        func counter(reason: String) -> Counter {
            metrics.counter(
                "http_refused_total",
                help: "Requests refused because of their key or the rate limit.",
                labels: ["reason": reason]
            )
        }
        unauthorized = counter(reason: "access")
        limited = counter(reason: "rate")
        responses = (1...5)
            .map {
                metrics.counter(
                    "http_responses_total",
                    help: "Responses by status class.",
                    labels: ["class": "\($0)xx"]
                )
            }
    }

    @concurrent func handle(
        _ request: Request,
        context: ServiceRequestContext,
        next: @concurrent (Request, ServiceRequestContext) async throws -> Response
    ) async throws -> Response {
        let start = ContinuousClock.now
        let route = context.endpointPath
        do {
            try authorize(request, route, context)
            let response = try await respond(to: request, route, context, next)
            record(response.status, route, start)
            return response
        } catch {
            if Self.concernsConnection(error, context) { throw error }
            let problem = HTTPProblem(error)
            if problem.status == .internalServerError {
                let text = error.text.singleLine(limit: 1_024)
                context.logger.error(
                    "Request failed",
                    metadata: ["route": "\(request.method) \(route ?? "none")", "error": "\(text)"]
                )
            }
            record(problem.status, route, start)
            onProblem?(problem, request, context)
            throw problem
        }
    }

    /// Handles a request in a span that continues the trace of the client.
    private func respond(
        to request: Request,
        _ route: String?,
        _ context: ServiceRequestContext,
        _ next: @concurrent (Request, ServiceRequestContext) async throws -> Response
    ) async throws -> Response {
        guard OTLPTracer.isEnabled, let route, !Self.isProbe(route) else { return try await next(request, context) }
        let caller = ServiceContext.following(request.headers[.traceParent])
        return try await OTLPTracer.withSpan("\(request.method) \(route)", ofKind: .server, in: caller) { span in
            span?.attributes = ["http.request.method": .string(request.method.rawValue), "http.route": .string(route)]
            do {
                let response = try await next(request, context)
                span?.attributes["http.response.status_code"] = response.status.code
                return response
            } catch {
                if Self.concernsConnection(error, context) { throw error }
                span?.attributes["http.response.status_code"] = HTTPProblem(error).status.code
                throw error
            }
        }
    }

    /// Whether the request is malformed, the client is gone, or the server is stopping. Hummingbird handles these.
    private static func concernsConnection(_ error: any Error, _ context: ServiceRequestContext) -> Bool {
        switch error {
        case is HTTPParserError: true
        case is IOError, is ChannelError: context.channel?.isActive == false
        case is CancellationError: Task.isCancelled
        default: false
        }
    }

    /// `orderctl up` reads `/event-types` at each start, and the dashboard polls `/services`.
    private static func isProbe(_ route: String) -> Bool {
        ["/metrics", "/event-types", "/services"].contains(route) || route.hasPrefix("/health/")
    }

    private func authorize(
        _ request: Request,
        _ route: String?,
        _ context: ServiceRequestContext
    ) throws(HTTPProblem) {
        // Browsers and load balancers send OPTIONS without credentials.
        guard request.method != .options else { return }
        let scope: APIKeys.Scope
        let needsKey: Bool
        // A client without a key must not find out which paths exist.
        switch route.map({ access(request.method, $0) }) ?? .scope(.admin) {
        case .everyone: return
        case .scope(let required): (scope, needsKey) = (required, !keys.admits(request))
        case .key(let required): (scope, needsKey) = (required, true)
        }
        if !needsKey, Self.isAfterRebinding(request, context), keys.key(of: request) == nil {
            unauthorized.increment()
            throw HTTPProblem(.forbidden, "A request from a web page with this Origin needs an API key.")
        }
        guard needsKey || limiter != nil else { return }
        let key = keys.key(of: request)
        if let limiter {
            // Clients without a valid key are identified by their address, so that guessing keys is limited, too.
            let client = key.map { "key \($0.name)" } ?? context.channel?.remoteAddress?.ipAddress ?? ""
            if let delay = limiter.delay(for: client) {
                limited.increment()
                let seconds = max(1, Int((delay / .seconds(1)).rounded(.up)))
                throw HTTPProblem(
                    .tooManyRequests,
                    "Rate limit exceeded.",
                    headers: [.retryAfter: "\(seconds)"]
                )
            }
        }
        guard needsKey else { return }
        if let problem = keys.refusal(of: request, with: key, for: scope) {
            unauthorized.increment()
            throw problem
        }
    }

    /// Whether a web page may have pointed its own host name at this server (DNS rebinding). The page of a proxy has another
    /// port, so its `Host` does not matter.
    private static func isAfterRebinding(_ request: Request, _ context: ServiceRequestContext) -> Bool {
        guard let origin = request.headers[.origin]?.lowercased(),
            let match = origin.wholeMatch(of: /https?:\/\/([^:\[]+?)\.?(?::([0-9]+))?/),
            Int(match.2 ?? (origin.hasPrefix("https") ? "443" : "80")) == context.channel?.localAddress?.port
        else { return false }
        let isAddress: Bool = match.1.allSatisfy("0123456789.".contains)
        return !isAddress && !".\(match.1)".hasSuffix(".localhost")
            && match.1 != ProcessInfo.processInfo.hostName.lowercased()
    }

    /// Probes and scrapes are not counted: a program that is not ready is not a failed request.
    private func record(
        _ status: HTTPResponse.Status,
        _ route: String?,
        _ start: ContinuousClock.Instant
    ) {
        if let route, Self.isProbe(route) { return }
        responses[min(max(status.code / 100, 1), 5) - 1].increment()
        duration.record(duration: .now - start)
    }
}

/// A ``RateLimiter`` for all connections.
private final class SharedRateLimiter: Sendable {
    private let limiter: Mutex<RateLimiter<ContinuousClock.Instant>>

    init(rate: Double) {
        limiter = Mutex(RateLimiter(rate: rate))
    }

    func delay(for client: String) -> Duration? {
        limiter.withLock { $0.delay(for: client, at: .now) }
    }
}
