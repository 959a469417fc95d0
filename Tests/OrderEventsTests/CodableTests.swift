import FoundationEssentials
import OrderEvents
import Testing

@Suite("Codable")
struct CodableTests {
    private struct Invoice: EventPayload, Codable, Equatable {
        static let eventType = "invoice.issued"
        var id: UUIDv7
        var at: Timestamp
        var amount: Money
    }

    private static let short = ShortOrderCreated(
        id: "0190a8c0-0000-7000-8000-000000000001",
        userID: 7,
        productID: 1,
        quantity: 3,
        price: Money(minorUnits: 10),
        total: Money(minorUnits: 30),
        createdAt: "2026-01-02T03:04:05.678Z"
    )

    private static var basket: Order {
        let items = [Order.Item(sku: "A/1", name: "Café", quantity: 2, price: Money(minorUnits: 99_999))]
        var order = Order(
            id: "o",
            customerID: nil,
            items: items,
            total: items[0].total,
            currency: "GBP",
            createdAt: "t"
        )
        order.metadata = JSONObject(members: [
            ("gift_wrap", .array([.bool(true), .null, .number("0.1"), .string("1")]))
        ])
        return order
    }

    private func invoice(amount: String) -> [UInt8] {
        Array(#"{"amount":\#(amount),"at":"2026-01-02T03:04:05.678Z","id":"\#(Self.short.id)"}"#.utf8)
    }

    @Test(
        "amounts are exact",
        arguments: ["0", "0.07", "-0.05", "999.99", "10", "92233720368547758.07", "-92233720368547758.08"]
    )
    func exact(amount: String) throws {
        let event = try Invoice(json: invoice(amount: amount), version: 1)
        #expect(try event.amount == Money.parse(amount))
        #expect(try event.json() == invoice(amount: amount))
    }

    @Test("an amount is never rounded", arguments: ["0.001", "1e30", "\"1.00\"", "true"])
    func invalid(amount: String) {
        #expect(throws: UndecodableEvent("amount: invalid value")) {
            try Invoice(json: invoice(amount: amount), version: 1)
        }
    }

    @Test("events have the members of their messages, whatever the strategy for keys")
    func events() throws {
        func check<Event: EventPayload & Codable & Equatable>(_ event: Event) throws {
            let (encoder, decoder) = (JSONEncoder(), JSONDecoder())
            decoder.keyDecodingStrategy = .convertFromSnakeCase
            let message = try Event(json: event.json(), version: event.encodedEventVersion)
            #expect(try decoder.decode(Event.self, from: Data(event.json())) == message)
            #expect(try Event(json: [UInt8](encoder.encode(event)), version: event.encodedEventVersion) == message)
        }
        let shortages = [Order.Shortage(sku: "1", name: "Lamp", quantity: 3, remaining: 0)]
        for order in [Order(Self.short), Self.basket] {
            try check(Order.Created(order))
            try check(Order.Canceled(order, createdEventID: "e", reason: "late", canceledAt: .now))
            try check(Order.Rejected(order, shortages: shortages, rejectedAt: .now))
            #expect(try JSONDecoder().decode(Order.self, from: JSONEncoder().encode(order)) == order)
        }
        try check(Self.short)
        try check(ShortOrderRejected(Self.short, productName: "Lamp", remaining: 0, rejectedAt: .now))
    }

    @Test("a number that would be rounded is an error", arguments: ["1e400", "0." + String(repeating: "1", count: 50)])
    func longNumber(text: String) {
        #expect(throws: EncodingError.self) { try JSONEncoder().encode([JSONValue.number(text)]) }
    }
}
