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

    let creation: Timestamp = .now
    private let readings: Mutex<[String: (ids: Set<String>, count: Int, questions: Set<Question>)]> = Mutex([:])

    package init() {}

    /// Calls `read` only if the number of dead letters has changed, or if one of the questions is new.
    func ids(
        of service: String,
        count: Int,
        answering questions: Set<Question>,
        read: () async throws -> Set<String>
    ) async rethrows -> Set<String> {
        if let last = readings.withLock({ $0[service] }), last.count == count,
            questions.isSubset(of: last.questions)
        {
            return last.ids
        }
        let ids: Set<String> = try await read()
        readings.withLock { $0[service] = (ids, count, questions) }
        return ids
    }
}
