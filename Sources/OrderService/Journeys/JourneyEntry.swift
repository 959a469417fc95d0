import OrderEvents
import ServiceKit

/// One step of an order's journey: the result of one attempt of a service to handle an event of the order.
struct JourneyEntry: Hashable, Sendable {
    /// Counts the changes of the journey, from 1. An entry that changes gets a new number, so that a client that has
    /// all entries up to a number misses no change.
    var number: Int64
    let service: String
    let eventType: String
    let eventID: String
    let state: ReportedState
    let attempt: Int64
    var at: Timestamp
    /// The time of the next attempt, if the state is `retrying`. See also ``isReplayed``.
    var nextAt: Timestamp?
    var detail: String?
    /// Nil if the entry was read as part of an order.
    var subject: String?

    /// Whether this dead letter is back in its queue. The table has no column for that, so the mark is in `nextAt`.
    var isReplayed: Bool { state == .deadLettered && nextAt == at }

    var json: [UInt8] {
        JSONWriter.object { writer in
            writer.member("service", service)
            writer.member("state", state.rawValue)
            writer.member("attempt", attempt)
            writer.member("at", at)
            writer.member("detail", detail)
            writer.member("event_type", eventType)
            writer.member("event_id", eventID)
            writer.member("next_at", isReplayed ? nil : nextAt)
            writer.member("subject", subject)
        }
    }
}

extension JourneyEntry {
    static let columns: SQLStatement = "number, service, event_type, event_id, state, attempt, at_ms, next_ms, detail"

    /// Returns nil if a newer version of the program wrote a state that this one does not know.
    init?(_ row: Row) throws(DatabaseError) {
        guard let state = ReportedState(outcome: try row.text("state")) else { return nil }
        self.init(
            number: try row.integer("number"),
            service: try row.text("service"),
            eventType: try row.text("event_type"),
            eventID: try row.text("event_id"),
            state: state,
            attempt: try row.integer("attempt"),
            at: Timestamp(milliseconds: try row.integer("at_ms")),
            nextAt: try row.integerIfPresent("next_ms").map { Timestamp(milliseconds: $0) },
            detail: try row.textIfPresent("detail")
        )
    }

    init?(withSubject row: Row) throws(DatabaseError) {
        try self.init(row)
        subject = try row.text("subject")
    }

    /// The id of the order or another subject, and the values of ``columns``.
    func row(of subject: String) -> [any SQLConvertible] {
        [subject, number, service, eventType, eventID, state.rawValue, attempt, at, nextAt, detail]
    }
}
