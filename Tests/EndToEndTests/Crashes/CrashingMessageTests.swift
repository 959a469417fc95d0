import Operations
import ServiceKit
import TestSupport
import Testing

@Suite("Messages that crash their worker, and workers that crash", .serialized, .broker, .crashPoints, .tags(.core))
struct CrashingMessageTests {
    @Test("of 301 messages, only the one that crashes its worker becomes a dead letter; 300 take effect once")
    func poison() async throws {
        let rig = try CrashingMessageRig(delays: [.milliseconds(100), .milliseconds(300)])
        try await rig.run {
            try await rig.publish(301)
            _ = try await rig.withRestartedWorker(["CRASH_AT": "handler-called=event-150"]) {
                try await eventually(within: .seconds(120), "the message is a dead letter") {
                    try await rig.ready("inventory.dead") == 1
                }
                try await eventually(within: .seconds(120), "300 units are sold") {
                    try await rig.stock() == 700
                }
                try await eventually("all are acked") { try await rig.system.depths()["inventory"] == 0 }
            }
            let letters = try await rig.deadLetters()
            #expect(letters.map(\.id) == ["event-150"])
            #expect(letters.first?.reason == "delivery-limit")
            #expect(letters.first?.error == "the worker crashed 3 times while handling only this event")
            #expect(try await rig.ready("inventory") == 0)
        }
    }

    @Test(
        "after 40 crashes of a worker that has handled no message, no message is a dead letter",
        arguments: ["delivery-received", "handler-called"]
    )
    func restarts(point: String) async throws {
        let rig = try CrashingMessageRig(delays: [.seconds(1), .seconds(5), .seconds(30)])
        try await rig.run {
            try await rig.publish(60)
            for _ in 0..<40 {
                _ = try await rig.runUntilCrash(["CRASH_AT": point])
                try await rig.awaitReturn(of: 60)
            }
            #expect(try await rig.deadLetters().map(\.id) == [])
            _ = try await rig.withRestartedWorker([:]) {
                try await eventually(within: .seconds(120), "60 units are sold") {
                    try await rig.stock() == 940
                }
            }
            #expect(try await rig.deadLetters().map(\.id) == [])
        }
    }
}
