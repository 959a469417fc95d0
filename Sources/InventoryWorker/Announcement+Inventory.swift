import Logging
import OrderEvents
import ServiceKit

/// The log has one entry per order, however many lines it has.
extension Announcement {
    private static let maxListedProducts: Int = 10

    static func sold(_ lines: [Inventory.Line], orderID: String) -> Announcement {
        Announcement("Stock updated", action: "Updated", verb: "sold", lines, orderID)
    }

    static func rejected(_ lines: [Inventory.Line], orderID: String) -> Announcement {
        Announcement("Order exceeds stock", action: "Not enough stock for", verb: "ordered", lines, orderID)
    }

    static func returned(_ lines: [Inventory.Line], orderID: String) -> Announcement {
        Announcement("Stock returned", action: "Restocked", verb: "returned", lines, orderID)
    }

    private init(_ message: String, action: String, verb: String, _ lines: [Inventory.Line], _ orderID: String) {
        let units = lines.reduce(0) { $0 + $1.quantity }
        var fields: Logger.Metadata = ["order_id": .string(orderID), "quantity": .stringConvertible(units)]
        guard lines.count == 1 else {
            fields["products"] = .stringConvertible(lines.count)
            self.init(
                message,
                title: "📦 INVENTORY: \(action) \(lines.count) products",
                lines: lines.prefix(Self.maxListedProducts)
                    .map { "\($1.sku) \($1.name): \($0) \(verb), \($1.text) left" }
                    + (lines.count > Self.maxListedProducts ? ["…"] : []),
                fields: fields
            )
            return
        }
        let level = lines[0].level
        fields["sku"] = .string(level.sku)
        fields["product_id"] = level.sku.numericID.map { .stringConvertible($0) }
        fields["product"] = .string(level.name)
        fields["remaining"] = level.count.map { .stringConvertible($0) }
        self.init(
            message,
            title: "📦 INVENTORY: \(action) product \(level.sku)",
            lines: ["Product: \(level.name)", "Quantity \(verb): \(units)", "Remaining stock: \(level.text)"],
            fields: fields
        )
    }
}
