import CoreMetrics
import Hummingbird
import Logging
import ServiceLifecycle
import TestSupport
import Testing

@testable import ServiceKit

@Suite("The admin server", .withoutDatabase)
struct AdminServerTests {
    private let health = HealthRegistry()
    private let metrics = PrometheusRegistry()
    private let quiet = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }

    private func server(
        host: String = "127.0.0.1",
        port: Int?,
        onListening: @escaping @Sendable (Int) -> Void = { _ in }
    ) -> AdminServer {
        var settings = AdminSettings()
        settings.host = host
        settings.port = port
        let router = Router(keys: settings.keys, metrics: PrometheusRegistry())
        router.get("/stock") { _, _ in Response.json(Array("[]".utf8)) }
        router.post("/stock/{product_id}") { _, _ in Response.json(Array("{}".utf8)) }
        router.post("/orders/{id}/ship") { _, _ in Response.json(Array("{}".utf8)) }
        router.get("/events") { _, _ in Response.json(Array("[]".utf8)) }
        return AdminServer(
            settings,
            router: router,
            health: health,
            metrics: metrics,
            logger: quiet,
            onListening: onListening
        )
    }

    /// Runs a server, and stops it gracefully.
    private func withServer(_ body: (Int) async throws -> Void) async throws {
        let (ports, port) = AsyncStream.makeStream(of: Int.self)
        let group = ServiceGroup(services: [server(port: 0) { port.yield($0) }], logger: quiet)
        try await withThrowingTaskGroup { tasks in
            tasks.addTask { try await group.run() }
            var iterator = ports.makeAsyncIterator()
            try await body(try #require(await iterator.next()))
            await group.triggerGracefulShutdown()
            try await tasks.waitForAll()
        }
    }

    private func send(_ method: String, _ path: String, _ port: Int) async throws -> String {
        let stream = try TestStream(connectingTo: UInt16(port))
        stream.send("\(method) \(path) HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n")
        return try await stream.untilEnd()
    }

    @Test("serves health, metrics and the routes of the service, and stops gracefully")
    func calls() async throws {
        Counter(label: "n_total", factory: metrics).increment()
        health.register("broker") { .failing("away") }
        try await withServer { port in
            let live = try await send("GET", "/health/live", port)
            #expect(live.hasPrefix("HTTP/1.1 200 "))
            #expect(live.hasSuffix(#"{"status":"ok","checks":{}}"#))
            let ready = try await send("GET", "/health/ready", port)
            #expect(ready.hasPrefix("HTTP/1.1 503 "))
            #expect(ready.contains("\r\nContent-Type: application/json\r\n"))
            #expect(ready.hasSuffix(#"{"status":"unavailable","checks":{"broker":"away"}}"#))
            health.register("broker") { .ok }
            #expect(try await send("GET", "/health/ready", port).hasPrefix("HTTP/1.1 200 "))
            let text = try await send("GET", "/metrics", port)
            #expect(text.contains("\r\nContent-Type: text/plain; version=0.0.4; charset=utf-8\r\n"))
            #expect(text.contains("\nn_total 1\n"))
            #expect(try await send("GET", "/stock", port).hasSuffix("[]"))
            #expect(try await send("POST", "/stock/1", port).hasPrefix("HTTP/1.1 401 "))
            #expect(try await send("GET", "/nothing", port).hasPrefix("HTTP/1.1 404 "))
        }
    }

    @Test("a route with a path like one of the order service needs the same key as any other route")
    func orderServicePaths() async throws {
        try await withServer { port in
            let change = try await send("POST", "/orders/1/ship", port)
            #expect(change.hasPrefix("HTTP/1.1 401 "))
            #expect(try await send("GET", "/events", port).hasPrefix("HTTP/1.1 200 "))
        }
    }

    @Test("an address in use ends the program with a settings error that names the key")
    func inUse() async throws {
        try await withServer { port in
            let error = await #expect(throws: StartError.self) { try await server(port: port).run() }
            #expect(error?.exitCode == .settings)
            let text = "admin.port: cannot listen on 127.0.0.1 port \(port)"
            #expect(error?.explanation.hasPrefix(text) == true)
        }
    }

    @Test("with admin.port=off, nothing listens, and it waits for the shutdown", .timeLimit(.minutes(1)))
    func off() async throws {
        // No other test uses these addresses. The second server shows how long a start takes.
        let (ports, port) = AsyncStream.makeStream(of: Int.self)
        let off = server(host: "127.0.77.1", port: nil) { Issue.record("it listens on port \($0)") }
        let group = ServiceGroup(
            services: [off, server(host: "127.0.77.2", port: 0) { port.yield($0) }],
            logger: quiet
        )
        try await withThrowingTaskGroup { tasks in
            tasks.addTask { try await group.run() }
            _ = await ports.first { _ in true }
            // The kernel lists the bytes of an address in reverse order.
            let sockets = try TextFile(path: "/proc/net/tcp", maxMiB: 64).text
            #expect(sockets.contains(": 024D007F:") && !sockets.contains(": 014D007F:"))
            await group.triggerGracefulShutdown()
            try await tasks.waitForAll()
        }
    }
}
