import OrderEvents
package import ServiceKit

extension JobCancellation {
    /// Why such jobs must not be canceled; nil if they may. Without a type, only the service is checked.
    package static func refusal(of type: String?, at service: String) -> String? {
        let remedy: String = "To stop an order, use `\(Installation.current.orderctl) cancel <order>`."
        if [StandardService.inventory.name, StandardService.analytics.name, OrderEvents.orderService].contains(service)
        {
            return
                "Jobs of \(service) cannot be canceled, because the stock, the sums and the statuses depend on them. \(remedy)"
        }
        guard service == "fulfillment", let type, type != "fulfillment.deadline" else { return nil }
        return
            "Of the jobs of fulfillment, only fulfillment.deadline can be canceled, because parcels depend on the others. \(remedy)"
    }
}
