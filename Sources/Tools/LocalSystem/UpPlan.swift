package import BrokerNode
import Curl
package import Operations
import OrderEvents
import ProductCatalog
import RabbitMQ
import ServiceKit
package import SystemPackage

/// Everything that `orderctl up` decides before it starts anything.
package struct UpPlan: Sendable {
    /// A program to keep running.
    struct Program: Sendable {
        /// `order-service` or `inventory-worker-1`.
        var name: String
        var service: String
        var executable: FilePath
        var arguments: [String] = []
        var environment: [String: String]
        /// The HTTP port of the order service or the dashboard, or the admin port of a worker.
        var port: UInt16
        var isWorker: Bool { name.hasPrefix("\(service)-worker") }
    }

    package let directory: FilePath
    /// The directory in which the programs run: they look for `Config/catalog.csv` and other files below it.
    let workingDirectory: FilePath
    /// The private broker; `nil` if `RABBITMQ_URL` names one.
    package private(set) var node: NodeSettings?
    /// The broker's address with the operator's login, or the address of `RABBITMQ_URL`.
    let rabbitmq: String
    package let location: SystemLocation
    /// With the token.
    package let dashboard: String
    /// The order service is the first.
    private(set) var programs: [Program] = []
    /// All exchanges, queues and bindings that the programs need.
    private(set) var topology = Topology.sharedExchanges
    /// Messages for the user, for example about a default port that is taken.
    private(set) var notes: [String] = []
    /// The notes about settings files whose services are left out. They are printed again when the system is ready.
    package let unusedFiles: [String]
    private let logins: BrokerLogins
    private let folder: ProgramFolder
    let configuration: FilePath
    let httpServices: [String]
    /// The environment of the workers of each service that is built, even if none of them starts with the system.
    private var workerEnvironments: [String: [String: String]] = [:]
    /// The variables that the further workers read, by service.
    private var workerVariables: [String: Set<String>] = [:]
    /// The environment of `up` itself.
    let inherited: [String: String]

    /// `counts` contains the number of workers by service; the default is one for each service with a settings file.
    init(
        in directory: FilePath,
        workers counts: [String: Int],
        programs folder: ProgramFolder = .own,
        environment: [String: String],
        current: FilePath
    ) throws {
        // `up` uses these three itself. The programs read the files of other secrets.
        var environment = try SecretFile.resolve(
            ["rabbitmq.url", "database.url", "http.keys"],
            in: environment.filter { !$0.value.isEmpty }
        )
        configuration = try folder.configuration(environment: environment, current: current)
        self.directory = directory
        let found = folder.httpServices(in: configuration)
        httpServices = found.names
        notes = found.warnings
        unusedFiles = found.problems
        var folder = folder
        for service in httpServices { folder.added[service] = try Self.link(for: service, to: folder, in: directory) }
        self.folder = folder
        workingDirectory =
            configuration.lastComponent == "Config" ? configuration.removingLastComponent() : current
        if Self.lacksCatalog(configuration, workingDirectory: workingDirectory, environment: environment) {
            environment["CATALOG_FILE"] = Catalog.sampleName
            notes.append("Inventory starts with the sample catalog. To use your own, run `orderctl init`, and edit it.")
        }
        inherited = environment
        let services = folder.builtServices()
        let configured = folder.services(configuredIn: configuration, environment: environment)
        let workers = try Self.workers(counts, configured: configured, built: services)

        let brokerFiles = environment["RABBITMQ_URL"] == nil ? configuration.appending("rabbitmq") : nil
        let users =
            try [OrderEvents.orderService] + services
            + (brokerFiles.map(BrokerDefinitions.init(inFolder:))?.users ?? [])
        logins = try BrokerLogins.loadOrCreate(in: UpDirectory.logins(in: directory), for: users)
        if let brokerFiles {
            node = NodeSettings(
                directory: directory.appending("rabbitmq"),
                configuration: brokerFiles,
                ports: try .free(
                    amqp: Self.port(5_672, for: "RabbitMQ", &notes),
                    management: Self.port(15_672, for: "the management UI", &notes)
                ),
                logins: logins,
                additionalUsers: services
            )
            node?.marks = OrphanedProcesses.mark("rabbitmq", in: directory)
        }
        // The settings check reports a value that is not a port.
        let wantedPort = environment["HTTP_PORT"].flatMap { UInt16($0) } ?? 8_001
        let httpPort = try Self.port(wantedPort, for: "the order service", &notes)

        rabbitmq = node?.url ?? environment["RABBITMQ_URL"] ?? ""
        var flags = [
            "--order-service-url=http://127.0.0.1:\(httpPort)", "--order-service-key=\(logins.operatorKey)",
        ]
        if let node { flags += ["--rabbitmq-url=\(node.url)", "--management-url=\(node.managementURL)"] }
        var reader = SettingsReader(of: "orderctl", flags: flags, environment: environment)
        location = SystemLocation(reading: &reader)
        try reader.finish()
        node?.publishers = location.publishers
        for service in location.publishers where !services.contains(service) {
            notes.append("broker.publishers names \(service), which is not a service of this system.")
        }
        let dashboardPort = try Self.port(UInt16(clamping: location.dashboard.port), for: "the dashboard", &notes)
        dashboard = "http://127.0.0.1:\(dashboardPort)/?token=\(DashboardSettings.token(for: logins.operatorKey))"

        try addPrograms(workers, of: services, configured: configured, httpPort: httpPort)
        programs.append(try dashboardProgram(port: dashboardPort))
        notes += ignoredSettings()
    }

    /// Describes the settings in files that have no effect, because `up` itself sets their variables.
    func ignoredSettings() -> [String] {
        // A service without workers can get some later.
        var environments = Dictionary(uniqueKeysWithValues: workerEnvironments.map { ("\($0.key)-worker", $0.value) })
        for program in programs { environments[program.executable.lastComponent?.string ?? ""] = program.environment }
        // `up` takes these from the file, or they are meant for commands without a running `up`.
        let respected = ["http.keys", "dashboard.port", "order.service.key"]
        let fixed = ["admin.port", "dashboard.database"]
        return environments.sorted { $0.key < $1.key }
            .flatMap { SettingsSources(program: $0.key, arguments: [], environment: $0.value).overriddenKeys }
            .compactMap { key, variable, location in
                let isDatabase = key == "database.url"
                let isChosenByUser = isDatabase ? postgreSQL != nil : inherited[variable] != nil && !fixed.contains(key)
                guard !isChosenByUser, !respected.contains(key) else { return nil }
                let remedy =
                    isDatabase
                    ? "keeps the databases in its directory, unless DATABASE_URL names a PostgreSQL server"
                    : fixed.contains(key) ? "sets it" : "sets it, unless you set \(variable)"
                return "\(key) in \(location) is ignored: `up` \(remedy)."
            }
    }

    private mutating func addPrograms(
        _ workers: [(service: String, name: String)],
        of services: [String],
        configured: [String],
        httpPort: UInt16
    ) throws {
        for service in services {
            var variables = environment(of: service)
            variables["HTTP_KEYS"] = keys(of: "\(service)-worker", variables)
            workerEnvironments[service] = variables
        }
        programs = try [orderService(port: httpPort)] + workers.map(worker)
        // If the workers of a service are started later, its queue already contains the events published before.
        let later = configured.filter { service in !workers.contains { $0.service == service } }
        for service in programs.map(\.service) + later {
            topology = topology + ConfiguredTopology(of: service, environment: environment(of: service)).topology
        }
    }

    private static func port(_ preferred: UInt16, for user: String, _ notes: inout [String]) throws -> UInt16 {
        if preferred == 0 { return try FreePort.reserve() }
        let port = try FreePort.reserve(preferring: preferred)
        if port != preferred { notes.append("Port \(preferred) is taken; \(user) uses \(port).") }
        return port
    }

    private func dashboardProgram(port: UInt16) throws -> Program {
        var variables = inherited
        variables["CONFIG_DIRECTORY"] = configuration.string
        variables["UP_DIRECTORY"] = directory.string
        variables["ORDER_SERVICE_KEY"] = logins.operatorKey
        variables["DASHBOARD_PORT"] = "\(port)"
        variables["LOG_FORMAT"] = inherited["LOG_FORMAT"] ?? "pretty"
        // `up` checks at 127.0.0.1 whether the dashboard is ready.
        if variables["DASHBOARD_HOST"] != "0.0.0.0" { variables["DASHBOARD_HOST"] = nil }
        variables["DASHBOARD_DATABASE"] = DashboardSettings.database(in: directory)
        variables.merge(OrphanedProcesses.mark("dashboard", in: directory)) { $1 }
        return Program(
            name: "dashboard",
            service: "dashboard",
            executable: try folder.program("orderctl"),
            arguments: ["dashboard"],
            environment: variables,
            port: port
        )
    }

    private static func lacksCatalog(
        _ configuration: FilePath,
        workingDirectory: FilePath,
        environment: [String: String]
    ) -> Bool {
        let flags: [String] = ["--config-directory=\(configuration)"]
        var reader = SettingsReader(of: "inventory-worker", flags: flags, environment: environment)
        return Catalog.file(reading: &reader) == Catalog.defaultFile && !ProgramFolder.isFullCopy(configuration)
            && !workingDirectory.appending(Catalog.defaultFile).exists
    }

    private func orderService(port: UInt16) throws -> Program {
        let name = OrderEvents.orderService
        var variables = environment(of: name)
        variables["HTTP_KEYS"] = keys(of: name, variables)
        variables["HTTP_PORT"] = "\(port)"
        variables.merge(OrphanedProcesses.mark(name, in: directory)) { $1 }
        let executable = try folder.program(name)
        return Program(name: name, service: name, executable: executable, environment: variables, port: port)
    }

    package func hasManagementUI() async -> Bool {
        let http = HTTPClient(connections: 1, authorities: location.broker.security.authorities)
        let page = HTTPRequest(
            "GET",
            "\(location.management)/",
            timeout: .seconds(2),
            responseLimit: .truncate(at: 64 << 10)
        )
        let response = try? await http.send(page)
        return response?.status == 200 && response?.text.contains("RabbitMQ") == true
    }

    /// The services whose workers `up` can start, sorted.
    var services: [String] { workerEnvironments.keys.sorted() }

    func executable(of service: String) -> FilePath {
        folder.added[service] ?? folder.path.appending("\(service)-worker")
    }

    /// Gives each worker that reads `order.service.url` that address, and a key of its own with the scope
    /// `orders:write`. Its settings file has priority. The environment does not, because its values are for `orderctl`.
    ///
    /// - Parameter variables: Those that the workers read, by service.
    mutating func connectClients(reading variables: [String: Set<String>]) {
        workerVariables = variables
        for service in services where variables[service]?.contains("ORDER_SERVICE_URL") == true {
            let file = SettingsReader(of: "\(service)-worker", environment: ["CONFIG_DIRECTORY": configuration.string])
            guard !file.isSet("order.service.url") else { continue }
            var added = ["ORDER_SERVICE_URL": location.orderService]
            if !file.isSet("order.service.key") {
                // Derived, so that a worker that was started by hand can keep it while `up` restarts.
                let key = Hex.text(Digest.hmacSHA256(Array(service.utf8), key: Array(logins.operatorKey.utf8)))
                let entry = APIKeys.entry(name: String("up-\(service)".prefix(64)), scopes: "orders:write", key: key)
                programs[0].environment["HTTP_KEYS"]? += ",\(entry)"
                added["ORDER_SERVICE_KEY"] = key
            }
            workerEnvironments[service]?.merge(added) { $1 }
            for index in programs.indices where programs[index].service == service {
                programs[index].environment.merge(added) { $1 }
            }
        }
    }

    /// Describes a worker, and reserves its admin port.
    func worker(of service: String, named name: String) throws -> Program {
        let executable = executable(of: service)
        let port = try FreePort.reserve()
        var variables = workerEnvironments[service] ?? [:]
        variables["ADMIN_PORT"] = "\(port)"
        variables.merge(OrphanedProcesses.mark(name, in: directory)) { $1 }
        return Program(name: name, service: service, executable: executable, environment: variables, port: port)
    }

    /// The settings for workers that are started by hand, by key.
    ///
    /// A service that `up` does not know has no logins of its own, so it gets those of the operator.
    var workerSettings: [String: String] {
        var common: [String: String] = [:]
        common["http.keys"] = inherited["HTTP_KEYS"]
        for name in ["ca", "certificate", "key"] {
            guard let file = inherited["RABBITMQ_\(name.uppercased())"], file != "system", file != "none" else {
                continue
            }
            // The worker may run in another directory.
            common["rabbitmq.\(name)"] = workingDirectory.pushing(FilePath(file)).string
        }
        common["rabbitmq.url"] = rabbitmq
        common["database.url"] = postgreSQL
        return common
    }

    /// The variables for a worker that is started by hand, by service. With another transport, filter or database than
    /// its siblings, it would handle its share of the events differently. Unrelated variables may contain secrets.
    var sharedEnvironments: [String: [String: String]] {
        let prefixes = [
            "CONFIG_DIRECTORY", "RABBITMQ_URL", "RABBITMQ_HEARTBEAT", "DATABASE_", "DATA_RETENTION", "WORKER_",
            "RETRY_", "BREAKER_",
            "CATALOG_", "CUSTOMERS_", "SHOP_", "SMTP_", "WEBHOOK_", "PERSONAL_",
        ]
        // These concern one process, or ``workerSettings`` has them.
        let others = ["ADMIN_", "HTTP_KEYS", "LOG_", "OTEL_", "RABBITMQ_"]
        return workerEnvironments.reduce(into: [:]) { shared, entry in
            let own = entry.key.uppercased().replacing("-", with: "_") + "_"
            let read = workerVariables[entry.key, default: []].filter { !others.contains(where: $0.hasPrefix) }
            shared[entry.key] = entry.value.filter { name, _ in
                (prefixes + [own]).contains(where: name.hasPrefix)
                    || read.contains { [$0, "\($0)_FILE"].contains(name) }
            }
        }
    }

    /// The value of `DATABASE_URL`, if it names a PostgreSQL server.
    private var postgreSQL: String? { inherited["DATABASE_URL"].flatMap { $0.hasPrefix("postgres") ? $0 : nil } }

    /// If `DATABASE_URL` has the login of an administrator, gives each service a login that cannot read the data of the
    /// others.
    mutating func createDatabaseLogins() async throws {
        guard let url = postgreSQL else { return }
        var logins: [String: String] = [:]
        for service in [OrderEvents.orderService] + services {
            guard let password = self.logins.password(of: service) else { continue }
            do {
                guard let own = try await Self.createLogin(of: service, password, at: url) else { return }
                logins[service] = own
            } catch let error as DatabaseError {
                guard !error.isOutage else {
                    throw CommandError.unavailable("Cannot create the database logins; check DATABASE_URL. (\(error))")
                }
                // For example, the server may permit only peer authentication.
                return notes.append("All services use the database login in DATABASE_URL, not their own: \(error)")
            }
        }
        for index in programs.indices {
            if let url = logins[programs[index].service] { programs[index].environment["DATABASE_URL"] = url }
        }
        for (service, url) in logins { workerEnvironments[service]?["DATABASE_URL"] = url }
    }

    /// Retries for 10 s if the server is unavailable, because it may be starting.
    private static func createLogin(of service: String, _ password: String, at url: String) async throws -> String? {
        let deadline = ContinuousClock.now + .seconds(10)
        while true {
            do throws(DatabaseError) {
                return try Database.createLogin(of: service, password: password, at: url)
            } catch {
                guard error.kind == .unavailable, .now < deadline else { throw error }
            }
            try await Task.sleep(for: .milliseconds(500))
        }
    }

    /// The environment of `up`, with the variables that it sets for the service.
    func environment(of service: String) -> [String: String] {
        var variables = inheritable(inherited, by: service)
        variables["CONFIG_DIRECTORY"] = configuration.string
        // One name for all programs would make traces useless.
        variables["OTEL_SERVICE_NAME"] = nil
        variables["RABBITMQ_URL"] = node?.url(of: service) ?? rabbitmq
        // `up` connects to the admin ports at 127.0.0.1, so workers must listen on that address or on all addresses.
        if variables["ADMIN_HOST"] != "0.0.0.0" { variables["ADMIN_HOST"] = nil }
        // Each service has its own database. Only a PostgreSQL server can be shared.
        variables["DATABASE_URL"] = postgreSQL ?? "sqlite:\(directory.appending("\(service).db"))"
        let defaults = [
            "LOG_FORMAT": "pretty", "NOTIFICATION_DIRECTORY": directory.appending("mail").string,
        ]
        return variables.merging(defaults) { given, _ in given }
    }

    /// The workers to start, sorted by service.
    static func workers(
        _ counts: [String: Int],
        configured: [String],
        built: [String]
    ) throws(CommandError) -> [(service: String, name: String)] {
        for service in counts.keys.sorted() where !built.contains(service) {
            throw .usage(
                "there is no \(service)-worker in the directory of orderctl; services: \(built.joined(separator: ", "))."
                    + serviceSuggestion(for: service, among: built)
            )
        }
        return built.flatMap { service in
            WorkerCount.names(of: service, count: counts[service] ?? (configured.contains(service) ? 1 : 0))
                .map { (service, $0) }
        }
    }

    /// The value of `http.keys` for a program: its own setting and the operator's key.
    private func keys(of program: String, _ environment: [String: String]) -> String {
        let entry: String = logins.operatorKeyEntry
        var reader = SettingsReader(of: program, environment: environment)
        let keys = reader.text("http.keys", default: "none", isSecret: true, "")
        if keys == "none" { return "local,\(entry)" }
        // The names of keys must differ.
        return keys.contains("\(BrokerLogins.operatorName)/") ? "\(keys),up-\(entry)" : "\(keys),\(entry)"
    }
}
