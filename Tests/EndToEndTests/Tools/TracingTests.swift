import BrokerNode
import Curl
import FoundationEssentials
import TestSupport
import Testing

@Suite("Traces", .serialized, .broker)
struct TracingTests {
    private struct Span: Decodable {
        var service: String
        var name: String
        var kind: String
        var trace: String
        var id: String
        var parent: String?
        var attempt: String?
        var failed: Bool
        var resource: [String: String]
        var headers: [String: String]
    }

    @Test("one trace contains the request, the event, and all attempts of all workers")
    func trace() async throws {
        try await PythonServer.run("trace_receiver") { receiver in
            try await PythonServer.run("webhook_server", ["secret"]) { webhook in
                try webhook.control(#"{"status":500,"times":2}"#)
                let settings = [
                    "OTEL_EXPORTER_OTLP_ENDPOINT": "http://127.0.0.1:\(receiver.port)", "OTEL_SERVICE_NAME": "all",
                    "NOTIFICATION_TRANSPORT": "webhook", "WEBHOOK_URL": "http://127.0.0.1:\(webhook.port)/",
                    "WEBHOOK_SECRET": "secret", "RETRY_DELAYS": "100ms,200ms",
                ]
                try await OrderSystem.run(environment: settings) { system in
                    _ = try await system.place(
                        #"{"user_id":1,"product_id":1,"quantity":1,"price":2,"phone":"+491701234567"}"#
                    )
                    try await eventually("the message was sent with the third request") {
                        try webhook.events("request").count == 3
                    }
                    var arrived: [Span] = []
                    try await eventually("all spans have arrived: \(arrived.map(\.name))") {
                        // The dashboard's first check has traces of its own, if the order service is ready before it.
                        arrived = try spans(of: receiver).filter { !$0.name.hasPrefix("GET ") }
                        return arrived.count == 10
                    }
                    try check(arrived)
                }
            }
        }
    }

    @Test("with a sampling ratio of 0, only the traces of clients that sampled their requests are recorded")
    func sampling() async throws {
        let trace = "0af7651916cd43dd8448eb211c80319c"
        try await PythonServer.run("trace_receiver") { receiver in
            let settings = [
                "OTEL_EXPORTER_OTLP_ENDPOINT": "http://127.0.0.1:\(receiver.port)", "OTEL_TRACES_SAMPLER_ARG": "0",
            ]
            try await OrderSystem.run(environment: settings) { system in
                let order = #"{"user_id":1,"product_id":1,"quantity":1,"price":2}"#
                for header in [nil, "00-\(trace)-b7ad6b7169203331-00", "00-\(trace)-b7ad6b7169203331-01"] {
                    #expect(try await system.place(order, trace: header).status == 201)
                }
                // The request, the event, and one span for each service and for the message.
                try await eventually("all spans have arrived") { try spans(of: receiver).count >= 6 }
                #expect(try spans(of: receiver).map(\.trace) == Array(repeating: trace, count: 6))
            }
        }
    }

    @Test("spans reach an HTTPS receiver with the login, headers, attributes and sampler of the settings")
    func secureReceiver() async throws {
        let directory = try await PythonServer.certified()
        try await PythonServer.run("trace_receiver", ["/custom"], in: directory) { receiver in
            let port = try FreePort.reserve()
            let settings = [
                "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT": "https://shop:madeup@localhost:\(receiver.port)/custom",
                "OTEL_EXPORTER_OTLP_CERTIFICATE": directory.text(of: "cert.pem"),
                "OTEL_EXPORTER_OTLP_HEADERS": "x-key=made%20up==, x-team = a", "OTEL_TRACES_SAMPLER": "always_on",
                "OTEL_RESOURCE_ATTRIBUTES": "service.name=shop,region=eu%2Cwest", "HTTP_PORT": "\(port)",
                "RABBITMQ_URL": "amqp://127.0.0.1:\(try FreePort.reserve())/",
                "DATABASE_URL": "sqlite:\(directory.text(of: "orders.db"))",
            ]
            try await ProgramUnderTest.with("order-service", environment: settings) { service in
                let unsampled = ("traceparent", "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-00")
                let request = HTTPRequest("GET", "http://127.0.0.1:\(port)/orders", headers: [unsampled])
                try await eventually("it responds") { try await HTTPClient().send(request).status == 200 }
                try await eventually("the span has arrived") { try !spans(of: receiver).isEmpty }
                #expect(!service.transcript.contains("madeup"))
            }
            let span = try #require(spans(of: receiver).first)
            #expect(span.resource == ["service.name": "shop", "region": "eu,west"])
            #expect(span.headers["x-key"] == "made up==" && span.headers["x-team"] == "a")
            #expect(span.headers["authorization"] == "Basic \(Data("shop:madeup".utf8).base64EncodedString())")
        }
    }

    private func spans(of receiver: PythonServer) throws -> [Span] {
        let log = FileManager.default.contents(atPath: receiver.directory.text(of: "log.jsonl")) ?? Data()
        return try log.split(separator: UInt8(ascii: "\n")).map { try JSONDecoder().decode(Span.self, from: $0) }
    }

    private func check(_ spans: [Span]) throws {
        #expect(Set(spans.map(\.trace)).count == 1)
        let request = try #require(spans.first { $0.name == "POST /orders" })
        let event = try #require(spans.first { $0.name == "create order.created" })
        #expect(request.service == "order-service" && request.kind == "server" && request.parent == nil)
        #expect(event.parent == request.id && event.kind == "producer")
        for service in ["inventory", "analytics"] {
            let span = try #require(spans.first { $0.name == "process \(service)" })
            #expect(span.parent == event.id && span.service == "\(service)-worker" && !span.failed)
        }
        let attempts = spans.filter { $0.name == "process notification" }
        // The server has accepted no other message, so its failures use up no attempts.
        #expect(attempts.map(\.attempt) == ["1", "1", "1"] && attempts.count(where: \.failed) == 2)
        #expect(attempts.allSatisfy { $0.parent == event.id && $0.kind == "consumer" })
        let calls = spans.filter { $0.name == "send sms" && $0.kind == "client" }
        #expect(Set(calls.map(\.parent)) == Set(attempts.map(\.id)))
    }
}
