import Hummingbird
import OrderEvents
import ServiceKit
import ServiceKitTesting
import Synchronization
import TestSupport
import Testing

@testable import FulfillmentWorker

@Suite("The fulfillment service", .timeLimit(.minutes(3)), .sqliteOnly)
struct FulfillmentTests {
    private struct Paid: EventPayload, Codable {
        static let eventType = "payment.completed"
        var subject: String
    }

    /// The carrier, and the rules of the order service for shipping and canceling.
    private final class Shop: Sendable {
        struct Record {
            var status = "reserved"
            var isPaid = false
            var total = 5
            var payment: String?
            var hasEvent = true
            var bookings: [String] = []
            var shipments: [String] = []
            var cancellations = 0
        }

        let orders = Mutex<[String: Record]>([:])
        let carrierStatus = Mutex(HTTPResponse.Status.ok)
        let carrierReply = Mutex<String?>(nil)

        subscript(id: String) -> Record { orders.withLock { $0[id] ?? Record() } }

        func change<Result>(_ id: String, _ body: (inout Record) -> Result) -> Result {
            var record = self[id]
            let result = body(&record)
            orders.withLock { [record] in $0[id] = record }
            return result
        }

        func run(_ extra: [String: String] = [:], _ body: (TestWorker) async throws -> Void) async throws {
            let router = Router()
            router.get("/orders/{id}/state") { request, context in
                let id = try context.parameters.require("id")
                let order = self[id]
                return """
                    {"id":"\(id)","reference":"W","items":[{"sku":"1","quantity":1,"price":5}],"total":\(order.total),
                    "currency":"USD","created_at":"","status":"\(order.status)","has_event":\(order.hasEvent || request.uri.query == nil),
                    "payment":{"status":"\(order.payment ?? (order.isPaid ? "paid" : "unpaid"))","paid":0,"refunded":0}}
                    """
            }
            router.post("/parcels") { request, _ in
                let key = request.headers.first { $0.name.canonicalName == "idempotency-key" }?.value ?? ""
                let text = try await String(buffer: request.body.collect(upTo: 1_000))
                self.change(key) { $0.bookings.append(text) }
                let reply = ByteBuffer(string: self.carrierReply.withLock { $0 } ?? #"{"tracking_number":"T-\#(key)"}"#)
                return Response(status: self.carrierStatus.withLock { $0 }, body: .init(byteBuffer: reply))
            }
            router.post("/orders/{id}/{action}") { request, context -> HTTPResponse.Status in
                guard request.headers[.authorization] == "Bearer key" else { return .unauthorized }
                let text = try await String(buffer: request.body.collect(upTo: 1_000))
                return self.change(try context.parameters.require("id")) { order in
                    if context.parameters.get("action") == "ship" {
                        guard order.status == "reserved" else { return .conflict }
                        order.shipments.append(text)
                        order.status = "shipped"
                    } else {
                        order.cancellations += 1
                        let isKept = order.isPaid && text.contains(#""unless":"payment.completed""#)
                        guard !isKept, ["reserved", "canceled"].contains(order.status) else { return .conflict }
                        order.status = "canceled"
                    }
                    return .ok
                }
            }
            try await TestServer.run(router) { url in
                let settings = ["carrier.url": "\(url)/parcels", "order.service.url": url, "order.service.key": "key"]
                try await body(TestWorker(FulfillmentWorker.program, settings: settings.merging(extra) { $1 }))
            }
        }
    }

    @Test("an unpaid order is canceled after 30 minutes, and not before")
    func deadline() async throws {
        let (shop, order) = (Shop(), Order.example())
        try await shop.run { worker throws in
            try await worker.deliver(Order.Created(order))
            #expect(try await worker.advance(by: .seconds(1_700)).isEmpty)
            #expect(try await worker.advance(by: .seconds(100)) == [.done("Canceled")])
            #expect(shop[order.id].status == "canceled")
        }
    }

    @Test("an order that is handled long after its deadline waits once more")
    func lateDeadline() async throws {
        var order = Order.example()
        order.createdAt = (Timestamp.now + .seconds(-7_300)).text
        try await Shop()
            .run(["payment.deadline": "2h"]) { worker throws in
                try await worker.deliver(Order.Created(order))
                #expect("\(try await worker.advance(by: .seconds(3_500)))".contains("After an outage"))
                #expect(try await worker.advance(by: .seconds(100)) == [.done("Canceled")])
            }
    }

    @Test("a total of 0 that has a deadline from release 1.1.0 is shipped")
    func oldDeadline() async throws {
        let (shop, id) = (Shop(), Order.example().id)
        shop.change(id) { ($0.total, $0.payment) = (0, "paid") }
        try await shop.run { worker throws in
            try await worker.deliver(Deadline(orderID: id))
            try await worker.advance(by: .zero)
            #expect(shop[id].status == "shipped")
        }
    }

    private struct Refunded: EventPayload, Codable {
        static let eventType = "payment.refunded"
        var subject: String
    }

    @Test("the replayed payment of a canceled order mentions the refund that it has had since")
    func replayAfterRefund() async throws {
        let order = Order.example()
        try await Shop()
            .run([:]) { worker throws in
                try await worker.deliver(Order.Canceled.example(order))
                #expect(!"\(try await worker.deliver(Paid(subject: order.id), id: "pay"))".contains("earlier refund"))
                try await worker.deliver(Refunded(subject: order.id))
                #expect("\(try await worker.deliver(Paid(subject: order.id), id: "pay"))".contains("earlier refund"))
            }
    }

    @Test("a payment or refund that reaches the worker first is awaited", arguments: ["paid", "refunded"])
    func uncounted(result: String) async throws {
        let (shop, id) = (Shop(), Order.example().id)
        shop.change(id) { ($0.hasEvent, $0.isPaid) = (false, result == "refunded") }
        try await shop.run(["payment.require": "full"]) { worker throws in
            try await worker.deliver(Paid(subject: id))
            if result == "refunded" { try await worker.deliver(Refunded(subject: id)) }
            #expect("\(try await worker.advance(by: .zero))".contains("has not counted") && shop[id].bookings.isEmpty)
            shop.change(id) { ($0.hasEvent, $0.payment) = (true, result) }
            try await worker.advance(by: .zero)
            #expect(shop[id].bookings.count == (result == "paid" ? 1 : 0))
        }
    }

    @Test(
        "a partial payment is shipped only with payment.require any",
        arguments: [[:], ["payment.require": "any"], ["payment.require": "any", "shipping.manual": "true"]]
    )
    func partial(settings: [String: String]) async throws {
        let (shop, paid, unpaid) = (Shop(), Order.example(), Order.example())
        shop.change(paid.id) { $0.payment = "partial" }
        try await shop.run(settings) { worker throws in
            for order in [paid, unpaid] { try await worker.deliver(Order.Created(order)) }
            try await worker.deliver(Paid(subject: paid.id))
            try await worker.advance(by: .seconds(1_800))
            #expect(shop[paid.id].status == (settings == ["payment.require": "any"] ? "shipped" : "reserved"))
            #expect(shop[unpaid.id].status == "canceled")
        }
    }

    @Test("a booking waits while the carrier fails, and repeats its idempotency key")
    func carrierOutage() async throws {
        let (shop, order) = (Shop(), Order.example())
        shop.change(order.id) { $0.isPaid = true }
        shop.carrierStatus.withLock { $0 = .serviceUnavailable }
        shop.carrierReply.withLock { $0 = "Back soon" }
        try await shop.run { worker throws in
            try await worker.deliver(Paid(subject: order.id.uppercased()))
            try await worker.deliver(Order.Reserved.example(order))
            #expect(
                try await worker.advance(by: .zero).filter { $0 != .done("Reserved and paid") } == [
                    .postpone("the carrier returned 503: Back soon", after: .seconds(1))
                ]
            )
            shop.carrierStatus.withLock { $0 = .created }
            shop.carrierReply.withLock { $0 = nil }
            #expect(try await worker.advance(by: .zero) == [.done("The carrier is booked"), .done("Shipped")])
            let body = #"{"order_id":"\#(order.id)","reference":"W","items":[{"sku":"1","quantity":1,"price":5}]}"#
            #expect(shop[order.id].bookings == [body, body])
            #expect(shop[order.id].shipments == [#"{"tracking_number":"T-\#(order.id)"}"#])
        }
    }

    @Test(
        "a booked parcel is shipped with what can be read in the carrier's response",
        arguments: [
            ("", "{}"), ("\r\n", "{}"), ("{ }", "{}"),
            (#"{"tracking_number":9400111899223197428490}"#, #"{"tracking_number":"9400111899223197428490"}"#),
            (#"{"tracking_number":77,"tracking_url":"/t/77"}"#, #"{"tracking_number":"77"}"#),
            (#"{"tracking_url":"https://post.example/77"}"#, #"{"tracking_url":"https://post.example/77"}"#),
        ]
    )
    func carrierReply(reply: String, shipment: String) async throws {
        let (shop, order) = (Shop(), Order.example())
        shop.change(order.id) { $0.isPaid = true }
        shop.carrierReply.withLock { $0 = reply }
        try await shop.run { worker throws in
            try await worker.deliver(Paid(subject: order.id))
            try await worker.deliver(Order.Reserved.example(order))
            let missing = shipment.contains("number") ? "" : ", but the tracking number is missing"
            #expect(try await worker.advance(by: .zero).contains(.done("The carrier is booked\(missing)")))
            #expect(shop[order.id].shipments == [shipment] && shop[order.id].bookings.count == 1)
        }
    }

    @Test(
        "any other response of the carrier with the status 200 is a dead letter",
        arguments: [
            #"{"success":false,"error":"Invalid postcode"}"#, "<html>Log in</html>", "OK", "[]", "null",
            #"{"tracking_number":" ","tracking_url":""}"#, #"{"tracking_number":0,"tracking_url":"n/a"}"#,
        ]
    )
    func unclearCarrierReply(reply: String) async throws {
        let (shop, order) = (Shop(), Order.example())
        shop.change(order.id) { $0.isPaid = true }
        shop.carrierReply.withLock { $0 = reply }
        try await shop.run { worker throws in
            try await worker.deliver(Paid(subject: order.id))
            let results = try await worker.advance(by: .zero)
            #expect("\(results)".contains(/deadLetter.*may be booked/))
            #expect("\(results)".contains("orderctl ship \(order.id)"))
            #expect(shop[order.id].status == "reserved" && shop[order.id].bookings.count == 1)
        }
    }

    @Test("a payment for an order that data.retention has deleted is a dead letter")
    func expiredOrder() async throws {
        let worker = try await TestWorker(FulfillmentWorker.program, settings: ["shipping.manual": "false"])
        let old = UUIDv7(at: .now + .seconds(-86_400))
        try await worker.database.write { try RetentionHorizon.advance(.data, past: ["\(old)"], in: $0) }
        #expect(try await worker.deliver(Paid(subject: "\(old)")) == EventReceipts.expired)
    }

    @Test("a payment without an order's id is a dead letter")
    func withoutOrder() async throws {
        let worker = try await TestWorker(FulfillmentWorker.program, settings: ["shipping.manual": "false"])
        let result = try await worker.deliver(Paid(subject: "WEB-1"))
        #expect(result == .deadLetter("the subject of the payment is not the id of an order"))
    }

    @Test(
        "with events and deadlines in any order and with repeats, an order is shipped, canceled or refunded",
        arguments: 1...4
    )
    func anyOrder(seed: UInt64) async throws {
        var random = SeededGenerator(seed: seed, name: "fulfillment")
        let shop = Shop()
        try await shop.run { worker in
            for _ in 0..<25 { try await play(Order.example(), shop, worker, using: &random) }
        }
    }

    private func play(
        _ order: Order,
        _ shop: Shop,
        _ worker: TestWorker,
        using random: inout SeededGenerator
    ) async throws {
        let (isRejected, payments) = (Int.random(in: 0..<4, using: &random) == 0, Int.random(in: 0...2, using: &random))
        var waiting: [(id: String, event: any EventPayload)] = [
            ("created", Order.Created(order)),
            isRejected ? ("rejected", Order.Rejected.example(order)) : ("reserved", Order.Reserved.example(order)),
        ]
        if isRejected { shop.change(order.id) { $0.status = "rejected" } }
        var actions = Array(repeating: "pay", count: payments) + ["deadline", "deadline", "moment", "moment"]
        if Int.random(in: 0..<4, using: &random) == 0 { actions.append("cancel") }
        actions.shuffle(using: &random)
        var (refunds, steps) = (Set<String>(), [String]())
        var (announced, wasPaidInTime, wasCanceledByShop) = (isRejected, false, false)

        func advance(by seconds: Int) async throws {
            let mayBook = shop[order.id].isPaid && shop[order.id].status == "reserved"
            let before = shop[order.id].bookings.count
            try await worker.advance(by: .seconds(seconds))
            #expect(mayBook || shop[order.id].bookings.count == before, "\(steps)")
        }
        while true {
            if !announced, case let status = shop[order.id].status, status != "reserved" {
                announced = true
                waiting.append(
                    (status, status == "shipped" ? Order.Shipped.example(order) : Order.Canceled.example(order))
                )
            }
            if !waiting.isEmpty, actions.isEmpty || Bool.random(using: &random) {
                let index = Int.random(in: waiting.indices, using: &random)
                // A third of the deliveries is repeated later.
                let (id, event) =
                    Int.random(in: 0..<3, using: &random) == 0 ? waiting[index] : waiting.remove(at: index)
                steps.append(id)
                let result = try await worker.deliver(event, id: "\(order.id)/\(id)")
                if case .deadLetter(let reason) = result, reason.contains("refund") {
                    refunds.insert(id)
                } else {
                    #expect(!refunds.contains(id), "a repeated dead letter has another result: \(steps)")
                    #expect("\(result)".hasPrefix("done"), "\(steps)")
                }
            } else if let action = actions.popLast() {
                steps.append("<\(action)>")
                if action == "pay" {
                    if shop[order.id].status == "reserved" { wasPaidInTime = true }
                    shop.change(order.id) { $0.isPaid = true }
                    waiting.append(("pay-\(actions.count)", Paid(subject: order.id)))
                } else if action != "cancel" {
                    try await advance(by: action == "deadline" ? 1_800 : 0)
                } else if shop[order.id].status == "reserved" {
                    shop.change(order.id) { $0.status = "canceled" }
                    wasCanceledByShop = true
                }
            } else if steps.last != "<end>" {
                steps.append("<end>")
                try await advance(by: 1_800)
            } else {
                break
            }
        }

        let record = shop[order.id]
        let expected = isRejected ? "rejected" : wasPaidInTime && !wasCanceledByShop ? "shipped" : "canceled"
        #expect(record.status == expected, "\(steps)")
        #expect(record.shipments.count == (expected == "shipped" ? 1 : 0), "\(steps)")
        #expect(record.bookings.count <= 1 && record.cancellations <= 1, "\(steps)")
        #expect(refunds.isEmpty == (payments == 0 || expected == "shipped"), "\(steps)")
        #expect(refunds.count <= payments, "\(steps)")
        let timers: [String] = try await worker.query(sql: "SELECT type FROM event_timers", as: String.self)
        #expect(timers.isEmpty, "\(steps)")
    }
}
