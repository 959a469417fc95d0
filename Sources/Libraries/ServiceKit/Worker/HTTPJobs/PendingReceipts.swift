import CrashPoints
import OrderEvents
import Synchronization

/// Stores the receipts of finished jobs in shared commits, while their slots already run the next jobs.
final class PendingReceipts: Sendable {
    /// While further jobs are prefetched, a commit waits this long for their receipts.
    private static let linger: Duration = .milliseconds(5)

    private struct Job {
        let result: HandlerResult
        /// Lasts until the commit, so that a second delivery of the event makes no call.
        let attempt: RunningAttempts.Attempt
        let completion: @Sendable (HandlerResult) async -> Void
    }

    private let database: Database
    private let databaseGuard: DatabaseGuard
    private let waiting: Mutex<[Job]> = Mutex([])
    /// Includes the jobs whose commit is in progress.
    private let count: Mutex<Int> = Mutex(0)
    private let (wakeUps, wake) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))

    init(database: Database, databaseGuard: DatabaseGuard) {
        self.database = database
        self.databaseGuard = databaseGuard
    }

    /// Nil if too many receipts are pending. The job then keeps its slot, which limits what a crash repeats.
    func reserve(_ result: HandlerResult, of attempt: RunningAttempts.Attempt) -> HandlerReport.Commit? {
        let hasRoom: Bool = count.withLock { count in
            guard count < HTTPJobs.maxExtraJobs else { return false }
            count += 1
            return true
        }
        guard hasRoom else { return nil }
        return { completion in
            let isFirst: Bool = self.waiting.withLock { jobs in
                jobs.append(Job(result: result, attempt: attempt, completion: completion))
                return jobs.count == 1
            }
            if isFirst { self.wake.yield() }
        }
    }

    /// Runs until ``finish()``, or until it is canceled. The broker then delivers the remaining jobs again.
    func run(hasBacklog: () -> Bool) async {
        for await _ in wakeUps {
            if hasBacklog() { try? await Task.sleep(for: Self.linger) }
            let jobs: [Job] = waiting.withLock { exchange(&$0, with: []) }
            let results: [HandlerResult] = await store(jobs.map { ($0.attempt.eventID, $0.result) })
            count.withLock { $0 -= jobs.count }
            for (job, result) in zip(jobs, results) { await job.completion(result) }
        }
    }

    /// ``run(hasBacklog:)`` still stores the receipts that are pending.
    func finish() { wake.finish() }

    /// Waits while the database is unavailable, so that the calls are not repeated. A job that was canceled during its call
    /// keeps that receipt.
    private func store(_ jobs: [(id: String, result: HandlerResult)]) async -> [HandlerResult] {
        do {
            let results: [HandlerResult] = try await databaseGuard.record {
                try await database.write(lock: .keys(jobs.map(\.id))) { tx in
                    let earlier = try EventReceipts.settledResults(of: jobs.map { ($0.id, nil) }, in: tx)
                    for job in jobs where earlier[job.id] == nil {
                        try EventReceipts.insert(job.id, job.result, mayExist: true, in: tx)
                    }
                    return jobs.map { earlier[$0.id] ?? $0.result }
                }
            }
            CrashPoint.reached(.effectCommitted)
            return results
        } catch {
            return jobs.map { _ in .failure(error) }
        }
    }
}
