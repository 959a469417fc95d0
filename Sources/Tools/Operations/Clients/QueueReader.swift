package import RabbitMQ
package import ServiceKit

/// Reads the counts of queues, for all commands and the dashboard.
///
/// Messages are counted over AMQP, because the management API's numbers are seconds old. But AMQP reports a queue without
/// a leader as empty, and still counts the consumers of a node that is down. The API corrects both, if it responds.
package struct QueueReader: Sendable {
    package struct Counts: Sendable {
        /// The messages that no consumer holds.
        package let ready: Int
        /// Includes paused workers, and may include those of nodes that are down. Check this number before deleting anything.
        package let consumers: Int
        /// The consumers that can receive messages, and the paused workers.
        package let workers: Int
        /// The broker's own number, which includes a paused worker only while it still has a job.
        var subscribed: Int = 0
        /// The number of paused workers; 0 if the management API was not read.
        var paused: Int = 0
        /// From the broker's statistics; nil if they were not read.
        package let unacknowledged: Int?
        let total: Int?
        /// Also from the statistics: unlike ``unacknowledged``, it includes the messages of a worker that is stopping.
        var held: Int = 0
        /// Also from the statistics: the messages that the queue has dead-lettered, and that their target has not accepted yet.
        var leaving: Int = 0
    }

    package struct Unavailable: ExplainedError, CustomStringConvertible {
        package let queue: String
        package let reason: String
        package let exitCode: ExitCode = .unavailable

        package var explanation: String { "Queue \(queue) is unavailable: \(reason)." }
        package var description: String { explanation }
    }

    struct Entry: Decodable, Sendable {
        var name: String
        var type: String?
        var state: String?
        /// Only of a quorum queue.
        var members: [String]?
        var online: [String]?
        var leader: String?
        var consumers: Int?
        var messages: Int?
        var messagesReady: Int?
        var messagesUnacknowledged: Int?

        var messagesLeaving: Int { max(0, (messages ?? 0) - (messagesReady ?? 0) - (messagesUnacknowledged ?? 0)) }

        var offline: [String] { online.map { online in (members ?? []).filter { !online.contains($0) } } ?? [] }

        var outage: String? {
            guard let members, let online else { return state == "down" ? "its node is down" : nil }
            guard online.count * 2 <= members.count else { return nil }
            return
                "it has no leader, because \(offline.sorted().joined(separator: " and ")) of its \(counted(members.count, "member")) "
                + (offline.count == 1 ? "is down" : "are down")
        }

        var isElecting: Bool { type == "quorum" && outage == nil && online?.contains(leader ?? "") == false }
    }

    package let broker: BrokerAdmin
    /// All queues when the reader was created; empty after an ``error``.
    private(set) var entries: [String: Entry] = [:]
    private var statistics: [String: Entry] = [:]
    private var api: ManagementAPI?
    /// Why the management API was not read.
    package private(set) var error: CommandError?

    /// The nodes that have members of queues, and are down.
    package var offlineNodes: [String] { Set(entries.values.flatMap(\.offline)).sorted() }

    package var isCluster: Bool { entries.values.contains { $0.members?.count ?? 0 > 1 } }

    /// Uses only AMQP.
    package init(_ broker: BrokerAdmin) {
        self.broker = broker
    }

    package init(_ broker: BrokerAdmin, _ api: ManagementAPI, withStatistics: Bool = false) async {
        self.broker = broker
        self.api = api
        func list(_ query: String) async throws(CommandError) -> [String: Entry] {
            let list: [Entry] = try await api.list("queues/\(api.virtualHost)?\(query)")
            return Dictionary(list.map { ($0.name, $0) }) { $1 }
        }
        do throws(CommandError) {
            // Without statistics, the members are current. An election usually takes less than a second.
            for attempt in 0...4 where attempt == 0 || entries.values.contains(where: \.isElecting) {
                if attempt > 0 { try? await Task.sleep(for: .milliseconds(500)) }
                entries = try await list("disable_stats=true&columns=name,type,state,members,online,leader")
            }
            guard withStatistics || !offlineNodes.isEmpty else { return }
            statistics = try await list("columns=name,consumers,messages,messages_ready,messages_unacknowledged")
        } catch {
            self.error = error
        }
    }

    /// Runs the body with a new connection.
    package static func with<Result: Sendable>(
        _ location: SystemLocation,
        withStatistics: Bool = false,
        _ body: (QueueReader) async throws -> Result
    ) async throws -> Result {
        try await BrokerSession.withAdmin(location.broker) { broker in
            let api: ManagementAPI = ManagementAPI(location, isOptional: !withStatistics)
            return try await body(QueueReader(broker, api, withStatistics: withStatistics))
        }
    }

    /// Nil if the queue does not exist.
    ///
    /// - Throws: ``Unavailable``, or ``RabbitMQError`` if the broker refuses the request.
    package func counts(of queue: String, within timeout: Duration = .seconds(10)) async throws -> Counts? {
        let entry: Entry? = entries[queue]
        if let reason = entry?.outage ?? (entry?.isElecting == true ? "it has no leader" : nil) {
            throw Unavailable(queue: queue, reason: reason)
        }
        do throws(RabbitMQError) {
            guard let status = try await broker.queue(queue, within: timeout) else { return nil }
            let reported: Entry? = statistics[queue]
            // RabbitMQ 4 keeps an exclusive queue until its node returns.
            let names: [String] = entries.values.filter { $0.outage == nil }.map(\.name)
            let marked = Self.workers(of: queue, among: names)
            let paused = Self.pausedWorkers(of: queue, among: names)
            // A paused worker that still has a job is in both numbers. Only an HTTP service has marker queues to correct that.
            let consumers: Int = status.consumers + paused
            let workers: Int =
                paused > 0 && marked > 0
                ? marked : await workers(of: queue, counted: status.consumers, marked: marked) + paused
            return Counts(
                ready: status.messages,
                consumers: marked > 0 ? workers : consumers,
                workers: workers,
                subscribed: status.consumers,
                paused: paused,
                unacknowledged: status.consumers == 0 ? 0 : reported?.messagesUnacknowledged,
                total: reported?.messages,
                held: reported?.messagesUnacknowledged ?? 0,
                leaving: reported?.messagesLeaving ?? 0
            )
        } catch {
            if case .refused = error.kind { throw error }
            throw Unavailable(queue: queue, reason: "\(error)")
        }
    }

    /// Corrects the number of consumers that AMQP has counted.
    ///
    /// That number includes the consumers of a node that is down, and a worker's old subscription after a change of its prefetch,
    /// until its jobs have finished. The management API's list has neither, but shows a new consumer only after seconds, and those
    /// of other users only with the tag `monitoring`. The queue's statistics are missing for seconds after its leader has failed.
    ///
    /// - Parameter marked: The workers that have a marker queue. This number is up to date, but lacks other consumers.
    private func workers(of queue: String, counted: Int, marked: Int) async -> Int {
        struct Consumer: Decodable {
            struct Queue: Decodable { var name: String }
            var queue: Queue
        }
        guard counted > marked, marked > 0 || !offlineNodes.isEmpty, let api,
            let listed: [Consumer] = try? await api.list("consumers/\(api.virtualHost)")
        else { return counted }
        let known = marked > 0 ? marked : statistics[queue]?.consumers ?? 0
        return min(counted, max(known, listed.count { $0.queue.name == queue }))
    }

    /// The number of workers that have a marker queue, which those of an HTTP service do.
    package static func workers(of service: String, among queues: some Sequence<String>) -> Int {
        queues.count { $0.hasPrefix(ServiceTopology(service).markerQueuePrefix) }
    }

    package static func pausedWorkers(of service: String, among queues: some Sequence<String>) -> Int {
        queues.count { $0.hasPrefix(Consumer.pauseMarkerPrefix(of: service)) }
    }
}
