package import OrderEvents
package import ServiceKit

/// Everything that is known about one job, in any state.
package struct JobDetails: Sendable {
    package let service: String
    package private(set) var state: ReportedState = .unknown
    package private(set) var stateText: String = ReportedState.unknown.rawValue
    /// Without personal data. Nil unless it is running, retrying or scheduled.
    package private(set) var job: Job?
    package private(set) var type: String?
    package private(set) var subject: String?
    /// The body of its event, with personal data. Nil unless the order service has it, or it is a scheduled timer.
    package private(set) var data: JSONValue?
    /// Whether it is an event for all services, and not a timer.
    package private(set) var isEvent: Bool = false
    private var isCanceledEvent: Bool = false
    /// The outcomes of its attempts, oldest first.
    package private(set) var results: [Journey.Entry] = []
    /// What could not be found out, and why.
    package private(set) var notes: [String] = []
    /// Whether a worker may have the job or its receipt, but has not responded.
    package private(set) var lacksWorker: Bool = false

    /// Whether a source has shown that the service has this job, or had it.
    package var exists: Bool { state != .unknown || !results.isEmpty }

    /// - Parameters:
    ///   - order: The order that the job may belong to. The outcomes of an order's timer are stored only in that order's
    ///     journey, and its receipt does not name the order.
    ///   - timeout: The wait for a frozen worker.
    package init(
        of id: String,
        at service: String,
        order: String? = nil,
        within timeout: Duration = .seconds(5),
        _ client: ServiceClient
    ) async {
        self.service = service
        var lookup: JobLookup = await client.lookUp(job: id, at: service, within: timeout)
        // If the outcome could not be read, the reading of the results fails, too, and adds a note.
        let last: Journey.Entry? = lookup.lastOutcome
        let found: Job? = lookup.running?.job ?? lookup.timer
        type = found?.type ?? last?.eventType
        subject = found?.subject ?? last?.subject
        do {
            try await readResults(of: id, order: subject ?? order, client)
            lookup.lastOutcome = last ?? results.last
            lookup.outcomeError = nil
        } catch {
            notes.append("Its results are unknown. \(error)")
        }
        if let stored = lookup.stored, let state = stored.state, let time = stored.handledAt,
            !results.contains(where: { $0.state == state })
        {
            results.append(
                Journey.Entry(
                    service: service,
                    state: state,
                    attempt: 0,
                    at: time,
                    detail: stored.detail,
                    eventType: type,
                    eventId: id
                )
            )
        }
        state = isCanceledEvent ? .rejected : lookup.state
        stateText = isCanceledEvent ? "canceled" : lookup.stateText
        if isCanceledEvent { notes.append("This delayed event was canceled.") }
        job = lookup.job?.masked
        if state == .scheduled, let worker = lookup.worker {
            do { data = try await client.timerData(id, of: service, at: worker) } catch {
                notes.append("Its data is unknown. \(error)")
            }
        }
        guard state == .unknown else { return }
        notes.append(lookup.reasonForUnknownState(of: "This job").message)
        lacksWorker = lookup.hasSilentWorker || lookup.stored == nil
    }

    private mutating func readResults(of id: String, order: String?, _ client: ServiceClient) async throws(CommandError)
    {
        if let (event, journey) = try await client.eventWithJourney(id) {
            results = journey.entries.filter { $0.service == service }
            data = event?.data
            isEvent = event != nil
            isCanceledEvent = event?.isCanceled == true
            subject = event?.subject ?? subject
            type = event?.type ?? type
        } else if let order = order.flatMap({ UUIDv7($0) }), let stored = try await client.order(order) {
            results = stored.journey.entries.filter { $0.service == service && $0.eventId == id }
            if !results.isEmpty { subject = order.description }
        }
        type = type ?? results.first?.eventType
    }
}
