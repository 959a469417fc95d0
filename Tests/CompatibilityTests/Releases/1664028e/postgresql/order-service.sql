SELECT pg_catalog.set_config('search_path', '', false);
CREATE SCHEMA "order-service";
CREATE TABLE "order-service".ambiguous_payments (
    order_id text NOT NULL,
    at_ms bigint NOT NULL
);
CREATE TABLE "order-service".event_keys (
    key text NOT NULL,
    event_id text NOT NULL,
    is_erased bigint DEFAULT 0 NOT NULL
);
CREATE TABLE "order-service".event_timers (
    id text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C",
    subject text NOT NULL COLLATE pg_catalog."C",
    traceparent text,
    due_ms bigint,
    body text NOT NULL
);
CREATE TABLE "order-service".events (
    id text NOT NULL COLLATE pg_catalog."C",
    at_ms bigint NOT NULL,
    type text NOT NULL,
    version bigint NOT NULL,
    source text NOT NULL,
    subject text NOT NULL COLLATE pg_catalog."C",
    traceparent text,
    body text NOT NULL
);
CREATE TABLE "order-service".expired_events (
    order_id text NOT NULL,
    type text NOT NULL
);
CREATE TABLE "order-service".expired_payments (
    order_id text NOT NULL,
    event_id text NOT NULL,
    key text
);
CREATE TABLE "order-service".idempotency_keys (
    key text NOT NULL,
    order_id text NOT NULL,
    requested_currency text
);
CREATE TABLE "order-service".instances (
    id text NOT NULL,
    seen_ms bigint NOT NULL
);
CREATE TABLE "order-service".job_outcomes (
    event_id text NOT NULL,
    service text NOT NULL,
    attempt bigint NOT NULL,
    state text NOT NULL,
    number bigint NOT NULL,
    event_type text NOT NULL,
    at_ms bigint NOT NULL,
    next_ms bigint,
    detail text,
    subject text NOT NULL,
    arrived_ms bigint NOT NULL
);
CREATE TABLE "order-service".journey (
    order_id text NOT NULL COLLATE pg_catalog."C",
    service text NOT NULL COLLATE pg_catalog."C",
    event_id text NOT NULL COLLATE pg_catalog."C",
    attempt bigint NOT NULL,
    state text NOT NULL COLLATE pg_catalog."C",
    number bigint NOT NULL,
    event_type text NOT NULL,
    at_ms bigint NOT NULL,
    next_ms bigint,
    detail text
);
CREATE TABLE "order-service".last_start (
    at_ms bigint NOT NULL
);
CREATE TABLE "order-service".orders (
    id text NOT NULL COLLATE pg_catalog."C",
    status text NOT NULL COLLATE pg_catalog."C",
    event_id text NOT NULL,
    event_version bigint NOT NULL,
    accepted_ms bigint NOT NULL,
    customer_id text COLLATE pg_catalog."C",
    reference text COLLATE pg_catalog."C",
    currency text NOT NULL,
    shipping_minor bigint DEFAULT 0 NOT NULL,
    tax_minor bigint DEFAULT 0 NOT NULL,
    discount_minor bigint DEFAULT 0 NOT NULL,
    total_minor bigint NOT NULL,
    name text,
    email text,
    phone text,
    language text,
    traceparent text,
    status_reason text,
    metadata text,
    items text NOT NULL,
    is_erased bigint,
    is_tax_included bigint,
    paid_minor bigint,
    refunded_minor bigint,
    carrier text,
    tracking_number text,
    tracking_url text
);
CREATE TABLE "order-service".outbox (
    event_id text NOT NULL COLLATE pg_catalog."C",
    at_ms bigint NOT NULL,
    owner text NOT NULL,
    body_size bigint DEFAULT 0 NOT NULL
);
CREATE TABLE "order-service".pending_erasures (
    order_id text NOT NULL,
    customer_id text,
    email text
);
CREATE TABLE "order-service".possible_poison_messages (
    event_id text NOT NULL
);
CREATE TABLE "order-service".replays (
    service text NOT NULL,
    state text NOT NULL
);
CREATE TABLE "order-service".retention_horizons (
    kind text NOT NULL,
    before_ms bigint NOT NULL
);
CREATE TABLE "order-service".schema_migrations (
    name text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE "order-service".services (
    name text NOT NULL,
    record text,
    at_ms bigint NOT NULL
);
CREATE TABLE "order-service".unclear_amounts (
    order_id text NOT NULL,
    event_id text NOT NULL,
    type text NOT NULL,
    reason text NOT NULL,
    is_replaced bigint NOT NULL
);
CREATE TABLE "order-service".uncounted_orders (
    order_id text NOT NULL
);
INSERT INTO "order-service".events VALUES ('01a2f23d-5cc5-7001-aeee-ab276c106cd6', 1799360437445, 'order.created', 1, '/order-service', '01a2f23d-5cc5-7000-84c1-922db897c180', NULL, '{"id":"01a2f23d-5cc5-7000-84c1-922db897c180","user_id":1001,"product_id":1,"quantity":2,"price":999.99,"total":1999.98,"currency":"USD","created_at":"2027-01-07T22:20:37.445Z","email":"sold@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23d-5dc5-7001-912a-78c9f4a4e5a2', 1799360437701, 'order.created', 1, '/order-service', '01a2f23d-5dc5-7000-a8a4-ab27f0ae6db7', NULL, '{"id":"01a2f23d-5dc5-7000-a8a4-ab27f0ae6db7","user_id":1001,"product_id":2,"quantity":3,"price":19.9,"total":59.7,"currency":"USD","created_at":"2027-01-07T22:20:37.701Z","email":"repeat@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23d-5eb8-7001-ae40-a1d622e4feb1', 1799360437944, 'order.created', 1, '/order-service', '01a2f23d-5eb8-7000-bbbc-dd4675a6ea55', NULL, '{"id":"01a2f23d-5eb8-7000-bbbc-dd4675a6ea55","user_id":1002,"product_id":11,"quantity":41,"price":120,"total":4920,"currency":"USD","created_at":"2027-01-07T22:20:37.944Z","email":"rejected@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23d-5eb8-7ebf-b5d5-657975112085', 1799360437978, 'inventory.rejected', 1, '/inventory-worker', '01a2f23d-5eb8-7000-bbbc-dd4675a6ea55', NULL, '{"order_id":"01a2f23d-5eb8-7000-bbbc-dd4675a6ea55","user_id":1002,"product_id":11,"product_name":"Office Chair","quantity":41,"remaining":40,"total":4920,"currency":"USD","rejected_at":"2027-01-07T22:20:37.978Z","email":"rejected@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23d-5ff2-7001-95f9-ce8a49ffba50', 1799360438258, 'order.created', 1, '/order-service', '01a2f23d-5ff2-7000-9100-42d90153f1ce', NULL, '{"id":"01a2f23d-5ff2-7000-9100-42d90153f1ce","user_id":7,"product_id":4242,"quantity":1,"price":249.5,"total":249.5,"currency":"USD","created_at":"2027-01-07T22:20:38.258Z","email":"dead@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23d-6896-7001-a7be-ad12281b0d9f', 1799360440470, 'order.created', 1, '/order-service', '01a2f23d-6896-7000-95dd-67b74ae84756', NULL, '{"id":"01a2f23d-6896-7000-95dd-67b74ae84756","user_id":8,"product_id":3,"quantity":4,"price":45,"total":180,"currency":"USD","created_at":"2027-01-07T22:20:40.470Z","email":"sold-unreported@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23d-68ab-7001-9a79-44a7c9616587', 1799360440491, 'order.created', 1, '/order-service', '01a2f23d-68ab-7000-8997-84bb15d2b1df', NULL, '{"id":"01a2f23d-68ab-7000-8997-84bb15d2b1df","user_id":9,"product_id":7,"quantity":76,"price":80,"total":6080,"currency":"USD","created_at":"2027-01-07T22:20:40.491Z","email":"rejected-unreported@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23d-7399-7001-ab61-6a91e9d7eb16', 1799360443289, 'order.created', 1, '/order-service', '01a2f23d-7399-7000-ba83-a2bafdfba6b0', NULL, '{"id":"01a2f23d-7399-7000-ba83-a2bafdfba6b0","user_id":1001,"product_id":4,"quantity":5,"price":150.25,"total":751.25,"currency":"USD","created_at":"2027-01-07T22:20:43.289Z","email":"queued@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23d-768d-7001-89f3-b344ad52cd16', 1799360444045, 'order.created', 1, '/order-service', '01a2f23d-768d-7000-bbdd-faf0df78ca8f', NULL, '{"id":"01a2f23d-768d-7000-bbdd-faf0df78ca8f","user_id":10,"product_id":5,"quantity":6,"price":60,"total":360,"currency":"USD","created_at":"2027-01-07T22:20:44.045Z","email":"unpublished@customers.example"}');
INSERT INTO "order-service".idempotency_keys VALUES ('sold', '01a2f23d-5cc5-7000-84c1-922db897c180', '');
INSERT INTO "order-service".idempotency_keys VALUES ('repeat', '01a2f23d-5dc5-7000-a8a4-ab27f0ae6db7', '');
INSERT INTO "order-service".idempotency_keys VALUES ('rejected', '01a2f23d-5eb8-7000-bbbc-dd4675a6ea55', '');
INSERT INTO "order-service".idempotency_keys VALUES ('dead', '01a2f23d-5ff2-7000-9100-42d90153f1ce', '');
INSERT INTO "order-service".idempotency_keys VALUES ('sold-unreported', '01a2f23d-6896-7000-95dd-67b74ae84756', '');
INSERT INTO "order-service".idempotency_keys VALUES ('rejected-unreported', '01a2f23d-68ab-7000-8997-84bb15d2b1df', '');
INSERT INTO "order-service".idempotency_keys VALUES ('queued', '01a2f23d-7399-7000-ba83-a2bafdfba6b0', '');
INSERT INTO "order-service".idempotency_keys VALUES ('unpublished', '01a2f23d-768d-7000-bbdd-faf0df78ca8f', '');
INSERT INTO "order-service".instances VALUES ('disconnected', 1799360448849);
INSERT INTO "order-service".journey VALUES ('01a2f23d-5cc5-7000-84c1-922db897c180', 'loyalty', '01a2f23d-5cc5-7001-aeee-ab276c106cd6', 1, 'done', 1, 'order.created', 1799360437513, NULL, 'Points: +2');
INSERT INTO "order-service".journey VALUES ('01a2f23d-5cc5-7000-84c1-922db897c180', 'inventory', '01a2f23d-5cc5-7001-aeee-ab276c106cd6', 1, 'done', 2, 'order.created', 1799360437523, NULL, 'Remaining stock: 48');
INSERT INTO "order-service".journey VALUES ('01a2f23d-5cc5-7000-84c1-922db897c180', 'analytics', '01a2f23d-5cc5-7001-aeee-ab276c106cd6', 1, 'done', 3, 'order.created', 1799360437554, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2f23d-5cc5-7000-84c1-922db897c180', 'notification', '01a2f23d-5cc5-7001-aeee-ab276c106cd6', 1, 'done', 4, 'order.created', 1799360437571, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23d-5dc5-7000-a8a4-ab27f0ae6db7', 'inventory', '01a2f23d-5dc5-7001-912a-78c9f4a4e5a2', 1, 'done', 1, 'order.created', 1799360437740, NULL, 'Remaining stock: 497');
INSERT INTO "order-service".journey VALUES ('01a2f23d-5dc5-7000-a8a4-ab27f0ae6db7', 'loyalty', '01a2f23d-5dc5-7001-912a-78c9f4a4e5a2', 1, 'done', 2, 'order.created', 1799360437741, NULL, 'Points: +3');
INSERT INTO "order-service".journey VALUES ('01a2f23d-5dc5-7000-a8a4-ab27f0ae6db7', 'analytics', '01a2f23d-5dc5-7001-912a-78c9f4a4e5a2', 1, 'done', 3, 'order.created', 1799360437745, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2f23d-5dc5-7000-a8a4-ab27f0ae6db7', 'notification', '01a2f23d-5dc5-7001-912a-78c9f4a4e5a2', 1, 'done', 4, 'order.created', 1799360437774, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23d-5eb8-7000-bbbc-dd4675a6ea55', 'analytics', '01a2f23d-5eb8-7001-ae40-a1d622e4feb1', 1, 'done', 1, 'order.created', 1799360437975, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2f23d-5eb8-7000-bbbc-dd4675a6ea55', 'loyalty', '01a2f23d-5eb8-7001-ae40-a1d622e4feb1', 1, 'done', 2, 'order.created', 1799360437975, NULL, 'Points: +41');
INSERT INTO "order-service".journey VALUES ('01a2f23d-5eb8-7000-bbbc-dd4675a6ea55', 'inventory', '01a2f23d-5eb8-7001-ae40-a1d622e4feb1', 1, 'rejected', 3, 'order.created', 1799360437991, NULL, 'Out of stock: 41 ordered, 40 left');
INSERT INTO "order-service".journey VALUES ('01a2f23d-5eb8-7000-bbbc-dd4675a6ea55', 'notification', '01a2f23d-5eb8-7001-ae40-a1d622e4feb1', 1, 'done', 4, 'order.created', 1799360437992, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23d-5eb8-7000-bbbc-dd4675a6ea55', 'analytics', '01a2f23d-5eb8-7ebf-b5d5-657975112085', 1, 'done', 5, 'inventory.rejected', 1799360438056, NULL, 'Left out of the revenue: rejected');
INSERT INTO "order-service".journey VALUES ('01a2f23d-5eb8-7000-bbbc-dd4675a6ea55', 'notification', '01a2f23d-5eb8-7ebf-b5d5-657975112085', 1, 'done', 6, 'inventory.rejected', 1799360438065, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23d-5ff2-7000-9100-42d90153f1ce', 'loyalty', '01a2f23d-5ff2-7001-95f9-ce8a49ffba50', 1, 'done', 1, 'order.created', 1799360438314, NULL, 'Points: +1');
INSERT INTO "order-service".journey VALUES ('01a2f23d-5ff2-7000-9100-42d90153f1ce', 'analytics', '01a2f23d-5ff2-7001-95f9-ce8a49ffba50', 1, 'done', 2, 'order.created', 1799360438324, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2f23d-5ff2-7000-9100-42d90153f1ce', 'inventory', '01a2f23d-5ff2-7001-95f9-ce8a49ffba50', 1, 'dead-lettered', 3, 'order.created', 1799360438320, NULL, 'unknown product 4242');
INSERT INTO "order-service".journey VALUES ('01a2f23d-5ff2-7000-9100-42d90153f1ce', 'notification', '01a2f23d-5ff2-7001-95f9-ce8a49ffba50', 1, 'done', 4, 'order.created', 1799360438337, NULL, 'Email written to the maildir');
INSERT INTO "order-service".last_start VALUES (0);
INSERT INTO "order-service".orders VALUES ('01a2f23d-5cc5-7000-84c1-922db897c180', 'reserved', '01a2f23d-5cc5-7001-aeee-ab276c106cd6', 1, 1799360437445, '1001', NULL, 'USD', 0, 0, 0, 199998, NULL, 'sold@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"1","quantity":2,"price":999.99}]', NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23d-5dc5-7000-a8a4-ab27f0ae6db7', 'reserved', '01a2f23d-5dc5-7001-912a-78c9f4a4e5a2', 1, 1799360437701, '1001', NULL, 'USD', 0, 0, 0, 5970, NULL, 'repeat@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":3,"price":19.9}]', NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23d-5eb8-7000-bbbc-dd4675a6ea55', 'rejected', '01a2f23d-5eb8-7001-ae40-a1d622e4feb1', 1, 1799360437944, '1002', NULL, 'USD', 0, 0, 0, 492000, NULL, 'rejected@customers.example', NULL, NULL, NULL, 'Out of stock: 11', NULL, '[{"sku":"11","quantity":41,"price":120}]', NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23d-5ff2-7000-9100-42d90153f1ce', 'accepted', '01a2f23d-5ff2-7001-95f9-ce8a49ffba50', 1, 1799360438258, '7', NULL, 'USD', 0, 0, 0, 24950, NULL, 'dead@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"4242","quantity":1,"price":249.5}]', NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23d-6896-7000-95dd-67b74ae84756', 'accepted', '01a2f23d-6896-7001-a7be-ad12281b0d9f', 1, 1799360440470, '8', NULL, 'USD', 0, 0, 0, 18000, NULL, 'sold-unreported@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"3","quantity":4,"price":45}]', NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23d-68ab-7000-8997-84bb15d2b1df', 'accepted', '01a2f23d-68ab-7001-9a79-44a7c9616587', 1, 1799360440491, '9', NULL, 'USD', 0, 0, 0, 608000, NULL, 'rejected-unreported@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"7","quantity":76,"price":80}]', NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23d-7399-7000-ba83-a2bafdfba6b0', 'accepted', '01a2f23d-7399-7001-ab61-6a91e9d7eb16', 1, 1799360443289, '1001', NULL, 'USD', 0, 0, 0, 75125, NULL, 'queued@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"4","quantity":5,"price":150.25}]', NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23d-768d-7000-bbdd-faf0df78ca8f', 'accepted', '01a2f23d-768d-7001-89f3-b344ad52cd16', 1, 1799360444045, '10', NULL, 'USD', 0, 0, 0, 36000, NULL, 'unpublished@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"5","quantity":6,"price":60}]', NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO "order-service".outbox VALUES ('01a2f23d-768d-7001-89f3-b344ad52cd16', 1799360444045, '01a2f23d-755f-7000-871b-e6835da6d8b8', 206);
INSERT INTO "order-service".schema_migrations VALUES ('journey-1', '2027-01-07 22:20:36.569806+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-failures-1', '2027-01-07 22:20:36.569806+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-1', '2027-01-07 22:20:36.569806+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-log-1', '2027-01-07 22:20:36.569806+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-2', '2027-01-07 22:20:36.569806+00');
INSERT INTO "order-service".schema_migrations VALUES ('poison-messages-1', '2027-01-07 22:20:36.569806+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-size-1', '2027-01-07 22:20:36.569806+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-2', '2027-01-07 22:20:36.569806+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-3', '2027-01-07 22:20:36.569806+00');
INSERT INTO "order-service".schema_migrations VALUES ('retention-horizons-1', '2027-01-07 22:20:36.569806+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-life-cycle-1', '2027-01-07 22:20:36.569806+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-types-1', '2027-01-07 22:20:36.569806+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-reports-1', '2027-01-07 22:20:36.569806+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-1', '2027-01-07 22:20:36.569806+00');
INSERT INTO "order-service".schema_migrations VALUES ('services-1', '2027-01-07 22:20:36.569806+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-numbers-1', '2027-01-07 22:20:36.569806+00');
INSERT INTO "order-service".schema_migrations VALUES ('pending-erasures-1', '2027-01-07 22:20:36.569806+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-2', '2027-01-07 22:20:36.569806+00');
INSERT INTO "order-service".schema_migrations VALUES ('job-outcomes-1', '2027-01-07 22:20:36.569806+00');
INSERT INTO "order-service".schema_migrations VALUES ('delayed-events-1', '2027-01-07 22:20:36.569806+00');
INSERT INTO "order-service".schema_migrations VALUES ('delayed-events-2', '2027-01-07 22:20:36.569806+00');
INSERT INTO "order-service".schema_migrations VALUES ('order-parcels-1', '2027-01-07 22:20:36.569806+00');
INSERT INTO "order-service".services VALUES ('loyalty', '{"version":"2.0.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-07T22:20:36.121Z"}', 1799360436121);
INSERT INTO "order-service".services VALUES ('analytics', '{"version":"2.0.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-07T22:20:36.158Z"}', 1799360436158);
INSERT INTO "order-service".services VALUES ('inventory', '{"version":"2.0.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-07T22:20:36.367Z"}', 1799360436367);
INSERT INTO "order-service".services VALUES ('notification', '{"version":"2.0.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-07T22:20:36.506Z"}', 1799360436506);
ALTER TABLE ONLY "order-service".ambiguous_payments
    ADD CONSTRAINT ambiguous_payments_pkey PRIMARY KEY (order_id);
ALTER TABLE ONLY "order-service".event_keys
    ADD CONSTRAINT event_keys_pkey PRIMARY KEY (key);
ALTER TABLE ONLY "order-service".event_timers
    ADD CONSTRAINT event_timers_pkey PRIMARY KEY (id);
ALTER TABLE ONLY "order-service".events
    ADD CONSTRAINT events_pkey1 PRIMARY KEY (id);
ALTER TABLE ONLY "order-service".expired_events
    ADD CONSTRAINT expired_events_pkey PRIMARY KEY (order_id, type);
ALTER TABLE ONLY "order-service".expired_payments
    ADD CONSTRAINT expired_payments_pkey PRIMARY KEY (order_id, event_id);
ALTER TABLE ONLY "order-service".idempotency_keys
    ADD CONSTRAINT idempotency_keys_pkey PRIMARY KEY (key);
ALTER TABLE ONLY "order-service".instances
    ADD CONSTRAINT instances_pkey PRIMARY KEY (id);
ALTER TABLE ONLY "order-service".job_outcomes
    ADD CONSTRAINT job_outcomes_pkey PRIMARY KEY (event_id, service, attempt, state);
ALTER TABLE ONLY "order-service".journey
    ADD CONSTRAINT journey_pkey PRIMARY KEY (order_id, service, event_id, attempt, state);
ALTER TABLE ONLY "order-service".orders
    ADD CONSTRAINT orders_pkey1 PRIMARY KEY (id);
ALTER TABLE ONLY "order-service".outbox
    ADD CONSTRAINT outbox_pkey1 PRIMARY KEY (event_id);
ALTER TABLE ONLY "order-service".pending_erasures
    ADD CONSTRAINT pending_erasures_pkey PRIMARY KEY (order_id);
ALTER TABLE ONLY "order-service".possible_poison_messages
    ADD CONSTRAINT possible_poison_messages_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY "order-service".replays
    ADD CONSTRAINT replays_pkey PRIMARY KEY (service);
ALTER TABLE ONLY "order-service".retention_horizons
    ADD CONSTRAINT retention_horizons_pkey PRIMARY KEY (kind);
ALTER TABLE ONLY "order-service".schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (name);
ALTER TABLE ONLY "order-service".services
    ADD CONSTRAINT services_pkey PRIMARY KEY (name);
ALTER TABLE ONLY "order-service".unclear_amounts
    ADD CONSTRAINT unclear_amounts_pkey PRIMARY KEY (order_id, event_id);
ALTER TABLE ONLY "order-service".uncounted_orders
    ADD CONSTRAINT uncounted_orders_pkey PRIMARY KEY (order_id);
CREATE INDEX event_keys_event ON "order-service".event_keys USING btree (event_id);
CREATE INDEX event_timers_due ON "order-service".event_timers USING btree (due_ms, type);
CREATE INDEX event_timers_subject ON "order-service".event_timers USING btree (subject, due_ms);
CREATE INDEX events_other_ids ON "order-service".events USING btree (at_ms) WHERE (id !~~ '________-____-7___-____-____________'::text);
CREATE INDEX events_subject ON "order-service".events USING btree (subject);
CREATE INDEX idempotency_keys_order ON "order-service".idempotency_keys USING btree (order_id);
CREATE INDEX job_outcomes_arrived ON "order-service".job_outcomes USING btree (arrived_ms);
CREATE INDEX job_outcomes_retries ON "order-service".job_outcomes USING btree (service, next_ms) WHERE (state = 'retrying'::text);
CREATE INDEX job_outcomes_types ON "order-service".job_outcomes USING btree (service, event_type, at_ms);
CREATE INDEX journey_failures ON "order-service".journey USING btree (order_id) WHERE (state = ANY (ARRAY['retrying'::text, 'dead-lettered'::text]));
CREATE INDEX journey_numbers ON "order-service".journey USING btree (order_id, number) WHERE (number > 32);
CREATE INDEX journey_retries ON "order-service".journey USING btree (service, next_ms) WHERE (state = 'retrying'::text);
CREATE INDEX orders_accepted ON "order-service".orders USING btree (accepted_ms, id);
CREATE INDEX orders_customer ON "order-service".orders USING btree (customer_id, id) WHERE (customer_id IS NOT NULL);
CREATE INDEX orders_payment ON "order-service".orders USING btree ((
CASE
    WHEN ((COALESCE(paid_minor, (0)::bigint) - COALESCE(refunded_minor, (0)::bigint)) >
    CASE
        WHEN ((status = 'canceled'::text) OR (status = 'rejected'::text)) THEN (0)::bigint
        ELSE total_minor
    END) THEN 'refund_due'::text
    WHEN ((total_minor = 0) OR ((paid_minor - COALESCE(refunded_minor, (0)::bigint)) = total_minor)) THEN 'paid'::text
    WHEN (paid_minor IS NULL) THEN 'unpaid'::text
    WHEN (refunded_minor >= paid_minor) THEN 'refunded'::text
    ELSE 'partial'::text
END), id) WHERE ((paid_minor IS NOT NULL) OR (total_minor = 0));
CREATE INDEX orders_payment_status ON "order-service".orders USING btree ((
CASE
    WHEN ((COALESCE(paid_minor, (0)::bigint) - COALESCE(refunded_minor, (0)::bigint)) >
    CASE
        WHEN ((status = 'canceled'::text) OR (status = 'rejected'::text)) THEN (0)::bigint
        ELSE total_minor
    END) THEN 'refund_due'::text
    WHEN ((total_minor = 0) OR ((paid_minor - COALESCE(refunded_minor, (0)::bigint)) = total_minor)) THEN 'paid'::text
    WHEN (paid_minor IS NULL) THEN 'unpaid'::text
    WHEN (refunded_minor >= paid_minor) THEN 'refunded'::text
    ELSE 'partial'::text
END), status, id) WHERE ((paid_minor IS NOT NULL) OR (total_minor = 0));
CREATE INDEX orders_reference ON "order-service".orders USING btree (reference, id) WHERE (reference IS NOT NULL);
CREATE INDEX orders_status ON "order-service".orders USING btree (status, id);
