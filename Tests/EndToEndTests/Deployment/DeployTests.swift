import BrokerNode
import Curl
import FoundationEssentials
import OrderEvents
import TestSupport
import Testing

@Suite("Deploying another version of a worker", .serialized, .broker, .tags(.postgreSQL, .long))
struct DeployTests {
    /// Repeats a step while the body runs, and returns its results.
    private func flow(
        of step: @escaping @Sendable () async throws -> String,
        during body: () async throws -> Void
    ) async throws -> [String] {
        let end = Gate()
        async let results: [String] = withThrowingTaskGroup(of: [String].self) { group in
            group.addTask {
                var results: [String] = []
                try? await eventually(within: .seconds(300), every: .milliseconds(100), "the body ends") {
                    // Unstructured because the end of the body must not interrupt a request.
                    results.append(try await Task { try await step() }.value)
                    return false
                }
                return results
            }
            await end.wait()
            group.cancelAll()
            return try await group.next() ?? []
        }
        try await body()
        end.open()
        return try await results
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
                try await system.prints("2", "restart", "jobs")
            }
            try await system.waitUntilIdle()
            #expect(try await effects() == expected.sorted())
            #expect(try await since() == start && start.count == 1)
            #expect(system.up.count("scheduled for retry") == 0)
            try await system.waitForCleanAudit()

            try FileManager.default.removeItem(atPath: version)
            _ = try await flow(of: cancel) { try await system.prints("2", "restart", "jobs") }
            _ = try await cancel()
            #expect(try await system.orderctl("audit").exit == .code(0))
            try await system.change("jobs", "UPDATE handler_leases SET renewed_ms = 0 WHERE type LIKE '%cancel%'")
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
            let (old, new) = (["ENDPOINT_EVENTS": "a.b"], ["ENDPOINT_EVENTS": "a.b,order.created"])
            try await system.runWorker(of: "webhooks", endpoint.endpointSettings.merging(old) { $1 }) { _ in
                try await system.runWorker(of: "webhooks", endpoint.endpointSettings.merging(new) { $1 }) { _ in
                    let caller = Caller(kind: .webhooks, system: system, server: endpoint)
                    try await caller.publish(Caller.ids(0..<20))
                    try await eventually("all are sent") { try caller.accepted() == Caller.ids(0..<20) }
                }
            }
        }
    }

    @Test("a restart waits while a database handler has the lock, and no error is recorded", .sqliteOnly)
    func longTransaction() async throws {
        try await OrderSystem.run(OrderSystem.onlyJobs, environment: ["JOBS_HANDLER": "database"]) { system in
            try await system.place(basket("block", 23_000)).accepted()
            let old = try system.admin(of: "jobs")
            try await eventually("the job runs") {
                try await system.metric(#"worker_busy_handlers{service="jobs"}"#, at: old) == 1
            }
            async let restart = system.orderctl("restart", "jobs")
            while let metrics = try? await system.send(to: "\(old)/metrics").text {
                try #require(!metrics.contains("database_last_error_age_seconds{"))
                _ = await system.up.process.waitForExit(within: .milliseconds(300))
            }
            let result = try await restart
            #expect(result.exit == .code(0), "\(result)")
        }
    }

    @Test("a restart lets a long job finish and delays no short one, also if the new worker fails", .sqliteOnly)
    func restart() async throws {
        let directory = try TemporaryDirectory("order-system")
        let (program, broken) = (directory.text(of: "JobWorker"), directory.text(of: "broken"))
        func install() throws {
            try? FileManager.default.removeItem(atPath: program)
            try FileManager.default.createSymbolicLink(
                atPath: program,
                withDestinationPath: "\(PackageLayout.programs)/JobWorker"
            )
        }
        try install()
        let arguments = ["--program", program] + OrderSystem.onlyJobs.dropFirst(2)
        let settings = ["WORKER_DRAIN": "60s", "JOBS_BROKEN_WHILE": broken]
        try await OrderSystem.run(arguments, environment: settings, in: directory) { system in
            let old = try system.pid(of: "jobs-worker-1")
            func expectFailure(_ reason: String) async throws {
                let result = try await system.orderctl("restart", "jobs", "--timeout", "5")
                #expect(result.exit == .code(69) && result.error.contains(reason), "\(result)")
                #expect(try system.state().processes.filter { $0.name.hasPrefix("jobs") }.map(\.pid) == [old])
            }
            let long = try await system.place(basket("sleep", 40_000)).accepted()
            _ = try await system.up.line(containing: "job begins")
            let short = try await flow(of: { try await system.order(sku: "quick") }) {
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

                let result = try await system.orderctl("restart", "jobs")
                #expect(result.exit == .code(0) && !isRunning(old), "\(result)")
            }
            try await system.waitUntilIdle()
            #expect([system.up.count("job begins \(long)"), system.up.count("job ends \(long)")] == [1, 1])
            #expect(system.up.count("job ends") == short.count + 1)
            // A short job that had waited for the long one would be much later.
            let waits =
                try await system.rows(
                    "SELECT event_id || ' ' || handled_at AS x FROM event_receipts ORDER BY event_id LIMIT -1 OFFSET 1",
                    of: "jobs"
                )
                .map { $0.split(separator: " ") }
                .map { (Int64($0[1]) ?? .max) - (UUIDv7(String($0[0]))?.timestamp.milliseconds ?? 0) }
            #expect(waits.max() ?? .max < 10_000)

            try await system.killAndAwaitRestart("jobs-worker-1")
            let file = URL(filePath: directory.text(of: "up.json"))
            let earlier = try String(contentsOf: file, encoding: .utf8).replacing("restarts_workers", with: "other")
            try Data(earlier.utf8).write(to: file)
            let result = try await system.orderctl("restart", "jobs")
            #expect(result.exit == .code(69) && result.error.contains("An older `orderctl up`"), "\(result)")
        }
    }
}
