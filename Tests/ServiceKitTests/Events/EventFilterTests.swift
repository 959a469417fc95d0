import OrderEvents
import RabbitMQ
import TestSupport
import Testing

@testable import ServiceKit

/// An event with attributes, headers and the body of an order.
private func event(
    _ body: String = order,
    headers: FieldTable = ["region": "eu", "x-priority": .int64(5), "vip": .bool(true)]
) -> EventEnvelope {
    var headers = headers
    headers["cloudEvents_source"] = "/order-service"
    headers["cloudEvents_subject"] = "order 7"
    headers["cloudEvents_time"] = "2026-01-02T03:04:05.678Z"
    let delivery = Delivery(
        tag: DeliveryTag(epoch: 1, number: 1),
        wasRedelivered: false,
        exchange: "",
        routingKey: "",
        properties: MessageProperties(headers: headers, messageID: "0198c0de", type: "order.created"),
        body: Array(body.utf8)
    )
    do {
        return try EventEnvelope(delivery)
    } catch {
        preconditionFailure(error.description)
    }
}

private let order = """
    {"id":"order 7","user_id":123,"product_id":1,"quantity":2,"price":999.99,"total":1999.98,\
    "currency":"USD","created_at":"2026-01-02T03:04:05.678Z","email":"zoë@example.com","extra":\
    {"deep":[1,{"total":5}],"t":true},"gift":true,"note":null}
    """

private func accepts(_ expression: String, _ event: EventEnvelope = event()) throws -> Bool {
    try EventFilter(expression).accepts(event)
}

@Suite("A filter", .withoutDatabase)
struct EventFilterTests {
    @Test(
        "accepts the events that it describes, and its negation rejects them",
        arguments: [
            #"total >= 100 && product_id in [1, 2] && type == "order.created""#,
            "total == 1999.98", "total != 5", "total > 1999.97", "1999.98 <= total", "100 < total",
            "total < 2e3",
            #"currency == "USD""#, #""USD" == currency"#, #"currency in ["EUR", "USD"]"#,
            #"currency < "USE""#,
            #"currency >= "USD""#, #"email contains "@example.""#, #"email startsWith "zoë""#,
            #"email contains """#,
            #"created_at >= "2026-01-01""#, #"time < "2027""#, #"source == "/order-service""#,
            #"id == "0198c0de" && body.id == "order 7" && subject == body.id"#, "price < total",
            "total >= price",
            "quantity == body.quantity", "(total) >= (100)", "version == 1",
            "version in [1, 2, 3] && has(type)",
            "!replayed", "replayed == false", "!(replayed)", "body.gift", "body.gift == true",
            "body.gift != false",
            "body.gift in [true]", "body.extra != 1 || true", #"headers.region == "eu""#,
            #"headers["x-priority"] > 4"#,
            #"headers["x-priority"] in [4, 5]"#, "headers.vip", #"headers.region startsWith "e""#,
            #"body["user_id"] == 123"#, "has(email)", "!has(phone)",
            "has(headers.region) && !has(headers.none)",
            "has(body.extra)", "!has(body.note)", "has(subject)", "true", "!false", "!!true", "false || true",
            // A combining mark after a quotation mark forms one character with it.
            "email != \"\u{32F}x\" && !(email contains \"\u{301}\")",
        ]
    )
    func accepted(expression: String) throws {
        #expect(try accepts(expression))
        #expect(try !accepts("!(\(expression))"))
    }

    @Test(
        "rejects all other events, and its negation accepts them",
        arguments: [
            #"total >= 100 && product_id in [2, 3]"#, #"type == "inventory.rejected""#, "total < 1999.98",
            "total != 1999.98", #"currency == "usd""#, #"email contains "@example.org""#,
            #"email startsWith "oë""#,
            "product_id in [-1, 10, 100]", "replayed", "total < price", "false", "body.gift == false",
            "body.gift in [false]", #"headers.region in ["us"]"#, "has(phone)", "!body.gift", "body.gift < 5",
        ]
    )
    func rejected(expression: String) throws {
        #expect(try !accepts(expression))
        #expect(try accepts("!(\(expression))"))
    }

    @Test(
        "makes every comparison with a missing value, null or another type false",
        arguments: ["==", "!=", "<", "<=", ">", ">="]
    )
    func missing(relation: String) throws {
        for body in ["{}", #"{"total":null}"#, #"{"total":"5"}"#, #"{"total":[5]}"#, #"{"total":true}"#] {
            #expect(try !accepts("total \(relation) 5", event(body)), "\(body)")
            #expect(try !accepts("5 \(relation) total", event(body)), "\(body)")
            #expect(try !accepts("total \(relation) price", event(body)), "\(body)")
            #expect(try accepts("!(total \(relation) 5)", event(body)), "\(body)")
        }
        #expect(try !accepts("body.other \(relation) \"5\"", event(#"{"other":{"a":"5"}}"#)))
        #expect(try !accepts("headers.none \(relation) 5"))
        #expect(try !accepts("headers.region \(relation) 5"))
    }

    @Test("binds ! tighter than comparisons, these tighter than &&, and && tighter than ||")
    func precedence() throws {
        for values in 0..<8 {
            let (a, b, c) = (values & 1 != 0, values & 2 != 0, values & 4 != 0)
            let event = event(#"{"a":\#(a),"b":\#(b),"c":\#(c),"n":\#(a ? 1 : 2)}"#)
            for (expression, expected) in [
                ("body.a || body.b && body.c", a || (b && c)), ("body.a && body.b || body.c", (a && b) || c),
                ("(body.a || body.b) && body.c", (a || b) && c), ("!body.a && body.b", !a && b),
                ("!(body.a && body.b) || body.c", !(a && b) || c),
                ("!(body.a || !(body.b && !body.c))", !(a || !(b && !c))),
                ("body.n == 1 && body.b || body.n != 1 && body.c", a ? b : c),
            ] {
                #expect(try accepts(expression, event) == expected, "\(expression) for \(a) \(b) \(c)")
            }
        }
    }

    @Test("compares numbers exactly")
    func numbers() throws {
        #expect(try accepts("total >= 100.10", event(#"{"total":1001e-1}"#)))
        #expect(try !accepts("total >= 100.10", event(#"{"total":100.09999999999999999999999}"#)))
        #expect(try accepts("total > price", event(#"{"total":9007199254740993,"price":9007199254740992}"#)))
        let headers: FieldTable = [
            "least": .int64(.min), "most": .uint64(.max), "price": .decimal(scale: 2, value: 10_010),
            "small": .int8(-5),
        ]
        for expression in [
            "headers.least == -9223372036854775808", "headers.most == 18446744073709551615",
            "headers.price == 100.1",
            "headers.price > 100.0999", "headers.small == -5", "headers.small > headers.least",
        ] {
            #expect(try accepts(expression, event(headers: headers)), "\(expression)")
        }
    }

    @Test("compares text by its Unicode scalars, with the escapes of JSON")
    func text() throws {
        let event = event(#"{"curr\u0065ncy":"\u0055S\u0044","email":"a\"\\\/\n\u00e9\u20ac\ud83d\ude00z"}"#)
        for expression in [
            #"currency == "USD""#, #"email == "a\"\\/\né€😀z""#,
            #"email == "a\"\\\/\n\u00e9\u20ac\ud83d\ude00z""#,
            #"email contains "€😀""#, #"email startsWith "a\"""#, #"!(email contains "\\\\")"#,
            // Composed and decomposed are different scalars.
            #"!(email contains "e\u0301")"#,
        ] {
            #expect(try accepts(expression, event), "\(expression)")
        }
    }

    @Test(
        "lets a body that is not a JSON object pass, unless other conditions exclude the event",
        arguments: ["", "not JSON", "[1]", "null", "{", #"{"total":1,}"#, #"{"total":01}"#, "{\"a\":1}\u{0}"]
    )
    func unreadable(body: String) throws {
        for expression in [
            "total >= 100", "!(total >= 100)", "has(total)", "!has(total)", "total != price", "body.a",
            "total in [5]",
            #"type == "order.created" && total > 1"#, #"total > 1 && type == "order.created""#,
            #"!(total > 1 || type == "something.else")"#,
        ] {
            #expect(try accepts(expression, event(body)), "\(expression)")
        }
        for expression in [
            #"type == "something.else" && total > 1"#, #"total > 1 && type == "something.else""#,
            #"!(total > 1 || type == "order.created")"#, #"headers.region == "us""#, "replayed",
        ] {
            #expect(try !accepts(expression, event(body)), "\(expression)")
        }
    }

    @Test("knows the type of every field of this package's events")
    func fields() throws {
        let order = ShortOrderCreated(
            id: "1",
            userID: 1,
            productID: 1,
            quantity: 1,
            price: Money(minorUnits: 1),
            total: Money(minorUnits: 1),
            createdAt: "",
            email: "",
            phone: ""
        )
        let rejected = ShortOrderRejected(order, productName: "", remaining: 1, rejectedAt: .now)
        var fields: [String: EventFilter.ValueType] = [:]
        for body in [order.json(), rejected.json()] {
            for (name, value) in try #require(JSONValue(body).object).members {
                fields[name] = value.string == nil ? .number : .text
            }
        }
        #expect(fields == EventFilter.bodyFields)
    }
}

@Suite("A filter with a mistake", .withoutDatabase)
struct EventFilterErrorTests {
    @Test(
        "is refused with the column, what was expected there, and a suggestion",
        arguments: [
            ("", 1, "expected a field or a value, found the end"),
            ("   ", 4, "expected a field or a value, found the end"),
            (
                "totl >= 100", 1,
                "expected an attribute or a field of the body, found totl; did you mean total?"
            ),
            ("total >= 100 && Type == \"a\"", 17, "found Type; did you mean type?"),
            ("zzzzzz == 1", 1, "found zzzzzz; other fields are written as body.name"),
            ("lower(currency) == \"usd\"", 1, "found lower"),
            ("total = 100", 7, "expected &&, || or the end, found =; did you mean ==?"),
            ("total >= 100 & true", 14, "found &; did you mean &&?"),
            ("total >= 100 | true", 14, "found |; did you mean ||?"),
            ("total >= 100 and replayed", 14, "found and; did you mean &&?"),
            ("total >= 100 OR replayed", 14, "found OR; did you mean ||?"),
            ("not replayed", 1, "found not; did you mean !?"),
            ("currency == 'USD'", 13, "found '; text is written in double quotes"),
            (#"currency == "USD"#, 13, "found \"; the closing quotation mark is missing"),
            (#"currency == "U\xD""#, 13, "expected a number or text as in JSON"),
            ("total >= 1.", 10, "expected a number or text as in JSON, found 1."),
            ("total >= 100USD", 10, "expected a number or text as in JSON, found 100USD"),
            ("total >= - 5", 10, "expected a field or a value, found -"),
            ("phone == null", 10, "found null; has(field) checks whether there is a value"),
            ("total >=", 9, "expected a field or a value, found the end"),
            (">= 100", 1, "expected a field or a value, found >="),
            ("total => 100", 7, "found =; did you mean ==?"),
            ("total >= 100 &&", 16, "found the end"), ("total >= 100 || || replayed", 17, "found ||"),
            ("(total >= 100", 14, "expected ), found the end"), ("total >= 100)", 13, "found )"),
            ("()", 2, "found )"),
            ("total 100", 7, "expected &&, || or the end, found 100"), ("1 < total < 5", 11, "found <"),
            ("product_id in 1", 15, "expected [, found 1"), ("product_id in []", 16, "found ]"),
            ("product_id in [1 2]", 18, "expected ], found 2"), ("product_id in [total]", 16, "found total"),
            ("has total", 5, "expected (, found total"),
            ("has(5)", 5, "expected a field or a value, found 5"),
            ("has(totl)", 5, "did you mean total?"),
            ("headers == 1", 9, "expected a name, found ==; write headers.region or headers[\"x-region\"]"),
            (
                "headers.x-name == 1", 10,
                "found -; names with other characters are written as headers[\"x-region\"]"
            ),
            (#"headers["a" == 1"#, 13, "expected ], found =="), ("body.extra.deep == 1", 11, "found ."),
            ("type.name == 1", 5, "found ."),
            (#"total >= "100""#, 10, "expected a number to match total, found \"100\""),
            ("currency == 5", 13, "expected text to match currency, found 5"),
            ("total == currency", 10, "expected a number to match total, found currency"),
            ("replayed == 1", 13, "expected true or false to match replayed, found 1"),
            ("replayed < true", 10, "expected == or !=, found <; true and false have no order"),
            ("total", 1, "expected a condition, found total; compare it: total == …"),
            ("replayed && total", 13, "expected a condition, found total"),
            ("!total == 5", 2, "expected a condition, found total"),
            (
                "!replayed == true", 1,
                "expected a field or a value, found !replayed; negate a comparison with !(a == b)"
            ),
            ("total == has(price)", 10, "expected a field or a value, found has(price)"),
            ("5", 1, "expected a condition, found 5"), ("1 == 1", 1, "expected a field, found 1"),
            ("5 in [5]", 1, "expected a field, found 5"),
            (#""type" == "order.created""#, 1, "found \"type\"; fields are written without quotation marks"),
            (#"product_id in ["a"]"#, 16, "expected a number to match product_id, found \"a\""),
            (#"total contains "5""#, 1, "expected text before contains, found total"),
            ("currency contains 5", 19, "expected text after contains, found 5"),
        ] as [(String, Int, String)]
    )
    func mistakes(expression: String, column: Int, message: String) {
        let error = #expect(throws: EventFilter.SyntaxError.self) { try EventFilter(expression) }
        #expect(error?.column == column)
        #expect(error?.description.contains(message) == true, "\(error?.description ?? "")")
    }

    @Test("may be nested up to 64 levels")
    func nesting() throws {
        for (open, close) in [("(", ")"), ("!", "")] {
            func nested(_ depth: Int) -> String {
                String(repeating: open, count: depth) + "true" + String(repeating: close, count: depth)
            }
            _ = try EventFilter(nested(63))
            #expect(throws: EventFilter.SyntaxError.self) { try EventFilter(nested(64)) }
            #expect(throws: EventFilter.SyntaxError.self) { try EventFilter(nested(1_000)) }
        }
    }

    @Test("is shown with a caret under the column, on one line")
    func illustration() throws {
        func lines(_ expression: String) throws -> [String] {
            try #require(#expect(throws: EventFilter.SyntaxError.self) { try EventFilter(expression) })
                .illustration
        }
        #expect(try lines("replayed && totl > 1") == ["replayed && totl > 1", "            ^"])
        #expect(try lines("replayed &&\n\t\u{1B}") == ["replayed &&   ", "             ^"])
        let long = try lines(
            String(repeating: "true && ", count: 100) + "x" + String(repeating: " ", count: 100)
        )
        #expect(long[0].count == 80)
        #expect(Array(long[0])[long[1].count - 1] == "x")
    }

    @Test("never crashes the program, whatever it contains")
    func fuzzing() {
        let tokens = [
            "total", "body.gift", "currency", "headers.", "headers[", "body.", "has(", "has", "in",
            "contains", "true",
            "&&", "||", "!", "==", "!=", "<", ">=", "(", ")", "[", "]", ",", ".", "1", "-2.50", "\"text\"",
            "\"", "\\", "'",
            "é", "👩‍👩‍👧", "\u{301}", "\r\n", " ", "-",
        ]
        var (valid, invalid) = (0, 0)
        for seed in UInt64(1)...1_500 {
            var state = seed
            let words = (0..<Int(seed % 10 + 1))
                .map { _ in
                    state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
                    return tokens[Int(state >> 33) % tokens.count]
                }
            let expression = words.joined(separator: seed % 2 == 0 ? " " : "")
            do throws(EventFilter.SyntaxError) {
                _ = try EventFilter(expression).accepts(event())
                valid += 1
            } catch {
                #expect((1...expression.count + 1).contains(error.column), "\(expression)")
                #expect(error.illustration.count == 2 && !error.description.contains("\n"), "\(expression)")
                invalid += 1
            }
        }
        #expect(valid > 5 && invalid > 500)
    }
}

@Suite("The setting worker.filter", .withoutDatabase)
struct FilterSettingTests {
    private func read(_ environment: [String: String]) async throws -> (filter: EventFilter?, problems: [String]) {
        let sources = SettingsSources(program: "shop", arguments: [], environment: environment)
        var settings = SettingsReader(sources)
        let filter = EventFilter(reading: &settings)
        do throws(SettingsError) {
            try settings.finish()
            return (filter, [])
        } catch {
            return (filter, error.problems)
        }
    }

    @Test("is nil if the worker handles all events")
    func none() async throws {
        #expect(try await read([:]).filter == nil)
        #expect(try await read(["WORKER_FILTER": "true"]).filter == nil)
        #expect(try await read(["WORKER_FILTER": "total > 1"]).filter == EventFilter("total > 1"))
    }

    @Test("shows where the mistake is")
    func mistake() async throws {
        #expect(
            try await read(["WORKER_FILTER": "totl > 1"]).problems == [
                """
                worker.filter: column 1: expected an attribute or a field of the body, found totl; \
                did you mean total? (WORKER_FILTER)
                      totl > 1
                      ^
                """
            ]
        )
    }
}
