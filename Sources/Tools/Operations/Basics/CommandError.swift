import ServiceKit

/// Ends a command: `orderctl` prints the message and exits with the code.
package struct CommandError: Error, Equatable, CustomStringConvertible {
    package let code: Int32
    package let message: String
    /// The HTTP status, if a service has refused the request.
    package private(set) var status: Int?
    /// Whether the effect may have happened. Only a resend sets this.
    package internal(set) var isOutcomeUnknown: Bool = false

    package var description: String { message }

    /// The same error, with a further line that says what to do.
    package func adding(_ remedy: String) -> CommandError { CommandError(code: code, message: "\(message)\n\(remedy)") }

    /// A negative result: a check found a problem, or the requested object does not exist.
    package static func negativeResult(_ message: String) -> CommandError { CommandError(code: 1, message: message) }

    /// A negative result from a service, for example because an order's status prevents a change.
    static func refusal(_ message: String, status: Int) -> CommandError {
        CommandError(code: 1, message: message, status: status)
    }

    /// A negative result that the command has already printed.
    package static let negativeResult = CommandError(code: 1, message: "")

    package static func usage(_ message: String) -> CommandError {
        CommandError(code: ExitCode.usage.rawValue, message: message)
    }

    /// A required server is unavailable.
    package static func unavailable(_ message: String) -> CommandError {
        CommandError(code: ExitCode.unavailable.rawValue, message: message)
    }

    package static func failure(_ message: String) -> CommandError {
        CommandError(code: ServiceKit.ExitCode.failure.rawValue, message: message)
    }

    /// Has the exit code that a shell reports for a program that this signal has ended.
    package static func interrupted(by signal: Int32, _ message: String) -> CommandError {
        CommandError(code: 128 + signal, message: message)
    }

    package static func settings(_ message: String) -> CommandError {
        CommandError(code: ExitCode.settings.rawValue, message: message)
    }
}
