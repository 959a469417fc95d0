import BrokerNode
import Curl
import FoundationEssentials
import Glibc
import OrderEvents
import TestSupport
import Testing

@Suite("Reports of sales", .serialized, .broker, .tags(.postgreSQL))
struct SalesReportTests {
    /// POSIX rules, which need no zone files: central Europe, and Nepal.
    private static let berlin = "CET-1CEST,M3.5.0,M10.5.0/3"
    private static let kathmandu = "NPT-5:45"

    /// Each time with its date in Berlin. 2026-03-29 has 23 hours there, and 2025-10-26 has 25.
    private static let times = [
        ("2024-01-15T12:00:00.000Z", "2024-01-15"), ("2025-10-25T21:59:59.999Z", "2025-10-25"),
        ("2025-10-25T22:00:00.000Z", "2025-10-26"), ("2025-10-26T22:59:59.999Z", "2025-10-26"),
        ("2025-10-26T23:00:00.000Z", "2025-10-27"), ("2026-02-28T22:59:59.999Z", "2026-02-28"),
        ("2026-02-28T23:00:00.000Z", "2026-03-01"), ("2026-03-01T22:59:59.999Z", "2026-03-01"),
        ("2026-03-28T22:59:59.999Z", "2026-03-28"), ("2026-03-28T23:00:00.000Z", "2026-03-29"),
        ("2026-03-29T21:59:59.999Z", "2026-03-29"), ("2026-03-29T22:00:00.000Z", "2026-03-30"),
        ("2026-03-31T21:59:59.999Z", "2026-03-31"), ("2026-03-31T22:00:00.000Z", "2026-04-01"),
    ]

    @Test(
        "stats agrees with an independent sum in another time zone than the worker's, and the dashboard shows the shop"
    )
    func reports() async throws {
        try await OrderSystem.run(["--notification-workers", "0"], environment: ["TZ": Self.kathmandu]) { system in
            try await shows(["No orders in this period", "Nothing was sold", "No product has a stock"], "shop", system)
            try await checkPeriods(system)
            try await checkShop(system)
            try await checkFailures(system)

            let analytics = try system.pid(of: "analytics-worker-1")
            kill(analytics, SIGSTOP)
            defer { kill(analytics, SIGCONT) }
            try await shows(["No response from analytics", "sold out"], "shop", system)
        }
    }

    private func stats(_ arguments: [String], _ system: OrderSystem) async throws -> [String] {
        let environment = ["UP_DIRECTORY": system.directory.text, "TZ": Self.berlin]
        let result = try await ProgramUnderTest.run("orderctl", ["stats"] + arguments, environment: environment)
        #expect(result.exit == .code(0), "\(result.error)")
        return result.output.split(separator: "\n").map(String.init)
    }

    private func checkPeriods(_ system: OrderSystem) async throws {
        // Each order has another power of two as its total, so a sum identifies its orders.
        var orders: [(date: String, currency: String, total: Int64)] = []
        for (index, (time, date)) in Self.times.enumerated() {
            for currency in ["EUR", "JPY"] {
                let (id, total) = ("\(currency)-\(index)", Money(minorUnits: 100 << index))
                let items = [Order.Item(sku: "8", quantity: 1, price: total)]
                let order = Order(
                    id: id,
                    customerID: nil,
                    items: items,
                    total: total,
                    currency: currency,
                    createdAt: time
                )
                try await system.publish(event: Order.Created(order), id: id)
                if id == "JPY-0" {
                    try await system.publish(
                        event: Order.Canceled(order, createdEventID: id, canceledAt: .now),
                        id: "c"
                    )
                } else {
                    orders.append((date, currency, 1 << index))
                }
            }
        }
        try await eventually(within: .seconds(90), "analytics has handled all events") {
            try await system.count("event_receipts", of: "analytics") == orders.count + 2
        }
        for (first, last) in [
            ("2026-03-01", "2026-03-01"), ("2026-03-01", "2026-03-31"), ("2026-03-29", "2026-03-29"),
            ("2025-10-26", "2025-10-26"), ("2024-01-16", "2030-01-01"),
        ] {
            let selected = orders.filter { (first...last).contains($0.date) }
            let flags = ["--since", first, "--until", last]
            let expected = Dictionary(grouping: selected) { "\($0.date),\($0.currency)" }
                .map { key, orders in
                    let sum = orders.reduce(0) { $0 + $1.total }
                    return "\(key),\(orders.count),\(orders.count),\(sum)\(key.hasSuffix("EUR") ? ".00" : "")"
                }
            let rows = try await stats(flags + ["--csv"], system).dropFirst()
            #expect(rows.map { $0.split(separator: ",").prefix(5).joined(separator: ",") } == expected.sorted())
            let answer = try decode(StatsAnswer.self, await stats(flags + ["--json"], system).joined())
            let sum = Decimal(selected.filter { $0.currency == "EUR" }.reduce(Int64(0)) { $0 + $1.total })
            #expect(answer.totals.map(\.revenue) == [sum, sum] && answer.products.map(\.revenue) == [sum, sum])
        }
        #expect(
            try await stats(["--csv", "--until", "2025-01-01"], system) == [
                "date,currency,orders,units,revenue,average_basket,rejected,canceled",
                "2024-01-15,EUR,1,1,1.00,1.00,0,0", "2024-01-15,JPY,0,0,0,0,0,1",
            ]
        )
        #expect(
            try await stats(["--since", "2026-03-29", "--until", "2026-03-29"], system).first
                == "Orders since 2026-03-28T23:00:00.000Z until 2026-03-29T22:00:00.000Z"
        )
        for flags in [["--since", "2026-02-02", "--until", "2026-02-01"], ["--csv", "--json"], ["--products"]] {
            #expect(try await ProgramUnderTest.runOrderctl(["stats"] + flags).exit == .code(64))
        }
    }

    private func checkShop(_ system: OrderSystem) async throws {
        #expect(try await system.orderctl("stock", "@A", "--add", "3", "--name", "=1+1, <b>").exit == .code(0))
        try await system.place(#"{"currency":"GBP","items":[{"sku":"@A","quantity":3,"price":2.5}]}"#).accepted()
        try await system.place(#"{"currency":"CHF","items":[{"sku":"2","quantity":1,"price":4}]}"#).accepted()
        try await shows(["7.50 GBP", "4.00 CHF", "=1+1, &lt;b&gt;", "sold out", "UTC+05:45"], "shop", system)
        #expect(
            try await stats(["--csv", "--products", "--since", "1h"], system) == [
                "sku,name,currency,orders,units,revenue", #"'@A,"'=1+1, <b>",GBP,1,3,7.50"#, "2,Mouse,CHF,1,1,4.00",
            ]
        )
    }

    private func checkFailures(_ system: OrderSystem) async throws {
        let body = #"{"reference":"WEB-77","items":[{"sku":"WRAP","quantity":1,"price":2}]}"#
        let id = try await system.place(body).accepted()
        try await shows(["This order is stuck: inventory failed", "accepted, stuck"], "orders/\(id)", system)
        // An event that does not contain its order.
        try await system.host.publish(
            "{}",
            to: "amq.default",
            key: "analytics.dead",
            properties: ["message_id": "p1", "type": "payment.completed"],
            headers: #"{"cloudEvents_subject":"\#(id)"}"#
        )
        try await shows([">WEB-77<"], "failures/analytics/message/p1", system)
        let failures = try await shows([">WEB-77<", "unknown product WRAP"], "failures", system)
        #expect(!failures.contains("View failures"))
        let group = try #require(failures.firstMatch(of: /failures\/inventory\/[0-9a-f]+/))
        try await shows([">WEB-77<"], String(group.output), system)

        let added = try await request("stock", form: "product=WRAP&name=Wrap&count=10&unlimited=on&back=shop", system)
        #expect(added.status == 303)
        try await shows([">unlimited<"], "shop", system)
    }

    private func request(_ path: String, form: String? = nil, _ system: OrderSystem) async throws -> HTTPResponse {
        let address = try #require(try system.state().dashboard).split(separator: "?token=")
        let headers = [("Authorization", "Bearer \(address[1])")]
        let body = form.map { Array($0.utf8) }
        return try await system.http.send(
            HTTPRequest(
                form == nil ? "GET" : "POST",
                "\(address[0])\(path)",
                headers: headers,
                body: body,
                timeout: .seconds(60)
            )
        )
    }

    @discardableResult
    private func shows(_ texts: [String], _ path: String, _ system: OrderSystem) async throws -> String {
        var page = ""
        try await eventually(within: .seconds(90), "/\(path) shows \(texts): \(page)") {
            page = try await request(path, system).text
            return texts.allSatisfy { page.contains($0) }
        }
        return page
    }
}
