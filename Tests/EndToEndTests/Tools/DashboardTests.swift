import BrokerNode
import Curl
import FoundationEssentials
import Glibc
import Operations
import OrderEvents
import RabbitMQ
import ServiceKit
import TestSupport
import Testing

@Suite("Dashboard", .serialized, .brokerInstalled, .tags(.long))
struct DashboardTests {
    @Test("a person sees an order arrive, repairs a failure, and sees that the broker is down, in a browser")
    func browser() async throws {
        try await OrderSystem.run { system in
            let dashboard = try #require(try system.state().dashboard)
            try await Browser.run { browser in
                try await browser.open(dashboard)
                try await browser.shows("Everything is working")
                #expect(try await browser.script(String.self, "return location.search") == "", "the token disappears")

                try await browser.click("Place an order")
                for service in ["inventory", "notification", "analytics"] {
                    try await browser.shows("\(service) ✓ done")
                }
                try await browser.takePicture("dashboard", height: 800)
                try await repairFailure(system, browser)
                let order = try await cancelBasket(system, browser)
                try await checkAccessibility(dashboard, order: order, browser)
                try await useKeyboard(dashboard, browser)
                try await stopBroker(system, browser)
            }
        }
    }

    private func repairFailure(_ system: OrderSystem, _ browser: Browser) async throws {
        try await browser.click("Place an order that fails")
        try await browser.shows("inventory ✗ failed")
        try await browser.click("View failures")
        try await browser.click("unknown product")
        try await browser.fill("name", with: "Standing Desk")
        let field = try await browser.script(String.self, "return document.querySelector('[name=product]').value")
        let product = try #require(Int(field))
        try await browser.click("Add the product")
        try await eventually("the product exists") { (try? await system.stock(of: product)) == 10 }
        try await browser.click("Replay: 1")
        try await browser.shows("1 of 1 replayed")
        try await eventually("the product was sold") { try await system.stock(of: product) == 9 }
        try await browser.shows("Everything is working")
    }

    /// Returns the path of the order's page.
    private func cancelBasket(_ system: OrderSystem, _ browser: Browser) async throws -> String {
        let placed = try await system.place(
            """
            {"reference":"R+1 <i>&","customer_id":"C 7/#","currency":"JPY","shipping":500,"items":[
            {"sku":"1","name":"<b>Laptop</b>","quantity":2,"price":90000},{"sku":"2","quantity":1,"price":1500}]}
            """
        )
        for (text, result) in [("C 7/#", "Customer C 7/#"), (" R+1 <i>& ", "Order R+1 <i>&")] {
            try await browser.fill("q", with: text)
            _ = try await browser.script(String?.self, "document.querySelector('[role=search]').submit()")
            try await browser.shows(result)
            try await browser.shows("182000 JPY")
        }
        try await browser.shows("<b>Laptop</b>\t2\t90000\t180000")
        try await browser.shows("reserved")
        try await browser.fill("reason", with: "Ordered <twice>")
        try await browser.click("Cancel the order")
        try await browser.shows("canceled Ordered <twice>")
        // For a second, the page can still receive the regions that were rendered before the cancellation.
        try await eventually("the form is gone") { try await !browser.text().contains("Cancel this order") }
        try await browser.click("Orders")
        try await browser.click("Rejected")
        try await browser.shows("No orders.")
        try await browser.click("Canceled")
        try await browser.shows("R+1 <i>&")
        return String(try #require(placed.header("Location")).dropFirst())
    }

    /// The most important rules of axe-core, and no horizontal scrolling on a phone.
    private func checkAccessibility(_ dashboard: String, order: String, _ browser: Browser) async throws {
        let rules = """
            const problems = [];
            if (!document.documentElement.lang || !document.title) problems.push("no language or title");
            if (document.querySelectorAll("h1").length !== 1) problems.push("not one h1");
            for (const field of document.querySelectorAll("input:not([type=hidden]), textarea"))
              if (!field.labels.length) problems.push("no label: " + field.outerHTML);
            for (const element of document.querySelectorAll("button, a"))
              if (!element.textContent.trim()) problems.push("no text: " + element.outerHTML);
            const ids = [...document.querySelectorAll("[id]")].map((element) => element.id);
            if (new Set(ids).size !== ids.length) problems.push("an id occurs twice");
            const channels = (color) => color.match(/[0-9.]+/g).map(Number);
            const luminance = (color) => {
              const [r, g, b] = channels(color).map((c) => c / 255)
                .map((c) => c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4);
              return 0.2126 * r + 0.7152 * g + 0.0722 * b;
            };
            const background = (element) => {
              const color = getComputedStyle(element).backgroundColor;
              return channels(color)[3] === 0 && element.parentElement ? background(element.parentElement) : color;
            };
            for (const element of document.querySelectorAll("body *")) {
              if (![...element.childNodes].some((node) => node.nodeType === 3 && node.data.trim())) continue;
              const [a, b] = [getComputedStyle(element).color, background(element)].map(luminance).sort((a, b) => b - a);
              if ((a + 0.05) / (b + 0.05) < 4.5) problems.push("contrast: " + element.outerHTML.slice(0, 200));
            }
            if (document.documentElement.scrollWidth > innerWidth) problems.push("scrolls horizontally");
            return problems;
            """
        let root = dashboard.prefix { $0 != "?" }
        for width in [1_280, 360] {
            try await browser.resize(width: width)
            for page in ["", "shop", "orders", order, "failures", "load"] {
                try await browser.open("\(root)\(page)")
                #expect(try await browser.script([String].self, rules) == [], "/\(page) with \(width) pixels")
            }
        }
        try await browser.resize(width: 1_280)
    }

    private func useKeyboard(_ dashboard: String, _ browser: Browser) async throws {
        try await browser.open("\(dashboard.prefix { $0 != "?" })")
        for _ in 0..<30 where try await browser.script(String?.self, Self.focused) != "Place an order" {
            try await browser.press("\u{E004}")
        }
        #expect(try await browser.script(String?.self, Self.focused) == "Place an order")
        try await browser.press("\u{E007}")
        try await browser.shows("Your order")
    }

    private static let focused = "return document.activeElement?.textContent"

    private func stopBroker(_ system: OrderSystem, _ browser: Browser) async throws {
        kill(try system.pid(of: "rabbitmq"), SIGKILL)
        try await browser.shows("no connection to RabbitMQ")
        try await browser.shows("Everything is working", within: .brokerStart)
    }

    // MARK: - HTTP

    private func request(
        _ method: String,
        _ path: String,
        _ form: String? = nil,
        _ headers: [HTTPRequest.Header] = [],
        on system: OrderSystem
    ) async throws -> HTTPResponse {
        let address = try #require(try system.state().dashboard)
        let parts = address.split(separator: "?token=")
        let secret = [("Authorization", "Bearer \(parts[1])")]
        let type = [("Content-Type", "application/x-www-form-urlencoded")]
        return try await system.http.send(
            HTTPRequest(
                method,
                "\(parts[0])\(path)",
                headers: headers.isEmpty ? secret + type : headers + type,
                body: form.map { Array($0.utf8) }
            )
        )
    }

    @Test("without the token, with a wrong one, and for forms of other sites, nothing is shown or changed", .broker)
    func access() async throws {
        let key = "key-of-a-reader"
        let keys = APIKeys.entry(name: "reader", scopes: "orders:read", key: key)
        try await OrderSystem.run(environment: ["DASHBOARD_KEYS": keys]) { system in
            let token = try #require(try system.state().dashboard?.split(separator: "token=").last)
            #expect(try await request("GET", "", nil, [("Cookie", "a=b")], on: system).status == 401)
            #expect(try await request("GET", "?token=x", nil, [("Cookie", "a=b")], on: system).status == 401)
            let opened = try await request("GET", "?token=\(token)", nil, [("Accept", "*/*")], on: system)
            let cookie = try #require(opened.header("Set-Cookie")?.split(separator: ";").first)
            #expect(opened.status == 200)
            #expect(opened.header("Set-Cookie")?.contains("HttpOnly; SameSite=Strict") == true)
            #expect(try await request("GET", "orders", nil, [("Cookie", "\(cookie)")], on: system).status == 200)
            for site in [("Sec-Fetch-Site", "same-site"), ("Origin", "http://127.0.0.1:1")] {
                let forged = try await request(
                    "POST",
                    "place",
                    "example=one",
                    [("Cookie", "\(cookie)"), site],
                    on: system
                )
                #expect(forged.status == 403)
            }
            #expect(try await system.recordedOrders().isEmpty)

            let placed = try await system.place(#"{"items":[{"sku":"1","quantity":1,"price":2}]}"#)
            let order = String(try #require(placed.header("Location")).dropFirst())
            let reader = [("Authorization", "Bearer \(key)")]
            for headers in [reader, [("Cookie", "\(cookie)"), ("Sec-Fetch-Site", "cross-site")]] {
                #expect(try await request("POST", "\(order)/cancel", "", headers, on: system).status == 403)
            }
            #expect(try await !request("GET", order, nil, reader, on: system).text.contains("Cancel this order"))
            #expect(try await request("GET", order, on: system).text.contains("Cancel this order"))
            #expect(try await request("POST", "\(order)/cancel", "", on: system).status == 303)
            #expect(try await request("GET", "failures", on: system).text.contains("operator: canceled order"))
        }
    }

    @Test("a refused cancellation has the status and the reason of the order service", .broker)
    func refusedCancellation() async throws {
        try await OrderSystem.run { system in
            let order = try await system.order()
            try await system.journey(of: order, has: "inventory", "done")
            let tooLong = "reason=" + String(repeating: "x", count: 501)
            #expect(try await request("POST", "orders/\(order)/cancel", tooLong, on: system).status == 422)
            #expect(try await system.orderctl("ship", order).exit == .code(0))
            let response = try await request("POST", "orders/\(order)/cancel", "", on: system)
            #expect(response.status == 409 && response.text.contains("The order was shipped"))
        }
    }

    @Test("a replay continues after the dashboard was killed, and each event takes effect once", .broker)
    func replay() async throws {
        try await OrderSystem.run { system in
            let count = 120
            let placed = try await system.orderctl(
                "submit",
                "--user",
                "7",
                "--product",
                "4242",
                "--quantity",
                "1",
                "--price",
                "1",
                "--count",
                "\(count)"
            )
            #expect(placed.exit == .code(0))
            try await eventually("all orders have failed") {
                try await system.deadLetters(of: "inventory").count == count
            }
            let orders = try await request("GET", "orders?user_id=7", on: system).text
            #expect(orders.contains(#"&amp;user_id=7">Older orders"#), "the next page has the same filter")
            let group = try await firstGroup(on: system)
            let form = "action=replay&rate=40&seen=9999"

            // The product does not exist, so the first step fails and the replay stops.
            let started = try await request("POST", "failures/inventory/\(group)", form, on: system)
            try #require(started.status == 303, "\(started.text.suffix(400).replacing("\n", with: " "))")
            try await eventually("the replay has stopped") {
                try await request("GET", "failures", on: system).text
                    .contains("1 of 1 failed again (unknown product 4242)")
            }
            #expect(try await system.deadLetters(of: "inventory").count == count)

            let added = try await system.orderctl("stock", "4242", "--add", "1000", "--name", "Desk")
            #expect(added.exit == .code(0))
            let slow = form.replacing("rate=40", with: "rate=10")
            #expect(try await request("POST", "failures/inventory/\(group)", slow, on: system).status == 303)
            try await eventually("the replay has begun the last step") { try await system.stock(of: 4_242) < 980 }
            try await stopReplay(on: system)
            #expect(try await request("POST", "failures/inventory/\(group)", form, on: system).status == 303)
            try await eventually("the next replay has begun") { try await system.stock(of: 4_242) < 960 }
            try await system.killAndAwaitRestart("dashboard")
            try await eventually(within: .seconds(60), "all events are handled") {
                try await system.stock(of: 4_242) == 1_000 - count
            }
            try await eventually("no dead letter is left") { try await system.deadLetters(of: "inventory").isEmpty }
            #expect(try await system.orderctl("audit").exit == .code(0))
        }
    }

    private func stopReplay(on system: OrderSystem) async throws {
        let page = try await request("GET", "failures", on: system).text
        let id = try #require(page.firstMatch(of: /replays\/([0-9a-f-]+)\/stop/)).1
        #expect(!page.contains("<button"))
        #expect(try await request("GET", "replays/\(id)/stop", on: system).text.contains("Stop the replay</button>"))
        #expect(try await request("POST", "replays/\(id)/stop", "", on: system).status == 303)
        try await eventually("the messages that were not replayed are dead letters") {
            try await !system.deadLetters(of: "inventory").isEmpty
        }
        #expect(try await request("GET", "failures", on: system).text.contains("stopped by operator"))
    }

    @Test("the page that can stop a replay does not wait until the queue is free", .broker)
    func pageDuringReplay() async throws {
        try await OrderSystem.run { system in
            for _ in 0..<2 { _ = try await system.place(#"{"user_id":1,"product_id":4242,"quantity":1,"price":2}"#) }
            try await eventually("both have failed") { try await system.deadLetters(of: "inventory").count == 2 }
            let group = try await firstGroup(on: system)
            let path = "failures/inventory/\(group)"
            #expect(try await request("POST", path, "action=replay&seen=9999", on: system).status == 303)
            let isListed = try await eventualValue("the lock is free") { try await listsWhileLocked(path, on: system) }
            #expect(isListed)
        }
    }

    /// Holds the lock of the dead letters, as a batch of a replay does. Throws if the replay has it at the moment.
    private func listsWhileLocked(_ path: String, on system: OrderSystem) async throws -> Bool {
        let settings = BrokerSettings(endpoints: [try Endpoint(url: system.host.url)], connectionName: "reader")
        let lock = QueueDeclaration("inventory.lock", lifetime: .exclusive, arguments: ["x-queue-type": "classic"])
        return try await BrokerSession.withAdmin(settings) { broker in
            try await broker.apply(Topology(queues: [lock]), within: .seconds(20))
            let listed: Void? = try? await eventually("the last reader's messages are back in their queue") {
                try await request("GET", "failures", on: system).text.contains(path)
            }
            return listed != nil
        }
    }

    private func firstGroup(on system: OrderSystem) async throws -> Substring {
        try await eventualValue("the listed dead letters are back in their queue") {
            try await request("GET", "failures", on: system).text.firstMatch(of: /failures\/inventory\/([0-9a-f]+)/)?.1
        }
    }

    @Test("discarded messages can be restored, and an edited message is a new event", .broker)
    func discardAndEdit() async throws {
        try await OrderSystem.run { system in
            _ = try await system.place(#"{"user_id":1,"product_id":4242,"quantity":1,"price":2}"#)
            try await eventually("the order has failed") { try await system.deadLetters(of: "inventory").count == 1 }
            let id = try #require(try await system.deadLetters(of: "inventory").first?.id)
            let path = "failures/inventory/message/\(id)"
            #expect(try await request("POST", path, "action=discard", on: system).status == 303)
            #expect(try await system.deadLetters(of: "inventory").isEmpty)
            let restore = try await system.orderctl("dead-letters", "restore", "inventory", "--json")
            #expect(try JSONValue(Array(restore.output.utf8)).object?["restored"]?.integer == 1)
            let restored = try #require(try await system.deadLetters(of: "inventory").first)
            #expect(restored.id == id && restored.error == "unknown product 4242")

            let order = try #require(try await system.recordedOrders().first)
            let body = String(decoding: order.facts.json(), as: UTF8.self).replacing(":4242", with: ":1")
            let encoded = Data(body.utf8).map { "%" + ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
            #expect(try await request("POST", path, "action=edit&body=\(encoded)", on: system).status == 303)
            try await eventually("the edited order is handled") { try await system.stock(of: 1) == 49 }
            #expect(try await request("POST", path, "action=edit&body=\(encoded)", on: system).status == 404)
            // Replaying the original, too, would apply the order twice.
            #expect(try await system.orderctl("dead-letters", "restore", "inventory").exit == .code(0))
            #expect(try await system.deadLetters(of: "inventory").isEmpty)
            let audit = try await system.orderctl("audit")
            #expect(audit.exit == .code(0), "\(audit.output)")
            let history = try await request("GET", "failures", on: system).text
            #expect(history.contains("operator: replayed \(id) to inventory with an edited body"))
        }
    }
}
