import FoundationEssentials
import Glibc
import Logging
import RabbitMQ
import SystemPackage

/// A running `orderctl up`, as seen by a worker that was started by hand.
///
/// A worker without a configured broker takes the settings of its service from `<directory>/up.json`. It then writes
/// its admin address to a file in `<directory>/instances`, where `orderctl` and the dashboard find it. Both files count
/// only while their process holds a lock, which the kernel releases however the process ends.
package struct RunningSystem: Sendable {
    /// A worker that was started by hand.
    package struct Instance: Equatable, Sendable {
        package let service: String
        package let pid: Int32
        /// The base URL of its admin server.
        package let admin: String
    }

    /// Each process that `up` starts has this variable, with the value `<directory>/<name of the process>`.
    package static let processVariable: String = "ORDERCTL_UP"

    let directory: String
    /// The values for settings that no other source has, by key. They contain secrets.
    let settings: [String: String]
    /// The environment of the workers that `up` starts for this service. It contains secrets.
    let variables: [String: String]
    /// The operator's API key, a secret.
    let key: String
    private let service: String

    /// Returns nil if no system is running in the directory.
    init?(in directory: String, service: String) throws(InvalidValue) {
        struct UpFile: Decodable {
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
        guard let file = try? JSONDecoder().decode(UpFile.self, from: data) else {
            throw InvalidValue("is not set, and another version of `orderctl up` runs in \(directory); restart it")
        }
        self.directory = directory
        self.service = service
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

    func logUse(broker: BrokerSettings, database: DatabaseLocation, to logger: Logger) {
        logger.info(
            "No broker is configured; using the running `orderctl up`",
            metadata: ["directory": "\(directory)", "login": "\(broker.endpoints[0].user)", "database": "\(database)"]
        )
    }

    // MARK: - Instances

    /// Lists this process in ``instances(in:)`` until it ends.
    func register(adminHost host: String, port: Int, logger: Logger) {
        let folder = "\(directory)/instances"
        // An empty file belongs to a worker that is about to lock it.
        for (path, admin) in Self.files(in: folder) where !admin.isEmpty && !Self.isLocked(path) {
            try? FileManager.default.removeItem(atPath: path)
        }
        let host = ["0.0.0.0": "127.0.0.1", "::": "::1"][host] ?? host
        do {
            try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
            // The file stays open, because closing it would release the lock.
            let file = try FileDescriptor.open(
                FilePath("\(folder)/\(service).\(getpid())"),
                .writeOnly,
                options: [.create, .truncate, .closeOnExec],
                permissions: .ownerReadWrite
            )
            guard flock(file.rawValue, LOCK_EX | LOCK_NB) == 0 else { throw Errno(rawValue: errno) }
            try file.writeAll("http://\(host.contains(":") ? "[\(host)]" : host):\(port)".utf8)
        } catch {
            logger.warning(
                "Cannot register the admin address; orderctl and the dashboard do not read this worker's metrics",
                metadata: ["directory": "\(folder)", "error": "\(error)"]
            )
        }
    }

    /// The running workers that were started by hand and have an admin server.
    package static func instances(in directory: String) -> [Instance] {
        files(in: "\(directory)/instances")
            .compactMap { path, admin in
                let name = FilePath(path)
                guard let service = name.stem, let pid = name.extension.flatMap({ Int32($0) }), !admin.isEmpty,
                    isLocked(path)
                else { return nil }
                return Instance(service: service, pid: pid, admin: admin)
            }
    }

    private static func files(in folder: String) -> [(path: String, text: String)] {
        ((try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []).sorted()
            .map { name in
                let path = "\(folder)/\(name)"
                return (path, String(decoding: FileManager.default.contents(atPath: path) ?? Data(), as: UTF8.self))
            }
    }

    private static func isLocked(_ path: String) -> Bool {
        guard let file = try? FileDescriptor.open(FilePath(path), .readOnly, options: .closeOnExec) else {
            return false
        }
        defer { try? file.close() }
        // Shared, because several processes may check at the same time.
        return flock(file.rawValue, LOCK_SH | LOCK_NB) != 0
    }
}
