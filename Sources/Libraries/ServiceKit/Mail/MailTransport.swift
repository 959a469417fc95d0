import SMTP

/// Sends emails to a mail server, and reports its refusals as failed calls.
package struct MailTransport: Sendable {
    private let client: SMTPClient
    private let settings: SMTPSettings

    /// Returns nil without `smtp.url`.
    package init?(_ settings: SMTPSettings) {
        guard let server = settings.server else { return nil }
        client = SMTPClient(server, connections: settings.connections)
        self.settings = settings
    }

    /// - Parameter deadline: Shortens the timeouts, so that the client and not the caller's timeout ends the transfer.
    ///   Only the client knows whether the server may have the email.
    package func send(_ mail: Mail, by deadline: ContinuousClock.Instant? = nil) async throws(CallFailure) {
        var (timeout, replyTimeout): (Duration, Duration) = (settings.timeout, settings.replyTimeout)
        if let deadline {
            let available: Duration = ContinuousClock.now.duration(to: deadline) * 0.9
            timeout = min(timeout, available / 2)
            replyTimeout = min(replyTimeout, available - timeout)
        }
        let content: [UInt8] = Array(mail.content.utf8)
        do throws(SMTPError) {
            try await client.send(
                SMTPMail(from: mail.sender, to: mail.recipient, content, timeout: timeout, replyTimeout: replyTimeout)
            )
        } catch {
            let kind: CallFailure.Kind =
                switch error.kind {
                case .unsupportedAddress, .unknownAddress: .final
                case .unavailable: .busy
                case .recipientDeferred: .recipientDeferred
                case .deferred: .server
                case .rejected: .permanent
                case .outcomeUnknown: .unknownOutcome
                }
            throw CallFailure(kind, error.description)
        }
    }
}

extension CallFailure {
    package static let invalidMailAddress: CallFailure = CallFailure(.final, "the recipient's address cannot be used")
}
