package import OrderEvents
package import RabbitMQ

// After inventory has lost data, it must not decide again: the shop may have shipped the order, or told the customer
// that it is rejected. So an `order.created` that is sent again carries the status that the order service has stored.

private let decisions: [OrderStatus] = [.reserved, .rejected, .canceled]

extension OutgoingMessage {
    /// Does nothing if the message is not an `order.created`, or if the status is not a decision.
    package mutating func addDecision(_ status: OrderStatus?) {
        guard let status = status?.decision, decisions.contains(status),
            properties.event(body: body).type == Order.Created.eventType
        else { return }
        properties.headers[EventHeaders.decision] = .string(status.rawValue)
    }
}
