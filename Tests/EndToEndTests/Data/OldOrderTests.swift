import BrokerNode
import Curl
import TestSupport
import Testing

@Suite("New events of an order that is older than event.retention", .serialized, .broker, .tags(.postgreSQL))
struct OldOrderTests {
    private let types = ["EVENT_TYPES": "order.reserved,payment.completed,payment.refunded"]

    /// Places an order 45 days ago, and stops the programs.
    private func oldOrder(_ system: Terminals) async throws -> String {
        let library = system.directory.text(of: "clock.so")
        try await system.paste(
            "gcc -shared -fPIC -o \(library) '\(PackageLayout.root)/Tests/Programs/Servers/clock_ahead.c'"
        )
        let past = ["LD_PRELOAD": library, "CLOCK_AHEAD_WHILE": library, "CLOCK_AHEAD_DAYS": "-45"]
        var programs = [try await system.startReady("order-service", past.merging(types) { $1 })]
        for name in ["inventory-worker", "notification-worker"] {
            programs.append(try await system.startReady(name, past))
        }
        let order = try await system.order("8")
        try await eventually("all have reported") { try await system.count("journey", of: "order-service") >= 2 }
        try await system.waitUntilIdle(["order-service", "inventory"], ignoring: ["analytics"])
        for program in programs.reversed() { await program.stop() }
        return order
    }

    /// Returns after retention has deleted an expired entry, and so has seen all others.
    private func waitForPruning(of order: String, _ system: Terminals) async throws {
        try await system.change(
            "order-service",
            "INSERT INTO journey VALUES ('\(order)', 'old', 'e', 1, 'done', 0, 't', 1, NULL, NULL)"
        )
        try await eventually("it is deleted") {
            try await system.count("journey WHERE at_ms = 1", of: "order-service") == 0
        }
    }

    @Test("it is paid, shipped after a failure, and refunded; the tools report that as for a new order")
    func lifeCycle() async throws {
        try await PythonServer.runEndpoint { carrier in
            try await Terminals.run { system in
                let old = try await oldOrder(system)
                let address = try await system.startReady("order-service", types).address()
                for name in ["inventory-worker", "analytics-worker"] { try await system.startReady(name) }
                let notification = try await system.startReady("notification-worker")
                let settings = [
                    "ORDER_SERVICE_URL": address, "CARRIER_URL": "http://127.0.0.1:\(carrier.port)/api",
                    "RETRY_DELAYS": "10m", "PAYMENT_REQUIRE": "any",
                ]
                try await system.startReady("fulfillment-worker", settings)
                let orders = [old, try await system.order("8")]
                try await system.waitForOutcome("done", of: orders[1], at: "inventory")
                let key = try await system.paste("cat .run/operator.key").output.filter { !$0.isWhitespace }
                func post(_ type: String, for order: String) async throws -> String {
                    let headers = [("Content-Type", "application/json"), ("Idempotency-Key", type + order)]
                    let body = Array(#"{"type":"\#(type)","subject":"\#(order)","data":{"amount":1}}"#.utf8)
                    return try await system.http
                        .send(HTTPRequest("POST", "\(address)/events", headers: headers, body: body)).accepted()
                }
                func expectBoth(_ command: String, _ text: (String) -> String) async throws {
                    let output = try await system.paste("orderctl \(command) || true").output
                    for order in orders { try #require(output.contains(text(order)), "\(command): \(output)") }
                }

                var events: [String] = []
                for order in orders {
                    try carrier.control(#"{"status":422,"only":"\#(order)"}"#)
                    // Otherwise, several refusals in a row count as an outage.
                    let other = try await system.order("8")
                    events.append(try await post("payment.completed", for: other))
                    try await eventually("it is shipped") {
                        try await system.count(
                            "orders WHERE id = '\(other)' AND status = 'shipped'",
                            of: "order-service"
                        ) == 1
                    }
                    events.append(try await post("payment.completed", for: order))
                    try await system.waitForOutcome("retrying", of: order, at: "fulfillment")
                }
                try await waitForPruning(of: old, system)
                try await expectBoth("jobs list fulfillment --state retrying --json") { $0 }
                let retries =
                    "SELECT event_id AS x FROM journey WHERE state = 'retrying' AND event_type LIKE '%booking'"
                for id in try await system.rows(retries, of: "order-service") {
                    try await system.paste("orderctl jobs fail fulfillment --id \(id)")
                }
                for order in orders { try await system.waitForOutcome("dead-lettered", of: order, at: "fulfillment") }
                try await system.paste("orderctl dead-letters discard fulfillment --all")
                try await waitForPruning(of: old, system)
                try await expectBoth("orders --status failing") { $0 }
                for command in ["doctor", "audit"] {
                    try await expectBoth(command) { "order \($0) is reserved and paid, but will not be shipped" }
                }

                try carrier.control("{}")
                await notification.stop()
                for order in orders {
                    try await system.paste("orderctl dead-letters restore fulfillment --order \(order)")
                }
                try await system.paste("orderctl dead-letters replay fulfillment")
                for order in orders {
                    var shown = ""
                    try await eventually("only the shipping notice is missing: \(shown)") {
                        shown = try await system.orderctl("show", order).output
                        return shown.contains("Not reported yet: notification (order.shipped).")
                    }
                    #expect(shown.contains("results may have expired") == (order == old), "\(shown)")
                    events.append(try await post("payment.refunded", for: order))
                }
                try await system.startReady("notification-worker")
                try await system.waitUntilIdle(["order-service", "inventory", "fulfillment"])
                try await waitForPruning(of: old, system)
                for event in events {
                    let request = HTTPRequest(
                        "GET",
                        "\(address)/events/\(event)/state",
                        headers: [("Authorization", "Bearer \(key)")]
                    )
                    let state = try await system.http.send(request).text
                    #expect(state.contains(#""finished":true"#) && state.contains(#""state":"done""#), "\(state)")
                }
                #expect(try await !system.orderctl("orders", "--status", "failing").output.contains(old))
                try await system.waitForStatistics()
                let audit = try await system.paste("orderctl audit").output
                #expect(audit.contains("CLEAN") && !audit.contains("will not be shipped"), "\(audit)")
            }
        }
    }
}
