import TestSupport

@testable import ServiceKit

/// A combination of a shipped worker, a server and a flow of events, chosen by a seed.
struct GeneratedCase: CustomStringConvertible {
    enum Client: CaseIterable { case email, webhooks, carrier }

    enum Flow: CaseIterable { case backlog, steady, sparse, endless }

    /// What the server does to the events of one run.
    enum Treatment: Equatable {
        case refused(CallFailure.Kind)
        case refusedOnce(CallFailure.Kind)
        case greylisted(Duration)
    }

    let client: Client
    let flow: Flow
    let instances: Int
    let retryDelays: [Duration]
    private(set) var runs: [(events: Range<Int>, treatment: Treatment)] = []
    private(set) var server: CallSimulation.Server
    private var arrivals: [Duration] = []
    private let seed: UInt64

    init(seed: UInt64) {
        var random = SeededGenerator(seed: seed, name: "generated")
        func pick<Value>(from values: [Value]) -> Value { values[Int.random(in: values.indices, using: &random)] }
        func pick<Value>(_ values: Value...) -> Value { pick(from: values) }
        self.seed = seed
        client = pick(from: Client.allCases)
        flow = pick(from: Flow.allCases)
        instances = pick(1, 1, 2, 3)
        retryDelays = pick([1, 5, 30], [1, 5, 30, 120, 600]).map { .seconds($0) }
        server = CallSimulation.Server(latency: .milliseconds(flow == .endless ? 800 : pick(20, 200, 800)))
        // An endless backlog needs a slow server, or it takes too long to simulate.
        if flow == .endless || pick(0, 0, 1) == 1 { server.serialTimeout = .seconds(3_600) }

        var treatments: [Treatment] = [.refused(.server), .refusedOnce(.server)]
        if client == .email {
            treatments += [.refused(.permanent), .refused(.final), .refusedOnce(.unknownOutcome)]
            treatments += [.refused(.recipientDeferred), .greylisted(.seconds(20)), .greylisted(.seconds(300))]
        } else {
            treatments += [.refused(.content), .refusedOnce(.busy)]
        }
        var count = pick(0, 0, 1, 20)
        for _ in 0..<pick(1, 1, 1, 2) {
            let events = count..<count + pick(1, 1, 2, 5, 9, .random(in: 1...50, using: &random), 50)
            let treatment = pick(from: treatments)
            runs.append((events, treatment))
            for event in events {
                switch treatment {
                case .refused(let kind): server.refuses[event] = kind
                case .refusedOnce(let kind): server.refusesOnce[event] = kind
                case .greylisted(let time): server.greylists[event] = time
                }
            }
            count = events.upperBound + (flow == .endless ? limits.handlers * instances + 10 : pick(0, 1, 10, 40))
        }
        switch pick(0, 0, 0, 0, 1, 2) {
        case 1: server.quota = (pick(5, 20), .seconds(pick(1, 10, 60)))
        case 2: server.outage = (.zero ..< .seconds(pick(10, 100)), pick(.busy, .server))
        default: break
        }
        let gap: Duration = flow == .steady ? .seconds(1) : flow == .sparse ? .seconds(15) : .zero
        arrivals = (0..<count).map { gap * $0 }
    }

    var description: String {
        let facts = "\(instances) × \(client), \(flow) of \(arrivals.count), latency \(server.latency)"
        let serial = server.serialTimeout == nil ? "" : ", serial"
        let faults = [server.quota.map { "quota \($0)" }, server.outage.map { "outage \($0)" }].compactMap(\.self)
        let list = runs.map { "\($0.events) \($0.treatment)" } + faults
        return "seed \(seed): \(facts)\(serial), \(retryDelays.count) delays; \(list.joined(separator: "; "))"
    }

    // MARK: - The shipped workers

    private var limits: (prefetch: Int, handlers: Int, connections: Int, spacing: Duration) {
        switch client {
        case .email: (8, 8, 4, .zero)
        case .webhooks: (12, 12, 8, .zero)
        case .carrier: (64, 21, .max, .milliseconds(500))
        }
    }

    var policy: BreakerPolicy {
        client == .email ? BreakerPolicy() : BreakerPolicy(pause: .seconds(1), maxPause: .seconds(30))
    }

    /// The time that the server needs for one call per event, if it accepts them all.
    var drainTime: Duration {
        let parallel = server.serialTimeout == nil ? min(limits.connections, limits.handlers) : 1
        let byQuota = server.quota.map { $0.window / $0.calls } ?? .zero
        return max(server.latency / parallel, limits.spacing, byQuota) * arrivals.count
    }

    /// While more events arrive than a quota permits, chance decides which calls pass. So such a backlog has to end.
    private var endOfOverload: Duration? { flow == .endless && server.quota != nil ? drainTime * 3 : nil }

    func run(isPlain: Bool = false, for time: Duration) -> (events: [CallSimulation.Event], isOutage: Bool) {
        let simulation = CallSimulation(
            server,
            arrivals: arrivals,
            instances: instances,
            handlers: limits.handlers,
            connections: limits.connections,
            retryDelays: retryDelays,
            spacing: limits.spacing,
            policy: policy,
            seed: seed
        )
        simulation.prefetch = limits.prefetch
        simulation.maxHold = .seconds(300)
        simulation.hasTimers = client == .carrier
        simulation.isPlain = isPlain
        if flow == .endless { simulation.backlogEnd = endOfOverload ?? .seconds(Int32.max) }
        simulation.run(until: arrivals[arrivals.count - 1] + time, awaitsBadEvents: false)
        return (Array(simulation.events[arrivals.indices]), simulation.record.isOutage)
    }

    // MARK: - The properties

    /// The longest pause or retry delay.
    var longestWait: Duration { retryDelays.reduce(policy.maxPause, max) }

    /// How long an event may wait once the server would accept it; `CallScheduler` explains the terms.
    var limit: Duration {
        let greylisted = server.greylists.count { $0.value > policy.maxPause }
        let failing = server.refuses.count { $0.value != .final } + server.refusesOnce.count + greylisted
        return longestWait * (3 + 4 * failing) + drainTime * 5
    }

    /// Why good events may wait much longer than with a plain worker; nil if they must not.
    var reasonForHarm: String? {
        if server.outage != nil || server.quota != nil { return "the server has refused good events, too" }
        let unexplained = [server.refuses, server.refusesOnce].joined()
            .count { $0.value != .final && $0.value != .recipientDeferred }
        if unexplained >= 2 * policy.failures { return "ten failures in a row look like an outage" }
        if client == .carrier, unexplained > 0 { return "timers wait until their server has room" }
        let isNearlyFull = flow == .steady && server.serialTimeout != nil && server.latency > .milliseconds(500)
        if isNearlyFull, unexplained > 0 { return "repeats that use no attempt add to the server's load" }
        let failing = runs.map(\.events.count).reduce(0, +)
        let returnsEvents = instances > 1 && flow == .endless && failing >= policy.failures
        return returnsEvents ? "an open breaker returns events to the end of the queue" : nil
    }

    enum Violation: Equatable {
        case noProgress(event: Int)
        case earlyDeadLetter(event: Int)
        case harm(wait: Duration, plain: Duration)
    }

    func violations() -> [Violation] {
        let end = server.outage?.time.upperBound ?? endOfOverload ?? .zero
        let time = end + server.greylists.values.reduce(.zero, max) + limit
        let (events, isOutage) = run(for: time)
        var violations: [Violation] = []
        for (index, event) in events.enumerated() where server.refuses[index] == nil && violations.isEmpty {
            let acceptable = max(event.arrival, end) + (server.greylists[index] ?? .zero)
            if event.isDead {
                let isEarly = event.calls[event.calls.count - 1] - event.calls[0] < retryDelays.reduce(.zero, +)
                if isEarly { violations.append(.earlyDeadLetter(event: index)) }
            } else if event.acceptedAt.first.map({ $0 > acceptable + limit }) ?? true {
                let isHeld = isOutage && event.history.unknownOutcomes > 0
                if !isHeld { violations.append(.noProgress(event: index)) }
            }
        }
        let good = events.indices.filter { index in !runs.contains { $0.events.contains(index) } }
        guard reasonForHarm == nil, let wait = good.map({ events[$0].delay }).max() else { return violations }
        let plainEvents = run(isPlain: true, for: time).events
        let plain = good.map { plainEvents[$0].delay }.reduce(.zero, max)
        // A refused event occupies a handler until the next poll.
        let margin = .seconds(5) + Duration.milliseconds(250) * (events.count - good.count)
        return violations + (wait > plain * 1.5 + margin ? [.harm(wait: wait, plain: plain)] : [])
    }
}
