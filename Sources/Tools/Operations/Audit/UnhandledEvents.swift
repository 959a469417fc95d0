import OrderEvents
import ServiceKit

/// The audit's first question: where are the events that have no receipt?
///
/// They may have been handled in the meantime, discarded, skipped or edited. As in `doctor`, ``JobPlaceFacts`` and
/// ``LossVerdict`` decide about the rest. The audit reads the facts itself, because it prints more than ``JobPlaceReader``
/// collects: the state in each receipt, the reason for each dead letter, and the result of each edited copy.
struct UnhandledEvents {
    /// An event with the id of the one before it, after which its receipt would be listed.
    typealias Entry = (event: LoggedEvent, previous: String?)

    /// By service, in the order of their ids.
    var open: [String: [Entry]] = [:]
    /// The ids of the copies that an operator has sent with an edited body, by service.
    private(set) var editedCopies: [String: Set<String>] = [:]
    private var unexpected = UnexpectedEvents()
    /// Nil if the dashboard has no database, or if it cannot be read.
    private var repairs: RepairHistory?
    /// The repairs are read only when the first event without a receipt is found.
    private var hasReadRepairs: Bool = false

    /// Reports each open event of the service. While some seem lost or edited, it waits until the broker's statistics are
    /// current.
    ///
    /// - Parameter unmatchedReceipts: The number of its receipts without an event, each of which can be that of an edited copy.
    mutating func locate(
        at service: String,
        unmatchedReceipts: Int,
        in scope: AuditScope,
        orders: inout AuditedOrders,
        report: inout AuditReport
    ) async throws {
        defer { report.hints += unexpected.hints(for: service, report.installation) }
        var reading: Reading? = try await read(service, in: scope, report: &report)
        for _ in 0..<BrokerStatistics.secondsForAudit {
            guard let last = reading, !last.lost.isEmpty || unmatchedReceipts > 0 else { break }
            try await Task.sleep(for: .seconds(1))
            try await readReceiptsAgain(of: service, in: scope, orders: &orders, report: &report)
            reading = try await read(service, in: scope, report: &report)
        }
        guard var reading else { return }
        let limit: Int = max(reading.lost.count, unmatchedReceipts)
        try await removeSkippedAndEdited(from: &reading, limit: limit, client: scope.client, report: &report)
        noteUnreadQueues(in: reading, report: &report)
        for event in reading.lost.isEmpty ? [] : reading.queuedOrMissing {
            reading.lastOutcomes[event.id] = try await scope.client.reports(about: event, of: service).last
        }
        // The outcomes can change which events are presumed to be lost.
        removeUnexpected(from: &reading, in: scope)
        reading.add(to: &report)
    }

    /// Also removes the open events that are discarded, or older than their handler. Returns nil if all have a receipt.
    private mutating func read(
        _ service: String,
        in scope: AuditScope,
        report: inout AuditReport
    ) async throws -> Reading? {
        guard let entries = open[service] else { return nil }
        let queues: ServiceQueues = try await scope.queues(of: service)
        await readRepairs(at: scope.client.location, &report)
        let kept = withoutDiscarded(entries, of: service, dead: queues.dead, &report)
        var reading = Reading(service: service, queues: queues, events: kept.map(\.event))
        open[service] = kept
        removeUnexpected(from: &reading, in: scope)
        return reading
    }

    private mutating func removeUnexpected(from reading: inout Reading, in scope: AuditScope) {
        let service: String = reading.service
        let removed: [LoggedEvent] = reading.removeLostEvents { !scope.isExpected($0, by: service) }
        for event in removed { unexpected.add(event, at: service) }
        let ids = Set(removed.map(\.id))
        open[service]?.removeAll { ids.contains($0.event.id) }
    }

    /// - Parameter receipt: The state in the event's receipt; nil if it has none.
    mutating func record(
        _ receipt: String?,
        for entry: Entry,
        at service: String,
        _ orders: inout AuditedOrders,
        _ report: inout AuditReport
    ) {
        guard let receipt else {
            // A service that was added late lacks a receipt for most events, and only the sums need the bodies.
            var entry = entry
            if !AuditSums.services.contains(service) { entry.event.data = .null }
            return open[service, default: []].append(entry)
        }
        unexpected.noteReceipt(for: entry.event, at: service)
        report.count(receipt == "done" ? .done : .refused, service)
        orders.recordReceipt(for: entry.event, of: service, isDone: receipt == "done")
    }

    private mutating func readReceiptsAgain(
        of service: String,
        in scope: AuditScope,
        orders: inout AuditedOrders,
        report: inout AuditReport
    ) async throws {
        let entries = open.removeValue(forKey: service) ?? []
        var reader = scope.receipts(of: service, after: entries.first?.previous)
        for entry in entries {
            record(try await reader.receipt(for: entry.event.id).state, for: entry, at: service, &orders, &report)
        }
    }

    private mutating func readRepairs(at location: SystemLocation, _ report: inout AuditReport) async {
        guard !hasReadRepairs else { return }
        hasReadRepairs = true
        do {
            repairs = try await location.repairHistory()
        } catch {
            report.notJudged.append("discarded events count as missing, because DASHBOARD_DATABASE cannot be read")
        }
    }

    private func withoutDiscarded(
        _ entries: [Entry],
        of service: String,
        dead: [String: String],
        _ report: inout AuditReport
    ) -> [Entry] {
        let facts = JobPlaceFacts(service: service, deadLetters: Set(dead.keys), repairs: repairs)
        var rest: [Entry] = []
        var undecided: [String] = []
        for (event, previous) in entries {
            guard facts.place(of: event.id) == .discarded else {
                rest.append((event, previous))
                continue
            }
            report.count(.discarded, service)
            let isDecision: Bool = service == StandardService.inventory.name && event.type == Order.Created.eventType
            if isDecision, event.orderStatus == .accepted { undecided.append(event.subject) }
        }
        let installation: Installation = report.installation
        report.hints += undecided.prefix(AuditReport.maxListed)
            .map {
                "Order \($0) is neither reserved nor rejected, because its dead letter was discarded. Run: "
                    + installation.adapted("orderctl cancel \($0)")
            }
        if undecided.count > AuditReport.maxListed {
            let list: String = installation.adapted("orderctl orders --status accepted")
            report.hints.append("… \(undecided.count) such orders in total; see: \(list)")
        }
        return rest
    }

    /// Reports up to `limit` events that were skipped or edited. Each event costs a request.
    private mutating func removeSkippedAndEdited(
        from reading: inout Reading,
        limit: Int,
        client: ServiceClient,
        report: inout AuditReport
    ) async throws {
        let service: String = reading.service
        var explained: Set<String> = []
        for event in reading.queuedOrMissing where explained.count < limit {
            // The journey also shows the copies of which `repairs` has no record.
            let recordedCopy: String? = repairs?.lastCopy(of: event.id, for: service)
            guard let last = try await client.reports(about: event, of: service, copy: recordedCopy).last,
                reading.countIfSkippedOrEdited(event, lastOutcome: last, in: &report)
            else { continue }
            explained.insert(event.id)
            if last.state != .skipped, let copy = last.eventId { editedCopies[service, default: []].insert(copy) }
        }
        reading.events.removeAll { explained.contains($0.id) }
    }

    private func noteUnreadQueues(in reading: Reading, report: inout AuditReport) {
        guard !reading.queues.skipped.isEmpty else { return }
        let names: String = reading.queues.skipped.joined(separator: " or ")
        report.notChecked.append("some queues of \(reading.service)")
        report.notJudged.append(
            "\(reading.service), because the broker login cannot read \(names); events that are there count as missing"
        )
    }
}

extension UnhandledEvents {
    /// One look at the open events of a service, and at its queues.
    struct Reading {
        let service: String
        let queues: ServiceQueues
        /// In the order of their ids.
        var events: [LoggedEvent]
        /// By the id of the event. They are needed only if some events are lost.
        var lastOutcomes: [String: Journey.Entry] = [:]

        var queuedOrMissing: [LoggedEvent] {
            let facts = JobPlaceFacts(service: service, deadLetters: Set(queues.dead.keys))
            return events.filter { !$0.isPending && facts.place(of: $0.id) == .queuedOrMissing }
        }

        /// Queues can be counted, but not searched, so this is a presumption: a purge removes the oldest messages, and
        /// leaves those in the retry queues.
        var lost: [LoggedEvent] {
            let open: [LoggedEvent] = retryingLast(queuedOrMissing)
            let verdict = LossVerdict(open: Set(open.map(\.id)), readings: [.init(atMost: queues.waiting)])
            return Array(open.prefix(verdict.count))
        }

        /// Returns the removed events.
        mutating func removeLostEvents(where isExcused: (LoggedEvent) -> Bool) -> [LoggedEvent] {
            let removed: [LoggedEvent] = lost.filter(isExcused)
            let ids = Set(removed.map(\.id))
            events.removeAll { ids.contains($0.id) }
            return removed
        }

        /// Returns false unless the event needs no receipt, because a filter has skipped it, or a copy has replaced it.
        func countIfSkippedOrEdited(
            _ event: LoggedEvent,
            lastOutcome: Journey.Entry,
            in report: inout AuditReport
        ) -> Bool {
            let id: String = lastOutcome.eventId ?? event.id
            switch lastOutcome.state {
            case .skipped: report.count(.skipped, service)
            case .done where id != event.id: report.count(.done, service)
            case .rejected where id != event.id: report.count(.refused, service)
            default:
                guard let reason = queues.dead[id] else { return false }
                report.count(.dead, service, event.subject, reason)
            }
            return true
        }

        func add(to report: inout AuditReport) {
            let lostEvents: [LoggedEvent] = lost
            let lostIDs = Set(lostEvents.map(\.id))
            let isCertain: Bool = lostEvents.isEmpty || queues.waiting == 0 || countsAgreeWithOutcomes
            for event in retryingLast(events) where !lostIDs.contains(event.id) {
                let order: String? = isCertain ? event.subject : nil
                // The outbox publishes an unconfirmed event again, even if it is a dead letter.
                if event.isPending {
                    report.count(.waiting, service, order, "not published yet")
                } else if let reason = queues.dead[event.id] {
                    report.count(.dead, service, event.subject, reason)
                } else {
                    report.count(.waiting, service, order, "in a queue")
                }
            }
            if isCertain {
                addLoss(of: lostEvents, to: &report)
            } else {
                addLoss(of: lostEvents.count, among: queuedOrMissing, to: &report)
            }
        }

        /// If not, only the number of lost events is known.
        private var countsAgreeWithOutcomes: Bool {
            events.count(where: isRetrying) == queues.retrying && queues.waiting == queues.retrying + queues.ready
        }

        private func isRetrying(_ event: LoggedEvent) -> Bool { lastOutcomes[event.id]?.state == .retrying }

        private func retryingLast(_ events: [LoggedEvent]) -> [LoggedEvent] {
            events.filter { !isRetrying($0) } + events.filter(isRetrying)
        }

        private func addLoss(of lost: [LoggedEvent], to report: inout AuditReport) {
            for event in lost {
                let name: String = UUIDv7(event.subject) == nil ? "\(event.type) \(event.id)" : event.type
                var detail = "\(name) was published, but there is no receipt and no message in a queue"
                if let last = lastOutcomes[event.id] {
                    detail += "; last reported as \(last.stateText): \(last.detail ?? "-")"
                }
                report.add(.missing, service, event.subject.isEmpty ? nil : event.subject, detail)
            }
            addHintToReplay(lost, to: &report)
        }

        private func addLoss(of count: Int, among suspects: [LoggedEvent], to report: inout AuditReport) {
            let detail: String =
                "the queues have only \(queues.waiting) of \(suspects.count) events without a receipt; "
                + "the audit cannot tell which are lost"
            for _ in 0..<count { report.add(.missing, service, nil, detail) }
            addHintToReplay(suspects, to: &report)
            report.hints.append(
                "First let the queues of \(service) drain, or the external calls of queued events can repeat."
            )
        }

        private func addHintToReplay(_ events: [LoggedEvent], to report: inout AuditReport) {
            guard let first = events.map(\.time).min(), let last = events.map(\.time).max() else { return }
            var selection = "--since \(first) --until \(last)"
            if events.count == 1, let order = UUIDv7(events[0].subject) { selection = "--order \(order)" }
            let replay = report.installation.adapted("orderctl events replay --to \(service) \(selection) --missing")
            report.hints.append("To send the missing events again, run: \(replay)")
        }
    }
}
