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
INSERT INTO "order-service".event_keys VALUES ('99dbae17723d7a4d2d33660aed3d8e3639801b000768fda2637b39c7201853b5', '01a2d4a9-efe0-7000-8db9-20752d32f5ff', 0);
INSERT INTO "order-service".event_keys VALUES ('503a1543ba269eb9884d5bfcf0fb1f5032fab31651bed5629bf671c5004f8230', '01a2d4a9-f03a-7000-a123-39a2b6c12dfb', 0);
INSERT INTO "order-service".event_keys VALUES ('23bb24132a4fd38a1876851d00eb140896e7660787699d9876a799734e35b444', '01a2d4a9-f05f-7000-b511-31308d89a0a1', 0);
INSERT INTO "order-service".event_keys VALUES ('07737687511899e5221ea0369c394ded3e2248bb8b9264a44c804cf5641f9673', '01a2d4a9-f095-7000-b482-6b745bfb9b6c', 0);
INSERT INTO "order-service".event_keys VALUES ('292c8b0a7b359fa51e2d38d8a7477ef3974994d53002cfe10d97bd3c23ec84d7', '01a2d4a9-f0bb-7000-9b84-b460f756c8d1', 0);
INSERT INTO "order-service".events VALUES ('01a2d4a9-eee6-7001-9ad4-12a3c0eb2d4d', 1798864236262, 'order.created', 2, '/order-service', '01a2d4a9-eee6-7000-a019-c3b81b1813a0', NULL, '{"id":"01a2d4a9-eee6-7000-a019-c3b81b1813a0","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-02T04:30:36.262Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2d4a9-ef15-7001-8dae-8eb3f52ea94b', 1798864236309, 'order.created', 2, '/order-service', '01a2d4a9-ef15-7000-a8ec-41bd54dca5fe', NULL, '{"id":"01a2d4a9-ef15-7000-a8ec-41bd54dca5fe","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-02T04:30:36.309Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2d4a9-efe0-7000-8db9-20752d32f5ff', 1798864236513, 'payment.completed', 1, '/order-service', '01a2d4a9-ef15-7000-a8ec-41bd54dca5fe', NULL, '{"amount":50}');
INSERT INTO "order-service".events VALUES ('01a2d4a9-f016-7001-833b-81775b14e78b', 1798864236566, 'order.created', 2, '/order-service', '01a2d4a9-f016-7000-9015-b81029d871cb', NULL, '{"id":"01a2d4a9-f016-7000-9015-b81029d871cb","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-02T04:30:36.566Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2d4a9-f03a-7000-a123-39a2b6c12dfb', 1798864236603, 'payment.completed', 1, '/order-service', '01a2d4a9-f016-7000-9015-b81029d871cb', NULL, '{"amount":50}');
INSERT INTO "order-service".events VALUES ('01a2d4a9-f05f-7000-b511-31308d89a0a1', 1798864236639, 'payment.completed', 1, '/order-service', '01a2d4a9-f016-7000-9015-b81029d871cb', NULL, '{"amount":26.4}');
INSERT INTO "order-service".events VALUES ('01a2d4a9-f081-7001-b853-6a18e0d510ef', 1798864236673, 'order.created', 2, '/order-service', '01a2d4a9-f081-7000-9ec5-832455c31f72', NULL, '{"id":"01a2d4a9-f081-7000-9ec5-832455c31f72","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-02T04:30:36.673Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2d4a9-f095-7000-b482-6b745bfb9b6c', 1798864236693, 'payment.completed', 1, '/order-service', '01a2d4a9-f081-7000-9ec5-832455c31f72', NULL, '{"amount":76.4}');
INSERT INTO "order-service".events VALUES ('01a2d4a9-f0bb-7000-9b84-b460f756c8d1', 1798864236731, 'payment.refunded', 1, '/order-service', '01a2d4a9-f081-7000-9ec5-832455c31f72', NULL, '{"amount":76.4}');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-eee6-7000-a019-c3b81b1813a0', 'loyalty', '01a2d4a9-eee6-7001-9ad4-12a3c0eb2d4d', 1, 'done', 1, 'order.created', 1798864236291, NULL, 'Points: +6');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-ef15-7000-a8ec-41bd54dca5fe', 'order-service', '01a2d4a9-efe0-7000-8db9-20752d32f5ff', 1, 'done', 1, 'payment.completed', 1798864236513, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-eee6-7000-a019-c3b81b1813a0', 'inventory', '01a2d4a9-eee6-7001-9ad4-12a3c0eb2d4d', 1, 'done', 2, 'order.created', 1798864236307, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-eee6-7000-a019-c3b81b1813a0', 'analytics', '01a2d4a9-eee6-7001-9ad4-12a3c0eb2d4d', 1, 'done', 3, 'order.created', 1798864236312, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-ef15-7000-a8ec-41bd54dca5fe', 'loyalty', '01a2d4a9-ef15-7001-8dae-8eb3f52ea94b', 1, 'done', 2, 'order.created', 1798864236510, NULL, 'Points: +6');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-eee6-7000-a019-c3b81b1813a0', 'notification', '01a2d4a9-eee6-7001-9ad4-12a3c0eb2d4d', 1, 'done', 4, 'order.created', 1798864236525, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-ef15-7000-a8ec-41bd54dca5fe', 'analytics', '01a2d4a9-ef15-7001-8dae-8eb3f52ea94b', 1, 'done', 3, 'order.created', 1798864236517, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-ef15-7000-a8ec-41bd54dca5fe', 'inventory', '01a2d4a9-ef15-7001-8dae-8eb3f52ea94b', 1, 'done', 4, 'order.created', 1798864236525, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-ef15-7000-a8ec-41bd54dca5fe', 'notification', '01a2d4a9-ef15-7001-8dae-8eb3f52ea94b', 1, 'done', 5, 'order.created', 1798864236548, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-f016-7000-9015-b81029d871cb', 'order-service', '01a2d4a9-f03a-7000-a123-39a2b6c12dfb', 1, 'done', 1, 'payment.completed', 1798864236603, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-f016-7000-9015-b81029d871cb', 'order-service', '01a2d4a9-f05f-7000-b511-31308d89a0a1', 1, 'done', 2, 'payment.completed', 1798864236639, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-f016-7000-9015-b81029d871cb', 'loyalty', '01a2d4a9-f016-7001-833b-81775b14e78b', 1, 'done', 3, 'order.created', 1798864236618, NULL, 'Points: +6');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-f016-7000-9015-b81029d871cb', 'analytics', '01a2d4a9-f016-7001-833b-81775b14e78b', 1, 'done', 4, 'order.created', 1798864236621, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-f016-7000-9015-b81029d871cb', 'inventory', '01a2d4a9-f016-7001-833b-81775b14e78b', 1, 'done', 5, 'order.created', 1798864236624, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-f016-7000-9015-b81029d871cb', 'notification', '01a2d4a9-f016-7001-833b-81775b14e78b', 1, 'done', 6, 'order.created', 1798864236650, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-f081-7000-9ec5-832455c31f72', 'order-service', '01a2d4a9-f095-7000-b482-6b745bfb9b6c', 1, 'done', 1, 'payment.completed', 1798864236693, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-f081-7000-9ec5-832455c31f72', 'order-service', '01a2d4a9-f0bb-7000-9b84-b460f756c8d1', 1, 'done', 2, 'payment.refunded', 1798864236731, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-f081-7000-9ec5-832455c31f72', 'loyalty', '01a2d4a9-f081-7001-b853-6a18e0d510ef', 1, 'done', 3, 'order.created', 1798864236705, NULL, 'Points: +6');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-f081-7000-9ec5-832455c31f72', 'analytics', '01a2d4a9-f081-7001-b853-6a18e0d510ef', 1, 'done', 4, 'order.created', 1798864236708, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-f081-7000-9ec5-832455c31f72', 'inventory', '01a2d4a9-f081-7001-b853-6a18e0d510ef', 1, 'done', 5, 'order.created', 1798864236717, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-f081-7000-9ec5-832455c31f72', 'notification', '01a2d4a9-f081-7001-b853-6a18e0d510ef', 1, 'done', 6, 'order.created', 1798864236741, NULL, 'Email written to the maildir');
INSERT INTO "order-service".last_start VALUES (1798864235858);
INSERT INTO "order-service".orders VALUES ('01a2d4a9-eee6-7000-a019-c3b81b1813a0', 'reserved', '01a2d4a9-eee6-7001-9ad4-12a3c0eb2d4d', 2, 1798864236262, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2d4a9-ef15-7000-a8ec-41bd54dca5fe', 'reserved', '01a2d4a9-ef15-7001-8dae-8eb3f52ea94b', 2, 1798864236309, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 5000, NULL);
INSERT INTO "order-service".orders VALUES ('01a2d4a9-f016-7000-9015-b81029d871cb', 'reserved', '01a2d4a9-f016-7001-833b-81775b14e78b', 2, 1798864236566, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 7640, NULL);
INSERT INTO "order-service".orders VALUES ('01a2d4a9-f081-7000-9ec5-832455c31f72', 'reserved', '01a2d4a9-f081-7001-b853-6a18e0d510ef', 2, 1798864236673, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 7640, 7640);
INSERT INTO "order-service".schema_migrations VALUES ('journey-1', '2027-01-02 04:30:35.409141+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-failures-1', '2027-01-02 04:30:35.409141+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-1', '2027-01-02 04:30:35.409141+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-log-1', '2027-01-02 04:30:35.409141+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-2', '2027-01-02 04:30:35.409141+00');
INSERT INTO "order-service".schema_migrations VALUES ('poison-messages-1', '2027-01-02 04:30:35.409141+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-size-1', '2027-01-02 04:30:35.409141+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-2', '2027-01-02 04:30:35.409141+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-3', '2027-01-02 04:30:35.409141+00');
INSERT INTO "order-service".schema_migrations VALUES ('retention-horizons-1', '2027-01-02 04:30:35.409141+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-life-cycle-1', '2027-01-02 04:30:35.409141+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-types-1', '2027-01-02 04:30:35.409141+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-reports-1', '2027-01-02 04:30:35.409141+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-1', '2027-01-02 04:30:35.409141+00');
INSERT INTO "order-service".schema_migrations VALUES ('services-1', '2027-01-02 04:30:35.409141+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-numbers-1', '2027-01-02 04:30:35.409141+00');
INSERT INTO "order-service".schema_migrations VALUES ('pending-erasures-1', '2027-01-02 04:30:35.409141+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-2', '2027-01-02 04:30:35.409141+00');
INSERT INTO "order-service".schema_migrations VALUES ('job-outcomes-1', '2027-01-02 04:30:35.409141+00');
INSERT INTO "order-service".services VALUES ('loyalty', '{"version":"1.8.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-02T04:30:34.850Z"}', 1798864234850);
INSERT INTO "order-service".services VALUES ('analytics', '{"version":"1.8.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-02T04:30:35.180Z"}', 1798864235180);
INSERT INTO "order-service".services VALUES ('inventory', '{"version":"1.8.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-02T04:30:35.222Z"}', 1798864235222);
INSERT INTO "order-service".services VALUES ('notification', '{"version":"1.8.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-02T04:30:35.325Z"}', 1798864235325);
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
