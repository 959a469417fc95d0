import BrokerNode
import Curl
import TestSupport
import Testing

@Suite("Repairs from the page of an order, in a browser", .serialized, .broker)
struct OrderPageTests {
    private struct Key: Decodable {
        var key: String
        var entry: String
    }

    /// The body gets a function that returns the address of a page, for the operator or for a reader.
    private func run(
        _ body: (OrderSystem, Browser, _ address: (String, _ isAdmin: Bool) -> String) async throws -> Void
    ) async throws {
        let created = try await ProgramUnderTest.runOrderctl([
            "key", "--name", "pat", "--scopes", "orders:read", "--json",
        ])
        let reader = try decode(Key.self, created.output)
        try await OrderSystem.run(environment: ["DASHBOARD_KEYS": reader.entry]) { system in
            let parts = try #require(try system.state().dashboard).split(separator: "?token=")
            try await Browser.run { browser in
                try await body(system, browser) { "\(parts[0])\($0)?token=\($1 ? String(parts[1]) : reader.key)" }
            }
        }
    }

    private func expectNoOverflow(_ browser: Browser) async throws {
        #expect(try await browser.script(Bool.self, "return document.documentElement.scrollWidth <= innerWidth"))
    }

    @Test("a stuck order leads to its dead letter and to the form that adds the product", arguments: [390, 1_280])
    func stuck(width: Int) async throws {
        try await run { system, browser, address in
            let order = try await system.place(basket("NEW-1", 25)).accepted()
            try await system.journey(of: order, has: "inventory", "dead-lettered")
            try await system.journey(of: order, has: "notification", "done")
            try await browser.resize(width: width)
            try await browser.open(address("orders/\(order)", false))
            try await browser.shows("View the dead letter")
            #expect(try await browser.script(Int.self, "return document.querySelectorAll('[method=post]').length") == 0)

            try await browser.open(address("orders/\(order)", true))
            try await browser.shows("This order is stuck")
            try await expectNoOverflow(browser)
            try await browser.click("View the dead letter")
            try await browser.shows("Add the missing product")
            let deadLetter = try await browser.script(String.self, "return location.href")
            try await browser.click("Add the missing product")
            try await browser.shows("Add the product")
            let brokenLabels =
                "return [...document.querySelectorAll('.repair label')].filter(l => l.getClientRects().length > 1).length"
            #expect(try await browser.script(Int.self, brokenLabels) == 0)
            try await browser.click("Add the product")
            try await browser.shows("Now replay.")
            try await browser.click("Replay: 1")
            try await system.journey(of: order, has: "inventory", "done")

            try await browser.open(address("orders/\(order)", true))
            // For a second, the page can still receive the regions that were rendered before the replay.
            try await eventually("the link is gone") { try await !browser.text().contains("View the dead letter") }
            try await browser.open(deadLetter)
            try await browser.shows("no longer in the dead-letter queue")
        }
    }

    @Test("a message is resent once, and a cancellation can be silent; both need the scope admin, and are recorded")
    func actions() async throws {
        try await run { system, browser, address in
            let order = try await system.order()
            try await system.journey(of: order, has: "notification", "done")
            let key = address("", false).split(separator: "=")[1]
            let forbidden = HTTPRequest(
                "POST",
                address("orders/\(order)/resend", false),
                headers: [("Authorization", "Bearer \(key)")],
                body: Array("kind=order-created".utf8)
            )
            #expect(try await system.http.send(forbidden).status == 403)

            try await browser.resize(width: 390)
            try await browser.open(address("orders/\(order)", true))
            try await browser.click("Resend the confirmation")
            try await browser.shows("Written to the log, with the id")
            try await expectNoOverflow(browser)
            // Within 2 s, the same form counts as a double click.
            try await eventually("a second copy is refused") {
                try await browser.click("Resend the confirmation")
                return try await browser.text().contains("Nothing was sent")
            }
            #expect(try await system.count("notification_resends", of: "notification") == 1)

            _ = try await browser.script(String?.self, "document.querySelector('[name=silent]').click()")
            // The page then reconnects, and receives all regions again. That must not clear the box.
            _ = try await browser.script(Bool.self, "return document.dispatchEvent(new Event('visibilitychange'))")
            try await browser.click("Show new data")
            try await browser.click("Cancel the order")
            try await browser.shows("No message: the cancellation has notify: false")
            try await browser.open(address("orders/\(order)", true))
            #expect(try await browser.script(Int.self, "return document.querySelectorAll('[name=kind]').length") == 0)
            let actions = try await system.http.send(HTTPRequest("GET", address("failures", true))).text
            #expect(actions.contains("operator: canceled order \(order) without notifying the customer"))
            #expect(actions.contains("operator: Resend of the confirmation"))
        }
    }

    @Test("a retrying step leads to its job, and Jobs counts the queued events")
    func jobs() async throws {
        try await run { system, browser, address in
            try await system.scale("analytics=0")
            try await system.change("inventory", "ALTER TABLE stock RENAME TO hidden")
            let order = try await system.order()
            try await system.journey(of: order, has: "inventory", "retrying")
            try await browser.open(address("orders/\(order)", true))
            try await browser.click("View the job")
            try await eventually("the job's page is open") {
                try await browser.script(String.self, "return location.search").contains("service=inventory&id=")
            }
            try await browser.open(address("jobs", true))
            try await browser.shows("analytics: 1 event queued, and no worker is consuming.")
        }
    }
}
