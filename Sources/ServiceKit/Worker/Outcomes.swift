import Logging
import Metrics
package import OrderEvents
import RabbitMQ
import Synchronization

/// The outcome of one event at one service: an entry in the order's journey.
package struct Outcome: Hashable, Sendable {
    package enum State: String, Hashable, Sendable, CaseIterable {
        case done
        case rejected
        /// An attempt failed; the next one is at `nextAt`.
        case retrying
        case deadLettered = "dead-lettered"
        /// `worker.filter` does not select the event.
        case skipped
    }

    package var eventID: String
    package var eventType: String
    package var subject: String?
    package var state: State
    /// The number of the attempt that ended with this state, starting at 1.
    package var attempt: Int
    package var at: Timestamp
    package var nextAt: Timestamp?
    package var detail: String?

    package init(
        eventID: String,
        eventType: String,
        subject: String?,
        state: State,
        attempt: Int,
        at: Timestamp,
        nextAt: Timestamp? = nil,
        detail: String? = nil
    ) {
        self.eventID = eventID
        self.eventType = eventType
        self.subject = subject
        self.state = state
        self.attempt = attempt
        self.at = at
        self.nextAt = nextAt
        self.detail = detail?.singleLine(limit: 256)
    }
}

/// Outcomes of one service as one message. Times are milliseconds since 1970.
///
///     {"service":"inventory","outcomes":[{"event_id":"…","event_type":"order.created","subject":"…",
///       "state":"done","attempt":1,"at":1767323045678,"detail":"Remaining stock: 48"}, …]}
package struct OutcomeBatch: EventPayload, Hashable {
    package static let eventType = "worker.outcomes"

    package let service: String
    package let outcomes: [Outcome]

    package var subject: String { service }

    package init(service: String, outcomes: [Outcome]) {
        self.service = service
        self.outcomes = outcomes
    }

    package func json() -> [UInt8] {
        JSONWriter.object { json in
            json.member("service", service)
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
        guard let elements = batch["outcomes"]?.array else { throw UndecodableEvent("outcomes is not an array") }
        outcomes = try elements.compactMap { element in
            let fields = element.object ?? JSONObject()
            guard let state = Outcome.State(rawValue: try fields.string("state")) else { return nil }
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

/// Publishes outcomes in batches. Acks do not wait for it, and no effect depends on it.
///
/// If the broker is unavailable and the buffer is full, the oldest outcomes are dropped. If the process is killed, its
/// unpublished outcomes are lost.
final class OutcomeReporter: Sendable {
    private static let batchLimit = 256
    /// About 3 MB.
    private static let bufferLimit = 10_000
    /// Long enough to batch the outcomes of a busy worker, and too short for a person to notice.
    private static let linger = Duration.milliseconds(20)

    private let service: String
    private let exchange: String
    private let publisher: Publisher
    private let buffer = Mutex<[Outcome]>([])
    private let (wakeUps, wake) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
    private let reported: Counter
    private let dropped: Counter

    init(service: String, exchange: String, publisher: Publisher) {
        self.service = service
        self.exchange = exchange
        self.publisher = publisher
        reported = Counter(label: "worker_outcomes_reported_total", dimensions: [("service", service)])
        dropped = Counter(label: "worker_outcomes_dropped_total", dimensions: [("service", service)])
    }

    func report(_ outcome: Outcome) {
        let isFirst = buffer.withLock { buffer in
            if buffer.count >= Self.bufferLimit {
                buffer.removeFirst(Self.batchLimit)
                dropped.increment(by: Self.batchLimit)
            }
            buffer.append(outcome)
            return buffer.count == 1
        }
        if isFirst { wake.yield() }
    }

    /// Lets `run` publish the rest and return.
    func finish() {
        wake.finish()
    }

    func run() async {
        for await _ in wakeUps {
            try? await Task.sleep(for: Self.linger)
            await publishAll()
        }
        await publishAll()
    }

    private func publishAll() async {
        while case let batch = buffer.withLock({ $0.takeFirst(Self.batchLimit) }), !batch.isEmpty {
            let message = StoredEvent(
                id: UUIDv7.next().description,
                type: OutcomeBatch.eventType,
                version: OutcomeBatch.eventVersion,
                source: "/\(service)-worker",
                subject: service,
                at: .now,
                body: OutcomeBatch(service: service, outcomes: batch).json()
            )
            .message(exchange: exchange)
            var isPublished = false
            var attempt = 0
            retrying: while !Task.isCancelled {
                switch await publisher.publish(message, within: .seconds(10)) {
                case .confirmed:
                    isPublished = true
                    break retrying
                // No order service has declared its queue yet, or the message can never be sent.
                case .unroutable, .unsendable: break retrying
                case .refused, .unknown, .notSent:
                    attempt += 1
                    try? await Task.sleep(for: Backoff.publishing.delay(attempt: attempt))
                }
            }
            (isPublished ? reported : dropped).increment(by: batch.count)
        }
    }
}

extension Backoff {
    /// The delay between attempts to publish the same message.
    static let publishing = Backoff(base: .milliseconds(200), limit: .seconds(10))
}
