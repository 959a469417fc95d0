import Foundation
import Logging
import OrderEvents
import SMTP
import TestSupport
import Testing

@testable import NotificationWorker
@testable import ServiceKit

@Suite("Messages about baskets", .withoutDatabase)
struct BasketMessageTests {
    private let directory: TemporaryDirectory

    init() throws {
        directory = try TemporaryDirectory()
    }

    private func write(_ template: String, _ text: String) throws {
        try Data(text.utf8).write(to: URL(filePath: directory.text(of: "\(template).mustache")))
    }

    /// The confirmation, the apology and the cancellation.
    private func messages(_ order: Order, sms: Bool = false, defaultLanguage: String = "en") throws -> [Message] {
        let composer = MessageComposer(
            templates: try Templates(directory: directory.text),
            customers: CustomerDirectory([
                "known": Customer(name: "Jo", email: "jo@x.example", channel: .email, language: "de")
            ]),
            defaultLanguage: defaultLanguage,
            onlySMS: sms,
            usesSMS: sms
        )
        return CustomerEvent.all(about: order).map { composer.message(about: $0.event, eventID: $0.id) }
    }

    @Test("a confirmation lists the lines and the charges that are not zero")
    func confirmation() throws {
        #expect(
            try messages(.lamps())[0].text == """
                Your order of GBP 30.00 has been confirmed!

                Order R-77

                2 × Lamp <b> (L-1) at GBP 12.00: GBP 24.00
                3 × Product 007 at GBP 1.00: GBP 3.00

                Shipping: GBP 5.00
                Discount: -GBP 2.00
                Total: GBP 30.00
                """
        )
    }

    @Test("every message has the reference, the lines and the order's currency", arguments: ["en", "de"])
    func contents(language: String) throws {
        var order = Order.lamps()
        (order.language, order.currency) = (language, "JPY")
        func yen(_ amount: Int) -> String { language == "de" ? "\(amount) JPY" : "JPY \(amount)" }
        for email in try messages(order) {
            let html = try #require(email.html)
            #expect(email.language == language && email.subject.hasSuffix("(R-77)"))
            #expect(html.contains("Lamp &lt;b&gt;") && html.ranges(of: "Mira").count == 1)
            for text in [email.text, html] {
                for part in ["R-77", "L-1", "007", yen(24), yen(30)] { #expect(text.contains(part)) }
                for part in ["$", ".00", "{{", "Moved house"] { #expect(!text.contains(part)) }
            }
        }
        let lines = "2 x Lamp <b>, 3 x 007"
        for (sms, products) in zip(try messages(order, sms: true), [lines, "Bulb", lines]) {
            for part in ["R-77", "\(yen(30)) ", products] { #expect(sms.text.contains(part)) }
        }
    }

    @Test("an email has all of 2,000 lines; a text message and the log have the first ones")
    func largest() throws {
        var order = Order.lamps()
        order.items = (1...2_000).map { Order.Item(sku: "S-\($0)", quantity: 1, price: Money(minorUnits: 1)) }
        let email = try messages(order)[0]
        #expect(email.text.split(separator: "\n").count { $0.hasPrefix("1 × ") } == 2_000)
        #expect(email.html?.contains("S-2000") == true)
        #expect(email.announcement.description.utf8.count < 3_000)
        #expect(try messages(order, sms: true)[0].text.hasSuffix("1 x S-5, ... (+1995)"))
        try write("order-created.en.sms", "{{items_summary}}")
        #expect(try messages(order, sms: true)[0].text.hasSuffix("1 × S-5, … (+1995)"))
    }

    @Test("the order's name, address and language have priority, unless they are empty")
    func priority() throws {
        var order = Order.lamps()
        (order.customerID, order.language) = ("known", "en")
        let own = try messages(order)[0]
        #expect([own.name, own.address, own.language] == ["Mira", "mira@x.example", "en"])
        (order.name, order.email, order.language) = ("", "", "")
        let stored = try messages(order)[0]
        #expect([stored.name, stored.address, stored.language] == ["Jo", "jo@x.example", "de"])
    }

    @Test(
        "each message falls back to the language without its region, then to the default",
        arguments: [
            ("EN_gb", ["en-GB", "en"]), ("en-US", ["en", "en"]), ("fr-CA", ["fr", "de"]), ("ja", ["de", "de"]),
        ]
    )
    func languages(language: String, expected: [String]) throws {
        for own in ["en-GB", "fr"] { try write("order-created.\(own).text", "Subject: x\n\ny") }
        var order = Order.lamps()
        order.language = language
        let messages = try messages(order, defaultLanguage: "de")
        #expect([messages[0].language, messages[2].language] == expected)
    }

    @Test("templates that were written for one product describe a basket")
    func oneProductTemplates() throws {
        try write("order-created.fr.sms", "{{user_id}}: {{quantity}} pièces ({{product_id}}) à {{price}}")
        try write("inventory-rejected.fr.sms", "{{quantity}} × {{product_name}} ({{product_id}}), reste {{remaining}}")
        let texts = try messages(.lamps(), sms: true, defaultLanguage: "fr").map(\.text)
        #expect(texts[0] == "K-9: 5 pièces (L-1, 007) à GBP 12.00, GBP 1.00")
        #expect(texts[1] == "3 × Bulb (007), reste 1")
        #expect(texts[2].contains("has been canceled"))
    }

    @Test("personal data that a template inserts is not logged")
    func log() throws {
        try write("order-canceled.en.text", "Subject: For {{name}}\n\n{{name}}: {{reason}}")
        let message = try messages(.lamps())[2]
        #expect(message.subject == "For Mira" && message.text == "Mira: Moved house")
        #expect(message.announcement.description.hasSuffix("Subject: For [name]\n   Message: [name]: [reason]"))
        #expect(message.announcement.fields["subject"] == "For [name]")
    }

    @Test(
        "the webhook's body is JSON for every customer, wherever the template has the id",
        arguments: ["12", "0012", "K-9", "1,\"to\":\"\\", "\u{301}\"", nil] as [String?]
    )
    func webhook(customer: String?) throws {
        var order = Order.lamps()
        order.customerID = customer
        let message = try messages(order, sms: true)[0]
        func body() throws -> JSONObject {
            try JSONObject(body: WebhookBody(directory: directory.text).json(message, to: "12345"))
        }
        #expect(try body()["customer_id"]?.string == customer)
        try write("webhook.json", #"{"quoted":"\"{{user_id}}\\","bare":{{user_id}},"text":"{{text}}"}"#)
        #expect(try body()["quoted"]?.string == "\"\(customer ?? "")\\")
        #expect(try body()["bare"]?.integer == (customer == "12" ? 12 : nil))
        #expect(try body().members.count == 3)
    }

    @Test("the transports accept the addresses that an order may have")
    func addresses() {
        let long = String(repeating: "ü", count: 200) + "@x.example"
        for email in ["o'neil+shop@x.example", "a..b.@x.example", "jürgen@größe.example", "用户@例え.jp", long] {
            #expect(Contact.isEmail(email) && MailAddress(email) != nil, "\(email)")
        }
        for phone in ["030/1234567", "+1 (555) 010-0100", "(+49) 30.12345", "12345"] {
            #expect(Contact.isPhone(phone) && PhoneNumber.isPlausible(phone), "\(phone)")
        }
    }
}
