import BrokerNode
import Curl
import FoundationEssentials
import OrderEvents
import TestSupport
import Testing

@Suite("Servers that half work", .serialized, .broker, .tags(.long))
struct HalfWorkingServerTests {
    private func withWebhooks(_ control: String, _ body: (Caller) async throws -> Void) async throws {
        let system = try await LooseSystem()
        try await system.host.declareSharedExchanges()
        try await PythonServer.runEndpoint { server in
            try server.control(control)
            try await body(Caller(kind: .webhooks, system: system, server: server))
        }
    }

    private func worker(
        _ caller: Caller,
        _ settings: [String: String],
        _ body: (ProgramUnderTest) async throws -> Void
    ) async throws {
        let settings = caller.server.endpointSettings.merging(settings) { $1 }
        try await caller.system.runWorker(of: "webhooks", settings, body)
    }

    @Test("retries that hang leave connections for new events")
    func hanging() async throws {
        try await withWebhooks(#"{"delay": 600, "only": "-0bad-"}"#) { caller in
            let (bad, good) = (Caller.ids(0..<14, "0bad"), Caller.ids(0..<20))
            // After this, each of them has hung once.
            try await worker(caller, ["ENDPOINT_TIMEOUT": "200ms", "RETRY_DELAYS": "1s"]) { _ in
                try await caller.publish(bad)
                try await eventually("all have hung") { try Set(caller.server.deliveries().map(\.id)).count == 14 }
            }
            let before = try caller.server.deliveries().count
            let settings = ["ENDPOINT_TIMEOUT": "60s", "RETRY_DELAYS": "1s", "WORKER_DRAIN": "0s"]
            try await worker(caller, settings) { worker in
                try await eventually("six retries hang") { try caller.server.deliveries().count == before + 6 }
                try await caller.publish(good)
                try await eventually(within: .seconds(30), "the good ones pass") {
                    try caller.accepted().filter(good.contains) == good
                }
                worker.process.send(9)
            }
        }
    }

    @Test("the events of an instance that cannot connect go to the others")
    func unreachable() async throws {
        try await withWebhooks("{}") { caller in
            try await worker(caller, ["ENDPOINT_URL": "http://127.0.0.1:1/", "RETRY_DELAYS": "none"]) { broken in
                try await caller.publish(Caller.ids(0..<8))
                _ = try await broken.line(containing: "Circuit breaker opened")
                try await caller.workers(2, delays: "none") { _ in
                    try await caller.publish(Caller.ids(8..<40))
                    try await eventually(within: .seconds(30), "all arrive") { try caller.accepted().count == 40 }
                    try await caller.expect(accepted: Caller.ids(0..<40))
                }
            }
        }
    }

    @Test("a webhook whose response is cut off after the status is sent once; the carrier's is repeated")
    func cutOff() async throws {
        try await withWebhooks(#"{"cut": true}"#) { caller in
            try await caller.workers(delays: "100ms") { _ in
                try await caller.publish(Caller.ids(0..<1))
                try await eventually("it is done") {
                    try await caller.system.count("event_receipts", of: "webhooks") == 1
                }
                try await caller.expect(accepted: Caller.ids(0..<1))
            }
            let carrier = Caller(kind: .carrier, system: caller.system, server: caller.server)
            try await carrier.workers(delays: "100ms") { _ in
                try await carrier.publish(Caller.ids(1..<2))
                try await eventually("it is repeated") { try carrier.accepted().count >= 3 }
            }
        }
    }

    @Test("a receiver that takes one request at a time gets all")
    func serial() async throws {
        try await withWebhooks(#"{"serial": true, "delay": 0.1}"#) { caller in
            try await worker(caller, [:]) { _ in }
            try await caller.publish(Caller.ids(0..<40))
            try await worker(caller, ["ENDPOINT_TIMEOUT": "550ms"]) { _ in
                try await eventually(within: .seconds(90), "all are done") {
                    try await caller.system.count("event_receipts", of: "webhooks") == 40
                }
            }
            #expect(try caller.server.deliveries().count < 100)
        }
    }

    @Test("a webhook that has failed once is repeated although the queue never empties")
    func endlessBacklog() async throws {
        try await withWebhooks(#"{"serial": true, "delay": 0.8, "fails_once": "-0bad-"}"#) { caller in
            try await worker(caller, ["WORKER_DRAIN": "0s"]) { _ in
                let once = Caller.ids(0..<1, "0bad")
                try await caller.publish(once)
                var count = 0
                try await eventually(within: .seconds(50), "it is repeated") {
                    while try await caller.system.waiting(in: "webhooks") < 3 {
                        try await caller.publish(Caller.ids(count..<count + 3))
                        count += 3
                    }
                    return try caller.accepted().contains(once[0])
                }
            }
        }
    }

    @Test("Retry-After does not shorten the delay of an attempt")
    func retryAfter() async throws {
        try await withWebhooks(#"{"status": 503, "headers": {"Retry-After": "1"}, "only": "-0bad-"}"#) { caller in
            try await caller.workers(delays: "1s,10m") { workers in
                try await caller.publish(Caller.ids(0..<1, "0bad"))
                var count = 0
                let delays = try await eventualValue("two attempts have failed") { () -> [String]? in
                    count += 1
                    try await caller.publish(Caller.ids(count..<count + 1))
                    let lines = workers[0].lines.filter { $0.contains("Event scheduled for retry") }
                    return lines.count < 2
                        ? nil : lines.compactMap { $0.firstMatch(of: /"delay":"(\w+)"/) }.map { "\($0.1)" }
                }
                #expect(delays == ["1s", "10m"])
            }
        }
    }

    @Test("log, journey and replay say that an event waits for its server")
    func waitingIsVisible() async throws {
        try await PythonServer.runEndpoint { endpoint in
            try endpoint.control(#"{"status": 400}"#)
            let settings = endpoint.endpointSettings.merging([
                "RETRY_DELAYS": "none", "ENDPOINT_EVENTS": "order.created",
            ]) { $1 }
            try await OrderSystem.run(["--workers", "webhooks=1"], environment: settings) { system in
                let id = try await system.place(#"{"user_id":1,"product_id":1,"quantity":1,"price":1}"#).accepted()
                let first = try await system.up.line(containing: "has used no attempt")
                #expect(first.contains("the endpoint returned 400"))
                _ = try await system.up.line(containing: "Event dead-lettered")
                try endpoint.control(#"{"status": 500}"#)
                let replay = try await system.orderctl("dead-letters", "replay", "webhooks", "--rate", "1")
                #expect(replay.error.contains("1 waiting in the queues of webhooks"), "\(replay.error)")
                let journey = try await system.orderctl("show", id).output
                #expect(
                    journey.contains(/order.created +- +Waits for the server, no attempt used: .* 500/),
                    "\(journey)"
                )
                // Clients of earlier releases read this member in each entry with the state retrying.
                let json = try await system.orderctl("show", id, "--json").output
                let entries = json.matches(of: /\{[^{}]*"retrying"[^{}]*\}/).map(\.output)
                #expect(!entries.isEmpty && entries.allSatisfy { $0.contains(/"next_at" ?: ?"2/) }, "\(json)")
            }
        }
    }

    // MARK: - Notification

    private func withTextMessages(
        _ control: String,
        _ body: (PythonServer, NotificationRig) async throws -> Void
    ) async throws {
        try await PythonServer.run("webhook_server", ["secret"]) { provider in
            try provider.control(control)
            try await PythonServer.run("smtp_server") { mail in
                let settings = [
                    "NOTIFICATION_SMS_TRANSPORT": "webhook", "WEBHOOK_URL": "http://127.0.0.1:\(provider.port)/",
                    "WEBHOOK_SECRET": "secret", "WEBHOOK_TIMEOUT": "4s", "NOTIFICATION_TRANSPORT": "smtp",
                    "SMTP_URL": "smtp://127.0.0.1:\(mail.port)", "SMTP_TLS": "none", "BREAKER_PAUSE": "200ms",
                ]
                try await NotificationRig.run(settings, customers: "7,Kim,,+49 30 23125004,sms,en\n") { rig in
                    try await body(provider, rig)
                }
            }
        }
    }

    private func publishTextMessages(_ numbers: Range<Int>, to rig: NotificationRig) async throws {
        for number in numbers {
            try await rig.publish(NotificationRig.order(number, user: 7).json(), id: "sms-\(number)")
        }
    }

    @Test("while the provider of text messages is down, emails pass", arguments: [429, 503])
    func textMessagesDown(status: Int) async throws {
        try await withTextMessages(#"{"status": \#(status)}"#) { _, rig in
            try await rig.worker { worker in
                try await publishTextMessages(0..<50, to: rig)
                try await rig.publishOrders(100..<110)
                try await eventually(within: .seconds(30), "the emails are sent") { worker.count("Email sent") == 10 }
            }
        }
    }

    @Test(
        "text messages without a reply are not repeated until a new one passes, and the health check says so",
        arguments: [#"{"status": 504}"#, #"{"status": 200, "delay": 8}"#]
    )
    func noReplies(control: String) async throws {
        try await withTextMessages(control) { provider, rig in
            try await rig.worker { _ in }
            try await publishTextMessages(0..<6, to: rig)
            try await rig.worker { worker in
                try await eventually("they wait") {
                    try await rig.system.get("/health/ready", of: worker).text.contains("after a new one is accepted")
                        && provider.events("request").count == 6
                }
                try provider.control(#"{"status": 200}"#)
                try await publishTextMessages(6..<7, to: rig)
                try await rig.depthsBecome(queue: 0)
                #expect(try provider.events("request").count == 13)
            }
        }
    }

    @Test("while a mail server cannot resolve any recipient, the emails wait")
    func resolver() async throws {
        let system = try await LooseSystem()
        try await system.host.declareSharedExchanges()
        try await PythonServer.run("smtp_server") { server in
            let caller = Caller(kind: .email, system: system, server: server)
            try server.control(#"{"RCPT": "450 4.1.2 Domain not found"}"#)
            try await caller.workers(delays: "none") { workers in
                try await caller.publish(Caller.ids(0..<12))
                _ = try await workers[0].line(containing: "Circuit breaker opened")
                try caller.set(.working)
                try await caller.expect(accepted: Caller.ids(0..<12))
            }
        }
    }
}
