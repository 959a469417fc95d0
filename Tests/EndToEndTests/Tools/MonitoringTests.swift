import BrokerNode
import Curl
import FoundationEssentials
import OrderEvents
import TestSupport
import Testing

@Suite("Prometheus and Grafana", .serialized, .brokerInstalled)
struct MonitoringTests {
    private struct Result: Decodable {
        struct Content: Decodable { var result: [JSON] }
        /// Any element; only their number matters.
        struct JSON: Decodable {}
        var data: Content
    }

    private struct Dashboard: Decodable {
        struct Panel: Decodable { var targets: [Target] }
        struct Target: Decodable { var expr: String }
        var panels: [Panel]
    }

    private struct Targets: Decodable {
        var targets: [String]
        var labels: [String: String]
    }

    @Test("each query of the Grafana dashboard returns data of a running system")
    func queries() async throws {
        try await OrderSystem.run { system in
            let config = try DocumentationPage.read("Config/prometheus/local.yml")
                .replacing("../../.run", with: system.directory.text)
            let text = try DocumentationPage.read("Config/grafana/order-events.json")
            let queries = try decode(Dashboard.self, text).panels.flatMap(\.targets).map(\.expr)
                // A system without faults has no alerts; `AlertTests` runs that query.
                .filter { !$0.contains("ALERTS") }
            #expect(queries.count > 10)
            try await expectData(for: queries + [#"events_missing{job="dashboard"}"#], config: config, of: system)
        }
    }

    @Test("the Debian package's configuration collects the metrics of the broker that the alerts use")
    func debianPackage() async throws {
        try await OrderSystem.run { system in
            let groups = try decode(
                [Targets].self,
                DocumentationPage.read(system.directory.text(of: "prometheus.json"))
            )
            var config = try DocumentationPage.read("Config/debian/prometheus.yml")
            let ports = [
                "order-service": [8001], "workers": [9111, 9112, 9113], "dashboard": [8002], "rabbitmq": [15692],
            ]
            for group in groups {
                for (port, target) in zip(ports[group.labels["job", default: ""], default: []], group.targets) {
                    config.replace("'127.0.0.1:\(port)'", with: "'\(target)'")
                }
            }
            let metrics = try DocumentationPage.read("Config/prometheus/alerts.yml")
                // This name is a label.
                .replacing("by (rabbitmq_node)", with: "")
                .matches(of: /rabbitmq_[a-z_(|)]+[a-z]/).map { #"{__name__=~"\#($0.output)"}"# }
            #expect(metrics.count >= 6)
            let programs = [
                #"outbox_pending{job="order-service"}"#, "worker_oldest_event_seconds",
                #"events_missing{job="dashboard"}"#, "min(up) == 1",
            ]
            try await expectData(for: metrics + programs, config: config, of: system)
        }
    }

    /// Runs Prometheus, places an order, and waits until each query has a result.
    private func expectData(for queries: [String], config: String, of system: OrderSystem) async throws {
        let port = try FreePort.reserve()
        let config = config.replacing("alerts.yml", with: "\(PackageLayout.configuration)/prometheus/alerts.yml")
            .replacing("scrape_interval: 5s", with: "scrape_interval: 1s")
        let file = system.directory.text(of: "prometheus.yml")
        try Data(config.utf8).write(to: URL(filePath: file))
        let arguments = [
            "--config.file=\(file)", "--web.listen-address=127.0.0.1:\(port)",
            "--storage.tsdb.path=\(system.directory.text(of: "prometheus"))",
        ]
        try await ProgramUnderTest.with("/usr/bin/prometheus", arguments) { _ in
            _ = try await system.place(#"{"user_id":1,"product_id":1,"quantity":1,"price":2}"#)
            for query in queries {
                let encoded = query.utf8.map { "%" + ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
                let url = "http://127.0.0.1:\(port)/api/v1/query?query=\(encoded)"
                try await eventually("\(query) returns data") {
                    let response = try? await system.http.send(HTTPRequest("GET", url))
                    return try response.map { try decode(Result.self, $0.text) }?.data.result.isEmpty == false
                }
            }
        }
    }
}
