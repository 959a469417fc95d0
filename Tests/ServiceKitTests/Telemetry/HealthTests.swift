import Synchronization
import TestSupport
import Testing

@testable import ServiceKit

@Suite("Health", .withoutDatabase)
struct HealthTests {
    private func text(_ report: HealthReport) -> String { String(decoding: report.json, as: UTF8.self) }

    @Test("a program without checks is healthy")
    func noChecks() async {
        let report = await HealthRegistry().report()
        #expect(report.isHealthy)
        #expect(text(report) == #"{"status":"ok","checks":{}}"#)
    }

    @Test("one failing check makes the program unavailable, and its reason is shown")
    func failing() async {
        let health = HealthRegistry()
        health.register("database") { .ok }
        health.register("broker") { .failing("not \"connected\"") }
        let report = await health.report()
        #expect(!report.isHealthy)
        #expect(
            text(report)
                == #"{"status":"unavailable","checks":{"broker":"not \"connected\"","database":"ok"}}"#
        )
    }

    @Test("a check that hangs fails after the timeout, is started only once, and does not delay the others")
    func hanging() async {
        let health = HealthRegistry(timeout: .milliseconds(50))
        let starts = Atomic(0)
        let gate = AsyncStream.makeStream(of: Void.self)
        health.register("broker") {
            starts.add(1, ordering: .relaxed)
            // Ignores cancellation, as a call of a library might.
            await withCheckedContinuation { continuation in
                // Unstructured because the check must not be cancelled.
                Task {
                    for await _ in gate.stream { break }
                    continuation.resume()
                }
            }
            return .ok
        }
        health.register("database") { .ok }
        for _ in 0..<3 {
            let results = await health.report().results
            #expect(results == ["broker": .failing("no response within 50ms"), "database": .ok])
        }
        #expect(starts.load(ordering: .relaxed) == 1)
        gate.continuation.yield()
        gate.continuation.finish()
    }

    @Test("a program that is stopping is not ready")
    func stopping() async {
        let health = HealthRegistry()
        health.beginStopping()
        let report = await health.report()
        #expect(text(report) == #"{"status":"unavailable","checks":{"program":"stopping"}}"#)
    }

    @Test("requests that overlap all receive the result of the check")
    func overlapping() async {
        let health = HealthRegistry(timeout: .seconds(60))
        health.register("database") {
            for _ in 0..<100 { await Task.yield() }
            return .ok
        }
        let failures = await withTaskGroup(of: Bool.self) { group in
            for _ in 0..<20 { group.addTask { await health.report().isHealthy } }
            return await group.reduce(0) { $0 + ($1 ? 0 : 1) }
        }
        #expect(failures == 0)
    }
}
