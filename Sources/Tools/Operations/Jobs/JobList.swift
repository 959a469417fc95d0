import OrderEvents
import RabbitMQ
package import ServiceKit

/// The jobs in one state, without personal data. It reads no queue, because the broker counts each reading as a delivery.
package struct JobList: Sendable {
    /// A service with the broker's numbers, which are nil if they are unknown.
    package struct Service: Sendable {
        let name: String
        var workers: Int?
        var retrying: Int?
        /// The messages in its queue that no worker holds.
        var queued: Int?
        let hasTimers: Bool
        package var isPaused: Bool = false

        /// For example `inventory: 12 events queued, and no worker is consuming.`
        package var queueSummary: String {
            guard let queued, let workers else { return "\(name): the number of queued events is unknown." }
            if isPaused { return "\(name): \(counted(queued, "event")) queued, and the service is paused." }
            let consumers: String =
                workers == 0 ? "no worker is" : workers == 1 ? "1 worker is" : "\(workers) workers are"
            return "\(name): \(counted(queued, "event")) queued, and \(consumers) consuming."
        }

        package init(_ name: String, workers: Int?, retrying: Int?, queued: Int? = nil, hasTimers: Bool) {
            self.name = name
            self.workers = workers
            self.retrying = retrying
            self.queued = queued
            self.hasTimers = hasTimers
        }
    }

    /// Which jobs a list has.
    package struct Selection: Sendable {
        /// The largest `offset + limit`.
        package static let maxEnd: Int = 100_000

        let subject: String?
        let type: String?
        let offset: Int
        let limit: Int
        /// Adds the delayed events that no service handles.
        let isOfAllServices: Bool

        var end: Int { offset + limit }

        func hasType(of job: Job) -> Bool { type == nil || job.type == type }

        package init(subject: String?, type: String? = nil, offset: Int = 0, limit: Int, isOfAllServices: Bool = false)
        {
            self.type = type
            self.isOfAllServices = isOfAllServices
            self.subject = subject
            self.offset = offset
            self.limit = limit
        }
    }

    /// From this number of retries of one service, `doctor` and the dashboard warn. Fewer are normal.
    package static let manyRetries: Int = 20
    /// Several orders can have the same reference, and each costs a request per service.
    private static let maxOrders: Int = 10

    /// One of `ReportedState.listed`, or `done`.
    package let state: ReportedState
    /// Those that have run for the longest time, are due first, or have finished last.
    package private(set) var jobs: [Job] = []
    /// What the list leaves out, and how it differs from the broker's numbers.
    package private(set) var notes: [String] = []
    /// The selected subject, and the ids of the orders that it names.
    package private(set) var subjects: [String] = []
    /// Whether further jobs follow.
    package private(set) var hasMore: Bool = false
    /// Whether the order service or the broker could not be read.
    package private(set) var lacksServer: Bool = false
    /// The number of messages in the retry queues.
    private var queued: Int?

    package var title: String {
        switch state {
        case .running: "Running"
        case .retrying: "Retrying: \(queued.map(String.init) ?? "an unknown number") in the retry queues"
        case .done: "Done, without an order"
        default: "Scheduled"
        }
    }

    package static func read(
        _ state: ReportedState,
        of services: [Service],
        _ selection: Selection,
        _ client: ServiceClient
    ) async -> JobList {
        var list = JobList(state: state)
        var count: Int = 0
        let selections: [Selection] = await [selection] + list.ordersNamed(by: selection, client)
        list.subjects = selections.compactMap(\.subject)
        var sources: [Service] = services
        if state == .scheduled, selection.isOfAllServices {
            sources.append(Service(OrderEvents.orderService, workers: nil, retrying: nil, hasTimers: false))
        }
        await withTaskGroup(of: (JobList, Int).self) { group in
            for selection in selections {
                for service in sources {
                    group.addTask {
                        var part = JobList(state: state)
                        let count: Int = await part.read(service, selection, client)
                        return (part, count)
                    }
                }
            }
            for await (part, number) in group {
                list.jobs += part.jobs
                list.notes += part.notes
                list.lacksServer = list.lacksServer || part.lacksServer
                count += number
            }
        }
        list.notes = Set(list.notes).sorted()
        list.queued = services.reduce(0) { sum, service in sum.flatMap { sum in service.retrying.map { sum + $0 } } }
        list.hasMore = count > selection.end
        if list.hasMore, selection.offset == 0 { list.notes.append("Only the first \(selection.limit) are listed.") }
        // Other timers must not hide the repeating ones, which are few.
        let sorted: [Job] = list.jobs.sorted(by: isBefore)
        let chosen: [Job] = sorted.filter { $0.isRepeating == true } + sorted.filter { $0.isRepeating != true }
        list.jobs = chosen.dropFirst(selection.offset).prefix(selection.limit).sorted(by: isBefore).map(\.masked)
        return list
    }

    /// A selection for each order that has the subject as its reference, or as its id in capitals. Unlike ``OrderName``, this
    /// does not choose between a subject and a reference: the list has the jobs of both.
    private mutating func ordersNamed(by selection: Selection, _ client: ServiceClient) async -> [Selection] {
        guard let subject = selection.subject else { return [] }
        var ids: Set<String> = Set([UUIDv7(subject)?.description].compactMap(\.self))
        do {
            let page = try await client.orders(withReference: subject, limit: Self.maxOrders)
            ids.formUnion(page.orders.map(\.order.id))
            if page.next != nil { notes.append("Older orders with this reference are left out; search for their ids.") }
        } catch {
            if ids.isEmpty {
                notes.append("It is unknown whether the subject is the reference of an order. \(error)")
            }
        }
        return ids.subtracting([subject]).sorted()
            .map { Selection(subject: $0, type: selection.type, offset: selection.offset, limit: selection.limit) }
    }

    /// Jobs that are due at the same time keep the order of their source, so that no job is missing between two pages.
    private static func isBefore(_ first: Job, _ second: Job) -> Bool {
        if let time = first.finishedAt, let other = second.finishedAt { return time > other }
        return (second.runningMs ?? 0, first.dueAt?.milliseconds ?? 0, first.service) < (
            first.runningMs ?? 0, second.dueAt?.milliseconds ?? 0, second.service
        )
    }

    /// Returns how many jobs the service is known to have.
    private mutating func read(_ service: Service, _ selection: Selection, _ client: ServiceClient) async -> Int {
        switch state {
        case .running: await readRunning(of: service, selection, client)
        case .retrying: return await readRetries(of: service, selection, client)
        case .done: await readFinished(of: service.name, selection, client)
        default:
            if service.name != OrderEvents.orderService { await readTimers(of: service, selection, client) }
            await readDelayedEvents(of: service.name, selection, client)
        }
        return jobs.count
    }

    private mutating func readRunning(of service: Service, _ selection: Selection, _ client: ServiceClient) async {
        let name: String = service.name
        let running: RunningJobs = await client.runningJobs(of: name, subject: selection.subject)
        let workers: [RunningJobs.Worker] = running.workers
        if let wait = running.waitForRoom(of: name) { notes.append("\(wait).") }
        jobs = running.jobs.filter(selection.hasType).sorted { $0.id < $1.id }
        let prefetched: Int = workers.map(\.prefetchedJobs).reduce(0, +)
        if prefetched > 0, selection.type == nil {
            notes.append("\(name): \(counted(prefetched, "job")) prefetched, and waiting in a worker.")
        }
        guard let consumers = service.workers else {
            lacksServer = true
            notes.append("\(name): \(counted(workers.count, "worker")) reached; the number of consumers is unknown.")
            return
        }
        guard consumers > workers.count else { return }
        notes.append(
            "\(name): \(consumers - workers.count) of \(counted(consumers, "consumer")) not reached. Such a worker has "
                + "no known address, does not respond, or is your own AMQP consumer."
        )
    }

    /// Returns the number of all that the selection's subject has.
    private mutating func readRetries(of service: Service, _ selection: Selection, _ client: ServiceClient) async -> Int
    {
        let name: String = service.name
        lacksServer = service.retrying == nil
        guard service.retrying != 0 else { return 0 }
        let retries: ServiceClient.Retries
        do {
            retries = try await client.retries(
                of: name,
                subject: selection.subject,
                type: selection.type,
                limit: selection.end
            )
        } catch {
            lacksServer = true
            notes.append("\(name): its retries are unknown. \(error)")
            return 0
        }
        jobs = retries.outcomes.map(Job.init)
        if selection.subject == nil, selection.type == nil, let queued = service.retrying, queued != retries.count {
            notes.append(
                "\(name): the retry queues have \(counted(queued, "event")), but the stored outcomes show \(retries.count). "
                    + "Outcomes arrive a little later, a crash can lose some, and a retry that is overdue or canceled is not listed."
            )
        }
        return retries.count
    }

    private mutating func readFinished(of service: String, _ selection: Selection, _ client: ServiceClient) async {
        do {
            jobs =
                try await client.finishedJobs(
                    of: service,
                    subject: selection.subject,
                    type: selection.type,
                    limit: selection.end + 1
                )
                .map(Job.init)
        } catch {
            lacksServer = true
            notes.append("\(service): its finished jobs are unknown. \(error)")
        }
    }

    private mutating func readTimers(of service: Service, _ selection: Selection, _ client: ServiceClient) async {
        let name: String = service.name
        // The worker applies the limit to each type, unless a subject is selected.
        let limit: Int = selection.subject != nil && selection.type != nil ? Selection.maxEnd : selection.end
        do {
            jobs = try await client.scheduledJobs(of: name, subject: selection.subject, limit: limit + 1).jobs
                .filter(selection.hasType)
        } catch {
            guard service.hasTimers else { return }
            notes.append("\(name): its timers are unknown. \(error)")
        }
        for (index, job) in jobs.enumerated() where job.isRepeating == true {
            do {
                jobs[index].lastResult = try await client.lastOutcome(of: name, by: .type, job.type)
            } catch {
                notes.append("\(name): the last result of \(job.type) is unknown. \(error)")
            }
        }
    }

    private mutating func readDelayedEvents(of service: String, _ selection: Selection, _ client: ServiceClient) async {
        do {
            jobs +=
                try await client.delayedEvents(
                    of: service,
                    type: selection.type,
                    subject: selection.subject,
                    limit: selection.end + 1
                )
                .map { $0.job(at: service) }
        } catch {
            // The timers do not need the order service, so this does not count as a failure.
            notes.append("Delayed events are unknown. \(error)")
        }
        guard service == OrderEvents.orderService, !jobs.isEmpty else { return }
        notes.append("No service handles the delayed events that are listed under \(service).")
    }
}

extension JobList.Service {
    /// Counts the queues of one service, or of all.
    package static func read(
        _ name: String?,
        _ client: ServiceClient
    ) async throws -> (services: [Self], warning: String?) {
        let known: KnownServices = await KnownServices(client, timeout: .seconds(5))
        let uncounted: [Self] = try known.selecting(name)
            .map { name in
                let hasTimers: Bool = known.records[name]?.hasTimers ?? !client.addresses(of: name).isEmpty
                return Self(name, workers: nil, retrying: nil, hasTimers: hasTimers)
            }
        do {
            let services: [Self] = try await QueueReader.with(client.location) { reader in
                var services: [Self] = uncounted
                for (index, service) in uncounted.enumerated() {
                    let counts: QueueReader.Counts? = try await reader.counts(of: service.name)
                    services[index].workers = counts?.workers ?? 0
                    services[index].isPaused = counts?.paused ?? 0 > 0
                    services[index].queued = counts?.ready ?? 0
                    services[index].retrying = try await RetryQueues(of: service.name, reader, client.location).count
                }
                return services
            }
            return (services, known.warning)
        } catch {
            return (uncounted, "The queues cannot be counted. \(error)")
        }
    }
}
