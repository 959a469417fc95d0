SELECT pg_catalog.set_config('search_path', '', false);
CREATE SCHEMA inventory;
CREATE TABLE inventory.added_stock (
    idempotency_key text NOT NULL,
    request text NOT NULL
);
CREATE TABLE inventory.database_id (
    one bigint NOT NULL,
    id text NOT NULL
);
CREATE TABLE inventory.deliveries (
    sku text NOT NULL,
    quantity bigint NOT NULL,
    delivered_at text NOT NULL
);
CREATE TABLE inventory.event_receipts (
    event_id text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL,
    detail text,
    handled_at bigint NOT NULL,
    CONSTRAINT event_receipts_state_check CHECK ((state = ANY (ARRAY['done'::text, 'rejected'::text])))
);
CREATE TABLE inventory.event_subscriptions (
    type text NOT NULL,
    since_ms bigint NOT NULL
);
CREATE TABLE inventory.event_timers (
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
CREATE TABLE inventory.events (
    id text NOT NULL,
    at_ms bigint NOT NULL,
    type text NOT NULL,
    version bigint NOT NULL,
    source text NOT NULL,
    subject text NOT NULL,
    traceparent text,
    body text NOT NULL
);
CREATE TABLE inventory.handler_leases (
    type text NOT NULL,
    renewed_ms bigint NOT NULL
);
CREATE TABLE inventory.instances (
    id text NOT NULL,
    seen_ms bigint NOT NULL
);
CREATE TABLE inventory.outbox (
    event_id text NOT NULL,
    at_ms bigint NOT NULL,
    owner text NOT NULL,
    body_size bigint DEFAULT 0 NOT NULL
);
CREATE TABLE inventory.possible_poison_messages (
    event_id text NOT NULL
);
CREATE TABLE inventory.reservations (
    order_id text NOT NULL COLLATE pg_catalog."C",
    status text NOT NULL,
    detail text NOT NULL,
    products text NOT NULL,
    uncounted text DEFAULT '[]'::text NOT NULL,
    CONSTRAINT reservations_status_check CHECK ((status = ANY (ARRAY['reserved'::text, 'rejected'::text, 'canceled'::text])))
);
CREATE TABLE inventory.retention_horizons (
    kind text NOT NULL,
    before_ms bigint NOT NULL
);
CREATE TABLE inventory.schema_migrations (
    name text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE inventory.service_leases (
    service text NOT NULL,
    type text NOT NULL,
    renewed_ms bigint NOT NULL
);
CREATE TABLE inventory.shared_rate_limits (
    name text NOT NULL,
    next_us bigint NOT NULL
);
CREATE TABLE inventory.shared_servers (
    name text NOT NULL,
    accepted_ms bigint NOT NULL,
    failing_ms bigint,
    refused text NOT NULL
);
CREATE TABLE inventory.shipments (
    order_id text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE inventory.stock (
    sku text NOT NULL,
    name text NOT NULL,
    stock bigint NOT NULL,
    CONSTRAINT stock_stock_check1 CHECK ((stock >= 0))
);
CREATE TABLE inventory.unconfirmed_outcomes (
    event_id text NOT NULL,
    subject text,
    state text NOT NULL,
    attempt bigint NOT NULL,
    at_ms bigint NOT NULL,
    detail text
);
INSERT INTO inventory.database_id VALUES (1, '01a2f23e-4d9e-7000-b8a2-02880633c63c');
INSERT INTO inventory.deliveries VALUES ('1', 50, '2027-01-07T22:21:39.165Z');
INSERT INTO inventory.deliveries VALUES ('2', 500, '2027-01-07T22:21:39.165Z');
INSERT INTO inventory.deliveries VALUES ('3', 300, '2027-01-07T22:21:39.165Z');
INSERT INTO inventory.deliveries VALUES ('4', 120, '2027-01-07T22:21:39.165Z');
INSERT INTO inventory.deliveries VALUES ('5', 250, '2027-01-07T22:21:39.165Z');
INSERT INTO inventory.deliveries VALUES ('6', 180, '2027-01-07T22:21:39.165Z');
INSERT INTO inventory.deliveries VALUES ('7', 75, '2027-01-07T22:21:39.165Z');
INSERT INTO inventory.deliveries VALUES ('8', 1000, '2027-01-07T22:21:39.165Z');
INSERT INTO inventory.deliveries VALUES ('9', 150, '2027-01-07T22:21:39.165Z');
INSERT INTO inventory.deliveries VALUES ('10', 90, '2027-01-07T22:21:39.165Z');
INSERT INTO inventory.deliveries VALUES ('11', 40, '2027-01-07T22:21:39.165Z');
INSERT INTO inventory.deliveries VALUES ('12', 400, '2027-01-07T22:21:39.165Z');
INSERT INTO inventory.event_receipts VALUES ('01a2f23e-5549-7001-a27d-4a606f87f862', 'done', 'Reserved 6 units of 2 products', 1799360501128);
INSERT INTO inventory.event_subscriptions VALUES ('order.canceled', 1799360499220);
INSERT INTO inventory.event_subscriptions VALUES ('order.created', 1799360499220);
INSERT INTO inventory.event_subscriptions VALUES ('order.shipped', 1799360499220);
INSERT INTO inventory.handler_leases VALUES ('order.canceled', 1799360509296);
INSERT INTO inventory.handler_leases VALUES ('order.created', 1799360509297);
INSERT INTO inventory.handler_leases VALUES ('order.shipped', 1799360509297);
INSERT INTO inventory.reservations VALUES ('01a2f23e-5549-7000-aadb-059b13c482de', 'reserved', 'Reserved 6 units of 2 products', '[["10",2,4900],["12",4,2400]]', '[]');
INSERT INTO inventory.schema_migrations VALUES ('event-receipts-1', '2027-01-07 22:21:38.158737+00');
INSERT INTO inventory.schema_migrations VALUES ('event-receipts-2', '2027-01-07 22:21:38.158737+00');
INSERT INTO inventory.schema_migrations VALUES ('event-receipts-3', '2027-01-07 22:21:38.158737+00');
INSERT INTO inventory.schema_migrations VALUES ('retention-horizons-1', '2027-01-07 22:21:38.158737+00');
INSERT INTO inventory.schema_migrations VALUES ('poison-messages-1', '2027-01-07 22:21:38.158737+00');
INSERT INTO inventory.schema_migrations VALUES ('outbox-1', '2027-01-07 22:21:38.158737+00');
INSERT INTO inventory.schema_migrations VALUES ('outbox-size-1', '2027-01-07 22:21:38.158737+00');
INSERT INTO inventory.schema_migrations VALUES ('timers-1', '2027-01-07 22:21:38.158737+00');
INSERT INTO inventory.schema_migrations VALUES ('timers-2', '2027-01-07 22:21:38.158737+00');
INSERT INTO inventory.schema_migrations VALUES ('rate-limits-1', '2027-01-07 22:21:38.158737+00');
INSERT INTO inventory.schema_migrations VALUES ('subscriptions-1', '2027-01-07 22:21:38.158737+00');
INSERT INTO inventory.schema_migrations VALUES ('shared-servers-1', '2027-01-07 22:21:38.158737+00');
INSERT INTO inventory.schema_migrations VALUES ('handler-leases-1', '2027-01-07 22:21:38.158737+00');
INSERT INTO inventory.schema_migrations VALUES ('service-leases-1', '2027-01-07 22:21:38.158737+00');
INSERT INTO inventory.schema_migrations VALUES ('inventory-1', '2027-01-07 22:21:38.158737+00');
INSERT INTO inventory.schema_migrations VALUES ('inventory-2', '2027-01-07 22:21:38.158737+00');
INSERT INTO inventory.schema_migrations VALUES ('inventory-3', '2027-01-07 22:21:38.158737+00');
INSERT INTO inventory.schema_migrations VALUES ('inventory-4', '2027-01-07 22:21:38.158737+00');
INSERT INTO inventory.schema_migrations VALUES ('durable-outcomes-1', '2027-01-07 22:21:38.158737+00');
INSERT INTO inventory.schema_migrations VALUES ('inventory-5', '2027-01-07 22:21:38.158737+00');
INSERT INTO inventory.schema_migrations VALUES ('inventory-retention-1', '2027-01-07 22:21:38.158737+00');
INSERT INTO inventory.schema_migrations VALUES ('inventory-6', '2027-01-07 22:21:38.158737+00');
INSERT INTO inventory.schema_migrations VALUES ('inventory-retention-2', '2027-01-07 22:21:38.158737+00');
INSERT INTO inventory.schema_migrations VALUES ('database-id-1', '2027-01-07 22:21:38.158737+00');
INSERT INTO inventory.service_leases VALUES ('inventory', 'order.canceled', 1799360509297);
INSERT INTO inventory.service_leases VALUES ('inventory', 'order.created', 1799360509297);
INSERT INTO inventory.service_leases VALUES ('inventory', 'order.shipped', 1799360509297);
INSERT INTO inventory.stock VALUES ('1', 'Laptop', 50);
INSERT INTO inventory.stock VALUES ('2', 'Mouse', 500);
INSERT INTO inventory.stock VALUES ('3', 'Keyboard', 300);
INSERT INTO inventory.stock VALUES ('4', 'Monitor', 120);
INSERT INTO inventory.stock VALUES ('5', 'Headphones', 250);
INSERT INTO inventory.stock VALUES ('6', 'Webcam', 180);
INSERT INTO inventory.stock VALUES ('7', 'Docking Station', 75);
INSERT INTO inventory.stock VALUES ('8', 'Cable, USB-C, 2 m', 1000);
INSERT INTO inventory.stock VALUES ('9', 'External SSD 1 TB', 150);
INSERT INTO inventory.stock VALUES ('11', 'Office Chair', 40);
INSERT INTO inventory.stock VALUES ('10', 'Desk Lamp', 88);
INSERT INTO inventory.stock VALUES ('12', 'Café-au-Lait Mug', 396);
ALTER TABLE ONLY inventory.added_stock
    ADD CONSTRAINT added_stock_pkey PRIMARY KEY (idempotency_key);
ALTER TABLE ONLY inventory.database_id
    ADD CONSTRAINT database_id_pkey PRIMARY KEY (one);
ALTER TABLE ONLY inventory.event_receipts
    ADD CONSTRAINT event_receipts_pkey1 PRIMARY KEY (event_id);
ALTER TABLE ONLY inventory.event_subscriptions
    ADD CONSTRAINT event_subscriptions_pkey PRIMARY KEY (type);
ALTER TABLE ONLY inventory.event_timers
    ADD CONSTRAINT event_timers_pkey PRIMARY KEY (id);
ALTER TABLE ONLY inventory.event_timers
    ADD CONSTRAINT event_timers_type_key_key UNIQUE (type, key);
ALTER TABLE ONLY inventory.events
    ADD CONSTRAINT events_pkey PRIMARY KEY (id);
ALTER TABLE ONLY inventory.handler_leases
    ADD CONSTRAINT handler_leases_pkey PRIMARY KEY (type);
ALTER TABLE ONLY inventory.instances
    ADD CONSTRAINT instances_pkey PRIMARY KEY (id);
ALTER TABLE ONLY inventory.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY inventory.possible_poison_messages
    ADD CONSTRAINT possible_poison_messages_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY inventory.reservations
    ADD CONSTRAINT reservations_pkey PRIMARY KEY (order_id);
ALTER TABLE ONLY inventory.retention_horizons
    ADD CONSTRAINT retention_horizons_pkey PRIMARY KEY (kind);
ALTER TABLE ONLY inventory.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (name);
ALTER TABLE ONLY inventory.service_leases
    ADD CONSTRAINT service_leases_pkey PRIMARY KEY (service, type);
ALTER TABLE ONLY inventory.shared_rate_limits
    ADD CONSTRAINT shared_rate_limits_pkey PRIMARY KEY (name);
ALTER TABLE ONLY inventory.shared_servers
    ADD CONSTRAINT shared_servers_pkey PRIMARY KEY (name);
ALTER TABLE ONLY inventory.shipments
    ADD CONSTRAINT shipments_pkey PRIMARY KEY (order_id);
ALTER TABLE ONLY inventory.stock
    ADD CONSTRAINT stock_pkey1 PRIMARY KEY (sku);
ALTER TABLE ONLY inventory.unconfirmed_outcomes
    ADD CONSTRAINT unconfirmed_outcomes_pkey PRIMARY KEY (event_id);
CREATE INDEX deliveries_sku ON inventory.deliveries USING btree (sku);
CREATE INDEX event_timers_by_subject ON inventory.event_timers USING btree (subject);
CREATE INDEX event_timers_by_type ON inventory.event_timers USING btree (type, send_ms);
