import BrokerNode
import Curl
import Glibc
import TestSupport
import Testing

@Suite("The example service from the guide", .serialized, .broker)
struct LoyaltyTests {
    private static let alone = [
        "--workers", "loyalty=2", "--inventory-workers", "0", "--notification-workers", "0",
        "--analytics-workers", "0",
    ]

    @Test("two instances share the work, retry, dead-letter, and apply each event once")
    func wholeService() async throws {
        try await OrderSystem.run(Self.alone, environment: ["RETRY_DELAYS": "300ms,600ms,2s,4s"]) { system in
            try await share(200, system)
            try await deadLetter(system)
            try await tryAgain(system)
            try await publishTwice(system)
            try await baskets(system)
        }
    }

    private func share(_ count: Int, _ system: OrderSystem) async throws {
        for number in 0..<count {
            try await system.place(orderBody(user: number % 3 + 1, product: 2, quantity: 2)).accepted()
        }
        try await eventually("every order has its points") { try await points(system) == count * 2 }
        for process in try system.state().processes where process.name.hasPrefix("loyalty") {
            let own = try await system.outcomes(at: try #require(process.admin))
            #expect((own["done"] ?? 0) > 0, "\(process.name) handled some events")
        }
        try await eventually("all are counted") { try await system.outcomes(of: "loyalty")["done"] == count }
    }

    private func baskets(_ system: OrderSystem) async throws {
        let before = try await points(system)
        let done = try #require(await system.outcomes(of: "loyalty")["done"])
        let items = #"[{"sku":"A","quantity":2,"price":1},{"sku":"B","quantity":3,"price":1}]"#
        for customer in ["null", #""K-7""#] {
            #expect(try await system.place(#"{"customer_id":\#(customer),"items":\#(items)}"#).status == 201)
        }
        try await eventually("both are handled") { try await system.outcomes(of: "loyalty")["done"] == done + 2 }
        #expect(try await points(system) == before + 5, "a guest has no points")
    }

    private func deadLetter(_ system: OrderSystem) async throws {
        let before = try await points(system)
        try await system.place(orderBody(user: 1, product: 2, quantity: 1_001)).accepted()
        try await eventually("the reseller's order is a dead letter") {
            try await system.outcomes(of: "loyalty")["dead_lettered"] == 1
        }
        let dead = try #require(try await system.deadLetters(of: "loyalty").first)
        #expect(dead.reason == "permanent")
        #expect(dead.error == "a reseller's order needs manual review")
        #expect(try await points(system) == before)
    }

    /// Renames the table for a while. The database error causes a retry, without code in the handler.
    private func tryAgain(_ system: OrderSystem) async throws {
        let before = try await points(system)
        let done = try #require(await system.outcomes(of: "loyalty")["done"])
        try await system.change("loyalty", "ALTER TABLE points RENAME TO points_elsewhere")
        try await system.place(orderBody(user: 9, product: 2, quantity: 7)).accepted()
        let line = try await system.up.line(containing: "Event scheduled for retry")
        #expect(line.contains("no such table: points"))
        try await system.change("loyalty", "ALTER TABLE points_elsewhere RENAME TO points")
        try await eventually("the order is done") { try await system.outcomes(of: "loyalty")["done"] == done + 1 }
        #expect(try await points(system) == before + 7)
        #expect(try await system.outcomes(of: "loyalty")["retried"] ?? 0 > 0)
    }

    private func publishTwice(_ system: OrderSystem) async throws {
        let before = try await points(system)
        let done = try #require(await system.outcomes(of: "loyalty")["done"])
        for order in try await system.recordedOrders().prefix(20) { try await system.publishAgain(order) }
        try await eventually("the repeats are handled") {
            try await system.outcomes(of: "loyalty")["done"] == done + 20
        }
        #expect(try await points(system) == before)
    }

    @Test(
        "added to a running system, it receives new orders, and a replay delivers earlier orders only to it"
    )
    func addedLater() async throws {
        try await OrderSystem.run(["--notification-workers", "0"]) { system in
            #expect(try system.state().processes.allSatisfy { !$0.name.hasPrefix("loyalty") })
            for number in 1...30 { try await system.place(orderBody(user: number, product: 2, quantity: 1)).accepted() }
            try await eventually("the earlier orders are handled") {
                try await handled(by: "inventory", system) == 30
            }
            let environment = [
                "RABBITMQ_URL": try system.state().rabbitmq,
                "DATABASE_URL": "sqlite:\(system.directory.text(of: "loyalty.db"))",
                "ADMIN_PORT": "\(try FreePort.reserve())",
            ]
            try await ProgramUnderTest.with("loyalty-worker", environment: environment) { worker in
                try await becomesReady(environment["ADMIN_PORT"] ?? "", system)
                for number in 1...10 {
                    try await system.place(orderBody(user: number, product: 2, quantity: 10)).accepted()
                }
                try await eventually("the new orders have their points; \(worker.transcript)") {
                    try await points(system) == 100
                }
                try await eventually("the other services have handled them too") {
                    var others: Set<Int> = []
                    for service in ["inventory", "analytics"] {
                        others.insert(try await handled(by: service, system))
                    }
                    return others == [40]
                }
                try await replay(system)
            }
        }
    }

    private func replay(_ system: OrderSystem) async throws {
        let stock = try await system.stock(of: 2)
        let replay = try await system.orderctl("events", "replay", "--to", "loyalty")
        #expect(replay.exit == .code(0), "\(replay.output)\(replay.error)")
        try await eventually("the earlier orders have their points") { try await points(system) == 130 }
        try await system.waitUntilIdle()
        #expect(try await points(system) == 130)
        for service in ["inventory", "analytics"] {
            #expect(try await handled(by: service, system) == 40, "the replay does not reach \(service)")
        }
        #expect(try await system.stock(of: 2) == stock)
    }

    private func becomesReady(_ port: String, _ system: OrderSystem) async throws {
        try await eventually("loyalty is ready") {
            let request = HTTPRequest("GET", "http://127.0.0.1:\(port)/health/ready")
            return try await system.http.send(request).status == 200
        }
    }

    private func points(_ system: OrderSystem) async throws -> Int {
        try await system.number("SELECT COALESCE(SUM(points), 0) AS x FROM points", of: "loyalty")
    }

    /// The number of events that a service has handled, with any outcome.
    private func handled(by service: String, _ system: OrderSystem) async throws -> Int {
        try await system.outcomes(of: service).values.reduce(0, +)
    }
}
