import OrderEvents
import ServiceKit

/// Compares the sums of each order with its payments and refunds in the event log.
struct PaymentAudit {
    private struct Reading: Hashable {
        var sums: PaymentEvent.Sums = PaymentEvent.Sums()
        var refundsRest: Bool = false
    }

    private static let maxReadings: Int = 1_000

    /// By order, all readings of each event.
    private var events: [String: [[PaymentEvent]]] = [:]

    mutating func record(_ event: LoggedEvent) {
        let readings = PaymentEvent.readings(type: event.type, data: event.data)
        if !readings.isEmpty { events[event.subject, default: []].append(readings) }
    }

    func check(_ listed: ListedOrder, _ client: ServiceClient, _ report: inout AuditReport) async throws {
        guard difference(listed) != nil else { return }
        // A payment may have arrived since the log was read.
        let id: String = listed.order.id
        var current = PaymentAudit()
        for try await page in client.eventPages(EventQuery(subject: id)) {
            for event in page.events { current.record(event) }
        }
        guard let (kind, detail) = current.difference(listed),
            try await client.order(id)?.decoded().payment == listed.payment
        else { return }
        let first = try await client.firstEvent(EventQuery(type: Order.Created.eventType, subject: id))
        // Without the order's first event, retention may have deleted payments, too.
        if first != nil { report.add(kind, OrderEvents.orderService, id, detail) }
    }

    private func difference(_ listed: ListedOrder) -> (AuditReport.Category, String)? {
        guard let stored = listed.payment else { return nil }
        func adding(_ event: PaymentEvent, to reading: Reading) -> Reading {
            guard !event.refundsRest else { return Reading(sums: reading.sums, refundsRest: true) }
            var result: Reading = reading
            result.sums.add(event, total: listed.order.total, currency: listed.order.currency)
            return result
        }
        var (current, possible): (Reading, Set<Reading>) = (Reading(), [Reading()])
        for event in events[listed.order.id] ?? [] {
            current = adding(event[0], to: current)
            possible = Set(possible.flatMap { reading in event.map { adding($0, to: reading) } })
            guard possible.count <= Self.maxReadings else { return nil }
        }
        for reading in possible where stored.paid.minorUnits == reading.sums.paid ?? 0 {
            // What a refund without an amount has added depends on the order of arrival, which the log does not keep.
            let rest: Int64 = reading.refundsRest ? stored.paid.minorUnits : 0
            if (0...rest).contains(stored.refunded.minorUnits - (reading.sums.refunded ?? 0)) { return nil }
        }
        let logged: OrderPayment = OrderPayment(stored.status, current.sums)
        return (
            stored.paid < logged.paid || stored.refunded < logged.refunded ? .missing : .double,
            "the payment sums are \(stored.paid) paid and \(stored.refunded) refunded, but the events have \(logged.paid) and \(logged.refunded)"
        )
    }
}
