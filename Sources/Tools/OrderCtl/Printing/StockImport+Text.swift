import Operations

extension StockImport {
    var text: String {
        var table = Table("PRODUCT", "NAME", "STOCK", "BEFORE")
        for change in changes {
            let name = change.previousName.flatMap { $0 == change.name ? nil : "name \($0)" }
            let stock = change.previousStock.flatMap { $0 == change.stock ? nil : "stock \($0)" }
            let isNew = change.previousName == nil && change.previousStock == nil
            let before = isNew ? "(new)" : [stock, name].compactMap { $0 }.joined(separator: ", ")
            table.add(change.sku, change.name, "\(change.stock)", before)
        }
        var lines = changes.isEmpty ? [] : [table.text]
        if added + changed > changes.count { lines.append("… and \(added + changed - changes.count) more") }
        let result = dryRun ? "Dry run: \(counted(added, "product")) would be" : counted(added, "product")
        lines.append("\(result) added, \(changed) changed, \(unchanged) unchanged.")
        return lines.joined(separator: "\n")
    }
}
