import BrokerNode
import Curl
import TestSupport
import Testing

@Suite("What the tools report while PostgreSQL is down", .serialized, .broker)
struct DatabaseOutageReportTests {
    @Test("the dashboard says that orders are refused, and doctor prints each finding of a service once")
    func outage() async throws {
        try await TestPostgreSQL.withServer { server in
            try await Terminals.run { shop in
                let database = ["DATABASE_URL": server.url]
                let service = try await shop.startReady("order-service", database)
                for _ in 1...3 { try await shop.startReady("inventory-worker", database) }
                let page = HTTPRequest("GET", try await shop.startDashboard().url)
                let banner = /error:<.span> order service: not ready: database: .*orders are refused/
                #expect(try await !shop.http.send(page).text.contains(banner))
                try await server.restart {
                    #expect(try await shop.place(basket("1"), at: service.address()).status == 503)
                    try await eventually("the dashboard shows the error") {
                        try await shop.http.send(page).text.contains(banner)
                    }
                    let json = try await shop.doctor()
                        .filter { $0.check == "inventory" && $0.detail.hasPrefix("not ready") }
                    #expect(json.count == 3)
                    let text = try await shop.orderctl("doctor").output
                    let lines = text.split(separator: "\n").filter { $0.contains(/^✗ inventory +not ready/) }
                    #expect(lines.count == 1 && text.contains("(3 workers)"), "\(text)")
                } afterStart: {
                    try await eventually("the error ends") { try await !shop.http.send(page).text.contains(banner) }
                }
            }
        }
    }
}
