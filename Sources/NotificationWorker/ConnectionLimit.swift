import ServiceKit
import ServiceLifecycle
import Synchronization

/// Lets events wait, in the order of their arrival, until a transport has a free connection.
///
/// They wait before their claim. In the client, the wait would use up the timeout of the message; see
/// `SlowMailServerTests`.
final class ConnectionLimit: Sendable {
    private struct State {
        var used: Int = 0
        /// The connections that are out of use, by the event that was refused; with an end after the event has left.
        var withheld: [String: ContinuousClock.Instant?] = [:]
        /// At most `worker.concurrency`.
        var waiting: [AsyncStream<Void>.Continuation] = []
    }

    let maximum: Int
    private let state: Mutex<State> = Mutex(State())

    init(_ connections: Int) {
        maximum = connections
    }

    /// Takes a connection, which ``release()`` returns; returns a result instead if the event should not wait for it.
    func acquire(isUrgent: Bool, until deadline: ContinuousClock.Instant) async -> HandlerResult? {
        let (turn, signal) = AsyncStream.makeStream(of: Void.self)
        update { $0.waiting.insert(signal, at: isUrgent ? 0 : $0.waiting.count) }
        guard state.withLock({ $0.waiting.contains(signal) }) else { return nil }
        await withTaskGroup { group in
            group.addTask { for await _ in turn {} }
            group.addTask { try? await cancelWhenGracefulShutdown { try await Task.sleep(until: deadline) } }
            await group.next()
            group.cancelAll()
        }
        let isWaiting = state.withLock { state in
            state.waiting.firstIndex(of: signal).map { state.waiting.remove(at: $0) } != nil
        }
        guard isWaiting else { return nil }
        return .now < deadline ? .release : .postpone("all connections to the server are busy", after: .seconds(60))
    }

    func release() {
        update { $0.used -= 1 }
    }

    /// Takes one connection out of use for this event, but never the last one.
    func withhold(for eventID: String) {
        update { if $0.withheld.count < maximum - 1 { $0.withheld[eventID] = .some(nil) } }
    }

    /// Ends ``withhold(for:)``.
    func restore(for eventID: String, after delay: Duration = .zero) {
        update { if $0.withheld[eventID] != nil { $0.withheld[eventID] = .now + delay } }
    }

    /// Changes the state, and gives the free connections to waiting events.
    private func update(_ change: (inout State) -> Void) {
        let next = state.withLock { state in
            change(&state)
            state.withheld = state.withheld.filter { $0.value.map { $0 > .now } ?? true }
            let free = maximum - state.withheld.count - state.used
            let next = Array(state.waiting.prefix(max(0, free)))
            state.waiting.removeFirst(next.count)
            state.used += next.count
            return next
        }
        for signal in next { signal.finish() }
    }
}
