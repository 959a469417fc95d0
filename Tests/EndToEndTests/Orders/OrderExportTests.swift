import BrokerNode
import Curl
import OrderEvents
import SystemPackage
import TestSupport
import Testing

@Suite("orderctl orders", .serialized, .broker, .tags(.postgreSQL))
struct OrderExportTests {
    private typealias Sale = (time: Timestamp, cents: Int64)

    /// A time zone, the first and the last date, and the same period in UTC.
    private static let periods = [
        ("Europe/Berlin", "2026-03-10", "2026-03-10", "2026-03-09T23:00:00Z", "2026-03-10T23:00:00Z"),
        ("Europe/Berlin", "2026-03-01", "2026-03-31", "2026-02-28T23:00:00Z", "2026-03-31T22:00:00Z"),
        // 23 hours, and 25.
        ("Europe/Berlin", "2026-03-29", "2026-03-29", "2026-03-28T23:00:00Z", "2026-03-29T22:00:00Z"),
        ("Australia/Sydney", "2026-04-05", "2026-04-05", "2026-04-04T13:00:00Z", "2026-04-05T14:00:00Z"),
        // This day has no midnight.
        ("America/Havana", "2026-03-08", "2026-03-08", "2026-03-08T05:00:00Z", "2026-03-09T04:00:00Z"),
    ]

    /// Stores 38 days of orders: one at each hour at which a tested day begins or ends, and one a millisecond before.
    private func fill(_ system: LooseSystem) async throws -> [Sale] {
        let start = try #require(Timestamp("2026-02-28T00:00:00Z")).milliseconds
        let hours: [Int64] = [0, 4, 5, 13, 14, 15, 22, 23]
        let sales = (0..<Int64(38 * 48)).filter { hours.contains($0 / 2 % 24) }
            .map { number -> Sale in
                let offset: Int64 = number / 2 * 3_600_000 - number % 2
                return (Timestamp(milliseconds: start + offset), 100 + number * 7)
            }
        let rows = sales.map { time, cents in
            let (id, items) = (UUIDv7(at: time), #"[{"sku":"1","quantity":1,"price":\#(cents)e-2}]"#)
            return "('\(id)', 'reserved', '\(id)', 2, \(time.milliseconds), 'EUR', \(cents), '\(items)')"
        }
        let columns = "id, status, event_id, event_version, accepted_ms, currency, total_minor, items"
        try await system.change(
            "order-service",
            "INSERT INTO orders (\(columns)) VALUES \(rows.joined(separator: ","))"
        )
        return sales
    }

    private func orders(_ arguments: String, zone: String = "UTC", at address: String) async throws -> FinishedProgram {
        try await ProgramUnderTest.runOrderctl(
            ["orders", "--order-service", address] + arguments.split(separator: " ").map(String.init),
            environment: ["TZ": zone]
        )
    }

    private func rows(_ csv: FinishedProgram) -> [[String: String]] {
        let lines = csv.output.split(separator: "\n")
            .map { $0.split(separator: ",", omittingEmptySubsequences: false).map(String.init) }
        return lines.dropFirst().map { Dictionary(uniqueKeysWithValues: zip(lines[0], $0)) }
    }

    @Test("a day, a month and days with a change of daylight saving time agree with an independent sum")
    func sums() async throws {
        let system = try await LooseSystem()
        try await system.run("order-service", ["TZ": "Asia/Tokyo"]) { _, address in
            let sales = try await fill(system)
            for (zone, first, last, start, end) in Self.periods {
                let (from, to) = (try #require(Timestamp(start)), try #require(Timestamp(end)))
                let expected = sales.filter { $0.time >= from && $0.time < to }
                let listed = rows(try await orders("--csv --since \(first) --until \(last)", zone: zone, at: address))
                let sum = try listed.map { try Money.parse($0["total"] ?? "").minorUnits }.reduce(0, +)
                #expect(sum == expected.map(\.cents).reduce(0, +), "\(zone) \(first)")
                #expect(listed.map { $0["created_at"] } == expected.map(\.time).sorted(by: >).map(\.text))
                #expect(listed.first?["local_time"] == "\(last) 23:59:59")
            }
            // Over HTTP, a date is a day of the service.
            let day = try await system.http.send(
                HTTPRequest("GET", "\(address)/orders?since=2026-03-10&until=2026-03-10")
            )
            let times = day.text.matches(of: /"created_at":"([^"]+)"/).map { String($0.1) }
            #expect(times.count == 16 && times.last == "2026-03-09T15:00:00.000Z")

            struct Listed: Decodable { var id: String }
            #expect(try decode([Listed].self, await orders("--json", at: address).output).count == sales.count)
            let table = try await orders("--limit 501", at: address).output
            #expect(table.split(separator: "\n").count { $0.contains("reserved") } == 501)

            let command = "\(PackageLayout.programs)/orderctl orders --csv --order-service \(address)"
            let full = try await ProgramUnderTest.run("/bin/bash", ["-c", "\(command) >/dev/full"])
            #expect(full.exit == .code(70) && full.error.contains("incomplete"))
            let head = try await ProgramUnderTest.run("/bin/bash", ["-o", "pipefail", "-c", "\(command) | head -n 1"])
            #expect(head.exit == .code(0) && head.output.hasPrefix("id,reference,"))
        }
    }

    @Test("the filters select orders, the text of users is no formula, and mistakes are usage errors")
    func filtersAndText() async throws {
        let system = try await LooseSystem()
        try await system.run("order-service") { _, address in
            #expect(try await orders("", at: address).output == "No orders.")
            #expect(try await orders("--json", at: address).output == "[]")
            #expect(try await orders("--csv", at: address).output.hasSuffix(",total,status_reason"))
            let references = ["=1+1", "+1", "-1", "@A1"]
            for reference in references {
                let basket = """
                    {"reference":"\(reference)","customer_id":"K\(reference)","currency":"EUR","shipping":2,"tax":1.5,\
                    "tax_included":true,"discount":1,"items":[{"sku":"1","quantity":3,"price":4.1}]}
                    """
                try await system.place(basket, at: address).accepted()
            }
            let all = rows(try await orders("--csv --since 1h --status accepted", at: address))
            #expect(all.map { $0["reference"] } == references.reversed().map { "'" + $0 })
            let amounts = ["units", "subtotal", "shipping", "tax", "tax_included", "discount", "total"]
            #expect(amounts.map { all.first?[$0] } == ["3", "12.30", "2.00", "1.50", "true", "1.00", "13.30"])
            for filter in ["--reference +1", "--customer K+1 --since 1h"] {
                #expect(rows(try await orders("--csv \(filter)", at: address)).map { $0["reference"] } == ["'+1"])
            }
            let shown = try await ProgramUnderTest.runOrderctl(["show", "@A1", "--order-service", address])
            #expect(shown.output.contains(/tax_included +true/))
            for mistake in [
                "--csv --json", "--since 2026-02-30", "--status open", "--since 2026-03-02 --until 2026-03-01",
            ] {
                #expect(try await orders(mistake, at: address).exit == .code(64), "\(mistake)")
            }
        }
    }
}
