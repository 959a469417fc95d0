import BrokerNode
import Curl
import TestSupport
import Testing

@Suite(
    "A broker whose max_message_size was lowered",
    .serialized,
    .privateBroker,
    .timeLimit(.minutes(4)),
    .tags(.core, .postgreSQL)
)
struct MessageSizeTests {
    @Test("larger events wait and are named by doctor, others pass, and all are published after the limit is raised")
    func loweredLimit() async throws {
        try await OrderSystem.run(["--inventory-workers", "0"]) { system in
            let rejected = try await place(sku: "1", quantity: 999, in: system)
            _ = try await place(sku: "LARGE", in: system)
            try await eventually("both are published") { try await system.count("outbox", of: "order-service") == 0 }
            try await setLimit(4_096)

            let large = try await place(sku: "2", in: system)
            // Earlier releases did not store the size.
            try await system.change("order-service", "UPDATE outbox SET body_size = 0")
            try await system.place(orderBody(product: 900)).accepted()
            // The outcomes of this backlog do not fit into one message.
            for _ in 0..<60 { try await system.place(orderBody(product: 2)).accepted() }
            try await eventually("later events pass") { try await system.count("outbox", of: "order-service") == 1 }
            #expect(try await system.orderctl("scale", "inventory=1").exit == .code(0))
            try await eventually(within: .seconds(60), "the small orders are reserved") {
                try await system.count("orders WHERE status = 'reserved'", of: "order-service") == 60
            }
            try await checkDoctor(system)
            try await checkReplays(system, naming: large)

            try await setLimit(16 << 20)
            try await eventually(within: .seconds(60), "the large events arrive") {
                let counts = [
                    try await system.count("orders WHERE id = '\(large)' AND status = 'reserved'", of: "order-service"),
                    try await system.count("events WHERE subject = '\(rejected)'", of: "order-service"),
                ]
                return counts == [1, 2]
            }
            try await eventually("doctor no longer reports them") {
                try await !system.orderctl("doctor").output.contains("max_message_size")
            }
        }
    }

    private func checkDoctor(_ system: OrderSystem) async throws {
        for service in ["order-service", "inventory"] {
            let event = try #require(try await system.rows("SELECT event_id AS x FROM outbox", of: service).first)
            try await eventually("doctor names the event of \(service)") {
                let output = try await system.orderctl("doctor").output
                return output.contains(event) && output.contains("max_message_size")
            }
        }
        // A load balancer must keep sending orders.
        let ready = HTTPRequest("GET", "\(try system.state().order_service)/health/ready")
        try await eventually("the order service is ready") { try await system.http.send(ready).status == 200 }
    }

    private func checkReplays(_ system: OrderSystem, naming order: String) async throws {
        // The worker cannot publish its copy of the large order, so the broker dead-letters the original.
        // That attempt closes the channel. A small copy that is not confirmed by then is published a second time.
        let dead = try await eventualValue("both unknown products are dead letters") {
            let ids = try await system.deadLetters(of: "inventory").map(\.id)
            return Set(ids).count == 2 ? ids : nil
        }
        #expect(try await system.orderctl("stock", "900", "--add", "5", "--name", "New").exit == .code(0))
        let letters = try await system.orderctl("dead-letters", "replay", "inventory")
        #expect(letters.output == "\(dead.count - 1) replayed.")
        #expect(letters.error.contains("max_message_size"), "\(letters.error)")
        let steps = try await system.orderctl("dead-letters", "replay", "inventory", "--rate", "10")
        #expect(steps.exit == .code(1) && (steps.output + steps.error).contains("max_message_size"), "\(steps.error)")
        try await eventually("the large one is left") { try await system.deadLetters(of: "inventory").count == 1 }

        let events = try await system.orderctl("events", "replay", "--to", "analytics")
        #expect(events.exit == .code(1) && events.error.contains(order), "\(events.error)")
        #expect(events.output.contains("61 events replayed") && events.output.contains("3 events"), "\(events.output)")
    }

    /// Places an order whose events have more than 8,000 bytes.
    private func place(sku: String, quantity: Int = 1, in system: OrderSystem) async throws -> String {
        let note = String(repeating: "x", count: 8_000)
        let body = #"{"items":[{"sku":"\#(sku)","quantity":\#(quantity),"price":1}],"metadata":{"note":"\#(note)"}}"#
        return try await system.place(body).accepted()
    }

    /// Has the effect of a restart with another setting. RabbitMQ 3 and 4 keep the value in different places.
    private func setLimit(_ bytes: Int) async throws {
        let broker = try TestBroker.current()
        try await broker.rabbitmqctl(
            "eval",
            "application:set_env(rabbit, max_message_size, \(bytes)), persistent_term:put(max_message_size, \(bytes))."
        )
        try await broker.closeAllConnections()
    }
}
