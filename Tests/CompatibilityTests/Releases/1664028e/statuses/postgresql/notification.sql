SELECT pg_catalog.set_config('search_path', '', false);
CREATE SCHEMA notification;
CREATE TABLE notification.database_id (
    one bigint NOT NULL,
    id text NOT NULL
);
CREATE TABLE notification.event_receipts (
    event_id text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL,
    detail text,
    handled_at bigint NOT NULL,
    CONSTRAINT event_receipts_state_check CHECK ((state = ANY (ARRAY['done'::text, 'rejected'::text])))
);
CREATE TABLE notification.event_subscriptions (
    type text NOT NULL,
    since_ms bigint NOT NULL
);
CREATE TABLE notification.event_timers (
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
CREATE TABLE notification.events (
    id text NOT NULL,
    at_ms bigint NOT NULL,
    type text NOT NULL,
    version bigint NOT NULL,
    source text NOT NULL,
    subject text NOT NULL,
    traceparent text,
    body text NOT NULL
);
CREATE TABLE notification.handler_leases (
    type text NOT NULL,
    renewed_ms bigint NOT NULL
);
CREATE TABLE notification.instances (
    id text NOT NULL,
    seen_ms bigint NOT NULL
);
CREATE TABLE notification.notification_acceptances (
    transport text NOT NULL,
    accepted_at bigint NOT NULL
);
CREATE TABLE notification.notification_claims (
    event_id text NOT NULL COLLATE pg_catalog."C",
    expires_at bigint NOT NULL,
    attempts bigint NOT NULL,
    order_id text,
    unknown_outcomes bigint DEFAULT 0 NOT NULL
);
CREATE TABLE notification.notification_closings (
    order_id text NOT NULL COLLATE pg_catalog."C",
    event_id text NOT NULL
);
CREATE TABLE notification.notification_orders (
    order_id text NOT NULL COLLATE pg_catalog."C",
    kind text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE notification.notification_refusals (
    transport text NOT NULL,
    recipient_hash bigint NOT NULL,
    refused_at bigint NOT NULL
);
CREATE TABLE notification.notification_resends (
    id text NOT NULL,
    is_sent bigint NOT NULL
);
CREATE TABLE notification.notification_skips (
    event_id text NOT NULL COLLATE pg_catalog."C",
    skipped text NOT NULL
);
CREATE TABLE notification.outbox (
    event_id text NOT NULL,
    at_ms bigint NOT NULL,
    owner text NOT NULL,
    body_size bigint DEFAULT 0 NOT NULL
);
CREATE TABLE notification.possible_poison_messages (
    event_id text NOT NULL
);
CREATE TABLE notification.retention_horizons (
    kind text NOT NULL,
    before_ms bigint NOT NULL
);
CREATE TABLE notification.schema_migrations (
    name text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE notification.service_leases (
    service text NOT NULL,
    type text NOT NULL,
    renewed_ms bigint NOT NULL
);
CREATE TABLE notification.shared_rate_limits (
    name text NOT NULL,
    next_us bigint NOT NULL
);
CREATE TABLE notification.shared_servers (
    name text NOT NULL,
    accepted_ms bigint NOT NULL,
    failing_ms bigint,
    refused text NOT NULL
);
INSERT INTO notification.database_id VALUES (1, '01a2f23f-62e1-7000-b342-d7ef97d6415b');
INSERT INTO notification.event_receipts VALUES ('01a2f23f-688f-7001-ad8b-3b2ea2c19c3d', 'done', 'Email written to the maildir', 1799360571610);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-688f-7fff-8f67-b24718aee620', 'done', 'No message: the confirmation follows order.created', 1799360571656);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-6997-7001-84ff-9f6fcccd7326', 'done', 'Email written to the maildir', 1799360571847);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-6997-7fff-b663-6d3e2103bfc5', 'done', 'No message: the confirmation follows order.created', 1799360571888);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-6a96-7001-8c92-90d4ecdfe70e', 'done', 'Email written to the maildir', 1799360572115);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-6a96-7fff-8dbc-76e6a1ee3368', 'done', 'No message: the confirmation follows order.created', 1799360572160);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-6ba4-7001-ac34-15c4f3fa82ec', 'done', 'Email written to the maildir', 1799360572372);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-6ba4-7fff-8d7a-a3ddc1b9a41e', 'done', 'No message: the confirmation follows order.created', 1799360572413);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-6cac-7001-a053-3031451f9ddf', 'done', 'Email written to the maildir', 1799360572628);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-6cac-7fff-86b6-ba125f695af5', 'done', 'No message: the confirmation follows order.created', 1799360572674);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-6da6-7001-9046-b712da29f19b', 'done', 'Email written to the maildir', 1799360572894);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-6da6-7fff-bcd6-add12727470b', 'done', 'No message: the confirmation follows order.created', 1799360572922);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-6ec9-7001-8ff4-a0fa34223c91', 'done', 'Email written to the maildir', 1799360573182);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-6ec9-7fff-990f-0c907a3ccbcd', 'done', 'No message: the confirmation follows order.created', 1799360573226);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-7011-7001-89db-10791ac123c8', 'done', 'Email written to the maildir', 1799360573492);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-7011-7fff-88b2-a0fc3e6a465d', 'done', 'No message: the confirmation follows order.created', 1799360573536);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-7112-7000-864a-f565f6c07e6a', 'done', 'Email written to the maildir', 1799360573786);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-7112-7fff-9fb3-009bef679e2e', 'done', 'No message: the confirmation follows order.created', 1799360573807);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-721c-7001-b781-0eb08912dca5', 'done', 'Email written to the maildir', 1799360574026);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-721c-7fff-869a-136db8cdb341', 'done', 'No message: the confirmation follows order.created', 1799360574066);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-730c-7001-9cda-a10ff9b5bf84', 'done', 'Email written to the maildir', 1799360574294);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-730c-7fff-b961-2e4d235a05f1', 'done', 'No message: the confirmation follows order.created', 1799360574344);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-7413-7001-bbad-5d0963826558', 'done', 'Email written to the maildir', 1799360574522);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-7413-7fff-9030-bcdbae0e52b6', 'done', 'No message: the confirmation follows order.created', 1799360574564);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-7514-7001-ac14-88069f2c8502', 'done', 'Email written to the maildir', 1799360574810);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-7514-7fff-9a0c-a24a23c5c6ae', 'done', 'No message: the confirmation follows order.created', 1799360574836);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-7619-7001-820d-9f6f56e4e698', 'done', 'Email written to the maildir', 1799360575063);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-7619-7fff-836b-0b2c2cf88c20', 'done', 'No message: the confirmation follows order.created', 1799360575095);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-7717-7001-beed-e1083aa5740e', 'done', 'Email written to the maildir', 1799360575312);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-7717-7fff-949b-0961f5fd1e5a', 'done', 'No message: the confirmation follows order.created', 1799360575353);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-781d-7001-a5c7-47ec75a07361', 'done', 'Email written to the maildir', 1799360575562);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-781d-7fff-8a57-14f60a15a2c4', 'done', 'No message: the confirmation follows order.created', 1799360575605);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-7935-7001-9b27-a3e4f27a891a', 'done', 'Email written to the maildir', 1799360575872);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-7935-7fff-ad68-bad4b3bea6bf', 'done', 'No message: the confirmation follows order.created', 1799360575912);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-7a79-7001-a2fe-f4674a989e4d', 'done', 'Email written to the maildir', 1799360576182);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-7a79-7fff-9306-cb620efd4e72', 'done', 'No message: the confirmation follows order.created', 1799360576226);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-7ba9-7001-ba15-6883f44a543a', 'done', 'Email written to the maildir', 1799360576483);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-7ba9-7fff-b7ce-220c7c56a1a5', 'done', 'No message: the confirmation follows order.created', 1799360576526);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-7cb7-7001-9ecc-51c8948b86f3', 'done', 'Email written to the maildir', 1799360576751);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-7cb7-7fff-af6d-b05833cc95ee', 'done', 'No message: the confirmation follows order.created', 1799360576767);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-7db5-7000-aa0e-7f00915e9739', 'done', 'Email written to the maildir', 1799360576995);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-7dd6-7001-bfc6-9e6aa3ff3205', 'done', 'Email written to the maildir', 1799360577027);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-7dd6-7fff-b572-9b3d0696b69e', 'done', 'No message: the confirmation follows order.created', 1799360577057);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-7ee1-7000-8adb-f52ee1db806a', 'done', 'Email written to the maildir', 1799360577306);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-7eff-7001-bafc-52f63f84ae16', 'done', 'Email written to the maildir', 1799360577472);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-7eff-7be5-bbd9-90185e8fdfc7', 'done', 'Email written to the maildir', 1799360577511);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-801c-7001-981b-674802d10e10', 'done', 'Email written to the maildir', 1799360577612);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-801c-7fff-92bc-66f717a677ce', 'done', 'No message: the confirmation follows order.created', 1799360577650);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-8123-7000-8787-f699a6b42230', 'done', 'Email written to the maildir', 1799360577860);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-8141-7001-be63-529cf0953998', 'done', 'Email written to the maildir', 1799360577893);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-8141-7fff-a29f-2d201ef7d85a', 'done', 'No message: the confirmation follows order.created', 1799360577952);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-8241-7000-9a4e-058db94a308b', 'done', 'Email written to the maildir', 1799360578168);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-8252-7000-bcfe-76c3939217fa', 'done', 'Email written to the maildir', 1799360578189);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-8252-7fff-8231-d4aebfcb4810', 'done', 'No message: the confirmation follows order.created', 1799360578206);
INSERT INTO notification.event_receipts VALUES ('01a2f23f-834a-7000-945d-f99028fd2fd4', 'done', 'Email written to the maildir', 1799360578440);
INSERT INTO notification.event_subscriptions VALUES ('inventory.rejected', 1799360570374);
INSERT INTO notification.event_subscriptions VALUES ('order.canceled', 1799360570374);
INSERT INTO notification.event_subscriptions VALUES ('order.created', 1799360570374);
INSERT INTO notification.event_subscriptions VALUES ('order.reserved', 1799360570374);
INSERT INTO notification.event_subscriptions VALUES ('order.shipped', 1799360570374);
INSERT INTO notification.handler_leases VALUES ('inventory.rejected', 1799360580434);
INSERT INTO notification.handler_leases VALUES ('order.canceled', 1799360580434);
INSERT INTO notification.handler_leases VALUES ('order.created', 1799360580435);
INSERT INTO notification.handler_leases VALUES ('order.reserved', 1799360580435);
INSERT INTO notification.handler_leases VALUES ('order.shipped', 1799360580435);
INSERT INTO notification.notification_closings VALUES ('01a2f23f-7cb7-7000-a23d-54b5dc22c9f5', '01a2f23f-7db5-7000-aa0e-7f00915e9739');
INSERT INTO notification.notification_closings VALUES ('01a2f23f-7dd6-7000-85c7-c1547a400391', '01a2f23f-7ee1-7000-8adb-f52ee1db806a');
INSERT INTO notification.notification_closings VALUES ('01a2f23f-7eff-7000-abe3-3c6594a7c4b8', '01a2f23f-7eff-7be5-bbd9-90185e8fdfc7');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-688f-7000-93af-09188477ca35', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-6997-7000-b1a7-9dc50810e7ac', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-6a96-7000-b4c1-2cfb34c2655a', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-6ba4-7000-b2a0-5302083d6162', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-6cac-7000-9045-377f472b3317', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-6da6-7000-ad1b-017c71958ab1', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-6ec9-7000-a6a0-31d2f7d5b508', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-7011-7000-ae11-38aedf8a3d92', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-7111-7000-9838-c49edf5bb111', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-721c-7000-b8c2-10fc671ac52e', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-730c-7000-ac06-291b8ea02c42', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-7413-7000-9859-78a61ece59e5', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-7514-7000-801d-b84c7edc3378', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-7619-7000-a60d-c9cd67477904', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-7717-7000-95c4-8dcf89ee5658', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-781d-7000-9b92-89e71da1eb6e', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-7935-7000-a4b1-f266df349ad5', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-7a79-7000-b6d6-69ee50e42dbf', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-7ba9-7000-9e6f-bc523805fc81', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-7cb7-7000-a23d-54b5dc22c9f5', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-7cb7-7000-a23d-54b5dc22c9f5', 'order-canceled');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-7dd6-7000-85c7-c1547a400391', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-7dd6-7000-85c7-c1547a400391', 'order-canceled');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-7eff-7000-abe3-3c6594a7c4b8', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-7eff-7000-abe3-3c6594a7c4b8', 'inventory-rejected');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-801c-7000-bf1b-39376939267f', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-801c-7000-bf1b-39376939267f', 'order-shipped');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-8141-7000-b848-55ffe883fea1', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-8141-7000-b848-55ffe883fea1', 'order-shipped');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-8251-7000-a22d-4f6d06f98d87', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2f23f-8251-7000-a22d-4f6d06f98d87', 'order-shipped');
INSERT INTO notification.schema_migrations VALUES ('event-receipts-1', '2027-01-07 22:22:49.615693+00');
INSERT INTO notification.schema_migrations VALUES ('event-receipts-2', '2027-01-07 22:22:49.615693+00');
INSERT INTO notification.schema_migrations VALUES ('event-receipts-3', '2027-01-07 22:22:49.615693+00');
INSERT INTO notification.schema_migrations VALUES ('retention-horizons-1', '2027-01-07 22:22:49.615693+00');
INSERT INTO notification.schema_migrations VALUES ('poison-messages-1', '2027-01-07 22:22:49.615693+00');
INSERT INTO notification.schema_migrations VALUES ('outbox-1', '2027-01-07 22:22:49.615693+00');
INSERT INTO notification.schema_migrations VALUES ('outbox-size-1', '2027-01-07 22:22:49.615693+00');
INSERT INTO notification.schema_migrations VALUES ('timers-1', '2027-01-07 22:22:49.615693+00');
INSERT INTO notification.schema_migrations VALUES ('timers-2', '2027-01-07 22:22:49.615693+00');
INSERT INTO notification.schema_migrations VALUES ('rate-limits-1', '2027-01-07 22:22:49.615693+00');
INSERT INTO notification.schema_migrations VALUES ('subscriptions-1', '2027-01-07 22:22:49.615693+00');
INSERT INTO notification.schema_migrations VALUES ('shared-servers-1', '2027-01-07 22:22:49.615693+00');
INSERT INTO notification.schema_migrations VALUES ('handler-leases-1', '2027-01-07 22:22:49.615693+00');
INSERT INTO notification.schema_migrations VALUES ('service-leases-1', '2027-01-07 22:22:49.615693+00');
INSERT INTO notification.schema_migrations VALUES ('notification-1', '2027-01-07 22:22:49.615693+00');
INSERT INTO notification.schema_migrations VALUES ('notification-2', '2027-01-07 22:22:49.615693+00');
INSERT INTO notification.schema_migrations VALUES ('notification-3', '2027-01-07 22:22:49.615693+00');
INSERT INTO notification.schema_migrations VALUES ('notification-4', '2027-01-07 22:22:49.615693+00');
INSERT INTO notification.schema_migrations VALUES ('notification-retention-1', '2027-01-07 22:22:49.615693+00');
INSERT INTO notification.schema_migrations VALUES ('notification-5', '2027-01-07 22:22:49.615693+00');
INSERT INTO notification.schema_migrations VALUES ('notification-6', '2027-01-07 22:22:49.615693+00');
INSERT INTO notification.schema_migrations VALUES ('notification-retention-2', '2027-01-07 22:22:49.615693+00');
INSERT INTO notification.schema_migrations VALUES ('notification-7', '2027-01-07 22:22:49.615693+00');
INSERT INTO notification.schema_migrations VALUES ('notification-8', '2027-01-07 22:22:49.615693+00');
INSERT INTO notification.schema_migrations VALUES ('notification-retention-3', '2027-01-07 22:22:49.615693+00');
INSERT INTO notification.schema_migrations VALUES ('database-id-1', '2027-01-07 22:22:49.615693+00');
INSERT INTO notification.service_leases VALUES ('notification', 'inventory.rejected', 1799360580434);
INSERT INTO notification.service_leases VALUES ('notification', 'order.canceled', 1799360580435);
INSERT INTO notification.service_leases VALUES ('notification', 'order.created', 1799360580435);
INSERT INTO notification.service_leases VALUES ('notification', 'order.reserved', 1799360580435);
INSERT INTO notification.service_leases VALUES ('notification', 'order.shipped', 1799360580435);
INSERT INTO notification.shared_servers VALUES ('file', 1799360578127, NULL, '');
ALTER TABLE ONLY notification.database_id
    ADD CONSTRAINT database_id_pkey PRIMARY KEY (one);
ALTER TABLE ONLY notification.event_receipts
    ADD CONSTRAINT event_receipts_pkey1 PRIMARY KEY (event_id);
ALTER TABLE ONLY notification.event_subscriptions
    ADD CONSTRAINT event_subscriptions_pkey PRIMARY KEY (type);
ALTER TABLE ONLY notification.event_timers
    ADD CONSTRAINT event_timers_pkey PRIMARY KEY (id);
ALTER TABLE ONLY notification.event_timers
    ADD CONSTRAINT event_timers_type_key_key UNIQUE (type, key);
ALTER TABLE ONLY notification.events
    ADD CONSTRAINT events_pkey PRIMARY KEY (id);
ALTER TABLE ONLY notification.handler_leases
    ADD CONSTRAINT handler_leases_pkey PRIMARY KEY (type);
ALTER TABLE ONLY notification.instances
    ADD CONSTRAINT instances_pkey PRIMARY KEY (id);
ALTER TABLE ONLY notification.notification_acceptances
    ADD CONSTRAINT notification_acceptances_pkey PRIMARY KEY (transport);
ALTER TABLE ONLY notification.notification_claims
    ADD CONSTRAINT notification_claims_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY notification.notification_closings
    ADD CONSTRAINT notification_closings_pkey PRIMARY KEY (order_id);
ALTER TABLE ONLY notification.notification_orders
    ADD CONSTRAINT notification_orders_pkey PRIMARY KEY (order_id, kind);
ALTER TABLE ONLY notification.notification_refusals
    ADD CONSTRAINT notification_refusals_pkey PRIMARY KEY (transport, recipient_hash);
ALTER TABLE ONLY notification.notification_resends
    ADD CONSTRAINT notification_resends_pkey PRIMARY KEY (id);
ALTER TABLE ONLY notification.notification_skips
    ADD CONSTRAINT notification_skips_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY notification.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY notification.possible_poison_messages
    ADD CONSTRAINT possible_poison_messages_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY notification.retention_horizons
    ADD CONSTRAINT retention_horizons_pkey PRIMARY KEY (kind);
ALTER TABLE ONLY notification.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (name);
ALTER TABLE ONLY notification.service_leases
    ADD CONSTRAINT service_leases_pkey PRIMARY KEY (service, type);
ALTER TABLE ONLY notification.shared_rate_limits
    ADD CONSTRAINT shared_rate_limits_pkey PRIMARY KEY (name);
ALTER TABLE ONLY notification.shared_servers
    ADD CONSTRAINT shared_servers_pkey PRIMARY KEY (name);
CREATE INDEX event_timers_by_subject ON notification.event_timers USING btree (subject);
CREATE INDEX event_timers_by_type ON notification.event_timers USING btree (type, send_ms);
