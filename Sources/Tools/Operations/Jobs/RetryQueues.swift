import OrderEvents
import RabbitMQ
import ServiceKit

/// Takes events out of the retry queues of a service before they are due.
///
/// A queue can only be read from its head, so messages other than the wanted one are read, too. They return with a nack, which
/// keeps their time of expiry. The count of nacks does not survive dead-lettering, so it never reaches the worker.
///
/// On RabbitMQ 4, the count of lost connections does. After three interrupted searches, the worker handles the event alone, as a
/// possible poison message.
struct RetryQueues {
    /// A quorum queue delays a channel with 32 unprocessed commands.
    private static let batchSize: Int = 24

    private let topology: ServiceTopology
    private let broker: BrokerAdmin
    /// The longest delay is first, so that an event that fails again is not read a second time.
    private(set) var queues: [(delay: Duration, count: Int)] = []
    /// Why the broker could not list the queues. They are then those of the setting `retry.delays`.
    let listingError: CommandError?

    var count: Int { queues.reduce(0) { $0 + $1.count } }

    /// Only counts the messages.
    init(of service: String, _ reader: QueueReader, _ location: SystemLocation) async throws {
        topology = ServiceTopology(service)
        broker = reader.broker
        listingError = reader.error
        let prefix: String = "\(service).retry."
        let listed: [Duration] = reader.entries.keys.filter { $0.hasPrefix(prefix) }
            .compactMap { Duration(text: String($0.dropFirst(prefix.count))) }
        for delay in Set(reader.error == nil ? listed : location.retry.delays).sorted(by: >) {
            queues.append((delay, try await reader.counts(of: topology.retryQueue(delay))?.ready ?? 0))
        }
    }

    /// Gives access to the retry queues. Two readers would hide messages from each other, so they take the lock of the dead letters.
    static func withLock<Value: Sendable>(
        of service: String,
        at location: SystemLocation,
        _ body: (RetryQueues, Publisher) async throws -> Value
    ) async throws -> Value {
        try await DeadLetterQueue.withLock(of: service, at: location) { _, reader in
            guard try await reader.counts(of: ServiceTopology(service).queue) != nil else {
                throw CommandError.negativeResult(
                    "Queue \(service) does not exist; see `\(Installation.current.orderctl) services`."
                        + serviceSuggestion(for: service, among: location.servicesWithWorkers)
                )
            }
            let queues = try await RetryQueues(of: service, reader, location)
            return try await BrokerSession.withPublisher(location.broker) { try await body(queues, $0) }
        }
    }

    /// Replaces the message of one event, or all messages, with copies. The broker confirms each copy before the ack.
    ///
    /// - Parameter delay: That of the queue with the event, if it is known.
    /// - Returns: The ids of the events.
    func replace(
        _ id: String?,
        delay: Duration?,
        through publisher: Publisher,
        with copy: (Delivery) -> OutgoingMessage
    ) async throws -> Set<String> {
        var replaced: Set<String> = []
        let expected: [(delay: Duration, count: Int)] = queues.filter { $0.delay == delay }
        for (delay, count) in expected.isEmpty ? queues : expected {
            var held: [DeliveryTag] = []
            try await forEachBatch(delay: delay, count: count, while: { id == nil || replaced.isEmpty }) { messages in
                var batch: [(tag: DeliveryTag, copy: OutgoingMessage)] = []
                for message in messages {
                    let event: String = message.properties.event(body: message.body).id ?? ""
                    if id == nil || id == event, replaced.insert(event).inserted {
                        batch.append((message.tag, copy(message)))
                    } else {
                        held.append(message.tag)
                    }
                    if batch.count == Self.batchSize { try await commit(exchange(&batch, with: []), publisher) }
                }
                try await commit(batch, publisher)
            }
            await putBack(held, delay: delay)
        }
        return replaced
    }

    /// Reads up to `count` messages from the head of the queue, and stops early if the queue is empty.
    ///
    /// The size of the batches doubles, because too many subscriptions can lose messages; see `BrokerAdmin`. The queue is
    /// counted before each batch, because its messages expire. `ReturnedMessagesTests` covers both.
    private func forEachBatch(
        delay: Duration,
        count: Int,
        while needsMore: () -> Bool,
        _ body: ([Delivery]) async throws -> Void
    ) async throws {
        let queue: String = topology.retryQueue(delay)
        var first: DeliveryTag?
        var read: Int = 0
        var shortBatches: Int = 0
        while read < count, needsMore() {
            guard let ready = try await broker.queue(queue, within: .seconds(10))?.messages, ready > 0 else { return }
            let size: Int = min(max(read, 1), count - read, ready, Int(UInt16.max))
            let messages = try await broker.get(size, from: queue, within: .seconds(10), maxDuration: .seconds(3))
            // A batch is short if messages have expired, or if the broker is slow. The limit bounds the subscriptions.
            if messages.count < size { shortBatches += 1 }
            // After a reconnection, the queue contains the earlier messages again.
            guard shortBatches <= 3, first.map(broker.isStale) != true else {
                throw CommandError.unavailable("RabbitMQ has stopped delivering the messages of \(queue); try again.")
            }
            first = first ?? messages.first?.tag
            read += messages.count
            try await body(messages)
            // This batch has emptied the queue, so any later message arrived during the search.
            if messages.count == ready { return }
        }
    }

    /// Returns the messages to their queue, and waits up to 10 s for that, so that the next search finds them. The broker
    /// counts a consumer while it holds messages. The end of the connection returns the rest, as a lost connection.
    private func putBack(_ held: [DeliveryTag], delay: Duration) async {
        for tag in held { broker.settle(tag, .requeue) }
        let deadline: ContinuousClock.Instant = .now + .seconds(10)
        while !held.isEmpty, .now < deadline {
            let status = try? await broker.queue(topology.retryQueue(delay), within: .seconds(10))
            guard let status, status.consumers > 0 else { return }
            try? await Task.sleep(for: .milliseconds(10))
        }
    }

    private func commit(_ batch: [(tag: DeliveryTag, copy: OutgoingMessage)], _ publisher: Publisher) async throws {
        guard let first = batch.first else { return }
        let outcomes: [PublishOutcome] = await publisher.publish(contentsOf: batch.map(\.copy), within: .seconds(30))
        for (entry, outcome) in zip(batch, outcomes) {
            broker.settle(entry.tag, outcome.isConfirmed ? .acknowledge : .requeue)
        }
        // An ack has no reply, but the reply to a later request shows that the broker has received it. If the
        // connection was lost instead, the last guard reports that.
        _ = try? await broker.queue(topology.queue, within: .seconds(10))
        if let failure = outcomes.first(where: { !$0.isConfirmed }) {
            throw CommandError.unavailable(
                "RabbitMQ did not confirm a copy (\(failure)); its event still waits for its retry."
            )
        }
        guard !broker.isStale(first.tag) else {
            throw CommandError.unavailable(
                "The connection was lost after the copy was sent; the event may also be retried."
            )
        }
    }
}
