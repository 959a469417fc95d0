import BrokerNode
import Curl
import TestSupport
import Testing

/// Follows `Guides/ManagementUI.md`. With `PICTURES=Sources/Manual/Resources`, it replaces the guide's pictures.
@Suite("The guide to the management UI", .serialized, .brokerInstalled, .tags(.rabbitMQ4))
struct ManagementGuideTests {
    @Test("an operator watches a backlog and a retry, moves a dead letter back, and publishes a message")
    func guide() async throws {
        let environment = ["NOTIFICATION_TRANSPORT": "file", "DATABASE_URL": "sqlite:unused"]
        try await OrderSystem.run(environment: environment) { system in
            try await Browser.run { browser in
                try await logIn(system, browser)
                let dead = try await watchBacklog(system, browser)
                let slow = try await watchRetry(system, browser)
                try await moveDeadLetter(system, browser)

                for order in [dead, slow] { try await system.journey(of: order, has: "inventory", "done") }
                try await system.prints("reserved", "show", dead)
                #expect(try await system.stock(of: 99) == 4)
                try await system.waitForCleanAudit()
                #expect(try system.mails().count == 202)
                #expect(try system.mails().count { $0.contains(dead) } == 1)
                #expect(try await system.deadLetters(of: "inventory").isEmpty)

                try await publishMessage(system, browser)
            }
        }
    }

    private func logIn(_ system: OrderSystem, _ browser: Browser) async throws {
        try await browser.open(try #require(try system.state().dashboard))
        try await browser.run("document.querySelector('[data-step=inventory] [href*=queues][href$=inventory]').click()")
        try await browser.fill("username", with: system.host.login.user)
        try await browser.fill("password", with: system.host.login.password)
        try await browser.submit("Login")
        try await browser.shows("Queue inventory")
    }

    /// Returns an order with an unknown product.
    private func watchBacklog(_ system: OrderSystem, _ browser: Browser) async throws -> String {
        let dead = try await system.order(sku: "99")
        try await system.journey(of: dead, has: "inventory", "dead-lettered")
        let guide = try DocumentationPage.read("Sources/Manual/Guides/ManagementUI.md")
        let filter = String(try #require(guide.firstMatch(of: /`(\^\(\?![^`]+)`/)).1)
        #expect(try DocumentationPage.read("README.md").contains("`\(filter)`"))
        try await browser.filterQueues(filter, count: 8)
        try await browser.shows("28, filtered down to 8")

        try await system.scale("inventory=0")
        for _ in 1...200 { try await system.order() }
        try await browser.showsRow("inventory", ready: 200)
        try await browser.showsRow("inventory.dead", ready: 1)
        // Otherwise, the field would cut off the filter.
        try await browser.run("document.styleSheets[0].insertRule('#queues-name { width: 19em !important }')")
        try await browser.takePicture("queues", height: 560)

        try await browser.openQueue("inventory", section: "Consumers")
        try await system.scale("inventory=2")
        try await browser.shows("inventory-worker-2")
        try await browser.waitFor("/Total\\s+0\\s/.test(document.body.innerText)")
        // The chart is one sample behind the numbers.
        try await browser.waitFor("/Consumer\\s+ack\\s+0.00/.test(document.body.innerText)")
        try await browser.takePicture("backlog", from: "h1", height: 960)
        try await browser.click("Connections")
        try await browser.shows("inventory-worker-2 \(ProgramVersion.text) consume")
        return dead
    }

    /// Returns an order for which a statement of inventory fails three times.
    private func watchRetry(_ system: OrderSystem, _ browser: Browser) async throws -> String {
        try await browser.filterQueues("^inventory", count: 7)
        try await system.change(
            "inventory",
            "CREATE TRIGGER failure BEFORE INSERT ON reservations BEGIN SELECT json(''); END"
        )
        let order = try await system.order()
        try await browser.showsRow("inventory.retry.30s", ready: 1)
        try await system.change("inventory", "DROP TRIGGER failure")
        try await browser.takePicture("retry", from: "table.list", height: 240)
        return order
    }

    private func moveDeadLetter(_ system: OrderSystem, _ browser: Browser) async throws {
        try await browser.openQueue("inventory.dead", section: "Get messages")
        try await browser.submit("Get Message(s)")
        try await browser.shows("unknown product 99")
        try await browser.expand("Move messages")
        try await browser.fill("dest-queue", with: "inventory")
        try await browser.takePicture("dead-letter", from: "#msg-wrapper", height: 820)
        try await system.prints("Desk", "stock", "99", "--name", "Desk", "--set", "5")
        try await browser.submit("Move messages")
    }

    private func publishMessage(_ system: OrderSystem, _ browser: Browser) async throws {
        let guide = try DocumentationTests.page("Guides/ManagementUI")
        let properties = guide.rows.compactMap { $0.wholeMatch(of: /\| `(\w+)` \| `(\S+)` \|/) }
        let payload = try #require(guide.only("## Publish a message").blocks.first).text
        let stock = try await system.stock(of: 1)

        try await browser.click("Exchanges")
        try await browser.click("orders.events")
        try await browser.shows("Exchange: orders.events")
        try await browser.expand("Publish message")
        for (index, property) in properties.enumerated() {
            try await browser.fill("props_\(index + 1)_mfkey", with: String(property.1))
            try await browser.fill("props_\(index + 1)_mfvalue", with: String(property.2))
            // The UI adds the next row after a key press.
            try await browser.run("$('#props input').first().keyup()")
        }
        try await browser.fill("payload", with: payload)
        try await browser.submit("Publish message")

        try await eventually("the stock falls") { try await system.stock(of: 1) == stock - 1 }
        try await system.prints("double: receipt for event test-event-1", "audit")
        #expect(try await system.orderctl("audit", "--since", "1h").exit == .code(0))
    }
}

extension Browser {
    /// The UI draws its pages later, so this repeats a statement until it finds its elements.
    fileprivate func run(_ statement: String) async throws {
        try await waitFor("(() => { \(statement); return true })()")
    }

    fileprivate func waitFor(_ condition: String) async throws {
        try await eventually(within: .seconds(60), every: .milliseconds(250), condition) {
            try await script(Bool.self, "return \(condition)")
        }
    }

    fileprivate func submit(_ button: String) async throws {
        try await run("document.querySelector('[type=submit][value=\"\(button)\"]').click()")
    }

    fileprivate func filterQueues(_ pattern: String, count: Int) async throws {
        try await click("Queues")
        try await run("const box = $('#queues-filter-regex-mode')[0]; if (!box.checked) box.click()")
        try await eventually(every: .seconds(1), "the filter leaves \(count) queues") {
            let code = """
                if ($('table.list tbody tr').length == \(count)) return true;
                $('#queues-name').val(arguments[0]).trigger($.Event('keypress', {keyCode: 13}));
                return false;
                """
            return try await script(Bool.self, code, pattern)
        }
    }

    fileprivate func showsRow(_ queue: String, ready: Int) async throws {
        try await waitFor("$('a[href$=\"/\(queue)\"]').closest('tr').find('td.r').first().text() == '\(ready)'")
    }

    fileprivate func openQueue(_ queue: String, section: String) async throws {
        try await run("document.querySelector('a[href$=\"/\(queue)\"]').click()")
        try await shows("Queue \(queue)")
        try await expand(section)
    }

    fileprivate func expand(_ section: String) async throws {
        try await run("$('h2:contains(\(section))')[0].click()")
        try await waitFor("$(':animated').length == 0")
    }
}
