package import RabbitMQ
import ServiceKit
import Synchronization

/// The dead letters of one service.
///
/// For each ack or nack, the broker searches the unsettled messages of the channel, beginning with the first delivery. So messages
/// are settled in the order of their delivery. In another order, 50,000 acks take 30 times as long.
package struct DeadLetterQueue: Sendable {
    package struct Result: Hashable, Sendable {
        package var done = 0
        package var failed = 0
        package var lastFailure: String?
        /// Whether a message failed because of the broker's `max_message_size`, so that a retry fails again.
        var hasOversized: Bool = false
        /// The dead letters whose copies the broker has confirmed.
        package var replayed: [DeadLetter] = []
    }

    /// The number of copies that a replay publishes together, and that an interruption can leave in both queues.
    private static let replayBatchSize = 500

    /// Whether the check for a delivery limit was not possible.
    package var hasUnknownLimit: Bool = false
    private let topology: ServiceTopology
    private let reader: QueueReader
    private let unselected = UnselectedMessages()
    private var broker: BrokerAdmin { reader.broker }

    package init(service: String, reader: QueueReader) {
        topology = ServiceTopology(service)
        self.reader = reader
    }

    /// The number of messages in the queue; nil if it does not exist.
    package func count() async throws -> Int? {
        try await reader.counts(of: topology.deadLetters)?.ready
    }

    /// Reads all messages, and returns the ids of their events.
    func eventIDs() async throws -> Set<String> {
        guard try await count() ?? 0 > 0 else { return [] }
        return Set(try await read(\.id))
    }

    /// Reads all messages, and keeps only what `extract` returns for each. The end of the connection returns them to the queue.
    func read<Value>(_ extract: (DeadLetter) -> Value?) async throws -> [Value] {
        var values: [Value] = []
        try await forEachBatch(while: true) { values += $0.compactMap(extract) }
        return values
    }

    /// Takes matching messages out of the queue, in its order. The others return when a later message is settled.
    ///
    /// The broker keeps the messages until they are acked, and returns them to the queue if the connection ends.
    ///
    /// - Throws: `refused(.notFound)` if the service has no dead-letter queue, and `deadlineExceeded` if some messages did not
    ///   arrive, so that a partial result is never returned.
    package func take(
        where isSelected: (DeadLetter) -> Bool = { _ in true },
        limit: Int = .max,
        progress: (Int) -> Void = { _ in }
    ) async throws -> [DeadLetter] {
        var selected: [DeadLetter] = []
        var read = 0
        try await forEachBatch(while: selected.count < limit) { letters in
            for letter in letters {
                if selected.count < limit, isSelected(letter) {
                    selected.append(letter)
                } else {
                    unselected.append(letter.message.tag)
                }
            }
            read += letters.count
            progress(read)
        }
        return selected
    }

    private func forEachBatch(while needsMore: @autoclosure () -> Bool, _ body: ([DeadLetter]) -> Void) async throws {
        guard let count = try await count() else {
            throw RabbitMQError(.refused(.notFound), during: .get, "queue \(topology.deadLetters) does not exist")
        }
        var first: DeliveryTag?
        // Too many subscriptions can lose messages; see `BrokerAdmin`.
        let batchSize: Int = min(max(2_000, count / 16), Int(UInt16.max))
        for start in stride(from: 0, to: count, by: batchSize) where needsMore() {
            let size: Int = min(batchSize, count - start)
            let deliveries: [Delivery] = try await broker.get(size, from: topology.deadLetters, within: .seconds(15))
            // After a reconnection, the queue contains the earlier messages again.
            if let first, broker.isStale(first) {
                throw RabbitMQError(.outcomeUnknown, during: .get, "the connection was lost; nothing was changed")
            }
            first = first ?? deliveries.first?.tag
            body(deliveries.map(DeadLetter.init))
        }
    }

    /// The order of the queue, except that each batch begins with its oldest message.
    static func inReplayOrder(_ letters: [DeadLetter]) -> [DeadLetter] {
        letters.sorted(by: DeadLetter.isDeliveredEarlier).batches(of: replayBatchSize)
            .flatMap { $0.sorted(by: DeadLetter.isOlder) }
    }

    /// Returns messages to the queue of their service, with the full retry schedule. The broker confirms each copy
    /// before the ack.
    package func replay(
        _ letters: [DeadLetter],
        through publisher: Publisher,
        progress: (Int) -> Void = { _ in }
    ) async -> Result {
        var result = Result()
        for batch in Self.inReplayOrder(letters).batches(of: Self.replayBatchSize) {
            let copies = batch.map { letter in
                // The default exchange routes the copy only to the queue with this name.
                var copy = letter.message.copy(exchange: "", routingKey: topology.queue)
                RetryHeaders.restart(&copy.properties.headers, needsHandler: letter.hasFailedInWorker)
                return copy
            }
            let outcomes = await publisher.publish(skippingOversized: copies, within: .seconds(30))
            let results = zip(batch, outcomes).sorted { DeadLetter.isDeliveredEarlier($0.0, $1.0) }
            for (letter, outcome) in results {
                settle(letter, outcome.isConfirmed ? .acknowledge : .requeue)
                if outcome.isConfirmed {
                    result.replayed.append(letter)
                } else {
                    result.lastFailure = "\(outcome)"
                    if outcome.exceedsSizeLimit { result.hasOversized = true }
                }
            }
            progress(result.replayed.count)
            // The broker does not accept messages, for example because its disk is full.
            if !outcomes.contains(where: \.isConfirmed), !outcomes.allSatisfy(\.exceedsSizeLimit) { break }
        }
        result.failed = letters.count - result.replayed.count
        await awaitAcks(of: result.replayed, &result)
        return result
    }

    /// A copy for the queue of the service, with another body. It is a new event, with an id of its own.
    package func editedCopy(of letter: DeadLetter, id: String, body: [UInt8]) -> OutgoingMessage {
        var copy = letter.message.copy(exchange: "", routingKey: topology.queue)
        RetryHeaders.restart(&copy.properties.headers)
        copy.properties.messageID = id
        copy.properties.contentEncoding = nil
        for name in ["cloudEvents_id", "cloudEvents:id"] where copy.properties.headers[name] != nil {
            copy.properties.headers[name] = .string(id)
        }
        copy.body = StructuredEvent(copy.properties, body: body)?.body(withID: id) ?? body
        return copy
    }

    package func discard(_ letters: [DeadLetter]) async -> Result {
        var result = Result()
        for letter in letters.sorted(by: DeadLetter.isDeliveredEarlier) { settle(letter, .acknowledge) }
        await awaitAcks(of: letters, &result)
        return result
    }

    private func settle(_ letter: DeadLetter, _ settlement: Settlement) {
        for tag in unselected.remove(before: letter.message.tag) { broker.settle(tag, .requeue) }
        broker.settle(letter.message.tag, settlement)
    }

    /// An ack has no reply, so a `get` on the same channel shows that the queue has processed the acks before it.
    ///
    /// A channel with 32 unprocessed commands holds back further acks. It sends them when the first `get` has ended that backlog,
    /// so a second one is needed.
    private func awaitAcks(of letters: [DeadLetter], _ result: inout Result) async {
        guard !letters.isEmpty else { return }
        var isProcessed = false
        do {
            for _ in 1...2 {
                if let next = try await broker.get(from: topology.deadLetters, within: .seconds(120)) {
                    broker.settle(next.tag, .requeue)
                }
            }
            isProcessed = true
        } catch {}
        if isProcessed, letters.allSatisfy({ !broker.isStale($0.message.tag) }) {
            result.done += letters.count
        } else {
            result.failed += letters.count
            result.lastFailure = "the connection was lost; the messages may still be in the queue"
        }
    }
}

/// The messages that were read, but not selected, in the order of their delivery.
private final class UnselectedMessages: Sendable {
    private let tags: Mutex<ArraySlice<DeliveryTag>> = Mutex([])

    func append(_ tag: DeliveryTag) {
        tags.withLock { $0.append(tag) }
    }

    func remove(before tag: DeliveryTag) -> [DeliveryTag] {
        tags.withLock { tags in
            let earlier = Array(tags.prefix { $0.number < tag.number })
            tags.removeFirst(earlier.count)
            return earlier
        }
    }
}

extension DeadLetter {
    fileprivate static func isDeliveredEarlier(_ first: DeadLetter, _ second: DeadLetter) -> Bool {
        first.message.tag.number < second.message.tag.number
    }
}
