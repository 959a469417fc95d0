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
INSERT INTO fulfillment.event_receipts VALUES ('01a2c087-78d6-7001-93cb-fd39e1b91822', 'done', 'Waiting for the payment until 2026-12-29T06:41:33.494Z', 1798526433540);
INSERT INTO fulfillment.event_receipts VALUES ('01a2c087-78fa-7001-879d-09b9477fa6cb', 'done', 'Waiting for the payment until 2026-12-29T06:41:33.530Z', 1798526433573);
INSERT INTO fulfillment.event_receipts VALUES ('01a2c087-78d6-7fff-9022-df1614b8d767', 'done', 'Reserved', 1798526433639);
INSERT INTO fulfillment.event_receipts VALUES ('01a2c087-78fa-7fff-9848-0f5308568bc8', 'done', 'Reserved', 1798526433685);
INSERT INTO fulfillment.event_subscriptions VALUES ('fulfillment.booking', 1798526432052);
INSERT INTO fulfillment.event_subscriptions VALUES ('fulfillment.check', 1798526432052);
INSERT INTO fulfillment.event_subscriptions VALUES ('fulfillment.deadline', 1798526432052);
INSERT INTO fulfillment.event_subscriptions VALUES ('fulfillment.shipment', 1798526432052);
INSERT INTO fulfillment.event_subscriptions VALUES ('inventory.rejected', 1798526432052);
INSERT INTO fulfillment.event_subscriptions VALUES ('order.canceled', 1798526432052);
INSERT INTO fulfillment.event_subscriptions VALUES ('order.created', 1798526432052);
INSERT INTO fulfillment.event_subscriptions VALUES ('order.reserved', 1798526432052);
INSERT INTO fulfillment.event_subscriptions VALUES ('order.shipped', 1798526432052);
INSERT INTO fulfillment.event_subscriptions VALUES ('payment.completed', 1798526432052);
INSERT INTO fulfillment.event_subscriptions VALUES ('payment.refunded', 1798526432052);
INSERT INTO fulfillment.event_timers VALUES ('01a2c088-6336-7769-b7a0-33e4b16c3a09', 'fulfillment.deadline', '01a2c087-78d6-7000-bf86-31d28ea38aa4', 1, '01a2c087-78d6-7000-bf86-31d28ea38aa4', NULL, '{"dueAt":"2026-12-29T06:41:33.494Z","orderID":"01a2c087-78d6-7000-bf86-31d28ea38aa4"}', 1798526493494, 1798526493494);
INSERT INTO fulfillment.event_timers VALUES ('01a2c088-635a-7e6e-b5bc-4b21c71f64d3', 'fulfillment.deadline', '01a2c087-78fa-7000-9480-77135815ee41', 1, '01a2c087-78fa-7000-9480-77135815ee41', NULL, '{"dueAt":"2026-12-29T06:41:33.530Z","orderID":"01a2c087-78fa-7000-9480-77135815ee41"}', 1798526493530, 1798526493530);
INSERT INTO fulfillment.fulfillments VALUES ('01a2c087-78d6-7000-bf86-31d28ea38aa4', 1, 0, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2c087-78fa-7000-9480-77135815ee41', 1, 0, 0, NULL, 0, NULL);
INSERT INTO fulfillment.schema_migrations VALUES ('event-receipts-1', '2026-12-29 06:40:31.703353+00');
INSERT INTO fulfillment.schema_migrations VALUES ('event-receipts-2', '2026-12-29 06:40:31.703353+00');
INSERT INTO fulfillment.schema_migrations VALUES ('event-receipts-3', '2026-12-29 06:40:31.703353+00');
INSERT INTO fulfillment.schema_migrations VALUES ('retention-horizons-1', '2026-12-29 06:40:31.703353+00');
INSERT INTO fulfillment.schema_migrations VALUES ('poison-messages-1', '2026-12-29 06:40:31.703353+00');
INSERT INTO fulfillment.schema_migrations VALUES ('outbox-1', '2026-12-29 06:40:31.703353+00');
INSERT INTO fulfillment.schema_migrations VALUES ('outbox-size-1', '2026-12-29 06:40:31.703353+00');
INSERT INTO fulfillment.schema_migrations VALUES ('timers-1', '2026-12-29 06:40:31.703353+00');
INSERT INTO fulfillment.schema_migrations VALUES ('timers-2', '2026-12-29 06:40:31.703353+00');
INSERT INTO fulfillment.schema_migrations VALUES ('rate-limits-1', '2026-12-29 06:40:31.703353+00');
INSERT INTO fulfillment.schema_migrations VALUES ('subscriptions-1', '2026-12-29 06:40:31.703353+00');
INSERT INTO fulfillment.schema_migrations VALUES ('shared-servers-1', '2026-12-29 06:40:31.703353+00');
INSERT INTO fulfillment.schema_migrations VALUES ('fulfillment-1', '2026-12-29 06:40:31.703353+00');
INSERT INTO fulfillment.schema_migrations VALUES ('fulfillment-2', '2026-12-29 06:40:31.703353+00');
INSERT INTO fulfillment.schema_migrations VALUES ('fulfillment-3', '2026-12-29 06:40:31.703353+00');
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
