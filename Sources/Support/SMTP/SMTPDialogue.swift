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
    /// The beginning of the text of the last reply, which may have several lines.
    private var replyText: String = ""
    private var contentSentAt: ContinuousClock.Instant?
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

    /// Set while the reply to the content is missing.
    var replyDeadline: ContinuousClock.Instant? {
        replyCode < 400 ? contentSentAt?.advanced(by: mail.replyTimeout) : nil
    }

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
        if lastReply.dropFirst(3).first != "-" { replyText = "" }
        if line.first == "4" || line.first == "5", replyText.utf8.count < 1_000 {
            replyText += " " + line.prefix(1_000).dropFirst(4).trimmingPrefix(/[45]\.[0-9]+\.[0-9]+/)
        }
        lastReply = line
        if !hasBegun {
            extensions.read(line)
        } else if line.dropFirst(3).first != "-", replyCode < 400 {
            acceptedCommands += 1
        }
    }

    func nextPiece(_ count: Int) -> ArraySlice<UInt8> {
        if remainingContent.count <= count { contentSentAt = .now }
        defer { remainingContent = remainingContent.dropFirst(count) }
        return remainingContent.prefix(count)
    }

    /// Returns the error for an email that was not accepted: the server's last reply or, without one, the given reason.
    func error(_ reason: String) -> SMTPError {
        if let refusal { return refusal }
        guard hasBegun else { return SMTPError(.unavailable, "\(server.url): \(reason)\(replyStatus)") }
        let refused = acceptedCommands == 1 ? "a recipient" : "the email"
        switch replyCode {
        // Exchange reports too many concurrent connections with 432.
        case 421, 432:
            return SMTPError(.unavailable, "the mail server is not available\(replyStatus)")
        // RFC 4954, section 6: these codes are about the login, not about this email.
        case let code where [530, 534, 535, 538].contains(code) && !isContentRequested:
            return SMTPError(.unavailable, "the mail server requires a different login\(replyStatus)")
        // Gmail and others report an exhausted sending quota with "mail system congestion" (RFC 3463, section 3.5).
        case 500...599 where statusDetail == "4.5" || namesQuotaOfSender:
            return SMTPError(.unavailable, "the mail server is congested, or the quota is used up\(replyStatus)")
        // A refusal of the sender concerns all emails. Postfix delays it until RCPT TO (RFC 3463, section 3.2).
        case 400...599 where acceptedCommands == 0 || statusDetail == "1.7" || statusDetail == "1.8":
            return SMTPError(.unavailable, "the mail server refused the sender\(replyStatus)")
        case 500...599 where isAboutAddress:
            return SMTPError(.unknownAddress, "the mail server refused a recipient (\(replyCodes))")
        case 454 where !isAboutRecipient && namesSendingLimit:
            return SMTPError(.unavailable, "the mail server is congested, or the quota is used up\(replyStatus)")
        case 400...499:
            return SMTPError(
                isAboutRecipient ? .recipientDeferred : .deferred,
                "the mail server refused \(refused) temporarily\(replyStatus)"
            )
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

    private var isAboutRecipient: Bool { statusDetail?.prefixMatch(of: /[12]\./) != nil }

    /// Amazon SES reports its rate limit and its quota only in words. The quota of a mailbox concerns one email.
    private var namesSendingLimit: Bool {
        let text: String = replyStatus.lowercased()
        return text.contains("throttl") || text.contains("quota") && !text.contains(/mailbox|recipient|over quota/)
    }

    /// Microsoft 365 and Google's relay report it with a status that otherwise concerns one email, such as `5.2.0` or `5.7.1`.
    private var namesQuotaOfSender: Bool {
        let text: String = replyText.lowercased()
        return text.contains("submissionquotaexceeded")
            || text.contains(/(relay|sending)\s+(limit|quota)\s+exceeded/) && !text.contains("recipient")
    }

    /// Whether the reply has a status for a bad destination (RFC 3463, section 3.2, and RFC 7505). A bare 550 does not
    /// count, because Exim gives it to every recipient if the login is missing.
    private var isAboutAddress: Bool { ["1.1", "1.2", "1.3", "1.6", "1.10"].contains(statusDetail) }

    /// The code and the enhanced status code (RFC 3463) of an error, such as `550 5.1.1`.
    private var replyCodes: String {
        lastReply.prefixMatch(of: /([45][0-9]{2})[ -]?([45]\.[0-9]{1,3}\.[0-9]{1,3})?/)
            .map { "\($0.1)\($0.2.map { " \($0)" } ?? "")" } ?? ""
    }

    /// An error reply in parentheses, without the words that contain an address, a part of the recipient's, or the login.
    private var replyStatus: String {
        guard !replyCodes.isEmpty else { return "" }
        let login = server.login.map { [$0.user, $0.password] } ?? []
        let secrets = (mail.recipient.text.split(separator: "@").map(String.init) + login).map { $0.lowercased() }
        let words = replyText.split { $0.isWhitespace || $0.asciiValue.map { $0 < 0x20 } == true }
            .map { word in
                let lowercased = word.lowercased()
                let parts = lowercased.split { !$0.isLetter && !$0.isNumber }
                // A short local part, such as `jo`, is also a part of ordinary words.
                let isSecret = secrets.contains { $0.count > 3 ? lowercased.contains($0) : parts.contains($0[...]) }
                return isSecret || word.unicodeScalars.contains("@") ? "…" : String(word)
            }
        return " (\(([replyCodes] + words).joined(separator: " ").prefix(300)))"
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
