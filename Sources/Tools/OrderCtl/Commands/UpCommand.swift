import ArgumentParser
import BrokerNode
import LocalSystem
import Operations
import OrderEvents
import SystemPackage

struct UpCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "up",
        abstract:
            "Runs the whole system in the foreground: broker, order service, one worker per service, dashboard.",
        discussion: """
            If RABBITMQ_URL is set, the system uses that broker. Ctrl-C stops everything; the data remains. `up` starts every `<service>-worker` in the directory of orderctl if Config/<service>-worker.yaml exists or is built in, and webhooks-worker if endpoint.url is set. A settings file with endpoint.mode jobs needs no program of its own. `up` needs no files; `orderctl init` writes them for editing. To start another one, name it: --workers loyalty=1. `orderctl scale` changes the numbers while the system runs.
            """
    )

    @Option(help: "Directory for the state of the system (UP_DIRECTORY; default .run).")
    var directory: String?

    @Option(help: "Number of inventory workers.") var inventoryWorkers: Int?
    @Option(help: "Number of notification workers.") var notificationWorkers: Int?
    @Option(help: "Number of analytics workers.") var analyticsWorkers: Int?

    @Option(help: ArgumentHelp("Number of workers of any other service; repeatable.", valueName: "service=N"))
    var workers: [WorkerCount] = []

    @Option(
        help: ArgumentHelp("Also run this worker from another folder; repeatable.", valueName: "path"),
        completion: .file()
    )
    var program: [String] = []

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
        var counts = [
            "inventory": inventoryWorkers, "notification": notificationWorkers, "analytics": analyticsWorkers,
        ]
        .compactMapValues { $0 }
        for worker in workers { counts[worker.service] = worker.count }
        try await Supervisor.up(
            in: directory,
            workers: counts,
            programs: program,
            output: json ? .standardError : .standardOutput,
            isColored: !json && Console.usesColor
        ) { [json] plan, file, missing in
            var lines: [String] = plan.unusedFiles.map { "Warning: \($0)" }
            if json {
                try? Console.json(file.withoutLogins)
            } else {
                lines.insert(Self.banner(plan, missing: missing, hasManagementUI: await plan.hasManagementUI()), at: 0)
            }
            return lines.isEmpty ? nil : lines.joined(separator: "\n")
        }
    }

    /// The message that the system is ready; `missing` contains the programs that are not.
    static func banner(_ plan: UpPlan, missing: [String], hasManagementUI: Bool) -> String {
        let state =
            missing.isEmpty
            ? "Everything is ready."
            : "Not ready yet: \(missing.joined(separator: ", ")); see the log above. Everything else is ready."
        let login = plan.node.map { "   login \($0.user) / \($0.password)" } ?? ""
        let orderService = plan.location.orderService
        let summary = """

            \(state) State is kept in \(plan.directory); Ctrl-C stops everything.

              Dashboard       \(plan.dashboard)
              Order service   \(orderService)\
            \(hasManagementUI ? "\n  Management UI   \(plan.location.management)\(login)" : "")

            """
        guard !missing.contains(OrderEvents.orderService) else { return summary }
        return """
            \(summary)
            Place an order:

              curl -i \(orderService)/orders -H 'Content-Type: application/json' \\
                -d '{"user_id":123,"product_id":1,"quantity":2,"price":999.99}'

            """
    }
}

extension WorkerCount: ExpressibleByArgument {}
