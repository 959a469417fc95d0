import ServiceKit

/// Ends a command: `orderctl` prints the message and exits with the code.
package struct CommandError: Error, Equatable, CustomStringConvertible {
    package enum Cause: Equatable, Sendable {
        /// A check found a problem, or the requested object does not exist.
        case negativeResult
        /// A service has refused the request, for example because an order's status prevents a change.
        case refusedRequest(status: Int)
        /// The management API refuses the login, because the password is wrong or the login lacks a tag.
        case refusedLogin
        case missingDeadLetterQueue
        /// The command line is invalid.
        case usage
        /// A required server is unavailable.
        case unavailable
        /// The request may have had its effect, and repeating it automatically is not safe.
        case unknownOutcome
        /// An internal error.
        case failure
        /// A setting, or a file that a setting names, is invalid.
        case settings
        /// The API key is missing, invalid, or lacks a scope.
        case refusedKey
        /// Reading the queue would delete messages.
        case deliveryLimit
        case interrupted(signal: Int32)
    }

    package let cause: Cause
    package let message: String

    package init(_ cause: Cause, _ message: String) {
        self.cause = cause
        self.message = message
    }

    /// The exit code. Several causes share one, so branch on ``cause`` instead.
    package var code: Int32 {
        switch cause {
        case .negativeResult, .refusedRequest, .refusedLogin, .missingDeadLetterQueue: 1
        case .usage: ExitCode.usage.rawValue
        case .unavailable, .unknownOutcome: ExitCode.unavailable.rawValue
        case .failure: ExitCode.failure.rawValue
        case .settings, .refusedKey, .deliveryLimit: ExitCode.settings.rawValue
        // A shell reports the same for a program that the signal has ended.
        case .interrupted(let signal): 128 + signal
        }
    }

    package var description: String { message }

    /// The same error, with a further line that says what to do.
    package func adding(_ remedy: String) -> CommandError { CommandError(cause, "\(message)\n\(remedy)") }

    /// A negative result that the command has already printed.
    package static let negativeResult = CommandError(.negativeResult, "")

    package static func negativeResult(_ message: String) -> CommandError { CommandError(.negativeResult, message) }
    package static func usage(_ message: String) -> CommandError { CommandError(.usage, message) }
    package static func unavailable(_ message: String) -> CommandError { CommandError(.unavailable, message) }
    package static func failure(_ message: String) -> CommandError { CommandError(.failure, message) }
    package static func settings(_ message: String) -> CommandError { CommandError(.settings, message) }
}
