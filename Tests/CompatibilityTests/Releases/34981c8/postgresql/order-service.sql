SELECT pg_catalog.set_config('search_path', '', false);
CREATE SCHEMA "order-service";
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
    is_erased bigint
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
INSERT INTO "order-service".events VALUES ('01a2b42d-e46b-7000-b40a-28ae834935d6', 1798319236203, 'order.created', 1, '/order-service', '01a2b42d-e46a-7000-a7a5-41fa83baeaa9', NULL, '{"id":"01a2b42d-e46a-7000-a7a5-41fa83baeaa9","user_id":1001,"product_id":1,"quantity":2,"price":999.99,"total":1999.98,"currency":"USD","created_at":"2026-12-26T21:07:16.203Z","email":"sold@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2b42d-e582-7001-badf-1205fd98e224', 1798319236482, 'order.created', 1, '/order-service', '01a2b42d-e582-7000-939f-92a49b9b5aad', NULL, '{"id":"01a2b42d-e582-7000-939f-92a49b9b5aad","user_id":1001,"product_id":2,"quantity":3,"price":19.9,"total":59.7,"currency":"USD","created_at":"2026-12-26T21:07:16.482Z","email":"repeat@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2b42d-e69a-7001-bad3-f073a62475ff', 1798319236762, 'order.created', 1, '/order-service', '01a2b42d-e69a-7000-85d9-29cff15c12db', NULL, '{"id":"01a2b42d-e69a-7000-85d9-29cff15c12db","user_id":1002,"product_id":11,"quantity":41,"price":120,"total":4920,"currency":"USD","created_at":"2026-12-26T21:07:16.762Z","email":"rejected@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2b42d-e69a-7d84-8c1d-2893a0f52c4f', 1798319236803, 'inventory.rejected', 1, '/inventory-worker', '01a2b42d-e69a-7000-85d9-29cff15c12db', NULL, '{"order_id":"01a2b42d-e69a-7000-85d9-29cff15c12db","user_id":1002,"product_id":11,"product_name":"Office Chair","quantity":41,"remaining":40,"total":4920,"currency":"USD","rejected_at":"2026-12-26T21:07:16.803Z","email":"rejected@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2b42d-e7a9-7001-8ce8-4a1a90ee7f60', 1798319237033, 'order.created', 1, '/order-service', '01a2b42d-e7a9-7000-a784-bdaa2385c7b3', NULL, '{"id":"01a2b42d-e7a9-7000-a784-bdaa2385c7b3","user_id":7,"product_id":4242,"quantity":1,"price":249.5,"total":249.5,"currency":"USD","created_at":"2026-12-26T21:07:17.033Z","email":"dead@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2b42d-f050-7000-b97e-7d4c1f908e36', 1798319239248, 'order.created', 1, '/order-service', '01a2b42d-f04f-7000-b93d-4d8fcb7bc43a', NULL, '{"id":"01a2b42d-f04f-7000-b93d-4d8fcb7bc43a","user_id":8,"product_id":3,"quantity":4,"price":45,"total":180,"currency":"USD","created_at":"2026-12-26T21:07:19.248Z","email":"sold-unreported@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2b42d-f06a-7001-8ca4-1bbd97dd1a1f', 1798319239274, 'order.created', 1, '/order-service', '01a2b42d-f06a-7000-8918-86fe491a77c7', NULL, '{"id":"01a2b42d-f06a-7000-8918-86fe491a77c7","user_id":9,"product_id":7,"quantity":76,"price":80,"total":6080,"currency":"USD","created_at":"2026-12-26T21:07:19.274Z","email":"rejected-unreported@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2b42d-f944-7000-bf20-ffffc764243b', 1798319241540, 'order.created', 1, '/order-service', '01a2b42d-f943-7000-bc9c-f9b63d830404', NULL, '{"id":"01a2b42d-f943-7000-bc9c-f9b63d830404","user_id":1001,"product_id":4,"quantity":5,"price":150.25,"total":751.25,"currency":"USD","created_at":"2026-12-26T21:07:21.540Z","email":"queued@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2b42d-fb05-7001-af7b-5e1252a596b4', 1798319241989, 'order.created', 1, '/order-service', '01a2b42d-fb05-7000-beaa-dd8ea63af636', NULL, '{"id":"01a2b42d-fb05-7000-beaa-dd8ea63af636","user_id":10,"product_id":5,"quantity":6,"price":60,"total":360,"currency":"USD","created_at":"2026-12-26T21:07:21.989Z","email":"unpublished@customers.example"}');
INSERT INTO "order-service".idempotency_keys VALUES ('sold', '01a2b42d-e46a-7000-a7a5-41fa83baeaa9', '');
INSERT INTO "order-service".idempotency_keys VALUES ('repeat', '01a2b42d-e582-7000-939f-92a49b9b5aad', '');
INSERT INTO "order-service".idempotency_keys VALUES ('rejected', '01a2b42d-e69a-7000-85d9-29cff15c12db', '');
INSERT INTO "order-service".idempotency_keys VALUES ('dead', '01a2b42d-e7a9-7000-a784-bdaa2385c7b3', '');
INSERT INTO "order-service".idempotency_keys VALUES ('sold-unreported', '01a2b42d-f04f-7000-b93d-4d8fcb7bc43a', '');
INSERT INTO "order-service".idempotency_keys VALUES ('rejected-unreported', '01a2b42d-f06a-7000-8918-86fe491a77c7', '');
INSERT INTO "order-service".idempotency_keys VALUES ('queued', '01a2b42d-f943-7000-bc9c-f9b63d830404', '');
INSERT INTO "order-service".idempotency_keys VALUES ('unpublished', '01a2b42d-fb05-7000-beaa-dd8ea63af636', '');
INSERT INTO "order-service".instances VALUES ('disconnected', 1798319246943);
INSERT INTO "order-service".journey VALUES ('01a2b42d-e46a-7000-a7a5-41fa83baeaa9', 'loyalty', '01a2b42d-e46b-7000-b40a-28ae834935d6', 1, 'done', 1, 'order.created', 1798319236269, NULL, 'Points: +2');
INSERT INTO "order-service".journey VALUES ('01a2b42d-e46a-7000-a7a5-41fa83baeaa9', 'inventory', '01a2b42d-e46b-7000-b40a-28ae834935d6', 1, 'done', 2, 'order.created', 1798319236287, NULL, 'Remaining stock: 48');
INSERT INTO "order-service".journey VALUES ('01a2b42d-e46a-7000-a7a5-41fa83baeaa9', 'analytics', '01a2b42d-e46b-7000-b40a-28ae834935d6', 1, 'done', 3, 'order.created', 1798319236289, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2b42d-e46a-7000-a7a5-41fa83baeaa9', 'notification', '01a2b42d-e46b-7000-b40a-28ae834935d6', 1, 'done', 4, 'order.created', 1798319236307, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2b42d-e582-7000-939f-92a49b9b5aad', 'loyalty', '01a2b42d-e582-7001-badf-1205fd98e224', 1, 'done', 1, 'order.created', 1798319236529, NULL, 'Points: +3');
INSERT INTO "order-service".journey VALUES ('01a2b42d-e582-7000-939f-92a49b9b5aad', 'inventory', '01a2b42d-e582-7001-badf-1205fd98e224', 1, 'done', 2, 'order.created', 1798319236529, NULL, 'Remaining stock: 497');
INSERT INTO "order-service".journey VALUES ('01a2b42d-e582-7000-939f-92a49b9b5aad', 'analytics', '01a2b42d-e582-7001-badf-1205fd98e224', 1, 'done', 3, 'order.created', 1798319236534, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2b42d-e582-7000-939f-92a49b9b5aad', 'notification', '01a2b42d-e582-7001-badf-1205fd98e224', 1, 'done', 4, 'order.created', 1798319236561, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2b42d-e69a-7000-85d9-29cff15c12db', 'loyalty', '01a2b42d-e69a-7001-bad3-f073a62475ff', 1, 'done', 1, 'order.created', 1798319236798, NULL, 'Points: +41');
INSERT INTO "order-service".journey VALUES ('01a2b42d-e69a-7000-85d9-29cff15c12db', 'analytics', '01a2b42d-e69a-7001-bad3-f073a62475ff', 1, 'done', 2, 'order.created', 1798319236801, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2b42d-e69a-7000-85d9-29cff15c12db', 'inventory', '01a2b42d-e69a-7001-bad3-f073a62475ff', 1, 'rejected', 3, 'order.created', 1798319236822, NULL, 'Out of stock: 41 ordered, 40 left');
INSERT INTO "order-service".journey VALUES ('01a2b42d-e69a-7000-85d9-29cff15c12db', 'notification', '01a2b42d-e69a-7001-bad3-f073a62475ff', 1, 'done', 4, 'order.created', 1798319236825, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2b42d-e69a-7000-85d9-29cff15c12db', 'analytics', '01a2b42d-e69a-7d84-8c1d-2893a0f52c4f', 1, 'done', 5, 'inventory.rejected', 1798319236893, NULL, 'Left out of the revenue: rejected');
INSERT INTO "order-service".journey VALUES ('01a2b42d-e69a-7000-85d9-29cff15c12db', 'notification', '01a2b42d-e69a-7d84-8c1d-2893a0f52c4f', 1, 'done', 6, 'inventory.rejected', 1798319236897, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2b42d-e7a9-7000-a784-bdaa2385c7b3', 'analytics', '01a2b42d-e7a9-7001-8ce8-4a1a90ee7f60', 1, 'done', 1, 'order.created', 1798319237069, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2b42d-e7a9-7000-a784-bdaa2385c7b3', 'loyalty', '01a2b42d-e7a9-7001-8ce8-4a1a90ee7f60', 1, 'done', 2, 'order.created', 1798319237069, NULL, 'Points: +1');
INSERT INTO "order-service".journey VALUES ('01a2b42d-e7a9-7000-a784-bdaa2385c7b3', 'inventory', '01a2b42d-e7a9-7001-8ce8-4a1a90ee7f60', 1, 'dead-lettered', 3, 'order.created', 1798319237063, NULL, 'unknown product 4242');
INSERT INTO "order-service".journey VALUES ('01a2b42d-e7a9-7000-a784-bdaa2385c7b3', 'notification', '01a2b42d-e7a9-7001-8ce8-4a1a90ee7f60', 1, 'done', 4, 'order.created', 1798319237099, NULL, 'Email written to the maildir');
INSERT INTO "order-service".orders VALUES ('01a2b42d-e46a-7000-a7a5-41fa83baeaa9', 'reserved', '01a2b42d-e46b-7000-b40a-28ae834935d6', 1, 1798319236203, '1001', NULL, 'USD', 0, 0, 0, 199998, NULL, 'sold@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"1","quantity":2,"price":999.99}]', NULL);
INSERT INTO "order-service".orders VALUES ('01a2b42d-e582-7000-939f-92a49b9b5aad', 'reserved', '01a2b42d-e582-7001-badf-1205fd98e224', 1, 1798319236482, '1001', NULL, 'USD', 0, 0, 0, 5970, NULL, 'repeat@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":3,"price":19.9}]', NULL);
INSERT INTO "order-service".orders VALUES ('01a2b42d-e69a-7000-85d9-29cff15c12db', 'rejected', '01a2b42d-e69a-7001-bad3-f073a62475ff', 1, 1798319236762, '1002', NULL, 'USD', 0, 0, 0, 492000, NULL, 'rejected@customers.example', NULL, NULL, NULL, 'Out of stock: 11', NULL, '[{"sku":"11","quantity":41,"price":120}]', NULL);
INSERT INTO "order-service".orders VALUES ('01a2b42d-e7a9-7000-a784-bdaa2385c7b3', 'accepted', '01a2b42d-e7a9-7001-8ce8-4a1a90ee7f60', 1, 1798319237033, '7', NULL, 'USD', 0, 0, 0, 24950, NULL, 'dead@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"4242","quantity":1,"price":249.5}]', NULL);
INSERT INTO "order-service".orders VALUES ('01a2b42d-f04f-7000-b93d-4d8fcb7bc43a', 'accepted', '01a2b42d-f050-7000-b97e-7d4c1f908e36', 1, 1798319239248, '8', NULL, 'USD', 0, 0, 0, 18000, NULL, 'sold-unreported@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"3","quantity":4,"price":45}]', NULL);
INSERT INTO "order-service".orders VALUES ('01a2b42d-f06a-7000-8918-86fe491a77c7', 'accepted', '01a2b42d-f06a-7001-8ca4-1bbd97dd1a1f', 1, 1798319239274, '9', NULL, 'USD', 0, 0, 0, 608000, NULL, 'rejected-unreported@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"7","quantity":76,"price":80}]', NULL);
INSERT INTO "order-service".orders VALUES ('01a2b42d-f943-7000-bc9c-f9b63d830404', 'accepted', '01a2b42d-f944-7000-bf20-ffffc764243b', 1, 1798319241540, '1001', NULL, 'USD', 0, 0, 0, 75125, NULL, 'queued@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"4","quantity":5,"price":150.25}]', NULL);
INSERT INTO "order-service".orders VALUES ('01a2b42d-fb05-7000-beaa-dd8ea63af636', 'accepted', '01a2b42d-fb05-7001-af7b-5e1252a596b4', 1, 1798319241989, '10', NULL, 'USD', 0, 0, 0, 36000, NULL, 'unpublished@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"5","quantity":6,"price":60}]', NULL);
INSERT INTO "order-service".outbox VALUES ('01a2b42d-fb05-7001-af7b-5e1252a596b4', 1798319241989, '01a2b42d-fa6a-7000-80ee-c173e5406583', 206);
INSERT INTO "order-service".schema_migrations VALUES ('journey-1', '2026-12-26 21:07:14.924733+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-failures-1', '2026-12-26 21:07:14.924733+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-1', '2026-12-26 21:07:14.924733+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-log-1', '2026-12-26 21:07:14.924733+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-2', '2026-12-26 21:07:14.924733+00');
INSERT INTO "order-service".schema_migrations VALUES ('poison-messages-1', '2026-12-26 21:07:14.924733+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-size-1', '2026-12-26 21:07:14.924733+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-2', '2026-12-26 21:07:14.924733+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-3', '2026-12-26 21:07:14.924733+00');
INSERT INTO "order-service".schema_migrations VALUES ('retention-horizons-1', '2026-12-26 21:07:14.924733+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-life-cycle-1', '2026-12-26 21:07:14.924733+00');
ALTER TABLE ONLY "order-service".events
    ADD CONSTRAINT events_pkey1 PRIMARY KEY (id);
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
CREATE INDEX events_subject ON "order-service".events USING btree (subject);
CREATE INDEX idempotency_keys_order ON "order-service".idempotency_keys USING btree (order_id);
CREATE INDEX journey_failures ON "order-service".journey USING btree (order_id) WHERE (state = ANY (ARRAY['retrying'::text, 'dead-lettered'::text]));
CREATE INDEX orders_customer ON "order-service".orders USING btree (customer_id, id) WHERE (customer_id IS NOT NULL);
CREATE INDEX orders_reference ON "order-service".orders USING btree (reference, id) WHERE (reference IS NOT NULL);
CREATE INDEX orders_status ON "order-service".orders USING btree (status, id);
