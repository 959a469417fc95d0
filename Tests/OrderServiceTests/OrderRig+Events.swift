import Hummingbird
import OrderEvents
import RabbitMQ
import Testing

@testable import OrderService
@testable import ServiceKit

extension OrderRig {
    static let types = ["payment.completed", "order.reserved"]

    func pay(_ subject: String, data: String = "{}", key: String = "\(UUIDv7.next())") async throws -> TestResponse {
        let body = #"{"type":"payment.completed","subject":"\#(subject)","data":\#(data)}"#
        return try await post(body, headers: [.idempotencyKey: key], path: "/events")
    }

    /// Passes on a payment that a worker has published.
    @discardableResult
    func deliver(id: String, subject: String, body: String = "{}", at: Timestamp = .now) async throws -> HandlerResult {
        let event = StoredEvent(
            id: id,
            type: "payment.completed",
            version: 1,
            source: "/billing-worker",
            subject: subject,
            at: at,
            body: Array(body.utf8)
        )
        let delivery = Delivery(
            tag: DeliveryTag(epoch: 1, number: 1),
            wasRedelivered: false,
            exchange: "",
            routingKey: "",
            properties: event.message(exchange: "").properties,
            body: event.body
        )
        return try await ExternalEvents(database, outbox: outbox, journeys: journeys, types: eventTypes)
            .keep(EventEnvelope(delivery))
    }

    /// Records inventory's result for each order, as one message.
    func decide(_ state: ReportedState, _ orders: [StoredOrder]) async throws {
        let outcomes = orders.map {
            Outcome(eventID: $0.eventID, eventType: "order.created", subject: $0.id, state: state, attempt: 1, at: .now)
        }
        try await record(OutcomeBatch(service: "inventory", outcomes: outcomes))
    }

    func events(_ type: String) async throws -> [StoredEvent] {
        try await log.events(EventLog.Query(limit: 1_000, type: type)).elements.map(\.event)
    }

    func status(of order: StoredOrder) async throws -> String? {
        try await send(.get, "/orders/\(order.id)")["status"]?.string
    }
}

extension TestResponse {
    subscript(member: String) -> JSONValue? { (try? JSONValue(Array(body.utf8)))?.object?[member] }
}
