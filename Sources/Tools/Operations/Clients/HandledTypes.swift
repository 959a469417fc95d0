import OrderEvents
import ServiceKit

/// The types of events that a service handles, each with the time since which it does.
struct HandledTypes: Sendable {
    static let beginning: Timestamp = Timestamp(milliseconds: 0)
    /// Stands for all types.
    static let wildcard: String = "*"

    var since: [String: Timestamp]
    /// Whether the worker has the setting `worker.filter`; nil if it does not report that.
    var hasFilter: Bool?
    /// The types with a handler of `onExternalWithoutReceipt`.
    var withoutReceipts: [String] = []

    /// Nil if the service ignores the type.
    func start(of type: String) -> Timestamp? { since[type] ?? since[Self.wildcard] }

    /// Whether the service handled this type at this time.
    func includes(_ type: String, at time: Timestamp) -> Bool { start(of: type).map { $0 <= time } ?? false }
}

extension HandledTypes {
    init(_ types: [String], since time: Timestamp = beginning) {
        since = Dictionary(types.map { ($0, time) }) { $1 }
    }

    /// Reads a worker's response to `GET /event-types`; nil if it has no times.
    init?(reported json: JSONValue) {
        guard let response = json.object, let times = response["since"]?.object else { return nil }
        since = [:]
        for (type, time) in times.members { since[type] = time.string.flatMap { Timestamp($0) } }
        if case .bool(let hasFilter) = response["has_filter"] { self.hasFilter = hasFilter }
        withoutReceipts = response["without_receipts"]?.array?.compactMap(\.string) ?? []
    }

    /// Asks a running worker. A standard service must handle every order, also those from before its first start.
    static func read(of service: String, _ client: ServiceClient) async throws(CommandError) -> HandledTypes {
        let required = OrderEvents.builtInTypes.filter { needsReceipt($0, from: service) }
        // Workers of release 1.0.0 do not have the route.
        guard var types = try await client.json("/event-types", from: service).flatMap({ HandledTypes(reported: $0) })
        else { return HandledTypes(required) }
        for type in required where StandardService.names.contains(service) { types.since[type] = beginning }
        return types
    }
}

extension HandledTypes {
    /// The receipts that a worker of any release writes. Services that users add may ignore all but new orders.
    static func needsReceipt(_ type: String, from service: String) -> Bool {
        guard let types = StandardService(rawValue: service)?.eventTypes else { return type == Order.Created.eventType }
        return types.contains(type) && ![Order.Reserved.eventType, Order.Shipped.eventType].contains(type)
    }
}
