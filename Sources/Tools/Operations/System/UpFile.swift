import BrokerNode
import FoundationEssentials
import Glibc
import RabbitMQ
import ServiceKit
import SystemPackage

/// The file `<directory>/up.json`, with which other commands find a running `orderctl up`.
struct UpFile: Codable, Equatable, Sendable {
    struct Process: Codable, Equatable, Sendable {
        var name: String
        var pid: Int32
        /// The admin address of a worker.
        var admin: String?

        /// `inventory` for `inventory-worker-2`; nil if the process is not a worker.
        var service: String? { name.wholeMatch(of: /(.+)-worker-[0-9]+/).map { String($0.1) } }
    }

    var orderService: String
    /// The broker's address with the operator's login.
    var rabbitmq: String
    var management: String
    /// With the token, a secret.
    var dashboard: String?
    /// The operator's API key, a secret.
    var key: String?
    var processes: [Process]
    /// The settings for workers that are started by hand, by key; see `RunningSystem`. They contain secrets.
    var settings: [String: String]?
    /// Their environment variables, by service. They contain secrets.
    var environments: [String: [String: String]]?

    enum CodingKeys: String, CodingKey {
        case orderService = "order_service"
        case rabbitmq
        case management
        case dashboard
        case key
        case processes
        case settings
        case environments
    }

    /// The admin addresses of the workers, by service.
    var workers: [String: [String]] {
        processes.reduce(into: [:]) { workers, process in
            guard let service = process.service, let admin = process.admin else { return }
            workers[service, default: []].append(admin)
        }
    }

    /// The services whose workers `up` can start, sorted; nil if its version does not support `orderctl scale`.
    var scalableServices: [String]? { environments?.keys.sorted() }

    /// A copy without secrets.
    var withoutLogins: UpFile {
        var file = self
        let endpoints = (try? Endpoint.parseList(rabbitmq)) ?? []
        file.rabbitmq = endpoints.map(\.description).joined(separator: ",")
        file.dashboard = dashboard.map { String($0.prefix { $0 != "?" }) }
        file.key = nil
        (file.settings, file.environments) = (nil, nil)
        return file
    }

    /// The addresses of all metrics, as a file for the service discovery of Prometheus.
    private func prometheusTargets(brokerPort: UInt16?) throws -> Data {
        struct Target: Encodable {
            var targets: [String]
            var labels: [String: String]
        }
        func address(_ url: String) -> String { String(url.drop { $0 != "/" }.drop { $0 == "/" }) }
        var targets = [Target(targets: [address(orderService)], labels: ["job": "order-service"])]
        targets.append(Target(targets: processes.compactMap(\.admin).map(address), labels: ["job": "workers"]))
        if let brokerPort {
            let broker = ["127.0.0.1:\(brokerPort)"]
            targets.append(Target(targets: broker, labels: ["job": "rabbitmq"]))
            for family in ["queue_coarse_metrics", "queue_consumer_count"] {
                let path = ["__metrics_path__": "/metrics/detailed", "__param_family": family]
                targets.append(Target(targets: broker, labels: path.merging(["job": family]) { $1 }))
            }
        }
        return try JSONEncoder().encode(targets)
    }

    static func path(in directory: FilePath) -> FilePath { directory.appending("up.json") }

    /// - Parameter prometheusPort: The port with the metrics of the private broker.
    func save(in directory: FilePath, prometheusPort: UInt16? = nil) throws {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        try PrivateFile.write(encoder.encode(self) + Data("\n".utf8), to: Self.path(in: directory))
        let targets = try prometheusTargets(brokerPort: prometheusPort)
        try PrivateFile.write(targets, to: directory.appending("prometheus.json"))
    }

    static func remove(in directory: FilePath) {
        try? FileManager.default.removeItem(atPath: path(in: directory).string)
    }

    /// Reads the file of a running `up`; returns `nil` if none is ready in this directory.
    static func running(in directory: FilePath) throws(CommandError) -> UpFile? {
        let path = path(in: directory)
        guard let data = FileManager.default.contents(atPath: path.string),
            RunningSystem.isRunning(in: directory.string)
        else { return nil }
        do {
            return try JSONDecoder().decode(UpFile.self, from: data)
        } catch {
            throw .settings("\(path) was not written by this version of `orderctl up`; restart it.")
        }
    }
}

/// The directory in which `up` keeps its state.
enum UpDirectory {
    /// Returns the value of the flag, otherwise that of `UP_DIRECTORY`, otherwise `.run`.
    static func choose(_ flag: String?, environment: [String: String]) -> FilePath {
        FilePath(flag ?? RunningSystem.directory(environment: environment))
    }

    /// Whether the user named the directory.
    static func isNamed(_ flag: String?, environment: [String: String]) -> Bool {
        flag != nil || environment["UP_DIRECTORY"]?.isEmpty == false
    }

    /// The file with the passwords of the private broker and the operator's API key.
    static func logins(in directory: FilePath) -> FilePath { directory.appending("logins.json") }

    /// Checks that a command may use the addresses in the settings. Call this if no system is ready in the directory.
    ///
    /// - Throws: ``CommandError`` if the user named the directory, or if its system is starting: the settings could
    ///   lead to another system.
    static func checkSettingsFallback(in directory: FilePath, isNamed: Bool) throws(CommandError) {
        if RunningSystem.isRunning(in: directory.string) {
            throw .unavailable(
                "The system in \(directory) is starting or stopping; wait until `orderctl up` reports that it is ready."
            )
        }
        guard isNamed else { return }
        throw .unavailable(
            "No system is running in \(directory); is `orderctl up` running? "
                + "To use the addresses in the settings, omit --directory and UP_DIRECTORY."
        )
    }
}

/// The lock that a running `up` holds on its directory; the kernel releases it when the process ends.
struct UpLock: ~Copyable {
    private let file: FileDescriptor

    /// - Throws: ``CommandError`` if another `up` has the lock, or the file cannot be opened.
    init(in directory: FilePath) throws(CommandError) {
        let path = directory.appending("up.lock")
        let options: FileDescriptor.OpenOptions = [.create, .closeOnExec]
        guard let file = try? FileDescriptor.open(path, .readWrite, options: options, permissions: .ownerReadWrite)
        else {
            throw .settings("cannot write to \(directory); choose another --directory.")
        }
        // A command that checks whether `up` is running holds the lock briefly.
        for _ in 0..<20 {
            if flock(file.rawValue, LOCK_EX | LOCK_NB) == 0 {
                self.file = file
                return
            }
            usleep(5_000)
        }
        try? file.close()
        throw .negativeResult(
            "`orderctl up` is already running in \(directory); stop it, or choose another --directory."
        )
    }

    deinit {
        try? file.close()
    }
}
