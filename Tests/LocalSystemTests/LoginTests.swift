import FoundationEssentials
import OrderEvents
import RabbitMQ
import ServiceKit
import SystemPackage
import TestSupport
import Testing

@testable import BrokerNode
@testable import LocalSystem
@testable import Operations

@Suite("Logins of the broker")
struct LoginTests {
    /// Definitions as the broker reads them.
    private struct Definitions: Decodable {
        struct User: Decodable {
            var name: String
            var password_hash: String?
            var hashing_algorithm: String?
            var tags: [String]
        }
        struct Permission: Decodable {
            var user: String
            var vhost: String
            var configure: String
            var write: String
            var read: String
        }
        struct Policy: Decodable {
            var name: String
            var priority: Double
        }
        var users: [User]
        var permissions: [Permission]
        var policies: [Policy]?
    }

    private let folder = PackageLayout.configuration.appending("rabbitmq")

    private func matches(_ password: String, _ hash: String?) throws -> Bool {
        let bytes = try #require(hash.flatMap { Data(base64Encoded: $0) })
        return BrokerLogins.hash(password, salt: Array(bytes.prefix(4))) == hash
    }

    @Test("a password is hashed as in RabbitMQ's guide, each time with a different salt")
    func hash() {
        let salt: [UInt8] = [0x90, 0x8D, 0xC6, 0x0A]
        let hash = BrokerLogins.hash("test12", salt: salt)
        #expect(hash == "kI3GCqW5JLMJa4iX1lo7X4D6XbYqlLgxIs30+P6tENUV2POR")
        #expect(Set((0..<8).map { _ in BrokerLogins.hash("test12") }).count == 8)
    }

    @Test("the shipped definitions contain no password, one administrator, and no user guest")
    func shipped() throws {
        let data = try #require(
            FileManager.default.contents(atPath: folder.appending("definitions.json").string)
        )
        let shipped = try JSONDecoder().decode(Definitions.self, from: data)
        #expect(!String(decoding: data, as: UTF8.self).contains("password"))
        #expect(shipped.users.filter { !$0.tags.isEmpty }.map(\.name) == ["operator"])
        #expect(!shipped.users.map(\.name).contains("guest"))
        #expect(shipped.permissions.map(\.user) == shipped.users.map(\.name))
        let (events, outcomes) = (OrderEvents.exchange, OrderEvents.outcomesExchange)
        let expected = [
            "notification": ServiceTopology("notification").permissions(),
            "inventory": ServiceTopology("inventory").permissions(writing: [outcomes, events]),
            "analytics": ServiceTopology("analytics").permissions(),
            "order-service": ServiceTopology("order-service")
                .permissions(writing: [events], reading: [events, outcomes], configuring: [events, outcomes]),
        ]
        for permission in shipped.permissions where permission.user != "operator" {
            let expected = try #require(expected[permission.user])
            #expect(permission.configure == expected.configure, "\(permission.user)")
            #expect(permission.write == expected.write, "\(permission.user)")
            #expect(permission.read == expected.read, "\(permission.user)")
            #expect(permission.vhost == "/")
        }
    }

    @Test("each user gets the hash of its own password, and a further service the permissions of a worker")
    func rendered() throws {
        var definitions = try BrokerDefinitions(inFolder: folder)
        definitions.add(worker: "loyalty")
        definitions.add(worker: "inventory")
        let logins = BrokerLogins(for: definitions.users)
        let text = definitions.rendered(with: logins)
        let read = try JSONDecoder().decode(Definitions.self, from: text)
        #expect(read.users.map(\.name) == definitions.users && read.users.count == 6)
        for user in read.users {
            let password = try #require(logins.password(of: user.name))
            #expect(password.count == 32)
            #expect(try matches(password, user.password_hash), "\(user.name)")
            #expect(user.hashing_algorithm == "rabbit_password_hashing_sha256")
            #expect(!String(decoding: text, as: UTF8.self).contains(password))
        }
        let loyalty = read.permissions.filter { $0.user == "loyalty" }
        #expect(loyalty.map(\.write) == [#"^(loyalty(\..*)?|orders\.outcomes)$"#])
        let inventory = read.permissions.filter { $0.user == "inventory" }
        #expect(inventory.count == 1, "the permissions in the file are kept")
        #expect(inventory.first?.write.contains("events") == true)
    }

    @Test("other definitions in the file are kept; a user without a password cannot log in")
    func kept() throws {
        let template = """
            {"users":[{"name":"a","password_hash":"own","tags":[]},{"name":"b","tags":["monitoring"]}],\
            "permissions":[],"policies":[{"name":"p","priority":1.5}]}
            """
        let definitions = try BrokerDefinitions(Data(template.utf8))
        let read = try JSONDecoder()
            .decode(
                Definitions.self,
                from: definitions.rendered(with: BrokerLogins())
            )
        #expect(read.users.map(\.password_hash) == ["own", ""])
        #expect(read.users.map(\.tags) == [[], ["monitoring"]])
        #expect(read.policies?.map(\.priority) == [1.5])
        for broken in ["", "[]", "{"] {
            #expect(throws: NodeError.self) { try BrokerDefinitions(Data(broken.utf8)) }
        }
    }

    @Test(
        "passwords are created once, only their owner can read them, and a user that is added later gets one, too"
    )
    func passwords() throws {
        let directory = try TemporaryDirectory()
        let file = directory.path.appending("run").appending("logins.json")
        let first = try BrokerLogins.loadOrCreate(in: file, for: ["inventory"])
        #expect(first.users == ["inventory", "operator"])
        let mode = try FileManager.default.attributesOfItem(atPath: file.string)[.posixPermissions] as? UInt16
        #expect(mode == 0o600)
        #expect(try BrokerLogins.loadOrCreate(in: file, for: ["inventory"]) == first)
        let later = try BrokerLogins.loadOrCreate(in: file, for: ["loyalty"])
        #expect(later.users == ["inventory", "loyalty", "operator"])
        for user in first.users { #expect(later.password(of: user) == first.password(of: user)) }
        #expect(Set(later.users.compactMap(later.password)).count == 3)
        #expect(first.operatorKey.count == 32 && later.operatorKey == first.operatorKey)
        let shown = "\(later) \(String(reflecting: later)) \(Mirror(reflecting: later).children.count)"
        for secret in later.users.compactMap(later.password) + [later.operatorKey] {
            #expect(!shown.contains(secret))
        }

        try Data("no JSON".utf8).write(to: URL(filePath: file.string))
        let error = #expect(throws: NodeError.self) { try BrokerLogins.loadOrCreate(in: file, for: []) }
        #expect(error?.description.contains("logins.json") == true)
    }

    @Test("a folder of logins has a URL for each user and matching definitions, and does not change")
    func folders() throws {
        let directory = try TemporaryDirectory()
        let logins = LoginFolder(path: directory.path, address: "rabbitmq:5672")
        let users = try logins.write(configuration: PackageLayout.configuration, services: ["loyalty"])
        #expect(
            users == ["analytics", "inventory", "loyalty", "notification", "operator", "order-service"]
        )
        func contents(_ path: String) throws -> String {
            try String(contentsOf: URL(filePath: directory.text(of: path)), encoding: .utf8)
        }
        let urls = try users.map { try contents("\($0)/url") }
        let text = try contents("broker/definitions.json")
        let read = try JSONDecoder().decode(Definitions.self, from: Data(text.utf8))
        for (user, url) in zip(users, urls) {
            let endpoint = try Endpoint(url: String(url.dropLast()))
            #expect(endpoint.user == user && endpoint.host == "rabbitmq" && endpoint.port == 5672)
            let hash = read.users.first { $0.name == user }?.password_hash
            #expect(try matches(endpoint.password, hash), "\(user)")
        }
        _ = try logins.write(configuration: PackageLayout.configuration, services: ["loyalty"])
        #expect(try users.map { try contents("\($0)/url") } == urls)
    }

    @Test("`broker url` prints the login of the operator or of a service")
    func addresses() throws {
        let directory = try TemporaryDirectory()
        let file = UpDirectory.logins(in: directory.path)
        let logins = try BrokerLogins.loadOrCreate(in: file, for: ["inventory"])
        let password = try #require(logins.password(of: "operator"))
        var running = UpFile(
            orderService: "http://x",
            rabbitmq: "amqp://operator:\(password)@127.0.0.1:5673",
            management: "http://x",
            processes: []
        )
        func url(_ service: String?) throws -> String {
            try running.brokerURL(for: service, logins: file)
        }
        #expect(try url(nil) == running.rabbitmq)
        let own = try Endpoint(url: url("inventory"))
        #expect(own.user == "inventory" && own.password == logins.password(of: "inventory"))
        #expect(own.port == 5673)
        let error = #expect(throws: CommandError.self) { try url("unknown") }
        #expect(error?.message.contains("inventory, operator") == true)
        // With RABBITMQ_URL, the passwords of an earlier private broker are not valid.
        running.rabbitmq = "amqp://user:password@127.0.0.1:5673"
        #expect(try url("inventory") == running.rabbitmq)
    }
}
