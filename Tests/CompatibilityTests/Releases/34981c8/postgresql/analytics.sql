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
INSERT INTO analytics.counted_orders VALUES ('01a2b42d-e46a-7000-a7a5-41fa83baeaa9', 'first', 1798319236203, 'USD', 199998, '[["1",2,199998]]');
INSERT INTO analytics.counted_orders VALUES ('01a2b42d-e582-7000-939f-92a49b9b5aad', 'repeat', 1798319236482, 'USD', 5970, '[["2",3,5970]]');
INSERT INTO analytics.counted_orders VALUES ('01a2b42d-e69a-7000-85d9-29cff15c12db', 'rejected', 1798319236762, 'USD', 492000, '[["11",41,492000]]');
INSERT INTO analytics.counted_orders VALUES ('01a2b42d-e7a9-7000-a784-bdaa2385c7b3', 'first', 1798319237033, 'USD', 24950, '[["4242",1,24950]]');
INSERT INTO analytics.event_receipts VALUES ('01a2b42d-e46b-7000-b40a-28ae834935d6', 'done', 'Counted: the user''s first order', 1798319236276);
INSERT INTO analytics.event_receipts VALUES ('01a2b42d-e582-7001-badf-1205fd98e224', 'done', 'Counted: a repeat order', 1798319236528);
INSERT INTO analytics.event_receipts VALUES ('01a2b42d-e69a-7001-bad3-f073a62475ff', 'done', 'Counted: the user''s first order', 1798319236794);
INSERT INTO analytics.event_receipts VALUES ('01a2b42d-e69a-7d84-8c1d-2893a0f52c4f', 'done', 'Left out of the revenue: rejected', 1798319236881);
INSERT INTO analytics.event_receipts VALUES ('01a2b42d-e7a9-7001-8ce8-4a1a90ee7f60', 'done', 'Counted: the user''s first order', 1798319237060);
INSERT INTO analytics.first_orders VALUES ('1001', '01a2b42d-e46a-7000-a7a5-41fa83baeaa9', 1798319236203);
INSERT INTO analytics.first_orders VALUES ('1002', '01a2b42d-e69a-7000-85d9-29cff15c12db', 1798319236762);
INSERT INTO analytics.first_orders VALUES ('7', '01a2b42d-e7a9-7000-a784-bdaa2385c7b3', 1798319237033);
INSERT INTO analytics.order_minutes VALUES (29971987, 'repeat', 'USD', 1, 3, 5970);
INSERT INTO analytics.order_minutes VALUES (29971987, 'rejected', 'USD', 1, 41, 492000);
INSERT INTO analytics.order_minutes VALUES (29971987, 'first', 'USD', 2, 3, 224948);
INSERT INTO analytics.order_totals VALUES ('repeat', 'USD', 1, 3, 5970);
INSERT INTO analytics.order_totals VALUES ('rejected', 'USD', 1, 41, 492000);
INSERT INTO analytics.order_totals VALUES ('first', 'USD', 2, 3, 224948);
INSERT INTO analytics.product_minutes VALUES (29971987, '1', 'USD', 1, 2, 199998);
INSERT INTO analytics.product_minutes VALUES (29971987, '2', 'USD', 1, 3, 5970);
INSERT INTO analytics.product_minutes VALUES (29971987, '11', 'USD', 0, 0, 0);
INSERT INTO analytics.product_minutes VALUES (29971987, '4242', 'USD', 1, 1, 24950);
INSERT INTO analytics.product_totals VALUES ('1', 'USD', 1, 2, 199998);
INSERT INTO analytics.product_totals VALUES ('2', 'USD', 1, 3, 5970);
INSERT INTO analytics.product_totals VALUES ('11', 'USD', 0, 0, 0);
INSERT INTO analytics.product_totals VALUES ('4242', 'USD', 1, 1, 24950);
INSERT INTO analytics.schema_migrations VALUES ('event-receipts-1', '2026-12-26 21:07:14.899647+00');
INSERT INTO analytics.schema_migrations VALUES ('event-receipts-2', '2026-12-26 21:07:14.899647+00');
INSERT INTO analytics.schema_migrations VALUES ('event-receipts-3', '2026-12-26 21:07:14.899647+00');
INSERT INTO analytics.schema_migrations VALUES ('retention-horizons-1', '2026-12-26 21:07:14.899647+00');
INSERT INTO analytics.schema_migrations VALUES ('poison-messages-1', '2026-12-26 21:07:14.899647+00');
INSERT INTO analytics.schema_migrations VALUES ('outbox-1', '2026-12-26 21:07:14.899647+00');
INSERT INTO analytics.schema_migrations VALUES ('outbox-size-1', '2026-12-26 21:07:14.899647+00');
INSERT INTO analytics.schema_migrations VALUES ('analytics-1', '2026-12-26 21:07:14.899647+00');
INSERT INTO analytics.schema_migrations VALUES ('analytics-2', '2026-12-26 21:07:14.899647+00');
INSERT INTO analytics.schema_migrations VALUES ('analytics-3', '2026-12-26 21:07:14.899647+00');
INSERT INTO analytics.schema_migrations VALUES ('analytics-4', '2026-12-26 21:07:14.899647+00');
INSERT INTO analytics.schema_migrations VALUES ('analytics-retention-1', '2026-12-26 21:07:14.899647+00');
ALTER TABLE ONLY analytics.counted_orders
    ADD CONSTRAINT counted_orders_pkey PRIMARY KEY (order_id);
ALTER TABLE ONLY analytics.event_receipts
    ADD CONSTRAINT event_receipts_pkey1 PRIMARY KEY (event_id);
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
