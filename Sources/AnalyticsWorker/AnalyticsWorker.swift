import Logging
import Metrics
import OrderEvents
import ServiceKit

/// `analytics-worker`: counts orders, items and revenue by minute, product and cohort.
@main
enum AnalyticsWorker {
    static func main() async {
        await WorkerProgram(
            service: "analytics",
            summary: "counts orders, items and revenue by minute, product and cohort",
            migrations: Totals.migrations
        ) { worker in
            addGauges(worker)
            StatisticsRoutes(database: worker.database).add(to: worker.routes)
            countOrders(worker)
        }
        .main()
    }

    static func countOrders(_ worker: WorkerSetup) {
        worker.expireOrders(in: "counted_orders", id: "order_id")
        worker.onErasure { ids, tx in
            try tx.execute(
                sql: "DELETE FROM first_orders WHERE customer_id \(in: ids) OR LOWER(customer_id) \(in: ids)"
            )
        }
        let counted = worker.metrics.counter(
            "analytics_events_total",
            help: "Events by outcome.",
            labels: ["outcome": "counted"]
        )
        worker.onBatch(Order.Created.self) { events, tx in
            for event in events { event.onCommit { counted.increment() } }
            return try Totals.count(events.map(\.payload.order), in: tx).map(result)
        }
        worker.onBatch(Order.Rejected.self) { events, tx in
            try Totals.exclude(events.map(\.payload.order), as: .rejected, in: tx) { indices in
                try causesHaveReceipts(of: indices.map { events[$0].context.eventID }, in: tx)
            }
            .map(result)
        }
        worker.onBatch(Order.Canceled.self) { events, tx in
            try Totals.exclude(events.map(\.payload.order), as: .canceled, in: tx) { indices in
                let ids = indices.map { events[$0].payload.createdEventID }
                let receipts = try EventReceipts(tx.query(sql: EventReceipts.select(ids)))
                return ids.map { receipts[$0] != nil }
            }
            .map(result)
        }
    }

    /// For each `inventory.rejected`, whether its cause has a receipt. The id of such an event is derived from that of
    /// its cause, and begins with the same time.
    private static func causesHaveReceipts(of eventIDs: [String], in tx: Transaction) throws -> [Bool] {
        let ids = eventIDs.map { UUIDv7($0) }
        let times = Set(ids.compactMap { $0?.description.prefix("00000000-0000-".count) })
        let candidates = try tx.query(
            sql: """
                SELECT event_id FROM (\(rows: times.map { ["\($0)7", "\($0)8"] })) AS ranges CROSS JOIN event_receipts
                WHERE event_id >= column1 AND event_id < column2
                """,
            as: String.self
        )
        let effects = Set(candidates.map { UUIDv7(derivedFrom: $0, for: Order.Rejected.eventType) })
        return ids.map { $0.map(effects.contains) ?? false }
    }

    private static func result(of count: Result<Category, ImplausibleOrder>) -> HandlerResult {
        switch count {
        case .success(.first): .done("Counted: the user's first order")
        case .success(.repeat): .done("Counted: a repeat order")
        case .success(.guest): .done("Counted: a guest's order")
        case .success(.rejected): .done("Left out of the revenue: rejected")
        case .success(.canceled): .done("Left out of the revenue: canceled")
        case .failure(let error): .deadLetter(error.description)
        }
    }

    /// The totals as gauges, read from the database for each scrape, so that every instance shows the same.
    private static func addGauges(_ worker: WorkerSetup) {
        let (metrics, database) = (worker.metrics, worker.database)
        metrics.describe("analytics_orders", as: "Orders counted, by all instances on this database.")
        metrics.describe("analytics_units", as: "Items ordered.")
        metrics.describe("analytics_revenue_minor_units", as: "Revenue in hundredths of the currency.")
        metrics.describe("analytics_excluded_orders", as: "Rejected and canceled orders; no other gauge counts them.")
        metrics.addCollector {
            // If the database does not respond, the last values remain, and /health/ready shows the reason.
            guard let rows = try? await database.read({ try Statistics.categories(in: nil, $0) }) else { return }
            for (category, figures) in rows {
                let labels = [
                    ("currency", figures.currency), (category.isCohort ? "cohort" : "status", category.rawValue),
                ]
                func set(_ name: String, _ value: Int64) {
                    Meter(label: name, dimensions: labels, factory: metrics).set(value)
                }
                if category.isCohort {
                    set("analytics_orders", figures.orders)
                    set("analytics_units", figures.units)
                    set("analytics_revenue_minor_units", figures.revenue)
                } else {
                    set("analytics_excluded_orders", figures.orders)
                }
            }
        }
    }
}
