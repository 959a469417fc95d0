import FoundationEssentials
package import SMTP

/// The settings `smtp.*`, which notification and ``Mailer`` share.
package struct SMTPSettings: Sendable {
    private static let timeouts: ClosedRange<Duration> = .milliseconds(100) ... .seconds(45)

    package let server: SMTPServer?
    package let connections: Int
    let timeout: Duration
    let replyTimeout: Duration

    package init(reading reader: inout SettingsReader) {
        let standard = Duration.seconds(30)
        timeout = reader.duration("smtp.timeout", in: Self.timeouts, default: standard, "timeout for sending one email")
        // RFC 5321, section 4.5.3.2.6, recommends 10 minutes, because a client that stops waiting causes a duplicate.
        replyTimeout = reader.duration(
            "smtp.reply.timeout",
            in: .milliseconds(100) ... .seconds(600),
            default: timeout < standard ? timeout : .seconds(300),
            "timeout for the server's reply after the whole email was sent"
        )
        connections = reader.integer("smtp.connections", in: 1...64, default: 4, "emails sent at the same time")
        server = Self.readServer(&reader)
    }

    private static func readServer(_ reader: inout SettingsReader) -> SMTPServer? {
        var server = reader.optional(
            "smtp.url",
            isSecret: true,
            "mail server, smtp://host:587 or smtps://host:465"
        ) {
            text throws(InvalidValue) in
            guard let server = SMTPServer(url: text) else {
                throw InvalidValue(
                    "must be smtp://[user:password@]host[:port][/name for EHLO] or smtps://…, or none; "
                        + "percent-encode % in user and password (%25), and : in the user (%3A)"
                )
            }
            return server
        }
        let startTLS: SMTPServer.StartTLS = reader.choice(
            "smtp.tls",
            default: .required,
            "STARTTLS for smtp://"
        )
        let authorities = reader.file("smtp.ca.file", shownAs: "system", "PEM file of trusted CA certificates")
        if let authorities, !FileManager.default.isReadableFile(atPath: authorities) {
            reader.refuse("smtp.ca.file", because: "must be a readable file")
        }
        let connectTimeout = reader.duration(
            "smtp.connect.timeout",
            in: timeouts,
            default: .seconds(10),
            "timeout for a connection, including TLS and login"
        )
        server?.startTLS = startTLS
        server?.authorities = authorities
        server?.connectTimeout = connectTimeout
        // Another worker may be waiting for one of the few connections that the server permits.
        server?.idleTimeout = .seconds(2)
        let user = reader.optional("smtp.user", "user of the mail server", parse: SettingsReader.line)
        let password = reader.optional(
            "smtp.password",
            isSecret: true,
            "password of smtp.user",
            parse: SettingsReader.line
        )
        if let user, let password {
            if server?.login != nil {
                reader.refuse("smtp.user", because: "smtp.url already contains a login")
            }
            server?.login = (user, password)
        } else if user != nil || password != nil {
            reader.refuse("smtp.user", because: "must be set together with smtp.password")
        }
        if let server, server.login != nil, !server.isSMTPS, server.startTLS == .opportunistic {
            let rule =
                "opportunistic would send the login unencrypted if an attacker removed STARTTLS; use required"
            reader.refuse("smtp.tls", because: rule)
        }
        return server
    }
}
