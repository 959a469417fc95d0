import BrokerNode
import FoundationEssentials
import ServiceKit
package import SystemPackage

/// The logins for a system that `orderctl up` does not start, such as the one in `compose.yaml`. Each user has a
/// folder, so that each container gets its own login only.
package struct LoginFolder {
    let path: FilePath
    /// Host and port at which programs reach the broker; for a cluster, several, separated by commas.
    let address: String
    /// Host, port and name of the PostgreSQL database of all services.
    let database: String?

    package init(path: FilePath, address: String, database: String? = nil) {
        (self.path, self.address, self.database) = (path, address, database)
    }

    /// Writes all files and returns the users. The containers run as other users, so the files are readable by
    /// everyone.
    package func write(configuration: FilePath, services: [String], publishers: [String] = []) throws -> [String] {
        var definitions = try BrokerDefinitions(inFolder: configuration.appending("rabbitmq"))
        for service in services { definitions.add(worker: service) }
        for service in publishers { definitions.permitPublishing(by: service) }
        let own = path.appending(BrokerLogins.operatorName)
        let logins = try BrokerLogins.loadOrCreate(in: own.appending("logins.json"), for: definitions.users)
        let users = definitions.users.sorted()
        for user in users {
            guard let password = logins.password(of: user) else { continue }
            let urls: [String] = address.split(separator: /\s*,\s*/).map { "amqp://\(user):\(password)@\($0)" }
            try put(urls.joined(separator: ",") + "\n", "url", in: path.appending(user))
            try put(logins.operatorKeyEntry, "keys", in: path.appending(user))
        }
        try put(logins.operatorKey, "key", in: own)
        if let database { try writeDatabaseLogins(logins, of: users, at: database) }
        try put(
            String(decoding: definitions.rendered(with: logins), as: UTF8.self),
            "definitions.json",
            in: path.appending("broker")
        )
        return users
    }

    private func writeDatabaseLogins(_ logins: BrokerLogins, of users: [String], at database: String) throws {
        // Runs at each start, so that services that were added later get a login, too.
        var script = "SET client_min_messages = warning;\n"
        for user in users {
            guard let password = logins.password(of: user) else { continue }
            try put("postgres://\(user):\(password)@\(database)\n", "database", in: path.appending(user))
            let schema = user == BrokerLogins.operatorName ? "dashboard" : user
            script += """
                \(Database.ownershipScript(for: schema, owner: "'\(user)'", keepsAccess: false));
                ALTER ROLE "\(user)" LOGIN PASSWORD '\(password)';

                """
        }
        let server = path.appending("postgresql")
        try put(script, "logins.sql", in: server)
        // The superuser's password. The server reads it only when it creates the database.
        if !FileManager.default.fileExists(atPath: server.appending("password").string) {
            try put(BrokerLogins.secret(), "password", in: server)
        }
    }

    private func put(_ text: String, _ name: String, in folder: FilePath) throws {
        try FileManager.default.createDirectory(atPath: folder.string, withIntermediateDirectories: true)
        try Data(text.utf8).write(to: URL(filePath: folder.appending(name).string), options: .atomic)
    }
}
