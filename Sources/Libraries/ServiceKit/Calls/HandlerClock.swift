import Synchronization

/// Measures the time of one handler, without its waits for a rate limit or an unavailable server.
final class HandlerClock: Sendable {
    @TaskLocal private static var current: HandlerClock?

    private let start: ContinuousClock.Instant = .now
    private let waited: Mutex<Duration> = Mutex(.zero)

    /// The waits of a handler's child tasks can overlap.
    var elapsed: Duration { max(.zero, start.duration(to: .now) - waited.withLock { $0 }) }

    func measure<Value>(_ handler: () async -> Value) async -> Value {
        await Self.$current.withValue(self) { await handler() }
    }

    static func excluding<Value>(_ wait: () async -> Value) async -> Value {
        let start: ContinuousClock.Instant = .now
        defer { current?.waited.withLock { $0 += start.duration(to: .now) } }
        return await wait()
    }
}
