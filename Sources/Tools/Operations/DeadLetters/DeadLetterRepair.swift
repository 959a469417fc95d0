import OrderEvents
import RabbitMQ
import ServiceKit

/// Changes dead letters for the dashboard and for `orderctl dead-letters`.
package struct DeadLetterRepair: Sendable {
    let location: SystemLocation
    package let store: RepairStore
    package let user: String

    package init(location: SystemLocation, store: RepairStore, user: String) {
        (self.location, self.store, self.user) = (location, store, user)
    }

    /// Deletes messages from the queue. They can be restored within a week.
    package func discard(_ letters: [DeadLetter], of service: String) async throws {
        try await DeadLetterQueue.withLock(of: service, at: location) { queue, _ in
            let taken = try await queue.take(exactly: letters)
            guard !taken.isEmpty else { throw Self.missing }
            let result = try await discard(taken, in: queue, of: service)
            guard result.failed == 0 else { throw CommandError.unavailable(result.lastFailure ?? "") }
        }
    }

    package static let missing = CommandError.negativeResult("The message is no longer in the dead-letter queue.")

    package func discard(
        _ letters: [DeadLetter],
        in queue: DeadLetterQueue,
        of service: String
    ) async throws -> DeadLetterQueue.Result {
        try await store.keep(letters, of: service, discardedBy: user)
        return await queue.discard(letters)
    }

    /// Sends an edited copy of a message to its service, and deletes the original.
    ///
    /// The copy is a new event. Its id is derived from the old id and the new body, so repeating this has no second
    /// effect.
    ///
    /// - Returns: That id.
    @discardableResult
    package func replay(_ letter: DeadLetter, of service: String, withBody body: [UInt8]) async throws -> String {
        do {
            _ = try JSONValue(body)
        } catch {
            throw CommandError.negativeResult("The edited message was not sent. \(error.reason)")
        }
        return try await DeadLetterQueue.withLock(of: service, at: location) { queue, _ in
            let key = letter.key
            guard let letter = try await queue.take(exactly: [letter]).first else {
                throw Self.missing
            }
            let id = UUIDv7(derivedFrom: key, for: "edited \(Hex.text(Digest.sha256(body)))").description
            try await BrokerSession.withPublisher(location.broker) { publisher in
                try await publish(queue.editedCopy(of: letter, id: id, body: body), through: publisher)
            }
            try await store.record(user, "replayed \(key) to \(service) with an edited body, as \(id)")
            // The original is not kept, because restoring and replaying it would apply the order twice.
            guard await queue.discard([letter]).failed == 0 else {
                throw CommandError.unavailable(
                    "The edited message was sent, but the original may still be in the queue; discard it."
                )
            }
            return id
        }
    }

    /// Returns discarded messages to the dead letters of their service.
    ///
    /// After an interrupted discard or restore, some are there already, and are not published again.
    package func restore(_ discarded: [RepairStore.Discarded], of service: String) async throws {
        guard !discarded.isEmpty else { return }
        let keys = Set(discarded.map { DeadLetter($0.message).key })
        let letters: [String] = try await DeadLetterQueue.withLock(of: service, at: location) { queue, _ in
            guard try await queue.count() ?? 0 > 0 else { return [] }
            return try await queue.read {
                keys.contains($0.key) ? try? $0.copyForRestore(at: service).snakeCaseJSON() : nil
            }
        }
        var present = CountedTexts(letters)
        try await BrokerSession.withPublisher(location.broker) { publisher in
            for entry in discarded {
                let copy = entry.message.message(exchange: "", routingKey: ServiceTopology(service).deadLetters)
                if try !present.remove(MessageDetails(copy).snakeCaseJSON()) {
                    try await publish(copy, through: publisher)
                }
                try await store.forget(entry, restoredBy: user)
            }
        }
    }

    private func publish(_ message: OutgoingMessage, through publisher: Publisher) async throws {
        let outcome = await publisher.publish(message, within: .seconds(30))
        guard outcome.isConfirmed else {
            throw CommandError.unavailable("RabbitMQ did not confirm the message (\(outcome)); try again.")
        }
    }
}
