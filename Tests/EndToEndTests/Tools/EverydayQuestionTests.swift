import BrokerNode
import Curl
import ServiceKit
import TestSupport
import Testing

@Suite("An operator's everyday questions", .serialized, .broker, .tags(.postgreSQL))
struct EverydayQuestionTests {
    private static let keys = [
        "HTTP_KEYS": "open," + APIKeys.entry(name: "reader", scopes: "orders:read", key: "reads-only")
    ]

    private func expectRefusalOfReader(_ arguments: String..., in system: OrderSystem) async throws {
        let settings = ["ORDER_SERVICE_URL": try system.state().order_service, "ORDER_SERVICE_KEY": "reads-only"]
        let result = try await ProgramUnderTest.runOrderctl(
            arguments,
            environment: system.host.environment.merging(settings) { $1 }
        )
        #expect(
            result.exit == .code(78) && result.error.contains("ORDER_SERVICE_KEY") && result.output.isEmpty,
            "\(result)"
        )
    }

    @Test("orders --email finds exactly the orders that have the address, and no erased one")
    func email() async throws {
        try await OrderSystem.run(environment: Self.keys.merging(["LOG_LEVEL": "debug"]) { $1 }) { system in
            func find(_ flags: String...) async throws -> [String] {
                struct Order: Decodable { var id: String }
                let arguments = [
                    "orders", "--json", "--email", "MIRA_é@home.example", "--directory", system.directory.text,
                ]
                let output = try await ProgramUnderTest.run("orderctl", arguments + flags).output
                #expect(!output.contains("@"))
                return try decode([Order].self, output).map(\.id)
            }
            var ids: [String] = []
            for (name, quantity) in [("Mira_É", 1), ("mira_é", 999), ("amira_é", 1), ("miraxé", 1)] {
                let body = #"{"email":"\#(name)@home.example","items":[{"sku":"1","quantity":\#(quantity),"price":1}]}"#
                ids.append(try await system.place(body).accepted())
            }
            try await system.prints("rejected", "show", ids[1])
            #expect(try await find() == [ids[1], ids[0]])
            #expect(try await find("--limit", "1") == [ids[1]])
            #expect(try await find("--status", "rejected", "--since", "1h") == [ids[1]])
            #expect(try await find("--until", "1h") == [])
            #expect(try await system.orderctl("orders", "--email", "").exit == .code(64))
            #expect(
                try await system.orderctl("orders", "--email", "ada@customers.example").error.contains("--customer")
            )
            try await expectRefusalOfReader("orders", "--email", "mira_é@home.example", in: system)
            #expect(system.up.count("home.example") == 0)

            try await system.change(
                "order-service",
                "INSERT INTO pending_erasures VALUES ('\(ids[0])', NULL, 'mira_é@home.example')"
            )
            try await system.change("order-service", "UPDATE orders SET email = NULL WHERE id = '\(ids[0])'")
            #expect(try await find() == [ids[1]])
            #expect(try await system.orderctl("erase", "--email", "mira_é@home.example").exit == .code(0))
            #expect(try await find() == [])
        }
    }

    @Test("scale, show and jobs list say whether a service is stopped, and the journey names a text message")
    func stoppedService() async throws {
        try await OrderSystem.run { system in
            try await ProgramUnderTest.with("notification-worker", environment: ["UP_DIRECTORY": system.directory.text])
            { worker in
                _ = try await worker.line(containing: "established", "consume")
                let scale = try await system.orderctl("scale", "notification=0")
                #expect(
                    scale.exit == .code(0) && scale.error.ranges(of: "(PID \(worker.process.pid))").count == 1,
                    "\(scale)"
                )
            }
            let order = try await system.place(orderBody(user: 1_003)).accepted()
            try await system.prints("Not reported yet: notification.", "show", order, within: .seconds(20))
            try await system.prints("notification: 1 event queued, and no worker is consuming.", "jobs", "list")
            try await system.scale("notification=1")
            #expect(
                try await !system.prints("Text message written to the log", "show", order).output
                    .contains("Not reported")
            )
        }
    }

    @Test("show names a later event that waits, and does not expect a report from a service that was added later")
    func laterEvent() async throws {
        try await OrderSystem.run { system in
            let order = try await system.order()
            try await system.waitUntilIdle()
            try await system.prints("reserved", "show", order)
            for counts in ["notification=0", "loyalty=1"] { try await system.scale(counts) }
            try await system.prints("shipped", "ship", order)
            try await system.prints(
                "Not reported yet: notification (order.shipped).",
                "show",
                order,
                within: .seconds(30)
            )
            try await system.prints("Newer than this order: loyalty.", "show", order)
        }
    }

    @Test("jobs groups, doctor, services and the page Jobs show what is failing most")
    func groups() async throws {
        try await BackOffice.run(environment: Self.keys) { office in
            let system = office.system
            try await office.result(
                of: office.post("fail", #","name":"<b>March</b>","email":"ann@home.example""#),
                is: "retrying"
            )
            for seconds in 101...120 {
                try await office.post(
                    "fail",
                    subject: "01a2c7e0-4263-7000-8c01-77d20e4bf90a",
                    #","name":"\#(seconds) seconds""#
                )
            }
            try await office.jobs("retrying", count: 21)

            let lines = try await system.orderctl("jobs", "groups").output.split(separator: "\n")
            try #require(lines.count == 3)
            #expect(lines[1] == "   20  jobs     export.requested  no archive for … seconds at home")
            #expect(lines[2].contains("March") && !lines[2].contains("ann@home"))
            #expect(try await system.orderctl("jobs", "groups", "jobs", "--limit", "5").error.contains("5 of its 21"))
            #expect(try await system.orderctl("jobs", "groups", "job").exit == .code(1))
            try await expectRefusalOfReader("jobs", "groups", in: system)
            #expect(try await system.orderctl("doctor").output.contains("the most common error (20): no archive for 1"))
            #expect(
                try await system.orderctl("services", "--json").output
                    .contains(/"name":"jobs","retrying":21.*?"waiting":21/)
            )

            try await system.order()
            try await Browser.run { browser in
                try await browser.open(#require(try system.state().dashboard).replacing("/?", with: "/jobs?"))
                try await browser.shows("20 × no archive for … seconds at home")
                try await browser.shows("1 × no archive for <b>March</b>")
                for width in [390, 1_280] {
                    try await browser.resize(width: width)
                    #expect(try await browser.script(Int.self, "return document.documentElement.scrollWidth") <= width)
                    try await browser.takePicture("retry-groups-\(width)", height: 1_000)
                }
                let widths = try await browser.script(
                    [Int].self,
                    "return [...document.querySelectorAll('.retrying-jobs th')].map(cell => cell.offsetWidth)"
                )
                #expect(widths[5] > widths[1] + widths[2], "\(widths)")
                try await browser.submit("q", with: "ann@example.com")
                try await browser.shows("orderctl orders --email")
                try await browser.click("All orders")
                try await browser.shows("1 × product 8")
            }
        }
    }

    @Test(
        "a catalog can count in stockOnHand, unless it has another count, and a new product without a name gets a warning"
    )
    func catalog() async throws {
        try await Terminals.run { shop in
            for program in ["order-service", "inventory-worker"] { try await shop.startReady(program) }
            let first = try await shop.paste(
                #"printf 'sku,name,stockOnHand\nA,,7\n1,,8\n' >a.csv; orderctl stock --import a.csv"#
            )
            #expect(first.error == "Warning: New products without a name have their SKU as their name: A")
            #expect(try await shop.stock(of: "A") == 7)
            for (column, flag, count) in [("stock", "--on-hand", 3), ("On hand", "", 4)] {
                try await shop.paste(
                    #"printf 'sku,stockOnHand,\#(column)\nA,9,\#(count)\n' >a.csv; orderctl stock --import a.csv \#(flag)"#
                )
                #expect(try await shop.stock(of: "A") == count)
            }
        }
    }
}
