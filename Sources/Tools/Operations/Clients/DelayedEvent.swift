import Curl
import OrderEvents
import ServiceKit

/// A posted event that waits in the order service. It is a scheduled job at each service that handles its type.
struct DelayedEvent: Decodable, Sendable {
    let id: String
    let type: String
    let subject: String
    let dueAt: Timestamp
    let services: [String]

    /// Says that an action also concerns other services; empty if it does not.
    func note(at service: String) -> String {
        guard services.contains(where: { $0 != service }) else { return "" }
        return " It is a delayed event, so this applies to all its services: \(services.joined(separator: ", "))."
    }

    func job(at service: String) -> Job {
        Job(
            service: service,
            state: .scheduled,
            id: id,
            type: type,
            subject: subject,
            attempt: 1,
            dueAt: dueAt,
            isRepeating: false,
            isDelayedEvent: true
        )
    }
}

extension ServiceClient {
    /// The delayed events, sorted by due time.
    ///
    /// - Parameter service: The order service stands for the events that no service handles.
    /// - Parameter isHeld: Whether the order service holds the event, because its type was removed.
    func delayedEvents(
        of service: String?,
        id: String? = nil,
        type: String? = nil,
        subject: String? = nil,
        isHeld: Bool? = nil,
        limit: Int
    ) async throws(CommandError) -> [DelayedEvent] {
        struct List: Decodable { let events: [DelayedEvent] }
        let filters: [(String, String?)] = [
            ("service", service), ("id", id), ("type", type), ("subject", subject), ("held", isHeld?.description),
        ]
        let query: String = filters.compactMap { name, value in value.map { "&\(name)=\($0.percentEncoded)" } }.joined()
        let response = try await send("GET", "/delayed-events?limit=\(limit)\(query)", timeout: .seconds(5))
        return try Self.decode(List.self, response, to: "/delayed-events", from: OrderEvents.orderService).events
    }

    package func hasDelayedEvents(of service: String) async throws(CommandError) -> Bool {
        try await !delayedEvents(of: service, limit: 1).isEmpty
    }

    /// Nil unless the event is waiting, and is a job of the service. The order service has all of them.
    func delayedEvent(_ id: String, at service: String) async throws(CommandError) -> DelayedEvent? {
        guard UUIDv7(id) != nil else { return nil }
        return try await delayedEvents(of: service == OrderEvents.orderService ? nil : service, id: id, limit: 1).first
    }

    /// False if that is unknown.
    func isCanceledEvent(_ id: String) async -> Bool { (try? await event(id))?.isCanceled == true }

    func run(_ event: DelayedEvent) async throws(CommandError) {
        let response = try await send("POST", "/delayed-events/\(event.id)/run", body: [])
        guard response.status == 204 else { throw Self.error(response, from: OrderEvents.orderService) }
    }

    func cancel(_ event: DelayedEvent) async throws(CommandError) {
        let response = try await send("DELETE", "/events/\(event.id)")
        guard response.status == 204 else { throw Self.error(response, from: OrderEvents.orderService) }
    }
}
