import Curl
import TestSupport
import Testing

@Suite("The banners of the dashboard", .serialized, .broker)
struct DashboardBannerTests {
    @Test("the dashboard shows an outage once, although two workers report it")
    func outage() async throws {
        try await PythonServer.run("smtp_server") { server in
            try await Terminals.run { shop in
                try server.control(#"{"mode":"greet421"}"#)
                try await shop.startReady("order-service")
                var workers: [ProgramUnderTest] = []
                for _ in 1...2 { workers.append(try await shop.startReady("notification-worker", server.mailSettings)) }
                for _ in 1...20 { try await shop.order("8") }
                for worker in workers { _ = try await worker.line(containing: "Circuit breaker opened") }
                let page = HTTPRequest("GET", try await shop.startDashboard().url)
                var banners = 0
                try await eventually("the dashboard shows the outage") {
                    banners = try await shop.http.send(page).text.ranges(of: "smtp is unavailable").count
                    return banners > 0
                }
                #expect(banners == 1)
            }
        }
    }
}
