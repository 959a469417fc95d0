import OrderEvents
import ServiceKit

/// Sends an email to the buyers when an order is rejected because of the stock.
let alert = WorkerProgram<(mail: Mailer.Settings, buyers: String)>(
    service: "alerts",
    summary: "reports missing stock",
    settings: { reader in
        let buyers = reader.text("alerts.to", default: "buyers@shop.example", "address that receives the alerts")
        return (Mailer.Settings(reading: &reader), buyers)
    }
) { settings, worker in
    let mailer = try worker.mailer(settings.mail)
    worker.onExternal(Order.Rejected.self, timeout: .seconds(120), breaker: mailer.breaker) { order, _ in
        let lines = order.shortages.map { "\($0.sku): \($0.remaining) left" }
        try await mailer.send(to: settings.buyers, subject: "Low stock", text: lines.joined(separator: "\n"))
        return .done("The buyers have an email")
    }
}
