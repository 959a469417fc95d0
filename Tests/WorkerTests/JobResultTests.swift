import OrderEvents
import ServiceKit
import TestSupport
import Testing

@testable import Curl
@testable import WebhooksWorker

@Suite("The body of a job's successful response", .withoutDatabase)
struct JobResultTests {
    private func read(_ body: String, as type: String = "Application/JSON; charset=utf-8") throws -> JobResult {
        let response = HTTPClient.Response(status: 200, headers: [("content-type", type)], body: Array(body.utf8))
        return try JobResult(response, at: Timestamp(milliseconds: 0))
    }

    @Test("it has a detail, timers and cancellations")
    func members() throws {
        let body = #"""
            {"detail": "Invoice 7", "cancel_timers": ["old", "\u0000"], "timers": [
                {"key": "a", "after": "3d", "at": null, "data": [1.10]}, {"key": "b", "at": "1970-01-01T01:00:01+01:00"}]}
            """#
        let result = try read(body, as: "application/vnd.api+json")
        let data = result.timers.map { String(decoding: $0.data, as: UTF8.self) }
        #expect(result.detail == "Invoice 7")
        #expect(result.canceledKeys == ["old"])
        #expect(result.timers.map(\.due.milliseconds) == [259_200_000, 1_000])
        #expect(data == ["[1.10]", "{}"])
        #expect(try read(body, as: "text/html").timers.count == 2)
    }

    @Test(
        "the spellings of frameworks are read",
        arguments: [
            ("after", "1h30m", 5_400_000), ("after", "1d2h3m4s5ms", 93_784_005),
            ("after", "P3DT00H00M00S", 259_200_000),
            ("after", "P1W", 604_800_000), ("after", "PT1.500000S", 1_500), ("at", "1970-01-01T01:00:01+0100", 1_000),
            ("at", "1970-01-01 01:00:01.5 +0100", 1_500), ("at", "1970-01-01 00:00:01 -01:00", 3_601_000),
            ("at", "1970-01-01 00:00:01 UTC", 1_000), ("at", "1970-01-01T01:01+01:00", 60_000),
            ("at", "1970-01-01T00:01Z[UTC]", 60_000), ("at", "1970-01-01 01:00:01+01", 1_000),
            ("at", "1970-01-01T01:00:01.5+01:00[Europe/Paris][u-ca=iso8601]", 1_500),
            ("after", "P0Y0M1DT0H", 86_400_000),
            ("after", "PT1.5H", 5_400_000), ("after", "9m59.5s", 599_500), ("after", "1.5ms", 2), ("after", "-PT1S", 0),
            ("after", "PT-1H-30M", 0), ("after", "P1DT-1H", 82_800_000),
        ]
    )
    func spellings(member: String, value: String, milliseconds: Int64) throws {
        let result = try read(#"{"detail":1.50,"cancel_timers":[8],"timers":[{"key":7,"\#(member)":"\#(value)"}]}"#)
        #expect(result.detail == "1.50" && result.canceledKeys == ["8"])
        #expect(result.timers.map(\.key) == ["7"] && result.timers.map(\.due.milliseconds) == [milliseconds])
    }

    @Test(
        "an ambiguous or excessive delay is refused",
        arguments: [
            ("", "P3DT12H"), ("P", "P3DT12H"), ("PT", "P3DT12H"), ("30m1h", "P3DT12H"), ("1.2.3s", "P3DT12H"),
            ("PT-S", "P3DT12H"), ("90", "has no unit"), ("P1M", "months vary in length"),
            ("P0Y10M", "months vary in length"),
            ("P1Y", "years vary in length"), ("-5s", "can be negative"), ("P3651D", "3,650 days"),
            ("P99999999999999999999D", "3,650 days"),
        ]
    )
    func refusedDelay(text: String, ending: String) {
        let error = #expect(throws: InvalidValue.self) { try read(#"{"timers":[{"key":"a","after":"\#(text)"}]}"#) }
        #expect(error?.rule.hasPrefix("timers[0].after") == true && error?.rule.hasSuffix(ending) == true)
    }

    @Test(
        "a refused time gets its cause",
        arguments: [
            ("2030-01-31T10:00", "is ambiguous"), ("2030-01-31T10:00:00[Europe/Paris]", "is ambiguous"),
            ("2030-01-31", "no time of day"), ("2030-02-30T10:00Z", "does not exist"),
            ("2030-01-31T10:00+25", "does not exist"),
        ]
    )
    func refusedTime(text: String, cause: String) {
        let error = #expect(throws: InvalidValue.self) { try read(#"{"timers":[{"key":"a","at":"\#(text)"}]}"#) }
        #expect(error?.rule.contains(cause) == true)
    }

    @Test("anything else means done", arguments: ["", "\n", "null", "[]", #"{"detail":[7],"timers":null,"id":1}"#])
    func done(body: String) throws {
        let result = try read(body)
        #expect(result.detail == nil && result.timers.isEmpty)
    }

    @Test(
        "an error names the member",
        arguments: [
            (#"{"timers":{}}"#, "timers must"), (#"{"timers":[7]}"#, "timers[0] must"),
            (#"{"cancel_timers":["a",7.5]}"#, "cancel_timers[1]"), (#"{"timers":[{"key":"a"}]}"#, "either after or at"),
            (#"{"timers":[{"key":"a","after":"1s","at":"1971-01-01T00:00:00Z"}]}"#, "either after or at"),
            (#"{"timers":[{"key":"","after":"1s"}]}"#, "timers[0].key"),
            (#"{"timers":[{"key":"repeating timer at 1","after":"1s"}]}"#, "timers[0].key"),
            (#"{"timers":[{"key":"a","after":3}]}"#, "timers[0].after"),
            (#"{"timers":[{"key":"a","after":"3651d"}]}"#, "timers[0].after"),
            (#"{"timers":[{"key":"a","at":"1971-01-01T00:00:00"}]}"#, "timers[0].at"),
            (#"{"timers":[{"key":"a","at":"1981-01-01T00:00:00Z"}]}"#, "timers[0].at"),
            (#"{"timers":[{"key":"a","after":"1s","every":"1d"}]}"#, "timers[0].every"), ("OK", "not JSON"),
        ]
    )
    func invalid(body: String, expected: String) {
        let error = #expect(throws: InvalidValue.self) { try read(body) }
        #expect(error?.rule.contains(expected) == true)
    }
}
