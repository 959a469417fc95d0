import Curl
import TestSupport
import Testing

/// Without retry delays, an event that uses up an attempt is a dead letter.
@Suite(
    "Emails, webhooks, the carrier and the manual's billing service follow one rule",
    .serialized,
    .broker,
    .tags(.postgreSQL, .long)
)
struct ServerCallTests {
    @Test("events that fail while others are accepted use up their attempts, and stop delaying the others")
    func badEvents() async throws {
        try await Caller.runAll { caller in
            try caller.set(.failing(only: "-0bad-"))
            try await caller.workers(2, delays: "200ms,200ms") { workers in
                let bad = Caller.ids(0..<20, "0bad")
                var good: [String] = []
                try await caller.publish(bad)
                try await eventually(within: .seconds(120), every: .milliseconds(300), "all are dead letters") {
                    good += Caller.ids(good.count..<good.count + 1)
                    try await caller.publish(good.suffix(1))
                    return workers.map(\.lines).joined().count(where: { $0.contains("Event dead-lettered") })
                        >= bad.count
                }
                try await caller.expect(accepted: good, dead: bad)
                for letter in try await caller.deadLetters() {
                    #expect(letter.attempts == 3 && letter.error?.contains(caller.status.failing) == true)
                }
            }
        }
    }

    @Test("while the content of every event is refused, they wait; then each is sent once")
    func refusesEverything() async throws {
        try await Caller.runAll { caller in
            try caller.set(.refusing)
            try await caller.workers(2, delays: "none") { workers in
                try await caller.publish(Caller.ids(0..<30))
                try await eventually("a probe has failed") {
                    workers.contains { $0.transcript.contains("Circuit breaker stays open") }
                }
                try caller.set(.working)
                try await caller.expect(accepted: Caller.ids(0..<30))
            }
        }
    }

    @Test(
        "if refused events are far apart, only the first two become dead letters, even with restarts in between",
        .sqliteOnly
    )
    func farApart() async throws {
        try await Caller.runAll { caller in
            let ids = Caller.ids(0..<3)
            try caller.set(.refusing)
            for id in ids {
                try await caller.workers(delays: "none") { workers in
                    try await caller.publish([id])
                    let expected = id == ids[2] ? "Circuit breaker opened" : "Event dead-lettered"
                    #expect(try await workers[0].line(containing: expected).contains(caller.status.refusing))
                    guard id == ids[2] else { return }
                    try caller.set(.working)
                    try await caller.expect(accepted: [id], dead: Array(ids[..<2]))
                }
            }
        }
    }

    @Test("a single event waits for a failing server, and the health check says why and for how long", .sqliteOnly)
    func singleEvent() async throws {
        try await Caller.runAll { caller in
            try caller.set(.failing())
            try await caller.workers(delays: "100ms") { workers in
                try await caller.publish(Caller.ids(0..<1))
                _ = try await workers[0].line(containing: "Circuit breaker opened")
                let health = try await caller.system.get("/health/ready", of: workers[0]).text
                #expect(
                    health.contains(caller.status.failing) && health.contains(/failing for [1-9][0-9]*s/),
                    "\(health)"
                )
                try caller.set(.working)
                try await caller.expect(accepted: Caller.ids(0..<1))
            }
        }
    }

    @Test("a server that limits concurrent calls receives all events, and has to refuse few", .sqliteOnly)
    func limited() async throws {
        try await Caller.runAll { caller in
            try caller.set(.limited)
            try await caller.workers(delays: "none") { _ in }
            try await caller.publish(Caller.ids(0..<40))
            try await caller.workers(delays: "none") { _ in try await caller.expect(accepted: Caller.ids(0..<40)) }
            #expect(try caller.refusals() < 60, "\(caller.kind)")
        }
    }
}
