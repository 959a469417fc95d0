SELECT pg_catalog.set_config('search_path', '', false);
CREATE SCHEMA "order-service";
CREATE TABLE "order-service".event_keys (
    key text NOT NULL,
    event_id text NOT NULL,
    is_erased bigint DEFAULT 0 NOT NULL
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
    refunded_minor bigint
);
CREATE TABLE "order-service".outbox (
    event_id text NOT NULL COLLATE pg_catalog."C",
    at_ms bigint NOT NULL,
    owner text NOT NULL,
    body_size bigint DEFAULT 0 NOT NULL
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
CREATE TABLE "order-service".uncounted_orders (
    order_id text NOT NULL
);
INSERT INTO "order-service".events VALUES ('01a2c086-fec6-7001-8be7-b9f5206ff1ab', 1798526402246, 'order.created', 1, '/order-service', '01a2c086-fec6-7000-9dd3-17807f1a8f06', NULL, '{"id":"01a2c086-fec6-7000-9dd3-17807f1a8f06","user_id":1001,"product_id":1,"quantity":2,"price":999.99,"total":1999.98,"currency":"USD","created_at":"2026-12-29T06:40:02.246Z","email":"sold@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2c086-ffc6-7001-ba33-a96ac1923c55', 1798526402502, 'order.created', 1, '/order-service', '01a2c086-ffc6-7000-969a-2e6aa1368810', NULL, '{"id":"01a2c086-ffc6-7000-969a-2e6aa1368810","user_id":1001,"product_id":2,"quantity":3,"price":19.9,"total":59.7,"currency":"USD","created_at":"2026-12-29T06:40:02.502Z","email":"repeat@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2c087-00cb-7001-97f3-7d0a0cd24f39', 1798526402763, 'order.created', 1, '/order-service', '01a2c087-00cb-7000-a30b-43b23c723679', NULL, '{"id":"01a2c087-00cb-7000-a30b-43b23c723679","user_id":1002,"product_id":11,"quantity":41,"price":120,"total":4920,"currency":"USD","created_at":"2026-12-29T06:40:02.763Z","email":"rejected@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2c087-00cb-7bdb-a700-52b2d60e69d8', 1798526402793, 'inventory.rejected', 1, '/inventory-worker', '01a2c087-00cb-7000-a30b-43b23c723679', NULL, '{"order_id":"01a2c087-00cb-7000-a30b-43b23c723679","user_id":1002,"product_id":11,"product_name":"Office Chair","quantity":41,"remaining":40,"total":4920,"currency":"USD","rejected_at":"2026-12-29T06:40:02.793Z","email":"rejected@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2c087-01c3-7001-bafa-70326cce8c16', 1798526403011, 'order.created', 1, '/order-service', '01a2c087-01c3-7000-95dc-349b299bcd17', NULL, '{"id":"01a2c087-01c3-7000-95dc-349b299bcd17","user_id":7,"product_id":4242,"quantity":1,"price":249.5,"total":249.5,"currency":"USD","created_at":"2026-12-29T06:40:03.011Z","email":"dead@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2c087-076b-7001-adbb-36e7fa6e02bb', 1798526404459, 'order.created', 1, '/order-service', '01a2c087-076b-7000-8fb4-aa23658e6364', NULL, '{"id":"01a2c087-076b-7000-8fb4-aa23658e6364","user_id":8,"product_id":3,"quantity":4,"price":45,"total":180,"currency":"USD","created_at":"2026-12-29T06:40:04.459Z","email":"sold-unreported@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2c087-0773-7001-8439-513de5671752', 1798526404467, 'order.created', 1, '/order-service', '01a2c087-0773-7000-877a-06bf72542468', NULL, '{"id":"01a2c087-0773-7000-877a-06bf72542468","user_id":9,"product_id":7,"quantity":76,"price":80,"total":6080,"currency":"USD","created_at":"2026-12-29T06:40:04.467Z","email":"rejected-unreported@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2c087-0d7a-7001-add8-3e0ba5cd6128', 1798526406010, 'order.created', 1, '/order-service', '01a2c087-0d7a-7000-aff7-bccde0b62dfb', NULL, '{"id":"01a2c087-0d7a-7000-aff7-bccde0b62dfb","user_id":1001,"product_id":4,"quantity":5,"price":150.25,"total":751.25,"currency":"USD","created_at":"2026-12-29T06:40:06.010Z","email":"queued@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2c087-0ef8-7001-bfb3-a412659dc2e0', 1798526406392, 'order.created', 1, '/order-service', '01a2c087-0ef8-7000-bb10-66673832047d', NULL, '{"id":"01a2c087-0ef8-7000-bb10-66673832047d","user_id":10,"product_id":5,"quantity":6,"price":60,"total":360,"currency":"USD","created_at":"2026-12-29T06:40:06.392Z","email":"unpublished@customers.example"}');
INSERT INTO "order-service".idempotency_keys VALUES ('sold', '01a2c086-fec6-7000-9dd3-17807f1a8f06', '');
INSERT INTO "order-service".idempotency_keys VALUES ('repeat', '01a2c086-ffc6-7000-969a-2e6aa1368810', '');
INSERT INTO "order-service".idempotency_keys VALUES ('rejected', '01a2c087-00cb-7000-a30b-43b23c723679', '');
INSERT INTO "order-service".idempotency_keys VALUES ('dead', '01a2c087-01c3-7000-95dc-349b299bcd17', '');
INSERT INTO "order-service".idempotency_keys VALUES ('sold-unreported', '01a2c087-076b-7000-8fb4-aa23658e6364', '');
INSERT INTO "order-service".idempotency_keys VALUES ('rejected-unreported', '01a2c087-0773-7000-877a-06bf72542468', '');
INSERT INTO "order-service".idempotency_keys VALUES ('queued', '01a2c087-0d7a-7000-aff7-bccde0b62dfb', '');
INSERT INTO "order-service".idempotency_keys VALUES ('unpublished', '01a2c087-0ef8-7000-bb10-66673832047d', '');
INSERT INTO "order-service".instances VALUES ('disconnected', 1798526411267);
INSERT INTO "order-service".journey VALUES ('01a2c086-fec6-7000-9dd3-17807f1a8f06', 'loyalty', '01a2c086-fec6-7001-8be7-b9f5206ff1ab', 1, 'done', 1, 'order.created', 1798526402308, NULL, 'Points: +2');
INSERT INTO "order-service".journey VALUES ('01a2c086-fec6-7000-9dd3-17807f1a8f06', 'inventory', '01a2c086-fec6-7001-8be7-b9f5206ff1ab', 1, 'done', 2, 'order.created', 1798526402306, NULL, 'Remaining stock: 48');
INSERT INTO "order-service".journey VALUES ('01a2c086-fec6-7000-9dd3-17807f1a8f06', 'analytics', '01a2c086-fec6-7001-8be7-b9f5206ff1ab', 1, 'done', 3, 'order.created', 1798526402308, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2c086-fec6-7000-9dd3-17807f1a8f06', 'notification', '01a2c086-fec6-7001-8be7-b9f5206ff1ab', 1, 'done', 4, 'order.created', 1798526402315, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2c086-ffc6-7000-969a-2e6aa1368810', 'loyalty', '01a2c086-ffc6-7001-ba33-a96ac1923c55', 1, 'done', 1, 'order.created', 1798526402521, NULL, 'Points: +3');
INSERT INTO "order-service".journey VALUES ('01a2c086-ffc6-7000-969a-2e6aa1368810', 'inventory', '01a2c086-ffc6-7001-ba33-a96ac1923c55', 1, 'done', 2, 'order.created', 1798526402534, NULL, 'Remaining stock: 497');
INSERT INTO "order-service".journey VALUES ('01a2c086-ffc6-7000-969a-2e6aa1368810', 'analytics', '01a2c086-ffc6-7001-ba33-a96ac1923c55', 1, 'done', 3, 'order.created', 1798526402537, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2c086-ffc6-7000-969a-2e6aa1368810', 'notification', '01a2c086-ffc6-7001-ba33-a96ac1923c55', 1, 'done', 4, 'order.created', 1798526402550, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2c087-00cb-7000-a30b-43b23c723679', 'loyalty', '01a2c087-00cb-7001-97f3-7d0a0cd24f39', 1, 'done', 1, 'order.created', 1798526402786, NULL, 'Points: +41');
INSERT INTO "order-service".journey VALUES ('01a2c087-00cb-7000-a30b-43b23c723679', 'analytics', '01a2c087-00cb-7001-97f3-7d0a0cd24f39', 1, 'done', 2, 'order.created', 1798526402800, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2c087-00cb-7000-a30b-43b23c723679', 'inventory', '01a2c087-00cb-7001-97f3-7d0a0cd24f39', 1, 'rejected', 3, 'order.created', 1798526402810, NULL, 'Out of stock: 41 ordered, 40 left');
INSERT INTO "order-service".journey VALUES ('01a2c087-00cb-7000-a30b-43b23c723679', 'notification', '01a2c087-00cb-7001-97f3-7d0a0cd24f39', 1, 'done', 4, 'order.created', 1798526402814, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2c087-00cb-7000-a30b-43b23c723679', 'notification', '01a2c087-00cb-7bdb-a700-52b2d60e69d8', 1, 'done', 5, 'inventory.rejected', 1798526402855, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2c087-00cb-7000-a30b-43b23c723679', 'analytics', '01a2c087-00cb-7bdb-a700-52b2d60e69d8', 1, 'done', 6, 'inventory.rejected', 1798526402859, NULL, 'Left out of the revenue: rejected');
INSERT INTO "order-service".journey VALUES ('01a2c087-01c3-7000-95dc-349b299bcd17', 'analytics', '01a2c087-01c3-7001-bafa-70326cce8c16', 1, 'done', 1, 'order.created', 1798526403036, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2c087-01c3-7000-95dc-349b299bcd17', 'loyalty', '01a2c087-01c3-7001-bafa-70326cce8c16', 1, 'done', 2, 'order.created', 1798526403039, NULL, 'Points: +1');
INSERT INTO "order-service".journey VALUES ('01a2c087-01c3-7000-95dc-349b299bcd17', 'inventory', '01a2c087-01c3-7001-bafa-70326cce8c16', 1, 'dead-lettered', 3, 'order.created', 1798526403035, NULL, 'unknown product 4242');
INSERT INTO "order-service".journey VALUES ('01a2c087-01c3-7000-95dc-349b299bcd17', 'notification', '01a2c087-01c3-7001-bafa-70326cce8c16', 1, 'done', 4, 'order.created', 1798526403058, NULL, 'Email written to the maildir');
INSERT INTO "order-service".last_start VALUES (0);
INSERT INTO "order-service".orders VALUES ('01a2c086-fec6-7000-9dd3-17807f1a8f06', 'reserved', '01a2c086-fec6-7001-8be7-b9f5206ff1ab', 1, 1798526402246, '1001', NULL, 'USD', 0, 0, 0, 199998, NULL, 'sold@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"1","quantity":2,"price":999.99}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c086-ffc6-7000-969a-2e6aa1368810', 'reserved', '01a2c086-ffc6-7001-ba33-a96ac1923c55', 1, 1798526402502, '1001', NULL, 'USD', 0, 0, 0, 5970, NULL, 'repeat@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":3,"price":19.9}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c087-00cb-7000-a30b-43b23c723679', 'rejected', '01a2c087-00cb-7001-97f3-7d0a0cd24f39', 1, 1798526402763, '1002', NULL, 'USD', 0, 0, 0, 492000, NULL, 'rejected@customers.example', NULL, NULL, NULL, 'Out of stock: 11', NULL, '[{"sku":"11","quantity":41,"price":120}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c087-01c3-7000-95dc-349b299bcd17', 'accepted', '01a2c087-01c3-7001-bafa-70326cce8c16', 1, 1798526403011, '7', NULL, 'USD', 0, 0, 0, 24950, NULL, 'dead@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"4242","quantity":1,"price":249.5}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c087-076b-7000-8fb4-aa23658e6364', 'accepted', '01a2c087-076b-7001-adbb-36e7fa6e02bb', 1, 1798526404459, '8', NULL, 'USD', 0, 0, 0, 18000, NULL, 'sold-unreported@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"3","quantity":4,"price":45}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c087-0773-7000-877a-06bf72542468', 'accepted', '01a2c087-0773-7001-8439-513de5671752', 1, 1798526404467, '9', NULL, 'USD', 0, 0, 0, 608000, NULL, 'rejected-unreported@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"7","quantity":76,"price":80}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c087-0d7a-7000-aff7-bccde0b62dfb', 'accepted', '01a2c087-0d7a-7001-add8-3e0ba5cd6128', 1, 1798526406010, '1001', NULL, 'USD', 0, 0, 0, 75125, NULL, 'queued@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"4","quantity":5,"price":150.25}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c087-0ef8-7000-bb10-66673832047d', 'accepted', '01a2c087-0ef8-7001-bfb3-a412659dc2e0', 1, 1798526406392, '10', NULL, 'USD', 0, 0, 0, 36000, NULL, 'unpublished@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"5","quantity":6,"price":60}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".outbox VALUES ('01a2c087-0ef8-7001-bfb3-a412659dc2e0', 1798526406392, '01a2c087-0e51-7000-9413-5dd9558aefc8', 206);
INSERT INTO "order-service".schema_migrations VALUES ('journey-1', '2026-12-29 06:40:01.719479+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-failures-1', '2026-12-29 06:40:01.719479+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-1', '2026-12-29 06:40:01.719479+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-log-1', '2026-12-29 06:40:01.719479+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-2', '2026-12-29 06:40:01.719479+00');
INSERT INTO "order-service".schema_migrations VALUES ('poison-messages-1', '2026-12-29 06:40:01.719479+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-size-1', '2026-12-29 06:40:01.719479+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-2', '2026-12-29 06:40:01.719479+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-3', '2026-12-29 06:40:01.719479+00');
INSERT INTO "order-service".schema_migrations VALUES ('retention-horizons-1', '2026-12-29 06:40:01.719479+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-life-cycle-1', '2026-12-29 06:40:01.719479+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-types-1', '2026-12-29 06:40:01.719479+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-reports-1', '2026-12-29 06:40:01.719479+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-1', '2026-12-29 06:40:01.719479+00');
INSERT INTO "order-service".schema_migrations VALUES ('services-1', '2026-12-29 06:40:01.719479+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-numbers-1', '2026-12-29 06:40:01.719479+00');
INSERT INTO "order-service".services VALUES ('analytics', '{"version":"1.2.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2026-12-29T06:40:01.448Z"}', 1798526401448);
INSERT INTO "order-service".services VALUES ('loyalty', '{"version":"1.2.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-29T06:40:01.353Z"}', 1798526401353);
INSERT INTO "order-service".services VALUES ('inventory', '{"version":"1.2.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-29T06:40:01.572Z"}', 1798526401572);
INSERT INTO "order-service".services VALUES ('notification', '{"version":"1.2.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-29T06:40:01.617Z"}', 1798526401617);
ALTER TABLE ONLY "order-service".event_keys
    ADD CONSTRAINT event_keys_pkey PRIMARY KEY (key);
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
ALTER TABLE ONLY "order-service".journey
    ADD CONSTRAINT journey_pkey PRIMARY KEY (order_id, service, event_id, attempt, state);
ALTER TABLE ONLY "order-service".orders
    ADD CONSTRAINT orders_pkey1 PRIMARY KEY (id);
ALTER TABLE ONLY "order-service".outbox
    ADD CONSTRAINT outbox_pkey1 PRIMARY KEY (event_id);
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
ALTER TABLE ONLY "order-service".uncounted_orders
    ADD CONSTRAINT uncounted_orders_pkey PRIMARY KEY (order_id);
CREATE INDEX event_keys_event ON "order-service".event_keys USING btree (event_id);
CREATE INDEX events_other_ids ON "order-service".events USING btree (at_ms) WHERE (id !~~ '________-____-7___-____-____________'::text);
CREATE INDEX events_subject ON "order-service".events USING btree (subject);
CREATE INDEX idempotency_keys_order ON "order-service".idempotency_keys USING btree (order_id);
CREATE INDEX journey_failures ON "order-service".journey USING btree (order_id) WHERE (state = ANY (ARRAY['retrying'::text, 'dead-lettered'::text]));
CREATE INDEX journey_numbers ON "order-service".journey USING btree (order_id, number) WHERE (number > 32);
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
