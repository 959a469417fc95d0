import BrokerNode
import OrderEvents
import RabbitMQ
import ServiceKit
import TestSupport
import Testing

@Suite(
    "Broker permissions of each login",
    .serialized,
    .privateBroker(additionalUsers: [PermissionRig.loyalty]),
    .tags(.core, .rabbitMQ4)
)
struct PermissionMatrixTests {
    /// The shared exchanges that each user may publish to.
    private static let published: [String: Set<String>] = [
        "order-service": ["orders.events"],
        "notification": ["orders.outcomes"],
        "inventory": ["orders.outcomes", "orders.events"],
        "analytics": ["orders.outcomes"],
        "loyalty": ["orders.outcomes"],
    ]

    private static let topology = PermissionRig.topology()
    private static let queues = topology.queues.map(\.name)
    private static let exchanges =
        topology.exchanges.map(\.name) + ["", "amq.direct", "amq.fanout", "amq.topic"]

    private static let passiveDeclarations =
        topology.exchanges.map { BrokerAction("passive-exchange", $0.name) }
        + queues.map { BrokerAction("passive-queue", $0) }

    private static let publishes =
        exchanges.filter { !$0.isEmpty }.map { BrokerAction("publish", $0, "retry.10m") }
        // The default exchange routes to every queue.
        + PermissionRig.services.map { BrokerAction("publish", "", $0) }

    private static let reads = queues.flatMap { queue in
        ["get", "consume", "purge"].map { BrokerAction($0, queue) }
    }

    /// Topology changes. If all of them succeed, as for the operator, the topology is the same afterwards.
    private static let changes =
        [
            BrokerAction("declare-exchange", "orders.events", "fanout"),
            BrokerAction("declare-exchange", "scratch", "fanout"),
            BrokerAction("declare-queue", "scratch"), BrokerAction("declare-own-queue"),
            BrokerAction("bind-queue", "scratch", "scratch", ""),
            BrokerAction("unbind-queue", "scratch", "scratch", ""),
            BrokerAction("bind-exchange", "orders.events", "scratch"),
            BrokerAction("unbind-exchange", "orders.events", "scratch"),
        ]
        + PermissionRig.services.flatMap { service in
            [
                BrokerAction("declare-queue", "\(service).own"),
                BrokerAction("delete-queue", "\(service).own"),
                BrokerAction("declare-exchange", "\(service).own", "direct"),
                BrokerAction("delete-exchange", "\(service).own"),
                BrokerAction("bind-queue", "scratch", service, ""),
                BrokerAction("unbind-queue", "scratch", service, ""),
                BrokerAction("bind-queue", "\(service).failures", "\(service).dead", "dead"),
                BrokerAction("bind-queue", "orders.events", "\(service).dead", "scratch"),
                BrokerAction("unbind-queue", "orders.events", "\(service).dead", "scratch"),
                BrokerAction("bind-exchange", "orders.events", "\(service).failures"),
                BrokerAction("unbind-exchange", "orders.events", "\(service).failures"),
                BrokerAction("bind-exchange", "\(service).failures", "orders.events"),
                BrokerAction("unbind-exchange", "\(service).failures", "orders.events"),
            ]
        }
        + [BrokerAction("delete-queue", "scratch"), BrokerAction("delete-exchange", "scratch")]

    /// Operations that are not tried as the operator, because they would succeed.
    private static let destruction =
        queues.map { BrokerAction("delete-queue", $0) }
        + topology.exchanges.map { BrokerAction("delete-exchange", $0.name) }

    /// - Returns: `nil` if it depends on the broker's version.
    private static func isAllowed(_ action: BrokerAction, to user: String) -> Bool? {
        let names = Array(action.words.dropFirst())
        let ownsShared = user == OrderEvents.orderService
        func isOwn(_ name: String) -> Bool { name == user || name.hasPrefix("\(user).") }
        func configures(_ name: String) -> Bool {
            isOwn(name) || (ownsShared && ["orders.events", "orders.outcomes"].contains(name))
        }
        func writes(_ name: String) -> Bool { isOwn(name) || published[user]?.contains(name) == true }
        func reads(_ name: String) -> Bool {
            isOwn(name) || name == "orders.events" || (ownsShared && name == "orders.outcomes")
        }
        return switch action.words[0] {
        // Before 4.3, everyone may declare everything passively.
        case "passive-exchange", "passive-queue": configures(names[0]) ? true : nil
        case "declare-exchange", "delete-exchange", "declare-queue", "delete-queue": configures(names[0])
        case "publish": writes(names[0])
        case "get", "consume", "purge": reads(names[0])
        case "bind-queue", "unbind-queue", "bind-exchange", "unbind-exchange":
            writes(names[1]) && reads(names[0])
        default: false
        }
    }

    @Test(
        "each login may do everything with its own service's objects, and nothing with another service's queues"
    )
    func matrix() async throws {
        let rig = try PermissionRig()
        _ = try await rig.asOperator { try await $0.apply(Self.topology, within: .seconds(30)) }
        let common = Self.passiveDeclarations + Self.publishes + Self.reads + Self.changes
        let operators = try await BrokerActions.codes(of: common, as: [("operator", rig.broker.url)])
        #expect(operators["operator"]?.count == common.count)
        for (action, code) in zip(common, operators["operator"] ?? []) {
            #expect(code == 0, "operator: \(action)")
        }
        let all = common + Self.destruction
        let logins = try PermissionRig.services.map { ($0, try rig.broker.url(of: $0)) }
        let codes = try await BrokerActions.codes(of: all, as: logins)
        for user in PermissionRig.services {
            #expect(codes[user]?.count == all.count)
            for (action, code) in zip(all, codes[user] ?? []) {
                guard let isAllowed = Self.isAllowed(action, to: user) else { continue }
                #expect(code == (isAllowed ? 0 : 403), "\(user): \(action)")
            }
        }
        for verb in ["publish", "get", "consume", "purge", "passive-queue", "delete-queue", "bind-queue"] {
            #expect(all.contains { $0.words[0] == verb })
        }
    }

    @Test("only the operator can use the management API, and invalid logins are refused")
    func invalidLogins() async throws {
        let rig = try PermissionRig()
        for path in ["overview", "users", "definitions", "queues/%2F"] {
            #expect(try await rig.management("GET", path) == 200)
            for user in PermissionRig.services {
                #expect(try await rig.management("GET", path, as: user) == 401, "\(user): \(path)")
            }
        }
        let port = rig.broker.node.settings.ports.amqp
        let invalid = [
            ("guest", "amqp://guest:guest@127.0.0.1:\(port)"),
            ("inventory", "amqp://inventory:@127.0.0.1:\(port)"),
            ("operator", "amqp://operator:operator@127.0.0.1:\(port)"),
        ]
        let codes = try await BrokerActions.codes(of: [BrokerAction("passive-queue", "x")], as: invalid)
        for (user, _) in invalid { #expect(codes[user] == [403], "\(user)") }
    }
}
