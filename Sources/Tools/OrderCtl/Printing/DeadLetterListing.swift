import Operations

/// The selected dead letters of one service, or of all.
struct DeadLetterListing {
    /// The service is nil if the command has named it.
    var queues: [(service: String?, letters: [DeadLetter])] = []
    /// One line for each queue that could not be read.
    var failures: [String] = []

    /// Each table under the name of its service.
    func text(_ table: ([DeadLetter]) -> String) -> String {
        queues.map { service, letters in (service.map { "\($0)\n" } ?? "") + table(letters) }.joined(separator: "\n\n")
    }

    func checkCompleteness() throws(CommandError) {
        guard !failures.isEmpty else { return }
        throw .unavailable((["The list is incomplete."] + failures).joined(separator: "\n  "))
    }
}
