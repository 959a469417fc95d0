import ArgumentParser
import Curl
import FoundationEssentials
import ServiceKit
import SystemPackage

struct ScaleCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "scale",
        abstract: "Changes the number of workers of a running `orderctl up`; without arguments, shows the numbers.",
        discussion: """
            Returns when the new workers are ready, and the surplus workers have finished their events in progress and \
            ended. The numbers apply until `up` stops. Workers that were started by hand are shown, but not changed.
            """
    )

    @Argument(help: ArgumentHelp("A service and its number of workers, such as inventory=3.", valueName: "service=N"))
    var counts: [String] = []

    @Option(help: "Directory of a running `orderctl up` (UP_DIRECTORY; default .run).")
    var directory: String?

    @Option(help: "Seconds to wait for the change.")
    var timeout: Int = 60

    @Flag(help: "Print JSON instead of a table.")
    var json: Bool = false

    private var requests: [WorkerCount] { counts.compactMap(WorkerCount.init) }

    func validate() throws {
        try check("--timeout", timeout, in: 1...3_600)
        for text in counts where WorkerCount(argument: text) == nil {
            throw ValidationError(
                "'\(text)' must be a service and a number from 0 to \(WorkerCount.range.upperBound), such as inventory=3"
            )
        }
        for request in requests where requests.count(where: { $0.service == request.service }) > 1 {
            throw ValidationError("\(request.service) is given more than once")
        }
    }

    func run() async throws {
        let directory = UpDirectory.choose(directory, environment: ProcessInfo.processInfo.environment)
        let before = try runningSystem(in: directory)
        guard let services = before.scalableServices else {
            throw CommandError.settings("Another version of `orderctl up` runs in \(directory); restart it.")
        }
        for request in requests where !services.contains(request.service) {
            throw CommandError.usage(
                "unknown service \(request.service); the system in \(directory) has \(services.joined(separator: ", "))"
            )
        }
        // These workers need not be ready, so that scaling down works during an outage.
        let staying = before.processes.filter { process in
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
        let after = try await waitForChange(in: directory, staying: staying)
        try show(services, of: after, in: directory)
    }

    private func runningSystem(in directory: FilePath) throws(CommandError) -> UpFile {
        if let file = try UpFile.running(in: directory) { return file }
        try UpDirectory.checkSettingsFallback(in: directory, isNamed: false)
        guard ProcessInfo.processInfo.isContainer else {
            throw .unavailable("No system is running in \(directory); start `orderctl up`, or set --directory.")
        }
        let flags = requests.map { "--scale \($0.service)-worker=\($0.count)" }.joined(separator: " ")
        throw .unavailable(
            "Docker Compose runs the workers of this system. On the host, run `docker compose up --detach "
                + "\(flags.isEmpty ? "--scale inventory-worker=3" : flags)`."
        )
    }

    private func waitForChange(in directory: FilePath, staying: [UpFile.Process]) async throws -> UpFile {
        let deadline = ContinuousClock.now + .seconds(timeout)
        let http = HTTPClient(connections: 1)
        var settled = Set(staying.map(\.pid))
        while true {
            let file = try runningSystem(in: directory)
            var pending: [String] = []
            for request in requests {
                guard ScaleRequests(in: directory).count(of: request.service) == request.count else {
                    throw CommandError.negativeResult("Another command has changed the number for \(request.service).")
                }
                let names = WorkerCount.names(of: request.service, count: request.count)
                let running = file.processes.filter { $0.service == request.service }
                for process in running where !settled.contains(process.pid) && .now < deadline {
                    let check = HTTPRequest("GET", "\(process.admin ?? "")/health/ready", timeout: .seconds(1))
                    if (try? await http.send(check))?.status == 200 { settled.insert(process.pid) }
                }
                let ready = running.filter { settled.contains($0.pid) }.map(\.name)
                pending += names.filter { !ready.contains($0) }.map { "\($0) is not ready" }
                pending += running.filter { !names.contains($0.name) }.map { "\($0.name) has not ended" }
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

    private func show(_ services: [String], of file: UpFile, in directory: FilePath) throws {
        struct Row: Encodable {
            var service: String
            var workers: Int
            var startedByHand: Int
        }
        let others = RunningSystem.instances(in: directory.string).map(\.service)
        let rows = Set(services + others).sorted()
            .map { service in
                Row(
                    service: service,
                    workers: file.workers[service]?.count ?? 0,
                    startedByHand: others.count { $0 == service }
                )
            }
        guard !json else { return try Console.json(rows) }
        var table = Table("SERVICE", "WORKERS", "STARTED BY HAND")
        for row in rows { table.add(row.service, "\(row.workers)", "\(row.startedByHand)") }
        Console.line(table.text)
    }
}
