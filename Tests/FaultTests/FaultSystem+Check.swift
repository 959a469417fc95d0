import BrokerNode
import TestSupport
import Testing

extension FaultSystem {
    /// If `DASHBOARD_CHECK_INTERVAL` is set, runs a dashboard during the body. Its check for missing events must find none.
    func checkingForMissingEvents(_ body: () async throws -> Void) async throws {
        guard let interval = FaultSettings.checkInterval else { return try await body() }
        var settings: [String: String] = host.environment.merging([
            "DASHBOARD_CHECK_INTERVAL": interval, "DASHBOARD_PORT": "0", "LOG_LEVEL": "debug",
            "DASHBOARD_DATABASE": "sqlite:\(directory.text(of: "dashboard.db"))",
            "ORDER_SERVICE_URL": orderService.url, "ORDER_SERVICE_KEY": Self.key,
        ]) { $1 }
        for service in Self.services { settings["\(service.uppercased())_URL"] = program(of: service).url }
        let dashboard = try await ProgramUnderTest.start(
            "orderctl",
            ["dashboard"],
            environment: settings,
            in: directory.path
        )
        do {
            try await body()
            // The check leaves out the last 30 s.
            let events: Int = try await count("events", of: "order-service")
            _ = try await dashboard.line(
                containing: "analytics, inventory, notification: \(min(events, 10_000)) events from",
                within: .seconds(90)
            )
        } catch {
            await dashboard.stop()
            throw error
        }
        await dashboard.stop()
        #expect(dashboard.count("has missed events") == 0, "\(dashboard.lines.filter { $0.contains("has missed") })")
        #expect(dashboard.count("has lost timers") == 0)
        FaultSettings.report("\(dashboard.count(" events from ")) checks have compared events with receipts")
    }
}
