import FoundationEssentials
import OrderEvents

/// The items that inventory has reserved, and the orders that analytics has counted.
struct AuditSums: Equatable {
    /// What analytics has counted in one currency.
    struct Sales: Equatable {
        var orders: Int64 = 0
        var items: Int64 = 0
        var cents: Int64 = 0
    }

    static let services: [String] = [StandardService.inventory.name, StandardService.analytics.name]

    /// Items by SKU. The keys are bytes, because `String` treats composed and decomposed characters as equal.
    var sold: [[UInt8]: Int64] = [:]
    /// By currency.
    var counted: [String: Sales] = [:]
    /// Analytics has no receipts for earlier rejections, unless they were replayed.
    var rejectionsSince: String?

    static func read(_ client: ServiceClient, _ services: [String]) async throws(CommandError) -> AuditSums {
        var sums = AuditSums()
        if services.contains(StandardService.inventory.name) {
            for product in try await client.stock() {
                let stock = product.stock ?? 0
                guard let delivered = product.delivered, delivered != stock else { continue }
                sums.sold[Array(product.sku.utf8)] = delivered - stock
            }
        }
        if services.contains(StandardService.analytics.name) {
            let statistics = try await client.totalStatistics()
            sums.rejectionsSince = statistics.rejectionsSince
            for row in statistics.totals {
                let revenue = try? Money.parse("\(row.revenue)")
                sums.counted[row.currency] = Sales(
                    orders: row.orders,
                    items: row.units,
                    cents: revenue?.minorUnits ?? 0
                )
            }
        }
        return sums
    }

    /// Adds the order in an event to the sums of a service, or subtracts it if the sign is -1.
    mutating func add(_ event: LoggedEvent, _ service: String, sign: Int64 = 1) {
        guard let order = event.order else { return }
        if service == StandardService.inventory.name {
            for item in order.items { sold[Array(item.sku.utf8), default: 0] += sign * Int64(item.quantity) }
        }
        if service == StandardService.analytics.name {
            counted[order.currency, default: Sales()].orders &+= sign
            counted[order.currency, default: Sales()].items &+= sign &* Int64(order.units)
            counted[order.currency, default: Sales()].cents &+= sign &* order.total.minorUnits
        }
    }

    func differences(from expected: AuditSums) -> [(AuditReport.Category, service: String, detail: String)] {
        var differences: [(AuditReport.Category, service: String, detail: String)] = []
        for product in Set(sold.keys).union(expected.sold.keys).sorted(by: { $0.lexicographicallyPrecedes($1) }) {
            let (found, due) = (sold[product] ?? 0, expected.sold[product] ?? 0)
            let sku = String(decoding: product, as: UTF8.self)
            let detail = "items of product \(sku) deducted: \(found); items in the receipts: \(due)"
            if found != due {
                differences.append((found > due ? .double : .missing, StandardService.inventory.name, detail))
            }
        }
        for currency in Set(counted.keys).union(expected.counted.keys).sorted() {
            let (found, due) = (counted[currency] ?? Sales(), expected.counted[currency] ?? Sales())
            let text = { (sales: Sales) in
                "\(sales.orders), \(sales.items), \(Money(minorUnits: sales.cents).decimalText(in: currency)) \(currency)"
            }
            let detail = "orders, items, revenue in the statistics: \(text(found)); in the receipts: \(text(due))"
            let isMore = (found.orders, found.items, found.cents) > (due.orders, due.items, due.cents)
            if found != due {
                differences.append((isMore ? .double : .missing, StandardService.analytics.name, detail))
            }
        }
        return differences
    }
}

extension LoggedEvent {
    /// Every event of an order contains the whole order.
    fileprivate var order: Order? {
        guard let fields = data.object else { return nil }
        if fields["items"] != nil { return try? Order(fields) }
        return type == Order.Rejected.eventType
            ? try? Order.Rejected(json: data.bytes, version: version).order : try? Order(ShortOrderCreated(fields))
    }
}
