import ServiceKit

/// Where the audit presumes a job without a receipt to be. These rules are not part of ``JobPlaceFacts``, because:
///
/// * The audit counts every job, so it uses the lengths of the queues to split ``JobPlace/queuedOrMissing`` into queued and
///   missing jobs. The split is only a presumption, so no tool may send or cancel a job because of it.
/// * The audit follows an edited event to the result of its copy. That result is in the journey, so the audit needs no record
///   of the edit.
/// * The audit counts an unconfirmed event as waiting even if it is a dead letter, because the outbox will publish it again.
enum PresumedPlace: Equatable {
    case inOutbox, queued, missing, skipped
    case dead(reason: String)
    /// An edited copy has a receipt.
    case copyDone, copyRejected

    /// Returns one place per event. The waiting messages are assigned to the newest events, because queues are first
    /// in, first out.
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
