import BrokerNode
import Curl
import ServiceKit
import SystemPackage
import TestSupport
import Testing

@Suite("A service that is only a settings file", .serialized, .broker, .tags(.core, .postgreSQL))
struct HTTPServiceTests {
    private let secret = "whsec_" + String(repeating: "A", count: 32)

    /// Runs a test in a folder that looks like a checkout, with the blocks of a page by their headings.
    private func inCheckout(
        _ page: DocumentationPage,
        _ body: (Terminals, _ commands: (String) -> [String]) async throws -> Void
    ) async throws {
        let handlerPort = try FreePort.reserve()
        try await Terminals.run { shop in
            try await shop.paste("mkdir Config .env.d; ln -s \(PackageLayout.root)/Sources .")
            try await shop.paste("ln -s \(PackageLayout.root)/.build/test-python .venv")
            try await body(shop) { heading in
                page.blocks.filter { $0.heading.hasSuffix("# \(heading)") }
                    .map { $0.text.replacing("9000", with: "\(handlerPort)") }
            }
        }
    }

    @Test("the README's service, which is the smallest one of the guide, receives an order and is removed")
    func readme() async throws {
        try await inCheckout(DocumentationPage()) { shop, commands in
            let blocks = commands("Add a service")
            try #require(blocks.count == 4)
            #expect(try blocks[0] == DocumentationTests.page("Guides/Handlers").blocks[0].text)
            try await shop.paste("printf %s \(blocks[0].shellQuoted) >handler.py")
            try await withSystem(blocks[1], in: shop) { url in
                _ = try await startHandler(blocks[2], in: shop)
                let order = try await shop.place(basket("1"), at: url).accepted()
                try await waitForResult("Received \(order)", in: shop)
                let removal = try await shop.paste(blocks[3])
                #expect(removal.output.contains("Delete its settings file, invoices-worker.yaml"))
            }
        }
    }

    @Test("the guide's commands work, despite variables for webhooks, an outage and a repeat")
    func guide() async throws {
        try await inCheckout(DocumentationTests.page("Guides/Handlers")) { shop, commands in
            let example = try DocumentationPage.read("Sources/Examples/invoices.py")
            for line in commands("Write the handler")[2].split(separator: "\n") { #expect(example.contains(line)) }
            let test = commands("Test it")[0] + "\ntest_a_repeat_creates_no_second_invoice()"
            try await shop.paste("PYTHONPATH=Sources/Examples .venv/bin/python3 -B -c \(test.shellQuoted)")

            let start = commands("Start it")
            try await withSystem(start[0], in: shop) { url in
                try await shop.paste("orderctl scale invoices=2")
                try await shop.paste(start[2])
                try await shop.finding("endpoint is unavailable")
                let handler = try await startHandler(start[1], in: shop)
                try await waitForResult("Invoice 1", in: shop)
                try await shop.paste("orderctl events replay --to invoices --again")
                try await eventually("the repeat has arrived") { handler.count("200 OK") == 2 }
                let address = try #require(start[0].firstMatch(of: /url: (\S+)/)).1
                let unsigned = HTTPRequest("POST", String(address), body: Array("{}".utf8))
                #expect(try await shop.http.send(unsigned).status == 401)

                for block in commands("Start a job from your application") {
                    try await shop.paste(block.replacing("http://127.0.0.1:8001", with: url))
                }
                let repair = commands("Replay a dead letter")
                try await eventually(every: .seconds(1), "the job has failed") {
                    try await shop.paste(repair[0]).output.contains("No invoice 2")
                }
                // A reader types more slowly than the first command takes effect.
                let steps = repair[1].split(separator: "\n").map(String.init)
                try await shop.paste(steps[0])
                try await waitForResult("Invoice 2", in: shop)
                try await shop.paste(steps[1])
                try await waitForResult("Invoice 2 is paid", in: shop)

                for block in commands("Delay and schedule") { try await shop.paste(block) }
                try await runScheduledJobs(in: shop)

                let deploy = commands("Deploy it")
                try await shop.paste("echo \(deploy[0].shellQuoted) >>Config/invoices-worker.yaml; \(deploy[1])")
                try await shop.host.manage("GET", "queues/{vhost}/invoices.retry.12h")
                #expect(try await shop.paste("orderctl backup saved >&2; ls saved").output.contains("invoices"))
                let removal = try await shop.paste(commands("Remove it")[0])
                #expect(removal.output.contains("Delete its settings file, invoices-worker.yaml"))

                try await shop.paste("echo 'endpoint: {mode: jobs}' >Config/late-worker.yaml")
                let late = try await shop.finding("is not set up yet")
                #expect(late.check == "late")
            }
            #expect(try await shop.paste("cat .run/prometheus.json").output.contains(#""targets":[]"#))
        }
    }

    private func runScheduledJobs(in shop: Terminals) async throws {
        let results = [
            ("invoices.timer", "Reminder recorded"), ("invoice.paid", "Invoice 1 is paid"),
            ("invoices.report", "Unpaid: 0"),
        ]
        for (type, result) in results {
            let id = try await eventualValue("\(type) is scheduled") {
                let list = try await shop.paste("orderctl jobs list invoices --state scheduled").output
                return list.matches(of: /invoices +(\S+) +(\S+)/).first { $0.2 == type }.map { String($0.1) }
            }
            try await shop.paste("orderctl jobs run invoices --id \(id)")
            try await waitForResult(result, in: shop)
        }
    }

    @Test("a file that defines no service is named, and gets no login")
    func ignoredFiles() async throws {
        let jobs = "endpoint: {mode: jobs}"
        let ignored = [
            "a-worker.yml": jobs, "my_jobs-worker.yaml": jobs, "operator-worker.yaml": jobs,
            "b-worker.yaml": "endpoint: {mode: jobs", "c-worker.yaml": "endpoint: {url: 'http://127.0.0.1'}",
        ]
        let others = ["gift-cards-worker.yaml": jobs, "webhooks-worker.yaml": jobs, "rewards-worker.yaml": ""]
        try await Terminals.run { shop in
            for (name, text) in ignored.merging(others, uniquingKeysWith: { $1 }) {
                try await shop.paste("mkdir -p Config; echo \(text.shellQuoted) >Config/\(name)")
            }
            let list = try await shop.paste("ENDPOINT_MODE=jobs orderctl http-services")
            #expect(list.output.split(separator: "\n") == ["gift-cards"])
            let named = list.error.matches(of: /Config\/(\S+) defines no/).map { String($0.1) }
            #expect(named == ignored.keys.sorted())
            try await shop.paste("orderctl broker logins --into logins; test -s logins/gift-cards/url -a ! -e logins/c")
        }
    }

    @Test("up does not take a missing URL or secret from the variables for webhooks")
    func missingSettings() async throws {
        try await Terminals.run { shop in
            try await shop.paste(
                "mkdir Config; echo 'endpoint: {mode: jobs, events: a.b, secret.file: lost}' >Config/a-worker.yaml"
            )
            let variables = ["ENDPOINT_URL": "http://127.0.0.1:1", "ENDPOINT_SECRET": secret]
            let up = try await shop.orderctl("up", settings: variables)
            #expect(up.exit == .code(78), "\(up)")
            #expect(up.error.contains(/endpoint.url: must be set.*a-worker.yaml/), "\(up)")
            #expect(up.error.contains(/endpoint.secret.file: .*a-worker.yaml/), "\(up)")
        }
    }

    private func withSystem(
        _ commands: String,
        in shop: Terminals,
        _ body: (String) async throws -> Void
    ) async throws {
        let variables = [
            "DASHBOARD_PORT": "\(try FreePort.reserve())",
            "ENDPOINT_URL": "http://127.0.0.1:\(try FreePort.reserve())", "ENDPOINT_SECRET": secret,
            "ENDPOINT_EVENTS": "order.shipped",
        ]
        let script = commands.replacing("Config/run", with: "exec \(PackageLayout.programs)/orderctl up")
        let up = try await shop.launch("/bin/bash", variables, arguments: ["-ec", script])
        do {
            _ = try await up.line(containing: "Everything is ready", within: .seconds(120))
            let state = try decode(OrderSystem.State.self, await shop.paste("cat .run/up.json").output)
            try await body(state.order_service)
        } catch {
            Issue.record(error)
        }
        // `Terminals` would kill it, which leaves its programs running.
        await up.stop()
    }

    /// The packages are installed already, so only the last command runs.
    private func startHandler(_ commands: String, in shop: Terminals) async throws -> ProgramUnderTest {
        let line = try #require(commands.split(separator: "\n").last).replacing(" &", with: "")
        return try await shop.launch("/bin/bash", arguments: ["-ec", "exec env \(line)"])
    }

    private func waitForResult(_ detail: String, in shop: Terminals) async throws {
        let results = "(SELECT detail FROM journey UNION ALL SELECT detail FROM job_outcomes) AS results"
        try await eventually(within: .seconds(90), "a job has the result \(detail)") {
            try await shop.count("\(results) WHERE detail = '\(detail)'", of: "order-service") > 0
        }
    }
}
