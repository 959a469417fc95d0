import BrokerNode
import Curl
import FoundationEssentials
import ServiceKit
import SystemPackage
import TestSupport
import Testing

@Suite("Backup and restore of a system that `up` runs", .serialized, .broker, .tags(.core, .postgreSQL, .onDisk))
struct BackupTests {
    private struct Audit: Decodable {
        var clean: Bool
        var unfinished: [String]
        var not_judged: [String]
    }

    @Test("a backup at 200 orders per second restores into a new directory and database, and the audit is clean")
    func underLoad() async throws {
        let files = try TemporaryDirectory("backup")
        let (backup, accepted) = (files.text(of: "backup"), files.text(of: "accepted.txt"))
        var (sold, deadLetters) = ("", "")

        let first = try TemporaryDirectory("order-system")
        try await OrderSystem.run(on: database(for: first), in: first) { system in
            let order = try await system.place(#"{"user_id":1,"product_id":1,"quantity":1,"price":1}"#)
            sold = String(try #require(order.header("Location")).suffix(36))
            _ = try await system.place(#"{"user_id":1,"product_id":4243,"quantity":1,"price":1}"#)
            try await eventually(within: .seconds(60), "there is a dead letter") {
                try await system.deadLetters(of: "inventory").count == 1
            }
            deadLetters = try await system.orderctl("dead-letters", "list", "inventory", "--json").output

            let load = OrderLoad(to: try system.state().order_service, rate: 200)
            try await load.run {
                try await load.accept(200)
                try Data(load.record.accepted.joined(separator: "\n").utf8).write(to: URL(filePath: accepted))
                let saved = try await system.orderctl("backup", backup)
                try #require(saved.exit == .code(0), "\(saved.error)")
            }
            let refused = try await system.orderctl("restore", backup, "--force")
            #expect(refused.exit == .code(1) && refused.error.contains("already running"), "\(refused.error)")
        }
        #expect(try FileManager.default.contentsOfDirectory(atPath: first.text).filter { $0.hasSuffix("-wal") } == [])
        for name in try FileManager.default.contentsOfDirectory(atPath: backup) + [""] {
            let mode = try FileManager.default.attributesOfItem(atPath: "\(backup)/\(name)")[.posixPermissions]
            #expect(mode.map { "\($0)" } == "\(name.isEmpty ? 0o700 : 0o600)", "\(name)")
        }
        try FileManager.default.removeItem(atPath: first.text)

        let second = try TemporaryDirectory("order-system")
        let url = try await database(for: second)
        let restored = try await ProgramUnderTest.run(
            "orderctl",
            ["restore", backup, "--directory", second.text],
            environment: ["DATABASE_URL": url],
            within: .seconds(120)
        )
        try #require(restored.exit == .code(0), "\(restored.error)")
        // With the broker of `up`, which starts without queues.
        try await OrderSystem.run(on: url, environment: ["RABBITMQ_URL": ""], in: second) { system in
            var output = ""
            try await eventually(within: .seconds(180), "the audit is clean: \(output.prefix(2_000))") {
                output = try await system.orderctl("audit", "--accepted", accepted, "--json").output
                let audit = try decode(Audit.self, output)
                // The dead letter stays unfinished.
                return audit.clean && audit.not_judged.isEmpty && audit.unfinished.count == 1
            }
            #expect(try await system.orderctl("dead-letters", "list", "inventory", "--json").output == deadLetters)
            try await checkReplayAfterLossOfInventory(system, order: sold)
        }
    }

    @Test("the results of jobs survive a backup and a restore")
    func jobResults() async throws {
        let files = try TemporaryDirectory("backup")
        var results: [String: String] = [:]
        try await BackOffice.run { office in
            let system = office.system
            results = try await office.leaveResults()
            let saved = try await system.orderctl("backup", files.text(of: "backup"))
            try #require(saved.exit == .code(0), "\(saved)")
        }

        let restored = try TemporaryDirectory("order-system")
        let url = try await database(for: restored)
        let restore = try await ProgramUnderTest.run(
            "orderctl",
            ["restore", files.text(of: "backup"), "--directory", restored.text],
            environment: ["DATABASE_URL": url],
            within: .seconds(120)
        )
        try #require(restore.exit == .code(0), "\(restore)")
        try await expect(results, in: url.isEmpty ? "sqlite:\(restored.text(of: "order-service.db"))" : url)
        _ = consume restored
    }

    @Test("the results of jobs are copied from SQLite to PostgreSQL", .postgreSQLOnly)
    func copiedJobResults() async throws {
        var results: [String: String] = [:]
        let target = try await database(for: TemporaryDirectory("copy"))
        try await BackOffice.run(environment: ["DATABASE_URL": ""]) { office in
            let system = office.system
            results = try await office.leaveResults()
            await system.up.stop()
            let file = "sqlite:\(system.databasePath(of: "order-service"))"
            let copy = try await ProgramUnderTest.run("orderctl", ["database", "copy", "--from", file, "--to", target])
            try #require(copy.exit == .code(0), "\(copy)")
        }
        try await expect(results, in: target)
    }

    /// Reads the results through an order service without a broker, so that no job can have run again.
    private func expect(_ results: [String: String], in database: String) async throws {
        let system = try LooseSystem(database: database)
        let key = BrokerLogins.secret()
        let settings = [
            "RABBITMQ_URL": "amqp://127.0.0.1:1/", "HTTP_KEYS": APIKeys.entry(name: "test", scopes: "admin", key: key),
        ]
        try await system.run("order-service", settings) { _, address in
            for (id, result) in results {
                let request = HTTPRequest(
                    "GET",
                    "\(address)/events/\(id)",
                    headers: [("Authorization", "Bearer \(key)")]
                )
                let response = try await system.http.send(request)
                #expect(response.text == result)
            }
        }
    }

    /// A replay must not reject an order that was sold.
    private func checkReplayAfterLossOfInventory(_ system: OrderSystem, order: String) async throws {
        try await system.change(
            "inventory",
            "DELETE FROM event_receipts",
            "DELETE FROM reservations",
            "UPDATE stock SET stock = 0"
        )
        #expect(try await system.orderctl("events", "replay", "--to", "inventory", "--order", order).exit == .code(0))
        try await eventually(within: .seconds(60), "a dead letter asks for a recount") {
            try await system.deadLetters(of: "inventory").contains { $0.error?.contains("recount") == true }
        }
    }

    /// An empty `DATABASE_URL` means SQLite.
    private func database(for directory: TemporaryDirectory) async throws -> String {
        try await TestDatabase.createDatabase(named: directory.path.lastComponent?.string ?? "") ?? ""
    }
}
