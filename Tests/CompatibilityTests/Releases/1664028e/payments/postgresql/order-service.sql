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
    refunded_minor bigint,
    carrier text,
    tracking_number text,
    tracking_url text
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
INSERT INTO "order-service".event_keys VALUES ('da69c127c11dc0c7e2fdee1b740f0f6dd6a7d2b8140b870409cf335849dbd692', '01a2f23e-1692-7000-b328-2ed2ee7e32be', 0);
INSERT INTO "order-service".event_keys VALUES ('96f68d394ce3eb772812af79b0839dfcff99237ea82f66d8c582b2c5f4d4d972', '01a2f23e-16e7-7000-9946-de78035866b6', 0);
INSERT INTO "order-service".event_keys VALUES ('7495058b98051f21f4c568dbcdc152e18470d1dafdad4fd27ae759821452b6aa', '01a2f23e-1701-7000-ac59-8ed68ea7072e', 0);
INSERT INTO "order-service".event_keys VALUES ('371e24a4054dc45eda7369ed16d765abc82a8444f7001a1eb34be37e89eb66df', '01a2f23e-177c-7000-9492-012ff4297c1c', 0);
INSERT INTO "order-service".event_keys VALUES ('1e39c6844abde4cd5b084128d14bb21822da301a634fe9f287ad61379ecfde4d', '01a2f23e-17d3-7000-8602-6724147c9634', 0);
INSERT INTO "order-service".events VALUES ('01a2f23e-1660-7001-be91-40ceb4e288ef', 1799360484960, 'order.created', 2, '/order-service', '01a2f23e-1660-7000-bf90-072a9f6eca5c', NULL, '{"id":"01a2f23e-1660-7000-bf90-072a9f6eca5c","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-07T22:21:24.960Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2f23e-1681-7001-b974-f8ed24be04b2', 1799360484993, 'order.created', 2, '/order-service', '01a2f23e-1681-7000-b828-fe6091f9df51', NULL, '{"id":"01a2f23e-1681-7000-b828-fe6091f9df51","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-07T22:21:24.993Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2f23e-1692-7000-b328-2ed2ee7e32be', 1799360485010, 'payment.completed', 1, '/order-service', '01a2f23e-1681-7000-b828-fe6091f9df51', NULL, '{"amount":50}');
INSERT INTO "order-service".events VALUES ('01a2f23e-16bc-7001-ad7e-1daf2d50dfa2', 1799360485052, 'order.created', 2, '/order-service', '01a2f23e-16bc-7000-a14d-0100023578f9', NULL, '{"id":"01a2f23e-16bc-7000-a14d-0100023578f9","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-07T22:21:25.052Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2f23e-16e7-7000-9946-de78035866b6', 1799360485095, 'payment.completed', 1, '/order-service', '01a2f23e-16bc-7000-a14d-0100023578f9', NULL, '{"amount":50}');
INSERT INTO "order-service".events VALUES ('01a2f23e-1701-7000-ac59-8ed68ea7072e', 1799360485121, 'payment.completed', 1, '/order-service', '01a2f23e-16bc-7000-a14d-0100023578f9', NULL, '{"amount":26.4}');
INSERT INTO "order-service".events VALUES ('01a2f23e-173f-7001-b71d-8c12318ca9a9', 1799360485183, 'order.created', 2, '/order-service', '01a2f23e-173f-7000-ad2c-ad6d0f48962f', NULL, '{"id":"01a2f23e-173f-7000-ad2c-ad6d0f48962f","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-07T22:21:25.183Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2f23e-177c-7000-9492-012ff4297c1c', 1799360485244, 'payment.completed', 1, '/order-service', '01a2f23e-173f-7000-ad2c-ad6d0f48962f', NULL, '{"amount":76.4}');
INSERT INTO "order-service".events VALUES ('01a2f23e-17d3-7000-8602-6724147c9634', 1799360485331, 'payment.refunded', 1, '/order-service', '01a2f23e-173f-7000-ad2c-ad6d0f48962f', NULL, '{"amount":76.4}');
INSERT INTO "order-service".journey VALUES ('01a2f23e-1681-7000-b828-fe6091f9df51', 'order-service', '01a2f23e-1692-7000-b328-2ed2ee7e32be', 1, 'done', 1, 'payment.completed', 1799360485010, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2f23e-16bc-7000-a14d-0100023578f9', 'order-service', '01a2f23e-16e7-7000-9946-de78035866b6', 1, 'done', 1, 'payment.completed', 1799360485095, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2f23e-16bc-7000-a14d-0100023578f9', 'order-service', '01a2f23e-1701-7000-ac59-8ed68ea7072e', 1, 'done', 2, 'payment.completed', 1799360485121, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2f23e-1660-7000-bf90-072a9f6eca5c', 'loyalty', '01a2f23e-1660-7001-be91-40ceb4e288ef', 1, 'done', 1, 'order.created', 1799360485103, NULL, 'Points: +6');
INSERT INTO "order-service".journey VALUES ('01a2f23e-1660-7000-bf90-072a9f6eca5c', 'inventory', '01a2f23e-1660-7001-be91-40ceb4e288ef', 1, 'done', 2, 'order.created', 1799360485109, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2f23e-173f-7000-ad2c-ad6d0f48962f', 'order-service', '01a2f23e-177c-7000-9492-012ff4297c1c', 1, 'done', 1, 'payment.completed', 1799360485244, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2f23e-1660-7000-bf90-072a9f6eca5c', 'notification', '01a2f23e-1660-7001-be91-40ceb4e288ef', 1, 'done', 3, 'order.created', 1799360485137, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23e-1660-7000-bf90-072a9f6eca5c', 'analytics', '01a2f23e-1660-7001-be91-40ceb4e288ef', 1, 'done', 4, 'order.created', 1799360485190, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2f23e-1681-7000-b828-fe6091f9df51', 'loyalty', '01a2f23e-1681-7001-b974-f8ed24be04b2', 1, 'done', 2, 'order.created', 1799360485197, NULL, 'Points: +6');
INSERT INTO "order-service".journey VALUES ('01a2f23e-173f-7000-ad2c-ad6d0f48962f', 'order-service', '01a2f23e-17d3-7000-8602-6724147c9634', 1, 'done', 2, 'payment.refunded', 1799360485331, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2f23e-1681-7000-b828-fe6091f9df51', 'inventory', '01a2f23e-1681-7001-b974-f8ed24be04b2', 1, 'done', 3, 'order.created', 1799360485208, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2f23e-1681-7000-b828-fe6091f9df51', 'analytics', '01a2f23e-1681-7001-b974-f8ed24be04b2', 1, 'done', 4, 'order.created', 1799360485253, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2f23e-16bc-7000-a14d-0100023578f9', 'loyalty', '01a2f23e-16bc-7001-ad7e-1daf2d50dfa2', 1, 'done', 3, 'order.created', 1799360485262, NULL, 'Points: +6');
INSERT INTO "order-service".journey VALUES ('01a2f23e-16bc-7000-a14d-0100023578f9', 'inventory', '01a2f23e-16bc-7001-ad7e-1daf2d50dfa2', 1, 'done', 4, 'order.created', 1799360485254, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2f23e-16bc-7000-a14d-0100023578f9', 'analytics', '01a2f23e-16bc-7001-ad7e-1daf2d50dfa2', 1, 'done', 5, 'order.created', 1799360485279, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2f23e-173f-7000-ad2c-ad6d0f48962f', 'inventory', '01a2f23e-173f-7001-b71d-8c12318ca9a9', 1, 'done', 3, 'order.created', 1799360485322, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2f23e-1681-7000-b828-fe6091f9df51', 'notification', '01a2f23e-1681-7001-b974-f8ed24be04b2', 1, 'done', 5, 'order.created', 1799360485324, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23e-16bc-7000-a14d-0100023578f9', 'notification', '01a2f23e-16bc-7001-ad7e-1daf2d50dfa2', 1, 'done', 6, 'order.created', 1799360485365, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23e-173f-7000-ad2c-ad6d0f48962f', 'analytics', '01a2f23e-173f-7001-b71d-8c12318ca9a9', 1, 'done', 4, 'order.created', 1799360485336, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2f23e-173f-7000-ad2c-ad6d0f48962f', 'loyalty', '01a2f23e-173f-7001-b71d-8c12318ca9a9', 1, 'done', 5, 'order.created', 1799360485336, NULL, 'Points: +6');
INSERT INTO "order-service".journey VALUES ('01a2f23e-173f-7000-ad2c-ad6d0f48962f', 'notification', '01a2f23e-173f-7001-b71d-8c12318ca9a9', 1, 'done', 6, 'order.created', 1799360485389, NULL, 'Email written to the maildir');
INSERT INTO "order-service".last_start VALUES (1799360484567);
INSERT INTO "order-service".orders VALUES ('01a2f23e-1660-7000-bf90-072a9f6eca5c', 'reserved', '01a2f23e-1660-7001-be91-40ceb4e288ef', 2, 1799360484960, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23e-1681-7000-b828-fe6091f9df51', 'reserved', '01a2f23e-1681-7001-b974-f8ed24be04b2', 2, 1799360484993, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 5000, NULL, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23e-16bc-7000-a14d-0100023578f9', 'reserved', '01a2f23e-16bc-7001-ad7e-1daf2d50dfa2', 2, 1799360485052, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 7640, NULL, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23e-173f-7000-ad2c-ad6d0f48962f', 'reserved', '01a2f23e-173f-7001-b71d-8c12318ca9a9', 2, 1799360485183, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 7640, 7640, NULL, NULL, NULL);
INSERT INTO "order-service".schema_migrations VALUES ('journey-1', '2027-01-07 22:21:23.841086+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-failures-1', '2027-01-07 22:21:23.841086+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-1', '2027-01-07 22:21:23.841086+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-log-1', '2027-01-07 22:21:23.841086+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-2', '2027-01-07 22:21:23.841086+00');
INSERT INTO "order-service".schema_migrations VALUES ('poison-messages-1', '2027-01-07 22:21:23.841086+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-size-1', '2027-01-07 22:21:23.841086+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-2', '2027-01-07 22:21:23.841086+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-3', '2027-01-07 22:21:23.841086+00');
INSERT INTO "order-service".schema_migrations VALUES ('retention-horizons-1', '2027-01-07 22:21:23.841086+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-life-cycle-1', '2027-01-07 22:21:23.841086+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-types-1', '2027-01-07 22:21:23.841086+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-reports-1', '2027-01-07 22:21:23.841086+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-1', '2027-01-07 22:21:23.841086+00');
INSERT INTO "order-service".schema_migrations VALUES ('services-1', '2027-01-07 22:21:23.841086+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-numbers-1', '2027-01-07 22:21:23.841086+00');
INSERT INTO "order-service".schema_migrations VALUES ('pending-erasures-1', '2027-01-07 22:21:23.841086+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-2', '2027-01-07 22:21:23.841086+00');
INSERT INTO "order-service".schema_migrations VALUES ('job-outcomes-1', '2027-01-07 22:21:23.841086+00');
INSERT INTO "order-service".schema_migrations VALUES ('delayed-events-1', '2027-01-07 22:21:23.841086+00');
INSERT INTO "order-service".schema_migrations VALUES ('delayed-events-2', '2027-01-07 22:21:23.841086+00');
INSERT INTO "order-service".schema_migrations VALUES ('order-parcels-1', '2027-01-07 22:21:23.841086+00');
INSERT INTO "order-service".services VALUES ('loyalty', '{"version":"2.0.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-07T22:21:23.126Z"}', 1799360483126);
INSERT INTO "order-service".services VALUES ('analytics', '{"version":"2.0.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-07T22:21:23.594Z"}', 1799360483594);
INSERT INTO "order-service".services VALUES ('inventory', '{"version":"2.0.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-07T22:21:23.694Z"}', 1799360483694);
INSERT INTO "order-service".services VALUES ('notification', '{"version":"2.0.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-07T22:21:23.800Z"}', 1799360483800);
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
