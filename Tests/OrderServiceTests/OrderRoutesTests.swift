import Hummingbird
import OrderEvents
import RabbitMQ
import TestSupport
import Testing

@testable import OrderService
@testable import ServiceKit

@Suite("The order endpoints")
struct OrderRoutesTests {
    @Test("an order is accepted, shown and listed")
    func golden() async throws {
        let rig = try await OrderRig()
        let created = try await rig.post(OrderRig.good)
        let facts =
            #""id":"<id>","user_id":123,"product_id":1,"quantity":2,"price":999.99,"total":1999.98,"#
            + #""currency":"USD","created_at":"<time>","customer_id":"123","#
            + #""items":[{"sku":"1","quantity":2,"price":999.99}],"status":"accepted""#
        #expect(created.transcript == #"201 application/json {"status":"success","order":{\#(facts)}}"#)
        #expect(created.headers[.location] == "/orders/\(created.orderID)")
        #expect(created.headers[.idempotentReplay] == nil)

        let event = #""event":{"id":"<id>","type":"order.created","state":"pending"}"#
        let shown = try await rig.send(.get, "/orders/\(created.orderID)")
        #expect(shown.transcript == #"200 application/json {\#(facts),\#(event),"journey":[]}"#)
        let listed = try await rig.send(.get, "/orders")
        #expect(listed.transcript == #"200 application/json {"orders":[{\#(facts),\#(event)}],"next":null}"#)

        try await rig.confirmEvents()
        #expect(try await rig.send(.get, "/orders/\(created.orderID)").body.contains(#""state":"published""#))
    }

    @Test(
        "the total is exact",
        arguments: [
            ("0.1", "3", "0.1", "0.3"), ("999.990", "1", "999.99", "999.99"), ("1e2", "1", "100", "100"),
            ("1E-2", "10000", "0.01", "100"), ("0.29", "100", "0.29", "29"), ("4.35", "100e0", "4.35", "435"),
            ("1000000.00", "1e4", "1000000", "10000000000"),
            ("999999.99", "10000", "999999.99", "9999999900"),
        ]
    )
    func totals(price: String, quantity: String, shownPrice: String, total: String) async throws {
        let body = #"{"user_id":9007199254740993,"product_id":1,"quantity":\#(quantity),"price":\#(price)}"#
        let response = try await OrderRig().post(body)
        #expect(response.body.contains(#""user_id":9007199254740993,"#))
        #expect(response.body.contains(#""price":\#(shownPrice),"total":\#(total),"#))
    }

    @Test("an order is dated by the clock, and listed, if an earlier order was dated a year ahead")
    func clockWasAhead() async throws {
        let rig = try await OrderRig()
        let now = Timestamp.now.milliseconds
        let ahead = UUIDv7(firstAt: Timestamp(milliseconds: now + 365 * 86_400_000))
        _ = try await rig.database.write { transaction in
            try transaction.execute(
                unsafeSQL: """
                    INSERT INTO orders (id, status, event_id, event_version, accepted_ms, customer_id, currency,
                        total_minor, items)
                    VALUES ($1, 'accepted', 'event', 1, 1, '1', 'USD', 100, '[{"sku":"1","quantity":1,"price":1}]')
                    """,
                [.text(ahead.description)]
            )
        }
        var ids: Set = [ahead.description]
        for _ in 0..<5 {
            let response = try await rig.post(OrderRig.good)
            let created = try #require(response.body.firstMatch(of: /"created_at":"([^"]+)"/)?.1)
            let range = Timestamp(milliseconds: now).text...Timestamp(milliseconds: now + 60_000).text
            #expect(range.contains(String(created)))
            ids.insert(response.orderID)
        }
        #expect(try await Set(list(rig, limit: 2)) == ids)
    }

    /// Follows `next` until the last page.
    private func list(_ rig: OrderRig, limit: Int) async throws -> [String] {
        var (ids, next): ([String], String?) = ([], "")
        while let after = next {
            let page = try await rig.send(.get, "/orders?limit=\(limit)&after=\(after)").body
            ids += page.matches(of: /\{"id":"([^"]+)","user_id"/).map { String($0.1) }
            next = page.firstMatch(of: /"next":"([^"]+)"/).map { String($0.1) }
        }
        return ids
    }

    @Test("pages list the orders from the newest to the oldest, each once")
    func paging() async throws {
        let rig = try await OrderRig()
        let placed = try await rig.place(25).map(\.id)
        #expect(try await list(rig, limit: 10) == placed.reversed())
    }

    @Test(
        "invalid parameters get 422",
        arguments: [
            "limit=0", "limit=501", "limit=-1", "limit=x", "limit=1.0", "limit=%2B5",
            "limit=99999999999999999999", "after=x", "limit=x&after=y",
        ]
    )
    func invalidParameters(query: String) async throws {
        let response = try await OrderRig().send(.get, "/orders?\(query)")
        #expect(response.status == 422)
        for field in ["limit", "after"] {
            #expect(response.body.contains(#""field":"\#(field)""#) == query.contains(field))
        }
    }

    @Test(
        "an empty after or limit is ignored",
        arguments: ["limit=500", "limit=1&after=", "after=&limit="]
    )
    func validParameters(query: String) async throws {
        let response = try await OrderRig().send(.get, "/orders?\(query)")
        #expect(response.transcript == #"200 application/json {"orders":[],"next":null}"#)
    }

    @Test("the customer's address is published with the event, and shown nowhere else")
    func personalData() async throws {
        let rig = try await OrderRig()
        let body =
            #"{"user_id":1,"product_id":1,"quantity":1,"price":1,"email":"ann@example.org","phone":"+1 555 0100"}"#
        let created = try await rig.post(body)
        let all = try await rig.send(.get, "/orders")
        #expect(created.status == 201 && all.status == 200)
        #expect(!(created.body + all.body).contains("ann@"))
        let event = try #require(try await rig.log.events(EventLog.Query(limit: 1)).elements.first?.event)
        let order = try ShortOrderCreated(json: event.body, version: 1)
        #expect(order.email == "ann@example.org")
        #expect(order.phone == "+1 555 0100")
    }

    @Test("the event has the properties, headers and body that AsyncAPI describes")
    func message() async throws {
        let rig = try await OrderRig()
        let trace = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01"
        let created = try await rig.post(OrderRig.good, headers: [.traceParent: trace])
        _ = try await rig.post(OrderRig.good, headers: [.traceParent: "nonsense"])
        let events = try await rig.log.events(EventLog.Query(limit: 10)).elements.map(\.event)
        #expect(events.map(\.traceparent) == [trace, nil])
        let event = try #require(events.first)
        let message = event.message(exchange: OrderEvents.exchange)
        #expect(message.exchange == "orders.events")
        let properties = message.properties
        #expect(properties.contentType == "application/json")
        #expect(properties.deliveryMode == .persistent)
        #expect(properties.messageID == event.id)
        #expect(properties.type == "order.created")
        #expect(properties.timestamp == event.at.seconds)
        #expect(properties.appID == "order-service")
        #expect(properties.correlationID == created.orderID)
        #expect(
            properties.headers == [
                "cloudEvents_specversion": "1.0", "cloudEvents_id": .string(event.id),
                "cloudEvents_source": "/order-service", "cloudEvents_type": "order.created",
                "cloudEvents_time": .string(event.at.text), "cloudEvents_subject": .string(created.orderID),
                "event-version": .int64(1), "traceparent": .string(trace),
            ]
        )
        // The response begins with the same members.
        let order = String(decoding: message.body, as: UTF8.self)
        #expect(created.body.hasPrefix(#"{"status":"success","order":\#(order.dropLast()),"customer_id""#))
    }

    // MARK: - Idempotency-Key

    @Test("a repeated request with the same key gets the first response, and creates no order")
    func replay() async throws {
        let rig = try await OrderRig()
        let first = try await rig.post(OrderRig.good, headers: [.idempotencyKey: "k"])
        let otherNotation =
            #" { "price": 9.9999e2, "quantity": 2.0, "product_id": 1, "user_id": 123, "phone": null } "#
        for body in [OrderRig.good, otherNotation] {
            let again = try await rig.post(body, headers: [.idempotencyKey: "k"])
            #expect(again.status == 201)
            #expect(again.body == first.body)
            #expect(again.headers[.location] == first.headers[.location])
            #expect(again.headers[.idempotentReplay] == "true")
        }
        #expect(try await rig.count("orders") == 1)
        #expect(try await rig.count("outbox") == 1)
    }

    @Test("a key that was used with another order gets 422, and the first order stays")
    func conflict() async throws {
        let rig = try await OrderRig()
        _ = try await rig.post(OrderRig.good, headers: [.idempotencyKey: "k"])
        let other = OrderRig.good.replacing("999.99", with: "1")
        let response = try await rig.post(other, headers: [.idempotencyKey: "k"])
        #expect(response.status == 422)
        #expect(response.body.contains(#""errors":[{"field":"Idempotency-Key","message":"#))
        #expect(try await rig.count("orders") == 1)
    }

    @Test("fifty concurrent requests with the same key create one order")
    func concurrency() async throws {
        let rig = try await OrderRig()
        let responses = try await withThrowingTaskGroup(of: TestResponse.self) { group in
            for _ in 0..<50 {
                group.addTask { try await rig.post(OrderRig.good, headers: [.idempotencyKey: "k"]) }
            }
            return try await group.reduce(into: []) { $0.append($1) }
        }
        #expect(responses.allSatisfy { $0.status == 201 })
        #expect(Set(responses.map(\.body)).count == 1)
        #expect(responses.count(where: { $0.headers[.idempotentReplay] == nil }) == 1)
        #expect(try await rig.count("orders") == 1)
    }

    @Test("an invalid key gets 422 together with the invalid fields")
    func invalidKey() async throws {
        let response = try await OrderRig()
            .post(OrderRig.good.replacing("123", with: "0"), headers: [.idempotencyKey: "a b"])
        #expect(response.status == 422)
        #expect(response.body.contains(#""field":"Idempotency-Key""#))
        #expect(response.body.contains(#""field":"user_id""#))
    }

    @Test("a key is still known after a restart")
    func restart() async throws {
        let rig = try await OrderRig()
        let first = try await rig.post(OrderRig.good, headers: [.idempotencyKey: "k"])
        rig.database.close()
        let second = try await OrderRig(in: rig.directory)
        #expect(try await second.post(OrderRig.good, headers: [.idempotencyKey: "k"]).body == first.body)
        #expect(try await second.count("outbox") == 1)
    }

    // MARK: - Errors

    @Test(
        "a body that is not JSON gets 400",
        arguments: [
            "", " ", "{", "[", "{}x", "{} {}", "nul", "NaN", "{\"a\":NaN}", "{\"a\":Infinity}", "{\"a\":01}",
            "{\"a\":1.}", "{\"a\":.5}", "{\"a\":+1}", "{\"a\":1e}", "{\"a\":0x10}", "{\"a\":1_000}",
            "{\"a\":١}",
            "{\"a\":1,}", "{'a':1}", "{\"a\":\"\u{1}\"}", "{\"a\" 1}", "{\"a\":\"\\ud800\"}",
            "{\"a\":\"\\x\"}",
            "{\"a\":\"", "{\"a\":1}/* */", "\0", String(repeating: "[", count: 30_000),
            "{\"a\":" + String(repeating: "[", count: 33),
        ]
    )
    func malformed(body: String) async throws {
        let response = try await OrderRig().post(body)
        #expect(response.status == 400)
        #expect(response.headers[.contentType] == "application/problem+json")
        #expect(
            response.body.hasPrefix(#"{"type":"about:blank","title":"Bad Request","status":400,"detail":""#)
        )
    }

    @Test("a body that is not UTF-8 gets 400")
    func notUnicode() async throws {
        let body = Array("{\"email\":\"".utf8) + [0xFF, 0xC0] + Array("\"}".utf8)
        #expect(try await OrderRig().send(.post, "/orders", headers: OrderRig.json, body: body).status == 400)
    }

    @Test(
        "only JSON content types are accepted",
        arguments: [
            (nil, 415), ("", 415), ("text/plain", 415), ("application/x-www-form-urlencoded", 415),
            ("application/jsonx", 415), ("application/json; charset=latin1", 415), ("json", 415),
            ("application/json", 201), ("Application/JSON ; Charset=UTF-8", 201),
            ("application/json;charset=\"utf-8\"", 201), ("application/vnd.order+json", 201),
            ("application/json; profile=x", 201),
        ] as [(String?, Int)]
    )
    func contentTypes(type: String?, status: Int) async throws {
        var headers: HTTPFields = [:]
        headers[.contentType] = type
        let response = try await OrderRig()
            .send(.post, "/orders", headers: headers, body: Array(OrderRig.good.utf8))
        #expect(response.status == status)
    }

    @Test("a compressed body gets 415")
    func contentEncoding() async throws {
        #expect(try await OrderRig().post(OrderRig.good, headers: [.contentEncoding: "gzip"]).status == 415)
    }

    @Test("a body may have 64 KiB, announced or in chunks; a larger one gets 413")
    func largeBodies() async throws {
        let rig = try await OrderRig()
        let fitting =
            Array(OrderRig.good.utf8) + [UInt8](repeating: 0x20, count: 1_048_576 - OrderRig.good.utf8.count)
        for chunks in [1, 7] {
            for (body, status) in [(fitting, 201), (fitting + [0x20], 413)] {
                let response = try await rig.send(
                    .post,
                    "/orders",
                    headers: OrderRig.json,
                    body: body,
                    chunks: chunks
                )
                #expect(response.status == status)
            }
        }
        var headers = OrderRig.json
        headers[.contentLength] = "1048577"
        #expect(try await rig.send(.post, "/orders", headers: headers).status == 413)
    }

    @Test("a body that takes too long gets 408")
    func slowBody() async throws {
        let response = try await OrderRig(bodyTimeout: .zero).post(OrderRig.good)
        #expect(response.status == 408)
        #expect(response.headers[.contentType] == "application/problem+json")
    }

    @Test(
        "an unsupported method gets 405 with the supported ones",
        arguments: [
            ("/orders", "GET, HEAD, OPTIONS, POST", ["PUT", "DELETE", "PATCH", "PURGE"]),
            ("/orders/x", "GET, HEAD, OPTIONS", ["POST", "DELETE"]),
            ("/orders/x/events", "GET, HEAD, OPTIONS", ["POST"]),
            ("/openapi.yaml", "GET, HEAD, OPTIONS", ["POST"]),
            ("/asyncapi.yaml", "GET, HEAD, OPTIONS", ["PUT"]), ("/events", "GET, HEAD, OPTIONS, POST", ["PUT"]),
            ("/replays/x", "DELETE, GET, HEAD, OPTIONS, PUT", ["POST"]),
            ("/health/live", "GET, HEAD, OPTIONS", ["POST"]), ("/metrics", "GET, HEAD, OPTIONS", ["POST"]),
        ] as [(String, String, [String])]
    )
    func otherMethods(path: String, allow: String, methods: [String]) async throws {
        let rig = try await OrderRig()
        for method in methods {
            let response = try await rig.send(try #require(HTTPRequest.Method(rawValue: method)), path)
            #expect(response.status == 405)
            #expect(response.headers[.allow] == allow)
            #expect(response.headers[.contentType] == "application/problem+json")
        }
        let options = try await rig.send(.options, path)
        #expect(options.status == 204)
        #expect(options.headers[.allow] == allow)
    }

    @Test(
        "unknown paths and orders get 404",
        arguments: [
            "/", "/order", "/orders/x/y", "/orders/00000000-0000-7000-8000-000000000000", "/orders/%00",
            "/orders/' OR 1=1 --", "/orders/x/events",
            "/orders/00000000-0000-7000-8000-000000000000/events", "/orders/../etc", "/ORDERS",
        ]
    )
    func unknownPaths(path: String) async throws {
        let response = try await OrderRig().send(.get, path)
        #expect(response.status == 404)
        #expect(response.headers[.contentType] == "application/problem+json")
    }

    @Test("a full outbox results in 503, except for a repeated order")
    func outboxFull() async throws {
        let rig = try await OrderRig(outboxLimit: 1)
        let first = try await rig.post(OrderRig.good, headers: [.idempotencyKey: "one"])
        #expect(first.status == 201)
        let refused = try await rig.post(OrderRig.good, headers: [.idempotencyKey: "two"])
        #expect(refused.status == 503)
        #expect(refused.headers[.retryAfter] == "5")
        #expect(try await rig.count("orders") == 1)
        #expect(try await rig.post(OrderRig.good, headers: [.idempotencyKey: "one"]).body == first.body)
    }

    @Test("a full or closed database results in 503, and no order is partially stored", .sqliteOnly)
    func databaseGone() async throws {
        let rig = try await OrderRig()
        _ = try await rig.database.write { try $0.query(sql: "PRAGMA max_page_count = 1") }
        var accepted: Int64 = 0
        for _ in 0..<200 {
            let response = try await rig.post(OrderRig.good)
            #expect(response.status == 201 || response.status == 503)
            if response.status == 201 { accepted += 1 }
        }
        #expect(accepted < 200)
        for table in ["orders", "events", "outbox"] { #expect(try await rig.count(table) == accepted) }
        rig.database.close()
        #expect(try await rig.post(OrderRig.good).status == 503)
        #expect(try await rig.send(.get, "/orders").status == 503)
    }
}
