import BrokerNode
import Curl
import TestSupport
import Testing

@Suite("Long and blocked external handlers", .serialized, .broker)
struct LongJobTests {
    @Test("a scale-down waits for worker.drain, and starts no prefetched job")
    func drain() async throws {
        let settings = ["WORKER_DRAIN": "5m", "WORKER_CONCURRENCY": "1", "WORKER_PREFETCH": "8"]
        try await OrderSystem.run(OrderSystem.onlyJobs, environment: settings) { system in
            for milliseconds in [40_000, 1, 1] { try await system.place(basket("sleep", milliseconds)).accepted() }
            _ = try await system.up.line(containing: "job begins")
            try await system.scale("jobs=0")
            #expect([system.up.count("job begins"), system.up.count("job ends")] == [1, 1], "\(system.up.transcript)")
            try await system.scale("jobs=1")
            try await eventually("the other jobs are done") { system.up.count("job ends") == 3 }
            #expect(system.up.count("job begins") == 3)
        }
    }

    @Test(
        "clean restarts raise no suspicion, while events wait for a server or exceed the drain timeout",
        arguments: ["down", "sleep"]
    )
    func restarts(job: String) async throws {
        try await Terminals.run { shop in
            let settings = ["WORKER_CONCURRENCY": "2", "WORKER_PREFETCH": "20", "WORKER_DRAIN": "300ms"]
            try await shop.startReady("order-service")
            var worker = try await shop.startReady("JobWorker", settings)
            for _ in 1...10 { try await shop.order(job, 150_000) }
            for _ in 1...5 {
                try await eventually("it has events") { worker.count("job begins") + worker.count("poison") > 0 }
                await worker.stop()
                #expect(worker.process.exit == .code(0) && worker.count("poison") == 0, "\(worker.transcript)")
                worker = try await shop.start("JobWorker", settings)
            }
            await worker.stop()
            try await eventually("each event is back once") { try await shop.waiting(in: "jobs") == 10 }
        }
    }

    @Test("a concurrency above the default prefetch needs no other setting", arguments: ["external", "database"])
    func highConcurrency(handler: String) async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            try await shop.startReady("JobWorker", ["WORKER_CONCURRENCY": "300", "JOBS_HANDLER": handler])
            try await shop.order("quick")
            try await eventually("it is done") { try await shop.count("event_receipts", of: "jobs") == 1 }
        }
    }

    @Test("blocked handlers delay neither other events nor probes, and their retries wait for them")
    func blocked() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            let settings = ["JOBS_SECONDS": "1", "RETRY_DELAYS": "200ms", "WORKER_CONCURRENCY": "2"]
            let worker = try await shop.startReady("JobWorker", settings)
            let blocked = try await concurrently(4) { _ in try await shop.order("block", 12_000) }
            try await eventually(within: .seconds(8), "all time out") { worker.count("scheduled for retry") == 4 }
            let quick = try await shop.order("quick")
            _ = try await worker.line(containing: "job ends \(quick)", within: .seconds(5))
            #expect(try await shop.get("/health/ready", of: worker).status == 200)
            try await eventually("all are done") { try await shop.count("event_receipts", of: "jobs") == 5 }
            for order in blocked {
                let lines = worker.errorLines.filter { $0.contains(order) }
                #expect(lines == ["begins", "ends", "begins", "ends"].map { "job \($0) \(order)" })
            }
        }
    }

    @Test("after the deadline, the retry of a blocked handler runs, and the process goes on")
    func blockedPastDeadline() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            let settings = ["JOBS_SECONDS": "1", "RETRY_DELAYS": "200ms", "WORKER_DEADLINE": "3s"]
            let worker = try await shop.startReady("JobWorker", settings)
            try await shop.order("block", 150_000)
            try await eventually("the retry is done") { try await shop.count("event_receipts", of: "jobs") == 1 }
            #expect(worker.process.isRunning && worker.count("job begins") == 2)
        }
    }
}
