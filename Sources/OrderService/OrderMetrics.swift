import Metrics
import ServiceKit

extension PrometheusRegistry {
    /// Adds the gauges of the order service's outbox.
    func addOrderMetrics(outbox: Outbox, limit: Int) {
        gauge("outbox_limit", help: "Maximum number of pending events; beyond it, orders are refused.").set(limit)
        let pending = gauge("outbox_pending", help: "Events that the broker has not confirmed.")
        let oldest = gauge(
            "outbox_oldest_event_seconds",
            help: "Age of the oldest event that the broker has not confirmed."
        )
        addCollector {
            pending.set(outbox.backlog)
            oldest.set(outbox.oldestAge / .seconds(1))
        }
    }
}
