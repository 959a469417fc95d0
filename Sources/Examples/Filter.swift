import OrderEvents
import ServiceKit

/// A filter: this service handles only large orders with product 1 or TV-55. The worker acks all other events.
///
/// The filter is a setting, so an operator can change it without a new build:
///
/// ```sh
/// WORKER_FILTER='currency == "USD" && total >= 1000 && sku in ["1", "TV-55"]' EXAMPLE=filter …
/// ```
let filter = WorkerProgram(service: "insurance", summary: "insures valuable parcels") { worker in
    worker.onExternal(Order.Created.self, timeout: .seconds(10)) { order, _ in
        .done("Insured for \(order.total.decimalText(in: order.currency)) \(order.currency)")
    }
}
