import BrokerNode
import Curl
import TestSupport
import Testing

@Suite("Events that a service has missed", .serialized, .broker, .tags(.core, .postgreSQL, .rabbitMQ4))
struct MissingEventsTests {
    private static let services: [String] = ["analytics", "inventory", "loyalty", "notification"]

    @Test("doctor, the banner, the log and the metric report each cause, and are clean after the printed command")
    func causes() async throws {
        try await OrderSystem.run(["--workers", "loyalty=1"], environment: ["DASHBOARD_CHECK_INTERVAL": "2s"]) {
            system in
            let page = HTTPRequest("GET", try #require(try system.state().dashboard))
            let dashboard = String(page.url.split(separator: "/?")[0])
            try await system.order()
            try await system.waitUntilIdle()
            let lost: [String: Int] = try await loseEvents(system)

            for (service, count) in lost {
                try await eventually(within: .seconds(90), "the metric of \(service) is \(count)") {
                    try await system.metric(#"events_missing{service="\#(service)"}"#, at: dashboard) == Double(count)
                }
            }
            let metrics = try await system.http.send(HTTPRequest("GET", "\(dashboard)/metrics")).text
            let names = /events_missing|timers_lost|bookings_abandoned|service_pause_end/
            #expect(metrics.split(separator: "\n").allSatisfy { $0.contains(names) })
            let doctor = try await system.orderctl("doctor", "--json")
            let findings: [DoctorFinding] = try DoctorFinding.aboutEvents(in: doctor)
            #expect(doctor.exit == .code(1))
            try #require(findings.map(\.state) == ["warning", "problem", "warning", "problem"], "\(findings)")
            let banner: String = try await system.http.send(page).text
            for (service, finding) in zip(Self.services, findings) {
                let command: String = try #require(finding.remedy)
                #expect(finding.detail.hasPrefix("\(service): \(lost[service] ?? 0) events are missing, from 20"))
                #expect(banner.contains(finding.detail) && banner.contains(command))
                #expect(system.up.count(command) == 1, "\(system.up.transcript)")
                // Nothing was replayed yet.
                #expect(try await system.messages(in: service) == 0)
                let replay = try await ProgramUnderTest.run(
                    "/bin/sh",
                    ["-c", "\(PackageLayout.programs)/\(command)"],
                    environment: ["UP_DIRECTORY": system.directory.text]
                )
                #expect(replay.exit == .code(0), "\(replay)")
            }

            try await system.waitUntilIdle()
            for service in Self.services {
                try await eventually("the metric of \(service) is 0") {
                    try await system.metric(#"events_missing{service="\#(service)"}"#, at: dashboard) == 0
                }
            }
            try await eventually("the banner is gone") {
                try await !system.http.send(page).text.contains("are missing")
            }
            let after = try await system.orderctl("doctor")
            #expect(after.exit == .code(0), "\(after)")
            #expect(
                after.output.contains("no loss found at analytics, inventory, loyalty, notification: 8 events from")
            )
            #expect(try await system.stock(of: 8) == 992)
        }
    }

    /// Places seven orders, and returns how many of them each service has lost.
    private func loseEvents(_ system: OrderSystem) async throws -> [String: Int] {
        let host = try system.host
        for service in Self.services { try await system.scale("\(service)=0") }
        try await host.manage("DELETE", "bindings/{vhost}/e/orders.events/q/inventory/~")
        // The broker dead-letters what it drops, so events are lost only if the policy also limits the dead letters.
        let limit = #"{"max-length":1,"overflow":"drop-head"}"#
        let policy = #"{"pattern":"^analytics","apply-to":"queues","definition":\#(limit)}"#
        try await host.manage("PUT", "policies/{vhost}/limit", policy)
        try await eventually("the policy applies") {
            try await host.manage("GET", "queues/{vhost}/analytics.dead").contains("drop-head")
        }
        for _ in 1...7 { try await system.order() }
        try await system.published()
        try await host.manage("DELETE", "queues/{vhost}/notification/contents")
        let take = #"{"count":3,"ackmode":"ack_requeue_false","encoding":"auto"}"#
        try await host.manage("POST", "queues/{vhost}/loyalty/get", take)
        let depths: [String: Int] = try await eventualValue("the queues are at rest") { try await system.depths() }
        let kept: Int = try #require(depths["analytics"]) + #require(depths["analytics.dead"])
        try await host.manage("DELETE", "policies/{vhost}/limit")
        for service in Self.services { try await system.scale("\(service)=1") }
        return ["analytics": 7 - kept, "inventory": 7, "loyalty": 3, "notification": 7]
    }
}
