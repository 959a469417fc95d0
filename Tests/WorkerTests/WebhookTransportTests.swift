import OrderEvents
import ServiceKit
import TestSupport
import Testing

@testable import NotificationWorker

/// `NotificationWebhookTests` in EndToEndTests verifies signatures with Python's `hmac`.
@Suite("Webhook")
struct WebhookTransportTests {
    private let message = Message(
        eventID: "e1",
        orderID: "o1",
        customerID: "1",
        channel: .sms,
        address: "+49 30 1",
        name: nil,
        language: "en",
        subject: "",
        text: "",
        html: nil,
        composedAt: Timestamp(milliseconds: 0),
        announcement: Announcement("", title: "")
    )

    private func transport(_ url: String) throws -> WebhookTransport {
        try WebhookTransport(
            url: url,
            secret: "s3cret",
            templates: shipped("templates"),
            connections: 1,
            timeout: .seconds(20)
        )
    }

    /// Runs a server that misbehaves as the path of the request specifies.
    private func withServer(_ body: (String, ProgramUnderTest) async throws -> Void) async throws {
        let script = "\(PackageLayout.root)/Tests/Servers/rude_server.py"
        try await ProgramUnderTest.with("/usr/bin/python3", [script]) { program in
            let line = try await program.line(containing: "listening on")
            let port = try #require(line.split(separator: " ").last)
            try await body("http://127.0.0.1:\(port)", program)
        }
    }

    @Test("the signature is the HMAC of time and body")
    func signature() throws {
        let text = try transport("").signature(of: Array("{}".utf8), at: 1_767_323_045)
        #expect(text == "t=1767323045,v1=e6277e374fa0a741abf290a6bd22cd5370f3f28bc07ab0b4e06902e1d9ef5975")
    }

    @Test(
        "the status shows whether the text message was sent",
        arguments: [
            (425, TransportError.Kind.unavailable), (429, .unavailable), (503, .unavailable),
            (401, .unavailable), (402, .unavailable), (403, .unavailable), (407, .unavailable),
            (408, .deferred), (500, .deferred), (502, .deferred), (504, .outcomeUnknown), (302, .rejected),
            (400, .rejected),
            (410, .rejected),
        ]
    )
    func status(status: Int, kind: TransportError.Kind) async throws {
        try await withServer { url, _ in
            let error = await #expect(throws: TransportError.self) {
                try await transport("\(url)/long?status=\(status)&size=0").send(message)
            }
            let retryAfter: Duration? = kind == .rejected ? nil : .seconds(7)
            let reason = "the webhook returned \(status)"
            #expect(error?.kind == kind && error?.reason == reason && error?.retryAfter == retryAfter)
            #expect(error?.mayHaveBeenSent == [408, 500, 502, 504].contains(status))
        }
    }

    @Test("only the status of an endless response matters", arguments: ["long", "headers"])
    func endlessResponse(path: String) async throws {
        try await withServer { url, _ in
            try await transport("\(url)/\(path)?status=200").send(message)
            let error = await #expect(throws: TransportError.self) {
                try await transport("\(url)/\(path)?status=429").send(message)
            }
            #expect(error?.kind == .unavailable)
        }
    }

    @Test("a request on a connection that closes without a response is not sent again")
    func closedConnection() async throws {
        try await withServer { url, program in
            let webhook = try transport("\(url)/vanish")
            // The server responds to the first request of a connection.
            try await webhook.send(message)
            let error = await #expect(throws: TransportError.self) { try await webhook.send(message) }
            #expect(error?.kind == .outcomeUnknown)
            try await transport("\(url)/long?size=0").send(message)
            _ = try await program.line(containing: "POST /long")
            #expect(program.lines.count { $0.hasPrefix("POST /vanish") } == 2)
        }
    }
}
