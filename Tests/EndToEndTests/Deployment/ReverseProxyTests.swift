import BrokerNode
import Curl
import FoundationEssentials
import Glibc
import TestSupport
import Testing

@Suite("nginx with its defaults in front of the system", .broker)
struct ReverseProxyTests {
    @Test("pages and journeys are live, a page reconnects after a restart, and a refused form names the header")
    func nginx() async throws {
        try await OrderSystem.run(["--notification-workers", "0", "--analytics-workers", "0"]) { system in
            let state = try system.state()
            let dashboard = try #require(state.dashboard).split(separator: "/?").map(String.init)
            let (pages, orders) = ("127.0.0.1:\(try FreePort.reserve())", "127.0.0.1:\(try FreePort.reserve())")
            try await withNginx([pages: dashboard[0], orders: state.order_service], in: system.directory) { log in
                try await Browser.run { browser in
                    try await browser.open("http://\(pages)/?\(dashboard[1])")
                    try await browser.shows("● live")
                    try await restartDashboard(of: system, proxyLog: log)
                    try await browser.shows("● live")
                    let placed = try await system.place(#"{"user_id":1,"product_id":1,"quantity":1,"price":1}"#)
                    try await browser.shows("inventory ✓ done")

                    let url = "http://\(orders)\(try #require(placed.header("Location")))/events"
                    try await ProgramUnderTest.with("/usr/bin/curl", ["--silent", "--no-buffer", url]) { curl in
                        _ = try await curl.line(containing: "event: journey", within: .seconds(20))
                    }
                }
                // Browsers send no Sec-Fetch-Site to another host without HTTPS.
                let form = HTTPRequest(
                    "POST",
                    "http://\(pages)/restore?\(dashboard[1])",
                    headers: [("Origin", "http://\(pages)")],
                    body: Array("id=1".utf8)
                )
                let refused = try await system.http.send(form)
                #expect(refused.status == 403 && refused.text.contains("Host header"))
            }
        }
    }

    /// Keeps the dashboard down until nginx has responded to the page's stream with 502.
    private func restartDashboard(of system: OrderSystem, proxyLog: String) async throws {
        let dashboard = try system.pid(of: "dashboard")
        kill(system.up.process.pid, SIGSTOP)
        defer { kill(system.up.process.pid, SIGCONT) }
        kill(dashboard, SIGKILL)
        try await eventually("nginx responds with 502") {
            try String(contentsOfFile: proxyLog, encoding: .utf8).contains(/GET \/live[^"]*" 502/)
        }
    }

    /// Runs nginx with a server for each address and its upstream. The body gets the path of the access log.
    private func withNginx(
        _ upstreams: [String: String],
        in directory: TemporaryDirectory,
        _ body: (String) async throws -> Void
    ) async throws {
        let servers = upstreams.map { "server { listen \($0.key); location / { proxy_pass \($0.value); } }" }
        let paths = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map { "\($0)_temp_path nginx-\($0);" }
        let configuration = """
            daemon off; master_process off; pid nginx.pid; error_log stderr; events {}
            http { access_log access.log; \((paths + servers).joined(separator: "\n")) }
            """
        try Data(configuration.utf8).write(to: URL(filePath: directory.text(of: "nginx.conf")))
        try await ProgramUnderTest.with("/usr/sbin/nginx", ["-p", directory.text, "-c", "nginx.conf"]) { _ in
            for address in upstreams.keys {
                try await eventually("nginx listens on \(address)") {
                    (try? await HTTPClient().send(HTTPRequest("GET", "http://\(address)/health/live")))?.status == 200
                }
            }
            try await body(directory.text(of: "access.log"))
        }
    }
}
