package import Logging
import Metrics

/// Logs and measures that a relay cannot read the table `event_timers`. No timer or delayed event is sent in that time.
package struct TimerReadMonitor {
    private let log: OutageLog
    private let gauge: Meter
    private var failingSince: ContinuousClock.Instant?

    /// - Parameter subject: What the table contains, for the log.
    package init(reading subject: String, of service: String, metrics: PrometheusRegistry, logger: Logger) {
        log = OutageLog(began: "Reading \(subject) failed; retrying", ended: "Reading \(subject) again", logger: logger)
        gauge = metrics.gauge(
            "timers_unreadable_seconds",
            help: "How long reading the timers or delayed events has failed; 0 while it works.",
            labels: ["service": service]
        )
    }

    /// Returns nil if the read fails.
    package mutating func read<Value>(_ read: () async throws -> Value) async -> Value? {
        let value = await log.attempt(read)
        failingSince = value == nil ? failingSince ?? .now : nil
        gauge.set((failingSince?.duration(to: .now) ?? .zero) / .seconds(1))
        return value
    }
}
