import OrderEvents
import ServiceKit

/// What each service did with the events of an order.
struct Journey {
    struct Entry: Decodable, Equatable {
        var service: String
        var state: String
        var attempt: Int
        var at: String
        var detail: String?
        var eventType: String?
        var eventId: String?
        var nextAt: String?

        var line: String {
            let next = nextAt.map { ", next attempt at \($0)" } ?? ""
            let detail = detail.map { ": \($0)" } ?? ""
            let text = "\(at)  \(service)  \(state)  \(eventType ?? "-")  attempt \(attempt)\(next)\(detail)"
            return LogText.escaped(text)
        }
    }

    /// Sorted by time.
    private(set) var entries: [Entry] = []

    init() {}

    /// Reads the journey in the response to `GET /orders/<id>`.
    init(_ order: JSONValue) {
        for entry in order.object?["journey"]?.array ?? [] { _ = add(entry.bytes) }
    }

    /// Adds an entry in JSON. An entry for the same attempt is replaced.
    mutating func add(_ json: [UInt8]) -> Entry? {
        guard let entry = try? Entry(snakeCaseJSON: json) else { return nil }
        entries.removeAll {
            ($0.service, $0.state, $0.attempt, $0.eventType)
                == (entry.service, entry.state, entry.attempt, entry.eventType)
        }
        entries.insert(entry, at: entries.firstIndex { $0.at > entry.at } ?? entries.count)
        return entry
    }

    var text: String {
        guard !entries.isEmpty else { return "No service has reported an outcome yet." }
        var table = Table("TIME", "SERVICE", "STATE", "ATTEMPT", "EVENT", "NEXT ATTEMPT", "DETAIL")
        for entry in entries {
            table.add(
                entry.at,
                entry.service,
                entry.state,
                "\(entry.attempt)",
                entry.eventType ?? "-",
                entry.nextAt ?? "-",
                String((entry.detail ?? "-").prefix(80))
            )
        }
        return table.text
    }
}
