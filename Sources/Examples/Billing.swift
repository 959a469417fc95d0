import Curl
import Hummingbird
import Metrics
import OrderEvents
import ServiceKit

struct OrderBilled: EventPayload, Codable, Equatable {
    static let eventType = "billing.billed"

    var orderID: String
    var amount: Money
    var currency: String
}

/// Sends the amount of each order to an accounting server.
let billing = WorkerProgram<String>(
    service: "billing",
    summary: "bills the orders",
    migrations: [Migration("billing-1", sql: "CREATE TABLE bills (order_id TEXT PRIMARY KEY, amount BIGINT NOT NULL)")],
    settings: { $0.url("accounting.url", "URL that receives the bills") ?? "http://127.0.0.1:9000/bills" }
) { url, worker in
    let (client, database) = (HTTPClient(), worker.database)
    let billed = worker.metrics.counter("billing_orders_total", help: "Orders that were billed.")
    let accounting = worker.circuitBreaker("accounting")

    worker.onExternal(Order.Created.self, timeout: .seconds(15), breaker: accounting) { order, context in
        let bill = OrderBilled(orderID: order.id, amount: order.total, currency: order.currency)
        let headers = [("Content-Type", "application/json"), ("Idempotency-Key", order.id)]
        let request = try HTTPClient.Request("POST", url, headers: headers, body: bill.json(), timeout: .seconds(12))
        try await client.call(request, urlSetting: "accounting.url")
        context.store { tx in
            let insert: SQLStatement =
                "INSERT INTO bills (order_id, amount) VALUES (\(order.id), \(order.total)) ON CONFLICT DO NOTHING"
            if try tx.execute(sql: insert) == 1 { tx.onCommit { billed.increment() } }
        }
        return .done("Billed")
    }

    worker.routes.get("/bills/{order}") { _, context in
        let id = try context.pathParameter("order")
        let amount = try await database.read(timeout: .seconds(5)) { tx in
            try tx.queryOne(sql: "SELECT amount FROM bills WHERE order_id = \(id)", as: Money.self)
        }
        guard let amount else { throw HTTPProblem(.notFound, "This order has no bill.") }
        return JSONResponse(["amount": amount])
    }
}
