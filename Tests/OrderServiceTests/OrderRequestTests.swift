import OrderEvents
import TestSupport
import Testing

@testable import OrderService
@testable import ServiceKit

@Suite("Validation of orders", .withoutDatabase)
struct OrderRequestTests {
    private func errors(_ json: String) throws -> [String] {
        var errors: [HTTPProblem.InvalidField] = []
        let draft = OrderDraft(try JSONValue(Array(json.utf8)), defaultCurrency: "USD", errors: &errors)
        #expect((draft == nil) == !errors.isEmpty)
        return (errors + (draft?.conflicts ?? [])).map { "\($0.name) \($0.message)" }
    }

    private func order(_ field: String, _ value: String) -> String {
        let fields = ["user_id": "1", "product_id": "1", "quantity": "1", "price": "1"]
            .merging([field: value]) { $1 }
        return "{\(fields.map { "\"\($0.key)\":\($0.value)" }.joined(separator: ","))}"
    }

    @Test("all errors are reported together, in the order of the fields")
    func allTogether() throws {
        #expect(
            try errors(#"{"price":0.001,"quantity":0,"user_id":true,"email":"x","phone":"x"}"#) == [
                "user_id must be an integer from 1 to 9223372036854775807",
                "product_id is missing",
                "quantity must be an integer from 1 to 10000",
                "price must be a number from 0.01 to 1000000.00 with at most two decimals",
                "email must be an email address of at most 254 characters",
                "phone must be a telephone number of at most 32 characters",
            ]
        )
    }

    @Test(
        "a body that is JSON, but not an object, is one error",
        arguments: ["[]", "1", "null", "\"x\"", "true"]
    )
    func noObject(json: String) throws {
        #expect(try errors(json) == ["body must be a JSON object"])
    }

    @Test(
        "integers are accepted in any notation",
        arguments: [
            ("1", true), ("9007199254740993", true), ("9223372036854775807", true),
            ("9223372036854775807.0", true), ("2.0", true), ("2e0", true), ("20e-1", true), ("1E0", true),
            ("0", false), ("-0", false), ("-1", false), ("1.5", false), ("0.9999999999999999999999", false),
            ("1.0000000000000000000001", false), ("9223372036854775808", false),
            ("18446744073709551617", false), ("-9223372036854775809", false), ("1e19", false),
            ("1e400", false), ("-1e400", false), (String(repeating: "1", count: 60_000), false),
            ("true", false), ("\"1\"", false), ("null", false), ("[1]", false), ("{}", false),
        ]
    )
    func integers(value: String, isValid: Bool) throws {
        for field in ["user_id", "product_id"] {
            #expect(try errors(order(field, value)).isEmpty == isValid)
        }
    }

    @Test(
        "quantities are 1 to 10000",
        arguments: [
            ("1", true), ("10000", true), ("1e4", true), ("10001", false), ("0", false), ("1.5", false),
        ]
    )
    func quantities(value: String, isValid: Bool) throws {
        #expect(try errors(order("quantity", value)).isEmpty == isValid)
    }

    @Test(
        "prices are 0.01 to 1000000.00 and never rounded",
        arguments: [
            ("0.01", true), ("1000000", true), ("1000000.00", true), ("1e6", true), ("9.990", true),
            ("1E-2", true), ("0.0001e+2", true), ("1." + String(repeating: "0", count: 60_000), true),
            ("0.009", false), ("0.005", false), ("0.30000000000000004", true), ("999.9900000001", false),
            ("1e-3", false), ("1e-400", false), ("0." + String(repeating: "0", count: 60_000) + "1", false),
            ("1000000.01", false), ("0", false), ("-0.0", false), ("-0.01", false), ("1e7", false),
            ("1e400", false), ("1e18446744073709551616", false), ("1e-18446744073709551616", false),
            ("92233720368547758.08", false), (String(repeating: "9", count: 60_000), false),
            ("\"1\"", false), ("true", false), ("null", false),
        ]
    )
    func prices(value: String, isValid: Bool) throws {
        #expect(try errors(order("price", value)).isEmpty == isValid)
    }

    @Test(
        "email addresses must be plausible",
        arguments: [
            ("ann@example.org", true), ("a.b+c@sub.example.co", true), ("ä@exämple.org", true),
            (String(repeating: "a", count: 242) + "@example.org", true),
            (String(repeating: "a", count: 243) + "@example.org", false), ("", true), ("ann", false),
            ("@b.c", false), ("a@", false), ("a@b", false), ("a@b..c", false), ("a@-b.c", false),
            ("a b@c.de", false), ("a@b.c@d.e", false), ("a@b.co,x@y.zz", false),
            ("a@b.co\\r\\nBcc: x", false), ("<a@b.co>", false), ("a\\u0000@b.co", false),
        ]
    )
    func emails(text: String, isValid: Bool) throws {
        #expect(try errors(order("email", "\"\(text)\"")).isEmpty == isValid)
    }

    @Test(
        "telephone numbers must be plausible",
        arguments: [
            ("+1 (555) 010-0100", true), ("12345", true), (String(repeating: "1", count: 32), true),
            (String(repeating: "1", count: 33), false), ("", true), ("1234", false), ("call me", false),
            ("++12345", false), ("12345\\n", false),
        ]
    )
    func phones(text: String, isValid: Bool) throws {
        #expect(try errors(order("phone", "\"\(text)\"")).isEmpty == isValid)
    }

    @Test("a duplicate or unknown member is an error; null for an optional member is ignored")
    func members() throws {
        #expect(
            try errors(#"{"user_id":1,"product_id":1,"quantity":1,"price":1,"price":2}"#)
                == ["price appears more than once"]
        )
        #expect(
            try errors(#"{"x":{"y":[1,{}]},"x":1,"user_id":1,"product_id":1,"quantity":1,"price":1}"#)
                == ["x is not a known member"]
        )
        #expect(try errors(order("email", "null")).isEmpty)
        #expect(try errors(#"{"us\u0065r_id":1,"product_id":1,"quantity":1,"price":1}"#).isEmpty)
    }

    @Test(
        "an idempotency key is 1 to 255 visible ASCII characters",
        arguments: [
            ("!", true), (String(repeating: "~", count: 255), true),
            (String(repeating: "k", count: 256), false),
            ("", false), ("a b", false), ("ä", false), ("a\tb", false),
        ]
    )
    func idempotencyKeys(text: String, isValid: Bool) {
        #expect((IdempotencyKey(text) != nil) == isValid)
    }

    @Test(
        "a traceparent is valid if it conforms to W3C Trace Context",
        arguments: [
            ("00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01", true),
            ("00-00000000000000000000000000000000-00f067aa0ba902b7-01", false),
            ("00-4bf92f3577b34da6a3ce929d0e0e4736-0000000000000000-01", false),
            ("ff-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01", false),
            ("00-4BF92F3577B34DA6A3CE929D0E0E4736-00f067aa0ba902b7-01", false), ("", false),
            ("00-1-2-3", false),
        ]
    )
    func traces(text: String, isValid: Bool) {
        #expect((TraceContext(text) != nil) == isValid)
    }
}
