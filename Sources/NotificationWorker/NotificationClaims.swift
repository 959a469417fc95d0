import OrderEvents
import ServiceKit

/// Ensures that only one instance at a time sends the message about an event.
///
/// An email is outside the database, so the receipt of its event cannot be written in the transaction of the effect.
/// Instead, an instance claims the event before it sends the message, and replaces the claim with the receipt
/// afterwards.
struct NotificationClaims: Sendable {
    struct Claim: Equatable, Sendable {
        let eventID: String
        /// Milliseconds since 1970; also distinguishes this claim from later ones of the same event.
        let expiresAt: Int64
        /// Whether an earlier attempt may have sent the message.
        let isRepeat: Bool
    }

    enum ClaimResult: Equatable, Sendable {
        case granted(Claim)
        /// The message was sent before, with this result.
        case handled(HandlerResult)
        /// Another instance is sending the message, or crashed while sending it. Its claim expires after this time.
        case claimedElsewhere(Duration)
    }

    /// Longer than any attempt to send a message; see `smtp.timeout` and `webhook.timeout`.
    static let lifetime = Duration.seconds(60)
    /// A claim that expires later than the lifetime and this time from now is from before the clock was set back.
    private static let clockTolerance = Duration.seconds(600)

    let database: Database

    func claim(_ eventID: String, at now: Timestamp = .now) async throws -> ClaimResult {
        let lifetime = Self.lifetime.milliseconds
        let expiresAt = now.milliseconds + lifetime
        return try await database.write { tx in
            if let result = try EventReceipts.result(of: eventID, in: tx) { return .handled(result) }
            let inserted = try tx.execute(
                """
                INSERT INTO notification_claims (event_id, expires_at, attempts) VALUES ($1, $2, 1)
                ON CONFLICT DO NOTHING
                """,
                [.text(eventID), .integer(expiresAt)]
            )
            if inserted == 1 { return .granted(Claim(eventID: eventID, expiresAt: expiresAt, isRepeat: false)) }

            let sql = "SELECT expires_at FROM notification_claims WHERE event_id = $1"
            let remaining = try (tx.queryOne(sql, [.text(eventID)])?.integer("expires_at") ?? 0) - now.milliseconds
            if remaining > 0, remaining <= lifetime + Self.clockTolerance.milliseconds {
                return .claimedElsewhere(.milliseconds(min(remaining, lifetime)))
            }
            try tx.execute(
                "UPDATE notification_claims SET expires_at = $2, attempts = attempts + 1 WHERE event_id = $1",
                [.text(eventID), .integer(expiresAt)]
            )
            return .granted(Claim(eventID: eventID, expiresAt: expiresAt, isRepeat: true))
        }
    }

    /// Writes the receipt after the message has been sent.
    func complete(_ claim: Claim, _ result: HandlerResult) async throws {
        try await database.write { tx in
            let deleted = try tx.execute("DELETE FROM notification_claims WHERE event_id = $1", [.text(claim.eventID)])
            // If the claim has expired, another instance may have replaced it with a receipt.
            if deleted == 0, try EventReceipts.result(of: claim.eventID, in: tx) != nil { return }
            try EventReceipts.insert(claim.eventID, result, in: tx)
        }
    }

    /// Permits the next attempt at once, and marks it as a repeat if the message may have been sent.
    func release(_ claim: Claim, mayHaveBeenSent: Bool) async throws {
        let change =
            mayHaveBeenSent ? "UPDATE notification_claims SET expires_at = 0" : "DELETE FROM notification_claims"
        _ = try await database.write { tx in
            try tx.execute(
                "\(change) WHERE event_id = $1 AND expires_at = $2",
                [.text(claim.eventID), .integer(claim.expiresAt)]
            )
        }
    }

    /// Migrations that need the table of ``EventReceipts``.
    static let migrations = [
        Migration(
            "notification-1",
            sql: """
                CREATE TABLE notifications (
                    event_id TEXT PRIMARY KEY,
                    state TEXT NOT NULL CHECK (state IN ('sending', 'sent')),
                    claim TEXT NOT NULL,
                    changed_at INTEGER NOT NULL
                );
                """
        ),
        // SQLite cannot change a CHECK in place.
        Migration(
            "notification-2",
            sql: """
                CREATE TABLE notifications_2 (
                    event_id TEXT PRIMARY KEY,
                    state TEXT NOT NULL CHECK (state IN ('sending', 'unknown', 'sent')),
                    claim TEXT NOT NULL,
                    changed_at INTEGER NOT NULL
                );
                INSERT INTO notifications_2 SELECT event_id, state, claim, changed_at FROM notifications;
                DROP TABLE notifications;
                ALTER TABLE notifications_2 RENAME TO notifications;
                """
        ),
        Migration(
            "notification-3",
            sql: """
                CREATE TABLE notification_claims (
                    event_id TEXT PRIMARY KEY,
                    expires_at BIGINT NOT NULL,
                    attempts BIGINT NOT NULL
                );
                INSERT INTO notification_claims
                    SELECT event_id, CASE state WHEN 'sending' THEN changed_at + 60000 ELSE 0 END, 1
                    FROM notifications WHERE state <> 'sent';
                INSERT INTO event_receipts (event_id, state, detail, handled_at)
                    SELECT event_id, 'done', NULL, changed_at FROM notifications WHERE state = 'sent';
                DROP TABLE notifications;
                """
        ),
    ]
}
