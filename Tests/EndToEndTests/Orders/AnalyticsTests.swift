import BrokerNode
import Curl
import Dispatch
import FoundationEssentials
import Glibc
import OrderEvents
import ServiceKit
import Synchronization
import TestSupport
import Testing

@Suite("Statistics after failures", .serialized, .broker)
struct AnalyticsTests {
    private static let orders = 5_000
    private static let repeats = 500

    @Test(
        "the totals are exact after worker crashes, duplicate and late events, and a replay into an empty database"
    )
    func exactFigures() async throws {
        let directory = try TemporaryDirectory("order-system")
        let environment = ["RETRY_DELAYS": "500ms,1s,2s,4s"]
        var recount: StatsAnswer?
        try await OrderSystem.run(
            ["--analytics-workers", "3", "--inventory-workers", "1", "--notification-workers", "0"],
            environment: environment,
            in: directory
        ) { system in
            // Enough stock for all orders, because rejections would publish more events.
            try await system.change("inventory", "UPDATE stock SET stock = 1000000")
            try await placeOrders(system)
            let recorded = try await system.recordedOrders()
            #expect(recorded.count == Self.orders)
            let expected = StatsAnswer(recounting: recorded)
            try await publishSomeAgain(recorded, system)
            try await expectFigures(expected, system)
            for service in ["analytics", "inventory"] {
                #expect(try await system.deadLetters(of: service).isEmpty)
            }
            try await checkStatsCommand(system)
            recount = expected
        }
        try await rebuild(in: directory, environment, try #require(recount))
    }

    private func placeOrders(_ system: OrderSystem) async throws {
        let placed = Count()
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask {
                // One crash per 800 orders, at a random point, so that every worker dies while orders arrive.
                for (index, victim) in [
                    "analytics-worker-1", "analytics-worker-3", "inventory-worker-1", "analytics-worker-2",
                    "analytics-worker-1",
                ]
                .enumerated() {
                    let mark = index * 800 + .random(in: 100...700)
                    try await eventually(every: .milliseconds(5), "\(mark) orders are placed") {
                        placed.value >= mark
                    }
                    if victim.hasPrefix("analytics") {
                        try await killAtWork(victim, system, placed)
                    } else {
                        kill(try system.pid(of: victim), SIGKILL)
                    }
                    if index == 2 { try await delaySomeEvents(system) }
                }
            }
            for lane in 0..<16 {
                group.addTask {
                    for number in stride(from: lane, to: Self.orders, by: 16) {
                        // With few users, most orders are repeat orders, and many compete to be a user's first.
                        let order =
                            #"{"user_id":\#(number % 617 + 1),"product_id":\#(number % 12 + 1),"#
                            + #""quantity":\#(number % 9 + 1),"price":\#(number % 50 + 1).25}"#
                        let answer = try await system.place(order, key: "order-\(number)")
                        #expect(answer.status == 201)
                        placed.increment()
                    }
                }
            }
            try await group.waitForAll()
        }
        try await eventually("the unacknowledged events of a killed worker are redelivered") {
            try await redelivered(system) > 0
        }
    }

    /// Kills a worker while its database is locked, so that it dies with unacknowledged events.
    private func killAtWork(_ victim: String, _ system: OrderSystem, _ placed: Count) async throws {
        let database = try system.database(of: "analytics")
        defer { database.close() }
        let (isLocked, isOver) = (Gate(), DispatchSemaphore(value: 0))
        async let lock: Void = {
            // Open the gate also if the lock fails.
            defer { isLocked.open() }
            try await database.write { transaction in
                _ = try transaction.execute(sql: "DELETE FROM event_receipts WHERE event_id = ''")
                isLocked.open()
                // Shorter than the workers' lock timeout.
                _ = isOver.wait(timeout: .now() + 3)
            }
        }()
        await isLocked.wait()
        let goal = min(placed.value + 60, Self.orders)
        try? await eventually(within: .seconds(2), every: .milliseconds(5), "60 more orders are placed") {
            placed.value >= goal
        }
        kill(try system.pid(of: victim), SIGKILL)
        isOver.signal()
        try await lock
    }

    /// The number of redelivered events of the queue.
    private func redelivered(_ system: OrderSystem) async throws -> Int {
        struct Queue: Decodable {
            struct Statistics: Decodable { var redeliver: Int? }
            var message_stats: Statistics?
        }
        let queue = try await decode(Queue.self, system.management("GET", "queues/{vhost}/analytics").text)
        return queue.message_stats?.redeliver ?? 0
    }

    /// Renames a table for a moment. Events that fail meanwhile are retried, and are handled after later orders.
    private func delaySomeEvents(_ system: OrderSystem) async throws {
        try await system.change("analytics", "ALTER TABLE product_totals RENAME TO taken_away")
        try await eventually("some events are scheduled for a retry") {
            system.up.lines.contains {
                $0.hasPrefix("analytics-worker") && $0.contains("Event scheduled for retry")
            }
        }
        try await system.change("analytics", "ALTER TABLE taken_away RENAME TO product_totals")
    }

    private func publishSomeAgain(_ recorded: [RecordedOrder], _ system: OrderSystem) async throws {
        let chosen = recorded.shuffled().prefix(Self.repeats)
        try await withThrowingTaskGroup(of: Void.self) { group in
            for lane in 0..<8 {
                group.addTask {
                    for order in chosen.dropFirst(lane * chosen.count / 8).prefix(chosen.count / 8 + 1) {
                        try await system.publishAgain(order)
                    }
                }
            }
            try await group.waitForAll()
        }
    }

    private func expectFigures(_ expected: StatsAnswer, _ system: OrderSystem) async throws {
        var found: StatsAnswer?
        try await eventually(every: .milliseconds(300), "every order is counted; \(found?.totals ?? [])") {
            found = try await statistics(system)
            return found?.totals == expected.totals
        }
        // When all queues are empty, no event can change the totals any more.
        try await system.waitUntilIdle()
        let answer = try await statistics(system)
        #expect(answer.totals == expected.totals)
        #expect(answer.bucket_seconds == 60)
        #expect(Set(answer.cohorts) == Set(expected.cohorts))
        #expect(Set(answer.products) == Set(expected.products))
        #expect(answer.series == expected.series)
    }

    private func statistics(_ system: OrderSystem) async throws -> StatsAnswer {
        let answer = try await system.orderctl("stats", "--json", "--top", "1000")
        guard answer.exit == .code(0) else { throw TestFailure(description: answer.error) }
        return try decode(StatsAnswer.self, answer.output)
    }

    private func checkStatsCommand(_ system: OrderSystem) async throws {
        let table = try await system.orderctl("stats", "--since", "1h")
        #expect(table.exit == .code(0))
        for part in ["AVERAGE BASKET", "repeat", "Orders per minute, UTC", "┤"] {
            #expect(table.output.contains(part), "\(table.output)")
        }
        #expect(!table.output.contains("\u{1B}"))
        let none = try await system.orderctl("stats", "--since", "2099-01-01T00:00:00+01:00")
        #expect(none.output == "No orders since 2098-12-31T23:00:00.000Z.")
        let bad = try await system.orderctl("stats", "--since", "tomorrow")
        #expect(bad.exit == .code(64))
        #expect(bad.error.contains("--since must be a time such as 2026-01-02T03:04:05Z"))
        #expect(try await system.orderctl("stats").output.contains("All orders, read at"))
        // Each worker has its own admin port, also after a restart.
        let admins = try system.state().processes.compactMap(\.admin)
        #expect(Set(admins).count == 4)
    }

    /// Deletes the database of the stopped workers, and fills a new one by a replay of the event log.
    private func rebuild(
        in directory: TemporaryDirectory,
        _ environment: [String: String],
        _ expected: StatsAnswer
    ) async throws {
        for suffix in ["", "-wal", "-shm"] {
            try? FileManager.default.removeItem(atPath: directory.text(of: "analytics.db\(suffix)"))
        }
        try await TestBroker.current().host.forgetDatabases()
        try await OrderSystem.run(
            ["--analytics-workers", "2", "--inventory-workers", "1", "--notification-workers", "0"],
            environment: environment,
            in: directory
        ) { system in
            #expect(try await statistics(system).totals.isEmpty)
            let replay = try await system.orderctl("events", "replay", "--to", "analytics", "--rate", "5000")
            #expect(replay.exit == .code(0), "\(replay.output)\(replay.error)")
            try await expectFigures(expected, system)
            #expect(try await system.outcomes(of: "inventory").values.allSatisfy { $0 == 0 })
        }
    }
}

/// Counts what several tasks do.
private final class Count: Sendable {
    private let number = Atomic(0)

    var value: Int { number.load(ordering: .relaxed) }

    func increment() { number.add(1, ordering: .relaxed) }
}
