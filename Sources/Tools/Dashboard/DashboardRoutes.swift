import Hummingbird
import HummingbirdCore
import Operations
import OrderEvents
import ServiceKit
import ServiceLifecycle

/// The routes of the dashboard.
struct DashboardRoutes: Sendable {
    let pages: DashboardPages
    let access: DashboardAccess

    func router() -> Router<ServiceRequestContext> {
        let router = Router(context: ServiceRequestContext.self)
        router.add(middleware: AccessMiddleware(access: access, pages: pages))
        for path in ["/health/live", "/health/ready"] {
            router.get(RouterPath(path)) { _, _ in Response.json(Array(#"{"status":"ok"}"#.utf8)) }
        }
        router.get("/metrics") { _, _ in
            let (name, help) = ServicePause.gauge
            let pauses: String = MissingEventsMonitor.gauge(name, help: help, await pages.monitor.pauseGauges())
            return Response(
                status: .ok,
                headers: [.contentType: PrometheusRegistry.contentType],
                body: ResponseBody(byteBuffer: ByteBuffer(string: await pages.monitor.missingEvents.metrics + pauses))
            )
        }
        router.get("/assets/{name}") { _, context in try asset(context.parameters.require("name")) }
        for path in [
            "/", "/shop", "/orders", "/orders/{id}", "/jobs", "/failures", "/failures/{service}/{group}",
            "/failures/{service}/message/{key}", "/replays/{id}/stop", "/restore", "/load", "/pause",
        ] {
            router.get(RouterPath(path)) { request, _ in
                let page = PageAddress(request.uri, mayChange: access.user(of: request)?.mayChange == true)
                return Response.page(try await pages.render(page))
            }
        }
        router.get("/search") { request, _ in try await search(request) }
        let livePages = LivePages(pages: pages)
        router.get("/live") { request, _ in live(request, livePages) }
        router.post("/login") { request, _ in try await logIn(request) }
        let actions = DashboardActions(pages: pages)
        router.post("/place") { request, _ in try await actions.placeOrders(request) }
        let repeated = RepeatedForms()
        func postOnce(
            _ path: String,
            _ action: @escaping @Sendable (Request, ServiceRequestContext) async throws -> Response
        ) {
            router.post(RouterPath(path)) { request, context in
                try await repeated.respond(to: request) { try await action($0, context) }
            }
        }
        postOnce("/orders/{id}/cancel") { try await actions.cancelOrder($0, $1, by: user(of: $0)) }
        postOnce("/orders/{id}/resend") { try await actions.resend($0, $1, by: user(of: $0)) }
        postOnce("/jobs") { request, _ in try await actions.changeJob(request, by: user(of: request)) }
        // The same form can be sent again on purpose, and repeating it is safe.
        router.post("/pause") { request, _ in try await actions.changePause(request, by: user(of: request)) }
        postOnce("/stock") { request, _ in try await actions.addStock(request) }
        for path in ["/failures/{service}/{group}", "/failures/{service}/message/{key}"] {
            postOnce(path) { try await actions.change($0, $1, by: user(of: $0)) }
        }
        postOnce("/replays/{id}/stop") { request, context in
            let note = "stopped by \(user(of: request))"
            try await pages.store.end(context.parameters.require("id"), .stopped, note: note)
            return Response.redirect(from: request, to: "failures")
        }
        postOnce("/restore") { request, _ in try await actions.restore(request, by: user(of: request)) }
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
    private func live(_ request: Request, _ livePages: LivePages) -> Response {
        let address = PageAddress(
            URI(String(request.uri.queryParameters["page"] ?? "/")),
            mayChange: access.user(of: request)?.mayChange == true
        )
        return Response(
            status: .ok,
            headers: .eventStream,
            body: ResponseBody { writer in
                try await request.whileConnected {
                    var sent: [String: String] = [:]
                    var unfinished: LivePages.Rendering?
                    while !Task.isCancelled, !Task.isShuttingDownGracefully {
                        let rendering = if let unfinished { unfinished } else { await livePages.rendering(of: address) }
                        let finished = await withTimeout(.seconds(2)) { await rendering.value }
                        unfinished = finished == nil ? rendering : nil
                        let regions =
                            if let finished { finished } else { await pages.regions(whileWaitingFor: address) }
                        var text = ""
                        for region in regions where sent[region.id] != region.html {
                            let json = JSONWriter.object { json in
                                json.member("id", region.id)
                                json.member("html", region.html)
                            }
                            text += "event: region\ndata: \(String(decoding: json, as: UTF8.self))\n\n"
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
    typealias Rendering = Task<[DashboardPages.Region], Never>

    private let pages: DashboardPages
    private var rendered: [String: (regions: Rendering, expiry: ContinuousClock.Instant)] = [:]

    init(pages: DashboardPages) {
        self.pages = pages
    }

    func rendering(of address: PageAddress) -> Rendering {
        rendered = rendered.filter { $0.value.expiry > .now }
        let key = "\(address.mayChange) \(address.text)"
        if let known = rendered[key] { return known.regions }
        // Unstructured because several browsers wait for the same result.
        let regions = Task { [pages] in await pages.regions(of: address) }
        // The page of the shop adds up weeks of orders.
        rendered[key] = (regions, .now + .milliseconds(address.path == ["shop"] ? 9_900 : 900))
        return regions
    }
}

extension Request {
    func checkLength(limit: Int) throws(HTTPProblem) {
        guard let length = headers[.contentLength].flatMap({ Int($0) }), length > limit else { return }
        throw HTTPProblem(.contentTooLarge, "The form is larger than \(limit >> 20) MiB.")
    }

    /// Decodes a form.
    func form<Form: Decodable>(_ type: Form.Type, limit: Int = 1 << 20) async throws -> Form {
        try checkLength(limit: limit)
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
