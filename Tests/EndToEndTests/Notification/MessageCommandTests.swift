import BrokerNode
import Curl
import FoundationEssentials
import SystemPackage
import TestSupport
import Testing

@Suite("orderctl message", .serialized, .broker)
struct MessageCommandTests {
    private let configuration: TemporaryDirectory

    init() throws {
        configuration = try TemporaryDirectory()
        try FileManager.default.createDirectory(
            atPath: configuration.text(of: "templates"),
            withIntermediateDirectories: true
        )
    }

    private func write(_ text: String, to file: String) throws {
        try Data(text.utf8).write(to: URL(filePath: configuration.text(of: file)))
    }

    @Test("an example needs no system, and shows the files as they are now, with their warnings")
    func example() async throws {
        func render(_ arguments: String...) async throws -> FinishedProgram {
            let environment = ["CONFIG_DIRECTORY": configuration.text]
            return try await ProgramUnderTest.runOrderctl(["message", "render"] + arguments, environment: environment)
        }
        try write("shop:\n  name: Wick\n  footer: |\n    No. 5\n    Hull\n", to: "notification-worker.yaml")
        for kind in ["order-created", "inventory-rejected", "order-canceled", "order-shipped"] {
            let run = try await render("--kind", kind, "--language", "de", "--format", "html")
            #expect(
                run.output.contains("Guten Tag") && run.output.contains("No. 5<br>Hull<") && run.error.isEmpty,
                "\(run)"
            )
        }
        try write("{{shop.name}}: {{metadata.iban}}{{totl}}", to: "templates/order-created.en.sms.mustache")
        let sms = try await render("--format", "sms", "--metadata", #"{"iban":"GB00"}"#)
        #expect(sms.exit == .code(0) && sms.output == "Wick: GB00", "\(sms)")
        #expect(sms.error.hasSuffix("sms.mustache line 1: unknown variable totl; did you mean total?"))
        try write("{{#open}}", to: "templates/order-created.en.sms.mustache")
        let invalid = try await render()
        #expect(invalid.exit == .code(78) && invalid.error.contains("sms.mustache line 1"), "\(invalid)")
    }

    @Test("the files of a running system are found from any folder")
    func otherFolder() async throws {
        try write("Subject: Found\n\nText", to: "templates/order-created.en.text.mustache")
        let environment = [
            "CONFIG_DIRECTORY": configuration.text, "CUSTOMERS_FILE": "Tests/Support/SampleData/customers.csv",
        ]
        try await OrderSystem.run(environment: environment) { system in
            let result = try await ProgramUnderTest.run(
                "orderctl",
                ["message", "render", "--directory", system.directory.text],
                in: "/"
            )
            #expect(result.output.hasPrefix("Subject: Found"), "\(result)")
        }
    }

    @Test("a stored order is rendered and sent again once after a correction, but not after its erasure")
    func storedOrder() async throws {
        let template = "templates/order-created.en.text.mustache"
        try write("Subject: Pay\n\nPay {{totl}} to {{metadata.iban}}\n{{> shop-footer}}", to: template)
        let environment = [
            "CONFIG_DIRECTORY": configuration.text, "NOTIFICATION_TRANSPORT": "file", "SHOP_NAME": "Wick",
        ]
        try await OrderSystem.run(environment: environment) { system in
            _ = try await system.up.line(containing: "line 3: unknown variable totl; did you mean total?")
            let folder = system.directory.text(of: "mail/new")
            func mails() throws -> [String] {
                try FileManager.default.contentsOfDirectory(atPath: folder)
                    .map { String(decoding: try Data(contentsOf: URL(filePath: "\(folder)/\($0)")), as: UTF8.self) }
            }
            let order = """
                {"email":"mira@x.example","metadata":{"iban":"GB00"},"items":[{"sku":"2","quantity":1,"price":5}]}
                """
            let id = try await system.place(order).accepted()
            try await eventually("the first email is sent") { try mails().count == 1 }

            try write("Subject: Pay\n\nPay {{total}} to {{metadata.iban}}\n{{> shop-footer}}", to: template)
            let rendered = try await system.orderctl("message", "render", id)
            #expect(rendered.output.contains("Pay $5.00 to GB00") && rendered.output.hasSuffix("Wick"), "\(rendered)")
            for expected in ["Email written to the maildir", "Nothing was sent"] {
                let run = try await system.orderctl("message", "resend", id)
                #expect(run.exit == .code(0) && run.output.hasPrefix(expected), "\(run)")
            }
            let copies = try mails().filter { $0.contains("Pay $5.00 to GB00") }
            #expect(copies.map { $0.contains("From: \"Wick\"") && $0.contains("To: mira@x.example") } == [true])
            #expect(try await system.orderctl("message", "resend", id, "--kind", "order-shipped").exit == .code(1))
            let audit = try await system.orderctl("audit", "--mails", system.directory.text(of: "mail"))
            #expect(audit.exit == .code(0), "\(audit)")

            #expect(try await system.orderctl("cancel", id).exit == .code(0))
            #expect(try await system.orderctl("message", "resend", id, "--key", "2").error.contains("status canceled"))
            try await eventually("the cancellation is sent") { try mails().count == 3 }
            _ = try await system.orderctl("erase", "--email", "mira@x.example")
            for command in [("render", "--language", "en"), ("resend", "--to", "other@x.example")] {
                let run = try await system.orderctl("message", command.0, id, command.1, command.2)
                #expect(run.exit == .code(1) && run.error.contains("erased"), "\(run)")
            }
            #expect(try mails().count == 3)
        }
    }
}
