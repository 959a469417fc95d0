import OrderEvents
import ServiceKit

/// Counts orders exactly, in whatever order their events arrive.
///
/// * `order_minutes`, `product_minutes`: the sums for each minute that has orders, by category and by product.
/// * `order_totals`, `product_totals`: the sums over all time, so that `/metrics` does not have to add up years of data.
/// * `counted_orders`: the category of each order and what it has added, so that it can move to another category.
/// * `first_orders`: the earliest order of each customer, even if it was rejected or canceled.
///
/// The sums save a report from reading every order. They are committed with the event's receipt, whereas counters in memory
/// would count a redelivered event twice. A day is the sum of its minutes: the client sends the times at which its days
/// begin, so the worker's time zone does not matter.
///
/// A value of this type holds the rows that one batch of events has read, and its changes to them.
struct Totals {
    /// A row of `counted_orders`.
    private struct Entry {
        var category: Category
        /// Nil if the rejection or cancellation has arrived, but `order.created` has not.
        var order: CountedOrder?
    }

    /// A row of `first_orders`; the earlier order is the smaller one.
    private typealias FirstOrder = (createdAt: Int64, id: String)

    private var entries: [ExactText: Entry] = [:]
    private var firstOrders: [ExactText: FirstOrder] = [:]
    private var changedEntries: [ExactText: Entry] = [:]
    private var changedFirstOrders: [ExactText: FirstOrder] = [:]
    private var sums: SumChanges = SumChanges()

    /// Counts orders, and returns the current category of each.
    static func count(_ orders: [Order], in tx: Transaction) throws -> [Result<Category, ImplausibleOrder>] {
        let counted = orders.map { order in Result { () throws(ImplausibleOrder) in try CountedOrder(order) } }
        let customers = orders.compactMap(\.customerID)
        let rows = try tx.query(together: [
            selectEntries(orders.map(\.id)),
            "SELECT customer_id, order_id, created_ms FROM first_orders WHERE customer_id \(in: customers)",
        ])
        var totals = Totals()
        totals.firstOrders = try rows[1]
            .keyed(by: "customer_id") { (try $0.integer("created_ms"), try $0.text("order_id")) }
        // Usually there are none, because orders arrive roughly in the order of their times.
        let displaced: [String] = zip(orders, counted)
            .compactMap { order, counted in
                guard let first = order.customerID.flatMap({ totals.firstOrders[$0] }), let counted = try? counted.get()
                else { return nil }
                return (counted.createdAt.milliseconds, order.id) < first ? first.id : nil
            }
        let others = try displaced.isEmpty ? [] : tx.query(sql: selectEntries(displaced))
        totals.entries = try (rows[0] + others).keyed(by: "order_id", entry)
        let categories = zip(orders, counted).map { order, counted in counted.map { totals.count(order, $0) } }
        try totals.store(in: tx)
        return categories
    }

    /// Takes orders out of the revenue, and returns the category of each: `canceled` replaces `rejected`, but not the
    /// reverse.
    ///
    /// - Parameter haveReceipts: Whether the `order.created` of the orders at these indices have receipts. Releases
    ///   without `counted_orders` stored nothing else about a repeat order.
    static func exclude(
        _ orders: [Order],
        as category: Category,
        in tx: Transaction,
        haveReceipts: ([Int]) throws -> [Bool]
    ) throws -> [Result<Category, ImplausibleOrder>] {
        var totals = Totals()
        totals.entries = try tx.query(sql: selectEntries(orders.map(\.id))).keyed(by: "order_id", entry)
        let unknown = orders.indices.filter { totals.entries[orders[$0].id]?.order == nil }
        let withReceipt = Set(zip(unknown, try unknown.isEmpty ? [] : haveReceipts(unknown)).filter(\.1).map(\.0))
        let categories = orders.indices.map { index in
            Result { () throws(ImplausibleOrder) in
                try totals.exclude(orders[index], as: category, hasReceipt: withReceipt.contains(index))
            }
        }
        try totals.store(in: tx)
        return categories
    }

    private mutating func count(_ order: Order, _ counted: CountedOrder) -> Category {
        let earlier = entries[order.id]
        if let earlier, earlier.order != nil { return earlier.category }
        let cohort = assignCohort(order, createdAt: counted.createdAt)
        let category = earlier?.category ?? cohort
        sums.add(counted, to: category)
        set(Entry(category: category, order: counted), for: order.id)
        return category
    }

    private mutating func exclude(
        _ order: Order,
        as category: Category,
        hasReceipt: Bool
    ) throws(ImplausibleOrder) -> Category {
        var entry = entries[order.id] ?? Entry(category: category)
        let category = entry.category == .canceled ? .canceled : category
        if entry.order == nil, hasReceipt { entry = Entry(category: .repeat, order: try CountedOrder(order)) }
        move(entry, of: order.id, to: category)
        return category
    }

    /// If the order is earlier than the customer's first one so far, that one becomes a repeat order.
    private mutating func assignCohort(_ order: Order, createdAt: Timestamp) -> Category {
        // Some shops, such as WooCommerce, give all guests the id 0.
        guard let customer = order.customerID, customer != "0" else { return .guest }
        let candidate: FirstOrder = (createdAt.milliseconds, order.id)
        if let first = firstOrders[customer] {
            guard candidate < first else { return .repeat }
            if let entry = entries[first.id], entry.category == .first { move(entry, of: first.id, to: .repeat) }
        }
        (firstOrders[customer], changedFirstOrders[customer]) = (candidate, candidate)
        return .first
    }

    private mutating func move(_ entry: Entry, of orderID: String, to category: Category) {
        if let order = entry.order {
            sums.add(order, times: -1, to: entry.category)
            sums.add(order, to: category)
        }
        set(Entry(category: category, order: entry.order), for: orderID)
    }

    private mutating func set(_ entry: Entry, for orderID: String) {
        (entries[orderID], changedEntries[orderID]) = (entry, entry)
    }

    private static func selectEntries(_ ids: [String]) -> SQLStatement {
        "SELECT order_id, category, created_ms, currency, revenue, products FROM counted_orders WHERE order_id \(in: ids)"
    }

    private static func entry(_ row: Row) throws -> Entry {
        let order = try row.integerIfPresent("created_ms")
            .map { milliseconds in
                CountedOrder(
                    createdAt: Timestamp(milliseconds: milliseconds),
                    currency: try row.text("currency"),
                    revenue: try row.integer("revenue"),
                    products: try Order.Product.list(json: row.text("products"))
                )
            }
        return Entry(category: try Category(row), order: order)
    }

    private func store(in tx: Transaction) throws {
        try sums.store(in: tx)
        try tx.enqueue(
            sql: """
                INSERT INTO first_orders (customer_id, order_id, created_ms)
                \(rows: changedFirstOrders.map { [$0.text, $1.id, $1.createdAt] })
                ON CONFLICT (customer_id) DO UPDATE SET order_id = excluded.order_id, created_ms = excluded.created_ms
                """
        )
        let rows: [[any SQLConvertible]] = changedEntries.map { id, entry in
            let (order, products) = (entry.order, entry.order.map { Order.Product.json($0.products) })
            return [id.text, entry.category, order?.createdAt, order?.currency, order?.revenue, products]
        }
        try tx.enqueue(
            sql: """
                INSERT INTO counted_orders (order_id, category, created_ms, currency, revenue, products) \(rows: rows)
                ON CONFLICT (order_id) DO UPDATE SET category = excluded.category, created_ms = excluded.created_ms,
                    currency = excluded.currency, revenue = excluded.revenue, products = excluded.products
                """
        )
    }
}
