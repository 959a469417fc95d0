import OrderEvents
import RabbitMQ
import ServiceKit

extension RepairStore {
    /// Returns the number of discarded messages with data of the person, including those that are due for deletion.
    func eraseDiscarded(_ eraser: MessageEraser, isDryRun: Bool) async throws -> Int {
        var (last, count) = ("", 0)
        while true {
            let rows = try await database.read(timeout: .seconds(60)) { [last] tx in
                try tx.query(
                    unsafeSQL: "SELECT * FROM discarded_messages WHERE id > $1 ORDER BY id LIMIT 32",
                    [.text(last)]
                )
            }
            guard !rows.isEmpty else { return count }
            for row in rows {
                last = try row.text("id")
                let details = try MessageDetails(snakeCaseJSON: Array(row.text("message").utf8))
                guard let erased = try eraser.erased(DeadLetter(details), of: row.text("service")) else { continue }
                count += 1
                guard !isDryRun else { continue }
                let values: [SQLValue] = [.text(last), .text(try MessageDetails(erased).snakeCaseJSON())]
                try await database.write(timeout: .seconds(60)) {
                    try $0.enqueue(unsafeSQL: "UPDATE discarded_messages SET message = $2 WHERE id = $1", values)
                }
            }
        }
    }

    private static let waitingAction: String = "found events on their way for the erased orders "

    /// Records the orders for the next run, because their email address no longer finds them.
    func recordWaiting(_ orders: Set<String>, by user: String) async throws {
        if !orders.isEmpty { try await record(user, Self.waitingAction + orders.sorted().joined(separator: " ")) }
    }

    /// The orders that ``recordWaiting(_:by:)`` has recorded in the past week.
    func waitingOrders() async throws -> Set<String> {
        let values: [SQLValue] = [Self.oldestID, .text(Self.waitingAction + "%")]
        let texts = try await database.read {
            try $0.query(unsafeSQL: "SELECT text FROM actions WHERE id >= $1 AND text LIKE $2", values)
                .map { try $0.text("text") }
        }
        return Set(texts.flatMap { $0.dropFirst(Self.waitingAction.count).split(separator: " ").map(String.init) })
    }

    /// Replays and actions quote errors. They do not name the order, so all addresses in them are replaced.
    func eraseQuotedAddresses(_ erasure: Erasure) async throws {
        try await database.write(timeout: .seconds(60)) { tx in
            for (table, column) in [("replays", "cause"), ("replays", "note"), ("actions", "text")] {
                for row in try tx.query(unsafeSQL: "SELECT id, \(column) FROM \(table) WHERE \(column) LIKE '%@%'") {
                    let text = erasure.redacted(try row.text(column), isOwn: true)
                    try tx.enqueue(
                        unsafeSQL: "UPDATE \(table) SET \(column) = $2 WHERE id = $1",
                        [row.value("id"), .text(text)]
                    )
                }
            }
        }
    }
}
