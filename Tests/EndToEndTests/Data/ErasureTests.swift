import BrokerNode
import Curl
import FoundationEssentials
import OrderEvents
import TestSupport
import Testing

@Suite("orderctl erase", .serialized, .broker, .tags(.core, .postgreSQL))
struct ErasureTests {
    /// Leaves out the ids of events that are kept until a run finds the queues of their service empty.
    private static let linksToPeople = "pending_erasures WHERE order_id NOT LIKE 'receipt %'"

    private struct Report: Decodable {
        var orders: [String]
        var dead_letters: Int
        var discarded_events: Int
        var not_reached: [String]
    }

    /// Customer 1001 has the first address in `customers.csv`.
    private static let secrets: [String] = [
        "ada@customers.example", "mira@home.example", "mira quill", "1632 960777", "elm street",
    ]
    private static let others: [String] = ["otto@home.example", "otto stone"]

    private static func basket(_ sku: String, quantity: Int = 1) -> String {
        """
        {"customer_id":"Mira@home.example","name":"Mira Quill","email":"MIRA@Home.example","phone":"+44 1632 960777",
        "metadata":{"street":"Elm Street 1"},"items":[{"sku":"\(sku)","quantity":\(quantity),"price":5}]}
        """
    }

    @Test("no table, dump, file or dead letter keeps the data; revenue stays, and later events send no message")
    func erase() async throws {
        try await PythonServer.run("smtp_server") { server in
            try server.control(#"{"mode":"550"}"#)
            let environment = [
                "NOTIFICATION_TRANSPORT": "smtp", "NOTIFICATION_FROM": "shop@x.example",
                "SMTP_URL": "smtp://127.0.0.1:\(server.port)", "SMTP_TLS": "none",
            ]
            try await OrderSystem.run(environment: environment) { system in
                let ids = try await placeOrders(system)
                let revenue = try await revenue(system)
                let before = try await contents(system)
                for secret in Self.secrets { #expect(before.contains(secret[...]), "\(secret)") }

                let preview = try await erase(system, "--email", "mira@HOME.example", "--dry-run")
                let report = try await erase(system, "--email", "mira@HOME.example")
                #expect(report.orders == Array(ids[..<3]) && preview.orders == report.orders)
                #expect(report.dead_letters == preview.dead_letters && report.discarded_events == 1)
                #expect(report.not_reached.contains { $0.contains("customers.csv") })
                #expect(try await erase(system, "--customer", "1001").orders == [ids[3]])
                let repeated = try await erase(system, "--customer", "1001", "--email", "mira@home.example")
                #expect(repeated.dead_letters == 0 && repeated.discarded_events == 0)

                let after = try await contents(system)
                for secret in Self.secrets { #expect(!after.contains(secret[...]), "\(secret)") }
                #expect(Self.others.allSatisfy { after.contains($0[...]) })
                #expect(try await self.revenue(system) == revenue)

                try server.control(#"{"mode":"accept"}"#)
                #expect(try await system.orderctl("dead-letters", "restore", "inventory").exit == .code(0))
                #expect(try await system.orderctl("cancel", ids[3]).exit == .code(0))
                #expect(try await system.orderctl("dead-letters", "replay", "notification").exit == .code(0))
                try await eventually(within: .seconds(90), "notification has handled all events") {
                    try await system.count("event_receipts", of: "notification") == 7
                }
                #expect(try server.events("mail").map(\.recipients) == [["otto@home.example"]])
                #expect(try await system.deadLetters(of: "inventory").map(\.error).contains("unknown product NEW"))
            }
        }
    }

    @Test("events that wait for a retry or in a queue are counted, also by a repetition, until they are handled")
    func eventsOnTheirWay() async throws {
        try await PythonServer.run("smtp_server") { server in
            try server.control(#"{"mode":"451"}"#)
            let environment = [
                "NOTIFICATION_TRANSPORT": "smtp", "NOTIFICATION_FROM": "shop@x.example",
                "SMTP_URL": "smtp://127.0.0.1:\(server.port)", "SMTP_TLS": "none",
                "RETRY_DELAYS": "2s,3s,4s,5s,6s,7s,8s,9s",
            ]
            try await OrderSystem.run(environment: environment) { system in
                try await system.place(Self.basket("2")).accepted()
                try await eventually("the email waits for a retry") {
                    try await system.count("journey WHERE state = 'retrying'", of: "order-service") > 0
                }
                let first = try await system.orderctl("erase", "--email", "mira@home.example")
                #expect(first.exit == .code(69) && first.output.contains("on their way: 1 event"), "\(first.output)")
                #expect(first.error.contains("Run it again"), "\(first.error)")
                #expect(try await system.count("orders WHERE email IS NOT NULL", of: "order-service") == 0)

                // The address finds only the new order, whose event no worker has received.
                #expect(try await system.orderctl("scale", "notification=0").exit == .code(0))
                try await system.place(Self.basket("2")).accepted()
                try await system.published()
                let second = try await system.orderctl("erase", "--email", "mira@home.example", "--json")
                #expect(second.exit == .code(69) && second.output.contains(#""waiting_events":2"#), "\(second.output)")

                try server.control(#"{"mode":"accept"}"#)
                #expect(try await system.orderctl("scale", "notification=1").exit == .code(0))
                try await eventually(within: .seconds(60), "both are handled") {
                    try await system.count("event_receipts", of: "notification") == 2
                }
                #expect(try await erase(system, "--email", "mira@home.example").orders.isEmpty)
            }
        }
    }

    @Test("the outcomes of a failing job without an order lose the data, and its retry is reported")
    func jobWithoutOrder() async throws {
        try await BackOffice.run { office in
            let system = office.system
            let mira = #","name":"Mira Quill","email":"mira@home.example""#
            let jobs = [
                try await office.post("fail", mira), try await office.post("fail", subject: "Mira@home.example"),
            ]
            try await office.post("fail", #","name":"Otto Stone","email":"otto@home.example""#)
            try await office.jobs("retrying", count: 3)
            func outcomes() async throws -> String {
                try await system.rows("SELECT subject || detail AS x FROM job_outcomes", of: "order-service").joined()
                    .lowercased()
            }
            #expect(try await outcomes().contains("mira quill"))
            let first = try await system.orderctl("erase", "--email", "mira@home.example")
            #expect(first.exit == .code(69) && first.output.contains("on their way: 2 events"), "\(first.output)")
            #expect(try await !outcomes().contains("mira"))

            for job in jobs {
                try await office.perform("fail", job)
                try await office.result(of: job, is: "dead-lettered")
            }
            let second = try await system.orderctl("erase", "--email", "mira@home.example", "--json")
            #expect(second.output.contains(#""dead_letters":2"#) && second.output.contains(#""waiting_events":0"#))
            let rest = try await outcomes()
            #expect(!rest.contains("mira") && rest.contains("otto stone"), "\(rest)")
        }
    }

    @Test(
        "with only the customer id, the addresses of the orders are removed from job results, and select nothing else"
    )
    func addressesOfOrders() async throws {
        try await BackOffice.run(withStandardWorkers: true) { office in
            let system = office.system
            var orders: [String] = []
            for customer in [71, 72] {
                let body =
                    #"{"user_id":\#(customer),"email":"Mira@home.example","product_id":1,"quantity":1,"price":1}"#
                orders.append(try await system.place(body).accepted())
                try await system.journey(of: orders[orders.count - 1], has: "jobs", "done")
            }
            func subjects() async throws -> [String] {
                try await system.rows("SELECT DISTINCT subject AS x FROM job_outcomes", of: "order-service").sorted()
            }
            func erase() async throws -> FinishedProgram { try await system.orderctl("erase", "--customer", "71") }
            for subject in ["mira@home.example", "otto@home.example"] {
                try await office.result(of: office.post("quick", subject: subject), is: "done")
            }
            let failing = try await office.post("fail", subject: "mira@home.example")
            try await office.result(of: failing, is: "retrying")

            for _ in 1...2 {
                let result = try await erase()
                #expect(result.exit == .code(69) && result.output.contains("on their way: 1 event"), "\(result)")
            }
            #expect(try await system.count("job_outcomes WHERE subject LIKE 'mira%'", of: "order-service") == 0)
            try office.repair()
            try await office.perform("run", failing)
            try await office.result(of: failing, is: "done")
            #expect(try await erase().exit == .code(0))
            #expect(try await system.count(Self.linksToPeople, of: "order-service") == 0)
            #expect(try await subjects() == ["[erased]", "otto@home.example"])
            #expect(try await system.count("orders WHERE email IS NOT NULL", of: "order-service") == 1)
            #expect(try await system.count("events WHERE subject = 'mira@home.example'", of: "order-service") == 2)
        }
    }

    @Test(
        "a job of the person is waited for on each run, and the results that it reports later are erased",
        arguments: [["--customer", "71"], ["--email", "mira@home.example"]]
    )
    func laterResults(person: [String]) async throws {
        try await BackOffice.run(environment: ["WORKER_DRAIN": "1s"], withStandardWorkers: true) { office in
            let system = office.system
            func erase() async throws -> FinishedProgram { try await system.orderctl("erase", person[0], person[1]) }
            func traces() async throws -> Int {
                try await system.count("job_outcomes WHERE LOWER(detail) LIKE '%mira%'", of: "order-service")
            }
            let job = try await office.post("fail", #","customer_id":"71","name":"Mira","email":"mira@home.example""#)
            try await office.result(of: job, is: "retrying")
            for _ in 1...2 {
                let result = try await erase()
                #expect(result.exit == .code(69) && result.output.contains("on their way: 1 event"), "\(result)")
                #expect(try await traces() == 0)
            }
            try await office.perform("run", job)
            try await eventually("the second attempt has quoted the address") { try await traces() == 1 }

            // An overdue retry counts while the queues of its service have messages.
            try await system.change("order-service", "UPDATE job_outcomes SET next_ms = at_ms - 60000")
            #expect(try await erase().exit == .code(69))

            try office.repair()
            #expect(try await system.orderctl("jobs", "run", "jobs", "--all").exit == .code(0))
            try await office.result(of: job, is: "done")
            try await system.change("order-service", "UPDATE job_outcomes SET detail = 'Mira' WHERE attempt = 1")
            // As if the last result was lost, while another job is running.
            try await office.post("sleep")
            try await office.jobs("running", count: 1)
            try await system.waitForStatistics()
            try await system.change(
                "order-service",
                "UPDATE job_outcomes SET state = 'lost' WHERE state = 'done'",
                "UPDATE job_outcomes SET next_ms = at_ms - 60000"
            )
            #expect(try await erase().exit == .code(0))
            try await system.change("order-service", "UPDATE job_outcomes SET state = 'done' WHERE state = 'lost'")
            #expect(try await erase().exit == .code(0))
            #expect(try await traces() == 0)
            #expect(try await system.count(Self.linksToPeople, of: "order-service") == 0)
        }
    }

    @Test("the results of jobs are searched once for all addresses of a customer")
    func manyAddresses() async throws {
        try await BackOffice.run(withStandardWorkers: true) { office in
            let system = office.system
            let addresses = (1...20).map { "Mira\($0)@home.example" } + ["é@ü.example"]
            for address in addresses {
                let body = #"{"user_id":71,"email":"\#(address)","product_id":1,"quantity":1,"price":1}"#
                try await system.journey(of: system.place(body).accepted(), has: "jobs", "done")
            }
            let subjects = addresses.suffix(3) + ["otto@x.example, mira7@HOME.example", "amira1@home.example"]
            for subject in subjects {
                try await office.result(of: office.post("quick", subject: subject), is: "done")
            }
            func requests() async throws -> Int {
                let text = try await system.send(to: "\(system.state().order_service)/metrics").text
                return try #require(text.firstMatch(of: /http_request_seconds_count ([0-9]+)/).flatMap { Int($0.1) })
            }
            try await system.waitUntilIdle(["order-service"])
            func erase(_ flags: String...) async throws -> Int {
                let before = try await requests()
                let arguments = ["erase", "--customer", "71", "--directory", system.directory.text] + flags
                #expect(try await ProgramUnderTest.run("orderctl", arguments).exit == .code(0))
                return try await requests() - before
            }
            let dryRun = try await erase("--dry-run")
            #expect(try await erase() - dryRun < addresses.count)
            let rest = try await system.rows("SELECT DISTINCT subject AS x FROM job_outcomes", of: "order-service")
            #expect(rest.sorted() == ["[erased]", "amira1@home.example", "otto@x.example, [erased]"])
        }
    }

    @Test("a waiting job whose subject only equals the customer id is named, and a job of the customer is waited for")
    func unrelatedJob() async throws {
        try await BackOffice.run(withStandardWorkers: true) { office in
            func erase() async throws -> FinishedProgram {
                try await office.system.orderctl("erase", "--customer", "71")
            }
            let unrelated = try await office.post("fail", subject: "71")
            try await office.result(of: unrelated, is: "retrying")
            let first = try await erase()
            #expect(first.exit == .code(0) && first.output.contains("Job \(unrelated) of jobs"), "\(first)")
            #expect(try await office.result(of: unrelated, is: "retrying") == "[erased]")

            let own = try await office.post("fail", subject: "71", #","customer_id":"71","name":"Mira""#)
            try await office.result(of: own, is: "retrying")
            for _ in 1...2 {
                let result = try await erase()
                #expect(result.exit == .code(69) && result.output.contains("on their way: 1 event"), "\(result)")
            }
        }
    }

    /// A sale, a rejection, a discarded order, an order with an address in `customers.csv`, and another person's gift.
    private func placeOrders(_ system: OrderSystem) async throws -> [String] {
        let bodies = [
            Self.basket("2"), Self.basket("1", quantity: 999), Self.basket("NEW"),
            #"{"user_id":1001,"product_id":2,"quantity":1,"price":7}"#,
            """
            {"name":"Otto Stone","email":"otto@home.example","items":[{"sku":"2","quantity":1,"price":3}],
            "metadata":{"gift":{"name":"Mira Quill","email":"mira@home.example"}}}
            """,
        ]
        var ids: [String] = []
        for (index, body) in bodies.enumerated() {
            let response = try await system.place(body, key: index == 0 ? "1-mira@home.example" : "key-\(index)")
            ids.append(String(try #require(response.text.firstMatch(of: /"id":"([^"]+)"/)).1))
            // Otherwise, the rejection could supersede the confirmation, which would then not fail.
            if index == 0 { #expect(try await system.orderctl("scale", "inventory=0").exit == .code(0)) }
        }
        try await waitForDeadLetters(5, of: "notification", system)
        #expect(try await system.orderctl("scale", "inventory=1").exit == .code(0))
        try await waitForDeadLetters(6, of: "notification", system)
        try await waitForDeadLetters(1, of: "inventory", system)
        #expect(try await system.orderctl("dead-letters", "discard", "inventory", "--all").exit == .code(0))
        let malformed =
            #"{"properties":{"headers":{"to":"mira@home.example"}},"routing_key":"analytics","payload_encoding":"string","#
            + #""payload":"{\"name\":\"Mira Quill\",\"email\":\"Mira@home.example"}"#
        _ = try await system.management("POST", "exchanges/{vhost}/amq.default/publish", malformed)
        try await waitForDeadLetters(1, of: "analytics", system)
        try await eventually(within: .seconds(90), "all events and outcomes are stored") {
            let counts = [
                try await system.count("event_receipts", of: "analytics"),
                try await system.count("events", of: "order-service"),
                try await system.count("events", of: "inventory"),
                try await system.count("journey WHERE service = 'notification'", of: "order-service"),
            ]
            return counts == [6, 6, 0, 6]
        }
        // The shipped transports report only status codes, but other services can quote an address.
        try await system.change(
            "order-service",
            """
            UPDATE journey SET detail = '550 <ada@customers.example> no such user'
            WHERE order_id = '\(ids[3])' AND service = 'notification'
            """
        )
        return ids
    }

    private func waitForDeadLetters(_ count: Int, of service: String, _ system: OrderSystem) async throws {
        try await eventually(within: .seconds(90), "\(service) has \(count) dead letters") {
            try await system.deadLetters(of: service).count == count
        }
    }

    private func erase(_ system: OrderSystem, _ arguments: String...) async throws -> Report {
        let environment = ["UP_DIRECTORY": system.directory.text]
        let program = try await ProgramUnderTest.run(
            "orderctl",
            ["erase", "--json"] + arguments,
            environment: environment
        )
        #expect(program.exit == .code(0), "\(program.output) \(program.error)")
        return try decode(Report.self, program.output)
    }

    private func revenue(_ system: OrderSystem) async throws -> JSONValue {
        try #require(JSONValue(Array(await system.orderctl("stats", "--json").output.utf8)).object?["totals"])
    }

    /// The personal data in all SQLite files, a dump of PostgreSQL, and the dead letters, in lower case.
    private func contents(_ system: OrderSystem) async throws -> Set<Substring> {
        let patterns = (Self.secrets + Self.others).joined(separator: "\n")
        let script = """
            set -eo pipefail
            {
              cat "$UP_DIRECTORY"/*.db*
              [ -z "$1" ] || pg_dump "$1"
              for service in inventory notification analytics order-service; do "$0" dead-letters export $service; done
            } | tr 'A-Z\\000' 'a-z\\n' | grep -aoF "$2"
            """
        let program = try await ProgramUnderTest.run(
            "/bin/bash",
            ["-c", script, "\(PackageLayout.programs)/orderctl", system.databaseURL ?? "", patterns],
            environment: ["UP_DIRECTORY": system.directory.text]
        )
        #expect(program.exit == .code(0), "\(program.error)")
        return Set(program.output.split(separator: "\n"))
    }
}
