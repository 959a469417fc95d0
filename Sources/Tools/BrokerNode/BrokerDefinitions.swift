import DefaultFiles
package import FoundationEssentials
import OrderEvents
import ServiceKit
package import SystemPackage

/// The definitions that a broker imports when it starts.
///
/// The shipped file, `Config/rabbitmq/definitions.json`, is a template: its users have no passwords. Definitions
/// that this program does not use, such as policies, are copied.
/// - SeeAlso: RabbitMQ guide *Schema Definition Export and Import*.
package struct BrokerDefinitions: Sendable {
    private var sections: JSONObject

    /// Reads a template.
    ///
    /// - Throws: ``NodeError`` of kind `directory` if it is not a JSON object.
    package init(_ template: Data) throws(NodeError) {
        guard case .object(let sections)? = try? JSONValue([UInt8](template)) else {
            throw NodeError(.directory, "definitions.json is not a JSON object")
        }
        self.sections = sections
    }

    /// Reads the template in a folder such as `Config/rabbitmq`, or the built-in one if the folder has none.
    package init(inFolder folder: FilePath) throws(NodeError) {
        let path = folder.appending("definitions.json").string
        guard let template = try? DefaultFiles.read("rabbitmq/definitions.json", overriddenBy: path) else {
            throw NodeError(.directory, "\(path) cannot be read")
        }
        try self.init(template)
    }

    /// The names of the users, in the order of the file.
    package var users: [String] {
        sections["users"]?.array?.compactMap { $0.object?["name"]?.string } ?? []
    }

    /// Adds the user of a worker, unless the template has it.
    package mutating func add(worker service: String) {
        guard !users.contains(service) else { return }
        change("users") {
            $0.append(
                .object(
                    JSONObject(members: [
                        ("name", .string(service)), ("tags", .array([])), ("limits", .object(JSONObject())),
                    ])
                )
            )
        }
        let permissions = ServiceTopology(service).permissions()
        change("permissions") {
            $0.append(
                .object(
                    JSONObject(members: [
                        ("user", .string(service)), ("vhost", .string("/")),
                        ("configure", .string(permissions.configure)), ("write", .string(permissions.write)),
                        ("read", .string(permissions.read)),
                    ])
                )
            )
        }
    }

    /// Adds the events exchange to the write permission of a user.
    package mutating func permitPublishing(by user: String) {
        let exchange: String = OrderEvents.exchange.replacing(".", with: #"\."#)
        change("permissions") { entries in
            for index in entries.indices {
                guard var entry = entries[index].object, entry["user"]?.string == user else { continue }
                // An empty alternative would permit everything.
                let patterns: [String] = [entry["write"]?.string ?? "", "^\(exchange)$"].filter { !$0.isEmpty }
                entry.members.removeAll { $0.name == "write" }
                entry.members.append(("write", .string(patterns.joined(separator: "|"))))
                entries[index] = .object(entry)
            }
        }
    }

    /// The definitions in JSON, with a salted hash of each password.
    ///
    /// A user without a password cannot log in. A user whose hash is in the template keeps it.
    package func rendered(with logins: BrokerLogins) -> Data {
        var definitions = self
        definitions.change("users") { users in
            for index in users.indices {
                guard var user = users[index].object, user["password_hash"] == nil, user["password"] == nil
                else { continue }
                let password = user["name"]?.string.flatMap(logins.password)
                user.members += [
                    // If the hash is empty, RabbitMQ rejects every password.
                    ("password_hash", .string(password.map { BrokerLogins.hash($0) } ?? "")),
                    ("hashing_algorithm", .string("rabbit_password_hashing_sha256")),
                ]
                users[index] = .object(user)
            }
        }
        return Data(JSONValue.object(definitions.sections).bytes)
    }

    private mutating func change(_ section: String, _ change: (inout [JSONValue]) -> Void) {
        var entries = sections[section]?.array ?? []
        change(&entries)
        sections.members.removeAll { $0.name == section }
        sections.members.append((section, .array(entries)))
    }
}

/// The secrets of a system that runs on this machine: a password for each user of the broker, and the operator's API
/// key.
///
/// Each has 32 letters and digits (190 bits), which need no escaping in a URL. The description of this type contains
/// no secrets.
package struct BrokerLogins: Equatable, Sendable {
    /// The user with every permission, for operators and their tools.
    package static let operatorName = "operator"
    /// The name of the API key in the file, with a space, so that no service has the same name.
    private static let keyName = "operator key"

    private var secrets: [String: String] = [:]

    /// Creates random passwords for these users and the operator, and a random API key.
    package init(for users: [String] = []) {
        add(users)
    }

    /// The names of the users, sorted.
    package var users: [String] { secrets.keys.filter { $0 != Self.keyName }.sorted() }

    /// The password of a user, a secret; `nil` for an unknown user.
    package func password(of user: String) -> String? { secrets[user] }

    /// The key with which the operator calls the HTTP API of the services, a secret.
    package var operatorKey: String { secrets[Self.keyName] ?? "" }

    /// The entry of ``operatorKey`` for the setting `http.keys`.
    package var operatorKeyEntry: String {
        APIKeys.entry(name: Self.operatorName, scopes: "admin", key: operatorKey)
    }

    /// Reads the secrets from a file, and adds those that are missing.
    ///
    /// Only the owner can read the file. Two programs must not call this for the same file at the same time.
    /// The file is a JSON object with a secret for each name. `users` need a password, in addition to the operator.
    package static func loadOrCreate(in file: FilePath, for users: [String]) throws(NodeError) -> BrokerLogins {
        let known = try read(file)
        var logins = known ?? BrokerLogins()
        logins.add(users)
        guard logins != known else { return logins }
        do {
            try PrivateFile.createDirectory(file.removingLastComponent())
            let encoder = JSONEncoder()
            encoder.outputFormatting = [.prettyPrinted, .sortedKeys]
            try PrivateFile.write(encoder.encode(logins.secrets), to: file)
        } catch {
            throw NodeError(.directory, "cannot write \(file): \(error)")
        }
        return logins
    }

    /// Reads the secrets from a file; returns `nil` if it does not exist.
    package static func read(_ file: FilePath) throws(NodeError) -> BrokerLogins? {
        guard let data = FileManager.default.contents(atPath: file.string) else { return nil }
        guard let secrets = try? JSONDecoder().decode([String: String].self, from: data) else {
            throw NodeError(
                .directory,
                "\(file) is not a JSON object of passwords; delete it to create new passwords"
            )
        }
        var logins = BrokerLogins()
        logins.secrets = secrets
        return logins
    }

    private mutating func add(_ users: [String]) {
        for name in users + [Self.operatorName, Self.keyName] where secrets[name] == nil {
            secrets[name] = Self.secret()
        }
    }

    package static func secret(length: Int = 32) -> String {
        let characters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"
        // The system's generator is suitable for secrets.
        return String((0..<length).compactMap { _ in characters.randomElement() })
    }

    /// Hashes a password as RabbitMQ stores it: Base64 of four bytes of salt and SHA-256 of salt and password.
    ///
    /// - SeeAlso: RabbitMQ guide *Passwords*, section *This is the Algorithm*.
    static func hash(
        _ password: String,
        salt: [UInt8] = (0..<4).map { _ in UInt8.random(in: 0...255) }
    ) -> String {
        Data(salt + Digest.sha256(salt + Array(password.utf8))).base64EncodedString()
    }
}

extension BrokerLogins: CustomStringConvertible, CustomReflectable {
    package var description: String { "logins of \(users.joined(separator: ", "))" }
    package var customMirror: Mirror { Mirror(self, children: [:]) }
}
