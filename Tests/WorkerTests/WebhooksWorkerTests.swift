import Foundation
import OrderEvents
import RabbitMQ
import ServiceKitTesting
import TestSupport
import Testing

@testable import ServiceKit
@testable import WebhooksWorker

@Suite("The requests and settings of webhooks-worker", .withoutDatabase)
struct WebhooksWorkerTests {
    private static let secret = "whsec_" + Data(repeating: 7, count: 32).base64EncodedString()

    private func webhook(
        _ body: [UInt8],
        id: String = "e1",
        subject: String = "o1",
        personal: Bool = false
    ) throws -> Webhook? {
        let properties = MessageProperties(
            headers: ["cloudEvents_time": "2026-01-02T04:04:05.678+01:00", "cloudEvents_subject": .string(subject)],
            messageID: id,
            type: "a.b"
        )
        let delivery = Delivery(
            tag: DeliveryTag(epoch: 1, number: 1),
            wasRedelivered: false,
            exchange: "",
            routingKey: "",
            properties: properties,
            body: body
        )
        return Webhook(try EventEnvelope(delivery), withPersonalData: personal)
    }

    private func text(_ body: [UInt8], personal: Bool = false) throws -> String {
        String(decoding: try #require(try webhook(body, personal: personal)).body, as: UTF8.self)
    }

    @Test("the body has the type, time, subject and version of the event, and its data with exact numbers")
    func body() throws {
        #expect(
            try text(Array(#" {"amount": 76.90} "#.utf8))
                == #"{"type":"a.b","timestamp":"2026-01-02T03:04:05.678Z","subject":"o1","version":1,"#
                + #""data":{"amount":76.90}}"#
        )
    }

    @Test(
        "the signed subject is not encoded, and is left out if it is empty or personal data",
        arguments: [
            ("ä 1.2%", false, "ä 1.2%"), ("", true, nil), ("mira@id.example", false, nil),
            ("mira@id.example", true, "mira@id.example"),
        ] as [(String, Bool, String?)]
    )
    func signedSubject(subject: String, personal: Bool, expected: String?) throws {
        let request = try #require(try webhook(Array("{}".utf8), subject: subject, personal: personal))
        #expect(try JSONValue(request.body).object?["subject"] == expected.map(JSONValue.string))
        #expect((request.subject == nil) == (expected == nil))
    }

    @Test("a body that is not JSON is not sent", arguments: ["", "paid", #"{"a":1},"type":"x""#])
    func invalidBody(body: String) throws {
        for personal in [false, true] { #expect(try webhook(Array(body.utf8), personal: personal) == nil) }
    }

    @Test("personal data is sent only on request, and the names of products always")
    func personalData() throws {
        var order = Order.lamps()
        (order.customerID, order.phone) = ("mira@id.example", "+49 30 123456")
        order.metadata = JSONObject(members: [("street", .string("Elm Street"))])
        let body = Order.Canceled(order, createdEventID: "c1", reason: "Moved house", canceledAt: .now).json()
        for part in ["Mira", "mira@x.example", "mira@id.example", "123456", "Elm Street", "Moved house"] {
            #expect(try !text(body).contains(part) && text(body, personal: true).contains(part))
        }
        #expect(try text(body).contains(#""customer_id":null"#) && text(body).contains("Lamp <b>"))
        #expect(try text(Order.Created(.lamps()).json()).contains(#""customer_id":"K-9""#))
        let nested = Array(#"{"payers":[{"name":"Mira","address":"Elm","sum":1}]}"#.utf8)
        #expect(try text(nested).hasSuffix(#""data":{"payers":[{"sum":1}]}}"#))
        #expect(try webhook(body, subject: "mira@id.example")?.subject == nil)
    }

    @Test("an id becomes ASCII without a dot")
    func unusualID() throws {
        #expect(try webhook(Array("{}".utf8), id: "ä 1.2%")?.id == "%C3%A4%201%2E2%25")
    }

    @Test(
        "invalid settings prevent the start, and are not shown",
        arguments: [
            ("endpoint.url", "none"), ("endpoint.url", "ftp://hidden"), ("endpoint.secret", "none"),
            ("endpoint.secret", "hidden"), ("endpoint.secret", "whsec_hiddenAA"),
            ("endpoint.secret", "\(secret),whsec_hidden!"), ("endpoint.events", "order.*"), ("endpoint.personal", "2"),
        ]
    )
    func invalidSettings(key: String, value: String) async throws {
        var settings = ["endpoint.url": "http://127.0.0.1:1", "endpoint.secret": Self.secret]
        _ = try await TestWorker(WebhooksWorker.program(service: "webhooks"), settings: settings)
        settings[key] = value
        let error = await #expect(throws: SettingsError.self) {
            try await TestWorker(WebhooksWorker.program(service: "webhooks"), settings: settings)
        }
        #expect(error?.problems.count == 1)
        #expect(error?.problems.allSatisfy { $0.hasPrefix(key) && !$0.contains("hidden") } == true)
    }

    @Test(
        "a mistake for a built-in type gives a warning with a suggestion, and a user's own type does not",
        arguments: [
            ("order.cancelled", "order.canceled"), ("order.rejected", "inventory.rejected"),
            ("Order.Created", "order.created"), ("order_reserved", "order.reserved"), ("order.ship", "order.shipped"),
            ("order.reserved", nil), ("order.updated", nil), ("order.returned", nil), ("order.received", nil),
            ("payment.rejected", nil),
        ] as [(String, String?)]
    )
    func misspelledType(type: String, intended: String?) {
        let environment = ["CONFIG_DIRECTORY": "/nonexistent", "ENDPOINT_EVENTS": "order.created,\(type)"]
        var reader = SettingsReader(
            SettingsSources(program: "webhooks-worker", arguments: [], environment: environment)
        )
        _ = EndpointSettings(reading: &reader)
        let expected = intended.map { "endpoint.events has \(type), which is not built in; did you mean \($0)?" }
        #expect(reader.warnings.last == expected)
    }

    @Test("a type is also compared with the listed ones, unless only their numbers differ")
    func misspelledListedType() {
        let listed = ["payment.completed", "report.v1"]
        #expect(intendedEventType(for: "payment.complete", among: listed) == "payment.completed")
        #expect(intendedEventType(for: "report.v2", among: listed) == nil)
    }
}
