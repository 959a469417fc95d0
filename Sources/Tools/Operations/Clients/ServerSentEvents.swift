/// A parser for `text/event-stream`, as far as the order service uses it: lines end with LF.
package struct ServerSentEvents {
    package struct Event: Equatable {
        package var name: String
        package var data: String
    }

    /// Sent as `Last-Event-ID` after a reconnection.
    package private(set) var lastID: String?
    private var rest: [UInt8] = []

    package init() {}

    /// Parses the next bytes and returns the events that they complete.
    package mutating func take(_ bytes: [UInt8]) -> [Event] {
        rest += bytes
        var events: [Event] = []
        while let end = rest.firstRange(of: [UInt8(ascii: "\n"), UInt8(ascii: "\n")]) {
            if let event = event(String(decoding: rest[..<end.lowerBound], as: UTF8.self)) {
                events.append(event)
            }
            rest.removeSubrange(..<end.upperBound)
        }
        return events
    }

    /// Discards an incomplete event of the previous connection.
    package mutating func reconnect() {
        rest = []
    }

    private mutating func event(_ text: String) -> Event? {
        var event = Event(name: "message", data: "")
        for line in text.split(separator: "\n") {
            let parts = line.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
            let value = String((parts.count > 1 ? parts[1] : "").trimmingPrefix(" "))
            switch parts[0] {
            case "event": event.name = value
            case "data": event.data += event.data.isEmpty ? value : "\n\(value)"
            case "id": lastID = value
            default: break
            }
        }
        return event.data.isEmpty ? nil : event
    }
}
