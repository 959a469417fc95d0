import BrokerNode
import Curl
import TestSupport
import Testing

@Suite("An order that exceeds the stock, through the whole system", .serialized, .brokerInstalled)
struct NotificationApologyTests {
    @Test("the customer receives one confirmation and one apology by email")
    func apology() async throws {
        try await PythonServer.run("smtp_server") { python in
            let environment = [
                "NOTIFICATION_TRANSPORT": "smtp", "SMTP_URL": "smtp://localhost:\(python.port)",
                "SMTP_TLS": "none", "NOTIFICATION_FROM": "Shop <shop@x.example>",
            ]
            try await OrderSystem.run(environment: environment) { system in
                let order =
                    #"{"user_id":1002,"product_id":1,"quantity":51,"price":2,"email":"own@x.example"}"#
                // A rejection that overtakes the order would replace the confirmation.
                try await system.scale("inventory=0")
                #expect(try await system.place(order).status == 201)
                try await eventually("the confirmation arrives") { try !python.events("mail").isEmpty }
                try await system.scale("inventory=1")
                try await eventually(within: .seconds(60), "both mails arrive; output:\n\(system.up.transcript)") {
                    try python.events("mail").count >= 2
                }
                let mails = try python.events("mail")
                #expect(mails.count == 2)
                #expect(mails.allSatisfy { $0.recipients == ["own@x.example"] })
                var subjects: Set<String> = []
                for mail in mails {
                    let path = python.directory.text(of: mail.file ?? "")
                    let parsed = try await ParsedMail.read(path)
                    subjects.insert(parsed.headers["Subject"] ?? "")
                    #expect(parsed.parts.count == 2)
                }
                // In the sample customer directory, the language of customer 1002 is German.
                #expect(subjects == ["Bestellbestätigung", "Ihre Bestellung kann nicht ausgeführt werden"])
            }
        }
    }
}
