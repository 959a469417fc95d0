import OrderEvents
import ServiceKit

/// Decides whether `order.created` or `order.reserved` causes the confirmation of an order.
///
/// An instance skips the event that its `notification.confirm` does not name, and records that. It does not skip an
/// event if the other one was skipped, so no confirmation is lost when the setting changes or differs between
/// instances. If neither is skipped, ``NotificationClaims`` permits one message.
struct ConfirmationChoice: Sendable {
    enum Trigger: String, CaseIterable, Sendable {
        case created, reserved

        /// The result of the other event.
        var skipped: HandlerResult {
            .done(UnsentMessage.skipped.result(because: "the confirmation follows order.\(rawValue)"))
        }
    }

    private struct Request {
        let eventID: String
        let createdEventID: String
        let trigger: Trigger
    }

    private let setting: Trigger
    private let requests: BatchedWrite<Request, HandlerResult?>

    init(_ setting: Trigger, database: Database) {
        self.setting = setting
        requests = BatchedWrite(database, keys: { [$0.eventID, $0.createdEventID] }) { requests, tx in
            try Self.skip(requests, with: setting.skipped, in: tx)
        }
    }

    /// Whether this is the one of `order.created` and `order.reserved` that `notification.confirm` does not name.
    func maySkip(_ event: CustomerEvent) -> Bool { event.trigger != nil && event.trigger != setting }

    /// Returns the result in each event's receipt, or nil if the event may need a message.
    ///
    /// - Parameter events: Only those for which ``maySkip(_:)`` is true.
    func skip(_ events: [(id: String, event: CustomerEvent)]) async throws -> [Result<HandlerResult?, any Error>] {
        let trigger: Trigger = setting == .created ? .reserved : .created
        return try await requests.write(
            contentsOf: events.map { Request(eventID: $0, createdEventID: $1.claimID(eventID: $0), trigger: trigger) }
        )
    }

    private static func skip(
        _ requests: [Request],
        with result: HandlerResult,
        in tx: Transaction
    ) throws -> [HandlerResult?] {
        let created: [String] = requests.map(\.createdEventID)
        let rows = try tx.query(together: [
            EventReceipts.select(requests.map(\.eventID) + created), select(created),
            "SELECT event_id FROM notification_claims WHERE event_id \(in: created)",
        ])
        let receipts = try EventReceipts(rows[0])
        let skipped = try rows[1].keyed(by: "event_id") { try $0.text("skipped") }
        let claimed = try rows[2].keyed(by: "event_id") { _ in true }
        var newRows: [[any SQLConvertible]] = []
        let results: [HandlerResult?] = try requests.map { request in
            let created: String = request.createdEventID
            if let earlier = receipts.settledResult(of: request.eventID) { return earlier }
            if let other = skipped[created] {
                guard other == request.trigger.rawValue else { return nil }
            } else if receipts[created] == nil {
                // An attempt from before the change of the setting continues, with the same Message-ID.
                if request.trigger == .created, claimed[created] != nil { return nil }
                newRows.append([created, request.trigger.rawValue])
            }
            try EventReceipts.insert(request.eventID, result, in: tx)
            return result
        }
        try tx.enqueue(sql: "INSERT INTO notification_skips (event_id, skipped) \(rows: newRows)")
        return results
    }

    /// The query for the `Trigger` that was skipped, by the id of `order.created`.
    static func select(_ createdEventIDs: [String]) -> SQLStatement {
        "SELECT event_id, skipped FROM notification_skips WHERE event_id \(in: createdEventIDs)"
    }

    /// Prevents further confirmations after `order.reserved` is finished, even if `order.created` arrives later.
    static func finish(_ createdEventIDs: [String], in tx: Transaction) throws {
        guard !createdEventIDs.isEmpty else { return }
        try tx.enqueue(sql: "DELETE FROM notification_skips WHERE event_id \(in: createdEventIDs)")
        for id in createdEventIDs { try EventReceipts.insert(id, Trigger.reserved.skipped, mayExist: true, in: tx) }
    }
}
