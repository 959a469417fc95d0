import OrderEvents
import ServiceKit

/// What a batch of events adds to the sums by category and by product. It takes one statement per table.
struct SumChanges {
    private struct Key: Hashable {
        /// A category or a SKU.
        let name: ExactText
        let currency: String
        let minute: Int64
    }

    /// Wider than the columns, so that implausible lines violate the limit of the table instead of ending the process.
    private struct Sums {
        var orders: Int128 = 0
        var units: Int128 = 0
        var revenue: Int128 = 0

        static func += (sums: inout Sums, other: Sums) {
            sums.orders += other.orders
            sums.units += other.units
            sums.revenue += other.revenue
        }
    }

    private var categories: [Key: Sums] = [:]
    private var products: [Key: Sums] = [:]

    mutating func add(_ order: CountedOrder, times sign: Int128 = 1, to category: Category) {
        func key(_ name: String) -> Key { Key(name: ExactText(name), currency: order.currency, minute: order.minute) }
        categories[key(category.rawValue), default: Sums()] += Sums(
            orders: sign,
            units: sign * Int128(order.units),
            revenue: sign * Int128(order.revenue)
        )
        guard category.isCohort else { return }
        for product in order.products {
            products[key(product.sku), default: Sums()] += Sums(
                orders: sign,
                units: sign * Int128(product.quantity),
                revenue: sign * Int128(product.total.minorUnits)
            )
        }
    }

    func store(in tx: Transaction) throws {
        for (changes, subject, name) in [(categories, "order", "category"), (products, "product", "sku")] {
            let rows: [[any SQLConvertible]] = changes.map { key, sums in
                [
                    key.name.text, key.currency, key.minute,
                    Int64(clamping: sums.orders), Int64(clamping: sums.units), Int64(clamping: sums.revenue),
                ]
            }
            let source: SQLStatement = "\(rows: rows)"
            func add(to table: String, columns: String, from key: SQLStatement) throws {
                try tx.enqueue(
                    sql: """
                        INSERT INTO \(unescaped: table) AS sums (\(unescaped: columns), orders, units, revenue)
                        SELECT \(sql: key), SUM(column4), SUM(column5), SUM(column6)
                        FROM (\(sql: source)) AS changes GROUP BY \(sql: key)
                        ON CONFLICT (\(unescaped: columns)) DO UPDATE SET orders = sums.orders + excluded.orders,
                            units = sums.units + excluded.units, revenue = sums.revenue + excluded.revenue
                        """
                )
            }
            try add(to: "\(subject)_minutes", columns: "minute, \(name), currency", from: "column3, column1, column2")
            try add(to: "\(subject)_totals", columns: "\(name), currency", from: "column1, column2")
        }
    }
}
