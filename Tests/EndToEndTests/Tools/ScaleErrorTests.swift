import BrokerNode
import FoundationEssentials
import TestSupport
import Testing

@Suite("Why orderctl scale fails", .serialized)
struct ScaleErrorTests {
    @Test("during an alarm, scale and a replay name it, and doctor advises no further workers", .privateBroker)
    func alarm() async throws {
        try await OrderSystem.run { system in
            try await system.order()
            try await system.published()
            try await TestBroker.current().setMemoryAlarm(true)
            async let replay = system.orderctl("events", "replay", "--to", "inventory")
            // A worker is ready until its first publish, so a command can succeed.
            var count = 1
            let scale = try await eventualValue(within: .seconds(60), "scale fails") {
                count += 1
                let result = try await system.orderctl("scale", "analytics=\(count)", "--timeout", "5")
                return result.exit == .code(69) ? result : nil
            }
            #expect(scale.error.contains("low on memory"), "\(scale)")
            let doctor = try await system.prints("memory alarm", "doctor")
            #expect(!doctor.output.contains("more workers"))
            let replayed = try await replay
            #expect(replayed.exit == .code(69) && replayed.error.contains("low on memory"), "\(replayed)")
            try await TestBroker.current().setMemoryAlarm(false)
        }
    }

    @Test("scale and up say what a service in another language needs", .broker)
    func otherLanguage() async throws {
        try await OrderSystem.run { system in
            let scale = try await system.orderctl("scale", "counter=2")
            #expect(scale.exit == .code(64) && scale.error.contains("start more of its processes yourself"), "\(scale)")
        }
        try await Terminals.run { shop in
            try await shop.paste(#"printf '#!/usr/bin/python3\n1/0\n' >a.py; chmod +x a.py"#)
            let up = try await shop.orderctl("up", "--program", "a.py")
            #expect(
                up.exit == .code(64) && up.error.contains("webhooks-worker") && !up.error.contains("Traceback"),
                "\(up)"
            )
        }
    }

    @Test("with programs that were started by hand, scale says so, and retire names only what exists", .broker)
    func startedByHand() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            let scale = try await shop.orderctl("scale", "inventory=2")
            #expect(scale.exit == .code(69) && scale.error.contains("were started by hand"), "\(scale)")

            let worker = try await shop.startReady("JobWorker")
            try await eventually("it has registered") { try await shop.count("services", of: "order-service") == 1 }
            await worker.stop()
            let jobs = try await shop.orderctl("services", "retire", "jobs").output
            #expect(
                jobs.contains("is retired") && !jobs.contains("other.services") && !jobs.contains("yaml"),
                "\(jobs)"
            )
            let listed = try await shop.orderctl("services", "retire", "jobs", settings: ["OTHER_SERVICES": "jobs"])
            #expect(listed.output.contains("other.services"), "\(listed)")

            let output = try await shop.orderctl("services", "retire", "notification").output
            #expect(output.contains("`orderctl up` starts it again"), "\(output)")
            for file in output.matches(of: /\S+\.yaml/) {
                #expect(FileManager.default.fileExists(atPath: String(file.output)), "\(output)")
            }
        }
    }
}
