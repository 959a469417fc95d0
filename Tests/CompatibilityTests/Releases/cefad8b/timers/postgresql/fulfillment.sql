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
    ended_by text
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
INSERT INTO fulfillment.event_receipts VALUES ('01a2bbb0-21ce-7001-9838-b71dd20f7c4f', 'done', 'Waiting for the payment until 2026-12-28T08:07:52.110Z', 1798445212167);
INSERT INTO fulfillment.event_receipts VALUES ('01a2bbb0-21dc-7001-9ec2-e9e9b4349f57', 'done', 'Waiting for the payment until 2026-12-28T08:07:52.124Z', 1798445212195);
INSERT INTO fulfillment.event_receipts VALUES ('01a2bbb0-21ce-7fff-8028-0ed84e853f4a', 'done', 'Reserved', 1798445212218);
INSERT INTO fulfillment.event_receipts VALUES ('01a2bbb0-21dc-7fff-a13e-1561c7ac0ea3', 'done', 'Reserved', 1798445212271);
INSERT INTO fulfillment.event_subscriptions VALUES ('fulfillment.booking', 1798445211348);
INSERT INTO fulfillment.event_subscriptions VALUES ('fulfillment.deadline', 1798445211348);
INSERT INTO fulfillment.event_subscriptions VALUES ('fulfillment.shipment', 1798445211348);
INSERT INTO fulfillment.event_subscriptions VALUES ('inventory.rejected', 1798445211348);
INSERT INTO fulfillment.event_subscriptions VALUES ('order.canceled', 1798445211348);
INSERT INTO fulfillment.event_subscriptions VALUES ('order.created', 1798445211348);
INSERT INTO fulfillment.event_subscriptions VALUES ('order.reserved', 1798445211348);
INSERT INTO fulfillment.event_subscriptions VALUES ('order.shipped', 1798445211348);
INSERT INTO fulfillment.event_subscriptions VALUES ('payment.completed', 1798445211348);
INSERT INTO fulfillment.event_timers VALUES ('01a2bbb1-0c2e-78f6-bca6-51f6b127a7ff', 'fulfillment.deadline', '01a2bbb0-21ce-7000-8d89-f8b1c132aecb', 1, '01a2bbb0-21ce-7000-8d89-f8b1c132aecb', NULL, '{"orderID":"01a2bbb0-21ce-7000-8d89-f8b1c132aecb"}', 1798445272110, 1798445272110);
INSERT INTO fulfillment.event_timers VALUES ('01a2bbb1-0c3c-72ec-acd2-aac4970a5aac', 'fulfillment.deadline', '01a2bbb0-21dc-7000-9c9e-ec7e048de9b9', 1, '01a2bbb0-21dc-7000-9c9e-ec7e048de9b9', NULL, '{"orderID":"01a2bbb0-21dc-7000-9c9e-ec7e048de9b9"}', 1798445272124, 1798445272124);
INSERT INTO fulfillment.fulfillments VALUES ('01a2bbb0-21ce-7000-8d89-f8b1c132aecb', 1, 0, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2bbb0-21dc-7000-9c9e-ec7e048de9b9', 1, 0, 0, NULL);
INSERT INTO fulfillment.schema_migrations VALUES ('event-receipts-1', '2026-12-28 08:06:51.123084+00');
INSERT INTO fulfillment.schema_migrations VALUES ('event-receipts-2', '2026-12-28 08:06:51.123084+00');
INSERT INTO fulfillment.schema_migrations VALUES ('event-receipts-3', '2026-12-28 08:06:51.123084+00');
INSERT INTO fulfillment.schema_migrations VALUES ('retention-horizons-1', '2026-12-28 08:06:51.123084+00');
INSERT INTO fulfillment.schema_migrations VALUES ('poison-messages-1', '2026-12-28 08:06:51.123084+00');
INSERT INTO fulfillment.schema_migrations VALUES ('outbox-1', '2026-12-28 08:06:51.123084+00');
INSERT INTO fulfillment.schema_migrations VALUES ('outbox-size-1', '2026-12-28 08:06:51.123084+00');
INSERT INTO fulfillment.schema_migrations VALUES ('timers-1', '2026-12-28 08:06:51.123084+00');
INSERT INTO fulfillment.schema_migrations VALUES ('rate-limits-1', '2026-12-28 08:06:51.123084+00');
INSERT INTO fulfillment.schema_migrations VALUES ('subscriptions-1', '2026-12-28 08:06:51.123084+00');
INSERT INTO fulfillment.schema_migrations VALUES ('fulfillment-1', '2026-12-28 08:06:51.123084+00');
INSERT INTO fulfillment.schema_migrations VALUES ('fulfillment-2', '2026-12-28 08:06:51.123084+00');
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
CREATE INDEX event_timers_by_subject ON fulfillment.event_timers USING btree (subject);
CREATE INDEX event_timers_by_time ON fulfillment.event_timers USING btree (send_ms);
