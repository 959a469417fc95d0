import BrokerNode
import Curl
import FoundationEssentials
import Glibc
import OrderEvents
import TestSupport
import Testing

/// Tests the real worker with a real broker and a real mail server.
@Suite("Emails to customers", .serialized, .broker, .tags(.core))
struct NotificationWorkerTests {
    private func settings(_ python: PythonServer, _ more: [String: String] = [:]) -> [String: String] {
        [
            "NOTIFICATION_TRANSPORT": "smtp", "SMTP_URL": "smtp://localhost:\(python.port)",
            "SMTP_TLS": "none",
        ]
        .merging(more) { $1 }
    }

    @Test(
        "without SMTPUTF8, a non-ASCII domain is sent in punycode, and a non-ASCII local part is a dead letter"
    )
    func internationalDomain() async throws {
        try await PythonServer.run("smtp_server", ["--ascii"]) { python in
            try await NotificationRig.run(settings(python)) { rig in
                try await rig.worker { _ in
                    for (number, address) in ["info@müller-straße.de", "jürgen@x.example"].enumerated() {
                        let order = NotificationRig.order(number, email: address)
                        try await rig.publish(order.json(), id: "event-\(number)")
                    }
                    try await rig.depthsBecome(queue: 0, dead: 1)
                    let mails = try python.events("mail")
                    #expect(mails.map(\.recipients) == [["info@xn--mller-strae-46a18a.de"]])
                    #expect(mails.first?.utf8 == false)
                    let errors = try await rig.deadLetters().compactMap(\.error)
                    #expect(errors.count == 1 && errors[0].contains("SMTPUTF8"), "\(errors)")
                }
            }
        }
    }

    @Test("mails with non-ASCII names and subjects are sent as text and HTML, over TLS and with a login")
    func whole() async throws {
        let directory = try await PythonServer.certified()
        let options = ["--tls", "starttls", "--login", "me", "s3cr3t"]
        try await PythonServer.run("smtp_server", options, in: directory) { python in
            let protected = settings(
                python,
                [
                    "SMTP_TLS": "required", "SMTP_CA_FILE": directory.text(of: "cert.pem"), "SMTP_USER": "me",
                    "SMTP_PASSWORD": "s3cr3t",
                ]
            )
            let customers = "7,\"Käthe \"\"K.\"\" Größe\",kaethe@x.example,,email,de\n"
            try await NotificationRig.run(protected, customers: customers) { rig in
                try await rig.worker { worker in
                    try await rig.publish(
                        NotificationRig.order(1, user: 7, email: .some(nil)).json(),
                        id: "event-1"
                    )
                    let rejected = ShortOrderRejected(
                        NotificationRig.order(2, email: "other@x.example"),
                        productName: "<b>Laptop</b>\r\nBcc: all@x.example",
                        remaining: 1,
                        rejectedAt: Timestamp(milliseconds: 0)
                    )
                    try await rig.publish(rejected.json(), type: "inventory.rejected", id: "event-2")
                    try await eventually("both mails arrive; output of the worker:\n\(worker.transcript)") {
                        try python.events("mail").count == 2
                    }
                    let transcript = worker.transcript
                    for secret in ["s3cr3t", "kaethe@", "other@", "Größe"] {
                        #expect(!transcript.contains(secret))
                    }
                }
                let mails = try python.events("mail")
                #expect(
                    mails.allSatisfy {
                        $0.tls == true && $0.authenticated == true && $0.sender == "shop@x.example"
                    }
                )
                let german = try #require(mails.first { $0.recipients == ["kaethe@x.example"] }?.file)
                try await checkGerman(ParsedMail.read(directory.text(of: german)))
                let apology = try #require(mails.first { $0.recipients == ["other@x.example"] }?.file)
                try await checkApology(ParsedMail.read(directory.text(of: apology)))
            }
        }
    }

    private func checkGerman(_ mail: ParsedMail) {
        #expect(mail.defects == 0)
        #expect(mail.headers["Subject"] == "Bestellbestätigung")
        #expect(mail.headers["To"]?.contains("Käthe") == true)
        #expect(mail.headers["To"]?.hasSuffix("<kaethe@x.example>") == true)
        #expect(mail.headers["From"] == "Läden <shop@x.example>")
        #expect(mail.headers["Message-ID"] == "<event-1@x.example>")
        #expect(mail.headers["Date"]?.hasSuffix("+0000") == true)
        #expect(mail.parts.map { $0[0] } == ["text/plain", "text/html"])
        #expect(mail.parts[0][1].contains("Ihre Bestellung über 1.999,98 $ ist bestätigt!"))
        #expect(mail.parts[1][1].contains("Guten Tag Käthe &quot;K.&quot; Größe,"))
    }

    private func checkApology(_ mail: ParsedMail) {
        #expect(mail.defects == 0)
        #expect(mail.headers["Subject"] == "Your order could not be fulfilled")
        #expect(mail.headers["Bcc"] == nil)
        #expect(mail.parts[0][1].contains("2 × <b>Laptop</b>"))
        #expect(mail.parts[1][1].contains("&lt;b&gt;Laptop&lt;/b&gt;"))
    }

    @Test("451 is retried until the mail is accepted; 550 and a customer without an address are dead letters")
    func refusals() async throws {
        try await PythonServer.run("smtp_server") { python in
            try python.control(#"{"mode": "451", "times": 2}"#)
            try await NotificationRig.run(settings(python)) { rig in
                try await rig.worker { _ in
                    try await rig.publishOrders(1..<2)
                    try await eventually("the mail is accepted") { try python.events("mail").count == 1 }
                    #expect(try python.events("refused").count == 2)
                    try python.control(#"{"mode": "550"}"#)
                    try await rig.publishOrders(2..<3)
                    try await rig.publish(NotificationRig.order(3, email: .some(nil)).json(), id: "event-3")
                    try await rig.depthsBecome(queue: 0, dead: 2)
                    let letters = try await rig.deadLetters()
                    #expect(letters.allSatisfy { $0.reason == "permanent" && $0.attempts == 1 })
                    #expect(
                        Set(letters.compactMap(\.error)) == [
                            "the mail server refused a recipient (550 5.1.1)",
                            "no email address: neither the order nor the customer directory has one, "
                                + "and text messages are not set up",
                        ]
                    )
                    #expect(try python.events("mail").count == 1)
                }
            }
        }
    }

    @Test("while the server is down, messages wait in the queue with one probe at a time; then each is sent once")
    func breaker() async throws {
        try await PythonServer.run("smtp_server") { python in
            try python.control(#"{"mode": "greet421"}"#)
            let quick = ["BREAKER_FAILURES": "3", "BREAKER_PAUSE": "1s", "BREAKER_LIMIT": "2s"]
            try await NotificationRig.run(settings(python, quick)) { rig in
                try await rig.worker { worker in
                    try await rig.publishOrders(0..<100)
                    _ = try await worker.line(containing: "Circuit breaker opened")
                    try await rig.depthsBecome(queue: 100)
                    let health = try await rig.system.get("/health/ready", of: worker)
                    #expect(health.status == 503)
                    #expect(health.text.contains("messages are waiting for unavailable transports: smtp"))
                    let metrics = try await rig.system.get("/metrics", of: worker).text
                    #expect(metrics.contains(#"circuit_breaker_open{transport="smtp"} 1"#))
                    // From now on, every connection is a probe.
                    let tries = try python.events("connection").count
                    let probes = self.probes(worker)
                    try await eventually("three more probes") { self.probes(worker) >= probes + 3 }
                    try await rig.depthsBecome(queue: 100)
                    let (more, moreProbes) = (
                        try python.events("connection").count - tries, self.probes(worker) - probes
                    )
                    #expect(abs(more - moreProbes) <= 1, "\(more) connections, \(moreProbes) probes")
                    try python.control(#"{"mode": "accept"}"#)
                    _ = try await worker.line(containing: "Circuit breaker closed")
                    try await eventually("all are there") { try python.events("mail").count >= 100 }
                    try await rig.depthsBecome(queue: 0)
                    #expect(try await rig.system.get("/health/ready", of: worker).status == 200)
                }
                let recipients = try python.events("mail").compactMap { $0.recipients?.first }
                #expect(recipients.count == 100)
                #expect(Set(recipients).count == 100)
            }
        }
    }

    @Test("while the sending quota is used up, messages wait instead of becoming dead letters")
    func quota() async throws {
        try await PythonServer.run("smtp_server") { python in
            try python.control(#"{"DATA": "550 5.4.5 Daily user sending limit exceeded"}"#)
            let quick = ["BREAKER_FAILURES": "2", "BREAKER_PAUSE": "200ms", "BREAKER_LIMIT": "200ms"]
            try await NotificationRig.run(settings(python, quick)) { rig in
                try await rig.worker { worker in
                    try await rig.publishOrders(0..<8)
                    _ = try await worker.line(containing: "Circuit breaker opened")
                    try python.control("{}")
                    try await eventually("all are sent") { try python.events("mail").count == 8 }
                }
            }
        }
    }

    @Test("events in structured mode are filtered, retried, dead-lettered and handled")
    func structuredMode() async throws {
        try await PythonServer.run("smtp_server") { python in
            try python.control(#"{"mode": "451", "times": 1}"#)
            let filter = ["WORKER_FILTER": #"source == "/shop" && user_id != 1"#]
            try await NotificationRig.run(settings(python, filter)) { rig in
                try await rig.worker { _ in
                    // The filter excludes customer 1, and customer 3 has an invalid address.
                    let orders = [
                        NotificationRig.order(1, user: 1), NotificationRig.order(2, user: 2),
                        NotificationRig.order(3, user: 3, email: "invalid"),
                    ]
                    for order in orders {
                        let data = String(decoding: order.json(), as: UTF8.self)
                        let attributes = #""id":"e\#(order.userID)","type":"order.created","source":"/shop""#
                        try await rig.publish(
                            Array(#"{"specversion":"1.0",\#(attributes),"data":\#(data)}"#.utf8),
                            properties: ["content_type": "application/cloudevents+json"]
                        )
                    }
                    try await eventually("the retry succeeds") { try python.events("mail").count == 1 }
                    try await eventually("one is a dead letter") { try await rig.deadLetters().map(\.id) == ["e3"] }
                    #expect(try python.events("refused").count == 1)
                    #expect(try python.events("mail").map(\.recipients) == [["customer-2@x.example"]])
                }
            }
        }
    }

    private func probes(_ worker: ProgramUnderTest) -> Int {
        worker.lines.filter { $0.contains("Circuit breaker half-open") }.count
    }

    @Test("a worker that is stopped while the server is down ends at once, and its messages return to the queue")
    func stopping() async throws {
        try await PythonServer.run("smtp_server") { python in
            try python.control(#"{"mode": "greet421"}"#)
            let slow = ["BREAKER_FAILURES": "1", "BREAKER_PAUSE": "10m"]
            try await NotificationRig.run(settings(python, slow)) { rig in
                try await rig.worker { worker in
                    try await rig.publishOrders(0..<40)
                    _ = try await worker.line(containing: "Circuit breaker opened")
                    try await rig.depthsBecome(queue: 40)
                    let start = ContinuousClock.now
                    worker.process.send(SIGTERM)
                    #expect(try await worker.exit() == .code(0))
                    #expect(start.duration(to: .now) < .seconds(10))
                }
                try await rig.depthsBecome(queue: 40)
            }
        }
    }

    @Test(
        "if the server does not confirm a complete mail, it is sent again with the same Message-ID",
        arguments: [("lose", 2), ("keep", 2), ("hang", 1)]
    )
    func unknown(mode: String, mails: Int) async throws {
        try await PythonServer.run("smtp_server") { python in
            try python.control(#"{"mode": "\#(mode)", "times": 1}"#)
            try await NotificationRig.run(settings(python, ["SMTP_TIMEOUT": "2s"])) { rig in
                try await rig.worker { worker in
                    try await rig.publishOrders(1..<2)
                    _ = try await worker.line(containing: "Sending a message that may have been sent before")
                    try await rig.depthsBecome(queue: 0)
                    #expect(
                        try await rig.system.get("/metrics", of: worker).text
                            .contains(#"notification_mails_total{outcome="repeated"} 1"#)
                    )
                }
                try sameMail(python, times: mails)
            }
        }
    }

    @Test("a mail that was sent before the worker was killed is sent once more, with the same Message-ID")
    func killed() async throws {
        try await PythonServer.run("smtp_server") { python in
            try python.control(#"{"mode": "keep", "times": 1}"#)
            try await NotificationRig.run(settings(python)) { rig in
                try await rig.worker { worker in
                    try await rig.publishOrders(1..<2)
                    try await eventually("the server has the mail") { try python.events("mail").count == 1 }
                    _ = await worker.process.kill()
                }
                try await rig.expireClaims()
                try await rig.worker { worker in
                    _ = try await worker.line(containing: "Sending a message that may have been sent before")
                    try await rig.depthsBecome(queue: 0)
                }
                try sameMail(python, times: 2)
            }
        }
    }

    private func sameMail(_ python: PythonServer, times: Int) throws {
        let identifiers = try python.mails()
            .map { mail in mail.split(separator: "\r\n").first { $0.hasPrefix("Message-ID: ") } }
        #expect(identifiers == Array(repeating: "Message-ID: <event-1@x.example>", count: times))
    }

    @Test("notification.rate.total limits all workers together")
    func totalRate() async throws {
        try await PythonServer.run("smtp_server") { python in
            let limits = ["NOTIFICATION_RATE_TOTAL": "10", "WORKER_CONCURRENCY": "2"]
            try await NotificationRig.run(settings(python, limits)) { rig in
                try await rig.workers(2) { workers in
                    let start = ContinuousClock.now
                    try await rig.publishOrders(0..<32)
                    try await eventually("all are there") { try python.events("mail").count == 32 }
                    // With a limit for each worker, half of this would be enough.
                    #expect(start.duration(to: .now) >= .seconds(3))
                    #expect(workers.allSatisfy { $0.transcript.contains("Email sent") })
                }
            }
        }
    }

    @Test("a thousand mails are sent once each, and not faster than the rate limit")
    func rate() async throws {
        try await PythonServer.run("smtp_server") { python in
            try await NotificationRig.run(settings(python, ["NOTIFICATION_RATE": "200"])) { rig in
                try await rig.worker { worker in
                    let start = ContinuousClock.now
                    try await rig.publishOrders(0..<1_000)
                    try await eventually(within: .seconds(120), "all are there") {
                        try python.events("mail").count >= 1_000
                    }
                    #expect(start.duration(to: .now) >= .milliseconds(999 * 5))
                    try await rig.depthsBecome(queue: 0)
                }
                let recipients = try python.events("mail").compactMap { $0.recipients?.first }
                #expect(recipients.count == 1_000)
                #expect(Set(recipients).count == 1_000)
                // A connection is closed after it was not used for 2 s.
                #expect(try python.events("connection").count <= 50)
            }
        }
    }
}
