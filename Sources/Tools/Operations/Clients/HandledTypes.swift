import OrderEvents
import ServiceKit

/// The types of events that a service handles, each with the time since which it does.
struct HandledTypes: Sendable {
    static let beginning: Timestamp = Timestamp(milliseconds: 0)

    var since: [String: Timestamp]

    /// Nil if the service ignores the type.
    func start(of type: String) -> Timestamp? { since[type] ?? since[EventEnvelope.anyType] }

    /// Whether the service handled this type at this time.
    func includes(_ type: String, at time: Timestamp) -> Bool { start(of: type).map { $0 <= time } ?? false }
}

extension HandledTypes {
    init(_ types: [String], since time: Timestamp = beginning) {
        since = Dictionary(types.map { ($0, time) }) { $1 }
    }

    /// Asks a running worker.
    static func read(of service: String, _ client: ServiceClient) async throws(CommandError) -> HandledTypes {
        HandledTypes(try await client.eventTypes(of: service), of: service)
    }

    /// A standard service must handle every order, also those from before its first start.
    init(_ report: EventTypesReport, of service: String) {
        since = report.since ?? [:]
        // A service in another language does not have the route.
        guard report.since == nil || StandardService.names.contains(service) else { return }
        for type in OrderEvents.builtInTypes where Self.needsReceipt(type, from: service) {
            since[type] = Self.beginning
        }
    }
}

extension HandledTypes {
    /// The receipts that a service writes whatever its settings. Services that users add may ignore all but new orders.
    static func needsReceipt(_ type: String, from service: String) -> Bool {
        guard let types = StandardService(rawValue: service)?.eventTypes else { return type == Order.Created.eventType }
        return types.contains(type) && ![Order.Reserved.eventType, Order.Shipped.eventType].contains(type)
    }
}
