import OrderEvents
import RabbitMQ
import Testing

@testable import Dashboard
@testable import Operations

@Suite("Values on the dashboard")
struct DashboardValueTests {
    @Test(
        "errors that differ only in their values have the same cause",
        arguments: [
            ("unknown product 4242", "unknown product …", ["4242"]),
            (
                "no customer 01a20462-f2eb-723d-8096-9ceeb3e9bafb", "no customer …",
                ["01a20462-f2eb-723d-8096-9ceeb3e9bafb"]
            ),
            (#"cannot reach "mail" at 10.0.0.1:25"#, "cannot reach … at …", ["mail", "10.0.0.1:25"]),
            ("refused ana@example.com", "refused …", ["ana@example.com"]),
            ("unknown product BANK FEE", "unknown product …", ["BANK FEE"]),
            ("unknown products POST, 21A and 9 more", "unknown product …", ["POST", "21A"]),
            ("database is locked", "database is locked", []),
        ] as [(String, String, [String])]
    )
    func generalized(error: String, cause: String, values: [String]) {
        let result = FailureGroup.generalized(error)
        #expect(result.cause == cause && result.values == values)
    }

    @Test(
        "the title of a group keeps what its errors share",
        arguments: [
            (["(450 4.2.1 Busy for 7 seconds)", "(450 4.2.1 Busy for 90 seconds)"], "(450 4.2.1 Busy for … seconds)"),
            ([#"no "a b" in "c""#, #"no "a b" in "d e""#], #"no "a b" in …"#),
            (["550 … is gone", "550 7 is gone"], "550 … is gone"), (["error 7"], "error 7"),
            (["unknown product A", "unknown products A, B"], "unknown product …"),
        ]
    )
    func title(errors: [String], expected: String) {
        #expect(FailureGroup.title(of: Set(errors), cause: FailureGroup.generalized(errors[0]).cause) == expected)
    }

    @Test("metrics are summed over instances, and a quantile covers only the time between two reads")
    func metrics() {
        func text(_ fast: Int, _ slow: Int) -> String {
            """
            # TYPE http_request_seconds histogram
            http_request_seconds_bucket{le="0.01"} \(fast)
            http_request_seconds_bucket{le="0.5"} \(fast + slow)
            http_request_seconds_bucket{le="+Inf"} \(fast + slow)
            worker_events_total{outcome="done",service="inventory"} 3
            circuit_breaker_open{transport="smtp"} 1
            """
        }
        let (before, after) = (MetricSamples(text(1_000, 0)), MetricSamples(text(1_000, 5)))
        #expect(after.quantile(0.99, of: "http_request_seconds", since: before) == 0.5)
        #expect(after.quantile(0.5, of: "http_request_seconds", since: MetricSamples()) == 0.01)
        #expect(before.quantile(0.99, of: "http_request_seconds", since: before) == nil)
        var sum = before
        sum.add(after)
        #expect(sum.sum("worker_events_total", where: "outcome=\"done\"") == 6)
        #expect(after.labels("transport", of: "circuit_breaker_open") == ["smtp"])
    }

    @Test("a replay has steps of one, ten and all other messages")
    func steps() {
        #expect(ReplayEngine.step(containing: 0, of: 100).messages == 0..<1)
        #expect(ReplayEngine.step(containing: 5, of: 100).messages == 1..<11)
        #expect(ReplayEngine.step(containing: 5, of: 8).messages == 1..<8)
        #expect(ReplayEngine.step(containing: 11, of: 100).messages == 11..<100)
    }

    @Test("addresses in a message are hidden", arguments: ["+49 170 1234567", "0151 1234567", "+1.555.123.4567"])
    func masked(phone: String) {
        let body = #"{"user_id":1234567,"email":"ana@example.com","phone": "\#(phone)"}"#
        #expect(PersonalData().masked(body) == #"{"user_id":1234567,"email":"…","phone":"…"}"#)
    }

    @Test(
        "the customer's name, the metadata and the reason are hidden, also in malformed JSON",
        arguments: [
            (
                #"{"items":[{"name":"Mug"}],"name":"A \"B\"","metadata":{"a":["}"]},"reason":"ill"}"#,
                #"{"items":[{"name":"Mug"}],"name":"…","metadata":"…","reason":"…"}"#
            ),
            (#"{"to":[{"phone":"030 1","note":"a@b.example"}]}"#, #"{"to":[{"phone":"…","note":"…@…"}]}"#),
            (#"{"email":"a@b.example","metadata":{"city":"York"#, #"{"email":"…@…","metadata": …"#),
        ]
    )
    func maskedBasket(body: String, expected: String) {
        #expect(PersonalData().masked(body) == expected)
    }

    @Test(
        "a discarded message is restored with the values of its headers",
        arguments: [
            .bytes([0, 255]), .rawString([255]), .timestamp(1_767_323_045), .decimal(scale: 2, value: 999), .float(0.1),
            .double(0.5), .double(.infinity), .uint64(.max), .void, "20", 20, true,
            .array([.table(["trace_id": .bytes([1])])]),
        ] as [FieldValue]
    )
    func restoredHeaders(value: FieldValue) throws {
        let properties = MessageProperties(headers: ["some_header": value])
        let stored = try MessageDetails(exchange: "", routingKey: "", properties: properties, body: [])
            .snakeCaseJSON()
        let restored = try MessageDetails(snakeCaseJSON: Array(stored.utf8)).message(exchange: "", routingKey: "")
        #expect(restored.properties.headers == properties.headers)
    }
}
