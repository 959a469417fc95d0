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
INSERT INTO "order-service".event_keys VALUES ('168543ff34ea2ccaaf2b4f7d5ef59ae8231edbf8c4065ebb408f9908570a3d5b', '01a2c56b-5bc7-7000-8519-c6f71dbf435b', 0);
INSERT INTO "order-service".event_keys VALUES ('789a0a39b149eb54c8292a5073e90cb694cf02e706609b00933cd10347d606d2', '01a2c56b-5c23-7000-a7fb-82a231a7949e', 0);
INSERT INTO "order-service".event_keys VALUES ('b85338cd7268e56c6a169c591a6411cad2dc5988f2970f3c5985ad452d233055', '01a2c56b-5c46-7000-ae87-94b1dd5f4eb3', 0);
INSERT INTO "order-service".event_keys VALUES ('24de10298b7b80d3613aea1c3aca0bee878b77d35c7dda3e419025147e4c8e6f', '01a2c56b-5c81-7000-ac38-f2a3268e17c1', 0);
INSERT INTO "order-service".event_keys VALUES ('24dff95a7f7cb1b9c502092628c9385bbb3ac9a4e89050ea74857db6218e2ad5', '01a2c56b-5c9a-7000-bbd1-5110a6d62366', 0);
INSERT INTO "order-service".events VALUES ('01a2c56b-5b90-7001-b264-1743869af351', 1798608477072, 'order.created', 2, '/order-service', '01a2c56b-5b90-7000-85ec-c3586a02af24', NULL, '{"id":"01a2c56b-5b90-7000-85ec-c3586a02af24","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-30T05:27:57.072Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2c56b-5bae-7001-8497-35fd1e312588', 1798608477102, 'order.created', 2, '/order-service', '01a2c56b-5bae-7000-97c6-17ef33b3c649', NULL, '{"id":"01a2c56b-5bae-7000-97c6-17ef33b3c649","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-30T05:27:57.102Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2c56b-5bc7-7000-8519-c6f71dbf435b', 1798608477127, 'payment.completed', 1, '/order-service', '01a2c56b-5bae-7000-97c6-17ef33b3c649', NULL, '{"amount":50}');
INSERT INTO "order-service".events VALUES ('01a2c56b-5bf0-7001-b15f-8b3016083607', 1798608477168, 'order.created', 2, '/order-service', '01a2c56b-5bf0-7000-8888-e67c43aa4eab', NULL, '{"id":"01a2c56b-5bf0-7000-8888-e67c43aa4eab","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-30T05:27:57.168Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2c56b-5c23-7000-a7fb-82a231a7949e', 1798608477219, 'payment.completed', 1, '/order-service', '01a2c56b-5bf0-7000-8888-e67c43aa4eab', NULL, '{"amount":50}');
INSERT INTO "order-service".events VALUES ('01a2c56b-5c46-7000-ae87-94b1dd5f4eb3', 1798608477254, 'payment.completed', 1, '/order-service', '01a2c56b-5bf0-7000-8888-e67c43aa4eab', NULL, '{"amount":26.4}');
INSERT INTO "order-service".events VALUES ('01a2c56b-5c66-7001-ac37-2233e78d6514', 1798608477286, 'order.created', 2, '/order-service', '01a2c56b-5c66-7000-805a-15b575205ae0', NULL, '{"id":"01a2c56b-5c66-7000-805a-15b575205ae0","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-30T05:27:57.286Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2c56b-5c81-7000-ac38-f2a3268e17c1', 1798608477313, 'payment.completed', 1, '/order-service', '01a2c56b-5c66-7000-805a-15b575205ae0', NULL, '{"amount":76.4}');
INSERT INTO "order-service".events VALUES ('01a2c56b-5c9a-7000-bbd1-5110a6d62366', 1798608477338, 'payment.refunded', 1, '/order-service', '01a2c56b-5c66-7000-805a-15b575205ae0', NULL, '{"amount":76.4}');
INSERT INTO "order-service".journey VALUES ('01a2c56b-5bae-7000-97c6-17ef33b3c649', 'order-service', '01a2c56b-5bc7-7000-8519-c6f71dbf435b', 1, 'done', 1, 'payment.completed', 1798608477127, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2c56b-5b90-7000-85ec-c3586a02af24', 'loyalty', '01a2c56b-5b90-7001-b264-1743869af351', 1, 'done', 1, 'order.created', 1798608477101, NULL, 'Points: +6');
INSERT INTO "order-service".journey VALUES ('01a2c56b-5b90-7000-85ec-c3586a02af24', 'inventory', '01a2c56b-5b90-7001-b264-1743869af351', 1, 'done', 2, 'order.created', 1798608477121, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2c56b-5bf0-7000-8888-e67c43aa4eab', 'order-service', '01a2c56b-5c23-7000-a7fb-82a231a7949e', 1, 'done', 1, 'payment.completed', 1798608477219, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2c56b-5b90-7000-85ec-c3586a02af24', 'analytics', '01a2c56b-5b90-7001-b264-1743869af351', 1, 'done', 3, 'order.created', 1798608477131, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2c56b-5b90-7000-85ec-c3586a02af24', 'notification', '01a2c56b-5b90-7001-b264-1743869af351', 1, 'done', 4, 'order.created', 1798608477148, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2c56b-5bae-7000-97c6-17ef33b3c649', 'analytics', '01a2c56b-5bae-7001-8497-35fd1e312588', 1, 'done', 2, 'order.created', 1798608477156, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2c56b-5bae-7000-97c6-17ef33b3c649', 'loyalty', '01a2c56b-5bae-7001-8497-35fd1e312588', 1, 'done', 3, 'order.created', 1798608477150, NULL, 'Points: +6');
INSERT INTO "order-service".journey VALUES ('01a2c56b-5bae-7000-97c6-17ef33b3c649', 'notification', '01a2c56b-5bae-7001-8497-35fd1e312588', 1, 'done', 4, 'order.created', 1798608477176, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2c56b-5bae-7000-97c6-17ef33b3c649', 'inventory', '01a2c56b-5bae-7001-8497-35fd1e312588', 1, 'done', 5, 'order.created', 1798608477157, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2c56b-5bf0-7000-8888-e67c43aa4eab', 'inventory', '01a2c56b-5bf0-7001-b15f-8b3016083607', 1, 'done', 2, 'order.created', 1798608477196, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2c56b-5bf0-7000-8888-e67c43aa4eab', 'loyalty', '01a2c56b-5bf0-7001-b15f-8b3016083607', 1, 'done', 3, 'order.created', 1798608477193, NULL, 'Points: +6');
INSERT INTO "order-service".journey VALUES ('01a2c56b-5bf0-7000-8888-e67c43aa4eab', 'order-service', '01a2c56b-5c46-7000-ae87-94b1dd5f4eb3', 1, 'done', 4, 'payment.completed', 1798608477254, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2c56b-5bf0-7000-8888-e67c43aa4eab', 'analytics', '01a2c56b-5bf0-7001-b15f-8b3016083607', 1, 'done', 5, 'order.created', 1798608477210, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2c56b-5bf0-7000-8888-e67c43aa4eab', 'notification', '01a2c56b-5bf0-7001-b15f-8b3016083607', 1, 'done', 6, 'order.created', 1798608477237, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2c56b-5c66-7000-805a-15b575205ae0', 'order-service', '01a2c56b-5c81-7000-ac38-f2a3268e17c1', 1, 'done', 1, 'payment.completed', 1798608477313, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2c56b-5c66-7000-805a-15b575205ae0', 'order-service', '01a2c56b-5c9a-7000-bbd1-5110a6d62366', 1, 'done', 2, 'payment.refunded', 1798608477338, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2c56b-5c66-7000-805a-15b575205ae0', 'inventory', '01a2c56b-5c66-7001-ac37-2233e78d6514', 1, 'done', 3, 'order.created', 1798608477309, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2c56b-5c66-7000-805a-15b575205ae0', 'analytics', '01a2c56b-5c66-7001-ac37-2233e78d6514', 1, 'done', 4, 'order.created', 1798608477319, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2c56b-5c66-7000-805a-15b575205ae0', 'loyalty', '01a2c56b-5c66-7001-ac37-2233e78d6514', 1, 'done', 5, 'order.created', 1798608477320, NULL, 'Points: +6');
INSERT INTO "order-service".journey VALUES ('01a2c56b-5c66-7000-805a-15b575205ae0', 'notification', '01a2c56b-5c66-7001-ac37-2233e78d6514', 1, 'done', 6, 'order.created', 1798608477341, NULL, 'Email written to the maildir');
INSERT INTO "order-service".last_start VALUES (1798608476768);
INSERT INTO "order-service".orders VALUES ('01a2c56b-5b90-7000-85ec-c3586a02af24', 'reserved', '01a2c56b-5b90-7001-b264-1743869af351', 2, 1798608477072, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c56b-5bae-7000-97c6-17ef33b3c649', 'reserved', '01a2c56b-5bae-7001-8497-35fd1e312588', 2, 1798608477102, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 5000, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c56b-5bf0-7000-8888-e67c43aa4eab', 'reserved', '01a2c56b-5bf0-7001-b15f-8b3016083607', 2, 1798608477168, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 7640, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c56b-5c66-7000-805a-15b575205ae0', 'reserved', '01a2c56b-5c66-7001-ac37-2233e78d6514', 2, 1798608477286, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 7640, 7640);
INSERT INTO "order-service".schema_migrations VALUES ('journey-1', '2026-12-30 05:27:56.352588+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-failures-1', '2026-12-30 05:27:56.352588+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-1', '2026-12-30 05:27:56.352588+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-log-1', '2026-12-30 05:27:56.352588+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-2', '2026-12-30 05:27:56.352588+00');
INSERT INTO "order-service".schema_migrations VALUES ('poison-messages-1', '2026-12-30 05:27:56.352588+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-size-1', '2026-12-30 05:27:56.352588+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-2', '2026-12-30 05:27:56.352588+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-3', '2026-12-30 05:27:56.352588+00');
INSERT INTO "order-service".schema_migrations VALUES ('retention-horizons-1', '2026-12-30 05:27:56.352588+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-life-cycle-1', '2026-12-30 05:27:56.352588+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-types-1', '2026-12-30 05:27:56.352588+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-reports-1', '2026-12-30 05:27:56.352588+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-1', '2026-12-30 05:27:56.352588+00');
INSERT INTO "order-service".schema_migrations VALUES ('services-1', '2026-12-30 05:27:56.352588+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-numbers-1', '2026-12-30 05:27:56.352588+00');
INSERT INTO "order-service".schema_migrations VALUES ('pending-erasures-1', '2026-12-30 05:27:56.352588+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-2', '2026-12-30 05:27:56.352588+00');
INSERT INTO "order-service".services VALUES ('analytics', '{"version":"1.3.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2026-12-30T05:27:55.966Z"}', 1798608475966);
INSERT INTO "order-service".services VALUES ('loyalty', '{"version":"1.3.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-30T05:27:55.982Z"}', 1798608475982);
INSERT INTO "order-service".services VALUES ('inventory', '{"version":"1.3.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-30T05:27:56.179Z"}', 1798608476179);
INSERT INTO "order-service".services VALUES ('notification', '{"version":"1.3.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-30T05:27:56.229Z"}', 1798608476229);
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
