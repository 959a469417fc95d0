import TestSupport
import Testing

@testable import ServiceKit

@Suite("Calls to simulated servers", .serialized, .withoutDatabase)
struct CallSimulationTests {
    enum Fault: CaseIterable { case down, slow, flaky, limited, refusing }

    private static let attempts = CallSimulation.retryDelays.count + 1

    @Test("good events are accepted, bad ones are dead letters, and an outage has few calls", arguments: Fault.allCases)
    func random(fault: Fault) async throws {
        // With the last two, a slow server recovers during a call that fails.
        for seed in Array(1...400 as ClosedRange<UInt64>) + [9_752, 12_521] {
            try #require(violation(fault, seed: seed) == nil, "seed \(seed)")
            // Other tests share this thread.
            await Task.yield()
        }
    }

    private func violation(_ fault: Fault, seed: UInt64) -> String? {
        var random = SeededGenerator(seed: seed, name: "\(fault)")
        func pick<Value>(_ values: Value...) -> Value { values[Int.random(in: values.indices, using: &random)] }
        let gap = Duration.milliseconds(pick(2, 20, 200, 2_000, 60_000, 3_600_000))
        let count = seed % 40 == 0 && gap < .seconds(1) ? 100 : pick(1, 2, 3, 5, 10)
        let (instances, handlers) = (pick(1, 2, 3, 4), pick(1, 4, 8, 16))
        var arrivals = (0..<count).map { gap * $0 }
        var server = CallSimulation.Server(latency: .milliseconds(fault == .slow ? pick(3_000, 15_000) : pick(5, 200)))
        if fault == .down || fault == .slow {
            let start = gap * pick(0, 0, 1, 2) - .milliseconds(1)
            let length = max(gap * pick(1, 4, count), .seconds(pick(2, 60, 300)))
            server.outage = (start..<start + length, pick(.busy, .server, .content, .permanent))
        }
        if fault == .flaky { server.flakiness = pick(0.05, 0.3) }
        if fault == .limited { server.concurrency = (pick(1, 2, 3), pick(.busy, .server)) }
        if fault == .refusing || pick(0, 0, 0, 1) == 1 {
            for _ in 0..<pick(1, 2, 4) {
                server.refuses[Int.random(in: 0..<count, using: &random)] =
                    pick(.server, .server, .content, .permanent, .recipientDeferred, .final)
            }
        }
        // The pauses are as long as permitted if events are rare, which saves time.
        let policy = BreakerPolicy(pause: .seconds(pick(1, 5)), maxPause: .seconds(gap > .seconds(2) ? 900 : 30))
        let end = max(arrivals[count - 1], server.outage.map { $0.time.upperBound + policy.maxPause } ?? .zero)
        // Others keep being accepted.
        if !server.refuses.isEmpty { arrivals += (1...14).map { end + max(server.latency * 8, .seconds(20)) * $0 } }
        let simulation = CallSimulation(
            server,
            arrivals: arrivals,
            instances: instances,
            handlers: handlers,
            spacing: .milliseconds(pick(0, 0, 0, 50, 500)),
            policy: policy,
            seed: seed
        )
        simulation.run(until: end + .seconds(7_200))
        return violation(in: simulation.events, server) ?? excess(in: simulation, server, instances, handlers, policy)
    }

    private func violation(in events: [CallSimulation.Event], _ server: CallSimulation.Server) -> String? {
        let accepted = events.filter { !$0.acceptedAt.isEmpty }.map { $0.calls[$0.calls.count - 1] }
        var lostInOutage = 0
        for (index, event) in events.enumerated() {
            if server.refuses[index] != nil {
                guard event.isDead else { return "bad event \(index) is not a dead letter" }
            } else if !event.isDead {
                guard event.acceptedAt.count == 1 else { return "good event \(index) is not accepted" }
            } else if server.flakiness > 0 || server.concurrency?.kind == .server {
                let others = accepted.count { (event.calls[0]...event.calls[event.calls.count - 1]).contains($0) }
                guard others >= Self.attempts else { return "event \(index) is dead, but only \(others) passed" }
            } else {
                lostInOutage += 1
            }
        }
        var permitted = 0
        if let (time, kind) = server.outage, kind == .content || kind == .permanent {
            // Once a third event is refused, nothing uses up attempts.
            let refusals = events.compactMap { $0.calls.first(where: time.contains) }.sorted()
            permitted = refusals.count >= 3 && refusals[2] - refusals[0] < .seconds(30) ? 0 : 2
        }
        return lostInOutage > permitted ? "\(lostInOutage) good events are dead letters" : nil
    }

    private func excess(
        in simulation: CallSimulation,
        _ server: CallSimulation.Server,
        _ instances: Int,
        _ handlers: Int,
        _ policy: BreakerPolicy
    ) -> String? {
        guard let time = server.outage?.time else { return nil }
        let calls = simulation.events.map { $0.calls.count(where: time.contains) }
        let length = time.upperBound - time.lowerBound
        // Each instance needs some failures to open its breaker, and six probes to reach the longest pause.
        let repeats = instances * (policy.failures + 8 + Int(length / policy.maxPause)) + 2 * Self.attempts
        let first = instances * (handlers + 2 * policy.failures + Int(length / policy.pause))
        let (all, events) = (calls.reduce(0, +), calls.count { $0 > 0 })
        return events > first || all > 3 * events + repeats ? "\(all) calls for \(events) events in the outage" : nil
    }

    @Test(
        "behind 20 bad events, good ones wait less than a minute, and not at all once each bad one has failed",
        arguments: [(8, 1, 0), (16, 5, 0), (64, 5, 0), (21, 5, 500)],
        [CallFailure.Kind.server, .content]
    )
    func badEvents(worker: (handlers: Int, pause: Int, spacing: Int), kind: CallFailure.Kind) {
        let simulation = CallSimulation(
            .init(refuses: Dictionary(uniqueKeysWithValues: (0..<20).map { ($0, kind) })),
            arrivals: Array(repeating: .zero, count: 20) + (1...150).map { .seconds($0) },
            handlers: worker.handlers,
            spacing: .milliseconds(worker.spacing),
            policy: BreakerPolicy(pause: .seconds(worker.pause))
        )
        simulation.run(until: .seconds(600))
        let (bad, good) = (simulation.events[..<20], simulation.events[20...])
        #expect(bad.count { $0.isDead && $0.attempts == Self.attempts } == 20)
        let waits = good.map { (arrival: $0.arrival, wait: ($0.acceptedAt.first ?? .seconds(600)) - $0.arrival) }
        #expect(waits.filter { $0.wait >= .seconds(60) }.isEmpty)
        // Good events that arrived earlier may still wait for the rate limit.
        let calm = bad.compactMap(\.calls.first).reduce(.zero, max) + .seconds(2 + worker.pause + worker.spacing / 20)
        #expect(waits.filter { $0.arrival > calm && $0.wait > .milliseconds(500 + 2 * worker.spacing) }.isEmpty)
    }

    @Test("once they have failed, events that always time out do not occupy all handlers")
    func slowFailures() {
        let simulation = CallSimulation(
            .init(timeout: .seconds(15), refuses: Dictionary(uniqueKeysWithValues: (0..<20).map { ($0, .server) })),
            arrivals: Array(repeating: .zero, count: 20) + (400..<500).map { .seconds($0) }
        )
        simulation.run(until: .seconds(600))
        let late = simulation.events.dropFirst(80)
            .filter { ($0.acceptedAt.first ?? .seconds(600)) > $0.arrival + .seconds(5) }
        #expect(late.map(\.arrival) == [])
    }

    @Test("a bad event gets its attempts while new events always wait")
    func backlog() {
        let simulation = CallSimulation(
            .init(refuses: [0: .server]),
            arrivals: (0..<200).map { .milliseconds($0 * 480) },
            handlers: 64,
            spacing: .milliseconds(500)
        )
        simulation.run(until: .seconds(90))
        #expect(simulation.events[0].isDead)
    }

    @Test("an instance that the server refuses permanently does not make dead letters without their attempts")
    func blockedInstance() {
        let arrivals = (0..<100).map { Duration.milliseconds($0 * 300) }
        let simulation = CallSimulation(.init(blocksInstance: .permanent), arrivals: arrivals, instances: 3)
        simulation.run(until: .seconds(900))
        #expect(simulation.events.count { $0.acceptedAt.isEmpty && $0.attempts < Self.attempts } == 0)
    }

    @Test("when one instance finds that the server works again, the others do not wait for the end of their pauses")
    func recovery() {
        let simulation = CallSimulation(
            .init(outage: (.zero ..< .seconds(400), .busy)),
            arrivals: (0..<40).map { .seconds($0 * $0 / 8) },
            instances: 4,
            handlers: 16
        )
        simulation.run(until: .seconds(900))
        let times = simulation.events.flatMap(\.acceptedAt).sorted()
        #expect(times.count == 40 && times[39] - times[0] < .seconds(5))
    }
}
