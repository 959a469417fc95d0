import Hummingbird
import Logging
import ServiceLifecycle
import TestSupport
import Testing

@testable import ServiceKit

@Suite("The HTTP server", .timeLimit(.minutes(2)), .withoutDatabase)
struct HTTPServerTests {
    private static let quiet = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }

    /// The routes of all programs, or only one that returns the body of a POST.
    private enum Routes {
        case operators, echo
    }

    private static func router(_ routes: Routes) -> Router<ServiceRequestContext> {
        let router = Router(context: ServiceRequestContext.self)
        switch routes {
        case .operators:
            let health = HealthRegistry()
            health.register("broker") { .failing("away") }
            router.addOperatorRoutes(health: health, metrics: PrometheusRegistry())
        case .echo: router.post("/echo") { request, _ in try await request.body.collect(upTo: 100) }
        }
        return router
    }

    /// Runs a server on a free port, and stops it gracefully.
    private func withServer(
        _ routes: Routes = .echo,
        _ setLimits: (inout HTTPLimits) -> Void = { _ in },
        _ body: (UInt16) async throws -> Void
    ) async throws {
        var limits = HTTPLimits()
        setLimits(&limits)
        let (ports, port) = AsyncStream.makeStream(of: Int.self)
        let server = HTTPServer(
            router: Self.router(routes),
            host: "127.0.0.1",
            port: 0,
            portKey: "http.port",
            limits: limits,
            logger: Self.quiet
        ) { port.yield($0) }
        let group = ServiceGroup(services: [server], logger: Self.quiet)
        try await withThrowingTaskGroup { tasks in
            tasks.addTask { try await group.run() }
            var iterator = ports.makeAsyncIterator()
            try await body(UInt16(try #require(await iterator.next())))
            await group.triggerGracefulShutdown()
            try await tasks.waitForAll()
        }
    }

    /// Sends a text and returns everything that the server sends until it closes the connection.
    private func exchange(_ text: String, _ port: UInt16, endsWriting: Bool = false) async throws -> String {
        let stream = try TestStream(connectingTo: port)
        stream.send(text)
        if endsWriting { stream.endWriting() }
        return try await stream.untilEnd()
    }

    private static let echo =
        "POST /echo HTTP/1.1\r\nHost: a\r\nConnection: close\r\nContent-Length: 2\r\n\r\nok"
    private static let last = "GET /health/live HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n"

    // MARK: - RFC 9110 and RFC 9112

    @Test(
        "the connection closes or stays open as the HTTP version and the header Connection require",
        arguments: [
            ("HTTP/1.0\r\n", false), ("HTTP/1.0\r\nHost: a\r\nConnection: close\r\n", false),
            ("HTTP/1.0\r\nConnection: Keep-Alive\r\n", true), ("HTTP/1.1\r\nHost: a\r\n", true),
            ("HTTP/1.1\r\nHost: [::1]:80\r\nConnection: Keep-Alive\r\n", true),
            ("HTTP/1.1\r\nHost: a\r\nExpect: 100-continue\r\n", true),
            ("HTTP/1.1\r\nHost:\r\nCONNECTION: Close\r\n", false),
            ("HTTP/1.1\r\nHost: a\r\nConnection: TE, CLOSE\r\nTE: trailers\r\n", false),
            ("HTTP/1.1\r\nHost: a\r\nConnection: TE\r\nConnection: close\r\n", false),
            // Java's HttpClient; the decoder reads nothing after it.
            ("HTTP/1.1\r\nHost: a\r\nConnection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\n", false),
        ]
    )
    func persistence(head: String, isPersistent: Bool) async throws {
        try await withServer(.operators) { port in
            let responses = try await exchange("GET /health/live \(head)\r\n\(Self.last)", port)
            #expect(responses.matches(of: /HTTP\/1\.1 200 OK/).count == (isPersistent ? 2 : 1))
            let first = try #require(responses.firstRange(of: "\r\n\r\n")).lowerBound
            #expect(responses[..<first].contains("\r\nConnection: close") == !isPersistent)
        }
    }

    @Test(
        "HEAD returns the header fields of GET, no body, and keeps the connection usable",
        arguments: ["/health/live", "/health/ready", "/metrics", "/nothing"]
    )
    func head(path: String) async throws {
        try await withServer(.operators) { port in
            let request = "\(path) HTTP/1.1\r\nHost: a\r\n\r\n\(Self.last)"
            let get = try await exchange("GET \(request)", port)
            let head = try await exchange("HEAD \(request)", port)
            // Dates and the length of the metrics may change in between.
            func fields(_ text: String) throws -> String {
                let end = try #require(text.firstRange(of: "\r\n\r\n")).lowerBound
                return String(text[..<end]).replacing(/\d+/, with: "0")
            }
            #expect(try fields(head) == fields(get))
            let rest = try #require(head.firstRange(of: "\r\n\r\n")).upperBound
            #expect(head[rest...].hasPrefix("HTTP/1.1 200 OK\r\n"))
        }
    }

    @Test(
        "a method that the path does not support gets 405 with Allow, and OPTIONS lists the methods",
        arguments: [
            ("OPTIONS *", 204), ("OPTIONS /", 204), ("OPTIONS /health/live", 204), ("POST /health/live", 405),
            ("DELETE /metrics", 405), ("PURGE /metrics", 405), ("POST /nothing", 404),
        ]
    )
    func methods(request: String, status: Int) async throws {
        try await withServer(.operators) { port in
            let response = try await exchange(
                "\(request) HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n",
                port
            )
            #expect(response.hasPrefix("HTTP/1.1 \(status) "))
            #expect(response.contains("\r\nAllow: GET, HEAD, OPTIONS\r\n") == (status != 404))
            #expect(response.contains("\r\nContent-Type: application/problem+json\r\n") == (status != 204))
            #expect(response.contains("\r\nX-Content-Type-Options: nosniff\r\n"))
        }
    }

    @Test(
        "HTTP/1.1 without exactly one Host gets 400, after the responses to earlier requests",
        arguments: ["", "Host: a\r\nHost: b\r\n"]
    )
    func host(fields: String) async throws {
        try await withServer(.operators) { port in
            let good = "GET /health/live HTTP/1.1\r\nHost: a\r\n\r\n"
            let bad = "GET /health/live HTTP/1.1\r\n\(fields)\r\n"
            let responses = try await exchange(good + bad + good, port)
            #expect(responses.matches(of: /HTTP\/1\.1 (\d+)\s/).map(\.1) == ["200", "400"])
            #expect(responses.hasSuffix(#"must have exactly one Host header field."}"#))
        }
    }

    @Test("a client that closes its side after the request gets the whole response")
    func halfClosed() async throws {
        try await withServer(.operators) { port in
            let response = try await exchange(
                "GET /metrics HTTP/1.1\r\nHost: a\r\n\r\n",
                port,
                endsWriting: true
            )
            let length = try #require(response.firstMatch(of: /Content-Length: (\d+)/).flatMap { Int($0.1) })
            let body = try #require(response.firstRange(of: "\r\n\r\n")).upperBound
            #expect(response[body...].utf8.count == length)
        }
    }

    @Test(
        "a malformed or ambiguous request gets 400 with a problem document, and the connection is closed",
        arguments: [
            "garbage\r\n\r\n", "POST /echo HTTP/1.1\r\nHost: a\r\nContent-Length: x\r\n\r\n",
            "POST /echo HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\nz\r\n",
            "POST /echo HTTP/1.1\r\nHost: a\r\nContent-Length: 4\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
            "POST /echo HTTP/1.1\r\nHost: a\r\nContent-Length: 4\r\nContent-Length: 5\r\n\r\nabcd",
            "POST /echo HTTP/1.1\r\nHost: a\r\nContent-Length: -1\r\n\r\n",
            "POST /echo HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked, identity\r\n\r\n0\r\n\r\n",
        ]
    )
    func malformed(request: String) async throws {
        try await withServer { port in
            let response = try await exchange(request, port)
            #expect(response.hasPrefix("HTTP/1.1 400 Bad Request\r\n"))
            #expect(response.contains("\r\nContent-Type: application/problem+json\r\n"))
            let document = try #require(response.split(separator: "\r\n\r\n").last)
            #expect(response.contains("\r\nContent-Length: \(document.utf8.count)\r\n"))
            #expect(document.hasPrefix(#"{"type":"about:blank","title":"Bad Request","status":400,"#))
        }
    }

    // MARK: - Limits

    @Test(
        "a head that exceeds its limits gets 400, and other clients are served",
        arguments: [
            "X-Long: " + String(repeating: "a", count: 20_000),
            (0..<200).map { "X-\($0): a" }.joined(separator: "\r\n"),
            (0..<90).map { "X-\($0): \(String(repeating: "a", count: 300))" }.joined(separator: "\r\n"),
        ]
    )
    func largeHeads(fields: String) async throws {
        try await withServer { port in
            let response = try await exchange("POST /echo HTTP/1.1\r\nHost: a\r\n\(fields)\r\n\r\n", port)
            #expect(response.hasPrefix("HTTP/1.1 400 Bad Request\r\n"))
            #expect(try await exchange(Self.echo, port).hasPrefix("HTTP/1.1 200 OK"))
        }
    }

    @Test(
        "a client that sends nothing is disconnected, wherever in its request it stops",
        arguments: [
            "", "POST /ec", "POST /echo HTTP/1.1\r\nHost: a\r\nContent-Length: 9\r\n\r\n12345",
            "POST /echo HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\n12",
        ]
    )
    func silence(text: String) async throws {
        try await withServer(.echo, { $0.idleTimeout = .milliseconds(300) }) { port in
            let response = try await exchange(text, port)
            // Only the last request is complete.
            #expect(response.hasPrefix("HTTP/1.1 200 OK") == text.hasSuffix("\r\n12"))
        }
    }

    @Test(
        "a client that sends a head or a body too slowly is disconnected",
        arguments: [
            "POST /echo HTTP/1.1\r\nHost: a\r\nX-Slow: ",
            "POST /echo HTTP/1.1\r\nHost: a\r\nContent-Length: 1000000\r\n\r\n",
            "POST /echo HTTP/1.1\r\nHost: a\r\n\r\nPOST /ec",
        ]
    )
    func slowness(text: String) async throws {
        func setLimits(_ limits: inout HTTPLimits) {
            limits.headTimeout = .milliseconds(300)
            limits.bodyTimeout = .milliseconds(300)
        }
        try await withServer(.echo, setLimits) { port in
            let stream = try TestStream(connectingTo: port)
            stream.send(text)
            try await eventually(every: .milliseconds(30), "the server disconnects") {
                stream.send("x") == 0
            }
            #expect(try await exchange(Self.echo, port).hasPrefix("HTTP/1.1 200 OK"))
        }
    }

    @Test("a connection beyond the limit gets 503 at once, and another one is accepted when one ends")
    func tooManyConnections() async throws {
        try await withServer(.echo, { $0.connections = 2 }) { port in
            // The response to the first request shows that the connection is open; the second one keeps it open.
            let begun = "POST /echo HTTP/1.1\r\nHost: a\r\n\r\nPOST /echo HTTP/1.1\r\nHost: a\r\n"
            var open: [TestStream] = []
            for _ in 0..<2 {
                let stream = try TestStream(connectingTo: port)
                stream.send(begun)
                #expect(try await stream.next(15) == "HTTP/1.1 200 OK")
                open.append(stream)
            }
            // Nothing is sent.
            let refused = try await exchange("", port)
            #expect(refused.hasPrefix("HTTP/1.1 503 "))
            #expect(refused.contains("\r\nRetry-After: 1\r\n"))
            #expect(try await exchange(Self.echo, port).hasPrefix("HTTP/1.1 503 "))
            open.removeLast()
            try await eventually("there is room again") {
                try await exchange(Self.echo, port).hasPrefix("HTTP/1.1 200 OK")
            }
        }
    }

    @Test("a client that does not finish its request does not delay the shutdown")
    func stopping() async throws {
        var stream: TestStream?
        try await withServer(.echo, { $0.shutdownTimeout = .milliseconds(200) }) { port in
            stream = try TestStream(connectingTo: port)
            stream?
                .send(
                    "POST /echo HTTP/1.1\r\nHost: a\r\n\r\nPOST /echo HTTP/1.1\r\nHost: a\r\nContent-Length: 9\r\n\r\n1"
                )
            // The response to the first request shows that the second has been read.
            #expect(try await stream?.next(15) == "HTTP/1.1 200 OK")
        }
        _ = try await stream?.untilEnd()
    }

    @Test("an unknown host ends the program with a settings error that names the key")
    func unknownHost() async throws {
        let server = HTTPServer(
            router: Self.router(.echo),
            host: "no-such.invalid",
            port: 0,
            portKey: "http.port",
            logger: Self.quiet
        )
        let error = await #expect(throws: StartError.self) { try await server.run() }
        #expect(error?.exitCode == .settings)
        #expect(error?.explanation == "http.port: cannot listen on no-such.invalid port 0: unknown host")
    }
}
