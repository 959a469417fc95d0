import CoreMetrics
import Hummingbird
import InMemoryLogging
import Logging
import NIOCore
import ServiceLifecycle
import TestSupport
import Testing

@testable import ServiceKit

@Suite("Errors of a service's routes", .timeLimit(.minutes(1)), .withoutDatabase)
struct RouteErrorTests {
    private struct Broken: Error {}

    private let log = InMemoryLogHandler()
    private let metrics = PrometheusRegistry()

    private var errors: [String] { log.entries.filter { $0.level == .error }.map { "\($0.metadata)" } }

    /// Serves a route that reads the body and then throws the error.
    private func withServer(throwing error: any Error, _ body: (TestStream) async throws -> Void) async throws {
        let logger = Logger(label: "test") { [log] _ in log }
        let router = Router(keys: .open, access: { _, _ in .everyone }, metrics: metrics)
        router.post("/bills/{id}") { request, _ in try await request.withJSONBody { _ in throw error } }
        let (ports, port) = AsyncStream.makeStream(of: Int.self)
        let server = HTTPServer(router: router, host: "127.0.0.1", port: 0, portKey: "http.port", logger: logger) {
            port.yield($0)
        }
        let group = ServiceGroup(services: [server], logger: logger)
        try await withThrowingTaskGroup { tasks in
            tasks.addTask { try await group.run() }
            var iterator = ports.makeAsyncIterator()
            try await body(TestStream(connectingTo: UInt16(try #require(await iterator.next()))))
            await group.triggerGracefulShutdown()
            try await tasks.waitForAll()
        }
    }

    private let head = "POST /bills/7 HTTP/1.1\r\nHost: a\r\nConnection: close\r\nContent-Type: application/json\r\n"

    @Test(
        "any error results in a problem document, a log line and a count",
        arguments: [Broken(), CancellationError(), IOError(errnoCode: 2, reason: "open")] as [any Error]
    )
    func ownError(error: any Error) async throws {
        try await withServer(throwing: error) { stream in
            stream.send(head + "Content-Length: 2\r\n\r\n{}")
            let response = try await stream.untilEnd()
            #expect(response.hasPrefix("HTTP/1.1 500 ") && response.contains("application/problem+json"))
            #expect(response.hasSuffix(#""detail":"Internal server error."}"#))
        }
        #expect(errors.count == 1 && errors[0].contains("\(error)") && errors[0].contains("POST /bills/{id}"))
        #expect(await metrics.collectedText().contains(#"http_responses_total{class="5xx"} 1"#))
    }

    @Test("a malformed or incomplete body is not an error of the service", arguments: ["2\r\n{}\r\nxyz\r\n", "2\r\n{"])
    func malformedBody(chunks: String) async throws {
        try await withServer(throwing: Broken()) { stream in
            stream.send(head + "Transfer-Encoding: chunked\r\n\r\n" + chunks)
            stream.endWriting()
            let response = try await stream.untilEnd()
            #expect(response.hasPrefix("HTTP/1.1 400 "))
        }
        #expect(errors.isEmpty)
    }
}
