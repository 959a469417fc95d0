import BrokerNode
import Curl
import FoundationEssentials
import ServiceKit
import SystemPackage
import TestSupport
import Testing

@Suite("Services in one SQLite file", .serialized, .broker, .tags(.core))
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

    @Test("a service cannot join a file that has timers, and doctor reports them once they exist")
    func timers() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            let webhooks = try await shop.startReady("webhooks-worker", Self.webhooks)
            try await shop.startReady("fulfillment-worker", Self.shared.merging(["SHIPPING_MANUAL": "false"]) { $1 })
            try await shop.waitForStatistics()
            #expect(try await !shop.orderctl("doctor").output.contains("shop.db"))

            try await shop.order()
            _ = try await webhooks.line(containing: "ERROR", "share their timers")
            try await eventually("doctor reports them") {
                try await shop.orderctl("doctor").output.contains(/✗.*fulfillment and webhooks share their timers/)
            }
            await webhooks.stop()
            let other = try await shop.launch(
                "loyalty-worker",
                Self.shared.merging(["WORKER_FILTER": "user_id == 1"]) { $1 }
            )
            #expect(try await other.exit(within: .seconds(30)) == .code(78))
            #expect(other.count("share their timers") == 1, "\(other.transcript)")
        }
    }

    @Test("a type that begins with a service's name is not taken for a timer")
    func ownType() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            let link = shop.directory.text(of: "payment-worker")
            try FileManager.default.createSymbolicLink(
                atPath: link,
                withDestinationPath: "\(PackageLayout.programs)/webhooks-worker"
            )
            try await shop.startReady(link, Self.webhooks.merging(["ENDPOINT_EVENTS": "payment.completed"]) { $1 })
            try await shop.startReady("loyalty-worker", Self.shared)
        }
    }

    @Test("services with a common type and disjoint filters each handle their events, and doctor only warns")
    func filters() async throws {
        try await Terminals.run { shop in
            let orders = try await shop.startReady("order-service")
            var workers: [ProgramUnderTest] = []
            for (user, program) in ["inventory-worker", "loyalty-worker"].enumerated() {
                let filter = ["WORKER_FILTER": "user_id == \(user + 1)"]
                workers.append(try await shop.startReady(program, Self.shared.merging(filter) { $1 }))
            }
            for user in 1...2 { try await shop.place(orderBody(user: user), at: orders.address()).accepted() }
            for worker in workers {
                try await eventually("each has handled one order") {
                    try await shop.outcomes(at: worker.address())["done"] == 1
                }
            }
            try await eventually("doctor warns") {
                try await shop.orderctl("doctor").output.contains(/! .*inventory and loyalty both handle.*filters/)
            }
            #expect(workers.allSatisfy { $0.count("ERROR") == 0 })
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
