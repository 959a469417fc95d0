import BrokerNode
import Curl
import FoundationEssentials
import Glibc
import OrderEvents
import TestSupport
import Testing

/// Without retry delays, an email that uses up an attempt is a dead letter.
@Suite("Mail servers that push back", .serialized, .broker, .tags(.long))
struct MailPushbackTests {
    private static let quick = ["RETRY_DELAYS": "none", "BREAKER_PAUSE": "200ms", "BREAKER_LIMIT": "400ms"]

    private static func addresses(_ count: Int, _ name: String = "customer") -> [String] {
        (0..<count).map { "\(name)-\($0)@x.example" }
    }

    private static func settings(_ server: PythonServer, _ more: [String: String]) -> [String: String] {
        [
            "NOTIFICATION_TRANSPORT": "smtp", "NOTIFICATION_FROM": "shop@x.example",
            "SMTP_URL": "smtp://127.0.0.1:\(server.port)", "SMTP_TLS": "none",
        ]
        .merging(more) { $1 }
    }

    /// Runs the body when an email to each address waits in the queue. The addresses are also the ids of the events.
    private func withBacklog(
        _ addresses: [String],
        server control: String,
        _ settings: [String: String] = quick,
        _ body: (PythonServer, NotificationRig) async throws -> Void
    ) async throws {
        try await PythonServer.run("smtp_server") { server in
            try server.control(control)
            try await NotificationRig.run(Self.settings(server, settings)) { rig in
                try await rig.worker { _ in }
                try await publish(addresses, to: rig)
                try await body(server, rig)
            }
        }
    }

    private func publish(_ addresses: [String], to rig: NotificationRig) async throws {
        for address in addresses {
            var order = NotificationRig.order(0, email: address)
            order.id = address
            try await rig.publish(order.json(), id: address)
        }
    }

    private func received(_ server: PythonServer) throws -> [String] {
        try server.events("mail").flatMap { $0.recipients ?? [] }.sorted()
    }

    /// Waits until each valid address has its email and each other one a dead letter, and nothing else has happened.
    private func expect(
        sent: [String],
        dead: [String] = [],
        _ server: PythonServer,
        _ rig: NotificationRig
    ) async throws {
        try await eventually(within: .seconds(90), "all emails are sent") { try received(server).count >= sent.count }
        let letters = try await eventualValue("the dead letters are \(dead)") {
            let letters = try await rig.deadLetters()
            return letters.count >= dead.count ? letters : nil
        }
        #expect(try received(server) == sent.sorted())
        #expect(letters.compactMap(\.id).sorted() == dead.sorted(), "\(letters)")
    }

    @Test(
        "a server that limits concurrent emails or connections receives all, and a warning names the setting",
        arguments: [#"{"delay": 1, "concurrent": 3}"#, #"{"delay": 1, "connections": 2}"#],
        [1, 3]
    )
    func limited(control: String, workers: Int) async throws {
        let addresses = Self.addresses(workers == 1 ? 24 : 60)
        try await withBacklog(addresses, server: control, ["RETRY_DELAYS": "none"]) { server, rig in
            try await rig.workers(workers) { workers in
                try await expect(sent: addresses, server, rig)
                let warnings = workers.map { $0.lines.count { $0.contains("smtp.connections") } }
                #expect(warnings.max() == 1)
                guard workers.count == 1 else { return }
                #expect(!workers[0].transcript.contains("Circuit breaker opened"))
                // A refusal counts twice, because it ends its connection. Six are usual, but an email that is accepted
                // between two of them causes a further one; see `CallWindow`.
                let attempts = try server.events("declined").count + server.events("connection").count
                #expect(attempts <= addresses.count)
            }
        }
    }

    @Test(
        "while a server refuses everything, emails wait, and the log and the health check quote it without addresses",
        arguments: [
            ("DATA", "454"), ("DATA", "554 5.2.0"), ("DATA", "550 5.2.252"), ("DATA", "554"), ("RCPT", "554 5.7.1"),
        ]
    )
    func refusesEverything(command: String, codes: String) async throws {
        let addresses = Self.addresses(20)
        try await withBacklog(addresses, server: #"{"\#(command)": "\#(codes) <> Account is blocked"}"#) {
            server,
            rig in
            try await rig.worker { worker in
                let words = "(\(codes) … Account is blocked)"
                #expect(try await worker.line(containing: "Circuit breaker opened").contains(words))
                #expect(try await rig.system.get("/health/ready", of: worker).text.contains(words))
                _ = try await worker.line(containing: "Circuit breaker stays open")
                try server.control("{}")
                try await expect(sent: addresses, server, rig)
                #expect(!worker.lines.contains { $0.contains("is blocked") && $0.contains("customer-") })
                #expect(!worker.transcript.contains("smtp.connections"))
            }
        }
    }

    @Test("doctor quotes a server that refuses everything")
    func doctor() async throws {
        try await PythonServer.run("smtp_server") { server in
            try server.control(#"{"DATA": "554 5.2.0 <> Account is blocked"}"#)
            try await OrderSystem.run(environment: Self.settings(server, Self.quick)) { system in
                for address in Self.addresses(3) {
                    let order = #"{"user_id":1,"product_id":1,"quantity":1,"price":1,"email":"\#(address)"}"#
                    try await system.place(order).accepted()
                }
                _ = try await system.up.line(containing: "Circuit breaker opened")
                let output = try await system.orderctl("doctor").output
                #expect(output.contains("554 5.2.0 … Account is blocked") && !output.contains("customer-"), "\(output)")
            }
        }
    }

    @Test("twenty unknown addresses in a row are dead letters, and do not delay the next email")
    func unknownAddresses() async throws {
        let (unknown, valid) = (Self.addresses(20, "unknown"), Self.addresses(1))
        try await withBacklog(unknown + valid, server: "{}", [:]) { server, rig in
            try await rig.worker { worker in
                try await expect(sent: valid, dead: unknown, server, rig)
                #expect(!worker.transcript.contains("Circuit breaker opened"))
            }
        }
    }

    @Test(
        "emails that are refused while others are accepted are dead letters",
        arguments: [("spam", "10m"), ("gone", "10m"), ("full", "100ms"), ("nodomain", "100ms")]
    )
    func singledOut(name: String, delays: String) async throws {
        let (refused, valid) = (Self.addresses(5, name), Self.addresses(20))
        try await withBacklog(refused + valid, server: #"{"delay": 0.05}"#, ["RETRY_DELAYS": delays]) { server, rig in
            try await rig.worker { worker in
                try await expect(sent: valid, dead: refused, server, rig)
                #expect(!worker.transcript.contains("Circuit breaker opened"))
                #expect(!worker.transcript.contains("smtp.connections"))
            }
        }
    }

    @Test("if a server greylists every address, all emails are sent soon after it accepts them")
    func greylisting() async throws {
        let addresses = Self.addresses(40)
        let settings = ["RETRY_DELAYS": "1s,5s,30s", "BREAKER_PAUSE": "2s"]
        try await withBacklog(addresses, server: #"{"greylist": 8}"#, settings) { server, rig in
            try await rig.worker { _ in
                try await eventually(within: .seconds(50), "all are sent") { try received(server).count == 40 }
            }
        }
    }

    @Test("thirty deferred recipients in a row do not delay the emails behind them")
    func deferredRecipients() async throws {
        let valid = Self.addresses(5)
        try await withBacklog(Self.addresses(30, "nodomain") + valid, server: "{}", [:]) { server, rig in
            try await rig.worker { _ in
                try await eventually(within: .seconds(25), "the valid ones are sent") { try received(server) == valid }
            }
        }
    }

    @Test("emails wait at a rolling quota, but another 454 uses up attempts")
    func rollingQuota() async throws {
        let (refused, valid) = (Self.addresses(1, "refused"), Self.addresses(40))
        let control = #"{"quota": 5, "RCPT": "454 4.7.0 Mailbox is over quota", "only": "refused"}"#
        try await withBacklog(refused + valid, server: control) { server, rig in
            try await rig.worker { _ in try await expect(sent: valid, dead: refused, server, rig) }
        }
    }

    @Test("emails that have opened the circuit breaker do not keep it open for a valid one")
    func probeOrder() async throws {
        let settings = ["BREAKER_PAUSE": "3s", "BREAKER_LIMIT": "3s"]
        try await withBacklog(Self.addresses(10, "spam"), server: "{}", settings) { server, rig in
            try await rig.worker { worker in
                _ = try await worker.line(containing: "Circuit breaker stays open")
                try await publish(Self.addresses(1), to: rig)
                let failedProbes = { worker.lines.count { $0.contains("Circuit breaker stays open") } }
                let before = failedProbes()
                _ = try await worker.line(containing: "Circuit breaker closed")
                #expect(failedProbes() <= before + 1)
                #expect(try received(server) == Self.addresses(1))
            }
        }
    }

    @Test("more refused emails than a worker takes at a time do not block those behind them")
    func manyRefused() async throws {
        let valid = Self.addresses(10)
        try await withBacklog(Self.addresses(20, "spam") + valid, server: "{}") { server, rig in
            try await rig.worker { _ in
                try await eventually(within: .seconds(60), "the valid ones are sent") { try received(server) == valid }
            }
        }
    }

    @Test(
        "workers with only one or two emails each recognize a busy server and one that refuses everything",
        arguments: [#"{"delay": 3, "concurrent": 3}"#, #"{"DATA": "554 5.2.0 No"}"#]
    )
    func fewPerWorker(control: String) async throws {
        try await withBacklog([], server: control) { server, rig in
            try await rig.workers(3) { workers in
                try await publish(Self.addresses(6), to: rig)
                if control.contains("DATA") {
                    _ = try await workers[0].line(containing: "Circuit breaker opened")
                    try server.control("{}")
                }
                try await expect(sent: Self.addresses(6), server, rig)
            }
        }
    }

    @Test("a reply that comes after smtp.timeout causes no repeat")
    func lateReply() async throws {
        let settings = ["SMTP_TIMEOUT": "1s", "SMTP_REPLY_TIMEOUT": "5m", "RETRY_DELAYS": "100ms"]
        try await withBacklog(Self.addresses(1), server: #"{"late": 3}"#, settings) { server, rig in
            try await rig.worker { worker in
                _ = try await worker.line(containing: "Email sent")
                try await expect(sent: Self.addresses(1), server, rig)
            }
        }
    }

    @Test("an email without a reply is repeated once, and again only if an operator replays it")
    func oneRepeat() async throws {
        let address = Self.addresses(1)
        try await withBacklog(address, server: #"{"mode": "lose"}"#, [:]) { server, rig in
            try await rig.worker { _ in
                try await expect(sent: address + address, dead: address, server, rig)
                #expect(try await rig.deadLetters().first?.error?.contains("may have arrived twice") == true)
                try server.control("{}")
                let replay = ["dead-letters", "replay", "notification"]
                _ = try await ProgramUnderTest.runOrderctl(replay, environment: rig.system.host.environment)
                try await expect(sent: address + address + address, server, rig)
            }
        }
    }

    @Test("after SIGTERM, a worker finishes the emails that it is sending, and starts no others")
    func stopping() async throws {
        let addresses = Self.addresses(12)
        try await withBacklog(addresses, server: #"{"hold": true}"#) { server, rig in
            try await rig.worker { worker in
                try await eventually("four emails are being sent") { try received(server).count == 4 }
                worker.process.send(SIGTERM)
                _ = try await worker.line(containing: "Draining")
                try server.control("{}")
                #expect(try await worker.exit() == .code(0))
            }
            #expect(try received(server).count == 4)
            try await rig.worker { _ in try await expect(sent: addresses, server, rig) }
        }
    }

    @Test("up logs that it kills a worker that does not stop")
    func killed() async throws {
        try await OrderSystem.run { system in
            kill(try system.pid(of: "notification-worker-1"), SIGSTOP)
            system.up.process.send(SIGTERM)
            _ = try await system.up.line(containing: "Killing notification-worker-1, which has not stopped within 35s")
        }
    }

    @Test("workers that start later share the waiting emails")
    func scaling() async throws {
        let addresses = Self.addresses(60)
        try await withBacklog(addresses, server: #"{"hold": true}"#) { server, rig in
            try await rig.worker { _ in
                try await eventually("the first worker is sending") { try !received(server).isEmpty }
                try await rig.workers(2) { later in
                    try await eventually("each worker is sending four") { try received(server).count == 12 }
                    try server.control(#"{"late": 0.3}"#)
                    try await expect(sent: addresses, server, rig)
                    for worker in later { #expect(worker.lines.count { $0.contains("Email sent") } >= 10) }
                }
            }
        }
    }

    /// `MAIL_SEED` selects other changes.
    @Test("with a server that changes at random, each valid address gets its email, and each other one a dead letter")
    func random() async throws {
        let seed = UInt64(ProcessInfo.processInfo.environment["MAIL_SEED"] ?? "") ?? 1
        var random = SeededGenerator(seed: seed, name: "mail")
        let behaviors = [
            #""concurrent": 3"#, #""connections": 2"#, #""DATA": "454 No""#, #""DATA": "554 5.2.0 No""#,
            #""DATA": "550 5.2.252 No""#, #""DATA": "554 No""#, #""RCPT": "554 5.7.1 No""#, #""late": 1"#,
            #""mode": "lose""#, #""mode": "accept""#,
        ]
        let phases = behaviors.shuffled(using: &random)
            .map { #"{"seconds": \#(Double.random(in: 0.3...2.5, using: &random)), "delay": 0.2, \#($0)}"# }
        let (valid, invalid) = (Self.addresses(150), Self.addresses(15, "unknown"))
        let control = #"{"phases": [\#(phases.joined(separator: ","))]}"#
        // The second attempt after a lost reply comes when the server replies again.
        let settings = Self.quick.merging(["RETRY_DELAYS": "3s,3s,3s,3s,3s"]) { $1 }
        try await withBacklog((valid + invalid).shuffled(using: &random), server: control, settings) { server, rig in
            try await rig.workers(2) { workers in
                try await eventually(within: .seconds(120), "only dead letters are left") {
                    let depths = try await rig.system.depths()
                    return depths.values.reduce(0, +) == depths["notification.dead"]
                }
                for worker in workers {
                    let lost = worker.lines.filter { $0.contains("dead-lettered") && $0.contains("customer-") }
                    #expect(lost.isEmpty, "MAIL_SEED=\(seed)")
                }
            }
            let confirmed = try server.events("mail").filter { $0.lost != true }.flatMap { $0.recipients ?? [] }
            let differences = Array(confirmed.sorted().difference(from: valid.sorted()))
            #expect(differences.isEmpty, "MAIL_SEED=\(seed)")
            #expect(try await rig.deadLetters().compactMap(\.id).sorted() == invalid.sorted(), "MAIL_SEED=\(seed)")
        }
    }
}
