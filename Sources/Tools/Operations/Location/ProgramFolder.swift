import DefaultFiles
import FoundationEssentials
import ServiceKit
package import SystemPackage

/// The directory with the programs that were built together.
package struct ProgramFolder {
    package let path: FilePath
    /// Workers in other folders, by service. They count as built and configured.
    package var added: [String: FilePath] = [:]

    /// The directory of the running executable.
    package static let own: ProgramFolder = {
        let link = try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe")
        return ProgramFolder(path: FilePath(link ?? CommandLine.arguments[0]).removingLastComponent())
    }()

    /// With the whole path, because `sudo` has its own `PATH`.
    package var commandToFixBroker: String { "sudo \(path.appending("orderctl").string.shellQuoted) broker fix" }

    /// The services that have a worker here, sorted.
    package func builtServices() -> [String] {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: path.string)) ?? []
        let own: [String] = names.filter { $0.hasSuffix("-worker") && isProgram($0) }
            .map { String($0.dropLast("-worker".count)) }
        return Set(own + added.keys)
            // The login of a service with the name `orders` could delete `orders.events`.
            .filter { !$0.isEmpty && $0 != "orders" }
            .sorted()
    }

    package func httpServices(in configuration: FilePath) -> HTTPServices {
        HTTPServices(in: configuration, except: builtServices())
    }

    /// The service that runs only if it has an endpoint, with or without a settings file.
    package static let webhooks: String = "webhooks"

    /// Whether a `webhooks-worker` with this environment has the setting `endpoint.url`, valid or not.
    package static func hasEndpoint(environment: [String: String]) -> Bool {
        var reader = SettingsReader(of: "\(webhooks)-worker", environment: environment)
        return reader.isSet("endpoint.url") && reader.text("endpoint.url", default: "", isSecret: true, "") != "none"
    }

    /// The services whose worker has a settings file, `Config/<service>-worker.yaml`, or a built-in one.
    ///
    /// A worker without this file is an example, or belongs to a service that was deleted, whose executable stays in `.build`.
    /// With this rule, adding a service needs no central list.
    package func services(configuredIn configuration: FilePath, environment: [String: String] = [:]) -> [String] {
        let environment = environment.merging(["CONFIG_DIRECTORY": configuration.string]) { $1 }
        return (builtServices() + httpServices(in: configuration).names).sorted()
            .filter { service in
                if added[service] != nil { return true }
                if service == Self.webhooks { return Self.hasEndpoint(environment: environment) }
                let file: String = "\(service)-worker.yaml"
                return configuration.appending(file).exists
                    || (DefaultFiles.all[file] != nil && !Self.isFullCopy(configuration))
            }
    }

    package func program(_ name: String) throws(CommandError) -> FilePath {
        guard isProgram(name) else {
            throw .settings("\(name) is missing from \(path); build it with `swift build`.")
        }
        return path.appending(name)
    }

    private func isProgram(_ name: String) -> Bool {
        let path = path.appending(name).string
        var isDirectory = false
        return FileManager.default.fileExists(atPath: path, isDirectory: &isDirectory) && !isDirectory
            && FileManager.default.isExecutableFile(atPath: path)
    }

    /// The directories above the programs, the nearest first.
    package var ancestors: [FilePath] {
        var folders: [FilePath] = []
        var folder: FilePath = path
        while folder.removeLastComponent() { folders.append(folder) }
        return folders
    }

    /// The configuration directory: `CONFIG_DIRECTORY`, or `Config` in the current directory, or that of the checkout
    /// that contains the programs. If there is none, the result is a path that does not exist, and the defaults apply.
    package func configuration(
        environment: [String: String],
        current: FilePath = .current
    ) throws(CommandError) -> FilePath {
        let own: FilePath = current.appending("Config")
        if let given = environment["CONFIG_DIRECTORY"], !given.isEmpty {
            let directory: FilePath = current.pushing(FilePath(given))
            guard directory == own || directory.exists else {
                throw .settings("CONFIG_DIRECTORY: \(directory) does not exist; `orderctl init` creates it.")
            }
            return directory
        }
        if own.exists { return own }
        return ancestors.map { $0.appending("Config") }.first(where: Self.isFullCopy) ?? own
    }

    /// Whether a configuration directory is that of a checkout or of `orderctl init`, and not only a few overrides. If
    /// it lacks a worker's settings or the catalog, the user has deleted them on purpose.
    package static func isFullCopy(_ configuration: FilePath) -> Bool {
        ["rabbitmq", "dashboard"].allSatisfy { FileManager.default.fileExists(atPath: "\(configuration)/\($0)") }
    }
}
