import BrokerNode
import Curl
import TestSupport
import Testing

@Suite("One click on the dashboard acts once", .serialized, .broker, .tags(.core))
struct DashboardClickTests {
    private func address(_ page: String, of system: OrderSystem) throws -> String {
        try #require(try system.state().dashboard).replacing("/?", with: page.contains("?") ? "/\(page)&" : "/\(page)?")
    }

    private func openGroup(of system: OrderSystem, in browser: Browser) async throws {
        try await system.journey(of: system.order(sku: "4242"), has: "inventory", "dead-lettered")
        try await browser.open(address("failures", of: system))
        try await browser.click("unknown product")
        try await browser.shows("Add the product")
    }

    @Test("a double click in a browser adds stock once, and a tap on a page that has moved discards nothing")
    func browser() async throws {
        try await OrderSystem.run { system in
            try await Browser.run { browser in
                try await browser.resize(width: 390)
                try await system.scale("analytics=0")
                try await openGroup(of: system, in: browser)
                try await browser.shows("analytics: no worker is running")
                // Without scroll anchoring, as in Safari.
                let scroll = "document.documentElement.style.overflowAnchor = 'none'; scrollTo(0, 200)"
                _ = try await browser.script(String?.self, scroll)
                try await browser.point(at: "[value=replay]")
                let before = try await browser.box(of: "[value=replay]")
                try await system.scale("analytics=1")
                try await eventually("the page has moved") { try await browser.box(of: "[value=replay]") != before }
                try await browser.pressMouse()
                try await browser.releaseMouse()
                let hidden = "return document.querySelector('details:not([open]) [value=discard]') !== null"
                try await browser.open(address("failures", of: system))
                try await browser.click("unknown product")
                #expect(try await browser.script(Bool.self, hidden))
                #expect(try await system.deadLetters(of: "inventory").count == 1)

                try await browser.fill("name", with: "Desk")
                try await browser.doubleClick("[action$=stock] button")
                try await browser.shows("Added Desk (4242), stock 10. Now replay.")
                #expect(
                    try await browser.script(Bool.self, "return document.querySelector('[action$=stock]') === null")
                )
                #expect(try await system.stock(of: 4_242) == 10)

                try await browser.click("Discard all")
                try await browser.shows("Discarded messages")
            }
        }
    }

    @Test("new data keeps what was entered for a missing product, but not if the form is then for another one")
    func enteredValues() async throws {
        try await OrderSystem.run { system in
            try await Browser.run { browser in
                func fields(afterOrdering skus: [String], shows text: String) async throws -> [String] {
                    for sku in skus {
                        try await system.journey(of: system.order(sku: sku), has: "inventory", "dead-lettered")
                    }
                    try await eventually("the page shows \(text)") {
                        _ = try await browser.script(String?.self, "document.querySelector('.changed')?.click()")
                        return try await browser.text().contains(text)
                    }
                    let code = """
                        return [...document.querySelectorAll(".repair label input")]
                            .map((field) => field.type === "checkbox" ? `${field.checked}` : field.value);
                        """
                    return try await browser.script([String].self, code)
                }
                try await openGroup(of: system, in: browser)
                try await browser.fill("name", with: "Gift Card")
                try await browser.fill("count", with: "7")
                try await browser.fill("rate", with: "5")
                _ = try await browser.script(String?.self, "document.querySelector('[name=unlimited]').click()")

                let same = try await fields(afterOrdering: ["4242"], shows: "2 × order.created")
                #expect(same == ["4242", "Gift Card", "7", "true", "5"])
                // The form is for the product that is missing most often.
                let other = try await fields(afterOrdering: ["4343", "4343", "4343"], shows: "5 × order.created")
                #expect(other == ["4343", "4343", "10", "false", "5"])

                try await browser.fill("product", with: "4444")
                try await browser.fill("name", with: "Mug")
                let typed = try await fields(afterOrdering: ["4242", "4242"], shows: "7 × order.created")
                #expect(typed == ["4444", "Mug", "10", "false", "5"])
            }
        }
    }

    @Test("the address is the first line, also without an order service")
    func addressFirst() async throws {
        try await Terminals.run { shop in
            for _ in 1...5 {
                let nowhere = ["ORDER_SERVICE_URL": "http://127.0.0.1:1", "MANAGEMENT_URL": "http://127.0.0.1:1"]
                let dashboard = try await shop.startDashboard(nowhere).program
                _ = try await dashboard.line(containing: "Not checked")
                #expect(dashboard.lines[0].hasPrefix("Dashboard: "))
                await dashboard.stop()
            }
        }
    }

    @Test("a form that a browser repeats gets the first response, but example orders and scripts can repeat")
    func forms() async throws {
        try await BackOffice.run(withStandardWorkers: true) { office in
            let system = office.system
            func post(_ page: String, _ form: String, isBrowser: Bool = true) async throws -> HTTPResponse {
                let url = try address(page, of: system)
                let origin = "http://\(url.split(separator: "/")[1])"
                var headers = [("Origin", origin), ("Content-Type", "application/x-www-form-urlencoded")]
                if !isBrowser { headers.append(("Authorization", "Bearer \(url.split(separator: "token=")[1])")) }
                return try await system.http.send(HTTPRequest("POST", url, headers: headers, body: Array(form.utf8)))
            }
            func expectOneResponse(_ page: String, _ form: String) async throws {
                async let first = post(page, form)
                async let second = post(page, form)
                var responses = try await [first, second]
                responses.append(try await post(page, form))
                #expect(responses.map(\.status) == [303, 303, 303], "\(form)")
                #expect(Set(responses.map { $0.header("Location") }).count == 1, "\(form)")
            }
            let report = try await office.jobs("scheduled", count: 1)[0].id
            try await expectOneResponse("jobs", "action=run&service=jobs&id=\(report)")
            let failing = try await office.post("fail")
            try await office.result(of: failing, is: "retrying")
            try await expectOneResponse("jobs", "action=fail&service=jobs&id=\(failing)")
            try await eventually("the report has run") { try await system.count("event_timers", of: "jobs") == 1 }
            #expect(try await system.count("event_receipts", of: "jobs") == 1)

            let stock = "product=4242&name=Desk&count=10&back=failures"
            try await expectOneResponse("stock", stock)
            #expect(try await system.stock(of: 4_242) == 10)
            for _ in 1...2 { #expect(try await post("stock", stock, isBrowser: false).status == 303) }
            #expect(try await system.stock(of: 4_242) == 30)
            try await eventually("the browser can send the form again") {
                _ = try await post("stock", stock)
                return try await system.stock(of: 4_242) == 40
            }
            let again = try await post("stock", "product=4242&name=Other&count=3&new=true&back=failures")
            #expect(again.header("Location") == "./failures?exists=4242")
            #expect(
                try await system.rows("SELECT name || stock AS x FROM stock WHERE sku = '4242'", of: "inventory") == [
                    "Desk40"
                ]
            )
            for _ in 1...2 { #expect(try await post("place", "example=one").status == 303) }
            #expect(try await system.recordedOrders().count == 2)
        }
    }
}
