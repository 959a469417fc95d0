import BrokerNode
package import OrderEvents
import ServiceKit

/// Compares all events with all receipts, both in the order of their ids.
///
/// With a start, it compares only the events since then, and leaves out the rules that need the whole log.
package struct Audit {
    typealias OpenEvent = (event: LoggedEvent, previous: String?)

    private let client: ServiceClient
    private var services: [String] = []
    /// Orders from the file of accepted orders for which no event was found yet.
    private var accepted: Set<String>
    private let isComplete: Bool
    /// If false, events in queues and dead letters count as missing.
    private let readsQueues: Bool
    private let since: Timestamp?
    private var report = AuditReport()
    private var handledTypes: [String: HandledTypes] = [:]
    /// Events without a receipt, by service, each with the id of the event before it.
    private var open: [String: [OpenEvent]] = [:]
    /// Receipts without an event.
    private var unmatchedReceipts: [(service: String, event: String)] = []
    /// Receipts with ids that the order service cannot have created.
    private var foreignReceipts: [String: [String]] = [:]
    private var period: AuditPeriod = AuditPeriod()
    /// The ids of events that an operator sent with an edited body, by service.
    private var editedEvents: [String: Set<String>] = [:]
    /// Nil if the dashboard has no database, or if it cannot be read.
    private var repairs: RepairHistory?
    /// The repairs are read only when the first event without a receipt is found.
    private var hasReadRepairs: Bool = false
    private var orders: AuditedOrders = AuditedOrders()
    /// The sums of the services at the start.
    private var sums: AuditSums = AuditSums()
    /// The id of the last event that was compared.
    private var lastEvent: String?
    /// The number of rejections from the time before analytics handled them.
    private var oldRejections: Int = 0
    /// The services that were left out although they have an address, and the queues that are unavailable.
    package private(set) var unresponsive: [String] = []

    /// Whether retention has deleted data. The sums of the remaining events are then too small.
    private var isPruned: Bool { period.start != nil }

    package init(
        _ location: SystemLocation,
        accepted: Set<String>?,
        isComplete: Bool,
        readsQueues: Bool,
        since: Timestamp?
    ) {
        client = ServiceClient(location)
        self.accepted = accepted ?? []
        self.isComplete = isComplete
        self.readsQueues = readsQueues
        self.since = since
    }

    package mutating func run() async throws -> AuditReport {
        let known = await KnownServices(client)
        await selectServices(known)
        // Analytics also reports since when it handles rejections.
        sums = try await AuditSums.read(
            client,
            services.filter { since == nil || $0 == StandardService.analytics.name }
        )
        for service in services { handledTypes[service] = try await HandledTypes.read(of: service, client) }
        try await period.update(client, services)
        try await compareEvents()
        try await dropDeleted()
        for service in services {
            try await unlessUnavailable("the unhandled events of \(service)") {
                try await $0.searchOpenEvents(of: service)
            }
            let count: Int? = await LostTimers(of: service, client).queuedCount()
            let hasTimers: Bool = handledTypes[service]?.since.keys.contains { $0.hasPrefix("\(service).") } == true
            guard count.map({ $0 > 0 }) ?? hasTimers else { continue }
            let timers: String = count.map { counted($0, "due timer") } ?? "the timers"
            report.notChecked.append("\(timers) of \(service) (`orderctl doctor` finds lost ones)")
        }
        if readsQueues { await checkBookings(known) }
        for order in accepted.sorted() where !period.hasDeleted(order: order) {
            if RetentionHorizon(since).covers(order) { continue }
            if isPruned || since != nil, try await client.order(order) != nil { continue }
            report.add(.missing, OrderEvents.orderService, order, "accepted, but has no event")
        }
        if since == nil {
            try await checkEffects()
        } else {
            report.notChecked += ["sums", "statuses", "payments", "receipts without an event"]
        }
        if oldRejections > 0 {
            report.hints.append(
                "The revenue still contains \(counted(oldRejections, "rejected order")) from before the upgrade. "
                    + "To correct it, run: orderctl events replay --to analytics --type inventory.rejected"
            )
        }
        return report
    }

    private mutating func checkBookings(_ known: KnownServices) async {
        let bookings = await AbandonedBookings(client: client, deadLetters: DeadLetterCache()).check(known)
        report.hints += bookings.warnings.map { "\($0.check): \($0.detail). Run: \($0.remedy ?? "")" }
        guard let gap = bookings.gap else { return }
        report.notJudged.append("\(AbandonedBookings.subject), because \(gap)")
        report.notChecked.append(AbandonedBookings.subject)
    }

    private mutating func checkEffects() async throws {
        try await unlessUnavailable("receipts without an event") { try await $0.checkUnmatchedReceipts() }
        try await compareSums()
        try await reportForeignReceipts()
        let statuses: StatusAudit = StatusAudit(client: client, orders: orders, readsQueues: readsQueues)
        try await unlessUnavailable("the statuses of orders") { try await statuses.run(&$0.report) }
    }

    private mutating func unlessUnavailable(_ subject: String, _ check: (inout Audit) async throws -> Void) async throws
    {
        do {
            try await check(&self)
        } catch let error as QueueReader.Unavailable {
            report.notJudged.append("\(subject). \(error)")
            unresponsive.append("the queue \(error.queue)")
            report.notChecked.append(subject)
        }
    }

    /// A standard service that does not respond at its address still ends the audit with an error.
    private mutating func selectServices(_ known: KnownServices) async {
        if let warning = known.warning, known.errors.records != nil {
            report.leftOut.append(warning)
            report.notChecked.append("services without an address")
        }
        for service in known.names {
            let isLive: Bool = (try? await client.checkLiveness(of: service)) != nil
            if isLive || (StandardService.names.contains(service) && known.addressed.contains(service)) {
                services.append(service)
            } else {
                let retire: String =
                    "or, if it is no longer used, delete its queues: orderctl services retire \(service.shellQuoted)"
                report.leftOut.append("\(service), because \(KnownServices.unreachable(service)), \(retire)")
                report.notChecked.append(service)
                if known.addressed.contains(service) { unresponsive.append(service) }
            }
        }
    }

    private mutating func compareEvents() async throws {
        // Newer orders are still being processed.
        let query = EventQuery(since: since?.text, until: period.end.text)
        var readers = services.map { reader(of: $0, after: period.firstID) }
        var progress = Progress("events compared")
        var previous: String? = period.firstID
        var count = 0
        for try await page in client.eventPages(query, after: period.firstID) {
            for event in page.events {
                if event.type == Order.Created.eventType { recordOrder(event) }
                orders.record(event)
                for (index, service) in services.enumerated() {
                    let (state, before) = try await readers[index].receipt(for: event.id)
                    if since == nil { addUnmatched(before, of: service, isBetweenEvents: previous != period.firstID) }
                    record(state, (event, previous), service)
                }
                previous = event.id
            }
            count += page.events.count
            progress.advance(to: count)
        }
        progress.finish()
        lastEvent = previous
        for (index, service) in services.enumerated() where since == nil {
            let rest = try await readers[index].receipt(for: "\u{10FFFF}").before
            addUnmatched(rest, of: service, isBetweenEvents: false)
        }
    }

    /// Outside the range of the event log, only ids with a time can be those of lost events.
    private mutating func addUnmatched(_ ids: [String], of service: String, isBetweenEvents: Bool) {
        // Timers have receipts, but are not in the log. By convention, their types begin with the service's name.
        let hasTimers = handledTypes[service]?.since.keys.contains { $0.hasPrefix("\(service).") } == true
        guard !hasTimers || StandardService.names.contains(service) else { return }
        for id in ids {
            if isBetweenEvents || RetentionHorizon(period.end).covers(id) {
                unmatchedReceipts.append((service, id))
            } else if StandardService.names.contains(service), !RetentionHorizon(.now).covers(id) {
                foreignReceipts[service, default: []].append(id)
            }
        }
    }

    /// An invented order changes the sums. An event of a real order with a new id has no effect.
    private mutating func reportForeignReceipts() async throws {
        let missing: Set<String> = try await missingEvents(among: Set(foreignReceipts.values.joined()))
        for (service, ids) in foreignReceipts.sorted(by: { $0.key < $1.key }) {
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

    /// Leaves out what retention has deleted during the comparison.
    private mutating func dropDeleted() async throws {
        try await period.update(client, services)
        let period = period
        unmatchedReceipts.removeAll { period.isBefore($0.event) }
        open = open.mapValues { $0.filter { !period.isBefore($0.event.id) } }.filter { !$0.value.isEmpty }
        let start: Timestamp? = [period.start, since].compactMap(\.self).max()
        report.period = AuditReport.Period(from: start?.text, to: period.end.text, since: since?.text)
    }

    /// A rejection reaches the event log through a queue, so a service can have its receipt first.
    private mutating func checkUnmatchedReceipts() async throws {
        var receipts = unmatchedReceipts.filter { editedEvents[$0.service]?.contains($0.event) != true }
        var hasBacklog = false
        for attempt in 0...1 where !receipts.isEmpty {
            if attempt > 0 {
                try await Task.sleep(for: .seconds(BrokerStatistics.secondsForAudit))
                if readsQueues { hasBacklog = try await ServiceQueues.orderServiceHasBacklog(client.location) }
            }
            let missing = try await missingEvents(among: Set(receipts.map(\.event)))
            receipts.removeAll { !missing.contains($0.event) }
        }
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

    /// After the loss of a database, there are too many ids for one request each.
    private func missingEvents(among ids: Set<String>) async throws -> Set<String> {
        var missing = ids
        guard ids.count > LoggedEvent.pageSize else {
            for id in ids where try await client.event(id) != nil { missing.remove(id) }
            return missing
        }
        let last = ids.max() ?? ""
        for try await page in client.eventPages(EventQuery(), after: period.firstID) {
            missing.subtract(page.events.map(\.id))
            guard let next = page.next, next < last else { break }
        }
        return missing
    }

    private mutating func compareSums() async throws {
        let differences = sums.differences(from: orders.sums)
        guard !differences.isEmpty else { return }
        let hasChanged = try await hasChanged()
        let lacksRejections = orders.lacksRejections
        // One line per cause, because one basket can change 2,000 sums.
        var inconclusive: [String: [String]] = [:]
        for (kind, service, detail) in differences {
            let reason =
                if hasChanged {
                    "its data changed during the audit"
                } else if service == StandardService.analytics.name, kind == .missing, lacksRejections {
                    "some rejections are not in the event log"
                } else if isPruned {
                    "old events were deleted"
                } else if editedEvents[service] != nil {
                    "it handled edited events"
                } else if editedEvents[StandardService.inventory.name] != nil {
                    "inventory may have rejected edited events"
                } else {
                    String?.none
                }
            if let reason {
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
        guard try await AuditSums.read(client, services) == sums,
            try await client.firstEvent(EventQuery(), after: lastEvent) == nil,
            // The last id may be one that a publisher chose, which says nothing about the time.
            try await client.firstEvent(EventQuery(since: period.end.text), after: period.endID) == nil
        else { return true }
        for (service, events) in open where AuditSums.services.contains(service) {
            var reader = reader(of: service, after: events.first?.previous)
            for event in events where try await reader.receipt(for: event.event.id).state != nil { return true }
        }
        return false
    }

    private func reader(of service: String, after id: String?) -> ReceiptReader {
        ReceiptReader(after: id, skipsGaps: since != nil) { [client] in
            try await client.receipts(of: service, after: $0)
        }
    }

    private mutating func recordOrder(_ event: LoggedEvent) {
        let service = OrderEvents.orderService
        if event.isPending {
            report.count(.waiting, service, event.subject, "not published yet")
        } else {
            report.count(.done, service)
        }
        if accepted.remove(event.subject) == nil, isComplete {
            report.add(.double, service, event.subject, "not in the file of accepted orders")
        }
    }

    private mutating func record(_ state: String?, _ event: OpenEvent, _ service: String) {
        guard handledTypes[service]?.start(of: event.event.type) != nil else { return }
        if let state {
            report.count(state == "done" ? .done : .refused, service)
            orders.recordReceipt(for: event.event, of: service, isDone: state == "done")
        } else if service == StandardService.analytics.name, event.event.type == Order.Rejected.eventType,
            let since = sums.rejectionsSince, event.event.time < since
        {
            oldRejections += 1
        } else {
            open[service, default: []].append(event)
        }
    }

    /// Searches for events without a receipt: they may be in a queue, or may have been handled in the meantime.
    private mutating func searchOpenEvents(of service: String) async throws {
        var earlier = 0
        defer {
            if earlier > 0 {
                report.hints.append(
                    "\(service) has not handled \(counted(earlier, "event")) from before it had a handler for the type. "
                        + "If it needs them, run: orderctl events replay --to \(service) --type <type>"
                )
            }
        }
        for attempt in 0...BrokerStatistics.secondsForAudit {
            if attempt > 0 {
                try await Task.sleep(for: .seconds(1))
                let events = open.removeValue(forKey: service) ?? []
                var reader = reader(of: service, after: events.first?.previous)
                for event in events {
                    record(try await reader.receipt(for: event.event.id).state, event, service)
                }
            }
            guard var events = open[service] else { return }
            let queues =
                readsQueues
                ? try await ServiceQueues.read(of: service, client.location) : ServiceQueues(waiting: 0, dead: [:])
            events = await withoutDiscarded(events, of: service, dead: queues.dead)
            // An event from before the service existed may be in its queue, or a dead letter, but it is not lost.
            let count = events.count
            events = zip(events, queues.places(of: events))
                .filter { $1.state != .missing || isExpected($0.event, by: service) }.map(\.0)
            earlier += count - events.count
            open[service] = events
            let places = queues.places(of: events)
            // Some events need no receipt, but take the place of one that is in a queue, or have a copy with a receipt.
            var unexplained = max(
                places.count { $0.state == .missing },
                unmatchedReceipts.count { $0.service == service }
            )
            if unexplained > 0 {
                guard attempt == BrokerStatistics.secondsForAudit else { continue }
                var rest: [OpenEvent] = []
                for (event, place) in zip(events, places) {
                    let mayBeExplained = place.state != .dead && !event.event.isPending
                    if unexplained > 0, mayBeExplained, try await isExplained(event.event, service, queues) {
                        unexplained -= 1
                    } else {
                        rest.append(event)
                    }
                }
                events = rest
            }
            if !queues.skipped.isEmpty {
                report.notChecked.append("some queues of \(service)")
                report.notJudged.append(
                    "\(service), because the broker login cannot read \(queues.skipped.joined(separator: " or ")); "
                        + "events that are there count as missing"
                )
            }
            let unhandled = UnhandledEvents(service: service, queues: queues, client: client)
            return try await unhandled.locate(events.map(\.event), &report)
        }
    }

    private mutating func withoutDiscarded(
        _ events: [OpenEvent],
        of service: String,
        dead: [String: String]
    ) async -> [OpenEvent] {
        if !hasReadRepairs {
            hasReadRepairs = true
            do {
                repairs = try await client.location.repairHistory()
            } catch {
                report.notJudged.append("discarded events count as missing, because DASHBOARD_DATABASE cannot be read")
            }
        }
        let facts = JobPlaceFacts(service: service, deadLetters: Set(dead.keys), repairs: repairs)
        var (rest, undecided): ([OpenEvent], [String]) = ([], [])
        for (event, previous) in events {
            guard facts.place(of: event.id) == .discarded else {
                rest.append((event, previous))
                continue
            }
            report.count(.discarded, service)
            let isDecision: Bool = service == StandardService.inventory.name && event.type == Order.Created.eventType
            if isDecision, event.orderStatus == .accepted { undecided.append(event.subject) }
        }
        report.hints += undecided.prefix(AuditReport.maxListed)
            .map {
                "Order \($0) is neither reserved nor rejected, because its dead letter was discarded. Run: orderctl cancel \($0)"
            }
        if undecided.count > AuditReport.maxListed {
            report.hints.append("… \(undecided.count) such orders in total; see: orderctl orders --status accepted")
        }
        return rest
    }

    private func isExpected(_ event: LoggedEvent, by service: String) -> Bool {
        handledTypes[service]?.includes(event.type, at: Timestamp(event.time) ?? period.end) == true
    }

    /// Whether the event needs no receipt: the service's filter does not accept it, or an operator sent it with an
    /// edited body, as a new event.
    private mutating func isExplained(
        _ event: LoggedEvent,
        _ service: String,
        _ queues: ServiceQueues
    ) async throws -> Bool {
        let lastCopy: String? = repairs?.lastCopy(of: event.id, for: service)
        guard let last = try await client.reports(about: event, of: service, copy: lastCopy).last else { return false }
        if last.state == .skipped {
            report.count(.skipped, service)
            return true
        }
        guard let copy = last.eventId, copy != event.id else { return false }
        switch last.state {
        case .done: report.count(.done, service)
        case .rejected: report.count(.refused, service)
        default:
            guard let reason = queues.dead[copy] else { return false }
            report.count(.dead, service, event.subject, reason)
        }
        editedEvents[service, default: []].insert(copy)
        return true
    }
}
