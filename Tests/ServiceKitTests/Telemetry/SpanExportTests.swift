import OrderEvents
import Synchronization
import TestSupport
import Testing
import Tracing

@testable import ServiceKit

@Suite("Spans in the JSON format of OTLP", .withoutDatabase)
struct SpanExportTests {
    @Test(
        "an attribute keeps its type",
        arguments: [
            (.int32(-3), #"{"intValue":"-3"}"#),
            (.bool(true), #"{"boolValue":true}"#),
            (.double(0.25), #"{"doubleValue":0.25}"#),
            (.double(.nan), #"{"doubleValue":"NaN"}"#),
            (.double(-.infinity), #"{"doubleValue":"-Infinity"}"#),
            (.stringConvertible(Substring("a")), #"{"stringValue":"a"}"#),
            (.stringArray(["a", "b"]), #"{"arrayValue":{"values":[{"stringValue":"a"},{"stringValue":"b"}]}}"#),
            (.int64Array([1]), #"{"arrayValue":{"values":[{"intValue":"1"}]}}"#),
            (.doubleArray([]), #"{"arrayValue":{"values":[]}}"#),
        ] as [(SpanAttribute, String)]
    )
    func attribute(value: SpanAttribute, expected: String) {
        let json = JSONWriter.object { $0.member(attributes: SpanAttributes(["a": value])) }
        #expect(String(decoding: json, as: UTF8.self) == #"{"attributes":[{"key":"a","value":\#(expected)}]}"#)
    }

    @Test("an error has its type and the caller's attributes, but not its text")
    func error() throws {
        let recorded = RecordedSpan(name: "send", kind: .client, start: 0, parent: nil)
        let span = OTLPSpan(recorded, context: .topLevel, exporter: nil)
        span.recordError(TestFailure(description: "ada@customers.example"), attributes: ["attempt": 2])
        let event = try #require(span.recorded.withLock { $0.events.first })
        #expect(event.attributes == ["exception.type": "TestFailure", "attempt": 2])
    }
}
