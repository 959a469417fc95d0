import BrokerNode
import TestSupport
import Testing

@Suite("Database handlers that do not return", .serialized, .broker, .tags(.core, .postgreSQL))
struct HungHandlerTests {
    @Test("after 30 s, the log and doctor name the event and its age", .sqliteOnly)
    func report() async throws {
        let settings = ["JOBS_HANDLER": "database", "WORKER_DEADLINE": "off"]
        try await OrderSystem.run(OrderSystem.onlyJobs, environment: settings) { system in
            let order = try await system.place(basket("block", 40_000)).accepted()
            let event = try await system.rows("SELECT event_id AS x FROM orders", of: "order-service")[0]
            let line = try await system.up.line(containing: "A handler has not returned", within: .seconds(39))
            #expect(line.contains(event) && line.contains(/age=3[0-9]s/), "\(line)")
            let doctor = try await system.orderctl("doctor")
            #expect(doctor.output.contains("the handler of order.created \(event) has run for 3"), "\(doctor.output)")
            guard !TestDatabase.isPostgreSQL else { return }
            try await system.journey(of: order, has: "jobs", "done")
        }
    }

    @Test("after the deadline, only the hung event uses up attempts", arguments: ["database", "batch"])
    func deadline(handler: String) async throws {
        let settings = ["JOBS_HANDLER": handler, "WORKER_DEADLINE": "2s", "RETRY_DELAYS": "100ms"]
        try await OrderSystem.run(OrderSystem.onlyJobs, environment: settings) { system in
            try await system.scale("jobs=0")
            for sku in ["quick", "quick", "block", "quick", "quick"] {
                try await system.place(basket(sku, 150_000)).accepted()
            }
            _ = try await system.orderctl("scale", "jobs=1")
            let letters = try await eventualValue(within: .seconds(60), "it is a dead letter:\n\(system.up.transcript)")
            {
                let letters = try await system.deadLetters(of: "jobs")
                return letters.isEmpty ? nil : letters
            }
            #expect(letters.map(\.attempts) == [2])
            #expect(letters[0].error == "the handler did not return within 2s (worker.deadline)")
            try await eventually("the others are done") { try await system.count("jobs", of: "jobs") == 4 }
            #expect(system.up.count("scheduled for retry") == 1, "\(system.up.transcript)")
            #expect(system.up.count("jobs-worker-1 exited (exit code 70)") > 0)
        }
    }

    @Test("the wait for other handlers does not count toward the deadline", .sqliteOnly)
    func waiting() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            let worker = try await shop.startReady("JobWorker", ["JOBS_HANDLER": "database", "WORKER_DEADLINE": "2s"])
            for _ in 1...8 { try await shop.order("block", 500) }
            try await eventually("all are done") { try await shop.count("jobs", of: "jobs") == 8 }
            #expect(worker.process.isRunning)
        }
    }
}
