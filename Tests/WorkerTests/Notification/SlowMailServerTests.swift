import FoundationEssentials
import OrderEvents
import ServiceKit
import ServiceKitTesting
import SystemPackage
import TestSupport
import Testing

@testable import NotificationWorker

@Suite("A slow mail server", .timeLimit(.minutes(2)), .withoutDatabase)
struct SlowMailServerTests {
    @Test("the wait for a free connection does not count toward smtp.timeout")
    func waitForConnection() async throws {
        let directory = try TemporaryDirectory("slow-mail")
        try Data(#"{"delay": 0.5}"#.utf8).write(to: URL(filePath: directory.text(of: "control.json")))
        let script = "\(PackageLayout.root)/Tests/Programs/Servers/smtp_server.py"
        try await ProgramUnderTest.with("/usr/bin/python3", [script, directory.text]) { server in
            let port = try #require(await server.line(containing: "listening on").split(separator: " ").last)
            let settings = [
                "notification.transport": "smtp", "smtp.url": "smtp://127.0.0.1:\(port)", "smtp.tls": "none",
                "smtp.connections": "2", "smtp.timeout": "3s", "notification.from": "shop@x.example",
            ]
            let worker = try await TestWorker(NotificationWorker.program, settings: settings)
            let results = try await together(Array(0..<20), waitingFor: []) { _ in
                var order = Order.example()
                order.email = "ada@customers.example"
                return try await worker.deliver(Order.Created(order))
            }
            #expect(Set(results) == [.done("Email accepted by the mail server")])
            let files = try FileManager.default.contentsOfDirectory(atPath: directory.text)
            #expect(files.count { $0.hasSuffix(".eml") } == 20)
        }
    }
}
