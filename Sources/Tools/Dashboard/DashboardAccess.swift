import HTTPTypes
import Hummingbird
import HummingbirdCore
import Operations
import ServiceKit

/// Who may use the dashboard: the owner of the token in its address, and the clients with an API key.
struct DashboardAccess: Sendable {
    struct User: Sendable {
        let name: String
        /// Whether the user may cancel orders, resend their messages, change jobs, and replay, edit and discard messages.
        let mayChange: Bool
    }

    let token: String
    let keys: APIKeys?
    let port: Int

    /// Browsers send a cookie to all ports of a host, so its name contains the port.
    var cookie: String { "order_events_\(port)" }

    func user(of secret: String) -> User? {
        if Digest.isEqual(Digest.sha256(Array(secret.utf8)), Digest.sha256(Array(token.utf8))) {
            return User(name: "operator", mayChange: true)
        }
        guard let key = keys?.key(secret) else { return nil }
        let isAdmin = key.scopes.contains(.admin)
        return isAdmin || key.scopes.contains(.readOrders) ? User(name: key.name, mayChange: isAdmin) : nil
    }

    func user(of request: Request) -> User? {
        secrets(of: request).lazy.compactMap { user(of: $0) }.first
    }

    /// The token in the address, the cookie, and the API key of a script.
    private func secrets(of request: Request) -> [String] {
        let token = request.uri.queryParameters["token"].map { String($0) }
        return [token, request.cookies[cookie]?.value, request.bearerToken].compactMap { $0 }
    }

    /// A cookie that only this site can use, and no script can read.
    func setCookie(_ secret: String, in response: inout Response, to request: Request) {
        let isHTTPS = request.headers[.forwardedProtocol]?.lowercased() == "https"
        response.headers[.setCookie] =
            "\(cookie)=\(secret); Path=/; HttpOnly; SameSite=Strict; Max-Age=31536000" + (isHTTPS ? "; Secure" : "")
    }

    /// Whether a page of this dashboard sent a form. `SameSite` does not exclude pages on other ports of this host.
    static func isSameOrigin(_ request: Request) -> Bool {
        if let site = request.headers[.secFetchSite] { return site == "same-origin" }
        guard let origin = request.headers[.origin], let host = request.head.authority else { return false }
        return origin.hasSuffix("://\(host)")
    }
}

extension HeaderName {
    fileprivate static let forwardedProtocol = Self("X-Forwarded-Proto") ?? .origin
    fileprivate static let secFetchSite = Self("Sec-Fetch-Site") ?? .origin
    fileprivate static let referrerPolicy = Self("Referrer-Policy") ?? .origin
}

/// Requires a user for every page, and answers errors with a page.
struct AccessMiddleware: RouterMiddleware {
    let access: DashboardAccess
    let pages: DashboardPages

    @concurrent func handle(
        _ request: Request,
        context: ServiceRequestContext,
        next: @concurrent (Request, ServiceRequestContext) async throws -> Response
    ) async throws -> Response {
        var response: Response
        do {
            response = try await respond(request, context, next)
        } catch {
            response = .page(pages.error(DashboardPages.text(of: error), at: request.uri.path), Self.status(of: error))
        }
        response.headers[.contentSecurityPolicy] =
            "default-src 'none'; style-src 'self'; script-src 'self'; connect-src 'self'; img-src data:; "
            + "form-action 'self'; base-uri 'none'; frame-ancestors 'none'"
        response.headers[.referrerPolicy] = "same-origin"
        return response
    }

    private static func status(of error: any Error) -> HTTPResponse.Status {
        switch error {
        case let problem as HTTPProblem: return problem.status
        case let error as CommandError:
            return switch error.cause {
            case .refusedRequest(let status) where [400, 409, 422].contains(status): HTTPResponse.Status(code: status)
            case .negativeResult, .refusedRequest, .refusedLogin, .missingDeadLetterQueue: .notFound
            default: .serviceUnavailable
            }
        case is any ExplainedError: return .serviceUnavailable
        default: return .internalServerError
        }
    }

    private func respond(
        _ request: Request,
        _ context: ServiceRequestContext,
        _ next: (Request, ServiceRequestContext) async throws -> Response
    ) async throws -> Response {
        let path = request.uri.path
        if path.hasPrefix("/assets/") || path.hasPrefix("/health/") || path == "/login" || path == "/metrics" {
            return try await next(request, context)
        }
        guard let user = access.user(of: request) else { return .page(pages.login(at: path), .unauthorized) }
        if request.method == .post {
            let isScript = request.bearerToken != nil
            guard isScript || DashboardAccess.isSameOrigin(request) else {
                throw HTTPProblem(
                    .forbidden,
                    "Cross-origin request rejected. Submit the form from the dashboard itself. A reverse proxy must pass "
                        + "on the Host header; for nginx, set: proxy_set_header Host $http_host;"
                )
            }
            guard user.mayChange else {
                throw HTTPProblem(
                    .forbidden,
                    "This API key is read-only. To make changes, log in with a key that has the scope admin."
                )
            }
        }
        var response = try await next(request, context)
        if let token = request.uri.queryParameters["token"].map({ String($0) }), access.user(of: token) != nil {
            access.setCookie(token, in: &response, to: request)
        }
        return response
    }
}
