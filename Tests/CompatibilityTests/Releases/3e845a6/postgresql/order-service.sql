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
INSERT INTO "order-service".events VALUES ('01a2c56a-b477-7001-84e3-6096d592a6dc', 1798608434295, 'order.created', 1, '/order-service', '01a2c56a-b477-7000-a59c-2b76a1bdaf2d', NULL, '{"id":"01a2c56a-b477-7000-a59c-2b76a1bdaf2d","user_id":1001,"product_id":1,"quantity":2,"price":999.99,"total":1999.98,"currency":"USD","created_at":"2026-12-30T05:27:14.295Z","email":"sold@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2c56a-b5aa-7001-9c44-bbf9c22116a1', 1798608434602, 'order.created', 1, '/order-service', '01a2c56a-b5aa-7000-b767-4c790188253b', NULL, '{"id":"01a2c56a-b5aa-7000-b767-4c790188253b","user_id":1001,"product_id":2,"quantity":3,"price":19.9,"total":59.7,"currency":"USD","created_at":"2026-12-30T05:27:14.602Z","email":"repeat@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2c56a-b6b7-7001-ab1d-b084cec323e7', 1798608434871, 'order.created', 1, '/order-service', '01a2c56a-b6b7-7000-b1b5-6601c4fb4561', NULL, '{"id":"01a2c56a-b6b7-7000-b1b5-6601c4fb4561","user_id":1002,"product_id":11,"quantity":41,"price":120,"total":4920,"currency":"USD","created_at":"2026-12-30T05:27:14.871Z","email":"rejected@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2c56a-b6b7-7dc5-8299-2271dc9e90f1', 1798608434886, 'inventory.rejected', 1, '/inventory-worker', '01a2c56a-b6b7-7000-b1b5-6601c4fb4561', NULL, '{"order_id":"01a2c56a-b6b7-7000-b1b5-6601c4fb4561","user_id":1002,"product_id":11,"product_name":"Office Chair","quantity":41,"remaining":40,"total":4920,"currency":"USD","rejected_at":"2026-12-30T05:27:14.886Z","email":"rejected@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2c56a-b7c8-7001-a293-863c14571021', 1798608435144, 'order.created', 1, '/order-service', '01a2c56a-b7c8-7000-886c-b0c10f28727a', NULL, '{"id":"01a2c56a-b7c8-7000-886c-b0c10f28727a","user_id":7,"product_id":4242,"quantity":1,"price":249.5,"total":249.5,"currency":"USD","created_at":"2026-12-30T05:27:15.144Z","email":"dead@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2c56a-c121-7000-89c5-5142143a18fa', 1798608437537, 'order.created', 1, '/order-service', '01a2c56a-c120-7000-a84c-9a1950998586', NULL, '{"id":"01a2c56a-c120-7000-a84c-9a1950998586","user_id":8,"product_id":3,"quantity":4,"price":45,"total":180,"currency":"USD","created_at":"2026-12-30T05:27:17.537Z","email":"sold-unreported@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2c56a-c135-7001-94cb-fabb41668897', 1798608437557, 'order.created', 1, '/order-service', '01a2c56a-c135-7000-b14d-782f3652ad2c', NULL, '{"id":"01a2c56a-c135-7000-b14d-782f3652ad2c","user_id":9,"product_id":7,"quantity":76,"price":80,"total":6080,"currency":"USD","created_at":"2026-12-30T05:27:17.557Z","email":"rejected-unreported@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2c56a-cbd5-7001-a9f0-37d70eaa7ef1', 1798608440277, 'order.created', 1, '/order-service', '01a2c56a-cbd5-7000-b165-88f4f5df551e', NULL, '{"id":"01a2c56a-cbd5-7000-b165-88f4f5df551e","user_id":1001,"product_id":4,"quantity":5,"price":150.25,"total":751.25,"currency":"USD","created_at":"2026-12-30T05:27:20.277Z","email":"queued@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2c56a-ce7d-7000-b607-0caefecfc7ab', 1798608440957, 'order.created', 1, '/order-service', '01a2c56a-ce7c-7000-8ee3-eceb21780ffc', NULL, '{"id":"01a2c56a-ce7c-7000-8ee3-eceb21780ffc","user_id":10,"product_id":5,"quantity":6,"price":60,"total":360,"currency":"USD","created_at":"2026-12-30T05:27:20.957Z","email":"unpublished@customers.example"}');
INSERT INTO "order-service".idempotency_keys VALUES ('sold', '01a2c56a-b477-7000-a59c-2b76a1bdaf2d', '');
INSERT INTO "order-service".idempotency_keys VALUES ('repeat', '01a2c56a-b5aa-7000-b767-4c790188253b', '');
INSERT INTO "order-service".idempotency_keys VALUES ('rejected', '01a2c56a-b6b7-7000-b1b5-6601c4fb4561', '');
INSERT INTO "order-service".idempotency_keys VALUES ('dead', '01a2c56a-b7c8-7000-886c-b0c10f28727a', '');
INSERT INTO "order-service".idempotency_keys VALUES ('sold-unreported', '01a2c56a-c120-7000-a84c-9a1950998586', '');
INSERT INTO "order-service".idempotency_keys VALUES ('rejected-unreported', '01a2c56a-c135-7000-b14d-782f3652ad2c', '');
INSERT INTO "order-service".idempotency_keys VALUES ('queued', '01a2c56a-cbd5-7000-b165-88f4f5df551e', '');
INSERT INTO "order-service".idempotency_keys VALUES ('unpublished', '01a2c56a-ce7c-7000-8ee3-eceb21780ffc', '');
INSERT INTO "order-service".instances VALUES ('disconnected', 1798608445822);
INSERT INTO "order-service".journey VALUES ('01a2c56a-b477-7000-a59c-2b76a1bdaf2d', 'loyalty', '01a2c56a-b477-7001-84e3-6096d592a6dc', 1, 'done', 1, 'order.created', 1798608434332, NULL, 'Points: +2');
INSERT INTO "order-service".journey VALUES ('01a2c56a-b477-7000-a59c-2b76a1bdaf2d', 'inventory', '01a2c56a-b477-7001-84e3-6096d592a6dc', 1, 'done', 2, 'order.created', 1798608434340, NULL, 'Remaining stock: 48');
INSERT INTO "order-service".journey VALUES ('01a2c56a-b477-7000-a59c-2b76a1bdaf2d', 'analytics', '01a2c56a-b477-7001-84e3-6096d592a6dc', 1, 'done', 3, 'order.created', 1798608434356, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2c56a-b477-7000-a59c-2b76a1bdaf2d', 'notification', '01a2c56a-b477-7001-84e3-6096d592a6dc', 1, 'done', 4, 'order.created', 1798608434385, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2c56a-b5aa-7000-b767-4c790188253b', 'loyalty', '01a2c56a-b5aa-7001-9c44-bbf9c22116a1', 1, 'done', 1, 'order.created', 1798608434613, NULL, 'Points: +3');
INSERT INTO "order-service".journey VALUES ('01a2c56a-b5aa-7000-b767-4c790188253b', 'inventory', '01a2c56a-b5aa-7001-9c44-bbf9c22116a1', 1, 'done', 2, 'order.created', 1798608434617, NULL, 'Remaining stock: 497');
INSERT INTO "order-service".journey VALUES ('01a2c56a-b5aa-7000-b767-4c790188253b', 'analytics', '01a2c56a-b5aa-7001-9c44-bbf9c22116a1', 1, 'done', 3, 'order.created', 1798608434620, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2c56a-b5aa-7000-b767-4c790188253b', 'notification', '01a2c56a-b5aa-7001-9c44-bbf9c22116a1', 1, 'done', 4, 'order.created', 1798608434638, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2c56a-b6b7-7000-b1b5-6601c4fb4561', 'inventory', '01a2c56a-b6b7-7001-ab1d-b084cec323e7', 1, 'rejected', 1, 'order.created', 1798608434897, NULL, 'Out of stock: 41 ordered, 40 left');
INSERT INTO "order-service".journey VALUES ('01a2c56a-b6b7-7000-b1b5-6601c4fb4561', 'analytics', '01a2c56a-b6b7-7001-ab1d-b084cec323e7', 1, 'done', 2, 'order.created', 1798608434902, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2c56a-b6b7-7000-b1b5-6601c4fb4561', 'loyalty', '01a2c56a-b6b7-7001-ab1d-b084cec323e7', 1, 'done', 3, 'order.created', 1798608434903, NULL, 'Points: +41');
INSERT INTO "order-service".journey VALUES ('01a2c56a-b6b7-7000-b1b5-6601c4fb4561', 'notification', '01a2c56a-b6b7-7001-ab1d-b084cec323e7', 1, 'done', 4, 'order.created', 1798608434915, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2c56a-b6b7-7000-b1b5-6601c4fb4561', 'analytics', '01a2c56a-b6b7-7dc5-8299-2271dc9e90f1', 1, 'done', 5, 'inventory.rejected', 1798608434969, NULL, 'Left out of the revenue: rejected');
INSERT INTO "order-service".journey VALUES ('01a2c56a-b6b7-7000-b1b5-6601c4fb4561', 'notification', '01a2c56a-b6b7-7dc5-8299-2271dc9e90f1', 1, 'done', 6, 'inventory.rejected', 1798608434969, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2c56a-b7c8-7000-886c-b0c10f28727a', 'analytics', '01a2c56a-b7c8-7001-a293-863c14571021', 1, 'done', 1, 'order.created', 1798608435158, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2c56a-b7c8-7000-886c-b0c10f28727a', 'loyalty', '01a2c56a-b7c8-7001-a293-863c14571021', 1, 'done', 2, 'order.created', 1798608435159, NULL, 'Points: +1');
INSERT INTO "order-service".journey VALUES ('01a2c56a-b7c8-7000-886c-b0c10f28727a', 'inventory', '01a2c56a-b7c8-7001-a293-863c14571021', 1, 'dead-lettered', 3, 'order.created', 1798608435168, NULL, 'unknown product 4242');
INSERT INTO "order-service".journey VALUES ('01a2c56a-b7c8-7000-886c-b0c10f28727a', 'notification', '01a2c56a-b7c8-7001-a293-863c14571021', 1, 'done', 4, 'order.created', 1798608435174, NULL, 'Email written to the maildir');
INSERT INTO "order-service".last_start VALUES (0);
INSERT INTO "order-service".orders VALUES ('01a2c56a-b477-7000-a59c-2b76a1bdaf2d', 'reserved', '01a2c56a-b477-7001-84e3-6096d592a6dc', 1, 1798608434295, '1001', NULL, 'USD', 0, 0, 0, 199998, NULL, 'sold@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"1","quantity":2,"price":999.99}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c56a-b5aa-7000-b767-4c790188253b', 'reserved', '01a2c56a-b5aa-7001-9c44-bbf9c22116a1', 1, 1798608434602, '1001', NULL, 'USD', 0, 0, 0, 5970, NULL, 'repeat@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":3,"price":19.9}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c56a-b6b7-7000-b1b5-6601c4fb4561', 'rejected', '01a2c56a-b6b7-7001-ab1d-b084cec323e7', 1, 1798608434871, '1002', NULL, 'USD', 0, 0, 0, 492000, NULL, 'rejected@customers.example', NULL, NULL, NULL, 'Out of stock: 11', NULL, '[{"sku":"11","quantity":41,"price":120}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c56a-b7c8-7000-886c-b0c10f28727a', 'accepted', '01a2c56a-b7c8-7001-a293-863c14571021', 1, 1798608435144, '7', NULL, 'USD', 0, 0, 0, 24950, NULL, 'dead@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"4242","quantity":1,"price":249.5}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c56a-c120-7000-a84c-9a1950998586', 'accepted', '01a2c56a-c121-7000-89c5-5142143a18fa', 1, 1798608437537, '8', NULL, 'USD', 0, 0, 0, 18000, NULL, 'sold-unreported@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"3","quantity":4,"price":45}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c56a-c135-7000-b14d-782f3652ad2c', 'accepted', '01a2c56a-c135-7001-94cb-fabb41668897', 1, 1798608437557, '9', NULL, 'USD', 0, 0, 0, 608000, NULL, 'rejected-unreported@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"7","quantity":76,"price":80}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c56a-cbd5-7000-b165-88f4f5df551e', 'accepted', '01a2c56a-cbd5-7001-a9f0-37d70eaa7ef1', 1, 1798608440277, '1001', NULL, 'USD', 0, 0, 0, 75125, NULL, 'queued@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"4","quantity":5,"price":150.25}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c56a-ce7c-7000-8ee3-eceb21780ffc', 'accepted', '01a2c56a-ce7d-7000-b607-0caefecfc7ab', 1, 1798608440957, '10', NULL, 'USD', 0, 0, 0, 36000, NULL, 'unpublished@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"5","quantity":6,"price":60}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".outbox VALUES ('01a2c56a-ce7d-7000-b607-0caefecfc7ab', 1798608440957, '01a2c56a-cd6d-7000-a099-bdff7d88e7b2', 206);
INSERT INTO "order-service".schema_migrations VALUES ('journey-1', '2026-12-30 05:27:13.705585+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-failures-1', '2026-12-30 05:27:13.705585+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-1', '2026-12-30 05:27:13.705585+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-log-1', '2026-12-30 05:27:13.705585+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-2', '2026-12-30 05:27:13.705585+00');
INSERT INTO "order-service".schema_migrations VALUES ('poison-messages-1', '2026-12-30 05:27:13.705585+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-size-1', '2026-12-30 05:27:13.705585+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-2', '2026-12-30 05:27:13.705585+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-3', '2026-12-30 05:27:13.705585+00');
INSERT INTO "order-service".schema_migrations VALUES ('retention-horizons-1', '2026-12-30 05:27:13.705585+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-life-cycle-1', '2026-12-30 05:27:13.705585+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-types-1', '2026-12-30 05:27:13.705585+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-reports-1', '2026-12-30 05:27:13.705585+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-1', '2026-12-30 05:27:13.705585+00');
INSERT INTO "order-service".schema_migrations VALUES ('services-1', '2026-12-30 05:27:13.705585+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-numbers-1', '2026-12-30 05:27:13.705585+00');
INSERT INTO "order-service".schema_migrations VALUES ('pending-erasures-1', '2026-12-30 05:27:13.705585+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-2', '2026-12-30 05:27:13.705585+00');
INSERT INTO "order-service".services VALUES ('loyalty', '{"version":"1.3.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-30T05:27:13.198Z"}', 1798608433198);
INSERT INTO "order-service".services VALUES ('inventory', '{"version":"1.3.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-30T05:27:13.447Z"}', 1798608433447);
INSERT INTO "order-service".services VALUES ('analytics', '{"version":"1.3.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2026-12-30T05:27:13.460Z"}', 1798608433460);
INSERT INTO "order-service".services VALUES ('notification', '{"version":"1.3.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-30T05:27:13.611Z"}', 1798608433611);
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
