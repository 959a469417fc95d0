import BrokerNode
import Curl
import FoundationEssentials
import OrderEvents
import TestSupport
import Testing

@Suite("orderctl audit", .serialized, .broker, .tags(.core))
struct AuditTests {
    /// The output of `orderctl audit --json`.
    private struct Report: Decodable {
        struct Finding: Decodable {
            var kind: String
            var service: String
            var order: String?
            var detail: String
        }
        var findings: [Finding]
        var unfinished: [String]
        var hints: [String]
        var clean: Bool
    }

    private typealias Expected = (kind: String, service: String, order: String?)

    @Test("a system without errors is clean; each loss and duplicate is reported with its service")
    func lossesAndDuplicates() async throws {
        let directory = try TemporaryDirectory("audit")
        try await OrderSystem.run { system in
            try await place(in: system)
            try await eventually("all events are handled") {
                let text = try await system.orderctl("audit").output
                return text.contains(/inventory +12 +1 +0 +0 +1 +0 +0/) && !text.contains(/waiting:|Inconclusive/)
            }
            try await system.waitUntilIdle()
            try await system.waitForStatistics()
            let orders = try await system.recordedOrders()
            let (ids, events) = (orders.map(\.facts.id), orders.map(\.eventID))
            let record = directory.text(of: "accepted.txt")
            let arguments = ["--accepted", record, "--complete"]
            try write(ids, to: record)
            try await expectClean(system, arguments)

            // The client's record contains an order that does not exist, and lacks one that does.
            let unknown = UUIDv7.next().description
            try write([unknown] + ids.dropFirst(), to: record)
            try await system.change(
                "inventory",
                // A lost effect: there is no receipt, and the items are still in stock.
                "UPDATE stock SET stock = stock + 2 WHERE sku = '3'",
                "DELETE FROM event_receipts WHERE event_id = '\(events[1])'",
                // An effect that was applied twice, which the receipt does not reveal.
                "UPDATE stock SET stock = stock - 3 WHERE sku = '2'"
            )
            try await system.change("analytics", "DELETE FROM event_receipts WHERE event_id = '\(events[2])'")
            try await system.change(
                "notification",
                "DELETE FROM event_receipts WHERE event_id = '\(events[3])'"
            )
            let expected: [Expected] = [
                ("missing", "order-service", unknown), ("double", "order-service", ids[0]),
                ("missing", "inventory", ids[1]), ("double", "inventory", nil),
                ("missing", "analytics", ids[2]), ("double", "analytics", nil),
                ("missing", "notification", ids[3]),
            ]
            let found = try await audit(system, arguments)
            expect(expected, in: found)
            #expect(found.findings.count == expected.count && !found.clean, "\(found.findings)")

            // A lost event: no service should have applied it.
            try await system.change("order-service", "DELETE FROM events WHERE id = '\(events[4])'")
            let lost: [Expected] = [
                ("missing", "order-service", ids[4]), ("double", "inventory", nil),
                ("double", "analytics", nil),
                ("double", "notification", nil),
            ]
            expect(lost, in: try await audit(system, arguments))
        }
    }

    @Test("wrong statuses and a lost cancellation are reported, and replays repair what was not delivered")
    func statuses() async throws {
        try await OrderSystem.run { system in
            try await place(in: system)
            let ids = try await system.recordedOrders().map(\.facts.id)
            // The last order is a dead letter, so its cancellation returns no stock.
            for id in [ids[3], ids[13]] { #expect(try await system.orderctl("cancel", id).exit == .code(0)) }
            try await eventually("inventory has handled all events, and the sums agree") {
                let text = try await system.orderctl("audit").output
                return text.contains(/inventory +14 +1 +0 +0 +1 +0 +0/) && !text.contains(/waiting:|Inconclusive/)
            }
            try await system.waitUntilIdle()
            try await system.waitForStatistics()
            for (id, status) in zip(ids, ["accepted", "unknown", "rejected", "reserved"]) {
                try await system.change("order-service", "UPDATE orders SET status = '\(status)' WHERE id = '\(id)'")
            }
            try await system.change(
                "inventory",
                "DELETE FROM event_receipts WHERE event_id = (SELECT MAX(event_id) FROM event_receipts)"
            )
            let found = try await audit(system, [])
            #expect(Set(found.findings.map(\.order)) == [ids[0], ids[2], ids[3], ids[13]], "\(found.findings)")
            #expect(found.hints.count == 2 && found.hints[0].contains("events replay --to"))

            #expect(try await system.orderctl("events", "replay", "--to", "inventory").exit == .code(0))
            try await eventually("only the contradictions remain") {
                let report = try await audit(system, [])
                return Set(report.findings.map(\.order)) == [ids[2], ids[3]] && report.hints.isEmpty
            }
        }
    }

    @Test("with --since, it compares only the newer events with the receipts, and says what it has left out")
    func since() async throws {
        try await OrderSystem.run { system in
            let old = try await system.order()
            try await system.waitUntilIdle()
            let start = Timestamp.now.text
            let new = try await system.order()
            try await system.waitUntilIdle()
            try await system.waitForStatistics()
            let events = try await system.rows("SELECT id AS x FROM events ORDER BY id", of: "order-service").sorted()
            try await system.change("notification", "DELETE FROM event_receipts WHERE event_id = '\(events[0])'")
            try await system.change(
                "inventory",
                "UPDATE stock SET stock = 1",
                "INSERT INTO event_receipts VALUES ('\(UUIDv7.next())', 'done', NULL, 0)"
            )
            try await system.change("order-service", "UPDATE orders SET status = 'rejected'")
            let accepted = system.directory.text(of: "accepted.txt")
            try write([old, new], to: accepted)

            let clean = try await system.orderctl("audit", "--since", start, "--accepted", accepted, "--complete")
            let lines = clean.output.split(separator: "\n")
            #expect(clean.exit == .code(0) && clean.output.contains(/inventory +1 +0/), "\(clean)")
            #expect(lines.dropLast().last?.hasPrefix("Checked from \(start) to") == true)
            #expect(!clean.output.contains("retention"))
            #expect(lines.last?.hasSuffix("not checked: sums, statuses, payments, receipts without an event") == true)
            let found = try await audit(system, ["--since", "1h"])
            #expect(found.findings.map { "\($0.service) \($0.order ?? "")" } == ["notification \(old)"])
            #expect(try await system.orderctl("audit", "--since", "yesterday").exit == .code(64))
        }
    }

    private func expect(_ expected: [Expected], in report: Report) {
        for finding in expected {
            let isFound = report.findings.contains {
                $0.kind == finding.kind && $0.service == finding.service && $0.order == finding.order
            }
            #expect(isFound, "\(finding) in \(report.findings)")
        }
    }

    /// An order for more than the stock is refused, and one for an unknown product is a dead letter. Neither is lost.
    private func expectClean(_ system: OrderSystem, _ arguments: [String]) async throws {
        let report = try await audit(system, arguments)
        #expect(report.clean, "\(report.findings)")
        #expect(
            report.unfinished.contains { $0.contains("inventory: dead: permanent: unknown product 4242") }
        )
        let text = try await system.orderctl("audit")
        #expect(
            text.exit == .code(0) && text.output.split(separator: "\n").last == "CLEAN: 0 missing, 0 double"
        )
        // DONE, REFUSED, SKIPPED, WAITING, DEAD, MISSING, DOUBLE
        #expect(text.output.contains(/inventory +12 +1 +0 +0 +1 +0 +0/), "\(text.output)")
    }

    private func audit(_ system: OrderSystem, _ arguments: [String]) async throws -> Report {
        let program = try await ProgramUnderTest.run(
            "orderctl",
            ["audit", "--json"] + arguments,
            environment: ["UP_DIRECTORY": system.directory.text]
        )
        #expect([.code(0), .code(1)].contains(program.exit), "\(program.error)")
        return try decode(Report.self, program.output)
    }

    /// Places twelve orders with different quantities, one for more than the stock, and one for an unknown product.
    private func place(in system: OrderSystem) async throws {
        let sold = (0..<12).map { (product: 2 + $0 % 2, quantity: 1 + $0) }
        let orders = sold + [(product: 1, quantity: 9_999), (product: 4_242, quantity: 1)]
        for (number, order) in orders.enumerated() {
            let body = orderBody(user: number + 1, product: order.product, quantity: order.quantity)
            try await system.place(body, key: "audit-\(number)").accepted()
        }
    }

    private func write(_ lines: [String], to path: String) throws {
        try Data(lines.map { $0 + "\n" }.joined().utf8).write(to: URL(filePath: path))
    }

    @Test("the audit has one line for a service's backlog, and keeps the id of a dead letter")
    func backlog() async throws {
        try await OrderSystem.run(environment: ["NOTIFICATION_RATE": "0.1"]) { system in
            for _ in 1...120 { _ = try await system.order() }
            let dead = try await system.order(sku: "NEW")
            try await system.journey(of: dead, has: "inventory", "dead-lettered")
            try await system.waitForStatistics()
            let audit = try await system.orderctl("audit")
            #expect(audit.exit == .code(0) && audit.output.contains(/\nnotification: 1[0-9]{2} events waiting\n/))
            #expect(
                audit.output.contains("\(dead)  inventory: dead") && !audit.output.contains(": waiting: "),
                "\(audit)"
            )
            #expect(try await system.orderctl("audit", "--json").output.ranges(of: ": waiting: ").count >= 99)
        }
    }
}
