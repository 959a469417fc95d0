import FoundationEssentials
import ServiceKit
import SystemPackage

/// Finds the HTTP services in a configuration directory. Each has a file `<name>-worker.yaml` with `endpoint.mode: jobs`, but no
/// program of its own. The program `webhooks-worker` runs once for each of them, under that service's name.
package struct HTTPServices: Sendable {
    /// A service cannot have these names, because its exchange, login, file or variable `<NAME>_URL` would collide with one of ours.
    private static let reservedNames: Set<String> = [
        "broker", "dashboard", "database", "management", "operator", "order-service", "orderctl", "orders",
        "postgresql", "rabbitmq",
    ]

    /// Sorted.
    package private(set) var names: [String] = []
    /// One for each file that looks like the settings of an HTTP service, but is not read or has an error.
    package private(set) var problems: [String] = []
    /// One for each file that defines no HTTP service, but may belong to a webhook endpoint.
    package private(set) var possibleWebhooks: [String] = []
    package var warnings: [String] { (problems + possibleWebhooks).sorted() }

    /// The services in the configuration directory of this process.
    package static var current: HTTPServices {
        let configuration = try? ProgramFolder.own.configuration(environment: ProcessInfo.processInfo.environment)
        return configuration.map(ProgramFolder.own.httpServices) ?? HTTPServices()
    }

    private init() {}

    init(in configuration: FilePath, except built: [String]) {
        for file in ((try? FileManager.default.contentsOfDirectory(atPath: configuration.string)) ?? []).sorted() {
            guard let match = file.wholeMatch(of: /([^.].*)-worker\.(yaml|yml|yaml\.txt)/) else { continue }
            let name = String(match.1)
            guard Self.mayHaveEndpoint(configuration.appending(file)) else { continue }
            var reader = SettingsReader(of: "\(name)-worker", environment: ["CONFIG_DIRECTORY": configuration.string])
            if built.contains(name) {
                // A worker reports its unreadable settings file when it starts. `webhooks-worker` cannot, because `orderctl up` starts it
                // only after reading an endpoint from that file.
                guard name == ProgramFolder.webhooks else { continue }
                if match.2 != "yaml" {
                    problems.append("\(configuration.appending(file)) is not read: its name must end in .yaml.")
                } else if let problem = reader.fileProblem {
                    problems.append("the settings of webhooks-worker are not read: \(problem)")
                }
                continue
            }
            let prefix = "\(configuration.appending(file)) defines no HTTP service"
            if match.2 != "yaml" {
                problems.append("\(prefix): its name must end in .yaml.")
            } else if let problem = reader.fileProblem {
                problems.append("\(prefix): \(problem)")
            } else if EndpointMode(reading: &reader) != .jobs {
                if let problem = reader.problems.first {
                    problems.append("\(prefix): \(problem)")
                    continue
                }
                // A file without `endpoint.url` gets no warning, because it can belong to a user's own worker.
                guard reader.isSet("endpoint.url") else { continue }
                possibleWebhooks.append(
                    "\(prefix): endpoint.mode is not jobs. For a webhook endpoint, that is correct."
                )
            } else if !name.isServiceName {
                problems.append(
                    "\(prefix): the name must begin with a letter, and have at most 63 lowercase letters, digits or hyphens."
                )
            } else if Self.reservedNames.contains(name) {
                problems.append("\(prefix): the name \(name) is reserved.")
            } else {
                names.append(name)
            }
        }
    }

    /// Returns false for a file without the word "endpoint". It belongs to another program, as `celery-worker.yaml` would.
    private static func mayHaveEndpoint(_ file: FilePath) -> Bool {
        guard let data = FileManager.default.contents(atPath: file.string) else { return true }
        // NUL bytes are removed, so that the word is also found in a file that is encoded in UTF-16.
        return String(decoding: data.filter { $0 != 0 }, as: UTF8.self).contains("endpoint")
    }
}
