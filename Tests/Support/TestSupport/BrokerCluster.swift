import BrokerNode
import FoundationEssentials
import SystemPackage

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
        await ProcessJanitor.shared.watch(portMapper)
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
                directory: TestStorage.newPath("order-events-node-\(name)"),
                configuration: configuration,
                ports: ports,
                logins: logins
            )
            settings.cluster = NodeCluster(member: name, members: names, cookie: cookie)
            return try TestBroker(node: RabbitMQNode(settings))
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
    }
}
