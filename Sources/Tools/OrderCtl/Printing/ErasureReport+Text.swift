import Operations
import ServiceKit

extension ErasureReport {
    var text: String {
        let changes =
            [counted(orders.count, "order")] + (dryRun ? [] : [counted(events, "event")])
            + [counted(deadLetters, "dead letter"), counted(discardedEvents, "discarded event")]
        var lines = ["\(dryRun ? "Would erase" : "Erased") personal data in \(changes.joined(separator: ", "))."]
        lines += orders.prefix(20).map { "  \($0)" }
        if orders.count > 20 { lines.append("  … see --json") }
        let open = [
            ("Paid orders that are not shipped yet", paidUnshipped), ("Unpaid orders that are open", unpaidOpen),
        ]
        for (orders, count) in open where count > 0 {
            lines.append(
                "\(orders) and \(dryRun ? "would lose" : "have lost") their address: \(count)."
                    + (dryRun ? " Ship or cancel them first, or add --force." : "")
            )
        }
        if timers > 0 { lines.append("Timers with erased data: \(timers).") }
        if mentions > 0 { lines.append("Mentions in the data of other orders or events: \(mentions).") }
        if waitingEvents > 0 {
            let services = waitingFor.joined(separator: ", ")
            lines += ["", "Still on their way: \(counted(waitingEvents, "event")) with personal data, to \(services)."]
        }
        lines += ["", "Not reached:"] + notReached.map { "  \($0)" }
        if !failures.isEmpty { lines += ["", "Failed:"] + failures.map { "  \($0)" } }
        return lines.map(LogText.escaped).joined(separator: "\n")
    }
}
