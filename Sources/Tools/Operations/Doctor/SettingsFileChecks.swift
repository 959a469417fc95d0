import FoundationEssentials
import OrderEvents
import ServiceKit
package import SystemPackage

/// Finds the settings files that no program reads, so that a service is left out or runs with its defaults.
package struct SettingsFileChecks {
    let location: SystemLocation

    var findings: [Finding] {
        // `up` may have been started in another folder than this command.
        let own = ProcessInfo.processInfo.environment
        let environment = own.merging(location.workerEnvironments.values.first ?? [:]) { $1 }
        guard let folder = try? ProgramFolder.own.configuration(environment: environment) else { return [] }
        let remedy = "orderctl doctor  # after you have corrected or removed the file, and started its service again"
        return Self.problems(in: folder).map { .problem("settings file", $0, remedy) }
    }

    package static func problems(in folder: FilePath) -> [String] {
        ProgramFolder.own.httpServices(in: folder).problems + misnamedFiles(in: folder)
    }

    /// ``HTTPServices`` covers the file of `webhooks-worker`.
    private static func misnamedFiles(in folder: FilePath) -> [String] {
        let workers = ProgramFolder.own.builtServices().filter { $0 != ProgramFolder.webhooks }.map { "\($0)-worker" }
        return (workers + [OrderEvents.orderService])
            .flatMap { program in ["yml", "yaml.txt"].map { folder.appending("\(program).\($0)") } }
            .filter(\.exists)
            .map { "\($0) is not read: its name must end in .yaml." }
    }
}
