import Dispatch
import RabbitMQ
import Synchronization

/// Runs external handlers on threads of their own, so that one that blocks delays nothing else.
///
/// Swift's cooperative pool has one thread per core, which acks, timeouts and probes need, too. This executor starts a
/// thread whenever all of its own are occupied. Dispatch queues would not do: they share 255 threads with the database.
package final class BlockingExecutor: TaskExecutor {
    private static let shared: BlockingExecutor = BlockingExecutor()

    /// Twice the highest `worker.concurrency`, because a handler can outlive its timeout. Further jobs wait for a thread.
    private static let maxThreads: Int = 2_000

    private struct State {
        var jobs: [UnownedJob] = []
        var threads: Int = 0
        /// The threads that wait for `wake`, minus the signals that are on their way.
        var idle: Int = 0
    }

    private let state: Mutex<State> = Mutex(State())
    private let wake: DispatchSemaphore = DispatchSemaphore(value: 0)

    /// Runs a handler on one of the threads, from its first line.
    package static func run<Value: Sendable>(_ handler: @Sendable () async throws -> Value) async rethrows -> Value {
        try await withTaskExecutorPreference(shared) {
            // The preference applies only after a suspension, and a handler may block before its first one.
            await Task.yield()
            return try await handler()
        }
    }

    package func enqueue(_ job: consuming ExecutorJob) {
        let job: UnownedJob = UnownedJob(job)
        let needsThread: Bool = state.withLock { state in
            state.jobs.append(job)
            if state.idle > 0 {
                state.idle -= 1
                wake.signal()
                return false
            }
            guard state.threads < Self.maxThreads else { return false }
            state.threads += 1
            return true
        }
        // If the system refuses a thread, the job must still run.
        if needsThread, (try? DedicatedThread.start(named: "handler", work)) == nil {
            DispatchQueue(label: "handler").async(execute: work)
        }
    }

    @Sendable private func work() {
        repeat {
            while let job = nextJob() { unsafe job.runSynchronously(on: asUnownedTaskExecutor()) }
        } while waitForJob()
    }

    /// If there is none, the thread counts as idle.
    private func nextJob() -> UnownedJob? {
        state.withLock { state in
            guard state.jobs.isEmpty else { return state.jobs.removeFirst() }
            state.idle += 1
            return nil
        }
    }

    /// False if the thread should end, because it was idle for a minute.
    private func waitForJob() -> Bool {
        if wake.wait(timeout: .now() + .seconds(60)) == .success { return true }
        return state.withLock { state in
            if wake.wait(timeout: .now()) == .success { return true }
            (state.idle, state.threads) = (state.idle - 1, state.threads - 1)
            return false
        }
    }
}
