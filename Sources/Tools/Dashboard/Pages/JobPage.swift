import HTTPTypes
import Operations
import OrderEvents
import ServiceKit

extension DashboardPages {
    /// `/jobs?service=<name>&id=<event id>`: one job, with its actions.
    func jobPage(_ id: String, at service: String, _ address: PageAddress) async throws -> Page {
        guard service.isServiceName else { throw HTTPProblem(.notFound, "Unknown service.") }
        let client = ServiceClient(try await location(), http: monitor.http).waitingForRateLimit()
        let details = await JobDetails(of: id, at: service, order: address.query["order"], client)
        let summary = JobSummary(
            id,
            details,
            notice: try await notice(at: address),
            client.location.personalData,
            address,
            at: .now
        )
        return Page(
            title: "Job \(details.type ?? id) at \(service)",
            section: "jobs",
            regions: [region("job", summary), await journeyRegion(details.results, of: service)]
        )
    }

    /// `/jobs?id=<event id>`: the results of all services, with links to their jobs.
    func eventPage(_ id: String, _ address: PageAddress, _ state: SystemMonitor.State) async throws -> Page {
        struct Link {
            let service: String
            let link: String
        }
        struct Links {
            let root: String
            let jobs: [Link]
        }
        let client = ServiceClient(try await location(), http: monitor.http).waitingForRateLimit()
        let entries: [Journey.Entry]
        var services: Set<String>
        var isDelayed: Bool = false
        if let (event, journey) = try await client.eventWithJourney(id) {
            entries = journey.entries
            isDelayed = event?.isScheduled == true || event?.isCanceled == true
            services = Set(state.services.filter { $0.types?.contains(event?.type ?? "") == true }.map(\.name))
        } else {
            let search = await TimerSearch(for: id, client)
            guard !search.jobs.isEmpty else {
                let note: String = search.note.map { " \($0)" } ?? ""
                throw HTTPProblem(.notFound, "This event does not exist, or has no result yet.\(note)")
            }
            entries = search.jobs.flatMap(\.results)
            services = Set(search.jobs.map(\.service))
        }
        services.formUnion(entries.map(\.service))
        services.remove(OrderEvents.orderService)
        // The page of its job has the state and the due time.
        if isDelayed, services.isEmpty { services = [OrderEvents.orderService] }
        let links: [Link] = services.sorted().map { Link(service: $0, link: PageAddress.job(id, at: $0, subject: nil)) }
        return Page(
            title: "Event \(id)",
            section: "jobs",
            regions: [region("job-links", Links(root: address.root, jobs: links)), await journeyRegion(entries)]
        )
    }

    private func journeyRegion(_ entries: [Journey.Entry], of service: String? = nil) async -> Region {
        struct Steps {
            let steps: [OrderSummary.Step]
            /// Set if the steps are those of one service.
            let onlyService: String?
        }
        let repairs: RepairHistory? = await discards.history(for: entries, in: store)
        let steps: [OrderSummary.Step] = entries.map { entry in
            var entry: Journey.Entry = entry
            entry.detail = entry.detail.map(PersonalData.withoutAddresses)
            return OrderSummary.Step(entry, repairs, withDate: true)
        }
        return region("journey", Steps(steps: steps, onlyService: service))
    }
}

/// One job, for the template `job`.
struct JobSummary {
    let root: String
    let notice: String?
    let service: String
    let id: String
    let type: String
    let subject: String
    /// The page for a subject that is an id.
    let subjectLink: String?
    let state: String
    let isDeadLettered: Bool
    let deadLetterLink: String
    /// The event's body, without personal data.
    let maskedBody: String?
    let mayCancel: Bool
    let cells: [JobCell]
    let notes: [String]
    /// The page with the results of all services; nil for a timer, which belongs to one.
    let eventLink: String?
    /// This page, to which its form is sent.
    let link: String
    let hasActions: Bool
    let isRetrying: Bool
    let isDelayedEvent: Bool
    /// For a scheduled job, what running it now would do.
    let earlyRun: String?
    let mayStop: Bool
    let cannotStop: Bool

    init(
        _ id: String,
        _ details: JobDetails,
        notice: String?,
        _ personalData: PersonalData,
        _ address: PageAddress,
        at now: Timestamp
    ) {
        let job: Job? = details.job
        self.id = id
        self.notice = notice
        root = address.root
        service = details.service
        type = details.type ?? "unknown type"
        subject =
            details.subject.map { $0.isEmpty ? "none" : PersonalData.withoutAddresses($0) }
            ?? (job == nil ? "unknown" : "none")
        subjectLink = PageAddress.subject(details.subject, of: details.type)
        state = details.stateText
        isDeadLettered = details.state == .deadLettered
        let attempts: String = details.results.last?.knownAttempt.map { "\($0)" } ?? "unknown"
        cells =
            job.map { JobCell.cells(of: $0, at: now).filter { !$0.text.isEmpty } } ?? [
                JobCell(label: "Attempts", text: attempts)
            ]
        notes = details.notes
        deadLetterLink = "failures/\(service)/message/\(id.percentEncoded)"
        maskedBody = details.data.map { personalData.masked(String(decoding: $0.bytes, as: UTF8.self)) }
        // The state of a queued job is unknown.
        let hasNotBegun: Bool =
            [.retrying, .scheduled].contains(details.state) || details.state == .unknown && details.type != nil
            || job?.canCancel == true
        mayCancel =
            address.mayChange && hasNotBegun && job?.isRepeating != true
            && (job?.isDelayedEvent == true || JobCancellation.refusal(of: details.type, at: service) == nil)
        link = PageAddress.job(id, at: service, subject: details.subject)
        eventLink = details.isEvent ? "jobs" + PageAddress.query(["id": id]) : nil
        hasActions = address.mayChange && job != nil
        isDelayedEvent = job?.isDelayedEvent == true
        isRetrying = job?.state == .retrying
        earlyRun = job?.state == .scheduled ? job?.effectOfEarlyRun(at: now) : nil
        mayStop = job?.canStop == true
        cannotStop = job?.state == .running && !mayStop
    }
}
