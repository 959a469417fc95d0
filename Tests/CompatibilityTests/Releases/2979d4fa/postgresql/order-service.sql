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
INSERT INTO "order-service".events VALUES ('01a2d76e-84a5-7001-bb42-fa14220ee9b7', 1798910674085, 'order.created', 1, '/order-service', '01a2d76e-84a5-7000-a821-4b6be92ac66f', NULL, '{"id":"01a2d76e-84a5-7000-a821-4b6be92ac66f","user_id":1001,"product_id":1,"quantity":2,"price":999.99,"total":1999.98,"currency":"USD","created_at":"2027-01-02T17:24:34.085Z","email":"sold@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2d76e-85b0-7001-8f10-e5cca69a5828', 1798910674352, 'order.created', 1, '/order-service', '01a2d76e-85b0-7000-8c1a-7a08adfe19ac', NULL, '{"id":"01a2d76e-85b0-7000-8c1a-7a08adfe19ac","user_id":1001,"product_id":2,"quantity":3,"price":19.9,"total":59.7,"currency":"USD","created_at":"2027-01-02T17:24:34.352Z","email":"repeat@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2d76e-86b7-7001-9409-a34282767d27', 1798910674615, 'order.created', 1, '/order-service', '01a2d76e-86b7-7000-8c43-0a7eaad4ada3', NULL, '{"id":"01a2d76e-86b7-7000-8c43-0a7eaad4ada3","user_id":1002,"product_id":11,"quantity":41,"price":120,"total":4920,"currency":"USD","created_at":"2027-01-02T17:24:34.615Z","email":"rejected@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2d76e-86b7-78dd-bddd-8e740c6ee51c', 1798910674655, 'inventory.rejected', 1, '/inventory-worker', '01a2d76e-86b7-7000-8c43-0a7eaad4ada3', NULL, '{"order_id":"01a2d76e-86b7-7000-8c43-0a7eaad4ada3","user_id":1002,"product_id":11,"product_name":"Office Chair","quantity":41,"remaining":40,"total":4920,"currency":"USD","rejected_at":"2027-01-02T17:24:34.655Z","email":"rejected@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2d76e-87cf-7001-bacd-3068a77ed214', 1798910674895, 'order.created', 1, '/order-service', '01a2d76e-87cf-7000-b523-df45850633fb', NULL, '{"id":"01a2d76e-87cf-7000-b523-df45850633fb","user_id":7,"product_id":4242,"quantity":1,"price":249.5,"total":249.5,"currency":"USD","created_at":"2027-01-02T17:24:34.895Z","email":"dead@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2d76e-929b-7001-a372-b47fc0dbfbed', 1798910677659, 'order.created', 1, '/order-service', '01a2d76e-929b-7000-b09b-7dba3c2c7ef0', NULL, '{"id":"01a2d76e-929b-7000-b09b-7dba3c2c7ef0","user_id":8,"product_id":3,"quantity":4,"price":45,"total":180,"currency":"USD","created_at":"2027-01-02T17:24:37.659Z","email":"sold-unreported@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2d76e-92af-7001-8c56-e67372fbfbfc', 1798910677679, 'order.created', 1, '/order-service', '01a2d76e-92af-7000-8799-8dadd33ce7c3', NULL, '{"id":"01a2d76e-92af-7000-8799-8dadd33ce7c3","user_id":9,"product_id":7,"quantity":76,"price":80,"total":6080,"currency":"USD","created_at":"2027-01-02T17:24:37.679Z","email":"rejected-unreported@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2d76e-9dd8-7001-a15a-8f8a62eb9bc8', 1798910680536, 'order.created', 1, '/order-service', '01a2d76e-9dd8-7000-997d-9723fae12488', NULL, '{"id":"01a2d76e-9dd8-7000-997d-9723fae12488","user_id":1001,"product_id":4,"quantity":5,"price":150.25,"total":751.25,"currency":"USD","created_at":"2027-01-02T17:24:40.536Z","email":"queued@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2d76e-9fa1-7001-80d7-1084f9d4e8ea', 1798910680993, 'order.created', 1, '/order-service', '01a2d76e-9fa1-7000-8132-ee1144a7fe3e', NULL, '{"id":"01a2d76e-9fa1-7000-8132-ee1144a7fe3e","user_id":10,"product_id":5,"quantity":6,"price":60,"total":360,"currency":"USD","created_at":"2027-01-02T17:24:40.993Z","email":"unpublished@customers.example"}');
INSERT INTO "order-service".idempotency_keys VALUES ('sold', '01a2d76e-84a5-7000-a821-4b6be92ac66f', '');
INSERT INTO "order-service".idempotency_keys VALUES ('repeat', '01a2d76e-85b0-7000-8c1a-7a08adfe19ac', '');
INSERT INTO "order-service".idempotency_keys VALUES ('rejected', '01a2d76e-86b7-7000-8c43-0a7eaad4ada3', '');
INSERT INTO "order-service".idempotency_keys VALUES ('dead', '01a2d76e-87cf-7000-b523-df45850633fb', '');
INSERT INTO "order-service".idempotency_keys VALUES ('sold-unreported', '01a2d76e-929b-7000-b09b-7dba3c2c7ef0', '');
INSERT INTO "order-service".idempotency_keys VALUES ('rejected-unreported', '01a2d76e-92af-7000-8799-8dadd33ce7c3', '');
INSERT INTO "order-service".idempotency_keys VALUES ('queued', '01a2d76e-9dd8-7000-997d-9723fae12488', '');
INSERT INTO "order-service".idempotency_keys VALUES ('unpublished', '01a2d76e-9fa1-7000-8132-ee1144a7fe3e', '');
INSERT INTO "order-service".instances VALUES ('disconnected', 1798910685520);
INSERT INTO "order-service".journey VALUES ('01a2d76e-84a5-7000-a821-4b6be92ac66f', 'loyalty', '01a2d76e-84a5-7001-bb42-fa14220ee9b7', 1, 'done', 1, 'order.created', 1798910674138, NULL, 'Points: +2');
INSERT INTO "order-service".journey VALUES ('01a2d76e-84a5-7000-a821-4b6be92ac66f', 'inventory', '01a2d76e-84a5-7001-bb42-fa14220ee9b7', 1, 'done', 2, 'order.created', 1798910674160, NULL, 'Remaining stock: 48');
INSERT INTO "order-service".journey VALUES ('01a2d76e-84a5-7000-a821-4b6be92ac66f', 'analytics', '01a2d76e-84a5-7001-bb42-fa14220ee9b7', 1, 'done', 3, 'order.created', 1798910674168, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2d76e-84a5-7000-a821-4b6be92ac66f', 'notification', '01a2d76e-84a5-7001-bb42-fa14220ee9b7', 1, 'done', 4, 'order.created', 1798910674202, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2d76e-85b0-7000-8c1a-7a08adfe19ac', 'inventory', '01a2d76e-85b0-7001-8f10-e5cca69a5828', 1, 'done', 1, 'order.created', 1798910674396, NULL, 'Remaining stock: 497');
INSERT INTO "order-service".journey VALUES ('01a2d76e-85b0-7000-8c1a-7a08adfe19ac', 'loyalty', '01a2d76e-85b0-7001-8f10-e5cca69a5828', 1, 'done', 2, 'order.created', 1798910674405, NULL, 'Points: +3');
INSERT INTO "order-service".journey VALUES ('01a2d76e-85b0-7000-8c1a-7a08adfe19ac', 'analytics', '01a2d76e-85b0-7001-8f10-e5cca69a5828', 1, 'done', 3, 'order.created', 1798910674417, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2d76e-85b0-7000-8c1a-7a08adfe19ac', 'notification', '01a2d76e-85b0-7001-8f10-e5cca69a5828', 1, 'done', 4, 'order.created', 1798910674446, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2d76e-86b7-7000-8c43-0a7eaad4ada3', 'loyalty', '01a2d76e-86b7-7001-9409-a34282767d27', 1, 'done', 1, 'order.created', 1798910674670, NULL, 'Points: +41');
INSERT INTO "order-service".journey VALUES ('01a2d76e-86b7-7000-8c43-0a7eaad4ada3', 'inventory', '01a2d76e-86b7-7001-9409-a34282767d27', 1, 'rejected', 2, 'order.created', 1798910674674, NULL, 'Out of stock: 41 ordered, 40 left');
INSERT INTO "order-service".journey VALUES ('01a2d76e-86b7-7000-8c43-0a7eaad4ada3', 'analytics', '01a2d76e-86b7-7001-9409-a34282767d27', 1, 'done', 3, 'order.created', 1798910674692, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2d76e-86b7-7000-8c43-0a7eaad4ada3', 'notification', '01a2d76e-86b7-7001-9409-a34282767d27', 1, 'done', 4, 'order.created', 1798910674723, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2d76e-86b7-7000-8c43-0a7eaad4ada3', 'analytics', '01a2d76e-86b7-78dd-bddd-8e740c6ee51c', 1, 'done', 5, 'inventory.rejected', 1798910674794, NULL, 'Left out of the revenue: rejected');
INSERT INTO "order-service".journey VALUES ('01a2d76e-86b7-7000-8c43-0a7eaad4ada3', 'notification', '01a2d76e-86b7-78dd-bddd-8e740c6ee51c', 1, 'done', 6, 'inventory.rejected', 1798910674798, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2d76e-87cf-7000-b523-df45850633fb', 'loyalty', '01a2d76e-87cf-7001-bacd-3068a77ed214', 1, 'done', 1, 'order.created', 1798910674944, NULL, 'Points: +1');
INSERT INTO "order-service".journey VALUES ('01a2d76e-87cf-7000-b523-df45850633fb', 'analytics', '01a2d76e-87cf-7001-bacd-3068a77ed214', 1, 'done', 2, 'order.created', 1798910674953, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2d76e-87cf-7000-b523-df45850633fb', 'inventory', '01a2d76e-87cf-7001-bacd-3068a77ed214', 1, 'dead-lettered', 3, 'order.created', 1798910674940, NULL, 'unknown product 4242');
INSERT INTO "order-service".journey VALUES ('01a2d76e-87cf-7000-b523-df45850633fb', 'notification', '01a2d76e-87cf-7001-bacd-3068a77ed214', 1, 'done', 4, 'order.created', 1798910674977, NULL, 'Email written to the maildir');
INSERT INTO "order-service".last_start VALUES (0);
INSERT INTO "order-service".orders VALUES ('01a2d76e-84a5-7000-a821-4b6be92ac66f', 'reserved', '01a2d76e-84a5-7001-bb42-fa14220ee9b7', 1, 1798910674085, '1001', NULL, 'USD', 0, 0, 0, 199998, NULL, 'sold@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"1","quantity":2,"price":999.99}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2d76e-85b0-7000-8c1a-7a08adfe19ac', 'reserved', '01a2d76e-85b0-7001-8f10-e5cca69a5828', 1, 1798910674352, '1001', NULL, 'USD', 0, 0, 0, 5970, NULL, 'repeat@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":3,"price":19.9}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2d76e-86b7-7000-8c43-0a7eaad4ada3', 'rejected', '01a2d76e-86b7-7001-9409-a34282767d27', 1, 1798910674615, '1002', NULL, 'USD', 0, 0, 0, 492000, NULL, 'rejected@customers.example', NULL, NULL, NULL, 'Out of stock: 11', NULL, '[{"sku":"11","quantity":41,"price":120}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2d76e-87cf-7000-b523-df45850633fb', 'accepted', '01a2d76e-87cf-7001-bacd-3068a77ed214', 1, 1798910674895, '7', NULL, 'USD', 0, 0, 0, 24950, NULL, 'dead@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"4242","quantity":1,"price":249.5}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2d76e-929b-7000-b09b-7dba3c2c7ef0', 'accepted', '01a2d76e-929b-7001-a372-b47fc0dbfbed', 1, 1798910677659, '8', NULL, 'USD', 0, 0, 0, 18000, NULL, 'sold-unreported@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"3","quantity":4,"price":45}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2d76e-92af-7000-8799-8dadd33ce7c3', 'accepted', '01a2d76e-92af-7001-8c56-e67372fbfbfc', 1, 1798910677679, '9', NULL, 'USD', 0, 0, 0, 608000, NULL, 'rejected-unreported@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"7","quantity":76,"price":80}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2d76e-9dd8-7000-997d-9723fae12488', 'accepted', '01a2d76e-9dd8-7001-a15a-8f8a62eb9bc8', 1, 1798910680536, '1001', NULL, 'USD', 0, 0, 0, 75125, NULL, 'queued@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"4","quantity":5,"price":150.25}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2d76e-9fa1-7000-8132-ee1144a7fe3e', 'accepted', '01a2d76e-9fa1-7001-80d7-1084f9d4e8ea', 1, 1798910680993, '10', NULL, 'USD', 0, 0, 0, 36000, NULL, 'unpublished@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"5","quantity":6,"price":60}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".outbox VALUES ('01a2d76e-9fa1-7001-80d7-1084f9d4e8ea', 1798910680993, '01a2d76e-9f0d-7000-9bc3-065d78a8dc01', 206);
INSERT INTO "order-service".schema_migrations VALUES ('journey-1', '2027-01-02 17:24:33.280391+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-failures-1', '2027-01-02 17:24:33.280391+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-1', '2027-01-02 17:24:33.280391+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-log-1', '2027-01-02 17:24:33.280391+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-2', '2027-01-02 17:24:33.280391+00');
INSERT INTO "order-service".schema_migrations VALUES ('poison-messages-1', '2027-01-02 17:24:33.280391+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-size-1', '2027-01-02 17:24:33.280391+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-2', '2027-01-02 17:24:33.280391+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-3', '2027-01-02 17:24:33.280391+00');
INSERT INTO "order-service".schema_migrations VALUES ('retention-horizons-1', '2027-01-02 17:24:33.280391+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-life-cycle-1', '2027-01-02 17:24:33.280391+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-types-1', '2027-01-02 17:24:33.280391+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-reports-1', '2027-01-02 17:24:33.280391+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-1', '2027-01-02 17:24:33.280391+00');
INSERT INTO "order-service".schema_migrations VALUES ('services-1', '2027-01-02 17:24:33.280391+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-numbers-1', '2027-01-02 17:24:33.280391+00');
INSERT INTO "order-service".schema_migrations VALUES ('pending-erasures-1', '2027-01-02 17:24:33.280391+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-2', '2027-01-02 17:24:33.280391+00');
INSERT INTO "order-service".schema_migrations VALUES ('job-outcomes-1', '2027-01-02 17:24:33.280391+00');
INSERT INTO "order-service".services VALUES ('loyalty', '{"version":"1.9.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-02T17:24:32.630Z"}', 1798910672630);
INSERT INTO "order-service".services VALUES ('analytics', '{"version":"1.9.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-02T17:24:32.993Z"}', 1798910672993);
INSERT INTO "order-service".services VALUES ('inventory', '{"version":"1.9.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-02T17:24:32.990Z"}', 1798910672990);
INSERT INTO "order-service".services VALUES ('notification', '{"version":"1.9.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-02T17:24:33.175Z"}', 1798910673175);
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
