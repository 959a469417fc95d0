import Curl
import TestSupport
import Testing

@Suite("Timers that the broker has lost", .serialized, .broker)
struct LostTimerTests {
    private struct Queue: Decodable { var messages: Int? }

    @Test("doctor names them only when the queues are empty, and its command sends no other timer")
    func lost() async throws {
        try await PythonServer.runEndpoint { endpoint in
            // webhooks-worker handles timers of any type, and its endpoint shows each call.
            let settings = endpoint.endpointSettings.merging(["ENDPOINT_TIMEOUT": "60s"]) { $1 }
            try await OrderSystem.run(environment: settings) { system in
                func doctor() async throws -> String { try await system.orderctl("doctor").output }
                // Until then, doctor reports no timer at all.
                try await eventually("the broker has statistics for all queues") {
                    let queues = try await system.host.manage("GET", "queues/{vhost}?columns=name,messages")
                    return try decode([Queue].self, queues).allSatisfy { $0.messages != nil }
                }
                // Longer than doctor observes the queues.
                try endpoint.control(#"{"delay":16,"only":"held"}"#)
                let rows = [("held", "1"), ("lost", "NULL"), ("dead", "NULL"), ("waiting", "9000000000000")]
                    .map { "('\($0)', 'webhooks.timer', '\($0)', 1, 's', '{}', 1, \($1))" }
                try await system.change(
                    "webhooks",
                    "INSERT INTO event_timers (id, type, key, version, subject, body, due_ms, send_ms) VALUES "
                        + rows.joined(separator: ", ")
                )
                try await system.host.manage(
                    "POST",
                    "exchanges/{vhost}/webhooks.failures/publish",
                    #"{"routing_key":"dead","payload":"{}","payload_encoding":"string","#
                        + #""properties":{"message_id":"dead","type":"webhooks.timer"}}"#
                )
                try await eventually("one is being handled") { try endpoint.deliveries().count == 1 }
                #expect(try await !doctor().contains("due timer"))

                try await eventually(within: .seconds(90), "doctor names the lost one") {
                    let output = try await doctor()
                    return output.contains("the broker has lost 1 due timer: webhooks.timer lost")
                        && output.contains("orderctl timers resend webhooks")
                }
                let result = try await system.orderctl("timers", "resend", "webhooks")
                #expect(result.output == "1 timer sent to webhooks again.")
                try await eventually("it is handled") { try await system.count("event_receipts", of: "webhooks") == 2 }
                #expect(try endpoint.deliveries().map(\.id) == ["held", "lost"])
            }
        }
    }
}
