import HTTPTypes
import Operations
import OrderEvents
import RabbitMQ
import ServiceKit

extension DashboardPages {
    /// `/jobs`, and `/jobs?id=<event id>`
    func jobsPage(_ address: PageAddress, _ state: SystemMonitor.State) async throws -> Page {
        let client = ServiceClient(try await location(), http: monitor.http)
        if let id = address.query["id"] { return try await resultPage(id, client) }
        let selected: String? = address.query["service"]
        let all: [SystemMonitor.Service] = state.services.filter { $0.name != Topology.orderServiceName }
        let services: [JobList.Service] = all.filter { selected ?? $0.name == $0.name }
            .map {
                let isKnown: Bool = $0.isCounted && $0.outage == nil
                return JobList.Service(
                    $0.name,
                    workers: isKnown ? $0.workers : nil,
                    retrying: isKnown ? $0.retrying : nil,
                    hasTimers: $0.hasTimers
                )
            }
        var lists: [JobTables.List] = []
        for jobState in Job.State.allCases {
            lists.append(JobTables.List(await JobList.read(jobState, of: services, limit: 50, client)))
        }
        let tables = JobTables(
            root: address.root,
            mayChange: address.mayChange,
            selected: selected?.percentEncoded,
            links: ([nil] + all.map(\.name))
                .map {
                    JobTables.Link(name: $0 ?? "All", query: $0.map { "?service=\($0)" }, isCurrent: $0 == selected)
                },
            notice: try await store.actions().first { $0.at.text == address.query["done"] }?.text,
            retryingService: all.contains { $0.name == selected && $0.retrying > 0 } ? selected : nil,
            lists: lists
        )
        return Page(title: "Jobs", section: "jobs", regions: [region("jobs", tables)])
    }

    private func resultPage(_ id: String, _ client: ServiceClient) async throws -> Page {
        struct Steps { let steps: [OrderSummary.Step] }
        guard let (_, journey) = try await client.eventWithJourney(id) else {
            throw HTTPProblem(.notFound, "This event does not exist, or has no result yet.")
        }
        let repairs: RepairHistory? = await discards.history(for: journey.entries, in: store)
        let steps: [OrderSummary.Step] = journey.entries.map { entry in
            var entry: Journey.Entry = entry
            entry.detail = entry.detail.map(PersonalData.withoutAddresses)
            return OrderSummary.Step(entry, repairs, withDate: true)
        }
        return Page(title: "Event \(id)", section: "jobs", regions: [region("journey", Steps(steps: steps))])
    }
}

/// The three lists, for the template `jobs`.
struct JobTables {
    struct Link {
        let name: String
        let query: String?
        let isCurrent: Bool
    }

    struct Cell {
        let label: String
        let text: String
    }

    struct Row {
        let service: String
        let id: String
        let shortID: String
        let type: String
        let subject: String?
        /// The page for a subject that is an id.
        let link: String?
        let cells: [Cell]
        let mayRun: Bool
        let mayFail: Bool
        let mayStop: Bool
    }

    struct List {
        let state: String
        let title: String
        let headings: [String]
        let rows: [Row]
        let hasRows: Bool
        let isEmpty: Bool
        let hasStop: Bool
        let notes: [String]
    }

    let root: String
    let mayChange: Bool
    let selected: String?
    let links: [Link]
    /// The result of the action that has led to this page.
    let notice: String?
    /// The selected service, if it has retries.
    let retryingService: String?
    let lists: [List]
}

extension JobTables.List {
    init(_ list: JobList) {
        rows = list.jobs.map { job in
            let last: String? = job.lastResult.map {
                "\($0.state), \($0.at.readableTime)\($0.detail.map { ": \($0)" } ?? "")"
            }
            let cells: [(String, String?)] =
                switch job.state {
                case .running: [("Worker", job.worker), ("For", job.runningTime), ("Activity", job.activity)]
                case .retrying: [("Due", job.dueAt?.readableTime), ("Error", job.error)]
                case .scheduled: [("Due", job.dueAt?.readableTime), ("Last result", last)]
                }
            let id: String? = job.subject.flatMap { UUIDv7($0) }?.description
            // The subject of another type can be an order or an event, and the search finds both.
            let page: String = OrderEvents.builtInTypes.contains(job.type) ? "orders/" : "search?q="
            return JobTables.Row(
                service: job.service,
                id: job.id,
                shortID: UUIDv7(job.id) == nil ? job.id.shortened(to: 20) : job.id.shortID,
                type: job.type,
                subject: id?.shortID ?? job.subject,
                link: id.map { page + $0 },
                cells: ([("Attempt", "\(job.attempt)")] + cells).map { JobTables.Cell(label: $0, text: $1 ?? "") },
                mayRun: job.state != .running,
                mayFail: job.state == .retrying,
                mayStop: job.canStop == true
            )
        }
        state = list.state.rawValue
        title = list.title
        notes = list.notes
        headings = rows.first?.cells.map(\.label) ?? []
        hasRows = !rows.isEmpty
        isEmpty = rows.isEmpty && notes.isEmpty
        hasStop = rows.contains(where: \.mayStop)
    }
}
