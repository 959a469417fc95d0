import Curl
import OrderEvents
import ServiceKit

extension ServiceClient {
    enum EventKey: String {
        case id = "event_id"
        case type = "event_type"
    }

    func lastOutcome(of service: String, by key: EventKey, _ value: String) async throws(CommandError) -> Journey.Entry?
    {
        struct Last: Decodable { var outcome: Journey.Entry? }
        let path: String = "/jobs/\(service.percentEncoded)/last?\(key.rawValue)=\(value.percentEncoded)"
        return try await get(Last.self, path, from: OrderEvents.orderService, timeout: .seconds(5)).outcome
    }

    /// The last outcome that a service has reported for each of these logged events, by the event's id.
    func lastOutcomes(of ids: [String], at service: String) async throws -> [String: Journey.Entry] {
        struct List: Decodable { var outcomes: [Journey.Entry] }
        let path = "/jobs/\(service.percentEncoded)/last"
        var outcomes: [String: Journey.Entry] = [:]
        for batch in ids.batches(of: 1_000) {
            let body: [UInt8] = Array(try ["event_ids": batch].snakeCaseJSON().utf8)
            let response: HTTPResponse = try await send("POST", path, body: body)
            let list: List = try Self.decode(List.self, response, to: path, from: OrderEvents.orderService)
            for outcome in list.outcomes { outcomes[outcome.eventId ?? ""] = outcome }
        }
        return outcomes
    }

    /// Whether the worker's outbox has outcomes that should have been confirmed by now.
    func hasOverdueOutcomes(of service: String, at worker: WorkerAddress) async throws -> Bool {
        struct Outbox: Decodable { var hasOverdue: Bool }
        let path = "/live-jobs/outcomes"
        let response = try await send(path, to: worker, timeout: Self.timeout)
        return try Self.decode(Outbox.self, response, to: path, from: service).hasOverdue
    }

    /// What the service reported about the event, and about edited copies, which are not in the log.
    ///
    /// - Parameter copy: The id of the last copy. Without an order, nothing else connects it to the event.
    func reports(about event: LoggedEvent, of service: String, copy: String? = nil) async throws -> [Journey.Entry] {
        guard let id = UUIDv7(event.subject), let order = try await order(id) else {
            return try await eventWithJourney(copy ?? event.id)?.journey.entries.filter { $0.service == service } ?? []
        }
        var entries: [Journey.Entry] = order.journey.results(of: event.id, type: event.type)
            .filter { $0.service == service }
        // The journey may lack the arrival of another event of this type.
        for other in Set(entries.compactMap(\.eventId)) where other != event.id {
            if try await self.event(other) != nil { entries.removeAll { $0.eventId == other } }
        }
        return entries
    }
}
