package import BrokerNode
import FoundationEssentials
package import SystemPackage

/// A virtual host on a RabbitMQ node that the tests have started.
///
/// The traits `.broker` and `.privateBroker` provide ``current()``.
package struct TestBroker: Sendable {
    package let node: RabbitMQNode
    package let host: VirtualHost

    /// Each node has one port for `rabbitmqctl`.
    private static let commandLine = Throttle(limit: 1)

    init(node: RabbitMQNode, path: String = "") throws {
        self.node = node
        host = try VirtualHost(url: node.url + path, managementURL: node.managementURL)
    }

    /// The AMQP address with the operator's login.
    package var url: String { host.url }
    /// The operator's login, also valid for the management API.
    package var login: (user: String, password: String) { host.login }
    package var managementURL: String { host.managementURL }

    /// nil for a user that cannot log in.
    package func password(of user: String) -> String? { node.settings.logins.password(of: user) }

    /// The AMQP address of the virtual host `/`, with the login of a user in `definitions.json`.
    package func url(of user: String) throws -> String {
        guard let url = node.settings.url(of: user) else {
            throw TestFailure(description: "no login for \(user)")
        }
        return url
    }

    @TaskLocal package static var inScope: TestBroker?

    package static func current() throws -> TestBroker {
        guard let inScope else {
            throw TestFailure(description: "the suite needs the trait .broker or .privateBroker")
        }
        return inScope
    }

    /// Starts a node, in a new temporary directory by default, with the users of `definitions.json`.
    ///
    /// The node ends with the test process at the latest.
    package static func start(
        in directory: FilePath? = nil,
        configuration: FilePath = PackageLayout.configuration.appending("rabbitmq"),
        ports: NodePorts? = nil,
        logins: BrokerLogins? = nil,
        additionalUsers: [String] = [],
        additionalConfiguration: String? = nil
    ) async throws -> TestBroker {
        let directory = directory ?? TestStorage.newPath("order-events-node")
        await ProcessJanitor.shared.removeAtEnd(directory)
        if let additionalConfiguration {
            let folder = directory.appending("conf.d").string
            try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
            try Data(additionalConfiguration.utf8).write(to: URL(filePath: "\(folder)/60-tests.conf"))
        }
        let settings = NodeSettings(
            directory: directory,
            configuration: configuration,
            ports: try ports ?? .free(),
            logins: try logins
                ?? BrokerLogins(
                    for: BrokerDefinitions(inFolder: configuration).users + additionalUsers
                ),
            additionalUsers: additionalUsers
        )
        let broker = try TestBroker(node: RabbitMQNode(settings))
        try await broker.startAgain()
        return broker
    }

    /// Starts the node on the same data and ports after it was stopped or killed.
    package func startAgain() async throws {
        do {
            try await node.start()
        } catch {
            throw NodeError(error.kind, "\(error)\n\(logTail)")
        }
    }

    private var logTail: String {
        ["output.log", "rabbit.log"].flatMap { log($0).suffix(15) }.joined(separator: "\n")
    }

    package func logLines(containing text: String) -> [String] { log("rabbit.log").filter { $0.contains(text) } }

    private func log(_ name: String) -> [String] {
        let path = node.settings.directory.appending("log").appending(name)
        let text = FileManager.default.contents(atPath: path.string) ?? Data()
        return String(decoding: text, as: UTF8.self).split(separator: "\n").map(String.init)
    }

    /// Ends the node and removes its directory.
    package func stop() async {
        // With SIGKILL, because an orderly stop takes 6 s and the data is removed anyway.
        await node.kill()
        try? FileManager.default.removeItem(atPath: node.settings.directory.string)
    }
}

extension TestBroker {
    /// Creates an empty virtual host on the same node.
    package func addVirtualHost() async throws -> TestBroker {
        let added = try TestBroker(node: node, path: "/test-\(UInt32.random(in: 0...UInt32.max))")
        try await added.host.manage("PUT", "vhosts/{vhost}")
        try await added.host.manage("PUT", "permissions/{vhost}/\(login.user)", VirtualHost.allPermissions)
        return added
    }

    /// Runs `rabbitmqctl` on a node that other tests may use at the same time.
    @discardableResult
    package func rabbitmqctl(_ arguments: String...) async throws -> String {
        try await Self.commandLine.run { try await node.rabbitmqctl(arguments) }
    }

    /// Waits until a new quorum queue survives SIGKILL.
    ///
    /// RabbitMQ 3.10 confirms messages up to half a second before it writes the queue to its registry of Raft members.
    /// A queue that is missing there never gets a leader again.
    package func waitUntilRegistered(_ queue: String) async throws {
        let directory = node.settings.directory.string + "/mnesia"
        try await eventually("the registry contains \(queue)") {
            try FileManager.default.subpathsOfDirectory(atPath: directory)
                .filter { $0.hasSuffix("names.dets") }
                .compactMap { FileManager.default.contents(atPath: "\(directory)/\($0)") }
                .contains { $0.firstRange(of: Data(queue.utf8)) != nil }
        }
    }

    /// Pauses the node, and waits until the signal has taken effect.
    package func freeze() async throws {
        guard let pid = await node.pid else { throw TestFailure(description: "the node is not running") }
        await node.pause()
        try await eventually("the node is stopped") {
            let stat = FileManager.default.contents(atPath: "/proc/\(pid)/stat") ?? Data()
            return String(decoding: stat, as: UTF8.self).contains(") T ")
        }
    }

    /// Raises or clears the memory alarm, during which the broker blocks publishers.
    package func setMemoryAlarm(_ isRaised: Bool) async throws {
        let limit = isRaised ? "1" : "1073741824"
        _ = try await node.rabbitmqctl(["set_vm_memory_high_watermark", "absolute", limit])
    }

    package func closeAllConnections(reason: String = "closed by the test") async throws {
        _ = try await node.rabbitmqctl(["close_all_connections", reason])
    }
}
