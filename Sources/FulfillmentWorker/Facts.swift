import ServiceKit

/// What the service has received about an order. Events arrive in any order, so each of them only records a fact.
struct Facts {
    static let migrations: [Migration] = [
        Migration(
            "fulfillment-1",
            sql: """
                CREATE TABLE fulfillments (order_id TEXT PRIMARY KEY, is_reserved BIGINT NOT NULL DEFAULT 0,
                    is_paid BIGINT NOT NULL DEFAULT 0, is_shipped BIGINT NOT NULL DEFAULT 0, ended_by TEXT)
                """
        ),
        .comparingBytes("fulfillment-2", in: ["fulfillments"]),
        Migration(
            "fulfillment-3",
            sql: """
                ALTER TABLE fulfillments ADD COLUMN has_booking BIGINT NOT NULL DEFAULT 0;
                ALTER TABLE fulfillments ADD COLUMN last_refund TEXT;
                UPDATE fulfillments SET has_booking = 1 WHERE is_reserved = 1 AND is_paid = 1 AND ended_by IS NULL
                """
        ),
    ]

    var isReserved: Bool
    /// Whether there is a payment of any amount other than 0.
    var isPaid: Bool
    var isShipped: Bool
    /// The id of the first event that canceled, rejected or shipped the order.
    var endedBy: String?
    /// Whether a booking is scheduled or done, so that a second payment causes no second parcel.
    var hasBooking: Bool
    /// The id of an event.
    var lastRefund: String?

    init(of id: String, in tx: Transaction) throws {
        let row = try tx.queryOne(
            sql: """
                SELECT is_reserved, is_paid, is_shipped, ended_by, has_booking, last_refund FROM fulfillments
                WHERE order_id = \(id)
                """,
            as: (Bool, Bool, Bool, String?, Bool, String?).self
        )
        (isReserved, isPaid, isShipped, endedBy, hasBooking, lastRefund) = row ?? (false, false, false, nil, false, nil)
    }

    static func change<Result>(
        of id: String,
        in tx: Transaction,
        _ body: (inout Facts) throws -> Result
    ) throws -> Result {
        var facts: Facts = try Facts(of: id, in: tx)
        let result: Result = try body(&facts)
        try tx.enqueue(sql: "DELETE FROM fulfillments WHERE order_id = \(id)")
        try tx.enqueue(
            sql: """
                INSERT INTO fulfillments (order_id, is_reserved, is_paid, is_shipped, ended_by, has_booking, last_refund)
                VALUES (\(id), \(facts.isReserved), \(facts.isPaid), \(facts.isShipped), \(facts.endedBy),
                    \(facts.hasBooking), \(facts.lastRefund))
                """
        )
        return result
    }
}
