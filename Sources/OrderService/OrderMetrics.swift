import Metrics
import OrderEvents
import ServiceKit

extension PrometheusRegistry {
    /// Adds the gauges of the orders whose payment needs an operator. All instances report the same values.
    func addPaymentMetrics(_ database: Database) {
        let due = gauge("orders_refund_due", help: "Orders whose payment status is refund_due.")
        let partial = gauge("orders_partially_paid", help: "Orders that are still partially paid after an hour.")
        addCollector {
            // A partial refund needs no action if the order is shipped, or if it is goodwill: over half is still held.
            let select: SQLStatement = """
                SELECT (SELECT COUNT(*) FROM orders WHERE \(sql: Payments.condition(.refundDue))),
                    (SELECT COUNT(*) FROM orders WHERE \(sql: Payments.condition(.partial))
                        AND accepted_ms + 0 < \(Timestamp.now + .seconds(-3_600))
                        AND (paid_minor < total_minor
                            OR (status <> 'shipped' AND paid_minor - refunded_minor <= total_minor / 2)))
                """
            // The health checks report a database that cannot be read.
            let counts: (Int, Int)? = try? await database.read(timeout: .seconds(2)) {
                try $0.queryOne(sql: select, as: (Int, Int).self)
            }
            guard let counts else { return }
            due.set(counts.0)
            partial.set(counts.1)
        }
    }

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
