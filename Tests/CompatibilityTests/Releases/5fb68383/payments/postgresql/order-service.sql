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
INSERT INTO "order-service".event_keys VALUES ('ad2e3cb204f9abcdd1a1443069043d059d3da6d0de117e3d3e153f5f9c6afb97', '01a2e2b4-a889-7000-93c1-ffa655a7c5d9', 0);
INSERT INTO "order-service".event_keys VALUES ('935c38f6718de57054500a9e9e5051f0b533df5797ccd2f01db435b24f7e62e9', '01a2e2b4-a8b2-7000-9a4b-5aa3c160484f', 0);
INSERT INTO "order-service".event_keys VALUES ('235f62b5b2d91803feee060d6c3567b871b7c357aad612a7e66570863e21c946', '01a2e2b4-a8ba-7000-922b-0dd1131ec3d2', 0);
INSERT INTO "order-service".event_keys VALUES ('7d559ac380167085e8f6cadfe1154c285715e4233a7580666f547a251a82bac0', '01a2e2b4-a8cb-7000-93f4-491d8cfefb3b', 0);
INSERT INTO "order-service".event_keys VALUES ('84fe560d224a871e130d6cbbffaab68859bd4e5c81847393000559932c199db5', '01a2e2b4-a8d7-7000-afad-f680e28951fe', 0);
INSERT INTO "order-service".events VALUES ('01a2e2b4-a875-7001-812b-57492196b2d3', 1799099820149, 'order.created', 2, '/order-service', '01a2e2b4-a875-7000-8858-4b289a2f7f21', NULL, '{"id":"01a2e2b4-a875-7000-8858-4b289a2f7f21","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-04T21:57:00.149Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2e2b4-a879-7001-9982-b1d420868d20', 1799099820153, 'order.created', 2, '/order-service', '01a2e2b4-a879-7000-ae3a-6560ebb9f76b', NULL, '{"id":"01a2e2b4-a879-7000-ae3a-6560ebb9f76b","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-04T21:57:00.153Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2e2b4-a889-7000-93c1-ffa655a7c5d9', 1799099820170, 'payment.completed', 1, '/order-service', '01a2e2b4-a879-7000-ae3a-6560ebb9f76b', NULL, '{"amount":50}');
INSERT INTO "order-service".events VALUES ('01a2e2b4-a89f-7001-882c-3664a2dfbec9', 1799099820191, 'order.created', 2, '/order-service', '01a2e2b4-a89f-7000-b840-5a376829d489', NULL, '{"id":"01a2e2b4-a89f-7000-b840-5a376829d489","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-04T21:57:00.191Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2e2b4-a8b2-7000-9a4b-5aa3c160484f', 1799099820210, 'payment.completed', 1, '/order-service', '01a2e2b4-a89f-7000-b840-5a376829d489', NULL, '{"amount":50}');
INSERT INTO "order-service".events VALUES ('01a2e2b4-a8ba-7000-922b-0dd1131ec3d2', 1799099820218, 'payment.completed', 1, '/order-service', '01a2e2b4-a89f-7000-b840-5a376829d489', NULL, '{"amount":26.4}');
INSERT INTO "order-service".events VALUES ('01a2e2b4-a8c3-7001-8660-39463f0b349f', 1799099820227, 'order.created', 2, '/order-service', '01a2e2b4-a8c3-7000-b76e-aa748ea018a4', NULL, '{"id":"01a2e2b4-a8c3-7000-b76e-aa748ea018a4","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-04T21:57:00.227Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2e2b4-a8cb-7000-93f4-491d8cfefb3b', 1799099820235, 'payment.completed', 1, '/order-service', '01a2e2b4-a8c3-7000-b76e-aa748ea018a4', NULL, '{"amount":76.4}');
INSERT INTO "order-service".events VALUES ('01a2e2b4-a8d7-7000-afad-f680e28951fe', 1799099820247, 'payment.refunded', 1, '/order-service', '01a2e2b4-a8c3-7000-b76e-aa748ea018a4', NULL, '{"amount":76.4}');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-a879-7000-ae3a-6560ebb9f76b', 'order-service', '01a2e2b4-a889-7000-93c1-ffa655a7c5d9', 1, 'done', 1, 'payment.completed', 1799099820170, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-a875-7000-8858-4b289a2f7f21', 'loyalty', '01a2e2b4-a875-7001-812b-57492196b2d3', 1, 'done', 1, 'order.created', 1799099820159, NULL, 'Points: +6');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-a879-7000-ae3a-6560ebb9f76b', 'loyalty', '01a2e2b4-a879-7001-9982-b1d420868d20', 1, 'done', 2, 'order.created', 1799099820170, NULL, 'Points: +6');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-a875-7000-8858-4b289a2f7f21', 'inventory', '01a2e2b4-a875-7001-812b-57492196b2d3', 1, 'done', 2, 'order.created', 1799099820163, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-a879-7000-ae3a-6560ebb9f76b', 'inventory', '01a2e2b4-a879-7001-9982-b1d420868d20', 1, 'done', 3, 'order.created', 1799099820171, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-a89f-7000-b840-5a376829d489', 'order-service', '01a2e2b4-a8b2-7000-9a4b-5aa3c160484f', 1, 'done', 1, 'payment.completed', 1799099820210, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-a875-7000-8858-4b289a2f7f21', 'analytics', '01a2e2b4-a875-7001-812b-57492196b2d3', 1, 'done', 3, 'order.created', 1799099820173, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-a875-7000-8858-4b289a2f7f21', 'notification', '01a2e2b4-a875-7001-812b-57492196b2d3', 1, 'done', 4, 'order.created', 1799099820181, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-a879-7000-ae3a-6560ebb9f76b', 'analytics', '01a2e2b4-a879-7001-9982-b1d420868d20', 1, 'done', 4, 'order.created', 1799099820179, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-a879-7000-ae3a-6560ebb9f76b', 'notification', '01a2e2b4-a879-7001-9982-b1d420868d20', 1, 'done', 5, 'order.created', 1799099820182, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-a89f-7000-b840-5a376829d489', 'order-service', '01a2e2b4-a8ba-7000-922b-0dd1131ec3d2', 1, 'done', 2, 'payment.completed', 1799099820218, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-a89f-7000-b840-5a376829d489', 'loyalty', '01a2e2b4-a89f-7001-882c-3664a2dfbec9', 1, 'done', 3, 'order.created', 1799099820200, NULL, 'Points: +6');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-a89f-7000-b840-5a376829d489', 'analytics', '01a2e2b4-a89f-7001-882c-3664a2dfbec9', 1, 'done', 4, 'order.created', 1799099820204, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-a89f-7000-b840-5a376829d489', 'inventory', '01a2e2b4-a89f-7001-882c-3664a2dfbec9', 1, 'done', 5, 'order.created', 1799099820204, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-a8c3-7000-b76e-aa748ea018a4', 'order-service', '01a2e2b4-a8cb-7000-93f4-491d8cfefb3b', 1, 'done', 1, 'payment.completed', 1799099820235, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-a89f-7000-b840-5a376829d489', 'notification', '01a2e2b4-a89f-7001-882c-3664a2dfbec9', 1, 'done', 6, 'order.created', 1799099820210, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-a8c3-7000-b76e-aa748ea018a4', 'order-service', '01a2e2b4-a8d7-7000-afad-f680e28951fe', 1, 'done', 2, 'payment.refunded', 1799099820247, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-a8c3-7000-b76e-aa748ea018a4', 'loyalty', '01a2e2b4-a8c3-7001-8660-39463f0b349f', 1, 'done', 3, 'order.created', 1799099820237, NULL, 'Points: +6');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-a8c3-7000-b76e-aa748ea018a4', 'inventory', '01a2e2b4-a8c3-7001-8660-39463f0b349f', 1, 'done', 4, 'order.created', 1799099820238, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-a8c3-7000-b76e-aa748ea018a4', 'analytics', '01a2e2b4-a8c3-7001-8660-39463f0b349f', 1, 'done', 5, 'order.created', 1799099820238, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-a8c3-7000-b76e-aa748ea018a4', 'notification', '01a2e2b4-a8c3-7001-8660-39463f0b349f', 1, 'done', 6, 'order.created', 1799099820241, NULL, 'Email written to the maildir');
INSERT INTO "order-service".last_start VALUES (1799099820041);
INSERT INTO "order-service".orders VALUES ('01a2e2b4-a875-7000-8858-4b289a2f7f21', 'reserved', '01a2e2b4-a875-7001-812b-57492196b2d3', 2, 1799099820149, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b4-a879-7000-ae3a-6560ebb9f76b', 'reserved', '01a2e2b4-a879-7001-9982-b1d420868d20', 2, 1799099820153, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 5000, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b4-a89f-7000-b840-5a376829d489', 'reserved', '01a2e2b4-a89f-7001-882c-3664a2dfbec9', 2, 1799099820191, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 7640, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b4-a8c3-7000-b76e-aa748ea018a4', 'reserved', '01a2e2b4-a8c3-7001-8660-39463f0b349f', 2, 1799099820227, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 7640, 7640);
INSERT INTO "order-service".schema_migrations VALUES ('journey-1', '2027-01-04 21:56:59.948932+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-failures-1', '2027-01-04 21:56:59.948932+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-1', '2027-01-04 21:56:59.948932+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-log-1', '2027-01-04 21:56:59.948932+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-2', '2027-01-04 21:56:59.948932+00');
INSERT INTO "order-service".schema_migrations VALUES ('poison-messages-1', '2027-01-04 21:56:59.948932+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-size-1', '2027-01-04 21:56:59.948932+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-2', '2027-01-04 21:56:59.948932+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-3', '2027-01-04 21:56:59.948932+00');
INSERT INTO "order-service".schema_migrations VALUES ('retention-horizons-1', '2027-01-04 21:56:59.948932+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-life-cycle-1', '2027-01-04 21:56:59.948932+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-types-1', '2027-01-04 21:56:59.948932+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-reports-1', '2027-01-04 21:56:59.948932+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-1', '2027-01-04 21:56:59.948932+00');
INSERT INTO "order-service".schema_migrations VALUES ('services-1', '2027-01-04 21:56:59.948932+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-numbers-1', '2027-01-04 21:56:59.948932+00');
INSERT INTO "order-service".schema_migrations VALUES ('pending-erasures-1', '2027-01-04 21:56:59.948932+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-2', '2027-01-04 21:56:59.948932+00');
INSERT INTO "order-service".schema_migrations VALUES ('job-outcomes-1', '2027-01-04 21:56:59.948932+00');
INSERT INTO "order-service".schema_migrations VALUES ('delayed-events-1', '2027-01-04 21:56:59.948932+00');
INSERT INTO "order-service".schema_migrations VALUES ('delayed-events-2', '2027-01-04 21:56:59.948932+00');
INSERT INTO "order-service".services VALUES ('loyalty', '{"version":"1.12.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-04T21:56:59.847Z"}', 1799099819847);
INSERT INTO "order-service".services VALUES ('analytics', '{"version":"1.12.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-04T21:56:59.879Z"}', 1799099819879);
INSERT INTO "order-service".services VALUES ('inventory', '{"version":"1.12.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-04T21:56:59.911Z"}', 1799099819911);
INSERT INTO "order-service".services VALUES ('notification', '{"version":"1.12.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-04T21:56:59.958Z"}', 1799099819958);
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
