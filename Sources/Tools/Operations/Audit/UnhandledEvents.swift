import OrderEvents
import ServiceKit

/// The audit's first question: where are the events that have no receipt?
///
/// They may have been handled in the meantime, discarded, skipped or edited. ``UnhandledVerdict`` decides about the rest.
struct UnhandledEvents {
    /// An event with the id of the one before it, after which its receipt would be listed.
    typealias Entry = (event: LoggedEvent, previous: String?)

    /// By service, in the order of their ids.
    var open: [String: [Entry]] = [:]
    /// The ids of the copies that an operator has sent with an edited body, by service.
    private(set) var editedCopies: [String: Set<String>] = [:]
    /// Nil if the dashboard has no database, or if it cannot be read.
    private var repairs: RepairHistory?
    /// The repairs are read only when the first event without a receipt is found.
    private var hasReadRepairs: Bool = false

    /// Reports each open event of the service. If some seem lost, it first waits until the broker's statistics are current.
    ///
    /// - Parameter unmatchedReceipts: The number of its receipts without an event, each of which can be that of a copy.
    mutating func locate(
        at service: String,
        unmatchedReceipts: Int,
        _ scope: AuditScope,
        _ orders: inout AuditedOrders,
        _ report: inout AuditReport
    ) async throws {
        var earlier = 0
        defer {
            if earlier > 0 {
                report.hints.append(Self.hint(onEarlierEvents: earlier, of: service, report.installation))
            }
        }
        for second in 0...BrokerStatistics.secondsForAudit {
            if second > 0 {
                try await Task.sleep(for: .seconds(1))
                try await readReceiptsAgain(of: service, scope, &orders, &report)
            }
            guard let entries = open[service] else { return }
            let queues: ServiceQueues = try await scope.queues(of: service)
            await readRepairs(at: scope.client.location, &report)
            let kept = withoutDiscarded(entries, of: service, dead: queues.dead, &report)
            let (expected, missing) = Self.expected(among: kept, in: queues) { scope.isExpected($0, by: service) }
            earlier += kept.count - expected.count
            open[service] = expected
            let unexplained = max(missing, unmatchedReceipts)
            guard unexplained == 0 || second == BrokerStatistics.secondsForAudit else { continue }
            let rest = try await explain(unexplained, among: expected.map(\.event), service, queues, scope, &report)
            return try await judge(rest, service, queues, scope, &report)
        }
    }

    /// Leaves out the events that only seem lost because they are older than their handler. If such an event is queued or
    /// dead, it stays.
    ///
    /// - Returns: The other events, and how many of them are missing.
    static func expected(
        among entries: [Entry],
        in queues: ServiceQueues,
        hadHandler: (LoggedEvent) -> Bool
    ) -> (entries: [Entry], missing: Int) {
        let placed = zip(entries, PresumedPlace.of(entries.map(\.event), in: queues))
            .filter { $1 != .missing || hadHandler($0.event) }
        return (placed.map(\.0), placed.count { $1 == .missing })
    }

    private static func hint(onEarlierEvents count: Int, of service: String, _ installation: Installation) -> String {
        "\(service) has not handled \(counted(count, "event")) from before it had a handler for the type. "
            + "If it needs them, run: " + installation.adapted("orderctl events replay --to \(service) --type <type>")
    }

    /// - Parameter receipt: The state in the event's receipt; nil if it has none.
    mutating func record(
        _ receipt: String?,
        for entry: Entry,
        at service: String,
        _ orders: inout AuditedOrders,
        _ report: inout AuditReport
    ) {
        guard let receipt else { return open[service, default: []].append(entry) }
        report.count(receipt == "done" ? .done : .refused, service)
        orders.recordReceipt(for: entry.event, of: service, isDone: receipt == "done")
    }

    private mutating func readReceiptsAgain(
        of service: String,
        _ scope: AuditScope,
        _ orders: inout AuditedOrders,
        _ report: inout AuditReport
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

    /// Reports up to `limit` events that were skipped or edited, and returns the others. Each event costs a request.
    private mutating func explain(
        _ limit: Int,
        among events: [LoggedEvent],
        _ service: String,
        _ queues: ServiceQueues,
        _ scope: AuditScope,
        _ report: inout AuditReport
    ) async throws -> [LoggedEvent] {
        var explained: Set<String> = []
        for event in UnhandledVerdict.candidates(among: events, of: service, in: queues) where explained.count < limit {
            let copy: String? = repairs?.lastCopy(of: event.id, for: service)
            guard let last = try await scope.client.reports(about: event, of: service, copy: copy).last,
                let place = PresumedPlace.of(event.id, after: last, in: queues)
            else { continue }
            explained.insert(event.id)
            report.count(at: place, service, event.subject)
            if place != .skipped, let id = last.eventId { editedCopies[service, default: []].insert(id) }
        }
        return events.filter { !explained.contains($0.id) }
    }

    private func judge(
        _ events: [LoggedEvent],
        _ service: String,
        _ queues: ServiceQueues,
        _ scope: AuditScope,
        _ report: inout AuditReport
    ) async throws {
        if !queues.skipped.isEmpty {
            report.notChecked.append("some queues of \(service)")
            report.notJudged.append(
                "\(service), because the broker login cannot read \(queues.skipped.joined(separator: " or ")); "
                    + "events that are there count as missing"
            )
        }
        let candidates = UnhandledVerdict.candidates(among: events, of: service, in: queues)
        var outcomes: [String: Journey.Entry] = [:]
        for event in candidates where candidates.count > queues.waiting {
            outcomes[event.id] = try await scope.client.reports(about: event, of: service).last
        }
        UnhandledVerdict(events, of: service, in: queues, lastOutcomes: outcomes).add(to: &report)
    }
}
