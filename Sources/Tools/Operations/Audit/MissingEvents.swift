import OrderEvents
import ServiceKit

/// The events that one service has missed.
package struct MissingEvents: Sendable {
    package let service: String
    package let count: Int
    /// For example `notification: 7 events are missing, from … to …`.
    package let text: String
    /// The replay that repairs it.
    package let command: String
    /// The commands that cancel these jobs instead; nil if that is not permitted, or if they may not select exactly these jobs.
    package let cancellation: String?

    /// A line that can be pasted into a shell.
    package var remedy: String { command + (cancellation.map { "  # or, if the loss was intended: \($0)" } ?? "") }

    /// Another service may have been retired for a while.
    package var isProblem: Bool { [.inventory, .notification].contains(StandardService(rawValue: service)) }

    /// Nil if the count is not positive.
    ///
    /// - Parameters:
    ///   - events: Queues can be counted, but not searched, so it is unknown which of these are missing.
    ///   - cancelable: All events whose jobs `orderctl jobs cancel` may cancel.
    ///   - reachesEdge: Whether the loss may continue among older events, which were not checked and can have any type.
    init?(
        _ count: Int,
        among events: [EventSummary],
        cancelable: [EventSummary],
        reachesEdge: Bool,
        of service: String
    ) {
        let times: [String] = events.map(\.time)
        guard count > 0, let first = times.min(), let last = times.max() else { return nil }
        self.service = service
        self.count = count
        let others: String = events.count > count ? "; \(events.count - count) more may still be in its queues" : ""
        let effect: String =
            service == AbandonedBookings.service ? "; paid orders may be stuck" : ""
        let loss: String = "\(counted(count, "event")) \(count == 1 ? "is" : "are") missing, from \(first) to \(last)"
        let extent: String = reachesEdge ? "at least \(loss); older ones were not checked" : loss
        text = "\(service): \(extent)\(others)\(effect); let a backlog drain before you replay"
        let type: String =
            events.allSatisfy { $0.type == events[0].type } ? " --type \(events[0].type.shellQuoted)" : ""
        let selection: String = reachesEdge ? "--until \(last)" : "--since \(first) --until \(last)\(type)"
        command = "orderctl events replay --to \(service.shellQuoted) \(selection) --missing"
        let types: [String] = Set(events.map(\.type)).sorted()
        let commands: [String] = types.map {
            "orderctl jobs cancel \(service.shellQuoted) --type \($0.shellQuoted) --since \(first) --until \(last)"
        }
        let isPermitted: Bool = types.allSatisfy { JobCancellation.refusal(of: $0, at: service) == nil }
        let selected: Int = cancelable.count { types.contains($0.type) && (first...last).contains($0.time) }
        cancellation = isPermitted && selected == count && !reachesEdge ? commands.joined(separator: "; ") : nil
    }
}
