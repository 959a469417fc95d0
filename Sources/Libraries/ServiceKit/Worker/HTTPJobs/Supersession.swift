import OrderEvents
import RabbitMQ
import Synchronization

/// Ends a late run of `endpoint.schedule` without a call once the next run is due, so that runs do not pile up.
///
/// A run is late if, since its due time, the handler was unreachable, or this worker has begun or ended a call for the same type.
/// Superseding a run is not a call, so even under a standing backlog, some runs reach the handler.
///
/// Retries, replays and extra runs are never superseded.
package final class Supersession: Sendable {
    /// Begins the detail of the receipt, whose state is `rejected`.
    package static let detail = "Superseded by the next run"

    private let timers: [RepeatingTimer]
    private let breaker: CircuitBreaker
    private let database: Database
    /// The last time at which this worker found the handler unreachable.
    private let lastOutage: Mutex<Timestamp?> = Mutex(nil)
    /// For each scheduled type, the last time at which this worker began or ended a call.
    private let lastCalls: Mutex<[String: Timestamp]> = Mutex([:])

    init(timers: [RepeatingTimer], breaker: CircuitBreaker, database: Database) {
        self.timers = timers
        self.breaker = breaker
        self.database = database
    }

    /// Call it before the breaker is closed.
    package func noteOutageIfAny() {
        if !timers.isEmpty, breaker.outage != nil { lastOutage.withLock { $0 = .now } }
    }

    /// Call it at the beginning and at the end of each call, whatever the result.
    package func noteCall(for type: String) {
        if timers.contains(where: { $0.type == type }) { lastCalls.withLock { $0[type] = .now } }
    }

    /// Nil if the job must run, or if the database cannot be read.
    func result(of event: EventEnvelope) async -> HandlerResult? {
        noteOutageIfAny()
        guard event.isTimer, event.attempts == 0, let timer = timers.first(where: { $0.type == event.type }),
            let due = event.time.flatMap({ Timestamp($0) }), timer.next(due) <= .now,
            let reason = reasonToSupersede(event, due: due)
        else { return nil }
        let isSuperseded: Bool? = try? await database.read(timeout: .seconds(5)) {
            try RepeatingTimer.isRegularRun(event.id, in: $0) && timer.hasSuccessor(of: due, in: $0)
        }
        return isSuperseded == true ? .rejected("\(Self.detail), because \(reason)") : nil
    }

    private func reasonToSupersede(_ event: EventEnvelope, due: Timestamp) -> String? {
        let hasFailedToConnect = CallHistory(event.properties.headers).failures > 0
        if hasFailedToConnect || lastOutage.withLock({ $0.map { $0 >= due } }) == true {
            return "the handler was unreachable"
        }
        guard let lastCall = lastCalls.withLock({ $0[event.type] }), lastCall > due else { return nil }
        return "the handler was called for another run while this one waited"
    }
}
