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
    refunded_minor bigint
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
INSERT INTO "order-service".event_keys VALUES ('316301ecb8fda3f0b72632968588fb9bfd89fa1294174569f1d0ccce1e6b1f06', '01a2ce9a-1c7c-7000-8a4e-eef4c473b438', 0);
INSERT INTO "order-service".event_keys VALUES ('5cb48548d50cd6b32203cec03a8406d890a422f6052697115542c6bfe0df8856', '01a2ce9a-1cd8-7000-92eb-427529512589', 0);
INSERT INTO "order-service".event_keys VALUES ('145fe06cf2a01804f03ef30c81c16afed68a805c7a6e6daa1a2fd31407323172', '01a2ce9a-1d50-7000-8769-f02f049cc612', 0);
INSERT INTO "order-service".event_keys VALUES ('5c7e8156a9c954cce4abb47c477908da5cb522ac360b4e26e8dd26ca18d793d6', '01a2ce9a-1da0-7000-82c9-6ab7620deca5', 0);
INSERT INTO "order-service".event_keys VALUES ('13a659d2b903051a4fcae9f2d6bef8573ff3fba7f3adde4a5dcca5b1b44a4e13', '01a2ce9a-1dd2-7000-a421-1b0b5c5c07a0', 0);
INSERT INTO "order-service".events VALUES ('01a2ce9a-1c31-7000-8128-32e1082f8aa6', 1798762535985, 'order.created', 2, '/order-service', '01a2ce9a-1c30-7000-85c8-627a39fe5a0c', NULL, '{"id":"01a2ce9a-1c30-7000-85c8-627a39fe5a0c","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-01T00:15:35.985Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2ce9a-1c48-7001-ac96-1dbdb6ceaac0', 1798762536008, 'order.created', 2, '/order-service', '01a2ce9a-1c48-7000-9690-37e6bfa9e095', NULL, '{"id":"01a2ce9a-1c48-7000-9690-37e6bfa9e095","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-01T00:15:36.008Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2ce9a-1c7c-7000-8a4e-eef4c473b438', 1798762536060, 'payment.completed', 1, '/order-service', '01a2ce9a-1c48-7000-9690-37e6bfa9e095', NULL, '{"amount":50}');
INSERT INTO "order-service".events VALUES ('01a2ce9a-1cbe-7001-b0d3-fca214f2c005', 1798762536126, 'order.created', 2, '/order-service', '01a2ce9a-1cbe-7000-a5a8-5a7ff5ed7c07', NULL, '{"id":"01a2ce9a-1cbe-7000-a5a8-5a7ff5ed7c07","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-01T00:15:36.126Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2ce9a-1cd8-7000-92eb-427529512589', 1798762536152, 'payment.completed', 1, '/order-service', '01a2ce9a-1cbe-7000-a5a8-5a7ff5ed7c07', NULL, '{"amount":50}');
INSERT INTO "order-service".events VALUES ('01a2ce9a-1d50-7000-8769-f02f049cc612', 1798762536272, 'payment.completed', 1, '/order-service', '01a2ce9a-1cbe-7000-a5a8-5a7ff5ed7c07', NULL, '{"amount":26.4}');
INSERT INTO "order-service".events VALUES ('01a2ce9a-1d85-7001-a94c-4f6f1324d911', 1798762536325, 'order.created', 2, '/order-service', '01a2ce9a-1d85-7000-bde6-736251db96bf', NULL, '{"id":"01a2ce9a-1d85-7000-bde6-736251db96bf","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-01T00:15:36.325Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2ce9a-1da0-7000-82c9-6ab7620deca5', 1798762536352, 'payment.completed', 1, '/order-service', '01a2ce9a-1d85-7000-bde6-736251db96bf', NULL, '{"amount":76.4}');
INSERT INTO "order-service".events VALUES ('01a2ce9a-1dd2-7000-a421-1b0b5c5c07a0', 1798762536402, 'payment.refunded', 1, '/order-service', '01a2ce9a-1d85-7000-bde6-736251db96bf', NULL, '{"amount":76.4}');
INSERT INTO "order-service".journey VALUES ('01a2ce9a-1c48-7000-9690-37e6bfa9e095', 'order-service', '01a2ce9a-1c7c-7000-8a4e-eef4c473b438', 1, 'done', 1, 'payment.completed', 1798762536060, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2ce9a-1c30-7000-85c8-627a39fe5a0c', 'inventory', '01a2ce9a-1c31-7000-8128-32e1082f8aa6', 1, 'done', 1, 'order.created', 1798762536042, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2ce9a-1c30-7000-85c8-627a39fe5a0c', 'analytics', '01a2ce9a-1c31-7000-8128-32e1082f8aa6', 1, 'done', 2, 'order.created', 1798762536073, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2ce9a-1c30-7000-85c8-627a39fe5a0c', 'loyalty', '01a2ce9a-1c31-7000-8128-32e1082f8aa6', 1, 'done', 3, 'order.created', 1798762536048, NULL, 'Points: +6');
INSERT INTO "order-service".journey VALUES ('01a2ce9a-1c48-7000-9690-37e6bfa9e095', 'analytics', '01a2ce9a-1c48-7001-ac96-1dbdb6ceaac0', 1, 'done', 2, 'order.created', 1798762536085, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2ce9a-1cbe-7000-a5a8-5a7ff5ed7c07', 'order-service', '01a2ce9a-1cd8-7000-92eb-427529512589', 1, 'done', 1, 'payment.completed', 1798762536152, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2ce9a-1c30-7000-85c8-627a39fe5a0c', 'notification', '01a2ce9a-1c31-7000-8128-32e1082f8aa6', 1, 'done', 4, 'order.created', 1798762536098, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2ce9a-1c48-7000-9690-37e6bfa9e095', 'loyalty', '01a2ce9a-1c48-7001-ac96-1dbdb6ceaac0', 1, 'done', 3, 'order.created', 1798762536106, NULL, 'Points: +6');
INSERT INTO "order-service".journey VALUES ('01a2ce9a-1c48-7000-9690-37e6bfa9e095', 'inventory', '01a2ce9a-1c48-7001-ac96-1dbdb6ceaac0', 1, 'done', 4, 'order.created', 1798762536100, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2ce9a-1c48-7000-9690-37e6bfa9e095', 'notification', '01a2ce9a-1c48-7001-ac96-1dbdb6ceaac0', 1, 'done', 5, 'order.created', 1798762536152, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2ce9a-1cbe-7000-a5a8-5a7ff5ed7c07', 'order-service', '01a2ce9a-1d50-7000-8769-f02f049cc612', 1, 'done', 2, 'payment.completed', 1798762536272, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2ce9a-1cbe-7000-a5a8-5a7ff5ed7c07', 'loyalty', '01a2ce9a-1cbe-7001-b0d3-fca214f2c005', 1, 'done', 3, 'order.created', 1798762536196, NULL, 'Points: +6');
INSERT INTO "order-service".journey VALUES ('01a2ce9a-1cbe-7000-a5a8-5a7ff5ed7c07', 'inventory', '01a2ce9a-1cbe-7001-b0d3-fca214f2c005', 1, 'done', 4, 'order.created', 1798762536204, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2ce9a-1cbe-7000-a5a8-5a7ff5ed7c07', 'analytics', '01a2ce9a-1cbe-7001-b0d3-fca214f2c005', 1, 'done', 5, 'order.created', 1798762536221, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2ce9a-1cbe-7000-a5a8-5a7ff5ed7c07', 'notification', '01a2ce9a-1cbe-7001-b0d3-fca214f2c005', 1, 'done', 6, 'order.created', 1798762536264, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2ce9a-1d85-7000-bde6-736251db96bf', 'order-service', '01a2ce9a-1da0-7000-82c9-6ab7620deca5', 1, 'done', 1, 'payment.completed', 1798762536352, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2ce9a-1d85-7000-bde6-736251db96bf', 'order-service', '01a2ce9a-1dd2-7000-a421-1b0b5c5c07a0', 1, 'done', 2, 'payment.refunded', 1798762536402, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2ce9a-1d85-7000-bde6-736251db96bf', 'inventory', '01a2ce9a-1d85-7001-a94c-4f6f1324d911', 1, 'done', 3, 'order.created', 1798762536371, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2ce9a-1d85-7000-bde6-736251db96bf', 'analytics', '01a2ce9a-1d85-7001-a94c-4f6f1324d911', 1, 'done', 4, 'order.created', 1798762536380, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2ce9a-1d85-7000-bde6-736251db96bf', 'loyalty', '01a2ce9a-1d85-7001-a94c-4f6f1324d911', 1, 'done', 5, 'order.created', 1798762536381, NULL, 'Points: +6');
INSERT INTO "order-service".journey VALUES ('01a2ce9a-1d85-7000-bde6-736251db96bf', 'notification', '01a2ce9a-1d85-7001-a94c-4f6f1324d911', 1, 'done', 6, 'order.created', 1798762536418, NULL, 'Email written to the maildir');
INSERT INTO "order-service".last_start VALUES (1798762535665);
INSERT INTO "order-service".orders VALUES ('01a2ce9a-1c30-7000-85c8-627a39fe5a0c', 'reserved', '01a2ce9a-1c31-7000-8128-32e1082f8aa6', 2, 1798762535985, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2ce9a-1c48-7000-9690-37e6bfa9e095', 'reserved', '01a2ce9a-1c48-7001-ac96-1dbdb6ceaac0', 2, 1798762536008, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 5000, NULL);
INSERT INTO "order-service".orders VALUES ('01a2ce9a-1cbe-7000-a5a8-5a7ff5ed7c07', 'reserved', '01a2ce9a-1cbe-7001-b0d3-fca214f2c005', 2, 1798762536126, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 7640, NULL);
INSERT INTO "order-service".orders VALUES ('01a2ce9a-1d85-7000-bde6-736251db96bf', 'reserved', '01a2ce9a-1d85-7001-a94c-4f6f1324d911', 2, 1798762536325, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 7640, 7640);
INSERT INTO "order-service".schema_migrations VALUES ('journey-1', '2027-01-01 00:15:35.076685+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-failures-1', '2027-01-01 00:15:35.076685+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-1', '2027-01-01 00:15:35.076685+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-log-1', '2027-01-01 00:15:35.076685+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-2', '2027-01-01 00:15:35.076685+00');
INSERT INTO "order-service".schema_migrations VALUES ('poison-messages-1', '2027-01-01 00:15:35.076685+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-size-1', '2027-01-01 00:15:35.076685+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-2', '2027-01-01 00:15:35.076685+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-3', '2027-01-01 00:15:35.076685+00');
INSERT INTO "order-service".schema_migrations VALUES ('retention-horizons-1', '2027-01-01 00:15:35.076685+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-life-cycle-1', '2027-01-01 00:15:35.076685+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-types-1', '2027-01-01 00:15:35.076685+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-reports-1', '2027-01-01 00:15:35.076685+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-1', '2027-01-01 00:15:35.076685+00');
INSERT INTO "order-service".schema_migrations VALUES ('services-1', '2027-01-01 00:15:35.076685+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-numbers-1', '2027-01-01 00:15:35.076685+00');
INSERT INTO "order-service".schema_migrations VALUES ('pending-erasures-1', '2027-01-01 00:15:35.076685+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-2', '2027-01-01 00:15:35.076685+00');
INSERT INTO "order-service".schema_migrations VALUES ('job-outcomes-1', '2027-01-01 00:15:35.076685+00');
INSERT INTO "order-service".services VALUES ('loyalty', '{"version":"1.6.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-01T00:15:34.596Z"}', 1798762534596);
INSERT INTO "order-service".services VALUES ('inventory', '{"version":"1.6.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-01T00:15:34.729Z"}', 1798762534729);
INSERT INTO "order-service".services VALUES ('analytics', '{"version":"1.6.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-01T00:15:34.728Z"}', 1798762534728);
INSERT INTO "order-service".services VALUES ('notification', '{"version":"1.6.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-01T00:15:34.989Z"}', 1798762534989);
ALTER TABLE ONLY "order-service".ambiguous_payments
    ADD CONSTRAINT ambiguous_payments_pkey PRIMARY KEY (order_id);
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
