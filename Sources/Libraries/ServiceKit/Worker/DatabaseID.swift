import FoundationEssentials
import Logging
import OrderEvents
package import RabbitMQ
import ServiceLifecycle
import SystemPackage

/// The random id of a service's database. The broker records it, and a process with another database exits.
///
/// With two databases, each would have only some of the receipts, the stock or the orders. The broker is the only thing that
/// such processes share. The id is stored in the database, because a file's path or inode number can change while the data
/// stays the same. So a copy or a backup counts as the same database.
package struct DatabaseID: Service {
    /// Put it into the settings of each connection of the process.
    package let value: SharedValue
    private let id: String
    private let service: String
    private let location: DatabaseLocation
    /// Returns further lines for the refusal, about what the process has stored without a broker.
    package var storedData: @Sendable () async -> [String] = { [] }

    /// Reads the id, and creates it if the database has none. The database needs `Migration.databaseID`.
    package init(of service: String, in database: Database) async throws {
        let select: @Sendable (Transaction) throws -> String? = {
            try $0.queryOne(sql: "SELECT id FROM database_id", as: String.self)
        }
        id = try await database.runAtStart(storing: "the id of the database") {
            if let id = try await database.read(timeout: .seconds(10), select) { return id }
            let new = UUIDv7.next().description
            return try await database.write(timeout: .seconds(30)) { tx in
                try tx.execute(sql: "INSERT INTO database_id VALUES (1, \(new)) ON CONFLICT DO NOTHING")
                return try select(tx) ?? new
            }
        }
        self.service = service
        location = database.location
        value = SharedValue(id, name: ServiceTopology(service).databaseID)
    }

    /// Throws if the database is new and the broker has recorded another one. Call it before the service creates its tables,
    /// because those would block `orderctl database copy`. Without a broker, the comparison waits for the first connection.
    package static func checkNewDatabase(
        of service: String,
        at location: DatabaseLocation,
        broker: BrokerSettings
    ) async throws {
        // If the database is unavailable, opening it for the service reports that.
        guard (try? location.hasData()) == false,
            let database = try? Database.open(location, migrations: [.databaseID])
        else { return }
        defer { database.close() }
        let id = try await DatabaseID(of: service, in: database)
        var broker = broker
        broker.sharedValue = id.value
        await connectOnce(broker)
        if id.value.isRefused { throw await id.refusal() }
    }

    private static func connectOnce(_ settings: BrokerSettings) async {
        let broker = BrokerAdmin(settings: settings, logger: .silent)
        await withTaskGroup { group in
            group.addTask { try? await broker.run() }
            let deadline = ContinuousClock.now + .seconds(3)
            while [.idle, .connecting].contains(broker.status), .now < deadline,
                (try? await Task.sleep(for: .milliseconds(2))) != nil
            {}
            broker.stop()
        }
    }

    /// Ends the program if the broker refuses the id.
    package func run() async throws {
        await cancelWhenGracefulShutdown { await value.waitForComparison() }
        if value.isRefused { throw await refusal() }
        try await gracefulShutdown()
    }

    private func refusal() async -> StartError {
        let orderctl = Installation.current.orderctl
        let lines =
            ["\(Self.refusalText) for \(service) than \(location.fullDescription)."] + (await storedData()) + [
                "To use the recorded one, start this program in the folder that has it, or set DATABASE_URL.",
                "To move the data from SQLite to PostgreSQL, first run `orderctl database copy`.",
                "For a separate system, use another virtual host in RABBITMQ_URL.",
                "To continue with this database, and without the recorded one's data, run:",
                "\(orderctl) database accept \(service) \(id)\(Self.directoryOption)",
            ]
        return StartError(.settings, lines.joined(separator: "\n  "))
    }

    /// Selects the `orderctl up` that has started this process, unless it runs in the default directory.
    private static var directoryOption: String {
        guard let process = ProcessInfo.processInfo.environment[RunningSystem.processVariable] else { return "" }
        let directory = FilePath(process).removingLastComponent()
        let standard = FilePath(FileManager.default.currentDirectoryPath).appending(".run")
        return directory == standard ? "" : " --directory \(directory.string.shellQuoted)"
    }

    /// Begins the message of a refused program.
    package static let refusalText = "the broker has recorded another database"
}

extension Migration {
    /// The table with the id of the database. Every service has it, whether or not it lists this migration.
    public static let databaseID: Migration = Migration(
        "database-id-1",
        sql: "CREATE TABLE database_id (one BIGINT NOT NULL PRIMARY KEY, id TEXT NOT NULL)"
    )
}

extension WorkerSetup {
    /// Has no effect, because every worker exits if the broker has recorded another database for its service.
    public func requireSharedDatabase() async throws {}
}

extension DatabaseLocation {
    /// Whether the database exists, and has more than the id that a refused start leaves. It creates nothing, and blocks its thread.
    package func hasData() throws -> Bool {
        switch self {
        case .sqlite(let path):
            let migrations = { try? SQLiteFile(path).rows(selectedBy: "SELECT name FROM schema_migrations") }
            return FileManager.default.fileExists(atPath: path) && migrations() != [[Migration.databaseID.name]]
        case .postgres(let url, let schema):
            return try PostgreSQLCatalog(url: url).hasTables(in: schema)
        }
    }

    /// With the absolute path and the host, because the default path is the same in every folder and on every machine.
    package var fullDescription: String {
        guard case .sqlite(let path) = self else { return description }
        return "sqlite:\(URL(filePath: path).absoluteURL.standardized.path) on \(ProcessInfo.processInfo.hostName)"
    }
}
