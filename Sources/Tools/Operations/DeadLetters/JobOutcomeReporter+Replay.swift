package import OrderEvents
import ServiceKit

extension JobOutcomeReporter {
    /// Without this, a client that has posted one of the events would see it as finished while its job waits or runs.
    ///
    /// - Returns: Whether the broker has confirmed the outcomes. A replay does not depend on that, so the timeout is short.
    @discardableResult
    package func reportAsReplayed(_ letters: [DeadLetter], startedAt start: Timestamp) async -> Bool {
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
                at: .endOfFailure(recordedAt: letter.lastFailedAt) ?? start
            )
        }
        return await report(outcomes, within: .seconds(3))
    }
}
