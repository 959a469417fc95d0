import OrderEvents
import RabbitMQ
import ServiceKit
import TestSupport
import Testing

@testable import Operations
@testable import OrderCtl

@Suite("orderctl doctor", .withoutDatabase)
struct DoctorTests {
    private let topology =
        Topology.sharedExchanges + ServiceTopology("inventory").topology(retry: .standard)

    private func facts(_ change: (inout BrokerFacts) -> Void = { _ in }) -> BrokerFacts {
        var facts = BrokerFacts(
            overview: .init(rabbitmqVersion: "3.10.8"),
            nodes: [
                .init(
                    name: "rabbit@one",
                    running: true,
                    memAlarm: false,
                    diskFreeAlarm: false,
                    partitions: [],
                    enabledPlugins: ["rabbitmq_management"]
                )
            ],
            objects: BrokerObjects(declared: topology),
            permissions: [.init(user: "boss", configure: ".*", write: ".*", read: ".*")]
        )
        change(&facts)
        return facts
    }

    private func findings(_ facts: BrokerFacts, user: String = "boss") -> [Finding] {
        BrokerChecks(facts: facts, topology: topology, user: user, ownServices: ["inventory"]).findings
    }

    private func problems(_ facts: BrokerFacts) -> [String] {
        findings(facts).filter { $0.state != .ok }.map { "\($0.check): \($0.detail)" }
    }

    @Test("a healthy broker has only good findings, without remedies")
    func healthy() {
        #expect(findings(facts()).allSatisfy { $0.state == .ok && $0.remedy == nil })
        #expect(findings(facts()).count == 7)
    }

    @Test(
        "versions are compared as numbers",
        arguments: [("3.9.29", false), ("3.10.0", true), ("4.1.3", true), ("3.8", false), ("", false)]
    )
    func version(text: String, isGood: Bool) {
        #expect(problems(facts { $0.overview.rabbitmqVersion = text }).isEmpty == isGood)
    }

    @Test("alarms and partitions are reported with the node")
    func nodes() {
        let unhealthy = facts {
            $0.nodes[0].memAlarm = true
            $0.nodes[0].diskFreeAlarm = true
            $0.nodes[0].partitions = ["rabbit@two"]
        }
        #expect(
            problems(unhealthy) == [
                "node rabbit@one: memory alarm: publishing is blocked",
                "node rabbit@one: disk alarm: publishing is blocked",
                "node rabbit@one: network partition: no connection to rabbit@two",
            ]
        )
    }

    @Test("a disk near its alarm is a warning, and so are the checks that need the broker's statistics")
    func smallServer() {
        func disk(free: FieldValue) -> [String] {
            problems(facts { ($0.nodes[0].diskFree, $0.nodes[0].diskFreeLimit) = (free, 64_000_000) })
        }
        #expect(
            disk(free: 70_000_000) == [
                "node rabbit@one: only 6 MB of free disk space until the disk alarm blocks publishing"
            ]
        )
        #expect(disk(free: 2_000_000_000).isEmpty && disk(free: "unknown").isEmpty)
        let skipped = findings(facts { $0.overview.disableStats = true }).filter { $0.state != .ok }
        #expect(skipped.map(\.state) == [.unknown] && skipped[0].detail.contains("statistics are disabled"))
        #expect(!findings(facts { $0.overview.disableStats = true }).contains { $0.check == "alarms" })
    }

    @Test("permissions match names as the broker does: it searches, and an empty pattern permits nothing")
    func permissions() {
        #expect(LoginChecks.permits("inventory.dead", "^inventory"))
        #expect(!LoginChecks.permits("inventory", "^$"))
        #expect(!LoginChecks.permits("inventory", ""))
        #expect(!LoginChecks.permits("inventory", "("))
        #expect(
            problems(facts { $0.permissions = [] }) == ["permissions: boss has none on this virtual host"]
        )
        let reader = facts { $0.permissions = [.init(user: "boss", write: "^orders", read: ".*")] }
        #expect(
            problems(reader) == [
                "permissions: boss cannot configure orders.outcomes, orders.events, inventory.failures and 7 more; "
                    + "write inventory.failures, inventory.dead, inventory and 5 more"
            ]
        )
    }

    @Test("a service's login needs the permissions for its own objects, and no others")
    func logins() {
        let least = ServiceTopology("inventory")
            .permissions(writing: [OrderEvents.outcomesExchange, OrderEvents.exchange])
        func found(_ change: (inout BrokerFacts.Permissions) -> Void) -> [String] {
            var login = BrokerFacts.Permissions(user: "inventory")
            (login.configure, login.write, login.read) = least
            change(&login)
            return LoginChecks(permissions: [login], topology: topology, user: "boss").findings.dropFirst()
                .map { "\($0.state.rawValue) \($0.check): \($0.detail)" }
        }
        #expect(found { _ in } == ["ok logins: each service has exactly the permissions that it needs"])
        let lacks = "problem login inventory: lacks permissions that it needs: "
        #expect(
            found { $0.read = "^$" } == [
                lacks + "read inventory.failures, inventory.dead, inventory and 6 more"
            ]
        )
        #expect(found { $0.write = #"^inventory(\..*)?$"# } == [lacks + "write orders.outcomes"])
        let excess = "warning login inventory: has permissions that it does not need: "
        #expect(
            found { $0.configure = "^(inventory|orders)" } == [
                excess + "configure orders.events, orders.outcomes"
            ]
        )
        #expect(found { $0.write = ".*" } == [excess + "write amq.default"])
        #expect(found { $0.user = "guest" } == ["warning login guest: its password is public"])
        #expect(found { $0.user = "unknown" }.isEmpty, "not a service")
    }

    @Test("the remedy for a service's login keeps its permission to publish events")
    func remedy() {
        let login = BrokerFacts.Permissions(
            user: "inventory",
            configure: "^$",
            write: #"^orders\.events$"#,
            read: "^inventory$"
        )
        let found = findings(facts { $0.permissions = [login] }, user: "inventory")
        #expect(
            found.last?.remedy
                == #"rabbitmqctl set_permissions inventory '^inventory(\..*)?$' "#
                + #"'^(inventory(\..*)?|orders\.outcomes|orders\.events)$' '^(inventory(\..*)?|orders\.events)$'"#
        )
        #expect(found.contains { $0.check == "permissions" && $0.state == .warning })
    }

    @Test("missing and different objects are reported with a command that repairs them")
    func differences() {
        let unhealthy = facts {
            $0.objects?.queues.removeAll { $0.name == "inventory" }
            $0.objects?.queues[0].arguments = ["x-queue-type": "classic"]
        }
        let found = findings(unhealthy).filter { $0.state == .problem }
        #expect(
            found.map(\.detail) == [
                #"argument x-delivery-limit is absent, expected 2000000000"#,
                #"argument x-queue-type is "classic", expected "quorum""#, "is missing",
            ]
        )
        #expect(found[0].remedy?.hasPrefix("orderctl topology apply --recreate inventory.dead ") == true)
        #expect(found[2].remedy == "orderctl topology apply")
    }

    @Test("a limit is a problem if it prevents a missing queue or the next connection")
    func limits() {
        let unhealthy = facts {
            $0.objects?.queues.removeAll { $0.name == "inventory.dead" }
            $0.virtualHostLimits = ["max-queues": 6, "max-connections": 2]
            $0.connectionUsers = ["boss", "inventory"]
            $0.users = [
                .init(name: "inventory", limits: ["max-channels": 1]),
                .init(name: "other", limits: ["max-connections": 0]),
            ]
        }
        #expect(
            problems(unhealthy).prefix(3) == [
                "virtual host /: its limit of 6 queues is too low: 1 more required",
                "virtual host /: its max-connections limit of 2 has been reached",
                "login inventory: its max-channels limit of 1 has been reached",
            ]
        )
        #expect(problems(facts { $0.virtualHostLimits = ["max-connections": -1] }).isEmpty)
    }

    @Test("a virtual host can be missing or stopped")
    func virtualHost() {
        let found = findings(facts { $0.objects = nil }).filter { $0.state == .problem }
        #expect(found.map(\.detail) == ["does not exist"])
        #expect(
            found.first?.remedy?.hasPrefix("rabbitmqctl add_vhost / && rabbitmqctl set_permissions boss ")
                == true
        )
        let stopped = facts {
            $0.virtualHost.clusterState = ["rabbit@one": "stopped", "rabbit@two": "running"]
        }
        #expect(problems(stopped) == ["virtual host /: is stopped on rabbit@one"])
    }

    @Test(
        "consumers of another program or with another database are reported, workers that share one are not"
    )
    func consumers() {
        func worker(_ port: Int, _ database: String?, queue: String = "inventory") -> BrokerFacts.Consumer {
            BrokerFacts.Consumer(
                queue: queue,
                name: "\(queue)-worker consume",
                address: "10.0.0.5:\(port)",
                product: BrokerSettings.product,
                database: database.map { "sqlite:\($0).db" },
                databaseID: database
            )
        }
        func found(_ consumers: [BrokerFacts.Consumer]) -> [String] {
            problems(facts { $0.consumers = consumers })
        }
        #expect(found([worker(1, "a"), worker(2, "a"), worker(3, "b", queue: "x"), worker(4, nil)]).isEmpty)
        let different = "queue inventory: its workers use different databases: inventory-worker consume at "
        #expect(
            found([worker(1, "a"), worker(2, "b")])
                == [different + "10.0.0.5:1 (sqlite:a.db)", different + "10.0.0.5:2 (sqlite:b.db)"]
        )
        var program = worker(7, nil, queue: "inventory.dead")
        program.product = "Pika Python Client Library"
        program.name = "shipping"
        #expect(
            found([program]) == [
                "queue inventory.dead: another program consumes from it: shipping at 10.0.0.5:7"
            ]
        )
        program.queue = "shipping"
        #expect(found([program]).isEmpty, "the queue of a service in another language")
    }

    @Test("clocks are compared by the dates of HTTP responses")
    func clock() throws {
        let now = try #require(Timestamp("1994-11-06T08:49:37Z"))
        func found(_ date: String?) -> Finding? { Finding.clock(of: "it", date: date, now: now).first }
        #expect(found("Sun, 06 Nov 1994 08:49:39 GMT")?.state == .ok)
        #expect(found("Sun, 06 Nov 1994 08:51:37 GMT")?.detail == "120 s ahead of the local clock")
        #expect(found("Sat, 05 Nov 1994 08:49:37 GMT")?.detail == "86400 s behind the local clock")
        #expect(found(nil) == nil && found("yesterday") == nil)
    }

    @Test("a name that a program has chosen cannot add a line to the output")
    func unsafeName() {
        let text = [Finding.problem("queue x", "another program: \u{1B}[2Jme\n  → rm", "stop it")].text
        #expect(text.split(separator: "\n").count == 2 && !text.contains("\u{1B}"))
    }

    @Test("findings are aligned, and adjacent findings with the same remedy share it")
    func text() {
        let findings: [Finding] = [
            .ok("broker", "fine"), .problem("queue x", "is missing", "orderctl topology apply"),
            .problem("queue y", "is missing", "orderctl topology apply"),
        ]
        #expect(
            findings.text == """
                ✓ broker   fine
                ✗ queue x  is missing
                ✗ queue y  is missing
                  → orderctl topology apply
                """
        )
    }

    @Test(
        "each refusal of the broker has its own remedy",
        arguments: [
            (
                RabbitMQError.Kind.refused(.accessRefused), "ACCESS_REFUSED - Login was refused",
                "change_password shop"
            ),
            (.refused(.notAllowed), "NOT_ALLOWED - vhost v 1 not found", "add_vhost 'v 1'"),
            (
                .refused(.notAllowed), "NOT_ALLOWED - access to vhost 'v 1' refused for user 'shop'",
                "set_permissions shop"
            ),
            (
                .refused(.notAllowed),
                "NOT_ALLOWED - access to vhost 'v 1' refused for user 'shop': connection limit (0) is reached",
                "clear_vhost_limits"
            ),
            (
                .refused(.notAllowed),
                "NOT_ALLOWED - connection refused for user 'shop': user connection limit (0) is reached",
                "clear_user_limits shop max-connections"
            ),
            (.refused(.notAllowed), "NOT_ALLOWED - vhost 'v 1' is down", "restart_vhost"),
            (.insecure, "the broker expects TLS on this port", "amqps://"),
            (.unreachable, "Connection refused", "orderctl up"),
        ]
    )
    func refusals(kind: RabbitMQError.Kind, detail: String, remedy: String) {
        let endpoint = Endpoint(host: "mq", port: 5672, user: "shop", password: "secret", virtualHost: "v 1")
        let error = RabbitMQError(kind, during: .logIn, detail)
        let text = LoginChecks.remedy(for: error, at: endpoint)
        #expect(text.contains(remedy))
        #expect(!text.contains("secret"))
    }
}

extension BrokerObjects {
    /// What the management API returns after the topology was declared.
    init(declared topology: Topology) {
        self.init(
            exchanges: topology.exchanges.map {
                .init(name: $0.name, type: $0.kind.rawValue, arguments: .init($0.arguments))
            },
            queues: topology.queues.map { .init(name: $0.name, arguments: .init($0.arguments)) },
            bindings: topology.bindings.map {
                .init(
                    source: $0.exchange,
                    destination: $0.queue,
                    destinationType: "queue",
                    routingKey: $0.routingKey,
                    arguments: .init($0.arguments)
                )
            }
                + topology.exchangeBindings.map {
                    .init(
                        source: $0.source,
                        destination: $0.destination,
                        destinationType: "exchange",
                        routingKey: $0.routingKey,
                        arguments: .init($0.arguments)
                    )
                }
        )
    }
}
