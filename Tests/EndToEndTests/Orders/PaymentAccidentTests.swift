import BrokerNode
import Curl
import OrderEvents
import TestSupport
import Testing

@Suite("Accidents with payments", .serialized, .broker)
struct PaymentAccidentTests {
    private static let types = ["EVENT_TYPES": "order.reserved,payment.completed,payment.refunded"]
    private static let workers = ["--notification-workers", "0", "--analytics-workers", "0"]

    @Test("a worker that is added later ships exactly what is paid, and the tools report the rest")
    func accidents() async throws {
        try await PythonServer.runEndpoint { carrier in
            let settings = [
                "CARRIER_URL": "http://127.0.0.1:\(carrier.port)/api", "CARRIER_RATE": "100", "PAYMENT_REQUIRE": "full",
            ]
            try await OrderSystem.run(Self.workers, environment: Self.types.merging(settings) { $1 }) { system in
                try await shipTwice(system)
                try await replay(system)
                try await refundBeforeBooking(carrier, system)
                let shipped = try await [system.order("voucher", total: 0), split(system), double(system)]
                try await otherCurrency(system)
                try await unknownAndForged(system)
                try await system.expect("voucher", "shipped", "paid (")
                #expect(try carrier.deliveries().filter { $0.status == 200 }.map(\.id).sorted() == shipped)
                try await wrongSum(system)
            }
        }
    }

    private func shipTwice(_ system: OrderSystem) async throws {
        let id = try await system.order("packed")
        try await system.pay("packed")
        try await system.expect("packed", "reserved")
        let list = try await system.orderctl("orders", "--status", "reserved", "--payment", "paid", "--csv").output
        #expect(list.contains(/,payment_status,paid,refunded\n.*,packed,.*,paid,49.00,0.00/), "\(list)")
        #expect(try await system.orderctl("show", "packed", "--personal").output.contains(/metadata.city +Bath/))
        for (number, text) in [("1", "is shipped."), ("1", "is shipped."), ("2", "ignored: tracking_number.")] {
            #expect(try await system.orderctl("ship", id, "--tracking-number", number).output.hasSuffix(text))
        }
    }

    private func replay(_ system: OrderSystem) async throws {
        try await system.order("open")
        try await system.expect("open", "reserved")
        _ = try await system.orderctl("scale", "fulfillment=1")
        try await eventually("fulfillment has a queue") {
            try await system.management("GET", "queues/{vhost}/fulfillment/bindings").text.contains("orders.events")
        }
        for type in ["order.created", "order.reserved", "payment.completed"] {
            _ = try await system.orderctl("events", "replay", "--to", "fulfillment", "--type", type)
        }
        try await system.expect("open", "reserved", "gets no deadline")
        try await system.expect("packed", "shipped", "Not booked: the order is shipped")
    }

    private func refundBeforeBooking(_ carrier: PythonServer, _ system: OrderSystem) async throws {
        try carrier.control(#"{"status":503,"only":"\#(await system.order("refunded"))"}"#)
        try await system.pay("refunded")
        try await eventually("the carrier has refused it") { try !carrier.deliveries().isEmpty }
        try await system.pay("refunded", type: "refunded")
        try await system.expect("refunded", "reserved", "Not booked: the payment is refunded")
    }

    private func split(_ system: OrderSystem) async throws -> String {
        let id = try await system.order("split")
        try await system.pay("split", #"{"amount":5}"#)
        try await system.expect("split", "reserved", "Not booked: the payment is partial")
        try await system.publishPayment("rest", of: id, to: "orders.events")
        try await system.expect("split", "shipped", "paid (49.00")
        return id
    }

    private func double(_ system: OrderSystem) async throws -> String {
        let id = try await system.order("double")
        for _ in 1...2 { try await system.pay("double") }
        try await system.expect("double", "shipped", "refund_due")
        #expect(try await system.orderctl("doctor").output.contains("a refund is due for 1 order"))
        try await system.pay("double", #"{"amount":49}"#, type: "refunded")
        try await system.expect("double", "shipped", "paid (98.00")
        return id
    }

    private func otherCurrency(_ system: OrderSystem) async throws {
        try await system.order("euro")
        try await system.pay("euro", #"{"amount":49,"currency":"EUR"}"#)
        try await system.expect("euro", "reserved", "Not booked: the payment is partial")
        try await system.change("order-service", "UPDATE orders SET accepted_ms = 1 WHERE reference = 'euro'")
        let doctor = try await system.orderctl("doctor").output
        #expect(doctor.contains("partial after an hour for 1 order") && !doctor.contains("refund is due"), "\(doctor)")
    }

    private func unknownAndForged(_ system: OrderSystem) async throws {
        let id = try await system.order("forged")
        _ = try await system.orderctl("events", "publish", "payment.completed", "--subject", "\(UUIDv7.next())")
        try await system.host.manage("PUT", "exchanges/{vhost}/analytics.own", #"{"type":"fanout"}"#)
        try await system.host.manage("POST", "bindings/{vhost}/e/analytics.own/e/orders.outcomes", "{}")
        for exchange in ["orders.outcomes", "analytics.own"] {
            try await system.publishPayment(exchange, of: id, to: exchange)
        }
        try await eventually("all three are dead letters") {
            let errors = try await system.deadLetters(of: "order-service").compactMap(\.error)
            return errors.count { $0.contains("only outcomes") } == 2
                && errors.count { $0.contains("no order has") } == 1
        }
        try await system.expect("forged", "reserved", "unpaid (")
    }

    private func wrongSum(_ system: OrderSystem) async throws {
        #expect(try await system.orderctl("audit").exit == .code(0))
        try await system.change("order-service", "UPDATE orders SET paid_minor = 500 WHERE reference = 'split'")
        let audit = try await system.orderctl("audit")
        #expect(audit.exit == .code(1) && audit.output.contains("sums are 5.00 paid"), "\(audit.output)")
    }

    @Test("the example posts Stripe's payments and refunds")
    func stripe() async throws {
        let system = try await LooseSystem()
        let settings = Self.types.merging(["RABBITMQ_URL": "amqp://127.0.0.1:1/", "OUTBOX_LIMIT": "12"]) { $1 }
        try await system.run("order-service", settings) { _, address in
            try await Scenario.run(
                "stripe_example",
                address,
                system.directory.text,
                python: Scenario.pythonWithPackages,
                within: .seconds(60)
            )
        }
    }
}

extension OrderSystem {
    @discardableResult
    fileprivate func order(_ reference: String, total: Int = 49) async throws -> String {
        let items = #"[{"sku":"2","quantity":1,"price":\#(total)}]"#
        return try await place(#"{"reference":"\#(reference)","metadata":{"city":"Bath"},"items":\#(items)}"#)
            .accepted()
    }

    fileprivate func pay(_ reference: String, _ data: String = "{}", type: String = "completed") async throws {
        let run = try await orderctl("events", "publish", "payment.\(type)", "--reference", reference, "--data", data)
        try #require(run.exit == .code(0), "\(run.error)")
    }

    fileprivate func publishPayment(_ id: String, of order: String, to exchange: String) async throws {
        let headers = #"{"cloudEvents_type":"payment.completed","cloudEvents_subject":"\#(order)"}"#
        try await host.publish(#"{"amount":44}"#, to: exchange, properties: ["message_id": id], headers: headers)
    }

    fileprivate func expect(_ reference: String, _ status: String, _ text: String = "status") async throws {
        try await eventually(within: .seconds(90), every: .milliseconds(300), "\(reference) is \(status): \(text)") {
            let shown = try await orderctl("show", reference).output
            return shown.firstMatch(of: /\nstatus +(\w+)/)?.1 == status[...] && shown.contains(text)
        }
    }
}
