import OrderEvents
import TestSupport
import Testing

@Suite("Emails from a user's service", .serialized, .broker)
struct MailerTests {
    @Test("they wait for the server; one without a reply is repeated once, with the same Message-ID")
    func realServer() async throws {
        let system = try await LooseSystem()
        try await system.host.declareSharedExchanges()
        let rejected = ShortOrderRejected(NotificationRig.order(1), productName: "Lamp", remaining: 1, rejectedAt: .now)
        func publish(_ id: String) async throws {
            let properties = ["message_id": id, "type": "inventory.rejected"]
            try await system.host.publish(String(decoding: rejected.json(), as: UTF8.self), properties: properties)
        }
        try await PythonServer.run("smtp_server") { server in
            let settings = [
                "EXAMPLE": "alert", "SMTP_URL": "smtp://127.0.0.1:\(server.port)", "SMTP_TLS": "none",
                "SMTP_FROM": "Shop <shop@x.example>", "RETRY_DELAYS": "none", "ALERTS_TO": "stock@x.example",
            ]
            try await ProgramUnderTest.with("Examples", environment: system.environment(of: "alerts", settings)) {
                worker in
                _ = try await worker.line(containing: "established", "alerts-worker consume")
                try server.control(#"{"mode": "lose"}"#)
                try await publish("lost")
                #expect(try await worker.line(containing: "Event dead-lettered").contains("may have arrived twice"))
                try server.control(#"{"mode": "greet421"}"#)
                try await publish("waiting")
                _ = try await worker.line(containing: "Circuit breaker opened")
                try server.control("{}")
                _ = try await worker.line(containing: "Circuit breaker closed")
            }
            var mails: [ParsedMail] = []
            for file in try server.events("mail").compactMap(\.file) {
                mails.append(try await ParsedMail.read(server.directory.text(of: file)))
            }
            let ids = mails.map { $0.headers["Message-ID"] }
            #expect(ids.count == 3 && ids[0] == ids[1] && ids[1] != ids[2])
            #expect(mails.allSatisfy { $0.defects == 0 && $0.headers["From"] == "Shop <shop@x.example>" })
            #expect(mails.last?.headers["To"] == "stock@x.example")
            #expect(mails.last?.parts.first?.last?.hasPrefix("1: 1 left") == true)
        }
    }
}
