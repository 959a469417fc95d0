import ArgumentParser
import FoundationEssentials
import OrderEvents
import RabbitMQ
import ServiceKit
import SystemPackage

/// The options that most commands share: the addresses of the system, and the output format.
struct LocationOptions: ParsableArguments {
    @Option(help: "Directory of a running `orderctl up` (UP_DIRECTORY; default .run).")
    var directory: String?

    @Option(help: "Address of the order service (ORDER_SERVICE_URL).")
    var orderService: String?

    @Option(name: .customLong("rabbitmq-url"), help: "Address of the broker (RABBITMQ_URL).")
    var rabbitmqURL: String?

    @Option(
        name: .customLong("management-url"),
        help: "Address of the broker's management API (MANAGEMENT_URL)."
    )
    var managementURL: String?

    /// Accepted for scripts that were written when commands read the databases themselves.
    @Option(name: .customLong("database-url"), help: .hidden)
    var databaseURL: String?

    @Flag(help: "Print JSON instead of tables.")
    var json = false

    /// Finds the system. The order of priority is: flag, running `up`, environment variable, settings file, default.
    ///
    /// It throws a `SettingsError` with all invalid settings, or a ``CommandError`` if the user named a directory
    /// without a running system. The parameters are the values of flags that only some commands have.
    func locate(
        retryDelays: String? = nil,
        analyticsURL: String? = nil,
        databases: String? = nil
    ) async throws -> SystemLocation {
        let environment = ProcessInfo.processInfo.environment
        let directory = UpDirectory.choose(directory, environment: environment)
        let up = try UpFile.running(in: directory)
        try checkDatabases(databases, belongTo: up == nil ? nil : directory, environment)
        let isOwnAnalytics = analyticsURL.map { up?.workers["analytics"]?.contains($0) == true } ?? true
        var flags = [
            "order-service-url": orderService, "rabbitmq-url": rabbitmqURL, "management-url": managementURL,
            "retry-delays": retryDelays, "analytics-url": analyticsURL,
        ]
        .compactMapValues { $0 }
        // The key and the management API of `up` belong to its own order service and broker.
        let found = [
            "order-service-url": up?.orderService,
            "order-service-key": orderService == nil && isOwnAnalytics ? up?.key : nil,
            "rabbitmq-url": up?.rabbitmq, "management-url": rabbitmqURL == nil ? up?.management : nil,
            "retry-delays": up?.environments?.values.first?["RETRY_DELAYS"],
            "dashboard-database": up.map { _ in DashboardSettings.database(in: directory) },
        ]
        .compactMapValues { $0 }.filter { flags[$0.key] == nil }
        flags.merge(found) { flag, _ in flag }
        let sources = SettingsSources(
            program: "orderctl",
            arguments: flags.map { "--\($0.key)=\($0.value)" },
            environment: environment,
            origins: Dictionary(
                uniqueKeysWithValues: found.keys.map { key in
                    (key.replacing("-", with: "."), UpFile.path(in: directory).string)
                }
            )
        )
        var reader = SettingsReader(sources)
        var location = SystemLocation(reading: &reader)
        try reader.finish()
        if let up {
            location.isUp = true
            location.workers.merge(up.workers.filter { $0.key != "analytics" || analyticsURL == nil }) { $1 }
            location.startedByHand = RunningSystem.instances(in: directory.string)
                .filter { $0.service != "analytics" || analyticsURL == nil }
            location.processes = up.processes
            location.scalableServices = up.scalableServices ?? []
        } else {
            let isNamed = UpDirectory.isNamed(self.directory, environment: environment)
            try UpDirectory.checkSettingsFallback(in: directory, isNamed: isNamed)
        }
        return location
    }

    /// Refuses `--database-url` and `--databases` if they name other data than the running `up` uses.
    private func checkDatabases(
        _ folder: String?,
        belongTo directory: FilePath?,
        _ environment: [String: String]
    ) throws(CommandError) {
        func isOwn(_ path: FilePath) -> Bool {
            let current = FilePath(FileManager.default.currentDirectoryPath)
            return directory.map { current.pushing($0).lexicallyNormalized() }
                == current.pushing(path).lexicallyNormalized()
        }
        let isOwnURL = databaseURL.map { url in
            url.hasPrefix("sqlite:")
                ? isOwn(FilePath(String(url.trimmingPrefix("sqlite:"))).removingLastComponent())
                : url == environment["DATABASE_URL"]
        }
        guard isOwnURL == false || folder.map({ isOwn(FilePath($0)) }) == false else { return }
        throw .usage(
            "--database-url and --databases must name the data of the running system, because orderctl reads it through "
                + "the services. For another system, use --directory, or set ORDER_SERVICE_URL and INVENTORY_URL."
        )
    }
}

/// The addresses of the system, and the login for each.
struct SystemLocation: Sendable {
    /// The base URL, without a login.
    var orderService: String
    /// The login in the URL of the order service, for a proxy.
    var orderServiceLogin: URLLogin?
    /// The API key for the order service and the workers, a secret.
    var key: String?
    var broker: BrokerSettings
    /// The base URL of the management API, which accepts the login of the broker's URL.
    var management: String
    var retry: RetrySchedule
    var dashboard: DashboardSettings
    /// Whether `orderctl up` is running in the directory.
    var isUp = false
    /// The services that `orderctl scale` accepts.
    var scalableServices: [String] = []
    fileprivate var workers: [String: [String]] = [:]
    fileprivate var processes: [UpFile.Process] = []
    fileprivate(set) var startedByHand: [RunningSystem.Instance] = []

    /// The services whose workers `up` runs or the settings name, sorted.
    var services: [String] { workers.keys.sorted() }

    /// The base URLs of a service's workers, including those that were started by hand.
    func workers(of service: String) -> [String] {
        let listed = workers[service] ?? []
        return listed + startedByHand.filter { $0.service == service && !listed.contains($0.admin) }.map(\.admin)
    }

    /// Describes the instance with a base URL so that an operator can find its log.
    func instance(of service: String, at address: String) -> String {
        let name =
            processes.first { $0.admin == address }?.name
            ?? startedByHand.first { $0.admin == address }.map { "\(service)-worker (process \($0.pid))" }
        return "\(name ?? service) at \(address)"
    }

    /// Reads the settings of `orderctl`.
    init(reading reader: inout SettingsReader) {
        func baseURL(_ address: WebAddress) -> String {
            address.url.hasSuffix("/") ? String(address.url.dropLast()) : address.url
        }
        let address = reader.value(
            "order.service.url",
            default: nil,
            shownAs: "http://127.0.0.1:8001",
            isSecret: true,
            "the order service"
        ) { text throws(InvalidValue) in try WebAddress(text) }
        orderService = address.map(baseURL) ?? "http://127.0.0.1:8001"
        orderServiceLogin = address?.login
        key = reader.value(
            "order.service.key",
            default: nil,
            shownAs: "none",
            isSecret: true,
            "the API key for all services"
        ) { text throws(InvalidValue) in
            guard text.wholeMatch(of: /[!-~]{1,256}/) != nil else {
                throw InvalidValue("must be 1 to 256 visible ASCII characters")
            }
            return text
        }
        broker = BrokerSettings(reading: &reader, connectionName: "orderctl")
        // A command waits 10 s for a connection, which must be enough to try another node.
        if broker.endpoints.count > 1 { broker.connectTimeout = .seconds(3) }
        management = reader.value(
            "management.url",
            default: Self.managementURL(of: broker.endpoints[0]),
            shownAs: "port 15672 of the broker's host; for amqps, port 15671 with https",
            isSecret: true,
            "the broker's management API"
        ) { text throws(InvalidValue) in baseURL(try WebAddress(text)) }
        retry = RetrySchedule(reading: &reader)
        dashboard = DashboardSettings(reading: &reader)
        let services = Set(["analytics", "inventory", "notification"] + ProgramFolder.own.builtServices())
        for service in services where !reader.keys.contains("\(service).url") {
            workers[service] = reader.value(
                "\(service).url",
                default: nil,
                shownAs: "none",
                isSecret: true,
                "the admin address of a worker"
            ) { text throws(InvalidValue) in [baseURL(try WebAddress(text))] }
        }
    }

    /// The default address of the management API.
    static func managementURL(of endpoint: Endpoint) -> String {
        let host = endpoint.host.contains(":") ? "[\(endpoint.host)]" : endpoint.host
        // This address receives the same login as the AMQP port. If that uses TLS, this must use TLS, too.
        return endpoint.usesTLS ? "https://\(host):15671" : "http://\(host):15672"
    }
}

/// The settings of `orderctl dashboard`.
struct DashboardSettings: Sendable {
    var host: String
    var port: Int
    /// The clients that may use it besides the owner of the token.
    var keys: APIKeys?
    /// Replays, discarded messages, and who did what.
    var database: DatabaseLocation

    init(reading reader: inout SettingsReader) {
        host = reader.text("dashboard.host", default: "127.0.0.1", "address of the dashboard")
        port = reader.integer("dashboard.port", in: 0...65_535, default: 8_002, "its port; 0 for a free port")
        keys = reader.value(
            "dashboard.keys",
            default: nil,
            shownAs: "none",
            isSecret: true,
            "API keys for the dashboard, in the format of http.keys"
        ) { text throws(InvalidValue) in try APIKeys(text) }
        database = DatabaseLocation(reading: &reader, key: "dashboard.database", service: "dashboard")
    }

    /// The value of `dashboard.database` for a system that `orderctl up` runs.
    static func database(in directory: FilePath) -> String { "sqlite:\(directory.appending("dashboard.db"))" }

    /// The secret in the address of the dashboard. With the same API key, it is the same after a restart.
    static func token(for key: String?) -> String {
        let secret = key ?? UUIDv7.next().description
        return String(Hex.text(Digest.sha256(Array("dashboard \(secret)".utf8))).prefix(32))
    }
}
