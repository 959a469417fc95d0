import BrokerNode
import OrderEvents
import TestSupport
import Testing

@Suite("Daily timers and TZ", .serialized, .broker, .tags(.postgreSQL))
struct TimeZoneTests {
    /// A zone in which it is 07:00, the time of the report, after this many seconds.
    private func zone(dueIn seconds: Int64) -> String {
        let offset = Timestamp.now + .seconds(seconds - 7 * 3_600)
        return "TEST+\(offset.text.dropFirst(11).prefix(8))"
    }

    @discardableResult
    private func startSales(in zone: String, _ shop: Terminals, _ server: PythonServer) async throws -> ProgramUnderTest
    {
        try await shop.startReady(
            "Examples",
            server.mailSettings.merging(["EXAMPLE": "daily-sales", "TZ": zone]) { $1 }
        )
    }

    @Test("each running worker's report comes once, although workers in other zones have started since")
    func twoZones() async throws {
        try await PythonServer.run("smtp_server") { server in
            try await Terminals.run { shop in
                try await shop.startReady("order-service")
                let early = zone(dueIn: 30)
                let late = zone(dueIn: 75)
                for zone in [late, late, early] { try await startSales(in: zone, shop, server) }
                try await startSales(in: zone(dueIn: 7_200), shop, server).stop()
                try await eventually(within: .seconds(100), "both reports are sent") {
                    try await shop.count("event_receipts", of: "sales") == 2
                }
                try await shop.waitUntilIdle([])
                #expect(try server.mails().count == 2)
            }
        }
    }

    @Test("doctor compares the offsets of the zones in winter and summer, and not their names")
    func differentSchedules() async throws {
        try await PythonServer.run("smtp_server") { server in
            try await Terminals.run { shop in
                try await shop.startReady("order-service")
                for zone in ["Europe/Berlin", "Europe/Paris", "Africa/Lagos"] {
                    try await startSales(in: zone, shop, server)
                }
                try await eventually(every: .seconds(2), "doctor lists three workers in two groups") {
                    let finding = try await shop.doctor()
                        .first { $0.detail.contains("differ in schedule.sales.report") }
                    return finding?.detail.contains(/it: (\S+, \S+ versus \S+|\S+ versus \S+, \S+)/) == true
                }
            }
        }
    }

    @Test(
        "a program warns at its start that a positive offset is west of Greenwich",
        arguments: ["UTC+01:00", "GMT+2"]
    )
    func sign(zone: String) async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            let worker = try await shop.startReady("analytics-worker", ["TZ": zone])
            _ = try await worker.line(containing: zone, "west of Greenwich", within: .seconds(5))
        }
    }
}
