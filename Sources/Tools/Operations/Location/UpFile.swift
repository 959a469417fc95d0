import BrokerNode
import FoundationEssentials
import RabbitMQ
import ServiceKit
package import SystemPackage

/// The file `<directory>/up.json`, with which other commands find a running `orderctl up`.
package struct UpFile: Codable, Equatable, Sendable {
    package struct Process: Codable, Equatable, Sendable {
        package var name: String
        package var pid: Int32
        /// The admin address of a worker.
        package var admin: String?

        package init(name: String, pid: Int32, admin: String? = nil) {
            (self.name, self.pid, self.admin) = (name, pid, admin)
        }

        /// `inventory` for `inventory-worker-2`; nil if the process is not a worker.
        package var service: String? { name.wholeMatch(of: /(.+)-worker-[0-9]+/).map { String($0.1) } }

        /// While `orderctl restart` replaces a worker, its second process is listed as `<name>-new`, and then as
        /// `<name>-old`. This is that worker; nil for all other processes.
        package var replacedWorker: Process? {
            name.wholeMatch(of: /(.+-worker-[0-9]+)-(?:old|new)/)
                .map { Process(name: String($0.1), pid: pid, admin: admin) }
        }
    }

    /// A program that has ended repeatedly soon after its start.
    package struct StartFailure: Codable, Equatable, Sendable {
        /// Of the last attempt.
        package var pid: Int32
        /// How it ended, and its error message.
        package var reason: String

        package init(pid: Int32, reason: String) {
            (self.pid, self.reason) = (pid, reason)
        }
    }

    package var orderService: String
    /// The broker's address with the operator's login.
    package var rabbitmq: String
    var management: String
    /// With the token, a secret.
    package var dashboard: String?
    /// The operator's API key, a secret.
    var key: String?
    package var processes: [Process]
    /// The settings for workers that are started by hand, by key; see `RunningSystem`. They contain secrets.
    var settings: [String: String]?
    /// Their environment variables, by service. They contain secrets.
    package var environments: [String: [String: String]]?
    /// By the name of the process.
    package var failures: [String: StartFailure]?

    package init(
        orderService: String,
        rabbitmq: String,
        management: String,
        dashboard: String? = nil,
        key: String? = nil,
        processes: [Process],
        settings: [String: String]? = nil,
        environments: [String: [String: String]]? = nil
    ) {
        (self.orderService, self.rabbitmq, self.management) = (orderService, rabbitmq, management)
        (self.dashboard, self.key, self.processes) = (dashboard, key, processes)
        (self.settings, self.environments) = (settings, environments)
    }

    enum CodingKeys: String, CodingKey {
        case orderService = "order_service"
        case rabbitmq, management, dashboard, key, processes, settings, environments, failures
    }

    /// The admin addresses of the workers, by service.
    package var workers: [String: [String]] {
        processes.reduce(into: [:]) { workers, process in
            guard let service = process.service, let admin = process.admin else { return }
            workers[service, default: []].append(admin)
        }
    }

    /// The services whose workers `up` can start, sorted.
    package var scalableServices: [String] { environments?.keys.sorted() ?? [] }

    /// Whether `up` can start a `webhooks-worker`.
    package var hasEndpoint: Bool {
        environments?[ProgramFolder.webhooks].map(ProgramFolder.hasEndpoint) ?? false
    }

    /// A copy without secrets.
    package var withoutLogins: UpFile {
        var file = self
        let endpoints = (try? Endpoint.parseList(rabbitmq)) ?? []
        file.rabbitmq = endpoints.map(\.description).joined(separator: ",")
        file.dashboard = dashboard.map { String($0.prefix { $0 != "?" }) }
        file.key = nil
        (file.settings, file.environments) = (nil, nil)
        return file
    }

    /// The URL of the broker with the login of a service. If `up` uses an existing broker, all services share the login in
    /// RABBITMQ_URL.
    package func brokerURL(for service: String?, logins file: FilePath) throws -> String {
        guard let service else { return rabbitmq }
        guard let endpoint = try Endpoint.parseList(rabbitmq).first,
            let logins = try BrokerLogins.read(file),
            logins.password(of: BrokerLogins.operatorName) == endpoint.password
        else {
            return rabbitmq
        }
        guard let password = logins.password(of: service) else {
            let known = logins.users.joined(separator: ", ")
            throw CommandError.negativeResult("\(service) has no login. These users have one: \(known)")
        }
        return "amqp://\(service):\(password)@\(endpoint.host):\(endpoint.port)"
    }

    package static func path(in directory: FilePath) -> FilePath { directory.appending("up.json") }

    package func save(in directory: FilePath) throws {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        try PrivateFile.write(encoder.encode(self) + Data("\n".utf8), to: Self.path(in: directory))
    }

    package static func remove(in directory: FilePath) {
        try? FileManager.default.removeItem(atPath: path(in: directory).string)
    }

    /// Reads the file of a running `up`; returns `nil` if none is ready in this directory.
    package static func running(in directory: FilePath) throws(CommandError) -> UpFile? {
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
