import BrokerNode
import Curl
import FoundationEssentials
import Glibc
import OrderEvents
import TestSupport
import Testing

/// Tests everything that needs one writer at a time, or one per key, with two processes that compete for it.
@Suite("Two instances of each service on PostgreSQL", .serialized, .broker, .postgreSQLOnly, .tags(.postgreSQL))
struct TwoInstancesTests {
    @Test("instances that start at the same moment on an empty database migrate it once")
    func migrations() async throws {
        let database = try await TestPostgreSQL.shared().createDatabase()
        let system = try LooseSystem(database: database.url)
        let programs = ["order-service", "inventory-worker", "analytics-worker", "notification-worker"]
        // Each schema takes a second to create, so the other instance arrives during the migration.
        try await database.query(
            """
            CREATE FUNCTION pause() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(1); END';
            CREATE EVENT TRIGGER pause ON ddl_command_end WHEN TAG IN ('CREATE SCHEMA') EXECUTE FUNCTION pause()
            """
        )
        _ = try await concurrently(2 * programs.count) { number in
            // The broker is not needed.
            let settings = ["RABBITMQ_URL": "\(system.host.url)-missing"]
            try await system.run(programs[number / 2], settings) { program, _ in
                // With 55P03, the wait for the other instance's migration has timed out, and is repeated.
                #expect(!program.transcript.contains(/SQLSTATE (?!55P03)/), "\(program.transcript)")
            }
        }
        let laptops = "SELECT stock, SUM(quantity) FROM inventory.stock JOIN inventory.deliveries USING (sku)"
        #expect(try await database.query("\(laptops) WHERE sku = '1' GROUP BY stock") == "50|50")
    }

    @Test("idempotency keys, receipts, claims, restocking, first orders, journeys and order ids stay exact")
    func competition() async throws {
        let database = try await TestPostgreSQL.shared().createDatabase()
        try await PythonServer.run("webhook_server", ["secret"]) { receiver in
            let customers = receiver.directory.text(of: "customers.csv")
            let lines = (1...Competition.customers).map { "\($0),Name,,+49 30 2312500\($0),sms,en\n" }
            try Data("user_id,name,email,phone,channel,language\n\(lines.joined())".utf8)
                .write(to: URL(filePath: customers))
            let environment = [
                "NOTIFICATION_SMS_TRANSPORT": "webhook", "WEBHOOK_URL": "http://127.0.0.1:\(receiver.port)/",
                "WEBHOOK_SECRET": "secret", "CUSTOMERS_FILE": customers,
            ]
            let workers = Competition.services.flatMap { ["--workers", "\($0)=2"] }
            try await OrderSystem.run(on: database.url, workers, environment: environment) { system in
                let port = try FreePort.reserve()
                let settings = [
                    "DATABASE_URL": database.url, "RABBITMQ_URL": try system.state().rabbitmq, "HTTP_PORT": "\(port)",
                    "HTTP_KEYS": "open,\(try system.logins().operatorKeyEntry)",
                ]
                try await ProgramUnderTest.with("order-service", environment: settings) { second in
                    let addresses = [try system.state().order_service, "http://127.0.0.1:\(port)"]
                    try await eventually("the second order service is ready") {
                        try await system.send(to: "\(addresses[1])/health/ready").status == 200
                    }
                    let pids = [try system.pid(of: "order-service"), second.process.pid]
                    try await Competition(system: system, database: database, receiver: receiver, addresses: addresses)
                        .run(orderServices: pids)
                }
            }
        }
    }
}

private struct Competition: Sendable {
    static let services = ["inventory", "analytics", "notification"]
    static let customers = 7
    private static let orders = 60
    private static let deliveries = 20

    let system: OrderSystem
    let database: TestPostgreSQL
    let receiver: PythonServer
    /// Of the order services.
    let addresses: [String]

    /// Messages pile up in the sockets of stopped processes, so that both instances begin with them at the same moment.
    func run(orderServices: [Int32]) async throws {
        let stock = try await system.stock(of: 1)
        let workers = try system.state().processes.filter { $0.name.contains("-worker-") }.map(\.pid)
        defer { send(SIGCONT, to: workers + orderServices) }

        send(SIGSTOP, to: workers)
        try await placeWithRepeatedKeys()
        let orders = try await system.recordedOrders()
        #expect(orders.count == Self.orders)
        // In another order, so that the other instance gets about half of the copies.
        let copies = orders.shuffled()
        _ = try await concurrently(copies.count) { try await system.publishAgain(copies[$0]) }
        try await eventually("all events are published") {
            try await database.query(#"SELECT COUNT(*) FROM "order-service".outbox"#) == "0"
        }

        send(SIGSTOP, to: orderServices)
        send(SIGCONT, to: workers)
        try await restock()
        for service in Self.services {
            try await eventually("\(service) has handled all orders") {
                try await database.query("SELECT COUNT(*) FROM \(service).event_receipts") == "\(Self.orders)"
            }
        }
        send(SIGCONT, to: orderServices)
        try await system.waitUntilIdle(within: .seconds(120))

        #expect(try await system.stock(of: 1) == stock + 100 * Self.deliveries - Self.orders)
        #expect(try receiver.events("request").compactMap(\.key).sorted() == orders.map(\.eventID).sorted())
        try await checkStatistics(of: orders)
        try await checkJourneys()
        try await checkOrderIDs()
        try await system.waitForCleanAudit()
    }

    private func send(_ signal: Int32, to pids: [Int32]) {
        for pid in pids { kill(pid, signal) }
    }

    /// Sends each order four times at once, twice to each service.
    private func placeWithRepeatedKeys() async throws {
        let responses = try await concurrently(4 * Self.orders) { request in
            let number = request / 4
            return try await system.send(to: "\(addresses[request % 2])/orders", order(number), key: "key-\(number)")
        }
        for number in 0..<Self.orders {
            let same = responses[4 * number..<4 * number + 4]
            #expect(same.allSatisfy { $0.status == 201 })
            #expect(Set(same.map { $0.header("Location") }).count == 1)
            #expect(same.count { $0.header("Idempotent-Replay") == nil } == 1)
        }
    }

    private func order(_ number: Int) -> String {
        #"{"user_id":\#(number % Self.customers + 1),"product_id":1,"quantity":1,"price":\#(number + 1).25}"#
    }

    /// Sends each delivery to both workers at once.
    private func restock() async throws {
        let admins = try system.admins(of: "inventory")
        let statuses = try await concurrently(2 * Self.deliveries) { request in
            try await system.send(to: "\(admins[request % 2])/stock/1", #"{"add":100}"#, key: "\(request / 2)").status
        }
        #expect(Set(statuses) == [200])
    }

    /// Each order has another price, so the revenue of a cohort shows which orders count as first orders.
    private func checkStatistics(of orders: [RecordedOrder]) async throws {
        let expected = StatsAnswer(recounting: orders)
        let found = try decode(StatsAnswer.self, await system.orderctl("stats", "--json").output)
        #expect(found.totals == expected.totals)
        #expect(Set(found.cohorts) == Set(expected.cohorts))
    }

    /// A client that follows a journey would miss an entry whose number was used twice.
    private func checkJourneys() async throws {
        let sql = """
            SELECT COUNT(*) FROM (
                SELECT FROM "order-service".journey GROUP BY order_id
                HAVING COUNT(DISTINCT number) = COUNT(*) AND COUNT(*) FILTER (WHERE state = 'done') = 3
            ) AS complete
            """
        try await eventually("all journeys are complete") { try await database.query(sql) == "\(Self.orders)" }
    }

    /// A client that remembers the highest id would miss an order that appears later with a lower one.
    private func checkOrderIDs() async throws {
        let placing = 300
        async let statuses = concurrently(8) { lane in
            var statuses: Set<Int> = []
            for number in stride(from: lane, to: placing, by: 8) {
                statuses.insert(try await system.send(to: "\(addresses[lane % 2])/orders", order(number)).status)
            }
            return statuses
        }
        var seen: [String] = []
        try await eventually(within: .seconds(60), every: .milliseconds(1), "the client has seen all orders") {
            let url = "\(addresses[seen.count % 2])/orders?limit=500"
            let ids = try decode(IDPage.self, await system.send(to: url).text).ids
            let onlyGrowsAtTheTop = ids.reversed().starts(with: seen.reversed())
            #expect(onlyGrowsAtTheTop)
            seen = ids
            return seen.count == Self.orders + placing
        }
        #expect(try await statuses.allSatisfy { $0 == [201] })
        #expect(try await system.ids(in: "/orders", at: addresses) == seen)
    }
}
