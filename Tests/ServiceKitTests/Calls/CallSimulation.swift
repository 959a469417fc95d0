import TestSupport

@testable import ServiceKit

/// Workers, their queue and a server in simulated time. The workers use `CallScheduler` as `CircuitBreaker` does.
final class CallSimulation {
    struct Server {
        var latency = Duration.milliseconds(20)
        /// How long a failing call takes, if not half as long as another one.
        var timeout: Duration?
        var outage: (time: Range<Duration>, kind: CallFailure.Kind)?
        /// The share of calls that fail at random.
        var flakiness = 0.0
        var flakyKind = CallFailure.Kind.server
        /// It takes one request at a time, and also processes those whose caller has reached this timeout.
        var serialTimeout: Duration?
        var concurrency: (limit: Int, kind: CallFailure.Kind)?
        /// The first instance gets this response to everything.
        var blocksInstance: CallFailure.Kind?
        var refuses: [Int: CallFailure.Kind] = [:]
        var refusesOnce: [Int: CallFailure.Kind] = [:]
        /// It defers an event for this long after its first call.
        var greylists: [Int: Duration] = [:]
        /// It is busy while it has accepted this many calls in the last window.
        var quota: (calls: Int, window: Duration)?
    }

    struct Event {
        var arrival: Duration
        var history = CallHistory()
        var attempts = 0
        var calls: [Duration] = []
        var acceptedAt: [Duration] = []
        var isDead = false
        var deliveredAt = Duration.zero

        var delay: Duration { (acceptedAt.first ?? .seconds(100_000)) - arrival }
    }

    private final class Worker {
        var scheduler: CallScheduler
        var waiting: [Int: (event: Int, ticket: CallScheduler.Ticket)] = [:]
        var occupied = 0
        var polls: [Duration] = []

        init(_ policy: BreakerPolicy) { scheduler = CallScheduler(policy) }
    }

    static let retryDelays: [Duration] = [.seconds(1), .seconds(5), .seconds(30)]

    /// The events that a worker takes, if that is more than this server's share of its handlers.
    var prefetch: Int?
    /// Whether the events are timers, which stay in the database until a worker has room for them.
    var hasTimers = false
    /// Until this time, each accepted event is followed by a new one.
    var backlogEnd = Duration.zero
    /// Whether the workers have only `retry.delays`: each failure uses up an attempt, and no call waits for another.
    var isPlain = false
    /// As in `CircuitBreaker`. The workers then poll regularly, which takes more time.
    var maxHold: Duration?

    private(set) var events: [Event]
    private(set) var now = Duration.zero
    private(set) var deliveries = 0
    private let retryDelays: [Duration]
    private let server: Server
    private let workers: [Worker]
    private let spacing: Duration
    private var random: SeededGenerator
    private(set) var record = ServerRecord()
    private var queue: ArraySlice<Int> = []
    private var timers: ArraySlice<Int> = []
    private var turn = 0
    private var nextCall = Duration.zero
    private var running = 0
    private var serverIsFreeAt = Duration.zero
    private var quotaUsedAt: [Duration] = []
    /// The initial events that the server would accept, and that are neither accepted nor dead letters.
    private var unsettled: Set<Int>
    /// The latest is first.
    private var agenda: [(time: Duration, action: () -> Void)] = []

    init(
        _ server: Server,
        arrivals: [Duration],
        instances: Int = 1,
        handlers: Int = 8,
        connections: Int = .max,
        retryDelays: [Duration] = CallSimulation.retryDelays,
        spacing: Duration = .zero,
        policy: BreakerPolicy = BreakerPolicy(),
        seed: UInt64 = 1
    ) {
        (self.server, self.spacing, random) = (server, spacing, SeededGenerator(seed: seed))
        events = arrivals.map { Event(arrival: $0) }
        unsettled = Set(arrivals.indices).subtracting(server.refuses.keys)
        workers = (0..<instances).map { _ in Worker(policy) }
        self.retryDelays = retryDelays
        for worker in workers { worker.scheduler.limits = .init(connections: connections, handlers: handlers) }
    }

    /// Runs until nothing is left to do, or the time is over.
    ///
    /// - Parameter awaitsBadEvents: If false, it also ends when the remaining events are always refused, or held.
    func run(until end: Duration, awaitsBadEvents: Bool = true) {
        for worker in workers where isPlain {
            prefetch = prefetch ?? worker.scheduler.limits.handlers
            worker.scheduler.limits.handlers = .max
        }
        let arrivals = events.indices.sorted { (events[$0].arrival, $0) > (events[$1].arrival, $1) }
        agenda = arrivals.map { index in (events[index].arrival, { self.arrive(index) }) }
        while let (time, action) = agenda.popLast(), time <= end, awaitsBadEvents || canProgress {
            now = time
            action()
            deliver()
        }
        agenda = []
    }

    private var canProgress: Bool {
        unsettled.contains { now < backlogEnd || !record.isOutage || events[$0].history.unknownOutcomes == 0 }
    }

    private func at(_ time: Duration, _ action: @escaping () -> Void) {
        var index = agenda.count
        while index > 0, agenda[index - 1].time <= time { index -= 1 }
        agenda.insert((time, action), at: index)
    }

    private func arrive(_ event: Int) {
        if hasTimers { timers.append(event) } else { queue.append(event) }
    }

    private func deliver() {
        var full = 0
        while !queue.isEmpty || !timers.isEmpty, full < workers.count {
            turn = (turn + 1) % workers.count
            let worker = workers[turn]
            let hasRoom = worker.occupied < prefetch ?? worker.scheduler.limits.handlers
            full = hasRoom && (!queue.isEmpty || worker.scheduler.room > 0) ? 0 : full + 1
            guard full == 0 else { continue }
            let event = queue.popFirst() ?? timers.removeFirst()
            worker.occupied += 1
            deliveries += 1
            events[event].deliveredAt = now
            if events[event].history.refusedAt != nil { share(with: worker) { _ in } }
            let ticket = worker.scheduler.enter(events[event].history, spacing: spacing, at: now)
            take(.wait, event, ticket, in: worker)
        }
    }

    private func take(_ step: CallScheduler.Step, _ event: Int, _ ticket: CallScheduler.Ticket, in worker: Worker) {
        worker.waiting[ticket.id] = nil
        switch step {
        case .call:
            nextCall = max(now, nextCall) + spacing
            at(nextCall - spacing) { self.start(event, ticket, in: worker) }
        case .leave(let result):
            worker.occupied -= 1
            events[event].history = ticket.history
            settle(event, result)
        case .wait: worker.waiting[ticket.id] = (event, ticket)
        }
        if let id = worker.scheduler.candidate(at: now) { ask(id, in: worker) }
        if step == .wait, worker.waiting[ticket.id] != nil { poll(worker, after: .milliseconds(250)) }
    }

    private func ask(_ id: Int, in worker: Worker) {
        guard let (event, waiting) = worker.waiting[id] else { return }
        var ticket = waiting
        if let maxHold, now >= events[event].deliveredAt + maxHold {
            worker.scheduler.remove(ticket)
            return take(.leave(.postpone("held", after: .seconds(60))), event, ticket, in: worker)
        }
        let step = worker.scheduler.next(&ticket, at: now)
        if step != .wait { take(step, event, ticket, in: worker) }
    }

    /// Real workers poll four times per second. To save time, these poll only when something can have changed.
    private func poll(_ worker: Worker, after delay: Duration) {
        guard !worker.polls.contains(where: { $0 >= now + delay && $0 <= now + delay + .milliseconds(250) }) else {
            return
        }
        let time = now + delay + .milliseconds(100)
        worker.polls.append(time)
        at(time) { [self] in
            worker.polls.removeAll { $0 == time }
            if worker.scheduler.isOpen || worker.waiting.values.contains(where: \.ticket.isComparing) {
                share(with: worker) { _ in }
            }
            if let id = worker.scheduler.candidate(at: now) { ask(id, in: worker) }
            for id in worker.waiting.keys.sorted() { ask(id, in: worker) }
            if worker.waiting.values.contains(where: \.ticket.isComparing) { poll(worker, after: .seconds(1)) }
            guard !queue.isEmpty || server.blocksInstance != nil || maxHold != nil else { return }
            if !worker.waiting.isEmpty { poll(worker, after: .seconds(1)) }
        }
    }

    private func start(_ event: Int, _ ticket: CallScheduler.Ticket, in worker: Worker) {
        var ticket = ticket
        guard worker.scheduler.start(&ticket, at: now) == .call else { return take(.wait, event, ticket, in: worker) }
        events[event].calls.append(now)
        var kind = (worker === workers[0] ? server.blocksInstance : nil) ?? response(to: event)
        var latency = server.latency * Int.random(in: 5...15, using: &random) / 10
        if kind != nil { latency = server.timeout ?? latency / 2 }
        if let timeout = server.serialTimeout {
            serverIsFreeAt = max(now, serverIsFreeAt) + latency
            latency = min(serverIsFreeAt - now, timeout)
            if latency == timeout { kind = .server }
        }
        let failure = kind.map { CallFailure($0, "failed") }
        if failure == nil { running += 1 }
        if failure == nil, server.quota != nil { quotaUsedAt.append(now) }
        at(now + latency) { [self] in
            var step = CallScheduler.Step.leave(.done)
            if let failure, isPlain {
                worker.scheduler.remove(ticket)
                step = .leave(failure.kind == .final ? .deadLetter("") : .retry(""))
            } else if let failure {
                share(with: worker) { $0.add(failure, of: Int64(event), ticket.history) }
                step = worker.scheduler.failed(&ticket, failure, at: now)
            } else {
                running -= 1
                if let start = worker.scheduler.acceptanceToShare(ticket) {
                    share(with: worker) { $0.accept(begun: now - start) }
                    for other in workers where other.scheduler.isOpen { poll(other, after: .milliseconds(250)) }
                }
                worker.scheduler.accepted(ticket)
            }
            for notice in worker.scheduler.notices {
                if case .opened(let pause) = notice { poll(worker, after: pause) }
                if case .probeFailed(let pause) = notice { poll(worker, after: pause) }
            }
            worker.scheduler.notices = []
            take(step, event, ticket, in: worker)
        }
        if let id = worker.scheduler.candidate(at: now) { ask(id, in: worker) }
    }

    private func response(to event: Int) -> CallFailure.Kind? {
        if let (time, kind) = server.outage, time.contains(now) { return kind }
        if let (limit, kind) = server.concurrency, running >= limit { return kind }
        if let (calls, window) = server.quota, let used = quotaUsedAt.dropLast(calls - 1).last, now < used + window {
            return .busy
        }
        if let kind = server.refuses[event] { return kind }
        if let kind = server.refusesOnce[event], events[event].calls.count == 1 { return kind }
        if let time = server.greylists[event], now < events[event].calls[0] + time { return .recipientDeferred }
        return Double.random(in: 0..<1, using: &random) < server.flakiness ? server.flakyKind : nil
    }

    private func share(with worker: Worker, _ change: (inout ServerRecord) -> Void) {
        record.time = now + .seconds(1_000_000)
        change(&record)
        worker.scheduler.record = record
    }

    private func settle(_ event: Int, _ result: HandlerResult) {
        var delay: Duration?
        switch result {
        case .done:
            unsettled.remove(event)
            if now < backlogEnd {
                arrive(events.count)
                events.append(Event(arrival: now))
            }
            return events[event].acceptedAt.append(now)
        case .release: delay = .milliseconds(10)
        case .postpone(_, let requested): delay = retryDelays.first { $0 >= requested } ?? retryDelays.last
        case .retry:
            delay = retryDelays.dropFirst(events[event].attempts).first
            events[event].attempts += 1
        default: break
        }
        guard let delay else {
            unsettled.remove(event)
            return events[event].isDead = true
        }
        at(now + delay) { self.queue.append(event) }
    }
}
