import OrderEvents
import ServiceKit

/// What remains of an erased order while `orderctl erase` cannot reach a service, so that its next run finds the order.
///
/// `orderctl restore` also writes to this table; see `RepeatedErasure`.
struct PendingErasure {
    static let migration: Migration = Migration(
        "pending-erasures-1",
        sql: "CREATE TABLE pending_erasures (order_id TEXT PRIMARY KEY, customer_id TEXT, email TEXT) WITHOUT ROWID"
    )

    let orderID: String
    let customerID: String?
    let email: String?

    static func all(of erasure: Erasure, in tx: Transaction) throws -> [PendingErasure] {
        try read("SELECT order_id, customer_id, email FROM pending_erasures", of: erasure, in: tx)
    }

    /// Must precede the erasure of the order.
    ///
    /// - Parameter kept: Nil if all services were reached.
    static func update(order id: String, keeping kept: Erasure.Kept?, _ erasure: Erasure, in tx: Transaction) throws {
        guard let kept else {
            let select: SQLStatement =
                "SELECT order_id, customer_id, email FROM pending_erasures WHERE order_id = \(id)"
            guard try !read(select, of: erasure, in: tx).isEmpty else { return }
            return try tx.enqueue(sql: "DELETE FROM pending_erasures WHERE order_id = \(id)")
        }
        for order in try read("SELECT id, customer_id, email FROM orders WHERE id = \(id)", of: erasure, in: tx) {
            let needsEmail: Bool = kept == .email || !erasure.owns(customerID: order.customerID, email: nil)
            let row: SQLStatement = "\(id), \(order.customerID), \(needsEmail ? order.email : nil)"
            try tx.enqueue(sql: "INSERT INTO pending_erasures VALUES (\(sql: row)) ON CONFLICT DO NOTHING")
        }
    }

    private static func read(_ select: SQLStatement, of erasure: Erasure, in tx: Transaction) throws -> [PendingErasure]
    {
        try tx.query(sql: select, as: (String, String?, String?).self)
            .filter { erasure.owns(customerID: $0.1, email: $0.2) }
            .map { PendingErasure(orderID: $0.0, customerID: $0.1, email: $0.2) }
    }
}
