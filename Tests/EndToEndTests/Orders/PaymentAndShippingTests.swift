import BrokerNode
import Curl
import OrderEvents
import TestSupport
import Testing

@Suite("Payments and shipping in a running system", .serialized, .broker, .tags(.postgreSQL))
struct PaymentAndShippingTests {
    @Test("orderctl publishes, cancels, ships and erases, and the log keeps what a worker publishes")
    func commands() async throws {
        let environment = ["EVENT_TYPES": "payment.completed,order.reserved"]
        let arguments = ["--notification-workers", "0", "--workers", "loyalty=1"]
        try await OrderSystem.run(arguments, environment: environment) { system in
            let basket = #"{"customer_id":"K","items":[{"sku":"2","quantity":1,"price":5}]}"#
            var ids: [String] = []
            for _ in 1...3 { ids.append(try await system.place(basket).accepted()) }
            let data = #"{"metadata":{"payer":"Mira"}}"#
            for key in ["a", "a", "b"] {
                let run = try await system.orderctl(
                    "events",
                    "publish",
                    "payment.completed",
                    "--subject",
                    ids[0],
                    "--data",
                    data,
                    "--key",
                    key
                )
                #expect(run.exit == .code(0), "\(run.error)")
            }
            #expect(try await system.orderctl("events", "publish", "other").error.contains("event.types"))
            for (id, body) in [("pay-1", data), ("pay-2", "{")] {
                try await system.host.publish(
                    body,
                    properties: ["message_id": id],
                    headers:
                        #"{"cloudEvents_type":"payment.completed","cloudEvents_subject":"\#(ids[1].uppercased())"}"#
                )
            }
            try await eventually(within: .seconds(90), "the orders are reserved, and the payments are stored") {
                let counts = try await [
                    system.count("events WHERE type = 'order.reserved'", of: "order-service"),
                    system.count("events WHERE type = 'payment.completed'", of: "order-service"),
                    system.deadLetters(of: "order-service").count,
                ]
                return counts == [3, 3, 1]
            }
            #expect(
                try await system.orderctl("show", ids[0]).output.matches(of: /order-service .* payment.completed/).count
                    == 2
            )
            for (id, code) in zip(ids, [1, 1, 0] as [Int32]) {
                #expect(try await system.orderctl("cancel", id, "--unless", "payment.completed").exit == .code(code))
            }

            let ship = try await system.orderctl(
                "ship",
                ids[2],
                ids[0],
                ids[1],
                "--tracking-url",
                "https://post.example/mira",
                "--no-notify"
            )
            #expect(ship.exit == .code(1) && ship.error.contains("was canceled"), "\(ship.error)")
            #expect(ship.output == "Order \(ids[0]) is shipped.\nOrder \(ids[1]) is shipped.")

            try await system.change(
                "loyalty",
                """
                INSERT INTO event_timers (id, type, key, version, subject, body, due_ms, send_ms)
                VALUES ('t', 'loyalty.due', '\(ids[0])', 1, '\(ids[0])', '\(data)', 9000000000000, 9000000000000)
                """
            )
            let erase = try await system.orderctl("erase", "--customer", "K", "--json")
            #expect(
                erase.output.contains(#""timers":1"#) && erase.output.contains(#""failures":[]"#),
                "\(erase.output)"
            )
            #expect(try await system.count("events WHERE LOWER(body) LIKE '%mira%'", of: "order-service") == 0)
            #expect(try await system.count("event_timers WHERE body NOT LIKE '%Mira%'", of: "loyalty") == 1)
        }
    }
}
