import OrderEvents
import ServiceKit

/// Whether an order is its user's first.
enum Cohort: String, CaseIterable, Sendable {
    case first
    case `repeat`
}

/// The data of an order that the totals use.
struct CountedOrder: Hashable, Sendable {
    var id: String
    var userID: Int64
    var productID: Int64
    /// ISO 4217.
    var currency: String
    var units: Int64
    /// In the smallest unit of the currency.
    var revenue: Int64
    var createdAt: Timestamp

    /// Minutes since 1970.
    var minute: Int64 { createdAt.milliseconds / 60_000 }

    func precedes(_ other: CountedOrder) -> Bool {
        (createdAt, id) < (other.createdAt, other.id)
    }
}

/// An order with values that would distort all figures.
struct ImplausibleOrder: Error, Equatable, CustomStringConvertible {
    let description: String
}

extension CountedOrder {
    /// Millions of such orders fit into 64 bits.
    private static let largest: (units: Int64, revenue: Int64) = (1_000_000, 1_000_000_000_000)
    private static let year2000 = Timestamp(milliseconds: 946_684_800_000)

    init(_ order: OrderCreated, now: Timestamp = .now) throws(ImplausibleOrder) {
        guard let createdAt = Timestamp(order.createdAt) else {
            throw ImplausibleOrder(description: "created_at is not an RFC 3339 time")
        }
        // Clocks of publishers may differ by a day.
        guard createdAt >= Self.year2000, createdAt.milliseconds <= now.milliseconds + 86_400_000 else {
            throw ImplausibleOrder(description: "created_at is before 2000 or more than a day in the future")
        }
        guard order.currency.isCurrencyCode else {
            throw ImplausibleOrder(description: "currency is not an ISO 4217 code")
        }
        guard (0...Self.largest.units).contains(Int64(order.quantity)) else {
            throw ImplausibleOrder(description: "quantity out of range")
        }
        guard (0...Self.largest.revenue).contains(order.total.minorUnits) else {
            throw ImplausibleOrder(description: "total out of range")
        }
        self.init(
            id: order.id,
            userID: order.userID,
            productID: order.productID,
            currency: order.currency,
            units: Int64(order.quantity),
            revenue: order.total.minorUnits,
            createdAt: createdAt
        )
    }
}

/// Counts orders exactly.
///
/// * `minute_totals`: one row for each minute, product, currency and cohort that has orders.
/// * `product_totals`: the sums over all time, so that `/metrics` does not have to add up years of data.
/// * `first_orders`: the earliest order of each user. If an earlier one arrives later, the order that was first until
///   then moves to the other cohort.
enum Totals {
    /// Counts an order, and returns its current cohort.
    static func count(_ order: CountedOrder, in tx: Transaction) throws -> Cohort {
        let first = try firstOrder(of: order.userID, in: tx)
        if let first, !order.precedes(first) {
            try add(order, to: .repeat, in: tx)
            return .repeat
        }
        if let first {
            try add(first, times: -1, to: .first, in: tx)
            try add(first, to: .repeat, in: tx)
        }
        try tx.execute(
            """
            INSERT INTO first_orders (user_id, order_id, created_ms, product_id, currency, units, revenue)
            VALUES ($1, $2, $3, $4, $5, $6, $7)
            ON CONFLICT (user_id) DO UPDATE SET
                order_id = $2, created_ms = $3, product_id = $4, currency = $5, units = $6, revenue = $7
            """,
            [
                .integer(order.userID), .text(order.id), .integer(order.createdAt.milliseconds),
                .integer(order.productID), .text(order.currency), .integer(order.units), .integer(order.revenue),
            ]
        )
        try add(order, to: .first, in: tx)
        return .first
    }

    private static func firstOrder(of user: Int64, in tx: Transaction) throws(DatabaseError) -> CountedOrder? {
        let row = try tx.queryOne(
            "SELECT order_id, created_ms, product_id, currency, units, revenue FROM first_orders WHERE user_id = $1",
            [.integer(user)]
        )
        guard let row else { return nil }
        return CountedOrder(
            id: try row.text("order_id"),
            userID: user,
            productID: try row.integer("product_id"),
            currency: try row.text("currency"),
            units: try row.integer("units"),
            revenue: try row.integer("revenue"),
            createdAt: Timestamp(milliseconds: try row.integer("created_ms"))
        )
    }

    private static func add(_ order: CountedOrder, times sign: Int64 = 1, to cohort: Cohort, in tx: Transaction) throws
    {
        let cell: [SQLValue] = [
            .integer(order.productID), .text(order.currency), .text(cohort.rawValue),
            .integer(sign), .integer(sign * order.units), .integer(sign * order.revenue),
        ]
        try tx.execute(
            """
            INSERT INTO minute_totals (product_id, currency, cohort, orders, units, revenue, minute)
            VALUES ($1, $2, $3, $4, $5, $6, $7)
            ON CONFLICT (minute, product_id, currency, cohort) DO UPDATE SET
                orders = minute_totals.orders + $4, units = minute_totals.units + $5, revenue = minute_totals.revenue + $6
            """,
            cell + [.integer(order.minute)]
        )
        // SQLite would continue with a rounded number if the sum exceeded 64 bits.
        let changed = try tx.execute(
            """
            INSERT INTO product_totals (product_id, currency, cohort, orders, units, revenue)
            VALUES ($1, $2, $3, $4, $5, $6)
            ON CONFLICT (product_id, currency, cohort) DO UPDATE SET
                orders = product_totals.orders + $4, units = product_totals.units + $5,
                revenue = product_totals.revenue + $6
            WHERE product_totals.revenue <= 1000000000000000000 - $6
            """,
            cell
        )
        guard changed == 1 else {
            throw ImplausibleOrder(description: "the revenue of the product would exceed 64 bits")
        }
    }

    static let migrations = [
        Migration(
            "analytics-1",
            sql: """
                CREATE TABLE counted_events (
                    event_id TEXT PRIMARY KEY,
                    counted_at TEXT NOT NULL
                );
                CREATE TABLE product_totals (
                    product_id INTEGER NOT NULL,
                    currency TEXT NOT NULL,
                    orders INTEGER NOT NULL,
                    units INTEGER NOT NULL,
                    revenue INTEGER NOT NULL,
                    PRIMARY KEY (product_id, currency)
                );
                """
        ),
        // Starts again from zero, because older totals cannot be split by minute and user.
        Migration(
            "analytics-2",
            sql: """
                DROP TABLE product_totals;
                DROP TABLE counted_events;
                CREATE TABLE counted_events (
                    event_id TEXT PRIMARY KEY
                ) WITHOUT ROWID;
                CREATE TABLE minute_totals (
                    minute BIGINT NOT NULL,
                    product_id BIGINT NOT NULL,
                    currency TEXT NOT NULL,
                    cohort TEXT NOT NULL,
                    orders BIGINT NOT NULL,
                    units BIGINT NOT NULL,
                    revenue BIGINT NOT NULL,
                    PRIMARY KEY (minute, product_id, currency, cohort)
                ) WITHOUT ROWID;
                CREATE TABLE product_totals (
                    product_id BIGINT NOT NULL,
                    currency TEXT NOT NULL,
                    cohort TEXT NOT NULL,
                    orders BIGINT NOT NULL,
                    units BIGINT NOT NULL,
                    revenue BIGINT NOT NULL,
                    PRIMARY KEY (product_id, currency, cohort)
                ) WITHOUT ROWID;
                CREATE TABLE first_orders (
                    user_id BIGINT PRIMARY KEY,
                    order_id TEXT NOT NULL,
                    created_ms BIGINT NOT NULL,
                    product_id BIGINT NOT NULL,
                    currency TEXT NOT NULL,
                    units BIGINT NOT NULL,
                    revenue BIGINT NOT NULL
                );
                """
        ),
        // Receipts moved to the table that all services use.
        Migration(
            "analytics-3",
            sql: """
                INSERT INTO event_receipts (event_id, state, detail, handled_at)
                SELECT event_id, 'done', NULL, 0 FROM counted_events;
                DROP TABLE counted_events;
                """
        ),
    ]
}
