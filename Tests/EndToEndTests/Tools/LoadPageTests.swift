import BrokerNode
import Curl
import FoundationEssentials
import Glibc
import SystemPackage
import TestSupport
import Testing

@Suite("The Load page", .serialized, .brokerInstalled)
struct LoadPageTests {
    @Test("the charts show the time before the page was opened, a worker that was started by hand, and an outage")
    func charts() async throws {
        try await OrderSystem.run(["--notification-workers", "0"]) { system in
            let environment = [
                "RABBITMQ_URL": try system.state().rabbitmq, "NOTIFICATION_RATE": "5", "ADMIN_PORT": "0",
                "DATABASE_URL": "sqlite:\(system.directory.text(of: "by-hand.db"))",
            ]
            try await ProgramUnderTest.with("notification-worker", environment: environment) { _ in
                try await placeOrders(on: system)
                try await eventually(within: .seconds(90), every: .seconds(1), "the backlog is handled") {
                    try await system.management("GET", "queues/{vhost}/notification").text.contains(#""ack":100,"#)
                }
                try await Browser.run { browser in
                    try await browser.open(try #require(system.state().dashboard).replacing("/?", with: "/load?"))
                    try await chart("Backlog", says: "now 0, lowest 0, highest [1-9][0-9]", browser)
                    try await chart("Workers", says: "now 1,", browser)
                    try await chart("Events per second", says: "now 0, lowest 0, highest [1-9]", browser)

                    try await placeOrders(on: system)
                    try await chart("Events per second", says: "now [1-9]", browser)
                    try await eventually("the table has the rate, too") {
                        try await browser.text().contains(/notification\t1\t[1-9]/)
                    }

                    let broker = try system.pid(of: "rabbitmq")
                    kill(broker, SIGKILL)
                    try await browser.shows("No current data for the charts")
                    try await eventually(within: .brokerStart, "the broker runs again") {
                        try system.pid(of: "rabbitmq") != broker
                    }
                    try await chart("Workers", says: "now 1,", browser)
                    let curve =
                        "return document.querySelector('[aria-label^=\"Workers of notification\"] .curve').outerHTML"
                    #expect(try await browser.script(String.self, curve).contains("h0M"), "the curve has a gap")
                }
            }
        }
    }

    @Test("with a copy of the templates that has no charts, the page shows the built-in ones", .broker)
    func withoutTemplate() async throws {
        let copy = try TemporaryDirectory("configuration")
        try FileManager.default.copyItem(
            atPath: PackageLayout.configuration.appending("dashboard").string,
            toPath: copy.text(of: "dashboard")
        )
        try FileManager.default.removeItem(atPath: copy.text(of: "dashboard/charts.mustache"))
        try await OrderSystem.run { system in
            let environment = ["CONFIG_DIRECTORY": copy.text, "UP_DIRECTORY": system.directory.text]
            try await ProgramUnderTest.with("orderctl", ["dashboard", "--port", "0"], environment: environment) {
                other in
                let address = try await other.line(containing: "Dashboard: ").replacing("Dashboard: ", with: "")
                let page = try await system.http.send(HTTPRequest("GET", address.replacing("/?", with: "/load?")))
                #expect(page.status == 200 && page.text.contains("Time to drain"))
                #expect(page.text.contains("charts"))
            }
        }
    }

    private func placeOrders(on system: OrderSystem) async throws {
        for _ in 0..<100 { _ = try await system.place(#"{"user_id":1,"product_id":8,"quantity":1,"price":2}"#) }
    }

    /// Waits until the text alternative of a chart of `notification` matches a pattern.
    private func chart(_ title: String, says pattern: String, _ browser: Browser) async throws {
        let script = """
            const chart = document.querySelector(`svg[role=img][aria-label^="${arguments[0]} of notification"]`);
            return new RegExp(arguments[1]).test(chart?.getAttribute("aria-label"));
            """
        try await eventually(within: .seconds(90), every: .milliseconds(200), "\(title) matches \(pattern)") {
            try await browser.script(Bool.self, script, title, pattern)
        }
    }
}
