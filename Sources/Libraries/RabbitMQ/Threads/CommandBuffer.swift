internal import Synchronization

// One thread owns one connection. Tasks send it commands through a `CommandBuffer` and wait for a `Promise`, so no task
// blocks and no two threads use the same connection. The thread must fulfill each promise, at the latest when the
// task's timeout ends.

/// Passes commands from any task to the thread that owns a resource, in the order in which they were accepted.
///
/// When it is full, a command fails at once. An actor would not do, because its queue of waiting calls would grow without
/// limit while the broker is slow.
final class CommandBuffer<Command: Sendable>: Sendable {
    /// The result of an offer; only an accepted command is stored.
    enum Offer: Equatable, Sendable {
        case accepted
        /// `capacity` commands are waiting.
        case full
        /// The thread has ended.
        case closed
    }

    private struct Contents {
        var commands: [Command] = []
        var isClosed = false
        /// Whether one of the commands must not wait for others.
        var mustWake = false
        /// While the thread waits for a batch: the number of commands that wakes it.
        var minimum: Int?
    }

    private let contents = Mutex(Contents())
    private let capacity: Int

    /// Raised when a command arrives.
    let wake = WakeSignal()

    init(capacity: Int) {
        self.capacity = capacity
    }

    /// Offers a command without waiting.
    ///
    /// `isUrgent` accepts it even if the buffer is full, for the few commands that must not be lost. With `canWait`, a
    /// thread that waits for a batch sleeps until the batch is complete.
    func offer(_ command: Command, isUrgent: Bool = false, canWait: Bool = false) -> Offer {
        var wakes = false
        let offer: Offer = contents.withLock { contents in
            guard !contents.isClosed else { return .closed }
            guard isUrgent || contents.commands.count < capacity else { return .full }
            contents.commands.append(command)
            if !canWait { contents.mustWake = true }
            wakes =
                if let minimum = contents.minimum {
                    !canWait || contents.commands.count == minimum
                } else {
                    contents.commands.count == 1
                }
            return .accepted
        }
        // After the lock, so that the thread does not wake up only to wait for it.
        if wakes { wake.raise() }
        return offer
    }

    /// Sleeps until `minimum` commands or one that cannot wait have arrived, the socket is ready, or the deadline has
    /// passed.
    ///
    /// Only the owning thread may call it, and it must take the commands before it sleeps again.
    /// A thread that is woken for each of many small commands spends most of its time on the wake-ups.
    func waitForBatch(
        until deadline: Deadline?,
        minimum: Int,
        watching socket: Int32? = nil,
        forWriting: Bool = false
    ) -> WakeSignal.Wakeup {
        guard minimum > 1 else {
            return wake.sleep(until: deadline, watching: socket, forWriting: forWriting)
        }
        // The first command of the batch has raised the signal.
        wake.lower()
        let isComplete = contents.withLock { contents in
            guard !contents.mustWake, contents.commands.count < minimum else { return true }
            contents.minimum = minimum
            return false
        }
        guard !isComplete else { return .raised }
        defer { contents.withLock { $0.minimum = nil } }
        return wake.sleep(until: deadline, watching: socket, forWriting: forWriting)
    }

    /// Replaces `commands`, which must be empty, by everything that is waiting; only the owning thread may call it.
    ///
    /// The storage of `commands` is used for the next commands, so that `offer` rarely allocates memory under the lock.
    func takeAll(into commands: inout [Command]) {
        // Lowered first: a command that arrives after this line raises the signal again.
        wake.lower()
        contents.withLock { contents in
            guard !contents.commands.isEmpty else { return }
            contents.mustWake = false
            swap(&commands, &contents.commands)
        }
    }

    /// Refuses all further commands and returns those that are still waiting; the owning thread calls it before it
    /// ends.
    func close() -> [Command] {
        contents.withLock { contents in
            contents.isClosed = true
            defer { contents.commands = [] }
            return contents.commands
        }
    }
}
