import OrderEvents
import ServiceKit

/// Asks for a review of each shipped order, and keeps a list of the requests that `orderctl erase` reaches.
let reviews: WorkerProgram<Mailer.Settings> = WorkerProgram(
    service: "reviews",
    summary: "asks for reviews",
    migrations: [Migration("reviews-1", sql: "CREATE TABLE requests (order_id TEXT, customer_id TEXT, email TEXT)")],
    settings: Mailer.Settings.init
) { settings, worker in
    let mailer: Mailer = try worker.mailer(settings)
    worker.onExternal(Order.Shipped.self, timeout: .seconds(120), breaker: mailer.breaker) { order, context in
        guard let email = order.email else { return .done("No address") }
        try await mailer.send(to: email, subject: "How was it?", text: "https://shop.example/reviews/\(order.id)")
        context.store {
            try $0.execute(
                sql: """
                    INSERT INTO requests (order_id, customer_id, email)
                    VALUES (\(order.id), \(order.customerID), \(email))
                    """
            )
        }
        return .done("Review requested")
    }
    worker.onCustomerErasure { customer, tx in
        try tx.execute(
            sql: "DELETE FROM requests WHERE customer_id \(in: customer.ids) OR order_id \(in: customer.orderIDs)"
        )
    }
}
