import BrokerNode
import Curl
import SystemPackage
import TestSupport
import Testing

extension Terminals {
    /// Starts a dashboard, and returns its address with the token.
    func startDashboard(_ settings: [String: String] = [:]) async throws -> (program: ProgramUnderTest, url: String) {
        let program = try await launch("orderctl", settings, arguments: ["dashboard", "--port", "0"])
        return (program, String(try await program.line(containing: "Dashboard: ").trimmingPrefix("Dashboard: ")))
    }

    func doctor() async throws -> [DoctorFinding] {
        try decode([DoctorFinding].self, await orderctl("doctor", "--json").output)
    }

    /// Runs `doctor` until it reports this text. It leaves out the events of the last 30 s.
    @discardableResult
    func finding(_ text: String) async throws -> DoctorFinding {
        var all: [DoctorFinding] = []
        return try await eventualValue(within: .seconds(120), every: .seconds(4), "doctor reports \(text): \(all)") {
            all = try await doctor()
            return all.first { $0.detail.contains(text) }
        }
    }

    /// Runs a line as a user would paste it into a shell. It must succeed.
    @discardableResult
    func paste(_ line: String) async throws -> FinishedProgram {
        var environment = host.environment.merging(["PATH": "\(PackageLayout.programs):/usr/bin:/bin"]) { $1 }
        environment["DATABASE_URL"] = databaseURL
        let result = try await ProgramUnderTest.run(
            "/bin/sh",
            ["-ec", line],
            environment: environment,
            in: directory.path
        )
        try #require(result.exit == .code(0), "\(line): \(result)")
        return result
    }

    /// The settings with which `orderctl` reaches these programs from another machine.
    func addresses(of programs: [String: ProgramUnderTest]) async throws -> [String: String] {
        var settings = host.environment
        settings["ORDER_SERVICE_KEY_FILE"] = directory.text(of: ".run/operator.key")
        for (variable, program) in programs { settings[variable] = try await program.address() }
        return settings
    }

    func waitForOutcome(_ state: String, of order: String, at service: String) async throws {
        let rows = "journey WHERE order_id = '\(order)' AND service = '\(service)' AND state = '\(state)'"
        try await eventually("\(service) reports \(state)") { try await count(rows, of: "order-service") > 0 }
    }

    /// Empties a queue after the order service has published all events.
    func cancel(_ order: String, at orders: ProgramUnderTest) async throws {
        let response = try await http.send(HTTPRequest("POST", "\(orders.address())/orders/\(order)/cancel"))
        try #require(response.status == 200, "\(response.text)")
    }

    func purge(_ queue: String) async throws {
        try await eventually("the outbox is empty") { try await count("outbox", of: "order-service") == 0 }
        try await host.manage("DELETE", "queues/{vhost}/\(queue)/contents")
    }
}

extension PythonServer {
    /// The variables with which `notification-worker` sends to this mail server.
    var mailSettings: [String: String] {
        [
            "NOTIFICATION_TRANSPORT": "smtp", "NOTIFICATION_FROM": "shop@x.example", "SMTP_FROM": "shop@x.example",
            "SMTP_URL": "smtp://127.0.0.1:\(port)", "SMTP_TLS": "none",
        ]
    }
}
