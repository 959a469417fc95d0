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
INSERT INTO "order-service".events VALUES ('01a2db5f-e1b8-7001-8d5b-628e447879a2', 1798976823736, 'order.created', 1, '/order-service', '01a2db5f-e1b8-7000-9406-0f94ae1041a7', NULL, '{"id":"01a2db5f-e1b8-7000-9406-0f94ae1041a7","user_id":1001,"product_id":1,"quantity":2,"price":999.99,"total":1999.98,"currency":"USD","created_at":"2027-01-03T11:47:03.736Z","email":"sold@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2db5f-e2b8-7001-bfd3-ad3c05c1e865', 1798976823992, 'order.created', 1, '/order-service', '01a2db5f-e2b8-7000-90ae-09dfdb8b8ade', NULL, '{"id":"01a2db5f-e2b8-7000-90ae-09dfdb8b8ade","user_id":1001,"product_id":2,"quantity":3,"price":19.9,"total":59.7,"currency":"USD","created_at":"2027-01-03T11:47:03.992Z","email":"repeat@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2db5f-e3ac-7001-b6a1-5dc68777fc0b', 1798976824236, 'order.created', 1, '/order-service', '01a2db5f-e3ac-7000-a4f2-afa259f1685b', NULL, '{"id":"01a2db5f-e3ac-7000-a4f2-afa259f1685b","user_id":1002,"product_id":11,"quantity":41,"price":120,"total":4920,"currency":"USD","created_at":"2027-01-03T11:47:04.236Z","email":"rejected@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2db5f-e3ac-7cbf-a83e-c5b75edd881e', 1798976824323, 'inventory.rejected', 1, '/inventory-worker', '01a2db5f-e3ac-7000-a4f2-afa259f1685b', NULL, '{"order_id":"01a2db5f-e3ac-7000-a4f2-afa259f1685b","user_id":1002,"product_id":11,"product_name":"Office Chair","quantity":41,"remaining":40,"total":4920,"currency":"USD","rejected_at":"2027-01-03T11:47:04.323Z","email":"rejected@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2db5f-e4ef-7001-b6b3-2c090a71d53b', 1798976824559, 'order.created', 1, '/order-service', '01a2db5f-e4ef-7000-8fe3-eb9cd8939ccc', NULL, '{"id":"01a2db5f-e4ef-7000-8fe3-eb9cd8939ccc","user_id":7,"product_id":4242,"quantity":1,"price":249.5,"total":249.5,"currency":"USD","created_at":"2027-01-03T11:47:04.559Z","email":"dead@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2db5f-f072-7001-a3cc-72f0c81f39aa', 1798976827506, 'order.created', 1, '/order-service', '01a2db5f-f072-7000-99ec-65c67ea33089', NULL, '{"id":"01a2db5f-f072-7000-99ec-65c67ea33089","user_id":8,"product_id":3,"quantity":4,"price":45,"total":180,"currency":"USD","created_at":"2027-01-03T11:47:07.506Z","email":"sold-unreported@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2db5f-f09a-7001-9ca7-aa549fa6ccb6', 1798976827546, 'order.created', 1, '/order-service', '01a2db5f-f09a-7000-8483-efe899146908', NULL, '{"id":"01a2db5f-f09a-7000-8483-efe899146908","user_id":9,"product_id":7,"quantity":76,"price":80,"total":6080,"currency":"USD","created_at":"2027-01-03T11:47:07.546Z","email":"rejected-unreported@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2db5f-facd-7001-92b8-11f95f61da17', 1798976830157, 'order.created', 1, '/order-service', '01a2db5f-facd-7000-9aab-bf634555e715', NULL, '{"id":"01a2db5f-facd-7000-9aab-bf634555e715","user_id":1001,"product_id":4,"quantity":5,"price":150.25,"total":751.25,"currency":"USD","created_at":"2027-01-03T11:47:10.157Z","email":"queued@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2db5f-fe67-7001-8e00-821aafc0d3bf', 1798976831079, 'order.created', 1, '/order-service', '01a2db5f-fe67-7000-b357-90c4c486b8da', NULL, '{"id":"01a2db5f-fe67-7000-b357-90c4c486b8da","user_id":10,"product_id":5,"quantity":6,"price":60,"total":360,"currency":"USD","created_at":"2027-01-03T11:47:11.079Z","email":"unpublished@customers.example"}');
INSERT INTO "order-service".idempotency_keys VALUES ('sold', '01a2db5f-e1b8-7000-9406-0f94ae1041a7', '');
INSERT INTO "order-service".idempotency_keys VALUES ('repeat', '01a2db5f-e2b8-7000-90ae-09dfdb8b8ade', '');
INSERT INTO "order-service".idempotency_keys VALUES ('rejected', '01a2db5f-e3ac-7000-a4f2-afa259f1685b', '');
INSERT INTO "order-service".idempotency_keys VALUES ('dead', '01a2db5f-e4ef-7000-8fe3-eb9cd8939ccc', '');
INSERT INTO "order-service".idempotency_keys VALUES ('sold-unreported', '01a2db5f-f072-7000-99ec-65c67ea33089', '');
INSERT INTO "order-service".idempotency_keys VALUES ('rejected-unreported', '01a2db5f-f09a-7000-8483-efe899146908', '');
INSERT INTO "order-service".idempotency_keys VALUES ('queued', '01a2db5f-facd-7000-9aab-bf634555e715', '');
INSERT INTO "order-service".idempotency_keys VALUES ('unpublished', '01a2db5f-fe67-7000-b357-90c4c486b8da', '');
INSERT INTO "order-service".instances VALUES ('disconnected', 1798976835945);
INSERT INTO "order-service".journey VALUES ('01a2db5f-e1b8-7000-9406-0f94ae1041a7', 'inventory', '01a2db5f-e1b8-7001-8d5b-628e447879a2', 1, 'done', 1, 'order.created', 1798976823791, NULL, 'Remaining stock: 48');
INSERT INTO "order-service".journey VALUES ('01a2db5f-e1b8-7000-9406-0f94ae1041a7', 'loyalty', '01a2db5f-e1b8-7001-8d5b-628e447879a2', 1, 'done', 2, 'order.created', 1798976823802, NULL, 'Points: +2');
INSERT INTO "order-service".journey VALUES ('01a2db5f-e1b8-7000-9406-0f94ae1041a7', 'notification', '01a2db5f-e1b8-7001-8d5b-628e447879a2', 1, 'done', 3, 'order.created', 1798976823826, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2db5f-e1b8-7000-9406-0f94ae1041a7', 'analytics', '01a2db5f-e1b8-7001-8d5b-628e447879a2', 1, 'done', 4, 'order.created', 1798976823828, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2db5f-e2b8-7000-90ae-09dfdb8b8ade', 'loyalty', '01a2db5f-e2b8-7001-bfd3-ad3c05c1e865', 1, 'done', 1, 'order.created', 1798976824018, NULL, 'Points: +3');
INSERT INTO "order-service".journey VALUES ('01a2db5f-e2b8-7000-90ae-09dfdb8b8ade', 'inventory', '01a2db5f-e2b8-7001-bfd3-ad3c05c1e865', 1, 'done', 2, 'order.created', 1798976824023, NULL, 'Remaining stock: 497');
INSERT INTO "order-service".journey VALUES ('01a2db5f-e2b8-7000-90ae-09dfdb8b8ade', 'analytics', '01a2db5f-e2b8-7001-bfd3-ad3c05c1e865', 1, 'done', 3, 'order.created', 1798976824030, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2db5f-e2b8-7000-90ae-09dfdb8b8ade', 'notification', '01a2db5f-e2b8-7001-bfd3-ad3c05c1e865', 1, 'done', 4, 'order.created', 1798976824038, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2db5f-e3ac-7000-a4f2-afa259f1685b', 'analytics', '01a2db5f-e3ac-7001-b6a1-5dc68777fc0b', 1, 'done', 1, 'order.created', 1798976824330, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2db5f-e3ac-7000-a4f2-afa259f1685b', 'loyalty', '01a2db5f-e3ac-7001-b6a1-5dc68777fc0b', 1, 'done', 2, 'order.created', 1798976824335, NULL, 'Points: +41');
INSERT INTO "order-service".journey VALUES ('01a2db5f-e3ac-7000-a4f2-afa259f1685b', 'inventory', '01a2db5f-e3ac-7001-b6a1-5dc68777fc0b', 1, 'rejected', 3, 'order.created', 1798976824340, NULL, 'Out of stock: 41 ordered, 40 left');
INSERT INTO "order-service".journey VALUES ('01a2db5f-e3ac-7000-a4f2-afa259f1685b', 'notification', '01a2db5f-e3ac-7001-b6a1-5dc68777fc0b', 1, 'done', 4, 'order.created', 1798976824347, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2db5f-e3ac-7000-a4f2-afa259f1685b', 'analytics', '01a2db5f-e3ac-7cbf-a83e-c5b75edd881e', 1, 'done', 5, 'inventory.rejected', 1798976824375, NULL, 'Left out of the revenue: rejected');
INSERT INTO "order-service".journey VALUES ('01a2db5f-e3ac-7000-a4f2-afa259f1685b', 'notification', '01a2db5f-e3ac-7cbf-a83e-c5b75edd881e', 1, 'done', 6, 'inventory.rejected', 1798976824427, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2db5f-e4ef-7000-8fe3-eb9cd8939ccc', 'analytics', '01a2db5f-e4ef-7001-b6b3-2c090a71d53b', 1, 'done', 1, 'order.created', 1798976824592, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2db5f-e4ef-7000-8fe3-eb9cd8939ccc', 'loyalty', '01a2db5f-e4ef-7001-b6b3-2c090a71d53b', 1, 'done', 2, 'order.created', 1798976824593, NULL, 'Points: +1');
INSERT INTO "order-service".journey VALUES ('01a2db5f-e4ef-7000-8fe3-eb9cd8939ccc', 'inventory', '01a2db5f-e4ef-7001-b6b3-2c090a71d53b', 1, 'dead-lettered', 3, 'order.created', 1798976824598, NULL, 'unknown product 4242');
INSERT INTO "order-service".journey VALUES ('01a2db5f-e4ef-7000-8fe3-eb9cd8939ccc', 'notification', '01a2db5f-e4ef-7001-b6b3-2c090a71d53b', 1, 'done', 4, 'order.created', 1798976824620, NULL, 'Email written to the maildir');
INSERT INTO "order-service".last_start VALUES (0);
INSERT INTO "order-service".orders VALUES ('01a2db5f-e1b8-7000-9406-0f94ae1041a7', 'reserved', '01a2db5f-e1b8-7001-8d5b-628e447879a2', 1, 1798976823736, '1001', NULL, 'USD', 0, 0, 0, 199998, NULL, 'sold@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"1","quantity":2,"price":999.99}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2db5f-e2b8-7000-90ae-09dfdb8b8ade', 'reserved', '01a2db5f-e2b8-7001-bfd3-ad3c05c1e865', 1, 1798976823992, '1001', NULL, 'USD', 0, 0, 0, 5970, NULL, 'repeat@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":3,"price":19.9}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2db5f-e3ac-7000-a4f2-afa259f1685b', 'rejected', '01a2db5f-e3ac-7001-b6a1-5dc68777fc0b', 1, 1798976824236, '1002', NULL, 'USD', 0, 0, 0, 492000, NULL, 'rejected@customers.example', NULL, NULL, NULL, 'Out of stock: 11', NULL, '[{"sku":"11","quantity":41,"price":120}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2db5f-e4ef-7000-8fe3-eb9cd8939ccc', 'accepted', '01a2db5f-e4ef-7001-b6b3-2c090a71d53b', 1, 1798976824559, '7', NULL, 'USD', 0, 0, 0, 24950, NULL, 'dead@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"4242","quantity":1,"price":249.5}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2db5f-f072-7000-99ec-65c67ea33089', 'accepted', '01a2db5f-f072-7001-a3cc-72f0c81f39aa', 1, 1798976827506, '8', NULL, 'USD', 0, 0, 0, 18000, NULL, 'sold-unreported@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"3","quantity":4,"price":45}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2db5f-f09a-7000-8483-efe899146908', 'accepted', '01a2db5f-f09a-7001-9ca7-aa549fa6ccb6', 1, 1798976827546, '9', NULL, 'USD', 0, 0, 0, 608000, NULL, 'rejected-unreported@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"7","quantity":76,"price":80}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2db5f-facd-7000-9aab-bf634555e715', 'accepted', '01a2db5f-facd-7001-92b8-11f95f61da17', 1, 1798976830157, '1001', NULL, 'USD', 0, 0, 0, 75125, NULL, 'queued@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"4","quantity":5,"price":150.25}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2db5f-fe67-7000-b357-90c4c486b8da', 'accepted', '01a2db5f-fe67-7001-8e00-821aafc0d3bf', 1, 1798976831079, '10', NULL, 'USD', 0, 0, 0, 36000, NULL, 'unpublished@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"5","quantity":6,"price":60}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".outbox VALUES ('01a2db5f-fe67-7001-8e00-821aafc0d3bf', 1798976831079, '01a2db5f-fd59-7000-9a01-eaef0996faa6', 206);
INSERT INTO "order-service".schema_migrations VALUES ('journey-1', '2027-01-03 11:47:02.835475+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-failures-1', '2027-01-03 11:47:02.835475+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-1', '2027-01-03 11:47:02.835475+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-log-1', '2027-01-03 11:47:02.835475+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-2', '2027-01-03 11:47:02.835475+00');
INSERT INTO "order-service".schema_migrations VALUES ('poison-messages-1', '2027-01-03 11:47:02.835475+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-size-1', '2027-01-03 11:47:02.835475+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-2', '2027-01-03 11:47:02.835475+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-3', '2027-01-03 11:47:02.835475+00');
INSERT INTO "order-service".schema_migrations VALUES ('retention-horizons-1', '2027-01-03 11:47:02.835475+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-life-cycle-1', '2027-01-03 11:47:02.835475+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-types-1', '2027-01-03 11:47:02.835475+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-reports-1', '2027-01-03 11:47:02.835475+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-1', '2027-01-03 11:47:02.835475+00');
INSERT INTO "order-service".schema_migrations VALUES ('services-1', '2027-01-03 11:47:02.835475+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-numbers-1', '2027-01-03 11:47:02.835475+00');
INSERT INTO "order-service".schema_migrations VALUES ('pending-erasures-1', '2027-01-03 11:47:02.835475+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-2', '2027-01-03 11:47:02.835475+00');
INSERT INTO "order-service".schema_migrations VALUES ('job-outcomes-1', '2027-01-03 11:47:02.835475+00');
INSERT INTO "order-service".services VALUES ('loyalty', '{"version":"1.10.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-03T11:47:02.376Z"}', 1798976822376);
INSERT INTO "order-service".services VALUES ('inventory', '{"version":"1.10.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-03T11:47:02.597Z"}', 1798976822597);
INSERT INTO "order-service".services VALUES ('analytics', '{"version":"1.10.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-03T11:47:02.614Z"}', 1798976822614);
INSERT INTO "order-service".services VALUES ('notification', '{"version":"1.10.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-03T11:47:02.740Z"}', 1798976822740);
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
