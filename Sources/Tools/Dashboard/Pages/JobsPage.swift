import Operations
import OrderEvents
import ServiceKit

extension DashboardPages {
    private static let jobsPerPage: Int = 50

    /// `/jobs`, with the parameters `service`, `subject`, `state` and `page`.
    ///
    /// The rows move while a reader looks at them, so they have only links. The buttons are on the page of each job.
    func jobsPage(_ address: PageAddress, _ state: SystemMonitor.State) async throws -> Page {
        let client = ServiceClient(try await location(), http: monitor.http).waitingForRateLimit()
        let selected: String? = address.query["service"]
        let all: [SystemMonitor.Service] = state.services.filter { $0.name != OrderEvents.orderService }
        let shown: [SystemMonitor.Service] = all.filter { selected == nil || $0.name == selected }
        let services: [JobList.Service] =
            shown
            .map {
                let isKnown: Bool = $0.isCounted && !$0.hasOutage
                var service = JobList.Service(
                    $0.name,
                    workers: isKnown ? $0.workers : nil,
                    retrying: isKnown ? $0.retrying : nil,
                    queued: isKnown && !$0.isQueueMissing ? $0.waiting : nil,
                    hasTimers: $0.hasTimers
                )
                service.isPaused = $0.pause != nil
                return service
            }
        let subject: String? = address.query["subject"]?.withoutOuterSpaces
        let lastPage: Int = JobList.Selection.maxEnd / Self.jobsPerPage
        let page: Int = min(max(address.query["page"].flatMap { Int($0) } ?? 1, 1), lastPage)
        let selection = JobList.Selection(
            subject: subject,
            offset: (page - 1) * Self.jobsPerPage,
            limit: Self.jobsPerPage,
            isOfAllServices: selected == nil
        )
        var lists: [JobTables.List] = []
        var subjects: [String] = []
        let named: [ReportedState] = ReportedState.listed.filter { $0.rawValue == address.query["state"] }
        for jobState in named.isEmpty ? ReportedState.listed : named {
            let list: JobList = await JobList.read(jobState, of: services, selection, client)
            subjects = list.subjects
            func query(page: Int) -> String {
                PageAddress.query([
                    "service": selected, "subject": subject, "state": jobState.rawValue, "page": "\(page)",
                ])
            }
            lists.append(
                JobTables.List(
                    list,
                    references: await orderReferences.references(of: list.jobs, client),
                    previous: page > 1 ? query(page: page - 1) : nil,
                    next: list.hasMore && page < lastPage ? query(page: page + 1) : nil
                )
            )
        }
        if subject == nil,
            let index = lists.firstIndex(where: { $0.state == ReportedState.retrying.rawValue && $0.hasRows })
        {
            let names: [String] = shown.filter { $0.retrying > 0 || !$0.isCounted }.map(\.name)
            // The list reports an order service that does not respond.
            lists[index].causes = (try? await RetryGroups(of: names, limit: RetryGroups.quickLimit, client))
                .map { JobTables.Causes($0, client.location.installation) }
        }
        let tables = JobTables(
            root: address.root,
            mayChange: address.mayChange,
            selected: selected?.percentEncoded,
            selectedName: selected,
            searchedSubject: subject,
            page: page > 1 ? page : nil,
            links: ([nil] + all.map(\.name))
                .map { name in
                    JobTables.Link(
                        name: name ?? "All",
                        query: PageAddress.query(["service": name, "subject": subject]),
                        isCurrent: name == selected
                    )
                },
            notice: try await notice(at: address),
            retryingService: all.contains { $0.name == selected && $0.retrying > 0 } ? selected : nil,
            lists: lists,
            queues: named.isEmpty ? JobTables.Queues(lines: services.map(\.queueSummary)) : nil
        )
        var regions: [Region] = [region("jobs", tables)]
        if subject != nil, named.isEmpty {
            regions.append(region("subject", await history(of: subjects, at: shown, root: address.root, client)))
        }
        var result = Page(title: "Jobs", section: "jobs", regions: regions)
        result.problems = try await warnings(aboutSearchFor: subject)
        return result
    }

    /// The result of the action that has led to a page.
    func notice(at address: PageAddress) async throws -> String? {
        guard let time = address.query["done"] else { return nil }
        return try await store.actions().first { $0.at.text == time }?.text
    }
}

/// The three lists, for the template `jobs`.
struct JobTables {
    struct Link {
        let name: String
        let query: String?
        let isCurrent: Bool
    }

    struct Row {
        let service: String
        let id: String
        let type: String
        /// Not shortened, so that a reader can search for it.
        let fullSubject: String?
        let reference: String?
        /// The page for a subject that is an id.
        let link: String?
        /// The job's own page.
        let jobLink: String
        let cells: [JobCell]
    }

    struct Causes {
        private static let shown: Int = 10

        let groups: [RetryGroups.Group]
        let limits: [String]

        init(_ retries: RetryGroups, _ installation: Installation) {
            groups = Array(retries.groups.prefix(Self.shown))
            let hidden: Int = retries.groups.count - groups.count
            let command: String = installation.adapted("orderctl jobs groups")
            limits =
                retries.notes + (hidden > 0 ? ["`\(command)` lists \(counted(hidden, "smaller group")), too."] : [])
        }
    }

    /// Queued events can be counted, but not listed.
    struct Queues {
        let lines: [String]
    }

    struct List {
        let state: String
        let title: String
        let headings: [String]
        let rows: [Row]
        let hasRows: Bool
        let isEmpty: Bool
        let notes: [String]
        /// The queries of the neighboring pages.
        let previous: String?
        let next: String?
        /// Only for the retries.
        var causes: Causes?
    }

    let root: String
    let mayChange: Bool
    /// The selected service, encoded for an address.
    let selected: String?
    let selectedName: String?
    let searchedSubject: String?
    /// Nil on the first one.
    let page: Int?
    let links: [Link]
    /// The result of the action that has led to this page.
    let notice: String?
    /// The selected service, if it has retries.
    let retryingService: String?
    let lists: [List]
    /// Nil if the page shows only one state.
    let queues: Queues?
}

extension JobTables.List {
    init(_ list: JobList, references: [String: String], previous: String?, next: String?) {
        self.previous = previous
        self.next = next
        rows = list.jobs.map { job in
            let id: String? = job.orderID
            return JobTables.Row(
                service: job.service,
                id: job.id,
                type: job.type,
                fullSubject: job.subject,
                reference: id.flatMap { references[$0] },
                link: PageAddress.subject(job.subject, of: job.type),
                jobLink: PageAddress.job(job.id, at: job.service, subject: job.subject),
                cells: JobCell.cells(of: job, at: .now)
            )
        }
        state = list.state.rawValue
        title = list.title
        notes = list.notes
        headings = rows.first?.cells.map(\.label) ?? []
        hasRows = !rows.isEmpty
        isEmpty = rows.isEmpty && notes.isEmpty
    }
}
