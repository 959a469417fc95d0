import BrokerNode
import Curl
import FoundationEssentials
import TestSupport
import Testing

@Suite("webhooks-worker and an endpoint that verifies with standardwebhooks", .serialized, .broker)
struct WebhooksTests {
    private static let retries = ["RETRY_DELAYS": "100ms", "ENDPOINT_TIMEOUT": "500ms"]

    private func publish(
        _ id: String,
        _ body: String = "{}",
        type: String = "payment.completed",
        in system: LooseSystem
    ) async throws {
        try await system.host.publish(
            body,
            properties: ["message_id": id, "type": type],
            headers: #"{"cloudEvents_subject":"order-1","cloudEvents_time":"2026-01-02T03:04:05.000Z"}"#
        )
    }

    private func hasReceipt(_ id: String, in system: LooseSystem, of service: String = "webhooks") async throws {
        try await eventually(within: .seconds(90), "\(id) has a receipt") {
            try await system.rows("SELECT event_id AS x FROM event_receipts", of: service).contains(id)
        }
    }

    private func deadLetters(in system: LooseSystem) async throws -> String {
        let arguments = ["dead-letters", "list", "webhooks", "--json"]
        return try await ProgramUnderTest.runOrderctl(arguments, environment: system.host.environment).output
    }

    @Test("events wait during outages of each kind that outlast all retry delays, and none becomes a dead letter")
    func outages() async throws {
        let system = try await LooseSystem()
        let port = Int(try FreePort.reserve())
        let endpointSettings = try await PythonServer.runEndpoint(port: port) { $0.endpointSettings }
        try await system.runWorker(of: "webhooks", endpointSettings.merging(Self.retries) { $1 }) { worker in
            // It opens after five failures, and the event has two attempts.
            try await publish("alone", in: system)
            _ = try await worker.line(containing: "Circuit breaker opened")
            try await PythonServer.runEndpoint(port: port) { endpoint in
                try await hasReceipt("alone", in: system)
                let outages = [
                    #""status":429,"headers":{"Retry-After":"1"}"#, #""status":401"#,
                    #""status":307,"headers":{"Location":"/moved"}"#, #""status":0"#, #""delay":2"#,
                ]
                for (number, outage) in outages.enumerated() {
                    let id = "event-\(number)"
                    try endpoint.control("{\(outage)}")
                    try await publish(id, in: system)
                    try await eventually("three attempts with \(outage)") {
                        try endpoint.deliveries().count { $0.id == id } >= 3
                    }
                    try endpoint.control("{}")
                    try await hasReceipt(id, in: system)
                }
                let deliveries = try endpoint.deliveries()
                let wrong = deliveries.filter { !$0.verified || $0.path != "/hooks/token-in-path" }
                let slow = deliveries.filter { $0.id == "event-4" }
                #expect(wrong.isEmpty)
                #expect(Set(slow.map(\.timestamp)).count > 1 && Set(slow.map(\.body)).count == 1)
            }
            #expect(try decode([DeadLetter].self, await deadLetters(in: system)).isEmpty)
            #expect(!worker.transcript.contains("token-in-path") && !worker.transcript.contains("whsec_"))
        }
    }

    @Test("events that the endpoint refuses, or that always fail there, do not block a worker's only handler")
    func refusals() async throws {
        let system = try await LooseSystem()
        try await PythonServer.runEndpoint { endpoint in
            var settings = endpoint.endpointSettings.merging(Self.retries) { $1 }
            // The endpoint has only the second secret, as during a rotation.
            settings["ENDPOINT_SECRET"] = "whsec_\(String(repeating: "A", count: 43)),\(PythonServer.endpointSecret)"
            settings["ENDPOINT_TIMEOUT"] = "30s"
            // One event is enough to occupy all handlers.
            settings["WORKER_CONCURRENCY"] = "1"
            try await system.runWorker(of: "webhooks", settings) { worker in
                try endpoint.control(#"{"status":422,"only":"refused"}"#)
                try await publish("refused", in: system)
                try await publish("text", "paid", in: system)
                try await eventually("both are dead letters") {
                    let letters = try await deadLetters(in: system)
                    return ["the endpoint returned 422", "the body is not JSON"].allSatisfy { letters.contains($0) }
                }
                #expect(try endpoint.deliveries().map(\.id) == ["refused", "refused"])
                #expect(try await !deadLetters(in: system).contains("token-in-path"))

                try endpoint.control(#"{"status":500,"only":"failing"}"#)
                try await publish("failing", in: system)
                _ = try await worker.line(containing: "Circuit breaker stays open")
                try await publish("gut.ä", #"{"amount":76.90,"metadata":{"card":"4242"}}"#, in: system)
                try await hasReceipt("gut.ä", in: system)
                let good = try #require(endpoint.deliveries().first { $0.status == 200 })
                #expect(good.verified && good.type == "payment.completed" && good.subject == "order-1")
                #expect(good.body.hasSuffix(#""data":{"amount":76.90}}"#))
            }
        }
    }

    @Test("a link to the program is a second service with its own queue, and sends each selected event once")
    func secondEndpoint() async throws {
        let system = try await LooseSystem()
        let link = system.directory.text(of: "warehouse-worker")
        let program = "\(PackageLayout.programs)/webhooks-worker"
        try FileManager.default.createSymbolicLink(atPath: link, withDestinationPath: program)
        try await system.host.declareSharedExchanges()
        try await PythonServer.runEndpoint { endpoint in
            _ = try system.write(
                "endpoint:\n  events: [order.reserved]\n  personal: true\n",
                to: "warehouse-worker.yaml"
            )
            var settings = endpoint.endpointSettings
            (settings["CONFIG_DIRECTORY"], settings["WORKER_CONCURRENCY"]) = (system.directory.text, "1")
            let environment = system.environment(of: "warehouse-worker", settings)
            try await ProgramUnderTest.with(link, environment: environment) { worker in
                _ = try await worker.line(containing: "established", "warehouse-worker consume")
                try await publish("payment", in: system)
                for id in ["a", "a", "b"] {
                    try await publish(id, #"{"name":"Mira"}"#, type: "order.reserved", in: system)
                }
                try await hasReceipt("b", in: system, of: "warehouse")
                #expect(try endpoint.deliveries().map(\.id) == ["a", "b"])
                #expect(try endpoint.deliveries().allSatisfy { $0.body.contains("Mira") })
                #expect(try await system.management("GET", "queues/{vhost}/warehouse.dead").status == 200)
                #expect(try await system.management("GET", "queues/{vhost}/webhooks").status == 404)
            }
        }
    }
}
