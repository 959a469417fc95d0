import OrderEvents
package import RabbitMQ

/// Outcomes of one service as one message. Times are milliseconds since 1970.
///
///     {"service":"inventory","outcomes":[{"event_id":"…","event_type":"order.created","subject":"…",
///       "state":"done","attempt":1,"at":1767323045678,"detail":"Remaining stock: 48"}, …]}
package struct OutcomeBatch: EventPayload, Hashable {
    package static let eventType = "worker.outcomes"

    package let service: String
    package let outcomes: [Outcome]
    /// Only in an announcement, which has no outcomes.
    package var record: ServiceRecord?

    package var subject: String { service }

    package init(service: String, outcomes: [Outcome]) {
        self.service = service
        self.outcomes = outcomes
    }

    package func message(exchange: String) -> OutgoingMessage {
        StoredEvent(
            id: UUIDv7.next().description,
            type: Self.eventType,
            version: Self.eventVersion,
            source: "/\(service)-worker",
            subject: service,
            at: .now,
            body: json()
        )
        .message(exchange: exchange)
    }

    package func json() -> [UInt8] {
        JSONWriter.object { json in
            json.member("service", service)
            json.member("record", record)
            json.member("outcomes", objects: outcomes) { json, outcome in
                json.member("event_id", outcome.eventID)
                json.member("event_type", outcome.eventType)
                json.member("subject", outcome.subject)
                json.member("state", outcome.state.rawValue)
                json.member("attempt", outcome.attempt)
                json.member("at", outcome.at.milliseconds)
                json.member("next_at", outcome.nextAt?.milliseconds)
                json.member("detail", outcome.detail)
            }
        }
    }

    /// Reads a batch. Outcomes with an unknown state, from a newer program, are ignored.
    package init(json body: [UInt8], version: Int) throws {
        let batch = try JSONObject(body: body)
        service = try batch.string("service")
        record = ServiceRecord(batch["record"])
        guard let elements = batch["outcomes"]?.array else { throw UndecodableEvent("outcomes is not an array") }
        outcomes = try elements.compactMap { element in
            let fields = element.object ?? JSONObject()
            guard let state = ReportedState(outcome: try fields.string("state")) else { return nil }
            return Outcome(
                eventID: try fields.string("event_id"),
                eventType: try fields.string("event_type"),
                subject: fields["subject"]?.string,
                state: state,
                attempt: Int(try fields.integer("attempt")),
                at: Timestamp(milliseconds: try fields.integer("at")),
                nextAt: fields["next_at"]?.integer.map { Timestamp(milliseconds: $0) },
                detail: fields["detail"]?.string
            )
        }
    }
}
