import ArgumentParser
import Curl
import Glibc
// The compatibility tests of released versions find `RepairStore` through this module.
@_exported import Operations
import RabbitMQ
import ServiceKit

@main
struct OrderCtl: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "orderctl",
        abstract: "Runs, monitors and repairs the order system.",
        discussion: """
            Every command except `up` finds a running `orderctl up` through <directory>/up.json. If there is none, and no \
            directory was given, it uses the settings: flag, environment variable, Config/orderctl.yaml, default.

            Exit codes: 0 success; 1 negative result: a check found a problem, or an object does not exist; 64 usage; \
            69 a required server is unavailable; 70 internal error; 78 configuration.
            """,
        version: ProgramVersion.text,
        subcommands: [
            InitCommand.self, BenchCommand.self, SoakCommand.self,
            UpCommand.self, ScaleCommand.self, SubmitCommand.self, ShowCommand.self, CancelCommand.self,
            ShipCommand.self, OrdersCommand.self,
            StockCommand.self, StatsCommand.self, TopologyCommand.self, DeadLettersCommand.self, EventsCommand.self,
            DoctorCommand.self, AuditCommand.self, DashboardCommand.self, BrokerCommand.self, DatabaseCommand.self,
            KeyCommand.self, BackupCommand.self, RestoreCommand.self, EraseCommand.self, MessageCommand.self,
            TimersCommand.self,
        ]
    )

    static func main() async {
        // Writing to a closed pipe then fails with an error instead of ending the process.
        signal(SIGPIPE, SIG_IGN)
        do {
            var command = try parseAsRoot()
            if var command = command as? any AsyncParsableCommand {
                try await command.run()
            } else {
                try command.run()
            }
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
            // 1 is a negative result, not an unexpected error.
            end(
                fullMessage(for: error),
                code == .failure ? ServiceKit.ExitCode.failure.rawValue : code.rawValue
            )
        }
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
