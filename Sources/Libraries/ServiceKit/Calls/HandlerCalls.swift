import Synchronization

/// Lets our clients report their calls to the external handler in whose task they run.
final class HandlerCalls: Sendable {
    enum Call {
        /// With the kind of failure that applies if the handler's timeout expires now.
        case running(CallFailure.Kind)
        case accepted, failed
    }

    @TaskLocal static var current: HandlerCalls?

    let eventID: String
    /// The end of the handler's timeout.
    let deadline: ContinuousClock.Instant
    private let call: Mutex<Call?> = Mutex(nil)

    init(eventID: String, deadline: ContinuousClock.Instant) {
        self.eventID = eventID
        self.deadline = deadline
    }

    var latest: Call? { call.withLock { $0 } }

    func recordAcceptance() {
        call.withLock { $0 = .accepted }
    }

    static func report<Value>(
        ifInterrupted kind: CallFailure.Kind,
        _ call: () async throws(CallFailure) -> Value
    ) async throws(CallFailure) -> Value {
        current?.call.withLock { $0 = .running(kind) }
        var ending: Call = .failed
        defer { current?.call.withLock { [ending] in $0 = ending } }
        let value: Value = try await call()
        ending = .accepted
        return value
    }
}
