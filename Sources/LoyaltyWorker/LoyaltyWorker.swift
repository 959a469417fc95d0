import OrderEvents
import ServiceKit

@main
enum LoyaltyWorker {
    static func main() async { await program.main() }

    static let program = WorkerProgram(service: "loyalty", summary: "awards points", migrations: tables) { worker in
        worker.on(Order.Created.self, key: \.customerID) { order, tx in
            guard let customer = order.customerID else { return .done("No points for a guest") }
            guard (1...1_000).contains(order.units) else {
                return .deadLetter("a reseller's order needs manual review")
            }
            try tx.execute(
                sql: """
                    INSERT INTO points (user_id, points) VALUES (\(customer), \(order.units))
                    ON CONFLICT (user_id) DO UPDATE SET points = points.points + excluded.points
                    """
            )
            return .done("Points: +\(order.units)")
        }
    }

    /// Each migration runs once. To change a table, add one: the second allows text as a customer's id.
    static let tables: [Migration] = [
        Migration("loyalty-1", sql: "CREATE TABLE points (user_id BIGINT PRIMARY KEY, points BIGINT NOT NULL)"),
        Migration(
            "loyalty-2",
            sql: """
                ALTER TABLE points RENAME TO old_points;
                CREATE TABLE points (user_id TEXT PRIMARY KEY, points BIGINT NOT NULL);
                INSERT INTO points SELECT CAST(user_id AS TEXT), points FROM old_points;
                DROP TABLE old_points
                """
        ),
    ]
}
