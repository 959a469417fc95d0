import BrokerNode
import Curl
import FoundationEssentials
import SystemPackage
import TestSupport
import Testing

@Suite("Broker logins of orderctl up", .serialized, .brokerInstalled)
struct LoginTests {
    private struct Connection: Decodable {
        var user: String
        var name: String
        var user_provided_name: String?
    }

    private static let services = ["analytics", "inventory", "notification", "order-service"]

    @Test(
        "each program has its own login, passwords are secret, and deleted queues and changed logins are restored"
    )
    func ownLogins() async throws {
        let directory = try TemporaryDirectory("order-system")
        try await OldDirectory.prepare(directory)
        try await OrderSystem.run(in: directory) { system in
            try await guestIsDeleted(system)
            try await reportsWrongQueue(system)
            try await eachProgramUsesItsLogin(system)
            try passwordsAreSecret(system)
            try await isDeclaredAgain(system)
            try await loginsAreRestored(system)
        }
    }

    /// A queue with different arguments is reported, and the system still starts.
    private func reportsWrongQueue(_ system: OrderSystem) async throws {
        _ = try await system.up.line(containing: "The queue analytics exists with different arguments")
        let check = try await system.orderctl("topology", "check")
        #expect(check.exit == .code(1) && check.output.contains("queue analytics"), "\(check.output)")
    }

    private func guestIsDeleted(_ system: OrderSystem) async throws {
        _ = try await system.up.line(containing: "Deleted the broker's user guest")
        let overview = HTTPRequest(
            "GET",
            try system.state().management + "/api/overview",
            login: ("guest", "guest")
        )
        #expect(try await system.http.send(overview).status == 401)
        try await eventually("the order that was in the old queue is taken from stock") {
            try await system.outcomes(of: "inventory")["done"] == 1
        }
    }

    private func eachProgramUsesItsLogin(_ system: OrderSystem) async throws {
        try await eventually("two connections of each service, and more of the order service") {
            let connections = try await connections(system)
            for connection in connections where connection.user != "operator" {
                let name = connection.user_provided_name ?? ""
                guard name.hasPrefix(connection.user) else {
                    throw TestFailure(description: "\(name) is logged in as \(connection.user)")
                }
            }
            let users = Dictionary(grouping: connections, by: \.user).mapValues(\.count)
            return Self.services.allSatisfy { (users[$0] ?? 0) >= 2 }
        }
        let url = try await system.orderctl("broker", "url", "inventory")
        #expect(url.output.hasPrefix("amqp://inventory:"), "\(url.error)")
        #expect(try await system.orderctl("broker", "url").output == system.state().rabbitmq)
        #expect(try await system.orderctl("broker", "url", "unknown").exit == .code(1))
    }

    private func passwordsAreSecret(_ system: OrderSystem) throws {
        func bytes(_ path: String) -> Data { FileManager.default.contents(atPath: path) ?? Data() }
        let logins = try JSONDecoder()
            .decode(
                [String: String].self,
                from: bytes(system.directory.text(of: "logins.json"))
            )
        #expect(Set(logins.keys).isSuperset(of: Self.services + ["operator", "loyalty"]))
        for file in ["logins.json", "rabbitmq/definitions.json", "up.json"] {
            let attributes = try FileManager.default.attributesOfItem(atPath: system.directory.text(of: file))
            #expect(attributes[.posixPermissions] as? UInt16 == 0o600, "\(file)")
        }
        let processes = try FileManager.default.contentsOfDirectory(atPath: "/proc")
            .filter { Int($0) != nil }.map { bytes("/proc/\($0)/cmdline") }
        #expect(processes.contains { $0.firstRange(of: Data("inventory-worker".utf8)) != nil })
        let folder = system.directory.text(of: "rabbitmq/log")
        let logs = try FileManager.default.contentsOfDirectory(atPath: folder)
            .map { bytes("\(folder)/\($0)") }
        let definitions = bytes(system.directory.text(of: "rabbitmq/definitions.json"))
        for (user, password) in logins {
            for place in processes + logs + [definitions] {
                #expect(place.firstRange(of: Data(password.utf8)) == nil, "\(user)")
            }
            // `up` prints the operator's password once, next to the URL of the management UI.
            let lines = system.up.lines.filter { $0.contains(password) }
            #expect(lines.count == (user == "operator" ? 1 : 0), "\(user)")
        }
    }

    private func isDeclaredAgain(_ system: OrderSystem) async throws {
        for path in [
            "exchanges/{vhost}/orders.events", "queues/{vhost}/analytics", "queues/{vhost}/inventory.retry.5s",
        ] {
            #expect(try await system.management("DELETE", path).status == 204, "\(path)")
        }
        try await topologyIsComplete(system)
        let order = #"{"user_id":1,"product_id":1,"quantity":1,"price":5}"#
        #expect(try await system.place(order).status == 201)
        try await eventually(within: .seconds(60), "every service has the order") {
            let inventory = try await system.outcomes(of: "inventory")["done"]
            let analytics = try await system.outcomes(of: "analytics")["done"]
            return inventory == 2 && analytics == 1
        }
        let path = "bindings/{vhost}/e/orders.events/q/notification/~"
        #expect(try await system.management("DELETE", path).status == 204)
        try await topologyIsComplete(system)
    }

    private func topologyIsComplete(_ system: OrderSystem) async throws {
        try await eventually(within: .seconds(60), "the programs have declared everything") {
            try await system.orderctl("topology", "check").exit == .code(0)
        }
    }

    /// `up` restores changed users, permissions and virtual hosts, and no order is lost.
    private func loginsAreRestored(_ system: OrderSystem) async throws {
        let order = #"{"user_id":1,"product_id":1,"quantity":1,"price":5}"#
        let nothing = #"{"configure":"^$","write":"^$","read":"^$"}"#
        let changes: [(name: String, method: String, path: String, body: String?)] = [
            ("a permission", "PUT", "permissions/{vhost}/inventory", nothing),
            ("a password", "PUT", "users/inventory", #"{"password":"changed","tags":""}"#),
            ("a user", "DELETE", "users/inventory", nil),
            ("the operator's password", "PUT", "users/operator", #"{"password":"changed","tags":""}"#),
            ("the virtual host", "DELETE", "vhosts/{vhost}", nil),
        ]
        for (number, change) in changes.enumerated() {
            let restored = system.up.lines.count { $0.hasPrefix("Restored the broker's users") }
            let answer = try await system.management(change.method, change.path, change.body)
            #expect([201, 204].contains(answer.status), "\(change.name): \(answer.text)")
            try await eventually(within: .seconds(60), "\(change.name) is restored:\n\(system.up.transcript)") {
                system.up.lines.count { $0.hasPrefix("Restored the broker's users") } > restored
            }
            try await topologyIsComplete(system)
            #expect(try await system.place(order).status == 201)
            try await eventually(within: .seconds(60), "inventory has the order after \(change.name) changed") {
                try await system.outcomes(of: "inventory")["done"] == 3 + number
            }
        }
    }

    private func connections(_ system: OrderSystem) async throws -> [Connection] {
        try await decode([Connection].self, system.management("GET", "connections").text)
    }
}

/// The directory of an earlier version of `up`, in which all programs used the login `guest`.
private enum OldDirectory {
    /// The definitions of that version.
    ///
    /// The password is `guest`. The node needs the operator to check whether it is ready.
    private static let definitions = """
        {"vhosts":[{"name":"/"}],"users":[{"name":"guest","tags":["administrator"],"limits":{},
        "password_hash":"T3JkRb01tz6+WcAeZmjo9BJxLZmVD8NCHPDLpLhAxOpN2OR5",
        "hashing_algorithm":"rabbit_password_hashing_sha256"},{"name":"operator","tags":["administrator"],"limits":{}}],
        "permissions":[{"user":"guest","vhost":"/","configure":".*","write":".*","read":".*"}]}
        """

    /// Creates the directory, with an order in a queue.
    static func prepare(_ directory: TemporaryDirectory) async throws {
        let configuration = try TemporaryDirectory("old-configuration")
        for name in ["rabbitmq.conf", "enabled_plugins"] {
            try FileManager.default.copyItem(
                atPath: "\(PackageLayout.configuration)/rabbitmq/\(name)",
                toPath: configuration.text(of: name)
            )
        }
        try Data(definitions.utf8).write(to: URL(filePath: configuration.text(of: "definitions.json")))
        let node =
            try await TestBroker.start(
                in: directory.path.appending("rabbitmq"),
                configuration: configuration.path
            )
            .node
        let settings = node.settings
        do {
            let url = "amqp://guest:guest@127.0.0.1:\(settings.ports.amqp)"
            let applied = try await ProgramUnderTest.runOrderctl(
                ["topology", "apply", "inventory"],
                environment: ["RABBITMQ_URL": url]
            )
            #expect(applied.exit == .code(0), "\(applied.error)")
            let host = try VirtualHost(url: url, managementURL: settings.managementURL)
            // As someone would in the management UI, without arguments.
            try await host.manage("PUT", "queues/{vhost}/analytics", #"{"durable":true}"#)
            let order = """
                {"id":"old","user_id":1,"product_id":1,"quantity":1,"price":5,"total":5,\
                "currency":"USD","created_at":"2026-01-02T03:04:05.678Z"}
                """
            let properties = ["message_id": "old", "type": "order.created", "content_type": "application/json"]
            try await host.publish(order, to: "amq.default", key: "inventory", properties: properties)
        } catch {
            await node.kill()
            throw error
        }
        await node.stop()
    }
}
