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
INSERT INTO "order-service".event_keys VALUES ('dfe40eb42746675ffc81a0a947dcc31ff909ad0979fb2c2753fed17bb61cda51', '01a2d0b0-a246-7000-bfca-a001a7dde4db', 0);
INSERT INTO "order-service".event_keys VALUES ('0de1a3a6102a6da3f3aefad20c199924b755d5d739658d45307eab112869dc5e', '01a2d0b0-a2b3-7000-a256-bd7e740e391b', 0);
INSERT INTO "order-service".event_keys VALUES ('db2019cc2c2b034ab9d2e33c5233ec1824a50f554704196b709f22eefdd7ad17', '01a2d0b0-a2de-7000-bbce-c5099b6e31ee', 0);
INSERT INTO "order-service".event_keys VALUES ('20fdcdde16dd6b8665f3c4b1a23fc139ef2d24ff8e03fb53de5a3e27c7884102', '01a2d0b0-a354-7000-b3db-d3a13888b131', 0);
INSERT INTO "order-service".event_keys VALUES ('f3800b5b09341694e83c8ddb35953375e6710e185b26f664053fbc576006d1d0', '01a2d0b0-a3c1-7000-bf63-f95158df2270', 0);
INSERT INTO "order-service".events VALUES ('01a2d0b0-a1e9-7001-8a9b-cf257c47693e', 1798797566441, 'order.created', 2, '/order-service', '01a2d0b0-a1e9-7000-9568-06b4fa064026', NULL, '{"id":"01a2d0b0-a1e9-7000-9568-06b4fa064026","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-01T09:59:26.441Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2d0b0-a20f-7001-a812-f1a99ff8f421', 1798797566479, 'order.created', 2, '/order-service', '01a2d0b0-a20f-7000-9599-83e896f43de4', NULL, '{"id":"01a2d0b0-a20f-7000-9599-83e896f43de4","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-01T09:59:26.479Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2d0b0-a246-7000-bfca-a001a7dde4db', 1798797566534, 'payment.completed', 1, '/order-service', '01a2d0b0-a20f-7000-9599-83e896f43de4', NULL, '{"amount":50}');
INSERT INTO "order-service".events VALUES ('01a2d0b0-a281-7001-addd-2ca605687a87', 1798797566593, 'order.created', 2, '/order-service', '01a2d0b0-a281-7000-8d0c-fc04072a9c54', NULL, '{"id":"01a2d0b0-a281-7000-8d0c-fc04072a9c54","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-01T09:59:26.593Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2d0b0-a2b3-7000-a256-bd7e740e391b', 1798797566643, 'payment.completed', 1, '/order-service', '01a2d0b0-a281-7000-8d0c-fc04072a9c54', NULL, '{"amount":50}');
INSERT INTO "order-service".events VALUES ('01a2d0b0-a2de-7000-bbce-c5099b6e31ee', 1798797566686, 'payment.completed', 1, '/order-service', '01a2d0b0-a281-7000-8d0c-fc04072a9c54', NULL, '{"amount":26.4}');
INSERT INTO "order-service".events VALUES ('01a2d0b0-a31c-7001-b5c3-1d6d363ce904', 1798797566748, 'order.created', 2, '/order-service', '01a2d0b0-a31c-7000-a4cd-f7283edd8608', NULL, '{"id":"01a2d0b0-a31c-7000-a4cd-f7283edd8608","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-01T09:59:26.748Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2d0b0-a354-7000-b3db-d3a13888b131', 1798797566804, 'payment.completed', 1, '/order-service', '01a2d0b0-a31c-7000-a4cd-f7283edd8608', NULL, '{"amount":76.4}');
INSERT INTO "order-service".events VALUES ('01a2d0b0-a3c1-7000-bf63-f95158df2270', 1798797566913, 'payment.refunded', 1, '/order-service', '01a2d0b0-a31c-7000-a4cd-f7283edd8608', NULL, '{"amount":76.4}');
INSERT INTO "order-service".journey VALUES ('01a2d0b0-a20f-7000-9599-83e896f43de4', 'order-service', '01a2d0b0-a246-7000-bfca-a001a7dde4db', 1, 'done', 1, 'payment.completed', 1798797566534, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2d0b0-a1e9-7000-9568-06b4fa064026', 'inventory', '01a2d0b0-a1e9-7001-8a9b-cf257c47693e', 1, 'done', 1, 'order.created', 1798797566572, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2d0b0-a1e9-7000-9568-06b4fa064026', 'loyalty', '01a2d0b0-a1e9-7001-8a9b-cf257c47693e', 1, 'done', 2, 'order.created', 1798797566569, NULL, 'Points: +6');
INSERT INTO "order-service".journey VALUES ('01a2d0b0-a281-7000-8d0c-fc04072a9c54', 'order-service', '01a2d0b0-a2b3-7000-a256-bd7e740e391b', 1, 'done', 1, 'payment.completed', 1798797566643, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2d0b0-a281-7000-8d0c-fc04072a9c54', 'order-service', '01a2d0b0-a2de-7000-bbce-c5099b6e31ee', 1, 'done', 2, 'payment.completed', 1798797566686, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2d0b0-a1e9-7000-9568-06b4fa064026', 'notification', '01a2d0b0-a1e9-7001-8a9b-cf257c47693e', 1, 'done', 3, 'order.created', 1798797566601, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2d0b0-a1e9-7000-9568-06b4fa064026', 'analytics', '01a2d0b0-a1e9-7001-8a9b-cf257c47693e', 1, 'done', 4, 'order.created', 1798797566603, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2d0b0-a20f-7000-9599-83e896f43de4', 'loyalty', '01a2d0b0-a20f-7001-a812-f1a99ff8f421', 1, 'done', 2, 'order.created', 1798797566635, NULL, 'Points: +6');
INSERT INTO "order-service".journey VALUES ('01a2d0b0-a20f-7000-9599-83e896f43de4', 'inventory', '01a2d0b0-a20f-7001-a812-f1a99ff8f421', 1, 'done', 3, 'order.created', 1798797566655, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2d0b0-a20f-7000-9599-83e896f43de4', 'notification', '01a2d0b0-a20f-7001-a812-f1a99ff8f421', 1, 'done', 4, 'order.created', 1798797566695, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2d0b0-a20f-7000-9599-83e896f43de4', 'analytics', '01a2d0b0-a20f-7001-a812-f1a99ff8f421', 1, 'done', 5, 'order.created', 1798797566645, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2d0b0-a31c-7000-a4cd-f7283edd8608', 'order-service', '01a2d0b0-a354-7000-b3db-d3a13888b131', 1, 'done', 1, 'payment.completed', 1798797566804, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2d0b0-a281-7000-8d0c-fc04072a9c54', 'analytics', '01a2d0b0-a281-7001-addd-2ca605687a87', 1, 'done', 3, 'order.created', 1798797566792, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2d0b0-a281-7000-8d0c-fc04072a9c54', 'inventory', '01a2d0b0-a281-7001-addd-2ca605687a87', 1, 'done', 4, 'order.created', 1798797566794, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2d0b0-a281-7000-8d0c-fc04072a9c54', 'loyalty', '01a2d0b0-a281-7001-addd-2ca605687a87', 1, 'done', 5, 'order.created', 1798797566794, NULL, 'Points: +6');
INSERT INTO "order-service".journey VALUES ('01a2d0b0-a31c-7000-a4cd-f7283edd8608', 'analytics', '01a2d0b0-a31c-7001-b5c3-1d6d363ce904', 1, 'done', 2, 'order.created', 1798797566833, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2d0b0-a31c-7000-a4cd-f7283edd8608', 'loyalty', '01a2d0b0-a31c-7001-b5c3-1d6d363ce904', 1, 'done', 3, 'order.created', 1798797566846, NULL, 'Points: +6');
INSERT INTO "order-service".journey VALUES ('01a2d0b0-a31c-7000-a4cd-f7283edd8608', 'inventory', '01a2d0b0-a31c-7001-b5c3-1d6d363ce904', 1, 'done', 4, 'order.created', 1798797566847, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2d0b0-a31c-7000-a4cd-f7283edd8608', 'order-service', '01a2d0b0-a3c1-7000-bf63-f95158df2270', 1, 'done', 5, 'payment.refunded', 1798797566913, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2d0b0-a281-7000-8d0c-fc04072a9c54', 'notification', '01a2d0b0-a281-7001-addd-2ca605687a87', 1, 'done', 6, 'order.created', 1798797566882, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2d0b0-a31c-7000-a4cd-f7283edd8608', 'notification', '01a2d0b0-a31c-7001-b5c3-1d6d363ce904', 1, 'done', 6, 'order.created', 1798797566910, NULL, 'Email written to the maildir');
INSERT INTO "order-service".last_start VALUES (1798797566001);
INSERT INTO "order-service".orders VALUES ('01a2d0b0-a1e9-7000-9568-06b4fa064026', 'reserved', '01a2d0b0-a1e9-7001-8a9b-cf257c47693e', 2, 1798797566441, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2d0b0-a20f-7000-9599-83e896f43de4', 'reserved', '01a2d0b0-a20f-7001-a812-f1a99ff8f421', 2, 1798797566479, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 5000, NULL);
INSERT INTO "order-service".orders VALUES ('01a2d0b0-a281-7000-8d0c-fc04072a9c54', 'reserved', '01a2d0b0-a281-7001-addd-2ca605687a87', 2, 1798797566593, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 7640, NULL);
INSERT INTO "order-service".orders VALUES ('01a2d0b0-a31c-7000-a4cd-f7283edd8608', 'reserved', '01a2d0b0-a31c-7001-b5c3-1d6d363ce904', 2, 1798797566748, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 7640, 7640);
INSERT INTO "order-service".schema_migrations VALUES ('journey-1', '2027-01-01 09:59:25.247589+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-failures-1', '2027-01-01 09:59:25.247589+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-1', '2027-01-01 09:59:25.247589+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-log-1', '2027-01-01 09:59:25.247589+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-2', '2027-01-01 09:59:25.247589+00');
INSERT INTO "order-service".schema_migrations VALUES ('poison-messages-1', '2027-01-01 09:59:25.247589+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-size-1', '2027-01-01 09:59:25.247589+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-2', '2027-01-01 09:59:25.247589+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-3', '2027-01-01 09:59:25.247589+00');
INSERT INTO "order-service".schema_migrations VALUES ('retention-horizons-1', '2027-01-01 09:59:25.247589+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-life-cycle-1', '2027-01-01 09:59:25.247589+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-types-1', '2027-01-01 09:59:25.247589+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-reports-1', '2027-01-01 09:59:25.247589+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-1', '2027-01-01 09:59:25.247589+00');
INSERT INTO "order-service".schema_migrations VALUES ('services-1', '2027-01-01 09:59:25.247589+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-numbers-1', '2027-01-01 09:59:25.247589+00');
INSERT INTO "order-service".schema_migrations VALUES ('pending-erasures-1', '2027-01-01 09:59:25.247589+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-2', '2027-01-01 09:59:25.247589+00');
INSERT INTO "order-service".schema_migrations VALUES ('job-outcomes-1', '2027-01-01 09:59:25.247589+00');
INSERT INTO "order-service".services VALUES ('loyalty', '{"version":"1.7.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-01T09:59:24.526Z"}', 1798797564526);
INSERT INTO "order-service".services VALUES ('analytics', '{"version":"1.7.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-01T09:59:24.719Z"}', 1798797564719);
INSERT INTO "order-service".services VALUES ('inventory', '{"version":"1.7.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-01T09:59:24.767Z"}', 1798797564767);
INSERT INTO "order-service".services VALUES ('notification', '{"version":"1.7.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-01T09:59:25.162Z"}', 1798797565162);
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
