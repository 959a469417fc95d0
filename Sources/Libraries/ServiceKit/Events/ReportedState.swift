/// The state of a job, which is one event at one service. The raw values appear in outcomes, tables and responses.
package enum ReportedState: String, Hashable, Sendable, Codable {
    /// A timer that is not in the queue yet.
    case scheduled
    /// A timer whose time an operator has moved to now.
    case due
    case running
    /// An attempt has failed, and the job waits for the next one.
    case retrying
    case done
    case rejected
    case deadLettered = "dead-lettered"
    /// An operator has returned the dead letter to its queue. The outcome has the time of the failure, and only marks its entry.
    case replayed
    /// `worker.filter` does not select the event.
    case skipped
    /// The job may be in any queue, or not exist.
    case unknown

    /// The states that an outcome can have.
    package static let outcomes: [ReportedState] = [.done, .rejected, .retrying, .deadLettered, .skipped, .replayed]
    /// The states for which there is a list of jobs.
    package static let listed: [ReportedState] = [.running, .retrying, .scheduled]

    /// Whether the service has handled the event and will not change its result.
    package var isFinal: Bool { self == .done || self == .rejected }

    /// Nil unless the text is one of ``outcomes``.
    package init?(outcome text: String) {
        guard let state = ReportedState(rawValue: text), Self.outcomes.contains(state) else { return nil }
        self = state
    }

    /// A state that a later release has added is `unknown`.
    package init(from decoder: any Decoder) throws {
        self = ReportedState(rawValue: try String(from: decoder)) ?? .unknown
    }
}
