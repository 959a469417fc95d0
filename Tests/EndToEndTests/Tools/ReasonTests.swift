import BrokerNode
import FoundationEssentials
import Glibc
import TestSupport
import Testing

@Suite("Commands pass on the reason that they know", .serialized)
struct ReasonTests {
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

    @Test("doctor names the process of a frozen worker", .broker)
    func frozenWorker() async throws {
        try await OrderSystem.run { system in
            let pid = try system.pid(of: "analytics-worker-1")
            kill(pid, SIGSTOP)
            defer { kill(pid, SIGCONT) }
            let output = try await system.orderctl("doctor").output
            #expect(output.contains("analytics-worker-1 (process \(pid))") && output.contains("kill -KILL \(pid)"))
            #expect(!output.contains("orderctl up"), "\(output)")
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

    @Test("a drain timeout names the events that it returns", .broker)
    func drainTimeout() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            let worker = try await shop.startReady("JobWorker", ["WORKER_DRAIN": "300ms"])
            try await shop.order("sleep", 150_000)
            _ = try await worker.line(containing: "job begins")
            await worker.stop()
            let event = try await shop.rows("SELECT event_id AS x FROM orders", of: "order-service")[0]
            #expect(try await worker.line(containing: "Drain timeout").contains(event))
        }
    }
}
