import OrderEvents
import ServiceKit

/// Cancellations: this service keeps one invoice per order, which is void if the order was canceled or rejected.
///
/// A retry or a second worker can delay `order.created` until after the cancellation, and in a race an order is both
/// rejected and canceled. So the first event creates the row, and no event makes a void invoice valid again.
let cancellation: WorkerProgram<Void> = WorkerProgram(
    service: "invoices",
    summary: "keeps invoices",
    migrations: [
        Migration("invoices-1", sql: "CREATE TABLE invoices (order_id TEXT PRIMARY KEY, state TEXT NOT NULL)")
    ]
) { worker in
    worker.on(Order.Created.self) { order, tx in
        let added = try tx.execute(
            sql: "INSERT INTO invoices (order_id, state) VALUES (\(order.id), 'open') ON CONFLICT DO NOTHING"
        )
        return .done(added == 1 ? "Invoice opened" : "No invoice needed")
    }
    worker.on(Order.Canceled.self) { event, tx in try voidInvoice(of: event.order, in: tx) }
    worker.on(Order.Rejected.self) { event, tx in try voidInvoice(of: event.order, in: tx) }
}

private func voidInvoice(of order: Order, in tx: Transaction) throws -> HandlerResult {
    try tx.execute(
        sql: """
            INSERT INTO invoices (order_id, state) VALUES (\(order.id), 'void')
            ON CONFLICT (order_id) DO UPDATE SET state = 'void'
            """
    )
    return .done("Invoice voided")
}
