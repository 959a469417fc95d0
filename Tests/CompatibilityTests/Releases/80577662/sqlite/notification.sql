BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2d4a8-4bcd-7001-87d4-f1098e16fcf4','done','Email written to the maildir',1798864129014);
INSERT INTO "event_receipts" VALUES('01a2d4a8-4ca8-7001-91d8-76fffce7975a','done','Email written to the maildir',1798864129211);
INSERT INTO "event_receipts" VALUES('01a2d4a8-4d88-7001-b69d-fd09689d3522','done','Email written to the maildir',1798864129441);
INSERT INTO "event_receipts" VALUES('01a2d4a8-4d88-71cc-9cbd-73260dcbfaa2','done','Email written to the maildir',1798864129471);
INSERT INTO "event_receipts" VALUES('01a2d4a8-4e70-7001-911c-6887464ad797','done','Email written to the maildir',1798864129671);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1798864128435);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798864128435);
INSERT INTO "event_subscriptions" VALUES('order.created',1798864128435);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1798864128435);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1798864128435);
CREATE TABLE event_timers (
    id TEXT PRIMARY KEY,
    type TEXT NOT NULL,
    key TEXT NOT NULL,
    version BIGINT NOT NULL,
    subject TEXT NOT NULL,
    traceparent TEXT,
    body TEXT NOT NULL,
    due_ms BIGINT NOT NULL,
    send_ms BIGINT,
    UNIQUE (type, key)
);
CREATE TABLE events (
    id TEXT PRIMARY KEY,
    at_ms BIGINT NOT NULL,
    type TEXT NOT NULL,
    version BIGINT NOT NULL,
    source TEXT NOT NULL,
    subject TEXT NOT NULL,
    traceparent TEXT,
    body TEXT NOT NULL
) WITHOUT ROWID;
CREATE TABLE handler_leases (type TEXT PRIMARY KEY, renewed_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "handler_leases" VALUES('inventory.rejected',1798864128445);
INSERT INTO "handler_leases" VALUES('order.canceled',1798864128445);
INSERT INTO "handler_leases" VALUES('order.created',1798864128445);
INSERT INTO "handler_leases" VALUES('order.reserved',1798864128445);
INSERT INTO "handler_leases" VALUES('order.shipped',1798864128445);
CREATE TABLE instances (
    id TEXT PRIMARY KEY,
    seen_ms BIGINT NOT NULL
) WITHOUT ROWID;
CREATE TABLE notification_acceptances (transport TEXT PRIMARY KEY, accepted_at BIGINT NOT NULL);
CREATE TABLE notification_claims (
    event_id TEXT PRIMARY KEY,
    expires_at BIGINT NOT NULL,
    attempts BIGINT NOT NULL
, order_id TEXT, unknown_outcomes BIGINT NOT NULL DEFAULT 0);
CREATE TABLE notification_closings (
    order_id TEXT PRIMARY KEY,
    event_id TEXT NOT NULL
) WITHOUT ROWID;
INSERT INTO "notification_closings" VALUES('01a2d4a8-4d88-7000-9ec2-564a8d7fc803','01a2d4a8-4d88-71cc-9cbd-73260dcbfaa2');
CREATE TABLE notification_orders (
    order_id TEXT NOT NULL,
    kind TEXT NOT NULL,
    PRIMARY KEY (order_id, kind)
) WITHOUT ROWID;
INSERT INTO "notification_orders" VALUES('01a2d4a8-4bcd-7000-92bb-d56ca821114b','order-created');
INSERT INTO "notification_orders" VALUES('01a2d4a8-4ca8-7000-8ccc-a4f0835d9964','order-created');
INSERT INTO "notification_orders" VALUES('01a2d4a8-4d88-7000-9ec2-564a8d7fc803','inventory-rejected');
INSERT INTO "notification_orders" VALUES('01a2d4a8-4d88-7000-9ec2-564a8d7fc803','order-created');
INSERT INTO "notification_orders" VALUES('01a2d4a8-4e70-7000-9c4a-e2f9f1449ddd','order-created');
CREATE TABLE notification_refusals (
    transport TEXT NOT NULL,
    recipient_hash BIGINT NOT NULL,
    refused_at BIGINT NOT NULL,
    PRIMARY KEY (transport, recipient_hash)
);
CREATE TABLE notification_resends (id TEXT PRIMARY KEY, is_sent BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE notification_skips (event_id TEXT PRIMARY KEY, skipped TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE outbox (
    event_id TEXT PRIMARY KEY,
    at_ms BIGINT NOT NULL,
    owner TEXT NOT NULL
, body_size BIGINT NOT NULL DEFAULT 0) WITHOUT ROWID;
CREATE TABLE possible_poison_messages (event_id TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-02T04:28:48.146Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-02T04:28:48.148Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-02T04:28:48.148Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-02T04:28:48.157Z');
INSERT INTO "schema_migrations" VALUES('notification-1','2027-01-02T04:28:48.157Z');
INSERT INTO "schema_migrations" VALUES('notification-2','2027-01-02T04:28:48.159Z');
INSERT INTO "schema_migrations" VALUES('notification-3','2027-01-02T04:28:48.160Z');
INSERT INTO "schema_migrations" VALUES('notification-4','2027-01-02T04:28:48.161Z');
INSERT INTO "schema_migrations" VALUES('notification-5','2027-01-02T04:28:48.162Z');
INSERT INTO "schema_migrations" VALUES('notification-6','2027-01-02T04:28:48.162Z');
INSERT INTO "schema_migrations" VALUES('notification-7','2027-01-02T04:28:48.162Z');
INSERT INTO "schema_migrations" VALUES('notification-8','2027-01-02T04:28:48.162Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-1','2027-01-02T04:28:48.161Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-2','2027-01-02T04:28:48.162Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-3','2027-01-02T04:28:48.163Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-02T04:28:48.151Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-02T04:28:48.151Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-02T04:28:48.150Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-02T04:28:48.153Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-02T04:28:48.148Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-02T04:28:48.157Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-02T04:28:48.156Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-02T04:28:48.153Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-02T04:28:48.151Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-02T04:28:48.152Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('notification','inventory.rejected',1798864128445);
INSERT INTO "service_leases" VALUES('notification','order.canceled',1798864128445);
INSERT INTO "service_leases" VALUES('notification','order.created',1798864128445);
INSERT INTO "service_leases" VALUES('notification','order.reserved',1798864128445);
INSERT INTO "service_leases" VALUES('notification','order.shipped',1798864128445);
CREATE TABLE shared_rate_limits (name TEXT PRIMARY KEY, next_us BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE shared_servers (
    name TEXT PRIMARY KEY,
    accepted_ms BIGINT NOT NULL,
    failing_ms BIGINT,
    refused TEXT NOT NULL
) WITHOUT ROWID;
INSERT INTO "shared_servers" VALUES('file',1798864128983,NULL,'');
CREATE INDEX event_timers_by_subject ON event_timers (subject);
CREATE INDEX event_timers_by_type ON event_timers (type, send_ms);
COMMIT;
