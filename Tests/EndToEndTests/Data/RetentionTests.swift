import BrokerNode
import Curl
import FoundationEssentials
import OrderEvents
import TestSupport
import Testing

@Suite("data.retention", .serialized, .broker, .tags(.core, .postgreSQL))
struct RetentionTests {
    /// The rows that one round of orders adds.
    private static let rows: [(service: String, table: String, count: Int)] = [
        ("order-service", "orders", 10), ("order-service", "idempotency_keys", 10),
        ("order-service", "(SELECT DISTINCT order_id FROM journey) AS journeys", 10),
        ("inventory", "event_receipts", 11), ("inventory", "reservations", 10),
        ("analytics", "event_receipts", 12), ("analytics", "counted_orders", 10),
        ("notification", "event_receipts", 12), ("notification", "notification_closings", 2),
    ]

    @Test("tables stop growing, the audit reports only lost orders, and old events have no second effect")
    func retention() async throws {
        let mail = try TemporaryDirectory("mail")
        let environment = [
            "DATA_RETENTION": "1h", "EVENT_RETENTION": "1h", "NOTIFICATION_TRANSPORT": "file",
            "NOTIFICATION_DIRECTORY": mail.text,
        ]
        try await OrderSystem.run(environment: environment) { system in
            try await placeRound(0, system)
            try await waitForRows(rounds: 1, system)
            try await checkMails(mail, system)
            for round in 1...2 {
                let start = UUIDv7.next().timestamp.milliseconds
                try await placeRound(round, system)
                try await waitForRows(rounds: 2, system)
                // Instead of waiting for an hour: the services also delete what is behind their stored horizon.
                for service in Set(Self.rows.map(\.service)) {
                    try await system.change(
                        service,
                        """
                        INSERT INTO retention_horizons VALUES ('data', \(start))
                        ON CONFLICT (kind) DO UPDATE SET before_ms = excluded.before_ms
                        """
                    )
                }
                try await waitForRows(rounds: 1, system)
            }
            try await system.waitForCleanAudit()
            #expect(try await system.orderctl("audit").output.contains("retention has deleted earlier data"))

            #expect(try await system.orderctl("events", "replay", "--to", "inventory").exit == .code(0))
            try await eventually(within: .seconds(90), "the events of two rounds are dead letters") {
                try await system.deadLetters(of: "inventory").count { $0.error?.contains("data.retention") == true }
                    == 22
            }
            #expect(try await system.stock(of: 2) == 500 - 3 * 8)

            try await system.waitUntilIdle()
            try await system.waitForStatistics()
            try await system.change("order-service", "DELETE FROM orders", "DELETE FROM events")
            let audit = try await system.orderctl("audit")
            #expect(
                audit.exit == .code(1) && audit.output.contains("NOT CLEAN: 0 missing, 35 double"),
                "\(audit.output)"
            )
        }
    }

    @Test("after the clock has jumped ahead, nothing is deleted until the program is restarted", .sqliteOnly)
    func clockJump() async throws {
        let system = try await LooseSystem()
        let library = system.directory.text(of: "clock_ahead.so")
        let source = "\(PackageLayout.root)/Tests/Programs/Servers/clock_ahead.c"
        let compiled = try await ProgramUnderTest.run("/usr/bin/gcc", ["-shared", "-fPIC", "-o", library, source])
        try #require(compiled.exit == .code(0), "\(compiled)")
        let settings = [
            "DATA_RETENTION": "40d", "LD_PRELOAD": library, "CLOCK_AHEAD_WHILE": system.directory.text(of: "ahead"),
        ]
        func rows() async throws -> [Int] {
            try await [system.count("orders", of: "order-service"), system.count("events", of: "order-service")]
        }
        try await system.run("order-service", settings) { service, address in
            try await system.place(orderBody(), at: address).accepted()
            try await eventually("it is published") { try await system.count("outbox", of: "order-service") == 0 }
            _ = try system.write("", to: "ahead")
            for subject in ["data", "events"] {
                _ = try await service.line(containing: "The clock has jumped ahead; deleting old \(subject) pauses")
            }
            try await letPass(.seconds(12), because: "the loops run every 10 s, and report nothing while they pause")
            #expect(try await rows() == [1, 1])
        }
        try await system.run("order-service", settings) { _, _ in
            try await eventually("the order and its event look old, and are deleted") { try await rows() == [0, 0] }
        }
    }

    /// Ten orders, of which the first is canceled and the last is rejected.
    private func placeRound(_ round: Int, _ system: OrderSystem) async throws {
        for number in 0..<10 {
            let body = #"{"user_id":1001,"product_id":2,"quantity":\#(number == 9 ? 999 : 1),"price":1}"#
            let response = try await system.place(body, key: "\(round)-\(number)")
            let id = try #require(response.text.firstMatch(of: /"id":"([^"]+)"/)).1
            if number == 0 { #expect(try await system.orderctl("cancel", String(id)).exit == .code(0)) }
        }
    }

    private func waitForRows(rounds: Int, _ system: OrderSystem) async throws {
        for (service, table, count) in Self.rows {
            try await eventually(within: .seconds(90), "\(table) of \(service) has \(count * rounds) rows") {
                try await system.count(table, of: service) == count * rounds
            }
        }
    }

    /// The hidden flags `--mails` and `--allow-repeats`.
    private func checkMails(_ mail: TemporaryDirectory, _ system: OrderSystem) async throws {
        let all = try await system.orderctl("audit", "--mails", mail.text)
        #expect(all.exit == .code(0) && all.output.contains("Checked from the first order"), "\(all.output)")
        let names = try FileManager.default.contentsOfDirectory(atPath: mail.text(of: "new"))
        let list = mail.text(of: "ids.txt")
        try Data((names + [names[0]]).map { "<\($0.prefix(36))@host>\n" }.joined().utf8).write(to: URL(filePath: list))
        #expect(try await system.orderctl("audit", "--mails", list).exit == .code(1))
        let allowed = try await system.orderctl("audit", "--mails", list, "--allow-repeats")
        #expect(allowed.exit == .code(0) && allowed.output.contains("1 repeated"), "\(allowed.output)")
        try FileManager.default.removeItem(atPath: mail.text(of: "new/\(names[0])"))
        #expect(try await system.orderctl("audit", "--mails", mail.text).output.contains("NOT CLEAN: 1 missing"))
    }
}
