import Curl
import Dispatch
import FoundationEssentials
import Glibc
import OrderEvents
import ServiceKit
import SystemPackage

/// A way to deliver messages.
protocol Transport: Sendable {
    /// The event's result, which the order's journey shows.
    var successNote: String { get }
    /// Whether the customer's address must be known.
    var needsAddress: Bool { get }

    /// Returns when the receiver has stored the message. The same message may be sent again, with the same id.
    func send(_ message: Message) async throws(CallFailure)
}

/// Sends nothing: the log line about each message is the message.
struct LogTransport: Transport {
    var successNote: String = "Written to the log"
    let needsAddress = false

    func send(_ message: Message) async throws(CallFailure) {}
}

/// Sends emails through a mail server.
struct SMTPTransport: Transport {
    let successNote = "Email accepted by the mail server"
    let needsAddress = true
    let server: MailTransport
    let sender: Mailbox

    func send(_ message: Message) async throws(CallFailure) {
        guard let mail = Mail(message, from: sender) else { throw .invalidMailAddress }
        try await server.send(mail)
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

    func send(_ message: Message) async throws(CallFailure) {
        guard let phone = message.address, PhoneNumber.isPlausible(phone) else {
            throw CallFailure(.final, "the recipient's telephone number cannot be used")
        }
        let body = template.json(message, to: phone)
        var request = HTTPClient.Request(
            "POST",
            url,
            headers: [
                ("Content-Type", "application/json"), ("Idempotency-Key", message.safeID),
                ("X-Signature", signature(of: body, at: Timestamp.now.seconds)),
            ],
            body: body,
            timeout: timeout,
            responseLimit: .truncate(at: 64 << 10)
        )
        (request.needsBody, request.timeoutSource) = (false, "webhook.timeout")
        do throws(CallFailure) {
            // The response may repeat the telephone number.
            try await client.call(request, to: "the webhook", urlSetting: "webhook.url", quotesBody: false)
        } catch var failure {
            // Providers need not honor the key. With 504, a gateway in front of the webhook has received no response.
            if failure.mayHaveTakenEffect, failure.status ?? 504 == 504 { failure.kind = .unknownOutcome }
            throw failure
        }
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

    func send(_ message: Message) async throws(CallFailure) {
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
            throw CallFailure(.busy, "cannot write the email: \(failure)")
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
