import Synchronization

/// Handles all timeouts with one sleeping task. With one task per write, each timer would stay in the system until its
/// deadline, even after a cancellation.
final class Timeouts: Sendable {
    private static let interval = Duration.milliseconds(50)

    private struct Wait {
        let deadline: ContinuousClock.Instant
        let reply: any PendingReply
        let error: DatabaseError
    }

    private let waits = Mutex<(list: [Wait], isRunning: Bool)>(([], false))

    func add(_ reply: any PendingReply, timeout: Duration, error: DatabaseError) {
        let wait = Wait(deadline: .now.advanced(by: timeout), reply: reply, error: error)
        let mustStart = waits.withLock { waits in
            waits.list.append(wait)
            return !exchange(&waits.isRunning, with: true)
        }
        // Unstructured because it serves all callers; it ends when none waits.
        if mustStart { Task { await run() } }
    }

    private func run() async {
        while true {
            try? await Task.sleep(for: Self.interval)
            let now = ContinuousClock.now
            let expired: [Wait]? = waits.withLock { waits in
                waits.list.removeAll { $0.reply.isSent }
                guard !waits.list.isEmpty else {
                    waits.isRunning = false
                    return nil
                }
                return waits.list.filter { $0.deadline <= now }
            }
            guard let expired else { return }
            for wait in expired { wait.reply.fail(with: wait.error) }
        }
    }
}
