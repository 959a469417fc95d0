import OrderEvents
import ServiceKit
import TestSupport
import Testing

@testable import Operations

@Suite("The repairs that a restore respects")
struct RepairHistoryTests {
    @Test("discards and edits are known after their messages have expired")
    func expired() async throws {
        let directory = try TemporaryDirectory("repairs")
        let store = try RepairStore(TestDatabase.location(directory.text(of: "dashboard.db")))
        defer { store.close() }
        let day: Int64 = 86_400_000
        let ids = [9, 8].map { UUIDv7(firstAt: Timestamp(milliseconds: Timestamp.now.milliseconds - $0 * day)) }
        let message = #"{"properties":{"message_id":"a"},"body":"ada@home.example"}"#
        try await store.database.write { tx in
            try tx.execute(sql: "INSERT INTO discarded_messages VALUES (\(ids[0]), 'inventory', \(message))")
            try tx.execute(
                sql: "INSERT INTO actions VALUES (\(ids[1]), 'x', 'replayed b to inventory with an edited body, as c')"
            )
        }
        for _ in 1...2 { try await store.prune() }
        #expect(try await store.database.read { try $0.query(sql: "SELECT * FROM discarded_messages").isEmpty })

        let later = Timestamp(milliseconds: Timestamp.now.milliseconds + 20 * day)
        let history = try await RepairHistory(store.database, at: later)
        #expect(history.isSetAside("a", for: "inventory") && !history.isSetAside("a", for: "analytics"))
        #expect(history.lastCopy(of: "b", for: "inventory") == "c")
        // An event that dies today and is replayed in 20 days does not count as discarded.
        #expect(history.start < .now)
    }
}
