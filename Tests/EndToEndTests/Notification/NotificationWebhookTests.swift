import BrokerNode
import Curl
import FoundationEssentials
import OrderEvents
import TestSupport
import Testing

/// Tests the real worker with a real broker, and a receiver that verifies signatures with Python's `hmac`.
@Suite("Text messages through a webhook", .serialized, .broker)
struct NotificationWebhookTests {
    private func settings(_ python: PythonServer, _ more: [String: String] = [:]) -> [String: String] {
        [
            "NOTIFICATION_SMS_TRANSPORT": "webhook",
            "WEBHOOK_URL": "http://127.0.0.1:\(python.port)/send?t=t0ken",
            "WEBHOOK_SECRET": "s3cr3t key ü",
        ]
        .merging(more) { $1 }
    }

    private let customers = """
        7,Käthe,kaethe@x.example,+49 30 23125004,sms,de
        8,Ada,ada@x.example,,email,en

        """

    @Test("a request is signed, names the event, and holds the text in the customer's language")
    func signed() async throws {
        try await PythonServer.run("webhook_server", ["s3cr3t key ü"]) { python in
            try await NotificationRig.run(settings(python), customers: customers) { rig in
                try await rig.worker { worker in
                    try await rig.publish(NotificationRig.order(1, user: 7).json(), id: "event-1")
                    // This customer's channel is email, whose transport is the log.
                    try await rig.publish(NotificationRig.order(2, user: 8).json(), id: "event-2")
                    try await eventually("the request is there") { try python.events("request").count == 1 }
                    try await rig.depthsBecome(queue: 0)
                    let request = try #require(python.events("request").first)
                    #expect(request.signed == true)
                    #expect(request.key == "event-1")
                    #expect(request.type == "application/json")
                    #expect(request.body?.to == "+49 30 23125004")
                    #expect(request.body?.text == "Ihre Bestellung über 1.999,98 $ ist bestätigt!")
                    #expect(request.body?.id == "event-1")
                    #expect(try python.events("request").count == 1)
                    #expect(!worker.transcript.contains("23125004"))
                }
            }
        }
    }

    @Test("a signature with another key is invalid")
    func forged() async throws {
        try await PythonServer.run("webhook_server", ["another"]) { python in
            try await NotificationRig.run(settings(python), customers: customers) { rig in
                try await rig.worker { _ in
                    try await rig.publish(NotificationRig.order(1, user: 7).json(), id: "event-1")
                    try await eventually("the request is there") { try python.events("request").count == 1 }
                    #expect(try python.events("request").first?.signed == false)
                }
            }
        }
    }

    @Test(
        "429 is retried after the time in Retry-After; 400 and a customer without a phone number are dead letters"
    )
    func refusals() async throws {
        try await PythonServer.run("webhook_server", ["s3cr3t key ü"]) { python in
            try python.control(#"{"status": 429, "headers": {"Retry-After": "2"}, "times": 1}"#)
            let all = settings(python, ["NOTIFICATION_TRANSPORT": "sms", "RETRY_DELAYS": "200ms,2s"])
            try await NotificationRig.run(all, customers: customers) { rig in
                try await rig.worker { worker in
                    let start = ContinuousClock.now
                    try await rig.publish(NotificationRig.order(1, user: 7).json(), id: "event-1")
                    try await eventually("the request is accepted") { try python.events("request").last?.status == 200 }
                    // Without Retry-After, the first retry would follow after 200 ms.
                    #expect(start.duration(to: .now) >= .seconds(2))
                    #expect(try python.events("request").map(\.key) == ["event-1", "event-1"])
                    try python.control(#"{"status": 400}"#)
                    try await rig.publish(NotificationRig.order(2, user: 7).json(), id: "event-2")
                    try await rig.publish(NotificationRig.order(3, user: 8).json(), id: "event-3")
                    try await rig.depthsBecome(queue: 0, dead: 2)
                    let letters = try await rig.deadLetters()
                    // One refused recipient does not show whether the server is the cause, so it is retried.
                    #expect(Set(letters.map(\.reason)) == ["permanent", "exhausted"])
                    #expect(
                        Set(letters.compactMap(\.error)) == [
                            "the webhook returned 400",
                            "no telephone number: neither the order nor the customer directory has one",
                        ]
                    )
                    #expect(!worker.transcript.contains("t0ken") && !worker.transcript.contains("s3cr3t"))
                }
            }
        }
    }

    @Test("a receiver that returns 503 opens the circuit breaker; after it recovers, each message arrives once")
    func breaker() async throws {
        try await PythonServer.run("webhook_server", ["s3cr3t key ü"]) { python in
            try python.control(#"{"status": 503}"#)
            let quick = settings(
                python,
                ["BREAKER_FAILURES": "2", "BREAKER_PAUSE": "500ms", "BREAKER_LIMIT": "1s"]
            )
            try await NotificationRig.run(quick, customers: customers) { rig in
                try await rig.worker { worker in
                    for number in 0..<30 {
                        try await rig.publish(
                            NotificationRig.order(number, user: 7).json(),
                            id: "event-\(number)"
                        )
                    }
                    _ = try await worker.line(containing: "Circuit breaker opened")
                    // A probe that has failed waits in a retry queue.
                    try await eventually("the backlog stays in its queue") {
                        let depths = try await rig.system.depths()
                        return depths.values.reduce(0, +) == 30 && depths["notification"] ?? 0 >= 28
                            && depths["notification.dead"] == 0
                    }
                    // Mails have another transport, which works.
                    try await rig.publish(NotificationRig.order(99, user: 8).json(), id: "event-99")
                    try python.control(#"{"status": 200}"#)
                    _ = try await worker.line(containing: "Circuit breaker closed")
                    try await rig.depthsBecome(queue: 0)
                }
                let taken = try python.events("request").filter { $0.status == 200 }
                let areSigned = taken.allSatisfy { $0.signed == true }
                let keys = Set(taken.compactMap(\.key))
                #expect(areSigned)
                #expect(keys.count == 30)
                #expect(taken.count == 30)
            }
        }
    }

    @Test(
        "a receiver that limits concurrent requests, or refuses all for a time, uses up no attempts",
        arguments: [#"{"status": 200, "concurrent": 2, "delay": 1}"#, #"{"status": 404}"#, #"{"status": 502}"#]
    )
    func pushback(control: String) async throws {
        try await PythonServer.run("webhook_server", ["s3cr3t key ü"]) { python in
            try python.control(control)
            let customers = (10..<30).map { "\($0),Kim,,+49 30 231250\($0),sms,en\n" }.joined()
            let quick = settings(python, ["RETRY_DELAYS": "none", "BREAKER_PAUSE": "200ms"])
            try await NotificationRig.run(quick, customers: customers) { rig in
                try await rig.worker { _ in }
                for number in 10..<30 {
                    try await rig.publish(NotificationRig.order(number, user: Int64(number)).json(), id: "e\(number)")
                }
                try await rig.worker { worker in
                    let isLimited = control.contains("concurrent")
                    _ = try await worker.line(containing: isLimited ? "webhook.connections" : "Circuit breaker opened")
                    if !isLimited { try python.control(#"{"status": 200}"#) }
                    try await rig.depthsBecome(queue: 0)
                }
                let sent = try python.events("request").filter { $0.status == 200 }.compactMap(\.key)
                #expect(sent.sorted() == (10..<30).map { "e\($0)" })
            }
        }
    }

    @Test("after a 500 response, the message is sent again with the same idempotency key")
    func failing() async throws {
        try await PythonServer.run("webhook_server", ["s3cr3t key ü"]) { python in
            try python.control(#"{"status": 500, "times": 1}"#)
            try await NotificationRig.run(settings(python), customers: customers) { rig in
                try await rig.worker { worker in
                    try await rig.publish(NotificationRig.order(1, user: 7).json(), id: "event-1")
                    _ = try await worker.line(containing: "Sending a message that may have been sent before")
                    try await rig.depthsBecome(queue: 0)
                    #expect(try python.events("request").map(\.status) == [500, 200])
                    #expect(try python.events("request").map(\.key) == ["event-1", "event-1"])
                    let metrics = try await rig.system.get("/metrics", of: worker).text
                    #expect(metrics.contains(#"notification_mails_total{outcome="repeated"} 1"#))
                }
            }
        }
    }
}
