BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2d76d-683d-7001-b958-3a41fccbd339','done','Email written to the maildir',1798910601321);
INSERT INTO "event_receipts" VALUES('01a2d76d-6935-7001-af99-b9865e91f063','done','Email written to the maildir',1798910601564);
INSERT INTO "event_receipts" VALUES('01a2d76d-6a28-7001-9b40-8fd36417b2d1','done','Email written to the maildir',1798910601798);
INSERT INTO "event_receipts" VALUES('01a2d76d-6a28-76a6-9896-2e0881dc22c2','done','Email written to the maildir',1798910601847);
INSERT INTO "event_receipts" VALUES('01a2d76d-6b2a-7001-9594-c0dd6d3a5d0d','done','Email written to the maildir',1798910602071);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1798910600648);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798910600648);
INSERT INTO "event_subscriptions" VALUES('order.created',1798910600648);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1798910600648);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1798910600648);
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
INSERT INTO "handler_leases" VALUES('inventory.rejected',1798910600673);
INSERT INTO "handler_leases" VALUES('order.canceled',1798910600673);
INSERT INTO "handler_leases" VALUES('order.created',1798910600673);
INSERT INTO "handler_leases" VALUES('order.reserved',1798910600673);
INSERT INTO "handler_leases" VALUES('order.shipped',1798910600673);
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
INSERT INTO "notification_closings" VALUES('01a2d76d-6a28-7000-bf15-1b4fc5f81cf2','01a2d76d-6a28-76a6-9896-2e0881dc22c2');
CREATE TABLE notification_orders (
    order_id TEXT NOT NULL,
    kind TEXT NOT NULL,
    PRIMARY KEY (order_id, kind)
) WITHOUT ROWID;
INSERT INTO "notification_orders" VALUES('01a2d76d-683d-7000-92d0-bc7cd89fe5f1','order-created');
INSERT INTO "notification_orders" VALUES('01a2d76d-6935-7000-bf15-262c2f741932','order-created');
INSERT INTO "notification_orders" VALUES('01a2d76d-6a28-7000-bf15-1b4fc5f81cf2','inventory-rejected');
INSERT INTO "notification_orders" VALUES('01a2d76d-6a28-7000-bf15-1b4fc5f81cf2','order-created');
INSERT INTO "notification_orders" VALUES('01a2d76d-6b2a-7000-a387-d39200f97130','order-created');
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
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-02T17:23:20.193Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-02T17:23:20.207Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-02T17:23:20.207Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-02T17:23:20.222Z');
INSERT INTO "schema_migrations" VALUES('notification-1','2027-01-02T17:23:20.224Z');
INSERT INTO "schema_migrations" VALUES('notification-2','2027-01-02T17:23:20.246Z');
INSERT INTO "schema_migrations" VALUES('notification-3','2027-01-02T17:23:20.257Z');
INSERT INTO "schema_migrations" VALUES('notification-4','2027-01-02T17:23:20.259Z');
INSERT INTO "schema_migrations" VALUES('notification-5','2027-01-02T17:23:20.260Z');
INSERT INTO "schema_migrations" VALUES('notification-6','2027-01-02T17:23:20.261Z');
INSERT INTO "schema_migrations" VALUES('notification-7','2027-01-02T17:23:20.274Z');
INSERT INTO "schema_migrations" VALUES('notification-8','2027-01-02T17:23:20.275Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-1','2027-01-02T17:23:20.259Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-2','2027-01-02T17:23:20.273Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-3','2027-01-02T17:23:20.275Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-02T17:23:20.217Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-02T17:23:20.218Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-02T17:23:20.208Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-02T17:23:20.220Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-02T17:23:20.207Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-02T17:23:20.223Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-02T17:23:20.221Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-02T17:23:20.220Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-02T17:23:20.219Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-02T17:23:20.219Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('notification','inventory.rejected',1798910600673);
INSERT INTO "service_leases" VALUES('notification','order.canceled',1798910600673);
INSERT INTO "service_leases" VALUES('notification','order.created',1798910600673);
INSERT INTO "service_leases" VALUES('notification','order.reserved',1798910600673);
INSERT INTO "service_leases" VALUES('notification','order.shipped',1798910600673);
CREATE TABLE shared_rate_limits (name TEXT PRIMARY KEY, next_us BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE shared_servers (
    name TEXT PRIMARY KEY,
    accepted_ms BIGINT NOT NULL,
    failing_ms BIGINT,
    refused TEXT NOT NULL
) WITHOUT ROWID;
INSERT INTO "shared_servers" VALUES('file',1798910601290,NULL,'');
CREATE INDEX event_timers_by_subject ON event_timers (subject);
CREATE INDEX event_timers_by_type ON event_timers (type, send_ms);
COMMIT;
