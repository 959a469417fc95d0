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
CREATE TABLE analytics.handler_leases (
    type text NOT NULL,
    renewed_ms bigint NOT NULL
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
CREATE TABLE analytics.service_leases (
    service text NOT NULL,
    type text NOT NULL,
    renewed_ms bigint NOT NULL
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
INSERT INTO analytics.counted_orders VALUES ('01a2e2b5-219e-7000-9206-3e19579134ec', 'guest', 1799099851166, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2e2b5-2274-7000-82a3-42f15bb971fe', 'guest', 1799099851380, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2e2b5-234f-7000-9ba2-8e441797b7a8', 'guest', 1799099851599, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2e2b5-2442-7000-9e49-ad48689438b8', 'guest', 1799099851842, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2e2b5-2521-7000-88ca-afbaf1e2a195', 'guest', 1799099852065, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2e2b5-25f9-7000-b33d-3fdc6ce16d9f', 'guest', 1799099852281, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2e2b5-26da-7000-a7d8-7dbf4d0f13c8', 'guest', 1799099852506, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2e2b5-27b9-7000-9190-526c4c99392d', 'guest', 1799099852729, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2e2b5-2892-7000-b5d2-0e968ac9ae79', 'guest', 1799099852946, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2e2b5-296b-7000-9943-783bbdb38add', 'guest', 1799099853163, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2e2b5-2a46-7000-9698-5721944b2918', 'guest', 1799099853382, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2e2b5-2b21-7000-8598-214ffc5d57d8', 'guest', 1799099853601, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2e2b5-2bfd-7000-b3e4-644bad70f89f', 'guest', 1799099853821, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2e2b5-2cd8-7000-8d37-614eee330730', 'guest', 1799099854040, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2e2b5-2db4-7000-a9dd-6b4998b3688d', 'guest', 1799099854260, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2e2b5-2e91-7000-a6bb-d5a2a3821bb7', 'guest', 1799099854481, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2e2b5-2f6e-7000-bbe3-03fc0e3d8238', 'guest', 1799099854702, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2e2b5-304d-7000-a82e-3a9e41babdfc', 'guest', 1799099854925, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2e2b5-312d-7000-97f9-84272e63b957', 'guest', 1799099855149, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2e2b5-320e-7000-9043-5a61985660a4', 'canceled', 1799099855374, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2e2b5-32ec-7000-b056-ba15a03cf33c', 'canceled', 1799099855596, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2e2b5-33cd-7000-9291-f6e89059e5b1', 'rejected', 1799099855821, 'USD', 4900, '[["2",4900,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2e2b5-34a4-7000-bacc-6548f004527d', 'guest', 1799099856036, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2e2b5-3587-7000-a38c-9c42c0384267', 'guest', 1799099856263, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2e2b5-3667-7000-8f24-f7e223baa6ad', 'guest', 1799099856487, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.event_receipts VALUES ('01a2e2b5-219e-7001-acf7-198e58a4eddd', 'done', 'Counted: a guest''s order', 1799099851187);
INSERT INTO analytics.event_receipts VALUES ('01a2e2b5-2274-7001-a179-c1312820abae', 'done', 'Counted: a guest''s order', 1799099851387);
INSERT INTO analytics.event_receipts VALUES ('01a2e2b5-234f-7001-ab20-f6faf896e3ca', 'done', 'Counted: a guest''s order', 1799099851622);
INSERT INTO analytics.event_receipts VALUES ('01a2e2b5-2442-7001-8ae8-4cd069cee22f', 'done', 'Counted: a guest''s order', 1799099851852);
INSERT INTO analytics.event_receipts VALUES ('01a2e2b5-2521-7001-8ebf-727766caaf43', 'done', 'Counted: a guest''s order', 1799099852076);
INSERT INTO analytics.event_receipts VALUES ('01a2e2b5-25f9-7001-adab-bd5780d290f2', 'done', 'Counted: a guest''s order', 1799099852291);
INSERT INTO analytics.event_receipts VALUES ('01a2e2b5-26da-7001-8d90-7514eefbc4ac', 'done', 'Counted: a guest''s order', 1799099852513);
INSERT INTO analytics.event_receipts VALUES ('01a2e2b5-27b9-7001-9c79-3e01a95551ff', 'done', 'Counted: a guest''s order', 1799099852738);
INSERT INTO analytics.event_receipts VALUES ('01a2e2b5-2892-7001-aff7-9a3107cad6f7', 'done', 'Counted: a guest''s order', 1799099852959);
INSERT INTO analytics.event_receipts VALUES ('01a2e2b5-296b-7001-93bc-0fb60d9300bd', 'done', 'Counted: a guest''s order', 1799099853173);
INSERT INTO analytics.event_receipts VALUES ('01a2e2b5-2a46-7001-8980-e369a17806ef', 'done', 'Counted: a guest''s order', 1799099853389);
INSERT INTO analytics.event_receipts VALUES ('01a2e2b5-2b21-7001-8e0e-bd46b7f1dfe0', 'done', 'Counted: a guest''s order', 1799099853609);
INSERT INTO analytics.event_receipts VALUES ('01a2e2b5-2bfd-7001-a97e-b4e0cbf1c343', 'done', 'Counted: a guest''s order', 1799099853831);
INSERT INTO analytics.event_receipts VALUES ('01a2e2b5-2cd8-7001-b3f6-0e5d462bd8a0', 'done', 'Counted: a guest''s order', 1799099854049);
INSERT INTO analytics.event_receipts VALUES ('01a2e2b5-2db4-7001-90b2-0372c04e4c24', 'done', 'Counted: a guest''s order', 1799099854269);
INSERT INTO analytics.event_receipts VALUES ('01a2e2b5-2e91-7001-ac25-f4822ccff431', 'done', 'Counted: a guest''s order', 1799099854492);
INSERT INTO analytics.event_receipts VALUES ('01a2e2b5-2f6e-7001-8990-3a0f86425502', 'done', 'Counted: a guest''s order', 1799099854710);
INSERT INTO analytics.event_receipts VALUES ('01a2e2b5-304d-7001-81ec-9e5a6611d37a', 'done', 'Counted: a guest''s order', 1799099854935);
INSERT INTO analytics.event_receipts VALUES ('01a2e2b5-312d-7001-8188-90cebba661d5', 'done', 'Counted: a guest''s order', 1799099855159);
INSERT INTO analytics.event_receipts VALUES ('01a2e2b5-320e-7001-b6ea-cb5d86e6401c', 'done', 'Counted: a guest''s order', 1799099855382);
INSERT INTO analytics.event_receipts VALUES ('01a2e2b5-32e6-7000-8809-d7ccae8be50b', 'done', 'Left out of the revenue: canceled', 1799099855597);
INSERT INTO analytics.event_receipts VALUES ('01a2e2b5-32ec-7001-98ee-26224c0b4e30', 'done', 'Counted: a guest''s order', 1799099855604);
INSERT INTO analytics.event_receipts VALUES ('01a2e2b5-33c4-7000-9364-c7c09ca6cd5c', 'done', 'Left out of the revenue: canceled', 1799099855827);
INSERT INTO analytics.event_receipts VALUES ('01a2e2b5-33cd-7001-9c41-87dbc8165fd2', 'done', 'Counted: a guest''s order', 1799099855836);
INSERT INTO analytics.event_receipts VALUES ('01a2e2b5-33cd-7a7c-822c-d762c06dd9a8', 'done', 'Left out of the revenue: rejected', 1799099855852);
INSERT INTO analytics.event_receipts VALUES ('01a2e2b5-34a4-7001-a669-cd0e36c68781', 'done', 'Counted: a guest''s order', 1799099856045);
INSERT INTO analytics.event_receipts VALUES ('01a2e2b5-3587-7001-bdb9-b6b33d9a8709', 'done', 'Counted: a guest''s order', 1799099856271);
INSERT INTO analytics.event_receipts VALUES ('01a2e2b5-3667-7001-82bb-4b38fb6af3c2', 'done', 'Counted: a guest''s order', 1799099856494);
INSERT INTO analytics.event_subscriptions VALUES ('inventory.rejected', 1799099850599);
INSERT INTO analytics.event_subscriptions VALUES ('order.canceled', 1799099850599);
INSERT INTO analytics.event_subscriptions VALUES ('order.created', 1799099850599);
INSERT INTO analytics.handler_leases VALUES ('inventory.rejected', 1799099850615);
INSERT INTO analytics.handler_leases VALUES ('order.canceled', 1799099850615);
INSERT INTO analytics.handler_leases VALUES ('order.created', 1799099850615);
INSERT INTO analytics.order_minutes VALUES (29984997, 'canceled', 'USD', 2, 2, 9800);
INSERT INTO analytics.order_minutes VALUES (29984997, 'rejected', 'USD', 1, 4900, 4900);
INSERT INTO analytics.order_minutes VALUES (29984997, 'guest', 'USD', 22, 22, 107800);
INSERT INTO analytics.order_totals VALUES ('canceled', 'USD', 2, 2, 9800);
INSERT INTO analytics.order_totals VALUES ('rejected', 'USD', 1, 4900, 4900);
INSERT INTO analytics.order_totals VALUES ('guest', 'USD', 22, 22, 107800);
INSERT INTO analytics.product_minutes VALUES (29984997, '2', 'USD', 22, 22, 107800);
INSERT INTO analytics.product_totals VALUES ('2', 'USD', 22, 22, 107800);
INSERT INTO analytics.schema_migrations VALUES ('event-receipts-1', '2027-01-04 21:57:30.455097+00');
INSERT INTO analytics.schema_migrations VALUES ('event-receipts-2', '2027-01-04 21:57:30.455097+00');
INSERT INTO analytics.schema_migrations VALUES ('event-receipts-3', '2027-01-04 21:57:30.455097+00');
INSERT INTO analytics.schema_migrations VALUES ('retention-horizons-1', '2027-01-04 21:57:30.455097+00');
INSERT INTO analytics.schema_migrations VALUES ('poison-messages-1', '2027-01-04 21:57:30.455097+00');
INSERT INTO analytics.schema_migrations VALUES ('outbox-1', '2027-01-04 21:57:30.455097+00');
INSERT INTO analytics.schema_migrations VALUES ('outbox-size-1', '2027-01-04 21:57:30.455097+00');
INSERT INTO analytics.schema_migrations VALUES ('timers-1', '2027-01-04 21:57:30.455097+00');
INSERT INTO analytics.schema_migrations VALUES ('timers-2', '2027-01-04 21:57:30.455097+00');
INSERT INTO analytics.schema_migrations VALUES ('rate-limits-1', '2027-01-04 21:57:30.455097+00');
INSERT INTO analytics.schema_migrations VALUES ('subscriptions-1', '2027-01-04 21:57:30.455097+00');
INSERT INTO analytics.schema_migrations VALUES ('shared-servers-1', '2027-01-04 21:57:30.455097+00');
INSERT INTO analytics.schema_migrations VALUES ('handler-leases-1', '2027-01-04 21:57:30.455097+00');
INSERT INTO analytics.schema_migrations VALUES ('service-leases-1', '2027-01-04 21:57:30.455097+00');
INSERT INTO analytics.schema_migrations VALUES ('analytics-1', '2027-01-04 21:57:30.455097+00');
INSERT INTO analytics.schema_migrations VALUES ('analytics-2', '2027-01-04 21:57:30.455097+00');
INSERT INTO analytics.schema_migrations VALUES ('analytics-3', '2027-01-04 21:57:30.455097+00');
INSERT INTO analytics.schema_migrations VALUES ('analytics-4', '2027-01-04 21:57:30.455097+00');
INSERT INTO analytics.schema_migrations VALUES ('analytics-retention-1', '2027-01-04 21:57:30.455097+00');
INSERT INTO analytics.service_leases VALUES ('analytics', 'inventory.rejected', 1799099850615);
INSERT INTO analytics.service_leases VALUES ('analytics', 'order.canceled', 1799099850615);
INSERT INTO analytics.service_leases VALUES ('analytics', 'order.created', 1799099850615);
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
ALTER TABLE ONLY analytics.handler_leases
    ADD CONSTRAINT handler_leases_pkey PRIMARY KEY (type);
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
ALTER TABLE ONLY analytics.service_leases
    ADD CONSTRAINT service_leases_pkey PRIMARY KEY (service, type);
ALTER TABLE ONLY analytics.shared_rate_limits
    ADD CONSTRAINT shared_rate_limits_pkey PRIMARY KEY (name);
ALTER TABLE ONLY analytics.shared_servers
    ADD CONSTRAINT shared_servers_pkey PRIMARY KEY (name);
CREATE INDEX event_timers_by_subject ON analytics.event_timers USING btree (subject);
CREATE INDEX event_timers_by_type ON analytics.event_timers USING btree (type, send_ms);
