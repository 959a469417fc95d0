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
INSERT INTO "order-service".events VALUES ('01a2d4a9-2f3c-7001-a167-1b199f07e737', 1798864187196, 'order.created', 1, '/order-service', '01a2d4a9-2f3c-7000-ac0c-2272efee21d3', NULL, '{"id":"01a2d4a9-2f3c-7000-ac0c-2272efee21d3","user_id":1001,"product_id":1,"quantity":2,"price":999.99,"total":1999.98,"currency":"USD","created_at":"2027-01-02T04:29:47.196Z","email":"sold@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2d4a9-3035-7001-8894-8ec7a37e4c1c', 1798864187445, 'order.created', 1, '/order-service', '01a2d4a9-3035-7000-8053-bb60c94126c2', NULL, '{"id":"01a2d4a9-3035-7000-8053-bb60c94126c2","user_id":1001,"product_id":2,"quantity":3,"price":19.9,"total":59.7,"currency":"USD","created_at":"2027-01-02T04:29:47.445Z","email":"repeat@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2d4a9-313e-7001-b6c4-7f276a84b629', 1798864187710, 'order.created', 1, '/order-service', '01a2d4a9-313e-7000-bbba-ad641fa62f2f', NULL, '{"id":"01a2d4a9-313e-7000-bbba-ad641fa62f2f","user_id":1002,"product_id":11,"quantity":41,"price":120,"total":4920,"currency":"USD","created_at":"2027-01-02T04:29:47.710Z","email":"rejected@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2d4a9-313e-7f9d-a7d7-4f5c412fd174', 1798864187725, 'inventory.rejected', 1, '/inventory-worker', '01a2d4a9-313e-7000-bbba-ad641fa62f2f', NULL, '{"order_id":"01a2d4a9-313e-7000-bbba-ad641fa62f2f","user_id":1002,"product_id":11,"product_name":"Office Chair","quantity":41,"remaining":40,"total":4920,"currency":"USD","rejected_at":"2027-01-02T04:29:47.725Z","email":"rejected@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2d4a9-326d-7001-a4f0-9d5c3062f36d', 1798864188013, 'order.created', 1, '/order-service', '01a2d4a9-326d-7000-8c4a-200a7f831823', NULL, '{"id":"01a2d4a9-326d-7000-8c4a-200a7f831823","user_id":7,"product_id":4242,"quantity":1,"price":249.5,"total":249.5,"currency":"USD","created_at":"2027-01-02T04:29:48.013Z","email":"dead@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2d4a9-3c41-7000-9234-0e827dfa2378', 1798864190528, 'order.created', 1, '/order-service', '01a2d4a9-3c40-7000-a94b-7f342eff406d', NULL, '{"id":"01a2d4a9-3c40-7000-a94b-7f342eff406d","user_id":8,"product_id":3,"quantity":4,"price":45,"total":180,"currency":"USD","created_at":"2027-01-02T04:29:50.528Z","email":"sold-unreported@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2d4a9-3c4e-7001-bfa0-0a77eac9aed4', 1798864190542, 'order.created', 1, '/order-service', '01a2d4a9-3c4e-7000-9631-25b1ec629dbd', NULL, '{"id":"01a2d4a9-3c4e-7000-9631-25b1ec629dbd","user_id":9,"product_id":7,"quantity":76,"price":80,"total":6080,"currency":"USD","created_at":"2027-01-02T04:29:50.542Z","email":"rejected-unreported@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2d4a9-456c-7001-a481-8cb8ea8edb8c', 1798864192876, 'order.created', 1, '/order-service', '01a2d4a9-456c-7000-96cf-08e25d74ebac', NULL, '{"id":"01a2d4a9-456c-7000-96cf-08e25d74ebac","user_id":1001,"product_id":4,"quantity":5,"price":150.25,"total":751.25,"currency":"USD","created_at":"2027-01-02T04:29:52.876Z","email":"queued@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2d4a9-46f5-7001-b002-ccbd32dc0d46', 1798864193269, 'order.created', 1, '/order-service', '01a2d4a9-46f5-7000-9662-fea7259d1123', NULL, '{"id":"01a2d4a9-46f5-7000-9662-fea7259d1123","user_id":10,"product_id":5,"quantity":6,"price":60,"total":360,"currency":"USD","created_at":"2027-01-02T04:29:53.269Z","email":"unpublished@customers.example"}');
INSERT INTO "order-service".idempotency_keys VALUES ('sold', '01a2d4a9-2f3c-7000-ac0c-2272efee21d3', '');
INSERT INTO "order-service".idempotency_keys VALUES ('repeat', '01a2d4a9-3035-7000-8053-bb60c94126c2', '');
INSERT INTO "order-service".idempotency_keys VALUES ('rejected', '01a2d4a9-313e-7000-bbba-ad641fa62f2f', '');
INSERT INTO "order-service".idempotency_keys VALUES ('dead', '01a2d4a9-326d-7000-8c4a-200a7f831823', '');
INSERT INTO "order-service".idempotency_keys VALUES ('sold-unreported', '01a2d4a9-3c40-7000-a94b-7f342eff406d', '');
INSERT INTO "order-service".idempotency_keys VALUES ('rejected-unreported', '01a2d4a9-3c4e-7000-9631-25b1ec629dbd', '');
INSERT INTO "order-service".idempotency_keys VALUES ('queued', '01a2d4a9-456c-7000-96cf-08e25d74ebac', '');
INSERT INTO "order-service".idempotency_keys VALUES ('unpublished', '01a2d4a9-46f5-7000-9662-fea7259d1123', '');
INSERT INTO "order-service".instances VALUES ('disconnected', 1798864198182);
INSERT INTO "order-service".journey VALUES ('01a2d4a9-2f3c-7000-ac0c-2272efee21d3', 'loyalty', '01a2d4a9-2f3c-7001-a167-1b199f07e737', 1, 'done', 1, 'order.created', 1798864187242, NULL, 'Points: +2');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-2f3c-7000-ac0c-2272efee21d3', 'inventory', '01a2d4a9-2f3c-7001-a167-1b199f07e737', 1, 'done', 2, 'order.created', 1798864187253, NULL, 'Remaining stock: 48');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-2f3c-7000-ac0c-2272efee21d3', 'analytics', '01a2d4a9-2f3c-7001-a167-1b199f07e737', 1, 'done', 3, 'order.created', 1798864187259, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-2f3c-7000-ac0c-2272efee21d3', 'notification', '01a2d4a9-2f3c-7001-a167-1b199f07e737', 1, 'done', 4, 'order.created', 1798864187293, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-3035-7000-8053-bb60c94126c2', 'analytics', '01a2d4a9-3035-7001-8894-8ec7a37e4c1c', 1, 'done', 1, 'order.created', 1798864187468, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-3035-7000-8053-bb60c94126c2', 'inventory', '01a2d4a9-3035-7001-8894-8ec7a37e4c1c', 1, 'done', 2, 'order.created', 1798864187469, NULL, 'Remaining stock: 497');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-3035-7000-8053-bb60c94126c2', 'loyalty', '01a2d4a9-3035-7001-8894-8ec7a37e4c1c', 1, 'done', 3, 'order.created', 1798864187496, NULL, 'Points: +3');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-3035-7000-8053-bb60c94126c2', 'notification', '01a2d4a9-3035-7001-8894-8ec7a37e4c1c', 1, 'done', 4, 'order.created', 1798864187502, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-313e-7000-bbba-ad641fa62f2f', 'loyalty', '01a2d4a9-313e-7001-b6c4-7f276a84b629', 1, 'done', 1, 'order.created', 1798864187725, NULL, 'Points: +41');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-313e-7000-bbba-ad641fa62f2f', 'inventory', '01a2d4a9-313e-7001-b6c4-7f276a84b629', 1, 'rejected', 2, 'order.created', 1798864187731, NULL, 'Out of stock: 41 ordered, 40 left');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-313e-7000-bbba-ad641fa62f2f', 'analytics', '01a2d4a9-313e-7001-b6c4-7f276a84b629', 1, 'done', 3, 'order.created', 1798864187736, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-313e-7000-bbba-ad641fa62f2f', 'notification', '01a2d4a9-313e-7001-b6c4-7f276a84b629', 1, 'done', 4, 'order.created', 1798864187765, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-313e-7000-bbba-ad641fa62f2f', 'analytics', '01a2d4a9-313e-7f9d-a7d7-4f5c412fd174', 1, 'done', 5, 'inventory.rejected', 1798864187819, NULL, 'Left out of the revenue: rejected');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-313e-7000-bbba-ad641fa62f2f', 'notification', '01a2d4a9-313e-7f9d-a7d7-4f5c412fd174', 1, 'done', 6, 'inventory.rejected', 1798864187823, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-326d-7000-8c4a-200a7f831823', 'analytics', '01a2d4a9-326d-7001-a4f0-9d5c3062f36d', 1, 'done', 1, 'order.created', 1798864188052, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-326d-7000-8c4a-200a7f831823', 'notification', '01a2d4a9-326d-7001-a4f0-9d5c3062f36d', 1, 'done', 2, 'order.created', 1798864188066, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-326d-7000-8c4a-200a7f831823', 'loyalty', '01a2d4a9-326d-7001-a4f0-9d5c3062f36d', 1, 'done', 3, 'order.created', 1798864188053, NULL, 'Points: +1');
INSERT INTO "order-service".journey VALUES ('01a2d4a9-326d-7000-8c4a-200a7f831823', 'inventory', '01a2d4a9-326d-7001-a4f0-9d5c3062f36d', 1, 'dead-lettered', 4, 'order.created', 1798864188049, NULL, 'unknown product 4242');
INSERT INTO "order-service".last_start VALUES (0);
INSERT INTO "order-service".orders VALUES ('01a2d4a9-2f3c-7000-ac0c-2272efee21d3', 'reserved', '01a2d4a9-2f3c-7001-a167-1b199f07e737', 1, 1798864187196, '1001', NULL, 'USD', 0, 0, 0, 199998, NULL, 'sold@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"1","quantity":2,"price":999.99}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2d4a9-3035-7000-8053-bb60c94126c2', 'reserved', '01a2d4a9-3035-7001-8894-8ec7a37e4c1c', 1, 1798864187445, '1001', NULL, 'USD', 0, 0, 0, 5970, NULL, 'repeat@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":3,"price":19.9}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2d4a9-313e-7000-bbba-ad641fa62f2f', 'rejected', '01a2d4a9-313e-7001-b6c4-7f276a84b629', 1, 1798864187710, '1002', NULL, 'USD', 0, 0, 0, 492000, NULL, 'rejected@customers.example', NULL, NULL, NULL, 'Out of stock: 11', NULL, '[{"sku":"11","quantity":41,"price":120}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2d4a9-326d-7000-8c4a-200a7f831823', 'accepted', '01a2d4a9-326d-7001-a4f0-9d5c3062f36d', 1, 1798864188013, '7', NULL, 'USD', 0, 0, 0, 24950, NULL, 'dead@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"4242","quantity":1,"price":249.5}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2d4a9-3c40-7000-a94b-7f342eff406d', 'accepted', '01a2d4a9-3c41-7000-9234-0e827dfa2378', 1, 1798864190528, '8', NULL, 'USD', 0, 0, 0, 18000, NULL, 'sold-unreported@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"3","quantity":4,"price":45}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2d4a9-3c4e-7000-9631-25b1ec629dbd', 'accepted', '01a2d4a9-3c4e-7001-bfa0-0a77eac9aed4', 1, 1798864190542, '9', NULL, 'USD', 0, 0, 0, 608000, NULL, 'rejected-unreported@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"7","quantity":76,"price":80}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2d4a9-456c-7000-96cf-08e25d74ebac', 'accepted', '01a2d4a9-456c-7001-a481-8cb8ea8edb8c', 1, 1798864192876, '1001', NULL, 'USD', 0, 0, 0, 75125, NULL, 'queued@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"4","quantity":5,"price":150.25}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2d4a9-46f5-7000-9662-fea7259d1123', 'accepted', '01a2d4a9-46f5-7001-b002-ccbd32dc0d46', 1, 1798864193269, '10', NULL, 'USD', 0, 0, 0, 36000, NULL, 'unpublished@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"5","quantity":6,"price":60}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".outbox VALUES ('01a2d4a9-46f5-7001-b002-ccbd32dc0d46', 1798864193269, '01a2d4a9-4660-7000-9eb6-24de9b0d2be3', 206);
INSERT INTO "order-service".schema_migrations VALUES ('journey-1', '2027-01-02 04:29:46.256819+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-failures-1', '2027-01-02 04:29:46.256819+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-1', '2027-01-02 04:29:46.256819+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-log-1', '2027-01-02 04:29:46.256819+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-2', '2027-01-02 04:29:46.256819+00');
INSERT INTO "order-service".schema_migrations VALUES ('poison-messages-1', '2027-01-02 04:29:46.256819+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-size-1', '2027-01-02 04:29:46.256819+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-2', '2027-01-02 04:29:46.256819+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-3', '2027-01-02 04:29:46.256819+00');
INSERT INTO "order-service".schema_migrations VALUES ('retention-horizons-1', '2027-01-02 04:29:46.256819+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-life-cycle-1', '2027-01-02 04:29:46.256819+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-types-1', '2027-01-02 04:29:46.256819+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-reports-1', '2027-01-02 04:29:46.256819+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-1', '2027-01-02 04:29:46.256819+00');
INSERT INTO "order-service".schema_migrations VALUES ('services-1', '2027-01-02 04:29:46.256819+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-numbers-1', '2027-01-02 04:29:46.256819+00');
INSERT INTO "order-service".schema_migrations VALUES ('pending-erasures-1', '2027-01-02 04:29:46.256819+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-2', '2027-01-02 04:29:46.256819+00');
INSERT INTO "order-service".schema_migrations VALUES ('job-outcomes-1', '2027-01-02 04:29:46.256819+00');
INSERT INTO "order-service".services VALUES ('loyalty', '{"version":"1.8.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-02T04:29:45.766Z"}', 1798864185766);
INSERT INTO "order-service".services VALUES ('analytics', '{"version":"1.8.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-02T04:29:45.897Z"}', 1798864185897);
INSERT INTO "order-service".services VALUES ('notification', '{"version":"1.8.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-02T04:29:46.196Z"}', 1798864186196);
INSERT INTO "order-service".services VALUES ('inventory', '{"version":"1.8.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-02T04:29:46.025Z"}', 1798864186025);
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
