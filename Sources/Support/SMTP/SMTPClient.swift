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
    /// Limits everything, including the wait for a free connection.
    public var timeout: Duration

    public init(
        from sender: MailAddress,
        to recipient: MailAddress,
        _ content: [UInt8],
        timeout: Duration = .seconds(30)
    ) {
        self.sender = sender
        self.recipient = recipient
        self.content = content
        self.timeout = timeout
    }
}

/// The reason why an email was not accepted; it contains no address and no login.
public struct SMTPError: Error, Equatable, CustomStringConvertible {
    public enum Kind: Equatable, Sendable {
        /// The server cannot send to this address, because it does not offer SMTPUTF8.
        case unsupportedAddress
        /// The server does not accept any email now: it is down, TLS or the login failed, it refuses the sender,
        /// the quota is used up, or the timeout expired.
        case unavailable
        /// The server refused this email temporarily (4xx).
        case deferred
        /// The server refused this email permanently (5xx).
        case rejected
        /// The server received the whole email and did not respond: it may have accepted it.
        case outcomeUnknown
    }

    public let kind: Kind
    public let description: String

    fileprivate init(_ kind: Kind, _ description: String) {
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
    fileprivate var needsUTF8: Bool { text.utf8.contains { $0 >= 0x80 } }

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
        configure(mail, timeout)
        let dialogue = SMTPDialogue(mail, server, extensions)
        let code = handle.perform(
            CurlHandle.Callbacks(
                willSend: { dialogue.begin() },
                receiveHeader: {
                    dialogue.receive($0)
                    return true
                },
                upload: { dialogue.nextPiece($0) }
            )
        )
        extensions = dialogue.extensions
        guard code != CURLE_OK else { return }
        let error = dialogue.error(Self.reason(code))
        // libcurl closes the connection after most errors, but not after a timeout, although a reply is missing. The
        // next email would read that reply as its own.
        handle = CurlHandle()
        // The server may close an idle connection at any time.
        let canRetryOnNewConnection = dialogue.isConnectionReused && !dialogue.isContentRequested
        guard canRetryOnNewConnection, error.kind == .unavailable, code != CURLE_OPERATION_TIMEDOUT else {
            throw error
        }
        try send(mail, by: deadline)
    }

    private static func reason(_ code: CURLcode) -> String {
        switch code {
        case CURLE_OPERATION_TIMEDOUT: "no response before the timeout"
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
        handle.set(CURLOPT_TIMEOUT_MS, timeout)
        handle.set(CURLOPT_CONNECTTIMEOUT_MS, min(server.connectTimeout, timeout))
        // Also limits the wait for the reply to QUIT, which follows a refusal; in seconds.
        handle.set(CURLOPT_SERVER_RESPONSE_TIMEOUT, Int(timeout.components.seconds) + 1)
        // Firewalls may drop idle connections without notice; in seconds.
        handle.set(CURLOPT_MAXAGE_CONN, 30)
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

/// The extensions that the server offered when the connection was opened.
struct SMTPExtensions {
    var hasUTF8 = false
    var hasLogin = false

    /// Reads a line of the replies to the connection and to EHLO, in the same way as libcurl (lib/smtp.c).
    mutating func read(_ line: String) {
        // A new connection, or the beginning of TLS.
        if line.hasPrefix("220") { self = SMTPExtensions() }
        guard line.hasPrefix("250") else { return }
        if line.dropFirst(4).hasPrefix("SMTPUTF8") { hasUTF8 = true }
        if line.dropFirst(4).hasPrefix("AUTH ") { hasLogin = true }
    }
}

/// Tracks the progress of libcurl's dialogue with the server for one email.
final class SMTPDialogue {
    private let mail: SMTPMail
    private let server: SMTPServer
    private(set) var extensions: SMTPExtensions
    private var remainingContent: ArraySlice<UInt8>
    /// Whether the connection is ready, so that `MAIL`, `RCPT`, `DATA` and the content follow, each with one reply.
    private var hasBegun = false
    private var acceptedCommands = 0
    /// The last line of the last reply.
    private var lastReply = ""
    private var refusal: SMTPError?
    /// Whether the connection was opened for an earlier email: the server did not send a greeting.
    private(set) var isConnectionReused = false

    init(_ mail: SMTPMail, _ server: SMTPServer, _ extensions: SMTPExtensions) {
        self.mail = mail
        self.server = server
        self.extensions = extensions
        remainingContent = mail.content[...]
    }

    /// Whether the server has accepted `DATA`.
    var isContentRequested: Bool { acceptedCommands >= 3 }

    /// Checks what libcurl does not check before it sends an email.
    func begin() -> Bool {
        hasBegun = true
        isConnectionReused = lastReply.isEmpty
        lastReply = ""
        if server.login != nil, !extensions.hasLogin {
            refusal = SMTPError(.unavailable, "\(server.url) does not support authentication (AUTH)")
        } else if mail.sender.needsUTF8 || mail.recipient.needsUTF8, !extensions.hasUTF8 {
            let text = "the address has characters outside ASCII, and the mail server does not offer SMTPUTF8"
            refusal = SMTPError(.unsupportedAddress, text)
        }
        return refusal == nil
    }

    func receive(_ line: String) {
        // After a refusal, libcurl ends the dialogue with QUIT. The reply to QUIT is not about the email.
        if hasBegun, replyCode >= 400, !line.hasPrefix(lastReply.prefix(3)) { return }
        lastReply = line
        if !hasBegun {
            extensions.read(line)
        } else if line.dropFirst(3).first != "-", replyCode < 400 {
            acceptedCommands += 1
        }
    }

    func nextPiece(_ count: Int) -> ArraySlice<UInt8> {
        defer { remainingContent = remainingContent.dropFirst(count) }
        return remainingContent.prefix(count)
    }

    /// Returns the error for an email that was not accepted: the server's last reply or, without one, the given reason.
    func error(_ reason: String) -> SMTPError {
        if let refusal { return refusal }
        guard hasBegun else { return SMTPError(.unavailable, "\(server.url): \(reason)\(replyStatus)") }
        let refused = acceptedCommands == 1 ? "a recipient" : "the email"
        switch replyCode {
        case 421:
            return SMTPError(.unavailable, "the mail server is not available\(replyStatus)")
        // RFC 4954, section 6: these codes are about the login, not about this email.
        case let code where [530, 534, 535, 538].contains(code) && !isContentRequested:
            return SMTPError(.unavailable, "the mail server requires a different login\(replyStatus)")
        // Gmail and others report an exhausted sending quota with "mail system congestion" (RFC 3463, section 3.5).
        case 500...599 where statusDetail == "4.5":
            return SMTPError(.unavailable, "the mail server is congested, or the quota is used up\(replyStatus)")
        // A refusal of the sender concerns all emails. Postfix delays it until RCPT TO (RFC 3463, section 3.2).
        case 400...599 where acceptedCommands == 0 || statusDetail == "1.7" || statusDetail == "1.8":
            return SMTPError(.unavailable, "the mail server refused the sender\(replyStatus)")
        case 400...499:
            return SMTPError(.deferred, "the mail server refused \(refused) temporarily\(replyStatus)")
        case 500...599:
            return SMTPError(.rejected, "the mail server refused \(refused)\(replyStatus)")
        case _ where isContentRequested && remainingContent.isEmpty:
            let text = "no reply after the whole email was sent, so the mail server may have accepted it: \(reason)"
            return SMTPError(.outcomeUnknown, text)
        default:
            return SMTPError(.unavailable, "\(server.url): \(reason)")
        }
    }

    private var replyCode: Int { Int(lastReply.prefix(3)) ?? 0 }

    /// The enhanced status code without its class: `4.5` for `550 5.4.5`.
    private var statusDetail: Substring? { lastReply.prefixMatch(of: /[0-9]{3}[ -][45]\.([0-9]+\.[0-9]+)/)?.1 }

    /// The code and the enhanced status code (RFC 3463) of an error, such as ` (550 5.1.1)`, without the reply's text,
    /// which may contain an address.
    private var replyStatus: String {
        guard let match = lastReply.prefixMatch(of: /([45][0-9]{2}) ?([45]\.[0-9]{1,3}\.[0-9]{1,3})?/) else {
            return ""
        }
        return " (\(match.1)\(match.2.map { " \($0)" } ?? ""))"
    }
}
