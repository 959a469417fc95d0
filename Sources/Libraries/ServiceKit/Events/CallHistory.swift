import RabbitMQ

/// The failed calls of one event. It travels in the headers of the event's copies, so every instance knows it.
struct CallHistory: Equatable, Sendable {
    var failures: Int = 0
    /// A failure that the event itself may have caused, on the clock of ``ServerRecord``: its first, or the last that counted.
    var refusedAt: Duration?
    /// Calls that may have had an effect, which the server does not recognize as a repeat.
    var unknownOutcomes: Int = 0
}

extension CallHistory {
    init(_ headers: FieldTable) {
        failures = RetryHeaders.count(RetryHeaders.callFailures, in: headers)
        guard failures > 0 else { return }
        refusedAt = headers[RetryHeaders.callRefusedAt]?.integer.map { .milliseconds(max(0, $0)) }
        unknownOutcomes = RetryHeaders.count(RetryHeaders.callsUnknown, in: headers)
    }

    func write(to headers: inout FieldTable) {
        guard failures > 0 else { return }
        headers[RetryHeaders.callFailures] = .int64(Int64(min(failures, RetryHeaders.maxCount)))
        headers[RetryHeaders.callRefusedAt] = refusedAt.map { .int64($0.milliseconds) }
        headers[RetryHeaders.callsUnknown] = unknownOutcomes > 0 ? .int64(Int64(unknownOutcomes)) : nil
    }
}
