import ArgumentParser
import Operations

extension OrderCtl {
    /// Runs the command, and reports if its output could not be written.
    ///
    /// A command whose output is its result then fails. One with an effect keeps its exit code, so that no script repeats the effect.
    static func run(_ command: sending any ParsableCommand) async throws {
        let hasEffect = hasEffect(command)
        var ownError: (any Error)?
        do {
            if var command = command as? any AsyncParsableCommand {
                try await command.run()
            } else {
                var command = command
                try command.run()
            }
        } catch {
            ownError = error
        }
        if let failure = Console.outputFailure {
            guard hasEffect else {
                guard let own = ownError as? CommandError, own != failure, !own.message.isEmpty else { throw failure }
                throw failure.adding(own.message)
            }
            Console.error("Warning: \(failure) This did not stop the command.")
        }
        if let ownError { throw ownError }
    }

    /// Whether the command changes something, or runs a server.
    private static func hasEffect(_ command: any ParsableCommand) -> Bool {
        switch command {
        case let command as StockCommand: command.changesProduct || command.catalog != nil && !command.dryRun
        case let command as ScaleCommand: !command.counts.isEmpty
        case let command as DeadLettersCommand.Replay: !command.dryRun
        case let command as DeadLettersCommand.Discard: !command.dryRun
        case let command as JobsCommand.Run: !command.options.dryRun
        case let command as JobsCommand.Fail: !command.options.dryRun
        case let command as JobsCancelCommand: !command.dryRun
        case let command as EventsReplayCommand: !command.dryRun
        case let command as EraseCommand: !command.dryRun
        case is UpCommand, is DashboardCommand, is RestartCommand, is ServicesCommand.Retire: true
        case is PauseCommand, is ResumeCommand: true
        case is SubmitCommand, is CancelCommand, is ShipCommand, is MessageCommand.Resend: true
        case is DeadLettersCommand.Edit, is DeadLettersCommand.Restore: true
        case is EventsPublishCommand, is TimersCommand.Resend: true
        case is InitCommand, is BrokerCommand.Logins, is TopologyCommand.Apply: true
        case is BackupCommand, is RestoreCommand, is DatabaseCommand.Copy: true
        default: false
        }
    }
}
