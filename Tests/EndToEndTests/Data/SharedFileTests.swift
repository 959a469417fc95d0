import BrokerNode
import Curl
import ServiceKit
import TestSupport
import Testing

@Suite("Services in one SQLite file", .serialized, .broker)
struct SharedFileTests {
    private static let shared = ["DATABASE_URL": "sqlite:.run/shop.db"]
    private static let webhooks = shared.merging([
        "ENDPOINT_URL": "http://127.0.0.1:1/", "ENDPOINT_SECRET": PythonServer.endpointSecret, "ENDPOINT_EVENTS": "a.b",
    ]) { $1 }

    private func expectRefusal(of program: String, _ reason: String, _ shop: Terminals) async throws {
        let before = try await shop.rows("SELECT name AS x FROM sqlite_master", of: "shop")
        let worker = try await shop.launch(program, Self.shared)
        #expect(try await worker.exit(within: .seconds(30)) == .code(78))
        #expect(worker.count(reason) == 1, "\(worker.transcript)")
        #expect(try await shop.rows("SELECT name AS x FROM sqlite_master", of: "shop") == before)
    }

    @Test("a service with the same type cannot join; if it has its tables there, the log and doctor report the loss")
    func sameType() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            let first = try await shop.startReady("notification-worker", Self.shared)
            try await expectRefusal(of: "inventory-worker", "both handle order.", shop)

            await first.stop()
            // Neither its remaining lease nor another connection to the file makes a service a running one.
            let reader = try shop.database(of: "shop")
            defer { reader.close() }
            let inventory = try await shop.startReady("inventory-worker", Self.shared)
            let notification = try await shop.startReady("notification-worker", Self.shared)
            for worker in [inventory, notification] {
                _ = try await worker.line(containing: "ERROR", "Another service uses the same SQLite file")
            }
            let doctor = try await shop.orderctl("doctor")
            #expect(doctor.exit == .code(1))
            #expect(doctor.output.contains("inventory and notification both handle"), "\(doctor)")
        }
    }

    @Test("a service with timers cannot join another one")
    func timers() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            try await shop.startReady("webhooks-worker", Self.webhooks)
            try await expectRefusal(of: "fulfillment-worker", "share their timers", shop)
        }
    }

    @Test("services with different types ack each other's events, and nothing is reported")
    func differentTypes() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            let webhooks = try await shop.startReady("webhooks-worker", Self.webhooks)
            let inventory = try await shop.startReady("inventory-worker", Self.shared)
            try await shop.order()
            try await shop.host.publish("{}", properties: ["message_id": "1", "type": "a.c"])
            try await eventually("webhooks has skipped both") {
                try await shop.outcomes(at: webhooks.address())["unknown_type"] == 2
            }
            try await eventually("the stock is reduced") {
                try await shop.number("SELECT stock AS x FROM stock WHERE sku = '1'", of: "shop") == 49
            }
            try await shop.waitForStatistics()
            #expect(try await !shop.orderctl("doctor").output.contains("shop.db"))
            #expect(webhooks.count("ERROR") + inventory.count("ERROR") == 0)
        }
    }
}
