import CCurl
import Curl

/// Sends emails to one server, and keeps connections open for later ones.
///
/// Sending blocks threads of the client, not those of Swift concurrency. In a cancelled task, no transfer starts. A
/// transfer that has started ends with the server's reply or at the email's timeout.
public final class SMTPClient: Sendable {
    private let pool: ConnectionPool<SMTPConnection>

    /// Sends at most `connections` emails at the same time; others wait.
    public init(_ server: SMTPServer, connections: Int = 4) {
        pool = ConnectionPool((0..<connections).map { SMTPConnection(server, "smtp-client-\($0)") })
    }

    /// Returns when the server has accepted the email.
    public func send(_ mail: SMTPMail) async throws(SMTPError) {
        let deadline = ContinuousClock.now.advanced(by: mail.timeout)
        try await pool.withConnection { connection async throws(SMTPError) in
            try await connection.send(mail, by: deadline)
        }
    }
}

public struct SMTPMail: Sendable {
    /// The address for bounces.
    public var sender: MailAddress
    public var recipient: MailAddress
    /// Headers, an empty line and the body; every line ends with CR LF.
    ///
    /// libcurl sends the content as it is, except that it doubles a dot at the beginning of a line.
    public var content: [UInt8]
    /// Limits everything until the content is sent, including the wait for a free connection.
    public var timeout: Duration
    /// Limits the wait for the reply to the content.
    public var replyTimeout: Duration

    public init(
        from sender: MailAddress,
        to recipient: MailAddress,
        _ content: [UInt8],
        timeout: Duration = .seconds(30),
        replyTimeout: Duration? = nil
    ) {
        self.sender = sender
        self.recipient = recipient
        self.content = content
        self.timeout = timeout
        self.replyTimeout = replyTimeout ?? timeout
    }
}

/// The reason why an email was not accepted; it contains no address and no login.
public struct SMTPError: Error, Equatable, CustomStringConvertible {
    public enum Kind: Equatable, Sendable {
        /// The server cannot send to this address, because it does not offer SMTPUTF8.
        case unsupportedAddress
        /// The server replied that the recipient's address does not exist.
        case unknownAddress
        /// The server does not accept any email now: it is down, TLS or the login failed, it refuses the sender,
        /// the quota is used up, or the timeout expired.
        case unavailable
        /// The server refused the recipient's address or mailbox temporarily (4.1.x, 4.2.x).
        case recipientDeferred
        /// The server refused this email temporarily (other 4xx).
        case deferred
        /// The server refused this email permanently (5xx).
        case rejected
        /// The server received the whole email and did not respond: it may have accepted it.
        case outcomeUnknown
    }

    public let kind: Kind
    public let description: String

    init(_ kind: Kind, _ description: String) {
        self.kind = kind
        self.description = description
    }
}

/// Address and login of a mail server, whose certificate is always verified.
public struct SMTPServer: Sendable {
    /// Whether a connection to `smtp://` is encrypted; one to `smtps://` always is.
    public enum StartTLS: String, CaseIterable, Sendable {
        /// A server that does not offer STARTTLS receives no email.
        case required
        /// Encrypted if the server offers it. An attacker between client and server can prevent it.
        case opportunistic
        case none
    }

    public let host: String
    public let port: Int
    /// `smtps://`: TLS from the first byte.
    public let isSMTPS: Bool
    /// The name in EHLO; `nil` uses the domain of the sender.
    public let clientName: String?
    public var startTLS = StartTLS.required
    public var login: (user: String, password: String)?
    /// PEM file of the authorities to trust; `nil` trusts those of the system.
    public var authorities: String?
    /// Limits the connection setup, including TLS and login.
    public var connectTimeout = Duration.seconds(10)
    /// An unused connection is closed after this time, because firewalls drop idle connections without notice.
    public var idleTimeout: Duration = .seconds(30)

    /// Reads `smtp://[user:password@]host[:port][/client name]` or `smtps://…`, with user and password percent-encoded.
    ///
    /// The default port is 587 for `smtp` and 465 for `smtps`.
    public init?(url: String) {
        let pattern =
            #/
            (smtps?)://
            (?: ((?:[^:%]|%[0-9A-Fa-f]{2})+) : ((?:[^%]|%[0-9A-Fa-f]{2})*) @ )?
            (\[[0-9A-Fa-f:.]+\] | [^:/@\[\]]+)
            (?: :([0-9]+) )?
            (?: / ([A-Za-z0-9.\-]{1,253})? )?
            /#
        guard let (_, scheme, user, password, host, port, path) = url.wholeMatch(of: pattern)?.output,
            let name = host.hasPrefix("[") ? String(host) : MailAddress.asciiDomain(host),
            let number = port == nil ? (scheme == "smtps" ? 465 : 587) : port.flatMap({ Int($0) }),
            (1...65_535).contains(number)
        else { return nil }
        self.host = name
        self.port = number
        clientName = path.map(String.init)
        isSMTPS = scheme == "smtps"
        if let user, let password {
            let login = (user: Self.unescaped(user), password: Self.unescaped(password))
            guard !(login.user + login.password).utf8.contains(where: { $0 < 0x20 || $0 == 0x7F }) else {
                return nil
            }
            self.login = login
        }
    }

    private static func unescaped(_ text: Substring) -> String {
        var length: Int32 = 0
        guard let bytes = unsafe curl_easy_unescape(nil, String(text), 0, &length) else { return "" }
        defer { unsafe curl_free(bytes) }
        return unsafe String(
            decoding: UnsafeRawBufferPointer(start: bytes, count: Int(length)),
            as: UTF8.self
        )
    }

    /// Without the login.
    public var url: String { "\(isSMTPS ? "smtps" : "smtp")://\(host):\(port)" }
}

/// An email address that is safe to use in an SMTP command and in a header.
public struct MailAddress: Hashable, Sendable {
    /// `local@domain`, with the domain in ASCII, as every mail server accepts it: `müller.de` is `xn--mller-kva.de`.
    public let text: String
    public let domain: String

    /// Returns `nil` if the text contains characters that could change the meaning of a header or an SMTP command:
    /// spaces, commas, brackets, quotes, control characters, and characters that change the direction of the text.
    public init?(_ text: String) {
        let parts = text.split(separator: "@", omittingEmptySubsequences: false)
        // Characters, as in an order. RFC 5321, section 4.5.3.1, guarantees only 254 bytes; the server decides on more.
        guard parts.count == 2, !parts[0].isEmpty, text.unicodeScalars.count <= 254,
            text.unicodeScalars.allSatisfy(Self.isAllowed), let domain = Self.asciiDomain(parts[1])
        else { return nil }
        self.domain = domain
        self.text = "\(parts[0])@\(domain)"
    }

    /// Whether the part before the `@` has characters that only SMTPUTF8 allows (RFC 6531).
    var needsUTF8: Bool { text.utf8.contains { $0 >= 0x80 } }

    private static func isAllowed(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar {
        case ",", ";", ":", "<", ">", "(", ")", "[", "]", "\"", "\\": false
        default:
            ![.control, .format].contains(scalar.properties.generalCategory)
                && !scalar.properties.isWhitespace
        }
    }

    /// Converts a domain to ASCII (IDNA 2008); `nil` if it is invalid.
    fileprivate static func asciiDomain(_ domain: Substring) -> String? {
        var ascii = String(domain)
        if domain.utf8.contains(where: { $0 >= 0x80 }) {
            guard let converted = unsafe oe_curl_ascii_host(ascii) else { return nil }
            defer { unsafe curl_free(converted) }
            ascii = unsafe String(cString: converted)
        }
        // Checked after the conversion, which turns a fullwidth comma into a comma.
        let isValid = ascii.utf8.allSatisfy { byte in
            switch byte {
            case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
                UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "."), UInt8(ascii: "-"),
                UInt8(ascii: "_"):
                true
            default: false
            }
        }
        return isValid && (1...253).contains(ascii.utf8.count) ? ascii : nil
    }
}

/// One connection, with the thread that blocks on it. libcurl conducts the SMTP dialogue.
private actor SMTPConnection {
    private let server: SMTPServer
    private let executor: ThreadExecutor
    private var handle = CurlHandle()
    private var extensions = SMTPExtensions()
    private var idleTimer: Task<Void, any Error>?

    nonisolated var unownedExecutor: UnownedSerialExecutor { unsafe executor.asUnownedSerialExecutor() }

    init(_ server: SMTPServer, _ name: String) {
        self.server = server
        executor = ThreadExecutor(name)
    }

    func send(_ mail: SMTPMail, by deadline: ContinuousClock.Instant) throws(SMTPError) {
        let timeout = ContinuousClock.now.duration(to: deadline)
        guard timeout > .zero else {
            throw SMTPError(.unavailable, "no free connection to the mail server within \(mail.timeout)")
        }
        guard !Task.isCancelled else { throw SMTPError(.unavailable, "cancelled before it was sent") }
        idleTimer?.cancel()
        configure(mail, timeout)
        let dialogue = SMTPDialogue(mail, server, extensions)
        let code = handle.perform(
            CurlHandle.Callbacks(
                willSend: { dialogue.begin() },
                receiveHeader: {
                    dialogue.receive($0)
                    return true
                },
                upload: { dialogue.nextPiece($0) },
                isCancelled: { .now >= dialogue.replyDeadline ?? deadline }
            )
        )
        extensions = dialogue.extensions
        guard code != CURLE_OK else { return closeWhenIdle() }
        let error = dialogue.error(Self.reason(code))
        // libcurl closes the connection after most errors, but not after a timeout, although a reply is missing. The
        // next email would read that reply as its own.
        handle = CurlHandle()
        // The server may close an idle connection at any time.
        let canRetryOnNewConnection = dialogue.isConnectionReused && !dialogue.isContentRequested
        guard canRetryOnNewConnection, error.kind == .unavailable, .now < deadline else { throw error }
        try send(mail, by: deadline)
    }

    private func closeWhenIdle() {
        // Unstructured because it runs after the email has been sent.
        idleTimer = Task {
            try await Task.sleep(for: server.idleTimeout)
            try Task.checkCancellation()
            handle = CurlHandle()
        }
    }

    private static func reason(_ code: CURLcode) -> String {
        switch code {
        case CURLE_OPERATION_TIMEDOUT, CURLE_ABORTED_BY_CALLBACK: "no response before the timeout"
        case CURLE_WEIRD_SERVER_REPLY: "the server did not accept the connection"
        case CURLE_LOGIN_DENIED: "the login was refused"
        case CURLE_USE_SSL_FAILED: "STARTTLS is not offered, or it failed"
        case CURLE_PEER_FAILED_VERIFICATION:
            "the certificate is not valid for this host, or its CA is not trusted (smtp.ca.file)"
        default: CurlHandle.message(code)
        }
    }

    private func configure(_ mail: SMTPMail, _ timeout: Duration) {
        handle.reset()
        // libcurl sends the path in EHLO. Its default is the bare host name, which many servers refuse.
        handle.set(CURLOPT_URL, "\(server.url)/\(server.clientName ?? mail.sender.domain)")
        handle.set(CURLOPT_PROTOCOLS_STR, "smtp,smtps")
        handle.set(CURLOPT_PROXY, "")
        // libcurl has no timeout for one step, so the callback `isCancelled` ends each step within a second of its own.
        let total = timeout + mail.replyTimeout
        handle.set(CURLOPT_TIMEOUT_MS, total)
        handle.set(CURLOPT_SERVER_RESPONSE_TIMEOUT, Int(total.components.seconds) + 1)
        handle.set(CURLOPT_CONNECTTIMEOUT_MS, min(server.connectTimeout, timeout))
        handle.set(CURLOPT_SSLVERSION, Int(CURL_SSLVERSION_TLSv1_2))
        let useTLS =
            switch server.startTLS {
            case .required: OE_CURLUSESSL_ALL
            case .opportunistic: OE_CURLUSESSL_TRY
            case .none: OE_CURLUSESSL_NONE
            }
        handle.set(CURLOPT_USE_SSL, useTLS)
        handle.trust(server.authorities)
        if let login = server.login {
            handle.set(CURLOPT_USERNAME, login.user)
            handle.set(CURLOPT_PASSWORD, login.password)
            // The other mechanisms need more than a password.
            handle.set(CURLOPT_LOGIN_OPTIONS, "AUTH=PLAIN;AUTH=LOGIN;AUTH=CRAM-MD5")
        }
        handle.set(CURLOPT_MAIL_FROM, mail.sender.text)
        handle.set(CURLOPT_MAIL_RCPT, [mail.recipient.text])
        // Without CURLOPT_INFILESIZE, because libcurl would compare it with the size after it has doubled dots.
        handle.set(CURLOPT_UPLOAD, 1)
    }
}
