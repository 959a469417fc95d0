import OrderEvents
import ServiceKit

/// The audit's second question: why does a receipt have no event in the log?
struct UnmatchedReceipts {
    typealias Entry = (service: String, event: String)

    /// Those whose event should be in the log.
    var suspects: [Entry] = []
    /// The ids that the order service cannot have created, by service.
    private(set) var foreign: [String: [String]] = [:]

    /// - Parameter isBetweenEvents: If false, only an id with a time in the audited period can be that of a lost event.
    mutating func add(_ ids: [String], of service: String, isBetweenEvents: Bool, _ scope: AuditScope) {
        let isStandard = StandardService.names.contains(service)
        // Timers have receipts, but are not in the log.
        guard isStandard || !scope.hasTimers(service) else { return }
        for id in ids {
            if isBetweenEvents || RetentionHorizon(scope.period.end).covers(id) {
                suspects.append((service, id))
            } else if isStandard, !RetentionHorizon(.now).covers(id) {
                foreign[service, default: []].append(id)
            }
        }
    }

    /// Looks for the events twice, because a rejection reaches the log through a queue, and so can follow its receipt.
    func checkSuspects(
        except editedCopies: [String: Set<String>],
        _ scope: AuditScope,
        _ report: inout AuditReport
    ) async throws {
        var receipts = suspects.filter { editedCopies[$0.service]?.contains($0.event) != true }
        var hasBacklog = false
        for attempt in 0...1 where !receipts.isEmpty {
            if attempt > 0 {
                try await Task.sleep(for: .seconds(BrokerStatistics.secondsForAudit))
                if scope.readsQueues {
                    hasBacklog = try await ServiceQueues.orderServiceHasBacklog(scope.client.location)
                }
            }
            let missing = try await missingEvents(among: Set(receipts.map(\.event)), scope)
            receipts.removeAll { !missing.contains($0.event) }
        }
        Self.judge(receipts, hasBacklog: hasBacklog, &report)
    }

    /// - Parameter hasBacklog: Whether the events may still be in the queue of the order service.
    static func judge(_ receipts: [Entry], hasBacklog: Bool, _ report: inout AuditReport) {
        guard receipts.isEmpty || !hasBacklog else {
            return report.notJudged.append(
                "\(OrderEvents.orderService), because its queue is not empty: "
                    + "\(counted(receipts.count, "receipt")) without an event"
            )
        }
        for (service, unmatched) in Dictionary(grouping: receipts, by: \.service).sorted(by: { $0.key < $1.key }) {
            guard StandardService.names.contains(service) else {
                report.notJudged.append(
                    "\(service), because it may handle events that the log does not keep: "
                        + "\(counted(unmatched.count, "receipt")) without an event"
                )
                continue
            }
            for (_, event) in unmatched {
                report.add(.double, service, nil, "receipt for event \(event), which does not exist")
            }
        }
    }

    /// Such a receipt is a finding only if the report shows a doubled effect at its service. An invented order changes the
    /// sums, whereas an event of a real order with a new id has no effect.
    func checkForeign(_ scope: AuditScope, _ report: inout AuditReport) async throws {
        let missing: Set<String> = try await missingEvents(among: Set(foreign.values.joined()), scope)
        for (service, ids) in foreign.sorted(by: { $0.key < $1.key }) {
            let ids: [String] = ids.filter(missing.contains)
            if report.findings.contains(where: { $0.service == service && $0.kind == .double }) {
                for id in ids { report.add(.double, service, nil, "receipt for event \(id), which does not exist") }
            } else if !ids.isEmpty {
                report.hints.append(
                    "\(service) has handled \(counted(ids.count, "event")) that the order service did not publish: "
                        + ids.prefix(10).joined(separator: ", ")
                )
            }
        }
    }

    /// After the loss of a database, there are too many ids for one request each.
    private func missingEvents(among ids: Set<String>, _ scope: AuditScope) async throws -> Set<String> {
        var missing = ids
        guard ids.count > LoggedEvent.pageSize else {
            for id in ids where try await scope.client.event(id) != nil { missing.remove(id) }
            return missing
        }
        let last = ids.max() ?? ""
        for try await page in scope.client.eventPages(EventQuery(), after: scope.period.firstID) {
            missing.subtract(page.events.map(\.id))
            guard let next = page.next, next < last else { break }
        }
        return missing
    }
}
