import OrderEvents
import RabbitMQ
import ServiceKit

/// The messages in the queues of a service.
struct ServiceQueues {
    /// In the service's queue and its retry queues, including messages that are not acknowledged yet.
    var waiting: Int
    /// The reason for each dead letter, by event id.
    var dead: [String: String]
    /// What the broker login may not read.
    var skipped: [String] = []
    /// False if the broker has not reported the unacknowledged messages of each queue.
    var hasStatistics: Bool = true
    /// The parts of `waiting` that are in retry queues, and that no worker holds in the service's queue.
    var retrying: Int = 0
    var ready: Int = 0
    /// Like `waiting`, but it uses the statistics even if the queue has no consumer. A worker that is stopping still holds messages, and
    /// so does a queue that cannot dead-letter them.
    var atMost: Int = 0
    /// By the name of the queue.
    var counts: [String: QueueReader.Counts] = [:]

    static func read(of service: String, _ location: SystemLocation) async throws -> ServiceQueues {
        var queues = try await count(of: service, location)
        do {
            let dead = try await DeadLetterQueue.withLock(of: service, at: location) { deadLetters, _ in
                try await deadLetters.read { ($0.id ?? "", "\($0.reason): \($0.error?.prefix(200) ?? "-")") }
            }
            queues.dead = Dictionary(dead) { $1 }
        } catch let error as RabbitMQError where error.kind == .refused(.accessRefused) {
            queues.skipped.append("its dead letters (no read permission)")
        }
        return queues
    }

    /// Counts the waiting messages, without reading the dead letters.
    static func count(of service: String, _ location: SystemLocation) async throws -> ServiceQueues {
        var result = ServiceQueues(waiting: 0, dead: [:])
        do {
            try await QueueReader.with(location, withStatistics: true) { reader in
                var names: [String] = Array(Set(reader.entries.keys).union([service]))
                if let error = reader.error {
                    guard error.cause == .refusedLogin else { throw error }
                    names = ServiceTopology(service).topology(retry: location.retry).queues.map(\.name)
                    result.skipped.append("the messages that its workers hold (no tag management)")
                }
                for name in names.sorted() where name == service || name.hasPrefix("\(service).retry.") {
                    guard let counts = try await reader.counts(of: name) else { continue }
                    result.counts[name] = counts
                    if counts.total == nil { result.hasStatistics = false }
                    // The API includes unacknowledged messages, but its numbers are up to 5 s old.
                    let isExact: Bool = name == service && counts.consumers == 0
                    let all: Int = isExact ? counts.ready : max(counts.ready, counts.total ?? 0)
                    result.waiting += all
                    result.atMost += max(counts.ready, counts.total ?? 0)
                    if name == service { result.ready = counts.ready } else { result.retrying += all }
                }
            }
        } catch let error as RabbitMQError where error.kind == .refused(.accessRefused) {
            result.skipped.append("its queues (no permission)")
        }
        return result
    }

    /// Whether decisions and rejections may still be on their way to the order service.
    static func orderServiceHasBacklog(_ location: SystemLocation) async throws -> Bool {
        try await count(of: OrderEvents.orderService, location).waiting > 0
    }
}
