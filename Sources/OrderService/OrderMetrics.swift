import Metrics
import ServiceKit

extension PrometheusRegistry {
    /// Adds the HELP texts of the order service's metrics, and the gauges of its outbox.
    func addOrderMetrics(outbox: Outbox, limit: Int) {
        let texts = [
            "orders_accepted_total": "Orders accepted.",
            "orders_canceled_total": "Orders canceled.",
            "orders_shipped_total": "Orders shipped.",
            "events_accepted_total": "Events accepted with POST /events.",
            "orders_replayed_total": "Requests that repeated an earlier order with its Idempotency-Key.",
            "outbox_pending": "Events that the broker has not confirmed.",
            "outbox_oldest_event_seconds": "Age of the oldest event that the broker has not confirmed.",
            "outbox_limit": "Maximum number of pending events; beyond it, orders are refused.",
            "outbox_published_total": "Events confirmed by the broker.",
            "outbox_unroutable_total":
                "Events returned by the broker because no queue is bound to the exchange.",
            "outbox_refused_total": "Events that the broker rejected.",
            "outbox_unknown_total": "Events that the broker did not confirm in time; they are published again.",
            "outbox_not_sent_total": "Events that were not sent, because there was no connection.",
            "data_pruned_total": "Orders deleted because of their age.",
            "events_pruned_total": "Events deleted from the log because of their age.",
            "journey_outcomes_total": "Outcomes reported by services, by result.",
            "journey_entries_pruned_total": "Journey entries deleted because of the age of their order.",
            "journey_streams": "Clients that follow an order.",
            "journey_streams_cut_total": "Clients disconnected because they did not read.",
        ]
        for (name, text) in texts { describe(name, as: text) }
        describeOversizedEvents()
        Meter(label: "outbox_limit").set(limit)
        let pending = Meter(label: "outbox_pending")
        let oldest = Meter(label: "outbox_oldest_event_seconds")
        addCollector {
            pending.set(outbox.backlog)
            oldest.set(outbox.oldestAge / .seconds(1))
        }
    }
}
