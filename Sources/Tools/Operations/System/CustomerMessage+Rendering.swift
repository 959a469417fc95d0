import BrokerNode
import FoundationEssentials
package import OrderEvents
import ServiceKit
import SystemPackage

extension CustomerMessage {
    /// Runs the `notification-worker` of this machine, so that the result shows the files as they are now.
    ///
    /// - Parameter directory: If `up` runs there, the worker gets the same settings as its workers.
    /// - Returns: The parts of the message, and what the worker has logged.
    package func render(
        channel: String,
        language: String?,
        directory: String?
    ) async throws -> (message: JSONValue, warnings: [String]) {
        let own: [String: String] = ProcessInfo.processInfo.environment.filter { !$0.value.isEmpty }
        let up: UpFile? = try UpFile.running(in: UpDirectory.choose(directory, environment: own))
        var environment: [String: String] = own.merging(up?.environments?[Self.service] ?? [:]) { own, _ in own }
        // The paths of `up` are relative to the directory of its programs.
        let running: String? = up?.processes
            .first { $0.name == OrderEvents.orderService && own["CONFIG_DIRECTORY"] == nil }
            .flatMap { try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/\($0.pid)/cwd") }
        let current: FilePath = running.map { FilePath($0) } ?? .current
        let configuration: FilePath = try ProgramFolder.own.configuration(environment: environment, current: current)
        let file: URL = FileManager.default.temporaryDirectory.appending(path: "message-\(UUID()).json")
        try PrivateFile.write(Data(request(["channel": channel, "language": language])), to: FilePath(file.path))
        defer { try? FileManager.default.removeItem(at: file) }
        // Nothing is sent, so the secrets of the transports are not needed.
        let fixed: [String: String] = [
            "CONFIG_DIRECTORY": configuration.string, "LOG_FORMAT": "json",
            "LOG_LEVEL": "warning", "NOTIFICATION_TRANSPORT": "log", "NOTIFICATION_SMS_TRANSPORT": "log",
            "SMTP_USER": "none", "SMTP_PASSWORD": "none",
        ]
        environment.merge(fixed) { $1 }
        let output = OutputLines()
        let command = ChildCommand(
            executable: try ProgramFolder.own.program("\(Self.service)-worker"),
            arguments: ["render", file.path],
            environment: environment,
            workingDirectory: configuration.lastComponent == "Config" ? configuration.removingLastComponent() : current,
            output: .lines { output.append($0) }
        )
        let process: ChildProcess = try await ChildProcess.start(command)
        let exit: ChildProcess.Exit? = await process.waitForExit(within: .seconds(30))
        await process.kill()
        let lines: [String] = output.all.map { (try? JSONValue(Array($0.utf8)))?.object?["setting"]?.string ?? $0 }
        guard exit == .code(0) else {
            throw CommandError.settings((["Cannot render the message."] + lines).joined(separator: "\n"))
        }
        return (try JSONValue(Array(Data(contentsOf: file))), lines)
    }
}
