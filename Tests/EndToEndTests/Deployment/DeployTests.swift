import BrokerNode
import Curl
import FoundationEssentials
import Glibc
import OrderEvents
import Synchronization
import TestSupport
import Testing

@Suite("Deploying another version of a worker", .serialized, .broker, .tags(.core, .postgreSQL, .long))
struct DeployTests {
    /// Repeats a step while the body runs, and returns its results. Each step must succeed.
    private func flow(
        of step: @escaping @Sendable () async throws -> String,
        during body: () async throws -> Void
    ) async throws -> [String] {
        let hasEnded = Mutex(false)
        async let steps: [Result<String, any Error>] = {
            var steps: [Result<String, any Error>] = []
            try await eventually(within: .seconds(300), every: .milliseconds(100), "the body ends") {
                do { steps.append(.success(try await step())) } catch { steps.append(.failure(error)) }
                return hasEnded.withLock { $0 }
            }
            return steps
        }()
        try await body()
        hasEnded.withLock { $0 = true }
        return try await steps.map { try $0.get() }
    }

    private func restartJobs(_ system: OrderSystem) async throws {
        let result = try await system.orderctl("restart", "jobs")
        try #require(result.exit == .code(0), "\(result)")
    }

    @Test("while a worker with a further handler is ready, none of its events is skipped; a rollback ends that")
    func furtherHandler() async throws {
        let directory = try TemporaryDirectory("order-system")
        let version = directory.text(of: "new-version")
        let settings = ["JOBS_HANDLER": "database", "JOBS_CANCELS_WHILE": version]
        try await OrderSystem.run(OrderSystem.onlyJobs, environment: settings, in: directory) { system in
            let cancel: @Sendable () async throws -> String = {
                // With two events per step, the same one of two workers would get each cancellation.
                try await system.order()
                let id = try await system.order()
                let response = try await system.send(to: "\(system.state().order_service)/orders/\(id)/cancel", "{}")
                #expect(response.status == 200)
                return "canceled \(id)"
            }
            func effects() async throws -> [String] {
                try await system.rows("SELECT id AS x FROM jobs WHERE id LIKE 'canceled %'", of: "jobs").sorted()
            }
            func since() async throws -> [String] {
                let select = "SELECT CAST(since_ms AS TEXT) AS x FROM event_subscriptions WHERE type LIKE '%cancel%'"
                return try await system.rows(select, of: "jobs")
            }
            _ = try await cancel()
            try await system.waitUntilIdle()

            try Data().write(to: URL(filePath: version))
            try await system.scale("jobs=2")
            let start = try await since()
            let expected = try await flow(of: cancel) {
                try await eventually("the old worker passes events on") {
                    try await system.outcomes(of: "jobs")["postponed", default: 0] >= 5
                }
                try FileManager.default.removeItem(atPath: version)
                try await system.killAndAwaitRestart("jobs-worker-1")
                try await eventually("so does the restarted one") {
                    try await system.outcomes(of: "jobs")["postponed", default: 0] >= 5
                }
                try Data().write(to: URL(filePath: version))
                try await restartJobs(system)
            }
            try await system.waitUntilIdle()
            #expect(try await effects() == expected.sorted())
            #expect(try await since() == start && start.count == 1)
            #expect(system.up.count("scheduled for retry") == 0)
            try await system.waitForCleanAudit()

            try FileManager.default.removeItem(atPath: version)
            _ = try await flow(of: cancel) { try await restartJobs(system) }
            _ = try await cancel()
            #expect(try await system.orderctl("audit").exit == .code(0))
            try await system.change("jobs", "UPDATE service_leases SET renewed_ms = 0 WHERE type LIKE '%cancel%'")
            try await system.waitUntilIdle()
            #expect(try await since() == [])
            #expect(try await Set(effects()).count == effects().count)
            try await system.waitForCleanAudit()
        }
    }

    @Test("a worker passes on the events of a type that only another one is set up for", .sqliteOnly)
    func otherTypes() async throws {
        let system = try await LooseSystem()
        try await PythonServer.runEndpoint { endpoint in
            let old = ["ENDPOINT_EVENTS": "a.b"]
            let new = ["ENDPOINT_EVENTS": "a.b,order.created"]
            try await system.runWorker(of: "webhooks", endpoint.endpointSettings.merging(old) { $1 }) { _ in
                try await system.runWorker(of: "webhooks", endpoint.endpointSettings.merging(new) { $1 }) { _ in
                    let caller = Caller(kind: .webhooks, system: system, server: endpoint)
                    try await caller.publish(Caller.ids(0..<20))
                    try await eventually("all are sent") { try caller.accepted() == Caller.ids(0..<20) }
                }
            }
        }
    }

    /// Runs a system whose job `hold` lasts while the file `hold` exists. The file `new-version` adds a handler.
    private func withHeldJobs(handler: String, _ body: (OrderSystem) async throws -> Void) async throws {
        let directory = try TemporaryDirectory("order-system")
        let hold = directory.text(of: "hold")
        try Data().write(to: URL(filePath: hold))
        let settings = [
            "JOBS_HANDLER": handler, "JOBS_HOLD_WHILE": hold, "WORKER_DRAIN": "120s",
            "JOBS_CANCELS_WHILE": directory.text(of: "new-version"),
        ]
        try await OrderSystem.run(OrderSystem.withJobs, environment: settings, in: directory) { system in
            defer { try? FileManager.default.removeItem(atPath: hold) }
            try await body(system)
        }
    }

    private func holdWriteLock(_ system: OrderSystem) async throws {
        try await system.order(sku: "hold")
        try await system.prints("running", "jobs", "list", "jobs", "--state", "running", "--json")
    }

    @Test("while a database handler has the lock, a worker starts unless it has something new to store", .sqliteOnly)
    func startWhileLocked() async throws {
        try await withHeldJobs(handler: "database") { system in
            try await holdWriteLock(system)
            let scaled = try await system.orderctl("scale", "jobs=2", "--timeout", "20")
            #expect(scaled.exit == .code(0), "\(scaled)")

            try Data().write(to: URL(filePath: system.directory.text(of: "new-version")))
            let waiting = try await system.orderctl("restart", "jobs", "--timeout", "15")
            #expect(waiting.exit == .code(69) && waiting.error.contains("a new handler"), "\(waiting)")
            try FileManager.default.removeItem(atPath: system.directory.text(of: "hold"))
            try await restartJobs(system)
        }
    }

    @Test("doctor reports events that wait for the lock, but not the lease of an idle worker", .sqliteOnly)
    func longTransaction() async throws {
        try await withHeldJobs(handler: "database") { system in
            try await system.scale("jobs=2")
            try await holdWriteLock(system)
            try await letPass(.seconds(17), because: "a renewal that times out must leave no trace")
            for admin in try system.admins(of: "jobs") {
                #expect(
                    try await !system.send(to: "\(admin)/metrics").text.contains("database_last_error_age_seconds{")
                )
            }
            let doctor = try await system.orderctl("doctor")
            #expect(doctor.exit == .code(0), "\(doctor)")

            for _ in 1...2 { try await system.order() }
            try await system.prints("had a database error (busy)", "doctor")
        }
    }

    @Test(
        "the job of a worker that is being replaced is listed, can be stopped, and delays only scaling down",
        .sqliteOnly
    )
    func oldWorker() async throws {
        try await withHeldJobs(handler: "external") { system in
            let office = BackOffice(system: system)
            try await system.order(sku: "hold")
            let old = try await office.jobs("running", count: 1)[0]
            async let restart: Void = restartJobs(system)
            _ = try await system.up.line(containing: "Draining")
            try await system.order(sku: "hold")
            let running = try await office.jobs("running", count: 2)
            #expect(running.map(\.worker) == ["jobs-worker-1", "jobs-worker-1"])
            try await office.perform("fail", running[1].id)

            #expect(try await system.orderctl("doctor").exit == .code(0))
            #expect(try await system.orderctl("scale", "jobs=2", "--timeout", "20").exit == .code(0))
            let early = try await system.orderctl("scale", "jobs=0", "--timeout", "5")
            #expect(early.exit == .code(69) && early.error.contains("jobs-worker-1 has not ended"), "\(early)")
            try await office.perform("fail", old.id)
            try await system.scale("jobs=0")
            try await restart
            #expect(try await system.deadLetters(of: "jobs").map(\.id) == [running[1].id, old.id])
        }
    }

    @Test("an interrupted, a second and an impossible restart say what goes on", .sqliteOnly)
    func restartMessages() async throws {
        try await withHeldJobs(handler: "external") { system in
            let refused = try await system.orderctl("restart", "order-service")
            let kill = "kill \(try system.pid(of: "order-service"))"
            #expect(refused.exit == .code(64) && refused.error.contains(kill), "\(refused)")

            let old = try system.pid(of: "jobs-worker-1")
            try await system.order(sku: "hold")
            _ = try await system.up.line(containing: "job begins")
            let environment = ["UP_DIRECTORY": system.directory.text]
            try await ProgramUnderTest.with("orderctl", ["restart", "jobs"], environment: environment) { first in
                _ = try await system.up.line(containing: "Draining")
                let second = try await system.orderctl("restart", "jobs")
                #expect(second.exit == .code(69) && second.error.contains("That restart continues"), "\(second)")
                #expect(!second.error.contains("keep running"))
                first.process.send(SIGINT)
                #expect(try await first.exit() == .code(130))
                #expect(first.count("continues to replace the workers of jobs") == 1, "\(first.transcript)")
            }
            try FileManager.default.removeItem(atPath: system.directory.text(of: "hold"))
            try await eventually("the old worker has ended") { !isRunning(old) }
        }
    }

    @Test("a restart gives the whole reason if a setting of the new worker is invalid", .sqliteOnly)
    func invalidSetting() async throws {
        let configuration = try TemporaryDirectory("configuration")
        try await OrderSystem.run(OrderSystem.onlyJobs, environment: ["CONFIG_DIRECTORY": configuration.text]) {
            system in
            let settings = "jobs:\n  handler: nonsense\nworker:\n  prefetch: many\n"
            try Data(settings.utf8).write(to: URL(filePath: configuration.text(of: "jobs-worker.yaml")))
            let result = try await system.orderctl("restart", "jobs")
            #expect(result.exit == .code(69))
            #expect(["jobs.handler", "worker.prefetch"].allSatisfy(result.error.contains), "\(result)")
        }
    }

    /// The milliseconds from the order to the receipt, for all jobs but the first.
    private func waitsOfShortJobs(_ system: OrderSystem) async throws -> [Int64] {
        let select = "SELECT event_id || handled_at AS x FROM event_receipts ORDER BY event_id"
        return try await system.rows(select, of: "jobs").dropFirst()
            .map {
                try #require(Int64($0.dropFirst(36))) - #require(UUIDv7(String($0.prefix(36)))).timestamp.milliseconds
            }
    }

    @Test("a restart lets a long job finish and delays no short one, also if the new worker fails", .sqliteOnly)
    func restart() async throws {
        let directory = try TemporaryDirectory("order-system")
        let program = directory.text(of: "JobWorker")
        let broken = directory.text(of: "broken")
        func install() throws {
            try? FileManager.default.removeItem(atPath: program)
            try FileManager.default.createSymbolicLink(
                atPath: program,
                withDestinationPath: "\(PackageLayout.programs)/JobWorker"
            )
        }
        try install()
        let arguments = ["--program", program] + OrderSystem.onlyJobs.dropFirst(2)
        let hold = directory.text(of: "hold")
        try Data().write(to: URL(filePath: hold))
        let settings = ["WORKER_DRAIN": "120s", "JOBS_BROKEN_WHILE": broken, "JOBS_HOLD_WHILE": hold]
        try await OrderSystem.run(arguments, environment: settings, in: directory) { system in
            let old = try system.pid(of: "jobs-worker-1")
            func expectFailure(_ reason: String) async throws {
                let result = try await system.orderctl("restart", "jobs", "--timeout", "5")
                #expect(result.exit == .code(69) && result.error.contains(reason), "\(result)")
                #expect(try system.state().processes.filter { $0.name.hasPrefix("jobs") }.map(\.pid) == [old])
            }
            let long = try await system.place(basket("hold")).accepted()
            _ = try await system.up.line(containing: "job begins")
            let quick: @Sendable () async throws -> String = { try await system.order(sku: "quick") }
            var short = try await flow(of: quick) {
                try Data().write(to: URL(filePath: broken))
                try await expectFailure("the migration jobs-2 failed")
                try FileManager.default.removeItem(atPath: broken)

                try FileManager.default.removeItem(atPath: program)
                try Data("text".utf8).write(to: URL(filePath: program))
                try await expectFailure("JobWorker is not an executable file")
                try install()

                try await system.host.manage("PUT", "vhost-limits/{vhost}/max-connections", #"{"value":0}"#)
                try await expectFailure("is not ready after 5 s (broker:")
                try await system.host.manage("DELETE", "vhost-limits/{vhost}/max-connections")
            }

            async let restart: Void = restartJobs(system)
            short += try await flow(of: quick) { _ = try await system.up.line(containing: "Draining") }
            for _ in 1...5 { short.append(try await quick()) }
            try await eventually("all short jobs have ended") { system.up.count("job ends") >= short.count }
            #expect(isRunning(old) && system.up.count("job ends \(long)") == 0)

            try FileManager.default.removeItem(atPath: hold)
            try await restart
            #expect(!isRunning(old))
            try await system.waitUntilIdle()
            #expect([system.up.count("job begins \(long)"), system.up.count("job ends \(long)")] == [1, 1])
            #expect(system.up.count("job ends") == short.count + 1)
            let waits: [Int64] = try await waitsOfShortJobs(system)
            #expect(waits.count == short.count)
            #expect(try #require(waits.max()) < 10_000)
        }
    }
}
