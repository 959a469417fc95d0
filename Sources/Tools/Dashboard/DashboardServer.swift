import FoundationEssentials
package import Operations
import ServiceKit
import ServiceLifecycle
import SystemPackage
import UnixSignals

/// Runs the dashboard: its HTTP server, the monitors of the system, and the replays that operators have started.
package enum DashboardServer {
    /// Runs until SIGTERM or SIGINT, and passes the address with the token to `announce`.
    package static func run(
        port: Int?,
        locate: @escaping @Sendable () async throws -> SystemLocation,
        announce: @escaping @Sendable (String) -> Void
    ) async throws {
        let environment = ProcessInfo.processInfo.environment
        let flags = port.map { ["--dashboard-port=\($0)"] } ?? []
        var reader = SettingsReader(of: "orderctl", flags: flags, environment: environment)
        let settings = SystemLocation(reading: &reader)
        try reader.finish()
        // An invalid value has its default, because variables such as LOG_FORMAT may be meant for another program.
        let logger = LogSettings(reading: &reader).logger(label: "dashboard")
        let configuration = try ProgramFolder.own.configuration(environment: environment)
        // If a system is running, its address is in up.json. If it is starting, the pages say so.
        let isStartedByUp = environment[OrphanedProcesses.variable] != nil
        let running = isStartedByUp ? nil : try await locate()
        let token = DashboardSettings.token(for: running?.key ?? settings.key)
        let dashboard = settings.dashboard
        let store = try RepairStore((running ?? settings).dashboard.database)
        defer { store.close() }

        let recorder = LoadRecorder(locate: locate)
        let missingEvents = MissingEventsMonitor(
            locate: locate,
            interval: dashboard.checkInterval,
            logger: logger
        )
        let monitor = SystemMonitor(locate: locate, recorder: recorder, missingEvents: missingEvents)
        let engine = ReplayEngine(store: store, locate: locate)
        let pages = DashboardPages(
            monitor: monitor,
            store: store,
            templates: try DashboardTemplates(directory: configuration.appending("dashboard")),
            // Only a dashboard that `up` has started has the environment of the workers.
            hasExamples: isStartedByUp && ExampleOrders.areHarmless(environment: environment)
        )
        let listening = AsyncStream.makeStream(of: Void.self)
        let server = HTTPServer(
            router: DashboardRoutes(
                pages: pages,
                access: DashboardAccess(token: token, keys: dashboard.keys, port: dashboard.port)
            )
            .router(),
            host: dashboard.host,
            port: dashboard.port,
            portKey: "dashboard.port",
            limits: HTTPLimits(connections: 100),
            logger: BrokerSession.silent
        ) { port in
            // `orderctl up` prints the address itself.
            if !isStartedByUp { announce("http://127.0.0.1:\(port)/?token=\(token)") }
            listening.continuation.finish()
        }
        let background = ClosureService {
            await cancelWhenGracefulShutdown {
                // Scripts read the address from the first line, so no log line may precede it.
                for await _ in listening.stream {}
                if let note = await running?.noteOnEarlierDiscards() { logger.configurationWarning(note) }
                await withTaskGroup(of: Void.self) { group in
                    group.addTask { await engine.run(logger: logger) }
                    group.addTask { try? await monitor.run() }
                    group.addTask { try? await recorder.run() }
                    group.addTask { try? await missingEvents.run() }
                }
            }
        }
        let group = ServiceGroupConfiguration(
            services: [background, server],
            gracefulShutdownSignals: [.sigterm, .sigint],
            logger: BrokerSession.silent
        )
        try await ServiceGroup(configuration: group).run()
    }
}
