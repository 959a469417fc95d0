import ArgumentParser
import FoundationEssentials
import Operations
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

    /// Finds the system. The parameters are the values of flags that only some commands have.
    func locate(
        retryDelays: String? = nil,
        analyticsURL: String? = nil,
        databases: String? = nil
    ) async throws -> SystemLocation {
        if databaseURL != nil || databases != nil { try checkDatabases(databases) }
        let flags = [
            "order-service-url": orderService, "rabbitmq-url": rabbitmqURL, "management-url": managementURL,
            "retry-delays": retryDelays, "analytics-url": analyticsURL,
        ]
        return try SystemLocation.find(directory: directory, flags: flags.compactMapValues { $0 })
    }

    /// Refuses `--database-url` and `--databases` if they name other data than the running `up` uses.
    private func checkDatabases(_ folder: String?) throws(CommandError) {
        let environment = ProcessInfo.processInfo.environment
        let chosen = UpDirectory.choose(directory, environment: environment)
        let directory = try UpFile.running(in: chosen).map { _ in chosen }
        func isOwn(_ path: FilePath) -> Bool {
            directory.map { FilePath.current.pushing($0).lexicallyNormalized() }
                == FilePath.current.pushing(path).lexicallyNormalized()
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
