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
    /// How many events are older than their handler, by service.
    private var earlierEvents: [String: Int] = [:]
    /// Nil if the dashboard has no database, or if it cannot be read.
    private var repairs: RepairHistory?
    /// The repairs are read only when the first event without a receipt is found.
    private var hasReadRepairs: Bool = false

    /// One look at the open events of a service, and at its queues.
    private struct Reading {
        let service: String
        let queues: ServiceQueues
        var events: [LoggedEvent]
        /// How many of the events are in no queue.
        let missing: Int

        var candidates: [LoggedEvent] { UnhandledVerdict.candidates(among: events, of: service, in: queues) }
    }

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
        defer { addHintOnEarlierEvents(of: service, to: &report) }
        var reading: Reading? = try await read(service, in: scope, report: &report)
        for _ in 0..<BrokerStatistics.secondsForAudit {
            guard let last = reading, last.missing > 0 || unmatchedReceipts > 0 else { break }
            try await Task.sleep(for: .seconds(1))
            try await readReceiptsAgain(of: service, in: scope, orders: &orders, report: &report)
            reading = try await read(service, in: scope, report: &report)
        }
        guard var reading else { return }
        let limit: Int = max(reading.missing, unmatchedReceipts)
        try await removeSkippedAndEdited(from: &reading, limit: limit, client: scope.client, report: &report)
        noteUnreadQueues(in: reading, report: &report)
        try await verdict(on: reading, client: scope.client).add(to: &report)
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
        let (expected, missing) = Self.expected(among: kept, in: queues) { scope.isExpected($0, by: service) }
        earlierEvents[service, default: 0] += kept.count - expected.count
        open[service] = expected
        return Reading(service: service, queues: queues, events: expected.map(\.event), missing: missing)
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

    private func addHintOnEarlierEvents(of service: String, to report: inout AuditReport) {
        guard let count = earlierEvents[service], count > 0 else { return }
        let replay: String = report.installation.adapted("orderctl events replay --to \(service) --type <type>")
        report.hints.append(
            "\(service) has not handled \(counted(count, "event")) from before it had a handler for the type. "
                + "If it needs them, run: \(replay)"
        )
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
        for event in reading.candidates where explained.count < limit {
            let copy: String? = repairs?.lastCopy(of: event.id, for: service)
            guard let last = try await client.reports(about: event, of: service, copy: copy).last,
                let place = PresumedPlace.of(event.id, after: last, in: reading.queues)
            else { continue }
            explained.insert(event.id)
            report.count(at: place, service, event.subject)
            if place != .skipped, let id = last.eventId { editedCopies[service, default: []].insert(id) }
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

    /// Reads the last outcomes of the events only if the queues have too few messages.
    private func verdict(on reading: Reading, client: ServiceClient) async throws -> UnhandledVerdict {
        let candidates: [LoggedEvent] = reading.candidates
        var outcomes: [String: Journey.Entry] = [:]
        for event in candidates where candidates.count > reading.queues.waiting {
            outcomes[event.id] = try await client.reports(about: event, of: reading.service).last
        }
        return UnhandledVerdict(reading.events, of: reading.service, in: reading.queues, lastOutcomes: outcomes)
    }
}
