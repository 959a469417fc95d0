package import OrderEvents
import ServiceKit

extension JobOutcomeReporter {
    /// Without this, a client that has posted one of the events would see it as finished while its job waits or runs.
    ///
    /// - Parameter requestedAt: The time of the request for the replay. It is used for dead letters without a time.
    /// - Returns: Whether the broker has confirmed the outcomes. A replay does not depend on that, so the timeout is short.
    @discardableResult
    package func reportAsReplayed(_ letters: [DeadLetter], requestedAt: Timestamp) async -> Bool {
        let outcomes: [Outcome] = letters.compactMap { letter in
            guard let id = letter.id, let type = letter.type, !OrderEvents.builtInTypes.contains(type) else {
                return nil
            }
            return Outcome(
                eventID: id,
                eventType: type,
                subject: letter.orderID,
                state: .replayed,
                attempt: max(1, letter.attempts),
                at: FailureWindow.end(ofFailureAt: letter.lastFailedAt) ?? requestedAt
            )
        }
        return await report(outcomes, within: .seconds(3))
    }
}
