import OrderEvents
import ServiceKit

struct PaymentCharged: EventPayload, Codable {
    static let eventType: String = "payment.charged"

    var orderID: String
    var amount: Money
    var currency: String

    var subject: String { orderID }
}

/// A handler whose first attempt fails: the bank has not authorized the card yet. It never authorizes 100,000 or more.
///
/// The event returns to this service after 1 s, 5 s, 30 s, 2 min and 10 min (`retry.delays`), and then becomes a dead
/// letter. Other services do not receive it again. For a server that fails, see `Billing.swift`.
let retry = WorkerProgram(service: "payment", summary: "charges credit cards") { worker in
    worker.onExternal(Order.Created.self, timeout: .seconds(10)) { order, context in
        let isAuthorized: Bool = context.attempt > 1 && order.total.minorUnits < 10_000_000
        guard isAuthorized else { return .retry("the card is not authorized yet") }
        // After a crash, the event is delivered again. The bank must recognize the payment by the event's id.
        context.publish(PaymentCharged(orderID: order.id, amount: order.total, currency: order.currency))
        let amount = order.total.decimalText(in: order.currency)
        return .done("Charged \(amount) \(order.currency), payment \(context.eventID)")
    }
}
