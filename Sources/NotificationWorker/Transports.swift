import Curl
import Dispatch
import FoundationEssentials
import Glibc
import OrderEvents
import SMTP
import ServiceKit
import SystemPackage

/// A way to deliver messages.
protocol Transport: Sendable {
    /// The event's result, which the order's journey shows.
    var successNote: String { get }
    /// Whether the customer's address must be known.
    var needsAddress: Bool { get }

    /// Returns when the receiver has stored the message. The same message may be sent again, with the same id.
    func send(_ message: Message) async throws(TransportError)
}

/// The reason why a message was not sent, without personal data.
struct TransportError: Error, Equatable {
    enum Kind: Equatable {
        /// The server cannot be reached, or its response says that it takes no messages.
        case unavailable
        /// The server may have the message.
        case outcomeUnknown
        /// A temporary refusal, which may concern the message or the server.
        case deferred
        /// A permanent refusal, which may concern the message or the server.
        case rejected
        /// The address is invalid, or the server replied that it does not exist.
        case invalidAddress
    }

    let kind: Kind
    let reason: String
    /// The delay that the server requested.
    var retryAfter: Duration?
    /// Whether the server reported a failure of its own, which it may have had after it sent the message.
    var isServerError: Bool = false

    var mayHaveBeenSent: Bool { kind == .outcomeUnknown || isServerError }
    var isRefusal: Bool { kind != .outcomeUnknown && kind != .invalidAddress }

    static let invalidMailAddress = TransportError(
        kind: .invalidAddress,
        reason: "the recipient's address cannot be used"
    )
}

/// Sends nothing: the log line about each message is the message.
struct LogTransport: Transport {
    let successNote = "Written to the log"
    let needsAddress = false

    func send(_ message: Message) async throws(TransportError) {}
}

/// Sends emails through a mail server.
struct SMTPTransport: Transport {
    let successNote = "Email accepted by the mail server"
    let needsAddress = true
    let client: SMTPClient
    let sender: Mailbox
    let timeout: Duration
    let replyTimeout: Duration

    func send(_ message: Message) async throws(TransportError) {
        guard let mail = Mail(message, from: sender) else { throw .invalidMailAddress }
        let content = Array(mail.content.utf8)
        do throws(SMTPError) {
            try await client.send(
                SMTPMail(
                    from: sender.address,
                    to: mail.recipient,
                    content,
                    timeout: timeout,
                    replyTimeout: replyTimeout
                )
            )
        } catch {
            let kind: TransportError.Kind =
                switch error.kind {
                case .unsupportedAddress, .unknownAddress: .invalidAddress
                case .unavailable: .unavailable
                case .deferred: .deferred
                case .rejected: .rejected
                case .outcomeUnknown: .outcomeUnknown
                }
            throw TransportError(kind: kind, reason: error.description)
        }
    }
}

/// Posts text messages to a program that sends them to telephones.
///
/// Each request has the event's id as `Idempotency-Key`, and `X-Signature: t=<seconds since 1970>,v1=<hex>`: the
/// HMAC-SHA256, with the shared secret, of the seconds, a dot and the body.
struct WebhookTransport: Transport {
    let successNote = "Text message accepted by the webhook"
    let needsAddress = true
    private let url: String
    private let secret: [UInt8]
    private let template: WebhookBody
    private let client: HTTPClient
    private let timeout: Duration

    /// Reads `webhook.json.mustache` from the directory `templates`.
    init(
        url: String,
        secret: String,
        templates: String,
        connections: Int,
        timeout: Duration
    ) throws(StartError) {
        self.url = url
        self.secret = Array(secret.utf8)
        client = HTTPClient(connections: connections)
        self.timeout = timeout
        template = try WebhookBody(directory: templates)
    }

    func send(_ message: Message) async throws(TransportError) {
        guard let phone = message.address, PhoneNumber.isPlausible(phone) else {
            throw TransportError(
                kind: .invalidAddress,
                reason: "the recipient's telephone number cannot be used"
            )
        }
        let body = template.json(message, to: phone)
        let request = HTTPClient.Request(
            "POST",
            url,
            headers: [
                ("Content-Type", "application/json"), ("Idempotency-Key", message.safeID),
                ("X-Signature", signature(of: body, at: Timestamp.now.seconds)),
            ],
            body: body,
            timeout: timeout,
            // Only the status matters.
            responseLimit: .truncate(at: 64 << 10)
        )
        let response: HTTPClient.Response
        do throws(HTTPClientError) {
            response = try await client.send(request)
        } catch {
            let kind: TransportError.Kind =
                switch error.kind {
                case .unreachable, .notSentInTime: .unavailable
                case .outcomeUnknown, .tooLarge: .outcomeUnknown
                case .badRequest: .rejected
                }
            // Without the URL, which may contain a token.
            throw TransportError(kind: kind, reason: "no response from the webhook: \(error.reason)")
        }
        let kind: TransportError.Kind
        switch response.status {
        case 200...299: return
        // These refuse the request before it is processed.
        case 425, 429, 503: kind = .unavailable
        // These concern the login or the account, not this message.
        case 401, 402, 403, 407: kind = .unavailable
        // A gateway in front of the webhook received no response.
        case 504: kind = .outcomeUnknown
        case 408, 500...599: kind = .deferred
        default: kind = .rejected
        }
        throw TransportError(
            kind: kind,
            reason: "the webhook returned \(response.status)",
            retryAfter: kind == .rejected ? nil : response.retryAfter,
            isServerError: kind == .deferred
        )
    }

    func signature(of body: [UInt8], at seconds: UInt64) -> String {
        "t=\(seconds),v1=\(Hex.text(Digest.hmacSHA256(Array("\(seconds).".utf8) + body, key: secret)))"
    }
}

/// Writes each email as a file into a maildir (https://cr.yp.to/proto/maildir.html).
///
/// A file appears complete or not at all, and is on disk when ``send(_:)`` returns. Sending the same email again
/// replaces its file.
struct FileTransport: Transport {
    let successNote = "Email written to the maildir"
    let needsAddress = false
    private let directory: FilePath
    private let sender: Mailbox
    private let queue = DispatchQueue(label: "mail-files")

    init(directory: String, sender: Mailbox) throws(StartError) {
        self.directory = FilePath(directory)
        self.sender = sender
        do {
            for folder in ["tmp", "new", "cur"] {
                let path = self.directory.appending(folder).string
                try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
            }
        } catch {
            throw StartError(.settings, "notification.directory: cannot create \(directory): \(error)")
        }
    }

    func send(_ message: Message) async throws(TransportError) {
        guard let mail = Mail(message, from: sender) else { throw .invalidMailAddress }
        let failure: String? = await withCheckedContinuation { continuation in
            queue.async {
                do {
                    try write(mail.content, as: "\(message.safeID).eml")
                    continuation.resume(returning: nil)
                } catch {
                    continuation.resume(returning: "\(error)")
                }
            }
        }
        if let failure {
            throw TransportError(kind: .unavailable, reason: "cannot write the email: \(failure)")
        }
    }

    private func write(_ content: String, as name: String) throws {
        // Other instances may write the same email at the same time.
        let draft = directory.appending("tmp").appending("\(name).\(UUID().uuidString)")
        let folder = directory.appending("new")
        do {
            let file = try FileDescriptor.open(
                draft,
                .writeOnly,
                options: [.create, .exclusiveCreate],
                permissions: .ownerReadWrite
            )
            try file.closeAfter {
                try file.writeAll(content.utf8)
                try sync(file)
            }
            guard unsafe rename(draft.string, folder.appending(name).string) == 0 else {
                throw Errno(rawValue: errno)
            }
        } catch {
            try? FileManager.default.removeItem(atPath: draft.string)
            throw error
        }
        let descriptor = try FileDescriptor.open(folder, .readOnly)
        try descriptor.closeAfter { try sync(descriptor) }
    }

    private func sync(_ file: FileDescriptor) throws {
        guard fsync(file.rawValue) == 0 else { throw Errno(rawValue: errno) }
    }
}
