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
INSERT INTO inventory.added_stock VALUES ('01a2f23f-686f-7000-8b80-67a6634484f4', '2 =100 ');
INSERT INTO inventory.database_id VALUES (1, '01a2f23f-6354-7000-ad9e-972c91d80155');
INSERT INTO inventory.deliveries VALUES ('1', 50, '2027-01-07T22:22:50.236Z');
INSERT INTO inventory.deliveries VALUES ('2', 500, '2027-01-07T22:22:50.236Z');
INSERT INTO inventory.deliveries VALUES ('3', 300, '2027-01-07T22:22:50.236Z');
INSERT INTO inventory.deliveries VALUES ('4', 120, '2027-01-07T22:22:50.236Z');
INSERT INTO inventory.deliveries VALUES ('5', 250, '2027-01-07T22:22:50.236Z');
INSERT INTO inventory.deliveries VALUES ('6', 180, '2027-01-07T22:22:50.236Z');
INSERT INTO inventory.deliveries VALUES ('7', 75, '2027-01-07T22:22:50.236Z');
INSERT INTO inventory.deliveries VALUES ('8', 1000, '2027-01-07T22:22:50.236Z');
INSERT INTO inventory.deliveries VALUES ('9', 150, '2027-01-07T22:22:50.236Z');
INSERT INTO inventory.deliveries VALUES ('10', 90, '2027-01-07T22:22:50.236Z');
INSERT INTO inventory.deliveries VALUES ('11', 40, '2027-01-07T22:22:50.236Z');
INSERT INTO inventory.deliveries VALUES ('12', 400, '2027-01-07T22:22:50.236Z');
INSERT INTO inventory.deliveries VALUES ('2', -400, '2027-01-07T22:22:51.518Z');
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-688f-7001-ad8b-3b2ea2c19c3d', 'done', 'Remaining stock: 99', 1799360571574);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-6997-7001-84ff-9f6fcccd7326', 'done', 'Remaining stock: 98', 1799360571823);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-6a96-7001-8c92-90d4ecdfe70e', 'done', 'Remaining stock: 97', 1799360572097);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-6ba4-7001-ac34-15c4f3fa82ec', 'done', 'Remaining stock: 96', 1799360572341);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-6cac-7001-a053-3031451f9ddf', 'done', 'Remaining stock: 95', 1799360572606);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-6da6-7001-9046-b712da29f19b', 'done', 'Remaining stock: 94', 1799360572868);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-6ec9-7001-8ff4-a0fa34223c91', 'done', 'Remaining stock: 93', 1799360573155);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-7011-7001-89db-10791ac123c8', 'done', 'Remaining stock: 92', 1799360573477);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-7112-7000-864a-f565f6c07e6a', 'done', 'Remaining stock: 91', 1799360573751);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-721c-7001-b781-0eb08912dca5', 'done', 'Remaining stock: 90', 1799360574011);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-730c-7001-9cda-a10ff9b5bf84', 'done', 'Remaining stock: 89', 1799360574260);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-7413-7001-bbad-5d0963826558', 'done', 'Remaining stock: 88', 1799360574503);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-7514-7001-ac14-88069f2c8502', 'done', 'Remaining stock: 87', 1799360574779);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-7619-7001-820d-9f6f56e4e698', 'done', 'Remaining stock: 86', 1799360575034);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-7717-7001-beed-e1083aa5740e', 'done', 'Remaining stock: 85', 1799360575283);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-781d-7001-a5c7-47ec75a07361', 'done', 'Remaining stock: 84', 1799360575547);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-7935-7001-9b27-a3e4f27a891a', 'done', 'Remaining stock: 83', 1799360575837);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-7a79-7001-a2fe-f4674a989e4d', 'done', 'Remaining stock: 82', 1799360576158);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-7ba9-7001-ba15-6883f44a543a', 'done', 'Remaining stock: 81', 1799360576462);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-7cb7-7001-9ecc-51c8948b86f3', 'done', 'Remaining stock: 80', 1799360576717);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-7db5-7000-aa0e-7f00915e9739', 'done', 'Units returned to the stock: 1', 1799360576973);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-7dd6-7001-bfc6-9e6aa3ff3205', 'done', 'Remaining stock: 80', 1799360576998);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-7ee1-7000-8adb-f52ee1db806a', 'done', 'Units returned to the stock: 1', 1799360577282);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-7eff-7001-bafc-52f63f84ae16', 'rejected', 'Out of stock: 2', 1799360577308);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-801c-7001-981b-674802d10e10', 'done', 'Remaining stock: 80', 1799360577598);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-8123-7000-8787-f699a6b42230', 'done', 'No longer on hand', 1799360577843);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-8141-7001-be63-529cf0953998', 'done', 'Remaining stock: 79', 1799360577888);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-8241-7000-9a4e-058db94a308b', 'done', 'No longer on hand', 1799360578133);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-8252-7000-bcfe-76c3939217fa', 'done', 'Remaining stock: 78', 1799360578155);
INSERT INTO inventory.event_receipts VALUES ('01a2f23f-834a-7000-945d-f99028fd2fd4', 'done', 'No longer on hand', 1799360578407);
INSERT INTO inventory.event_subscriptions VALUES ('order.canceled', 1799360570271);
INSERT INTO inventory.event_subscriptions VALUES ('order.created', 1799360570271);
INSERT INTO inventory.event_subscriptions VALUES ('order.shipped', 1799360570271);
INSERT INTO inventory.handler_leases VALUES ('order.canceled', 1799360580341);
INSERT INTO inventory.handler_leases VALUES ('order.created', 1799360580341);
INSERT INTO inventory.handler_leases VALUES ('order.shipped', 1799360580341);
INSERT INTO inventory.reservations VALUES ('01a2f23f-688f-7000-93af-09188477ca35', 'reserved', 'Remaining stock: 99', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2f23f-6997-7000-b1a7-9dc50810e7ac', 'reserved', 'Remaining stock: 98', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2f23f-6a96-7000-b4c1-2cfb34c2655a', 'reserved', 'Remaining stock: 97', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2f23f-6ba4-7000-b2a0-5302083d6162', 'reserved', 'Remaining stock: 96', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2f23f-6cac-7000-9045-377f472b3317', 'reserved', 'Remaining stock: 95', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2f23f-6da6-7000-ad1b-017c71958ab1', 'reserved', 'Remaining stock: 94', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2f23f-6ec9-7000-a6a0-31d2f7d5b508', 'reserved', 'Remaining stock: 93', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2f23f-7011-7000-ae11-38aedf8a3d92', 'reserved', 'Remaining stock: 92', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2f23f-7111-7000-9838-c49edf5bb111', 'reserved', 'Remaining stock: 91', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2f23f-721c-7000-b8c2-10fc671ac52e', 'reserved', 'Remaining stock: 90', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2f23f-730c-7000-ac06-291b8ea02c42', 'reserved', 'Remaining stock: 89', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2f23f-7413-7000-9859-78a61ece59e5', 'reserved', 'Remaining stock: 88', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2f23f-7514-7000-801d-b84c7edc3378', 'reserved', 'Remaining stock: 87', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2f23f-7619-7000-a60d-c9cd67477904', 'reserved', 'Remaining stock: 86', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2f23f-7717-7000-95c4-8dcf89ee5658', 'reserved', 'Remaining stock: 85', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2f23f-781d-7000-9b92-89e71da1eb6e', 'reserved', 'Remaining stock: 84', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2f23f-7935-7000-a4b1-f266df349ad5', 'reserved', 'Remaining stock: 83', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2f23f-7a79-7000-b6d6-69ee50e42dbf', 'reserved', 'Remaining stock: 82', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2f23f-7ba9-7000-9e6f-bc523805fc81', 'reserved', 'Remaining stock: 81', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2f23f-7cb7-7000-a23d-54b5dc22c9f5', 'canceled', 'Canceled: no stock taken', '[]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2f23f-7dd6-7000-85c7-c1547a400391', 'canceled', 'Canceled: no stock taken', '[]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2f23f-7eff-7000-abe3-3c6594a7c4b8', 'rejected', 'Out of stock: 2', '[]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2f23f-801c-7000-bf1b-39376939267f', 'reserved', 'Remaining stock: 80', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2f23f-8141-7000-b848-55ffe883fea1', 'reserved', 'Remaining stock: 79', '[["2",1,4900]]', '[]');
INSERT INTO inventory.reservations VALUES ('01a2f23f-8251-7000-a22d-4f6d06f98d87', 'reserved', 'Remaining stock: 78', '[["2",1,4900]]', '[]');
INSERT INTO inventory.schema_migrations VALUES ('event-receipts-1', '2027-01-07 22:22:49.61323+00');
INSERT INTO inventory.schema_migrations VALUES ('event-receipts-2', '2027-01-07 22:22:49.61323+00');
INSERT INTO inventory.schema_migrations VALUES ('event-receipts-3', '2027-01-07 22:22:49.61323+00');
INSERT INTO inventory.schema_migrations VALUES ('retention-horizons-1', '2027-01-07 22:22:49.61323+00');
INSERT INTO inventory.schema_migrations VALUES ('poison-messages-1', '2027-01-07 22:22:49.61323+00');
INSERT INTO inventory.schema_migrations VALUES ('outbox-1', '2027-01-07 22:22:49.61323+00');
INSERT INTO inventory.schema_migrations VALUES ('outbox-size-1', '2027-01-07 22:22:49.61323+00');
INSERT INTO inventory.schema_migrations VALUES ('timers-1', '2027-01-07 22:22:49.61323+00');
INSERT INTO inventory.schema_migrations VALUES ('timers-2', '2027-01-07 22:22:49.61323+00');
INSERT INTO inventory.schema_migrations VALUES ('rate-limits-1', '2027-01-07 22:22:49.61323+00');
INSERT INTO inventory.schema_migrations VALUES ('subscriptions-1', '2027-01-07 22:22:49.61323+00');
INSERT INTO inventory.schema_migrations VALUES ('shared-servers-1', '2027-01-07 22:22:49.61323+00');
INSERT INTO inventory.schema_migrations VALUES ('handler-leases-1', '2027-01-07 22:22:49.61323+00');
INSERT INTO inventory.schema_migrations VALUES ('service-leases-1', '2027-01-07 22:22:49.61323+00');
INSERT INTO inventory.schema_migrations VALUES ('inventory-1', '2027-01-07 22:22:49.61323+00');
INSERT INTO inventory.schema_migrations VALUES ('inventory-2', '2027-01-07 22:22:49.61323+00');
INSERT INTO inventory.schema_migrations VALUES ('inventory-3', '2027-01-07 22:22:49.61323+00');
INSERT INTO inventory.schema_migrations VALUES ('inventory-4', '2027-01-07 22:22:49.61323+00');
INSERT INTO inventory.schema_migrations VALUES ('durable-outcomes-1', '2027-01-07 22:22:49.61323+00');
INSERT INTO inventory.schema_migrations VALUES ('inventory-5', '2027-01-07 22:22:49.61323+00');
INSERT INTO inventory.schema_migrations VALUES ('inventory-retention-1', '2027-01-07 22:22:49.61323+00');
INSERT INTO inventory.schema_migrations VALUES ('inventory-6', '2027-01-07 22:22:49.61323+00');
INSERT INTO inventory.schema_migrations VALUES ('inventory-retention-2', '2027-01-07 22:22:49.61323+00');
INSERT INTO inventory.schema_migrations VALUES ('database-id-1', '2027-01-07 22:22:49.61323+00');
INSERT INTO inventory.service_leases VALUES ('inventory', 'order.canceled', 1799360580341);
INSERT INTO inventory.service_leases VALUES ('inventory', 'order.created', 1799360580341);
INSERT INTO inventory.service_leases VALUES ('inventory', 'order.shipped', 1799360580341);
INSERT INTO inventory.shipments VALUES ('01a2f23f-801c-7000-bf1b-39376939267f');
INSERT INTO inventory.shipments VALUES ('01a2f23f-8141-7000-b848-55ffe883fea1');
INSERT INTO inventory.shipments VALUES ('01a2f23f-8251-7000-a22d-4f6d06f98d87');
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
