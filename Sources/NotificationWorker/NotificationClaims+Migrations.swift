import ServiceKit

extension NotificationClaims {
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
        Migration(
            "notification-4",
            sql: """
                CREATE TABLE notification_closings (
                    order_id TEXT PRIMARY KEY,
                    event_id TEXT NOT NULL
                ) WITHOUT ROWID;
                ALTER TABLE notification_claims ADD COLUMN order_id TEXT;
                """
        ),
        .comparingBytes("notification-retention-1", in: ["notification_claims", "notification_closings"]),
        // The tables `notification_acceptances` and `notification_refusals` are no longer used.
        Migration(
            "notification-5",
            sql: """
                ALTER TABLE notification_claims ADD COLUMN unknown_outcomes BIGINT NOT NULL DEFAULT 0;
                CREATE TABLE notification_acceptances (transport TEXT PRIMARY KEY, accepted_at BIGINT NOT NULL);
                CREATE TABLE notification_refusals (
                    transport TEXT NOT NULL,
                    recipient_hash BIGINT NOT NULL,
                    refused_at BIGINT NOT NULL,
                    PRIMARY KEY (transport, recipient_hash)
                );
                """
        ),
        Migration(
            "notification-6",
            sql: "CREATE TABLE notification_skips (event_id TEXT PRIMARY KEY, skipped TEXT NOT NULL) WITHOUT ROWID"
        ),
        .comparingBytes("notification-retention-2", in: ["notification_skips"]),
        Migration(
            "notification-7",
            sql: "CREATE TABLE notification_resends (id TEXT PRIMARY KEY, is_sent BIGINT NOT NULL) WITHOUT ROWID"
        ),
        Migration(
            "notification-8",
            sql: """
                CREATE TABLE notification_orders (
                    order_id TEXT NOT NULL,
                    kind TEXT NOT NULL,
                    PRIMARY KEY (order_id, kind)
                ) WITHOUT ROWID
                """
        ),
        .comparingBytes("notification-retention-3", in: ["notification_orders"]),
    ]
}
