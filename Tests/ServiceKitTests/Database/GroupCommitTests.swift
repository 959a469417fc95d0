import ServiceKit
import Synchronization
import TestSupport
import Testing

@Suite("Many writers share commits")
struct GroupCommitTests {
    struct Refused: Error, Equatable {}

    /// Records entries in order.
    final class Journal: Sendable {
        private let contents = Mutex<[Int]>([])
        func note(_ entry: Int) { contents.withLock { $0.append(entry) } }
        var entries: [Int] { contents.withLock { $0 } }
    }

    @Test("two hundred waiting writes use one commit")
    func sharing() async throws {
        let rig = try DatabaseRig()
        let database = rig.database
        let (before, latch) = (database.commitCount, Latch())
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addImmediateTask { try await database.write { _ in latch.wait() } }
            for index in 0..<200 { group.addImmediateTask { try await database.add("item-\(index)") } }
            latch.open()
            try await group.waitForAll()
        }
        // One for the latch, and one for all writes that waited.
        #expect(database.commitCount - before <= 2)
        #expect(try await database.names().count == 200)
    }

    @Test("each item of a list gets its own result, and the list fails only if an outage hits all of them")
    func list() async throws {
        let rig = try DatabaseRig()
        let timeout = DatabaseError(.unavailable, during: .statement, "too slow")
        let batches = BatchedWrite<Int, Int>(rig.database) { items, _ in
            if items.contains(13) { throw timeout }
            return items.map { $0 * 2 }
        }
        let results = try await batches.write(contentsOf: Array(0..<300))
        #expect(results.map { try? $0.get() } == (0..<300).map { $0 == 13 ? nil : $0 * 2 })
        await #expect(throws: DatabaseError.self) { try await batches.write(contentsOf: [13, 13]) }
    }

    @Test("a background batch lets waiting writes commit first, but not twice in a row")
    func background() async throws {
        let rig = try DatabaseRig()
        let database = rig.database
        let (runs, before) = (Journal(), database.commitCount)
        let (first, second) = (Latch(), Latch())
        let batches = BatchedWrite<Int, Int>(inBackgroundOf: database, size: { _ in 0 }, sizeLimit: { 1 }) { items, _ in
            runs.note(0)
            return items.map { _ in database.commitCount - before }
        }
        @Sendable func write(_ number: Int, until latch: Latch? = nil) async throws {
            try await database.write { _ in
                runs.note(number)
                latch?.wait()
            }
        }
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addImmediateTask { try await write(1, until: first) }
            try await eventually("the first write runs") { runs.entries == [1] }
            group.addImmediateTask {
                let earlierCommits = try await batches.write(0)
                #expect(earlierCommits == 2)
            }
            group.addImmediateTask { try await write(2, until: second) }
            first.open()
            try await eventually("the second write runs") { runs.entries.contains(2) }
            group.addImmediateTask { try await write(3) }
            second.open()
            try await group.waitForAll()
        }
        #expect(runs.entries == [1, 2, 0, 3])
    }

    @Test("a body that throws is rolled back without affecting the others")
    func rollback() async throws {
        let rig = try DatabaseRig()
        let database = rig.database
        let latch = Latch()
        let failures = await withTaskGroup(of: (any Error)?.self) { group in
            group.addImmediateTask { await error { try await database.write { _ in latch.wait() } } }
            for index in 0..<60 {
                group.addImmediateTask {
                    await error {
                        try await database.write { transaction in
                            try transaction.execute(
                                unsafeSQL: "INSERT INTO items (name) VALUES ($1)",
                                [.text("item-\(index)")]
                            )
                            if index % 3 == 0 { throw Refused() }
                            if index % 3 == 1 {
                                try transaction.execute(sql: "INSERT INTO items VALUES ('bad', -1)")
                            }
                        }
                    }
                }
            }
            latch.open()
            return await group.reduce(into: []) { if let error = $1 { $0.append(error) } }
        }
        #expect(failures.count(where: { $0 is Refused }) == 20)
        #expect(failures.count(where: { ($0 as? DatabaseError)?.kind == .constraint }) == 20)
        let names = try await database.names()
        #expect(names.count == 20)
        #expect(names.allSatisfy { Int($0.dropFirst(5)).map { $0 % 3 == 2 } ?? false })
    }

    @Test("if one body throws, the others run again, and no changes from their first run remain")
    func onceMore() async throws {
        let rig = try DatabaseRig()
        let database = rig.database
        let (runs, latch) = (Journal(), Latch())
        let (held, hold) = AsyncStream.makeStream(of: Void.self)
        try await database.add("counter")
        let before = database.commitCount
        await withTaskGroup(of: Void.self) { group in
            group.addImmediateTask {
                _ = await error {
                    try await database.write { _ in
                        hold.yield()
                        latch.wait()
                    }
                }
            }
            // The writer is busy, so the following writes share one commit.
            for await _ in held { break }
            for index in 0..<10 {
                group.addImmediateTask {
                    _ = await error {
                        try await database.write { transaction in
                            runs.note(index)
                            try transaction.execute(sql: "UPDATE items SET amount = amount + 1")
                            if index == 4 || index == 8 { throw Refused() }
                        }
                    }
                }
            }
            latch.open()
        }
        #expect(runs.entries == [0, 1, 2, 3, 4] + Array(0..<10))
        let amount = try await database.read {
            try $0.queryOne(sql: "SELECT amount FROM items")?.integer("amount")
        }
        // Ten writes add 1 each, and two of them are rolled back.
        #expect(amount == 9)
        // One for the latch, and one for the ten writes.
        #expect(database.commitCount - before == 2)
    }

    @Test("a body that throws alone in its commit does not run again")
    func alone() async throws {
        let rig = try DatabaseRig()
        let runs = Journal()
        await #expect(throws: Refused()) {
            try await rig.database.write { transaction in
                runs.note(1)
                try transaction.execute(sql: "INSERT INTO items (name) VALUES ('lost')")
                throw Refused()
            }
        }
        #expect(runs.entries == [1])
        #expect(try await rig.database.names().isEmpty)
        try await rig.database.add("kept")
    }

    @Test("a cancelled caller still gets the outcome of its write")
    func cancellation() async throws {
        let rig = try DatabaseRig()
        let database = rig.database
        let latch = Latch()
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addImmediateTask { try await database.write { _ in latch.wait() } }
            for index in 0..<20 { group.addImmediateTask { try await database.add("item-\(index)") } }
            group.cancelAll()
            latch.open()
            try await group.waitForAll()
        }
        #expect(try await database.names().count == 20)
    }

    @Test("commit actions run once for each committed write, and not for writes that threw")
    func onCommit() async throws {
        let rig = try DatabaseRig()
        let database = rig.database
        let (journal, latch) = (Journal(), Latch())
        await withTaskGroup { group in
            group.addImmediateTask { try? await database.write { _ in latch.wait() } }
            for index in 0..<100 {
                group.addImmediateTask {
                    try? await database.write { transaction in
                        transaction.onCommit { journal.note(index) }
                        if index % 2 == 1 { throw Refused() }
                    }
                }
            }
            latch.open()
        }
        #expect(journal.entries.sorted() == Array(stride(from: 0, to: 100, by: 2)))
    }

    @Test(
        "after its timeout, a caller gets an unknown outcome; the write still commits, and its commit actions run",
        .timeLimit(.minutes(1))
    )
    func timeout() async throws {
        let rig = try DatabaseRig()
        let database = rig.database
        let latch = Latch()
        let (commits, commit) = AsyncStream.makeStream(of: Void.self)
        await withTaskGroup { group in
            group.addImmediateTask { try? await database.write { _ in latch.wait() } }
            let failure = await #expect(throws: DatabaseError.self) {
                try await database.write(timeout: .milliseconds(20)) { transaction in
                    transaction.onCommit { commit.yield() }
                    try transaction.execute(sql: "INSERT INTO items (name, amount) VALUES ('late', 1)")
                }
            }
            #expect(failure?.kind == .outcomeUnknown)
            latch.open()
        }
        for await _ in commits { break }
        #expect(try await database.names() == ["late"])
    }

    @Test("a short timeout ends before a longer one that began earlier", .timeLimit(.minutes(1)))
    func timeouts() async throws {
        let rig = try DatabaseRig()
        let database = rig.database
        let latch = Latch()
        await withTaskGroup { group in
            group.addImmediateTask { try? await database.write(timeout: .seconds(3_600)) { _ in latch.wait() } }
            await #expect(throws: DatabaseError.self) { try await database.write(timeout: .milliseconds(200)) { _ in } }
            latch.open()
        }
    }

    @Test("a read that gets no connection ends at its timeout")
    func readTimeout() async throws {
        let rig = try DatabaseRig()
        let database = rig.database
        let latch = Latch()
        await withTaskGroup { group in
            for _ in 0..<4 { group.addImmediateTask { try? await database.read { _ in latch.wait() } } }
            let failure = await #expect(throws: DatabaseError.self) {
                try await database.read(timeout: .milliseconds(20)) { _ in }
            }
            #expect(failure?.kind == .unavailable)
            latch.open()
        }
    }

    @Test("after closing, a write is refused, and earlier ones are kept")
    func closing() async throws {
        let rig = try DatabaseRig()
        try await rig.database.add("kept")
        rig.database.close()
        rig.database.close()
        await #expect(throws: DatabaseError(.closed, during: .begin, "the database is closed")) {
            try await rig.database.add("late")
        }
        #expect(try await rig.reopened().names() == ["kept"])
    }
}

private func error(_ work: () async throws -> Void) async -> (any Error)? {
    do {
        try await work()
        return nil
    } catch {
        return error
    }
}
