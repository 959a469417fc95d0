import Hummingbird
import OrderEvents
import TestSupport
import Testing

@testable import OrderService
@testable import ServiceKit

@Suite("Events of the types in event.types")
struct ExternalEventTests {
    private let later = Timestamp(milliseconds: Timestamp.now.milliseconds + 3_600_000)

    @Test("a posted event is in the log, the outbox and the journey, with the order's id in lower case")
    func post() async throws {
        let rig = try await OrderRig(types: OrderRig.types)
        let order = try await rig.place(1)[0]
        let response = try await rig.pay(order.id.uppercased(), data: #"{"amount": 76.90}"#)
        #expect(
            response.transcript
                == #"201 application/json {"event":{"id":"<id>","type":"payment.completed","subject":"<id>","time":"<time>"}}"#
        )
        let event = try #require(await rig.events("payment.completed").first)
        #expect(event.subject == order.id && event.body == Array(#"{"amount":76.90}"#.utf8))
        #expect(try await rig.count("outbox WHERE event_id = '\(event.id)'") == 1)

        // The event returns through the broker.
        try await rig.deliver(id: event.id, subject: order.id)
        let journey = try await rig.journeys.entries(of: order.id)
        #expect(journey.map { [$0.service, $0.eventType, $0.eventID] } == [["order-service", event.type, event.id]])
        #expect(try await rig.pay("Invoice-7")["event"]?.object?["subject"] == .string("Invoice-7"))
    }

    @Test("a key gives one event, also for concurrent requests and with a full outbox; other content gives 422")
    func keys() async throws {
        let rig = try await OrderRig(types: OrderRig.types)
        let responses = try await concurrently(20, limit: .max) { _ in
            try await rig.pay("s", data: #"{"a":1.50,"b":2}"#, key: "k")
        }
        #expect(Set(responses.map(\.body)).count == 1 && responses.allSatisfy { $0.status == 201 })
        #expect(responses.count { $0.headers[.idempotentReplay] == nil } == 1)
        #expect(try await rig.post(OrderRig.good, headers: [.idempotencyKey: "k"]).status == 201)

        let full = try await OrderRig(outboxLimit: 2, types: OrderRig.types, in: rig.directory)
        #expect(try await full.pay("s", data: #"{"b":2,"a":1.5}"#, key: "k").body == responses[0].body)
        #expect(try await full.pay("s", data: #"{"b":3,"a":1.5}"#, key: "k").status == 422)
        #expect(try await full.pay("t", data: #"{"b":2,"a":1.5}"#, key: "k").status == 422)
        let refused = try await full.pay("s")
        #expect(refused.status == 503 && refused.headers[.retryAfter] == "5")
        #expect(try await [rig.count("events"), rig.count("event_keys"), rig.count("outbox")] == [2, 1, 2])
    }

    @Test("an invalid request names the field, and stores nothing")
    func invalid() async throws {
        let rig = try await OrderRig(types: OrderRig.types + ["order.created", "worker.outcomes"])
        let deep = String(repeating: #"{"a":"#, count: 29) + "1" + String(repeating: "}", count: 29)
        let types = [
            "other", "order.created", "order.shipped", "order.reserved", "inventory.rejected", "worker.outcomes",
        ]
        let members = [
            (#""data":[]"#, "data"), (#""data":\#(deep)"#, "data"), (#""subject":"a\nb""#, "subject"),
            (#""subject":"\#(String(repeating: "ä", count: 128))""#, "subject"), (#""amount":1"#, "amount"),
        ]
        let cases =
            types.map { (#"{"type":"\#($0)"}"#, "event.types") }
            + members.map { (#"{"type":"payment.completed",\#($0.0)}"#, #""field":"\#($0.1)""#) }
        for (body, text) in cases {
            let response = try await rig.post(body, headers: [.idempotencyKey: "k"], path: "/events")
            #expect(response.status == 422 && response.body.contains(text), "\(body)")
        }
        #expect(try await rig.post(#"{"type":"payment.completed"}"#, path: "/events").body.contains("Idempotency-Key"))
        #expect(try await rig.pay("s", data: String(repeating: " ", count: 1 << 20) + "{}").status == 413)
        #expect(try await rig.count("events") == 0)
    }

    @Test("the source and the id of a CloudEvent are its key")
    func cloudEvents() async throws {
        let rig = try await OrderRig(types: OrderRig.types)
        func send(_ members: String) async throws -> TestResponse {
            let body = #"{"specversion": "1.0", "type": "payment.completed", "region": "eu", \#(members)}"#
            let headers: HTTPFields = [.contentType: "application/cloudevents+json; charset=utf-8"]
            return try await rig.send(.post, "/events", headers: headers, body: Array(body.utf8))
        }
        let first = try await send(#""source": "/a", "id": "1", "time": "2026-01-01T00:00:00.961527+00:00""#)
        #expect(first.status == 201)
        #expect(try await send(#""source": "/a", "id": "1", "time": "2026-01-01T00:00:09Z""#).body == first.body)
        #expect(try await send(#""source": "/b", "id": "1", "data": {"amount": 7.9}"#).status == 201)
        for members in [
            #""source":"/a","id":"1","data":{"a":1}"#, #""id":"2""#, #""source":"/a","id":"3","data_base64":"AA==""#,
        ] {
            #expect(try await send(members).status == 422, "\(members)")
        }
        #expect(try await rig.count("events") == 2)
    }

    @Test("posting needs events:write, which does not permit reading")
    func access() async throws {
        let entries = ["events:write", "orders:write", "admin"].enumerated()
            .map { APIKeys.entry(name: "k\($0)", scopes: $1, key: $1) }
        let rig = try await OrderRig(keys: APIKeys(entries.joined(separator: ",")), types: OrderRig.types)
        let expected = [
            "events:write": [201, 403, 403], "orders:write": [403, 403, 403], "admin": [201, 200, 200],
            "x": [401, 401, 401],
        ]
        for (key, statuses) in expected {
            let headers: HTTPFields = [.authorization: "Bearer \(key)", .idempotencyKey: "k"]
            let responses = try await [
                rig.post(#"{"type":"payment.completed"}"#, headers: headers, path: "/events"),
                rig.send(.get, "/events", headers: headers), rig.send(.get, "/event-types", headers: headers),
            ]
            #expect(responses.map(\.status) == statuses, "\(key)")
            if key == "admin" {
                #expect(
                    responses[2].body
                        == #"{"listed":["order.reserved","payment.completed"],"accepted":["payment.completed"]}"#
                )
            }
        }
    }

    @Test("an event of a worker is kept once and not published again, unless its body would break the log")
    func fromWorkers() async throws {
        let rig = try await OrderRig(types: OrderRig.types)
        let order = try await rig.place(1)[0]
        for _ in 1...2 { try await rig.deliver(id: "Pay/1", subject: order.id.uppercased(), body: #"{"a": 1}"#) }
        let deep = String(repeating: #"{"a":"#, count: 30) + "1" + String(repeating: "}", count: 30)
        for body in ["", "{", "[]", deep] {
            #expect(try await rig.deliver(id: "bad", subject: order.id, body: body).finalOutcome == nil)
        }
        #expect(try await rig.events("payment.completed").map { [$0.id, $0.subject] } == [["Pay/1", order.id]])
        #expect(try await [rig.count("outbox"), rig.count("journey")] == [1, 1])
    }

    @Test("retention deletes events with any id and their keys, and unless still protects a paid order")
    func retention() async throws {
        let rig = try await OrderRig(types: OrderRig.types)
        let orders = try await rig.place(3)
        _ = try await rig.pay(orders[0].id, key: "k")
        let future = Timestamp(milliseconds: later.milliseconds * 2)
        for id in ["pay-1", "0"] { try await rig.deliver(id: id, subject: orders[1].id, at: future) }
        #expect(try await rig.log.prune(before: Timestamp(milliseconds: 1_000), limit: 100) == 0)
        #expect(try await rig.log.prune(before: later, limit: 100) == 2)
        try await rig.confirmEvents()
        #expect(try await rig.log.prune(before: later, limit: 100) == 4)
        #expect(try await rig.count("event_keys") == 0)

        for (order, status) in zip(orders, [409, 409, 200]) {
            let response = try await rig.post(#"{"unless":"payment.completed"}"#, path: "/orders/\(order.id)/cancel")
            #expect(response.status == status)
        }
        let retention = DataRetention(
            rig.database,
            tables: [OrderSchema.expiringOrders],
            period: nil,
            metrics: PrometheusRegistry(),
            logger: .silent
        )
        try await retention.prune(before: later)
        #expect(try await rig.count("expired_events") == 0)
    }

    @Test(
        "event.types is a list that may be empty, and built-in types have no effect",
        arguments: [
            ("", []), ("none", []), ("b.x, a.y,b.x,order.created", ["a.y", "b.x"]), ("payment.*", nil), ("a b", nil),
        ] as [(String, [String]?)]
    )
    func setting(text: String, listed: [String]?) {
        var reader = SettingsReader(SettingsSources(program: "test", arguments: [], environment: ["EVENT_TYPES": text]))
        let types = EventTypes(reading: &reader)
        #expect(((try? reader.finish()) == nil ? nil : types.listed) == listed)
    }
}
