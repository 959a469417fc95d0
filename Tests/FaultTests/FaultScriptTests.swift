import FoundationEssentials
import OrderPlan
import SystemPackage
import TestSupport
import Testing

@Suite(
    "Faults while orders are placed",
    .privateBroker,
    .serialized,
    .tags(.core, .postgreSQL, .onDisk, .rabbitMQ4, .long)
)
struct FaultScriptTests {
    @Test(
        "every accepted order takes effect exactly once, no response is a 5xx, and no request hangs",
        arguments: FaultScript.selected
    )
    func exactlyOnce(script: FaultScript) async throws {
        try await FaultRun.test(script.rawValue, on: [TestBroker.current()], rate: FaultSettings.rate) {
            try await $0.run(script)
        }
    }

    /// Tests the comparison that all fault scripts rely on.
    @Test("lost effects, repeated effects, unexpected orders and missing orders are reported")
    func detection() async throws {
        let problems = try await FaultSystem.run(on: [TestBroker.current()]) { system in
            let load = system.load(rate: 100)
            try await load.run { try await load.accept(10) }
            try await system.waitUntilIdle()
            let (accepted, results) = (load.record.accepted, load.record.expected)
            #expect(Set(results.statuses.values) == ["reserved", "rejected", "canceled"])
            #expect(try await system.wrongEffects(results) == [])
            try await system.change("inventory", "UPDATE stock SET stock = stock - 1 WHERE sku = '2'")
            try await system.change(
                "analytics",
                "DELETE FROM event_receipts WHERE event_id = (SELECT min(event_id) FROM event_receipts)"
            )
            try await system.change("analytics", "UPDATE order_totals SET revenue = revenue + 1 WHERE currency = 'USD'")
            try await system.change("order-service", "UPDATE orders SET status = 'unknown' WHERE id = '\(accepted[0])'")
            let other = "0190a8c0-0000-7000-8000-000000000001"
            try await system.change("order-service", "UPDATE orders SET id = '\(other)' WHERE id = '\(accepted[1])'")
            try await system.change("notification", "UPDATE event_receipts SET detail = 'No message'")
            return try await system.wrongEffects(results)
        }
        let expected = [
            "stock of product 2 is", "analytics lost 1 event", "USD revenue is", "is unknown, expected",
            "stored, but not accepted", "accepted, but not stored", "wrong messages",
        ]
        for text in expected {
            #expect(problems.contains { $0.contains(text) }, "\(text) in \(problems)")
        }
        #expect(problems.count == expected.count)
    }
}

/// One fault script: a system, the load on it, and random numbers that the seed repeats.
struct FaultRun {
    static let unknownProductOrder: PlannedOrder = PlannedOrder(unknownProduct: 4242)

    let system: FaultSystem
    let load: OrderLoad
    var random: SeededGenerator
    /// Orders for a product that does not exist.
    ///
    /// Their events must end as dead letters of inventory.
    var unknownProductOrders: Set<String> = []

    /// Starts the system, runs the script under load, and compares all databases when no event is left in a queue.
    static func test(
        _ name: String,
        on brokers: [TestBroker],
        rate: Int,
        _ script: (inout FaultRun) async throws -> Void
    ) async throws {
        let started = ContinuousClock.now
        let seed = FaultSettings.seed
        var verdict = "RED"
        var record = OrderLoad.Record()
        FaultSettings.report("fault \(name) seed \(seed) begins")
        // Tests/Scripts/laboratory reads this line.
        defer {
            let seconds = started.duration(to: .now).components.seconds
            FaultSettings.report("fault \(name) seed \(seed) \(verdict) \(seconds) s: \(record.summary)")
        }
        let problems = try await FaultSystem.run(on: brokers) { system in
            let load = system.load(rate: rate)
            var run = FaultRun(system: system, load: load, random: SeededGenerator(seed: seed, name: name))
            defer { record = load.record }
            try await system.checkingForMissingEvents {
                try await load.run {
                    try await load.accept(20)
                    try await script(&run)
                    try await load.accept(20)
                }
                try await system.waitUntilIdle(deadLetters: run.unknownProductOrders.count)
            }
            let deadLetters = run.unknownProductOrders
            var expected = load.record.expected
            for id in deadLetters { expected.add(unknownProductOrder, id: id, isCanceled: false) }
            return try await system.wrongEffects(expected, deadLetters: deadLetters)
        }
        let comment = Comment(rawValue: "FAULT_SEED=\(seed), \(name)")
        #expect(problems.isEmpty, comment)
        #expect(record.errors.isEmpty, comment)
        #expect(record.timeouts == 0, comment)
        if problems.isEmpty, record.errors.isEmpty, record.timeouts == 0 { verdict = "green" }
    }

    /// Holds a fault until a random number of orders is accepted, or as many as `FAULT_HOLD` requests.
    mutating func hold(_ orders: ClosedRange<Int>) async throws {
        let count = Int.random(in: orders, using: &random)
        try await load.accept(FaultSettings.hold ?? count)
    }

    /// Waits until a few orders are accepted, so that the next fault occurs at another moment.
    mutating func acceptSomeOrders() async throws {
        try await load.accept(Int.random(in: 5...25, using: &random))
    }
}

extension OrderLoad.Record {
    fileprivate var summary: String {
        """
        \(accepted.count) orders, p50 \(Int(percentile(0.5))) ms, p99 \(Int(percentile(0.99))) ms, \
        max \(Int(percentile(1))) ms, \(disconnects) disconnects, \(timeouts) timeouts
        """
    }
}

/// The environment variables of `Tests/Scripts/laboratory`.
enum FaultSettings {
    private static let environment = ProcessInfo.processInfo.environment

    static let seed =
        environment["FAULT_SEED"].flatMap { UInt64($0) } ?? .random(in: 0...UInt64(UInt32.max))

    /// Orders per second.
    static let rate = environment["FAULT_RATE"].flatMap { Int($0) } ?? 40

    /// The number of orders during which a fault lasts; nil for a random number.
    static let hold = environment["FAULT_HOLD"].flatMap { Int($0) }

    static let checkInterval = environment["DASHBOARD_CHECK_INTERVAL"]

    static let hasCluster = environment["FAULT_CLUSTER"] != nil

    /// The names of the scripts to run; nil for all.
    static let scripts = environment["FAULT_SCRIPTS"]?.split(separator: ",").map(String.init)

    /// Prints a line, and adds it to the file `FAULT_REPORT`.
    static func report(_ line: String) {
        let bytes = Array((line + "\n").utf8)
        _ = try? FileDescriptor.standardError.writeAll(bytes)
        guard let path = environment["FAULT_REPORT"] else { return }
        let file = try? FileDescriptor.open(
            FilePath(path),
            .writeOnly,
            options: [.append, .create],
            permissions: .ownerReadWrite
        )
        _ = try? file?.closeAfter { try file?.writeAll(bytes) }
    }
}
