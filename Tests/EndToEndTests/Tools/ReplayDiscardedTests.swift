import BrokerNode
import Curl
import TestSupport
import Testing

@Suite("Replaying history after dead letters were discarded or edited", .serialized, .broker)
struct ReplayDiscardedTests {
    private struct Report: Decodable {
        var replayed: Int
        var total: Int
        var skipped: [String: Int]?
    }

    @Test("discarded and edited events are skipped and counted, unless a flag includes them")
    func skipped() async throws {
        try await OrderSystem.run { system in
            let original = "event_receipts WHERE event_id = '\(try await discardAndEdit(system))'"
            for product in ["900", "901"] {
                #expect(try await system.orderctl("stock", product, "--add", "5", "--name", "New").exit == .code(0))
            }
            let counts = ["discarded": 1, "edited": 1, "too_large": 0]
            let preview = try await replay(system, "--dry-run")
            #expect(preview.total == 1 && preview.skipped == counts)
            let text = try await system.orderctl("events", "replay", "--to", "inventory", "--dry-run").output
            #expect(text.contains("1 discarded event") && text.contains("--include-edited"), "\(text)")
            // Only the service that had the dead letters skips them.
            let other = try await system.orderctl("events", "replay", "--to", "analytics")
            #expect(other.output.hasPrefix("3 events replayed to analytics.\nEvents that"))

            // With this rate, each batch has one event, so some batches are skipped as a whole.
            let report = try await replay(system, "--rate", "4")
            #expect(report.replayed == 1 && report.total == 1 && report.skipped == counts)
            let discarded = try await replay(system, "--include-discarded")
            #expect(discarded.replayed == 2 && discarded.skipped?["discarded"] == 0)
            try await eventually("the discarded order takes stock") { try await system.stock(of: 900) == 4 }
            #expect(try await system.count(original, of: "inventory") == 0)
            #expect(try await replay(system, "--include-edited").replayed == 2)
            try await eventually("the original is handled") { try await system.count(original, of: "inventory") == 1 }
        }
    }

    /// Places three orders. That of product 900 is discarded, and that of product 901 is edited.
    ///
    /// - Returns: The id of the edited event.
    private func discardAndEdit(_ system: OrderSystem) async throws -> String {
        for product in [900, 901, 1] { try await system.place(orderBody(product: product)).accepted() }
        try await eventually("two are dead letters") { try await system.deadLetters(of: "inventory").count == 2 }
        #expect(try await system.orderctl("dead-letters", "discard", "inventory", "--error", "900").exit == .code(0))
        let id = try #require(try await system.deadLetters(of: "inventory").first?.id)
        let bodies = try await system.rows("SELECT body AS x FROM events WHERE id = '\(id)'", of: "order-service")
        let body = try #require(bodies.first).replacing(#""product_id":901"#, with: #""product_id":2"#)
        let script = #"printf %s "$1" | "$0" dead-letters edit inventory --id "$2""#
        let edit = try await ProgramUnderTest.run(
            "/bin/sh",
            ["-c", script, "\(PackageLayout.programs)/orderctl", body, id],
            environment: ["UP_DIRECTORY": system.directory.text]
        )
        try #require(edit.exit == .code(0), "\(edit.error)")
        return id
    }

    private func replay(_ system: OrderSystem, _ flags: String...) async throws -> Report {
        let finished = try await ProgramUnderTest.run(
            "orderctl",
            ["events", "replay", "--to", "inventory", "--json"] + flags,
            environment: ["UP_DIRECTORY": system.directory.text]
        )
        try #require(finished.exit == .code(0), "\(finished.error)")
        return try decode(Report.self, finished.output)
    }
}
