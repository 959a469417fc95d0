package import OrderEvents

/// The outcome of one event at one service: an entry in the order's journey.
package struct Outcome: Hashable, Sendable {
    private static let serverPrefix: String = "Waits for the server, no attempt used"

    static let maxDetailBytes: Int = 256

    package var eventID: String
    package var eventType: String
    package var subject: String?
    package var state: ReportedState
    /// The number of the attempt that ended with this state, starting at 1.
    package var attempt: Int
    package var at: Timestamp
    package var nextAt: Timestamp?
    package var detail: String?

    package init(
        eventID: String,
        eventType: String,
        subject: String?,
        state: ReportedState,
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

    /// The detail of `retrying` if the failure has not counted. `nextAt` is then only the earliest time.
    ///
    /// Its beginning is part of the format of outcomes: released workers and stored journeys have no other mark for this.
    static func detail(waitingForServer reason: String) -> String { "\(serverPrefix): \(reason)" }

    /// Whether a detail is one of ``detail(waitingForServer:)``.
    package static func waitsForServer(detail: String?) -> Bool { detail?.hasPrefix(serverPrefix) == true }
}
