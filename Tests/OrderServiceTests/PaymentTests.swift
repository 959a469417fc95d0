import Hummingbird
import OrderEvents
import TestSupport
import Testing

@testable import OrderService
@testable import ServiceKit

@Suite("The sums of an order's payments", .timeLimit(.minutes(3)))
struct PaymentTests {
    private let rig: OrderRig

    init() async throws {
        let keys = ["admin", "orders:read"].map { APIKeys.entry(name: "k\($0.count)", scopes: $0, key: $0) }
        rig = try await OrderRig(keys: APIKeys("open,\(keys.joined(separator: ","))"), types: PaymentEvent.types)
    }

    private func place(_ total: Int = 49) async throws -> String {
        let items = #"[{"sku":"1","quantity":1,"price":\#(total)}]"#
        return try await rig.post(#"{"reference":"W 1","name":"Ada","metadata":{"city":"Bath"},"items":\#(items)}"#)
            .orderID
    }

    @discardableResult
    private func post(
        _ members: String,
        type: String = "completed",
        key: String = "\(UUIDv7.next())"
    ) async throws -> TestResponse {
        try await rig.post(
            #"{"type":"payment.\#(type)",\#(members)}"#,
            headers: [.idempotencyKey: key],
            path: "/events"
        )
    }

    private func payment(_ id: String) async throws -> String {
        let json = try #require(await rig.send(.get, "/orders/\(id)")["payment"])
        let payment = try OrderPayment(eventBody: json.bytes)
        return "\(payment.status.rawValue) \(payment.paid.jsonText) \(payment.refunded.jsonText)"
    }

    @Test("payments (+), refunds (-) and a cancellation give the status, in responses and in the filter")
    func statuses() async throws {
        let cases = [
            (49, "", "unpaid 0 0"), (0, "", "paid 0 0"), (0, "+5", "refund_due 5 0"), (0, "+5 -5", "paid 5 5"),
            (49, "+5", "partial 5 0"), (49, #"+5 +"44.00""#, "paid 49 0"), (49, "+", "paid 49 0"),
            (49, #"+"all""#, "partial 0 0"), (49, "+48.99999999999999", "paid 49 0"), (49, "+48.99", "partial 48.99 0"),
            (49, "+-49", "partial 0 0"), (49, "+1e400", "partial 0 0"), (49, "+49 +49", "refund_due 98 0"),
            (49, "+49 +49 -49", "paid 98 49"), (49, "+49 -9", "partial 49 9"), (49, "+49 -9 -", "refunded 49 49"),
            (49, "-49 +49", "refunded 49 49"), (49, #"+49,"currency":"EUR""#, "partial 0 0"),
            (49, #"+49,"currency":"usd""#, "paid 49 0"), (49, "cancel", "unpaid 0 0"),
            (49, #"+49,"currency":"USD\t""#, "paid 49 0"), (49, "+null", "partial 0 0"),
            (49, "+0", "unpaid 0 0"), (49, "+0 +49", "paid 49 0"), (49, "+-49 +0", "partial 0 0"),
            (0, "+0", "paid 0 0"),
            (49, "+5 cancel", "refund_due 5 0"), (49, "cancel +49 -", "refunded 49 49"),
        ]
        for (total, steps, expected) in cases {
            let id = try await place(total)
            for step in steps.split(separator: " ") {
                if step == "cancel" {
                    let canceled = try await rig.post("{}", path: "/orders/\(id)/cancel")
                    #expect(try await rig.send(.get, "/orders/\(id)")["payment"] == canceled["payment"])
                } else {
                    let data: String = step.count == 1 ? "{}" : #"{"amount":\#(step.dropFirst())}"#
                    try await post(
                        #""subject":"\#(id)","data":\#(data)"#,
                        type: step.first == "+" ? "completed" : "refunded"
                    )
                }
            }
            #expect(try await payment(id) == expected, "\(steps)")
            for status in OrderPayment.Status.allCases.map(\.rawValue) {
                let page = try await rig.send(.get, "/orders?payment=\(status)")
                #expect(page.body.contains(id) == expected.hasPrefix("\(status) "), "\(steps): \(status)")
            }
        }
    }

    @Test("an event counts once, also after it has expired from the log")
    func repeats() async throws {
        let id = try await place()
        for round in 1...4 {
            _ = try await rig.pay(id, data: #"{"amount":5}"#, key: "a")
            try await rig.deliver(id: "b", subject: id, body: #"{"amount":7}"#)
            #expect(try await payment(id) == "partial 12 0")
            try await rig.confirmEvents()
            if round > 1 { #expect(try await rig.log.prune(before: .now + .seconds(60), limit: 9) >= 2) }
        }
    }

    @Test("orders of release 1.1.0 get their sums from the log, and an expired payment counts as the total")
    func upgrade() async throws {
        let (old, split, unpaid) = try await (place(), place(), place())
        _ = try await rig.pay(old, data: #"{"amount":5}"#)
        try await rig.confirmEvents()
        _ = try await rig.log.prune(before: .now + .seconds(60), limit: 9)
        for amount in [5, 7] { _ = try await rig.pay(split, data: #"{"amount":\#(amount)}"#) }
        let formatted = try await place()
        _ = try await rig.pay(formatted, data: #"{"amount":"12,50"}"#)
        let undo = """
            DROP INDEX orders_payment; DROP INDEX orders_payment_status; DROP TABLE expired_payments; DROP TABLE last_start;
            DROP TABLE uncounted_orders; ALTER TABLE orders DROP paid_minor; ALTER TABLE orders DROP refunded_minor;
            DELETE FROM schema_migrations WHERE name = 'payments-1'
            """
        try await rig.database.write {
            for sql in undo.split(separator: ";") { try $0.execute(unsafeSQL: String(sql)) }
        }
        let upgraded = try await OrderRig(types: PaymentEvent.types, in: rig.directory)
        for _ in 1...2 { try await Payments.start(upgraded.database, logger: OrderRig.quiet) }
        #expect(
            try await [payment(old), payment(split), payment(unpaid)] == ["paid 49 0", "partial 12 0", "unpaid 0 0"]
        )
        #expect(try await payment(formatted) == "paid 49 0")
    }

    @Test("a reference names one order, or the only open one, and a repeat keeps its order")
    func references() async throws {
        let members = #""reference":"W 1""#
        #expect(try await post(members, key: "a").body.contains("matches no order"))
        let first = try await place()
        let accepted = try await post(members, key: "a")
        let second = try await place()
        #expect(try await post(members).body.contains("matches several orders"))
        #expect(try await post(members, key: "a").body == accepted.body && accepted.body.contains(first))
        #expect(try await post(#""reference":"W 2""#, key: "a").status == 422)
        #expect(try await post(#"\#(members),"subject":"\#(first)""#).status == 422)
        _ = try await rig.post("{}", path: "/orders/\(first)/cancel")
        #expect(try await post(members).body.contains(second))
    }

    @Test("a CloudEvent in binary mode is the same event as in structured mode")
    func binaryMode() async throws {
        let id = try await place()
        let attributes = [
            "specversion": "1.0", "id": "1", "source": "/bank", "type": "payment.completed", "reference": "W%201",
        ]
        var headers = HTTPFields()
        for (name, value) in attributes { headers[try #require(HeaderName("ce-\(name)"))] = value }
        let binary = try await rig.send(.post, "/events", headers: headers, body: Array(#"{"amount":5}"#.utf8))
        let members = attributes.map { #""\#($0)":"\#($1.replacing("%20", with: " "))","# }.joined()
        let body = Array(#"{\#(members)"data":{"amount":5}}"#.utf8)
        let structured = try await rig.send(
            .post,
            "/events",
            headers: [.contentType: "application/cloudevents+json"],
            body: body
        )
        #expect(binary.status == 201 && structured.body == binary.body)
        #expect(try await payment(id) == "partial 5 0")
    }

    @Test("personal data needs the scope admin, although access is open")
    func personal() async throws {
        let path = "/orders/\(try await place())"
        for (key, status) in [("none", 401), ("orders:read", 403), ("admin", 200)] {
            let response = try await rig.send(.get, "\(path)?personal=true", headers: [.authorization: "Bearer \(key)"])
            #expect(response.status == status && response.body.contains(/Ada.*Bath/) == (status == 200))
        }
        for path in [path, "\(path)/state"] {
            #expect(
                try await !rig.send(.get, path, headers: [.authorization: "Bearer admin"]).body.contains(/Ada|Bath/)
            )
        }
    }

    @Test("without the type, responses have no payment")
    func unlisted() async throws {
        let rig = try await OrderRig()
        #expect(try await !rig.post(OrderRig.good).body.contains("payment"))
        let page = try await rig.send(.get, "/orders?payment=paid")
        #expect(page.status == 422 && page.body.contains("needs payment.completed in the setting event.types"))
        #expect(try await !rig.send(.get, "/orders").body.contains("unpaid"))
    }

    @Test("the refunds and the packing list are read from their indexes, without sorting")
    func plan() async throws {
        let isPostgreSQL = TestDatabase.isPostgreSQL
        for filter in [OrderFilter(payment: .refundDue), OrderFilter(status: .reserved, payment: .paid)] {
            let plan = try await rig.database.write { tx in
                let query = try filter.query(after: nil, count: 64, in: tx)
                if isPostgreSQL { _ = try tx.execute(sql: "SET LOCAL enable_sort = off") }
                return
                    "\(try tx.query(sql: "EXPLAIN \(sql: isPostgreSQL ? "" : "QUERY PLAN") \(sql: query)").map(\.values))"
            }
            #expect(plan.contains("orders_payment") && !plan.contains(/Sort|B-TREE/), "\(plan)")
        }
    }
}
