import Hummingbird
import Metrics
import OrderEvents
import ServiceKit

private struct Spending: Encodable {
    var currency: String
    var total: Money
}

/// A route and a metric: this service adds up what each customer has ordered.
///
/// ```sh
/// Config/build --product Examples
/// EXAMPLE=routes ADMIN_PORT=9100 .build/debug/Examples &
/// curl localhost:9100/spending/123
/// ```
let routes: WorkerProgram<Void> = WorkerProgram(
    service: "spending",
    summary: "adds up the orders of each customer",
    migrations: [
        Migration(
            "spending-1",
            sql: "CREATE TABLE spending (customer TEXT, currency TEXT, total BIGINT, PRIMARY KEY (customer, currency))"
        )
    ]
) { worker in
    let added = worker.metrics.counter("spending_orders_total", help: "Orders that were added.")
    worker.on(Order.Created.self, key: \.customerID) { order, tx in
        guard let customer = order.customerID else { return .done("A guest has no account") }
        try tx.execute(
            sql: """
                INSERT INTO spending (customer, currency, total) VALUES (\(customer), \(order.currency), \(order.total))
                ON CONFLICT (customer, currency) DO UPDATE SET total = spending.total + excluded.total
                """
        )
        tx.onCommit { added.increment() }
        return .done("Order added")
    }
    worker.onErasure { customers, tx in try tx.execute(sql: "DELETE FROM spending WHERE customer \(in: customers)") }

    let database = worker.database
    worker.routes.get("/spending/{customer}") { _, context in
        let customer = try context.pathParameter("customer")
        let rows = try await database.read(timeout: .seconds(5)) { tx in
            try tx.query(
                sql: "SELECT currency, total FROM spending WHERE customer = \(customer)",
                as: (String, Money).self
            )
        }
        guard !rows.isEmpty else { throw HTTPProblem(.notFound, "This customer has no orders.") }
        return JSONResponse(rows.map(Spending.init))
    }
}
