import BrokerNode
import Curl
import FoundationEssentials
import Glibc
import SystemPackage
import TestSupport
import Testing

@Suite("Maintenance of the servers", .serialized, .privateBroker, .tags(.postgreSQL, .rabbitMQ4, .long))
struct MaintenanceTests {
    @Test(
        "calls that are in progress while PostgreSQL restarts are not repeated",
        .postgreSQLOnly,
        arguments: [Caller.Kind.email, .webhooks]
    )
    func databaseRestart(kind: Caller.Kind) async throws {
        try await TestPostgreSQL.withServer { database in
            let system = try LooseSystem(database: database.url)
            try await system.host.declareSharedExchanges()
            let run: (PythonServer) async throws -> Void = { server in
                let caller = Caller(kind: kind, system: system, server: server)
                let ids = Caller.ids(0..<2)
                try server.control(kind == .email ? #"{"hold": true}"# : #"{"delay": 4}"#)
                try await caller.workers(delays: "100ms") { workers in
                    try await caller.publish(ids)
                    try await eventually("both are being sent") { try caller.accepted() == ids }
                    try await database.restart {
                        try server.control("{}")
                        try await eventually("a receipt cannot be written") {
                            workers[0].count("Database unavailable") + workers[0].count("scheduled for retry") > 0
                        }
                    } afterStart: {
                        try await eventually("both have receipts") {
                            try await system.count("event_receipts", of: kind.rawValue) == 2
                        }
                    }
                    #expect(try caller.accepted() == ids)
                }
            }
            try await kind == .email ? PythonServer.run("smtp_server", [], run) : PythonServer.runEndpoint(port: 0, run)
        }
    }

    @Test("after the broker has lost its data, the waiting orders reach a worker that reconnects late", .sqliteOnly)
    func lostQueues() async throws {
        try await Terminals.run { shop in
            let service = try await shop.startReady("order-service")
            let inventory = try await shop.startReady("inventory-worker")
            let notification = try await shop.startReady("notification-worker")
            try await shop.order()
            try await eventually("both have registered, and the order is done") {
                let services = try await shop.count("services", of: "order-service")
                return try await [services, shop.count("journey", of: "order-service")] == [2, 2]
            }

            notification.process.send(SIGSTOP)
            defer { notification.process.send(SIGCONT) }
            let broker = try TestBroker.current()
            await broker.node.kill()
            try FileManager.default.removeItem(atPath: broker.node.settings.directory.appending("mnesia").string)
            for _ in 1...5 { try await shop.order() }
            try await broker.startAgain()
            try await eventually(within: .seconds(60), "inventory has reconnected") {
                try await shop.get("/health/ready", of: inventory).status == 200
            }
            try await shop.order()
            try await eventually(within: .seconds(60), "the hold has outlasted its minimum of 20 s") {
                try await (1..<39).contains(shop.metric("outbox_hold_remaining_seconds", at: service.address()))
            }
            #expect(try await shop.count("outbox", of: "order-service") == 6)
            #expect(try await shop.management("GET", "queues/{vhost}/notification").status == 404)
            notification.process.send(SIGCONT)

            try await eventually(within: .seconds(45), "both have all orders") {
                try await shop.stock() == 43 && notification.count("Sending email") == 7
            }
            #expect(service.lines.count { $0.contains("ERROR") && $0.contains("orderctl audit") } == 1)
        }
    }
}
