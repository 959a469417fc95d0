import OrderEvents
import Synchronization

/// The result of one check of `/health/ready`.
public enum HealthCheck: Sendable, Equatable {
    /// The check succeeded.
    case ok
    /// The check failed; the reason is one line without secrets.
    case failing(String)
}

/// The checks behind `/health/ready`.
public final class HealthRegistry: Sendable {
    private struct Check {
        var run: @Sendable () async -> HealthCheck
        /// Set until `run` returns, even after the timeout, so that a check that hangs is not started again.
        var result: Task<HealthCheck, Never>?
    }

    private let checks = Mutex<[String: Check]>([:])
    private let isStopping = Atomic(false)
    private let timeout: Duration

    package init(timeout: Duration = .seconds(1)) {
        self.timeout = timeout
    }

    /// Adds or replaces a check.
    ///
    /// - Parameters:
    ///   - name: One word, such as `broker`.
    ///   - check: Runs for `/health/ready`; requests that overlap share one run. After 1 s it counts as failing.
    public func register(_ name: String, check: @escaping @Sendable () async -> HealthCheck) {
        checks.withLock { $0[name] = Check(run: check) }
    }

    /// Makes the program not ready, so that it gets no new work.
    func beginStopping() {
        isStopping.store(true, ordering: .relaxed)
    }

    /// Runs all checks at the same time.
    package func report() async -> HealthReport {
        let running = checks.withLock { checks in
            for (name, check) in checks where check.result == nil { checks[name]?.result = start(check, named: name) }
            return checks.compactMapValues(\.result)
        }
        var results: [String: HealthCheck] = [:]
        for (name, task) in running { results[name] = await task.value }
        if isStopping.load(ordering: .relaxed) { results["program"] = .failing("stopping") }
        return HealthReport(results: results)
    }

    private func start(_ check: Check, named name: String) -> Task<HealthCheck, Never> {
        // Unstructured because several requests wait for it.
        Task {
            await withTimeout(timeout) {
                defer { self.checks.withLock { $0[name]?.result = nil } }
                return await check.run()
            } ?? .failing("no response within \(timeout.text)")
        }
    }
}

/// The response to `/health/live` and `/health/ready`.
package struct HealthReport: Sendable {
    package var results: [String: HealthCheck] = [:]

    package var isHealthy: Bool { results.values.allSatisfy { $0 == .ok } }

    /// `{"status":"ok","checks":{"broker":"ok"}}`; the value of a failing check is the reason.
    package var json: [UInt8] {
        JSONWriter.object { writer in
            writer.member("status", isHealthy ? "ok" : "unavailable")
            writer.member(
                "checks",
                object: { writer in
                    for (name, result) in results.sorted(by: { $0.key < $1.key }) {
                        switch result {
                        case .ok: writer.member(name, "ok")
                        case .failing(let reason): writer.member(name, reason)
                        }
                    }
                }
            )
        }
    }
}
