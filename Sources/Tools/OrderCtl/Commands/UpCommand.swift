import ArgumentParser
import BrokerNode
import Curl
import FoundationEssentials
import RabbitMQ
import ServiceKit
import SystemPackage

struct UpCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "up",
        abstract:
            "Runs the whole system in the foreground: broker, order service, one worker per service, dashboard.",
        discussion: """
            If RABBITMQ_URL is set, the system uses that broker. Ctrl-C stops everything; the data remains. `up` starts every `<service>-worker` in the directory of orderctl if Config/<service>-worker.yaml exists or is built in. It needs no files; `orderctl init` writes them for editing. To start another one, name it: --workers loyalty=1. `orderctl scale` changes the numbers while the system runs.
            """
    )

    @Option(help: "Directory for the state of the system (UP_DIRECTORY; default .run).")
    var directory: String?

    @Option(help: "Number of inventory workers.") var inventoryWorkers: Int?
    @Option(help: "Number of notification workers.") var notificationWorkers: Int?
    @Option(help: "Number of analytics workers.") var analyticsWorkers: Int?

    @Option(help: ArgumentHelp("Number of workers of any other service; repeatable.", valueName: "service=N"))
    var workers: [WorkerCount] = []

    @Flag(help: "Print one JSON object when everything is ready; log lines go to standard error.")
    var json = false

    func validate() throws {
        for count in [inventoryWorkers, notificationWorkers, analyticsWorkers].compactMap({ $0 }) {
            guard WorkerCount.range.contains(count) else {
                throw ValidationError(
                    "the number of workers must be from 0 to \(WorkerCount.range.upperBound)"
                )
            }
        }
    }

    func run() async throws {
        let environment = ProcessInfo.processInfo.environment
        let current = FilePath(FileManager.default.currentDirectoryPath)
        let directory = current.pushing(UpDirectory.choose(directory, environment: environment))
        do {
            try PrivateFile.createDirectory(directory)
        } catch {
            throw CommandError.settings("cannot create \(directory); choose another --directory.")
        }
        let lock = try UpLock(in: directory)
        // An `up` that was killed leaves its file behind. While the lock is held, other commands would use that file.
        UpFile.remove(in: directory)
        ScaleRequests(in: directory).removeAll()
        let orphans = await OrphanedProcesses.end(in: directory)
        try RestoredDirectory(directory).prepareStart()

        var counts = [
            "inventory": inventoryWorkers, "notification": notificationWorkers, "analytics": analyticsWorkers,
        ]
        .compactMapValues { $0 }
        for worker in workers { counts[worker.service] = worker.count }
        var plan = try UpPlan(in: directory, workers: counts, environment: environment, current: current)
        let printer = LogPrinter(
            names: plan.programs.map(\.name),
            file: json ? .standardError : .standardOutput,
            isColored: !json && Console.usesColor
        )
        if !orphans.isEmpty {
            printer.print("Stopped the processes of an earlier `up`: \(orphans.joined(separator: ", ")).")
        }
        try await Self.checkSettings(of: plan, environment: environment)
        try await plan.createDatabaseLogins()
        for note in plan.notes { printer.print(note) }
        let supervisor = Supervisor(plan: plan, printer: printer) { [json, plan] file, missing in
            if json {
                try? Console.json(file.withoutLogins)
            } else {
                let hasUI = await Self.hasManagementUI(plan.location)
                printer.print(Self.banner(plan, missing: missing, hasManagementUI: hasUI))
            }
        }
        defer { printer.flush() }
        try await supervisor.run()
        _ = consume lock
    }

    /// The message that the system is ready; `missing` contains the programs that are not.
    static func banner(_ plan: UpPlan, missing: [String], hasManagementUI: Bool) -> String {
        let state =
            missing.isEmpty
            ? "Everything is ready."
            : "Not ready yet: \(missing.joined(separator: ", ")); see the log above. Everything else is ready."
        let login = plan.node.map { "   login \($0.user) / \($0.password)" } ?? ""
        let orderService = plan.location.orderService
        return """

            \(state) State is kept in \(plan.directory); Ctrl-C stops everything.

              Dashboard       \(plan.dashboard)
              Order service   \(orderService)\
            \(hasManagementUI ? "\n  Management UI   \(plan.location.management)\(login)" : "")

            Place an order:

              curl -i \(orderService)/orders -H 'Content-Type: application/json' \\
                -d '{"user_id":123,"product_id":1,"quantity":2,"price":999.99}'

            """
    }

    private static func hasManagementUI(_ location: SystemLocation) async -> Bool {
        let http = HTTPClient(connections: 1, authorities: location.broker.security.authorities)
        let page = HTTPRequest(
            "GET",
            "\(location.management)/",
            timeout: .seconds(2),
            responseLimit: .truncate(at: 64 << 10)
        )
        let response = try? await http.send(page)
        return response?.status == 200 && response?.text.contains("RabbitMQ") == true
    }

    /// Runs every program with `--check-settings`, before anything starts.
    ///
    /// - Throws: `SettingsError` with each invalid setting once.
    private static func checkSettings(of plan: UpPlan, environment: [String: String]) async throws {
        // The programs run in another directory, so a relative path would refer to another file.
        let own = environment.filter { !$0.value.isEmpty && $0.key != "CONFIG_DIRECTORY" }
        let programs = Dictionary(
            plan.programs.filter(\.arguments.isEmpty).map { ($0.executable, $0.environment) }
        ) { first, _ in first }
        let found = try await withThrowingTaskGroup(of: (String, [String]).self) { group in
            for (executable, variables) in programs {
                let command = ChildCommand(
                    executable: executable,
                    arguments: ["--check-settings"],
                    // This includes variables that `up` replaces when it starts the program.
                    environment: variables.merging(own) { $1 },
                    workingDirectory: plan.workingDirectory
                )
                group.addTask { (executable.string, try await invalidSettings(command)) }
            }
            return try await group.reduce(into: []) { $0.append($1) }
        }
        var problems: [String] = []
        for problem in found.sorted(by: { $0.0 < $1.0 }).flatMap({ $0.1 }) where !problems.contains(problem) {
            problems.append(problem)
        }
        if !problems.isEmpty { throw SettingsError(problems: problems) }
    }

    private static func invalidSettings(_ command: ChildCommand) async throws -> [String] {
        let output = OutputLines()
        var command = command
        command.output = .lines { output.append($0) }
        let process = try await ChildProcess.start(command)
        let exit = await process.waitForExit(within: .seconds(30))
        await process.kill()
        switch exit {
        case .code(0): return []
        case .code(ExitCode.settings.rawValue):
            // The program prints a `SettingsError`: each problem is indented by two spaces, its other lines by more.
            var problems: [String] = []
            for line in output.all where line.hasPrefix("  ") {
                if line.hasPrefix("   "), let problem = problems.popLast() {
                    problems.append("\(problem)\n\(line)")
                } else {
                    problems.append(String(line.dropFirst(2)))
                }
            }
            return problems.isEmpty ? output.all : problems
        default:
            let ending = exit.map { "\($0)" } ?? "still running after 30 s"
            throw CommandError.failure(
                "\(command.executable) --check-settings: \(ending)\n\(output.all.joined(separator: "\n"))"
            )
        }
    }
}

/// Prints the lines of all programs, each with the name of its program.
///
/// Lines that arrive together stay together. If nothing reads the output, for example because the terminal is paused,
/// up to 8 MiB are buffered. Further lines are dropped and counted, so that no program ever waits for the terminal.
final class LogPrinter: Sendable {
    private let names: [String]
    private let isColored: Bool
    private let writer: LineWriter

    /// Readable on a dark and on a light background; red is reserved for errors.
    private static let colors = ["36", "33", "32", "35", "34", "96", "93", "92", "95", "94"]

    /// The names of the programs that start with the system determine the width of the first column.
    init(names: [String], file: FileDescriptor, isColored: Bool) {
        self.names = names
        self.isColored = isColored
        writer = LineWriter(descriptor: file.rawValue, limit: 8 << 20) { writer, lines in
            writer.write(Array("Lines dropped because nothing read the output: \(lines).\n".utf8))
        }
    }

    func print(_ lines: [String], from name: String) {
        let prefix = prefix(of: name)
        writer.write(Array(lines.map { "\(prefix)\($0)\n" }.joined().utf8))
    }

    /// Prints a message of `up` itself.
    func print(_ text: String) {
        writer.write(Array("\(text)\n".utf8))
    }

    func flush() {
        writer.flush(timeout: .seconds(2))
    }

    func prefix(of name: String) -> String {
        let width = names.lazy.map(\.count).max() ?? 0
        let column = name + String(repeating: " ", count: max(0, width - name.count))
        // A worker that `orderctl scale` has added is not among the names.
        let number = names.firstIndex(of: name) ?? name.utf8.reduce(0) { $0 + Int($1) }
        return isColored ? "\u{1B}[\(Self.colors[number % Self.colors.count])m\(column) |\u{1B}[0m " : "\(column) | "
    }
}
