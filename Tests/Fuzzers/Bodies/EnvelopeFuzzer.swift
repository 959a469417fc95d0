import Operations
import OrderEvents
import RabbitMQ

@testable import ServiceKit

/// The envelope of a message, and the copies that are made when the message fails.
enum EnvelopeFuzzer {
    static func run(_ bytes: [UInt8]) throws {
        var feed = ByteFeed(bytes)
        let error = feed.text()
        let delivery = Delivery(
            tag: DeliveryTag(epoch: 1, number: 1),
            wasRedelivered: false,
            exchange: feed.text(),
            routingKey: feed.text(),
            properties: feed.properties(),
            body: feed.remainder()
        )
        let letter = DeadLetter(delivery)
        try require(letter.attempts >= 0, "attempts of \(letter.attempts)")
        do {
            let envelope = try EventEnvelope(delivery)
            try check(envelope)
            try checkCopies(of: delivery, error, id: envelope.id)
        } catch let undecodable as UndecodableEvent {
            try requireOneLine(undecodable.description, "the reason")
            try checkCopies(of: delivery, error, id: nil)
        }
    }

    private static func check(_ envelope: EventEnvelope) throws {
        for (name, text) in [("id", envelope.id), ("type", envelope.type)] {
            try require(!text.isEmpty && text.utf8.count <= 255, "\(name) of \(text.utf8.count) bytes")
            try requireOneLine(text, name)
        }
        try require((1...1_000_000).contains(envelope.version), "version \(envelope.version)")
        try require((0...1_000_000).contains(envelope.attempts), "attempts \(envelope.attempts)")
        try require((envelope.subject ?? "").utf8.count <= 255, "the subject is too long")
        let message = StoredEvent(envelope, at: .now).message(exchange: "fuzzed")
        let again = try EventEnvelope(received(message))
        try require(
            again.id == envelope.id && again.type == envelope.type && again.version == envelope.version,
            "the envelope changes when it is published again"
        )
        let derived = UUIDv7(derivedFrom: envelope.id, for: envelope.type)
        try require(UUIDv7(derived.description) == derived, "a derived id that cannot be read")
    }

    private static func checkCopies(of delivery: Delivery, _ error: String, id: String?) throws {
        let copy = delivery.failedCopy(
            exchange: "fuzzed.failures",
            routingKey: ServiceTopology.deadKey,
            attempts: 3,
            error: error,
            at: "2026-01-02T03:04:05.678Z"
        )
        let dead = received(copy)
        try require(RetryHeaders.attempts(in: dead.properties.headers) == 3, "wrong number of attempts")
        let text = dead.properties.headers[RetryHeaders.error]?.text ?? ""
        try require(text.utf8.count <= 1_024, "the error is too long")
        try requireOneLine(text, "the error")
        try require(id == nil || DeadLetter(dead).id == id, "the copy has a different id")
        try require(dead.body == delivery.body, "the copy has a different body")
        // A dead letter that is moved back to the queue starts with the full retry schedule.
        var headers = dead.properties.headers
        headers[RetryHeaders.reason] = "permanent"
        var properties = dead.properties
        properties.headers = headers
        let replayed = Delivery(
            tag: dead.tag,
            wasRedelivered: false,
            exchange: "",
            routingKey: "fuzzed",
            properties: properties,
            body: dead.body
        )
        .restartingRetries()
        try require(RetryHeaders.attempts(in: replayed.properties.headers) == 0, "attempts on a replayed message")
    }

    private static func received(_ message: OutgoingMessage) -> Delivery {
        Delivery(
            tag: DeliveryTag(epoch: 1, number: 3),
            wasRedelivered: false,
            exchange: message.exchange,
            routingKey: message.routingKey,
            properties: message.properties,
            body: message.body
        )
    }
}
