extension Finding {
    /// Nil unless the order service has refused all recent orders.
    ///
    /// - Parameter log: Names the log of the order service.
    package static func refusedOrders(in metrics: MetricSamples, log: String) -> Finding? {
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
