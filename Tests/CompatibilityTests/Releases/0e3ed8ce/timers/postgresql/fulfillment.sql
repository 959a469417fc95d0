SELECT pg_catalog.set_config('search_path', '', false);
CREATE SCHEMA fulfillment;
CREATE TABLE fulfillment.event_receipts (
    event_id text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL,
    detail text,
    handled_at bigint NOT NULL,
    CONSTRAINT event_receipts_state_check CHECK ((state = ANY (ARRAY['done'::text, 'rejected'::text])))
);
CREATE TABLE fulfillment.event_subscriptions (
    type text NOT NULL,
    since_ms bigint NOT NULL
);
CREATE TABLE fulfillment.event_timers (
    id text NOT NULL,
    type text NOT NULL,
    key text NOT NULL,
    version bigint NOT NULL,
    subject text NOT NULL,
    traceparent text,
    body text NOT NULL,
    due_ms bigint NOT NULL,
    send_ms bigint
);
CREATE TABLE fulfillment.events (
    id text NOT NULL,
    at_ms bigint NOT NULL,
    type text NOT NULL,
    version bigint NOT NULL,
    source text NOT NULL,
    subject text NOT NULL,
    traceparent text,
    body text NOT NULL
);
CREATE TABLE fulfillment.fulfillments (
    order_id text NOT NULL COLLATE pg_catalog."C",
    is_reserved bigint DEFAULT 0 NOT NULL,
    is_paid bigint DEFAULT 0 NOT NULL,
    is_shipped bigint DEFAULT 0 NOT NULL,
    ended_by text,
    has_booking bigint DEFAULT 0 NOT NULL,
    last_refund text
);
CREATE TABLE fulfillment.handler_leases (
    type text NOT NULL,
    renewed_ms bigint NOT NULL
);
CREATE TABLE fulfillment.instances (
    id text NOT NULL,
    seen_ms bigint NOT NULL
);
CREATE TABLE fulfillment.outbox (
    event_id text NOT NULL,
    at_ms bigint NOT NULL,
    owner text NOT NULL,
    body_size bigint DEFAULT 0 NOT NULL
);
CREATE TABLE fulfillment.possible_poison_messages (
    event_id text NOT NULL
);
CREATE TABLE fulfillment.retention_horizons (
    kind text NOT NULL,
    before_ms bigint NOT NULL
);
CREATE TABLE fulfillment.schema_migrations (
    name text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE fulfillment.service_leases (
    service text NOT NULL,
    type text NOT NULL,
    renewed_ms bigint NOT NULL
);
CREATE TABLE fulfillment.shared_rate_limits (
    name text NOT NULL,
    next_us bigint NOT NULL
);
CREATE TABLE fulfillment.shared_servers (
    name text NOT NULL,
    accepted_ms bigint NOT NULL,
    failing_ms bigint,
    refused text NOT NULL
);
INSERT INTO fulfillment.event_receipts VALUES ('01a2db60-62b8-7001-8f2b-c8361411ff80', 'done', 'Waiting for the payment until 2027-01-03T11:48:36.760Z', 1798976856818);
INSERT INTO fulfillment.event_receipts VALUES ('01a2db60-62c4-7001-a9d9-ec957e019f23', 'done', 'Waiting for the payment until 2027-01-03T11:48:36.772Z', 1798976856843);
INSERT INTO fulfillment.event_receipts VALUES ('01a2db60-62b8-7fff-b06d-e3defbc65774', 'done', 'Reserved', 1798976856941);
INSERT INTO fulfillment.event_receipts VALUES ('01a2db60-62c4-7fff-8d29-353dcee304b5', 'done', 'Reserved', 1798976856946);
INSERT INTO fulfillment.event_subscriptions VALUES ('fulfillment.booking', 1798976855667);
INSERT INTO fulfillment.event_subscriptions VALUES ('fulfillment.check', 1798976855667);
INSERT INTO fulfillment.event_subscriptions VALUES ('fulfillment.deadline', 1798976855667);
INSERT INTO fulfillment.event_subscriptions VALUES ('fulfillment.shipment', 1798976855667);
INSERT INTO fulfillment.event_subscriptions VALUES ('inventory.rejected', 1798976855667);
INSERT INTO fulfillment.event_subscriptions VALUES ('order.canceled', 1798976855667);
INSERT INTO fulfillment.event_subscriptions VALUES ('order.created', 1798976855667);
INSERT INTO fulfillment.event_subscriptions VALUES ('order.reserved', 1798976855667);
INSERT INTO fulfillment.event_subscriptions VALUES ('order.shipped', 1798976855667);
INSERT INTO fulfillment.event_subscriptions VALUES ('payment.completed', 1798976855667);
INSERT INTO fulfillment.event_subscriptions VALUES ('payment.refunded', 1798976855667);
INSERT INTO fulfillment.event_timers VALUES ('01a2db61-4d18-7c8e-a6d9-66ca0f052e25', 'fulfillment.deadline', '01a2db60-62b8-7000-b0a4-8e7a7cc2a295', 1, '01a2db60-62b8-7000-b0a4-8e7a7cc2a295', NULL, '{"dueAt":"2027-01-03T11:48:36.760Z","orderID":"01a2db60-62b8-7000-b0a4-8e7a7cc2a295"}', 1798976916760, 1798976916760);
INSERT INTO fulfillment.event_timers VALUES ('01a2db61-4d24-70b9-a117-1103bab56415', 'fulfillment.deadline', '01a2db60-62c4-7000-bc29-2b13e9ef7849', 1, '01a2db60-62c4-7000-bc29-2b13e9ef7849', NULL, '{"dueAt":"2027-01-03T11:48:36.772Z","orderID":"01a2db60-62c4-7000-bc29-2b13e9ef7849"}', 1798976916772, 1798976916772);
INSERT INTO fulfillment.fulfillments VALUES ('01a2db60-62b8-7000-b0a4-8e7a7cc2a295', 1, 0, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2db60-62c4-7000-bc29-2b13e9ef7849', 1, 0, 0, NULL, 0, NULL);
INSERT INTO fulfillment.handler_leases VALUES ('fulfillment.booking', 1798976855734);
INSERT INTO fulfillment.handler_leases VALUES ('fulfillment.check', 1798976855734);
INSERT INTO fulfillment.handler_leases VALUES ('fulfillment.deadline', 1798976855734);
INSERT INTO fulfillment.handler_leases VALUES ('fulfillment.shipment', 1798976855734);
INSERT INTO fulfillment.handler_leases VALUES ('inventory.rejected', 1798976855734);
INSERT INTO fulfillment.handler_leases VALUES ('order.canceled', 1798976855734);
INSERT INTO fulfillment.handler_leases VALUES ('order.created', 1798976855734);
INSERT INTO fulfillment.handler_leases VALUES ('order.reserved', 1798976855734);
INSERT INTO fulfillment.handler_leases VALUES ('order.shipped', 1798976855734);
INSERT INTO fulfillment.handler_leases VALUES ('payment.completed', 1798976855734);
INSERT INTO fulfillment.handler_leases VALUES ('payment.refunded', 1798976855734);
INSERT INTO fulfillment.schema_migrations VALUES ('event-receipts-1', '2027-01-03 11:47:35.214133+00');
INSERT INTO fulfillment.schema_migrations VALUES ('event-receipts-2', '2027-01-03 11:47:35.214133+00');
INSERT INTO fulfillment.schema_migrations VALUES ('event-receipts-3', '2027-01-03 11:47:35.214133+00');
INSERT INTO fulfillment.schema_migrations VALUES ('retention-horizons-1', '2027-01-03 11:47:35.214133+00');
INSERT INTO fulfillment.schema_migrations VALUES ('poison-messages-1', '2027-01-03 11:47:35.214133+00');
INSERT INTO fulfillment.schema_migrations VALUES ('outbox-1', '2027-01-03 11:47:35.214133+00');
INSERT INTO fulfillment.schema_migrations VALUES ('outbox-size-1', '2027-01-03 11:47:35.214133+00');
INSERT INTO fulfillment.schema_migrations VALUES ('timers-1', '2027-01-03 11:47:35.214133+00');
INSERT INTO fulfillment.schema_migrations VALUES ('timers-2', '2027-01-03 11:47:35.214133+00');
INSERT INTO fulfillment.schema_migrations VALUES ('rate-limits-1', '2027-01-03 11:47:35.214133+00');
INSERT INTO fulfillment.schema_migrations VALUES ('subscriptions-1', '2027-01-03 11:47:35.214133+00');
INSERT INTO fulfillment.schema_migrations VALUES ('shared-servers-1', '2027-01-03 11:47:35.214133+00');
INSERT INTO fulfillment.schema_migrations VALUES ('handler-leases-1', '2027-01-03 11:47:35.214133+00');
INSERT INTO fulfillment.schema_migrations VALUES ('service-leases-1', '2027-01-03 11:47:35.214133+00');
INSERT INTO fulfillment.schema_migrations VALUES ('fulfillment-1', '2027-01-03 11:47:35.214133+00');
INSERT INTO fulfillment.schema_migrations VALUES ('fulfillment-2', '2027-01-03 11:47:35.214133+00');
INSERT INTO fulfillment.schema_migrations VALUES ('fulfillment-3', '2027-01-03 11:47:35.214133+00');
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'fulfillment.booking', 1798976855734);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'fulfillment.check', 1798976855734);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'fulfillment.deadline', 1798976855734);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'fulfillment.shipment', 1798976855734);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'inventory.rejected', 1798976855734);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'order.canceled', 1798976855734);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'order.created', 1798976855734);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'order.reserved', 1798976855734);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'order.shipped', 1798976855734);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'payment.completed', 1798976855734);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'payment.refunded', 1798976855736);
ALTER TABLE ONLY fulfillment.event_receipts
    ADD CONSTRAINT event_receipts_pkey1 PRIMARY KEY (event_id);
ALTER TABLE ONLY fulfillment.event_subscriptions
    ADD CONSTRAINT event_subscriptions_pkey PRIMARY KEY (type);
ALTER TABLE ONLY fulfillment.event_timers
    ADD CONSTRAINT event_timers_pkey PRIMARY KEY (id);
ALTER TABLE ONLY fulfillment.event_timers
    ADD CONSTRAINT event_timers_type_key_key UNIQUE (type, key);
ALTER TABLE ONLY fulfillment.events
    ADD CONSTRAINT events_pkey PRIMARY KEY (id);
ALTER TABLE ONLY fulfillment.fulfillments
    ADD CONSTRAINT fulfillments_pkey PRIMARY KEY (order_id);
ALTER TABLE ONLY fulfillment.handler_leases
    ADD CONSTRAINT handler_leases_pkey PRIMARY KEY (type);
ALTER TABLE ONLY fulfillment.instances
    ADD CONSTRAINT instances_pkey PRIMARY KEY (id);
ALTER TABLE ONLY fulfillment.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY fulfillment.possible_poison_messages
    ADD CONSTRAINT possible_poison_messages_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY fulfillment.retention_horizons
    ADD CONSTRAINT retention_horizons_pkey PRIMARY KEY (kind);
ALTER TABLE ONLY fulfillment.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (name);
ALTER TABLE ONLY fulfillment.service_leases
    ADD CONSTRAINT service_leases_pkey PRIMARY KEY (service, type);
ALTER TABLE ONLY fulfillment.shared_rate_limits
    ADD CONSTRAINT shared_rate_limits_pkey PRIMARY KEY (name);
ALTER TABLE ONLY fulfillment.shared_servers
    ADD CONSTRAINT shared_servers_pkey PRIMARY KEY (name);
CREATE INDEX event_timers_by_subject ON fulfillment.event_timers USING btree (subject);
CREATE INDEX event_timers_by_type ON fulfillment.event_timers USING btree (type, send_ms);
