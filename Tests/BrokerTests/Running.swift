import BrokerNode
import Logging
import RabbitMQ
import ServiceLifecycle
import SystemPackage
import TestSupport

/// Runs services while the body runs, then cancels them and waits for them to end.
@discardableResult
func running<Result: Sendable>(
    _ services: any Service...,
    body: () async throws -> Result
) async throws -> Result {
    try await withThrowingTaskGroup(of: Void.self) { group in
        for service in services { group.addTask { try await service.run() } }
        defer { group.cancelAll() }
        return try await body()
    }
}

extension BrokerSettings {
    /// Settings for the suite's node.
    ///
    /// The heartbeat is short, so that a test does not wait long until a frozen broker is noticed.
    static func suite(heartbeat: Duration = .seconds(10)) throws -> BrokerSettings {
        BrokerSettings(
            endpoints: try Endpoint.parseList(TestBroker.current().url),
            heartbeat: heartbeat,
            connectionName: "broker-tests"
        )
    }
}

extension Topology {
    /// One quorum queue behind a direct exchange of the same name.
    static func single(_ name: String, arguments: FieldTable = [:]) -> Topology {
        Topology(
            exchanges: [ExchangeDeclaration(name, kind: .direct)],
            queues: [
                QueueDeclaration(
                    name,
                    arguments: (["x-queue-type": "quorum"] as FieldTable).merging(arguments)
                )
            ],
            bindings: [Binding(exchange: name, queue: name, routingKey: "key")]
        )
    }
}

/// A message for the exchange of ``RabbitMQ/Topology/single(_:arguments:)``.
func message(_ exchange: String, id: String, key: String = "key", body: String = "{}") -> OutgoingMessage {
    OutgoingMessage(
        exchange: exchange,
        routingKey: key,
        properties: MessageProperties(deliveryMode: .persistent, messageID: id),
        body: Array(body.utf8)
    )
}

let quiet: Logger = {
    var logger = Logger(label: "broker-tests")
    logger.logLevel = .critical
    return logger
}()

/// Waits for both clients. While one of them creates a quorum queue, the other can connect, and its messages are refused.
func connected(_ publisher: Publisher, _ consumer: Consumer) async throws {
    try await eventually("both are connected") { publisher.status.isOpen && consumer.status.isOpen }
}
