import ServiceKit

/// Where the audit presumes a job without a receipt to be. These rules are not part of ``JobPlaceFacts``, because:
///
/// * The audit counts every job, so it must divide ``JobPlace/queuedOrMissing`` by the lengths of the queues. That is a
///   presumption, on which no tool may send or cancel a job.
/// * It follows an edited event to the result of its copy. It reads that from the journey, so it needs no record of the edit.
/// * It counts an unconfirmed event as waiting even if it is a dead letter, because the outbox will publish it again.
enum PresumedPlace: Equatable {
    case inOutbox, queued, missing, skipped
    case dead(reason: String)
    /// An edited copy has a receipt.
    case copyDone, copyRejected

    /// One place per event. Queues are first in, first out, so their messages are those of the last events.
    static func of(_ events: [LoggedEvent], in queues: ServiceQueues) -> [PresumedPlace] {
        var messages: Int = queues.waiting
        return events.reversed()
            .map { event -> PresumedPlace in
                if event.isPending { return .inOutbox }
                if let reason = queues.dead[event.id] { return .dead(reason: reason) }
                messages -= 1
                return messages >= 0 ? .queued : .missing
            }
            .reversed()
    }

    /// Nil unless the outcome shows that the event needs no receipt: a filter has skipped it, or a copy has replaced it.
    static func of(_ id: String, after lastOutcome: Journey.Entry, in queues: ServiceQueues) -> PresumedPlace? {
        if lastOutcome.state == .skipped { return .skipped }
        guard let copy = lastOutcome.eventId, copy != id else { return nil }
        return switch lastOutcome.state {
        case .done: .copyDone
        case .rejected: .copyRejected
        default: queues.dead[copy].map { .dead(reason: $0) }
        }
    }
}
