import Hummingbird
import Synchronization

/// Refuses requests about data while a worker has another database than the running workers of its service.
final class DatabaseConflictMiddleware: RouterMiddleware {
    private let worker: Mutex<Worker?> = Mutex(nil)

    /// A middleware applies only to the routes that are added after it, and the service adds its own before the worker exists.
    func watch(_ worker: Worker) { self.worker.withLock { $0 = worker } }

    @concurrent func handle(
        _ request: Request,
        context: ServiceRequestContext,
        next: @concurrent (Request, ServiceRequestContext) async throws -> Response
    ) async throws -> Response {
        guard let route = context.endpointPath, route != "/metrics", !route.hasPrefix("/health/"),
            let reason = worker.withLock({ $0?.databaseConflict })
        else { return try await next(request, context) }
        throw HTTPProblem(.misdirectedRequest, "This worker's database is not in use: \(reason).")
    }
}
