import OrderEvents
import TestSupport
import Testing

@testable import NotificationWorker
@testable import ServiceKit

@Suite("A shop's own messages", .withoutDatabase)
struct ShopMessageTests {
    private static let shop = [
        "name": "Wick & <Co>", "logo": "https://wick.example/l.png?a=1&b=\"", "contact": "1 Quay\nHull",
        "footer": "Company no. 5",
    ]

    @Test("every message shows the shop's settings", arguments: ["en", "de"])
    func branding(language: String) throws {
        var order = Order.lamps()
        order.language = language
        for email in try TemplateRig().messages(order, shop: Self.shop) {
            #expect(email.text.hasSuffix("\n\nWick & <Co>\n1 Quay\nHull\n\nCompany no. 5"))
            let parts = [#"l.png?a=1&amp;b=&quot;" alt="Wick &amp; &lt;Co&gt;""#, "1 Quay<br>Hull", "Company no. 5"]
            for part in parts { #expect(email.html?.contains(part) == true, "\(part)") }
        }
        for sms in try TemplateRig().messages(order, shop: Self.shop, sms: true) {
            #expect(sms.text.hasPrefix("Wick & <Co>: "))
        }
    }

    @Test("the customer's name never stands in for that of the shop")
    func noShopName() throws {
        let rig = try TemplateRig(["order-created.en.sms": "{{#shop}}[{{name}}] {{footer}}{{/shop}}"])
        #expect(try rig.messages(shop: ["footer": "No. 5"], sms: true)[0].text == "[] No. 5")
    }

    @Test(
        "a German message has German amounts",
        arguments: [
            (5, "EUR", "0,05 €"), (99_999, "EUR", "999,99 €"), (100_000, "GBP", "1.000,00 £"),
            (12_345_678_901, "CHF", "123.456.789,01 CHF"), (123_400, "JPY", "1.234 JPY"), (-12_300, "USD", "-123,00 $"),
        ] as [(Int64, String, String)]
    )
    func germanAmounts(cents: Int64, currency: String, expected: String) throws {
        var order = Order.lamps()
        (order.total, order.currency, order.language) = (Money(minorUnits: cents), currency, "de-AT")
        #expect(try TemplateRig().messages(order)[0].text.hasPrefix("Ihre Bestellung über \(expected) ist"))
    }

    @Test("German emails have a German date, and existing variables keep their form")
    func germanDate() throws {
        var order = Order.lamps()
        let noon = Timestamp(localDay: 20_455) + .seconds(12 * 3_600)
        (order.language, order.createdAt) = ("de", noon.text)
        for isShort in [false, true] {
            order.isShort = isShort
            for email in try TemplateRig().messages(order) {
                for text in [email.text, email.html ?? ""] {
                    #expect(text.contains("02.01.2026") && !text.contains("GBP"))
                }
            }
        }
        let rig = try TemplateRig(["order-created.de.sms": "{{total}} {{created_at}}"])
        #expect(try rig.messages(order, sms: true)[0].text == "GBP 30.00 \(noon.text)")
    }

    @Test(
        "any time in an event gives a message",
        arguments: ["", "soon", "0000-01-01T00:00:00Z", "1970-01-01T00:00:00+14:00", "9999-12-31T23:59:59-12:00"]
    )
    func oddTimes(time: String) throws {
        var order = Order.lamps()
        (order.language, order.createdAt) = ("de", time)
        #expect(try TemplateRig().messages(order)[0].text.contains("Bestellung R-77 vom "))
    }

    @Test(
        "a tax that the total includes follows the total",
        arguments: [
            ("en", "Total: GBP 30.00\nTax included: GBP 4.79"), ("de", "Gesamt: 30,00 £\nEnthaltene Steuer: 4,79 £"),
        ]
    )
    func includedTax(language: String, ending: String) throws {
        var order = Order.lamps()
        (order.language, order.tax, order.isTaxIncluded) = (language, Money(minorUnits: 479), true)
        for email in try TemplateRig().messages(order).prefix(3) {
            #expect(email.text.hasSuffix(ending))
            #expect(email.html?.contains(/Tax included|Enthaltene Steuer/) == true)
            for text in [email.text, email.html ?? ""] { #expect(text.ranges(of: /4[.,]79/).count == 1) }
        }
    }

    @Test("the apology does not say that nothing is charged", arguments: ["en", "de"], [false, true])
    func apology(language: String, sms: Bool) throws {
        var order = Order.lamps()
        order.language = language
        for isShort in [false, true] {
            order.isShort = isShort
            let apology = try TemplateRig().messages(order, sms: sms)[1]
            #expect(!(apology.text + (apology.html ?? "")).contains(/charged|berechnet|zahlen nichts/))
        }
    }

    @Test("a partial is chosen by language and format, can include others, and escapes values once")
    func partials() throws {
        let rig = try TemplateRig([
            "order-created.en.text": "Subject: x\n\n{{#items}}\n  {{> parts/line}}\n{{/items}}\n{{> bye}}!",
            "order-created.en.html": "{{=<% %>=}}<%#items%><%> name%><%/items%><%> bye%>",
            "order-created.de-AT.sms": "{{> bye}}", "parts/line": "{{> name}}\n{{sku}}\n", "name": "{{name}}",
            "bye": "Bye", "bye.html": "<hr>", "bye.de": "Servus",
        ])
        var order = Order.lamps()
        let email = try rig.messages(order)[0]
        #expect(email.text == "  Lamp <b>\n  L-1\n  007\n  007\nBye!")
        #expect(email.html == "Lamp &lt;b&gt;007<hr>")
        order.language = "de-AT"
        #expect(try rig.messages(order, sms: true)[0].text == "Servus")
        #expect(try rig.warnings() == [])
    }

    @Test("a partial cannot include itself, a file outside the folder, or one that an order names")
    func partialLimits() throws {
        let rig = try TemplateRig([
            "order-created.en.sms": "{{> a}}{{> ../secret}}{{> parts/../../secret}}{{>*name}}", "a": "a{{> b}}",
            "b": "b{{> a}}", "../secret": "secret", "Mira": "chosen",
        ])
        #expect(try rig.messages(sms: true)[0].text == "ab")
        #expect(try rig.warnings().count { $0.contains("left out") } == 4)

        var files = ["order-created.en.sms": "{{> p0}}"]
        for level in 0..<40 { files["p\(level)"] = "{{> p\(level + 1)}}{{> p\(level + 1)}}" }
        let error = #expect(throws: StartError.self) { try TemplateRig(files).warnings() }
        #expect(error?.explanation.contains("more than 200 partials") == true)
    }

    @Test("metadata stays text in HTML and in the subject, and is not logged")
    func metadata() throws {
        let body = """
            {{{metadata.to.street}}}|{{metadata.floor}}|{{#metadata.tags}}{{.}};{{/metadata.tags}}|\
            {{#metadata.gift}}gift{{/metadata.gift}}{{#metadata.note}}note{{/metadata.note}}{{metadata.none}}|\
            {{metadata}}{{metadata.to}}{{metadata.tags}}
            """
        let rig = try TemplateRig([
            "order-created.en.text": "Subject: {{metadata.to.street}}\n\n\(body)", "order-created.en.html": body,
        ])
        var order = Order.lamps()
        let json =
            #"{"to":{"street":"<Quay>\nBcc: {{name}}"},"floor":7.50,"tags":["\"",{"<":1}],"gift":false,"note":""}"#
        order.metadata = try JSONObject(body: Array(json.utf8))
        let email = try rig.messages(order)[0]
        #expect(email.text == "<Quay>\nBcc: {{name}}|7.50|\";;||[\", ]")
        #expect(email.html == "&lt;Quay&gt;\nBcc: {{name}}|7.50|&quot;;;||[&quot;, ]")
        let sender = try #require(Mailbox("shop@x.example"))
        #expect(Mail(email, from: sender)?.content.contains("Subject: <Quay> Bcc: {{name}}\r\n") == true)
        #expect(!"\(email.announcement) \(email.announcement.fields)".contains(/Quay|7\.50/))
        #expect(try rig.warnings() == [])
    }

    @Test("every variable that causes no warning has a value")
    func variables() throws {
        var order = Order.lamps()
        (order.tax, order.metadata) = (Money(minorUnits: 1), JSONObject())
        for event in TemplateRig.events(about: order) {
            let shop = Shop(values: Self.shop)
            let values = TemplateValues(event: event, name: "Mira", language: "en", shop: shop, destination: .text)
            for name in TemplateValues.variables(of: event.kind) where !name.contains(".") {
                #expect(values.child(named: name) != nil, "\(name)")
            }
        }
    }
}
