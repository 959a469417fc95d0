package import BrokerNode
import FoundationEssentials
package import SystemPackage

/// A process that runs a program of this package or any other program.
///
/// It ends with the test process at the latest.
package final class ProgramUnderTest: Sendable {
    package let name: String
    package let process: ChildProcess

    private let output: OutputLines
    private let errors: OutputLines

    private init(name: String, process: ChildProcess, output: OutputLines, errors: OutputLines) {
        self.name = name
        self.process = process
        self.output = output
        self.errors = errors
    }

    /// Starts a program of this package, such as `order-service`, or any program by its absolute path.
    ///
    /// It inherits only `PATH`, `HOME` and `LANG` from the test's environment. With the configuration of the checkout,
    /// it uses the catalog and the customers of the tests.
    package static func start(
        _ name: String,
        _ arguments: [String] = [],
        environment: [String: String] = [:],
        in directory: FilePath = PackageLayout.root
    ) async throws -> ProgramUnderTest {
        if name.hasPrefix("/usr/") || name.contains("/test-python/") { try RequiredTool.check(name) }
        let output = OutputLines()
        let errors = OutputLines()
        var inherited = ProcessInfo.processInfo.environment.filter {
            ["PATH", "HOME", "LANG"].contains($0.key)
        }
        // A program must neither join a system that the developer runs in the checkout, nor register there.
        if name != "orderctl", !name.hasPrefix("/"), directory == PackageLayout.root {
            inherited["UP_DIRECTORY"] = "/proc/nonexistent"
        }
        // A worker that joins a running system gets the files of that system.
        let joinsSystem = name.hasSuffix("-worker") && environment["UP_DIRECTORY"] != nil
        let configuration = environment["CONFIG_DIRECTORY"] ?? directory.appending("Config").string
        if configuration == PackageLayout.configuration.string, !joinsSystem {
            inherited["CATALOG_FILE"] = PackageLayout.catalog
            inherited["CUSTOMERS_FILE"] = PackageLayout.customers
        }
        // A release build has no crash points.
        let programs: FilePath = environment["CRASH_AT"] == nil ? PackageLayout.programs : PackageLayout.debugBuild
        let process = try await ChildProcess.start(
            ChildCommand(
                executable: programs.pushing(FilePath(name)),
                arguments: arguments,
                environment: inherited.merging(environment) { $1 },
                workingDirectory: directory,
                output: .streams(output: { output.append($0) }, error: { errors.append($0) })
            )
        )
        await ProcessJanitor.shared.watch(process)
        return ProgramUnderTest(name: name, process: process, output: output, errors: errors)
    }

    /// Runs a program while `body` uses it.
    package static func with<Result>(
        _ name: String,
        _ arguments: [String] = [],
        environment: [String: String] = [:],
        _ body: (ProgramUnderTest) async throws -> Result
    ) async throws -> Result {
        let program = try await start(name, arguments, environment: environment)
        do {
            let result = try await body(program)
            await program.stop()
            return result
        } catch {
            await program.stop()
            throw error
        }
    }

    /// Runs a program to its end.
    ///
    /// If it does not end in time, it is killed.
    package static func run(
        _ name: String,
        _ arguments: [String] = [],
        environment: [String: String] = [:],
        in directory: FilePath = PackageLayout.root,
        within timeout: Duration = .seconds(60)
    ) async throws -> FinishedProgram {
        let program = try await start(name, arguments, environment: environment, in: directory)
        do {
            let exit = try await program.exit(within: timeout)
            try RequiredTool.check(errors: program.errorLines)
            return FinishedProgram(
                exit: exit,
                output: program.lines.joined(separator: "\n"),
                error: program.errorLines.joined(separator: "\n")
            )
        } catch {
            await program.stop(within: .zero)
            throw error
        }
    }

    /// Runs `orderctl` in an empty directory, so that it finds no running `orderctl up` and uses the settings.
    package static func runOrderctl(
        _ arguments: [String],
        environment: [String: String] = [:]
    ) async throws -> FinishedProgram {
        let directory = try TemporaryDirectory("orderctl")
        let configuration = ["CONFIG_DIRECTORY": PackageLayout.configuration.string]
        let finished = try await run(
            "orderctl",
            arguments,
            environment: configuration.merging(environment) { $1 },
            in: directory.path
        )
        return withExtendedLifetime(directory) { finished }
    }

    /// The lines on standard output so far.
    package var lines: [String] { output.all }

    /// The lines on standard error so far.
    package var errorLines: [String] { errors.all }

    /// Waits for a line on standard output or standard error that contains all of the texts.
    package func line(containing texts: String..., within timeout: Duration = .seconds(60)) async throws -> String {
        let outcome: Result<String, TestFailure> = try await eventualValue(
            within: timeout,
            "\(name) prints \(texts); it printed:\n\(transcript)"
        ) {
            // Read before the lines, because the last lines arrive before the exit.
            let exit = process.exit
            if let found = (lines + errorLines).first(where: { texts.allSatisfy($0.contains) }) {
                return .success(found)
            }
            return exit.map {
                .failure(TestFailure(description: "\(name) ended (\($0)); it printed:\n\(transcript)"))
            }
        }
        if case .failure = outcome { try RequiredTool.check(errors: errorLines) }
        return try outcome.get()
    }

    /// The URL at which a service listens.
    package func address() async throws -> String {
        let line = try await line(containing: "istening")
        guard let port = line.firstMatch(of: /127\.0\.0\.1:([0-9]+)/) else {
            throw TestFailure(description: "no address in \(line)")
        }
        return "http://127.0.0.1:\(port.1)"
    }

    package func exit(within timeout: Duration = .seconds(60)) async throws -> ChildProcess.Exit {
        guard let exit = await process.waitForExit(within: timeout) else {
            throw TestFailure(description: "\(name) did not end within \(timeout); it printed:\n\(transcript)")
        }
        return exit
    }

    /// The last lines of both streams, for a failure message.
    package var transcript: String {
        (lines + errorLines.map { "stderr: \($0)" }).suffix(60).joined(separator: "\n")
    }

    /// Ends the program with SIGTERM or, after the timeout, with SIGKILL.
    package func stop(within timeout: Duration = .seconds(40)) async {
        await process.stop(within: timeout)
    }
}

package struct FinishedProgram: Sendable {
    package let exit: ChildProcess.Exit
    /// Standard output.
    package let output: String
    /// Standard error.
    package let error: String
}

/// The scheduling policies (sched(7)) of a process's threads.
package enum SchedulingPolicies {
    /// The number of `SCHED_BATCH`.
    package static let batch = 3

    /// The policies of all threads whose names begin with `name`; `process` is a process id or `self`.
    package static func ofThreads(of process: String, named name: String = "") throws -> Set<Int> {
        let tasks = "/proc/\(process)/task"
        // A thread may end meanwhile.
        let stats = try FileManager.default.contentsOfDirectory(atPath: tasks)
            .compactMap { FileManager.default.contents(atPath: "\(tasks)/\($0)/stat") }
        return Set(
            stats.map { String(decoding: $0, as: UTF8.self) }.filter { $0.contains("(\(name)") }
                .compactMap(policy)
        )
    }

    /// Field 41 of proc(5)'s stat.
    ///
    /// The text after the name in parentheses begins with field 3.
    private static func policy(of stat: String) -> Int? {
        let fields = stat.split(separator: ")").last?.split(separator: " ") ?? []
        return fields.count > 38 ? Int(fields[38]) : nil
    }
}
