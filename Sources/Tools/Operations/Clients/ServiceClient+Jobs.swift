import Curl
import OrderEvents
import ServiceKit

extension ServiceClient {
    /// The last outcomes of the first jobs whose retry is not due yet.
    struct Retries: Decodable {
        var outcomes: [Journey.Entry]
        /// The number of all.
        var count: Int
    }

    private enum WorkerResponse {
        case list(RunningJobs.Worker)
        /// Nothing listens at the address, so no job runs there.
        case noWorker
        case noList(url: String)
    }

    private static let listTimeout: Duration = .seconds(5)

    /// Asks every worker of the service.
    package func runningJobs(
        of service: String,
        subject: String? = nil,
        withPrefetched: Bool = false,
        within timeout: Duration = .seconds(5)
    ) async -> RunningJobs {
        let replaced: [String] = location.replacedWorkers(of: service)
        let path: String =
            "/live-jobs/running?prefetched=\(withPrefetched)" + (subject.map { "&subject=\($0.percentEncoded)" } ?? "")
        return await withTaskGroup(of: WorkerResponse.self) { group in
            for url in addresses(of: service) + replaced {
                for address in await Self.instances(behind: url) {
                    group.addTask { await ask(address, path, timeout: timeout) }
                }
            }
            var running = RunningJobs()
            // A worker can have several addresses, and both processes of a restart have the same name.
            var workers: [String: RunningJobs.Worker] = [:]
            for await response in group {
                switch response {
                case .list(let list): workers[replaced.first { $0 == list.address?.url } ?? list.worker] = list
                case .noWorker: break
                case .noList(let url): running.unanswered.append(url)
                }
            }
            running.workers = Array(workers.values)
            return running
        }
    }

    private func ask(_ address: WorkerAddress, _ path: String, timeout: Duration) async -> WorkerResponse {
        do {
            let response: HTTPResponse = try await send(path, to: address, timeout: timeout)
            guard response.status == 200, var list = try? RunningJobs.Worker(snakeCaseJSON: response.body) else {
                return .noList(url: address.url)
            }
            list.address = address
            for index in list.jobs.indices { list.jobs[index].worker = list.worker }
            return .list(list)
        } catch {
            return error.kind == .unreachable ? .noWorker : .noList(url: address.url)
        }
    }

    /// The timers that are not due yet: the next ones of each type or of one subject.
    func scheduledJobs(of service: String, subject: String?, limit: Int) async throws(CommandError) -> StoredJobs {
        let query: String = Self.query(subject: subject, limit: limit)
        return try await get(StoredJobs.self, "/live-jobs/scheduled?\(query)", from: service, timeout: Self.listTimeout)
    }

    /// The timer or the receipt with this id; nil if the worker does not respond with it.
    func storedJob(_ id: String, at worker: WorkerAddress) async -> StoredJobs? {
        let path: String = "/live-jobs/scheduled?id=\(id.percentEncoded)"
        guard let response = try? await send(path, to: worker, timeout: Self.listTimeout), response.status == 200 else {
            return nil
        }
        return try? StoredJobs(snakeCaseJSON: response.body)
    }

    /// A timer's body, including personal data. Nil if the timer does not exist.
    func timerData(_ id: String, of service: String, at worker: WorkerAddress) async throws(CommandError) -> JSONValue?
    {
        struct Timer: Decodable { var body: String? }
        let path = "/live-jobs/data"
        let body: [UInt8] = JSONWriter.object { $0.member("id", id) }
        guard let response = try? await send(path, to: worker, body: body, timeout: Self.listTimeout) else {
            throw .unavailable("The worker of \(service) did not respond.")
        }
        return try Self.decode(Timer.self, response, to: path, from: service).body
            .flatMap { try? JSONValue(Array($0.utf8)) }
    }

    /// Sends a request about a timer to any worker of its service. Returns nil if there is no such timer.
    func changeTimer(
        _ request: JobRequest,
        id: String,
        newID: String? = nil,
        at service: String
    ) async throws(CommandError) -> ReportedState? {
        let body: [UInt8] = JSONWriter.object { json in
            json.member("id", id)
            json.member("new_id", newID)
        }
        return try Self.reply(in: try await send("POST", request.path, to: service, body: body), from: service)
    }

    /// Returns nil if the handler has returned already, and `unknown` also if the worker has not responded.
    func stop(_ job: Job, at worker: WorkerAddress) async throws(CommandError) -> ReportedState? {
        let body: [UInt8] = JSONWriter.object { $0.member("id", job.id) }
        guard let response = try? await send(JobRequest.stop.path, to: worker, body: body, timeout: .seconds(30)) else {
            return .unknown
        }
        return try Self.reply(in: response, from: job.service)
    }

    private static func reply(in response: HTTPResponse, from service: String) throws(CommandError) -> ReportedState? {
        struct Body: Decodable { var state: String? }
        let text: String? = try decode(Body.self, response, to: "/live-jobs", from: service).state
        guard text != JobRequest.unchanged else { return nil }
        return text.flatMap { ReportedState(rawValue: $0) } ?? .unknown
    }

    func candidates(
        _ selection: JobCancellation.Selection,
        at service: String
    ) async throws -> JobCancellation.Candidates {
        try await sendCancellation(selection, JobCancellation.candidatesPath, to: service)
    }

    func perform(_ request: JobCancellation.Request, at service: String) async throws -> [JobCancellation.Receipt] {
        try await sendCancellation(request, JobCancellation.path, to: service)
    }

    private func sendCancellation<Value: Decodable>(
        _ request: some Encodable,
        _ path: String,
        to service: String
    ) async throws -> Value {
        let body = Array(try request.snakeCaseJSON().utf8)
        let timeout: Duration = JobCancellation.timeout + .seconds(5)
        let response = try await send("POST", path, to: service, body: body, timeout: timeout)
        return try Self.decode(Value.self, response, to: path, from: service)
    }

    func retries(
        of service: String,
        subject: String? = nil,
        type: String? = nil,
        limit: Int,
        timeout: Duration = Self.timeout
    ) async throws(CommandError) -> Retries {
        let path = "/jobs/\(service.percentEncoded)/retrying?\(Self.query(subject: subject, type: type, limit: limit))"
        return try await get(Retries.self, path, from: OrderEvents.orderService, timeout: timeout)
    }

    /// The newest outcomes `done` of the jobs that have no order.
    func finishedJobs(
        of service: String,
        subject: String?,
        type: String?,
        limit: Int
    ) async throws(CommandError) -> [Journey.Entry] {
        struct List: Decodable { var outcomes: [Journey.Entry] }
        let path = "/jobs/\(service.percentEncoded)/done?\(Self.query(subject: subject, type: type, limit: limit))"
        return try await get(List.self, path, from: OrderEvents.orderService).outcomes
    }

    private static func query(subject: String?, type: String? = nil, limit: Int) -> String {
        "limit=\(limit)" + (subject.map { "&subject=\($0.percentEncoded)" } ?? "")
            + (type.map { "&type=\($0.percentEncoded)" } ?? "")
    }
}

extension JobRequest {
    fileprivate var path: String { "/live-jobs/\(rawValue)" }
}
