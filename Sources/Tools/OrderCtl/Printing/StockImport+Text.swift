import Operations
import ProductCatalog
import ServiceKit

/// A count, or the word for a product that has none.
func stockText(_ stock: Int64?) -> String { stock.map { String($0) } ?? CatalogProduct.unlimitedName }

extension StockImport {
    private static let maxRows: Int = 100

    var text: String {
        var table = Table("PRODUCT", "NAME", "STOCK", "BEFORE")
        for change in changes.prefix(Self.maxRows) {
            let name = change.previousName.flatMap { $0 == change.name ? nil : "name \($0)" }
            let stock = change.previousStock == change.stock ? nil : "stock \(stockText(change.previousStock))"
            let before = change.previousName == nil ? "(new)" : [stock, name].compactMap { $0 }.joined(separator: ", ")
            table.add(change.sku, change.name, stockText(change.stock), before)
        }
        var lines = changes.isEmpty ? [] : [table.text]
        if added + changed > table.rows.count { lines.append("… and \(added + changed - table.rows.count) more") }
        if let subtracted { lines.append(Self.text(of: subtracted)) }
        if let columns {
            lines.append("Columns: " + columns.map { "\($0)=\(LogText.escaped($1))" }.sorted().joined(separator: ", "))
        }
        let result = dryRun ? "Dry run: \(counted(added, "product")) would be" : counted(added, "product")
        let badRows = skipped.map { ", \(counted($0.count, "bad row")) skipped" } ?? ""
        lines.append("\(result) added, \(changed) changed, \(unchanged) unchanged\(badRows).")
        return lines.joined(separator: "\n")
    }

    static func text(of subtracted: [Subtraction]) -> String {
        let units = subtracted.reduce(0) { $0 + Int($1.reserved) }
        var lines = ["Subtracted \(counted(units, "unit")), reserved and not shipped."]
        lines += subtracted.prefix(maxRows).map { "  \($0.sku): \($0.onHand) on hand, \($0.reserved) reserved" }
        if subtracted.count > maxRows { lines.append("  … and \(subtracted.count - maxRows) more") }
        return lines.joined(separator: "\n")
    }
}

extension StockImport.Subtraction {
    /// Nil if the shelf has enough for the open orders.
    var warning: String? {
        guard reserved > onHand else { return nil }
        return "Warning: \(sku) has \(onHand) on hand, but \(reserved) reserved, so its stock is 0. "
            + "Ship or cancel the open orders, then enter the count again."
    }
}
