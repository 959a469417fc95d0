import FoundationEssentials
import OrderEvents
import RabbitMQ
import ServiceKit
package import SystemPackage

/// Where a system keeps its data: the broker, and the database of each service.
package struct SystemData: Sendable {
    /// The name of the dashboard's database among those of the services.
    static let dashboard: String = "dashboard"

    package let directory: FilePath
    let location: SystemLocation
    /// If false, the broker is the private one of `orderctl up`.
    package let hasBrokerSetting: Bool
    /// Whether the databases are where `orderctl up` puts them, regardless of the settings files of the services.
    let followsUp: Bool
    /// Its `DATABASE_URL`, if any, names a PostgreSQL server.
    let environment: [String: String]
    private let hasDashboardSetting: Bool

    init(directory named: String?) throws {
        var environment = ProcessInfo.processInfo.environment.filter { !$0.value.isEmpty }
        directory = UpDirectory.choose(named, environment: environment)
        var reader = SettingsReader(of: "orderctl", environment: environment)
        let configured = SystemLocation(reading: &reader)
        try reader.finish()
        environment = try SecretFile.resolve(["database.url"], in: environment)
        hasBrokerSetting = reader.isSet("rabbitmq.url")
        if let up = try UpFile.running(in: directory) {
            location = try SystemLocation.find(directory: directory.string)
            environment["DATABASE_URL"] = up.settings?["database.url"]
            (followsUp, hasDashboardSetting) = (true, false)
        } else {
            location = configured
            followsUp = !hasBrokerSetting || UpDirectory.isNamed(named, environment: environment)
            hasDashboardSetting = hasBrokerSetting && reader.isSet("dashboard.database")
        }
        // Each service has a SQLite file of its own, so one path cannot apply to all.
        if environment["DATABASE_URL"]?.hasPrefix("sqlite:") == true { environment["DATABASE_URL"] = nil }
        self.environment = environment
    }

    /// The variable that names the database of a service, such as `INVENTORY_DATABASE`.
    static func variable(of service: String) -> String { service.uppercased().replacing("-", with: "_") + "_DATABASE" }

    /// The order of priority is: the service's variable, `DATABASE_URL`, its settings file, a file in the directory.
    func database(of service: String) throws -> DatabaseLocation {
        let file = DatabaseLocation.sqlite(path: directory.appending("\(service).db").string)
        if service == Self.dashboard { return hasDashboardSetting ? location.dashboard.database : file }
        let variable = Self.variable(of: service)
        let own = try SecretFile.resolve(["\(service).database"], in: environment)[variable]
        var url = own ?? environment["DATABASE_URL"]
        if url == nil, !followsUp {
            var reader = SettingsReader(of: Topology.program(of: service), environment: environment)
            if reader.isSet("database.url") { url = reader.text("database.url", default: "", isSecret: true, "") }
        }
        do throws(DatabaseError) {
            guard let url else { return file }
            return try DatabaseLocation.parse(url, schema: service)
        } catch {
            throw CommandError.settings("\(own == nil ? "database.url of \(service)" : variable): \(error.detail)")
        }
    }

    /// Names the container `backup` if this is another one, and its login may not use the service's database.
    ///
    /// The error of the database would advise a `GRANT`, which would also open the data to the dashboard.
    func adviceOnContainer(toOpen service: String, for command: String) throws -> String? {
        let variable = Self.variable(of: OrderEvents.orderService)
        let hasServiceLogins = environment[variable] != nil || environment["\(variable)_FILE"] != nil
        guard location.installation == .containers, !hasServiceLogins,
            case .postgres(let url, let schema) = try database(of: service),
            try PostgreSQLCatalog(url: url).deniesAccess(to: schema)
        else { return nil }
        return "This container has no login for the database of \(service). Use the container backup:\n"
            + "  \(location.installation.orderctlWithDatabases) \(command)"
    }

    /// The known services, and others that may have a database, because a backup must not depend on a running order service.
    func possibleServices(_ known: KnownServices) throws -> Set<String> {
        var names = Set(ProgramFolder.own.builtServices() + HTTPServices.current.names + known.names)
        let files = (try? FileManager.default.contentsOfDirectory(atPath: directory.string)) ?? []
        names.formUnion(files.filter { $0.hasSuffix(".db") }.map { String($0.dropLast(".db".count)) })
        if case .postgres(let url, _) = try database(of: OrderEvents.orderService) {
            names.formUnion(try PostgreSQLCatalog(url: url).workerSchemas())
        }
        names.subtract(known.retired)
        return names.filter(\.isServiceName).subtracting([OrderEvents.orderService, Self.dashboard])
    }
}
