SELECT pg_catalog.set_config('search_path', '', false);
CREATE SCHEMA analytics;
CREATE TABLE analytics.counted_orders (
    order_id text NOT NULL COLLATE pg_catalog."C",
    category text NOT NULL,
    created_ms bigint,
    currency text,
    revenue bigint,
    products text
);
CREATE TABLE analytics.event_receipts (
    event_id text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL,
    detail text,
    handled_at bigint NOT NULL,
    CONSTRAINT event_receipts_state_check CHECK ((state = ANY (ARRAY['done'::text, 'rejected'::text])))
);
CREATE TABLE analytics.event_subscriptions (
    type text NOT NULL,
    since_ms bigint NOT NULL
);
CREATE TABLE analytics.event_timers (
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
CREATE TABLE analytics.events (
    id text NOT NULL,
    at_ms bigint NOT NULL,
    type text NOT NULL,
    version bigint NOT NULL,
    source text NOT NULL,
    subject text NOT NULL,
    traceparent text,
    body text NOT NULL
);
CREATE TABLE analytics.first_orders (
    customer_id text NOT NULL,
    order_id text NOT NULL,
    created_ms bigint NOT NULL
);
CREATE TABLE analytics.instances (
    id text NOT NULL,
    seen_ms bigint NOT NULL
);
CREATE TABLE analytics.order_minutes (
    minute bigint NOT NULL,
    category text NOT NULL,
    currency text NOT NULL,
    orders bigint NOT NULL,
    units bigint NOT NULL,
    revenue bigint NOT NULL
);
CREATE TABLE analytics.order_totals (
    category text NOT NULL,
    currency text NOT NULL,
    orders bigint NOT NULL,
    units bigint NOT NULL,
    revenue bigint NOT NULL,
    CONSTRAINT order_totals_revenue_check CHECK ((revenue <= '3000000000000000000'::bigint))
);
CREATE TABLE analytics.outbox (
    event_id text NOT NULL,
    at_ms bigint NOT NULL,
    owner text NOT NULL,
    body_size bigint DEFAULT 0 NOT NULL
);
CREATE TABLE analytics.possible_poison_messages (
    event_id text NOT NULL
);
CREATE TABLE analytics.product_minutes (
    minute bigint NOT NULL,
    sku text NOT NULL,
    currency text NOT NULL,
    orders bigint NOT NULL,
    units bigint NOT NULL,
    revenue bigint NOT NULL
);
CREATE TABLE analytics.product_totals (
    sku text NOT NULL,
    currency text NOT NULL,
    orders bigint NOT NULL,
    units bigint NOT NULL,
    revenue bigint NOT NULL,
    CONSTRAINT product_totals_revenue_check CHECK ((revenue <= '3000000000000000000'::bigint))
);
CREATE TABLE analytics.retention_horizons (
    kind text NOT NULL,
    before_ms bigint NOT NULL
);
CREATE TABLE analytics.schema_migrations (
    name text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE analytics.shared_rate_limits (
    name text NOT NULL,
    next_us bigint NOT NULL
);
CREATE TABLE analytics.shared_servers (
    name text NOT NULL,
    accepted_ms bigint NOT NULL,
    failing_ms bigint,
    refused text NOT NULL
);
INSERT INTO analytics.counted_orders VALUES ('01a2c0b0-3128-7000-9f9c-2ea317b5adbd', 'first', 1798529102120, 'GBP', 7640, '[["10",2,4900],["12",4,2400]]');
INSERT INTO analytics.counted_orders VALUES ('01a2c0b0-3146-7000-be98-98d821934924', 'repeat', 1798529102150, 'GBP', 7640, '[["10",2,4900],["12",4,2400]]');
INSERT INTO analytics.counted_orders VALUES ('01a2c0b0-3133-7000-926f-9b0cedc6e633', 'repeat', 1798529102131, 'GBP', 7640, '[["10",2,4900],["12",4,2400]]');
INSERT INTO analytics.counted_orders VALUES ('01a2c0b0-3161-7000-9cdd-2ff231b2e239', 'repeat', 1798529102177, 'GBP', 7640, '[["10",2,4900],["12",4,2400]]');
INSERT INTO analytics.counted_orders VALUES ('01a2c0b0-315a-7000-8187-3445f52c61bf', 'repeat', 1798529102170, 'GBP', 7640, '[["10",2,4900],["12",4,2400]]');
INSERT INTO analytics.counted_orders VALUES ('01a2c0b0-31a7-7000-9ccf-4e27dfce154b', 'repeat', 1798529102247, 'GBP', 7640, '[["10",2,4900],["12",4,2400]]');
INSERT INTO analytics.counted_orders VALUES ('01a2c0b0-31b8-7000-8fce-fe8d5477a2e7', 'repeat', 1798529102264, 'GBP', 7640, '[["10",2,4900],["12",4,2400]]');
INSERT INTO analytics.counted_orders VALUES ('01a2c0b0-31cd-7000-b05a-e6832f35df54', 'repeat', 1798529102285, 'GBP', 7640, '[["10",2,4900],["12",4,2400]]');
INSERT INTO analytics.counted_orders VALUES ('01a2c0b0-31dc-7000-ae2b-fbd141c61e5a', 'repeat', 1798529102300, 'GBP', 7640, '[["10",2,4900],["12",4,2400]]');
INSERT INTO analytics.counted_orders VALUES ('01a2c0b0-31f7-7000-8a0a-c7868b4aeed7', 'repeat', 1798529102327, 'GBP', 7640, '[["10",2,4900],["12",4,2400]]');
INSERT INTO analytics.counted_orders VALUES ('01a2c0b0-321c-7000-b20e-2fc0d8ca09e0', 'repeat', 1798529102364, 'GBP', 7640, '[["10",2,4900],["12",4,2400]]');
INSERT INTO analytics.counted_orders VALUES ('01a2c0b0-3244-7000-b857-1915442daa1d', 'repeat', 1798529102404, 'GBP', 7640, '[["10",2,4900],["12",4,2400]]');
INSERT INTO analytics.counted_orders VALUES ('01a2c0b0-3261-7000-ad51-882fc2ef9075', 'repeat', 1798529102433, 'GBP', 7640, '[["10",2,4900],["12",4,2400]]');
INSERT INTO analytics.event_receipts VALUES ('01a2c0b0-3128-7001-ad16-284109f6c021', 'done', 'Counted: the user''s first order', 1798529102158);
INSERT INTO analytics.event_receipts VALUES ('01a2c0b0-3133-7001-b1e6-eef21990b116', 'done', 'Counted: a repeat order', 1798529102194);
INSERT INTO analytics.event_receipts VALUES ('01a2c0b0-3146-7001-8827-d4e896221015', 'done', 'Counted: a repeat order', 1798529102194);
INSERT INTO analytics.event_receipts VALUES ('01a2c0b0-315a-7001-b0bc-0ab82414d528', 'done', 'Counted: a repeat order', 1798529102223);
INSERT INTO analytics.event_receipts VALUES ('01a2c0b0-3161-7001-8718-246d1d274499', 'done', 'Counted: a repeat order', 1798529102223);
INSERT INTO analytics.event_receipts VALUES ('01a2c0b0-31a7-7001-89b0-11c11dc45dcd', 'done', 'Counted: a repeat order', 1798529102283);
INSERT INTO analytics.event_receipts VALUES ('01a2c0b0-31b8-7001-ae3d-d80d6cbe3fd9', 'done', 'Counted: a repeat order', 1798529102303);
INSERT INTO analytics.event_receipts VALUES ('01a2c0b0-31cd-7001-9d83-e1c7ad4cb590', 'done', 'Counted: a repeat order', 1798529102330);
INSERT INTO analytics.event_receipts VALUES ('01a2c0b0-31dc-7001-a39e-5d451e8ac37f', 'done', 'Counted: a repeat order', 1798529102344);
INSERT INTO analytics.event_receipts VALUES ('01a2c0b0-31f7-7001-a282-5e479a9323d7', 'done', 'Counted: a repeat order', 1798529102370);
INSERT INTO analytics.event_receipts VALUES ('01a2c0b0-321c-7001-8c69-e85d1b16d086', 'done', 'Counted: a repeat order', 1798529102396);
INSERT INTO analytics.event_receipts VALUES ('01a2c0b0-3244-7001-9917-eab8494d5c9f', 'done', 'Counted: a repeat order', 1798529102427);
INSERT INTO analytics.event_receipts VALUES ('01a2c0b0-3261-7001-b4ca-981793de2f65', 'done', 'Counted: a repeat order', 1798529102453);
INSERT INTO analytics.event_subscriptions VALUES ('inventory.rejected', 1798529101300);
INSERT INTO analytics.event_subscriptions VALUES ('order.canceled', 1798529101300);
INSERT INTO analytics.event_subscriptions VALUES ('order.created', 1798529101300);
INSERT INTO analytics.first_orders VALUES ('K-9', '01a2c0b0-3128-7000-9f9c-2ea317b5adbd', 1798529102120);
INSERT INTO analytics.order_minutes VALUES (29975485, 'first', 'GBP', 1, 6, 7640);
INSERT INTO analytics.order_minutes VALUES (29975485, 'repeat', 'GBP', 12, 72, 91680);
INSERT INTO analytics.order_totals VALUES ('first', 'GBP', 1, 6, 7640);
INSERT INTO analytics.order_totals VALUES ('repeat', 'GBP', 12, 72, 91680);
INSERT INTO analytics.product_minutes VALUES (29975485, '10', 'GBP', 13, 26, 63700);
INSERT INTO analytics.product_minutes VALUES (29975485, '12', 'GBP', 13, 52, 31200);
INSERT INTO analytics.product_totals VALUES ('10', 'GBP', 13, 26, 63700);
INSERT INTO analytics.product_totals VALUES ('12', 'GBP', 13, 52, 31200);
INSERT INTO analytics.schema_migrations VALUES ('event-receipts-1', '2026-12-29 07:25:00.955683+00');
INSERT INTO analytics.schema_migrations VALUES ('event-receipts-2', '2026-12-29 07:25:00.955683+00');
INSERT INTO analytics.schema_migrations VALUES ('event-receipts-3', '2026-12-29 07:25:00.955683+00');
INSERT INTO analytics.schema_migrations VALUES ('retention-horizons-1', '2026-12-29 07:25:00.955683+00');
INSERT INTO analytics.schema_migrations VALUES ('poison-messages-1', '2026-12-29 07:25:00.955683+00');
INSERT INTO analytics.schema_migrations VALUES ('outbox-1', '2026-12-29 07:25:00.955683+00');
INSERT INTO analytics.schema_migrations VALUES ('outbox-size-1', '2026-12-29 07:25:00.955683+00');
INSERT INTO analytics.schema_migrations VALUES ('timers-1', '2026-12-29 07:25:00.955683+00');
INSERT INTO analytics.schema_migrations VALUES ('timers-2', '2026-12-29 07:25:00.955683+00');
INSERT INTO analytics.schema_migrations VALUES ('rate-limits-1', '2026-12-29 07:25:00.955683+00');
INSERT INTO analytics.schema_migrations VALUES ('subscriptions-1', '2026-12-29 07:25:00.955683+00');
INSERT INTO analytics.schema_migrations VALUES ('shared-servers-1', '2026-12-29 07:25:00.955683+00');
INSERT INTO analytics.schema_migrations VALUES ('analytics-1', '2026-12-29 07:25:00.955683+00');
INSERT INTO analytics.schema_migrations VALUES ('analytics-2', '2026-12-29 07:25:00.955683+00');
INSERT INTO analytics.schema_migrations VALUES ('analytics-3', '2026-12-29 07:25:00.955683+00');
INSERT INTO analytics.schema_migrations VALUES ('analytics-4', '2026-12-29 07:25:00.955683+00');
INSERT INTO analytics.schema_migrations VALUES ('analytics-retention-1', '2026-12-29 07:25:00.955683+00');
ALTER TABLE ONLY analytics.counted_orders
    ADD CONSTRAINT counted_orders_pkey PRIMARY KEY (order_id);
ALTER TABLE ONLY analytics.event_receipts
    ADD CONSTRAINT event_receipts_pkey1 PRIMARY KEY (event_id);
ALTER TABLE ONLY analytics.event_subscriptions
    ADD CONSTRAINT event_subscriptions_pkey PRIMARY KEY (type);
ALTER TABLE ONLY analytics.event_timers
    ADD CONSTRAINT event_timers_pkey PRIMARY KEY (id);
ALTER TABLE ONLY analytics.event_timers
    ADD CONSTRAINT event_timers_type_key_key UNIQUE (type, key);
ALTER TABLE ONLY analytics.events
    ADD CONSTRAINT events_pkey PRIMARY KEY (id);
ALTER TABLE ONLY analytics.first_orders
    ADD CONSTRAINT first_orders_pkey1 PRIMARY KEY (customer_id);
ALTER TABLE ONLY analytics.instances
    ADD CONSTRAINT instances_pkey PRIMARY KEY (id);
ALTER TABLE ONLY analytics.order_minutes
    ADD CONSTRAINT order_minutes_pkey PRIMARY KEY (minute, category, currency);
ALTER TABLE ONLY analytics.order_totals
    ADD CONSTRAINT order_totals_pkey PRIMARY KEY (category, currency);
ALTER TABLE ONLY analytics.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY analytics.possible_poison_messages
    ADD CONSTRAINT possible_poison_messages_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY analytics.product_minutes
    ADD CONSTRAINT product_minutes_pkey PRIMARY KEY (minute, sku, currency);
ALTER TABLE ONLY analytics.product_totals
    ADD CONSTRAINT product_totals_pkey1 PRIMARY KEY (sku, currency);
ALTER TABLE ONLY analytics.retention_horizons
    ADD CONSTRAINT retention_horizons_pkey PRIMARY KEY (kind);
ALTER TABLE ONLY analytics.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (name);
ALTER TABLE ONLY analytics.shared_rate_limits
    ADD CONSTRAINT shared_rate_limits_pkey PRIMARY KEY (name);
ALTER TABLE ONLY analytics.shared_servers
    ADD CONSTRAINT shared_servers_pkey PRIMARY KEY (name);
CREATE INDEX event_timers_by_subject ON analytics.event_timers USING btree (subject);
CREATE INDEX event_timers_by_type ON analytics.event_timers USING btree (type, send_ms);
