import Hummingbird
import Synchronization

/// Refuses requests about data while a worker has another database than the running workers of its service.
final class DatabaseConflictMiddleware: RouterMiddleware {
    /// Returns the reason. It is set later, because the routes exist before the worker does.
    let conflict: Mutex<@Sendable () -> String?> = Mutex({ nil })

    @concurrent func handle(
        _ request: Request,
        context: ServiceRequestContext,
        next: @concurrent (Request, ServiceRequestContext) async throws -> Response
    ) async throws -> Response {
        guard let route = context.endpointPath, route != "/metrics", !route.hasPrefix("/health/"),
            let reason = conflict.withLock({ $0() })
        else { return try await next(request, context) }
        throw HTTPProblem(.misdirectedRequest, "This worker's database is not in use: \(reason).")
    }
}
