import OrderEvents
import ServiceKit

/// Ensures that only one instance at a time sends the message about an event.
///
/// An email is outside the database, so the receipt of its event cannot be written in the transaction of the effect.
/// Instead, an instance claims the event before it sends the message, and replaces the claim with the receipt
/// afterwards.
///
/// `ClaimRecords` reads what is known about an order, and `ClaimDecision` has the rules for which event gets a claim.
///
/// Claims and receipts are written in batches that lock only their events and orders, so instances do not wait for each
/// other.
struct NotificationClaims: Sendable {
    struct Claim: Equatable, Sendable {
        /// Differs from `eventID` for `order.reserved`.
        let id: String
        let eventID: String
        let orderID: String
        let kind: CustomerEvent.Kind
        /// Milliseconds since 1970; also distinguishes this claim from later ones of the same event.
        var expiresAt: Int64
        /// Whether an earlier attempt may have sent the message.
        let isRepeat: Bool

        fileprivate var keys: [String] { [id, eventID, orderID] }
    }

    enum ClaimResult: Equatable, Sendable {
        case granted(Claim)
        /// The message was sent before, with this result, or its event is older than the receipts.
        case handled(HandlerResult)
        /// Another event has closed or confirmed the order. This event now has a receipt with this result.
        case superseded(HandlerResult)
        /// Another instance is sending the message, or an earlier one about the order, or crashed while sending it.
        /// Try again after this time.
        case claimedElsewhere(Duration)
    }

    /// After a crash, the message waits for this time. A longer attempt renews its claim.
    static let lifetime = Duration.seconds(60)

    struct Request {
        let claimID: String
        let eventID: String
        let orderID: String
        let rejectionID: String
        let kind: CustomerEvent.Kind
        /// Milliseconds since 1970.
        let now: Int64

        var closesOrder: Bool { kind == .rejection || kind == .cancellation }
    }

    typealias Completion = (claim: Claim, result: HandlerResult)

    let database: Database
    private let requests: BatchedWrite<Request, ClaimResult>
    private let completions: BatchedWrite<Completion, Void>
    private let releases: BatchedWrite<(claim: Claim, mayHaveBeenSent: Bool), Void>

    init(database: Database) {
        self.database = database
        requests = BatchedWrite(database, keys: { [$0.claimID, $0.eventID, $0.orderID] }, Self.claim)
        completions = BatchedWrite(database, keys: \.claim.keys) { completions, tx in
            try Self.complete(completions, in: tx)
            let rows: SQLStatement = "\(rows: completions.map { [$0.claim.orderID, $0.claim.kind.rawValue] })"
            try tx.enqueue(sql: "INSERT INTO notification_orders (order_id, kind) \(sql: rows) ON CONFLICT DO NOTHING")
            return completions.map { _ in }
        }
        releases = BatchedWrite(database, keys: \.claim.keys) { releases, tx in
            try releases.map { try Self.release($0.claim, mayHaveBeenSent: $0.mayHaveBeenSent, in: tx) }
        }
    }

    func claim(
        _ events: [(id: String, event: CustomerEvent)],
        at now: Timestamp = .now
    ) async throws -> [Result<ClaimResult, any Error>] {
        try await requests.write(
            contentsOf: events.map { eventID, event in
                Request(
                    claimID: event.claimID(eventID: eventID),
                    eventID: eventID,
                    // Other publishers can use any text as an id, but a key has a limited length and no NUL.
                    orderID: event.order.id.singleLine(limit: 1_024),
                    rejectionID: Self.rejectionID(of: event, eventID: eventID),
                    kind: event.kind,
                    now: now.milliseconds
                )
            }
        )
    }

    /// The requests concern different events and orders, so none depends on the writes for another.
    private static func claim(_ requests: [Request], in tx: Transaction) throws -> [ClaimResult] {
        let records: ClaimRecords = try ClaimRecords(for: requests, in: tx)
        let decisions: [ClaimDecision] = requests.map { ClaimDecision($0, records) }
        let closings: [Request] = decisions.filter(\.closesOrder).map(\.request)
        var granted: [Claim] = []
        var superseded: [Completion] = []
        for decision in decisions {
            switch decision.result {
            case .granted(let claim): granted.append(claim)
            case .superseded(let result): superseded.append((decision.claim, result))
            case .handled, .claimedElsewhere: break
            }
        }
        try tx.enqueue(sql: SQL.insertClosings(closings.map { [$0.orderID, $0.eventID] }))
        try tx.enqueue(sql: SQL.insertClaims(granted.map { [$0.id, $0.expiresAt, 1, $0.orderID] }))
        if !superseded.isEmpty { try complete(superseded, in: tx) }
        return decisions.map(\.result)
    }

    /// The id that `inventory.rejected` has, or would have, for the order of this event.
    private static func rejectionID(of event: CustomerEvent, eventID: String) -> String {
        let created: String
        switch event {
        case .rejected: return eventID
        case .created: created = eventID
        case .reserved(let event): created = event.createdEventID
        case .canceled(let event): created = event.createdEventID
        case .shipped(let event): created = event.createdEventID
        }
        return UUIDv7(derivedFrom: created, for: Order.Rejected.eventType).description
    }

    /// Renews a claim regularly until the task is cancelled, and returns its current form.
    func keep(_ claim: Claim, renewingEvery interval: Duration = lifetime / 4) async -> Claim {
        var claim = claim
        while (try? await Task.sleep(for: interval)) != nil {
            let expiry = Timestamp.now.milliseconds + Self.lifetime.components.seconds * 1_000
            // If the claim expires, the worker that takes it logs that the message may be sent twice.
            let renewed = try? await database.write { [claim] in
                try $0.execute(
                    sql: "UPDATE notification_claims SET expires_at = \(expiry) WHERE \(sql: SQL.matches(claim))"
                )
            }
            if renewed == 1 { claim.expiresAt = expiry }
        }
        return claim
    }

    /// Writes the receipts after the messages have been sent.
    ///
    /// - Throws: `DatabaseError` if the database was unavailable for any of them. Repeating the call is safe.
    func complete(_ list: [Completion]) async throws -> [Result<Void, any Error>] {
        let results: [Result<Void, any Error>] = try await completions.write(contentsOf: list)
        for case .failure(let error as DatabaseError) in results where error.isOutage { throw error }
        return results
    }

    private static func complete(_ completions: [Completion], in tx: Transaction) throws {
        try tx.enqueue(sql: "DELETE FROM notification_claims WHERE event_id \(in: completions.map(\.claim.id))")
        // If a claim has expired, another instance may have replaced it with a receipt.
        for (claim, result) in completions { try EventReceipts.insert(claim.eventID, result, mayExist: true, in: tx) }
        try ConfirmationChoice.finish(completions.map(\.claim).filter { $0.id != $0.eventID }.map(\.id), in: tx)
    }

    /// Permits the next attempt at once, and marks it as a repeat if the message may have been sent.
    func release(_ claims: [Claim], mayHaveBeenSent: Bool) async throws {
        for result in try await releases.write(contentsOf: claims.map { ($0, mayHaveBeenSent) }) { try result.get() }
    }

    private static func release(_ claim: Claim, mayHaveBeenSent: Bool, in tx: Transaction) throws {
        let change: SQLStatement =
            mayHaveBeenSent || claim.isRepeat
            ? "UPDATE notification_claims SET expires_at = 0"
            : "DELETE FROM notification_claims"
        try tx.enqueue(sql: "\(sql: change) WHERE \(sql: SQL.matches(claim))")
    }

    private enum SQL {
        static func matches(_ claim: Claim) -> SQLStatement {
            "event_id = \(claim.id) AND expires_at = \(claim.expiresAt)"
        }

        static func insertClaims(_ rows: [[any SQLConvertible]]) -> SQLStatement {
            """
            INSERT INTO notification_claims (event_id, expires_at, attempts, order_id) \(rows: rows)
            ON CONFLICT (event_id) DO UPDATE SET
                expires_at = excluded.expires_at, attempts = notification_claims.attempts + 1
            """
        }

        static func insertClosings(_ rows: [[any SQLConvertible]]) -> SQLStatement {
            """
            INSERT INTO notification_closings (order_id, event_id) \(rows: rows)
            ON CONFLICT (order_id) DO UPDATE SET event_id = excluded.event_id
            """
        }
    }
}
