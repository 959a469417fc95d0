import ServiceKit
import Synchronization

/// Lets events wait, in the order of their arrival, until a transport has a free connection.
///
/// They wait before their claim. In the client, the wait would use up the timeout of the message, which must end before
/// the claim does; see `SlowMailServerTests`.
final class ConnectionLimit: Sendable {
    private struct State {
        var free: Int
        /// At most `worker.concurrency`.
        var waiting: [AsyncStream<Void>.Continuation] = []
    }

    private let state: Mutex<State>

    init(_ connections: Int) {
        state = Mutex(State(free: connections))
    }

    /// Takes a connection, which ``release()`` returns; returns a result instead if the event should not wait for it.
    func acquire(until deadline: ContinuousClock.Instant) async -> HandlerResult? {
        let (turn, signal) = AsyncStream.makeStream(of: Void.self)
        let mustWait = state.withLock { state in
            let mustWait = state.free == 0
            if mustWait { state.waiting.append(signal) } else { state.free -= 1 }
            return mustWait
        }
        guard mustWait else { return nil }
        await withTaskGroup { group in
            group.addTask { for await _ in turn {} }
            group.addTask { try? await Task.sleep(until: deadline) }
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
        let next: AsyncStream<Void>.Continuation? = state.withLock { state in
            guard state.waiting.isEmpty else { return state.waiting.removeFirst() }
            state.free += 1
            return nil
        }
        next?.finish()
    }
}
