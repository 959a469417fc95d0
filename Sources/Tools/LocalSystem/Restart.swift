package import Operations
import OrderEvents
import ServiceKit
import Synchronization
package import SystemPackage
import UnixSignals

/// Asks the running `up` to replace the workers of services, and waits until it has.
package final class Restart: Sendable {
    package struct Row: Encodable {
        package var service: String
        package var replaced: Int
        /// These are not replaced.
        package var startedByHand: Int
    }

    private let services: [String]
    private let directory: FilePath
    /// In seconds, for each new worker.
    private let timeout: Int

    /// The signal that the command has received.
    private let interruption: Mutex<Int32?> = Mutex(nil)

    package init(_ services: [String], in directory: FilePath, timeout: Int) {
        self.services = services
        self.directory = directory
        self.timeout = timeout
    }

    /// Restarts one service after the other, up to the first failure.
    package func run() async throws -> [Row] {
        let file: UpFile = try runningSystem()
        let known: [String] = file.scalableServices
        for service in services where !known.contains(service) {
            if let process = file.processes.first(where: { $0.name == service && $0.service == nil }) {
                throw CommandError.usage(
                    "`orderctl restart` replaces only workers, so nothing was changed. To restart \(service), run "
                        + "`kill \(process.pid)`: `orderctl up` then starts it again, and it is unavailable until it is ready. "
                        + "For new API keys, restart `orderctl up` itself."
                )
            }
            throw CommandError.usage(
                "unknown service \(service); the system in \(directory) has workers of \(known.joined(separator: ", "))."
                    + serviceSuggestion(for: service, among: known)
            )
        }
        let signals = await UnixSignalsSequence(trapping: .sigint, .sigterm)
        async let _: Void = { for await signal in signals { interruption.withLock { $0 = signal.rawValue } } }()
        let others: [String] = InstanceFolder(in: directory.string).instances.filter(\.hasJoinedUp).map(\.service)
        var rows: [Row] = []
        for service in services {
            let result: RestartRequests.Result = try await restart(service, file)
            rows.append(Row(service: service, replaced: result.replaced, startedByHand: others.count { $0 == service }))
            guard let failure = result.failure else { continue }
            let done: [String] = rows.filter { $0.replaced > 0 }.map { "\($0.replaced) of \($0.service)" }
            let replaced: String = done.isEmpty ? "" : "Replaced: \(done.joined(separator: ", ")). "
            let rest: String =
                result.isBusy == true
                ? "That restart continues; see the log of `orderctl up`. If the program has changed since it began, "
                    + "repeat this command when it has ended.\(skippedNote(after: service))"
                : "The \(done.isEmpty ? "old" : "other") workers keep running."
            throw CommandError.unavailable("\(failure)\n\(replaced)\(rest)")
        }
        return rows
    }

    private func skippedNote(after service: String) -> String {
        let later: [String] = Array(services.drop { $0 != service }.dropFirst())
        return later.isEmpty ? "" : " Not restarted: \(later.joined(separator: ", "))."
    }

    /// Names the services that now wait for a type of event that the order service does not accept.
    package func warnings() async -> [Finding] {
        // The restart has just read this folder, so this fails only if `up` has stopped, and then no service waits.
        guard let location = try? SystemLocation.find(directory: directory.string) else { return [] }
        return await AwaitedTypes(at: location).findings(for: services)
    }

    private func restart(_ service: String, _ file: UpFile) async throws -> RestartRequests.Result {
        let requests = RestartRequests(in: directory)
        let id: String = UUIDv7.next().description
        do {
            try requests.save(RestartRequests.Request(service: service, timeout: timeout), as: id)
        } catch {
            throw CommandError.unavailable("Cannot write to \(directory): \(error).")
        }
        let stop: Duration = .stopTimeout(of: service, environment: file.environments?[service] ?? [:])
        let workers: Int = file.workers[service]?.count ?? 0
        let deadline: ContinuousClock.Instant = .now + (.seconds(timeout) + stop) * (workers + 1)
        while .now < deadline {
            if let result = requests.takeResult(of: id) { return result }
            _ = try runningSystem()
            if let signal = interruption.withLock({ $0 }) {
                let state: String =
                    requests.takeRequest(id) == nil
                    ? "`orderctl up` continues to replace the workers of \(service); its log shows the result."
                    : "The workers of \(service) were not replaced, and keep running."
                throw CommandError(.interrupted(signal: signal), "Interrupted. \(state)\(skippedNote(after: service))")
            }
            try await Task.sleep(for: .milliseconds(100))
        }
        _ = requests.takeRequest(id)
        throw CommandError.unavailable("The result for \(service) is unknown; see the log of `orderctl up`.")
    }

    private func runningSystem() throws(CommandError) -> UpFile {
        try UpFile.required(
            in: directory,
            byHand: "Start the new worker in another terminal. When it is ready, press Ctrl-C in that of the old one.",
            inContainers: "The guide Deploying has the steps."
        )
    }
}
