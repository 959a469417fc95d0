import Hummingbird
import OrderEvents
import Testing

@testable import OrderService
@testable import ServiceKit

@Suite("Baskets, status and cancellation over HTTP")
struct BasketRoutesTests {
    private static let line = #"{"sku":"MUG","quantity":2,"price":4.5}"#

    private static func basket(_ members: String = "", lines: String = line) -> String {
        #"{"items":[\#(lines)]\#(members.isEmpty ? "" : ",")\#(members)}"#
    }

    private func fields(_ response: TestResponse) throws -> JSONObject {
        try JSONObject(body: Array(response.body.utf8))
    }

    private func events(_ rig: OrderRig) async throws -> [StoredEvent] {
        try await rig.log.events(EventLog.Query()).elements.map(\.event)
    }

    private func report(
        _ state: ReportedState,
        _ order: String,
        _ rig: OrderRig,
        from service: String = "inventory"
    ) async throws {
        let outcome = Outcome(
            eventID: "e",
            eventType: "order.created",
            subject: order,
            state: state,
            attempt: 1,
            at: .now
        )
        try await rig.record(OutcomeBatch(service: service, outcomes: [outcome]))
    }

    @Test("personal data and metadata reach the event unchanged, but no response")
    func placed() async throws {
        let rig = try await OrderRig()
        let personal = #""name":"Grace","phone":"030/1234567","language":"de-AT","metadata":{"z":1.10,"a":[null]}"#
        let response = try await rig.post(
            Self.basket(
                #""currency":"eur","reference":17,"email":"","shipping":"3.90","tax":1,"discount":2,"total":11.9,\#(personal)"#,
                lines: Self.line + #",{"sku":7,"name":"Card","quantity":1,"price":"0"}"#
            )
        )
        #expect(
            response.transcript == #"201 application/json {"status":"success","order":{"id":"<id>","reference":"17","#
                + #""shipping":3.9,"tax":1,"discount":2,"total":11.9,"currency":"EUR","created_at":"<time>","#
                + #""customer_id":null,"items":[\#(Self.line),{"sku":"7","name":"Card","quantity":1,"price":0}],"#
                + #""status":"accepted"}}"#
        )
        #expect(try await !rig.send(.post, "/orders/\(response.orderID)/cancel").body.contains("Grace"))
        let events = try await events(rig)
        #expect(events.map { "\($0.type) \($0.version)" } == ["order.created 2", "order.canceled 1"])
        #expect(events.allSatisfy { String(decoding: $0.body, as: UTF8.self).contains(personal) })
    }

    private static let invalid: [(String, String)] = [
        (basket(lines: ""), "items must be an array of 1 to 2000"),
        (basket(lines: Array(repeating: line, count: 2_001).joined(separator: ",")), "items must be an array"),
        (#"{"reference":"1"}"#, "items is missing"),
        (basket(lines: line + ",3"), "items[1] must be a JSON object"),
        (basket(lines: line + "," + line.replacing("4.5", with: "0.001")), "items[1].price must be"),
        (basket(lines: line.replacing("4.5", with: #""4,50""#)), "items[0].price must be"),
        (basket(lines: line.replacing("MUG", with: #"a\u0000"#)), "items[0].sku must be"),
        (basket(lines: line.replacing("MUG", with: String(repeating: "é", count: 65))), "items[0].sku must be"),
        (basket(lines: line + "," + line.replacing("2", with: "999999")), "items must have a quantity of at most"),
        (basket(lines: #"{"sku":1,"quantity":1e6,"price":1e9}"#), "total must be from 0 to 10000000000"),
        (basket(#""currency":"JPY""#), "items[0].price must have no decimals in JPY"),
        (basket(#""currency":"ABC""#), "currency must be an ISO 4217"),
        (basket(#""discount":9.05"#), "total must be from 0"),
        (basket(#""total":9.05"#), "total is 9.05, but lines + shipping + tax - discount is 9.00"),
        (basket(#""shiping":1"#), "shiping is not a known member; did you mean shipping?"),
        (basket(#""user_id":1,"customer_id":"2""#), "user_id must equal"),
        (basket(#""metadata":{"a":"\#(String(repeating: "x", count: 16_377))"}"#), "metadata must be"),
    ]

    @Test("an error names the place and the rule")
    func errors() async throws {
        let rig = try await OrderRig()
        for (body, expected) in Self.invalid {
            let errors = try await (fields(rig.post(body))["errors"]?.array ?? []).compactMap(\.object)
                .map { try "\($0.string("field")) \($0.string("message"))" }
            #expect(errors.map { String($0.prefix(expected.count)) } == [expected])
        }
        #expect(try await rig.count("orders") == 0)
    }

    @Test("a short order applies its currency, and publishes version 1")
    func shortForm() async throws {
        let rig = try await OrderRig(currency: "GBP")
        let response = try await rig.post(OrderRig.good.dropLast() + #","currency":"EUR","phone":"","reference":null}"#)
        #expect(response.status == 201)
        _ = try await rig.post(OrderRig.good)
        let events = try await events(rig)
        #expect(events.map(\.version) == [1, 1])
        #expect(try events.map { try ShortOrderCreated(json: $0.body, version: 1).currency } == ["EUR", "GBP"])
    }

    @Test("a repeated key gives the first response, also after the status and the default currency have changed")
    func repeatedKey() async throws {
        let rig = try await OrderRig()
        let key: HTTPFields = [.idempotencyKey: "k"]
        let first = try await rig.post(Self.basket(#""metadata":{"a":1,"b":2}"#), headers: key)
        try await report(.done, first.orderID, rig)
        let later = try await OrderRig(currency: "EUR", in: rig.directory)
        #expect(try await later.post(Self.basket(#""metadata":{"b":2.0,"a":1}"#), headers: key).body == first.body)
        for other in [#""metadata":{"a":1}"#, #""metadata":{"a":1,"b":2},"currency":"EUR""#] {
            #expect(try await later.post(Self.basket(other), headers: key).status == 422)
        }
    }

    @Test("a cancellation is final and has one event; a rejected order cannot be canceled")
    func cancel() async throws {
        let rig = try await OrderRig(outboxLimit: 4)
        let orders = try await rig.place(3)
        let paths = orders.map { "/orders/\($0.id)/cancel" }
        #expect(try await rig.post(#"{"reason":1}"#, path: paths[0]).status == 422)
        #expect(try await rig.send(.post, paths[0], headers: [.origin: "https://other.example"]).status == 415)
        for reason in ["too late", "again"] {
            let order = try await fields(rig.post(#"{"reason":"\#(reason)"}"#, path: paths[0]))
            #expect(order["status"] == .string("canceled") && order["status_reason"] == .string("too late"))
            try await report(.rejected, orders[0].id, rig)
        }
        try await report(.rejected, orders[1].id, rig)
        #expect(try await rig.send(.post, paths[1]).status == 409)
        #expect(
            try await fields(rig.send(.get, "/orders/\(orders[1].id)"))["status_reason"] == .string("Out of stock: 1")
        )
        #expect(try await rig.send(.post, paths[2]).status == 503)
        #expect(try await rig.send(.post, "/orders/\(UUIDv7.next())/cancel").status == 404)
        let canceled = try await events(rig).dropFirst(3).map { try Order.Canceled(json: $0.body, version: 1) }
        #expect(canceled.map(\.order) == [orders[0].order] && canceled.map(\.createdEventID) == [orders[0].eventID])
    }

    @Test("filters find orders whose journey was deleted; only inventory sets the status")
    func filters() async throws {
        let rig = try await OrderRig()
        let first = try await rig.post(Self.basket(#""reference":"A 1+","customer_id":123"#)).orderID
        let second = try await rig.post(OrderRig.good).orderID
        try await report(.done, first, rig)
        try await report(.deadLettered, first, rig)
        try await report(.done, second, rig, from: "analytics")
        var position = ""
        #expect(try await rig.journeys.prune(before: Timestamp(milliseconds: .max), limit: 10, from: &position) == 3)
        let cases = [
            "status=reserved": [first], "reference=A+1%2B": [first], "customer_id=123": [second, first],
            "user_id=123&status=accepted": [second], "customer_id=0123": [],
        ]
        for (query, expected) in cases {
            let orders = try await fields(rig.send(.get, "/orders?\(query)"))["orders"]?.array
            #expect(orders?.compactMap { $0.object?["id"]?.string } == expected, "\(query)")
        }
    }

    @Test("a page of large events ends early, and the next one continues")
    func largePages() async throws {
        let rig = try await OrderRig()
        let body = [UInt8](repeating: UInt8(ascii: "1"), count: 1_000_000)
        for id in 1...6 {
            let event = StoredEvent(
                id: "\(id)",
                type: "large",
                version: 1,
                source: "/",
                subject: "",
                at: .now,
                body: body
            )
            try await rig.database.write { try Outbox.store(event, in: $0) }
        }
        let first = try await rig.log.events(EventLog.Query())
        let second = try await rig.log.events(EventLog.Query(after: first.next))
        #expect(first.elements.count == 5 && second.elements.count == 1 && second.next == nil)
    }
}
