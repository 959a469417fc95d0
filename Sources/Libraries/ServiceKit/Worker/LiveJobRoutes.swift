import Hummingbird
import OrderEvents
import RabbitMQ
import Synchronization

/// The routes with which `orderctl jobs` lists and changes the running jobs of this worker, and the timers of its service.
///
/// Without `http.keys`, the lists need no key, so they mask the subjects.
struct LiveJobRoutes: Sendable {
    private static let timeout: Duration = .seconds(10)

    let service: String
    let name: String
    let worker: Worker
    let attempts: RunningAttempts
    let breakers: [CircuitBreaker]
    let database: Database

    func add(to routes: Router<ServiceRequestContext>) {
        // A service that was written for an earlier release may have these paths itself.
        guard !routes.routes.contains(where: { $0.path.description.hasPrefix("/live-jobs") }) else { return }
        routes.get("/live-jobs/running") { _, _ in running() }
        routes.get("/live-jobs/scheduled") { request, _ in try await scheduled(request) }
        routes.post("/live-jobs/{action}") { request, context in
            try await request.withJSONBody { body in
                var reader = try FieldReader(requestBody: body)
                let id: String = reader.value("id", isRequired: true, "must be an event's id", Self.id) ?? ""
                let newID: String? = reader.value("new_id", "must be an event's id", Self.id)
                try reader.finish()
                let state: String? =
                    switch context.parameters.get("action") {
                    case "stop": try await stop(id)
                    case "run": try await runTimer(id, as: newID)
                    case "forget": try await forgetTimer(id)
                    default: throw HTTPProblem(.notFound, "Not found.")
                    }
                return Response.json { $0.member("state", state) }
            }
        }
    }

    private static func id(_ value: JSONValue) -> String? { EventEnvelope.checked(value.string) }

    // MARK: - Running jobs

    private func running() -> Response {
        let jobs: [(event: EventEnvelope, start: ContinuousClock.Instant)] = worker.inProgress
            .withLock { Array($0.values) }
            .compactMap { delivery, start in (try? EventEnvelope(delivery)).map { ($0, start) } }
        let stoppable: Set<String> = attempts.stoppableEvents
        let waits: [String: CircuitBreaker.Wait] = breakers.reduce(into: [:]) { all, breaker in
            all.merge(breaker.waits.withLock { $0 }) { $1 }
        }
        return Response.json { json in
            json.member("worker", name)
            json.member("jobs", objects: jobs) { json, job in
                json.member("service", service)
                json.member("state", "running")
                json.member("id", job.event.id)
                json.member("type", job.event.type)
                json.member("subject", job.event.subject.map(PersonalData.withoutAddresses))
                json.member("attempt", job.event.attempts + 1)
                json.member("running_ms", job.start.duration(to: .now).milliseconds)
                json.member("waits_for", waits[job.event.id]?.rawValue)
                json.member("can_stop", stoppable.contains(job.event.id))
            }
        }
    }

    /// Returns the job's state afterwards; nil if it is unknown.
    private func stop(_ id: String) async throws -> String? {
        func tags() -> [DeliveryTag] {
            worker.inProgress.withLock { $0 }.filter { (try? EventEnvelope($0.value.delivery))?.id == id }.map(\.key)
        }
        let stopped: [DeliveryTag] = tags()
        guard attempts.stop(id) else { return try await result(of: id) ?? "unchanged" }
        let deadline: ContinuousClock.Instant = .now + Self.timeout
        while worker.inProgress.withLock({ all in stopped.contains { all[$0] != nil } }) {
            guard .now < deadline else { return nil }
            try await Task.sleep(for: .milliseconds(20))
        }
        if let result = try await result(of: id) { return result }
        // After a lost connection, the broker delivers the event again.
        return stopped.contains(where: worker.consumer.isStale) ? nil : Outcome.State.deadLettered.rawValue
    }

    private func result(of id: String) async throws -> String? {
        try await database.read(timeout: Self.timeout) { try EventReceipts.results(of: [id], in: $0) }
            .first?
            .value.finalOutcome?
            .state.rawValue
    }

    // MARK: - Timers

    /// The next timers of each type, or the one with an id. For an id, it adds the state in the event's receipt.
    private func scheduled(_ request: Request) async throws -> Response {
        var query = QueryReader(request)
        let (id, limit): (String?, Int) = (query.text("id"), query.integer("limit", in: 1...100_001, default: 50))
        try query.finish()
        let select: SQLStatement = "SELECT id, type, subject, key, due_ms FROM event_timers WHERE send_ms >= 0"
        typealias Timer = (id: String, type: String, subject: String, key: String, due: Timestamp)
        let timers: [Timer] = try await database.read(timeout: Self.timeout) { tx in
            let types: SQLStatement = "\(sql: Timers.withTypes) SELECT name FROM types WHERE name IS NOT NULL"
            let conditions: [SQLStatement] =
                try id.map { ["id = \($0)"] }
                ?? tx.query(sql: types, as: String.self).map { "type = \($0) ORDER BY send_ms LIMIT \(limit)" }
            return try conditions.flatMap {
                try tx.query(sql: "\(sql: select) AND \(sql: $0)", as: (String, String, String, String, Timestamp).self)
            }
        }
        let state: String? = if let id { try await result(of: id) } else { nil }
        return Response.json { json in
            json.member("state", state)
            json.member("jobs", objects: timers) { json, timer in
                json.member("service", service)
                json.member("state", "scheduled")
                json.member("id", timer.id)
                json.member("type", timer.type)
                json.member("subject", PersonalData.withoutAddresses(timer.subject))
                json.member("attempt", 1)
                json.member("due_at", timer.due)
                json.member("is_repeating", timer.key.hasPrefix(RepeatingTimer.keyPrefix))
            }
        }
    }

    /// Makes a timer due. With a new id, it adds a copy that is due instead. Repeating it changes nothing.
    private func runTimer(_ id: String, as newID: String?) async throws -> String? {
        let now: Timestamp = .now
        return try await database.write(lock: .none, timeout: Self.timeout) { tx in
            guard try tx.queryOne(sql: "SELECT 1 FROM event_timers WHERE id = \(id)") != nil else { return "unchanged" }
            // While both times are equal, no instance has claimed the timer.
            let change: SQLStatement =
                newID.map {
                    """
                    INSERT INTO event_timers (id, type, key, version, subject, body, due_ms, send_ms)
                    SELECT \($0), type, \("extra run \($0)"), version, subject, body, \(now), \(now) FROM event_timers
                    WHERE id = \(id) ON CONFLICT DO NOTHING
                    """
                }
                    ?? """
                    UPDATE event_timers SET due_ms = \(now), send_ms = \(now)
                    WHERE id = \(id) AND send_ms = due_ms AND due_ms > \(now)
                    """
            try tx.execute(sql: change)
            return "due"
        }
    }

    /// Removes the row of a timer whose message has become a dead letter. It is queued, or still claimed.
    private func forgetTimer(_ id: String) async throws -> String? {
        try await database.write(lock: .none, timeout: Self.timeout) {
            try $0.enqueue(sql: "DELETE FROM event_timers WHERE id = \(id) AND (send_ms IS NULL OR send_ms <> due_ms)")
        }
        return Outcome.State.deadLettered.rawValue
    }
}
