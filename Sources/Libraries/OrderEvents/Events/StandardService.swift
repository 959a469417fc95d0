/// The services that every system has, unless its operator has removed them.
package enum StandardService: String, CaseIterable, Sendable {
    case analytics, inventory, notification

    package static let names: [String] = allCases.map(\.name)

    /// Also the name of its queue.
    package var name: String { rawValue }

    /// The types of events for which it writes receipts.
    package var eventTypes: [String] {
        switch self {
        case .analytics: [Order.Created.eventType, Order.Rejected.eventType, Order.Canceled.eventType]
        case .inventory: [Order.Created.eventType, Order.Canceled.eventType, Order.Shipped.eventType]
        case .notification: OrderEvents.builtInTypes + [Order.Reserved.eventType]
        }
    }
}
