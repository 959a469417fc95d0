import Synchronization

/// The events whose external handler runs in this process. Swift cannot end a handler that ignores its cancellation, so it
/// can outlive its timeout; a retry must not run the same job next to it.
final class RunningAttempts: Sendable {
    /// An attempt lasts until the last reference to it is released.
    final class Attempt: Sendable {
        private let eventID: String
        private let owner: RunningAttempts

        fileprivate init(_ eventID: String, in owner: RunningAttempts) {
            (self.eventID, self.owner) = (eventID, owner)
        }

        /// Call it when the handler begins, because the wait for a server does not count toward the deadline.
        func enterHandler() {
            owner.entries.withLock { if $0[eventID]?.id == ObjectIdentifier(self) { $0[eventID]?.start = .now } }
        }

        deinit {
            let id: ObjectIdentifier = ObjectIdentifier(self)
            owner.entries.withLock { if $0[eventID]?.id == id { $0[eventID] = nil } }
        }
    }

    /// Nil if a retry waits for as long as it takes.
    private let deadline: Duration?
    private let entries: Mutex<[String: (id: ObjectIdentifier, start: ContinuousClock.Instant)]> = Mutex([:])

    init(deadline: Duration?) {
        self.deadline = deadline
    }

    /// Returns nil if an earlier attempt of the event is still running, and has not reached the deadline.
    ///
    /// It waits briefly, which is enough for a handler that has just been canceled.
    func begin(_ eventID: String) async -> Attempt? {
        for _ in 0..<25 {
            let attempt: Attempt? = entries.withLock { entries in
                if let start = entries[eventID]?.start, deadline.map({ .now < start + $0 }) ?? true { return nil }
                let attempt: Attempt = Attempt(eventID, in: self)
                entries[eventID] = (ObjectIdentifier(attempt), .now)
                return attempt
            }
            if let attempt { return attempt }
            try? await Task.sleep(for: .milliseconds(10))
        }
        return nil
    }
}
