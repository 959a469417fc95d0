package import OrderEvents
package import ServiceKit

/// What each service did with the events of an order.
package struct Journey: Sendable {
    package struct Entry: Codable, Equatable, Sendable {
        package var service: String
        package var state: ReportedState
        /// 0 if it is unknown, because the entry is from a receipt.
        package var attempt: Int
        package var at: Timestamp
        package var detail: String?
        package var eventType: String?
        package var eventId: String?
        package var nextAt: Timestamp?
        /// Nil in the journey of an order.
        package var subject: String?

        package var knownAttempt: Int? { attempt > 0 ? attempt : nil }
        package var stateText: String { state.text(detail: detail) }
        package var isFailure: Bool { state == .retrying || state == .deadLettered }
    }

    /// Sorted by time.
    package private(set) var entries: [Entry] = []

    package init(entries: [Entry] = []) {
        self.entries = entries.sorted { $0.at < $1.at }
    }

    /// Reads the journey in the response to `GET /orders/<id>` or `GET /events/<id>`.
    package init(_ order: JSONValue) {
        for entry in order.object?["journey"]?.array ?? [] { _ = add(entry.bytes) }
    }

    /// One entry for each event that a client has posted or a worker has published.
    var arrivals: [Entry] { entries.filter { $0.service == OrderEvents.orderService } }

    /// The entries of all services that count as results of an event.
    ///
    /// These are the entries of its type, because an edited copy or a later timer has another id. But an order can have several
    /// posted events of one type, such as refunds, so the results of the others and of their copies are left out. The id of a
    /// copy begins with the same time as that of its original. If that is not a UUIDv7, the copy counts for all of them.
    package func results(of event: String?, type: String?) -> [Entry] {
        func time(in id: String?) -> Substring? { id?.prefix(13) }
        let others = Set(arrivals.filter { $0.eventType == type }.map(\.eventId)).subtracting([event])
        let otherTimes = Set(others.map(time)).subtracting([time(in: event)])
        return entries.filter {
            $0.eventType == type && !others.contains($0.eventId) && !otherTimes.contains(time(in: $0.eventId))
        }
    }

    /// Adds an entry in JSON. An entry for the same attempt is replaced.
    package mutating func add(_ json: [UInt8]) -> Entry? {
        guard let entry = try? Entry(snakeCaseJSON: json) else { return nil }
        entries.removeAll {
            ($0.service, $0.state, $0.attempt, $0.eventType, $0.eventId)
                == (entry.service, entry.state, entry.attempt, entry.eventType, entry.eventId)
        }
        entries.insert(entry, at: entries.firstIndex { $0.at > entry.at } ?? entries.count)
        return entry
    }
}

extension Journey.Entry {
    /// The time of the next attempt; nil if it is unknown, because the event waits for a server.
    package var knownNextAt: Timestamp? { Outcome.waitsForServer(detail: detail) ? nil : nextAt }

    /// The name of the queue with this entry's delay.
    var retryQueue: String? {
        nextAt.map { ServiceTopology(service).retryQueue(.milliseconds($0.milliseconds - at.milliseconds)) }
    }
}
