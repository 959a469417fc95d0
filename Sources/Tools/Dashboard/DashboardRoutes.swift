import FoundationEssentials
import Hummingbird
import HummingbirdCore
import OrderEvents
import ServiceKit
import ServiceLifecycle

/// Who may use the dashboard: the owner of the token in its address, and the clients with an API key.
struct DashboardAccess: Sendable {
    struct User: Sendable {
        let name: String
        /// Whether the user may cancel orders, and replay, edit and discard messages.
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
    fileprivate static let csp = Self("Content-Security-Policy") ?? .origin
    fileprivate static let referrerPolicy = Self("Referrer-Policy") ?? .origin
}

/// Requires a user for every page, and answers errors with a page.
private struct AccessMiddleware: RouterMiddleware {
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
            let problem = error as? HTTPProblem
            let known = (error as? CommandError)?.message ?? (error as? any ExplainedError)?.explanation
            let isMissing = (error as? CommandError)?.code == CommandError.negativeResult.code
            let status =
                problem?.status ?? (isMissing ? .notFound : known == nil ? .internalServerError : .serviceUnavailable)
            let text = problem?.detail ?? known ?? "\(error)"
            response = .page(pages.error(text, at: request.uri.path), status)
        }
        response.headers[.csp] =
            "default-src 'none'; style-src 'self'; script-src 'self'; connect-src 'self'; img-src data:; "
            + "form-action 'self'; base-uri 'none'; frame-ancestors 'none'"
        response.headers[.referrerPolicy] = "same-origin"
        return response
    }

    private func respond(
        _ request: Request,
        _ context: ServiceRequestContext,
        _ next: (Request, ServiceRequestContext) async throws -> Response
    ) async throws -> Response {
        let path = request.uri.path
        if path.hasPrefix("/assets/") || path.hasPrefix("/health/") || path == "/login" {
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

/// The routes of the dashboard.
struct DashboardRoutes: Sendable {
    let pages: DashboardPages
    let access: DashboardAccess
    private let livePages: LivePages

    init(pages: DashboardPages, access: DashboardAccess) {
        self.pages = pages
        self.access = access
        livePages = LivePages(pages: pages)
    }

    func router() -> Router<ServiceRequestContext> {
        let router = Router(context: ServiceRequestContext.self)
        router.add(middleware: AccessMiddleware(access: access, pages: pages))
        for path in ["/health/live", "/health/ready"] {
            router.get(RouterPath(path)) { _, _ in Response.json(Array(#"{"status":"ok"}"#.utf8)) }
        }
        router.get("/assets/{name}") { _, context in try asset(context.parameters.require("name")) }
        for path in [
            "/", "/orders", "/orders/{id}", "/failures", "/failures/{service}/{group}",
            "/failures/{service}/message/{key}", "/load",
        ] {
            router.get(RouterPath(path)) { request, _ in
                let page = PageAddress(request.uri, mayChange: access.user(of: request)?.mayChange == true)
                return Response.page(try await pages.render(page))
            }
        }
        router.get("/search") { request, _ in try await search(request) }
        router.get("/live") { request, _ in live(request) }
        router.post("/login") { request, _ in try await logIn(request) }
        let actions = DashboardActions(pages: pages)
        router.post("/place") { request, _ in try await actions.placeOrders(request) }
        router.post("/orders/{id}/cancel") { request, context in
            try await actions.cancelOrder(request, context, by: user(of: request))
        }
        router.post("/stock") { request, _ in try await actions.addStock(request) }
        router.post("/failures/{service}/{group}") { request, context in
            try await actions.change(request, context, by: user(of: request))
        }
        router.post("/failures/{service}/message/{key}") { request, context in
            try await actions.change(request, context, by: user(of: request))
        }
        router.post("/replays/{id}/stop") { request, context in
            let note = "stopped by \(user(of: request))"
            try await pages.store.end(context.parameters.require("id"), .stopped, note: note)
            return Response.redirect(from: request, to: "failures")
        }
        router.post("/restore") { request, _ in try await actions.restore(request, by: user(of: request)) }
        return router
    }

    private func user(of request: Request) -> String { access.user(of: request)?.name ?? "" }

    private func asset(_ name: String) throws(HTTPProblem) -> Response {
        guard let bytes = pages.templates.assets[name] else { throw HTTPProblem(.notFound, "Not found.") }
        return Response(
            status: .ok,
            headers: [
                .contentType: name.hasSuffix(".css") ? "text/css; charset=utf-8" : "text/javascript; charset=utf-8"
            ],
            body: ResponseBody(byteBuffer: ByteBuffer(bytes: bytes))
        )
    }

    private func logIn(_ request: Request) async throws -> Response {
        struct Login: Decodable { var key: String }
        let login = try await request.form(Login.self)
        guard access.user(of: login.key) != nil, login.key.allSatisfy({ $0.isASCII && $0 != ";" }) else {
            return .page(pages.login(at: "/login", isRefused: true), .unauthorized)
        }
        var response = Response.redirect(from: request, to: "")
        access.setCookie(login.key, in: &response, to: request)
        return response
    }

    private func search(_ request: Request) async throws -> Response {
        let text = PageAddress(request.uri).query["q"]?.withoutOuterSpaces ?? ""
        return Response.redirect(from: request, to: try await pages.searchResult(for: text))
    }

    /// Sends the regions of a page that change, as Server-Sent Events.
    private func live(_ request: Request) -> Response {
        let address = PageAddress(
            URI(String(request.uri.queryParameters["page"] ?? "/")),
            mayChange: access.user(of: request)?.mayChange == true
        )
        return Response(
            status: .ok,
            headers: .eventStream,
            body: ResponseBody { writer in
                try await request.body.consumeWithCancellationOnInboundClose { _ in
                    var sent: [String: String] = [:]
                    while !Task.isCancelled, !Task.isShuttingDownGracefully {
                        let regions = await livePages.regions(of: address)
                        var text = ""
                        for region in regions where sent[region.id] != region.html {
                            var json = JSONWriter()
                            json.object { json in
                                json.member("id", region.id)
                                json.member("html", region.html)
                            }
                            text += "event: region\ndata: \(String(decoding: json.bytes, as: UTF8.self))\n\n"
                            sent[region.id] = region.html
                        }
                        try await writer.write(ByteBuffer(string: text.isEmpty ? ": \n\n" : text))
                        try await Task.sleep(for: .seconds(1))
                    }
                }
                try await writer.finish(nil)
            }
        )
    }
}

/// Renders each page at most once per second, however many browsers show it.
private actor LivePages {
    private let pages: DashboardPages
    private var rendered: [String: (regions: Task<[DashboardPages.Region], Never>, at: ContinuousClock.Instant)] = [:]

    init(pages: DashboardPages) {
        self.pages = pages
    }

    func regions(of address: PageAddress) async -> [DashboardPages.Region] {
        rendered = rendered.filter { $0.value.at.duration(to: .now) < .milliseconds(900) }
        let key = "\(address.mayChange) \(address.text)"
        if let known = rendered[key] { return await known.regions.value }
        // Unstructured because several browsers wait for the same result.
        let regions = Task { [pages] in
            // An error, such as a lost connection to the broker, is shown when the page is loaded.
            (try? await pages.page(address).regions) ?? []
        }
        rendered[key] = (regions, .now)
        return await regions.value
    }
}

extension Request {
    /// Decodes a form.
    func form<Form: Decodable>(_ type: Form.Type, limit: Int = 1 << 20) async throws -> Form {
        if let length = headers[.contentLength].flatMap({ Int($0) }), length > limit {
            throw HTTPProblem(.contentTooLarge, "The form is larger than \(limit >> 20) MiB.")
        }
        let body = try await body.collect(upTo: limit)
        do {
            return try URLEncodedFormDecoder().decode(type, from: String(buffer: body))
        } catch {
            throw HTTPProblem(.badRequest, "A field of the form is missing or invalid.")
        }
    }
}

extension Response {
    static func page(_ html: String, _ status: HTTPResponse.Status = .ok) -> Response {
        Response(
            status: status,
            headers: [.contentType: "text/html; charset=utf-8"],
            body: ResponseBody(byteBuffer: ByteBuffer(string: html))
        )
    }

    /// Redirects to a path below the root of the dashboard. The location is relative, because a proxy may add a prefix.
    static func redirect(from request: Request, to path: String) -> Response {
        Response(status: .seeOther, headers: [.location: PageAddress(request.uri).root + path])
    }
}
