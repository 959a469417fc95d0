import FoundationEssentials
import OrderEvents
import RabbitMQ
import TestSupport
import Testing

@testable import ServiceKit

@Suite("Event envelopes", .withoutDatabase)
struct EventEnvelopeTests {
    @Test("an event is published as a CloudEvent and can be read back")
    func roundTrip() throws {
        let message = StoredEvent.sample.message(exchange: "orders.events")
        #expect(message.routingKey == "order.created")
        #expect(message.properties.contentType == "application/json")
        #expect(message.properties.deliveryMode == .persistent)
        #expect(message.properties.appID == "order-service")
        #expect(message.properties.headers["cloudEvents_specversion"] == "1.0")
        let envelope = try EventEnvelope(.sample(message.properties))
        #expect(envelope.id == StoredEvent.sample.id)
        #expect(envelope.type == "order.created")
        #expect(envelope.source == "/order-service")
        #expect(envelope.subject == "order-1")
        #expect(envelope.attempts == 0)
        #expect(envelope.traceparent == StoredEvent.sample.traceparent)
    }

    @Test("an event without a subject is published without that attribute")
    func noSubject() {
        var event = StoredEvent.sample
        event.subject = ""
        let properties = event.message(exchange: "orders.events").properties
        #expect(properties.headers["cloudEvents_subject"] == nil && properties.correlationID == nil)
    }

    @Test("the prefix with a colon is accepted, and so are plain AMQP properties")
    func otherPublishers() throws {
        let colon = MessageProperties(headers: ["cloudEvents:id": "1", "cloudEvents:type": "t"])
        #expect(try EventEnvelope(.sample(colon)).id == "1")
        #expect(try EventEnvelope(.sample(MessageProperties(messageID: "2", type: "t"))).type == "t")
    }

    @Test("the headers have priority over the AMQP properties", arguments: ["cloudEvents_", "cloudEvents:"])
    func differentProperties(prefix: String) throws {
        var properties = MessageProperties(messageID: "transport-1", type: "message")
        properties.headers["\(prefix)id"] = "e1"
        properties.headers["\(prefix)type"] = "order.created"
        let envelope = try EventEnvelope(.sample(properties))
        #expect(envelope.id == "e1" && envelope.type == "order.created")
        var message = OutgoingMessage(exchange: "", routingKey: "", properties: properties, body: [])
        message.addDecision(.reserved)
        #expect(message.properties.headers["order-status"] == "reserved")
    }

    @Test(
        "a message without an id or a type is undecodable",
        arguments: [
            MessageProperties(), MessageProperties(type: "t"), MessageProperties(messageID: "1"),
            MessageProperties(headers: ["cloudEvents_id": 7], type: "t"), MessageProperties(messageID: "", type: "t"),
            MessageProperties(messageID: "a\u{FFFD}b", type: "t"),
        ]
    )
    func undecodable(properties: MessageProperties) {
        #expect(throws: UndecodableEvent.self) { try EventEnvelope(.sample(properties)) }
    }

    @Test(
        "an id or a type with control characters or more than 255 bytes is undecodable; other attributes are ignored",
        arguments: ["a\u{0}b", "a\nb", "a\u{202E}b", "a\u{2029}b", String(repeating: "x", count: 256)]
    )
    func invalidAttributes(text: String) throws {
        for (id, type) in [(text, "order.created"), ("id", text)] {
            let headers: FieldTable = ["cloudEvents_id": .string(id), "cloudEvents_type": .string(type)]
            #expect(throws: UndecodableEvent.self) { try EventEnvelope(.sample(MessageProperties(headers: headers))) }
        }
        let headers: FieldTable = ["cloudEvents_subject": .string(text), "traceparent": .string(text)]
        let envelope = try EventEnvelope(.sample(MessageProperties(headers: headers, messageID: "1", type: "t")))
        #expect(envelope.subject == nil && envelope.traceparent == nil)
        #expect(envelope.properties.headers["traceparent"] == .string(text))
    }

    @Test("an event is stored without a byte order mark, which is invalid inside another JSON text")
    func byteOrderMark() throws {
        let delivery = Delivery(
            tag: DeliveryTag(epoch: 1, number: 1),
            wasRedelivered: false,
            exchange: "",
            routingKey: "",
            properties: MessageProperties(messageID: "1", type: "t"),
            body: Array("\u{FEFF}{}".utf8)
        )
        #expect(StoredEvent(try EventEnvelope(delivery), at: .now).body == Array("{}".utf8))
    }

    private func structured(_ members: String) -> Delivery {
        .sample(
            MessageProperties(contentType: "application/cloudevents+json; charset=utf-8", messageID: "transport-1"),
            body: #"{"specversion":"1.0","id":"e1","type":"t","source":"/shop",\#(members)}"#
        )
    }

    @Test(
        "the body of an event in structured mode is its data",
        arguments: [
            (#""data":{"price":19.90}"#, #"{"price":19.90}"#), (#""data_base64":"e30=""#, "{}"),
            (#""datacontenttype":"text/plain","data":"a b""#, "a b"), (#""subject":null"#, ""),
        ]
    )
    func structuredData(members: String, body: String) throws {
        let envelope = try EventEnvelope(structured(members))
        #expect(envelope.id == "e1" && envelope.type == "t" && envelope.source == "/shop")
        #expect(envelope.body == Array(body.utf8))
    }

    @Test(
        "an invalid event in structured mode is undecodable",
        arguments: [#""data_base64":"?""#, #""eventversion":1.5"#, #""datacontenttype":1"#]
    )
    func invalidStructured(members: String) {
        #expect(throws: UndecodableEvent.self) { try EventEnvelope(structured(members)) }
    }

    @Test("an event in structured mode keeps its attributes in a retry, and an edited copy has its new id")
    func structuredCopies() throws {
        let original = structured(#""subject":"order-1","eventversion":2,"region":"eu","data":{}"#)
        let copy = original.failedCopy(exchange: "", routingKey: "", attempts: 1, error: "", at: "")
        #expect(copy.body == original.body)
        let retried = Delivery.sample(copy.properties, body: String(decoding: copy.body, as: UTF8.self))
        let envelope = try EventEnvelope(retried)
        #expect(envelope.attempts == 1 && envelope.version == 2 && envelope.subject == "order-1")
        #expect(envelope.properties.headers["cloudEvents_region"] == "eu")
        let edited = try #require(StructuredEvent(copy.properties, body: copy.body)).body(withID: "e2")
        #expect(try EventEnvelope(.sample(copy.properties, body: String(decoding: edited, as: UTF8.self))).id == "e2")
    }
}

/// Amounts were text in whole units in version 1.
private struct Paid: EventPayload, Decodable {
    static let eventType = "paid"
    static let eventVersion = 3
    let cents: Int

    private struct Version1: Decodable { let amount: String }
    private struct Version3: Decodable { let cents: Int }

    init(json body: [UInt8], version: Int) throws {
        switch version {
        case 3: cents = try JSONDecoder().decode(Version3.self, from: Data(body)).cents
        case 1:
            guard let amount = Int(try JSONDecoder().decode(Version1.self, from: Data(body)).amount) else {
                throw UndecodableEvent("amount is not an integer")
            }
            cents = amount * 100
        default: throw UndecodableEvent("version \(version) was never published")
        }
    }

    func json() -> [UInt8] { Array(#"{"cents":\#(cents)}"#.utf8) }
}

private struct Ping: EventPayload, Codable {
    static let eventType = "ping"
    let number: Int
}

@Suite("Event handlers", .withoutDatabase)
struct EventHandlerTests {
    private func handle(_ version: FieldValue? = nil, type: String = "ping", body: String) async throws -> HandlerResult
    {
        var headers: FieldTable = [:]
        if let version { headers["event-version"] = version }
        let envelope = try EventEnvelope(
            .sample(MessageProperties(headers: headers, messageID: "1", type: type), body: body)
        )
        let handler =
            type == "ping"
            ? EventHandler(Ping.self) { ping, context in .done("\(ping.number), attempt \(context.attempt)") }
            : EventHandler(Paid.self) { paid, _ in .done("\(paid.cents)") }
        return try await handler.handle(EventContext(envelope: envelope)).result
    }

    @Test("a handler receives the decoded event")
    func handled() async throws {
        #expect(try await handle(body: #"{"number":1,"new":true}"#) == .done("1, attempt 1"))
    }

    @Test(
        "an invalid body is undecodable, and the error contains no part of it",
        arguments: [
            "", "not JSON secret", #"{"number":"secret"}"#, #"{"secret":1}"#, #"{"number":null}"#, "[]",
            #"{"number":1e99}"#, "\u{0}", "{\"number\":1",
            // UTF-16, which Foundation's decoder accepts.
            "{\u{0}\"\u{0}n\u{0}u\u{0}m\u{0}b\u{0}e\u{0}r\u{0}\"\u{0}:\u{0}1\u{0}}\u{0}",
        ]
    )
    func undecodable(body: String) async throws {
        let error = await #expect(throws: UndecodableEvent.self) { try await handle(body: body) }
        #expect(error?.description.contains("secret") == false)
    }

    @Test("the current version is decoded, older ones are converted, and newer ones are undecodable")
    func versions() async throws {
        for version in [.int64(3), .uint8(3), .string("3")] as [FieldValue] {
            #expect(try await handle(version, type: "paid", body: #"{"cents":250}"#) == .done("250"))
        }
        for version in [nil, .int64(1)] as [FieldValue?] {
            #expect(try await handle(version, type: "paid", body: #"{"amount":"7"}"#) == .done("700"))
        }
        for version in [2, 4] as [FieldValue] {
            await #expect(throws: UndecodableEvent.self) { try await handle(version, type: "paid", body: "{}") }
        }
        await #expect(throws: UndecodableEvent.self) { try await handle(2, body: #"{"number":1}"#) }
    }

    @Test("an invalid version makes the message undecodable", arguments: ["0", "-1", "x", "", "1.5"])
    func invalidVersion(text: String) async throws {
        await #expect(throws: UndecodableEvent.self) { try await handle(.string(text), body: "{}") }
    }
}

extension StoredEvent {
    static let sample = StoredEvent(
        id: "018f0000-0000-7000-8000-000000000001",
        type: "order.created",
        version: 1,
        source: "/order-service",
        subject: "order-1",
        at: Timestamp(milliseconds: 1_767_323_045_678),
        traceparent: "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01",
        body: Array("{}".utf8)
    )
}

extension Delivery {
    static func sample(_ properties: MessageProperties, body: String = "{}") -> Delivery {
        Delivery(
            tag: DeliveryTag(epoch: 1, number: 1),
            wasRedelivered: false,
            exchange: "orders.events",
            routingKey: "",
            properties: properties,
            body: Array(body.utf8)
        )
    }
}
