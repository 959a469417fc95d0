import OrderEvents
import ServiceKit

/// The orders of a period, or of all time.
struct Statistics: Sendable {
    typealias CategoryRow = (category: Category, figures: Figures)

    struct Figures: Hashable, Sendable {
        /// ISO 4217. Amounts of different currencies are never added.
        var currency: String
        var orders: Int64
        var units: Int64
        /// In hundredths.
        var revenue: Int64

        /// The average price of an order, rounded half up.
        var averageBasket: Int64 {
            guard orders > 0 else { return 0 }
            let (average, rest) = revenue.quotientAndRemainder(dividingBy: orders)
            return rest >= orders - max(rest, 0) ? average + 1 : average
        }
    }

    /// The minute at which counting starts; nil for everything.
    var since: Timestamp?
    /// The first minute that is not counted or, if the period has no end, the time of reading.
    var until: Timestamp
    /// The length of each interval of `series` in minutes.
    var intervalMinutes: Int64
    var categories: [CategoryRow]
    /// Rejections before this time are part of the revenue, unless they were replayed.
    var rejectionsSince: Timestamp?
    /// The products with the most items.
    var products: [(sku: String, figures: Figures)]
    /// Intervals with orders, oldest first.
    var series: [(start: Timestamp, figures: Figures)]

    /// By currency, without rejected and canceled orders.
    var totals: [Figures] { Self.totals(of: categories) }

    /// Reads all figures from one snapshot. Both times are rounded down to the minute, so that adjacent periods count
    /// each order once.
    init(since: Timestamp?, until: Timestamp? = nil, top: Int64, now: Timestamp, in tx: Transaction) throws {
        let start = since?.minute ?? 0
        let minutes = start..<max(start, until?.minute ?? .max)
        let period = since == nil && until == nil ? nil : minutes
        self.since = since.map { Timestamp(minute: $0.minute) }
        self.until = until.map { Timestamp(minute: $0.minute) } ?? now
        categories = try Self.categories(in: period, tx).filter { $0.figures.orders > 0 }
        // The length sorts numbers in numerical order.
        let best: SQLStatement =
            "HAVING SUM(orders) > 0 ORDER BY units DESC, orders DESC, LENGTH(sku), sku, currency LIMIT \(top)"
        products = try Self.rows("product", by: "sku", in: period, best, tx)
            .map { (try $0.text("sku"), try Figures($0)) }
        rejectionsSince = try tx.timeOfMigration("analytics-4")
        (intervalMinutes, series) = try Self.series(since: since?.minute, in: minutes, now: now, tx)
    }

    /// Includes categories whose orders have all moved to another one, so that their gauges return to 0.
    ///
    /// - Parameter minutes: Nil for all time.
    static func categories(in minutes: Range<Int64>?, _ tx: Transaction) throws -> [CategoryRow] {
        try rows("order", by: "category", in: minutes, "ORDER BY category, currency", tx)
            .map { (try Category($0), try Figures($0)) }
    }

    private static func totals(of categories: [CategoryRow]) -> [Figures] {
        Set(categories.map(\.figures.currency)).sorted()
            .map { currency in
                let cohorts = categories.filter { $0.category.isCohort && $0.figures.currency == currency }
                func sum(_ value: (Figures) -> Int64) -> Int64 { cohorts.reduce(0) { $0 + value($1.figures) } }
                return Figures(currency: currency, orders: sum(\.orders), units: sum(\.units), revenue: sum(\.revenue))
            }
    }

    /// The primary keys of the tables begin with the minute.
    private static func condition(_ minutes: Range<Int64>) -> SQLStatement {
        "minute >= \(minutes.lowerBound) AND minute < \(minutes.upperBound)"
    }

    private static let sums: SQLStatement = "SUM(orders) AS orders, SUM(units) AS units, SUM(revenue) AS revenue"

    private static func rows(
        _ subject: String,
        by column: SQLStatement,
        in minutes: Range<Int64>?,
        _ clauses: SQLStatement,
        _ tx: Transaction
    ) throws -> [Row] {
        var table: SQLStatement = "\(unescaped: subject)_totals"
        if let minutes { table = "\(unescaped: subject)_minutes WHERE \(sql: condition(minutes))" }
        return try tx.query(
            sql: """
                SELECT \(sql: column), currency, \(sql: sums) FROM \(sql: table)
                GROUP BY \(sql: column), currency \(sql: clauses)
                """
        )
    }

    private static func series(
        since start: Int64?,
        in period: Range<Int64>,
        now: Timestamp,
        _ tx: Transaction
    ) throws -> (Int64, [(start: Timestamp, figures: Figures)]) {
        let minutes: SQLStatement =
            "order_minutes WHERE category NOT IN ('rejected', 'canceled') AND \(sql: condition(period))"
        func minute(_ order: SQLStatement) throws -> Int64? {
            try tx.queryOne(
                sql: "SELECT minute FROM \(sql: minutes) AND orders > 0 ORDER BY minute \(sql: order) LIMIT 1",
                as: Int64.self
            )
        }
        let present = min(now.minute, max(period.upperBound - 1, 0))
        guard let oldest = try minute("ASC"), let newest = try minute("DESC") else {
            return (intervalMinutes(from: min(start ?? present, present), to: present), [])
        }
        let length = intervalMinutes(from: start ?? oldest, to: start == nil ? newest : max(newest, present))
        let rows = try tx.query(
            sql: """
                SELECT minute - minute % \(length) AS start, currency, \(sql: sums) FROM \(sql: minutes)
                GROUP BY start, currency HAVING SUM(orders) > 0 ORDER BY start, currency LIMIT 100000
                """
        )
        return (length, try rows.map { (Timestamp(minute: try $0.integer("start")), try Figures($0)) })
    }

    /// Minutes for up to a day, hours for up to 60 days, then whole days: at most 1,440 intervals.
    static func intervalMinutes(from first: Int64, to last: Int64) -> Int64 {
        let most: Int64 = 1_440
        for length in [1, 60] as [Int64] where last / length - first / length < most { return length }
        let days = last / 1_440 - first / 1_440 + 1
        // One interval more if the first day is not the first of its interval.
        return days <= most ? 1_440 : 1_440 * (days / (most - 1) + 1)
    }

    func write(to json: inout JSONWriter, ignored: [String] = []) {
        json.object { json in
            if let since { json.member("since", since) } else { json.member("since", json: Array("null".utf8)) }
            json.member("until", until)
            json.member("bucket_seconds", intervalMinutes * 60)
            Self.writeTotals(of: categories, to: &json)
            json.member("cohorts", objects: categories.filter(\.category.isCohort)) { json, row in
                json.member("cohort", row.category.rawValue)
                row.figures.write(to: &json)
            }
            json.member("products", objects: products) { json, row in
                json.member("sku", row.sku)
                json.member("product_id", row.sku.numericID)
                row.figures.write(to: &json)
            }
            json.member("series", objects: series) { json, row in
                json.member("at", row.start)
                row.figures.write(to: &json, withAverage: false)
            }
            json.member("rejections_since", rejectionsSince)
            json.member(ignored: ignored)
        }
    }

    static func writeTotals(of categories: [CategoryRow], to json: inout JSONWriter) {
        json.member("totals", objects: totals(of: categories)) { json, figures in
            figures.write(to: &json)
            for category in [Category.rejected, .canceled] {
                let row = categories.first { $0.category == category && $0.figures.currency == figures.currency }
                json.member(category.rawValue, row?.figures.orders ?? 0)
            }
        }
    }
}

extension Statistics.Figures {
    fileprivate init(_ row: Row) throws(DatabaseError) {
        self.init(
            currency: try row.text("currency"),
            orders: try row.integer("orders"),
            units: try row.integer("units"),
            revenue: try row.integer("revenue")
        )
    }

    fileprivate func write(to json: inout JSONWriter, withAverage: Bool = true) {
        json.member("currency", currency)
        json.member("orders", orders)
        json.member("units", units)
        json.member("revenue", Money(minorUnits: revenue))
        if withAverage { json.member("average_basket", Money(minorUnits: averageBasket)) }
    }
}
