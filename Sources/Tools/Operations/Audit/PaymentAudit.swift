import OrderEvents
import RabbitMQ
import ServiceKit

/// Compares the sums of each order with its payments and refunds in the event log.
struct PaymentAudit {
    private var events: [String: [PaymentEvent]] = [:]

    mutating func record(_ event: LoggedEvent) {
        if let payment = PaymentEvent(type: event.type, data: event.data) {
            events[event.subject, default: []].append(payment)
        }
    }

    func check(_ listed: ListedOrder, _ client: ServiceClient, _ report: inout AuditReport) async throws {
        guard difference(listed) != nil else { return }
        // A payment may have arrived since the log was read.
        let id: String = listed.order.id
        var (current, next): (PaymentAudit, String?) = (PaymentAudit(), nil)
        repeat {
            let page = try await client.events(EventQuery(subject: id), after: next, limit: LoggedEvent.pageSize)
            for event in page.events { current.record(event) }
            next = page.next
        } while next != nil
        guard let (kind, detail) = current.difference(listed),
            try await client.json("/orders/\(id)").map(ListedOrder.init)?.payment == listed.payment
        else { return }
        let first: LoggedEvent? =
            try await client.events(EventQuery(type: Order.Created.eventType, subject: id), after: nil, limit: 1).events
            .first
        // Without the order's first event, retention may have deleted payments, too.
        if first != nil { report.add(kind, Topology.orderServiceName, id, detail) }
    }

    private func difference(_ listed: ListedOrder) -> (AuditReport.State, String)? {
        guard let stored = listed.payment else { return nil }
        let own: [PaymentEvent] = events[listed.order.id] ?? []
        var sums: PaymentEvent.Sums = PaymentEvent.Sums()
        for event in own where !event.refundsRest {
            sums.add(event, total: listed.order.total, currency: listed.order.currency)
        }
        let logged: OrderPayment = OrderPayment(stored.status, sums)
        // What a refund without an amount has added depends on the order of arrival, which the log does not keep.
        let rest: Int64 = own.contains(where: \.refundsRest) ? logged.paid.minorUnits : 0
        if stored.paid == logged.paid, (0...rest).contains(stored.refunded.minorUnits - logged.refunded.minorUnits) {
            return nil
        }
        return (
            stored.paid < logged.paid || stored.refunded < logged.refunded ? .missing : .double,
            "the payment sums are \(stored.paid) paid and \(stored.refunded) refunded, but the events have \(logged.paid) and \(logged.refunded)"
        )
    }
}
