import Curl
import TestSupport
import Testing

extension ReferenceTests {
    @Test("the reference has each metric of the programs with its type and labels, and no other", .brokerInstalled)
    func metricsReference() async throws {
        var documented: [String: String] = [:]
        for row in try DocumentationTests.page("Reference/Metrics").rows {
            let cells = try #require(row.firstMatch(of: /^\| `([a-z_]+)` \| ([a-z]+) \|([^|]*)\|/), "\(row)")
            documented[String(cells.1)] = "\(cells.2) \(cells.3.matches(of: /[a-z]+/).map(\.0).sorted())"
        }
        try await OrderSystem.run { system in
            _ = try await system.place(#"{"user_id":1,"product_id":1,"quantity":1,"price":2}"#)
            var exposed: [String: String] = [:]
            try await eventually("analytics has counted the order, and the dashboard has run its check") {
                exposed = try await Self.metrics(of: system)
                return exposed["analytics_orders"] != nil && exposed["events_missing"] != nil
            }
            for (name, description) in exposed { #expect(documented[name] == description, "\(name)") }
            // Some metrics appear only after an error, a cancellation or a deletion.
            let sources = try DocumentationTests.files(below: "Sources", ending: ".swift").map(DocumentationPage.read)
            for name in documented.keys where exposed[name] == nil {
                #expect(sources.contains { $0.contains("\"\(name)\"") }, "no program has \(name)")
            }
        }
    }

    /// The type and the names of the labels of each metric.
    private static func metrics(of system: OrderSystem) async throws -> [String: String] {
        let state = try system.state()
        let workers = state.processes.filter { $0.name.contains("-worker") }.compactMap(\.admin)
        var metrics: [String: String] = [:]
        let dashboard = try #require(state.dashboard?.split(separator: "/?").first)
        for address in [state.order_service, String(dashboard)] + workers {
            let text = try await system.http.send(HTTPRequest("GET", "\(address)/metrics")).text
            for family in text.matches(of: /# TYPE (\S+) (\S+)\n([^#\n][^\n]*)/) {
                let labels = family.3.matches(of: /([a-z_]+)="/).map(\.1).filter { $0 != "le" }
                metrics[String(family.1)] = "\(family.2) \(labels.sorted())"
            }
        }
        return metrics
    }
}
