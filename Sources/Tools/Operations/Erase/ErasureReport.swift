import ServiceKit

/// The result of `orderctl erase`. It contains no personal data.
struct ErasureReport: Encodable {
    let dryRun: Bool
    /// The ids of the person's orders, including those that were erased before and still have the customer id.
    var orders: [String] = []
    /// The number of other orders whose data contained the address or the customer's events.
    var mentions: Int = 0
    var events: Int = 0
    var deadLetters: Int = 0
    var discardedEvents: Int = 0
    /// Steps that a repetition can complete.
    var failures: [String] = []
    var notReached: [String] = [
        "Messages that wait in queues, retry queues and workers' outboxes. Run the command again after they are handled.",
        "The own files of RabbitMQ and PostgreSQL, until these servers reuse the space.",
        "Backups, exports, logs, and messages that were sent, also those in notification.directory.",
        "customers.csv. Delete the customer's row, and restart the notification workers.",
        "The tables of your own services.",
    ]

    var text: String {
        let changes =
            [counted(orders.count, "order")] + (dryRun ? [] : [counted(events, "event")])
            + [counted(deadLetters, "dead letter"), counted(discardedEvents, "discarded event")]
        var lines = ["\(dryRun ? "Would erase" : "Erased") personal data in \(changes.joined(separator: ", "))."]
        if mentions > 0 { lines.append("Mentions in the data of other orders: \(mentions).") }
        lines += orders.prefix(20).map { "  \($0)" }
        if orders.count > 20 { lines.append("  … see --json") }
        lines += ["", "Not reached:"] + notReached.map { "  \($0)" }
        if !failures.isEmpty { lines += ["", "Failed:"] + failures.map { "  \($0)" } }
        return lines.map(LogText.escaped).joined(separator: "\n")
    }
}
