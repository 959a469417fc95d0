import OrderEvents
import ServiceKit

/// Ships an order when it is reserved and paid, and cancels it if no payment arrives in time.
///
///     order.reserved, payment.completed ▶ Check ▶ Booking ▶ the carrier ▶ Shipment ▶ POST /orders/{id}/ship
///     order.created ▶ Deadline ▶ POST /orders/{id}/cancel, unless it has a payment
///
/// Events can be late or replayed, so they only set timers. ``Steps`` handles those, and asks the order service first.
@main
enum FulfillmentWorker {
    static func main() async { await program.main() }

    static let program: WorkerProgram<Settings> = WorkerProgram(
        service: "fulfillment",
        summary: "ships the orders that are reserved and paid, and cancels unpaid ones",
        migrations: Facts.migrations,
        settings: Settings.init
    ) { settings, worker in
        worker.expireOrders(in: "fulfillments", id: "order_id")
        worker.compareWithOtherWorkers("carrier.url", settings.carrierURL, isSecret: true)
        worker.compareWithOtherWorkers("shipping.manual", "\(settings.isManual)")
        worker.compareWithOtherWorkers("payment.require", settings.requirement.rawValue)
        worker.compareWithOtherWorkers("payment.deadline", "\(settings.deadline)")
        worker.compareWithOtherWorkers("payment.grace", "\(settings.grace)")
        followOrders(settings, worker)
        Steps(settings: settings, database: worker.database).add(to: worker)
    }

    private static func followOrders(_ settings: Settings, _ worker: WorkerSetup) {
        worker.on(Order.Created.self) { order, tx, context in
            // Other replays include orders from before this service, which may be delivered without a reported payment.
            guard !context.isReplayed || context.wasMissing else { return .done("A replayed order gets no deadline") }
            let facts = try Facts(of: order.id, in: tx)
            guard order.total.minorUnits > 0, !facts.isPaid, facts.endedBy == nil else { return .done }
            let start: Timestamp = context.wasMissing ? .now : Timestamp(order.createdAt) ?? .now
            let deadline = start + settings.deadline
            try tx.schedule(Deadline(orderID: order.id, dueAt: deadline), at: deadline, key: order.id)
            return .done("Waiting for the payment until \(deadline.text)")
        }
        worker.on(Order.Reserved.self) { order, tx, context in
            try Facts.change(of: order.id, in: tx) { facts in
                facts.isReserved = true
                let mayBePaid: Bool = facts.isPaid || order.total.minorUnits == 0 || context.isReplayed
                if mayBePaid, !settings.isManual { try Check(orderID: order.id).schedule(in: tx) }
                return .done("Reserved")
            }
        }
        worker.on(Payment.self) { _, tx, context in
            guard let id = context.orderID else {
                return .deadLetter("the subject of the payment is not the id of an order")
            }
            if OrderPayment.isZero(eventBody: context.envelope.body) { return .done("A payment of 0 changes nothing") }
            return try Facts.change(of: id, in: tx) { facts in
                guard facts.endedBy == nil || facts.isShipped else { return .deadLetter(requestForRefund(facts)) }
                facts.isPaid = true
                try tx.cancelScheduled(Deadline.self, key: id)
                if !settings.isManual { try Check(orderID: id, paymentID: context.eventID).schedule(in: tx) }
                return .done("Payment received")
            }
        }
        worker.on(Refund.self) { _, tx, context in
            guard let id = context.orderID else { return .done("Refund received") }
            try Facts.change(of: id, in: tx) { facts in
                facts.lastRefund = context.eventID
                // It may replace a refund whose amount was unknown.
                guard facts.isReserved, !facts.hasBooking, facts.endedBy == nil, !settings.isManual else { return }
                try Check(orderID: id, paymentID: context.eventID).schedule(in: tx)
            }
            return .done("Refund received")
        }
        worker.on(Order.Canceled.self) { order, tx, context in try end(order.id, by: context, in: tx) }
        worker.on(Order.Rejected.self) { order, tx, context in try end(order.id, by: context, in: tx) }
        worker.on(Order.Shipped.self) { order, tx, context in try end(order.id, by: context, in: tx) }
    }

    private static func requestForRefund(_ facts: Facts) -> String {
        "the order is paid, but canceled or rejected: refund the payment"
            + (facts.lastRefund == nil ? "" : ", unless the earlier refund was for all of it")
    }

    private static func end(_ id: String, by event: EventContext, in tx: Transaction) throws -> HandlerResult {
        try Facts.change(of: id, in: tx) { facts in
            guard facts.endedBy == nil || facts.endedBy == event.eventID else { return .done }
            (facts.endedBy, facts.isShipped) = (event.eventID, event.eventType == Order.Shipped.eventType)
            try tx.cancelScheduled(Deadline.self, key: id)
            try tx.cancelScheduled(Booking.self, key: id)
            return facts.isPaid && !facts.isShipped ? tx.deadLetterKeepingWrites(requestForRefund(facts)) : .done
        }
    }
}

extension EventContext {
    fileprivate var orderID: String? { envelope.subject.flatMap { UUIDv7($0) }?.description }
}
