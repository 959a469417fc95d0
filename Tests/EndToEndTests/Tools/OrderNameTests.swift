import BrokerNode
import Curl
import Glibc
import ServiceKit
import TestSupport
import Testing

@Suite("The reference of an order in each command", .serialized, .broker, .tags(.postgreSQL))
struct OrderNameTests {
    /// Each command, whether it refuses a shared reference, and what it prints for one order. They run in this order.
    private static let commands: [(line: String, needsOne: Bool, output: String)] = [
        ("show NAME", true, "ORDER"),
        ("events list --order NAME", false, "ORDER"),
        ("events replay --to inventory --type order.created --order NAME", true, "1 event replayed"),
        ("message render NAME", true, "REFERENCE"),
        ("message resend NAME --to ann@example.com", true, "with the id"),
        ("dead-letters list notification --wide --order NAME", false, "REFERENCE"),
        ("dead-letters groups notification --json --order NAME", false, #""count":1"#),
        ("dead-letters show notification --order NAME", false, "ORDER"),
        ("dead-letters export notification --order NAME", false, "ORDER"),
        ("dead-letters discard notification --order NAME", true, "1 discarded"),
        ("dead-letters restore notification --order NAME", true, "1 message restored"),
        ("dead-letters replay notification --order NAME", true, "1 replayed"),
        ("dead-letters edit notification --order NAME", true, "Sent the edited message"),
        ("jobs cancel webhooks --type order.created --yes --subject NAME", true, "Canceled 1 job"),
    ]

    /// The customer has no address, so the confirmation becomes a dead letter.
    private func place(_ reference: String, at service: ProgramUnderTest, in shop: Terminals) async throws -> String {
        let body = #"{"reference":"\#(reference)","customer_id":"none","items":[{"sku":"8","quantity":1,"price":2}]}"#
        let order = try await shop.place(body, at: service.address()).accepted()
        try await shop.waitForOutcome("dead-lettered", of: order, at: "notification")
        try await shop.waitForOutcome("done", of: order, at: "inventory")
        return order
    }

    private func withShop(_ body: (Terminals, ProgramUnderTest) async throws -> Void) async throws {
        try await PythonServer.run("smtp_server") { server in
            try await Terminals.run { shop in
                let orders = try await shop.startReady("order-service")
                try await shop.startReady("inventory-worker")
                try await shop.startReady("notification-worker", server.mailSettings)
                let endpoint = [
                    "ENDPOINT_URL": "http://127.0.0.1:\(try FreePort.reserve())",
                    "ENDPOINT_SECRET": "whsec_" + String(repeating: "A", count: 32),
                ]
                try await shop.startReady("webhooks-worker", endpoint)
                try await body(shop, orders)
            }
        }
    }

    private func run(
        _ line: String,
        _ name: String,
        in shop: Terminals
    ) async throws -> (code: String, text: String, error: String) {
        let command = line.replacing("NAME", with: name.shellQuoted)
        let result = try await shop.paste("echo '{}' | orderctl \(command) && echo 0 || echo $?")
        return (String(result.output.split(separator: "\n").last ?? ""), result.output, result.error)
    }

    @Test(
        "a reference selects its order, an id wins, and a shared or unknown name changes nothing",
        arguments: ["ship", "cancel"]
    )
    func table(last: String) async throws {
        try await withShop { shop, service in
            var cases: [(name: String, order: String, reference: String)] = []
            for name in ["#1001", "1002"] { cases.append((name, try await place(name, at: service, in: shop), name)) }
            let first = try await place("WEB-1", at: service, in: shop)
            cases.append((first, first, "WEB-1"))
            var others: [String] = []
            for name in ["TWICE", "TWICE", first] { others.append(try await place(name, at: service, in: shop)) }

            for (line, needsOne, output) in (last == "ship" ? Self.commands : []) + [("\(last) NAME", true, "ORDER")] {
                let shared = try await run(line, "TWICE", in: shop)
                #expect(shared.code == (needsOne ? "1" : "0"), "\(line): \(shared)")
                for order in others.prefix(2) { #expect("\(shared)".contains(order), "\(line): \(shared)") }
                for name in ["NONE", " "] {
                    let unknown = try await run(line, name, in: shop)
                    let isEmpty = unknown.text.contains(/^(No events|0 events|No job matches)/)
                    #expect(unknown.code != "0" || isEmpty, "\(line): \(unknown)")
                }
                for (name, order, reference) in cases {
                    let found = try await run(line, name, in: shop)
                    let expected = output.replacing("ORDER", with: order).replacing("REFERENCE", with: reference)
                    #expect(found.code == "0" && found.text.contains(expected), "\(line) \(name): \(found)")
                    #expect(!"\(found)".contains(others[2]), "\(line) \(name): \(found)")
                    #expect(found.error.contains("\(name) is order \(order)") == (name != order && line != "show NAME"))
                }
            }
            let open = try await shop.rows("SELECT id AS x FROM orders WHERE status = 'reserved'", of: "order-service")
            #expect(Set(open) == Set(others))
        }
    }

    @Test("an existing subject wins over a reference, and show finds a reference that looks like an id")
    func otherMeanings() async throws {
        try await Terminals.run { shop in
            let service = try await shop.startReady("order-service", ["EVENT_TYPES": "note.added"])
            let id = "01a2c7e0-4263-7000-8c01-77d20e4bf90a"
            let body = #"{"reference":"NAME","items":[{"sku":"8","quantity":1,"price":2}]}"#
            let order = try await shop.place(body.replacing("NAME", with: id), at: service.address()).accepted()
            #expect(try await shop.orderctl("show", id).output.contains(order))
            #expect(try await shop.orderctl("cancel", id).exit == .code(1))

            try await shop.paste("orderctl events publish note.added --subject WEB-1")
            _ = try await shop.place(body.replacing("NAME", with: "WEB-1"), at: service.address()).accepted()
            let events = try await shop.paste("orderctl events list --order WEB-1").output
            #expect(events.contains("note.added") && !events.contains("order.created"))
        }
    }

    @Test("the requests for references wait for http.rate")
    func rateLimit() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service", ["HTTP_RATE": "2"])
            try await shop.paste(
                "orderctl events list --order A; orderctl events replay --to inventory --order A --dry-run"
            )
            let ship = try await shop.orderctl("ship", "A", "B", "C", "D", "E", "F")
            #expect(ship.exit == .code(1) && ship.error.contains("F: There is no order"), "\(ship)")
        }
    }

    @Test("lists name the reference on request, and work without the order service")
    func lists() async throws {
        try await withShop { shop, service in
            let order = try await place("<b>WEB-1", at: service, in: shop)
            try await eventually("the job is listed") {
                try await shop.orderctl("jobs", "list", "--wide", "--subject", "<b>WEB-1").output
                    .contains("\(order)  <b>WEB-1")
            }
            #expect(
                try await !shop.paste("orderctl jobs list; orderctl dead-letters list notification").output
                    .contains("WEB-1")
            )
            let dashboard = try await shop.startDashboard().url
            try await Browser.run { browser in
                for (page, text) in [("jobs", "<b>WEB-1"), ("", "1 event waits for endpoint")] {
                    try await browser.open(dashboard.replacing("/?", with: "/\(page)?"))
                    try await browser.shows(text)
                    for width in [390, 1_280] {
                        try await browser.resize(width: width)
                        #expect(
                            try await browser.script(Int.self, "return document.documentElement.scrollWidth") <= width
                        )
                        try await browser.takePicture("reference-\(page)-\(width)", height: width < 1_000 ? 1_500 : 800)
                    }
                }
                #expect(try await browser.texts(of: ".services .error") == ["✗ 1 dead letter"])
            }

            // If it had ended, `orderctl` would try the default port, which another test may use.
            kill(service.process.pid, SIGSTOP)
            let hint = try await shop.paste("orderctl dead-letters list notification --id \(order)").error
            let command = try #require(hint.firstMatch(of: /orderctl .*--order .*/)).0
            #expect(try await shop.paste("\(command) --wide").output.contains("WEB-1"))
            let jobs = try await shop.paste("orderctl jobs list webhooks --state running --wide")
            #expect(jobs.output.contains(order) && jobs.error.contains("references of 1 order"), "\(jobs)")
        }
    }
}
