import Logging
import Synchronization

/// Finds a database handler that does not return. It holds the database's thread and lock, so the whole service stops.
///
/// Only the time inside the handler's closure counts. Other events wait for the same lock, but are not the cause.
final class HandlerWatchdog: Sendable {
    struct Run: Sendable {
        /// Several for a batch.
        let events: [EventContext]
        /// False for what an external handler stores.
        let hasDeadline: Bool
        let start: ContinuousClock.Instant = .now
        fileprivate var isLogged: Bool = false

        var age: Duration { .seconds(start.duration(to: .now).components.seconds) }

        var metadata: Logger.Metadata {
            var metadata: Logger.Metadata = [
                "event": "\(events[0].eventID)", "type": "\(events[0].eventType)", "age": "\(age.text)",
            ]
            if events.count > 1 { metadata["batch"] = "\(events.count)" }
            return metadata
        }
    }

    private static let warningAge: Duration = .seconds(30)

    private let state: Mutex<(runs: [Int: Run], lastID: Int)> = Mutex(([:], 0))

    /// Calls a handler's closure for at least one event.
    func watch<Value>(_ events: [EventContext], hasDeadline: Bool = true, _ call: () throws -> Value) rethrows -> Value
    {
        let id: Int = state.withLock { state in
            state.lastID += 1
            state.runs[state.lastID] = Run(events: events, hasDeadline: hasDeadline)
            return state.lastID
        }
        defer { state.withLock { $0.runs[id] = nil } }
        return try call()
    }

    var health: HealthCheck {
        let oldest: Run? = state.withLock { $0.runs.values.min { $0.start < $1.start } }
        guard let oldest, oldest.age >= Self.warningAge else { return .ok }
        let event: EventContext = oldest.events[0]
        let others: String = oldest.events.count > 1 ? ", in a batch of \(oldest.events.count)," : ""
        return .failing("the handler of \(event.eventType) \(event.eventID)\(others) has run for \(oldest.age.text)")
    }

    /// Logs each slow handler once. Returns the first that exceeds the deadline, or nil when the task is canceled.
    func waitForHang(deadline: Duration?, logger: Logger) async -> Run? {
        while (try? await Task.sleep(for: .milliseconds(500))) != nil {
            for (id, run) in state.withLock(\.runs).sorted(by: { $0.key < $1.key }) {
                if let deadline, run.hasDeadline, .now >= run.start + deadline { return run }
                guard run.age >= Self.warningAge, !run.isLogged else { continue }
                state.withLock { $0.runs[id]?.isLogged = true }
                logger.warning("A handler has not returned; other events wait for it", metadata: run.metadata)
            }
        }
        return nil
    }
}
