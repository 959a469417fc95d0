import Foundation
import ServiceKit
import TestSupport
import Testing

@testable import NotificationWorker

@Suite("Warnings about templates", .withoutDatabase)
struct TemplateWarningTests {
    @Test(
        "a misspelled name is reported with its file, its line and a suggestion",
        arguments: [
            ("{{refrence}}", "unknown variable refrence; did you mean reference?"),
            ("{{{ Total }}}", "unknown variable Total; did you mean total?"),
            ("{{#itmes}}{{sku}}{{/itmes}}", "unknown variable itmes; did you mean items?"),
            ("{{#items}}{{skuu}}{{/items}}", "unknown variable skuu; did you mean sku?"),
            ("{{^nmae}}x{{/nmae}}", "unknown variable nmae; did you mean name?"),
            ("{{uppercased(curency)}}", "unknown variable curency; did you mean currency?"),
            ("{{shop.nam}}", "unknown variable shop.nam; did you mean shop.name?"),
            ("{{meta_data.iban}}", "unknown variable meta_data.iban; did you mean metadata.iban?"),
            ("{{#metadata.bank}}{{iban}}{{totel}}{{/metadata.bank}}", "unknown variable totel; did you mean total?"),
            ("{{=[ ]=}}{{fine}}[taxx]", "unknown variable taxx; did you mean tax?"),
            ("{{iban}}", "unknown variable iban; use one of: basket, "),
            ("{{tracking_url}}", "unknown variable tracking_url; use one of: "),
            (
                "{{> shop-foter}}",
                "unknown partial shop-foter; create shop-foter.mustache, or did you mean shop-footer?"
            ),
        ]
    )
    func names(line: String, warning: String) throws {
        let rig = try TemplateRig(["order-created.fr.text": "Subject: x\r\n\r\n{{! a\r\nnote }}\r\n\(line)\r\n"])
        let warnings = try rig.warnings()
        #expect(warnings.count == 1)
        #expect(warnings.first?.hasPrefix("order-created.fr.text.mustache line 5: \(warning)") == true, "\(warnings)")
    }

    @Test("a mistake in a subject, in the webhook's body or in a shared partial is reported once")
    func places() throws {
        let rig = try TemplateRig([
            "order-created.fr.text": "Subject: {{nam}}\n\nx", "webhook.json": #"{"text":"{{txt}}"}"#,
            "shop-header.html": "{{#carrier}}{{carrier}}{{/carrier}}\n{{shop.lgo}}",
        ])
        #expect(
            try rig.warnings().sorted() == [
                "order-created.fr.text.mustache line 1: unknown variable nam; did you mean name?",
                "shop-header.html.mustache line 2: unknown variable shop.lgo; did you mean shop.logo?",
                "webhook.json.mustache line 1: unknown variable txt; did you mean text?",
            ]
        )
    }

    @Test(
        "a file that no message uses is reported, unless it is clearly not a template",
        arguments: [
            ("order-cancelled.fr.text.mustache", "did you mean order-canceled.fr.text.mustache?"),
            ("order_created.de.txt.mustache", "did you mean order-created.de.text.mustache?"),
            ("order-shipped.en.html", "did you mean order-shipped.en.html.mustache?"),
            ("order-created.text.mustache", "did you mean order-created.en.text.mustache?"),
            ("order-created.german.sms.mustache", "german is not a language code"),
            ("order-created.eng.sms.mustache", "eng is not a language code"),
            ("order-created.fr.html.mustache", "also create order-created.fr.text.mustache"),
            ("welcome.mustache", "include it as a partial"),
            ("order-created.fil.sms.mustache", nil), ("logo.png", nil), ("order-created.en.sms.mustache~", nil),
        ] as [(String, String?)]
    )
    func files(file: String, advice: String?) throws {
        let rig = try TemplateRig()
        try rig.write("x", to: file)
        let warnings = try rig.warnings()
        #expect(warnings.count == (advice == nil ? 0 : 1))
        #expect(warnings.allSatisfy { $0.hasPrefix("\(file): ") && $0.contains(advice ?? "") }, "\(warnings)")
    }

    @Test("a changed text is reported while its HTML is missing, or a copy of the shipped one")
    func unchangedHTML() throws {
        let (text, html) = ("order-created.en.text.mustache", "order-created.en.html.mustache")
        let original = try String(contentsOfFile: shipped("templates/\(text)"), encoding: .utf8)
        let rig = try TemplateRig()
        try rig.write(original.replacing("Order Confirmation", with: "Thank you"), to: text)
        #expect(try rig.warnings() == [])
        try rig.write(original.replacing("Shipping:", with: "Postage:"), to: text)
        for folder in [nil, shipped("templates")] {
            if let folder { try rig.write(String(contentsOfFile: "\(folder)/\(html)", encoding: .utf8), to: html) }
            let warnings = try rig.warnings()
            #expect(warnings.map { $0.hasPrefix("\(text) line 13: ") && $0.hasSuffix(html) } == [true], "\(warnings)")
        }
        try rig.write("<p>Postage</p>", to: html)
        #expect(try rig.warnings() == [])
    }

    @Test("a footer for one language is reported while only its text exists")
    func footerOfOneLanguage() throws {
        let rig = try TemplateRig(["shop-footer.de.text": "Impressum"])
        #expect(try rig.warnings().map { $0.hasSuffix("also change shop-footer.de.html.mustache") } == [true])
        try rig.write("<p>Impressum</p>", to: "shop-footer.de.html.mustache")
        #expect(try rig.warnings() == [])
    }

    @Test("if the shop's settings are set, an email that does not show them is reported")
    func shop() throws {
        let rig = try TemplateRig([
            "order-created.fr.text": "Subject: x\n\n{{> shop-footer}}", "order-created.fr.html": "x",
            "order-created.fr.sms": "x",
        ])
        let warnings = try Templates(directory: rig.folder, hasShop: true).warnings
        #expect(warnings.map { $0.contains("fr.html.mustache: does not show the settings") } == [true])
    }

    @Test(
        "a syntax error has its own file and line, whatever the partials",
        arguments: [("a\n{{/b}}", "part.mustache line 2"), ("a\nb\nc", "sms.mustache line 3")]
    )
    func syntax(partial: String, place: String) throws {
        let rig = try TemplateRig(["order-created.en.sms": "{{> part}}\n\n{{/x}}", "part": partial])
        let error = #expect(throws: StartError.self) { try rig.warnings() }
        #expect(error?.explanation.contains(place) == true)
    }

    @Test("the shipped templates cause no warning")
    func shippedTemplates() throws {
        #expect(try Templates(directory: shipped("templates")).warnings == [])
    }
}
