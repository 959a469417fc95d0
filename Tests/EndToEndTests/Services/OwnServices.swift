import BrokerNode
import Curl
import FoundationEssentials
import OrderEvents
import TestSupport
import Testing

/// The life of three services from another folder, from `up --program` to their retirement.
struct OwnServices {
    let system: OrderSystem
    let server: PythonServer

    /// - Parameter program: A build of `Sources/Examples`.
    static func check(program: String) async throws {
        try await PythonServer.run("smtp_server") { server in
            let arguments = try ["reminder", "daily-sales", "review"]
                .flatMap { example in
                    let (path, script) = (
                        server.directory.text(of: example), "#!/bin/sh\nEXAMPLE=\(example) exec '\(program)' \"$@\""
                    )
                    try #require(
                        FileManager.default.createFile(
                            atPath: path,
                            contents: Data(script.utf8),
                            attributes: [.posixPermissions: 0o755]
                        )
                    )
                    return ["--program", path]
                }
            let settings = server.mailSettings.merging(["TZ": "Asia/Tokyo"]) { $1 }
            try await OrderSystem.run(arguments + ["--workers", "sales=2"], environment: settings) { system in
                let services = OwnServices(system: system, server: server)
                try await services.sendEmails()
                try await services.stop()
                try await services.retire()
            }
        }
    }

    private func sendEmails() async throws {
        let order = try await system.order()
        try await system.journey(of: order, has: "sales", "done")
        try await system.prints("reserved", "show", order)
        try await system.prints("shipped", "ship", order)
        for service in ["reminders", "reviews"] { try await system.journey(of: order, has: service, "done") }
        #expect(
            try await system.rows("SELECT due_ms % 86400000 / 60000 AS x FROM event_timers", of: "sales") == [
                "\(22 * 60)"
            ]
        )
        for service in ["reminders", "sales"] {
            try await system.change(service, "UPDATE event_timers SET send_ms = 0")
        }
        // Each example sends one email, and the notification worker sends two.
        try await eventually("five emails arrive") { try server.events("mail").count == 5 }
        let text = try server.events("mail").compactMap(\.file)
            .map { try String(contentsOfFile: server.directory.text(of: $0), encoding: .utf8) }.joined()
        for part in ["Has it arrived?", "2.00 USD", "reviews/\(order)"] { #expect(text.contains(part)) }
    }

    private func stop() async throws {
        #expect(try await system.prints("running worker", "services", "retire", "reviews", "--force").exit == .code(1))
        try await system.scale("reviews=0")
        #expect(try await system.prints("services retire reviews", "doctor").exit == .code(0))
        try await system.prints("Left out: reviews", "audit")
        try await system.prints("reviews has no running worker", "backup", system.directory.text(of: "first"))
        #expect(try await system.prints("rows of reviews", "erase", "--email", "ann@example.com").exit == .code(69))
        try await system.prints("reviews has no running worker", "events", "replay", "--to", "reviews")
        #expect(try await system.prints("but no consumer", "doctor").exit == .code(1))
        try await dashboardShows("reviews: no worker is running")

        try await system.scale("reviews=1")
        #expect(try await system.count("requests", of: "reviews") == 1)
        #expect(try await system.orderctl("erase", "--email", "ann@example.com").exit == .code(0))
        #expect(try await system.count("requests", of: "reviews") == 0)
    }

    private func retire() async throws {
        try await system.scale("reviews=0")
        try await system.journey(of: system.order(), has: "inventory", "done")
        #expect(try await system.prints("--force", "services", "retire", "reviews").exit == .code(1))
        for _ in 1...2 { try await system.prints("reviews is retired", "services", "retire", "reviews", "--force") }
        let results = [
            try await system.orderctl("doctor"), try await system.orderctl("audit"),
            try await system.orderctl("services"),
            try await system.orderctl("backup", system.directory.text(of: "second")),
        ]
        for result in results {
            #expect(result.exit == .code(0) && !(result.output + result.error).contains("reviews"), "\(result)")
        }
        let erased = try await system.prints("The database of reviews", "erase", "--email", "ann@example.com")
        #expect(erased.exit == .code(0))
        #expect(try await !system.management("GET", "bindings/{vhost}").text.contains("reviews"))
        try await dashboardShows("Everything is working")
    }

    private func dashboardShows(_ text: String) async throws {
        let page = HTTPRequest("GET", try #require(try system.state().dashboard))
        try await eventually("the dashboard shows \(text)") { try await system.http.send(page).text.contains(text) }
    }
}
