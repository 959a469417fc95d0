/// The exit codes of all programs, as in `sysexits.h`.
public enum ExitCode: Int32, Sendable {
    /// Success.
    case ok = 0
    /// The command line is invalid.
    case usage = 64
    /// A required server or resource is unavailable.
    case unavailable = 69
    /// An internal error.
    case failure = 70
    /// A setting, or a file that a setting names, is invalid.
    case settings = 78
}

/// An error that ends a program with an exit code and a message for the operator.
public protocol ExplainedError: Error, Sendable {
    /// The exit code of the program.
    var exitCode: ExitCode { get }
    /// The message on standard error: one or more lines without secrets. If it begins with the key of a setting, as in
    /// `database.url: …`, the source of its value is added.
    var explanation: String { get }
}

/// An error that prevents a program from starting and is detected only when its settings are used.
public struct StartError: ExplainedError, Equatable {
    /// The exit code of the program.
    public let exitCode: ExitCode
    /// The message on standard error.
    public let explanation: String

    /// Creates an error with a message without secrets.
    public init(_ exitCode: ExitCode, _ explanation: String) {
        self.exitCode = exitCode
        self.explanation = explanation
    }
}
