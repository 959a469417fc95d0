import OrderEvents
import ServiceKit

/// Links a person to a job whose data is erased, but whose message still has it and can cause further results.
///
/// It is a row of `pending_erasures` with the id `job <digest> <event id>`. The digest is that of the customer id or the
/// address, so the row has no personal data.
enum PendingJob {
    /// The event id follows `job`, 64 hexadecimal digits and two spaces.
    private static let eventID: SQLStatement = "substr(order_id, 70)"

    /// The event ids of the person's jobs.
    static func all(of erasure: Erasure, in tx: Transaction) throws -> [String] {
        try prefixes(of: erasure)
            .flatMap {
                let select: SQLStatement =
                    "SELECT \(sql: eventID) FROM pending_erasures WHERE order_id LIKE \($0 + "%")"
                return try tx.query(sql: select, as: String.self)
            }
    }

    static func exists(_ event: String, of erasure: Erasure, in tx: Transaction) throws -> Bool {
        let ids: [String] = prefixes(of: erasure).map { $0 + event }
        return try tx.queryOne(sql: "SELECT 1 FROM pending_erasures WHERE order_id \(in: ids)") != nil
    }

    static func add(_ event: String, of erasure: Erasure, in tx: Transaction) throws {
        for prefix in prefixes(of: erasure) {
            try tx.enqueue(
                sql: "INSERT INTO pending_erasures (order_id) VALUES (\(prefix + event)) ON CONFLICT DO NOTHING"
            )
        }
    }

    static func remove(_ event: String, in tx: Transaction) throws {
        try tx.enqueue(sql: "DELETE FROM pending_erasures WHERE order_id LIKE 'job %' AND \(sql: eventID) = \(event)")
    }

    private static func prefixes(of erasure: Erasure) -> [String] {
        [erasure.customerID, erasure.email].compactMap(\.self).map { "job \(Hex.text(Digest.sha256(Array($0.utf8)))) " }
    }
}
