/// When a circuit breaker opens, and for how long.
public struct BreakerPolicy: Sendable {
    /// Failures in a row that open it.
    public var failures: Int
    /// The first pause. It grows after each failed probe, usually to twice its length, up to ``maxPause``.
    public var pause: Duration
    /// The longest pause.
    public var maxPause: Duration

    /// Describes a policy.
    public init(failures: Int = 5, pause: Duration = .seconds(5), maxPause: Duration = .seconds(120)) {
        self.failures = failures
        self.pause = pause
        self.maxPause = max(pause, maxPause)
    }
}
