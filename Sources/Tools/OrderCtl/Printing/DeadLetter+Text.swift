import Operations

extension [DeadLetter] {
    var text: String { text(references: nil, showsSubject: false) }

    /// - Parameter references: By the id of the order. They add a column.
    func text(references: [String: String]?, showsSubject: Bool) -> String {
        guard !isEmpty else { return "No dead letters." }
        var table = Table("ID", "TYPE", "REASON", "ATTEMPTS", "LAST FAILED", "ERROR")
        for letter in self {
            table.add(
                letter.id ?? "-",
                letter.type ?? "-",
                String(letter.reason.prefix(40)),
                "\(letter.attempts)",
                String((letter.lastFailedAt ?? "-").prefix(40)),
                // Long enough for each of our own errors, whose ends name the remedy or its condition.
                (letter.error ?? "-").shortened(to: 240)
            )
        }
        if let references {
            table.insert("ORDER", map { $0.orderID.map { references[$0] ?? $0 } ?? "-" }, after: "TYPE")
        }
        if showsSubject { table.insert("SUBJECT", map { $0.maskedSubject ?? "-" }, after: "ERROR") }
        return table.text
    }
}

/// A dead letter with its message.
struct DeadLetterDetails: Encodable, Sendable {
    private let letter: DeadLetter
    private let message: MessageDetails

    init(_ letter: DeadLetter) {
        self.letter = letter
        message = MessageDetails(letter.message)
    }

    func encode(to encoder: any Encoder) throws {
        try letter.encode(to: encoder)
        try message.encode(to: encoder)
    }

    var text: String {
        var table = Table("FIELD", "VALUE")
        table.add("id", letter.id ?? "-")
        table.add("type", letter.type ?? "-")
        table.add("reason", letter.reason)
        table.add("error", letter.error ?? "-")
        table.add("attempts", "\(letter.attempts)")
        table.add("first failed", letter.firstFailedAt ?? "-")
        table.add("last failed", letter.lastFailedAt ?? "-")
        message.add(to: &table)
        return table.text + "\n\n" + message.body
    }
}
