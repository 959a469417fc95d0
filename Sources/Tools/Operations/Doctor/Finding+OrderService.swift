/// What the metrics of the order service show about orders and posted events. The dashboard shows these, too.
extension Finding {
    /// Nil unless a delayed event is over a minute overdue.
    package static func overdueEvents(in metrics: MetricSamples) -> Finding? {
        guard let seconds = metrics.max("events_overdue_seconds"), seconds > 60 else { return nil }
        return .warning(
            "delayed events",
            "one has been due for \(Duration.seconds(seconds).shortText); they wait while the outbox has a backlog, or the database fails",
            "orderctl jobs list --state scheduled"
        )
    }

    /// - Parameter log: Names the log of the order service.
    package static func refusals(in metrics: MetricSamples, log: String) -> [Finding] {
        [refusedOrders(in: metrics, log: log), forbiddenEvents(in: metrics, log: log)].compactMap(\.self)
    }

    private static func forbiddenEvents(in metrics: MetricSamples, log: String) -> Finding? {
        guard metrics.max("events_recently_forbidden") == 1 else { return nil }
        return .warning(
            "posted events",
            "an event, such as a payment, got the status 403 in the last 30 minutes. Its API key needs the scope "
                + "events:write; \"Event refused\" names the key in \(log)",
            "orderctl key --name events --scopes events:write  # a second key for that client, only for its events; then post them again"
        )
    }

    /// Nil unless the order service has refused all recent orders.
    private static func refusedOrders(in metrics: MetricSamples, log: String) -> Finding? {
        guard let status = metrics.max("orders_refusal_status").flatMap(Int.init(exactly:)), status > 0 else {
            return nil
        }
        let advice =
            status == 422
            ? "correct the fields that \"Order refused\" names in \(log)" : "check the API key of the checkout"
        return .warning(
            "orders",
            "all recent orders were refused, the last with the status \(status); \(advice)",
            "orderctl doctor  # after you have placed an order through your checkout"
        )
    }
}
