import OrderEvents
import ServiceKitTesting
import TestSupport
import Testing

@testable import ServiceKit

@Suite("A rate limit for all instances", .timeLimit(.minutes(2)))
struct RateLimitTests {
    @Test("three instances together are never faster than the limit")
    func shared() async throws {
        let first = try await WorkerFixture("limited", migrations: [], repeatsWrites: false) { _ in }
        var workers = [first]
        for _ in 0..<2 {
            workers.append(
                try await WorkerFixture("limited", migrations: [], in: first.directory, repeatsWrites: false) { _ in }
            )
        }
        let limits = workers.map { RateLimit("carrier", perSecond: 20, scope: .service($0.database)) }
        let start = ContinuousClock.now
        let times = try await concurrently(30, limit: .max) { number in
            #expect(await limits[number % 3].wait(until: start + .seconds(100)) == nil)
            return start.duration(to: .now)
        }
        // The clock of the database has whole milliseconds.
        for (index, time) in times.sorted().enumerated() { #expect(time >= .milliseconds(index * 52 - 2)) }
        withExtendedLifetime(workers) {}
    }

    @Test("a call whose turn is after its deadline is postponed, and a clock that was set back stops nothing")
    func deadline() async throws {
        let worker = try await WorkerFixture("limited", migrations: [], repeatsWrites: false) { _ in }
        let limit = RateLimit("carrier", perSecond: 0.01, scope: .service(worker.database))
        #expect(await limit.wait(until: .now + .seconds(30)) == nil)
        let later = await limit.wait(until: .now + .seconds(30))
        #expect(later == .postpone("waiting for the rate limit carrier", after: .seconds(60)))
        try await worker.database.write { try $0.enqueue(sql: "UPDATE shared_rate_limits SET next_us = next_us * 2") }
        #expect(await limit.wait(until: .now + .seconds(30)) == nil)
    }

    @Test("a limit of one process spaces the calls evenly, and postpones one whose turn is after its deadline")
    func process() async throws {
        let (limit, start) = (RateLimit("mail", perSecond: 200, scope: .process), ContinuousClock.now)
        _ = try await concurrently(101, limit: .max) { _ in
            #expect(await limit.wait(until: start + .seconds(60)) == nil)
        }
        #expect(start.duration(to: .now) >= .milliseconds(500))
        let slow = RateLimit("mail", perSecond: 0.01, scope: .process)
        #expect(await slow.wait(until: .now + .seconds(30)) == nil)
        let later = await slow.wait(until: .now + .seconds(30))
        #expect(later == .postpone("waiting for the rate limit mail", after: .seconds(60)))
    }

    @Test("the wait is not part of the timeout, and a repeated event does not wait")
    func handler() async throws {
        let worker = try await WorkerFixture("limited", migrations: [], repeatsWrites: false) { worker in
            worker.isOffline = false
            let (limit, breaker) = (worker.rateLimit("carrier", perSecond: 0.25), worker.circuitBreaker("carrier"))
            worker.onExternal(Order.Created.self, timeout: .seconds(3), breaker: breaker, limit: limit) { _, _ in .done
            }
        }
        let start = ContinuousClock.now
        for id in ["a", "b"] { #expect(try await worker.handle(Order.Created.example(), id: id) == .done) }
        #expect(start.duration(to: .now) >= .milliseconds(3_998))
        let next = try await worker.number("SELECT next_us FROM shared_rate_limits")
        #expect(try await worker.handle(Order.Created.example(), id: "a") == .done)
        #expect(try await worker.number("SELECT next_us FROM shared_rate_limits") == next)
    }

    @Test("an invalid rate prevents the start", arguments: [0, -1, .nan, .infinity])
    func invalid(rate: Double) async {
        await #expect(throws: StartError.self) {
            try await WorkerFixture("limited", migrations: []) { _ = $0.rateLimit("carrier", perSecond: rate) }
        }
    }
}
