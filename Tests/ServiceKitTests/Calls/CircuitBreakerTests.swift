import InMemoryLogging
import Logging
import ServiceLifecycle
import Synchronization
import TestSupport
import Testing

@testable import ServiceKit

@Suite("Circuit breaker", .timeLimit(.minutes(1)), .withoutDatabase)
struct CircuitBreakerTests {
    private let log = InMemoryLogHandler()
    private let metrics = PrometheusRegistry()
    private var logger: Logger { Logger(label: "test") { [log] _ in log } }
    private var messages: [String] { log.entries.map { "\($0.message)" } }

    private func breaker(
        pause: Duration = .milliseconds(1),
        maxHold: Duration = .seconds(60)
    ) -> CircuitBreaker {
        let policy = BreakerPolicy(failures: 1, pause: pause, maxPause: pause)
        return CircuitBreaker("smtp", policy, maxHold: maxHold, logger: logger, metrics: metrics)
    }

    private static let failure = CircuitBreaker.Attempt.serverFailed(.retry("down"), reason: "down")

    @Test("one waiting event probes, and its success lets all events continue")
    func probe() async {
        let breaker = breaker(pause: .milliseconds(300))
        #expect(await breaker.run { _ in Self.failure } == .retry("down"))
        #expect(breaker.outage == "down")
        #expect(metrics.text().contains(#"circuit_breaker_open{transport="smtp"} 1"#))
        let running = Running()
        await withTaskGroup(of: HandlerResult.self) { group in
            for _ in 0..<50 {
                group.addTask {
                    await breaker.run { _ in
                        let others = running.count.add(1, ordering: .relaxed).oldValue
                        if breaker.outage != nil { #expect(others == 0) }
                        for _ in 0..<100 { await Task.yield() }
                        running.count.subtract(1, ordering: .relaxed)
                        return .serverWorks(.done)
                    }
                }
            }
            for await result in group { #expect(result == .done) }
        }
        #expect(breaker.outage == nil)
        #expect(metrics.text().contains(#"circuit_breaker_open{transport="smtp"} 0"#))
        #expect(
            messages == [
                "Circuit breaker opened: events wait in the queue", "Circuit breaker half-open: trying one event",
                "Circuit breaker closed: processing resumed",
            ]
        )
    }

    @Test("only a call that another instance makes after the outage has begun ends it", .sqliteOnly)
    func acceptanceElsewhere() async throws {
        let rig = try DatabaseRig()
        let database = try rig.reopened([DatabaseRig.items, ServerRecord.migration])
        func instance() -> CircuitBreaker {
            CircuitBreaker("smtp", BreakerPolicy(failures: 1), database: database, logger: nil, metrics: metrics)
        }
        func succeedElsewhere() async {
            _ = await instance().call(for: nil, limits: []) { _ in .accepted((), isCertain: true) }
        }
        await succeedElsewhere()
        let breaker = instance()
        _ = await breaker.run { _ in Self.failure }
        await breaker.checkRecovery()
        #expect(breaker.outage == "down")
        try await eventually("the breaker has closed") {
            await succeedElsewhere()
            await breaker.checkRecovery()
            return breaker.outage == nil
        }
    }

    private final class Running: Sendable {
        let count = Atomic(0)
    }

    @Test("a failed probe does not use up an attempt, unless the event must not wait")
    func failedProbe() async {
        let breaker = breaker()
        _ = await breaker.run { _ in Self.failure }
        var attempts = 0
        let result = await breaker.run { _ in
            attempts += 1
            return attempts < 3 ? Self.failure : .inconclusive(.deadLetter("no address"))
        }
        #expect(result == .deadLetter("no address"))
        #expect(attempts == 3)
        #expect(breaker.outage != nil)
        let urgent = CircuitBreaker.Attempt.serverFailed(.retry("unknown"), reason: "unknown", mayWait: false)
        #expect(await breaker.run { _ in urgent } == .retry("unknown"))
    }

    @Test("an event that waits for too long is postponed; a program that stops or is cancelled releases it")
    func endOfWaiting() async throws {
        let short = breaker(pause: .seconds(60), maxHold: .milliseconds(20))
        _ = await short.run { _ in Self.failure }
        #expect(
            await short.run { _ in .serverWorks(.done) }
                == .postpone("smtp is unavailable: down", after: .seconds(60))
        )

        let long = breaker(pause: .seconds(60))
        _ = await long.run { _ in Self.failure }
        // Unstructured because the test cancels it.
        let cancelled = Task { await long.run { _ in .serverWorks(.done) } }
        cancelled.cancel()
        #expect(await cancelled.value == .release)

        let service = WaitingService(breaker: long)
        let group = ServiceGroup(services: [service], logger: logger)
        try await withThrowingTaskGroup(of: Void.self) { tasks in
            tasks.addTask { try await group.run() }
            await service.hasStarted.wait()
            await group.triggerGracefulShutdown()
            try await tasks.waitForAll()
        }
        #expect(service.result.withLock { $0 } == .release)
    }

    private final class WaitingService: Service {
        let breaker: CircuitBreaker
        let hasStarted = Gate()
        let result = Mutex<HandlerResult?>(nil)

        init(breaker: CircuitBreaker) {
            self.breaker = breaker
        }

        func run() async throws {
            hasStarted.open()
            let result = await breaker.run { _ in .serverWorks(.done) }
            self.result.withLock { $0 = result }
        }
    }
}

@Suite("The states of a circuit breaker", .withoutDatabase)
struct BreakerStateTests {
    private var scheduler = CallScheduler(BreakerPolicy(failures: 2, pause: .seconds(5), maxPause: .seconds(15)))

    /// Nil if the event has to wait.
    private mutating func call(at seconds: Double) -> CallScheduler.Ticket? {
        var ticket = scheduler.enter(CallHistory(), at: .seconds(seconds))
        guard scheduler.next(&ticket, at: .seconds(seconds)) == .call else {
            scheduler.remove(ticket)
            return nil
        }
        _ = scheduler.start(&ticket, at: .seconds(seconds))
        return ticket
    }

    private mutating func begin(at seconds: Double) throws -> CallScheduler.Ticket {
        let ticket = call(at: seconds)
        return try #require(ticket, "no call after \(seconds) s")
    }

    /// Returns what is logged.
    private mutating func end(
        _ ticket: CallScheduler.Ticket,
        at seconds: Double,
        fails: Bool = true,
        retryAfter: Duration? = nil
    ) -> [CallScheduler.Notice] {
        var (ticket, now) = (ticket, Duration.seconds(seconds))
        if fails {
            let failure = CallFailure(.declaredOutage(.done, mayWait: false), "down", retryAfter: retryAfter)
            _ = scheduler.failed(&ticket, failure, at: now)
        } else {
            scheduler.accepted(ticket, isCertain: false)
        }
        defer { scheduler.notices = [] }
        return scheduler.notices
    }

    private mutating func open() throws {
        #expect(end(try begin(at: 0), at: 0) == [])
        #expect(end(try begin(at: 0), at: 0) == [.opened(pause: .seconds(5))])
    }

    @Test("consecutive failures open it; a success in between resets the count")
    mutating func opening() throws {
        #expect(end(try begin(at: 0), at: 0) + end(try begin(at: 0), at: 0, fails: false) == [])
        try open()
        #expect(call(at: 4.9) == nil)
    }

    @Test("the pause doubles after each failed probe, up to the limit; Retry-After prolongs it, up to 15 minutes")
    mutating func pauses() throws {
        try open()
        var now = 5.0
        for (retryAfter, pause) in [(nil, 10.0), (1, 15), (60, 60), (9_999, 900), (nil, 15)] as [(Double?, Double)] {
            let notices = end(try begin(at: now), at: now, retryAfter: retryAfter.map { .seconds($0) })
            #expect(notices == [.probeFailed(pause: .seconds(pause))])
            #expect(call(at: now + pause - 0.1) == nil)
            now += pause
        }
    }

    @Test("only the one probe closes it, not a call that began before it opened")
    mutating func lateOutcomes() throws {
        let old = try (0..<5).map { _ in try begin(at: 0) }
        try open()
        #expect(end(old[0], at: 1) + end(old[1], at: 1, fails: false) == [])
        let probe = try begin(at: 5)
        #expect(call(at: 60) == nil)
        #expect(end(old[2], at: 60, fails: false) == [])
        #expect(end(probe, at: 60, fails: false) == [.closed])
        #expect(end(old[3], at: 61) + end(old[4], at: 61) == [])
    }

    @Test("without events, it closes when the server works for another instance, unless a call here has failed since")
    mutating func recoveryElsewhere() throws {
        try open()
        scheduler.record.acceptedAt = .seconds(1)
        var blocked = self
        _ = blocked.end(try blocked.begin(at: 2), at: 2)
        blocked.scheduler.closeIfRecoveredElsewhere()
        scheduler.closeIfRecoveredElsewhere()
        #expect(blocked.scheduler.isOpen && !scheduler.isOpen)
    }

    @Test("events that need no call do not hide slow failures, and a policy may never open")
    mutating func skippedEvents() throws {
        let slow = try (0..<2).map { _ in try begin(at: 0) }
        _ = end(try begin(at: 1), at: 1, fails: false)
        #expect(end(slow[0], at: 9) + end(slow[1], at: 9) == [.opened(pause: .seconds(5))])
        scheduler = CallScheduler(BreakerPolicy(failures: .max))
        #expect(end(try begin(at: 0), at: 0) == [])
    }

    @Test("if the probe says nothing about the server, the next event probes")
    mutating func abandonedProbe() throws {
        try open()
        scheduler.remove(try begin(at: 5))
        #expect(end(try begin(at: 6), at: 6, fails: false) == [.closed])
    }
}

@Suite("Database guard", .timeLimit(.minutes(1)), .withoutDatabase)
struct DatabaseGuardTests {
    private let log = InMemoryLogHandler()
    private let metrics = PrometheusRegistry()

    private func databaseGuard() -> DatabaseGuard {
        let policy = BreakerPolicy(failures: 2, pause: .milliseconds(1), maxPause: .milliseconds(1))
        return DatabaseGuard(policy, logger: Logger(label: "test") { [log] _ in log }, metrics: metrics)
    }

    @Test(
        "an event does not use up its attempts while the database is unavailable",
        arguments: [.busy, .full, .readOnly, .unavailable, .corrupt, .outcomeUnknown] as [DatabaseError.Kind]
    )
    func outage(kind: DatabaseError.Kind) async {
        let result = await databaseGuard().run { throw DatabaseError(kind, during: .commit, "x") }
        #expect(result == .postpone("database error (\(kind)) during commit: x", after: .seconds(1)))
    }

    @Test("the events of a batch meet an outage one by one")
    func batch() async {
        let full = DatabaseError(.full, during: .commit, "x")
        let runs = Atomic(0)
        let shared = databaseGuard()
        // The breaker opens while the first batch runs, so the second does not run.
        for _ in 1...2 {
            let reports = await shared.reports(ofBatch: 2) {
                if runs.add(1, ordering: .relaxed).newValue > 1 { return [HandlerReport(.done), HandlerReport(.done)] }
                for _ in 1...2 { _ = await shared.run { throw full } }
                throw full
            }
            #expect(reports.map(\.leavesBatch) == [true, true])
        }
        let single = await databaseGuard().reports(ofBatch: 1) { throw full }
        #expect(single.map(\.result) == [.postpone("\(full)", after: .seconds(1))] && !single[0].leavesBatch)
    }

    @Test("events wait while the database is full, and are applied when it has space again", .sqliteOnly)
    func waiting() async throws {
        let rig = try DatabaseRig()
        let databaseGuard = databaseGuard()
        _ = try await rig.database.write { try $0.query(sql: "PRAGMA max_page_count = 1") }
        let results = try await withThrowingTaskGroup(of: HandlerResult.self) { group in
            for number in 0..<20 {
                group.addTask {
                    await databaseGuard.run {
                        try await rig.database.add("\(number)" + String(repeating: "x", count: 10_000))
                        return .done
                    }
                }
            }
            try await eventually(every: .milliseconds(5), "the guard reports it") {
                guard case .failing(let reason) = databaseGuard.health else { return false }
                return reason.hasPrefix("events wait: database error (full)")
            }
            #expect(log.entries.map { "\($0.message)" } == ["Database unavailable: events wait in the queue"])
            _ = try await rig.database.write { try $0.query(sql: "PRAGMA max_page_count = 100000") }
            return try await group.reduce(into: []) { $0.append($1) }
        }
        // Those that failed before the breaker opened are postponed.
        #expect(results.count { $0 == .done } >= 1)
        #expect(try await rig.database.names().count == results.count { $0 == .done })
        #expect(databaseGuard.health == .ok)
    }
}

@Suite("Outage log", .withoutDatabase)
struct OutageLogTests {
    @Test("one line when the outage begins and one when it is over, whatever succeeds in between")
    func once() async throws {
        let log = InMemoryLogHandler()
        func messages() -> [String] { log.entries.map { "\($0.message)" } }
        let outage = OutageLog(
            began: "full",
            ended: "space again",
            quietPeriod: .milliseconds(100),
            logger: Logger(label: "test") { _ in log }
        )
        outage.succeeded()
        let end = ContinuousClock.now.advanced(by: .milliseconds(300))
        while ContinuousClock.now < end {
            outage.failed(["error": "no space"])
            outage.succeeded()
            await Task.yield()
        }
        #expect(messages() == ["full"])
        #expect(log.entries.first?.metadata == ["error": "no space"])
        try await eventually(every: .milliseconds(5), "the end is logged") { messages().count > 1 }
        #expect(messages() == ["full", "space again"])
        outage.failed(["error": "no space"])
        #expect(messages() == ["full", "space again", "full"])
    }
}
