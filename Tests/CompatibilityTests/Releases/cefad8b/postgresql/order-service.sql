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
    is_tax_included bigint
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
INSERT INTO "order-service".events VALUES ('01a2bbaf-be04-7001-bf8d-aacf7e8ca3b2', 1798445186564, 'order.created', 1, '/order-service', '01a2bbaf-be04-7000-9eb8-557a31fdfebe', NULL, '{"id":"01a2bbaf-be04-7000-9eb8-557a31fdfebe","user_id":1001,"product_id":1,"quantity":2,"price":999.99,"total":1999.98,"currency":"USD","created_at":"2026-12-28T08:06:26.564Z","email":"sold@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2bbaf-bf03-7001-83ab-285c01c5a2be', 1798445186819, 'order.created', 1, '/order-service', '01a2bbaf-bf03-7000-8eab-df83c34013af', NULL, '{"id":"01a2bbaf-bf03-7000-8eab-df83c34013af","user_id":1001,"product_id":2,"quantity":3,"price":19.9,"total":59.7,"currency":"USD","created_at":"2026-12-28T08:06:26.819Z","email":"repeat@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2bbaf-bffa-7001-b345-b9545505b1e4', 1798445187066, 'order.created', 1, '/order-service', '01a2bbaf-bffa-7000-85ab-0fc09d80798c', NULL, '{"id":"01a2bbaf-bffa-7000-85ab-0fc09d80798c","user_id":1002,"product_id":11,"quantity":41,"price":120,"total":4920,"currency":"USD","created_at":"2026-12-28T08:06:27.066Z","email":"rejected@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2bbaf-bffa-765f-b596-033ee0abb09d', 1798445187081, 'inventory.rejected', 1, '/inventory-worker', '01a2bbaf-bffa-7000-85ab-0fc09d80798c', NULL, '{"order_id":"01a2bbaf-bffa-7000-85ab-0fc09d80798c","user_id":1002,"product_id":11,"product_name":"Office Chair","quantity":41,"remaining":40,"total":4920,"currency":"USD","rejected_at":"2026-12-28T08:06:27.081Z","email":"rejected@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2bbaf-c0d2-7001-93a3-769e0b5e2172', 1798445187282, 'order.created', 1, '/order-service', '01a2bbaf-c0d2-7000-a868-cdec9157c6e5', NULL, '{"id":"01a2bbaf-c0d2-7000-a868-cdec9157c6e5","user_id":7,"product_id":4242,"quantity":1,"price":249.5,"total":249.5,"currency":"USD","created_at":"2026-12-28T08:06:27.282Z","email":"dead@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2bbaf-c56c-7001-879f-6583015389fc', 1798445188460, 'order.created', 1, '/order-service', '01a2bbaf-c56c-7000-9b93-bcf9cb9615d2', NULL, '{"id":"01a2bbaf-c56c-7000-9b93-bcf9cb9615d2","user_id":8,"product_id":3,"quantity":4,"price":45,"total":180,"currency":"USD","created_at":"2026-12-28T08:06:28.460Z","email":"sold-unreported@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2bbaf-c575-7001-9ae7-349bad175642', 1798445188469, 'order.created', 1, '/order-service', '01a2bbaf-c575-7000-8815-911cdab474af', NULL, '{"id":"01a2bbaf-c575-7000-8815-911cdab474af","user_id":9,"product_id":7,"quantity":76,"price":80,"total":6080,"currency":"USD","created_at":"2026-12-28T08:06:28.469Z","email":"rejected-unreported@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2bbaf-caa8-7001-aa13-e1496dbf993c', 1798445189800, 'order.created', 1, '/order-service', '01a2bbaf-caa8-7000-bc4b-492e1eb15813', NULL, '{"id":"01a2bbaf-caa8-7000-bc4b-492e1eb15813","user_id":1001,"product_id":4,"quantity":5,"price":150.25,"total":751.25,"currency":"USD","created_at":"2026-12-28T08:06:29.800Z","email":"queued@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2bbaf-cc17-7001-af24-9608a5205452', 1798445190167, 'order.created', 1, '/order-service', '01a2bbaf-cc17-7000-b1c2-701e64ea5328', NULL, '{"id":"01a2bbaf-cc17-7000-b1c2-701e64ea5328","user_id":10,"product_id":5,"quantity":6,"price":60,"total":360,"currency":"USD","created_at":"2026-12-28T08:06:30.167Z","email":"unpublished@customers.example"}');
INSERT INTO "order-service".idempotency_keys VALUES ('sold', '01a2bbaf-be04-7000-9eb8-557a31fdfebe', '');
INSERT INTO "order-service".idempotency_keys VALUES ('repeat', '01a2bbaf-bf03-7000-8eab-df83c34013af', '');
INSERT INTO "order-service".idempotency_keys VALUES ('rejected', '01a2bbaf-bffa-7000-85ab-0fc09d80798c', '');
INSERT INTO "order-service".idempotency_keys VALUES ('dead', '01a2bbaf-c0d2-7000-a868-cdec9157c6e5', '');
INSERT INTO "order-service".idempotency_keys VALUES ('sold-unreported', '01a2bbaf-c56c-7000-9b93-bcf9cb9615d2', '');
INSERT INTO "order-service".idempotency_keys VALUES ('rejected-unreported', '01a2bbaf-c575-7000-8815-911cdab474af', '');
INSERT INTO "order-service".idempotency_keys VALUES ('queued', '01a2bbaf-caa8-7000-bc4b-492e1eb15813', '');
INSERT INTO "order-service".idempotency_keys VALUES ('unpublished', '01a2bbaf-cc17-7000-b1c2-701e64ea5328', '');
INSERT INTO "order-service".instances VALUES ('disconnected', 1798445195053);
INSERT INTO "order-service".journey VALUES ('01a2bbaf-be04-7000-9eb8-557a31fdfebe', 'inventory', '01a2bbaf-be04-7001-bf8d-aacf7e8ca3b2', 1, 'done', 1, 'order.created', 1798445186596, NULL, 'Remaining stock: 48');
INSERT INTO "order-service".journey VALUES ('01a2bbaf-be04-7000-9eb8-557a31fdfebe', 'notification', '01a2bbaf-be04-7001-bf8d-aacf7e8ca3b2', 1, 'done', 2, 'order.created', 1798445186611, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2bbaf-be04-7000-9eb8-557a31fdfebe', 'loyalty', '01a2bbaf-be04-7001-bf8d-aacf7e8ca3b2', 1, 'done', 3, 'order.created', 1798445186612, NULL, 'Points: +2');
INSERT INTO "order-service".journey VALUES ('01a2bbaf-be04-7000-9eb8-557a31fdfebe', 'analytics', '01a2bbaf-be04-7001-bf8d-aacf7e8ca3b2', 1, 'done', 4, 'order.created', 1798445186618, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2bbaf-bf03-7000-8eab-df83c34013af', 'loyalty', '01a2bbaf-bf03-7001-83ab-285c01c5a2be', 1, 'done', 1, 'order.created', 1798445186834, NULL, 'Points: +3');
INSERT INTO "order-service".journey VALUES ('01a2bbaf-bf03-7000-8eab-df83c34013af', 'inventory', '01a2bbaf-bf03-7001-83ab-285c01c5a2be', 1, 'done', 2, 'order.created', 1798445186837, NULL, 'Remaining stock: 497');
INSERT INTO "order-service".journey VALUES ('01a2bbaf-bf03-7000-8eab-df83c34013af', 'analytics', '01a2bbaf-bf03-7001-83ab-285c01c5a2be', 1, 'done', 3, 'order.created', 1798445186839, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2bbaf-bf03-7000-8eab-df83c34013af', 'notification', '01a2bbaf-bf03-7001-83ab-285c01c5a2be', 1, 'done', 4, 'order.created', 1798445186861, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2bbaf-bffa-7000-85ab-0fc09d80798c', 'loyalty', '01a2bbaf-bffa-7001-b345-b9545505b1e4', 1, 'done', 1, 'order.created', 1798445187081, NULL, 'Points: +41');
INSERT INTO "order-service".journey VALUES ('01a2bbaf-bffa-7000-85ab-0fc09d80798c', 'inventory', '01a2bbaf-bffa-7001-b345-b9545505b1e4', 1, 'rejected', 2, 'order.created', 1798445187089, NULL, 'Out of stock: 41 ordered, 40 left');
INSERT INTO "order-service".journey VALUES ('01a2bbaf-bffa-7000-85ab-0fc09d80798c', 'analytics', '01a2bbaf-bffa-7001-b345-b9545505b1e4', 1, 'done', 3, 'order.created', 1798445187092, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2bbaf-bffa-7000-85ab-0fc09d80798c', 'notification', '01a2bbaf-bffa-7001-b345-b9545505b1e4', 1, 'done', 4, 'order.created', 1798445187092, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2bbaf-bffa-7000-85ab-0fc09d80798c', 'analytics', '01a2bbaf-bffa-765f-b596-033ee0abb09d', 1, 'done', 5, 'inventory.rejected', 1798445187134, NULL, 'Left out of the revenue: rejected');
INSERT INTO "order-service".journey VALUES ('01a2bbaf-bffa-7000-85ab-0fc09d80798c', 'notification', '01a2bbaf-bffa-765f-b596-033ee0abb09d', 1, 'done', 6, 'inventory.rejected', 1798445187133, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2bbaf-c0d2-7000-a868-cdec9157c6e5', 'analytics', '01a2bbaf-c0d2-7001-93a3-769e0b5e2172', 1, 'done', 1, 'order.created', 1798445187301, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2bbaf-c0d2-7000-a868-cdec9157c6e5', 'loyalty', '01a2bbaf-c0d2-7001-93a3-769e0b5e2172', 1, 'done', 2, 'order.created', 1798445187298, NULL, 'Points: +1');
INSERT INTO "order-service".journey VALUES ('01a2bbaf-c0d2-7000-a868-cdec9157c6e5', 'inventory', '01a2bbaf-c0d2-7001-93a3-769e0b5e2172', 1, 'dead-lettered', 3, 'order.created', 1798445187293, NULL, 'unknown product 4242');
INSERT INTO "order-service".journey VALUES ('01a2bbaf-c0d2-7000-a868-cdec9157c6e5', 'notification', '01a2bbaf-c0d2-7001-93a3-769e0b5e2172', 1, 'done', 4, 'order.created', 1798445187313, NULL, 'Email written to the maildir');
INSERT INTO "order-service".orders VALUES ('01a2bbaf-be04-7000-9eb8-557a31fdfebe', 'reserved', '01a2bbaf-be04-7001-bf8d-aacf7e8ca3b2', 1, 1798445186564, '1001', NULL, 'USD', 0, 0, 0, 199998, NULL, 'sold@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"1","quantity":2,"price":999.99}]', NULL, 0);
INSERT INTO "order-service".orders VALUES ('01a2bbaf-bf03-7000-8eab-df83c34013af', 'reserved', '01a2bbaf-bf03-7001-83ab-285c01c5a2be', 1, 1798445186819, '1001', NULL, 'USD', 0, 0, 0, 5970, NULL, 'repeat@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":3,"price":19.9}]', NULL, 0);
INSERT INTO "order-service".orders VALUES ('01a2bbaf-bffa-7000-85ab-0fc09d80798c', 'rejected', '01a2bbaf-bffa-7001-b345-b9545505b1e4', 1, 1798445187066, '1002', NULL, 'USD', 0, 0, 0, 492000, NULL, 'rejected@customers.example', NULL, NULL, NULL, 'Out of stock: 11', NULL, '[{"sku":"11","quantity":41,"price":120}]', NULL, 0);
INSERT INTO "order-service".orders VALUES ('01a2bbaf-c0d2-7000-a868-cdec9157c6e5', 'accepted', '01a2bbaf-c0d2-7001-93a3-769e0b5e2172', 1, 1798445187282, '7', NULL, 'USD', 0, 0, 0, 24950, NULL, 'dead@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"4242","quantity":1,"price":249.5}]', NULL, 0);
INSERT INTO "order-service".orders VALUES ('01a2bbaf-c56c-7000-9b93-bcf9cb9615d2', 'accepted', '01a2bbaf-c56c-7001-879f-6583015389fc', 1, 1798445188460, '8', NULL, 'USD', 0, 0, 0, 18000, NULL, 'sold-unreported@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"3","quantity":4,"price":45}]', NULL, 0);
INSERT INTO "order-service".orders VALUES ('01a2bbaf-c575-7000-8815-911cdab474af', 'accepted', '01a2bbaf-c575-7001-9ae7-349bad175642', 1, 1798445188469, '9', NULL, 'USD', 0, 0, 0, 608000, NULL, 'rejected-unreported@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"7","quantity":76,"price":80}]', NULL, 0);
INSERT INTO "order-service".orders VALUES ('01a2bbaf-caa8-7000-bc4b-492e1eb15813', 'accepted', '01a2bbaf-caa8-7001-aa13-e1496dbf993c', 1, 1798445189800, '1001', NULL, 'USD', 0, 0, 0, 75125, NULL, 'queued@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"4","quantity":5,"price":150.25}]', NULL, 0);
INSERT INTO "order-service".orders VALUES ('01a2bbaf-cc17-7000-b1c2-701e64ea5328', 'accepted', '01a2bbaf-cc17-7001-af24-9608a5205452', 1, 1798445190167, '10', NULL, 'USD', 0, 0, 0, 36000, NULL, 'unpublished@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"5","quantity":6,"price":60}]', NULL, 0);
INSERT INTO "order-service".outbox VALUES ('01a2bbaf-cc17-7001-af24-9608a5205452', 1798445190167, '01a2bbaf-cb73-7000-8e62-7cc063e520f4', 206);
INSERT INTO "order-service".schema_migrations VALUES ('journey-1', '2026-12-28 08:06:26.138146+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-failures-1', '2026-12-28 08:06:26.138146+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-1', '2026-12-28 08:06:26.138146+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-log-1', '2026-12-28 08:06:26.138146+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-2', '2026-12-28 08:06:26.138146+00');
INSERT INTO "order-service".schema_migrations VALUES ('poison-messages-1', '2026-12-28 08:06:26.138146+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-size-1', '2026-12-28 08:06:26.138146+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-2', '2026-12-28 08:06:26.138146+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-3', '2026-12-28 08:06:26.138146+00');
INSERT INTO "order-service".schema_migrations VALUES ('retention-horizons-1', '2026-12-28 08:06:26.138146+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-life-cycle-1', '2026-12-28 08:06:26.138146+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-types-1', '2026-12-28 08:06:26.138146+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-reports-1', '2026-12-28 08:06:26.138146+00');
ALTER TABLE ONLY "order-service".event_keys
    ADD CONSTRAINT event_keys_pkey PRIMARY KEY (key);
ALTER TABLE ONLY "order-service".events
    ADD CONSTRAINT events_pkey1 PRIMARY KEY (id);
ALTER TABLE ONLY "order-service".expired_events
    ADD CONSTRAINT expired_events_pkey PRIMARY KEY (order_id, type);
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
CREATE INDEX event_keys_event ON "order-service".event_keys USING btree (event_id);
CREATE INDEX events_other_ids ON "order-service".events USING btree (at_ms) WHERE (id !~~ '________-____-7___-____-____________'::text);
CREATE INDEX events_subject ON "order-service".events USING btree (subject);
CREATE INDEX idempotency_keys_order ON "order-service".idempotency_keys USING btree (order_id);
CREATE INDEX journey_failures ON "order-service".journey USING btree (order_id) WHERE (state = ANY (ARRAY['retrying'::text, 'dead-lettered'::text]));
CREATE INDEX orders_accepted ON "order-service".orders USING btree (accepted_ms, id);
CREATE INDEX orders_customer ON "order-service".orders USING btree (customer_id, id) WHERE (customer_id IS NOT NULL);
CREATE INDEX orders_reference ON "order-service".orders USING btree (reference, id) WHERE (reference IS NOT NULL);
CREATE INDEX orders_status ON "order-service".orders USING btree (status, id);
