BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2c0b0-11a6-7001-a52f-3ebe1057b4f8','done','Email written to the maildir',1798529094143);
INSERT INTO "event_receipts" VALUES('01a2c0b0-11bd-7001-9c19-3c0198e7ad11','done','Email written to the maildir',1798529094221);
INSERT INTO "event_receipts" VALUES('01a2c0b0-11c9-7001-85ad-b344acde0510','done','Email written to the maildir',1798529094196);
INSERT INTO "event_receipts" VALUES('01a2c0b0-11e9-7001-b661-4e021d3bf45a','done','Email written to the maildir',1798529094246);
INSERT INTO "event_receipts" VALUES('01a2c0b0-1208-7001-9b2a-11fa5d2f54ac','done','Email written to the maildir',1798529094282);
INSERT INTO "event_receipts" VALUES('01a2c0b0-1248-7001-87dd-f6d31648718e','done','Email written to the maildir',1798529094322);
INSERT INTO "event_receipts" VALUES('01a2c0b0-1289-7001-ac81-bf11f8ef5ef5','done','Email written to the maildir',1798529094363);
INSERT INTO "event_receipts" VALUES('01a2c0b0-12b2-7001-970f-fa95abae7a91','done','Email written to the maildir',1798529094389);
INSERT INTO "event_receipts" VALUES('01a2c0b0-12c8-7000-93cd-c6cce289ebb7','done','Email written to the maildir',1798529094415);
INSERT INTO "event_receipts" VALUES('01a2c0b0-12e1-7001-8a62-25af457ddbd2','done','Email written to the maildir',1798529094458);
INSERT INTO "event_receipts" VALUES('01a2c0b0-12f4-7001-97a4-7246d6d747e6','done','Email written to the maildir',1798529094467);
INSERT INTO "event_receipts" VALUES('01a2c0b0-1307-7001-b233-0846fdf98e80','done','Email written to the maildir',1798529094497);
INSERT INTO "event_receipts" VALUES('01a2c0b0-131e-7001-b10b-282efd1d6cab','done','Email written to the maildir',1798529094509);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1798529093634);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798529093634);
INSERT INTO "event_subscriptions" VALUES('order.created',1798529093634);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1798529093634);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1798529093634);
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
CREATE TABLE notification_orders (
    order_id TEXT NOT NULL,
    kind TEXT NOT NULL,
    PRIMARY KEY (order_id, kind)
) WITHOUT ROWID;
INSERT INTO "notification_orders" VALUES('01a2c0b0-11a6-7000-b303-c9b4c2c3ada1','order-created');
INSERT INTO "notification_orders" VALUES('01a2c0b0-11bd-7000-9ed1-68e9cce2d4db','order-created');
INSERT INTO "notification_orders" VALUES('01a2c0b0-11c9-7000-8549-29522eae02ed','order-created');
INSERT INTO "notification_orders" VALUES('01a2c0b0-11e9-7000-afdd-808c61b0308a','order-created');
INSERT INTO "notification_orders" VALUES('01a2c0b0-1208-7000-9be3-8d84f00ec6a0','order-created');
INSERT INTO "notification_orders" VALUES('01a2c0b0-1248-7000-b466-02ee11ce5fa1','order-created');
INSERT INTO "notification_orders" VALUES('01a2c0b0-1289-7000-aa57-7bd8d67a0484','order-created');
INSERT INTO "notification_orders" VALUES('01a2c0b0-12b2-7000-8abe-557bda0d5599','order-created');
INSERT INTO "notification_orders" VALUES('01a2c0b0-12c6-7000-88ae-254877b6ac07','order-created');
INSERT INTO "notification_orders" VALUES('01a2c0b0-12e1-7000-815e-dbe105329f8b','order-created');
INSERT INTO "notification_orders" VALUES('01a2c0b0-12f4-7000-b550-07d3f7e62a0b','order-created');
INSERT INTO "notification_orders" VALUES('01a2c0b0-1307-7000-8dfd-92b08a7706ec','order-created');
INSERT INTO "notification_orders" VALUES('01a2c0b0-131e-7000-9ba3-c4a7e87ab6de','order-created');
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
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2026-12-29T07:24:53.292Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2026-12-29T07:24:53.294Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2026-12-29T07:24:53.294Z');
INSERT INTO "schema_migrations" VALUES('notification-1','2026-12-29T07:24:53.299Z');
INSERT INTO "schema_migrations" VALUES('notification-2','2026-12-29T07:24:53.307Z');
INSERT INTO "schema_migrations" VALUES('notification-3','2026-12-29T07:24:53.310Z');
INSERT INTO "schema_migrations" VALUES('notification-4','2026-12-29T07:24:53.311Z');
INSERT INTO "schema_migrations" VALUES('notification-5','2026-12-29T07:24:53.312Z');
INSERT INTO "schema_migrations" VALUES('notification-6','2026-12-29T07:24:53.315Z');
INSERT INTO "schema_migrations" VALUES('notification-7','2026-12-29T07:24:53.315Z');
INSERT INTO "schema_migrations" VALUES('notification-8','2026-12-29T07:24:53.315Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-1','2026-12-29T07:24:53.311Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-2','2026-12-29T07:24:53.315Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-3','2026-12-29T07:24:53.317Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2026-12-29T07:24:53.295Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-29T07:24:53.296Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-29T07:24:53.295Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2026-12-29T07:24:53.298Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-29T07:24:53.294Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2026-12-29T07:24:53.298Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2026-12-29T07:24:53.298Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2026-12-29T07:24:53.297Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2026-12-29T07:24:53.297Z');
CREATE TABLE shared_rate_limits (name TEXT PRIMARY KEY, next_us BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE shared_servers (
    name TEXT PRIMARY KEY,
    accepted_ms BIGINT NOT NULL,
    failing_ms BIGINT,
    refused TEXT NOT NULL
) WITHOUT ROWID;
INSERT INTO "shared_servers" VALUES('file',1798529094079,NULL,'');
CREATE INDEX event_timers_by_subject ON event_timers (subject);
CREATE INDEX event_timers_by_type ON event_timers (type, send_ms);
COMMIT;
