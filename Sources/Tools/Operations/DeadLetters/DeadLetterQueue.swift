package import RabbitMQ
import ServiceKit

/// The dead letters of one service.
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

    /// Whether the check for a delivery limit was not possible.
    package var hasUnknownLimit: Bool = false
    private let topology: ServiceTopology
    private let reader: QueueReader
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

    /// Takes matching messages out of the queue, in its order. The others return to it at once.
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
        var others: [DeliveryTag] = []
        try await forEachBatch(while: selected.count < limit) { letters in
            for letter in letters {
                if selected.count < limit, isSelected(letter) {
                    selected.append(letter)
                } else {
                    others.append(letter.message.tag)
                }
            }
            progress(selected.count + others.count)
        }
        for tag in others { broker.settle(tag, .requeue) }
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

    package func putBack(_ letters: [DeadLetter]) {
        for letter in letters { broker.settle(letter.message.tag, .requeue) }
    }

    /// Returns messages to the queue of their service, with the full retry schedule. The broker confirms each copy
    /// before the ack.
    package func replay(
        _ letters: [DeadLetter],
        through publisher: Publisher,
        progress: (Int) -> Void = { _ in }
    ) async -> Result {
        var result = Result()
        for start in stride(from: 0, to: letters.count, by: 500) {
            let batch = letters[start..<min(start + 500, letters.count)]
            let copies = batch.map { letter in
                // The default exchange routes the copy only to the queue with this name.
                var copy = letter.message.copy(exchange: "", routingKey: topology.queue)
                RetryHeaders.restart(&copy.properties.headers, needsHandler: letter.hasFailedInWorker)
                return copy
            }
            let outcomes = await publisher.publish(skippingOversized: copies, within: .seconds(30))
            var confirmed: [DeadLetter] = []
            for (letter, outcome) in zip(batch, outcomes) {
                if outcome.isConfirmed {
                    confirmed.append(letter)
                } else {
                    putBack([letter])
                    result.failed += 1
                    result.lastFailure = "\(outcome)"
                    if outcome.exceedsSizeLimit { result.hasOversized = true }
                }
            }
            result.replayed += confirmed
            await acknowledge(confirmed, &result)
            progress(result.done)
            if confirmed.isEmpty, !outcomes.allSatisfy(\.exceedsSizeLimit) {
                // The broker does not accept messages, for example because its disk is full.
                let rest = letters[batch.endIndex...]
                putBack(Array(rest))
                result.failed += rest.count
                break
            }
        }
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
        await acknowledge(letters, &result)
        return result
    }

    /// Acks messages. An ack has no reply, so a `get` on the same channel shows that the broker has processed the acks
    /// before it.
    ///
    /// It sends batches of 24, because a quorum queue delays a channel with 32 unprocessed commands.
    private func acknowledge(_ letters: [DeadLetter], _ result: inout Result) async {
        for start in stride(from: 0, to: letters.count, by: 24) {
            let batch = letters[start..<min(start + 24, letters.count)]
            for letter in batch { broker.settle(letter.message.tag, .acknowledge) }
            var isProcessed = false
            do {
                if let next = try await broker.get(from: topology.deadLetters, within: .seconds(30)) {
                    broker.settle(next.tag, .requeue)
                }
                isProcessed = true
            } catch {}
            if isProcessed, batch.allSatisfy({ !broker.isStale($0.message.tag) }) {
                result.done += batch.count
            } else {
                result.failed += batch.count
                result.lastFailure = "the connection was lost; the messages may still be in the queue"
            }
        }
    }
}
