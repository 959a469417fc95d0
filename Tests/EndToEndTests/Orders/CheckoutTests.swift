import BrokerNode
import Curl
import TestSupport
import Testing

@Suite("What ordinary checkouts and proxies send", .serialized, .broker)
struct CheckoutTests {
    /// Sends a request, and a second one on the same connection after the idle timeout of nginx.
    private static let reusingClient = """
        import http.client, sys, time
        connection = http.client.HTTPConnection(sys.argv[1])
        for pause in (63, 0):
            connection.request("GET", "/health/live")
            connection.getresponse().read()
            time.sleep(pause)
        """

    @Test("rounded totals, guests with the id 0 and outer spaces are accepted, and errors say what to send")
    func checkouts() async throws {
        try await OrderSystem.run(environment: ["EVENT_TYPES": "payment.completed", "NOTIFICATION_TRANSPORT": "file"]) {
            system in
            let address = try system.state().order_service.replacing("http://", with: "")
            try await ProgramUnderTest.with("/usr/bin/python3", ["-u", "-c", Self.reusingClient, address]) { client in
                try await errors(system)
                try await guests(system)
                try await roundedTotal(system)
                #expect(try await client.exit(within: .seconds(120)) == .code(0), "\(client.transcript)")
            }
        }
    }

    private func basket(price: String = "10.08", _ members: String) -> String {
        #"{"items":[{"sku":"8","quantity":3,"price":\#(price)}],\#(members)}"#
    }

    private func errors(_ system: OrderSystem) async throws {
        for (body, remedy) in [
            (basket(price: "-2", #""tax":0"#), "leave a coupon or credit out here"),
            (basket(#""discount":-2"#), "the amount that is taken off"),
            (basket(price: "8.403361", #""tax":0"#), "round it"), (basket(#""tax":5.75,"total":37"#), "is 35.99"),
            (basket(#""tax":5.75,"total":35.99,"tax_included":true"#), "the total fits without"),
        ] {
            let response = try await system.place(body)
            #expect(response.status == 422 && response.text.contains(remedy), "\(response.text)")
        }
        #expect(try await !system.place(basket(#""prices_include_tax":true"#)).text.contains("tax_included"))
        let spaces = try await system.place(basket(#""email":"pat@shop.example ","currency":" CHF""#))
        #expect(spaces.status == 201 && spaces.text.contains(#""currency":"CHF""#), "\(spaces.text)")
    }

    private func guests(_ system: OrderSystem) async throws {
        for _ in 1...2 {
            #expect(try await system.place(basket(#""customer_id":0"#)).text.contains(#""customer_id":"0""#))
        }
        try await system.waitUntilIdle()
        let cohorts = try await system.orderctl("stats", "--json").output.matches(of: /"cohort":"(\w+)"/).map(\.1)
        #expect(Set(cohorts) == ["guest"])
    }

    private func roundedTotal(_ system: OrderSystem) async throws {
        let placed = try await system.place(
            basket(#""tax":5.75,"total":36.00,"currency":"EUR","email":"net@shop.example""#)
        )
        guard placed.status == 201 else {
            Issue.record("\(placed.text)")
            return
        }
        let order = try placed.accepted()
        _ = try await system.orderctl(
            "events",
            "publish",
            "payment.completed",
            "--subject",
            order,
            "--data",
            #"{"amount":36}"#
        )
        try await system.prints("paid (36.00 received", "show", order)
        try await system.prints(#""revenue":36,"#, "stats", "--json")
        try await eventually("the email has the total") {
            try system.mails().contains { $0.contains("net@shop.example") && $0.contains("36.00") }
        }
        try await system.waitForCleanAudit()
    }
}
