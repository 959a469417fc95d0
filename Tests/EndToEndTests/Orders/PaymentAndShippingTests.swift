import BrokerNode
import Curl
import OrderEvents
import TestSupport
import Testing

@Suite("Payments and shipping in a running system", .serialized, .broker, .tags(.postgreSQL))
struct PaymentAndShippingTests {
    private static let types = ["EVENT_TYPES": "order.reserved,payment.completed,payment.refunded"]

    @Test("orderctl publishes, cancels, ships and erases, and the log keeps what a worker publishes")
    func commands() async throws {
        let environment = ["EVENT_TYPES": "payment.completed,order.reserved"]
        let arguments = ["--notification-workers", "0", "--workers", "loyalty=1"]
        try await OrderSystem.run(arguments, environment: environment) { system in
            let basket = #"{"customer_id":"K","items":[{"sku":"2","quantity":1,"price":5}]}"#
            var ids: [String] = []
            for _ in 1...3 { ids.append(try await system.place(basket).accepted()) }
            let data = #"{"amount":5,"metadata":{"payer":"Mira"}}"#
            for key in ["a", "a", "b"] {
                let run = try await system.orderctl(
                    "events",
                    "publish",
                    "payment.completed",
                    "--subject",
                    ids[0],
                    "--data",
                    data,
                    "--key",
                    key
                )
                #expect(run.exit == .code(0), "\(run.error)")
            }
            #expect(try await system.orderctl("events", "publish", "other").error.contains("event.types"))
            for (id, body) in [("pay-1", data), ("pay-2", "{")] {
                try await system.host.publish(
                    body,
                    properties: ["message_id": id],
                    headers:
                        #"{"cloudEvents_type":"payment.completed","cloudEvents_subject":"\#(ids[1].uppercased())"}"#
                )
            }
            try await eventually(within: .seconds(90), "the orders are reserved, and the payments are stored") {
                let counts = try await [
                    system.count("events WHERE type = 'order.reserved'", of: "order-service"),
                    system.count("events WHERE type = 'payment.completed'", of: "order-service"),
                    system.deadLetters(of: "order-service").count,
                ]
                return counts == [3, 3, 1]
            }
            #expect(
                try await system.orderctl("show", ids[0]).output.matches(of: /order-service .* payment.completed/).count
                    == 2
            )
            for (id, code) in zip(ids, [1, 1, 0] as [Int32]) {
                #expect(try await system.orderctl("cancel", id, "--unless", "payment.completed").exit == .code(code))
            }

            let ship = try await system.orderctl(
                "ship",
                ids[2],
                ids[0],
                ids[1],
                "--tracking-url",
                "https://post.example/mira",
                "--no-notify"
            )
            #expect(ship.exit == .code(1) && ship.error.contains("was canceled"), "\(ship.error)")
            #expect(ship.output == "Order \(ids[0]) is shipped.\nOrder \(ids[1]) is shipped.")

            try await system.change(
                "loyalty",
                """
                INSERT INTO event_timers (id, type, key, version, subject, body, due_ms, send_ms)
                VALUES ('t', 'loyalty.due', '\(ids[0])', 1, '\(ids[0])', '\(data)', 9000000000000, 9000000000000)
                """
            )
            let erase = try await system.orderctl("erase", "--customer", "K", "--json")
            #expect(
                erase.output.contains(#""timers":1"#) && erase.output.contains(#""failures":[]"#),
                "\(erase.output)"
            )
            #expect(try await system.count("events WHERE LOWER(body) LIKE '%mira%'", of: "order-service") == 0)
            #expect(try await system.count("event_timers WHERE body NOT LIKE '%Mira%'", of: "loyalty") == 1)
        }
    }

    @Test("cancel --no-notify sends no message, also after a replay, and only its event has the member")
    func silentCancellation() async throws {
        try await PythonServer.run("smtp_server") { server in
            try await Terminals.run { shop in
                for program in ["order-service", "inventory-worker", "analytics-worker"] {
                    try await shop.startReady(program)
                }
                try await shop.startReady("notification-worker", server.mailSettings)
                let quiet = try await shop.order()
                let ordinary = try await shop.order()
                try await eventually("both are confirmed") { try server.mails().count == 2 }
                try await shop.paste(
                    "orderctl cancel \(quiet) --no-notify; orderctl cancel \(quiet); orderctl cancel \(ordinary)"
                )
                try await wait(for: "the cancellation has notify: false", of: quiet, in: shop)
                try await shop.paste("orderctl events replay --to notification")
                let resend = try await shop.orderctl("message", "resend", quiet, "--kind", "order-canceled")
                #expect(resend.error.contains("notify: false"), "\(resend)")
                try await shop.waitUntilIdle(["order-service"])
                #expect(try server.mails().count == 3)
                let select = "SELECT subject AS x FROM events WHERE body LIKE '%notify%'"
                #expect(try await shop.rows(select, of: "order-service") == [quiet])
                try await shop.waitForStatistics()
                try await shop.paste("orderctl audit")
            }
        }
    }

    @Test("a payment in an unknown currency counts as 0, and is a dead letter")
    func unknownCurrency() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service", Self.types)
            let order = try await shop.order()
            for currency in ["DOGE", "points", "Fr.", "$"] {
                try await pay(order, #"{"amount":1,"currency":"\#(currency)"}"#, in: shop)
            }
            let shown = try await shop.orderctl("show", order).output
            #expect(shown.ranges(of: "the order's currency is USD").count == 3, "\(shown)")
            #expect(try await shop.number("SELECT paid_minor AS x FROM orders", of: "order-service") == 100)
            for program in ["inventory", "analytics", "notification"] { try await shop.startReady("\(program)-worker") }
            try await shop.waitUntilIdle(["order-service"])
            #expect(try await shop.messages(in: "order-service.dead") == 3)
        }
    }

    @Test("with the guide's filter, cash on delivery has no deadline, and a payment books only an unshipped order")
    func cashOnDelivery() async throws {
        let guide = try DocumentationPage.read("Sources/Manual/Guides/Fulfillment.md")
        let settings = try #require(guide.firstMatch(of: /worker:\n  filter: .*/)).0
        try await Terminals.run { shop in
            try await shop.paste("mkdir -p Config; cat >Config/fulfillment-worker.yaml <<'END'\n\(settings)\nEND")
            let address = try await shop.startReady("order-service", Self.types).address()
            try await startFulfillment(calling: address, in: shop)
            let body = #"{"metadata":{"payment_method":"cod"},"items":[{"sku":"1","quantity":1,"price":1}]}"#
            let sent = try await shop.place(body, at: address).accepted()
            let unsent = try await shop.place(body, at: address).accepted()
            try await wait(for: "Not paid in time", of: shop.order(), in: shop)
            try await eventually("both stay reserved") {
                try await shop.count("orders WHERE status = 'reserved'", of: "order-service") == 2
            }
            try await shop.paste("orderctl ship \(sent)")
            for order in [sent, unsent] { try await pay(order, "{}", in: shop) }
            try await wait(for: "Not booked: the order is shipped", of: sent, in: shop)
            try await eventually("the other one is shipped, too") {
                try await shop.count("orders WHERE status = 'shipped'", of: "order-service") == 2
            }
        }
    }

    @Test("a deadline has its own result if order.canceled arrives before the response to its request")
    func overtakenDeadline() async throws {
        try await Terminals.run { shop in
            let address = try await shop.startReady("order-service", Self.types).address()
            let port = try #require(address.firstMatch(of: /:([0-9]+)/)).1
            try await FaultProxy.with(upstream: #require(UInt16(port))) { proxy in
                await proxy.apply(.delay(.seconds(2)), to: [.toClient])
                try await startFulfillment(calling: "http://127.0.0.1:\(proxy.port)", in: shop)
                let order = try await shop.order()
                try await wait(for: "Canceled", of: order, in: shop)
                let shown = try await shop.orderctl("show", order).output
                #expect(!shown.contains("timer"), "\(shown)")
            }
        }
    }

    private func startFulfillment(calling address: String, in shop: Terminals) async throws {
        try await shop.startReady("inventory-worker")
        let settings = ["ORDER_SERVICE_URL": address, "PAYMENT_DEADLINE": "1s", "SHIPPING_MANUAL": "false"]
        try await shop.startReady("fulfillment-worker", settings)
    }

    private func pay(_ order: String, _ data: String, in shop: Terminals) async throws {
        try await shop.paste("orderctl events publish payment.completed --subject \(order) --data '\(data)'")
    }

    private func wait(for text: String, of order: String, in shop: Terminals) async throws {
        var shown = ""
        try await eventually(every: .milliseconds(300), "the order shows \(text): \(shown)") {
            shown = try await shop.orderctl("show", order).output
            return shown.contains(text)
        }
    }
}
