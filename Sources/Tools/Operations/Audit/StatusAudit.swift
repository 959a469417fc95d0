import OrderEvents
import ServiceKit

/// Compares the status of each order with inventory's receipt, and its sums with its events. Both were read earlier.
struct StatusAudit {
    /// Three times the interval after which inventory repeats an unconfirmed decision.
    private static let timeout: Duration = .seconds(15)

    let client: ServiceClient
    let orders: AuditedOrders
    let readsQueues: Bool

    func run(_ report: inout AuditReport) async throws {
        var undecided: Set<UUIDv7> = []
        var unknown = 0
        // The events have shown the statuses, so only the sums of payments need all orders.
        let oldest: UUIDv7? = try await client.countsPayments() ? orders.oldestID : orders.oldestUnconfirmedID
        try await forEachOrder(from: oldest) { id, listed in
            try await orders.payments.check(listed, client, &report)
            let status: OrderStatus = listed.status
            guard let expected = orders.expectedStatus(insteadOf: status, of: id) else { return }
            switch (status, expected) {
            case (_, .canceled): add(id, "the status is \(status), but the order was canceled", to: &report)
            case (.accepted, _): undecided.insert(id)
            case (.unknown, _): unknown += 1
            default: add(id, "the status is \(status), but inventory has \(expected) the order", to: &report)
            }
        }
        if unknown > 0 {
            let remedy: String = report.installation.adapted(Self.remedy(forOrder: "<id>"))
            report.hints.append("The status of \(counted(unknown, "old order")) is unknown. To set it, run: \(remedy)")
        }
        try await waitForDecisions(undecided, &report)
    }

    /// A status follows its receipt through the broker, so it is lost only if it stays behind while nothing is queued.
    private func waitForDecisions(_ undecided: Set<UUIDv7>, _ report: inout AuditReport) async throws {
        let deadline = ContinuousClock.now + Self.timeout
        var undecided = undecided
        var (isLast, hasBacklog) = (false, false)
        while !undecided.isEmpty, !isLast {
            try await Task.sleep(for: .seconds(1))
            isLast = .now >= deadline
            if isLast, readsQueues, try await ServiceQueues.orderServiceHasBacklog(client.location) {
                hasBacklog = true
            }
            var rest: Set<UUIDv7> = []
            try await forEachOrder(from: undecided.min(), filters: [.status: "accepted"]) { id, _ in
                if undecided.contains(id) { rest.insert(id) }
            }
            // Decisions that arrive this late show a backlog in inventory's outbox.
            if rest.count < undecided.count, .now > deadline - Self.timeout / 2 { hasBacklog = true }
            undecided = rest
        }
        guard undecided.isEmpty || !hasBacklog else {
            return report.notJudged.append(
                "\(OrderEvents.orderService), because it is catching up: the status of "
                    + "\(counted(undecided.count, "order")) does not show inventory's decision yet"
            )
        }
        for id in undecided.sorted() {
            let remedy: String = report.installation.adapted(Self.remedy(forOrder: id.description))
            add(id, "the status is accepted, but inventory has decided; run: \(remedy)", to: &report)
        }
    }

    /// Inventory finds its receipt, and reports the same decision again.
    static func remedy(forOrder id: String) -> String { "orderctl events replay --to inventory --order \(id)" }

    private func add(_ order: UUIDv7, _ detail: String, to report: inout AuditReport) {
        report.add(.missing, OrderEvents.orderService, order.description, detail)
    }

    private func forEachOrder(
        from oldest: UUIDv7?,
        filters: OrderFilter.Values = [:],
        _ body: (UUIDv7, ListedOrder) async throws -> Void
    ) async throws {
        guard let oldest else { return }
        let pages = PrefetchedPages { [client] in try await client.orders(filters, after: $0, limit: 500) }
        for try await page in pages {
            for listed in page.orders {
                guard let id = UUIDv7(listed.order.id), id >= oldest else { return }
                try await body(id, listed)
            }
        }
    }
}
