import OrderEvents
import RabbitMQ
import ServiceKit
import TestSupport
import Testing

@testable import Operations

@Suite("Where a job is")
struct JobPlaceTests {
    @Test("the strongest fact decides")
    func places() async throws {
        let directory = try TemporaryDirectory("places")
        let store = try RepairStore(TestDatabase.location(directory.text(of: "dashboard.db")))
        defer { store.close() }
        let repairs: [(String, String?)] = [
            ("discarded", nil), ("dead again", nil), ("edited", "copy"), ("dead copy", "copy 2"),
            ("discarded copy", "copy 3"), ("copy 3", nil),
        ]
        for (event, copy) in repairs {
            _ = try await store.database.write {
                try $0.execute(sql: "INSERT INTO earlier_repairs VALUES (\(UUIDv7.next()), 'jobs', \(event), \(copy))")
            }
        }
        let old = Timestamp(milliseconds: 1_000)
        let recent = Timestamp(milliseconds: 3_000)
        let facts = JobPlaceFacts(
            service: "jobs",
            receipts: ["canceled"],
            horizon: RetentionHorizon(recent),
            deadLetters: ["dead", "dead again", "copy 2"],
            repairs: try await RepairHistory(store),
            repairsUnknownBefore: recent,
            running: ["running", "canceled"],
            retrying: ["retrying", "running"],
            inOutbox: ["pending"],
            lastOutcomes: [
                "skipped": (.skipped, old), "dead": (.deadLettered, old), "gone": (.deadLettered, old),
                "purged letter": (.deadLettered, recent), "purged retry": (.retrying, recent),
                "lost receipt": (.done, recent),
            ]
        )
        let expected: [String: JobPlace] = [
            "canceled": .finished, UUIDv7(at: old).description: .expired, "dead": .dead, "dead again": .dead,
            "dead copy": .dead,
            "discarded": .discarded, "discarded copy": .discarded, "edited": .edited, "running": .running,
            "retrying": .retrying,
            "skipped": .skipped, "pending": .inOutbox, "gone": .unknown, "purged letter": .queuedOrMissing,
            "purged retry": .queuedOrMissing, "lost receipt": .queuedOrMissing, "other": .queuedOrMissing,
        ]
        for (id, place) in expected { #expect(facts.place(of: id) == place, "\(id)") }
    }

    @Test(
        "the messages of a retry queue are those of its newest jobs",
        arguments: [(0, "a"), (1, "ac"), (2, "abc"), (9, "abc")]
    )
    func retries(messages: Int, expected: String) {
        let failures = [("a", 1, 30), ("b", 2, 600), ("c", 3, 600)]
            .map { id, time, delay in
                let at = Timestamp(milliseconds: Int64(time))
                return Journey.Entry(
                    service: "jobs",
                    state: .retrying,
                    attempt: 1,
                    at: at,
                    eventId: id,
                    nextAt: at + .seconds(delay)
                )
            }
        var facts = JobPlaceFacts(service: "jobs")
        facts.locateRetries(failures, messages: ["jobs.retry.30s": 5, "jobs.retry.10m": messages])
        #expect(facts.retrying.sorted().joined() == expected)
    }
}
