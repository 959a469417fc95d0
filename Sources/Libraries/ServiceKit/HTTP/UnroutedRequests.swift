import Hummingbird

/// Responds to requests without a route: 404, 405 with `Allow`, or the methods of the path for OPTIONS.
///
/// As the last middleware of a router, added after all routes, it only sees such requests.
struct UnroutedRequests: RouterMiddleware {
    private let routes: [(path: RouterPath, method: HTTPRequest.Method)]
    private let rootHint: String?

    /// - Parameter rootHint: A sentence to add to the 404 for the path `/`.
    init(_ router: Router<ServiceRequestContext>, rootHint: String? = nil) {
        self.rootHint = rootHint
        routes = router.routes.map { ($0.path, $0.method) }
    }

    @concurrent func handle(
        _ request: Request,
        context: ServiceRequestContext,
        next: @concurrent (Request, ServiceRequestContext) async throws -> Response
    ) async throws -> Response {
        let path = request.uri.path.split(separator: "/")
        let isOptions = request.method == .options
        // `OPTIONS *` asks about the server, and so does `OPTIONS /`, the default health check of HAProxy.
        let matching =
            isOptions && (path.isEmpty || path == ["*"])
            ? routes
            : routes.filter { route in
                route.path.count == path.count && zip(route.path, path).allSatisfy { $0 ~= $1 }
            }
        guard !matching.isEmpty else {
            guard path.isEmpty, let rootHint else { throw HTTPProblem(.notFound, "Not found.") }
            throw HTTPProblem(.notFound, "Not found. \(rootHint)")
        }
        var methods = Set(matching.map(\.method.rawValue))
        // HTTPComplianceHandler turns HEAD into GET.
        if methods.contains("GET") { methods.insert("HEAD") }
        methods.insert("OPTIONS")
        let allow = methods.sorted().joined(separator: ", ")
        if isOptions { return Response(status: .noContent, headers: [.allow: allow]) }
        throw HTTPProblem(
            .methodNotAllowed,
            "Method not allowed. Supported methods: \(allow).",
            headers: [.allow: allow]
        )
    }
}
