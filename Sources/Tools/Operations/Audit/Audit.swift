package import OrderEvents
package import ServiceKit

/// Compares all events with all receipts, both in the order of their ids, and then asks three questions:
///
/// 1. ``UnhandledEvents``: where are the events without a receipt?
/// 2. ``UnmatchedReceipts``: why does a receipt have no event?
/// 3. ``SumComparison`` and ``StatusAudit``: do the effects agree with the receipts?
///
/// With a start, it compares only the events since then, and leaves out the last two, which need the whole log.
package struct Audit {
    private var scope: AuditScope
    /// Orders from the file of accepted orders for which no event was found yet.
    private var accepted: Set<String>
    private let isComplete: Bool
    private var report = AuditReport()
    private var unhandled = UnhandledEvents()
    private var unmatched = UnmatchedReceipts()
    private var orders = AuditedOrders()
    /// The number of rejections from the time before analytics handled them.
    private var oldRejections: Int = 0
    /// The services that were left out although they have an address, and the queues that are unavailable.
    package private(set) var unresponsive: [String] = []

    package init(
        _ location: SystemLocation,
        accepted: Set<String>?,
        isComplete: Bool,
        readsQueues: Bool,
        since: Timestamp?,
        installation: Installation
    ) {
        let client = ServiceClient(location, connections: 8).waitingForRateLimit()
        scope = AuditScope(client: client, readsQueues: readsQueues, since: since)
        self.accepted = accepted ?? []
        self.isComplete = isComplete
        report.installation = installation
    }

    private var client: ServiceClient { scope.client }

    package mutating func run() async throws -> AuditReport {
        let known = await KnownServices(client)
        await selectServices(known)
        let services = scope.services
        // Analytics also reports since when it handles rejections.
        let sums = try await AuditSums.read(
            client,
            services.filter { scope.since == nil || $0 == StandardService.analytics.name }
        )
        for service in services { scope.handledTypes[service] = try await HandledTypes.read(of: service, client) }
        try await scope.period.update(client, services)
        let deadJobs: [String: Set<String>] = try await deadJobs(known)
        let lastEvent: String? = try await compareEvents(sums, deadJobs: deadJobs)
        try await dropDeleted()
        for service in services {
            let receipts = unmatched.suspects.count { $0.service == service }
            try await unlessUnavailable("the unhandled events of \(service)") {
                try await $0.unhandled.locate(
                    at: service,
                    unmatchedReceipts: receipts,
                    in: $0.scope,
                    orders: &$0.orders,
                    report: &$0.report
                )
            }
            await noteTimers(of: service)
        }
        if scope.readsQueues { await checkBookings(known) }
        try await checkAcceptedOrders()
        if scope.since == nil {
            try await checkEffects(SumComparison(scope: scope, sums: sums, lastEvent: lastEvent, unhandled: unhandled))
        } else {
            report.notChecked += ["sums", "statuses", "payments", "receipts without an event"]
        }
        if oldRejections > 0 {
            let replay = report.installation.adapted("orderctl events replay --to analytics --type inventory.rejected")
            report.hints.append(
                "The revenue still contains \(counted(oldRejections, "rejected order")) from before the upgrade. "
                    + "To correct it, run: \(replay)"
            )
        }
        return report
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
                scope.services.append(service)
            } else {
                let reason: String = await reasonToLeaveOut(service)
                report.leftOut.append("\(service), because \(reason)")
                report.notChecked.append(service)
                if known.addressed.contains(service) { unresponsive.append(service) }
            }
        }
    }

    private func reasonToLeaveOut(_ service: String) async -> String {
        if let address = await client.workersThatTimeOut(of: service, after: .seconds(2)).first {
            return "none of its workers responds. The one at \(address) may be frozen or down; start or restart it"
        }
        guard Retirement.isAdvisable(for: service) else { return KnownServices.unreachable(service) }
        let retire: String = report.installation.adapted("orderctl services retire \(service.shellQuoted)")
        return "\(KnownServices.unreachable(service)), or, if it is no longer used, delete its queues: \(retire)"
    }

    /// The ids of the dead letters of each HTTP service. They are reported even if their type has been removed.
    private mutating func deadJobs(_ known: KnownServices) async throws -> [String: Set<String>] {
        var ids: [String: Set<String>] = [:]
        for service in scope.services where known.records[service]?.isJobsMode == true {
            try await unlessUnavailable("the dead letters of \(service)") {
                ids[service] = Set(try await $0.scope.queues(of: service).dead.keys)
            }
        }
        return ids
    }

    /// Returns the id of the last event.
    private mutating func compareEvents(_ sums: AuditSums, deadJobs: [String: Set<String>]) async throws -> String? {
        // Newer orders are still being processed.
        let query = EventQuery(since: scope.since?.text, until: scope.period.end.text)
        let start: String? = scope.period.firstID
        var readers = scope.services.map { scope.receipts(of: $0, after: start) }
        var progress = Progress("events compared")
        var previous = start
        var count = 0
        let pages = PrefetchedPages(after: start) { [client] in
            try await client.events(query, after: $0, limit: LoggedEvent.pageSize)
        }
        for try await page in pages {
            for event in page.events {
                if event.type == Order.Created.eventType { recordOrder(event) }
                orders.record(event)
                for (index, service) in scope.services.enumerated() {
                    let (state, before) = try await readers[index].receipt(for: event.id)
                    if scope.since == nil {
                        // A delayed event that was run early has an id in the future, after those of the newer orders.
                        let isBetweenEvents = previous != start && event.id < scope.period.endID
                        unmatched.add(before, of: service, isBetweenEvents: isBetweenEvents, scope)
                    }
                    let isHandled: Bool = scope.handledTypes[service]?.start(of: event.type) != nil
                    guard isHandled || deadJobs[service]?.contains(event.id) == true else { continue }
                    if state == nil, service == StandardService.analytics.name, event.type == Order.Rejected.eventType,
                        let since = sums.rejectionsSince, event.time < since
                    {
                        oldRejections += 1
                    } else {
                        unhandled.record(state, for: (event, previous), at: service, &orders, &report)
                    }
                }
                previous = event.id
            }
            count += page.events.count
            progress.advance(to: count)
        }
        progress.finish()
        for (index, service) in scope.services.enumerated() where scope.since == nil {
            let rest = try await readers[index].receipt(for: "\u{10FFFF}").before
            unmatched.add(rest, of: service, isBetweenEvents: false, scope)
        }
        return previous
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

    /// Leaves out what retention has deleted during the comparison.
    private mutating func dropDeleted() async throws {
        try await scope.period.update(client, scope.services)
        let period = scope.period
        unmatched.suspects.removeAll { period.isBefore($0.event) }
        unhandled.open = unhandled.open.mapValues { $0.filter { !period.isBefore($0.event.id) } }
            .filter { !$0.value.isEmpty }
        let start: Timestamp? = [period.start, scope.since].compactMap(\.self).max()
        report.period = AuditReport.Period(from: start?.text, to: period.end.text, since: scope.since?.text)
    }

    private mutating func noteTimers(of service: String) async {
        let count: Int? = await LostTimers(of: service, client).queuedCount()
        guard count.map({ $0 > 0 }) ?? scope.hasTimers(service) else { return }
        let timers: String = count.map { counted($0, "due timer") } ?? "the timers"
        let doctor: String = report.installation.adapted("orderctl doctor")
        report.notChecked.append("\(timers) of \(service) (`\(doctor)` finds lost ones)")
    }

    private mutating func checkBookings(_ known: KnownServices) async {
        let bookings = await AbandonedBookings(client: client, deadLetters: DeadLetterCache()).check(known)
        for warning in bookings.warnings {
            let remedy: String = report.installation.adapted(warning.remedy ?? "")
            report.hints.append("\(warning.check): \(warning.detail). Run: \(remedy)")
        }
        guard let gap = bookings.gap else { return }
        report.notJudged.append("\(AbandonedBookings.subject), because \(gap)")
        report.notChecked.append(AbandonedBookings.subject)
    }

    private mutating func checkAcceptedOrders() async throws {
        for order in accepted.sorted() where !scope.period.hasDeleted(order: order) {
            if RetentionHorizon(scope.since).covers(order) { continue }
            if scope.isPruned || scope.since != nil, try await client.order(order) != nil { continue }
            report.add(.missing, OrderEvents.orderService, order, "accepted, but has no event")
        }
    }

    private mutating func checkEffects(_ sums: SumComparison) async throws {
        try await unlessUnavailable("receipts without an event") {
            try await $0.unmatched.checkSuspects(except: $0.unhandled.editedCopies, $0.scope, &$0.report)
        }
        try await sums.compare(with: orders, &report)
        try await unmatched.checkForeign(scope, &report)
        let statuses = StatusAudit(client: client, orders: orders, readsQueues: scope.readsQueues)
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
}
