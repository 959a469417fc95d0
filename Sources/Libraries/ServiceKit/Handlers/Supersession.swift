import OrderEvents
import RabbitMQ
import Synchronization

/// Ends the runs of `endpoint.schedule` that an outage of the handler has held up until the next one, so that they do not pile up.
///
/// That includes the runs that have only waited in the queue during the outage. One that has reached the handler is retried as usual.
package final class Supersession: Sendable {
    private let timers: [RepeatingTimer]
    private let breaker: CircuitBreaker
    private let database: Database
    /// The last time at which this worker found the handler unreachable.
    private let lastOutage: Mutex<Timestamp?> = Mutex(nil)

    init(timers: [RepeatingTimer], breaker: CircuitBreaker, database: Database) {
        self.timers = timers
        self.breaker = breaker
        self.database = database
    }

    /// Call it before the breaker is closed.
    package func noteOutageIfAny() {
        if !timers.isEmpty, breaker.outage != nil { lastOutage.withLock { $0 = .now } }
    }

    /// Nil if the job must run, or if the database cannot be read.
    func result(of event: EventEnvelope) async -> HandlerResult? {
        noteOutageIfAny()
        guard event.isTimer, event.attempts == 0, let timer = timers.first(where: { $0.type == event.type }),
            let due = event.time.flatMap({ Timestamp($0) }), timer.next(due) <= .now
        else { return nil }
        let hasFailedToConnect = CallHistory(event.properties.headers).failures > 0
        guard hasFailedToConnect || lastOutage.withLock({ $0.map { $0 >= due } }) == true else { return nil }
        let isSuperseded: Bool? = try? await database.read(timeout: .seconds(5)) {
            try RepeatingTimer.isOccurrence(event.id, in: $0) && timer.hasSuccessor(of: due, in: $0)
        }
        return isSuperseded == true ? .rejected("Superseded by the next run, because the handler was unreachable") : nil
    }
}
