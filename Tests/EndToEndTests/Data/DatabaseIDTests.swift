import BrokerNode
import Curl
import ServiceKit
import TestSupport
import Testing

@Suite("Inventory workers with different databases", .serialized, .broker, .tags(.core, .postgreSQL, .rabbitMQ4))
struct DatabaseIDTests {
    /// On SQLite, another folder is enough.
    private func otherDatabase() async throws -> [String: String] {
        let url = try await TestDatabase.createDatabase(named: "other-\(UInt64.random(in: 0...(.max)))")
        return url.map { ["DATABASE_URL": $0] } ?? [:]
    }

    private func startRefused(_ shop: Terminals, _ settings: [String: String]) async throws -> ProgramUnderTest {
        let worker = try await shop.start("inventory-worker", settings, in: "other")
        let line = try await worker.line(containing: "Not consuming", within: .seconds(20))
        for text in ["another database", "the same DATABASE_URL", "PostgreSQL", "virtual host"] {
            #expect(line.contains(text))
        }
        return worker
    }

    @Test("the second worker takes no events, even after the first has left; its next start succeeds")
    func refused() async throws {
        try await Terminals.run { shop in
            // Like the login that inventory gets from `up`.
            let own = #"inventory(\\..*)?"#
            let permissions = #"{"configure":"^\#(own)$","write":"^(\#(own)|orders.*)$","read":"^(\#(own)|orders.*)$"}"#
            let login = ["RABBITMQ_URL": try await shop.host.setUser(password: "secret", permissions: permissions)]
            let other = try await otherDatabase().merging(login) { $1 }
            try await shop.startReady("order-service")
            let right = try await concurrently(2) { _ in try await shop.startReady("inventory-worker", login) }
            let wrong = try await startRefused(shop, other)
            for _ in 1...9 { try await shop.order("1", 10) }
            try await eventually("50 are sold, and the rest is rejected") {
                try await shop.count("orders WHERE status = 'rejected'", of: "order-service") == 4
            }
            #expect(try await shop.stock() == 0)

            for worker in right { await worker.stop() }
            try await shop.order("2")
            try await eventually("the order waits") { try await shop.waiting(in: "inventory") == 1 }
            #expect(try await shop.get("/health/ready", of: wrong).text.contains("another database"))
            await wrong.stop(within: .seconds(10))
            #expect(wrong.process.exit == .code(0))
            try await shop.startReady("inventory-worker", other, in: "other")
        }
    }

    @Test("a refused worker answers no command about data", .sqliteOnly)
    func commands() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            let right = try await shop.startReady("inventory-worker")
            let other = ["DATABASE_URL": "sqlite:\(shop.directory.text(of: "unused.db"))"]
            let wrong = try await shop.start("inventory-worker", other)
            _ = try await wrong.line(containing: "Not consuming")
            // The configured address is tried first.
            let first = ["INVENTORY_URL": try await wrong.address()]
            #expect(try await shop.orderctl("stock", "2", "--set", "777", settings: first).exit == .code(0))
            #expect(try await shop.stock(of: "2") == 777)

            await right.stop()
            let refused = try await shop.orderctl("stock", "2", "--set", "888")
            #expect(refused.exit == .code(69) && refused.error.contains("another database"), "\(refused)")
        }
    }

    @Test("a worker reconnects although another database has taken its place")
    func reconnection() async throws {
        struct Connection: Decodable {
            var name: String
            var user_provided_name: String?
        }
        try await Terminals.run { shop in
            try await shop.host.declareSharedExchanges()
            let first = try await shop.startReady("inventory-worker")
            func disconnect() async throws {
                let name = try await eventualValue("the broker lists the consumer") {
                    try await decode([Connection].self, shop.host.manage("GET", "vhosts/{vhost}/connections"))
                        .first {
                            try $0.user_provided_name?.contains(Regex(":\(first.process.pid) .* consume")) == true
                        }?
                        .name
                }
                try await shop.host.manage("DELETE", "connections/\(name.percentEncoded)")
            }
            try await disconnect()
            try await eventually("it has reconnected") { first.count("inventory-worker consume") == 3 }
            await (try startRefused(shop, otherDatabase())).stop()

            try await shop.host.manage("DELETE", "exchanges/{vhost}/inventory.database")
            try await shop.startReady("inventory-worker", otherDatabase(), in: "other")
            try await disconnect()
            _ = try await first.line(containing: "Cannot confirm")
            try await eventually("it is ready") { try await shop.get("/health/ready", of: first).status == 200 }
        }
    }

    @Test("neither a missing permission nor the exchange of a worker that crashed at its start stops a worker")
    func noComparison() async throws {
        try await Terminals.run { shop in
            try await shop.host.declareSharedExchanges()
            let left = #"{"type":"fanout","durable":false,"auto_delete":true,"arguments":{"alternate-exchange":"1"}}"#
            try await shop.host.manage("PUT", "exchanges/{vhost}/inventory.database", left)
            #expect(try await shop.startReady("inventory-worker").count("Cannot confirm") == 0)

            let permissions = #"{"configure":"^inventory(.(dead|failures|retry.*))?$","write":".*","read":".*"}"#
            let url = try await shop.host.setUser(password: "secret", permissions: permissions)
            _ = try await shop.startReady("inventory-worker", ["RABBITMQ_URL": url]).line(containing: "Cannot confirm")
        }
    }

    @Test("for a service without the id, doctor prints the paths that differ", .sqliteOnly)
    func doctor() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            for folder in ["", "other"] { try await shop.startReady("JobWorker", in: folder) }
            try await eventually("doctor names both files") {
                let output = try await shop.orderctl("doctor").output
                return [".run", "other/.run"]
                    .allSatisfy { output.contains(shop.directory.text(of: "\($0)/jobs.db")) }
            }
        }
    }
}
