import FoundationEssentials
package import OrderEvents
package import RabbitMQ
package import ServiceKit
import SystemPackage

/// The addresses of the system, and the login for each.
package struct SystemLocation: Sendable {
    /// The base URL, without a login.
    package var orderService: String
    /// The login in the URL of the order service, for a proxy.
    var orderServiceLogin: URLLogin?
    /// The API key for the order service and the workers, a secret.
    package var key: String?
    package var broker: BrokerSettings
    /// The base URL of the management API, which accepts the login of the broker's URL; empty if it is unknown.
    package var management: String
    var retry: RetrySchedule
    package var dashboard: DashboardSettings
    package var personalData: PersonalData
    /// The limit for each run of `pg_dump` or `pg_restore`.
    var backupTimeout: Duration
    /// The services whose logins may publish events.
    package var publishers: [String]
    /// Whether `orderctl up` is running in the directory.
    package var isUp = false
    /// The value of `--directory`.
    private(set) var namedDirectory: String?
    /// The services that `orderctl scale` accepts.
    var scalableServices: [String] = []
    /// The variables that `up` gives to the workers of each of them.
    private(set) var workerEnvironments: [String: [String: String]] = [:]
    private var workers: [String: [String]] = [:]
    private var processes: [UpFile.Process] = []
    /// The programs of `up` that keep ending soon after their start, by name.
    private(set) var startFailures: [String: UpFile.StartFailure] = [:]
    private var supervisedOrderService: String?
    /// All programs that were started by hand in the directory, including those of other systems.
    private var instances: [InstanceFolder.Instance] = []
    private(set) var startedByHand: [InstanceFolder.Instance] = []
    /// The setting `other.services`.
    private(set) var otherServices: [String] = []

    /// If ``management`` is on one of the broker's hosts, the same address on each of the others follows.
    var managementURLs: [String] {
        guard !management.isEmpty else { return [] }
        let hosts: [String] = broker.endpoints.map { $0.host.contains(":") ? "[\($0.host)]" : $0.host }
        guard let parts = management.wholeMatch(of: /(\w+:\/\/)(\[.*\]|[^:\/]+)(.*)/), hosts.contains(String(parts.2))
        else { return [management] }
        return hosts.map { "\(parts.1)\($0)\(parts.3)" }.reduce([management]) { $0.contains($1) ? $0 : $0 + [$1] }
    }

    /// The services whose workers `up` runs or the settings name, sorted.
    package var services: [String] { workers.keys.sorted() }

    /// The same, and the services whose workers were started by hand.
    package var servicesWithWorkers: [String] { Set(services + startedByHand.map(\.service)).sorted() }

    /// The base URLs of a service's workers, including those that were started by hand.
    func workers(of service: String) -> [String] {
        let listed = workers[service] ?? []
        let known: [String] = listed.map(Self.numeric)
        return listed + startedByHand.filter { $0.service == service && !known.contains($0.admin) }.map(\.admin)
    }

    /// The base URLs of the second processes of workers that `orderctl restart` is replacing. They run jobs, but need
    /// not be ready.
    func replacedWorkers(of service: String) -> [String] {
        processes.compactMap(\.replacedWorker).filter { $0.service == service }.compactMap(\.admin)
    }

    private static func numeric(_ url: String) -> String { url.replacing("//localhost:", with: "//127.0.0.1:") }

    /// Describes the instance with a base URL so that an operator can find its log.
    func instance(of service: String, at address: String) -> String {
        let name =
            processes.first { $0.admin == address }?.name
            ?? startedByHand.first { $0.admin == address }.map { "\(service)-worker (process \($0.pid))" }
        return "\(name ?? service) at \(address)"
    }

    /// The running process behind a base URL, if it is on this machine.
    func process(of service: String, at address: String) -> (name: String, pid: Int32, isSupervised: Bool)? {
        let isOrderService: Bool = address == supervisedOrderService
        if let process = processes.first(where: { isOrderService ? $0.name == service : $0.admin == address }) {
            return (process.name, process.pid, true)
        }
        return instances.first { $0.admin == Self.numeric(address) }
            .map { (service == OrderEvents.orderService ? service : "\(service)-worker", $0.pid, false) }
    }

    /// The page of a queue in the management UI, for a browser.
    package func page(ofQueue name: String) -> String {
        let path: String = "\(broker.endpoints[0].virtualHost.percentEncoded)/\(name.percentEncoded)"
        return "\(dashboard.management ?? management)/#/queues/\(path)"
    }

    /// Reads the settings of `orderctl`.
    package init(reading reader: inout SettingsReader) {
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
        broker = BrokerSettings(reading: &reader, connectionName: "orderctl").namedAfterInstance()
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
        personalData = PersonalData(reading: &reader)
        backupTimeout = reader.duration(
            "backup.timeout",
            in: .seconds(1)...(.seconds(30 * 86_400)),
            default: .seconds(86_400),
            "time limit for the backup or restore of one PostgreSQL database"
        )
        publishers = reader.publishers()
        otherServices = reader.otherServices()
        let services = Set(
            ["analytics", "inventory", "notification"] + ProgramFolder.own.builtServices() + otherServices
                + HTTPServices.current.names
        )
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

extension SystemLocation {
    /// Finds the system. The order of priority is: flag, running `up`, environment variable, settings file, a program that
    /// was started by hand, default.
    ///
    /// - Parameter flags: Their values by name, such as `rabbitmq-url`.
    /// - Throws: `SettingsError` with all invalid settings, or ``CommandError`` if the user named a directory without a
    ///   running system.
    package static func find(directory named: String?, flags: [String: String] = [:]) throws -> SystemLocation {
        let environment = ProcessInfo.processInfo.environment
        let directory = UpDirectory.choose(named, environment: environment)
        let up = try UpFile.running(in: directory)
        let analyticsURL = flags["analytics-url"]
        let isOwnAnalytics = analyticsURL.map { up?.workers["analytics"]?.contains($0) == true } ?? true
        // The key and the management API of `up` belong to its own order service and broker.
        let found = [
            "order-service-url": up?.orderService,
            "order-service-key": flags["order-service-url"] == nil && isOwnAnalytics ? up?.key : nil,
            "rabbitmq-url": up?.rabbitmq, "management-url": flags["rabbitmq-url"] == nil ? up?.management : nil,
            "retry-delays": up?.environments?.values.first?["RETRY_DELAYS"],
            "dashboard-database": up.map { _ in DashboardSettings.database(in: directory) },
        ]
        .compactMapValues { $0 }.filter { flags[$0.key] == nil }

        let sources = SettingsSources(
            program: "orderctl",
            arguments: flags.merging(found) { flag, _ in flag }.map { "--\($0.key)=\($0.value)" },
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
        location.namedDirectory = named
        location.instances = InstanceFolder(in: directory.string).instances
        if let up {
            (location.isUp, location.supervisedOrderService) = (true, up.orderService)
            let names: [String] = (up.environments?.values.first?["PERSONAL_NAMES"] ?? "").listElements
            location.personalData = PersonalData(adding: location.personalData.addedNames + names)
            location.workers.merge(up.workers.filter { $0.key != "analytics" || analyticsURL == nil }) { $1 }
            location.startedByHand = location.instances.filter(\.hasJoinedUp)
            location.processes = up.processes
            location.startFailures = up.failures ?? [:]
            location.scalableServices = up.scalableServices
            location.workerEnvironments = up.environments ?? [:]
            location.dashboard.source = .systemDirectory
        } else {
            let isFound: Bool = try location.addPrograms(in: InstanceFolder(in: directory.string), settings: reader)
            let isNamed = UpDirectory.isNamed(named, environment: environment)
            try UpDirectory.checkSettingsFallback(in: directory, isNamed: isNamed && !isFound)
            if !reader.isSet("dashboard.database") {
                location.dashboard.useDefaultDatabase(in: directory)
                location.dashboard.source = isFound ? .systemDirectory : .currentFolder
            }
        }
        if analyticsURL != nil { location.startedByHand.removeAll { $0.service == "analytics" } }
        return location
    }

    /// Adds the programs that run without `up`, unless the settings name another system. Returns whether there are any.
    private mutating func addPrograms(in folder: InstanceFolder, settings: SettingsReader) throws(CommandError) -> Bool
    {
        let all: [InstanceFolder.Instance] = instances.filter { !$0.hasJoinedUp }
        // A folder can have several systems, which their brokers distinguish.
        var programs: [InstanceFolder.Instance] = all.filter { $0.uses(broker) }
        var otherBroker: Set<String>?
        if programs.isEmpty, !settings.isSet("rabbitmq.url") {
            let brokers: Set<Set<String>> = Set(all.map(\.brokers))
            otherBroker =
                brokers.count == 1 ? brokers.first : all.first { $0.admin == Self.numeric(orderService) }?.brokers
            programs = all.filter { $0.brokers == otherBroker }
        }
        let addresses: [String] = programs.filter { $0.service == OrderEvents.orderService }.map(\.admin)
        if !addresses.contains(Self.numeric(orderService)) {
            guard !settings.isSet("order.service.url") else { return false }
            orderService = addresses.first ?? orderService
        }
        guard !programs.isEmpty else { return false }
        startedByHand = programs.filter { $0.service != OrderEvents.orderService }
        if orderServiceLogin == nil { key = key ?? folder.key }
        if let otherBroker { try useBroker(at: otherBroker, hasManagement: settings.isSet("management.url")) }
        return true
    }

    /// Replaces the default broker, which would belong to another system. The folder has no login, so the default remains.
    private mutating func useBroker(at nodes: Set<String>, hasManagement: Bool) throws(CommandError) {
        let urls: String = nodes.sorted()
            // The folder has IPv6 addresses without brackets.
            .map { "amqp://" + $0.replacing(/^(.*:.*)(?=:[0-9]+\/)/) { "[\($0.1)]" } }.joined(separator: ",")
        guard let endpoints = try? Endpoint.parseList(urls) else {
            throw .settings("The programs of this folder do not use the default broker; set RABBITMQ_URL.")
        }
        broker.endpoints = endpoints
        guard !hasManagement else { return }
        management = endpoints[0].port == 5_672 ? Self.managementURL(of: endpoints[0]) : ""
    }
}

extension SettingsReader {
    package mutating func otherServices() -> [String] {
        value(
            "other.services",
            default: [],
            shownAs: "none",
            "services from other packages, each of which has a setting <service>.url"
        ) { text throws(InvalidValue) in
            let names = text.split(separator: /\s*,\s*/).map(String.init)
            guard names.allSatisfy({ $0.isServiceName && $0 != OrderEvents.orderService }) else {
                throw InvalidValue("must be names of workers' services, separated by commas, such as billing,fraud")
            }
            return names
        }
    }

    package mutating func publishers() -> [String] {
        let rule: String = "must be names of services, separated by commas, such as billing,fraud"
        return list(
            "broker.publishers",
            "services whose logins may publish events",
            rule: rule,
            isValid: \.isServiceName
        )
    }

    /// Reads the settings of a program as that program does.
    package init(of program: String, flags: [String] = [], environment: [String: String]) {
        self.init(SettingsSources(program: program, arguments: flags, environment: environment))
    }
}
