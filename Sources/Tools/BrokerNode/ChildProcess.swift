import FoundationEssentials
import Glibc
import RabbitMQ
import ServiceKit
import Subprocess
import Synchronization
package import SystemPackage

/// A program to start.
package struct ChildCommand: Sendable {
    package enum Output: Sendable {
        /// Standard output and standard error, appended to a file that is created if missing.
        case file(FilePath)
        /// Standard output and standard error in whole lines, without line endings.
        ///
        /// Lines that were written together arrive together. A line longer than 1 MiB arrives in pieces.
        case lines(@Sendable ([String]) -> Void)
        /// The same, with a closure for each stream.
        case streams(output: @Sendable ([String]) -> Void, error: @Sendable ([String]) -> Void)
    }

    package var executable: FilePath
    package var arguments: [String]
    /// The whole environment; nothing is inherited.
    package var environment: [String: String]
    /// The directory in which the program runs; `nil` is the current directory.
    package var workingDirectory: FilePath?
    package var output: Output

    package init(
        executable: FilePath,
        arguments: [String] = [],
        environment: [String: String],
        workingDirectory: FilePath? = nil,
        output: Output = .file("/dev/null")
    ) {
        self.executable = executable
        self.arguments = arguments
        self.environment = environment
        self.workingDirectory = workingDirectory
        self.output = output
    }
}

/// A program that this process has started.
///
/// It runs in its own session, so that a signal from the terminal does not reach it. It is reaped as soon as it ends.
package final class ChildProcess: Sendable {
    /// How a process ended.
    package enum Exit: Equatable, Sendable, CustomStringConvertible {
        case code(Int32)
        case signal(Int32)

        package var description: String {
            switch self {
            case .code(let code): "exit code \(code)"
            case .signal(let signal): "signal \(signal)"
            }
        }
    }

    /// The process id, which is also its process group and session.
    package let pid: Int32
    private let ended: Promise<Exit>

    private init(pid: Int32, ended: Promise<Exit>) {
        self.pid = pid
        self.ended = ended
    }

    /// Starts a program.
    ///
    /// - Throws: ``NodeError`` of kind `cannotStart`; then no process exists.
    package static func start(_ command: ChildCommand) async throws(NodeError) -> ChildProcess {
        let started = Promise<Result<Int32, NodeError>>()
        let ended = Promise<Exit>()
        // Unstructured because the process outlives the call that starts it; the task ends with the process.
        Task {
            do {
                ended.fulfill(try await command.run { started.fulfill(.success($0)) })
            } catch {
                started.fulfill(.failure(NodeError(.cannotStart, "\(command.executable): \(error)")))
                ended.fulfill(.code(127))
            }
        }
        return ChildProcess(pid: try await started.valueDespiteCancellation().get(), ended: ended)
    }

    /// How the process ended; `nil` while it runs.
    package var exit: Exit? { ended.value }

    package var isRunning: Bool { exit == nil }

    /// Waits until the process has ended; returns `nil` if the waiting task is cancelled.
    package func waitForExit() async -> Exit? {
        await ended.wait()
    }

    /// Waits until the process has ended; returns `nil` after the timeout.
    package func waitForExit(within timeout: Duration) async -> Exit? {
        _ = await withTimeout(timeout) { await self.ended.wait() }
        return exit
    }

    /// Sends a signal to the process, unless it has ended.
    package func send(_ signal: Int32) {
        if isRunning { _ = Glibc.kill(pid, signal) }
    }

    /// Sends a signal to the process group, which can outlive the process.
    package func sendToGroup(_ signal: Int32) {
        _ = Glibc.kill(-pid, signal)
    }

    /// Sends SIGTERM to the process. When it has ended, or after the timeout, ends its whole group with SIGKILL.
    @discardableResult
    package func stop(within timeout: Duration) async -> Exit {
        send(SIGTERM)
        _ = await waitForExit(within: timeout)
        return await kill()
    }

    /// Ends the process and its group with SIGKILL.
    @discardableResult
    package func kill() async -> Exit {
        sendToGroup(SIGKILL)
        return await ended.valueDespiteCancellation()
    }
}

extension ChildProcess {
    /// Runs a program for at most a minute, and returns its output. A name without a slash is looked up in the `PATH` of `environment`.
    ///
    /// - Throws: ``NodeError`` of kind `commandFailed` with the output, also after the timeout.
    static func output(
        of program: String,
        _ arguments: [String],
        environment: [String: String]
    ) async throws(NodeError) -> String {
        let output = OutputLines()
        let process = try await start(
            ChildCommand(
                executable: "/usr/bin/env",
                arguments: [program] + arguments,
                environment: environment,
                output: .lines { output.append($0) }
            )
        )
        let exit = await process.waitForExit(within: .seconds(60))
        await process.kill()
        let text = output.all.joined(separator: "\n")
        guard exit == .code(0) else {
            let command = [FilePath(program).stem, arguments.first { !$0.hasPrefix("-") }].compactMap(\.self)
            let ending = exit?.description ?? "still running after 60 s"
            throw NodeError(.commandFailed, "\(command.joined(separator: " ")): \(ending)\n\(text)")
        }
        return text
    }
}

extension ChildCommand {
    /// Runs the program until it has ended.
    fileprivate func run(started: @Sendable (Int32) -> Void) async throws -> ChildProcess.Exit {
        let status: TerminationStatus
        switch output {
        case .file(let path):
            let file = try FileDescriptor.open(
                path,
                .writeOnly,
                options: [.append, .create, .closeOnExec],
                permissions: [.ownerReadWrite, .groupRead]
            )
            status =
                try await Subprocess.run(
                    configuration,
                    input: .none,
                    output: .fileDescriptor(file, closeAfterSpawningProcess: true),
                    error: .combinedWithOutput
                ) { started($0.processIdentifier.value) }
                .terminationStatus
        case .lines(let receive):
            status =
                try await Subprocess.run(
                    configuration,
                    input: .none,
                    output: .sequence,
                    error: .combinedWithOutput
                ) { execution in
                    started(execution.processIdentifier.value)
                    await Self.forward(execution.standardOutput, to: receive)
                }
                .terminationStatus
        case .streams(let output, let error):
            status =
                try await Subprocess.run(
                    configuration,
                    input: .none,
                    output: .sequence,
                    error: .sequence
                ) { execution in
                    started(execution.processIdentifier.value)
                    async let errors: Void = Self.forward(execution.standardError, to: error)
                    await Self.forward(execution.standardOutput, to: output)
                    await errors
                }
                .terminationStatus
        }
        return switch status {
        case .exited(let code): .code(code)
        case .signaled(let signal): .signal(signal)
        }
    }

    private var configuration: Configuration {
        var options = PlatformOptions()
        options.createSession = true
        var (executable, arguments) = (executable, arguments)
        if HangupSignal.isIgnored {
            // Subprocess resets every signal to its default action. This shell ignores SIGHUP again and then becomes
            // the program.
            arguments = ["-c", #"trap '' HUP; exec "$0" "$@""#, executable.string] + arguments
            executable = "/bin/sh"
        }
        let variables = environment.map { (Environment.Key(stringLiteral: $0.key), $0.value) }
        return Configuration(
            executable: .path(executable),
            arguments: Arguments(arguments),
            environment: .custom(Dictionary(variables) { _, last in last }),
            workingDirectory: workingDirectory,
            platformOptions: options
        )
    }

    /// Forwards whole lines until the stream ends.
    private static func forward(
        _ stream: SubprocessOutputSequence,
        to receive: @Sendable ([String]) -> Void
    ) async {
        let lineEnd = UInt8(ascii: "\n")
        var rest: [UInt8] = []
        func passOn(_ count: Int) {
            let lines = rest.prefix(count).split(separator: lineEnd, omittingEmptySubsequences: false)
            receive(lines.map { String(decoding: $0.last == 0x0D ? $0.dropLast() : $0, as: UTF8.self) })
            rest.removeFirst(min(count + 1, rest.count))
        }
        do {
            for try await buffer in stream {
                unsafe buffer.withUnsafeBytes { unsafe rest.append(contentsOf: $0) }
                if let end = rest.lastIndex(of: lineEnd) {
                    passOn(end)
                } else if rest.count >= 1 << 20 {
                    passOn(rest.count)
                }
            }
        } catch {
            // The pipe is broken. The caller waits for the end of the process.
        }
        if !rest.isEmpty { passOn(rest.count) }
    }
}

/// The signal that a process gets when its terminal is closed.
package enum HangupSignal {
    /// Whether this process ignores SIGHUP, because it was started with `nohup`.
    package static let isIgnored: Bool = {
        let status = FileManager.default.contents(atPath: "/proc/self/status") ?? Data()
        // The last digit of the mask contains the signals 1 (SIGHUP) to 4.
        let mask = String(decoding: status, as: UTF8.self).firstMatch(of: /SigIgn:\s*([0-9a-f]+)/)
        return mask.flatMap { Int(String($0.1.suffix(1)), radix: 16) }.map { $0 & 1 == 1 } ?? false
    }()
}

/// The newest 100,000 lines that a process has written.
package final class OutputLines: Sendable {
    private let lines = Mutex<[String]>([])
    private static let capacity = 100_000

    package init() {}

    package func append(_ newLines: [String]) {
        lines.withLock { lines in
            lines.append(contentsOf: newLines)
            if lines.count > Self.capacity { lines.removeFirst(lines.count - Self.capacity * 9 / 10) }
        }
    }

    package var all: [String] { lines.withLock { $0 } }
}
