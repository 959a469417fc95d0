import Hummingbird
import OrderEvents
import Testing

@testable import OrderService
@testable import ServiceKit

@Suite("Baskets as shop systems send them")
struct ShopInputTests {
    private func basket(_ members: String = #""name":null"#, quantity: String = "2") -> String {
        #"{"items":[{"sku":"PAN","quantity":\#(quantity),"price":"12.10"}],\#(members)}"#
    }

    private func read(_ body: String) throws -> (draft: OrderDraft?, errors: [String]) {
        var errors: [HTTPProblem.InvalidField] = []
        let draft = OrderDraft(try JSONValue(Array(body.utf8)), defaultCurrency: "EUR", errors: &errors)
        return (draft, errors.map { "\($0.name) \($0.message)" })
    }

    @Test("included tax is not added, is stored, and is part of the order that a key stands for")
    func includedTax() async throws {
        let rig = try await OrderRig()
        let (amounts, key): (String, HTTPFields) = (#""shipping":3,"discount":1,"tax":4.2"#, [.idempotencyKey: "k"])
        let body = basket(amounts + #","tax_included":true"#)
        let placed = try await rig.post(body, headers: key)
        let expected = #""tax":4.2,"tax_included":true,"discount":1,"total":26.2,"#
        #expect(placed.body.contains(expected))
        #expect(try await rig.post(body, headers: key).body == placed.body)
        #expect(try await rig.post(basket(amounts), headers: key).status == 422)
        #expect(try await rig.send(.post, "/orders/\(placed.orderID)/cancel").body.contains(expected))
        let events = try await rig.log.events(EventLog.Query()).elements
        #expect(events.map { String(decoding: $0.event.body, as: UTF8.self).contains(expected) } == [true, true])
    }

    @Test("the key of an order that was stored without the column still repeats its response")
    func earlierKey() async throws {
        let rig = try await OrderRig()
        let key: HTTPFields = [.idempotencyKey: "k"]
        let placed = try await rig.post(basket(#""tax":1"#), headers: key)
        _ = try await rig.database.write { try $0.execute(sql: "UPDATE orders SET is_tax_included = NULL") }
        let same = basket(#""tax":1,"tax_included":false,"metadata":[]"#, quantity: #""2""#)
        #expect(try await rig.post(same, headers: key).body == placed.body)
    }

    @Test("an error suggests tax_included only if that explains the total")
    func taxErrors() throws {
        let sum = "but lines + shipping + tax - discount is 28.40"
        let cases = [
            #""tax":4.2,"total":24.2"#:
                #"total is 24.20, \#(sum); if the prices include the tax, send "tax_included": true"#,
            #""tax":4.2,"total":25"#: "total is 25.00, \(sum)",
            #""tax":4.2,"total":28.4,"tax_included":true"#:
                #"total is 28.40, but lines + shipping - discount is 24.20; the total fits without "tax_included", so the prices seem to be net"#,
            #""prices_include_tax":true"#: "prices_include_tax is not a known member",
            #""tax":24.21,"tax_included":true"#: "tax must not exceed lines + shipping, which include it",
            #""tax_included":"no""#: "tax_included must be true or false",
            #""taxes_included":true"#: "taxes_included is not a known member; did you mean tax_included?",
        ]
        for (members, error) in cases { #expect(try read(basket(members)).errors == [error]) }
    }

    @Test(
        "a total may differ by half of the smallest unit for each unit and charge, but by at most 100",
        arguments: [
            (3, "10.08", #""tax":5.75"#, ["35.97", "36.00", "36.01"], ["35.96", "36.02", "37.00"]),
            (100, "0.05", #""tax":0.33"#, ["5.01", "5.33"], ["5.00"]),
            (1, "10.08", #""tax":0"#, ["10.08"], ["10.07", "10.09"]),
            (1, "10.08", #""tax":1,"tax_included":true"#, ["10.08"], ["10.09"]),
            (1, "10.08", #""discount":10.09"#, ["0.00"], ["0.01"]),
            (9_000, "0.01", #""tax":0"#, ["89.00", "91.00"], ["88.99", "91.01"]),
            (3, "101", #""currency":"JPY","tax":30"#, ["331.00", "335.00"], ["330", "336", "333.5"]),
        ] as [(Int, String, String, [String], [String])]
    )
    func rounding(quantity: Int, price: String, members: String, accepted: [String], refused: [String]) throws {
        for total in accepted + refused {
            let body =
                #"{"items":[{"sku":"A","quantity":\#(quantity),"price":\#(price)}],\#(members),"total":\#(total)}"#
            #expect(try read(body).draft?.order.total.decimalText == (accepted.contains(total) ? total : nil))
        }
    }

    @Test("other spellings give the same order or an error, and never another order")
    func spellings() throws {
        let plain =
            #"{"items":[{"sku":"A","quantity":3,"price":10.08}],"tax":5.75,"total":36,"currency":"EUR","email":"a@b.example"}"#
        let expected = try #require(try read(plain).draft).order
        let variants = [
            "10.08": [
                #""10.08""#, "1008e-2", "10.080", #""10,08""#, #"" 10.08""#, #""€10.08""#, #""1 0.08""#, "10.084",
            ],
            "36": ["36.0", #""36.00""#, "3.6E1", #""36,00""#, #""36.000,00""#, #""+36""#, #""0x24""#, "3600"],
            #""EUR""#: [#"" EUR""#, #""eur ""#, #""E UR""#, #"" ""#, #""€""#],
            #""total""#: [#""Total""#, #""total ""#],
            #""a@b.example""#: [#"" a@b.example ""#, #""a @b.example""#, #""a@b.example\n""#],
        ]
        var accepted = 0
        for (original, others) in variants {
            for other in others {
                guard let order = try read(plain.replacing(original, with: other)).draft?.order else { continue }
                #expect(order == expected, "\(other)")
                accepted += 1
            }
        }
        #expect(accepted == 9)
    }

    @Test("an integer may be text, unless it is ambiguous")
    func integers() throws {
        for text in ["12", "12.0", "12.00", "12.0000"] {
            #expect(try read(basket(quantity: "\"\(text)\"")).draft?.order.units == 12, "\(text)")
        }
        for text in ["", "0", "-1", "+1", "012", "1.5", "1.", "1.000", "1,000", "1e2", "2 kg", "٣", "1000001"] {
            let errors = try read(basket(quantity: "\"\(text)\"")).errors
            #expect(errors == ["items[0].quantity must be an integer from 1 to 1000000"], "\(text)")
        }
        #expect(try read(basket(#""user_id":"41""#)).draft?.order.customerID == "41")
    }

    @Test("only an empty array counts as missing metadata")
    func metadata() throws {
        let draft = try #require(try read(basket(#""metadata":[]"#)).draft)
        #expect(draft.order.metadata == nil)
        #expect(try read(basket(#""metadata":["gift"]"#)).errors.count == 1)
    }

    @Test("an unusable telephone number is ignored if the basket has an email address")
    func phone() async throws {
        let rig = try await OrderRig()
        let email = #""email":"bo@shop.example""#
        for phone in [#""030 123456 ext. 7""#, #""n/a""#, "30123456", "false"] {
            let body = basket(#"\#(email),"phone":\#(phone)"#)
            #expect(try await rig.post(body).body.hasSuffix(#""ignored":["phone"]}"#), "\(phone)")
            #expect(try read(body).draft?.order.phone == nil)
            #expect(try read(basket(#""phone":\#(phone)"#)).errors == ["phone \(Contact.phoneRule)"])
        }
        let valid = try #require(try read(basket(#"\#(email),"phone":"030 123456""#)).draft)
        #expect(valid.order.phone == "030 123456" && valid.ignored.isEmpty)
    }
}
