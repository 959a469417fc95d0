import BrokerNode
import Curl
import QueueDepths
package import SystemPackage

/// Exact numbers of messages. Use these instead of the management API, whose statistics lag behind.
extension TestSystem {
    /// By default, the test's node, or else the one that `orderctl up` has started.
    package var nodeDirectory: FilePath {
        TestBroker.inScope?.node.settings.directory ?? directory.appending("rabbitmq")
    }

    /// The number of messages in every queue, including those that are not acked yet.
    ///
    /// It throws if two readings differ, because a message that moves between queues can be missing from one.
    package func depths() async throws -> [String: Int] {
        let first = try await queueDepths().totals
        let second = try await queueDepths().totals
        guard first == second else { throw TestFailure(description: "messages are moving: \(first), \(second)") }
        return second
    }

    /// The number of messages in a queue, including those that are not acked yet.
    package func messages(in queue: String) async throws -> Int { try await depth(of: queue).total }

    /// The number of messages in a queue that no worker holds.
    package func waiting(in queue: String) async throws -> Int { try await depth(of: queue).ready }

    /// Waits until every event is acked or a dead letter, and the outboxes of these services are empty.
    ///
    /// After that, no event is left that could change a database. Only the outcomes for journeys can still follow.
    package func waitUntilIdle(
        _ services: [String],
        ignoring queues: [String] = [],
        within timeout: Duration = .seconds(60)
    ) async throws {
        _ = try await eventualValue(within: timeout, "the system is idle") {
            try await QueueDepths.ifIdle(node: nodeDirectory, virtualHost: host.name, ignoring: queues) {
                var events: Int = 0
                for service in services { events += try await count("outbox", of: service) }
                return events
            }
        }
    }

    /// Waits until the statistics of an idle system are up to date, for tests of commands that read them.
    package func waitForStatistics() async throws {
        try await eventually(within: .seconds(60), "the broker's statistics are up to date") {
            let exact: QueueDepths = try await queueDepths()
            return try await exact.matchStatistics(management("GET", "queues/{vhost}").body)
        }
    }

    private func depth(of name: String) async throws -> QueueDepths.Queue {
        guard let queue = try await queueDepths().queues[name] else {
            throw TestFailure(description: "queue \(name) not found")
        }
        return queue
    }

    /// On RabbitMQ 3.10, a quorum queue that a program is just declaring cannot be asked until it has a leader.
    private func queueDepths() async throws -> QueueDepths {
        try await eventualValue("each queue can be counted") {
            try await QueueDepths(node: nodeDirectory, virtualHost: host.name)
        }
    }
}
