import CLinux
import CoreMetrics
import Curl
import FoundationEssentials
import Glibc
public import Logging
import OrderEvents
public import ServiceLifecycle
import UnixSignals

/// The main function of a program that runs until it is stopped: settings, log, metrics, services, exit code.
///
/// ```swift
/// @main enum OrderServiceProgram {
///     static func main() async {
///         await Program(name: "order-service", summary: "accepts orders", settings: Settings.init(reading:)) {
///             settings, context in [ … services in the order in which they start … ]
///         }.main()
///     }
/// }
/// ```
public struct Program<Settings: Sendable>: Sendable {
    private let name: String
    private let summary: String
    private let readSettings: @Sendable (inout SettingsReader) -> Settings
    private let shutdownTimeout: @Sendable (Settings) -> Duration
    private let makeServices: @Sendable (Settings, ProgramContext) async throws -> [any Service]
    /// For `--check-settings`: reads the files that the settings name.
    var checkFiles: @Sendable (Settings, Logger) throws -> Void = { _, _ in }

    var arguments: [String] = Array(CommandLine.arguments.dropFirst())

    /// Describes a program; ``main()`` runs it.
    ///
    /// - Parameters:
    ///   - name: Name of the executable. The settings file is `Config/<name>.yaml`.
    ///   - summary: What the program does, for `--help`.
    ///   - settings: Reads the program's own settings; the reader collects the problems.
    ///   - shutdownTimeout: Time from SIGTERM until services that are still running are cancelled. Default 30 s.
    ///   - services: Creates the services in the order in which they start; they stop in the reverse order. An
    ///     ``ExplainedError`` decides the exit code.
    public init(
        name: String,
        summary: String,
        settings: @escaping @Sendable (inout SettingsReader) -> Settings,
        shutdownTimeout: @escaping @Sendable (Settings) -> Duration = { _ in .seconds(30) },
        services: @escaping @Sendable (Settings, ProgramContext) async throws -> [any Service]
    ) {
        self.name = name
        self.summary = summary
        readSettings = settings
        self.shutdownTimeout = shutdownTimeout
        makeServices = services
    }

    /// Runs until SIGTERM, SIGINT or an error, then ends the process with an ``ExitCode``.
    public func main() async -> Never {
        // Writing to a closed pipe or socket then fails with an error instead of ending the process.
        signal(SIGPIPE, SIG_IGN)
        // Databases and mail files contain personal data.
        umask(0o077)
        // A thread that wakes up does not interrupt a running one (`SCHED_BATCH`).
        // A broker on the same machine can then deliver several messages before the worker runs, which handles them
        // together.
        clinux_batch_process()
        // For a service's own calls of `print`; the log does not use this buffer.
        clinux_line_buffer_stdout()
        let code = await run(
            arguments: arguments,
            environment: ProcessInfo.processInfo.environment
        )
        LineWriter.standardOutput.flush(timeout: .seconds(2))
        LineWriter.standardError.flush(timeout: .seconds(2))
        exit(code.rawValue)
    }

    private func run(arguments: [String], environment: [String: String]) async -> ExitCode {
        let sources = SettingsSources(program: name, arguments: arguments, environment: environment)
        let (settings, log, tracing, reader) = readSettings(from: sources)
        switch sources.commandLine.request {
        case .help:
            LogOutput.standardOutput.write(Array(reader.help(summary: summary).utf8))
            return .ok
        case .version:
            LogOutput.standardOutput.write(Array("\(name) \(ProgramVersion.text)\n".utf8))
            return .ok
        case .checkSettings, .run: break
        }
        do {
            try reader.finish()
            try Timestamp.checkZone(environment: environment)
            log.bootstrap(isColorAllowed: environment["NO_COLOR"] == nil)
            let warnings: [String] =
                reader.warnings + [Timestamp.zoneWarning(environment: environment)].compactMap(\.self)
            if sources.commandLine.request == .checkSettings {
                let logger = Logger(label: name)
                warnings.forEach(logger.configurationWarning)
                try checkFiles(settings, logger)
            } else {
                try await serve(settings, tracing, warnings: warnings)
            }
            return .ok
        } catch {
            let known = error as? any ExplainedError
            // Some settings, such as the path of a database, turn out to be wrong only when they are used.
            let text = known.map { sources.addingOrigin(to: $0.explanation) } ?? LogText.escaped(error.text)
            LogOutput.standardError.write(Array("\(name): \(text)\n".utf8))
            return known?.exitCode ?? .failure
        }
    }

    /// Reads all settings; ``SettingsReader/finish()`` reports the problems.
    func readSettings(from sources: SettingsSources) -> (Settings, LogSettings, TracingSettings, SettingsReader) {
        var reader = SettingsReader(sources)
        let log = LogSettings(reading: &reader)
        let tracing = TracingSettings(reading: &reader, program: name)
        return (readSettings(&reader), log, tracing, reader)
    }

    private func serve(_ settings: Settings, _ tracing: TracingSettings, warnings: [String]) async throws {
        let context = ProgramContext(name: name)
        MetricsSystem.bootstrap(context.metrics)
        context.metrics.addProcessMetrics()
        context.logger.info("Starting", metadata: ["version": "\(ProgramVersion.text)"])
        warnings.forEach(context.logger.configurationWarning)
        // It stops last, so that it sends the spans of all other services.
        let tracer = OTLPTracer(tracing, metrics: context.metrics, logger: context.logger)
        tracer?.install()
        let services: [any Service] =
            try await [tracer?.exporter].compactMap(\.self) + makeServices(settings, context)
            + [ReadinessService(health: context.health)]
        var groupLogger = context.logger
        groupLogger.logLevel = max(groupLogger.logLevel, .error)
        var configuration = ServiceGroupConfiguration(
            // The default name lists all properties of a service by reflection, which delays the start by 7 ms.
            services: services.map { .init(service: $0, serviceName: "\(type(of: $0))") },
            gracefulShutdownSignals: [.sigterm, .sigint],
            logger: groupLogger
        )
        configuration.maximumGracefulShutdownDuration = shutdownTimeout(settings)
        configuration.maximumCancellationDuration = .seconds(5)
        try await ServiceGroup(configuration: configuration).run()
        context.logger.info("Stopped")
    }
}

extension Logger {
    /// Logs a problem with a setting or a file that does not prevent the start.
    public func configurationWarning(_ problem: String) {
        warning("Configuration warning", metadata: ["setting": "\(problem)"])
    }
}

/// The last service to start and the first to stop: makes `/health/ready` fail as soon as the program begins to stop.
private struct ReadinessService: Service {
    let health: HealthRegistry

    func run() async throws {
        try await gracefulShutdown()
        health.beginStopping()
    }
}

/// The objects that all parts of a running program share.
public struct ProgramContext: Sendable {
    /// The name of the executable, for example `order-service`.
    public let name: String
    /// The program's logger.
    public let logger: Logger
    /// The checks behind `/health/ready`.
    public let health = HealthRegistry()
    /// The metrics behind `/metrics`; also the backend of swift-metrics.
    public let metrics = PrometheusRegistry()

    init(name: String, logger: Logger? = nil) {
        self.name = name
        self.logger = logger ?? Logger(label: name)
    }
}
