import DefaultFiles
import FoundationEssentials
import Glibc
import SystemPackage

/// Installs the plugin that keeps RabbitMQ before 4.1.1 from losing messages; its source in `Sources/BrokerPlugin` explains the fault.
package enum BrokerPlugin {
    /// Also the name of the server property that a corrected broker has.
    package static let name = "order_events_queue_fix"
    /// The first version of RabbitMQ that has the correction itself.
    package static let fixedVersion = "4.1.1"
    /// Where RabbitMQ's packages look for additional plugins. It survives their upgrades.
    static let systemFolder: FilePath = "/usr/lib/rabbitmq/plugins"

    private static let folderName = "\(name)-1"

    /// Whether this version of RabbitMQ has the fault; nil if the text is not a version.
    package static func isNeeded(by version: String) -> Bool? {
        guard let version = BrokerVersion(in: version), let fixed = BrokerVersion(in: fixedVersion) else { return nil }
        return version.numbers.lexicographicallyPrecedes(fixed.numbers)
    }

    /// Compiles the plugin into a folder of plugins. It uses the broker's compiler, because each Erlang release loads only the
    /// code of a few earlier ones.
    static func compile(into plugins: FilePath, environment: [String: String]) async throws(NodeError) {
        let folder = plugins.appending(folderName)
        let source = folder.appending("\(name).erl").string
        let binaries = folder.appending("ebin").string
        do {
            try FileManager.default.createDirectory(atPath: binaries, withIntermediateDirectories: true)
            try Data(BrokerPluginSource.module.utf8).write(to: URL(filePath: source))
            try Data(BrokerPluginSource.application.utf8).write(to: URL(filePath: "\(binaries)/\(name).app"))
        } catch {
            throw NodeError(.directory, "cannot write the plugin to \(folder): \(error)")
        }
        _ = try await ChildProcess.output(of: "erlc", ["-o", binaries, source], environment: environment)
    }

    /// Adds the plugin to the Erlang list in the file `enabled_plugins`, whose comments begin with `%`.
    static func adding(toEnabled list: String) -> String {
        list.replacing(/^(?:%.*+|\s)*\[/) { "\($0.output)\(name), " }
    }

    /// Installs and enables the plugin in the RabbitMQ of this machine, if that needs it, and removes it otherwise.
    /// A running broker loads it at once.
    ///
    /// - Returns: The broker's version, and whether the plugin was installed.
    package static func installInSystem() async throws(NodeError) -> (version: String, isInstalled: Bool) {
        let environment = ProcessInfo.processInfo.environment
        let output = try await ChildProcess.output(of: "rabbitmqctl", ["version"], environment: environment)
        // Warnings can precede the version.
        guard let version = output.split(separator: "\n").last.flatMap({ BrokerVersion(in: $0) })?.description else {
            throw NodeError(.commandFailed, "rabbitmqctl has printed no version:\n\(output)")
        }
        let isWanted = isNeeded(by: version) == true
        let folder = systemFolder.appending(folderName).string
        let files = FileManager.default
        guard isWanted || files.fileExists(atPath: folder) else { return (version, false) }
        // The broker runs as another user, and must read the files.
        umask(0o022)
        if isWanted { try await compile(into: systemFolder, environment: environment) }
        // Debian 13's `rabbitmq-plugins` looks only among the broker's own plugins, and enables none while an enabled one is
        // missing there. If the link is needed and cannot be created, the next command fails.
        let link = "/usr/lib/rabbitmq/lib/rabbitmq_server-\(version)/plugins/\(folderName)"
        try? files.createSymbolicLink(atPath: link, withDestinationPath: folder)
        let arguments = [isWanted ? "enable" : "disable", name]
        _ = try await ChildProcess.output(of: "rabbitmq-plugins", arguments, environment: environment)
        for path in [link, folder] where !isWanted { try? files.removeItem(atPath: path) }
        return (version, isWanted)
    }
}
