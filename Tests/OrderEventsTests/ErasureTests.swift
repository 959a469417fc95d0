import OrderEvents
import Testing

@Suite("Erasure")
struct ErasureTests {
    private let erasure: Erasure = Erasure(customerID: "7", email: "Änne@home.example")

    @Test(
        "an address is found in any letter case, but not as a part of another one",
        arguments: [
            ("550 <äNNE@HOME.example>: unknown", "550 <[erased]>: unknown"),
            ("Write to änne@home.example.", "Write to [erased]."),
            ("to=änne@home.example,b@home.example", "[erased],b@home.example"),
            ("j.änne@home.example änne@home.example.org", "j.änne@home.example änne@home.example.org"),
            (
                "d'änne@home.example, 'änne@home.example', to='änne@home.example'",
                "d'änne@home.example, [erased]', [erased]'"
            ),
            ("@@ 2 @ 5.00 @", "@@ 2 @ 5.00 @"),
        ]
    )
    func texts(text: String, expected: String) {
        #expect(erasure.redacted(text) == expected)
    }

    @Test(
        "own events lose their personal members, and others only the mention",
        arguments: [
            (#"{"user_id":7,"phone":"12345","total":1.50}"#, #"{"user_id":7,"total":1.50,"erased":true}"#),
            (
                #"{"email":"ÄNNE@home.example","reason":"x","items":[{"name":"Lamp"}]}"#,
                #"{"items":[{"name":"Lamp"}],"erased":true}"#
            ),
            (#"{"email":"王änne@home.example"}"#, #"{"email":"王änne@home.example"}"#),
            (#"{"customer_id":"07","name":"B"}"#, #"{"customer_id":"07","name":"B"}"#),
            (
                #"{"name":"B","metadata":{"name":"Änne","email":"änne@home.example","wrap":true}}"#,
                #"{"name":"B","metadata":{"name":"[erased]","email":"[erased]","wrap":true}}"#
            ),
        ]
    )
    func events(body: String, expected: String) throws {
        let erased = erasure.applied(to: try JSONValue(Array(body.utf8)))
        #expect(String(decoding: erased.bytes, as: UTF8.self) == expected)
        #expect(erasure.applied(to: erased) == erased)
    }

    @Test("all events of an erased order have the mark", arguments: [true, false])
    func mark(isShort: Bool) throws {
        let price = Money(minorUnits: 100)
        var order = Order(
            ShortOrderCreated(id: "o", userID: 7, productID: 1, quantity: 1, price: price, total: price, createdAt: "")
        )
        order.isShort = isShort
        order = try erasure.applied(to: order)
        func copy<Event: EventPayload>(_ event: Event) throws -> Event {
            try Event(json: event.json(), version: event.encodedEventVersion)
        }
        let shortage = Order.Shortage(sku: "1", name: "Lamp", quantity: 1, remaining: 0)
        #expect(try copy(Order.Created(order)).isErased && order.isShort == isShort)
        #expect(try copy(Order.Rejected(order, shortages: [shortage], rejectedAt: .now)).isErased)
        #expect(try copy(Order.Canceled(order, createdEventID: "e", canceledAt: .now)).isErased)
    }
}
