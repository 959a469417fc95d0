import FoundationEssentials
package import OrderEvents
import RabbitMQ
import ServiceKit

/// Removes the data of a person from all parts of the system.
///
///     search the order service ▶ count queued events ▶ dead letters ▶ the dashboard's data ▶ workers ▶ order service
///
/// The orders are changed last, so that the search finds them again after an interruption. After a failure, the order
/// service keeps what the search needs.
package struct SystemEraser {
    private let erasure: Erasure
    private let client: ServiceClient
    private let isForced: Bool
    private var report: ErasureReport
    /// The event ids of the person's dead letters without an order. Only they show whose timers these were.
    private var failedJobs: [String] = []
    /// The event ids of the person's jobs without an order.
    private var jobs: Set<String> = []
    private var retries: Set<ErasureClient.Retry> = []
    /// What the next run needs in order to complete this one; nil while no step has failed.
    private var kept: Erasure.Kept?

    private var erasures: ErasureClient { ErasureClient(client: client) }

    /// - Parameter isForced: Whether orders that are still to be shipped may lose their address.
    package init(_ erasure: Erasure, at location: SystemLocation, isDryRun: Bool, isForced: Bool) {
        self.erasure = erasure
        self.isForced = isForced
        client = ServiceClient(location)
        report = ErasureReport(dryRun: isDryRun)
    }

    package mutating func run() async throws -> ErasureReport {
        try await client.checkLiveness()
        let found = try await erasures.search(for: erasure)
        let mentions = Set(found.mentions).subtracting(found.orders).sorted()
        (report.orders, report.mentions) = (found.orders, mentions.count)
        report.paidUnshipped = found.paidUnshipped
        let known = await KnownServices(client)
        if let error = known.errors.records { throw error }
        if known.names.contains("fulfillment") { report.unpaidOpen = found.unpaidOpen }
        let open = report.paidUnshipped + report.unpaidOpen
        guard open == 0 || report.dryRun || isForced else {
            let orders = counted(open, report.unpaidOpen == 0 ? "paid order" : "open order")
            let unused =
                " Unpaid orders count because fulfillment ships them after a payment. If you no longer use that service, "
                + "run: \(Installation.current.orderctl) services retire fulfillment"
            throw CommandError.negativeResult(
                "Nothing was erased, because \(orders) of this customer would lose "
                    + "the address before the shipment. Ship or cancel such orders first, or add --force. "
                    + "With --dry-run, the command lists the customer's orders."
                    + (report.unpaidOpen == 0 ? "" : unused)
            )
        }
        jobs = Set(found.jobs).subtracting(found.orderEvents)
        let messages = MessageEraser(erasure, orders: found.orders, emails: found.emails)
        // Before the dead letters, because a queued event can become one.
        let waiting = try await countWaitingEvents(of: found.orders + mentions.filter { UUIDv7($0) != nil })
        report.neverStarted = try await WaitingEvents(client: client)
            .neverStarted(report.waitingFor, known, orders: found.orders)
        if let error = known.errors.queues {
            report.notReached.append(
                "Dead letters of services that are neither configured nor announced. \(error)"
            )
        }
        // Notification stores only the ids of events and orders.
        for service in known.retired.subtracting([StandardService.notification.name]).sorted() {
            report.notReached.append(
                "The database of \(service), which is retired. Delete it, or start a worker and erase again."
            )
        }
        let services: [String] = Set(known.names + StandardService.names).subtracting(known.retired).sorted()
        for service in services + [OrderEvents.orderService] {
            await attempt("\(service).dead", keeping: .email) { try await $0.eraseDeadLetters(of: service, messages) }
        }
        await attempt("The dashboard's database", keeping: .email) {
            try await $0.eraseRepairs(messages, waiting: waiting)
        }
        guard !report.dryRun else { return report }
        // Before the workers, because it finds further jobs.
        await attempt("The results of jobs", keeping: .email) { try await $0.eraseJobResults(withAddressesIn: found) }
        try await recordReceipts(of: found, in: services + known.retired.sorted(), known)
        for service in services where StandardService(rawValue: service) == nil {
            let record: ServiceRecord? = known.records[service]
            let needsEmail = record?.hasErasure != false || !Erasure.servicesWithImpersonalResults.contains(service)
            await attempt("The timers and rows of \(service)", keeping: needsEmail ? .email : .key) {
                try await $0.erase(found, in: service, record)
            }
        }
        // The next outcome of a waiting job has the address again.
        if !retries.isEmpty { kept = .email }
        await purgeWorkers(of: services, known, customerIDs: found.customerIds)
        if kept != nil {
            report.notReached.append("The email address or customer id by which the next run finds these orders.")
        }
        await attempt(OrderEvents.orderService) { eraser in
            try await eraser.apply(
                eraser.erasure,
                to: mentions + eraser.failedJobs + found.orders,
                keeping: eraser.kept
            )
            try await eraser.purge(OrderEvents.orderService, customerIDs: [])
        }
        reportRetries()
        return report
    }

    /// - Parameter needed: What the next run needs if the step fails.
    private mutating func attempt(
        _ place: String,
        keeping needed: Erasure.Kept? = nil,
        _ step: (inout SystemEraser) async throws -> Void
    ) async {
        do {
            try await step(&self)
        } catch {
            report.failures.append("\(place): \((error as? any ExplainedError)?.explanation ?? "\(error)")")
            if kept != .email { kept = needed ?? kept }
        }
    }

    /// Returns the orders with such events that no earlier run has recorded.
    private mutating func countWaitingEvents(of orders: [String]) async throws -> Set<String> {
        // `eraseRepairs` reports a database that cannot be read.
        var earlier: Set<String> = []
        for database in client.location.dashboard.allDatabases {
            earlier.formUnion((try? await database.withExistingRepairs { try await $0.waitingOrders() }) ?? [])
        }
        let waiting = try await WaitingEvents(client: client).find(of: earlier.union(orders))
        report.waitingEvents = Set(waiting.map(\.event)).count
        report.waitingFor = Set(waiting.map(\.service)).sorted()
        return Set(waiting.map(\.order)).subtracting(earlier)
    }

    /// The broker confirms each copy before its original is acked, so an interruption can only leave both.
    private mutating func eraseDeadLetters(of service: String, _ messages: MessageEraser) async throws {
        let (broker, isDryRun) = (client.location.broker, report.dryRun)
        let erased: [DeadLetter] = try await DeadLetterQueue.withLock(of: service, at: client.location) { queue, _ in
            guard try await queue.count() ?? 0 > 0 else { return [] }
            var copies: [OutgoingMessage] = []
            let letters = try await queue.take(where: { letter in
                guard let copy = messages.erased(letter, of: service) else { return false }
                copies.append(copy)
                return true
            })
            guard !isDryRun, !letters.isEmpty else { return letters }
            try await BrokerSession.withPublisher(broker) { publisher in
                for (letter, copy) in zip(letters, copies) {
                    let outcome = await publisher.publish(copy, within: .seconds(30))
                    guard outcome.isConfirmed else {
                        throw CommandError.unavailable("RabbitMQ did not confirm a message (\(outcome)).")
                    }
                    if let failure = await queue.discard([letter]).lastFailure {
                        throw CommandError.unavailable(failure)
                    }
                }
            }
            return letters
        }
        report.deadLetters += erased.count
        failedJobs += erased.filter { $0.orderID == nil }.compactMap(\.id).map { $0.singleLine(limit: 255) }
    }

    private mutating func eraseRepairs(_ messages: MessageEraser, waiting: Set<String>) async throws {
        for location in client.location.dashboard.allDatabases {
            try await eraseRepairs(messages, waiting: waiting, in: location)
        }
    }

    private mutating func eraseRepairs(
        _ messages: MessageEraser,
        waiting: Set<String>,
        in location: DatabaseLocation
    ) async throws {
        if case .sqlite(let path) = location, !FileManager.default.fileExists(atPath: path) {
            return report.notReached.append(
                "The dashboard's data, because \(path) does not exist. If the dashboard runs on another machine or in a "
                    + "container, run the command there."
            )
        }
        let store = try RepairStore(location)
        defer { store.close() }
        report.discardedEvents += try await store.eraseDiscarded(messages, isDryRun: report.dryRun)
        guard !report.dryRun else { return }
        try await store.eraseQuotedAddresses(erasure)
        let action = "started to erase the personal data of \(counted(report.orders.count, "order"))"
        try await store.record(ProcessInfo.processInfo.userName, action)
        try await store.recordWaiting(waiting, by: ProcessInfo.processInfo.userName)
        if try await !store.database.purge() { reportLargeFile(of: "the dashboard") }
    }

    /// A timer's key can be an address from an order, also if the command was given only the customer id. Other people
    /// can use the same address, so it selects no orders or events.
    private mutating func eraseJobResults(withAddressesIn found: ErasureClient.Found) async throws {
        for batch in addresses(in: found).filter({ $0 != erasure.email }).batches(of: 1_000) {
            try await eraseJobResults(with: batch)
        }
    }

    /// All known email addresses of the person, in lower case.
    private func addresses(in found: ErasureClient.Found) -> [String] {
        let texts = found.emails + found.customerIds + [erasure.customerID, erasure.email].compactMap(\.self)
        return Set(texts.filter(Contact.isEmail).map { $0.lowercased() }).sorted()
    }

    private mutating func eraseJobResults(with addresses: [String]) async throws {
        let owner = Erasure(
            customerID: erasure.customerID,
            email: addresses[0],
            otherAddresses: Array(addresses.dropFirst()),
            personalData: erasure.personalData
        )
        let found = Set(try await erasures.searchJobResults(for: owner))
        jobs.formUnion(found)
        try await apply(owner, to: found.sorted(), keeping: .email)
    }

    /// Changes the order service's rows about orders, other subjects, and the event ids of jobs.
    private mutating func apply(_ erasure: Erasure, to subjects: [String], keeping kept: Erasure.Kept?) async throws {
        var overdue: [ErasureClient.Retry] = []
        for start in stride(from: 0, to: subjects.count, by: 100) {
            let changes = try await erasures.apply(erasure, to: subjects[start...].prefix(100), keeping: kept)
            report.events += changes.events
            retries.formUnion(changes.retrying)
            overdue += changes.overdue
        }
        for (service, jobs) in Dictionary(grouping: overdue, by: \.service) {
            retries.formUnion(await unfinished(jobs, at: service))
        }
    }

    /// An overdue retry has ended if it has a receipt, or if the queues are empty. Only its last result was lost.
    private func unfinished(_ jobs: [ErasureClient.Retry], at service: String) async -> [ErasureClient.Retry] {
        guard await !WaitingEvents(client: client).hasEmptyQueues(service) else { return [] }
        guard let worker = await client.runningJobs(of: service).workers.first?.address else { return jobs }
        for (index, job) in jobs.enumerated() {
            // One waiting job makes the erasure incomplete, so the others need no request.
            guard await client.storedJob(job.eventId, at: worker)?.state != nil else { return Array(jobs[index...]) }
        }
        return []
    }

    private mutating func reportRetries() {
        let linked: Set<String> = Set(
            retries.filter { $0.isLinked || failedJobs.contains($0.eventId) }.map(\.eventId)
        )
        report.waitingEvents += linked.count
        report.waitingFor = Set(report.waitingFor + retries.filter { linked.contains($0.eventId) }.map(\.service))
            .sorted()
        report.notReached += retries.filter { !linked.contains($0.eventId) }
            .map {
                "Job \($0.eventId) of \($0.service), which waits for a retry, and whose subject equals the customer id. "
                    + "If it concerns this person, run the command again after it has ended."
            }
            .sorted()
    }

    /// The standard services need none of these routes, and a service in another language lacks them.
    private mutating func erase(_ found: ErasureClient.Found, in service: String, _ record: ServiceRecord?) async throws
    {
        guard record.map({ $0.hasTimers || $0.hasErasure }) == true || !client.addresses(of: service).isEmpty else {
            return
        }
        guard (try? await client.checkLiveness(of: service)) != nil else {
            throw CommandError.unavailable(KnownServices.unreachable(service))
        }
        // A worker in another language has no record and no receipts, and may have no health checks.
        if record != nil {
            try await client.checkAddress(of: service)
            try await eraseReceipts(found, in: service)
        }
        let ids = Set(found.allCustomerIds + [erasure.customerID].compactMap(\.self))
        let emails = Set(found.emails.flatMap { [$0, $0.lowercased()] } + [erasure.email].compactMap(\.self))
        for start in stride(from: 0, to: max(found.orders.count, 1), by: 10_000) {
            let orders = found.orders[start...].prefix(10_000)
            try await erasures.eraseRows(customerIDs: ids, emails: emails, orders: orders, in: service)
            guard let timers = try await erasures.eraseTimers(erasure, orders: orders, in: service) else { return }
            report.timers += timers
        }
    }

    /// Stores the ids of the person's events for each service, because no later search can find them. They stay until a
    /// run has erased their results.
    private func recordReceipts(
        of found: ErasureClient.Found,
        in services: [String],
        _ known: KnownServices
    ) async throws {
        let batches = jobs.union(found.orderEvents).sorted().batches(of: 1_000)
        for service in services where !Erasure.servicesWithImpersonalResults.contains(service) {
            // A service without a record has no receipts, but its first worker may still handle the queued events.
            let mayHaveReceipts: Bool = known.records[service] != nil || known.retired.contains(service)
            if !mayHaveReceipts, await WaitingEvents(client: client).hasEmptyQueues(service) { continue }
            for batch in batches { try await erasures.pendingReceipts(of: service, adding: batch) }
        }
    }

    /// Includes the events of earlier erasures that have not reached this service.
    private mutating func eraseReceipts(_ found: ErasureClient.Found, in service: String) async throws {
        guard !Erasure.servicesWithImpersonalResults.contains(service) else { return }
        // An event that is still queued, or at a frozen worker, gets its receipt later, so the next run needs its id again.
        let hasSilentWorker: Bool = await client.runningJobs(of: service).isIncomplete
        let isFinal: Bool = await WaitingEvents(client: client).hasEmptyQueues(service) && !hasSilentWorker
        var events = try await erasures.pendingReceipts(of: service)
        var emails = addresses(in: found)
        repeat {
            try await erasures.eraseReceipts(of: events, emails: emails, in: service)
            emails = []
            events = try await erasures.pendingReceipts(
                of: service,
                removing: isFinal ? events : [],
                after: events.last
            )
        } while !events.isEmpty
    }

    private mutating func purgeWorkers(of services: [String], _ known: KnownServices, customerIDs: [String]) async {
        let given = [erasure.customerID, erasure.email].compactMap(\.self).filter(Contact.isEmail)
        let ids = Set(customerIDs + given).sorted()
        for service in services {
            let standard: StandardService? = StandardService(rawValue: service)
            // The outbox of inventory has contained rejections. Notification stores only the ids of events and orders.
            let isRequired: Bool =
                standard == .inventory || (standard != nil && known.records[service]?.hasErasure == true)
            if isRequired || !client.addresses(of: service).isEmpty {
                await attempt(service) { try await $0.purge(service, customerIDs: ids) }
            } else if standard != .notification {
                report.notReached.append("The database of \(service), because no worker of it is known.")
            }
        }
    }

    private mutating func purge(_ service: String, customerIDs: [String]) async throws {
        try await client.checkLiveness(of: service)
        guard let isComplete = try await erasures.purge(service, customerIDs: customerIDs) else {
            if StandardService(rawValue: service) != nil { try await client.checkAddress(of: service) }
            return report.notReached.append(
                "Deleted rows in the files of \(service), which lacks the routes of a Swift worker. Remove them yourself."
            )
        }
        if !isComplete { reportLargeFile(of: service) }
    }

    private mutating func reportLargeFile(of owner: String) {
        report.notReached.append(
            "Fragments in the SQLite file of \(owner), which is too large to be rebuilt while it is in use. "
                + "Stop the program, and run: sqlite3 <file> VACUUM"
        )
    }
}
