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
CREATE TABLE analytics.database_id (
    one bigint NOT NULL,
    id text NOT NULL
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
INSERT INTO analytics.counted_orders VALUES ('01a2f23d-5cc5-7000-84c1-922db897c180', 'first', 1799360437445, 'USD', 199998, '[["1",2,199998]]');
INSERT INTO analytics.counted_orders VALUES ('01a2f23d-5dc5-7000-a8a4-ab27f0ae6db7', 'repeat', 1799360437701, 'USD', 5970, '[["2",3,5970]]');
INSERT INTO analytics.counted_orders VALUES ('01a2f23d-5eb8-7000-bbbc-dd4675a6ea55', 'rejected', 1799360437944, 'USD', 492000, '[["11",41,492000]]');
INSERT INTO analytics.counted_orders VALUES ('01a2f23d-5ff2-7000-9100-42d90153f1ce', 'first', 1799360438258, 'USD', 24950, '[["4242",1,24950]]');
INSERT INTO analytics.database_id VALUES (1, '01a2f23d-565d-7000-ae8d-8f5b28b54182');
INSERT INTO analytics.event_receipts VALUES ('01a2f23d-5cc5-7001-aeee-ab276c106cd6', 'done', 'Counted: the user''s first order', 1799360437522);
INSERT INTO analytics.event_receipts VALUES ('01a2f23d-5dc5-7001-912a-78c9f4a4e5a2', 'done', 'Counted: a repeat order', 1799360437730);
INSERT INTO analytics.event_receipts VALUES ('01a2f23d-5eb8-7001-ae40-a1d622e4feb1', 'done', 'Counted: the user''s first order', 1799360437967);
INSERT INTO analytics.event_receipts VALUES ('01a2f23d-5eb8-7ebf-b5d5-657975112085', 'done', 'Left out of the revenue: rejected', 1799360438046);
INSERT INTO analytics.event_receipts VALUES ('01a2f23d-5ff2-7001-95f9-ce8a49ffba50', 'done', 'Counted: the user''s first order', 1799360438317);
INSERT INTO analytics.event_subscriptions VALUES ('inventory.rejected', 1799360435856);
INSERT INTO analytics.event_subscriptions VALUES ('order.canceled', 1799360435856);
INSERT INTO analytics.event_subscriptions VALUES ('order.created', 1799360435856);
INSERT INTO analytics.first_orders VALUES ('1001', '01a2f23d-5cc5-7000-84c1-922db897c180', 1799360437445);
INSERT INTO analytics.first_orders VALUES ('1002', '01a2f23d-5eb8-7000-bbbc-dd4675a6ea55', 1799360437944);
INSERT INTO analytics.first_orders VALUES ('7', '01a2f23d-5ff2-7000-9100-42d90153f1ce', 1799360438258);
INSERT INTO analytics.handler_leases VALUES ('inventory.rejected', 1799360435892);
INSERT INTO analytics.handler_leases VALUES ('order.canceled', 1799360435892);
INSERT INTO analytics.handler_leases VALUES ('order.created', 1799360435892);
INSERT INTO analytics.order_minutes VALUES (29989340, 'repeat', 'USD', 1, 3, 5970);
INSERT INTO analytics.order_minutes VALUES (29989340, 'rejected', 'USD', 1, 41, 492000);
INSERT INTO analytics.order_minutes VALUES (29989340, 'first', 'USD', 2, 3, 224948);
INSERT INTO analytics.order_totals VALUES ('repeat', 'USD', 1, 3, 5970);
INSERT INTO analytics.order_totals VALUES ('rejected', 'USD', 1, 41, 492000);
INSERT INTO analytics.order_totals VALUES ('first', 'USD', 2, 3, 224948);
INSERT INTO analytics.product_minutes VALUES (29989340, '1', 'USD', 1, 2, 199998);
INSERT INTO analytics.product_minutes VALUES (29989340, '2', 'USD', 1, 3, 5970);
INSERT INTO analytics.product_minutes VALUES (29989340, '11', 'USD', 0, 0, 0);
INSERT INTO analytics.product_minutes VALUES (29989340, '4242', 'USD', 1, 1, 24950);
INSERT INTO analytics.product_totals VALUES ('1', 'USD', 1, 2, 199998);
INSERT INTO analytics.product_totals VALUES ('2', 'USD', 1, 3, 5970);
INSERT INTO analytics.product_totals VALUES ('11', 'USD', 0, 0, 0);
INSERT INTO analytics.product_totals VALUES ('4242', 'USD', 1, 1, 24950);
INSERT INTO analytics.schema_migrations VALUES ('event-receipts-1', '2027-01-07 22:20:35.350081+00');
INSERT INTO analytics.schema_migrations VALUES ('event-receipts-2', '2027-01-07 22:20:35.350081+00');
INSERT INTO analytics.schema_migrations VALUES ('event-receipts-3', '2027-01-07 22:20:35.350081+00');
INSERT INTO analytics.schema_migrations VALUES ('retention-horizons-1', '2027-01-07 22:20:35.350081+00');
INSERT INTO analytics.schema_migrations VALUES ('poison-messages-1', '2027-01-07 22:20:35.350081+00');
INSERT INTO analytics.schema_migrations VALUES ('outbox-1', '2027-01-07 22:20:35.350081+00');
INSERT INTO analytics.schema_migrations VALUES ('outbox-size-1', '2027-01-07 22:20:35.350081+00');
INSERT INTO analytics.schema_migrations VALUES ('timers-1', '2027-01-07 22:20:35.350081+00');
INSERT INTO analytics.schema_migrations VALUES ('timers-2', '2027-01-07 22:20:35.350081+00');
INSERT INTO analytics.schema_migrations VALUES ('rate-limits-1', '2027-01-07 22:20:35.350081+00');
INSERT INTO analytics.schema_migrations VALUES ('subscriptions-1', '2027-01-07 22:20:35.350081+00');
INSERT INTO analytics.schema_migrations VALUES ('shared-servers-1', '2027-01-07 22:20:35.350081+00');
INSERT INTO analytics.schema_migrations VALUES ('handler-leases-1', '2027-01-07 22:20:35.350081+00');
INSERT INTO analytics.schema_migrations VALUES ('service-leases-1', '2027-01-07 22:20:35.350081+00');
INSERT INTO analytics.schema_migrations VALUES ('analytics-1', '2027-01-07 22:20:35.350081+00');
INSERT INTO analytics.schema_migrations VALUES ('analytics-2', '2027-01-07 22:20:35.350081+00');
INSERT INTO analytics.schema_migrations VALUES ('analytics-3', '2027-01-07 22:20:35.350081+00');
INSERT INTO analytics.schema_migrations VALUES ('analytics-4', '2027-01-07 22:20:35.350081+00');
INSERT INTO analytics.schema_migrations VALUES ('analytics-retention-1', '2027-01-07 22:20:35.350081+00');
INSERT INTO analytics.schema_migrations VALUES ('database-id-1', '2027-01-07 22:20:35.350081+00');
INSERT INTO analytics.service_leases VALUES ('analytics', 'inventory.rejected', 1799360435892);
INSERT INTO analytics.service_leases VALUES ('analytics', 'order.canceled', 1799360435892);
INSERT INTO analytics.service_leases VALUES ('analytics', 'order.created', 1799360435892);
ALTER TABLE ONLY analytics.counted_orders
    ADD CONSTRAINT counted_orders_pkey PRIMARY KEY (order_id);
ALTER TABLE ONLY analytics.database_id
    ADD CONSTRAINT database_id_pkey PRIMARY KEY (one);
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
