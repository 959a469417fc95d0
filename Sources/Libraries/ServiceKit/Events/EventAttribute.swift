/// A CloudEvents attribute, and the two headers that can contain it.
struct EventAttribute: Sendable {
    static let id: EventAttribute = EventAttribute("id")
    static let type: EventAttribute = EventAttribute("type")
    static let source: EventAttribute = EventAttribute("source")
    static let subject: EventAttribute = EventAttribute("subject")
    static let time: EventAttribute = EventAttribute("time")

    let name: String
    let header: String
    let alternativeHeader: String

    init(_ name: String) {
        self.name = name
        header = "cloudEvents_\(name)"
        alternativeHeader = "cloudEvents:\(name)"
    }
}
