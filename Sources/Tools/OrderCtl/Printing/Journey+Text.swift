import Operations
import OrderEvents
import ServiceKit

extension Journey {
    var text: String {
        guard !entries.isEmpty else { return "The journey has no results." }
        var table = Table("TIME", "SERVICE", "STATE", "ATTEMPT", "EVENT", "NEXT ATTEMPT", "DETAIL")
        for entry in entries {
            table.add(
                entry.at.text,
                entry.service,
                entry.stateText,
                entry.knownAttempt.map { "\($0)" } ?? "-",
                entry.eventType ?? "-",
                entry.knownNextAt?.text ?? "-",
                entry.detail ?? "-"
            )
        }
        return table.text
    }
}

extension Journey.Entry {
    var line: String {
        let next = knownNextAt.map { ", next attempt at \($0.text)" } ?? ""
        let detail = detail.map { ": \($0)" } ?? ""
        let text =
            "\(at.text)  \(service)  \(stateText)  \(eventType ?? "-")  attempt \(attempt)\(next)\(detail)"
        return LogText.escaped(text)
    }
}
