import Foundation
import OrderEvents
import TestSupport
import Testing

@testable import NotificationWorker
@testable import ServiceKit

@Suite("Composing messages", .withoutDatabase)
struct MessageComposerTests {
    private func composer(
        _ customer: Customer? = nil,
        onlySMS: Bool = false,
        usesSMS: Bool = true
    ) throws -> MessageComposer {
        MessageComposer(
            templates: try Templates(directory: shipped("templates")),
            customers: CustomerDirectory(customer.map { ["123": $0] } ?? [:]),
            defaultLanguage: "en",
            onlySMS: onlySMS,
            usesSMS: usesSMS
        )
    }

    private func compose(_ composer: MessageComposer, email: String? = nil, phone: String? = nil) -> Message {
        var order = order(email: email)
        order.phone = phone
        return composer.message(about: .short(order), eventID: "e1")
    }

    private static let kaethe = Customer(
        name: "Käthe",
        email: "kaethe@x.example",
        phone: "+49 30 1",
        channel: .email,
        language: "de"
    )

    @Test("the order's address takes precedence over the directory's")
    func address() throws {
        let composer = try composer(Self.kaethe)
        let message = compose(composer)
        #expect(message.address == "kaethe@x.example")
        #expect(message.subject == "Bestellbestätigung")
        #expect(message.html?.contains("Guten Tag Käthe,") == true)
        #expect(compose(composer, email: "own@x.example").address == "own@x.example")
    }

    @Test("the customer's channel is used, whatever the order contains")
    func channel() throws {
        var customer = Self.kaethe
        customer.channel = .sms
        let message = try compose(composer(customer), email: "own@x.example")
        #expect(message.address == "+49 30 1")
        #expect(message.subject.isEmpty && message.html == nil)
        customer.phone = nil
        #expect(try compose(composer(customer)).address == nil)
    }

    @Test("an unknown customer receives an email, or a text message if there is only a telephone number")
    func unknownCustomer() throws {
        #expect(try compose(composer()).channel == .email)
        #expect(try compose(composer(), phone: "+1 23").channel == .sms)
        #expect(try compose(composer(), email: "a@b.example", phone: "+1 23").channel == .email)
        #expect(try compose(composer(usesSMS: false), phone: "+1 23").channel == .email)
        #expect(try compose(composer(onlySMS: true)).channel == .sms)
    }

    @Test("an email has the amount in its text and in its HTML")
    func bothParts() throws {
        let message = try compose(composer())
        #expect(message.html?.contains("<strong>$1999.98</strong>") == true)
        #expect(message.text.contains("$1999.98"))
    }

    @Test("every template exists in every language and uses only known values")
    func allTemplates() throws {
        var composer = try composer(Self.kaethe)
        #expect(composer.templates.languages == ["de", "en"])
        let short = ShortOrderRejected(order(), productName: "Laptop", remaining: 1, rejectedAt: .now)
        let rejection = try Order.Rejected(json: short.json(), version: 1)
        for language in ["de", "en"] {
            for channel in Message.Channel.allCases {
                var customer = Self.kaethe
                (customer.language, customer.channel) = (language, channel)
                composer = try self.composer(customer)
                let confirmation = composer.message(about: .short(order(currency: "EUR")), eventID: "e1")
                let apology = composer.message(about: .rejected(rejection), eventID: "e2")
                #expect(confirmation.text.contains(language == "de" ? "1.999,98 €" : "EUR 1999.98"))
                #expect(apology.text.contains(channel == .sms ? "2 x Laptop" : "2 × Laptop"))
                for message in [confirmation, apology] {
                    #expect(!message.text.contains("{") && message.html?.contains("{{") != true)
                    #expect(message.subject.isEmpty == (channel == .sms))
                }
            }
        }
    }
}

@Suite("Templates", .withoutDatabase)
struct TemplateTests {
    /// The error for the shipped templates with one file changed.
    private func error(_ file: String, _ content: String) throws -> String {
        let directory = try TemporaryDirectory()
        let copy = directory.text(of: "templates")
        try FileManager.default.copyItem(atPath: shipped("templates"), toPath: copy)
        try Data(content.utf8).write(to: URL(filePath: "\(copy)/\(file)"))
        let error = #expect(throws: StartError.self) {
            _ = try Templates(directory: copy)
            _ = try WebhookTransport(
                url: "",
                secret: "",
                templates: copy,
                connections: 1,
                timeout: .seconds(1)
            )
        }
        #expect(error?.exitCode == .settings)
        return error?.explanation.replacing(copy, with: "") ?? ""
    }

    @Test("an invalid template prevents startup and is reported with its file and line")
    func invalid() throws {
        let file = "order-created.en.text.mustache"
        for content in ["Hello\n", "Subject: x\ntext\n"] {
            #expect(
                try error(file, content)
                    == "template /\(file): must begin with `Subject: …` and an empty line"
            )
        }
        #expect(try error(file, "Subject: x\n\nline 3\n{{#open}}").hasPrefix("template /\(file) line 4"))
        #expect(try error(file, "Subject: {{x\n\ny\n").hasPrefix("template /\(file) line 1"))
        #expect(try error("webhook.json.mustache", #"{"x": {{text}} }"#).hasSuffix("is not valid JSON"))
    }

    @Test("a directory that does not exist is an error")
    func missing() throws {
        let none = #expect(throws: StartError.self) { try Templates(directory: "/nowhere") }
        #expect(none?.explanation.hasPrefix("notification.templates: /nowhere contains no templates") == true)
    }

    @Test("a value cannot open a tag or end an attribute, even if an accent follows its quotation mark")
    func html() {
        let escaped = HTMLText.escaped("\"\u{301}><script>&'\u{338}<\u{338}\u{0}")
        #expect(!escaped.unicodeScalars.contains { "<>\"'\0".unicodeScalars.contains($0) })
        #expect(
            escaped.unicodeScalars.starts(with: "&quot;\u{301}&gt;&lt;script&gt;&amp;&#39;".unicodeScalars)
        )
    }

    @Test("a value cannot end a JSON string")
    func json() throws {
        let text = "\"\u{301},\"y\":\\ \n\r\t\u{1}\u{2028}é📦"
        let object = try JSONDecoder()
            .decode([String: String].self, from: Data(#"{"x":"\#(Escape.json(text))"}"#.utf8))
        #expect(object.count == 1)
        #expect(object["x"].map { Array($0.unicodeScalars) } == Array(text.unicodeScalars))
    }
}

@Suite("Customer directory", .withoutDatabase)
struct CustomerDirectoryTests {
    private func directory(_ lines: String) throws -> CustomerDirectory {
        let directory = try TemporaryDirectory()
        let file = directory.text(of: "c.csv")
        try Data("user_id,name,email,phone,channel,language\n\(lines)".utf8).write(to: URL(filePath: file))
        return try CustomerDirectory(file: file, languages: ["de", "en"])
    }

    @Test("the shipped file is valid")
    func shippedFile() throws {
        let customers = try CustomerDirectory(file: PackageLayout.customers, languages: ["de", "en"])
        #expect(customers["1002"]?.name == "Jürgen Größe")
        #expect(customers["1003"]?.channel == .sms)
        #expect(customers["123"] == nil)
        #expect(throws: SettingsError.self) {
            try CustomerDirectory(file: "/nowhere/c.csv", languages: ["en"])
        }
    }

    @Test(
        "an invalid address is dropped with a warning if the other one is usable",
        arguments: [
            ("a@x.example,n/a,", Customer(email: "a@x.example"), "phone"),
            ("a@x.example,030 1234567 x12,email", Customer(email: "a@x.example", channel: .email), "phone"),
            ("none,030 1234567,sms", Customer(phone: "030 1234567", channel: .sms), "email"),
        ]
    )
    func dropped(fields: String, customer: Customer, name: String) throws {
        let customers = try directory("1,,\(fields),")
        #expect(customers["1"] == customer)
        #expect(customers.warnings.count == 1 && customers.warnings[0].contains("line 2: \(name) is not a valid"))
    }

    @Test("a row without an id is skipped with a warning")
    func guest() throws {
        let warnings = try directory(",A,,,email,en").warnings
        #expect(warnings.count == 1 && warnings[0].contains("has no id"))
    }

    @Test(
        "an invalid line is reported with its number and the rule, without personal data",
        arguments: [
            ("0,A,,,email,en", "user_id must be"),
            ("1,A,,,email", "must have 6 fields, has 5"), ("1,\"A\u{1B}B\",,,email,en", "name must be one line"),
            ("1,A,private@x@y,,email,en", "email must be"), ("1,A,\"a@b, c@d\",,email,en", "email must be"),
            ("1,A,,private,sms,en", "phone must be"), ("1,A,,,fax,en", "channel must be email or sms"),
            ("1,A,,,email,en\n1,B,,,sms,de", "user_id 1 is already on line 2"),
            ("1,\"A,,,email,en", "a quote"), ("1,A,a@x.example,private,SMS,en", "phone must be"),
            ("1,A,private,030 1234567,e-mail,en", "email must be"), ("1,A,private,private,,en", "email must be"),
            ("1,A,,private,,en", "phone must be"), ("1,A,a@x.example,private,fax,en", "channel must be"),
        ]
    )
    func invalid(lines: String, rule: String) throws {
        let error = #expect(throws: SettingsError.self) { try directory(lines) }
        let problem = try #require(error?.problems.first)
        #expect(problem.contains("c.csv line 2: ") || problem.contains("c.csv line 3: "))
        #expect(problem.contains(rule), "\(problem)")
        #expect(!problem.contains("private"))
        #expect(error?.exitCode == .settings)
    }
}
