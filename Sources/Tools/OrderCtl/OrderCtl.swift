import ArgumentParser
import Curl
import FoundationEssentials
import Glibc
import Operations
import OrderEvents
import RabbitMQ
import ServiceKit

@main
struct OrderCtl: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "orderctl",
        abstract: "Runs, monitors and repairs the order system.",
        discussion: """
            To begin, run `orderctl up`, as Config/run does. Then, in a second terminal and the same folder:

              orderctl submit --user 123 --product 1 --quantity 2 --price 9.99
              orderctl orders               lists the orders
              orderctl scale inventory=3    starts more workers
              orderctl doctor               reports what is wrong

            Exit codes: 0 success; 1 negative result: a check found a problem, or an object does not exist; 64 usage; \
            69 a required server is unavailable; 70 internal error, or the result could not be written; 78 configuration.
            """,
        version: ProgramVersion.text,
        groupedSubcommands: [
            CommandGroup(
                name: "Run the system",
                subcommands: [
                    UpCommand.self, DoctorCommand.self, ScaleCommand.self, RestartCommand.self, PauseCommand.self,
                    ResumeCommand.self, ServicesCommand.self, DashboardCommand.self,
                ]
            ),
            CommandGroup(
                name: "Orders and stock",
                subcommands: [
                    SubmitCommand.self, ShowCommand.self, OrdersCommand.self, CancelCommand.self, ShipCommand.self,
                    StockCommand.self, StatsCommand.self, MessageCommand.self,
                ]
            ),
            CommandGroup(
                name: "Jobs and events",
                subcommands: [
                    JobsCommand.self, DeadLettersCommand.self, EventsCommand.self, AuditCommand.self,
                    TimersCommand.self,
                ]
            ),
            CommandGroup(
                name: "Setup",
                subcommands: [
                    InitCommand.self, CheckCommand.self, KeyCommand.self, BrokerCommand.self, TopologyCommand.self,
                    HTTPServicesCommand.self,
                ]
            ),
            CommandGroup(
                name: "Data",
                subcommands: [BackupCommand.self, RestoreCommand.self, DatabaseCommand.self, EraseCommand.self]
            ),
        ]
    )

    static func main() async {
        // Writing to a closed pipe then fails with an error instead of ending the process.
        signal(SIGPIPE, SIG_IGN)
        do {
            let command = try parseAsRoot()
            try Timestamp.checkZone(environment: ProcessInfo.processInfo.environment)
            if let warning = Timestamp.zoneWarning(environment: ProcessInfo.processInfo.environment) {
                Console.error("Warning: \(warning).")
            }
            try await run(command)
        } catch let error as CommandError {
            end(error.message.isEmpty ? "" : "orderctl: \(error.message)", error.code)
        } catch let error as any ExplainedError {
            end("orderctl: \(error.explanation)", error.exitCode.rawValue)
        } catch let error as RabbitMQError {
            end("orderctl: \(error)", ServiceKit.ExitCode.unavailable.rawValue)
        } catch {
            let code = exitCode(for: error)
            // Help and version are printed to standard output.
            guard code != .success else { exit(withError: error) }
            if code == .validationFailure, let command = intendedCommand(in: CommandLine.arguments.dropFirst()) {
                end("orderctl: unknown command. Did you mean `\(command)`?", code.rawValue)
            }
            // 1 is a negative result, not an unexpected error.
            end(
                fullMessage(for: error),
                code == .failure ? ServiceKit.ExitCode.failure.rawValue : code.rawValue
            )
        }
    }

    /// The nearest command, such as `orderctl jobs list`, if the arguments begin with a misspelled one.
    static func intendedCommand(in arguments: some Sequence<String>) -> String? {
        var commands: [any ParsableCommand.Type] = configuration.subcommands
        var path = "orderctl"
        for argument in arguments {
            guard let command = commands.first(where: { $0._commandName == argument }) else {
                guard !argument.hasPrefix("-") else { return nil }
                if path == "orderctl", argument == "status" { return "orderctl doctor" }
                return nearestName(to: argument, among: commands.map { $0._commandName }).map { "\(path) \($0)" }
            }
            commands = command.configuration.subcommands
            path += " \(argument)"
        }
        return nil
    }

    private static func end(_ message: String, _ code: Int32) -> Never {
        if !message.isEmpty { Console.error(hidingURLs(in: message, arguments: CommandLine.arguments)) }
        Glibc.exit(code)
    }

    /// Hides arguments that a message quotes if they may be part of a URL with a password.
    ///
    /// A shell splits a URL with an unquoted space into several arguments; the last of them contains the `@`.
    static func hidingURLs(in message: String, arguments: [String]) -> String {
        let isURL = { (text: String) in text.contains("://") || text.contains("@") }
        guard let first = arguments.firstIndex(where: isURL), let last = arguments.lastIndex(where: isURL)
        else { return message }
        var message = message
        for argument in arguments[first...last] {
            let value = argument.hasPrefix("--") ? argument.split(separator: "=", maxSplits: 1).last : nil
            for quote in ["'", "\""] {
                for text in [argument, String(value ?? "")] where !text.isEmpty {
                    message = message.replacing("\(quote)\(text)\(quote)", with: "\(quote)…\(quote)")
                }
            }
        }
        return message
    }
}

extension ParsableArguments {
    func check<Value: BinaryInteger>(_ option: String, _ value: Value?, in range: ClosedRange<Value>) throws {
        guard let value, !range.contains(value) else { return }
        throw ValidationError("\(option) must be an integer from \(range.lowerBound) to \(range.upperBound)")
    }
}
