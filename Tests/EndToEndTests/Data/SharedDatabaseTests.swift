import BrokerNode
import Curl
import Glibc
import Synchronization
import TestSupport
import Testing

@Suite(
    "Several order services with one database",
    .serialized,
    .broker,
    .timeLimit(.minutes(4)),
    .tags(.core, .postgreSQL)
)
struct SharedDatabaseTests {
    private static let orders = 500

    @Test(
        "if one of two services is killed, every order is published, and only events in flight are published twice"
    )
    func killedPublisher() async throws {
        let system = try await LooseSystem()
        let first = try await system.start("order-service")
        _ = try await first.address()
        let second = try await system.start("order-service")
        try await system.tap("tap")
        let addresses = [try await first.address(), try await second.address()]

        let tally = Tally()
        try await withThrowingTaskGroup(of: Void.self) { group in
            for lane in 0..<8 {
                group.addTask {
                    for number in stride(from: lane, to: Self.orders, by: 8) {
                        let wasKilled = tally.isKilled
                        let id = try await placeWithFailover(
                            "order-\(number)",
                            at: addresses[lane % 2],
                            or: addresses[1],
                            system
                        )
                        tally.note(id, isLate: wasKilled)
                    }
                }
            }
            group.addTask {
                try await eventually(every: .milliseconds(5), "150 orders are placed") {
                    tally.answered >= 150
                }
                first.process.send(SIGKILL)
                _ = try await first.exit()
                tally.killed()
            }
            try await group.waitForAll()
        }
        // The first service may have had no unpublished events.
        try await eventually(within: .seconds(60), "the outbox is empty") {
            try await system.number("SELECT COUNT(*) AS x FROM outbox", of: "order-service") == 0
        }
        try await expectPublished(system, tally.late)
        try await handOver(from: second, system)
    }

    /// Places an order at an address, or at the second service after the first was killed.
    private func placeWithFailover(
        _ key: String,
        at address: String,
        or second: String,
        _ system: LooseSystem
    ) async throws -> String {
        do {
            return try await system.place(orderBody(), key: key, at: address).accepted()
        } catch is HTTPClientError {
            return try await system.place(orderBody(), key: key, at: second).accepted()
        }
    }

    private func expectPublished(_ system: LooseSystem, _ late: Set<String>) async throws {
        let committed = try await system.rows(
            "SELECT id AS x FROM events ORDER BY id",
            of: "order-service"
        )
        let published = try await system.eventIDs(in: "tap")
        var seen = Set<String>()
        let firsts = published.filter { seen.insert($0).inserted }
        #expect(committed.count == Self.orders)
        #expect(firsts.count == committed.count)
        #expect(seen == Set(committed))
        // An event in flight when the service was killed may arrive twice; one that was accepted later does not.
        let repeated = Dictionary(grouping: published) { $0 }.filter { $1.count > 1 }
        let ids = try await system.rows(
            "SELECT event_id AS x FROM orders WHERE id IN (\(late.map { "'\($0)'" }.joined(separator: ",")))",
            of: "order-service"
        )
        #expect(!ids.isEmpty && repeated.keys.allSatisfy { !ids.contains($0) })
    }

    /// After the last service has stopped, a new one publishes immediately.
    private func handOver(from second: ProgramUnderTest, _ system: LooseSystem) async throws {
        await second.stop()
        let third = try await system.start("order-service")
        let answer = try await system.place(orderBody(), key: "late", at: try await third.address())
        #expect(answer.status == 201)
        try await eventually("the third one publishes") {
            try await system.eventIDs(in: "tap").count == 1
        }
        await third.stop()
    }
}

/// How many orders were answered, and which of them were sent after the kill.
private final class Tally: Sendable {
    private struct State {
        var answered = 0
        var late: Set<String> = []
        var isKilled = false
    }

    private let state = Mutex(State())

    var answered: Int { state.withLock { $0.answered } }
    var late: Set<String> { state.withLock { $0.late } }
    var isKilled: Bool { state.withLock { $0.isKilled } }

    func killed() {
        state.withLock { $0.isKilled = true }
    }

    func note(_ id: String, isLate: Bool) {
        state.withLock { state in
            state.answered += 1
            if isLate { state.late.insert(id) }
        }
    }
}
