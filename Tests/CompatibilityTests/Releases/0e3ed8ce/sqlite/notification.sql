BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2db5e-bfa8-7001-bdaf-a130eb04fe5f','done','Email written to the maildir',1798976749525);
INSERT INTO "event_receipts" VALUES('01a2db5e-c08f-7001-a150-3a85f22b17eb','done','Email written to the maildir',1798976749735);
INSERT INTO "event_receipts" VALUES('01a2db5e-c16a-7001-b00e-c252a478203c','done','Email written to the maildir',1798976749958);
INSERT INTO "event_receipts" VALUES('01a2db5e-c16a-7484-9b3f-84e0bc845ab8','done','Email written to the maildir',1798976749993);
INSERT INTO "event_receipts" VALUES('01a2db5e-c250-7001-ba1e-04de01827cb5','done','Email written to the maildir',1798976750184);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1798976748803);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798976748803);
INSERT INTO "event_subscriptions" VALUES('order.created',1798976748803);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1798976748803);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1798976748803);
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
INSERT INTO "handler_leases" VALUES('inventory.rejected',1798976748818);
INSERT INTO "handler_leases" VALUES('order.canceled',1798976748818);
INSERT INTO "handler_leases" VALUES('order.created',1798976748819);
INSERT INTO "handler_leases" VALUES('order.reserved',1798976748820);
INSERT INTO "handler_leases" VALUES('order.shipped',1798976748820);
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
INSERT INTO "notification_closings" VALUES('01a2db5e-c16a-7000-b42d-213f98b2e07c','01a2db5e-c16a-7484-9b3f-84e0bc845ab8');
CREATE TABLE notification_orders (
    order_id TEXT NOT NULL,
    kind TEXT NOT NULL,
    PRIMARY KEY (order_id, kind)
) WITHOUT ROWID;
INSERT INTO "notification_orders" VALUES('01a2db5e-bfa8-7000-989a-fddd1a2d78a5','order-created');
INSERT INTO "notification_orders" VALUES('01a2db5e-c08f-7000-b74f-8182719e91e5','order-created');
INSERT INTO "notification_orders" VALUES('01a2db5e-c16a-7000-b42d-213f98b2e07c','inventory-rejected');
INSERT INTO "notification_orders" VALUES('01a2db5e-c16a-7000-b42d-213f98b2e07c','order-created');
INSERT INTO "notification_orders" VALUES('01a2db5e-c250-7000-af9e-c5bae834366c','order-created');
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
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-03T11:45:48.353Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-03T11:45:48.364Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-03T11:45:48.364Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-03T11:45:48.381Z');
INSERT INTO "schema_migrations" VALUES('notification-1','2027-01-03T11:45:48.387Z');
INSERT INTO "schema_migrations" VALUES('notification-2','2027-01-03T11:45:48.396Z');
INSERT INTO "schema_migrations" VALUES('notification-3','2027-01-03T11:45:48.397Z');
INSERT INTO "schema_migrations" VALUES('notification-4','2027-01-03T11:45:48.404Z');
INSERT INTO "schema_migrations" VALUES('notification-5','2027-01-03T11:45:48.406Z');
INSERT INTO "schema_migrations" VALUES('notification-6','2027-01-03T11:45:48.414Z');
INSERT INTO "schema_migrations" VALUES('notification-7','2027-01-03T11:45:48.415Z');
INSERT INTO "schema_migrations" VALUES('notification-8','2027-01-03T11:45:48.415Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-1','2027-01-03T11:45:48.404Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-2','2027-01-03T11:45:48.414Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-3','2027-01-03T11:45:48.415Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-03T11:45:48.366Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-03T11:45:48.373Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-03T11:45:48.365Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-03T11:45:48.380Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-03T11:45:48.364Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-03T11:45:48.382Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-03T11:45:48.381Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-03T11:45:48.381Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-03T11:45:48.374Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-03T11:45:48.380Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('notification','inventory.rejected',1798976748818);
INSERT INTO "service_leases" VALUES('notification','order.canceled',1798976748818);
INSERT INTO "service_leases" VALUES('notification','order.created',1798976748820);
INSERT INTO "service_leases" VALUES('notification','order.reserved',1798976748820);
INSERT INTO "service_leases" VALUES('notification','order.shipped',1798976748820);
CREATE TABLE shared_rate_limits (name TEXT PRIMARY KEY, next_us BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE shared_servers (
    name TEXT PRIMARY KEY,
    accepted_ms BIGINT NOT NULL,
    failing_ms BIGINT,
    refused TEXT NOT NULL
) WITHOUT ROWID;
INSERT INTO "shared_servers" VALUES('file',1798976749495,NULL,'');
CREATE INDEX event_timers_by_subject ON event_timers (subject);
CREATE INDEX event_timers_by_type ON event_timers (type, send_ms);
COMMIT;
