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
INSERT INTO "order-service".events VALUES ('01a2e2b4-556f-7001-8c39-9860a8c7f946', 1799099798895, 'order.created', 1, '/order-service', '01a2e2b4-556f-7000-815e-d7d9ac6f1bb7', NULL, '{"id":"01a2e2b4-556f-7000-815e-d7d9ac6f1bb7","user_id":1001,"product_id":1,"quantity":2,"price":999.99,"total":1999.98,"currency":"USD","created_at":"2027-01-04T21:56:38.895Z","email":"sold@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b4-5645-7001-881a-ec64f7806002', 1799099799109, 'order.created', 1, '/order-service', '01a2e2b4-5645-7000-a0ea-cd34a3842d86', NULL, '{"id":"01a2e2b4-5645-7000-a0ea-cd34a3842d86","user_id":1001,"product_id":2,"quantity":3,"price":19.9,"total":59.7,"currency":"USD","created_at":"2027-01-04T21:56:39.109Z","email":"repeat@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b4-5717-7001-9de1-75480a3874ee', 1799099799319, 'order.created', 1, '/order-service', '01a2e2b4-5717-7000-92e6-f8fa888331b4', NULL, '{"id":"01a2e2b4-5717-7000-92e6-f8fa888331b4","user_id":1002,"product_id":11,"quantity":41,"price":120,"total":4920,"currency":"USD","created_at":"2027-01-04T21:56:39.319Z","email":"rejected@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b4-5717-7f29-98e5-037475be42cb', 1799099799327, 'inventory.rejected', 1, '/inventory-worker', '01a2e2b4-5717-7000-92e6-f8fa888331b4', NULL, '{"order_id":"01a2e2b4-5717-7000-92e6-f8fa888331b4","user_id":1002,"product_id":11,"product_name":"Office Chair","quantity":41,"remaining":40,"total":4920,"currency":"USD","rejected_at":"2027-01-04T21:56:39.327Z","email":"rejected@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b4-57e8-7001-a447-172ed4370e20', 1799099799528, 'order.created', 1, '/order-service', '01a2e2b4-57e8-7000-87f6-de6c49dc3077', NULL, '{"id":"01a2e2b4-57e8-7000-87f6-de6c49dc3077","user_id":7,"product_id":4242,"quantity":1,"price":249.5,"total":249.5,"currency":"USD","created_at":"2027-01-04T21:56:39.528Z","email":"dead@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b4-5abb-7001-a34b-d744328a779e', 1799099800251, 'order.created', 1, '/order-service', '01a2e2b4-5abb-7000-bad9-367750b52351', NULL, '{"id":"01a2e2b4-5abb-7000-bad9-367750b52351","user_id":8,"product_id":3,"quantity":4,"price":45,"total":180,"currency":"USD","created_at":"2027-01-04T21:56:40.251Z","email":"sold-unreported@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b4-5abf-7001-acb5-99fae5384093', 1799099800255, 'order.created', 1, '/order-service', '01a2e2b4-5abf-7000-becc-6477dd44d44c', NULL, '{"id":"01a2e2b4-5abf-7000-becc-6477dd44d44c","user_id":9,"product_id":7,"quantity":76,"price":80,"total":6080,"currency":"USD","created_at":"2027-01-04T21:56:40.255Z","email":"rejected-unreported@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b4-5e83-7001-98f9-aabbbab92086', 1799099801219, 'order.created', 1, '/order-service', '01a2e2b4-5e83-7000-80ee-74e3e609de6d', NULL, '{"id":"01a2e2b4-5e83-7000-80ee-74e3e609de6d","user_id":1001,"product_id":4,"quantity":5,"price":150.25,"total":751.25,"currency":"USD","created_at":"2027-01-04T21:56:41.219Z","email":"queued@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b4-5f8d-7001-93b2-2806fd79df92', 1799099801485, 'order.created', 1, '/order-service', '01a2e2b4-5f8d-7000-badd-531d90408e3d', NULL, '{"id":"01a2e2b4-5f8d-7000-badd-531d90408e3d","user_id":10,"product_id":5,"quantity":6,"price":60,"total":360,"currency":"USD","created_at":"2027-01-04T21:56:41.485Z","email":"unpublished@customers.example"}');
INSERT INTO "order-service".idempotency_keys VALUES ('sold', '01a2e2b4-556f-7000-815e-d7d9ac6f1bb7', '');
INSERT INTO "order-service".idempotency_keys VALUES ('repeat', '01a2e2b4-5645-7000-a0ea-cd34a3842d86', '');
INSERT INTO "order-service".idempotency_keys VALUES ('rejected', '01a2e2b4-5717-7000-92e6-f8fa888331b4', '');
INSERT INTO "order-service".idempotency_keys VALUES ('dead', '01a2e2b4-57e8-7000-87f6-de6c49dc3077', '');
INSERT INTO "order-service".idempotency_keys VALUES ('sold-unreported', '01a2e2b4-5abb-7000-bad9-367750b52351', '');
INSERT INTO "order-service".idempotency_keys VALUES ('rejected-unreported', '01a2e2b4-5abf-7000-becc-6477dd44d44c', '');
INSERT INTO "order-service".idempotency_keys VALUES ('queued', '01a2e2b4-5e83-7000-80ee-74e3e609de6d', '');
INSERT INTO "order-service".idempotency_keys VALUES ('unpublished', '01a2e2b4-5f8d-7000-badd-531d90408e3d', '');
INSERT INTO "order-service".instances VALUES ('disconnected', 1799099806325);
INSERT INTO "order-service".journey VALUES ('01a2e2b4-556f-7000-815e-d7d9ac6f1bb7', 'loyalty', '01a2e2b4-556f-7001-8c39-9860a8c7f946', 1, 'done', 1, 'order.created', 1799099798908, NULL, 'Points: +2');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-556f-7000-815e-d7d9ac6f1bb7', 'inventory', '01a2e2b4-556f-7001-8c39-9860a8c7f946', 1, 'done', 2, 'order.created', 1799099798911, NULL, 'Remaining stock: 48');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-556f-7000-815e-d7d9ac6f1bb7', 'notification', '01a2e2b4-556f-7001-8c39-9860a8c7f946', 1, 'done', 3, 'order.created', 1799099798916, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-556f-7000-815e-d7d9ac6f1bb7', 'analytics', '01a2e2b4-556f-7001-8c39-9860a8c7f946', 1, 'done', 4, 'order.created', 1799099798919, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-5645-7000-a0ea-cd34a3842d86', 'loyalty', '01a2e2b4-5645-7001-881a-ec64f7806002', 1, 'done', 1, 'order.created', 1799099799118, NULL, 'Points: +3');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-5645-7000-a0ea-cd34a3842d86', 'analytics', '01a2e2b4-5645-7001-881a-ec64f7806002', 1, 'done', 2, 'order.created', 1799099799119, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-5645-7000-a0ea-cd34a3842d86', 'inventory', '01a2e2b4-5645-7001-881a-ec64f7806002', 1, 'done', 3, 'order.created', 1799099799120, NULL, 'Remaining stock: 497');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-5645-7000-a0ea-cd34a3842d86', 'notification', '01a2e2b4-5645-7001-881a-ec64f7806002', 1, 'done', 4, 'order.created', 1799099799122, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-5717-7000-92e6-f8fa888331b4', 'loyalty', '01a2e2b4-5717-7001-9de1-75480a3874ee', 1, 'done', 1, 'order.created', 1799099799326, NULL, 'Points: +41');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-5717-7000-92e6-f8fa888331b4', 'analytics', '01a2e2b4-5717-7001-9de1-75480a3874ee', 1, 'done', 2, 'order.created', 1799099799328, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-5717-7000-92e6-f8fa888331b4', 'analytics', '01a2e2b4-5717-7f29-98e5-037475be42cb', 1, 'done', 3, 'inventory.rejected', 1799099799343, NULL, 'Left out of the revenue: rejected');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-5717-7000-92e6-f8fa888331b4', 'inventory', '01a2e2b4-5717-7001-9de1-75480a3874ee', 1, 'rejected', 4, 'order.created', 1799099799330, NULL, 'Out of stock: 41 ordered, 40 left');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-5717-7000-92e6-f8fa888331b4', 'notification', '01a2e2b4-5717-7001-9de1-75480a3874ee', 1, 'done', 5, 'order.created', 1799099799333, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-5717-7000-92e6-f8fa888331b4', 'notification', '01a2e2b4-5717-7f29-98e5-037475be42cb', 1, 'done', 6, 'inventory.rejected', 1799099799343, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-57e8-7000-87f6-de6c49dc3077', 'loyalty', '01a2e2b4-57e8-7001-a447-172ed4370e20', 1, 'done', 1, 'order.created', 1799099799538, NULL, 'Points: +1');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-57e8-7000-87f6-de6c49dc3077', 'analytics', '01a2e2b4-57e8-7001-a447-172ed4370e20', 1, 'done', 2, 'order.created', 1799099799539, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-57e8-7000-87f6-de6c49dc3077', 'inventory', '01a2e2b4-57e8-7001-a447-172ed4370e20', 1, 'dead-lettered', 3, 'order.created', 1799099799536, NULL, 'unknown product 4242');
INSERT INTO "order-service".journey VALUES ('01a2e2b4-57e8-7000-87f6-de6c49dc3077', 'notification', '01a2e2b4-57e8-7001-a447-172ed4370e20', 1, 'done', 4, 'order.created', 1799099799541, NULL, 'Email written to the maildir');
INSERT INTO "order-service".last_start VALUES (0);
INSERT INTO "order-service".orders VALUES ('01a2e2b4-556f-7000-815e-d7d9ac6f1bb7', 'reserved', '01a2e2b4-556f-7001-8c39-9860a8c7f946', 1, 1799099798895, '1001', NULL, 'USD', 0, 0, 0, 199998, NULL, 'sold@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"1","quantity":2,"price":999.99}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b4-5645-7000-a0ea-cd34a3842d86', 'reserved', '01a2e2b4-5645-7001-881a-ec64f7806002', 1, 1799099799109, '1001', NULL, 'USD', 0, 0, 0, 5970, NULL, 'repeat@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":3,"price":19.9}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b4-5717-7000-92e6-f8fa888331b4', 'rejected', '01a2e2b4-5717-7001-9de1-75480a3874ee', 1, 1799099799319, '1002', NULL, 'USD', 0, 0, 0, 492000, NULL, 'rejected@customers.example', NULL, NULL, NULL, 'Out of stock: 11', NULL, '[{"sku":"11","quantity":41,"price":120}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b4-57e8-7000-87f6-de6c49dc3077', 'accepted', '01a2e2b4-57e8-7001-a447-172ed4370e20', 1, 1799099799528, '7', NULL, 'USD', 0, 0, 0, 24950, NULL, 'dead@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"4242","quantity":1,"price":249.5}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b4-5abb-7000-bad9-367750b52351', 'accepted', '01a2e2b4-5abb-7001-a34b-d744328a779e', 1, 1799099800251, '8', NULL, 'USD', 0, 0, 0, 18000, NULL, 'sold-unreported@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"3","quantity":4,"price":45}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b4-5abf-7000-becc-6477dd44d44c', 'accepted', '01a2e2b4-5abf-7001-acb5-99fae5384093', 1, 1799099800255, '9', NULL, 'USD', 0, 0, 0, 608000, NULL, 'rejected-unreported@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"7","quantity":76,"price":80}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b4-5e83-7000-80ee-74e3e609de6d', 'accepted', '01a2e2b4-5e83-7001-98f9-aabbbab92086', 1, 1799099801219, '1001', NULL, 'USD', 0, 0, 0, 75125, NULL, 'queued@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"4","quantity":5,"price":150.25}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b4-5f8d-7000-badd-531d90408e3d', 'accepted', '01a2e2b4-5f8d-7001-93b2-2806fd79df92', 1, 1799099801485, '10', NULL, 'USD', 0, 0, 0, 36000, NULL, 'unpublished@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"5","quantity":6,"price":60}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".outbox VALUES ('01a2e2b4-5f8d-7001-93b2-2806fd79df92', 1799099801485, '01a2e2b4-5eda-7000-8fa6-c587d339bcd4', 206);
INSERT INTO "order-service".schema_migrations VALUES ('journey-1', '2027-01-04 21:56:38.620365+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-failures-1', '2027-01-04 21:56:38.620365+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-1', '2027-01-04 21:56:38.620365+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-log-1', '2027-01-04 21:56:38.620365+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-2', '2027-01-04 21:56:38.620365+00');
INSERT INTO "order-service".schema_migrations VALUES ('poison-messages-1', '2027-01-04 21:56:38.620365+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-size-1', '2027-01-04 21:56:38.620365+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-2', '2027-01-04 21:56:38.620365+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-3', '2027-01-04 21:56:38.620365+00');
INSERT INTO "order-service".schema_migrations VALUES ('retention-horizons-1', '2027-01-04 21:56:38.620365+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-life-cycle-1', '2027-01-04 21:56:38.620365+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-types-1', '2027-01-04 21:56:38.620365+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-reports-1', '2027-01-04 21:56:38.620365+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-1', '2027-01-04 21:56:38.620365+00');
INSERT INTO "order-service".schema_migrations VALUES ('services-1', '2027-01-04 21:56:38.620365+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-numbers-1', '2027-01-04 21:56:38.620365+00');
INSERT INTO "order-service".schema_migrations VALUES ('pending-erasures-1', '2027-01-04 21:56:38.620365+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-2', '2027-01-04 21:56:38.620365+00');
INSERT INTO "order-service".schema_migrations VALUES ('job-outcomes-1', '2027-01-04 21:56:38.620365+00');
INSERT INTO "order-service".schema_migrations VALUES ('delayed-events-1', '2027-01-04 21:56:38.620365+00');
INSERT INTO "order-service".schema_migrations VALUES ('delayed-events-2', '2027-01-04 21:56:38.620365+00');
INSERT INTO "order-service".services VALUES ('analytics', '{"version":"1.12.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-04T21:56:38.495Z"}', 1799099798495);
INSERT INTO "order-service".services VALUES ('loyalty', '{"version":"1.12.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-04T21:56:38.443Z"}', 1799099798443);
INSERT INTO "order-service".services VALUES ('notification', '{"version":"1.12.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-04T21:56:38.595Z"}', 1799099798595);
INSERT INTO "order-service".services VALUES ('inventory', '{"version":"1.12.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-04T21:56:38.558Z"}', 1799099798558);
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
