import Hummingbird
import OrderEvents
import ServiceKit

/// `GET /stats?since=1h&top=10`, for `orderctl stats` and `orderctl audit`.
struct StatisticsRoute: Sendable {
    let database: Database

    func add(to router: Router<ServiceRequestContext>) {
        router.get("/stats") { request, _ in
            var query = QueryReader(request)
            let top = query.integer("top", in: 1...1_000, default: 10)
            let since = query.time("since")
            try query.finish()
            let statistics = try await database.read {
                try Statistics(since: since, top: Int64(top), now: .now, in: $0)
            }
            var json = JSONWriter()
            statistics.write(to: &json)
            return Response.json(json.bytes)
        }
    }
}

/// The orders since a given time, or in total.
struct Statistics: Sendable {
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
    var until: Timestamp
    /// The length of each interval of `series` in minutes.
    var intervalMinutes: Int64
    /// By currency, without rejected and canceled orders.
    var totals: [Figures]
    var categories: [(category: Category, figures: Figures)]
    /// Rejections before this time are part of the revenue, unless they were replayed.
    var rejectionsSince: Timestamp?
    /// The products with the most items.
    var products: [(sku: String, figures: Figures)]
    /// Intervals with orders, oldest first.
    var series: [(start: Timestamp, figures: Figures)]

    /// Reads all figures from one snapshot.
    init(since: Timestamp?, top: Int64, now: Timestamp, in tx: Transaction) throws {
        let start = since.map { $0.milliseconds / 60_000 }
        self.since = start.map { Timestamp(milliseconds: $0 * 60_000) }
        until = now
        let categories = try Self.categories(since: start, in: tx).filter { $0.figures.orders > 0 }
        self.categories = categories
        totals = Set(categories.map(\.figures.currency)).sorted()
            .map { currency in
                let cohorts = categories.filter { $0.category.isCohort && $0.figures.currency == currency }
                func sum(_ value: (Figures) -> Int64) -> Int64 { cohorts.reduce(0) { $0 + value($1.figures) } }
                return Figures(currency: currency, orders: sum(\.orders), units: sum(\.units), revenue: sum(\.revenue))
            }
        // The length sorts numbers in numerical order.
        let best: SQLStatement =
            "HAVING SUM(orders) > 0 ORDER BY units DESC, orders DESC, LENGTH(sku), sku, currency LIMIT \(top)"
        products = try Self.rows("product", by: "sku", since: start, best, in: tx)
            .map { (try $0.text("sku"), try Figures($0)) }
        rejectionsSince = try tx.timeOfMigration("analytics-4")
        (intervalMinutes, series) = try Self.series(since: start, now: now, in: tx)
    }

    /// Includes categories whose orders have all moved to another one, so that their gauges return to 0.
    static func categories(since start: Int64?, in tx: Transaction) throws -> [(category: Category, figures: Figures)] {
        try rows("order", by: "category", since: start, "ORDER BY category, currency", in: tx)
            .map { (try Category($0), try Figures($0)) }
    }

    private static let sums: SQLStatement = "SUM(orders) AS orders, SUM(units) AS units, SUM(revenue) AS revenue"

    private static func rows(
        _ subject: String,
        by column: SQLStatement,
        since start: Int64?,
        _ clauses: SQLStatement,
        in tx: Transaction
    ) throws -> [Row] {
        let table: SQLStatement =
            start == nil ? "\(unescaped: subject)_totals" : "\(unescaped: subject)_minutes WHERE minute >= \(start)"
        return try tx.query(
            sql: """
                SELECT \(sql: column), currency, \(sql: sums) FROM \(sql: table)
                GROUP BY \(sql: column), currency \(sql: clauses)
                """
        )
    }

    private static func series(
        since start: Int64?,
        now: Timestamp,
        in tx: Transaction
    ) throws -> (Int64, [(start: Timestamp, figures: Figures)]) {
        let minutes: SQLStatement =
            "order_minutes WHERE category NOT IN ('rejected', 'canceled') AND minute >= \(start ?? 0)"
        func minute(_ order: SQLStatement) throws -> Int64? {
            try tx.queryOne(
                sql: "SELECT minute FROM \(sql: minutes) AND orders > 0 ORDER BY minute \(sql: order) LIMIT 1",
                as: Int64.self
            )
        }
        let present = now.milliseconds / 60_000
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
        return (length, try rows.map { (Timestamp(milliseconds: try $0.integer("start") * 60_000), try Figures($0)) })
    }

    /// Minutes for up to a day, hours for up to 60 days, then whole days: at most 1,440 intervals.
    static func intervalMinutes(from first: Int64, to last: Int64) -> Int64 {
        let most: Int64 = 1_440
        for length in [1, 60] as [Int64] where last / length - first / length < most { return length }
        let days = last / 1_440 - first / 1_440 + 1
        // One interval more if the first day is not the first of its interval.
        return days <= most ? 1_440 : 1_440 * (days / (most - 1) + 1)
    }

    func write(to json: inout JSONWriter) {
        json.object { json in
            if let since { json.member("since", since) } else { json.member("since", json: Array("null".utf8)) }
            json.member("until", until)
            json.member("bucket_seconds", intervalMinutes * 60)
            json.member("totals", objects: totals) { json, figures in
                figures.write(to: &json)
                for category in [Category.rejected, .canceled] {
                    let row = categories.first { $0.category == category && $0.figures.currency == figures.currency }
                    json.member(category.rawValue, row?.figures.orders ?? 0)
                }
            }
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
