import FoundationEssentials
import OrderEvents
import Testing

@Suite("The events of this package")
struct EventTests {
    private static let order = ShortOrderCreated(
        id: "01890a5d-ac96-774b-bcce-b302099a8057",
        userID: 123,
        productID: 1,
        quantity: 2,
        price: Money(minorUnits: 99_999),
        total: Money(minorUnits: 199_998),
        createdAt: "2026-01-02T03:04:05.678Z"
    )
    private static let orderText =
        #"{"id":"01890a5d-ac96-774b-bcce-b302099a8057","user_id":123,"product_id":1,"quantity":2,"#
        + #""price":999.99,"total":1999.98,"currency":"USD","created_at":"2026-01-02T03:04:05.678Z"}"#

    private func read(_ text: String) throws -> ShortOrderCreated {
        try ShortOrderCreated(json: Array(text.utf8), version: 1)
    }

    @Test("have these bytes on the wire")
    func wire() {
        #expect(String(decoding: Self.order.json(), as: UTF8.self) == Self.orderText)
        var order = Self.order
        order.email = "a@b.co"
        order.phone = "+1 555"
        let contact = #","email":"a@b.co","phone":"+1 555"}"#
        #expect(String(decoding: order.json(), as: UTF8.self) == Self.orderText.dropLast() + contact)
        let rejection = ShortOrderRejected(
            order,
            productName: "Laptop",
            remaining: 1,
            rejectedAt: Timestamp(milliseconds: 1_767_323_045_678)
        )
        #expect(
            String(decoding: rejection.json(), as: UTF8.self)
                == #"{"order_id":"01890a5d-ac96-774b-bcce-b302099a8057","user_id":123,"product_id":1,"#
                + #""product_name":"Laptop","quantity":2,"remaining":1,"total":1999.98,"currency":"USD","#
                + #""rejected_at":"2026-01-02T03:04:05.678Z""# + contact
        )
        #expect(order.subject == order.id && rejection.subject == order.id)
    }

    @Test("are read as they were written, even with unusual characters")
    func roundTrip() throws {
        var order = Self.order
        order.email = "ann\"o'hara\\@exämple.org"
        order.phone = "+1\t555\u{1}"
        #expect(try ShortOrderCreated(json: order.json(), version: 1) == order)
        let rejection = ShortOrderRejected(order, productName: "漢", remaining: 0, rejectedAt: .now)
        #expect(try ShortOrderRejected(json: rejection.json(), version: 1) == rejection)
    }

    @Test("are read exactly; unknown members are ignored")
    func exactness() throws {
        let order = try read(
            """
            {"id":"x","user_id":9007199254740993,"product_id":1,"quantity":1,"price":70000000000000.07,
            "total":0.1e1,"currency":"USD","created_at":"now","email":null,"later":{"a":[1]}}
            """
        )
        #expect(order.userID == 9_007_199_254_740_993)
        #expect(order.price == Money(minorUnits: 7_000_000_000_000_007))
        #expect(order.total == Money(minorUnits: 100))
        #expect(order.email == nil)
        for (number, expected) in [
            ("9007199254740993.0", 9_007_199_254_740_993), ("9.007199254740993e15", 9_007_199_254_740_993),
            ("9223372036854775807", .max), ("-9223372036854775808", .min), ("-0", 0), ("2e0", 2),
        ] as [(String, Int64)] {
            #expect(try read(Self.orderText.replacing("123", with: number)).userID == expected)
        }
    }

    @Test(
        "are refused with the name of the field",
        arguments: [
            (#""user_id":123,"#, "", "user_id is missing"),
            ("123", "0.99999999999999999999", "user_id is not an integer"),
            ("123", "1.0000000000000000000001", "user_id is not an integer"),
            ("123", "1e-400", "user_id is not an integer"),
            ("123", "1e400", "user_id is not an integer"),
            ("123", "9223372036854775808", "user_id is not an integer"),
            ("123", "-9223372036854775809", "user_id is not an integer"),
            ("123", "true", "user_id is not an integer"),
            ("123", "\"1\"", "user_id is not an integer"), ("123", "null", "user_id is not an integer"),
            ("999.99", "0.001", "price is not an amount with at most two decimals"),
            ("999.99", "\"1\"", "price is not an amount with at most two decimals"),
            ("\"USD\"", "5", "currency is not a string"), ("}", ",\"phone\":5}", "phone is not a string"),
            (orderText, "[]", "The body is not a JSON object."), (orderText, "", "The body is empty."),
        ] as [(String, String, String)]
    )
    func refused(part: String, replacement: String, reason: String) throws {
        let text = Self.orderText.replacing(part, with: replacement)
        try #require(text != Self.orderText)
        #expect(throws: UndecodableEvent(reason)) { try read(text) }
    }

    @Test("an order is logged without its id and personal data")
    func summary() {
        var order = Self.order
        order.email = "a@b.co"
        #expect(
            order.summary
                == #"{"user_id": 123, "product_id": 1, "quantity": 2, "price": 999.99, "total": 1999.98, "#
                + #""currency": "USD", "created_at": "2026-01-02T03:04:05.678Z"}"#
        )
    }
}

@Suite("Events that conform to Codable")
struct CodableEventTests {
    private struct Ping: EventPayload, Codable, Equatable {
        static let eventType = "ping"
        var number: Int
    }

    /// An event whose first version contained an amount in whole units, as text.
    private struct Paid: EventPayload, Decodable {
        static let eventType = "paid"
        static let eventVersion = 2
        let cents: Int

        private struct First: Decodable {
            let amount: String
        }

        init(json body: [UInt8], version: Int) throws {
            if version == 2 {
                self = try Self(eventBody: body)
            } else if let amount = Int(try First(eventBody: body).amount) {
                cents = amount * 100
            } else {
                throw UndecodableEvent("amount is not an integer")
            }
        }

        func json() -> [UInt8] { [] }
    }

    @Test("need no more than a type")
    func defaults() throws {
        #expect(try Ping(json: Ping(number: 1).json(), version: 1) == Ping(number: 1))
        #expect(Ping.eventVersion == 1 && Ping(number: 1).subject.isEmpty)
        #expect(throws: UndecodableEvent("version 2 of ping is not supported")) {
            try Ping(json: Array(#"{"number":1}"#.utf8), version: 2)
        }
    }

    @Test("can read older versions")
    func versions() throws {
        #expect(try Paid(json: Array(#"{"cents":250}"#.utf8), version: 2).cents == 250)
        #expect(try Paid(json: Array(#"{"amount":"7"}"#.utf8), version: 1).cents == 700)
        #expect(throws: UndecodableEvent("amount is missing")) {
            try Paid(json: Array("{}".utf8), version: 1)
        }
    }

    @Test("may contain many digits in text, in exponents, and in many short numbers")
    func digits() throws {
        let long = String(repeating: "1", count: 100)
        let most = String(repeating: "9", count: 38)
        let body =
            #"{"x":\#(most),"number":1e0\#(long.replacing("1", with: "0")),"\#(long)":["\#(long)",11,1e1]}"#
        #expect(try Ping(json: Array(body.utf8), version: 1).number == 1)
    }

    @Test(
        "are refused if the body does not fit, with a reason that contains none of its values",
        arguments: [
            "", "not JSON secret", #"{"number":"secret"}"#, #"{"secret":1}"#, #"{"number":null}"#, "[]",
            #"{"number":1e99}"#,
            "\u{0}", "{\"number\":1", #"{"number":1.000000000000000000000000000000000000001}"#,
            #"{"x":[{"\"e":"9"},-1234567890123456789012345678901234567890e-39],"number":1}"#,
            // UTF-16, which JSONDecoder accepts.
            "{\u{0}\"\u{0}n\u{0}u\u{0}m\u{0}b\u{0}e\u{0}r\u{0}\"\u{0}:\u{0}1\u{0}}\u{0}",
        ]
    )
    func refused(body: String) {
        let error = #expect(throws: UndecodableEvent.self) { try Ping(json: Array(body.utf8), version: 1) }
        #expect(error?.description.isEmpty == false && error?.description.contains("secret") == false)
    }
}
