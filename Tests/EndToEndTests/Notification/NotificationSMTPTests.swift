import SMTP
import TestSupport
import Testing

/// Tests the SMTP client with a real mail server (`aiosmtpd`), without the rest of the system.
@Suite("Emails through a real mail server", .serialized, .throttled)
struct NotificationSMTPTests {
    private func mail(
        to recipient: String = "a@b.example",
        _ content: String = "Subject: Hi\r\n\r\nText\r\n",
        timeout: Duration = .seconds(20)
    ) throws -> SMTPMail {
        let sender = try #require(MailAddress("shop@x.example"))
        let recipient = try #require(MailAddress(recipient))
        return SMTPMail(from: sender, to: recipient, Array(content.utf8), timeout: timeout)
    }

    private func client(
        _ port: Int,
        scheme: String = "smtp",
        _ startTLS: SMTPServer.StartTLS = .none,
        login: (String, String)? = nil,
        trusting authorities: String? = nil,
        connectTimeout: Duration = .seconds(10),
        connections: Int = 1
    ) throws -> SMTPClient {
        var server = try #require(SMTPServer(url: "\(scheme)://localhost:\(port)"))
        server.startTLS = startTLS
        server.login = login
        server.authorities = authorities
        server.connectTimeout = connectTimeout
        return SMTPClient(server, connections: connections)
    }

    private func error(_ client: SMTPClient, _ mail: SMTPMail) async throws -> SMTPError {
        try #require(await #expect(throws: SMTPError.self) { try await client.send(mail) })
    }

    @Test("many emails use one connection, and each arrives as it was written, dots included")
    func plain() async throws {
        try await PythonServer.run("smtp_server") { python in
            let client = try client(python.port)
            let texts = [
                ".", "..\r\n.x", "a\r\n.\r\nMAIL FROM:<evil@x>\r\n", "no end",
                String(repeating: ".y\r\n", count: 50_000),
            ]
            for text in texts { try await client.send(mail("Subject: Hi\r\n\r\n" + text)) }
            let expected = texts.map { text in
                let whole = "Subject: Hi\r\n\r\n" + text
                return whole.hasSuffix("\r\n") ? whole : whole + "\r\n"
            }
            #expect(try python.mails() == expected)
            #expect(try python.events("connection").count == 1)
            #expect(try python.events("mail").first?.recipients == ["a@b.example"])
        }
    }

    @Test(
        "TLS from the first byte and by STARTTLS, with a login",
        arguments: [("smtps", "implicit"), ("smtp", "starttls")]
    )
    func encrypted(scheme: String, mode: String) async throws {
        let directory = try await PythonServer.certified()
        let certificate = directory.text(of: "cert.pem")
        try await PythonServer.run("smtp_server", ["--tls", mode, "--login", "me", "s3cr3t"], in: directory) {
            python in
            func client(_ login: (String, String)?, trusting authorities: String?) throws -> SMTPClient {
                try self.client(python.port, scheme: scheme, .required, login: login, trusting: authorities)
            }
            let good = try client(("me", "s3cr3t"), trusting: certificate)
            try await good.send(mail())
            // With STARTTLS, the server logs two connections.
            let connections = try python.events("connection").count
            try await good.send(mail())
            #expect(try python.events("connection").count == connections)
            let accepted = try #require(python.events("mail").first)
            #expect(accepted.tls == true && accepted.authenticated == true)
            let refused = try await error(client(("me", "wr0ng"), trusting: certificate), mail())
            #expect(refused.kind == .unavailable && refused.description.contains("535"))
            #expect(!refused.description.contains("wr0ng"))
            #expect(try await error(client(nil, trusting: certificate), mail()).description.contains("login"))
            // No trusted authority has signed the certificate.
            let untrusted = try await error(client(("me", "s3cr3t"), trusting: nil), mail())
            #expect(untrusted.kind == .unavailable && untrusted.description.contains("certificate"))
            #expect(try python.events("mail").count == 2)
        }
    }

    @Test("a server without STARTTLS receives no email if it is required, and none with a login")
    func unencrypted() async throws {
        try await PythonServer.run("smtp_server") { python in
            #expect(try await error(client(python.port, .required), mail()).description.contains("STARTTLS"))
            #expect(
                try await error(client(python.port, login: ("me", "s3cr3t")), mail()).description
                    .contains("login")
            )
            #expect(try python.events("mail").isEmpty)
            try await client(python.port, .opportunistic).send(mail())
            #expect(try python.events("mail").count == 1)
        }
    }

    @Test("temporary and permanent refusals of an email, and of the connection, are distinguished")
    func refusals() async throws {
        try await PythonServer.run("smtp_server") { python in
            let client = try client(python.port)
            try python.control(#"{"mode": "451", "times": 1}"#)
            #expect(try await error(client, mail()).kind == .deferred)
            try await client.send(mail())
            try python.control(#"{"mode": "550"}"#)
            let rejected = try await error(client, mail())
            #expect(rejected.kind == .unknownAddress)
            #expect(rejected.description == "the mail server refused a recipient (550 5.1.1)")
            #expect(try python.events("refused").count == 2)
            try python.control(#"{"mode": "accept"}"#)
            try await client.send(mail())
            try python.control(#"{"mode": "greet421"}"#)
            let busy = try await error(self.client(python.port), mail())
            #expect(busy.kind == .unavailable && busy.description.hasSuffix("(421 4.3.2 Not now)"))
        }
    }

    @Test(
        "if the server hangs or disappears after the whole email, the outcome is unknown",
        arguments: ["hang", "lose"]
    )
    func unknown(mode: String) async throws {
        try await PythonServer.run("smtp_server") { python in
            let client = try client(python.port)
            try await client.send(mail())
            try python.control(#"{"mode": "\#(mode)"}"#)
            let start = ContinuousClock.now
            #expect(try await error(client, mail(timeout: .seconds(2))).kind == .outcomeUnknown)
            #expect(start.duration(to: .now) < .seconds(10))
            try python.control(#"{"mode": "accept"}"#)
            try await client.send(mail())
        }
    }

    @Test("a server that is down, does not exist or does not greet is unavailable")
    func unreachable() async throws {
        let port = try await PythonServer.run("smtp_server") { $0.port }
        #expect(try await error(client(port), mail()).kind == .unavailable)
        let nowhere = SMTPClient(try #require(SMTPServer(url: "smtp://host.invalid")))
        #expect(try await error(nowhere, mail()).kind == .unavailable)
        // An HTTP server sends no greeting.
        try await PythonServer.run("webhook_server", ["x"]) { python in
            let start = ContinuousClock.now
            let silent = try client(python.port, connectTimeout: .seconds(1))
            #expect(try await error(silent, mail()).kind == .unavailable)
            #expect(start.duration(to: .now) < .seconds(8))
        }
    }

    @Test("after a restart of the server, the next email uses a new connection")
    func restarted() async throws {
        let directory = try TemporaryDirectory("python-server")
        let (old, port) = try await PythonServer.run("smtp_server", in: directory) { python in
            let new = try client(python.port)
            try await new.send(mail())
            return (new, python.port)
        }
        try await PythonServer.run("smtp_server", ["--port", "\(port)"], in: directory) { python in
            try await old.send(mail())
            #expect(try python.events("connection").count == 2)
        }
    }

    @Test("an address with characters outside ASCII before the @ needs a server with SMTPUTF8")
    func nonASCII() async throws {
        try await PythonServer.run("smtp_server") { python in
            try await client(python.port).send(mail(to: "jürgen@größe.example"))
            let accepted = try #require(python.events("mail").first)
            #expect(accepted.recipients == ["jürgen@xn--gre-6ka8i.example"])
            #expect(accepted.utf8 == true)
        }
        try await PythonServer.run("smtp_server", ["--ascii"]) { python in
            let client = try client(python.port)
            #expect(try await error(client, mail(to: "jürgen@b.example")).kind == .unsupportedAddress)
            try await client.send(mail())
            #expect(try python.events("mail").count == 1)
        }
    }

    @Test("200 emails at once share four connections and arrive once each")
    func many() async throws {
        try await PythonServer.run("smtp_server") { python in
            let client = try client(python.port, connections: 4)
            try await withThrowingTaskGroup(of: Void.self) { group in
                for number in 0..<200 {
                    let mail = try mail("Subject: \(number)\r\n\r\n.\r\n")
                    group.addTask { try await client.send(mail) }
                }
                try await group.waitForAll()
            }
            #expect(try Set(python.mails()).count == 200)
            #expect(try python.mails().count == 200)
            #expect(try python.events("connection").count <= 4)
        }
    }

    @Test(
        "a refusal that concerns all emails makes the server unavailable",
        arguments: [
            ("MAIL", "553 5.7.1"), ("MAIL", "550"), ("RCPT", "550 5.4.5"), ("RCPT", "553 5.1.8"), ("DATA", "550 5.4.5"),
        ]
    )
    func refusalOfAll(command: String, reply: String) async throws {
        try await PythonServer.run("smtp_server") { python in
            try python.control(#"{"\#(command)": "\#(reply) No"}"#)
            let error = try await error(client(python.port), mail())
            #expect(error.kind == .unavailable && error.description.hasSuffix("(\(reply) No)"))
        }
    }

    @Test(
        "the sender's quota makes the server unavailable, but that of a mailbox does not",
        arguments: [
            ("554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException; Failed", true),
            ("550 5.7.1 Daily SMTP relay limit exceeded for customer", true),
            ("554 5.2.2 mailbox full; STOREDRV.Deliver.Exception:QuotaExceededException", false),
            ("552 5.3.4 Message size limit exceeded", false), ("550 5.7.1 Relay access denied", false),
        ]
    )
    func quota(reply: String, waits: Bool) async throws {
        try await PythonServer.run("smtp_server") { python in
            try python.control(#"{"DATA": "\#(reply)"}"#)
            #expect(try await error(client(python.port), mail()).kind == (waits ? .unavailable : .rejected))
        }
    }

    @Test(
        "the name in EHLO is the path of the URL, or the domain of the sender",
        arguments: [("", "x.example"), ("/", "x.example"), ("/out-1.shop.example", "out-1.shop.example")]
    )
    func clientName(path: String, name: String) async throws {
        try await PythonServer.run("smtp_server") { python in
            var server = try #require(SMTPServer(url: "smtp://localhost:\(python.port)\(path)"))
            server.startTLS = .none
            try await SMTPClient(server).send(mail())
            #expect(try python.events("mail").map(\.ehlo) == [name])
        }
    }
}
