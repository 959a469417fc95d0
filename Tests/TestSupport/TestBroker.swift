package import BrokerNode
import Curl
import FoundationEssentials
import Logging
package import SystemPackage
package import Testing

/// A private RabbitMQ node.
///
/// In a suite with the trait `.broker` or `.privateBroker`, ``current()`` is its node.
package struct TestBroker: Sendable {
    package let node: RabbitMQNode

    /// The AMQP address with the operator's login.
    package var url: String { node.url }
    /// The operator's login, also valid for the management API.
    package var login: (user: String, password: String) { (node.settings.user, node.settings.password) }
    package var managementURL: String { node.managementURL }

    /// nil for a user that cannot log in.
    package func password(of user: String) -> String? { node.settings.logins.password(of: user) }

    /// The AMQP address with the login of a user in `definitions.json`.
    package func url(of user: String) throws -> String {
        guard let url = node.settings.url(of: user) else {
            throw TestFailure(description: "no login for \(user)")
        }
        return url
    }

    @TaskLocal fileprivate static var inScope: TestBroker?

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
        additionalUsers: [String] = []
    ) async throws -> TestBroker {
        let directory = directory ?? temporaryPath("order-events-node")
        await ProcessJanitor.shared.removeAtEnd(directory)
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
        let broker = TestBroker(node: RabbitMQNode(settings))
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
        for pid in await node.pids { await ProcessJanitor.shared.watch(pid) }
    }

    private var logTail: String {
        ["output.log", "rabbit.log"]
            .flatMap { name in
                let path = node.settings.directory.appending("log").appending(name)
                let text = FileManager.default.contents(atPath: path.string) ?? Data()
                return String(decoding: text, as: UTF8.self).split(separator: "\n").suffix(15)
            }
            .joined(separator: "\n")
    }

    /// Ends the node and removes its directory.
    package func stop() async {
        let pids = await node.pids
        // With SIGKILL, because an orderly stop takes 6 s and the data is removed anyway.
        await node.kill()
        for pid in pids { await ProcessJanitor.shared.forget(pid) }
        try? FileManager.default.removeItem(atPath: node.settings.directory.string)
    }
}

extension TestBroker {
    /// Declares the exchanges that the order service declares, for tests that run a worker without it.
    package func declareSharedExchanges(in virtualHost: String = "%2F") async throws {
        for name in ["orders.outcomes", "orders.events"] {
            let request = HTTPRequest(
                "PUT",
                "\(managementURL)/api/exchanges/\(virtualHost)/\(name)",
                headers: [("Content-Type", "application/json")],
                body: Array(#"{"type":"fanout","durable":true}"#.utf8),
                login: login
            )
            let status = try await HTTPClient(connections: 1).send(request).status
            guard [201, 204].contains(status) else {
                throw TestFailure(description: "the broker responded \(status) to the declaration of \(name)")
            }
        }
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

    /// Raises or clears the memory alarm, during which the broker blocks publishers.
    package func setMemoryAlarm(_ isRaised: Bool) async throws {
        let limit = isRaised ? "1" : "1073741824"
        _ = try await node.rabbitmqctl(["set_vm_memory_high_watermark", "absolute", limit])
    }

    package func closeAllConnections(reason: String = "closed by the test") async throws {
        _ = try await node.rabbitmqctl(["close_all_connections", reason])
    }
}

/// Three RabbitMQ nodes that form a cluster.
///
/// The start takes half a minute. Quorum queues have a member on each node.
package struct BrokerCluster: Sendable {
    package let nodes: [TestBroker]
    private let portMapper: ChildProcess
    private static let names = ["one", "two", "three"]

    package static func start() async throws -> BrokerCluster {
        let epmd = try FreePort.reserve()
        let portMapper = try await ChildProcess.start(
            ChildCommand(
                executable: "/usr/bin/epmd",
                arguments: ["-port", String(epmd), "-address", "127.0.0.1"],
                environment: ["PATH": "/usr/bin:/bin"]
            )
        )
        await ProcessJanitor.shared.watch(portMapper.pid)
        let configuration = PackageLayout.configuration.appending("rabbitmq")
        // The nodes share their users.
        let logins = try BrokerLogins(for: BrokerDefinitions(inFolder: configuration).users)
        let cookie = String((0..<20).compactMap { _ in "ABCDEFGHIJKLMNOPQRSTUVWXYZ".randomElement() })
        let nodes = try names.map { name in
            let ports = NodePorts(
                amqp: try FreePort.reserve(),
                management: try FreePort.reserve(),
                prometheus: try FreePort.reserve(),
                distribution: try FreePort.reserve(),
                epmd: epmd,
                commandLine: try FreePort.reserve()
            )
            var settings = NodeSettings(
                directory: temporaryPath("order-events-node-\(name)"),
                configuration: configuration,
                ports: ports,
                logins: logins,
                startTimeout: .seconds(180)
            )
            settings.cluster = NodeCluster(member: name, members: names, cookie: cookie)
            return TestBroker(node: RabbitMQNode(settings))
        }
        let cluster = BrokerCluster(nodes: nodes, portMapper: portMapper)
        do {
            for node in nodes { await ProcessJanitor.shared.removeAtEnd(node.node.settings.directory) }
            // The nodes start concurrently, because each waits for the others.
            try await withThrowingTaskGroup(of: Void.self) { group in
                for node in nodes { group.addTask { try await node.startAgain() } }
                try await group.waitForAll()
            }
            try await cluster.waitForAllNodes()
        } catch {
            await cluster.stop()
            throw error
        }
        return cluster
    }

    /// Waits until every node reports three running nodes.
    package func waitForAllNodes() async throws {
        struct Status: Decodable { var running_nodes: [String] }
        for node in nodes {
            try await eventually(within: .seconds(120), every: .milliseconds(500), "three nodes run") {
                let status = try await node.node.rabbitmqctl(["cluster_status", "--formatter", "json"])
                return try JSONDecoder().decode(Status.self, from: Data(status.utf8)).running_nodes.count == 3
            }
        }
    }

    package func stop() async {
        for node in nodes { await node.stop() }
        await portMapper.kill()
        await ProcessJanitor.shared.forget(portMapper.pid)
    }
}

private func temporaryPath(_ name: String) -> FilePath {
    FilePath(FileManager.default.temporaryDirectory.path)
        .appending("\(name)-\(UInt32.random(in: 0...UInt32.max))")
}

/// Gives a suite a RabbitMQ node.
///
/// Without an installed RabbitMQ, the suite is skipped; with `REQUIRE_BROKER=1`, it fails.
package struct BrokerTrait: SuiteTrait, TestTrait, TestScoping {
    fileprivate enum Kind {
        case shared
        case own([String])
        case none
    }

    fileprivate let kind: Kind

    package func prepare(for test: Test) async throws {
        guard let installationProblem = RabbitMQNode.installationProblem else { return }
        if ProcessInfo.processInfo.environment["REQUIRE_BROKER"] == "1" {
            throw TestFailure(description: installationProblem)
        }
        try await ConditionTrait.disabled(Comment(rawValue: installationProblem)).prepare(for: test)
    }

    package func provideScope(
        for test: Test,
        testCase: Test.Case?,
        performing function: @concurrent @Sendable () async throws -> Void
    ) async throws {
        switch kind {
        case .none:
            try await function()
        case .shared:
            let broker = try await SharedBroker.shared.node()
            try await TestBroker.$inScope.withValue(broker) { try await function() }
        case .own(let users):
            let broker = try await TestBroker.start(additionalUsers: users)
            do {
                try await TestBroker.$inScope.withValue(broker) { try await function() }
            } catch {
                await broker.stop()
                throw error
            }
            await broker.stop()
        }
    }
}

extension Trait where Self == BrokerTrait {
    /// The node that all suites of the process share.
    ///
    /// A test must leave it as it was.
    package static var broker: BrokerTrait { BrokerTrait(kind: .shared) }

    /// A node that the suite may stop, kill or pause; combine with `.serialized`.
    package static var privateBroker: BrokerTrait { BrokerTrait(kind: .own([])) }

    /// The same, with users in addition to those of `definitions.json`.
    package static func privateBroker(additionalUsers: [String]) -> BrokerTrait {
        BrokerTrait(kind: .own(additionalUsers))
    }

    /// Requires RabbitMQ to be installed, but starts no node; the programs under test do.
    package static var brokerInstalled: BrokerTrait { BrokerTrait(kind: .none) }
}

private actor SharedBroker {
    static let shared = SharedBroker()

    private var starting: Task<TestBroker, any Error>?

    func node() async throws -> TestBroker {
        if let starting { return try await starting.value }
        // Unstructured because several suites wait for one start, and none of them may cancel it for the others.
        let task = Task { try await TestBroker.start() }
        starting = task
        return try await task.value
    }
}
