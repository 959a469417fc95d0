import Curl
import OrderEvents
import RabbitMQ
import ServiceKit

/// Runs jobs now, or gives them up, for `orderctl jobs` and the dashboard.
package struct JobActions: Sendable {
    package struct Result: Encodable, Sendable {
        package let dryRun: Bool
        /// The number of jobs.
        package let count: Int
        /// For the extra run of a repeating timer, its own id. Nil with `--all`.
        package let id: String?
        package let message: String
    }

    private enum Place {
        case running(Job, WorkerAddress)
        case scheduled(Job)
        case retrying(Journey.Entry)
        /// Such as `done`.
        case ended(String)
        /// It may be in any queue, or not exist.
        case unknown(CommandError)
    }

    private let topology: ServiceTopology
    private let client: ServiceClient
    private let isDryRun: Bool

    private var service: String { topology.name }

    package init(of service: String, _ client: ServiceClient, isDryRun: Bool = false) {
        (topology, self.client, self.isDryRun) = (ServiceTopology(service), client, isDryRun)
    }

    // MARK: - Run

    package func run(_ id: String) async throws -> Result {
        let place: Place = await locate(id)
        guard case .scheduled(let job) = place else {
            let rule: String = "Only a retrying or scheduled job can be run now."
            try await replaceRetry(id, at: place, rule: rule, with: copyForQueue)
            if case .retrying(let last) = place, !isDryRun { await reportAsDue([last]) }
            return result(
                id,
                isDryRun ? "Would run the retrying job \(id) now." : "Job \(id) is in the queue of \(service) now."
            )
        }
        guard !isDryRun else { return result(id, "Would run the scheduled job \(id) now.") }
        let newID: String? = job.isRepeating == true ? UUIDv7.next().description : nil
        guard try await change("run", id, newID: newID) == "due" else {
            throw CommandError.negativeResult("Job \(id) of \(service) is no longer scheduled.")
        }
        guard let newID else { return result(id, "Job \(id) is due now.") }
        return result(
            newID,
            "An extra run of \(job.type) is due now, as job \(newID). The regular one is still scheduled."
        )
    }

    package func runAll() async throws -> Result {
        let count: Int = try await withRetryQueues { queues, publisher in
            guard !isDryRun else { return queues.count }
            let known: [Journey.Entry] = (try? await client.retries(of: service, limit: 100_000).outcomes) ?? []
            let moved: Set<String> = try await queues.replace(nil, delay: nil, through: publisher, with: copyForQueue)
            await reportAsDue(known.filter { moved.contains($0.eventId ?? "") })
            return moved.count
        }
        let jobs: String = counted(count, "retrying job")
        let message: String = isDryRun ? "Would run \(jobs) now." : "Moved \(jobs) to the queue of \(service)."
        return Result(dryRun: isDryRun, count: count, id: nil, message: message)
    }

    private func copyForQueue(_ message: Delivery) -> OutgoingMessage {
        message.copy(exchange: topology.failures, routingKey: ServiceTopology.retryKey)
    }

    /// Otherwise, the jobs would be listed as retrying until a worker gets to them. The time follows that of the failure,
    /// so that this outcome precedes the worker's next one, whatever this machine's clock says.
    private func reportAsDue(_ failures: [Journey.Entry]) async {
        let outcomes: [Outcome] = failures.compactMap { failure in
            guard let id = failure.eventId, let time = Timestamp(failure.at).map({ $0 + .milliseconds(1) }) else {
                return nil
            }
            return Outcome(
                eventID: id,
                eventType: failure.eventType ?? "",
                subject: failure.subject,
                state: .retrying,
                attempt: failure.attempt,
                at: time,
                nextAt: .now,
                detail: failure.detail
            )
        }
        if !outcomes.isEmpty { _ = await report(outcomes) }
    }

    // MARK: - Fail

    package func fail(_ id: String) async throws -> Result {
        let place: Place = await locate(id)
        if case .running(let job, let address) = place { return try await stop(job, at: address) }
        // An earlier run of the command may have ended before this step.
        if case .ended(Outcome.State.deadLettered.rawValue) = place, !isDryRun { _ = try? await change("forget", id) }
        var (outcome, isTimer): (Outcome?, Bool) = (nil, false)
        try await replaceRetry(id, at: place, rule: "Only a retrying or running job can be failed.") { message in
            let headers: FieldTable = message.properties.headers
            let error: String =
                "given up by an operator" + (headers[RetryHeaders.error]?.text.map { " after: \($0)" } ?? "")
            // The worker's clock may be ahead, and this outcome must be the last one.
            let failedAt: Timestamp? = headers[RetryHeaders.lastFailedAt]?.text.flatMap { Timestamp($0) }
            let (now, attempts): (Timestamp, Int) = (
                max(.now, (failedAt ?? .now) + .milliseconds(1)), max(1, RetryHeaders.attempts(in: headers))
            )
            isTimer = headers[EventHeaders.timer] == .bool(true)
            outcome = (try? EventEnvelope(message))
                .map {
                    Outcome(
                        eventID: $0.id,
                        eventType: $0.type,
                        subject: $0.subject,
                        state: .deadLettered,
                        attempt: attempts,
                        at: now,
                        detail: error
                    )
                }
            return topology.deadLetter(message, .permanent, attempts: attempts, error: error, at: now)
        }
        guard !isDryRun else { return result(id, "Would make the retrying job \(id) a dead letter.") }
        var text: String = "Job \(id) is a dead letter of \(service) now."
        if let outcome, await !report([outcome]) { text += " Its outcome was not stored." }
        if isTimer, (try? await change("forget", id)) == nil {
            text += " No worker has removed the row of its timer; repeat this while one is running."
        }
        return result(id, text)
    }

    /// Returns whether the broker has confirmed them.
    private func report(_ outcomes: [Outcome]) async -> Bool {
        let messages: [OutgoingMessage] = stride(from: 0, to: outcomes.count, by: 256)
            .map { OutcomeBatch(service: service, outcomes: Array(outcomes[$0...].prefix(256))) }
            .map { $0.message(exchange: OrderEvents.outcomesExchange) }
        let results: [PublishOutcome]? = try? await BrokerSession.withPublisher(client.location.broker) {
            await $0.publish(contentsOf: messages, within: .seconds(30))
        }
        return results?.allSatisfy(\.isConfirmed) == true
    }

    private func stop(_ job: Job, at address: WorkerAddress) async throws -> Result {
        let name: String = "Job \(job.id) of \(service)"
        guard job.canStop == true else {
            throw CommandError.negativeResult(
                "\(name) is running, and cannot be stopped: its handler is not one of onExternal, or is storing its result."
            )
        }
        let warning: String = "Its writes are not stored, but its effect on another system may still happen."
        guard !isDryRun else { return result(job.id, "Would stop the running job \(job.id). \(warning)") }
        let body: [UInt8] = JSONWriter.object { $0.member("id", job.id) }
        let response: HTTPResponse? = try? await client.send(
            "/live-jobs/stop",
            to: address,
            body: body,
            timeout: .seconds(30)
        )
        switch try response.flatMap(state(in:)) {
        case Outcome.State.deadLettered.rawValue:
            return result(job.id, "Job \(job.id) was stopped, and is a dead letter of \(service) now. \(warning)")
        case "unchanged":
            throw CommandError.negativeResult("\(name) was not stopped, because its handler had returned.")
        case let state?: throw CommandError.negativeResult("\(name) is \(state); its receipt was stored first.")
        case nil:
            throw CommandError.unavailable(
                "It is unknown whether job \(job.id) was stopped. If it is not a dead letter, it runs again."
            )
        }
    }

    // MARK: - Finding a job

    private func locate(_ id: String) async -> Place {
        for worker in await client.runningJobs(of: service) {
            if let job = worker.jobs.first(where: { $0.id == id }), let address = worker.address {
                return .running(job, address)
            }
        }
        var (last, outage): (Journey.Entry?, CommandError?) = (nil, nil)
        do { last = try await client.lastOutcome(of: service, "event_id", id) } catch { outage = error }
        if let last, last.outcome == .retrying, last.nextAt ?? "" > Timestamp.now.text { return .retrying(last) }
        let stored: (jobs: [Job], state: String?)? = try? await client.scheduledJobs(
            of: service,
            "id=\(id.percentEncoded)"
        )
        if let job = stored?.jobs.first { return .scheduled(job) }
        if let state = stored?.state ?? last?.state, state != Outcome.State.retrying.rawValue { return .ended(state) }
        let name: String = "Job \(id) of \(service)"
        if let outage { return .unknown(.unavailable("\(name) is in an unknown state. \(outage)")) }
        guard last == nil else {
            return .unknown(.negativeResult("\(name) is due for its retry, so it is probably queued."))
        }
        let timers: String = stored == nil ? " No worker has responded about its timers." : ""
        return .unknown(.negativeResult("\(name) is in an unknown state: it may be queued, or not exist.\(timers)"))
    }

    /// Throws an error that names the job's state, unless the job is in a retry queue.
    private func replaceRetry(
        _ id: String,
        at place: Place,
        rule: String,
        with copy: (Delivery) -> OutgoingMessage
    ) async throws {
        func refusal(_ state: String) -> CommandError { .negativeResult("Job \(id) of \(service) \(state). \(rule)") }
        switch place {
        case .running(let job, _): throw refusal("is running on \(job.worker ?? "a worker")")
        case .scheduled: throw refusal("is scheduled")
        case .ended(Outcome.State.deadLettered.rawValue):
            throw refusal("is dead-lettered, unless it was replayed, edited or discarded since")
        case .ended(let state): throw refusal("is \(state)")
        case .retrying(let last):
            guard !isDryRun else { return }
            let times: [Int64] = [last.at, last.nextAt ?? ""].compactMap { Timestamp($0)?.milliseconds }
            let delay: Duration? = times.count == 2 ? .milliseconds(times[1] - times[0]) : nil
            let found: Set<String> = try await withRetryQueues {
                try await $0.replace(id, delay: delay, through: $1, with: copy)
            }
            guard !found.isEmpty else { throw refusal("has left its retry queue, so it is queued or running") }
        case .unknown(let error):
            guard !isDryRun else { throw error.adding(rule) }
            // A mistyped id must not cause all retries to be read. So search only if outcomes are missing.
            let known: Int = (try? await client.retries(of: service, limit: 1).count) ?? 0
            let found: Set<String> = try await withRetryQueues { queues, publisher in
                try await queues.count > known ? queues.replace(id, delay: nil, through: publisher, with: copy) : []
            }
            guard !found.isEmpty else { throw error.adding(rule) }
        }
    }

    /// Two readers would hide messages from each other, so they take the lock of the dead letters.
    private func withRetryQueues<Value: Sendable>(
        _ body: (RetryQueues, Publisher) async throws -> Value
    ) async throws -> Value {
        try await DeadLetterQueue.withLock(of: service, at: client.location) { _, reader in
            guard try await reader.counts(of: topology.queue) != nil else {
                throw CommandError.negativeResult("Queue \(service) does not exist; see `orderctl services`.")
            }
            var queues: RetryQueues = try await RetryQueues(of: service, reader, client.location)
            let api = ManagementAPI(client.location, isOptional: true)
            queues.keepsCounts = (try? await api.get(BrokerFacts.Overview.self, "overview"))?.version.major != 3
            return try await BrokerSession.withPublisher(client.location.broker) { [queues] in
                try await body(queues, $0)
            }
        }
    }

    /// Changes a timer through any worker, and returns the job's state afterwards.
    private func change(_ action: String, _ id: String, newID: String? = nil) async throws -> String? {
        let body: [UInt8] = JSONWriter.object { json in
            json.member("id", id)
            json.member("new_id", newID)
        }
        return try state(in: await client.send("POST", "/live-jobs/\(action)", to: service, body: body))
    }

    private func state(in response: HTTPResponse) throws -> String? {
        struct Reply: Decodable { var state: String? }
        return try ServiceClient.decode(Reply.self, response, to: "/live-jobs", from: service).state
    }

    private func result(_ id: String, _ message: String) -> Result {
        Result(dryRun: isDryRun, count: 1, id: id, message: message)
    }
}
