import BrokerNode
import Logging
import RabbitMQ
import TestSupport
import Testing

/// Starting the cluster takes half a minute, and so does restarting a node. These tests therefore run only with
/// `FAULT_CLUSTER`.
@Suite(
    "Node failures in a cluster of three",
    .serialized,
    .brokerInstalled,
    .enabled(if: FaultSettings.hasCluster, "`Tests/Scripts/laboratory cluster` runs it"),
    .tags(.onDisk)
)
struct ClusterTests {
    enum LeaderScript: String, CustomTestStringConvertible {
        case leaderKilled = "cluster-leader-killed"
        /// The publisher is connected to the leader.
        case connectedLeaderKilled = "cluster-connected-leader-killed"

        var testDescription: String { rawValue }
    }

    private static let rate = 200

    @Test(
        "after a leader is killed, publishing continues and no confirmed message is lost",
        arguments: [LeaderScript.leaderKilled, .connectedLeaderKilled]
    )
    func leaderKilled(script: LeaderScript) async throws {
        let cluster = try await SharedCluster.shared.cluster()
        var random = SeededGenerator(seed: FaultSettings.seed, name: script.rawValue)
        let nodes = cluster.nodes.shuffled(using: &random)
        let leader = nodes[0]
        let queue = "leader-\(UInt32.random(in: 0...UInt32.max, using: &random))"
        let topology = Topology(queues: [QueueDeclaration(queue, arguments: ["x-queue-type": "quorum"])])
        // RabbitMQ 3.10 places the leader on the node that the declaring client is connected to.
        try await withAdmin(of: [leader]) { try await $0.apply(topology, within: .seconds(60)) }
        let order = script == .connectedLeaderKilled ? nodes : Array(nodes[1...] + nodes[..<1])
        let publisher = Publisher(settings: try settings(order), topology: topology, logger: quietLogger)
        let probe = ConfirmProbe(publisher, queue: queue)
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await publisher.run() }
            defer { group.cancelAll() }
            async let publishing: Void = probe.run(rate: Self.rate)
            defer { probe.finish() }
            try await eventually("messages are confirmed") { probe.confirmed.count > Self.rate }
            probe.resetLongestGap()
            await leader.node.kill()
            let before = probe.confirmed.count
            try await eventually(
                within: .seconds(90),
                "messages are confirmed again; the publisher is \(publisher.status)"
            ) {
                probe.confirmed.count > before + 3 * Self.rate
            }
            let gap = Int(probe.longestGap / .milliseconds(1))
            probe.finish()
            try await publishing
            FaultSettings.report(
                "fault \(script.rawValue) seed \(FaultSettings.seed) green 0 s: longest gap between confirms \(gap) ms"
            )
        }
        try await leader.startAgain()
        try await cluster.waitForAllNodes()
        let messages = try await withAdmin(of: nodes) { admin in
            var ids: Set<String> = []
            while let delivery = try await admin.get(from: queue, within: .seconds(60)) {
                ids.insert(delivery.properties.messageID ?? "no id")
                admin.settle(delivery.tag, .acknowledge)
            }
            try await admin.deleteQueue(queue, within: .seconds(30))
            return ids
        }
        #expect(probe.confirmed.subtracting(messages).isEmpty)
    }

    @Test("every node is restarted in turn under load: each order takes effect once, and no response is a 5xx")
    func rollingRestart() async throws {
        let cluster = try await SharedCluster.shared.cluster()
        try await FaultRun.test("cluster-rolling-restart", on: cluster.nodes, rate: Self.rate) { run in
            for node in cluster.nodes {
                await node.node.stop()
                try await run.load.accept(Self.rate)
                try await node.startAgain()
                try await cluster.waitForAllNodes()
                try await run.load.accept(Self.rate)
            }
        }
    }

    @Test("orders are still accepted after the node that all programs are connected to freezes")
    func minorityFrozen() async throws {
        let cluster = try await SharedCluster.shared.cluster()
        try await FaultRun.test("cluster-minority-frozen", on: cluster.nodes, rate: Self.rate) { run in
            await cluster.nodes[0].node.pause()
            // Long enough for heartbeats to fail and for new leaders to be elected.
            try await run.load.accept(10 * Self.rate)
            await cluster.nodes[0].node.resume()
            try await run.load.accept(Self.rate)
        }
        try await cluster.waitForAllNodes()
    }

    @discardableResult
    private func withAdmin<Result: Sendable>(
        of nodes: [TestBroker],
        _ body: (BrokerAdmin) async throws -> Result
    ) async throws -> Result {
        let admin = BrokerAdmin(settings: try settings(nodes), logger: quietLogger)
        return try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await admin.run() }
            defer { group.cancelAll() }
            return try await body(admin)
        }
    }

    private func settings(_ nodes: [TestBroker]) throws -> BrokerSettings {
        BrokerSettings(
            endpoints: try Endpoint.parseList(nodes.map(\.url).joined(separator: ",")),
            heartbeat: .seconds(2),
            connectionName: "cluster-tests"
        )
    }

    private var quietLogger: Logger {
        var logger = Logger(label: "cluster-tests")
        logger.logLevel = .critical
        return logger
    }
}

/// The cluster that all tests of the suite share; it ends with the process.
private actor SharedCluster {
    static let shared = SharedCluster()

    private var starting: Task<BrokerCluster, any Error>?

    func cluster() async throws -> BrokerCluster {
        if let starting { return try await starting.value }
        // Unstructured because several tests wait for one start, and none of them may cancel it for the others.
        let task = Task { try await BrokerCluster.start() }
        starting = task
        return try await task.value
    }
}
