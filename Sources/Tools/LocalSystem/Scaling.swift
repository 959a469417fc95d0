import Curl
import FoundationEssentials
package import Operations
import ServiceKit
package import SystemPackage

/// Asks the running `up` for other numbers of workers, and waits until they apply.
package struct Scaling {
    package struct Row: Encodable {
        package var service: String
        package var workers: Int
        package var startedByHand: Int
    }

    private let requests: [WorkerCount]
    private let directory: FilePath
    /// In seconds; nil for 60, or for as long as a surplus worker may take to stop.
    private let timeout: Int?

    package init(_ requests: [WorkerCount], in directory: FilePath, timeout: Int?) {
        (self.requests, self.directory, self.timeout) = (requests, directory, timeout)
    }

    /// Returns the numbers of workers after the change.
    package func run() async throws -> [Row] {
        let before = try runningSystem()
        let services: [String] = before.scalableServices
        for request in requests where !services.contains(request.service) {
            throw CommandError.usage(
                "unknown service \(request.service); the system in \(directory) has \(services.joined(separator: ", "))."
                    + advice(onUnknown: request.service, among: services)
            )
        }
        if requests.contains(where: { $0.service == ProgramFolder.webhooks && $0.count > 0 }), !before.hasEndpoint {
            throw CommandError.settings(
                "webhooks-worker needs endpoint.url. Set it in webhooks-worker.yaml, or restart `up` with ENDPOINT_URL."
            )
        }
        // These workers need not be ready, so that scaling down works during an outage.
        let staying = before.processes.filter { process in
            if before.failures?[process.name] != nil { return false }
            guard let service = process.service, let count = ScaleRequests(in: directory).count(of: service) else {
                return true
            }
            return WorkerCount.names(of: service, count: count).contains(process.name)
        }
        do {
            for request in requests { try ScaleRequests(in: directory).save(request) }
        } catch {
            throw CommandError.unavailable("Cannot write to \(directory): \(error).")
        }
        let after = try await waitForChange(from: before, staying: staying)
        let others = InstanceFolder(in: directory.string).instances.filter(\.hasJoinedUp).map(\.service)
        return Set(services + others).sorted()
            .map { service in
                Row(
                    service: service,
                    workers: after.workers[service]?.count ?? 0,
                    startedByHand: others.count { $0 == service }
                )
            }
            .filter { row in
                // These two are optional, so they have a row only if the system uses them.
                ![ProgramFolder.webhooks, "fulfillment"].contains(row.service) || row.workers + row.startedByHand > 0
                    || ScaleRequests(in: directory).count(of: row.service) != nil
            }
    }

    /// Names the requested services that wait for a type of event that the order service does not accept.
    package func warnings() async -> [Finding] {
        let services = requests.filter { $0.count > 0 }.map(\.service)
        guard !services.isEmpty, let location = try? SystemLocation.find(directory: directory.string) else { return [] }
        return await AwaitedTypes(at: location).findings(for: services)
    }

    /// Names the workers that keep a service running although it was scaled to 0.
    package func remainingWorkers() async -> [String] {
        let stopped: [String] = requests.filter { $0.count == 0 }.map(\.service)
        guard !stopped.isEmpty, let location = try? SystemLocation.find(directory: directory.string) else { return [] }
        return await location.workersStartedByHand(of: stopped)
            .map {
                "\($0.service) is not stopped: a worker that was started by hand (\($0.process)) still handles its events."
            }
    }

    private func advice(onUnknown service: String, among services: [String]) -> String {
        if (ProgramFolder.own.builtServices() + HTTPServices.current.names).contains(service) {
            return " To add a new service, restart `orderctl up`."
        }
        let suggestion: String = serviceSuggestion(for: service, among: services)
        guard suggestion.isEmpty else { return suggestion }
        return
            " `orderctl up` needs a program \(service)-worker, beside orderctl or given with --program, or a settings file "
            + "with endpoint.mode jobs. To scale an AMQP consumer, start more of its processes yourself."
    }

    private func runningSystem() throws(CommandError) -> UpFile {
        let flags = requests.map { "--scale \($0.service)-worker=\($0.count)" }.joined(separator: " ")
        return try UpFile.required(
            in: directory,
            byHand: "To add a worker, start it in another terminal; to remove one, press Ctrl-C there.",
            inContainers: "On the host, run `docker compose up --detach "
                + "\(flags.isEmpty ? "--scale inventory-worker=3" : flags)`."
        )
    }

    private func defaultTimeout(_ file: UpFile) -> Int {
        let services: [String] = file.processes.compactMap { $0.service ?? $0.replacedWorker?.service }
        return requests.filter { request in request.count < services.count { $0 == request.service } }
            .map { Duration.stopTimeout(of: $0.service, environment: file.environments?[$0.service] ?? [:]) }
            .reduce(60) { max($0, Int($1.components.seconds) + 5) }
    }

    private func waitForChange(from before: UpFile, staying: [UpFile.Process]) async throws -> UpFile {
        let timeout: Int = timeout ?? defaultTimeout(before)
        let deadline = ContinuousClock.now + .seconds(timeout)
        let http = HTTPClient(connections: 1)
        var settled = Set(staying.map(\.pid))
        var reasons: [String: String] = [:]
        while true {
            let file = try runningSystem()
            var pending: [String] = []
            for request in requests {
                guard ScaleRequests(in: directory).count(of: request.service) == request.count else {
                    throw CommandError.negativeResult("Another command has changed the number for \(request.service).")
                }
                let names = WorkerCount.names(of: request.service, count: request.count)
                let running = file.processes.filter { $0.service == request.service }
                for process in running where !settled.contains(process.pid) && .now < deadline {
                    guard let response = await http.readiness(at: process.admin ?? "") else { continue }
                    if response.status == 200 { settled.insert(process.pid) }
                    reasons[process.name] = " (\(response.failingChecks))"
                }
                let ready = running.filter { settled.contains($0.pid) }.map(\.name)
                for name in names where !ready.contains(name) {
                    guard let failure = file.failures?[name], failure != before.failures?[name] else { continue }
                    throw CommandError.unavailable(
                        "\(name) cannot start: \(failure.reason)\n`orderctl up` keeps trying; see its log."
                    )
                }
                pending += names.filter { !ready.contains($0) }.map { "\($0) is not ready\(reasons[$0] ?? "")" }
                let replaced = file.processes.compactMap(\.replacedWorker).filter { $0.service == request.service }
                pending += Set((running + replaced).map(\.name)).subtracting(names).sorted()
                    .map { "\($0) has not ended" }
            }
            if pending.isEmpty { return file }
            guard .now < deadline else {
                throw CommandError.unavailable(
                    "After \(timeout) s, \(pending.joined(separator: ", ")). "
                        + "`orderctl up` continues with the change; see its log."
                )
            }
            try await Task.sleep(for: .milliseconds(100))
        }
    }
}
