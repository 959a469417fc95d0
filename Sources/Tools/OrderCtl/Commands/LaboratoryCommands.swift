import ArgumentParser
import FoundationEssentials
import Glibc
import Operations
import ServiceKit
import SystemPackage

// For scripts that were written when `orderctl` contained the load generators and the soak test. These commands
// translate their flags, and start the program in Tests/Programs/Laboratory.

struct BenchCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "bench",
        abstract: "Measures the running system with the laboratory of a checkout. See also Config/bench.",
        shouldDisplay: false
    )

    enum Measurement: String, CaseIterable, ExpressibleByArgument {
        case publish, consume, flow, http
    }

    @Argument var measurement: Measurement?
    @Option(name: .customLong("for"), help: "Duration of flow and http.", transform: duration) var length: Duration?
    @Option(help: .hidden) var patience: String?
    @Option(help: .hidden) var product: String?
    @Option(help: .hidden) var concurrency: String?
    @OptionGroup var location: LocationOptions
    @Argument(parsing: .allUnrecognized, help: "Flags of the laboratory, such as --messages or --rate.")
    var flags: [String] = []

    func run() async throws {
        guard let measurement else { throw CleanExit.helpRequest(self) }
        let script: FilePath = try findScript("laboratory")
        let system: SystemLocation = try await location.locate()
        warnIgnored(["patience": patience, "product": product, "concurrency": concurrency])
        var arguments: [String] = [measurement.rawValue]
        if measurement == .flow || measurement == .http {
            let seconds: Int64 = length?.components.seconds ?? (measurement == .flow ? 30 : 10)
            arguments = ["flow", "--order-service", system.orderService, "--seconds", "\(max(seconds, 1))"]
        }
        if measurement == .http {
            Console.error("Measuring the latency at a constant rate. `Config/bench http` measures the highest rate.")
        }
        var environment: [String: String] = ProcessInfo.processInfo.environment
        let directory: FilePath = UpDirectory.choose(location.directory, environment: environment)
        if let url = try location.rabbitmqURL ?? UpFile.running(in: directory)?.rabbitmq {
            environment["RABBITMQ_URL"] = url
        }
        try replaceProcess(with: script, ["run"] + arguments + flags, environment: environment)
    }
}

struct SoakCommand: ParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "soak",
        abstract: "Runs Config/soak of a checkout.",
        shouldDisplay: false
    )

    @Option(name: .customLong("for"), help: "Duration, rounded up to minutes.", transform: duration)
    var length: Duration = .seconds(120)
    @Option(help: "The seed of the faults.") var chaos: UInt64?
    @Option(help: .hidden) var every: String?
    @Option(help: .hidden) var workers: String?
    @Option(help: .hidden) var settle: String?
    @Flag(help: .hidden) var json: Bool = false
    @Argument(parsing: .allUnrecognized, help: "Flags of Config/soak, such as --rate or --keep.")
    var flags: [String] = []

    func run() throws {
        let script: FilePath = try findScript("soak")
        warnIgnored(["every": every, "workers": workers, "settle": settle, "json": json ? "" : nil])
        var arguments: [String] = ["--minutes", "\((length.milliseconds + 59_999) / 60_000)"]
        if let chaos { arguments += ["--seed", "\(chaos)"] }
        try replaceProcess(with: script, arguments + flags, environment: ProcessInfo.processInfo.environment)
    }
}

private func duration(_ text: String) throws -> Duration {
    guard let duration = Duration(text: text) else { throw ValidationError(Duration.textRule) }
    return duration
}

private func warnIgnored(_ flags: KeyValuePairs<String, String?>) {
    for (name, value) in flags where value != nil { Console.error("Warning: --\(name) is ignored.") }
}

/// Finds a script of `Config` in the current directory, or in the checkout that contains this program.
private func findScript(_ name: String) throws(CommandError) -> FilePath {
    let folders: [FilePath] = [.current] + ProgramFolder.own.ancestors
    for script in folders.map({ $0.appending("Config/\(name)") })
    where FileManager.default.isExecutableFile(atPath: script.string) {
        return script
    }
    throw .unavailable("This command needs the source code. In a checkout, run Config/bench or Config/soak.")
}

/// With a child process instead, signals and the exit code would have to be forwarded.
private func replaceProcess(with script: FilePath, _ arguments: [String], environment: [String: String]) throws {
    // A thread of the concurrency pool blocks signals, and the new program would inherit its mask.
    var none: sigset_t = sigset_t()
    unsafe pthread_sigmask(SIG_SETMASK, &none, nil)
    signal(SIGPIPE, SIG_DFL)
    let words: [String] = [script.string] + arguments
    let variables: [String] = environment.map { "\($0.key)=\($0.value)" }
    unsafe execve(script.string, words.map { unsafe strdup($0) } + [nil], variables.map { unsafe strdup($0) } + [nil])
    throw CommandError.failure("cannot start \(script): \(Errno(rawValue: errno))")
}
