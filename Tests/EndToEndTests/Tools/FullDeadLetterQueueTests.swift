import BrokerNode
import Curl
import TestSupport
import Testing

@Suite("A service whose dead-letter queue is full", .serialized, .broker, .tags(.rabbitMQ4))
struct FullDeadLetterQueueTests {
    @Test("all tools say that it is waiting for room, and it continues when there is room")
    func waitsForRoom() async throws {
        try await OrderSystem.run(environment: ["WORKER_CONCURRENCY": "2"]) { system in
            let limit = #"{"max-length":1,"overflow":"reject-publish"}"#
            let policy = #"{"pattern":"^inventory[.]dead$","apply-to":"queues","definition":\#(limit)}"#
            try await system.host.manage("PUT", "policies/{vhost}/limit", policy)
            let text = "inventory is waiting for room in inventory.dead"
            var failures = 0
            // A quorum queue accepts some messages beyond its limit.
            try await eventually(within: .seconds(60), "the queue refuses a dead letter") {
                try await system.order(sku: "unknown")
                failures += 1
                return try await system.orderctl("jobs", "list", "inventory").output.contains(text)
            }
            let list = try await system.orderctl("jobs", "list", "inventory").output
            #expect(list.contains(/order.created .* waits for room in inventory.dead/), "\(list)")
            let doctor = try await system.orderctl("doctor")
            #expect(doctor.exit == .code(1) && doctor.output.contains(text), "\(doctor)")
            let ready = HTTPRequest("GET", "\(try system.admin(of: "inventory"))/health/ready")
            #expect(try await system.http.send(ready).status == 503)
            let page = HTTPRequest("GET", try #require(try system.state().dashboard))
            try await eventually("the dashboard says so") { try await system.http.send(page).text.contains(text) }

            try await system.host.manage("DELETE", "policies/{vhost}/limit")
            try await system.journey(of: system.order(), has: "inventory", "done")
            try await system.waitUntilIdle()
            #expect(try await Set(system.deadLetters(of: "inventory").map(\.id)).count == failures)
            #expect(try await system.http.send(ready).status == 200)
            #expect(try await !system.orderctl("doctor").output.contains("waiting for room"))
        }
    }
}
