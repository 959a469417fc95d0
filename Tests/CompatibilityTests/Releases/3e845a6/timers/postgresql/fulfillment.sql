SELECT pg_catalog.set_config('search_path', '', false);
CREATE SCHEMA fulfillment;
CREATE TABLE fulfillment.event_receipts (
    event_id text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL,
    detail text,
    handled_at bigint NOT NULL,
    CONSTRAINT event_receipts_state_check CHECK ((state = ANY (ARRAY['done'::text, 'rejected'::text])))
);
CREATE TABLE fulfillment.event_subscriptions (
    type text NOT NULL,
    since_ms bigint NOT NULL
);
CREATE TABLE fulfillment.event_timers (
    id text NOT NULL,
    type text NOT NULL,
    key text NOT NULL,
    version bigint NOT NULL,
    subject text NOT NULL,
    traceparent text,
    body text NOT NULL,
    due_ms bigint NOT NULL,
    send_ms bigint
);
CREATE TABLE fulfillment.events (
    id text NOT NULL,
    at_ms bigint NOT NULL,
    type text NOT NULL,
    version bigint NOT NULL,
    source text NOT NULL,
    subject text NOT NULL,
    traceparent text,
    body text NOT NULL
);
CREATE TABLE fulfillment.fulfillments (
    order_id text NOT NULL COLLATE pg_catalog."C",
    is_reserved bigint DEFAULT 0 NOT NULL,
    is_paid bigint DEFAULT 0 NOT NULL,
    is_shipped bigint DEFAULT 0 NOT NULL,
    ended_by text,
    has_booking bigint DEFAULT 0 NOT NULL,
    last_refund text
);
CREATE TABLE fulfillment.instances (
    id text NOT NULL,
    seen_ms bigint NOT NULL
);
CREATE TABLE fulfillment.outbox (
    event_id text NOT NULL,
    at_ms bigint NOT NULL,
    owner text NOT NULL,
    body_size bigint DEFAULT 0 NOT NULL
);
CREATE TABLE fulfillment.possible_poison_messages (
    event_id text NOT NULL
);
CREATE TABLE fulfillment.retention_horizons (
    kind text NOT NULL,
    before_ms bigint NOT NULL
);
CREATE TABLE fulfillment.schema_migrations (
    name text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE fulfillment.shared_rate_limits (
    name text NOT NULL,
    next_us bigint NOT NULL
);
CREATE TABLE fulfillment.shared_servers (
    name text NOT NULL,
    accepted_ms bigint NOT NULL,
    failing_ms bigint,
    refused text NOT NULL
);
INSERT INTO fulfillment.event_receipts VALUES ('01a2c56b-3119-7001-bf60-d8b707249f69', 'done', 'Waiting for the payment until 2026-12-30T05:28:46.201Z', 1798608466252);
INSERT INTO fulfillment.event_receipts VALUES ('01a2c56b-3124-7001-ad15-8598a0e74805', 'done', 'Waiting for the payment until 2026-12-30T05:28:46.212Z', 1798608466272);
INSERT INTO fulfillment.event_receipts VALUES ('01a2c56b-3119-7fff-8ee7-b560d66f383b', 'done', 'Reserved', 1798608466317);
INSERT INTO fulfillment.event_receipts VALUES ('01a2c56b-3124-7fff-8c85-1952ea5da75d', 'done', 'Reserved', 1798608466342);
INSERT INTO fulfillment.event_subscriptions VALUES ('fulfillment.booking', 1798608465057);
INSERT INTO fulfillment.event_subscriptions VALUES ('fulfillment.check', 1798608465057);
INSERT INTO fulfillment.event_subscriptions VALUES ('fulfillment.deadline', 1798608465057);
INSERT INTO fulfillment.event_subscriptions VALUES ('fulfillment.shipment', 1798608465057);
INSERT INTO fulfillment.event_subscriptions VALUES ('inventory.rejected', 1798608465057);
INSERT INTO fulfillment.event_subscriptions VALUES ('order.canceled', 1798608465057);
INSERT INTO fulfillment.event_subscriptions VALUES ('order.created', 1798608465057);
INSERT INTO fulfillment.event_subscriptions VALUES ('order.reserved', 1798608465057);
INSERT INTO fulfillment.event_subscriptions VALUES ('order.shipped', 1798608465057);
INSERT INTO fulfillment.event_subscriptions VALUES ('payment.completed', 1798608465057);
INSERT INTO fulfillment.event_subscriptions VALUES ('payment.refunded', 1798608465057);
INSERT INTO fulfillment.event_timers VALUES ('01a2c56c-1b79-7f1c-ac44-daccb1769fb6', 'fulfillment.deadline', '01a2c56b-3119-7000-b1c3-1f8a3db837c2', 1, '01a2c56b-3119-7000-b1c3-1f8a3db837c2', NULL, '{"dueAt":"2026-12-30T05:28:46.201Z","orderID":"01a2c56b-3119-7000-b1c3-1f8a3db837c2"}', 1798608526201, 1798608526201);
INSERT INTO fulfillment.event_timers VALUES ('01a2c56c-1b84-78c3-9fe3-b1cb50dc4834', 'fulfillment.deadline', '01a2c56b-3124-7000-b3b0-0acbb13e5592', 1, '01a2c56b-3124-7000-b3b0-0acbb13e5592', NULL, '{"dueAt":"2026-12-30T05:28:46.212Z","orderID":"01a2c56b-3124-7000-b3b0-0acbb13e5592"}', 1798608526212, 1798608526212);
INSERT INTO fulfillment.fulfillments VALUES ('01a2c56b-3119-7000-b1c3-1f8a3db837c2', 1, 0, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2c56b-3124-7000-b3b0-0acbb13e5592', 1, 0, 0, NULL, 0, NULL);
INSERT INTO fulfillment.schema_migrations VALUES ('event-receipts-1', '2026-12-30 05:27:44.812341+00');
INSERT INTO fulfillment.schema_migrations VALUES ('event-receipts-2', '2026-12-30 05:27:44.812341+00');
INSERT INTO fulfillment.schema_migrations VALUES ('event-receipts-3', '2026-12-30 05:27:44.812341+00');
INSERT INTO fulfillment.schema_migrations VALUES ('retention-horizons-1', '2026-12-30 05:27:44.812341+00');
INSERT INTO fulfillment.schema_migrations VALUES ('poison-messages-1', '2026-12-30 05:27:44.812341+00');
INSERT INTO fulfillment.schema_migrations VALUES ('outbox-1', '2026-12-30 05:27:44.812341+00');
INSERT INTO fulfillment.schema_migrations VALUES ('outbox-size-1', '2026-12-30 05:27:44.812341+00');
INSERT INTO fulfillment.schema_migrations VALUES ('timers-1', '2026-12-30 05:27:44.812341+00');
INSERT INTO fulfillment.schema_migrations VALUES ('timers-2', '2026-12-30 05:27:44.812341+00');
INSERT INTO fulfillment.schema_migrations VALUES ('rate-limits-1', '2026-12-30 05:27:44.812341+00');
INSERT INTO fulfillment.schema_migrations VALUES ('subscriptions-1', '2026-12-30 05:27:44.812341+00');
INSERT INTO fulfillment.schema_migrations VALUES ('shared-servers-1', '2026-12-30 05:27:44.812341+00');
INSERT INTO fulfillment.schema_migrations VALUES ('fulfillment-1', '2026-12-30 05:27:44.812341+00');
INSERT INTO fulfillment.schema_migrations VALUES ('fulfillment-2', '2026-12-30 05:27:44.812341+00');
INSERT INTO fulfillment.schema_migrations VALUES ('fulfillment-3', '2026-12-30 05:27:44.812341+00');
ALTER TABLE ONLY fulfillment.event_receipts
    ADD CONSTRAINT event_receipts_pkey1 PRIMARY KEY (event_id);
ALTER TABLE ONLY fulfillment.event_subscriptions
    ADD CONSTRAINT event_subscriptions_pkey PRIMARY KEY (type);
ALTER TABLE ONLY fulfillment.event_timers
    ADD CONSTRAINT event_timers_pkey PRIMARY KEY (id);
ALTER TABLE ONLY fulfillment.event_timers
    ADD CONSTRAINT event_timers_type_key_key UNIQUE (type, key);
ALTER TABLE ONLY fulfillment.events
    ADD CONSTRAINT events_pkey PRIMARY KEY (id);
ALTER TABLE ONLY fulfillment.fulfillments
    ADD CONSTRAINT fulfillments_pkey PRIMARY KEY (order_id);
ALTER TABLE ONLY fulfillment.instances
    ADD CONSTRAINT instances_pkey PRIMARY KEY (id);
ALTER TABLE ONLY fulfillment.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY fulfillment.possible_poison_messages
    ADD CONSTRAINT possible_poison_messages_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY fulfillment.retention_horizons
    ADD CONSTRAINT retention_horizons_pkey PRIMARY KEY (kind);
ALTER TABLE ONLY fulfillment.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (name);
ALTER TABLE ONLY fulfillment.shared_rate_limits
    ADD CONSTRAINT shared_rate_limits_pkey PRIMARY KEY (name);
ALTER TABLE ONLY fulfillment.shared_servers
    ADD CONSTRAINT shared_servers_pkey PRIMARY KEY (name);
CREATE INDEX event_timers_by_subject ON fulfillment.event_timers USING btree (subject);
CREATE INDEX event_timers_by_type ON fulfillment.event_timers USING btree (type, send_ms);
