import Mustache
import OrderEvents
import ServiceKit

/// The variables of a message's templates, which `Templates.md` lists. Each is computed when a template uses it.
struct TemplateValues: MustacheParent, Sendable {
    enum Destination: Sendable {
        case text, html
        /// Personal data is replaced with placeholders.
        case log

        func escaped(_ text: String) -> String { self == .html ? HTMLText.escaped(text) : text }
    }

    /// The limits of a summary keep a text message short, whatever the size of the order.
    private static let summaryLines: Int = 5
    private static let summaryNameBytes: Int = 60

    let event: CustomerEvent
    let name: String?
    let language: String
    let shop: Shop
    let destination: Destination

    /// The names that the templates of a message can use.
    static func variables(of kind: CustomerEvent.Kind) -> [String] {
        let own: [String] =
            switch kind {
            case .confirmation: []
            case .rejection:
                [
                    "shortages", "shortages_summary", "shortages_summary_plain", "product_name", "remaining",
                    "rejected_at", "rejected_on",
                ]
            case .cancellation: ["reason", "canceled_at", "canceled_on"]
            case .shipment: ["carrier", "tracking_number", "tracking_url", "shipped_at", "shipped_on"]
            }
        let common: [String] = [
            "order_id", "reference", "customer_id", "user_id", "name", "language", "currency", "created_at",
            "created_on",
            "basket", "items", "items_summary", "items_summary_plain", "quantity", "product_id", "tax_included",
            "metadata", "shop",
        ]
        let amounts: [String] = ["total", "price", "shipping", "tax", "discount"].flatMap { [$0, "\($0)_local"] }
        return own + common + amounts + Shop.keys.map { "shop.\($0)" }
    }

    static let allVariables: [String] = CustomerEvent.Kind.allCases.flatMap(variables)

    /// The further names inside a section.
    static func members(of section: String) -> [String] {
        switch section {
        case "items": ["sku", "product_name", "has_name"]
        case "shortages": ["sku"]
        case "shop": Shop.keys
        default: []
        }
    }

    func child(named variable: String) -> Any? {
        switch (variable, event) {
        case ("basket", _): !event.order.isShort
        case ("tax_included", _): event.order.isTaxIncluded
        case ("metadata", _): event.order.metadata.map { JSONVariable(json: .object($0), destination: destination) }
        case ("shop", _): shop.values.isEmpty ? nil : shopValues
        case ("items", _): event.order.items.map(values(of:))
        case ("shortages", .rejected(let rejection)): rejection.shortages.map(values(of:))
        default: (eventText(variable) ?? orderText(variable)).map(escaped)
        }
    }

    /// Some shops use the email address as the id, which must not be logged.
    var customerID: String? {
        event.order.customerID.map { destination == .log && $0.contains("@") ? "[customer]" : $0 }
    }

    /// No key is missing, because Mustache would then insert the name of the customer for that of the shop.
    private var shopValues: [String: Any] {
        Shop.keys.reduce(into: [:]) { values, key in
            let text: String? = shop.values[key]
                .map { escaped($0).replacing("\n", with: destination == .html ? "<br>" : "\n") }
            values[key] = text.map { $0 as Any } ?? JSONVariable(json: .null, destination: destination)
        }
    }

    private func eventText(_ variable: String) -> String? {
        switch (variable, event) {
        // Templates for one product use these four in one sentence, so they all describe the first shortage.
        case ("product_id", .rejected(let rejection)): rejection.shortages.first?.sku
        case ("product_name", .rejected(let rejection)): rejection.shortages.first?.name
        case ("quantity", .rejected(let rejection)): rejection.shortages.first?.quantity.description
        case ("remaining", .rejected(let rejection)): rejection.shortages.first?.remaining.description
        case ("shortages_summary", .rejected(let rejection)): summary(rejection.shortages) { shortened($0.name) }
        case ("shortages_summary_plain", _): eventText("shortages_summary").map(plain)
        case ("rejected_at", .rejected(let rejection)): rejection.rejectedAt
        case ("rejected_on", .rejected(let rejection)): date(rejection.rejectedAt)
        case ("reason", .canceled(let cancellation)): cancellation.reason.map { destination == .log ? "[reason]" : $0 }
        case ("canceled_at", .canceled(let cancellation)): cancellation.canceledAt
        case ("canceled_on", .canceled(let cancellation)): date(cancellation.canceledAt)
        case ("carrier", .shipped(let shipment)): line(shipment.carrier)
        case ("tracking_number", .shipped(let shipment)): line(shipment.trackingNumber, logged: "[tracking number]")
        // Other publishers can send any link, including one that runs a script.
        case ("tracking_url", .shipped(let shipment))
        where ["http://", "https://"].contains(where: (shipment.trackingURL ?? "").lowercased().hasPrefix):
            line(shipment.trackingURL, logged: "[tracking link]")
        case ("shipped_at", .shipped(let shipment)): shipment.shippedAt
        case ("shipped_on", .shipped(let shipment)): date(shipment.shippedAt)
        default: nil
        }
    }

    private func line(_ text: String?, logged placeholder: String? = nil) -> String? {
        guard let text, !text.isEmpty else { return nil }
        return (destination == .log ? placeholder : nil) ?? text.singleLine()
    }

    private func orderText(_ variable: String) -> String? {
        let order = event.order
        let isLocal: Bool = variable.hasSuffix("_local")
        return switch variable {
        case "total", "total_local": amount(order.total, isLocal: isLocal)
        case "order_id": order.id
        case "reference": order.reference
        case "customer_id", "user_id": customerID
        case "name": name.map { destination == .log ? "[name]" : $0 }
        case "language": language
        case "currency": order.currency
        case "created_at": order.createdAt
        case "created_on": date(order.createdAt)
        case "shipping", "shipping_local": amountUnlessZero(order.shipping, isLocal: isLocal)
        case "tax", "tax_local": amountUnlessZero(order.tax, isLocal: isLocal)
        case "discount", "discount_local": amountUnlessZero(order.discount, isLocal: isLocal)
        case "items_summary": summary(order.items) { "\($0.quantity) × \(shortened($0.name ?? $0.sku))" }
        case "items_summary_plain": orderText("items_summary").map(plain)
        case "quantity": String(order.units)
        case "product_id": summary(order.items) { $0.sku }
        case "price", "price_local": summary(order.items) { amount($0.price, isLocal: isLocal) }
        default: nil
        }
    }

    /// `name` is never missing, because Mustache would then insert the name of the customer.
    private func values(of item: Order.Item) -> [String: Any] {
        let (sku, name) = (escaped(item.sku), escaped(item.name?.singleLine() ?? item.sku))
        return [
            "sku": sku, "product_id": sku, "name": name, "product_name": name, "has_name": item.name != nil,
            "quantity": String(item.quantity), "price": amount(item.price), "total": amount(item.total),
            "price_local": amount(item.price, isLocal: true), "total_local": amount(item.total, isLocal: true),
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

    /// One character outside the GSM alphabet (3GPP TS 23.038) shrinks a text message's segment from 160 characters to 70.
    private func plain(_ summary: String) -> String { summary.replacing("×", with: "x").replacing("…", with: "...") }

    private var isGerman: Bool { language.prefix(while: \.isLetter).lowercased() == "de" }

    /// `$1999.98` for US dollars; `EUR 12.00` and `JPY 1200` for other currencies. The German form is `1.999,98 €`.
    private func amount(_ money: Money, isLocal: Bool = false) -> String {
        let currency: String = event.order.currency
        let number: String = money.decimalText(in: currency)
        guard isLocal, isGerman else { return currency == "USD" ? "$\(number)" : "\(currency) \(number)" }
        var digits: [Character] = Array(number.replacing(".", with: ","))
        let end: Int = digits.firstIndex(of: ",") ?? digits.count
        for index in stride(from: end - 3, to: money.minorUnits < 0 ? 1 : 0, by: -3) { digits.insert(".", at: index) }
        return "\(String(digits)) \(["EUR": "€", "USD": "$", "GBP": "£"][currency] ?? currency)"
    }

    private func amountUnlessZero(_ money: Money, isLocal: Bool) -> String? {
        money.minorUnits == 0 ? nil : amount(money, isLocal: isLocal)
    }

    /// The day in the local time zone: `2026-01-02`, or in German `02.01.2026`.
    private func date(_ time: String) -> String {
        guard let date = Timestamp(time).map({ String($0.localText.prefix(10)) }) else { return time }
        return isGerman ? date.split(separator: "-").reversed().joined(separator: ".") : date
    }

    private func escaped(_ text: String) -> String { destination.escaped(text) }
}

/// A part of an order's metadata. Mustache would otherwise insert objects and lists with unescaped names and quotes.
private struct JSONVariable: MustacheParent, MustacheCustomRenderable, CustomStringConvertible {
    let json: JSONValue
    let destination: TemplateValues.Destination

    var isNull: Bool { json == .null || json == .string("") }
    var description: String { renderText }

    var renderText: String {
        switch json {
        case .string(let text), .number(let text): destination == .log ? "[metadata]" : destination.escaped(text)
        case .bool(let flag): "\(flag)"
        case .null, .array, .object: ""
        }
    }

    func child(named name: String) -> Any? {
        guard case .object(let object) = json, let value = object[name] else { return nil }
        let member = JSONVariable(json: value, destination: destination)
        switch value {
        case .bool(let flag): return flag
        case .array(let elements): return elements.map { JSONVariable(json: $0, destination: destination) }
        // Transforms such as `uppercased` need a string.
        case .string(let text) where !text.isEmpty: return member.renderText
        default: return member
        }
    }
}
