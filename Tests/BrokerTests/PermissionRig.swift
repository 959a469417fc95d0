import BrokerNode
import Curl
import Logging
import OrderEvents
import RabbitMQ
import ServiceKit
import TestSupport

/// The order system's logins on the suite's broker.
struct PermissionRig {
    static let workers = ["notification", "inventory", "analytics", "loyalty"]
    static let services = workers + [OrderEvents.orderService]

    /// A service that the shipped definitions do not contain. Its permissions come from ``ServiceTopology``.
    static let loyalty = "loyalty"

    let broker: TestBroker

    init() throws {
        broker = try TestBroker.current()
    }

    static func topology(_ retry: RetrySchedule = .standard) -> Topology {
        workers.reduce(.orderService(retry: retry)) {
            $0 + ServiceTopology($1).topology(retry: retry)
        }
    }

    /// Connection settings with a user's login.
    func settings(_ user: String) throws -> BrokerSettings {
        BrokerSettings(
            endpoints: try Endpoint.parseList(broker.url(of: user)),
            connectionName: "\(user)-worker"
        )
    }

    /// Runs the body with the operator's connection.
    func asOperator<Result: Sendable>(_ body: (BrokerAdmin) async throws -> Result) async throws -> Result {
        let admin = BrokerAdmin(settings: try .suite(), logger: quiet)
        return try await running(admin) { try await body(admin) }
    }

    /// Sends a request to the management API as a user, and returns the HTTP status.
    func management(
        _ method: String,
        _ path: String,
        _ body: String? = nil,
        as user: String = "operator"
    ) async throws -> Int {
        let host = try VirtualHost(url: broker.url(of: user), managementURL: broker.managementURL)
        return try await host.management(method, path, body).status
    }
}
