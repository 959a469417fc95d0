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
INSERT INTO fulfillment.database_id VALUES (1, '01a2f23f-623d-7000-b870-49bc690f6e55');
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-688f-7001-ad8b-3b2ea2c19c3d', 'done', 'Waiting for the payment until 2028-01-08T22:22:51.535Z', 1799360571584);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-688f-7fff-8f67-b24718aee620', 'done', 'Reserved', 1799360571656);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-6997-7001-84ff-9f6fcccd7326', 'done', 'Waiting for the payment until 2028-01-08T22:22:51.799Z', 1799360571840);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-6997-7fff-b663-6d3e2103bfc5', 'done', 'Reserved', 1799360571893);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-6a83-7000-aa4d-0244d7ba4ad6', 'done', 'Payment received', 1799360572076);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-6a96-7001-8c92-90d4ecdfe70e', 'done', 'Waiting for the payment until 2028-01-08T22:22:52.054Z', 1799360572096);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-6a96-7fff-8dbc-76e6a1ee3368', 'done', 'Reserved', 1799360572162);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-6b89-7000-b94c-cb4cdd984b6c', 'done', 'Payment received', 1799360572316);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-6ba4-7001-ac34-15c4f3fa82ec', 'done', 'Waiting for the payment until 2028-01-08T22:22:52.324Z', 1799360572352);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-6ba4-7fff-8d7a-a3ddc1b9a41e', 'done', 'Reserved', 1799360572420);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-6c9a-7000-a444-628edaad256d', 'done', 'Payment received', 1799360572585);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-6cac-7001-a053-3031451f9ddf', 'done', 'Waiting for the payment until 2028-01-08T22:22:52.588Z', 1799360572619);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-6cac-7fff-86b6-ba125f695af5', 'done', 'Reserved', 1799360572675);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-6d9a-7000-91d0-dba707934202', 'done', 'Payment received', 1799360572855);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-6da6-7001-9046-b712da29f19b', 'done', 'Waiting for the payment until 2028-01-08T22:22:52.838Z', 1799360572873);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-6da6-7fff-bcd6-add12727470b', 'done', 'Reserved', 1799360572921);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-6e95-7000-b550-7cccc83f33e4', 'done', 'Payment received', 1799360573099);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-6eaa-7000-aa81-eeeb6b05c0a6', 'done', 'Refund received', 1799360573123);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-6ec9-7001-8ff4-a0fa34223c91', 'done', 'Waiting for the payment until 2028-01-08T22:22:53.129Z', 1799360573160);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-6ec9-7fff-990f-0c907a3ccbcd', 'done', 'Reserved', 1799360573225);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-6fe0-7000-ad44-a7955d0ca44c', 'done', 'Payment received', 1799360573450);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-6ffa-7000-9f17-c931a2c6ce5c', 'done', 'Refund received', 1799360573456);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7011-7001-89db-10791ac123c8', 'done', 'Waiting for the payment until 2028-01-08T22:22:53.457Z', 1799360573490);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7011-7fff-88b2-a0fc3e6a465d', 'done', 'Reserved', 1799360573537);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-70fa-7000-a3e5-e2cd97b58f80', 'done', 'Payment received', 1799360573713);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7112-7000-864a-f565f6c07e6a', 'done', 'Waiting for the payment until 2028-01-08T22:22:53.713Z', 1799360573743);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7112-7fff-9fb3-009bef679e2e', 'done', 'Reserved', 1799360573811);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7203-7000-9099-74f76caf3c11', 'done', 'Payment received', 1799360573976);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-721c-7001-b781-0eb08912dca5', 'done', 'Waiting for the payment until 2028-01-08T22:22:53.980Z', 1799360574003);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-721c-7fff-869a-136db8cdb341', 'done', 'Reserved', 1799360574070);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7302-7000-9a5a-da8174b9fbd4', 'done', 'Payment received', 1799360574232);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-730c-7001-9cda-a10ff9b5bf84', 'done', 'Waiting for the payment until 2028-01-08T22:22:54.220Z', 1799360574267);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-730c-7fff-b961-2e4d235a05f1', 'done', 'Reserved', 1799360574344);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-73ff-7000-896f-030ef168d9e6', 'done', 'Payment received', 1799360574491);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7413-7001-bbad-5d0963826558', 'done', 'Waiting for the payment until 2028-01-08T22:22:54.483Z', 1799360574501);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7413-7fff-9030-bcdbae0e52b6', 'done', 'Reserved', 1799360574570);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-74f9-7000-b3a7-0297f77aac2b', 'done', 'Payment received', 1799360574739);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7514-7001-ac14-88069f2c8502', 'done', 'Waiting for the payment until 2028-01-08T22:22:54.740Z', 1799360574779);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7514-7fff-9a0c-a24a23c5c6ae', 'done', 'Reserved', 1799360574841);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7604-7000-8d2a-96c2f7c6f71c', 'done', 'Payment received', 1799360575010);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7619-7001-820d-9f6f56e4e698', 'done', 'Waiting for the payment until 2028-01-08T22:22:55.001Z', 1799360575042);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7619-7fff-836b-0b2c2cf88c20', 'done', 'Reserved', 1799360575092);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-770d-7000-81da-2044666808da', 'done', 'Payment received', 1799360575268);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7717-7001-beed-e1083aa5740e', 'done', 'Waiting for the payment until 2028-01-08T22:22:55.255Z', 1799360575290);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7717-7fff-949b-0961f5fd1e5a', 'done', 'Reserved', 1799360575354);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-780f-7000-9bb8-71aa8da2f056', 'done', 'Payment received', 1799360575532);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-781d-7001-a5c7-47ec75a07361', 'done', 'Waiting for the payment until 2028-01-08T22:22:55.517Z', 1799360575560);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-781d-7fff-8a57-14f60a15a2c4', 'done', 'Reserved', 1799360575606);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7926-7000-a746-d38bc817b312', 'done', 'Payment received', 1799360575801);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7935-7001-9b27-a3e4f27a891a', 'done', 'Waiting for the payment until 2028-01-08T22:22:55.797Z', 1799360575829);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7935-7fff-ad68-bad4b3bea6bf', 'done', 'Reserved', 1799360575907);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7a55-7000-9430-1b64a3c3e248', 'done', 'Payment received', 1799360576110);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7a61-7000-a1aa-188290bec0cd', 'done', 'Refund received', 1799360576132);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7a79-7001-a2fe-f4674a989e4d', 'done', 'Waiting for the payment until 2028-01-08T22:22:56.121Z', 1799360576167);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7a79-7fff-9306-cb620efd4e72', 'done', 'Reserved', 1799360576222);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7b70-7000-a413-5db1ba325379', 'done', 'Payment received', 1799360576441);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7b98-7000-8b18-c10fc07499e3', 'done', 'Refund received', 1799360576463);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7ba9-7001-ba15-6883f44a543a', 'done', 'Waiting for the payment until 2028-01-08T22:22:56.425Z', 1799360576471);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7ba9-7fff-b7ce-220c7c56a1a5', 'done', 'Reserved', 1799360576527);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7c8e-7000-af0f-2b53c5f1fec4', 'done', 'Payment received', 1799360576679);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7ca0-7000-a844-09fdfca350f1', 'done', 'Refund received', 1799360576698);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7cb7-7001-9ecc-51c8948b86f3', 'done', 'Waiting for the payment until 2028-01-08T22:22:56.695Z', 1799360576723);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7cb7-7fff-af6d-b05833cc95ee', 'done', 'Reserved', 1799360576771);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7db5-7000-aa0e-7f00915e9739', 'done', NULL, 1799360576975);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7dd6-7001-bfc6-9e6aa3ff3205', 'done', 'Waiting for the payment until 2028-01-08T22:22:56.982Z', 1799360576997);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7dd6-7fff-b572-9b3d0696b69e', 'done', 'Reserved', 1799360577063);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7ed6-7000-99a2-cffa65d997cc', 'done', 'Payment received', 1799360577258);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7eff-7001-bafc-52f63f84ae16', 'done', 'Waiting for the payment until 2028-01-08T22:22:57.279Z', 1799360577302);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-7eff-7be5-bbd9-90185e8fdfc7', 'done', NULL, 1799360577508);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-801c-7001-981b-674802d10e10', 'done', 'Waiting for the payment until 2028-01-08T22:22:57.564Z', 1799360577594);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-801c-7fff-92bc-66f717a677ce', 'done', 'Reserved', 1799360577652);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-810d-7000-b896-f5220d44cc68', 'done', 'Payment received', 1799360577821);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-8123-7000-8787-f699a6b42230', 'done', NULL, 1799360577851);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-8141-7001-be63-529cf0953998', 'done', 'Waiting for the payment until 2028-01-08T22:22:57.857Z', 1799360577878);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-8141-7fff-a29f-2d201ef7d85a', 'done', 'Reserved', 1799360577953);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-822f-7000-9ac5-d30055f32ec5', 'done', 'Payment received', 1799360578114);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-8241-7000-9a4e-058db94a308b', 'done', NULL, 1799360578131);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-8252-7000-bcfe-76c3939217fa', 'done', 'Waiting for the payment until 2028-01-08T22:22:58.130Z', 1799360578153);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-8252-7fff-8231-d4aebfcb4810', 'done', 'Reserved', 1799360578198);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-8340-7000-900b-636446602137', 'done', 'Payment received', 1799360578385);
INSERT INTO fulfillment.event_receipts VALUES ('01a2f23f-834a-7000-945d-f99028fd2fd4', 'done', NULL, 1799360578421);
INSERT INTO fulfillment.event_subscriptions VALUES ('fulfillment.booking', 1799360569983);
INSERT INTO fulfillment.event_subscriptions VALUES ('fulfillment.check', 1799360569983);
INSERT INTO fulfillment.event_subscriptions VALUES ('fulfillment.deadline', 1799360569983);
INSERT INTO fulfillment.event_subscriptions VALUES ('fulfillment.shipment', 1799360569983);
INSERT INTO fulfillment.event_subscriptions VALUES ('inventory.rejected', 1799360569983);
INSERT INTO fulfillment.event_subscriptions VALUES ('order.canceled', 1799360569983);
INSERT INTO fulfillment.event_subscriptions VALUES ('order.created', 1799360569983);
INSERT INTO fulfillment.event_subscriptions VALUES ('order.reserved', 1799360569983);
INSERT INTO fulfillment.event_subscriptions VALUES ('order.shipped', 1799360569983);
INSERT INTO fulfillment.event_subscriptions VALUES ('payment.completed', 1799360569983);
INSERT INTO fulfillment.event_subscriptions VALUES ('payment.refunded', 1799360569983);
INSERT INTO fulfillment.event_timers VALUES ('01aa4f16-f08f-7460-877b-76bedf230b9a', 'fulfillment.deadline', '01a2f23f-688f-7000-93af-09188477ca35', 1, '01a2f23f-688f-7000-93af-09188477ca35', NULL, '{"dueAt":"2028-01-08T22:22:51.535Z","orderID":"01a2f23f-688f-7000-93af-09188477ca35"}', 1830982971535, 1830982971535);
INSERT INTO fulfillment.fulfillments VALUES ('01a2f23f-688f-7000-93af-09188477ca35', 1, 0, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2f23f-6997-7000-b1a7-9dc50810e7ac', 1, 1, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2f23f-6a96-7000-b4c1-2cfb34c2655a', 1, 1, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2f23f-6ba4-7000-b2a0-5302083d6162', 1, 1, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2f23f-6cac-7000-9045-377f472b3317', 1, 1, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2f23f-6da6-7000-ad1b-017c71958ab1', 1, 1, 0, NULL, 0, '01a2f23f-6eaa-7000-aa81-eeeb6b05c0a6');
INSERT INTO fulfillment.fulfillments VALUES ('01a2f23f-6ec9-7000-a6a0-31d2f7d5b508', 1, 1, 0, NULL, 0, '01a2f23f-6ffa-7000-9f17-c931a2c6ce5c');
INSERT INTO fulfillment.fulfillments VALUES ('01a2f23f-7011-7000-ae11-38aedf8a3d92', 1, 1, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2f23f-7111-7000-9838-c49edf5bb111', 1, 1, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2f23f-721c-7000-b8c2-10fc671ac52e', 1, 1, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2f23f-730c-7000-ac06-291b8ea02c42', 1, 1, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2f23f-7413-7000-9859-78a61ece59e5', 1, 1, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2f23f-7514-7000-801d-b84c7edc3378', 1, 1, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2f23f-7619-7000-a60d-c9cd67477904', 1, 1, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2f23f-7717-7000-95c4-8dcf89ee5658', 1, 1, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2f23f-781d-7000-9b92-89e71da1eb6e', 1, 1, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2f23f-7935-7000-a4b1-f266df349ad5', 1, 1, 0, NULL, 0, '01a2f23f-7a61-7000-a1aa-188290bec0cd');
INSERT INTO fulfillment.fulfillments VALUES ('01a2f23f-7a79-7000-b6d6-69ee50e42dbf', 1, 1, 0, NULL, 0, '01a2f23f-7b98-7000-8b18-c10fc07499e3');
INSERT INTO fulfillment.fulfillments VALUES ('01a2f23f-7ba9-7000-9e6f-bc523805fc81', 1, 1, 0, NULL, 0, '01a2f23f-7ca0-7000-a844-09fdfca350f1');
INSERT INTO fulfillment.fulfillments VALUES ('01a2f23f-7cb7-7000-a23d-54b5dc22c9f5', 1, 0, 0, '01a2f23f-7db5-7000-aa0e-7f00915e9739', 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2f23f-7dd6-7000-85c7-c1547a400391', 1, 1, 0, '01a2f23f-7ee1-7000-8adb-f52ee1db806a', 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2f23f-7eff-7000-abe3-3c6594a7c4b8', 0, 0, 0, '01a2f23f-7eff-7be5-bbd9-90185e8fdfc7', 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2f23f-801c-7000-bf1b-39376939267f', 1, 1, 1, '01a2f23f-8123-7000-8787-f699a6b42230', 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2f23f-8141-7000-b848-55ffe883fea1', 1, 1, 1, '01a2f23f-8241-7000-9a4e-058db94a308b', 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2f23f-8251-7000-a22d-4f6d06f98d87', 1, 1, 1, '01a2f23f-834a-7000-945d-f99028fd2fd4', 0, NULL);
INSERT INTO fulfillment.handler_leases VALUES ('fulfillment.booking', 1799360580068);
INSERT INTO fulfillment.handler_leases VALUES ('fulfillment.check', 1799360580068);
INSERT INTO fulfillment.handler_leases VALUES ('fulfillment.deadline', 1799360580068);
INSERT INTO fulfillment.handler_leases VALUES ('fulfillment.shipment', 1799360580068);
INSERT INTO fulfillment.handler_leases VALUES ('inventory.rejected', 1799360580068);
INSERT INTO fulfillment.handler_leases VALUES ('order.canceled', 1799360580068);
INSERT INTO fulfillment.handler_leases VALUES ('order.created', 1799360580068);
INSERT INTO fulfillment.handler_leases VALUES ('order.reserved', 1799360580068);
INSERT INTO fulfillment.handler_leases VALUES ('order.shipped', 1799360580068);
INSERT INTO fulfillment.handler_leases VALUES ('payment.completed', 1799360580068);
INSERT INTO fulfillment.handler_leases VALUES ('payment.refunded', 1799360580068);
INSERT INTO fulfillment.schema_migrations VALUES ('event-receipts-1', '2027-01-07 22:22:49.56503+00');
INSERT INTO fulfillment.schema_migrations VALUES ('event-receipts-2', '2027-01-07 22:22:49.56503+00');
INSERT INTO fulfillment.schema_migrations VALUES ('event-receipts-3', '2027-01-07 22:22:49.56503+00');
INSERT INTO fulfillment.schema_migrations VALUES ('retention-horizons-1', '2027-01-07 22:22:49.56503+00');
INSERT INTO fulfillment.schema_migrations VALUES ('poison-messages-1', '2027-01-07 22:22:49.56503+00');
INSERT INTO fulfillment.schema_migrations VALUES ('outbox-1', '2027-01-07 22:22:49.56503+00');
INSERT INTO fulfillment.schema_migrations VALUES ('outbox-size-1', '2027-01-07 22:22:49.56503+00');
INSERT INTO fulfillment.schema_migrations VALUES ('timers-1', '2027-01-07 22:22:49.56503+00');
INSERT INTO fulfillment.schema_migrations VALUES ('timers-2', '2027-01-07 22:22:49.56503+00');
INSERT INTO fulfillment.schema_migrations VALUES ('rate-limits-1', '2027-01-07 22:22:49.56503+00');
INSERT INTO fulfillment.schema_migrations VALUES ('subscriptions-1', '2027-01-07 22:22:49.56503+00');
INSERT INTO fulfillment.schema_migrations VALUES ('shared-servers-1', '2027-01-07 22:22:49.56503+00');
INSERT INTO fulfillment.schema_migrations VALUES ('handler-leases-1', '2027-01-07 22:22:49.56503+00');
INSERT INTO fulfillment.schema_migrations VALUES ('service-leases-1', '2027-01-07 22:22:49.56503+00');
INSERT INTO fulfillment.schema_migrations VALUES ('fulfillment-1', '2027-01-07 22:22:49.56503+00');
INSERT INTO fulfillment.schema_migrations VALUES ('fulfillment-2', '2027-01-07 22:22:49.56503+00');
INSERT INTO fulfillment.schema_migrations VALUES ('fulfillment-3', '2027-01-07 22:22:49.56503+00');
INSERT INTO fulfillment.schema_migrations VALUES ('database-id-1', '2027-01-07 22:22:49.56503+00');
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'fulfillment.booking', 1799360580068);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'fulfillment.check', 1799360580068);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'fulfillment.deadline', 1799360580068);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'fulfillment.shipment', 1799360580068);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'inventory.rejected', 1799360580068);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'order.canceled', 1799360580068);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'order.created', 1799360580068);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'order.reserved', 1799360580068);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'order.shipped', 1799360580068);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'payment.completed', 1799360580068);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'payment.refunded', 1799360580068);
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
