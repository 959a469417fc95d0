import OrderEvents
import ServiceKit

/// What the order service has stored since a backup, and a restore therefore deletes.
package struct NewerData: Sendable {
    /// Nil if they could not be counted.
    let orders: Int?
    /// The number of events by type; nil if they could not be counted.
    let events: [String: Int]?

    /// Includes refunds.
    var payments: Int? { count(where: PaymentEvent.types.contains) }
    var shipments: Int? { count { $0 == Order.Shipped.eventType } }
    var cancellations: Int? { count { $0 == Order.Canceled.eventType } }
    var jobs: Int? { count { !(OrderEvents.builtInTypes + PaymentEvent.types).contains($0) } }

    private func count(where isCounted: (String) -> Bool) -> Int? {
        events?.filter { isCounted($0.key) }.values.reduce(0, +)
    }

    /// Such as `3 orders and 1 job newer than the backup`; nil if there is nothing.
    package var text: String? {
        let counts = [
            (orders, "order"), (payments, "payment"), (shipments, "shipment"), (cancellations, "cancellation"),
            (jobs, "job"),
        ]
        let known = counts.compactMap { count, noun in count.flatMap { $0 > 0 ? counted($0, noun) : nil } }
        let unknown = counts.filter { $0.0 == nil }.map { "\($0.1)s" }
        var parts: [String] = []
        if !known.isEmpty { parts.append("\(Self.list(known)) newer than the backup") }
        if !unknown.isEmpty {
            parts.append("any \(Self.list(unknown)) newer than the backup, which could not be counted")
        }
        return parts.isEmpty ? nil : parts.joined(separator: ", and ")
    }

    private static func list(_ items: [String]) -> String {
        [items.dropLast().joined(separator: ", "), items.last ?? ""].filter { !$0.isEmpty }.joined(separator: " and ")
    }
}
