import Hummingbird
import OrderEvents
import RabbitMQ

/// The routes with which `orderctl jobs` lists and changes the running jobs of this worker, and the timers of its service.
///
/// The lists mask personal data in subjects, timer keys and results, because without `http.keys` any client can read
/// them.
struct LiveJobRoutes: Sendable {
    private static let timeout: Duration = .seconds(10)

    let service: String
    let name: String
    let worker: Worker
    let attempts: RunningAttempts
    let breakers: [CircuitBreaker]
    let durableOutcomes: DurableOutcomes?
    let database: Database

    func add(to routes: Router<ServiceRequestContext>) {
        // Adds nothing if the service has its own routes under `/live-jobs`, because a duplicate route ends the process.
        guard !routes.routes.contains(where: { $0.path.description.hasPrefix("/live-jobs") }) else { return }
        routes.get("/live-jobs/running") { request, _ in try running(request) }
        routes.get("/live-jobs/scheduled") { request, _ in try await scheduled(request) }
        routes.get("/live-jobs/outcomes") { _, _ in
            let hasOverdue: Bool = try await durableOutcomes?.hasOverdue() ?? false
            return Response.json { $0.member("has_overdue", hasOverdue) }
        }
        // A timer's data is read with POST, because a POST always needs an API key.
        routes.post("/live-jobs/data") { request, _ in try await request.withJSONBody { try await timerData($0) } }
        routes.post("/live-jobs/{action}") { request, context in
            try await request.withJSONBody { body in
                var reader = try FieldReader(requestBody: body)
                let id: String = reader.value("id", isRequired: true, "must be an event's id", Self.id) ?? ""
                let newID: String? = reader.value("new_id", "must be an event's id", Self.id)
                try reader.finish()
                let state: ReportedState? =
                    switch context.parameters.get("action").flatMap({ JobRequest(rawValue: $0) }) {
                    case .stop: try await stop(id)
                    case .run: try await runTimer(id, as: newID)
                    case .forget: try await forgetTimer(id)
                    case nil: throw HTTPProblem(.notFound, "Not found.")
                    }
                let text: String? = state == .unknown ? nil : state?.rawValue ?? JobRequest.unchanged
                return Response.json { $0.member("state", text) }
            }
        }
    }

    private static func id(_ value: JSONValue) -> String? { EventEnvelope.checked(value.string) }

    // MARK: - Running jobs

    private func running(_ request: Request) throws -> Response {
        var query = QueryReader(request)
        let subject: String? = query.text("subject")
        let withPrefetched: Bool = query.text("prefetched") == "true"
        try query.finish()
        // Reads the prefetched events before the running jobs, so that an event that moves to a handler in between is not missed.
        let waiting: [EventEnvelope] = worker.consumer.prefetched.compactMap { try? EventEnvelope($0) }
        let prefetched: [String]? = withPrefetched ? waiting.map(\.id) : nil
        let prefetchedJobs: Int = waiting.count { event in
            worker.definition.handler(for: event.type) != nil && (subject == nil || event.subject == subject)
        }
        let jobs = worker.inProgress.jobs.filter { subject == nil || $0.event.subject == subject }
        let refused: Set<DeliveryTag> = worker.copies.refusedDeadLetters
        let stoppable: Set<String> = attempts.stoppableEvents
        let waits: [String: CircuitBreaker.Wait] = breakers.reduce(into: [:]) { all, breaker in
            all.merge(breaker.waitingEvents) { $1 }
        }
        let stalls = breakers.compactMap(\.stall)
        return Response.json { json in
            json.member("worker", name)
            json.member("youngest_age_ms", worker.metrics.youngestAge)
            json.member("stalled_jobs", stalls.map(\.events).reduce(0, +))
            json.member("since_last_failure_ms", stalls.compactMap(\.sinceLastFailure).min()?.milliseconds)
            json.member("refused_dead_letters", refused.count)
            worker.definition.jobs?.writeMembers(to: &json)
            json.member("can_pause", true)
            json.member("pause", worker.pause.value)
            json.member("is_connected", worker.consumer.status.isOpen)
            json.member("prefetched", prefetched.map { JSONValue.array($0.map { .string($0) }) })
            json.member("prefetched_jobs", prefetchedJobs)
            json.member("jobs", objects: jobs) { json, job in
                json.member("service", service)
                json.member("state", ReportedState.running.rawValue)
                json.member("id", job.event.id)
                json.member("type", job.event.type)
                json.member("subject", job.event.subject.map(PersonalData.withoutAddresses))
                json.member("attempt", job.event.attempts + 1)
                json.member("running_ms", job.start.duration(to: .now).milliseconds)
                let cause: CircuitBreaker.Wait.Cause? =
                    refused.contains(job.delivery.tag) ? .deadLetterQueue : waits[job.event.id]?.cause
                json.member("waits_for", cause?.rawValue)
                json.member("rate_limit", waits[job.event.id]?.rateLimit)
                json.member("can_stop", stoppable.contains(job.event.id))
                // A cancellation stores a receipt, and a running handler reads the receipt again only after these two waits.
                json.member("can_cancel", cause == .server || cause == .rateLimit)
            }
        }
    }

    /// Stops the job's handler, and returns the job's state afterwards. If no handler can be stopped, returns the state
    /// in the job's receipt, or nil without a receipt.
    private func stop(_ id: String) async throws -> ReportedState? {
        let stopped: [DeliveryTag] = worker.inProgress.jobs.filter { $0.event.id == id }.map(\.delivery.tag)
        guard attempts.stop(id) else { return try await result(of: id) }
        let deadline: ContinuousClock.Instant = .now + Self.timeout
        while stopped.contains(where: worker.inProgress.contains) {
            guard .now < deadline else { return .unknown }
            try await Task.sleep(for: .milliseconds(20))
        }
        if let result = try await result(of: id) { return result }
        // A stopped job is dead-lettered, unless the connection was lost: then the broker delivers the event again.
        return stopped.contains(where: worker.consumer.isStale) ? .unknown : .deadLettered
    }

    /// The state in the event's receipt, if it has one.
    private func result(of id: String) async throws -> ReportedState? {
        try await receipt(of: id).flatMap { ReportedState(outcome: try $0.text("state")) }
    }

    private func receipt(of id: String) async throws -> Row? {
        try await database.read(timeout: Self.timeout) { try EventReceipts.receipt(of: id, in: $0) }
    }

    // MARK: - Timers

    /// Lists the next timers of each type or of one subject. With an id, returns that timer and the receipt of its event.
    private func scheduled(_ request: Request) async throws -> Response {
        var query = QueryReader(request)
        let id: String? = query.text("id")
        let subject: String? = query.text("subject")
        let limit: Int = query.integer("limit", in: 1...100_001, default: 50)
        try query.finish()
        let timers: [Timers.Scheduled] = try await database.read(timeout: Self.timeout) { tx in
            if let id { return try Timers.scheduled(id: id, in: tx) }
            if let subject { return try Timers.scheduled(subject: subject, limit: limit, in: tx) }
            return try Timers.scheduled(limit: limit, in: tx)
        }
        let receipt: Row? = if let id { try await receipt(of: id) } else { nil }
        let body: [UInt8] = try JSONWriter.object { json in
            if let receipt {
                json.member("state", try receipt.text("state"))
                let detail: String? = try receipt.textIfPresent("detail").map(PersonalData.withoutAddresses)
                json.member("detail", detail?.shortenedLine(limit: Outcome.maxDetailBytes))
                json.member("handled_at", try receipt.value("handled_at", as: Timestamp.self))
            }
            json.member("jobs", objects: timers) { json, timer in
                json.member("service", service)
                json.member("state", ReportedState.scheduled.rawValue)
                json.member("id", timer.id)
                json.member("type", timer.type)
                json.member("subject", PersonalData.withoutAddresses(timer.subject))
                json.member("attempt", 1)
                json.member("due_at", timer.due)
                json.member("is_repeating", timer.isRepeating)
                if !timer.isRepeating { json.member("key", PersonalData.withoutAddresses(timer.key)) }
            }
        }
        return Response.json(body)
    }

    private func timerData(_ request: [UInt8]) async throws -> Response {
        var reader = try FieldReader(requestBody: request)
        let id: String = reader.value("id", isRequired: true, "must be an event's id", Self.id) ?? ""
        try reader.finish()
        let body: String? = try await database.read(timeout: Self.timeout) { try Timers.body(id: id, in: $0) }
        return Response.json { $0.member("body", body) }
    }

    /// Makes a timer due. With a new id, adds a copy of the timer that is due instead. Repeating the request changes nothing.
    ///
    /// - Returns: Nil if there is no such timer.
    private func runTimer(_ id: String, as newID: String?) async throws -> ReportedState? {
        let now: Timestamp = .now
        return try await database.write(lock: .none, timeout: Self.timeout) { tx in
            guard try Timers.exists(id: id, in: tx) else { return nil }
            if let newID {
                try Timers.addExtraRun(of: id, as: newID, at: now, in: tx)
            } else {
                try Timers.makeDue(id: id, at: now, in: tx)
            }
            return .due
        }
    }

    private func forgetTimer(_ id: String) async throws -> ReportedState {
        try await database.write(lock: .none, timeout: Self.timeout) { try Timers.removeSent(id: id, in: $0) }
        return .deadLettered
    }
}
