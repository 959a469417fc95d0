import Synchronization

/// The events whose external handler runs in this process. Swift cannot end a handler that ignores its cancellation, so it
/// can outlive its timeout; a retry must not run the same job next to it.
final class RunningAttempts: Sendable {
    /// An attempt lasts until the last reference to it is released.
    final class Attempt: Sendable {
        let eventID: String
        private let owner: RunningAttempts

        fileprivate init(_ eventID: String, in owner: RunningAttempts) {
            (self.eventID, self.owner) = (eventID, owner)
        }

        /// Call it when the handler begins, because the wait for a server does not count toward the deadline.
        func enterHandler() {
            owner.entries.withLock { if $0[eventID]?.id == ObjectIdentifier(self) { $0[eventID]?.start = .now } }
        }

        /// Runs the part of the attempt that an operator can stop; nil if that has happened.
        func unlessStopped<Value: Sendable>(
            on executor: (any TaskExecutor)? = nil,
            _ work: @escaping @Sendable () async -> Value
        ) async -> Value? {
            // Unstructured because a request to the admin server cancels it.
            let task: Task<Value, Never> = Task(executorPreference: executor) { await work() }
            let key = Key(eventID: eventID, attempt: ObjectIdentifier(self))
            owner.stoppable.withLock { $0[key] = { task.cancel() } }
            let value: Value = await withTaskCancellationHandler(
                operation: { await task.value },
                onCancel: { task.cancel() }
            )
            return owner.stoppable.withLock { $0.removeValue(forKey: key) } == nil ? nil : value
        }

        deinit {
            let id: ObjectIdentifier = ObjectIdentifier(self)
            owner.entries.withLock { if $0[eventID]?.id == id { $0[eventID] = nil } }
        }
    }

    private struct Key: Hashable {
        let eventID: String
        let attempt: ObjectIdentifier
    }

    private let stoppable: Mutex<[Key: @Sendable () -> Void]> = Mutex([:])
    /// Nil if a retry waits for as long as it takes.
    private let deadline: Duration?
    private let entries: Mutex<[String: (id: ObjectIdentifier, start: ContinuousClock.Instant)]> = Mutex([:])

    init(deadline: Duration?) {
        self.deadline = deadline
    }

    func running(of ids: [String]) -> [String] { entries.withLock { entries in ids.filter { entries[$0] != nil } } }

    var stoppableEvents: Set<String> { stoppable.withLock { Set($0.keys.map(\.eventID)) } }

    /// Cancels the handler of an event, or its wait for a server. False if it has none, or is already storing its result.
    func stop(_ eventID: String) -> Bool {
        let cancellations: [@Sendable () -> Void] = stoppable.withLock { all in
            all.keys.filter { $0.eventID == eventID }.compactMap { all.removeValue(forKey: $0) }
        }
        for cancel in cancellations { cancel() }
        return !cancellations.isEmpty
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
