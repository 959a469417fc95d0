import Hummingbird
import InMemoryLogging
import Logging
import ServiceKit
import TestSupport
import Testing

@testable import OrderService

@Suite(
    "An order service whose database accepts no writes",
    .serialized,
    .sqliteOnly,
    .timeLimit(.minutes(2)),
    .tags(.onDisk)
)
struct StorageFaultTests {
    @Test(
        "with a full disk, it responds with 503, stores no partial orders, and recovers when there is space",
        .smallDisk
    )
    func fullDisk() async throws {
        try await SmallDisk.with(megabytes: 3) { disk in
            let log = InMemoryLogHandler()
            let logger = Logger(label: "test") { _ in log }
            let rig = try await OrderRig(logger: logger, in: TemporaryDirectory("orders", in: disk.path))
            let first = try await post(rig, key: "first")
            #expect(first.status == 201)
            try await disk.fill()
            // Some orders still fit into the free pages of the write-ahead log.
            var (number, refused) = (0, first)
            while refused.status == 201, number < 3_000 {
                number += 1
                refused = try await post(rig, key: "key-\(number)")
            }
            expectRefusal(refused)
            for _ in 0..<50 { expectRefusal(try await post(rig, key: "key-\(number)")) }
            try await expectCounts(rig, number)
            #expect(try await rig.send(.get, "/orders/\(first.orderID)").status == 200)
            #expect(try await rig.send(.get, "/orders?limit=5").status == 200)
            #expect(rig.databaseHealth.problem?.kind == .full)

            try await disk.makeRoom()
            try await eventually("orders are accepted again") {
                try await post(rig, key: "key-\(number)").status == 201
            }
            try await expectCounts(rig, number + 1)
            #expect(rig.databaseHealth.problem == nil)
            try await eventually("the end of the outage is logged") { log.entries.count > 1 }
            #expect(log.entries.map(\.level) == [.error, .info])
            #expect(log.entries.first?.metadata["error"]?.description.contains("database error (full)") == true)
        }
    }

    @Test("with read-only files, it responds with 503 to new orders only, and recovers", .frozenFiles)
    func readOnly() async throws {
        let rig = try await OrderRig()
        let first = try await post(rig, key: "first")
        try await FrozenFiles.with(database: rig.directory.text(of: "orders.db")) {
            expectRefusal(try await post(rig, key: "second"))
            try await expectCounts(rig, 1)
            #expect(try await rig.send(.get, "/orders/\(first.orderID)").status == 200)
            #expect(rig.databaseHealth.problem != nil)
        }
        #expect(try await post(rig, key: "second").status == 201)
        try await expectCounts(rig, 2)
        #expect(rig.databaseHealth.problem == nil)
    }

    @Test("while another process holds the lock, it responds with 503 to new orders only")
    func locked() async throws {
        let rig = try await OrderRig()
        let first = try await post(rig, key: "first")
        let script = "\(PackageLayout.root)/Tests/Programs/Servers/hold_lock.py"
        let database = rig.directory.text(of: "orders.db")
        try await ProgramUnderTest.with("/usr/bin/python3", [script, database]) { holder in
            _ = try await holder.line(containing: "held")
            expectRefusal(try await post(rig, key: "second"))
            #expect(try await rig.send(.get, "/orders/\(first.orderID)").status == 200)
            #expect(rig.databaseHealth.problem?.kind == .busy)
        }
        #expect(try await post(rig, key: "second").status == 201)
        try await expectCounts(rig, 2)
    }

    @Test("if the disk hangs, the outcome is unknown after 10 s, and a retry with the same key creates no second order")
    func hanging() async throws {
        let rig = try await OrderRig()
        let latch = Latch()
        try await withThrowingTaskGroup(of: Void.self) { group in
            // Starts immediately, so it is the first to write.
            group.addImmediateTask { _ = try await rig.database.write { _ in latch.wait() } }
            let late = try await post(rig, key: "late")
            expectRefusal(late)
            #expect(late.body.contains("the change may have been made"))
            latch.open()
            try await group.waitForAll()
        }
        #expect(try await post(rig, key: "late").status == 201)
        try await expectCounts(rig, 1)
    }

    private func post(_ rig: OrderRig, key: String) async throws -> TestResponse {
        try await rig.post(OrderRig.good, headers: [.idempotencyKey: key])
    }

    private func expectRefusal(_ response: TestResponse) {
        #expect(response.status == 503)
        #expect(response.headers[.retryAfter] == "1")
        #expect(response.headers[.contentType] == "application/problem+json")
    }

    private func expectCounts(_ rig: OrderRig, _ count: Int) async throws {
        for table in ["orders", "events", "outbox", "idempotency_keys"] {
            #expect(try await rig.count(table) == Int64(count), "\(table)")
        }
    }
}
