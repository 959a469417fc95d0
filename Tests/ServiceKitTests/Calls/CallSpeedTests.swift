import TestSupport
import Testing

@testable import ServiceKit

@Suite("The speed of calls to simulated servers that half work", .serialized, .withoutDatabase)
struct CallSpeedTests {
    enum Client: CaseIterable { case webhooks, email }

    private static let delays: [Duration] = [1, 5, 30, 120, 600].map { .seconds($0) }

    /// With the defaults of the shipped workers.
    private func run(
        _ server: CallSimulation.Server,
        _ arrivals: [Duration],
        of client: Client = .webhooks,
        instances: Int = 1,
        for seconds: Int,
        seed: UInt64 = 1
    ) -> CallSimulation {
        let simulation = CallSimulation(
            server,
            arrivals: arrivals,
            instances: instances,
            handlers: client == .email ? 8 : 12,
            connections: client == .email ? 4 : 8,
            retryDelays: Self.delays,
            policy: client == .email ? BreakerPolicy() : BreakerPolicy(pause: .seconds(1), maxPause: .seconds(30)),
            seed: seed
        )
        simulation.run(until: .seconds(seconds))
        return simulation
    }

    private func backlog(_ count: Int) -> [Duration] { Array(repeating: .zero, count: count) }

    @Test(
        "a failure at random costs about one call",
        arguments: Client.allCases,
        [(0.1, 0.8, CallFailure.Kind.server), (0.3, 0.6, .server), (0.1, 0.8, .busy)]
    )
    func flaky(client: Client, fault: (share: Double, rate: Double, kind: CallFailure.Kind)) {
        let latency = Duration.milliseconds(50)
        let server = CallSimulation.Server(
            latency: latency,
            timeout: latency,
            flakiness: fault.share,
            flakyKind: fault.kind
        )
        // Without failures, the connections would make this many calls.
        let calls = 2_400
        for instances in [1, 3] {
            let seconds = (client == .email ? 30 : 15) / instances
            let events = run(server, backlog(calls), of: client, instances: instances, for: seconds).events
            let rate = Double(events.count { !$0.acceptedAt.isEmpty }) / Double(calls)
            #expect(rate >= fault.rate, "\(instances) instances")
        }
    }

    @Test("calls that hang, and their retries, do not delay other events")
    func hanging() {
        let bad = Dictionary(uniqueKeysWithValues: (0..<90).map { ($0 * 20, CallFailure.Kind.server) })
        let arrivals = (0..<1_800).map { Duration.seconds($0) }
        let events = run(.init(timeout: .seconds(15), refuses: bad), arrivals, for: 1_900).events
        #expect(events.indices.count { bad[$0] == nil && events[$0].delay > .seconds(1) } == 0)
    }

    @Test(
        "if no call gets a reply, at most two events are dead letters, and the others wait for a new one to pass",
        arguments: [(1, 0), (1, 100), (3, 0), (3, 400), (3, 100_000)],
        [3, 4, 40]
    )
    func noReplies(flow: (instances: Int, gap: Int), count: Int) {
        // The outage lasts longer than the retries of the last event.
        let end = count * flow.gap / 1_000 + 900
        let arrivals = (0..<count).map { Duration.milliseconds($0 * flow.gap) } + [.seconds(end + 100)]
        let server = CallSimulation.Server(outage: (.zero ..< .seconds(end), .unknownOutcome))
        let events = run(server, arrivals, of: .email, instances: flow.instances, for: end + 600).events
        #expect(events.count(where: \.isDead) <= 2)
        #expect(events.count { $0.calls.count > 2 || !$0.isDead && $0.acceptedAt.isEmpty } == 0)
    }

    @Test("if a mail server defers every recipient, the emails wait")
    func allDeferred() {
        let server = CallSimulation.Server(outage: (.zero ..< .seconds(1_800), .recipientDeferred))
        let events = run(server, (0..<20).map { .seconds($0) }, of: .email, for: 2_000).events
        #expect(events.count { $0.acceptedAt.isEmpty } == 0)
    }

    @Test("three deferred recipients become dead letters, and delay no others", arguments: [1, 30])
    func someDeferred(gap: Int) {
        let server = CallSimulation.Server(refuses: [
            0: .recipientDeferred, 1: .recipientDeferred, 2: .recipientDeferred,
        ])
        let events = run(server, (0..<100).map { .seconds($0 * gap) }, of: .email, for: 4_000).events
        #expect(events[..<3].count(where: \.isDead) == 3)
        #expect(events[3...].count { $0.delay > .seconds(1) } == 0)
    }

    @Test(
        "the events of an instance that cannot connect go to the others",
        arguments: Client.allCases,
        [0, 1, 7, 20, 200]
    )
    func unreachable(client: Client, gap: Int) {
        let arrivals = (0..<60).map { Duration.seconds($0 * gap) }
        let events = run(.init(blocksInstance: .busy), arrivals, of: client, instances: 3, for: 60 * gap + 60).events
        #expect(events.map(\.delay).max() ?? .zero < .seconds(30))
    }

    /// The limits are the results of release 1.1.0.
    @Test("a simulated receiver that takes one request at a time gets all", arguments: [(2, 114), (3, 243), (6, 372)])
    func serial(latency: Int, repeats: Int) {
        let server = CallSimulation.Server(latency: .seconds(latency), serialTimeout: .seconds(15))
        let events = run(server, backlog(200), for: 20_000).events
        #expect(events.count { $0.acceptedAt.isEmpty } == 0)
        #expect(events.map(\.calls.count).reduce(-200, +) <= repeats)
    }

    @Test(
        "a server that limits concurrent calls has to refuse few, and works at its limit",
        arguments: [CallFailure.Kind.busy, .server],
        [1, 2, 6]
    )
    func limited(kind: CallFailure.Kind, limit: Int) {
        let server = CallSimulation.Server(
            latency: .milliseconds(200),
            timeout: .milliseconds(5),
            concurrency: (limit, kind)
        )
        let events = run(server, backlog(500), for: 2_000).events
        #expect(events.count { $0.acceptedAt.isEmpty } == 0)
        #expect(events.map(\.calls.count).reduce(-500, +) <= 150)
        #expect(events.map(\.delay).sorted()[475] < .seconds(105) / limit)
    }

    /// The limits are the results of release 1.1.0.
    @Test(
        "while the server is down for all instances, the backlog stays in its queue",
        arguments: [(CallFailure.Kind.busy, 17), (.server, 91), (.content, 91)],
        [1, 3]
    )
    func down(outage: (kind: CallFailure.Kind, deliveries: Int), instances: Int) {
        let server = CallSimulation.Server(outage: (.zero ..< .seconds(300), outage.kind))
        #expect(run(server, backlog(1_000), instances: instances, for: 299).deliveries <= outage.deliveries * instances)
    }
}
