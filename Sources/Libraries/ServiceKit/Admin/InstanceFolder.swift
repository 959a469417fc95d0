import Curl
import FoundationEssentials
import Glibc
package import Logging
package import RabbitMQ
import SystemPackage

/// The files through which `orderctl` finds the programs that were started by hand, in `.run` or `UP_DIRECTORY`.
///
/// Each program locks a file `instances/<service>.<pid>` with its address. If it has not joined an `orderctl up`, further
/// lines name its broker, because several systems can be started in one folder. Such programs share the API key in
/// `operator.key`.
package struct InstanceFolder: Sendable {
    /// A program that was started by hand.
    package struct Instance: Equatable, Sendable {
        package let service: String
        package let pid: Int32
        /// The base URL of its HTTP server.
        package let admin: String
        package let brokers: Set<String>

        package var hasJoinedUp: Bool { brokers.isEmpty }

        package func uses(_ broker: BrokerSettings) -> Bool { !brokers.isDisjoint(with: broker.nodes) }
    }

    private let directory: String
    /// That of this process; nil if it has joined `up`.
    private var broker: BrokerSettings?

    package init(in directory: String) {
        self.directory = directory
    }

    /// The folder of a program that has not joined `up`. Nil if `up` has started it, or uses the folder for its own system.
    package static func standalone(broker: BrokerSettings) -> InstanceFolder? {
        let environment: [String: String] = ProcessInfo.processInfo.environment
        var folder: InstanceFolder = InstanceFolder(in: RunningSystem.directory(environment: environment))
        folder.broker = broker
        let hasUp: Bool =
            environment[RunningSystem.processVariable] != nil || RunningSystem.isRunning(in: folder.directory)
        return hasUp ? nil : folder
    }

    // MARK: - Addresses

    /// Lists this process in ``instances`` until it ends.
    package func register(_ service: String, host: String, port: Int, logger: Logger) {
        // An empty file belongs to a program that is about to lock it.
        for (path, text) in files where !text.isEmpty && !RunningSystem.isLocked(path) {
            try? FileManager.default.removeItem(atPath: path)
        }
        let host: String = ["0.0.0.0": "127.0.0.1", "::": "::1"][host] ?? host
        let lines: [String] = ["http://\(host.contains(":") ? "[\(host)]" : host):\(port)"] + (broker?.nodes ?? [])
        do {
            // The file stays open, because closing it would release the lock.
            let file: FileDescriptor = try create("instances/\(service).\(getpid())")
            guard flock(file.rawValue, LOCK_EX | LOCK_NB) == 0 else { throw Errno(rawValue: errno) }
            try file.writeAll(lines.joined(separator: "\n").utf8)
        } catch {
            // In a container, the folder is usually read-only.
            logger.log(
                level: broker == nil ? .warning : .debug,
                "Cannot register the admin address; orderctl and the dashboard do not read this worker's metrics",
                metadata: ["directory": "\(directory)/instances", "error": "\(error)"]
            )
        }
    }

    /// The running programs that have an HTTP server.
    package var instances: [Instance] {
        files.compactMap { path, text in
            let (name, lines): (FilePath, [String]) = (FilePath(path), text.split(separator: "\n").map(String.init))
            guard let service = name.stem, let pid = name.extension.flatMap({ Int32($0) }), let admin = lines.first,
                RunningSystem.isLocked(path)
            else { return nil }
            return Instance(service: service, pid: pid, admin: admin, brokers: Set(lines.dropFirst()))
        }
    }

    private var files: [(path: String, text: String)] {
        ((try? FileManager.default.contentsOfDirectory(atPath: "\(directory)/instances")) ?? []).sorted()
            .map { name in
                let path: String = "\(directory)/instances/\(name)"
                return (path, String(decoding: FileManager.default.contents(atPath: path) ?? Data(), as: UTF8.self))
            }
    }

    private func create(_ name: String) throws -> FileDescriptor {
        let path: FilePath = FilePath("\(directory)/\(name)")
        try FileManager.default.createDirectory(
            atPath: path.removingLastComponent().string,
            withIntermediateDirectories: true
        )
        return try .open(path, .writeOnly, options: [.create, .noFollow, .closeOnExec], permissions: .ownerReadWrite)
    }

    // MARK: - Settings

    private struct WorkerFile: Codable {
        let database: String?
        let settings: [String: String]
    }

    /// Makes this process a ``LocalWorker`` for those that start later. It uses a file, because they may have no key for its routes.
    ///
    /// ``register(_:host:port:logger:)`` reports a folder that cannot be written, and deletes the file after the process has ended.
    func share(_ settings: [String: String], of service: String, database: DatabaseLocation) {
        guard let file = try? create("instances/\(service).\(getpid()).json"),
            flock(file.rawValue, LOCK_EX | LOCK_NB) == 0
        else {
            return
        }
        try? file.resize(to: 0)
        _ = try? file.writeAll(JSONEncoder().encode(WorkerFile(database: database.identity, settings: settings)))
    }

    func workers(of service: String, database: DatabaseLocation) async -> [LocalWorker] {
        var workers: [LocalWorker] = []
        for instance in instances where instance.service == service {
            let probe = HTTPClient.Request("GET", "\(instance.admin)/health/live", timeout: .seconds(2))
            guard
                let json = FileManager.default.contents(
                    atPath: "\(directory)/instances/\(service).\(instance.pid).json"
                ),
                let file = try? JSONDecoder().decode(WorkerFile.self, from: json), file.database == database.identity,
                (try? await HTTPClient(connections: 1).send(probe))?.status == 200
            else { continue }
            workers.append(LocalWorker(pid: instance.pid, settings: file.settings))
        }
        return workers
    }

    // MARK: - The key

    private var keyPath: String { "\(directory)/operator.key" }

    /// A secret with the scope `admin`; nil if there is none, or if it cannot be read.
    package var key: String? {
        let text: String = String(decoding: FileManager.default.contents(atPath: keyPath) ?? Data(), as: UTF8.self)
        return text.wholeMatch(of: /([0-9a-f]{64})\n?/).map { String($0.1) }
    }

    /// Adds the folder's key, and creates it if necessary. Without a key, no client could change the stock or read events.
    ///
    /// It does nothing if `http.keys` is set, if other machines can reach the host, or if the folder is read-only.
    package func addKey(to keys: inout APIKeys, host: String) {
        guard !keys.isConfigured, Loopback.contains(host) else { return }
        let new: String = "operator.key.\(UInt64.random(in: 0...(.max)))"
        if key == nil, let file = try? create(new) {
            let secret: String = Hex.text((0..<32).map { _ in UInt8.random(in: 0...255) })
            // A link fails if the file exists, so programs that start at the same time get the same key.
            try? file.closeAfter {
                try file.writeAll("\(secret)\n".utf8)
                try FileManager.default.linkItem(atPath: "\(directory)/\(new)", toPath: keyPath)
            }
            try? FileManager.default.removeItem(atPath: "\(directory)/\(new)")
        }
        // In a shared folder, another user could have chosen the key.
        let attributes: [FileAttributeKey: Any]? = try? FileManager.default.attributesOfItem(atPath: keyPath)
        if let key, attributes?[.ownerAccountID] as? UInt == UInt(geteuid()) { keys.addOperator(key: key) }
    }
}

extension BrokerSettings {
    /// The host, port and virtual host of each URL.
    fileprivate var nodes: [String] {
        endpoints.map {
            "\(Loopback.contains($0.host) ? "localhost" : $0.host):\($0.port)/\($0.virtualHost.percentEncoded)"
        }
    }
}
