/// The result of handling one event.
public enum HandlerResult: Hashable, Sendable {
    /// The effect is durable. The detail, such as `Remaining stock: 48`, is shown in the order's journey.
    case done(detail: String?)
    /// The service rejects the event permanently, for example an order that exceeds the stock.
    case rejected(String)
    /// The attempt failed and may succeed later. `retry.delays` sets the delay, unless the handler asks for one.
    case retry(String, after: Duration? = nil)
    /// The attempt failed for a reason unrelated to the event, such as a server that is down. The attempt is not
    /// counted. The delay is rounded up to one in `retry.delays`, and is at most the longest of them; if there is none,
    /// the event waits in the worker for up to 5 s.
    case postpone(String, after: Duration)
    /// The worker is stopping, so the event returns to the queue.
    case release
    /// The event can never succeed here. An operator decides what happens to it.
    case deadLetter(String)

    /// The effect is durable.
    public static var done: HandlerResult { .done(detail: nil) }

    /// The effect is durable; `detail` is one line for the order's journey, without secrets or personal data.
    public static func done(_ detail: String) -> HandlerResult { .done(detail: detail) }

    /// The result after an error.
    ///
    /// A constraint violation would occur again, so the event is dead-lettered. If the database is unavailable, the
    /// event is postponed and the attempt is not counted. Other errors are retried.
    public static func failure(_ error: any Error) -> HandlerResult {
        guard let error = error as? DatabaseError else { return .retry(error.text) }
        if error.kind == .constraint { return .deadLetter("\(error)") }
        return error.isOutage ? .postpone("\(error)", after: .seconds(5)) : .retry("\(error)")
    }

    /// The reason for a failed attempt.
    var error: String? {
        switch self {
        case .retry(let error, _), .deadLetter(let error): error
        case .done, .rejected, .postpone, .release: nil
        }
    }

    /// Whether the handler's writes are committed.
    package var keepsEffect: Bool { finalOutcome != nil }

    /// What the receipt contains; nil if the event has no effect yet.
    package var finalOutcome: (state: ReportedState, detail: String?)? {
        switch self {
        case .done(let detail): (.done, detail)
        case .rejected(let detail): (.rejected, detail)
        case .retry, .postpone, .release, .deadLetter: nil
        }
    }
}
