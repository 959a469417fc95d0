package import Hummingbird
package import Logging
import OrderEvents
import ServiceLifecycle

/// The settings of a worker's HTTP server.
package struct AdminSettings: Sendable {
    /// `admin.host`
    package var host = "127.0.0.1"
    /// `admin.port`: 0 for a free port, nil (`off`) for none.
    package var port: Int? = 0
    /// `http.keys`
    package var keys = APIKeys.open

    package init() {}

    package init(reading settings: inout SettingsReader) {
        host = settings.text("admin.host", default: host, "address of the admin HTTP server")
        port = settings.value(
            "admin.port",
            default: port,
            shownAs: "0",
            "port of the admin HTTP server; 0 for a free port, off for none"
        ) { text throws(InvalidValue) in
            if text == "off" { return nil }
            guard let port = Int(text), (0...65_535).contains(port) else {
                throw InvalidValue("must be a whole number from 0 to 65535, or off")
            }
            return port
        }
        keys = APIKeys(reading: &settings, host: nil)
        if let system = settings.system { keys.addOperator(key: system.key) }
    }
}

/// A worker's HTTP server: health, metrics, and the calls that the service adds to the router.
///
/// Start it before the worker. It then stops after the worker, so that operators can monitor the shutdown.
package struct AdminServer: Service {
    private let settings: AdminSettings
    private let server: HTTPServer
    private let logger: Logger

    /// - Parameter router: Created with `settings.keys`.
    package init(
        _ settings: AdminSettings,
        router: Router<ServiceRequestContext>,
        health: HealthRegistry,
        metrics: PrometheusRegistry,
        logger: Logger,
        onListening: @escaping @Sendable (Int) -> Void = { _ in }
    ) {
        router.addOperatorRoutes(health: health, metrics: metrics)
        self.settings = settings
        self.logger = logger
        server = HTTPServer(
            router: router,
            host: settings.host,
            port: settings.port ?? 0,
            portKey: "admin.port",
            message: "Admin listening",
            logger: logger,
            onListening: onListening
        )
    }

    package func run() async throws {
        guard settings.port != nil else { return try await gracefulShutdown() }
        settings.keys.warnIfOpen(host: settings.host, logger)
        try await server.run()
    }
}

extension APIKeys {
    /// Logs a warning if clients on other machines need no key.
    package func warnIfOpen(host: String, _ logger: Logger) {
        guard let admission, !Loopback.contains(host) else { return }
        let message: Logger.Message =
            switch admission {
            case .open: "Authentication is disabled (http.keys=open): every client that reaches this address can use it"
            case .local:
                "Requests to this address need a key, but any client can avoid that by sending Host: localhost; set http.keys"
            }
        logger.warning(message, metadata: ["host": "\(host)"])
    }
}

extension Router where Context == ServiceRequestContext {
    /// Adds `/health/live`, `/health/ready` and `/metrics`.
    package func addOperatorRoutes(health: HealthRegistry, metrics: PrometheusRegistry) {
        // No check is run: restarting the program would not repair a broker or a database.
        get("/health/live") { _, _ in Response.json(HealthReport().json) }
        get("/health/ready") { _, _ in await health.report().response }
        get("/metrics") { _, _ in
            Response(
                status: .ok,
                headers: [.contentType: PrometheusRegistry.contentType],
                body: ResponseBody(byteBuffer: ByteBuffer(string: await metrics.collectedText()))
            )
        }
    }
}

extension HealthReport {
    /// `200`, or `503` if a check fails.
    package var response: Response {
        var response = Response.json(json)
        if !isHealthy { response.status = .serviceUnavailable }
        return response
    }
}
