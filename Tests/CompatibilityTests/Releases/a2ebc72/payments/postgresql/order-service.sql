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
CREATE TABLE "order-service".uncounted_orders (
    order_id text NOT NULL
);
INSERT INTO "order-service".event_keys VALUES ('e976f666e1e19190b12494d5658e05a52b755661e0fb0158c061778f962e3a69', '01a2c087-a4eb-7000-8f0b-89c89482c78d', 0);
INSERT INTO "order-service".event_keys VALUES ('978323190dab536ce9d05766454813cdb5117745b1d254a4d1d9c02d233d72db', '01a2c087-a584-7000-a152-e7340cf1d7a7', 0);
INSERT INTO "order-service".event_keys VALUES ('5a0d5ed5dfb116120f0be560c01041c831ec5b1bc14e765aa05229537c56fc42', '01a2c087-a5a9-7000-a88c-8c751cab7a70', 0);
INSERT INTO "order-service".event_keys VALUES ('034823aca1ad45ca12473f2cea93d199c1d01d40c63413407ab9118c71807547', '01a2c087-a5ee-7000-9a6e-a9842acd7657', 0);
INSERT INTO "order-service".event_keys VALUES ('bc3e5876ca4560174e3c48b8b8645717fc1ad1a0c5e18f7bf1115d70b189471b', '01a2c087-a610-7000-bd99-4819a8910b52', 0);
INSERT INTO "order-service".events VALUES ('01a2c087-a4ca-7001-9d5a-ff0660e34cc6', 1798526444746, 'order.created', 2, '/order-service', '01a2c087-a4ca-7000-a922-3d4c81a739d9', NULL, '{"id":"01a2c087-a4ca-7000-a922-3d4c81a739d9","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T06:40:44.746Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2c087-a4d9-7001-824f-95dd47a295ff', 1798526444761, 'order.created', 2, '/order-service', '01a2c087-a4d9-7000-bffe-db3714eb4ae5', NULL, '{"id":"01a2c087-a4d9-7000-bffe-db3714eb4ae5","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T06:40:44.761Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2c087-a4eb-7000-8f0b-89c89482c78d', 1798526444780, 'payment.completed', 1, '/order-service', '01a2c087-a4d9-7000-bffe-db3714eb4ae5', NULL, '{"amount":50}');
INSERT INTO "order-service".events VALUES ('01a2c087-a531-7001-9b76-1f5b62de0dc0', 1798526444849, 'order.created', 2, '/order-service', '01a2c087-a531-7000-a146-6d2767917544', NULL, '{"id":"01a2c087-a531-7000-a146-6d2767917544","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T06:40:44.849Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2c087-a584-7000-a152-e7340cf1d7a7', 1798526444932, 'payment.completed', 1, '/order-service', '01a2c087-a531-7000-a146-6d2767917544', NULL, '{"amount":50}');
INSERT INTO "order-service".events VALUES ('01a2c087-a5a9-7000-a88c-8c751cab7a70', 1798526444969, 'payment.completed', 1, '/order-service', '01a2c087-a531-7000-a146-6d2767917544', NULL, '{"amount":26.4}');
INSERT INTO "order-service".events VALUES ('01a2c087-a5c8-7001-90fd-5b103cb82a61', 1798526445000, 'order.created', 2, '/order-service', '01a2c087-a5c8-7000-8233-100c9eb7e670', NULL, '{"id":"01a2c087-a5c8-7000-8233-100c9eb7e670","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T06:40:45.000Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2c087-a5ee-7000-9a6e-a9842acd7657', 1798526445038, 'payment.completed', 1, '/order-service', '01a2c087-a5c8-7000-8233-100c9eb7e670', NULL, '{"amount":76.4}');
INSERT INTO "order-service".events VALUES ('01a2c087-a610-7000-bd99-4819a8910b52', 1798526445072, 'payment.refunded', 1, '/order-service', '01a2c087-a5c8-7000-8233-100c9eb7e670', NULL, '{"amount":76.4}');
INSERT INTO "order-service".journey VALUES ('01a2c087-a4d9-7000-bffe-db3714eb4ae5', 'order-service', '01a2c087-a4eb-7000-8f0b-89c89482c78d', 1, 'done', 1, 'payment.completed', 1798526444780, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2c087-a4ca-7000-a922-3d4c81a739d9', 'loyalty', '01a2c087-a4ca-7001-9d5a-ff0660e34cc6', 1, 'done', 1, 'order.created', 1798526444801, NULL, 'Points: +6');
INSERT INTO "order-service".journey VALUES ('01a2c087-a4ca-7000-a922-3d4c81a739d9', 'analytics', '01a2c087-a4ca-7001-9d5a-ff0660e34cc6', 1, 'done', 2, 'order.created', 1798526444832, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2c087-a4ca-7000-a922-3d4c81a739d9', 'inventory', '01a2c087-a4ca-7001-9d5a-ff0660e34cc6', 1, 'done', 3, 'order.created', 1798526444836, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2c087-a4ca-7000-a922-3d4c81a739d9', 'notification', '01a2c087-a4ca-7001-9d5a-ff0660e34cc6', 1, 'done', 4, 'order.created', 1798526444866, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2c087-a4d9-7000-bffe-db3714eb4ae5', 'loyalty', '01a2c087-a4d9-7001-824f-95dd47a295ff', 1, 'done', 2, 'order.created', 1798526444830, NULL, 'Points: +6');
INSERT INTO "order-service".journey VALUES ('01a2c087-a4d9-7000-bffe-db3714eb4ae5', 'analytics', '01a2c087-a4d9-7001-824f-95dd47a295ff', 1, 'done', 3, 'order.created', 1798526444833, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2c087-a4d9-7000-bffe-db3714eb4ae5', 'inventory', '01a2c087-a4d9-7001-824f-95dd47a295ff', 1, 'done', 4, 'order.created', 1798526444859, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2c087-a4d9-7000-bffe-db3714eb4ae5', 'notification', '01a2c087-a4d9-7001-824f-95dd47a295ff', 1, 'done', 5, 'order.created', 1798526444880, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2c087-a531-7000-a146-6d2767917544', 'order-service', '01a2c087-a584-7000-a152-e7340cf1d7a7', 1, 'done', 1, 'payment.completed', 1798526444932, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2c087-a531-7000-a146-6d2767917544', 'inventory', '01a2c087-a531-7001-9b76-1f5b62de0dc0', 1, 'done', 2, 'order.created', 1798526444908, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2c087-a531-7000-a146-6d2767917544', 'loyalty', '01a2c087-a531-7001-9b76-1f5b62de0dc0', 1, 'done', 3, 'order.created', 1798526444894, NULL, 'Points: +6');
INSERT INTO "order-service".journey VALUES ('01a2c087-a531-7000-a146-6d2767917544', 'analytics', '01a2c087-a531-7001-9b76-1f5b62de0dc0', 1, 'done', 4, 'order.created', 1798526444899, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2c087-a531-7000-a146-6d2767917544', 'notification', '01a2c087-a531-7001-9b76-1f5b62de0dc0', 1, 'done', 5, 'order.created', 1798526444925, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2c087-a531-7000-a146-6d2767917544', 'order-service', '01a2c087-a5a9-7000-a88c-8c751cab7a70', 1, 'done', 6, 'payment.completed', 1798526444969, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2c087-a5c8-7000-8233-100c9eb7e670', 'order-service', '01a2c087-a5ee-7000-9a6e-a9842acd7657', 1, 'done', 1, 'payment.completed', 1798526445038, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2c087-a5c8-7000-8233-100c9eb7e670', 'inventory', '01a2c087-a5c8-7001-90fd-5b103cb82a61', 1, 'done', 2, 'order.created', 1798526445021, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2c087-a5c8-7000-8233-100c9eb7e670', 'analytics', '01a2c087-a5c8-7001-90fd-5b103cb82a61', 1, 'done', 3, 'order.created', 1798526445025, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2c087-a5c8-7000-8233-100c9eb7e670', 'loyalty', '01a2c087-a5c8-7001-90fd-5b103cb82a61', 1, 'done', 4, 'order.created', 1798526445023, NULL, 'Points: +6');
INSERT INTO "order-service".journey VALUES ('01a2c087-a5c8-7000-8233-100c9eb7e670', 'order-service', '01a2c087-a610-7000-bd99-4819a8910b52', 1, 'done', 5, 'payment.refunded', 1798526445072, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2c087-a5c8-7000-8233-100c9eb7e670', 'notification', '01a2c087-a5c8-7001-90fd-5b103cb82a61', 1, 'done', 6, 'order.created', 1798526445048, NULL, 'Email written to the maildir');
INSERT INTO "order-service".last_start VALUES (1798526444510);
INSERT INTO "order-service".orders VALUES ('01a2c087-a4ca-7000-a922-3d4c81a739d9', 'reserved', '01a2c087-a4ca-7001-9d5a-ff0660e34cc6', 2, 1798526444746, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c087-a4d9-7000-bffe-db3714eb4ae5', 'reserved', '01a2c087-a4d9-7001-824f-95dd47a295ff', 2, 1798526444761, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 5000, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c087-a531-7000-a146-6d2767917544', 'reserved', '01a2c087-a531-7001-9b76-1f5b62de0dc0', 2, 1798526444849, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 7640, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c087-a5c8-7000-8233-100c9eb7e670', 'reserved', '01a2c087-a5c8-7001-90fd-5b103cb82a61', 2, 1798526445000, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 7640, 7640);
INSERT INTO "order-service".schema_migrations VALUES ('journey-1', '2026-12-29 06:40:44.137459+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-failures-1', '2026-12-29 06:40:44.137459+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-1', '2026-12-29 06:40:44.137459+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-log-1', '2026-12-29 06:40:44.137459+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-2', '2026-12-29 06:40:44.137459+00');
INSERT INTO "order-service".schema_migrations VALUES ('poison-messages-1', '2026-12-29 06:40:44.137459+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-size-1', '2026-12-29 06:40:44.137459+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-2', '2026-12-29 06:40:44.137459+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-3', '2026-12-29 06:40:44.137459+00');
INSERT INTO "order-service".schema_migrations VALUES ('retention-horizons-1', '2026-12-29 06:40:44.137459+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-life-cycle-1', '2026-12-29 06:40:44.137459+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-types-1', '2026-12-29 06:40:44.137459+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-reports-1', '2026-12-29 06:40:44.137459+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-1', '2026-12-29 06:40:44.137459+00');
INSERT INTO "order-service".schema_migrations VALUES ('services-1', '2026-12-29 06:40:44.137459+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-numbers-1', '2026-12-29 06:40:44.137459+00');
INSERT INTO "order-service".services VALUES ('loyalty', '{"version":"1.2.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-29T06:40:43.788Z"}', 1798526443788);
INSERT INTO "order-service".services VALUES ('analytics', '{"version":"1.2.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2026-12-29T06:40:43.799Z"}', 1798526443799);
INSERT INTO "order-service".services VALUES ('notification', '{"version":"1.2.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-29T06:40:44.043Z"}', 1798526444043);
INSERT INTO "order-service".services VALUES ('inventory', '{"version":"1.2.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-29T06:40:43.941Z"}', 1798526443941);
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
