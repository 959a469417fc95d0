package import Hummingbird
import HummingbirdCore
package import Logging
import NIOCore
import NIOHTTP1
import NIOPosix
import ServiceLifecycle
import Synchronization
import SystemPackage

/// The HTTP server of all programs: Hummingbird with the rules of ``HTTPComplianceHandler`` and one
/// ``RequestMiddleware``.
///
/// `run()` ends on graceful shutdown after the responses to open requests. It throws ``StartError`` with exit code
/// `settings` if the address cannot be used.
package struct HTTPServer: Service {
    private let responder: RouterResponder<ServiceRequestContext>
    private let host: String
    private let port: Int
    private let portKey: String
    private let message: String
    private let limits: HTTPLimits
    private let logger: Logger
    private let onListening: @Sendable (Int) -> Void

    /// - Parameters:
    ///   - router: Created with ``Hummingbird/Router/init(keys:rate:)``. Routes that are added later have no effect.
    ///   - port: 0 for a free port.
    ///   - portKey: The setting to name if the address cannot be used.
    ///   - message: Logged together with the address.
    ///   - rootHint: What the 404 for the path `/` suggests instead.
    ///   - onListening: Receives the port.
    package init(
        router: Router<ServiceRequestContext>,
        host: String,
        port: Int,
        portKey: String,
        message: String = "Listening",
        rootHint: String? = nil,
        limits: HTTPLimits = HTTPLimits(),
        logger: Logger,
        onListening: @escaping @Sendable (Int) -> Void = { _ in }
    ) {
        router.add(middleware: UnroutedRequests(router, rootHint: rootHint))
        responder = router.buildResponder()
        self.host = host
        self.port = port
        self.portKey = portKey
        self.message = message
        self.limits = limits
        self.logger = logger
        self.onListening = onListening
    }

    package func run() async throws {
        var quietLogger = logger
        quietLogger.logLevel = max(logger.logLevel, .warning)
        let application = Application(
            responder: responder,
            server: HTTPServerBuilder { [limits] in HTTPChannel(limits, responder: $0) },
            configuration: ApplicationConfiguration(address: .hostname(host, port: port)),
            onServerRunning: { [host, port, message, logger, onListening] channel in
                let port = channel.localAddress?.port ?? port
                let authority = host.contains(":") ? "[\(host)]" : host
                logger.info("\(message)", metadata: ["address": "http://\(authority):\(port)"])
                onListening(port)
            },
            logger: quietLogger
        )
        do {
            try await serve(application)
        } catch let error as IOError {
            throw cannotListen("\(Errno(rawValue: error.errnoCode))")
        } catch is SocketAddressError.UnknownHost {
            throw cannotListen("unknown host")
        } catch let error as SocketAddressError {
            throw cannotListen("\(error)")
        }
    }

    private func serve(_ application: some ApplicationProtocol) async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask {
                // A request then changes its thread only to reach the database.
                try await withTaskExecutorPreference(EventLoopExecutor(.singleton)) {
                    try await application.run()
                }
            }
            group.addTask { [limits] in
                try await gracefulShutdown()
                try await Task.sleep(for: limits.shutdownTimeout)
            }
            // The first task that ends cancels the other one, so no client can delay the shutdown by not finishing a
            // request.
            defer { group.cancelAll() }
            try await group.next()
        }
    }

    private func cannotListen(_ reason: String) -> StartError {
        StartError(.settings, "\(portKey): cannot listen on \(host) port \(port): \(reason)")
    }
}

/// The limits of an ``HTTPServer``.
package struct HTTPLimits: Sendable {
    /// The maximum number of connections; further ones get 503.
    package var connections: Int
    /// The maximum time from the first to the last byte of a request's head.
    var headTimeout = Duration.seconds(15)
    /// The maximum time from there to the last byte of the body.
    var bodyTimeout = Duration.seconds(60)
    /// The maximum time without a byte from the client, also between two requests. A proxy that reuses a connection just
    /// as it is closed returns an error, so this exceeds the proxies' own timeouts, up to the 600 s of Google's.
    var idleTimeout = Duration.seconds(620)
    /// The same while half of the connections are in use, so that a client that leaks them cannot take all.
    var crowdedIdleTimeout: Duration = .seconds(60)
    /// The maximum time for open requests during a graceful shutdown.
    var shutdownTimeout = Duration.seconds(10)

    package init(connections: Int = 1_024) {
        self.connections = connections
    }
}

/// One connection: Hummingbird's HTTP/1 channel with ``HTTPComplianceHandler``.
private final class HTTPChannel: ServerChildChannel {
    private let http1: HTTP1Channel
    private let crowded: HTTP1Channel
    private let limits: HTTPLimits
    private let connections = Atomic(0)

    init(_ limits: HTTPLimits, responder: @escaping HTTPChannelHandler.Responder) {
        self.limits = limits
        http1 = Self.channel(idleTimeout: limits.idleTimeout, responder)
        crowded = Self.channel(idleTimeout: min(limits.idleTimeout, limits.crowdedIdleTimeout), responder)
    }

    private static func channel(
        idleTimeout: Duration,
        _ responder: @escaping HTTPChannelHandler.Responder
    ) -> HTTP1Channel {
        HTTP1Channel(
            responder: { (request, writer: consuming ResponseWriter, channel) in
                try await responder(request.sendingContinue(on: channel), writer, channel)
            },
            configuration: HTTP1Channel.Configuration(
                idleTimeout: TimeAmount(idleTimeout),
                // Browsers and proxies send heads of up to 8 KiB. Larger ones get 400.
                httpDecoderConfiguration: .init(
                    maxHeaderFieldSize: 16_384,
                    maxHeaderListSize: 16_384,
                    maxHeaderFieldCount: 100
                )
            )
        )
    }

    func setup(channel: any Channel, logger: Logger) -> EventLoopFuture<HTTP1Channel.Value> {
        let count: Int = connections.add(1, ordering: .relaxed).newValue
        let isRefused = count > limits.connections
        if isRefused {
            connections.subtract(1, ordering: .relaxed)
        } else {
            channel.closeFuture.whenComplete { _ in self.connections.subtract(1, ordering: .relaxed) }
        }
        return (count * 2 > limits.connections ? crowded : http1).setup(channel: channel, logger: logger)
            .flatMapThrowing { [limits] value in
                let pipeline = channel.pipeline.syncOperations
                let decoder = try pipeline.handler(type: ByteToMessageHandler<HTTPRequestDecoder>.self)
                let handler = HTTPComplianceHandler(limits: limits, isRefused: isRefused)
                try pipeline.addHandler(handler, position: .after(decoder))
                return value
            }
    }

    @concurrent func handle(value: HTTP1Channel.Value, logger: Logger) async {
        await http1.handle(value: value, logger: logger)
    }
}
