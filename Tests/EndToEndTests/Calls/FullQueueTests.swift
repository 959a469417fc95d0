import BrokerNode
import Curl
import TestSupport
import Testing

@Suite("A service whose queue is full while its server is down", .serialized, .privateBroker, .tags(.long))
struct FullQueueTests {
    private func withFullQueue(
        endpoint control: String,
        _ settings: [String: String],
        _ body: (PythonServer, ProgramUnderTest) async throws -> Void
    ) async throws {
        try await PythonServer.runEndpoint { endpoint in
            try await Terminals.run { shop in
                let limit = #"{"max-length":50,"overflow":"reject-publish"}"#
                let policy = #"{"pattern":"^webhooks$","apply-to":"queues","definition":\#(limit)}"#
                try await shop.host.manage("PUT", "policies/{vhost}/limit", policy)
                try endpoint.control(control)
                try await shop.startReady("order-service")
                let all = endpoint.endpointSettings.merging(settings) { $1 }
                let worker = try await shop.startReady("webhooks-worker", all)
                for _ in 1...150 { try await shop.order() }
                try await body(endpoint, worker)
                try endpoint.control("{}")
                try await eventually(within: .seconds(120), "all are sent") {
                    try Set(endpoint.deliveries().filter { $0.status == 200 }.map(\.id)).count == 150
                }
            }
        }
    }

    @Test("all events are sent, although the broker pauses during a probe")
    func pausedBroker() async throws {
        let control = #"{"status": 503, "headers": {"Retry-After": "20"}, "delay": 1}"#
        try await withFullQueue(endpoint: control, ["RETRY_DELAYS": "20s"]) { endpoint, worker in
            _ = try await worker.line(containing: "Circuit breaker opened")
            let start = ContinuousClock.now
            var calls = 0
            try await eventually("a probe begins") {
                // The calls that follow the opening are not probes.
                if .now < start + .seconds(10) { calls = try endpoint.deliveries().count }
                return try endpoint.deliveries().count > calls
            }
            let broker = try TestBroker.current()
            try await broker.freeze()
            try await letPass(.seconds(3), because: "the pause is the fault")
            await broker.node.resume()
            // Workers return their events after 15 s if they take the queue for empty.
            try await letPass(.seconds(17), because: "a correct worker does nothing when those 15 s end")
        }
    }

    @Test("a handler keeps an event whose copy the queue refuses")
    func refusedCopy() async throws {
        let settings = ["RETRY_DELAYS": "none", "WORKER_CONCURRENCY": "1"]
        try await withFullQueue(endpoint: #"{"status": 500}"#, settings) { endpoint, worker in
            _ = try await worker.line(containing: "Publishing to a retry or dead-letter queue failed")
            let calls = try endpoint.deliveries().count
            try await eventually("it tries again") { try endpoint.deliveries().count > calls }
        }
    }
}
