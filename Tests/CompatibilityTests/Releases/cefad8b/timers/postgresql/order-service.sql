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
INSERT INTO "order-service".event_keys VALUES ('df807153104158a8cd1c19b671043cf10398471be8f44e382857ae62be2c2ecb', '01a2bbb0-2491-7000-9640-40d3f1863492', 0);
INSERT INTO "order-service".events VALUES ('01a2bbb0-21ce-7001-9838-b71dd20f7c4f', 1798445212110, 'order.created', 2, '/order-service', '01a2bbb0-21ce-7000-8d89-f8b1c132aecb', NULL, '{"id":"01a2bbb0-21ce-7000-8d89-f8b1c132aecb","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-28T08:06:52.110Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2bbb0-21dc-7001-9ec2-e9e9b4349f57', 1798445212124, 'order.created', 2, '/order-service', '01a2bbb0-21dc-7000-9c9e-ec7e048de9b9', NULL, '{"id":"01a2bbb0-21dc-7000-9c9e-ec7e048de9b9","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-28T08:06:52.124Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2bbb0-21ce-7fff-8028-0ed84e853f4a', 1798445212180, 'order.reserved', 1, '/order-service', '01a2bbb0-21ce-7000-8d89-f8b1c132aecb', NULL, '{"id":"01a2bbb0-21ce-7000-8d89-f8b1c132aecb","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-28T08:06:52.110Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"},"order_id":"01a2bbb0-21ce-7000-8d89-f8b1c132aecb","created_event_id":"01a2bbb0-21ce-7001-9838-b71dd20f7c4f","reserved_at":"2026-12-28T08:06:52.180Z"}');
INSERT INTO "order-service".events VALUES ('01a2bbb0-21dc-7fff-a13e-1561c7ac0ea3', 1798445212245, 'order.reserved', 1, '/order-service', '01a2bbb0-21dc-7000-9c9e-ec7e048de9b9', NULL, '{"id":"01a2bbb0-21dc-7000-9c9e-ec7e048de9b9","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-28T08:06:52.124Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"},"order_id":"01a2bbb0-21dc-7000-9c9e-ec7e048de9b9","created_event_id":"01a2bbb0-21dc-7001-9ec2-e9e9b4349f57","reserved_at":"2026-12-28T08:06:52.245Z"}');
INSERT INTO "order-service".events VALUES ('01a2bbb0-2491-7000-9640-40d3f1863492', 1798445212817, 'payment.completed', 1, '/order-service', '01a2bbb0-21ce-7000-8d89-f8b1c132aecb', NULL, '{"amount":76.4}');
INSERT INTO "order-service".journey VALUES ('01a2bbb0-21ce-7000-8d89-f8b1c132aecb', 'inventory', '01a2bbb0-21ce-7001-9838-b71dd20f7c4f', 1, 'done', 1, 'order.created', 1798445212144, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2bbb0-21ce-7000-8d89-f8b1c132aecb', 'fulfillment', '01a2bbb0-21ce-7001-9838-b71dd20f7c4f', 1, 'done', 2, 'order.created', 1798445212175, NULL, 'Waiting for the payment until 2026-12-28T08:07:52.110Z');
INSERT INTO "order-service".journey VALUES ('01a2bbb0-21ce-7000-8d89-f8b1c132aecb', 'notification', '01a2bbb0-21ce-7001-9838-b71dd20f7c4f', 1, 'done', 3, 'order.created', 1798445212181, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2bbb0-21dc-7000-9c9e-ec7e048de9b9', 'fulfillment', '01a2bbb0-21dc-7001-9ec2-e9e9b4349f57', 1, 'done', 1, 'order.created', 1798445212197, NULL, 'Waiting for the payment until 2026-12-28T08:07:52.124Z');
INSERT INTO "order-service".journey VALUES ('01a2bbb0-21ce-7000-8d89-f8b1c132aecb', 'analytics', '01a2bbb0-21ce-7001-9838-b71dd20f7c4f', 1, 'done', 4, 'order.created', 1798445212185, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2bbb0-21ce-7000-8d89-f8b1c132aecb', 'notification', '01a2bbb0-21ce-7fff-8028-0ed84e853f4a', 1, 'done', 5, 'order.reserved', 1798445212218, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2bbb0-21dc-7000-9c9e-ec7e048de9b9', 'analytics', '01a2bbb0-21dc-7001-9ec2-e9e9b4349f57', 1, 'done', 2, 'order.created', 1798445212195, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2bbb0-21dc-7000-9c9e-ec7e048de9b9', 'notification', '01a2bbb0-21dc-7001-9ec2-e9e9b4349f57', 1, 'done', 3, 'order.created', 1798445212214, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2bbb0-21dc-7000-9c9e-ec7e048de9b9', 'inventory', '01a2bbb0-21dc-7001-9ec2-e9e9b4349f57', 1, 'done', 4, 'order.created', 1798445212197, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2bbb0-21ce-7000-8d89-f8b1c132aecb', 'fulfillment', '01a2bbb0-21ce-7fff-8028-0ed84e853f4a', 1, 'done', 6, 'order.reserved', 1798445212219, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2bbb0-21dc-7000-9c9e-ec7e048de9b9', 'notification', '01a2bbb0-21dc-7fff-a13e-1561c7ac0ea3', 1, 'done', 5, 'order.reserved', 1798445212272, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2bbb0-21dc-7000-9c9e-ec7e048de9b9', 'fulfillment', '01a2bbb0-21dc-7fff-a13e-1561c7ac0ea3', 1, 'done', 6, 'order.reserved', 1798445212273, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2bbb0-21ce-7000-8d89-f8b1c132aecb', 'order-service', '01a2bbb0-2491-7000-9640-40d3f1863492', 1, 'done', 7, 'payment.completed', 1798445212817, NULL, 'Received');
INSERT INTO "order-service".orders VALUES ('01a2bbb0-21ce-7000-8d89-f8b1c132aecb', 'reserved', '01a2bbb0-21ce-7001-9838-b71dd20f7c4f', 2, 1798445212110, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0);
INSERT INTO "order-service".orders VALUES ('01a2bbb0-21dc-7000-9c9e-ec7e048de9b9', 'reserved', '01a2bbb0-21dc-7001-9ec2-e9e9b4349f57', 2, 1798445212124, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0);
INSERT INTO "order-service".schema_migrations VALUES ('journey-1', '2026-12-28 08:06:51.653039+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-failures-1', '2026-12-28 08:06:51.653039+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-1', '2026-12-28 08:06:51.653039+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-log-1', '2026-12-28 08:06:51.653039+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-2', '2026-12-28 08:06:51.653039+00');
INSERT INTO "order-service".schema_migrations VALUES ('poison-messages-1', '2026-12-28 08:06:51.653039+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-size-1', '2026-12-28 08:06:51.653039+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-2', '2026-12-28 08:06:51.653039+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-3', '2026-12-28 08:06:51.653039+00');
INSERT INTO "order-service".schema_migrations VALUES ('retention-horizons-1', '2026-12-28 08:06:51.653039+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-life-cycle-1', '2026-12-28 08:06:51.653039+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-types-1', '2026-12-28 08:06:51.653039+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-reports-1', '2026-12-28 08:06:51.653039+00');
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
