import OrderEvents
import Synchronization

/// The ids of each service's dead letters at their last reading, for a check that runs again and again.
///
/// Reading them raises their delivery counts, and hides them from other clients in the meantime.
package final class DeadLetterCache: Sendable {
    /// An event that may be a dead letter. After a new outcome, it must be looked for again.
    struct Question: Hashable {
        let event: String
        let lastOutcome: Timestamp?
    }

    /// What a check looks for.
    enum Subject {
        case events, timers, bookings
    }

    private struct Reading {
        let ids: Set<String>
        let count: Int
        let time: ContinuousClock.Instant = .now
        let answered: [Subject: Set<Question>]
    }

    let creation: Timestamp = .now
    /// Whether the checks run without an operator, as those of the dashboard do.
    let isInBackground: Bool
    private let readings: Mutex<[String: Reading]> = Mutex([:])

    package init(isInBackground: Bool = false) {
        self.isInBackground = isInBackground
    }

    /// Calls `read` only if the number of dead letters has changed, or if one of the questions is new.
    ///
    /// For bookings, it also does so once per hour. A new dead letter can take the place of a deleted booking, and unlike a new
    /// event, it raises no question.
    func ids(
        for subject: Subject,
        of service: String,
        count: Int,
        answering questions: Set<Question>,
        read: () async throws -> Set<String>
    ) async rethrows -> Set<String> {
        let last: Reading? = readings.withLock { $0[service] }
        var answered: [Subject: Set<Question>] = last?.answered ?? [:]
        if subject == .bookings, let last, last.time + .seconds(3_600) < .now { answered[subject] = nil }
        if let last, last.count == count, questions.isSubset(of: answered[subject] ?? []) { return last.ids }
        let ids: Set<String> = try await read()
        answered[subject] = questions
        readings.withLock { $0[service] = Reading(ids: ids, count: count, answered: answered) }
        return ids
    }
}
