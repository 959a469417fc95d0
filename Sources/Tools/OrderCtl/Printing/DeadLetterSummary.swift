import Operations
import ServiceKit

/// A dead letter in a list.
struct DeadLetterSummary: Encodable, Sendable {
    var id: String?
    var type: String?
    var reason: String
    var error: String?
    var attempts: Int
    var firstFailedAt: String?
    var lastFailedAt: String?

    init(_ letter: DeadLetter) {
        id = letter.id
        type = letter.type
        reason = letter.reason
        error = letter.error
        attempts = letter.attempts
        firstFailedAt = letter.firstFailedAt
        lastFailedAt = letter.lastFailedAt
    }

    private enum CodingKeys: CodingKey {
        case id, type, reason, error, attempts, firstFailedAt, lastFailedAt
    }

    /// Encodes unknown values as null, so that every object has all members.
    func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encode(id, forKey: .id)
        try container.encode(type, forKey: .type)
        try container.encode(reason, forKey: .reason)
        try container.encode(error, forKey: .error)
        try container.encode(attempts, forKey: .attempts)
        try container.encode(firstFailedAt, forKey: .firstFailedAt)
        try container.encode(lastFailedAt, forKey: .lastFailedAt)
    }

    static func print(_ letters: [DeadLetterSummary], asJSON: Bool) throws {
        guard !asJSON else { return try Console.json(letters) }
        guard !letters.isEmpty else { return Console.line("No dead letters.") }
        var table = Table("ID", "TYPE", "REASON", "ATTEMPTS", "LAST FAILED", "ERROR")
        for letter in letters {
            table.add(
                letter.id ?? "-",
                letter.type ?? "-",
                String(letter.reason.prefix(40)),
                "\(letter.attempts)",
                String((letter.lastFailedAt ?? "-").prefix(40)),
                String((letter.error ?? "-").prefix(80))
            )
        }
        Console.line(table.text)
    }
}

/// A dead letter with its message.
struct DeadLetterDetails: Encodable, Sendable {
    private let summary: DeadLetterSummary
    private let message: MessageDetails

    init(_ letter: DeadLetter) {
        summary = DeadLetterSummary(letter)
        message = MessageDetails(letter.message)
    }

    func encode(to encoder: any Encoder) throws {
        try summary.encode(to: encoder)
        try message.encode(to: encoder)
    }

    var text: String {
        var table = Table("FIELD", "VALUE")
        table.add("id", summary.id ?? "-")
        table.add("type", summary.type ?? "-")
        table.add("reason", summary.reason)
        table.add("error", summary.error ?? "-")
        table.add("attempts", "\(summary.attempts)")
        table.add("first failed", summary.firstFailedAt ?? "-")
        table.add("last failed", summary.lastFailedAt ?? "-")
        message.add(to: &table)
        return table.text + "\n\n" + message.body
    }
}
