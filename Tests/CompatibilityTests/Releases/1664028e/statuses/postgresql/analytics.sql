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
INSERT INTO analytics.counted_orders VALUES ('01a2f23f-688f-7000-93af-09188477ca35', 'guest', 1799360571535, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2f23f-6997-7000-b1a7-9dc50810e7ac', 'guest', 1799360571799, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2f23f-6a96-7000-b4c1-2cfb34c2655a', 'guest', 1799360572054, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2f23f-6ba4-7000-b2a0-5302083d6162', 'guest', 1799360572324, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2f23f-6cac-7000-9045-377f472b3317', 'guest', 1799360572588, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2f23f-6da6-7000-ad1b-017c71958ab1', 'guest', 1799360572838, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2f23f-6ec9-7000-a6a0-31d2f7d5b508', 'guest', 1799360573129, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2f23f-7011-7000-ae11-38aedf8a3d92', 'guest', 1799360573457, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2f23f-7111-7000-9838-c49edf5bb111', 'guest', 1799360573713, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2f23f-721c-7000-b8c2-10fc671ac52e', 'guest', 1799360573980, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2f23f-730c-7000-ac06-291b8ea02c42', 'guest', 1799360574220, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2f23f-7413-7000-9859-78a61ece59e5', 'guest', 1799360574483, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2f23f-7514-7000-801d-b84c7edc3378', 'guest', 1799360574740, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2f23f-7619-7000-a60d-c9cd67477904', 'guest', 1799360575001, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2f23f-7717-7000-95c4-8dcf89ee5658', 'guest', 1799360575255, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2f23f-781d-7000-9b92-89e71da1eb6e', 'guest', 1799360575517, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2f23f-7935-7000-a4b1-f266df349ad5', 'guest', 1799360575797, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2f23f-7a79-7000-b6d6-69ee50e42dbf', 'guest', 1799360576121, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2f23f-7ba9-7000-9e6f-bc523805fc81', 'guest', 1799360576425, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2f23f-7cb7-7000-a23d-54b5dc22c9f5', 'canceled', 1799360576695, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2f23f-7dd6-7000-85c7-c1547a400391', 'canceled', 1799360576982, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2f23f-7eff-7000-abe3-3c6594a7c4b8', 'rejected', 1799360577279, 'USD', 4900, '[["2",4900,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2f23f-801c-7000-bf1b-39376939267f', 'guest', 1799360577564, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2f23f-8141-7000-b848-55ffe883fea1', 'guest', 1799360577857, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.counted_orders VALUES ('01a2f23f-8251-7000-a22d-4f6d06f98d87', 'guest', 1799360578130, 'USD', 4900, '[["2",1,4900]]');
INSERT INTO analytics.database_id VALUES (1, '01a2f23f-62de-7000-a92c-84fc8f8388b0');
INSERT INTO analytics.event_receipts VALUES ('01a2f23f-688f-7001-ad8b-3b2ea2c19c3d', 'done', 'Counted: a guest''s order', 1799360571573);
INSERT INTO analytics.event_receipts VALUES ('01a2f23f-6997-7001-84ff-9f6fcccd7326', 'done', 'Counted: a guest''s order', 1799360571833);
INSERT INTO analytics.event_receipts VALUES ('01a2f23f-6a96-7001-8c92-90d4ecdfe70e', 'done', 'Counted: a guest''s order', 1799360572099);
INSERT INTO analytics.event_receipts VALUES ('01a2f23f-6ba4-7001-ac34-15c4f3fa82ec', 'done', 'Counted: a guest''s order', 1799360572343);
INSERT INTO analytics.event_receipts VALUES ('01a2f23f-6cac-7001-a053-3031451f9ddf', 'done', 'Counted: a guest''s order', 1799360572612);
INSERT INTO analytics.event_receipts VALUES ('01a2f23f-6da6-7001-9046-b712da29f19b', 'done', 'Counted: a guest''s order', 1799360572871);
INSERT INTO analytics.event_receipts VALUES ('01a2f23f-6ec9-7001-8ff4-a0fa34223c91', 'done', 'Counted: a guest''s order', 1799360573157);
INSERT INTO analytics.event_receipts VALUES ('01a2f23f-7011-7001-89db-10791ac123c8', 'done', 'Counted: a guest''s order', 1799360573481);
INSERT INTO analytics.event_receipts VALUES ('01a2f23f-7112-7000-864a-f565f6c07e6a', 'done', 'Counted: a guest''s order', 1799360573737);
INSERT INTO analytics.event_receipts VALUES ('01a2f23f-721c-7001-b781-0eb08912dca5', 'done', 'Counted: a guest''s order', 1799360574002);
INSERT INTO analytics.event_receipts VALUES ('01a2f23f-730c-7001-9cda-a10ff9b5bf84', 'done', 'Counted: a guest''s order', 1799360574256);
INSERT INTO analytics.event_receipts VALUES ('01a2f23f-7413-7001-bbad-5d0963826558', 'done', 'Counted: a guest''s order', 1799360574513);
INSERT INTO analytics.event_receipts VALUES ('01a2f23f-7514-7001-ac14-88069f2c8502', 'done', 'Counted: a guest''s order', 1799360574773);
INSERT INTO analytics.event_receipts VALUES ('01a2f23f-7619-7001-820d-9f6f56e4e698', 'done', 'Counted: a guest''s order', 1799360575044);
INSERT INTO analytics.event_receipts VALUES ('01a2f23f-7717-7001-beed-e1083aa5740e', 'done', 'Counted: a guest''s order', 1799360575295);
INSERT INTO analytics.event_receipts VALUES ('01a2f23f-781d-7001-a5c7-47ec75a07361', 'done', 'Counted: a guest''s order', 1799360575546);
INSERT INTO analytics.event_receipts VALUES ('01a2f23f-7935-7001-9b27-a3e4f27a891a', 'done', 'Counted: a guest''s order', 1799360575814);
INSERT INTO analytics.event_receipts VALUES ('01a2f23f-7a79-7001-a2fe-f4674a989e4d', 'done', 'Counted: a guest''s order', 1799360576156);
INSERT INTO analytics.event_receipts VALUES ('01a2f23f-7ba9-7001-ba15-6883f44a543a', 'done', 'Counted: a guest''s order', 1799360576455);
INSERT INTO analytics.event_receipts VALUES ('01a2f23f-7cb7-7001-9ecc-51c8948b86f3', 'done', 'Counted: a guest''s order', 1799360576716);
INSERT INTO analytics.event_receipts VALUES ('01a2f23f-7db5-7000-aa0e-7f00915e9739', 'done', 'Left out of the revenue: canceled', 1799360576967);
INSERT INTO analytics.event_receipts VALUES ('01a2f23f-7dd6-7001-bfc6-9e6aa3ff3205', 'done', 'Counted: a guest''s order', 1799360577002);
INSERT INTO analytics.event_receipts VALUES ('01a2f23f-7ee1-7000-8adb-f52ee1db806a', 'done', 'Left out of the revenue: canceled', 1799360577276);
INSERT INTO analytics.event_receipts VALUES ('01a2f23f-7eff-7001-bafc-52f63f84ae16', 'done', 'Counted: a guest''s order', 1799360577313);
INSERT INTO analytics.event_receipts VALUES ('01a2f23f-7eff-7be5-bbd9-90185e8fdfc7', 'done', 'Left out of the revenue: rejected', 1799360577521);
INSERT INTO analytics.event_receipts VALUES ('01a2f23f-801c-7001-981b-674802d10e10', 'done', 'Counted: a guest''s order', 1799360577595);
INSERT INTO analytics.event_receipts VALUES ('01a2f23f-8141-7001-be63-529cf0953998', 'done', 'Counted: a guest''s order', 1799360577882);
INSERT INTO analytics.event_receipts VALUES ('01a2f23f-8252-7000-bcfe-76c3939217fa', 'done', 'Counted: a guest''s order', 1799360578154);
INSERT INTO analytics.event_subscriptions VALUES ('inventory.rejected', 1799360570102);
INSERT INTO analytics.event_subscriptions VALUES ('order.canceled', 1799360570102);
INSERT INTO analytics.event_subscriptions VALUES ('order.created', 1799360570102);
INSERT INTO analytics.handler_leases VALUES ('inventory.rejected', 1799360580168);
INSERT INTO analytics.handler_leases VALUES ('order.canceled', 1799360580168);
INSERT INTO analytics.handler_leases VALUES ('order.created', 1799360580168);
INSERT INTO analytics.order_minutes VALUES (29989342, 'canceled', 'USD', 2, 2, 9800);
INSERT INTO analytics.order_minutes VALUES (29989342, 'rejected', 'USD', 1, 4900, 4900);
INSERT INTO analytics.order_minutes VALUES (29989342, 'guest', 'USD', 22, 22, 107800);
INSERT INTO analytics.order_totals VALUES ('canceled', 'USD', 2, 2, 9800);
INSERT INTO analytics.order_totals VALUES ('rejected', 'USD', 1, 4900, 4900);
INSERT INTO analytics.order_totals VALUES ('guest', 'USD', 22, 22, 107800);
INSERT INTO analytics.product_minutes VALUES (29989342, '2', 'USD', 22, 22, 107800);
INSERT INTO analytics.product_totals VALUES ('2', 'USD', 22, 22, 107800);
INSERT INTO analytics.schema_migrations VALUES ('event-receipts-1', '2027-01-07 22:22:49.595029+00');
INSERT INTO analytics.schema_migrations VALUES ('event-receipts-2', '2027-01-07 22:22:49.595029+00');
INSERT INTO analytics.schema_migrations VALUES ('event-receipts-3', '2027-01-07 22:22:49.595029+00');
INSERT INTO analytics.schema_migrations VALUES ('retention-horizons-1', '2027-01-07 22:22:49.595029+00');
INSERT INTO analytics.schema_migrations VALUES ('poison-messages-1', '2027-01-07 22:22:49.595029+00');
INSERT INTO analytics.schema_migrations VALUES ('outbox-1', '2027-01-07 22:22:49.595029+00');
INSERT INTO analytics.schema_migrations VALUES ('outbox-size-1', '2027-01-07 22:22:49.595029+00');
INSERT INTO analytics.schema_migrations VALUES ('timers-1', '2027-01-07 22:22:49.595029+00');
INSERT INTO analytics.schema_migrations VALUES ('timers-2', '2027-01-07 22:22:49.595029+00');
INSERT INTO analytics.schema_migrations VALUES ('rate-limits-1', '2027-01-07 22:22:49.595029+00');
INSERT INTO analytics.schema_migrations VALUES ('subscriptions-1', '2027-01-07 22:22:49.595029+00');
INSERT INTO analytics.schema_migrations VALUES ('shared-servers-1', '2027-01-07 22:22:49.595029+00');
INSERT INTO analytics.schema_migrations VALUES ('handler-leases-1', '2027-01-07 22:22:49.595029+00');
INSERT INTO analytics.schema_migrations VALUES ('service-leases-1', '2027-01-07 22:22:49.595029+00');
INSERT INTO analytics.schema_migrations VALUES ('analytics-1', '2027-01-07 22:22:49.595029+00');
INSERT INTO analytics.schema_migrations VALUES ('analytics-2', '2027-01-07 22:22:49.595029+00');
INSERT INTO analytics.schema_migrations VALUES ('analytics-3', '2027-01-07 22:22:49.595029+00');
INSERT INTO analytics.schema_migrations VALUES ('analytics-4', '2027-01-07 22:22:49.595029+00');
INSERT INTO analytics.schema_migrations VALUES ('analytics-retention-1', '2027-01-07 22:22:49.595029+00');
INSERT INTO analytics.schema_migrations VALUES ('database-id-1', '2027-01-07 22:22:49.595029+00');
INSERT INTO analytics.service_leases VALUES ('analytics', 'inventory.rejected', 1799360580168);
INSERT INTO analytics.service_leases VALUES ('analytics', 'order.canceled', 1799360580168);
INSERT INTO analytics.service_leases VALUES ('analytics', 'order.created', 1799360580168);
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
