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
INSERT INTO inventory.added_stock VALUES ('01a2e2b5-2191-7000-b51b-85da35ea16bf', '2 =100 ');
INSERT INTO inventory.database_id VALUES (1, '01a2e2b5-1f6e-7000-b559-0124392d7abc');
INSERT INTO inventory.deliveries VALUES ('1', 50, '2027-01-04T21:57:30.630Z');
INSERT INTO inventory.deliveries VALUES ('2', 500, '2027-01-04T21:57:30.630Z');
INSERT INTO inventory.deliveries VALUES ('3', 300, '2027-01-04T21:57:30.630Z');
INSERT INTO inventory.deliveries VALUES ('4', 120, '2027-01-04T21:57:30.630Z');
INSERT INTO inventory.deliveries VALUES ('5', 250, '2027-01-04T21:57:30.630Z');
INSERT INTO inventory.deliveries VALUES ('6', 180, '2027-01-04T21:57:30.630Z');
INSERT INTO inventory.deliveries VALUES ('7', 75, '2027-01-04T21:57:30.630Z');
INSERT INTO inventory.deliveries VALUES ('8', 1000, '2027-01-04T21:57:30.630Z');
INSERT INTO inventory.deliveries VALUES ('9', 150, '2027-01-04T21:57:30.630Z');
INSERT INTO inventory.deliveries VALUES ('10', 90, '2027-01-04T21:57:30.630Z');
INSERT INTO inventory.deliveries VALUES ('11', 40, '2027-01-04T21:57:30.630Z');
INSERT INTO inventory.deliveries VALUES ('12', 400, '2027-01-04T21:57:30.630Z');
INSERT INTO inventory.deliveries VALUES ('2', -400, '2027-01-04T21:57:31.158Z');
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-219e-7001-acf7-198e58a4eddd', 'done', 'Remaining stock: 99', 1799099851178);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-2274-7001-a179-c1312820abae', 'done', 'Remaining stock: 98', 1799099851388);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-234f-7001-ab20-f6faf896e3ca', 'done', 'Remaining stock: 97', 1799099851621);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-2442-7001-8ae8-4cd069cee22f', 'done', 'Remaining stock: 96', 1799099851851);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-2521-7001-8ebf-727766caaf43', 'done', 'Remaining stock: 95', 1799099852077);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-25f9-7001-adab-bd5780d290f2', 'done', 'Remaining stock: 94', 1799099852292);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-26da-7001-8d90-7514eefbc4ac', 'done', 'Remaining stock: 93', 1799099852515);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-27b9-7001-9c79-3e01a95551ff', 'done', 'Remaining stock: 92', 1799099852738);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-2892-7001-aff7-9a3107cad6f7', 'done', 'Remaining stock: 91', 1799099852960);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-296b-7001-93bc-0fb60d9300bd', 'done', 'Remaining stock: 90', 1799099853174);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-2a46-7001-8980-e369a17806ef', 'done', 'Remaining stock: 89', 1799099853391);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-2b21-7001-8e0e-bd46b7f1dfe0', 'done', 'Remaining stock: 88', 1799099853608);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-2bfd-7001-a97e-b4e0cbf1c343', 'done', 'Remaining stock: 87', 1799099853829);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-2cd8-7001-b3f6-0e5d462bd8a0', 'done', 'Remaining stock: 86', 1799099854048);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-2db4-7001-90b2-0372c04e4c24', 'done', 'Remaining stock: 85', 1799099854269);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-2e91-7001-ac25-f4822ccff431', 'done', 'Remaining stock: 84', 1799099854492);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-2f6e-7001-8990-3a0f86425502', 'done', 'Remaining stock: 83', 1799099854710);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-304d-7001-81ec-9e5a6611d37a', 'done', 'Remaining stock: 82', 1799099854933);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-312d-7001-8188-90cebba661d5', 'done', 'Remaining stock: 81', 1799099855157);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-320e-7001-b6ea-cb5d86e6401c', 'done', 'Remaining stock: 80', 1799099855380);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-32e6-7000-8809-d7ccae8be50b', 'done', 'Units returned to the stock: 1', 1799099855596);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-32ec-7001-98ee-26224c0b4e30', 'done', 'Remaining stock: 80', 1799099855605);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-33c4-7000-9364-c7c09ca6cd5c', 'done', 'Units returned to the stock: 1', 1799099855830);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-33cd-7001-9c41-87dbc8165fd2', 'rejected', 'Out of stock: 2', 1799099855833);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-34a4-7001-a669-cd0e36c68781', 'done', 'Remaining stock: 80', 1799099856045);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-357c-7000-8c7f-811c0f40ef07', 'done', 'No longer on hand', 1799099856261);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-3587-7001-bdb9-b6b33d9a8709', 'done', 'Remaining stock: 79', 1799099856272);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-365e-7000-878b-224652a3f075', 'done', 'No longer on hand', 1799099856485);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-3667-7001-82bb-4b38fb6af3c2', 'done', 'Remaining stock: 78', 1799099856494);
INSERT INTO inventory.event_receipts VALUES ('01a2e2b5-373e-7000-a486-3ba5bd5a425f', 'done', 'No longer on hand', 1799099856713);
INSERT INTO inventory.event_subscriptions VALUES ('order.canceled', 1799099850638);
INSERT INTO inventory.event_subscriptions VALUES ('order.created', 1799099850638);
INSERT INTO inventory.event_subscriptions VALUES ('order.shipped', 1799099850638);
INSERT INTO inventory.handler_leases VALUES ('order.canceled', 1799099850651);
INSERT INTO inventory.handler_leases VALUES ('order.created', 1799099850651);
INSERT INTO inventory.handler_leases VALUES ('order.shipped', 1799099850651);
INSERT INTO inventory.reservations VALUES ('01a2e2b5-219e-7000-9206-3e19579134ec', 'reserved', 'Remaining stock: 99', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2e2b5-2274-7000-82a3-42f15bb971fe', 'reserved', 'Remaining stock: 98', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2e2b5-234f-7000-9ba2-8e441797b7a8', 'reserved', 'Remaining stock: 97', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2e2b5-2442-7000-9e49-ad48689438b8', 'reserved', 'Remaining stock: 96', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2e2b5-2521-7000-88ca-afbaf1e2a195', 'reserved', 'Remaining stock: 95', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2e2b5-25f9-7000-b33d-3fdc6ce16d9f', 'reserved', 'Remaining stock: 94', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2e2b5-26da-7000-a7d8-7dbf4d0f13c8', 'reserved', 'Remaining stock: 93', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2e2b5-27b9-7000-9190-526c4c99392d', 'reserved', 'Remaining stock: 92', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2e2b5-2892-7000-b5d2-0e968ac9ae79', 'reserved', 'Remaining stock: 91', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2e2b5-296b-7000-9943-783bbdb38add', 'reserved', 'Remaining stock: 90', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2e2b5-2a46-7000-9698-5721944b2918', 'reserved', 'Remaining stock: 89', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2e2b5-2b21-7000-8598-214ffc5d57d8', 'reserved', 'Remaining stock: 88', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2e2b5-2bfd-7000-b3e4-644bad70f89f', 'reserved', 'Remaining stock: 87', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2e2b5-2cd8-7000-8d37-614eee330730', 'reserved', 'Remaining stock: 86', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2e2b5-2db4-7000-a9dd-6b4998b3688d', 'reserved', 'Remaining stock: 85', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2e2b5-2e91-7000-a6bb-d5a2a3821bb7', 'reserved', 'Remaining stock: 84', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2e2b5-2f6e-7000-bbe3-03fc0e3d8238', 'reserved', 'Remaining stock: 83', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2e2b5-304d-7000-a82e-3a9e41babdfc', 'reserved', 'Remaining stock: 82', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2e2b5-312d-7000-97f9-84272e63b957', 'reserved', 'Remaining stock: 81', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2e2b5-320e-7000-9043-5a61985660a4', 'canceled', 'Canceled: no stock taken', '[]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2e2b5-32ec-7000-b056-ba15a03cf33c', 'canceled', 'Canceled: no stock taken', '[]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2e2b5-33cd-7000-9291-f6e89059e5b1', 'rejected', 'Out of stock: 2', '[]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2e2b5-34a4-7000-bacc-6548f004527d', 'reserved', 'Remaining stock: 80', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2e2b5-3587-7000-a38c-9c42c0384267', 'reserved', 'Remaining stock: 79', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2e2b5-3667-7000-8f24-f7e223baa6ad', 'reserved', 'Remaining stock: 78', '[["2",1,4900]]', '[]');
INSERT INTO inventory.schema_migrations VALUES ('event-receipts-1', '2027-01-04 21:57:30.458349+00');
INSERT INTO inventory.schema_migrations VALUES ('event-receipts-2', '2027-01-04 21:57:30.458349+00');
INSERT INTO inventory.schema_migrations VALUES ('event-receipts-3', '2027-01-04 21:57:30.458349+00');
INSERT INTO inventory.schema_migrations VALUES ('retention-horizons-1', '2027-01-04 21:57:30.458349+00');
INSERT INTO inventory.schema_migrations VALUES ('poison-messages-1', '2027-01-04 21:57:30.458349+00');
INSERT INTO inventory.schema_migrations VALUES ('outbox-1', '2027-01-04 21:57:30.458349+00');
INSERT INTO inventory.schema_migrations VALUES ('outbox-size-1', '2027-01-04 21:57:30.458349+00');
INSERT INTO inventory.schema_migrations VALUES ('timers-1', '2027-01-04 21:57:30.458349+00');
INSERT INTO inventory.schema_migrations VALUES ('timers-2', '2027-01-04 21:57:30.458349+00');
INSERT INTO inventory.schema_migrations VALUES ('rate-limits-1', '2027-01-04 21:57:30.458349+00');
INSERT INTO inventory.schema_migrations VALUES ('subscriptions-1', '2027-01-04 21:57:30.458349+00');
INSERT INTO inventory.schema_migrations VALUES ('shared-servers-1', '2027-01-04 21:57:30.458349+00');
INSERT INTO inventory.schema_migrations VALUES ('handler-leases-1', '2027-01-04 21:57:30.458349+00');
INSERT INTO inventory.schema_migrations VALUES ('service-leases-1', '2027-01-04 21:57:30.458349+00');
INSERT INTO inventory.schema_migrations VALUES ('inventory-1', '2027-01-04 21:57:30.458349+00');
INSERT INTO inventory.schema_migrations VALUES ('inventory-2', '2027-01-04 21:57:30.458349+00');
INSERT INTO inventory.schema_migrations VALUES ('inventory-3', '2027-01-04 21:57:30.458349+00');
INSERT INTO inventory.schema_migrations VALUES ('inventory-4', '2027-01-04 21:57:30.458349+00');
INSERT INTO inventory.schema_migrations VALUES ('durable-outcomes-1', '2027-01-04 21:57:30.458349+00');
INSERT INTO inventory.schema_migrations VALUES ('inventory-5', '2027-01-04 21:57:30.458349+00');
INSERT INTO inventory.schema_migrations VALUES ('inventory-retention-1', '2027-01-04 21:57:30.458349+00');
INSERT INTO inventory.schema_migrations VALUES ('inventory-6', '2027-01-04 21:57:30.458349+00');
INSERT INTO inventory.schema_migrations VALUES ('inventory-retention-2', '2027-01-04 21:57:30.458349+00');
INSERT INTO inventory.schema_migrations VALUES ('database-id-1', '2027-01-04 21:57:30.458349+00');
INSERT INTO inventory.service_leases VALUES ('inventory', 'order.canceled', 1799099850651);
INSERT INTO inventory.service_leases VALUES ('inventory', 'order.created', 1799099850651);
INSERT INTO inventory.service_leases VALUES ('inventory', 'order.shipped', 1799099850651);
INSERT INTO inventory.shipments VALUES ('01a2e2b5-34a4-7000-bacc-6548f004527d');
INSERT INTO inventory.shipments VALUES ('01a2e2b5-3587-7000-a38c-9c42c0384267');
INSERT INTO inventory.shipments VALUES ('01a2e2b5-3667-7000-8f24-f7e223baa6ad');
INSERT INTO inventory.stock VALUES ('1', 'Laptop', 50);
INSERT INTO inventory.stock VALUES ('3', 'Keyboard', 300);
INSERT INTO inventory.stock VALUES ('4', 'Monitor', 120);
INSERT INTO inventory.stock VALUES ('5', 'Headphones', 250);
INSERT INTO inventory.stock VALUES ('6', 'Webcam', 180);
INSERT INTO inventory.stock VALUES ('7', 'Docking Station', 75);
INSERT INTO inventory.stock VALUES ('8', 'Cable, USB-C, 2 m', 1000);
INSERT INTO inventory.stock VALUES ('9', 'External SSD 1 TB', 150);
INSERT INTO inventory.stock VALUES ('10', 'Desk Lamp', 90);
INSERT INTO inventory.stock VALUES ('11', 'Office Chair', 40);
INSERT INTO inventory.stock VALUES ('12', 'Café-au-Lait Mug', 400);
INSERT INTO inventory.stock VALUES ('2', 'Mouse', 78);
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
