import Mustache
import OrderEvents
import ServiceKit

/// The variables of a message's templates, which `Notifications.md` lists. Each is computed when a template uses it.
struct TemplateValues: MustacheParent, Sendable {
    enum Destination: Sendable {
        case text, html
        /// Personal data is replaced with placeholders.
        case log
    }

    /// The limits of a summary keep a text message short, whatever the size of the order.
    private static let summaryLines: Int = 5
    private static let summaryNameBytes: Int = 60

    let event: CustomerEvent
    let name: String?
    let language: String
    let destination: Destination

    func child(named variable: String) -> Any? {
        switch (variable, event) {
        case ("basket", _): !event.order.isShort
        case ("items", _): event.order.items.map(values(of:))
        case ("shortages", .rejected(let rejection)): rejection.shortages.map(values(of:))
        default: (eventText(variable) ?? orderText(variable)).map(escaped)
        }
    }

    /// Some shops use the email address as the id, which must not be logged.
    var customerID: String? {
        event.order.customerID.map { destination == .log && $0.contains("@") ? "[customer]" : $0 }
    }

    private func eventText(_ variable: String) -> String? {
        switch (variable, event) {
        // Templates for one product use these four in one sentence, so they all describe the first shortage.
        case ("product_id", .rejected(let rejection)): rejection.shortages.first?.sku
        case ("product_name", .rejected(let rejection)): rejection.shortages.first?.name
        case ("quantity", .rejected(let rejection)): rejection.shortages.first?.quantity.description
        case ("remaining", .rejected(let rejection)): rejection.shortages.first?.remaining.description
        case ("shortages_summary", .rejected(let rejection)): summary(rejection.shortages) { shortened($0.name) }
        case ("rejected_at", .rejected(let rejection)): rejection.rejectedAt
        case ("reason", .canceled(let cancellation)): cancellation.reason.map { destination == .log ? "[reason]" : $0 }
        case ("canceled_at", .canceled(let cancellation)): cancellation.canceledAt
        case ("carrier", .shipped(let shipment)): line(shipment.carrier)
        case ("tracking_number", .shipped(let shipment)): line(shipment.trackingNumber, logged: "[tracking number]")
        // Other publishers can send any link, including one that runs a script.
        case ("tracking_url", .shipped(let shipment))
        where ["http://", "https://"].contains(where: (shipment.trackingURL ?? "").lowercased().hasPrefix):
            line(shipment.trackingURL, logged: "[tracking link]")
        case ("shipped_at", .shipped(let shipment)): shipment.shippedAt
        default: nil
        }
    }

    private func line(_ text: String?, logged placeholder: String? = nil) -> String? {
        guard let text, !text.isEmpty else { return nil }
        return (destination == .log ? placeholder : nil) ?? text.singleLine()
    }

    private func orderText(_ variable: String) -> String? {
        let order = event.order
        return switch variable {
        case "total": amount(order.total)
        case "order_id": order.id
        case "reference": order.reference
        case "customer_id", "user_id": customerID
        case "name": name.map { destination == .log ? "[name]" : $0 }
        case "language": language
        case "currency": order.currency
        case "created_at": order.createdAt
        case "shipping": amountUnlessZero(order.shipping)
        case "tax": amountUnlessZero(order.tax)
        case "discount": amountUnlessZero(order.discount)
        case "items_summary": summary(order.items) { "\($0.quantity) × \(shortened($0.name ?? $0.sku))" }
        case "quantity": String(order.units)
        case "product_id": summary(order.items) { $0.sku }
        case "price": summary(order.items) { amount($0.price) }
        default: nil
        }
    }

    /// `name` is never missing, because Mustache would then insert the name of the customer.
    private func values(of item: Order.Item) -> [String: Any] {
        let (sku, name) = (escaped(item.sku), escaped(item.name?.singleLine() ?? item.sku))
        return [
            "sku": sku, "product_id": sku, "name": name, "product_name": name, "has_name": item.name != nil,
            "quantity": String(item.quantity), "price": amount(item.price), "total": amount(item.total),
        ]
    }

    private func values(of shortage: Order.Shortage) -> [String: String] {
        let (sku, name) = (escaped(shortage.sku), escaped(shortage.name))
        return [
            "sku": sku, "product_id": sku, "name": name, "product_name": name,
            "quantity": String(shortage.quantity), "remaining": String(shortage.remaining),
        ]
    }

    /// `A, B, C, D, E, … (+495)`, which needs no translation.
    private func summary<Line>(_ lines: [Line], _ text: (Line) -> String) -> String {
        let omitted = lines.count - Self.summaryLines
        let shown = lines.prefix(Self.summaryLines).map(text).joined(separator: ", ")
        return omitted > 0 ? "\(shown), … (+\(omitted))" : shown
    }

    private func shortened(_ name: String) -> String {
        name.singleLine(limit: Self.summaryNameBytes) + (name.utf8.count > Self.summaryNameBytes ? "…" : "")
    }

    /// `$1999.98` for US dollars; `EUR 12.00` and `JPY 1200` for other currencies.
    private func amount(_ money: Money) -> String {
        let currency = event.order.currency
        return currency == "USD" ? "$\(money.decimalText)" : "\(currency) \(money.decimalText(in: currency))"
    }

    private func amountUnlessZero(_ money: Money) -> String? {
        money.minorUnits == 0 ? nil : amount(money)
    }

    private func escaped(_ text: String) -> String {
        destination == .html ? HTMLText.escaped(text) : text
    }
}
