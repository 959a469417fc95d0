import FoundationEssentials
import Glibc
import SystemPackage

/// A running `orderctl up`, as seen by a worker that was started by hand.
///
/// A worker without a configured broker takes the settings of its service from `<directory>/up.json`. That file
/// counts only while `up` holds a lock, which the kernel releases however the process ends.
package struct RunningSystem: Sendable {
    /// Each process that `up` starts has this variable, with the value `<directory>/<name of the process>`.
    package static let processVariable: String = "ORDERCTL_UP"
    /// For the order service: those of its `EVENT_TYPES` that `up` has added, because its workers handle them.
    package static let addedTypesVariable: String = "ORDERCTL_ADDED_TYPES"

    let directory: String
    /// The values for settings that no other source has, by key. They contain secrets.
    let settings: [String: String]
    /// The environment of the workers that `up` starts for this service. It contains secrets.
    let variables: [String: String]
    /// The operator's API key, a secret.
    let key: String

    /// Returns nil if no system is running in the directory.
    init?(in directory: String, service: String) throws(InvalidValue) {
        // A user's worker can be from another release than `up`, so it must not depend on the other members of `UpFile`.
        struct WorkerMembers: Decodable {
            var key: String
            var settings: [String: String]
            var environments: [String: [String: String]]
        }
        guard Self.isRunning(in: directory) else { return nil }
        guard let data = FileManager.default.contents(atPath: "\(directory)/up.json") else {
            throw InvalidValue(
                "is not set, and the system in \(directory) is starting or stopping; "
                    + "wait until `orderctl up` reports that it is ready"
            )
        }
        guard let file = try? JSONDecoder().decode(WorkerMembers.self, from: data) else {
            throw InvalidValue("is not set, and another version of `orderctl up` runs in \(directory); restart it")
        }
        self.directory = directory
        variables = file.environments[service] ?? [:]
        settings = file.settings.merging(["database.url": "sqlite:\(directory)/\(service).db"]) { given, _ in given }
        key = file.key
    }

    /// Returns the value of `UP_DIRECTORY`, otherwise `.run`.
    package static func directory(environment: [String: String]) -> String {
        environment["UP_DIRECTORY"].flatMap { $0.isEmpty ? nil : $0 } ?? ".run"
    }

    /// Whether `up` is running in the directory, ready or not.
    package static func isRunning(in directory: String) -> Bool { isLocked("\(directory)/up.lock") }

    static func isLocked(_ path: String) -> Bool {
        guard let file = try? FileDescriptor.open(FilePath(path), .readOnly, options: .closeOnExec) else {
            return false
        }
        defer { try? file.close() }
        // Shared, because several processes may check at the same time.
        return flock(file.rawValue, LOCK_SH | LOCK_NB) != 0
    }
}
