import OrderEvents

/// The audit's third question: do the stock and the statistics equal the sums of the orders that have receipts?
struct SumComparison {
    /// What can cause a difference although each event took effect exactly once.
    struct Doubts {
        var hasChanged: Bool = false
        var lacksRejections: Bool = false
        var isPruned: Bool = false
        var servicesWithEdits: Set<String> = []

        /// Nil if the difference is a finding.
        func reason(toIgnore kind: AuditReport.Category, at service: String) -> String? {
            if hasChanged { return "its data changed during the audit" }
            if service == StandardService.analytics.name, kind == .missing, lacksRejections {
                return "some rejections are not in the event log"
            }
            if isPruned { return "old events were deleted" }
            if servicesWithEdits.contains(service) { return "it handled edited events" }
            return servicesWithEdits.contains(StandardService.inventory.name)
                ? "inventory may have rejected edited events" : nil
        }
    }

    let scope: AuditScope
    /// The sums of the services at the start of the audit.
    let sums: AuditSums
    /// The id of the last event that was compared.
    let lastEvent: String?
    let unhandled: UnhandledEvents

    func compare(with orders: AuditedOrders, _ report: inout AuditReport) async throws {
        let differences = sums.differences(from: orders.sums)
        guard !differences.isEmpty else { return }
        let doubts = Doubts(
            hasChanged: try await hasChanged(),
            lacksRejections: orders.lacksRejections,
            isPruned: scope.isPruned,
            servicesWithEdits: Set(unhandled.editedCopies.keys)
        )
        // One line per cause, because one basket can change 2,000 sums.
        var inconclusive: [String: [String]] = [:]
        for (kind, service, detail) in differences {
            if let reason = doubts.reason(toIgnore: kind, at: service) {
                inconclusive["\(service), because \(reason)", default: []].append(detail)
            } else {
                report.add(kind, service, nil, detail)
            }
        }
        for (cause, details) in inconclusive.sorted(by: { $0.key < $1.key }) {
            let others = details.count > 1 ? " (and \(counted(details.count - 1, "other difference")))" : ""
            report.notJudged.append("\(cause): \(details[0])\(others)")
        }
    }

    /// Equal sums are not sufficient, because a cancellation can return what another order took during the audit.
    private func hasChanged() async throws -> Bool {
        guard try await AuditSums.read(scope.client, scope.services) == sums,
            try await scope.client.firstEvent(EventQuery(), after: lastEvent) == nil,
            // The last id may be one that a publisher chose, which says nothing about the time.
            try await scope.client.firstEvent(EventQuery(since: scope.period.end.text), after: scope.period.endID)
                == nil
        else { return true }
        for (service, events) in unhandled.open where AuditSums.services.contains(service) {
            var reader = scope.receipts(of: service, after: events.first?.previous)
            for event in events where try await reader.receipt(for: event.event.id).state != nil { return true }
        }
        return false
    }
}
