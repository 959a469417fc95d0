internal import RabbitMQ

/// The delays between the attempts to handle an event, from the setting `retry.delays`. An event that fails after the
/// last delay is dead-lettered.
package struct RetrySchedule: Hashable, Sendable {
    /// 1 s, 5 s, 30 s, 2 min, 10 min.
    package static let standard = RetrySchedule(
        checked: [.seconds(1), .seconds(5), .seconds(30), .seconds(120), .seconds(600)]
    )

    package let delays: [Duration]

    /// One retry queue exists for each different delay.
    package var queueDelays: [Duration] { delays.reduce(into: []) { if !$0.contains($1) { $0.append($1) } } }

    private init(checked delays: [Duration]) {
        self.delays = delays
    }

    /// - Parameter delays: At most 20, each from 10 ms to 24 h in whole milliseconds; empty for no retries.
    package init(delays: [Duration]) throws(InvalidValue) {
        guard delays.count <= 20 else { throw InvalidValue("must have at most 20 delays") }
        guard delays.allSatisfy({ (.milliseconds(10)...(.seconds(86_400))).contains($0) }) else {
            throw InvalidValue("each delay must be from 10ms to 24h")
        }
        guard delays.allSatisfy({ $0 == .milliseconds($0.milliseconds) }) else {
            throw InvalidValue("each delay must be a whole number of milliseconds")
        }
        self.delays = delays
    }

    /// The delay after the given number of failed attempts, or nil if no retry is left.
    ///
    /// A requested delay, such as that of a `Retry-After` header, is rounded up to that of a retry queue.
    package func delay(afterAttempts attempts: Int, requested: Duration? = nil) -> Duration? {
        guard attempts >= 1, attempts <= delays.count else { return nil }
        return requested.flatMap { delay(roundingUp: $0) } ?? delays[attempts - 1]
    }

    /// The shortest delay that is at least as long as requested, otherwise the longest; nil if there is no retry queue.
    func delay(roundingUp requested: Duration) -> Duration? {
        let sorted = delays.sorted()
        return sorted.first { $0 >= requested } ?? sorted.last
    }
}
