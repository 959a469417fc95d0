import OrderEvents
import ServiceKit

/// Sends an email to the buyers when an order is rejected because of the stock.
let alert = WorkerProgram(service: "alerts", summary: "reports missing stock", settings: Mailer.Settings.init) {
    settings,
    worker in
    let mailer = try worker.mailer(settings)
    worker.onExternal(Order.Rejected.self, timeout: .seconds(120), breaker: mailer.breaker) { order, _ in
        let lines = order.shortages.map { "\($0.sku): \($0.remaining) left" }
        try await mailer.send(to: "buyers@shop.example", subject: "Low stock", text: lines.joined(separator: "\n"))
        return .done("The buyers have an email")
    }
}
