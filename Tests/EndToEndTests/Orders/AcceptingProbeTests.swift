import BrokerNode
import Curl
import TestSupport
import Testing

@Suite("The probe for load balancers", .serialized, .throttled)
struct AcceptingProbeTests {
    @Test("without a broker, it passes until the outbox is full, and the container's health check follows it")
    func withoutBroker() async throws {
        let directory = try TemporaryDirectory()
        let port = try FreePort.reserve()
        let environment = [
            "RABBITMQ_URL": "amqp://127.0.0.1:\(try FreePort.reserve())/", "HTTP_PORT": "\(port)", "OUTBOX_LIMIT": "2",
            "DATABASE_URL": "sqlite:\(directory.text(of: "orders.db"))",
        ]
        let http = HTTPClient()
        func status(_ probe: String) async throws -> Int {
            try await http.send(HTTPRequest("GET", "http://127.0.0.1:\(port)/health/\(probe)")).status
        }
        func isContainerHealthy() async throws -> Bool {
            let script = #"eval "$(sed -n '/^ *CMD probe/,/exit 1/{s/CMD//;p}' Config/container/Dockerfile)""#
            return try await ProgramUnderTest.run("/bin/sh", ["-c", script], environment: environment).exit == .code(0)
        }
        let order = HTTPRequest(
            "POST",
            "http://127.0.0.1:\(port)/orders",
            headers: [("Content-Type", "application/json")],
            body: Array(#"{"user_id":1,"product_id":1,"quantity":1,"price":2}"#.utf8)
        )
        try await ProgramUnderTest.with("order-service", environment: environment) { _ in
            for _ in 0..<2 {
                try await eventually("the probe passes") { try await status("accepting") == 200 }
                try await eventually("the container is healthy") { try await isContainerHealthy() }
                #expect(try await status("ready") == 503)
                #expect(try await http.send(order).status == 201)
            }
            try await eventually("the probe fails") { try await status("accepting") == 503 }
            #expect(try await http.send(order).status == 503)
            #expect(try await !isContainerHealthy())
        }
    }
}
