SELECT pg_catalog.set_config('search_path', '', false);
CREATE SCHEMA fulfillment;
CREATE TABLE fulfillment.database_id (
    one bigint NOT NULL,
    id text NOT NULL
);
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
INSERT INTO fulfillment.database_id VALUES (1, '01a2f23d-db97-7000-bba3-d660953fe77e');
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23d-e216-7001-8f67-1cd755fd93f1', 'done', 'Waiting for the payment until 2027-01-07T22:22:11.574Z', 1799360471625);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23d-e22a-7001-b615-b7421924e3ce', 'done', 'Waiting for the payment until 2027-01-07T22:22:11.594Z', 1799360471657);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23d-e216-7fff-b90c-da9ce97fe244', 'done', 'Reserved', 1799360471722);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23d-e22a-7fff-8ab2-62179d895035', 'done', 'Reserved', 1799360471765);
INSERT INTO fulfillment.event_subscriptions VALUES ('fulfillment.booking', 1799360469993);
INSERT INTO fulfillment.event_subscriptions VALUES ('fulfillment.check', 1799360469993);
INSERT INTO fulfillment.event_subscriptions VALUES ('fulfillment.deadline', 1799360469993);
INSERT INTO fulfillment.event_subscriptions VALUES ('fulfillment.shipment', 1799360469993);
INSERT INTO fulfillment.event_subscriptions VALUES ('inventory.rejected', 1799360469993);
INSERT INTO fulfillment.event_subscriptions VALUES ('order.canceled', 1799360469993);
INSERT INTO fulfillment.event_subscriptions VALUES ('order.created', 1799360469993);
INSERT INTO fulfillment.event_subscriptions VALUES ('order.reserved', 1799360469993);
INSERT INTO fulfillment.event_subscriptions VALUES ('order.shipped', 1799360469993);
INSERT INTO fulfillment.event_subscriptions VALUES ('payment.completed', 1799360469993);
INSERT INTO fulfillment.event_subscriptions VALUES ('payment.refunded', 1799360469993);
INSERT INTO fulfillment.event_timers VALUES ('01a2f23e-cc76-7448-b45c-52f82e8342ca', 'fulfillment.deadline', '01a2f23d-e216-7000-98bb-46c18b606239', 1, '01a2f23d-e216-7000-98bb-46c18b606239', NULL, '{"dueAt":"2027-01-07T22:22:11.574Z","orderID":"01a2f23d-e216-7000-98bb-46c18b606239"}', 1799360531574, 1799360531574);
INSERT INTO fulfillment.event_timers VALUES ('01a2f23e-cc8a-77d8-8be4-fbb8666b4703', 'fulfillment.deadline', '01a2f23d-e22a-7000-8410-3adc6fe775df', 1, '01a2f23d-e22a-7000-8410-3adc6fe775df', NULL, '{"dueAt":"2027-01-07T22:22:11.594Z","orderID":"01a2f23d-e22a-7000-8410-3adc6fe775df"}', 1799360531594, 1799360531594);
INSERT INTO fulfillment.fulfillments VALUES ('01a2f23d-e216-7000-98bb-46c18b606239', 1, 0, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2f23d-e22a-7000-8410-3adc6fe775df', 1, 0, 0, NULL, 0, NULL);
INSERT INTO fulfillment.handler_leases VALUES ('fulfillment.booking', 1799360470035);
INSERT INTO fulfillment.handler_leases VALUES ('fulfillment.check', 1799360470035);
INSERT INTO fulfillment.handler_leases VALUES ('fulfillment.deadline', 1799360470035);
INSERT INTO fulfillment.handler_leases VALUES ('fulfillment.shipment', 1799360470035);
INSERT INTO fulfillment.handler_leases VALUES ('inventory.rejected', 1799360470035);
INSERT INTO fulfillment.handler_leases VALUES ('order.canceled', 1799360470035);
INSERT INTO fulfillment.handler_leases VALUES ('order.created', 1799360470035);
INSERT INTO fulfillment.handler_leases VALUES ('order.reserved', 1799360470035);
INSERT INTO fulfillment.handler_leases VALUES ('order.shipped', 1799360470035);
INSERT INTO fulfillment.handler_leases VALUES ('payment.completed', 1799360470035);
INSERT INTO fulfillment.handler_leases VALUES ('payment.refunded', 1799360470035);
INSERT INTO fulfillment.schema_migrations VALUES ('event-receipts-1', '2027-01-07 22:21:09.452911+00');
INSERT INTO fulfillment.schema_migrations VALUES ('event-receipts-2', '2027-01-07 22:21:09.452911+00');
INSERT INTO fulfillment.schema_migrations VALUES ('event-receipts-3', '2027-01-07 22:21:09.452911+00');
INSERT INTO fulfillment.schema_migrations VALUES ('retention-horizons-1', '2027-01-07 22:21:09.452911+00');
INSERT INTO fulfillment.schema_migrations VALUES ('poison-messages-1', '2027-01-07 22:21:09.452911+00');
INSERT INTO fulfillment.schema_migrations VALUES ('outbox-1', '2027-01-07 22:21:09.452911+00');
INSERT INTO fulfillment.schema_migrations VALUES ('outbox-size-1', '2027-01-07 22:21:09.452911+00');
INSERT INTO fulfillment.schema_migrations VALUES ('timers-1', '2027-01-07 22:21:09.452911+00');
INSERT INTO fulfillment.schema_migrations VALUES ('timers-2', '2027-01-07 22:21:09.452911+00');
INSERT INTO fulfillment.schema_migrations VALUES ('rate-limits-1', '2027-01-07 22:21:09.452911+00');
INSERT INTO fulfillment.schema_migrations VALUES ('subscriptions-1', '2027-01-07 22:21:09.452911+00');
INSERT INTO fulfillment.schema_migrations VALUES ('shared-servers-1', '2027-01-07 22:21:09.452911+00');
INSERT INTO fulfillment.schema_migrations VALUES ('handler-leases-1', '2027-01-07 22:21:09.452911+00');
INSERT INTO fulfillment.schema_migrations VALUES ('service-leases-1', '2027-01-07 22:21:09.452911+00');
INSERT INTO fulfillment.schema_migrations VALUES ('fulfillment-1', '2027-01-07 22:21:09.452911+00');
INSERT INTO fulfillment.schema_migrations VALUES ('fulfillment-2', '2027-01-07 22:21:09.452911+00');
INSERT INTO fulfillment.schema_migrations VALUES ('fulfillment-3', '2027-01-07 22:21:09.452911+00');
INSERT INTO fulfillment.schema_migrations VALUES ('database-id-1', '2027-01-07 22:21:09.452911+00');
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'fulfillment.booking', 1799360470035);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'fulfillment.check', 1799360470035);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'fulfillment.deadline', 1799360470035);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'fulfillment.shipment', 1799360470035);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'inventory.rejected', 1799360470035);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'order.canceled', 1799360470035);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'order.created', 1799360470035);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'order.reserved', 1799360470035);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'order.shipped', 1799360470035);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'payment.completed', 1799360470035);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'payment.refunded', 1799360470035);
ALTER TABLE ONLY fulfillment.database_id
    ADD CONSTRAINT database_id_pkey PRIMARY KEY (one);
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
