import OrderEvents
import ServiceKit

/// A batch handler: this service gives each order the next number, without gaps.
///
/// All orders need the same row, so a key would not help. A batch reads and writes that row once, and PostgreSQL
/// receives all enqueued statements in one round trip.
let batch = WorkerProgram(service: "numbers", summary: "numbers the orders", migrations: [numberTables]) { worker in
    worker.onBatch(Order.Created.self) { events, tx in
        var last = try tx.query(sql: "SELECT last FROM counter", as: Int.self)[0]
        let results: [HandlerResult] = try events.map { event in
            last += 1
            try tx.enqueue(sql: "INSERT INTO numbers (number, order_id) VALUES (\(last), \(event.payload.id))")
            return .done("Number \(last)")
        }
        try tx.enqueue(sql: "UPDATE counter SET last = \(last)")
        return results
    }
}

private let numberTables = Migration(
    "numbers-1",
    sql: """
        CREATE TABLE numbers (number BIGINT PRIMARY KEY, order_id TEXT NOT NULL);
        CREATE TABLE counter (last BIGINT NOT NULL);
        INSERT INTO counter VALUES (0)
        """
)
