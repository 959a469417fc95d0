package import OrderEvents

/// The outcome of one event at one service: an entry in the order's journey.
package struct Outcome: Hashable, Sendable {
    package enum State: String, Hashable, Sendable, CaseIterable {
        case done
        case rejected
        /// An attempt failed; the next one is at `nextAt`.
        case retrying
        case deadLettered = "dead-lettered"
        /// `worker.filter` does not select the event.
        case skipped

        /// Whether the service has handled the event and will not change its result.
        package var isFinal: Bool { self == .done || self == .rejected }
    }

    /// Begins the detail of `retrying` if the failure has not counted. `nextAt` is then only the earliest time.
    package static let waitsForServer: String = "Waits for the server, no attempt used"

    static let maxDetailBytes: Int = 256

    package var eventID: String
    package var eventType: String
    package var subject: String?
    package var state: State
    /// The number of the attempt that ended with this state, starting at 1.
    package var attempt: Int
    package var at: Timestamp
    package var nextAt: Timestamp?
    package var detail: String?

    package init(
        eventID: String,
        eventType: String,
        subject: String?,
        state: State,
        attempt: Int,
        at: Timestamp,
        nextAt: Timestamp? = nil,
        detail: String? = nil
    ) {
        self.eventID = eventID
        self.eventType = eventType
        self.subject = subject
        self.state = state
        self.attempt = attempt
        self.at = at
        self.nextAt = nextAt
        self.detail = detail?.shortenedLine(limit: Self.maxDetailBytes)
    }
}
