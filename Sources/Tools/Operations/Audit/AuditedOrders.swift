import OrderEvents

/// Derives the expected sums and statuses from the events and the receipts, which it accepts in any order.
struct AuditedOrders {
    /// The effect of an order in one service.
    private struct Effect {
        var isApplied: Bool = false
        var isUndone: Bool = false

        var count: Int64 { isApplied && !isUndone ? 1 : 0 }
    }

    /// A few bytes, because there is one for each order in the event log.
    private struct Facts {
        var stock: Effect = Effect()
        var revenue: Effect = Effect()
        /// According to inventory's receipt.
        var decision: OrderStatus?
        /// As the order service has listed it with the order's first event.
        var status: OrderStatus?
        var hasRejectionEvent: Bool = false
        var hasCancellationEvent: Bool = false
    }

    private(set) var sums: AuditSums = AuditSums()
    private(set) var payments: PaymentAudit = PaymentAudit()
    private var orders: [UUIDv7: Facts] = [:]

    var oldestID: UUIDv7? { orders.keys.min() }

    /// The oldest order whose status was not the expected one when its event was read.
    var oldestUnconfirmedID: UUIDv7? {
        orders.lazy.filter { id, facts in expectedStatus(insteadOf: facts.status, of: id) != nil }.map(\.key).min()
    }

    /// Whether inventory has rejected an order, but the event log does not contain the rejection yet.
    var lacksRejections: Bool { orders.values.contains { $0.decision == .rejected && !$0.hasRejectionEvent } }

    /// The status that an order should have instead; nil if its status is right, or if inventory has not decided.
    func expectedStatus(insteadOf status: OrderStatus?, of order: UUIDv7) -> OrderStatus? {
        let expected: OrderStatus? = orders[order].flatMap { $0.hasCancellationEvent ? .canceled : $0.decision }
        // An order can be canceled at any time, also during the audit.
        return status?.decision == expected || status == .canceled ? nil : expected
    }

    mutating func record(_ event: LoggedEvent) {
        guard let id = UUIDv7(event.subject) else { return }
        payments.record(event)
        if event.type == Order.Created.eventType { orders[id, default: Facts()].status = event.orderStatus }
        if event.type == Order.Rejected.eventType { orders[id, default: Facts()].hasRejectionEvent = true }
        if event.type == Order.Canceled.eventType { orders[id, default: Facts()].hasCancellationEvent = true }
    }

    mutating func recordReceipt(for event: LoggedEvent, of service: String, isDone: Bool) {
        guard AuditSums.services.contains(service), let id = UUIDv7(event.subject) else { return }
        guard event.type != Order.Shipped.eventType else { return }
        let isOrder = event.type == Order.Created.eventType
        var facts = orders[id] ?? Facts()
        let before = service == StandardService.inventory.name ? facts.stock : facts.revenue
        var effect = before
        if isOrder { effect.isApplied = isDone } else if isDone { effect.isUndone = true }
        if effect.count != before.count { sums.add(event, service, sign: effect.count - before.count) }
        if service == StandardService.inventory.name { facts.stock = effect } else { facts.revenue = effect }
        if service == StandardService.inventory.name, isOrder { facts.decision = isDone ? .reserved : .rejected }
        orders[id] = facts
    }
}
