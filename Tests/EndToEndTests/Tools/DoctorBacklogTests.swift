import BrokerNode
import TestSupport
import Testing

@Suite("Whether a service keeps up, in the terminal", .serialized, .broker, .tags(.rabbitMQ4))
struct DoctorBacklogTests {
    @Test("doctor and jobs groups name an outage, a rate limit, or the need for workers")
    func backlog() async throws {
        try await PythonServer.run("smtp_server") { server in
            try await Terminals.run { shop in
                try server.control(#"{"mode":"greet421"}"#)
                try await shop.startReady("order-service")
                var worker = try await shop.startReady("notification-worker", server.mailSettings)
                for _ in 1...100 { try await shop.order("8") }
                let outage = try await shop.finding("not ready: smtp is unavailable: ")
                #expect(outage.state == "problem" && outage.detail.contains(/421.*the last call failed/))
                #expect(!outage.detail.contains(/\{|wait/) && outage.remedy?.contains("curl") == false)
                try await eventually("jobs groups counts the emails") {
                    try await shop.orderctl("jobs", "groups").error.contains("notification: 100 events wait for smtp")
                }
                #expect(try await shop.finding("notification 92").check == "queued")
                #expect(try await shop.finding(", because smtp is unavailable").state == "warning")

                await worker.stop()
                try server.control("{}")
                let limited = server.mailSettings.merging(["NOTIFICATION_RATE_TOTAL": "0.5"]) { $1 }
                worker = try await shop.startReady("notification-worker", limited)
                #expect(try await shop.finding("at a rate limit").remedy?.contains("workers do not help") == true)

                await worker.stop()
                try server.control(#"{"delay":3}"#)
                try await shop.startReady("notification-worker", server.mailSettings)
                #expect(try await shop.finding("a backlog of").remedy?.contains("start another worker") == true)

                // Of the package's units, the first and the third are running.
                _ = try await shop.launch(
                    "notification-worker",
                    server.mailSettings.merging(["ADMIN_HOST": "127.0.0.3"]) { $1 }
                )
                var text = ""
                try await eventually("doctor prints the next unit: \(text)") {
                    text = try await shop.orderctl("doctor", settings: ["ORDER_EVENTS_DEBIAN": "1"]).output
                    return text.contains("→ sudo systemctl start order-events-notification@4")
                }
            }
        }
    }
}
