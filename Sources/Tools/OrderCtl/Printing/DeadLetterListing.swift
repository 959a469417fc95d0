import Operations

/// The selected dead letters of one service, or of all.
struct DeadLetterListing {
    var queues: [(service: String, letters: [DeadLetter])] = []
    /// False if the command has selected one service.
    let namesServices: Bool
    /// One line for each queue that could not be read.
    var failures: [String] = []

    /// Each table under the name of its service, and one line for the services without dead letters.
    func text(_ table: ([DeadLetter]) -> String) -> String {
        guard namesServices else { return table(queues.flatMap(\.letters)) }
        var parts: [String] = queues.filter { !$0.letters.isEmpty }.map { "\($0.service)\n\(table($0.letters))" }
        let empty: [String] = queues.filter(\.letters.isEmpty).map(\.service)
        if !empty.isEmpty { parts.append("No dead letters in \(empty.joined(separator: ", ")).") }
        return parts.joined(separator: "\n\n")
    }

    /// The elements of the JSON array. `make` gets the name of the service if they should contain it.
    func entries<Entry>(_ make: ([DeadLetter], String?) -> [Entry]) -> [Entry] {
        queues.flatMap { make($0.letters, namesServices ? $0.service : nil) }
    }

    func checkCompleteness() throws(CommandError) {
        guard !failures.isEmpty else { return }
        throw .unavailable((["The list is incomplete."] + failures).joined(separator: "\n  "))
    }
}
