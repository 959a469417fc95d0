import OrderEvents
import ServiceKit
import SystemPackage
import Testing

@testable import Dashboard
@testable import Operations

@Suite("Orders and sales on the dashboard")
struct DashboardPageTests {
    private static let accepted = Timestamp(milliseconds: 1_767_322_800_000)

    private func order(_ status: String, _ members: String = "", journey: [String] = []) throws -> ListedOrder {
        let json = """
            {"id":"0190a8c0-0000-7000-8000-000000000001","items":[{"sku":"21","quantity":1,"price":11.9}],"total":11.9,
            "currency":"EUR","created_at":"\(Self.accepted.text)","status":"\(status)",\(members)
            "event":{"state":"published"},"journey":[\(journey.joined(separator: ","))]}
            """
        return try ListedOrder(JSONValue(Array(json.utf8)))
    }

    private func entry(_ service: String, _ state: String, _ detail: String = "no route") -> String {
        """
        {"service":"\(service)","state":"\(state)","attempt":1,"at":"\(Self.accepted.text)","detail":"\(detail)",
        "event_type":"order.created"}
        """
    }

    private func summary(
        _ order: ListedOrder,
        age: Int,
        _ service: SystemMonitor.Service = .init(name: "inventory", workers: 1)
    ) -> OrderSummary {
        let state = SystemMonitor.State(services: [service])
        return OrderSummary(order, state, root: "./", now: Self.accepted + .seconds(age))
    }

    @Test("a service without an outcome is waiting only while it may have the event")
    func unreported() throws {
        for (service, age, word) in [
            (.init(name: "python", workers: 1), 2, "waiting"), (.init(name: "python", workers: 1), 30, "no report"),
            (.init(name: "python", waiting: 5), 90_000, "waiting"),
            (.init(name: "python", waiting: 5, workers: 1), 30, "waiting"),
            (.init(name: "python", waiting: 5, workers: 1), 90_000, "no report"),
            (.init(name: "slow", workers: 1, measuredWorkers: 1, oldest: .seconds(500)), 400, "waiting"),
            (.init(name: "slow", workers: 1, measuredWorkers: 1, oldest: .seconds(500)), 600, "no report"),
        ] as [(SystemMonitor.Service, Int, String)] {
            #expect(try summary(order("reserved"), age: age, service).results.map(\.word) == [word], "\(service)")
        }
    }

    @Test("the result of another event does not make a service done while the order waits there")
    func otherEvent() throws {
        let reserved = entry("notification", "done").replacing("order.created", with: "order.reserved")
        let service = SystemMonitor.Service(name: "notification", waiting: 5, workers: 1)
        #expect(
            try summary(order("reserved", journey: [reserved]), age: 30, service).results.map(\.word) == ["waiting"]
        )
    }

    @Test("a posted event is waiting by its own age, and an expired result is not")
    func posted() throws {
        let arrival = """
            {"service":"order-service","state":"done","attempt":1,"at":"\((Self.accepted + .seconds(9_000)).text)",
            "event_type":"export.requested","event_id":"1"}
            """
        let busy = SystemMonitor.Service(name: "export", types: ["export.requested"], workers: 1, oldest: .seconds(100))
        for (journey, age, word) in [
            ([arrival], 9_050, "waiting"), ([arrival], 9_500, "no report"), ([], 50, "no report"),
        ] {
            #expect(try summary(order("reserved", journey: journey), age: age, busy).results.map(\.word) == [word])
        }
        let stopped = SystemMonitor.State(services: [.init(name: "inventory", waiting: 5)])
        #expect(try OrderSummary(order("reserved"), stopped, log: [], root: "./").results.map(\.word) == ["no report"])
    }

    @Test("an open order is stuck after a dead letter, or after a minute of retries or without a decision")
    func stuck() throws {
        let (dead, retrying) = (entry("notification", "dead-lettered"), entry("notification", "retrying"))
        for (status, journey, age, isStuck) in [
            ("accepted", [], 5, false), ("accepted", [], 61, true), ("reserved", [], 9_000, false),
            ("reserved", [dead], 1, true), ("reserved", [retrying], 5, false), ("reserved", [retrying], 61, true),
            ("reserved", [dead, entry("notification", "done")], 61, false), ("shipped", [dead], 61, false),
        ] as [(String, [String], Int, Bool)] {
            #expect(try summary(order(status, journey: journey), age: age).isStuck == isStuck, "\(status) \(journey)")
        }
        #expect(try summary(order("accepted"), age: 1, .init(name: "inventory")).isStuck)
        #expect(
            try summary(order("shipped", journey: [dead]), age: 1).problem
                == "notification failed to handle order.created: no route"
        )
    }

    @Test(
        "the SKUs of a rejection do not read as a count",
        arguments: [
            ("21", "SKU 21"), ("21, 7 and 3 more", "SKUs 21, 7 and 3 more"),
            ("21 ordered, 5 left", "21 ordered, 5 left"),
        ]
    )
    func outOfStock(stored: String, shown: String) throws {
        let reason = #""status_reason":"Out of stock: \#(stored)","#
        let journey = [entry("inventory", "rejected", "Out of stock: \(stored)")]
        let rejected = try summary(order("rejected", reason, journey: journey), age: 1)
        for text in [rejected.statusReason, rejected.results[0].reason, rejected.steps[0].detail] {
            #expect(text == "Out of stock: \(shown)")
        }
        #expect(try summary(order("canceled", reason), age: 1).statusReason == "Out of stock: \(stored)")
    }

    @Test(
        "canceled and superseded jobs are not shown as rejected",
        arguments: [
            ("Canceled by an operator", "canceled"), ("Superseded by the next run, because it is late", "superseded"),
            ("Out of stock: 21", "rejected"),
        ]
    )
    func rejectedJob(detail: String, word: String) throws {
        let summary = try summary(order("accepted", journey: [entry("inventory", "rejected", detail)]), age: 1)
        #expect([summary.results[0].word, summary.steps[0].word] == [word, word])
    }

    @Test("included tax follows the total, and other tax is a part of the sum")
    func tax() throws {
        let included = try OrderLines(order("reserved", #""tax":1.9,"tax_included":true,"#)).sums
        #expect(included.map { "\($0.name) \($0.amount)" } == ["Total 11.90", "Included tax 1.90"])
        let added = try OrderLines(order("reserved", #""tax":1.9,"discount":1.9,"#)).sums
        #expect(added.map(\.name) == ["Subtotal", "Tax", "Discount", "Total"])
        let rounded = try OrderLines(order("reserved", #""tax":0.01,"#)).sums
        #expect(rounded.map { "\($0.name) \($0.amount)" }.suffix(2) == ["Rounding -0.01", "Total 11.90"])
    }

    private func banners(_ findings: [Finding], on section: String = "") throws -> String {
        let page = DashboardPages.Page(title: "", section: section, regions: [])
        return try DashboardTemplates(directory: "/nonexistent")
            .render("problems", Problems(.init(findings: findings), on: page, root: "./"))
    }

    @Test(
        "a banner has the level, the cause and the remedy of its finding",
        arguments: [(Finding.State.problem, "error"), (.warning, "warning"), (.unknown, "unknown")]
    )
    func level(state: Finding.State, word: String) throws {
        let finding = Finding(check: "mail", state: state, detail: "is slow", remedy: "orderctl jobs list")
        let html = try banners([.ok("workers", "3 ready"), finding])
        #expect(html.contains("\(word):</span> mail: is slow") && html.contains("run: orderctl jobs list"))
        #expect(!html.contains("Everything is working") && !html.contains("3 ready"))
    }

    @Test("a page leaves out the findings that it shows in another way, but does not say that everything is working")
    func banner() throws {
        let dead = Finding.warning("queue mail.dead", "2 dead letters", "").about(.deadLetters)
        #expect(try banners([dead], on: "load").contains("View failures"))
        #expect(try banners([dead], on: "orders").allSatisfy { $0.isWhitespace })
        #expect(try banners([dead], on: "failures").allSatisfy { $0.isWhitespace })
        #expect(try banners([.problem("order service", "is down", "").about(.orders)], on: "orders").contains("down"))
    }

    @Test("problems come first, and a check shows at most five warnings")
    func manyFindings() throws {
        let warnings = (1...8).map { Finding.warning("fulfillment", "order \($0)", "") }
        let html = try banners(warnings + [.problem("broker", "is down", "")])
        #expect(html.contains(/(?s)is down.*order 5.*fulfillment: 3 more/) && !html.contains("order 6"))
    }

    @Test("a job that takes long is shown as running, also if its service has no handler for orders")
    func running() throws {
        let order = try order("reserved")
        var job = Job(
            service: "export",
            state: .running,
            id: "1",
            type: "export.requested",
            subject: order.order.id,
            attempt: 1
        )
        job.runningMs = 72_000
        let service = SystemMonitor.Service(
            name: "export",
            types: ["export.requested"],
            running: RunningJobs(workers: [RunningJobs.Worker(worker: "w", jobs: [job])]),
            workers: 1,
            oldest: .seconds(73)
        )
        #expect(summary(order, age: 100, service).results.map(\.word) == ["running"])
    }

    @Test("each currency has its own sums and bars, and a day without orders has no bar")
    func sales() throws {
        func row(_ currency: String, _ orders: Int, _ revenue: String) -> String {
            #"{"currency":"\#(currency)","orders":\#(orders),"units":1,"revenue":\#(revenue),"average_basket":0}"#
        }
        let rows = [[row("EUR", 1, "0.1"), row("JPY", 4, "5000")], [row("USD", 0, "0")], [row("EUR", 2, "100.2")]]
        let days = try rows.enumerated()
            .map { index, rows in
                StatsReport.Day(
                    start: Timestamp(localDay: 20_454 + Int64(index)),
                    totals: try [StatsReport.Figures](snakeCaseJSON: Array("[\(rows.joined(separator: ","))]".utf8))
                )
            }
        let sales = Sales(days, problem: nil)
        #expect(sales.currencies.map { "\($0.name): \($0.today)" } == ["JPY: no orders", "EUR: 2 orders, 100.20 EUR"])
        #expect(sales.currencies[1].charts.map(\.current) == ["100.30 in total", "3 in total"])
        #expect(sales.currencies[1].charts[0].area == "M1,200V198h8V200ZM21,200V100h8V200Z")
        #expect(sales.currencies[1].days.map(\.date) == ["2026-01-03", "2026-01-01"])
        #expect(sales.times.map(\.label) == ["Jan 3", "Jan 1"])
    }
}
