import OrderEvents
import ServiceKit

/// The newest logged events of a subject, each with the last result of each service.
package struct SubjectEvents: Sendable {
    package struct Event: Sendable {
        package let id: String
        package let type: String
        package let time: String
        package fileprivate(set) var results: [Journey.Entry] = []
    }

    package static let limit: Int = 20

    /// Newest first.
    package private(set) var events: [Event] = []
    package private(set) var hasMore: Bool = false

    /// - Parameter subjects: Several if a reference has named orders.
    package init(_ subjects: [String], at services: [String], _ client: ServiceClient) async throws {
        var found: [String: EventSummary] = [:]
        for subject in subjects {
            for event in try await client.newestEvents(of: subject, limit: Self.limit + 1, timeout: .seconds(5)) {
                found[event.id] = event
            }
        }
        hasMore = found.count > Self.limit
        events = found.values.sorted { ($0.time, $0.id) > ($1.time, $1.id) }.prefix(Self.limit)
            .map { Event(id: $0.id, type: $0.type, time: $0.time) }
        for service in services {
            let outcomes = try await client.lastOutcomes(of: events.map(\.id), at: service)
            for index in events.indices { events[index].results += [outcomes[events[index].id]].compactMap(\.self) }
        }
    }
}
