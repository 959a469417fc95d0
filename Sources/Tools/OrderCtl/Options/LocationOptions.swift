import ArgumentParser
import Operations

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

    @Flag(help: "Print JSON instead of tables.")
    var json = false

    /// Finds the system. The parameters are the values of flags that only some commands have.
    func locate(retryDelays: String? = nil, analyticsURL: String? = nil) async throws -> SystemLocation {
        let flags = [
            "order-service-url": orderService, "rabbitmq-url": rabbitmqURL, "management-url": managementURL,
            "retry-delays": retryDelays, "analytics-url": analyticsURL,
        ]
        return try SystemLocation.find(directory: directory, flags: flags.compactMapValues { $0 })
    }
}
