import BrokerNode
import OrderEvents
import RabbitMQ
import ServiceKit

/// Checks the permissions of the command's login and of the services' logins.
///
/// The login of a service has the name of the service's queue.
struct LoginChecks {
    let permissions: [BrokerFacts.Permissions]
    let topology: Topology
    /// The login of the command.
    let user: String

    var findings: [Finding] {
        let known = permissions.filter { services.contains($0.user) }
        var findings = known.flatMap(check)
        if permissions.contains(where: { $0.user == "guest" }) {
            let remedy = "rabbitmqctl delete_user guest  # once every program has a login of its own"
            findings.append(.warning("login guest", "its password is public", remedy))
        }
        if findings.isEmpty, !known.isEmpty {
            findings = [.ok("logins", "each service has exactly the permissions that it needs")]
        }
        return [own] + findings
    }

    /// The services with a login of their own.
    static func services(of topology: Topology) -> [String] {
        let exchanges = Set(topology.exchanges.map(\.name))
        return topology.queues.map(\.name).filter { exchanges.contains(ServiceTopology($0).failures) }
    }

    private var services: [String] { Self.services(of: topology) }
    private var names: [String] { topology.exchanges.map(\.name) + topology.queues.map(\.name) }

    /// Checks the login of the command, which needs every permission.
    private var own: Finding {
        guard !services.contains(user) else {
            return .warning(
                "permissions",
                "\(user) is the login of a service and can declare only that service's objects",
                "export RABBITMQ_URL=$(orderctl broker url)"
            )
        }
        let remedy = "rabbitmqctl set_permissions \(user.shellQuoted) '.*' '.*' '.*'"
        guard let permissions = permissions.first(where: { $0.user == user }) else {
            return .problem("permissions", "\(user) has none on this virtual host", remedy)
        }
        let lacking =
            list("configure", names, permissions.configure) + list("write", names, permissions.write)
            + list("read", names, permissions.read)
        return lacking.isEmpty
            ? .ok("permissions", "\(user) can configure, write and read everything")
            : .problem("permissions", "\(user) cannot \(lacking.joined(separator: "; "))", remedy)
    }

    /// Checks that a service's login has all permissions that it needs, and no others.
    private func check(_ login: BrokerFacts.Permissions) -> [Finding] {
        let shared = [OrderEvents.exchange, OrderEvents.outcomesExchange]
        let isOrderService = login.user == OrderEvents.orderService
        let declared = isOrderService ? shared : []
        var published = [isOrderService ? OrderEvents.exchange : OrderEvents.outcomesExchange]
        let consumed = isOrderService ? shared : [OrderEvents.exchange]
        let own = names.filter { $0 == login.user || $0.hasPrefix("\(login.user).") }
        let lacking =
            list("configure", own + declared, login.configure) + list("write", own + published, login.write)
            + list("read", own + consumed, login.read)
        let others = names.filter { !own.contains($0) && !shared.contains($0) } + ["amq.default"]
        // Every service may publish events and outcomes, and read both.
        let excess =
            list(
                "configure",
                others + shared.filter { !declared.contains($0) },
                login.configure,
                permitted: true
            )
            + list("write", others, login.write, permitted: true)
            + list("read", others, login.read, permitted: true)
        guard !lacking.isEmpty || !excess.isEmpty else { return [] }
        // A service that publishes events, such as inventory, keeps that permission.
        if login.write != ".*", Self.permits(OrderEvents.exchange, login.write),
            !published.contains(OrderEvents.exchange)
        {
            published.append(OrderEvents.exchange)
        }
        let least = ServiceTopology(login.user)
            .permissions(writing: published, reading: consumed, configuring: declared)
        let remedy =
            "rabbitmqctl set_permissions \(login.user) '\(least.configure)' '\(least.write)' '\(least.read)'"
        let check = "login \(login.user)"
        return lacking.isEmpty
            ? [
                .warning(
                    check,
                    "has permissions that it does not need: \(excess.joined(separator: "; "))",
                    remedy
                )
            ]
            : [.problem(check, "lacks permissions that it needs: \(lacking.joined(separator: "; "))", remedy)]
    }

    /// Names the objects that a pattern permits, or does not permit.
    private func list(
        _ kind: String,
        _ names: [String],
        _ pattern: String,
        permitted: Bool = false
    ) -> [String] {
        let names = names.filter { Self.permits($0, pattern) == permitted }
        let more = names.count > 3 ? " and \(names.count - 3) more" : ""
        return names.isEmpty ? [] : ["\(kind) \(names.prefix(3).joined(separator: ", "))\(more)"]
    }

    /// Whether the pattern permits the name. It may match any part of the name; an empty pattern permits nothing.
    static func permits(_ name: String, _ pattern: String) -> Bool {
        guard !pattern.isEmpty, let expression = try? Regex(pattern) else { return false }
        return name.contains(expression)
    }
}

extension LoginChecks {
    /// Tries to connect, and returns the error if the broker does not accept the connection.
    static func refusal(of settings: BrokerSettings, triesOnce: Bool = false) async -> RabbitMQError? {
        let broker = BrokerAdmin(settings: settings, logger: BrokerSession.silent)
        return await withTaskGroup(of: Void.self) { group in
            group.addTask { try? await broker.run() }
            defer { broker.stop() }
            return await BrokerSession.failure(of: settings, triesOnce: triesOnce) { broker.status }
        }
    }

    /// Connects with the login of each service whose password is known.
    static func findings(
        of services: [String],
        at broker: BrokerSettings,
        with logins: BrokerLogins
    ) async -> [Finding] {
        var findings: [Finding] = []
        for service in services {
            guard let password = logins.password(of: service) else { continue }
            var settings = broker
            for index in settings.endpoints.indices {
                settings.endpoints[index].user = service
                settings.endpoints[index].password = password
            }
            guard await refusal(of: settings)?.kind == .refused(.accessRefused) else { continue }
            findings.append(
                .problem(
                    "login \(service)",
                    "does not exist, or its programs use another password",
                    "sleep 10; orderctl doctor  # `up` restores the logins of its broker; in containers, restart rabbitmq"
                )
            )
        }
        return findings
    }

    /// The remedy for a refused connection, which depends on the broker's error message.
    ///
    /// Source of the messages: `rabbit_reader.erl` and `rabbit_access_control.erl` of RabbitMQ 3.10.8 and 4.3.6.
    static func remedy(for error: RabbitMQError, at endpoint: Endpoint) -> String {
        let user = endpoint.user.shellQuoted
        let permit = "rabbitmqctl set_permissions \(user) '.*' '.*' '.*'"
        switch error.kind {
        case .refused where error.detail.contains("user connection limit"):
            return "rabbitmqctl clear_user_limits \(user) max-connections"
        case .refused where error.detail.contains("connection limit"):
            return "rabbitmqctl clear_vhost_limits"
        case .refused where error.detail.contains("refused for user"):
            return permit
        case .refused where error.detail.contains("not found"):
            return
                "rabbitmqctl add_vhost \(endpoint.virtualHost.shellQuoted) && \(permit) && orderctl topology apply  "
                + "# or correct the virtual host in RABBITMQ_URL"
        case .refused where error.detail.contains("is down"):
            return "rabbitmqctl restart_vhost"
        case .refused(.accessRefused) where endpoint.user == "guest" && !Loopback.contains(endpoint.host):
            return
                "rabbitmqctl add_user orders  # and use it in RABBITMQ_URL: guest can log in only from the broker's host"
        case .refused(.accessRefused):
            return
                "rabbitmqctl change_password \(user)  # to that of RABBITMQ_URL; if there is no such user: "
                + "rabbitmqctl add_user \(user)"
        case .insecure:
            return
                "openssl s_client -connect \(endpoint.host):\(endpoint.port) </dev/null  # shows the certificate; "
                + "correct amqp:// or amqps:// in RABBITMQ_URL, or RABBITMQ_CA"
        default:
            // After a full disk, the broker can keep running although it resets every connection.
            let (start, restart): (String, String) =
                switch Installation.current {
                case .containers: ("orderctl up", "run docker compose restart rabbitmq")
                case .debianPackage:
                    ("sudo systemctl start rabbitmq-server", "run sudo systemctl restart rabbitmq-server")
                case .other: ("orderctl up", "restart it")
                }
            return
                "\(start)  # or set RABBITMQ_URL, if the broker is somewhere else. If it is already running, \(restart)"
        }
    }
}
