import OrderEvents
import TestSupport
import Testing

@testable import NotificationWorker
@testable import ServiceKit

/// `NotificationWebhookTests` in EndToEndTests verifies signatures with Python's `hmac`.
@Suite("Webhook", .withoutDatabase)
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
        let script = "\(PackageLayout.root)/Tests/Programs/Servers/rude_server.py"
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
            (429, CallFailure.Kind.busy), (503, .server), (401, .server), (404, .server), (408, .server),
            (500, .server), (502, .server), (504, .unknownOutcome), (400, .content), (422, .content),
        ]
    )
    func status(status: Int, kind: CallFailure.Kind) async throws {
        try await withServer { url, _ in
            let error = await #expect(throws: CallFailure.self) {
                try await transport("\(url)/long?status=\(status)&size=0").send(message)
            }
            let reason = "the webhook returned \(status)"
            #expect(error?.kind == kind && error?.reason == reason && error?.retryAfter == .seconds(7))
            #expect(error?.mayHaveTakenEffect == [408, 500, 502, 504].contains(status))
        }
    }

    @Test("only the status of an endless response matters", arguments: ["long", "headers"])
    func endlessResponse(path: String) async throws {
        try await withServer { url, _ in
            try await transport("\(url)/\(path)?status=200").send(message)
            let error = await #expect(throws: CallFailure.self) {
                try await transport("\(url)/\(path)?status=429").send(message)
            }
            #expect(error?.kind == .busy)
        }
    }

    @Test("a request on a connection that closes without a response is not sent again")
    func closedConnection() async throws {
        try await withServer { url, program in
            let webhook = try transport("\(url)/vanish")
            // The server responds to the first request of a connection.
            try await webhook.send(message)
            let error = await #expect(throws: CallFailure.self) { try await webhook.send(message) }
            #expect(error?.kind == .unknownOutcome)
            try await transport("\(url)/long?size=0").send(message)
            _ = try await program.line(containing: "POST /long")
            #expect(program.lines.count { $0.hasPrefix("POST /vanish") } == 2)
        }
    }
}
