import OrderEvents
import RabbitMQ
import TestSupport
import Testing

@testable import ServiceKit

@Suite("A filter on orders", .withoutDatabase)
struct OrderFilterTests {
    private func basket(customer: String? = "42") -> Order {
        var order = Order(
            id: "o1",
            customerID: customer,
            items: [
                Order.Item(sku: "PAN-1", quantity: 1, price: Money(minorUnits: 2_000)),
                Order.Item(sku: "7", quantity: 5, price: Money(minorUnits: 150)),
            ],
            total: Money(minorUnits: 2_750),
            currency: "EUR",
            createdAt: "2026-03-04T05:06:07.000Z"
        )
        order.reference = "W-9"
        order.metadata = JSONObject(members: [("gift", .bool(true))])
        return order
    }

    private func envelope(_ type: String, version: Int, _ body: [UInt8], subject: String? = nil) throws -> EventEnvelope
    {
        try EventEnvelope(
            Delivery(
                tag: DeliveryTag(epoch: 1, number: 1),
                wasRedelivered: false,
                exchange: "",
                routingKey: "",
                properties: MessageProperties(
                    headers: ["event-version": .int64(Int64(version))],
                    correlationID: subject,
                    messageID: "1",
                    type: type
                ),
                body: body
            )
        )
    }

    /// The results for the creation, the rejection and the cancellation.
    private func results(_ expression: String, _ order: Order) throws -> [Bool] {
        let shortage = Order.Shortage(sku: "7", name: "Lid", quantity: 5, remaining: 2)
        let events: [any EventPayload] = [
            Order.Created(order), Order.Rejected(order, shortages: [shortage], rejectedAt: .now),
            Order.Canceled(order, createdEventID: "e1", reason: "late", canceledAt: .now),
        ]
        let filter = try EventFilter(expression)
        return try events.map {
            filter.accepts(try envelope(type(of: $0).eventType, version: $0.encodedEventVersion, $0.json()))
        }
    }

    @Test(
        "selects all events of a short order, and of a basket with the same line",
        arguments: [
            "product_id == 7", "body.product_id in [7, 8]", "product_id != 8", "!(product_id == 8)", "has(product_id)",
            "user_id == 42", "body.user_id < 100", "product_id == 7 && quantity >= 5 && price == 1.5", "has(price)",
            #"sku == "7""#, #"customer_id == "42""#, #"currency == "EUR""#, #"items contains "7""#, "units >= 5",
            "discount == 0", #"created_at > "2020""#, #"body.id == "o1""#,
        ]
    )
    func alike(expression: String) throws {
        var short = basket()
        short.items.removeFirst()
        short.total = short.items[0].total
        short.isShort = true
        #expect(try results(expression, short) == [true, true, true])
        #expect(try results("!(\(expression))", short) == [false, false, false])
        #expect(try results(expression, basket()) == [true, true, true])
    }

    @Test(
        "selects a basket if one line meets all conditions",
        arguments: [
            (#"sku startsWith "PAN""#, true), (#"sku == "pan-1""#, false), (#"sku == "PAN-1" && quantity > 1"#, false),
            ("product_id == 8", false), ("product_id != 7", true), ("!(product_id in [7])", true),
            ("product_id > 100", true), ("quantity == 6", false), ("units == 6", true),
            (#"items contains "7" && items contains "PAN-1""#, true), (#"!(items contains "7")"#, false),
            (#"items contains "PAN""#, false), (#"reference == "W-9" && has(metadata) && metadata.gift"#, true),
        ]
    )
    func lines(expression: String, isSelected: Bool) throws {
        #expect(try Set(results(expression, basket())) == [isSelected])
    }

    @Test("does not skip guests and text ids because they have no number", arguments: [nil, "K-1", "042"])
    func customers(id: String?) throws {
        for (expression, isSelected) in [
            ("user_id != 42", true), ("user_id < 10", true), ("!(user_id < 10)", true), ("user_id == 42", false),
            ("user_id in [42]", false), (#"customer_id != "42""#, true), ("has(customer_id)", id != nil),
            ("has(user_id)", id != nil), ("user_id < 10 && total > 100", false),
        ] {
            #expect(try Set(results(expression, basket(customer: id))) == [isSelected], "\(expression)")
        }
    }

    @Test("has the fields of a rejection and of a cancellation only in that event")
    func ownFields() throws {
        #expect(try results(#"product_name == "Lid" && remaining == 2"#, basket()) == [false, true, false])
        #expect(try results(#"reason == "late""#, basket()) == [false, false, true])
    }

    @Test("selects a reservation and a shipment together with the order", arguments: ["7", "none"])
    func laterEvents(sku: String) throws {
        let filter = try EventFilter(#"sku == "\#(sku)" && units > 0"#)
        let reserved = Order.Reserved(basket(), createdEventID: "e1", reservedAt: .now)
        let shipped = Order.Shipped(basket(), createdEventID: "e1", shippedAt: .now)
        #expect(try filter.accepts(envelope("order.reserved", version: 1, reserved.json())) == (sku == "7"))
        #expect(try filter.accepts(envelope("order.shipped", version: 1, shipped.json())) == (sku == "7"))
    }

    @Test(
        "lets a payment pass a condition on a field that only its order has",
        arguments: [
            ("total >= 100", true), (#"sku == "7""#, true), (#"metadata.country == "NO""#, true), ("has(email)", true),
            (#"currency == "EUR""#, false), ("body.amount > 10", false),
            (#"total >= 100 && type == "order.created""#, false),
        ]
    )
    func payment(expression: String, isSelected: Bool) throws {
        let body = Array(#"{"amount":5,"currency":"GBP"}"#.utf8)
        let payment = try envelope("payment.completed", version: 1, body, subject: UUIDv7.next().description)
        #expect(try EventFilter(expression).accepts(payment) == isSelected)
    }

    @Test("lets an invalid basket pass, and reads other events as they are")
    func otherBodies() throws {
        let body = Array(#"{"items":[],"sku":5}"#.utf8)
        #expect(try EventFilter("product_id == 1").accepts(envelope("order.created", version: 2, body)))
        #expect(try EventFilter("body.sku == 5 && !has(price)").accepts(envelope("parcel.sent", version: 2, body)))
    }

    @Test(
        "has a warning if it excludes baskets or cancellations by their attributes",
        arguments: [
            ("version == 1", 1), (#"type == "order.created""#, 1), ("headers.version == 1", 0),
            (#"type in ["order.created", "order.canceled"]"#, 0),
        ]
    )
    func warnings(expression: String, count: Int) {
        var reader = SettingsReader(
            SettingsSources(program: "shop", arguments: [], environment: ["WORKER_FILTER": expression])
        )
        #expect(EventFilter(reading: &reader) != nil)
        #expect(reader.warnings.count == count)
    }
}
