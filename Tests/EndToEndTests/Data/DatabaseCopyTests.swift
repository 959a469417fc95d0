import BrokerNode
import Curl
import Glibc
import ServiceKit
import SystemPackage
import TestSupport
import Testing

@Suite(
    "orderctl database copy",
    .serialized,
    .throttled,
    .enabled(if: TestDatabase.isPostgreSQL),
    .tags(.postgreSQL, .onDisk)
)
struct DatabaseCopyTests {
    private static let orders = 20_000

    @Test("a copy that is killed continues, has the same rows, and the service starts with it")
    func killed() async throws {
        let directory = try TemporaryDirectory("copy")
        let url = try #require(try await TestDatabase.createDatabase(named: directory.path.lastComponent?.string ?? ""))
        let file = "sqlite:\(directory.text(of: "order-service.db"))"
        // Creates the tables.
        try await withService(file) { _ in }
        try await fill(file)

        let arguments = ["database", "copy", "--from", file, "--to", url]
        let killed = try await ProgramUnderTest.start("orderctl", arguments)
        let copy = try DatabaseLocation.parse(url, schema: "order-service")
        try await eventually(every: .milliseconds(5), "a part is copied") {
            try await Self.count(copy) > 0
        }
        _ = await killed.process.kill()
        _ = try await killed.exit()
        #expect(try await Self.count(copy) < Self.orders)

        let finished = try await ProgramUnderTest.run("orderctl", arguments, within: .seconds(120))
        #expect(finished.exit == .code(0), "\(finished.error)")
        #expect(finished.output.contains(/orders\ +20000\ /), "\(finished.output)")
        try await withService(url) { address in
            let response = try await HTTPClient(connections: 1).send(HTTPRequest("GET", "\(address)/orders?limit=1"))
            #expect(response.status == 200 && response.text.contains(#""user_id":9999"#), "\(response.text)")
        }
    }

    @Test("a copy fails if the file has changed since an earlier copy, or if the service has created its tables")
    func usedTarget() async throws {
        let directory = try TemporaryDirectory("copy")
        let url = try #require(try await TestDatabase.createDatabase(named: directory.path.lastComponent?.string ?? ""))
        let file = "sqlite:\(directory.text(of: "order-service.db"))"
        func copy(to service: String) async throws -> FinishedProgram {
            try await ProgramUnderTest.run(
                "orderctl",
                ["database", "copy", "--from", file, "--to", url, "--service", service]
            )
        }
        try await withService(file) { _ in }
        for _ in 0..<2 { #expect(try await copy(to: "trial").exit == .code(0)) }

        try await fill(file)
        try await withService(url) { _ in }
        for service in ["trial", "order-service"] {
            let refused = try await copy(to: service)
            #expect(refused.exit == .code(1) && refused.error.contains("DROP SCHEMA"), "\(refused.error)")
            #expect(try await Self.count(.postgres(url: url, schema: service)) == 0)
        }
    }

    private static func count(_ location: DatabaseLocation) async throws -> Int {
        let database = try Database.open(location, migrations: [])
        defer { database.close() }
        return try await database.read {
            Int(try $0.queryOne(sql: "SELECT COUNT(*) AS n FROM orders")?.integer("n") ?? 0)
        }
    }

    private func withService(_ database: String, _ body: (String) async throws -> Void) async throws {
        let environment = [
            "DATABASE_URL": database, "HTTP_PORT": "0", "LOG_FORMAT": "json",
            "RABBITMQ_URL": "amqp://127.0.0.1:1/",
        ]
        try await ProgramUnderTest.with("order-service", environment: environment) { service in
            let line = try await service.line(containing: "istening")
            let port = try #require(line.firstMatch(of: /127\.0\.0\.1:([0-9]+)/)).1
            try await body("http://127.0.0.1:\(port)")
        }
    }

    private func fill(_ file: String) async throws {
        let database = try Database.open(DatabaseLocation.parse(file, schema: ""), migrations: [])
        defer { database.close() }
        try await database.write { transaction in
            _ = try transaction.execute(
                unsafeSQL: """
                    INSERT INTO orders (id, status, event_id, event_version, accepted_ms, customer_id, currency,
                        total_minor, items)
                    WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < \(Self.orders))
                    SELECT 'order-' || n, 'reserved', 'event-' || n, 1, 1767225600000 + n, n, 'USD', 500,
                        '[{"sku":"1","quantity":1,"price":5}]' FROM numbers
                    """
            )
        }
    }
}
