public import Hummingbird
import Logging
import NIOCore

/// An HTTP server that takes the place of another system in a test.
public enum TestServer {
    /// Serves the routes on a free port of 127.0.0.1 while the body runs.
    ///
    /// - Parameters:
    ///   - router: The routes to serve.
    ///   - body: Receives the server's address, such as `http://127.0.0.1:40123`.
    /// - Throws: The error of the body, or the reason why the server cannot start.
    public static func run<Result>(
        _ router: Router<BasicRequestContext>,
        _ body: (_ url: String) async throws -> Result
    ) async throws -> Result {
        let (ports, port) = AsyncThrowingStream.makeStream(of: Int?.self, bufferingPolicy: .bufferingNewest(1))
        let server = Application(
            router: router,
            configuration: .init(address: .hostname("127.0.0.1", port: 0)),
            onServerRunning: { port.yield($0.localAddress?.port) },
            logger: Logger(label: "test-server") { _ in SwiftLogNoOpLogHandler() }
        )
        return try await withThrowingTaskGroup { group in
            group.addTask {
                do {
                    try await server.run()
                    port.finish()
                } catch {
                    port.finish(throwing: error)
                }
            }
            defer { group.cancelAll() }
            for try await case let port? in ports { return try await body("http://127.0.0.1:\(port)") }
            throw CancellationError()
        }
    }
}
