import TestSupport
import Testing

@testable import NotificationWorker
@testable import SMTP
@testable import ServiceKit

@Suite("Settings of the notification worker", .withoutDatabase)
struct NotificationSettingsTests {
    private func read(_ environment: [String: String]) throws(SettingsError) -> NotificationSettings {
        let arguments = ["--config-directory", "/nowhere"]
        // The transport smtp needs a sender.
        let sender = environment["SMTP_URL"] == nil ? [:] : ["NOTIFICATION_FROM": "shop@x.example"]
        let environment = environment.merging(sender) { given, _ in given }
        var reader = SettingsReader(
            SettingsSources(program: "notification-worker", arguments: arguments, environment: environment)
        )
        let settings = NotificationSettings(reading: &reader)
        try reader.finish()
        return settings
    }

    private func problems(_ environment: [String: String]) -> [String] {
        let error = #expect(throws: SettingsError.self) { try read(environment) }
        #expect(error?.exitCode == .settings)
        return error?.problems ?? []
    }

    @Test("by default, messages are only logged")
    func defaults() throws {
        let settings = try read([:])
        #expect(settings.transport == .log && !settings.usesWebhook)
        #expect(settings.smtp.server == nil && settings.rate == nil)
        #expect(settings.sender?.header == #""Orders" <orders@localhost>"#)
    }

    @Test("the reply to an email may take five minutes, unless smtp.timeout was lowered")
    func replyTimeout() throws {
        #expect(try read([:]).smtp.replyTimeout == .seconds(300))
        #expect(try read(["SMTP_TIMEOUT": "45s"]).smtp.replyTimeout == .seconds(300))
        #expect(try read(["SMTP_TIMEOUT": "2s"]).smtp.replyTimeout == .seconds(2))
    }

    @Test("a transport needs the address of its server")
    func missingServer() {
        let smtp = problems(["NOTIFICATION_TRANSPORT": "smtp"])
        #expect(
            smtp == [
                "smtp.url: must be set for the transport smtp",
                "notification.from: must be set to send emails over SMTP",
            ]
        )
        for name in ["sms", "webhook"] { #expect(problems(["NOTIFICATION_TRANSPORT": name]).count == 2) }
        let sms = problems(["NOTIFICATION_SMS_TRANSPORT": "webhook", "WEBHOOK_URL": "http://h/x"])
        #expect(sms == ["webhook.secret: must be set for the transport webhook"])
    }

    @Test("the login of the mail server is in its URL or in settings of its own")
    func server() throws {
        let one = try #require(read(["SMTP_URL": "smtps://us%40er:p%3Ass@mail.example"]).smtp.server)
        #expect(one.login?.user == "us@er" && one.login?.password == "p:ss")
        #expect(one.url == "smtps://mail.example:465")
        let two = try #require(
            read([
                "SMTP_URL": "smtp://mail.example:2525", "SMTP_USER": "me", "SMTP_PASSWORD": "s3cret",
                "SMTP_TLS": "none",
                "SMTP_CA_FILE": #filePath, "SMTP_CONNECT_TIMEOUT": "2s",
            ])
            .smtp.server
        )
        #expect(
            two.url == "smtp://mail.example:2525" && two.startTLS == .none && two.authorities == #filePath
        )
        #expect(
            two.login?.user == "me" && two.login?.password == "s3cret" && two.connectTimeout == .seconds(2)
        )
    }

    @Test("an incomplete or ambiguous login, or one that could be sent unencrypted by accident, is refused")
    func logins() {
        let url = "smtp://mail.example"
        let user = problems(["SMTP_URL": url, "SMTP_USER": "me"])
        #expect(user == ["smtp.user: must be set together with smtp.password (SMTP_USER)"])
        let both = ["SMTP_URL": "smtp://a:b@mail.example", "SMTP_USER": "me", "SMTP_PASSWORD": "x"]
        #expect(problems(both) == ["smtp.user: smtp.url already contains a login (SMTP_USER)"])
        let open = problems(["SMTP_URL": "smtp://a:b@mail.example", "SMTP_TLS": "opportunistic"])
        #expect(open.first?.hasPrefix("smtp.tls: opportunistic would send") == true)
    }

    @Test("no message contains a secret")
    func secrets() {
        let problems = problems([
            "SMTP_URL": "smtp://me:pr1vate@", "WEBHOOK_URL": "ftp://pr1vate", "SMTP_PASSWORD": "pr1vate\n",
        ])
        #expect(problems.count >= 3)
        #expect(!problems.joined().contains("pr1vate"))
    }

    @Test("a rate is a number of messages per second, or unlimited")
    func rates() throws {
        for (text, rate) in [("10", 10.0), ("0.5", 0.5), ("unlimited", nil)] as [(String, Double?)] {
            #expect(try read(["NOTIFICATION_RATE": text]).rate == rate)
        }
        for text in ["0", "-1", "fast", "nan", "inf", "10001"] {
            #expect(
                problems(["NOTIFICATION_RATE": text]).first?.hasPrefix("notification.rate: must be") == true
            )
        }
    }
}
