import BrokerNode
import FoundationEssentials
import Glibc
import SystemPackage

/// A database on a PostgreSQL server, with a login.
package struct TestPostgreSQL: Sendable {
    /// `postgres://<user>@127.0.0.1:<port>/<name>`
    package let url: String

    package init(url: String) {
        self.url = url
    }

    /// The server that `TEST_POSTGRES_URL` names, with the login of a superuser.
    package static func shared() throws -> TestPostgreSQL {
        guard let url = TestDatabase.url else {
            throw TestFailure(description: "the test needs the trait .postgreSQLOnly")
        }
        return TestPostgreSQL(url: url)
    }

    /// Runs a server that the test may reconfigure while `body` uses it.
    package static func withServer(
        standbyOf primary: TestPostgreSQL? = nil,
        _ body: (TestPostgreSQL) async throws -> Void
    ) async throws {
        try RequiredTool.check("/usr/lib/postgresql")
        try await ProgramUnderTest.with(
            PackageLayout.root.appending("Tests/Scripts/postgresql").string,
            ["sh", "-c", "printenv TEST_POSTGRES_URL && exec sleep infinity"],
            environment: [
                "STANDBY_OF": primary?.url ?? "",
                "TEST_MEMORY": TestStorage.isInMemory ? TestStorage.folder.string : "",
            ]
        ) { script in
            let server = TestPostgreSQL(url: try await script.line(containing: "postgres://"))
            try await eventually("the server accepts connections") { try await server.query("SELECT 1") == "1" }
            try await body(server)
        }
    }

    /// Stops a server of ``withServer(standbyOf:_:)`` as `pg_ctl restart` does, and starts it again after the outage.
    ///
    /// The server ends after `afterStart`.
    package func restart(outage: () async throws -> Void, afterStart: () async throws -> Void) async throws {
        let data: String = try await query("SHOW data_directory")
        let pidFile = "\(data)/postmaster.pid"
        guard let pid = try Int32(String(contentsOfFile: pidFile, encoding: .utf8).prefix { $0.isNumber }) else {
            throw TestFailure(description: "no process id in \(pidFile)")
        }
        kill(pid, SIGINT)
        try await eventually("the server has stopped") { !FileManager.default.fileExists(atPath: pidFile) }
        try await outage()

        // PostgreSQL has saved its command line, and refuses to run as root.
        let command: String = try String(contentsOfFile: "\(data)/postmaster.opts", encoding: .utf8)
        let asUser = getuid() == 0 ? "setpriv --reuid=postgres --regid=postgres --clear-groups" : ""
        try await ProgramUnderTest.with("/bin/sh", ["-c", #"cd "$0/.." && exec \#(asUser) \#(command)"#, data]) {
            server in
            // After SIGTERM, it would wait for its clients.
            defer { server.process.send(SIGINT) }
            try await eventually("the server accepts connections") { try await query("SELECT 1") == "1" }
            try await afterStart()
        }
    }

    package var user: String { url.firstMatch(of: /\/\/([^:@]*)/).map { String($0.1) } ?? "" }
    package var port: UInt16 { url.firstMatch(of: /:([0-9]+)\//).flatMap { UInt16($0.1) } ?? 5_432 }
    package var name: String { url.split(separator: "/").last.map(String.init) ?? "" }

    /// The same database at the port of a proxy or a standby.
    package func at(port other: UInt16) -> TestPostgreSQL {
        TestPostgreSQL(url: url.replacing(":\(port)/", with: ":\(other)/"))
    }

    package func login(as other: String) -> TestPostgreSQL {
        TestPostgreSQL(url: url.replacing(/\/\/[^@]*@/, with: "//\(other)@"))
    }

    /// Runs each text in a transaction of its own, and returns the rows as lines, with `|` between the columns.
    @discardableResult
    package func query(_ sql: String...) async throws -> String {
        let arguments = [url, "-XAtq", "--set=ON_ERROR_STOP=1"] + sql.flatMap { ["-c", $0] }
        let finished = try await ProgramUnderTest.run("/usr/bin/psql", arguments)
        guard finished.exit == .code(0) else { throw TestFailure(description: finished.error) }
        return finished.output.split(separator: "\n").joined(separator: "\n")
    }

    /// Creates a database on the same server, with the options of `CREATE DATABASE`.
    package func createDatabase(named name: String? = nil, _ options: String = "") async throws -> TestPostgreSQL {
        let name = name ?? "shop_\(UInt32.random(in: 0...UInt32.max))"
        try await query("CREATE DATABASE \"\(name)\" \(options)")
        return TestPostgreSQL(url: url.replacing(/\/[^\/]*$/, with: "/\(name)"))
    }

    /// Creates a role that can log in, with the options of `CREATE ROLE`, and returns its name.
    package func createRole(_ options: String = "") async throws -> String {
        let name = "role_\(UInt32.random(in: 0...UInt32.max))"
        try await query("CREATE ROLE \(name) LOGIN \(options)")
        return name
    }

    /// Runs PgBouncer in transaction mode in front of this database while `body` uses it.
    ///
    /// All clients share the login. They get the server connections in turn, so that session state cannot work by luck.
    package func withPgBouncer(poolSize: Int, _ body: (TestPostgreSQL) async throws -> Void) async throws {
        let directory = try TemporaryDirectory("pgbouncer")
        let pooled = at(port: try FreePort.reserve())
        let settings = """
            [databases]
            \(name) = host=127.0.0.1 port=\(port) user=\(user)
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = \(pooled.port)
            unix_socket_dir =
            auth_type = any
            pool_mode = transaction
            default_pool_size = \(poolSize)
            server_round_robin = 1

            """
        let file = directory.text(of: "pgbouncer.ini")
        try Data(settings.utf8).write(to: URL(filePath: file))
        // PgBouncer refuses to run as root.
        let arguments = ProcessInfo.processInfo.userName == "root" ? ["--user=postgres", file] : [file]
        try await ProgramUnderTest.with("/usr/sbin/pgbouncer", arguments) { pooler in
            _ = try await pooler.line(containing: "process up")
            try await body(pooled)
        }
        _ = consume directory
    }
}
