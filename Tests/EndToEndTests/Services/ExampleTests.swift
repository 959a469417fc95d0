import Curl
import FoundationEssentials
import ServiceKit
import TestSupport
import Testing

@Suite("The examples in Sources/Examples", .serialized, .broker)
struct ExampleTests {
    private struct Order: Decodable {
        struct Entry: Decodable {
            var service: String
            var state: String
            var attempt: Int
            var detail: String?
        }
        var journey: [Entry]
    }

    private static let examples: [String: [String: String]] = [
        "retry": [:], "dead-letter": [:], "publish": [:], "two-events": [:], "batch": [:], "routes": [:],
        "invoice": [:],
        "filter": ["WORKER_FILTER": #"currency == "USD" && total >= 1000 && sku in ["1", "TV-55"]"#],
        "cancellation": ["WORKER_CONCURRENCY": "1"],
    ]

    @Test("each example handles an order as its comment states")
    func examples() async throws {
        let workers = ["inventory", "notification", "analytics"].flatMap { ["--\($0)-workers", "0"] }
        try await OrderSystem.run(workers) { system in
            var running: [ProgramUnderTest] = []
            for (example, settings) in Self.examples {
                let environment = [
                    "EXAMPLE": example, "RABBITMQ_URL": try system.state().rabbitmq,
                    "DATABASE_URL": "sqlite:\(system.directory.text(of: "example-\(example).db"))",
                ]
                running.append(
                    try await ProgramUnderTest.start("Examples", environment: environment.merging(settings) { $1 })
                )
            }
            for program in running { _ = try await program.line(containing: "established", "worker consume") }
            try await expect(
                [
                    "payment done 2", "parcels dead-lettered 1", "coupons done 1: Coupon: 10%",
                    "profiles done 1: Order counted", "profiles done 1: Coupon counted",
                    "insurance done 1: Insured for 1500.00", "spending done 1: Order added",
                    "renderer done 1: Rendered",
                ],
                for: #"{"user_id":1,"product_id":1,"quantity":600,"price":2.50}"#,
                system
            )
            try await expect(
                ["parcels done 1", "coupons done 1: No coupon", "insurance skipped 1", "numbers done 1: Number 2"],
                for: #"{"user_id":1,"product_id":3,"quantity":1,"price":2.50}"#,
                system
            )
            try await expect(
                ["parcels done 1", "profiles done 1: A guest", "insurance done 1", "invoices done 1: Invoice opened"],
                for: #"{"items":[{"sku":"A","quantity":1,"price":1},{"sku":"TV-55","quantity":1,"price":999}]}"#,
                system
            )
            try await system.publishCancellationsInAnyOrder()
            let invoices = try Database.open(
                .sqlite(path: system.directory.text(of: "example-cancellation.db")),
                migrations: []
            )
            defer { invoices.close() }
            try await eventually("only the basket that is still wanted has an open invoice") {
                let rows = try await invoices.read {
                    try $0.query(sql: "SELECT order_id || ' ' || state AS x FROM invoices")
                }
                return try Set(rows.map { try $0.text("x") })
                    .isSuperset(of: ["early void", "late void", "rejected void", "kept open"])
            }
            for program in running { await program.stop() }
        }
    }

    /// Places an order and waits for these entries in its journey.
    private func expect(_ entries: [String], for order: String, _ system: OrderSystem) async throws {
        let placed = try await system.place(order)
        let location = try #require(placed.header("Location"))
        var found: [String] = []
        for entry in entries {
            try await eventually("\(entry) is in the journey: \(found)") {
                let response = try await system.http.send(HTTPRequest("GET", system.state().order_service + location))
                found = try decode(Order.self, response.text).journey
                    .map { "\($0.service) \($0.state) \($0.attempt)\($0.detail.map { ": \($0)" } ?? "")" }
                return found.contains { $0.hasPrefix(entry) }
            }
        }
    }
}
