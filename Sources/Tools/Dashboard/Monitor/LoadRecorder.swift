import Operations
import OrderEvents

/// Records the load of all services, also while no page is open.
///
/// The source is RabbitMQ's management API, because only the broker has the consumers and acks of all workers, including
/// those with an unknown address.
actor LoadRecorder {
    private let locate: @Sendable () async throws -> SystemLocation
    private(set) var history: LoadHistory = LoadHistory()

    init(locate: @escaping @Sendable () async throws -> SystemLocation) {
        self.locate = locate
    }

    func run() async throws {
        while true {
            do {
                let samples = try await read()
                history.add(LoadHistory.Reading(at: .now, samples: samples))
            } catch {
                history.add(LoadHistory.Reading(at: .now, problem: "\(error)"))
            }
            try await Task.sleep(for: .milliseconds(LoadHistory.intervalMilliseconds))
        }
    }

    private func read() async throws -> [String: LoadHistory.Sample] {
        let location = try await locate()
        let management = ManagementAPI(location)
        let columns = "name,messages,consumers,message_stats.ack_details.rate"
        let queues: [Queue] = try await management.queues(columns: columns)
        return Self.samples(of: queues, services: location.services)
    }

    /// The samples of the given services, and of all others that have a dead-letter queue.
    static func samples(of queues: [Queue], services: [String]) -> [String: LoadHistory.Sample] {
        let names = Set(queues.map(\.name))
        var samples: [String: LoadHistory.Sample] = [:]
        for queue in queues where services.contains(queue.name) || names.contains("\(queue.name).dead") {
            guard let messages = queue.messages, let consumers = queue.consumers else { continue }
            let retrying = queues.filter { $0.name.hasPrefix("\(queue.name).retry.") }.compactMap(\.messages)
            // A worker that has changed its prefetch can count as several consumers.
            let workers: Int = QueueReader.workers(of: queue.name, among: names)
            let paused: Int = QueueReader.pausedWorkers(of: queue.name, among: names)
            samples[queue.name] = LoadHistory.Sample(
                backlog: retrying.reduce(messages, +),
                rate: max(0, queue.messageStats?.ackDetails?.rate ?? 0),
                workers: min(workers > 0 ? workers : .max, consumers + paused)
            )
        }
        return samples
    }

    /// A queue in the management API. A new or unavailable queue has only a name.
    struct Queue: Decodable {
        struct Statistics: Decodable { let ackDetails: Details? }
        struct Details: Decodable { let rate: Double? }

        let name: String
        /// Ready and unacknowledged messages.
        let messages: Int?
        let consumers: Int?
        let messageStats: Statistics?

        init(from decoder: any Decoder) throws {
            enum Key: CodingKey { case name, messages, consumers, messageStats }
            let fields = try decoder.container(keyedBy: Key.self)
            name = try fields.decode(String.self, forKey: .name)
            messages = try? fields.decode(Int.self, forKey: .messages)
            consumers = try? fields.decode(Int.self, forKey: .consumers)
            // Some versions of the API write an empty object as `[]`.
            messageStats = try? fields.decode(Statistics.self, forKey: .messageStats)
        }
    }
}
