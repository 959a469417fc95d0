import ArgumentParser
import FoundationEssentials
import Logging
import RabbitMQ

/// Load generators and the soak test.
///
/// `Config/bench` and `Config/soak` build and run this program.
@main
struct Laboratory: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Measures the RabbitMQ client and the order system, and tests the system under faults.",
        subcommands: [Publish.self, Consume.self, Flow.self, Soak.self]
    )
}

/// Ends the program with exit code 1.
struct Failure: Error, CustomStringConvertible {
    let description: String

    init(_ description: String) {
        self.description = description
    }
}

let silentLogger = Logger(label: "laboratory") { _ in SwiftLogNoOpLogHandler() }

/// The broker at `RABBITMQ_URL`.
func brokerSettings() throws -> BrokerSettings {
    guard let url = ProcessInfo.processInfo.environment["RABBITMQ_URL"] else {
        throw ValidationError("Set RABBITMQ_URL.")
    }
    return BrokerSettings(endpoints: try Endpoint.parseList(url), connectionName: "laboratory")
}

func temporaryName() -> String { "laboratory.\(UInt32.random(in: 0...UInt32.max))" }

/// Declares exchanges and queues, and deletes them after `body`.
///
/// If the measurement fails, they remain.
func withTopology<Result: Sendable>(
    _ topology: Topology,
    _ body: (BrokerAdmin) async throws -> Result
) async throws -> Result {
    let admin = BrokerAdmin(settings: try brokerSettings(), logger: silentLogger)
    return try await withThrowingTaskGroup(of: Void.self) { group in
        group.addTask { try await admin.run() }
        defer { group.cancelAll() }
        try await admin.apply(topology, within: .seconds(30))
        let result = try await body(admin)
        for exchange in topology.exchanges {
            try await admin.deleteExchange(exchange.name, within: .seconds(20))
        }
        for queue in topology.queues { try await admin.deleteQueue(queue.name, within: .seconds(20)) }
        return result
    }
}
