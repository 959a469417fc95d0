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
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-219e-7001-acf7-198e58a4eddd', 'done', 'Waiting for the payment until 2028-01-05T21:57:31.166Z', 1799099851182);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-219e-7fff-8b17-b8f68f3f158b', 'done', 'Reserved', 1799099851211);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2274-7001-a179-c1312820abae', 'done', 'Waiting for the payment until 2028-01-05T21:57:31.380Z', 1799099851385);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2274-7fff-b1d4-c166d29f2001', 'done', 'Reserved', 1799099851420);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-234a-7000-8b20-199ebfaf2c9c', 'done', 'Payment received', 1799099851606);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-234f-7001-ab20-f6faf896e3ca', 'done', 'Waiting for the payment until 2028-01-05T21:57:31.599Z', 1799099851620);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-234f-7fff-9fed-9f33e2a76f85', 'done', 'Reserved', 1799099851652);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2435-7000-a213-f40545dc2742', 'done', 'Payment received', 1799099851841);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2442-7001-8ae8-4cd069cee22f', 'done', 'Waiting for the payment until 2028-01-05T21:57:31.842Z', 1799099851848);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2442-7fff-aeed-377fdf7d7955', 'done', 'Reserved', 1799099851886);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-251d-7000-8ef0-19c950dcd87a', 'done', 'Payment received', 1799099852070);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2521-7001-8ebf-727766caaf43', 'done', 'Waiting for the payment until 2028-01-05T21:57:32.065Z', 1799099852077);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2521-7fff-a834-1371cd563bda', 'done', 'Reserved', 1799099852108);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-25f6-7000-bf7c-13ba776da42b', 'done', 'Payment received', 1799099852285);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-25f9-7001-adab-bd5780d290f2', 'done', 'Waiting for the payment until 2028-01-05T21:57:32.281Z', 1799099852291);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-25f9-7fff-8b1e-14891a28196e', 'done', 'Reserved', 1799099852321);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-26d0-7000-a15f-27bc322547a3', 'done', 'Payment received', 1799099852502);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-26d5-7000-8eaf-25df223f2df9', 'done', 'Refund received', 1799099852508);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-26da-7001-8d90-7514eefbc4ac', 'done', 'Waiting for the payment until 2028-01-05T21:57:32.506Z', 1799099852511);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-26da-7fff-938a-3b21ebee0f83', 'done', 'Reserved', 1799099852543);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-27ad-7000-b649-c2ada09d219b', 'done', 'Payment received', 1799099852726);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-27b2-7000-b125-c322840bf54e', 'done', 'Refund received', 1799099852731);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-27b9-7001-9c79-3e01a95551ff', 'done', 'Waiting for the payment until 2028-01-05T21:57:32.729Z', 1799099852739);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-27b9-7fff-bf76-588850317d0c', 'done', 'Reserved', 1799099852767);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-288d-7000-9269-6b5a21eed18c', 'done', 'Payment received', 1799099852951);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2892-7001-aff7-9a3107cad6f7', 'done', 'Waiting for the payment until 2028-01-05T21:57:32.946Z', 1799099852961);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2892-7fff-a505-0ec31340a283', 'done', 'Reserved', 1799099852995);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2967-7000-87d4-68832c72dc0c', 'done', 'Payment received', 1799099853168);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-296b-7001-93bc-0fb60d9300bd', 'done', 'Waiting for the payment until 2028-01-05T21:57:33.163Z', 1799099853174);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-296b-7fff-938c-67c876b60d6c', 'done', 'Reserved', 1799099853203);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2a40-7000-a0bd-3f59ce00edc1', 'done', 'Payment received', 1799099853383);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2a46-7001-8980-e369a17806ef', 'done', 'Waiting for the payment until 2028-01-05T21:57:33.382Z', 1799099853391);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2a46-7fff-bc2c-9aee48aa0fb2', 'done', 'Reserved', 1799099853421);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2b1c-7000-aa0a-1a48a667263d', 'done', 'Payment received', 1799099853604);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2b21-7001-8e0e-bd46b7f1dfe0', 'done', 'Waiting for the payment until 2028-01-05T21:57:33.601Z', 1799099853610);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2b21-7fff-a83c-2499fac64206', 'done', 'Reserved', 1799099853637);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2bf9-7000-b606-b27e06580697', 'done', 'Payment received', 1799099853824);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2bfd-7001-a97e-b4e0cbf1c343', 'done', 'Waiting for the payment until 2028-01-05T21:57:33.821Z', 1799099853831);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2bfd-7fff-94f2-1bcb0c3c8770', 'done', 'Reserved', 1799099853860);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2cd3-7000-9a2a-c68a4ea57285', 'done', 'Payment received', 1799099854044);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2cd8-7001-b3f6-0e5d462bd8a0', 'done', 'Waiting for the payment until 2028-01-05T21:57:34.040Z', 1799099854050);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2cd8-7fff-92fc-0980cbfd7504', 'done', 'Reserved', 1799099854079);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2daf-7000-ba68-fc0380426f4a', 'done', 'Payment received', 1799099854263);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2db4-7001-90b2-0372c04e4c24', 'done', 'Waiting for the payment until 2028-01-05T21:57:34.260Z', 1799099854268);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2db4-7fff-81a5-8597315264ab', 'done', 'Reserved', 1799099854298);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2e8c-7000-802f-04b4f5e3f57d', 'done', 'Payment received', 1799099854484);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2e91-7001-ac25-f4822ccff431', 'done', 'Waiting for the payment until 2028-01-05T21:57:34.481Z', 1799099854493);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2e91-7fff-8b37-9b356e177c1b', 'done', 'Reserved', 1799099854522);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2f69-7000-93b3-cbd2f611cc28', 'done', 'Payment received', 1799099854704);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2f6e-7001-8990-3a0f86425502', 'done', 'Waiting for the payment until 2028-01-05T21:57:34.702Z', 1799099854711);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-2f6e-7fff-8db7-9c694e41ed70', 'done', 'Reserved', 1799099854740);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-3042-7000-972e-d0844d654670', 'done', 'Payment received', 1799099854923);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-3046-7000-b3aa-f391c013c310', 'done', 'Refund received', 1799099854927);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-304d-7001-81ec-9e5a6611d37a', 'done', 'Waiting for the payment until 2028-01-05T21:57:34.925Z', 1799099854935);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-304d-7fff-b9f6-86a453b70f00', 'done', 'Reserved', 1799099854961);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-3120-7000-9e53-18566ab7ea8a', 'done', 'Payment received', 1799099855144);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-3124-7000-867c-b50177ad9a5d', 'done', 'Refund received', 1799099855148);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-312d-7001-8188-90cebba661d5', 'done', 'Waiting for the payment until 2028-01-05T21:57:35.149Z', 1799099855160);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-312d-7fff-8efa-462b1d660e47', 'done', 'Reserved', 1799099855189);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-3202-7000-97ae-fd2e5075fe76', 'done', 'Payment received', 1799099855372);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-3207-7000-8dc9-c6ed5dbfc4f1', 'done', 'Refund received', 1799099855377);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-320e-7001-b6ea-cb5d86e6401c', 'done', 'Waiting for the payment until 2028-01-05T21:57:35.374Z', 1799099855383);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-320e-7fff-b9e0-06d69bb15b5e', 'done', 'Reserved', 1799099855409);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-32e6-7000-8809-d7ccae8be50b', 'done', NULL, 1799099855596);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-32ec-7001-98ee-26224c0b4e30', 'done', 'Waiting for the payment until 2028-01-05T21:57:35.596Z', 1799099855606);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-32ec-7fff-ba18-f392d325c089', 'done', 'Reserved', 1799099855626);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-33bf-7000-ac4c-dae2fff8fb87', 'done', 'Payment received', 1799099855814);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-33cd-7001-9c41-87dbc8165fd2', 'done', 'Waiting for the payment until 2028-01-05T21:57:35.821Z', 1799099855828);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-33cd-7a7c-822c-d762c06dd9a8', 'done', NULL, 1799099855854);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-34a4-7001-a669-cd0e36c68781', 'done', 'Waiting for the payment until 2028-01-05T21:57:36.036Z', 1799099856045);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-34a4-7fff-80ee-5724c9fe5632', 'done', 'Reserved', 1799099856073);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-3577-7000-9ebd-7ad29c6fbd37', 'done', 'Payment received', 1799099856259);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-357c-7000-8c7f-811c0f40ef07', 'done', NULL, 1799099856265);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-3587-7001-bdb9-b6b33d9a8709', 'done', 'Waiting for the payment until 2028-01-05T21:57:36.263Z', 1799099856270);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-3587-7fff-af27-2880ce2426be', 'done', 'Reserved', 1799099856290);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-365a-7000-a732-e10d8a660e17', 'done', 'Payment received', 1799099856481);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-365e-7000-878b-224652a3f075', 'done', NULL, 1799099856487);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-3667-7001-82bb-4b38fb6af3c2', 'done', 'Waiting for the payment until 2028-01-05T21:57:36.487Z', 1799099856492);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-3667-7fff-af76-b91859c5660a', 'done', 'Reserved', 1799099856511);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-373a-7000-abcc-66e21e780c9c', 'done', 'Payment received', 1799099856705);
INSERT INTO fulfillment.event_receipts VALUES ('01a2e2b5-373e-7000-a486-3ba5bd5a425f', 'done', NULL, 1799099856715);
INSERT INTO fulfillment.event_subscriptions VALUES ('fulfillment.booking', 1799099850555);
INSERT INTO fulfillment.event_subscriptions VALUES ('fulfillment.check', 1799099850555);
INSERT INTO fulfillment.event_subscriptions VALUES ('fulfillment.deadline', 1799099850555);
INSERT INTO fulfillment.event_subscriptions VALUES ('fulfillment.shipment', 1799099850555);
INSERT INTO fulfillment.event_subscriptions VALUES ('inventory.rejected', 1799099850555);
INSERT INTO fulfillment.event_subscriptions VALUES ('order.canceled', 1799099850555);
INSERT INTO fulfillment.event_subscriptions VALUES ('order.created', 1799099850555);
INSERT INTO fulfillment.event_subscriptions VALUES ('order.reserved', 1799099850555);
INSERT INTO fulfillment.event_subscriptions VALUES ('order.shipped', 1799099850555);
INSERT INTO fulfillment.event_subscriptions VALUES ('payment.completed', 1799099850555);
INSERT INTO fulfillment.event_subscriptions VALUES ('payment.refunded', 1799099850555);
INSERT INTO fulfillment.event_timers VALUES ('01aa3f8c-a99e-7272-bb2b-3d146650ac2e', 'fulfillment.deadline', '01a2e2b5-219e-7000-9206-3e19579134ec', 1, '01a2e2b5-219e-7000-9206-3e19579134ec', NULL, '{"dueAt":"2028-01-05T21:57:31.166Z","orderID":"01a2e2b5-219e-7000-9206-3e19579134ec"}', 1830722251166, 1830722251166);
INSERT INTO fulfillment.fulfillments VALUES ('01a2e2b5-219e-7000-9206-3e19579134ec', 1, 0, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2e2b5-2274-7000-82a3-42f15bb971fe', 1, 1, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2e2b5-234f-7000-9ba2-8e441797b7a8', 1, 1, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2e2b5-2442-7000-9e49-ad48689438b8', 1, 1, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2e2b5-2521-7000-88ca-afbaf1e2a195', 1, 1, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2e2b5-25f9-7000-b33d-3fdc6ce16d9f', 1, 1, 0, NULL, 0, '01a2e2b5-26d5-7000-8eaf-25df223f2df9');
INSERT INTO fulfillment.fulfillments VALUES ('01a2e2b5-26da-7000-a7d8-7dbf4d0f13c8', 1, 1, 0, NULL, 0, '01a2e2b5-27b2-7000-b125-c322840bf54e');
INSERT INTO fulfillment.fulfillments VALUES ('01a2e2b5-27b9-7000-9190-526c4c99392d', 1, 1, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2e2b5-2892-7000-b5d2-0e968ac9ae79', 1, 1, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2e2b5-296b-7000-9943-783bbdb38add', 1, 1, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2e2b5-2a46-7000-9698-5721944b2918', 1, 1, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2e2b5-2b21-7000-8598-214ffc5d57d8', 1, 1, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2e2b5-2bfd-7000-b3e4-644bad70f89f', 1, 1, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2e2b5-2cd8-7000-8d37-614eee330730', 1, 1, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2e2b5-2db4-7000-a9dd-6b4998b3688d', 1, 1, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2e2b5-2e91-7000-a6bb-d5a2a3821bb7', 1, 1, 0, NULL, 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2e2b5-2f6e-7000-bbe3-03fc0e3d8238', 1, 1, 0, NULL, 0, '01a2e2b5-3046-7000-b3aa-f391c013c310');
INSERT INTO fulfillment.fulfillments VALUES ('01a2e2b5-304d-7000-a82e-3a9e41babdfc', 1, 1, 0, NULL, 0, '01a2e2b5-3124-7000-867c-b50177ad9a5d');
INSERT INTO fulfillment.fulfillments VALUES ('01a2e2b5-312d-7000-97f9-84272e63b957', 1, 1, 0, NULL, 0, '01a2e2b5-3207-7000-8dc9-c6ed5dbfc4f1');
INSERT INTO fulfillment.fulfillments VALUES ('01a2e2b5-320e-7000-9043-5a61985660a4', 1, 0, 0, '01a2e2b5-32e6-7000-8809-d7ccae8be50b', 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2e2b5-32ec-7000-b056-ba15a03cf33c', 1, 1, 0, '01a2e2b5-33c4-7000-9364-c7c09ca6cd5c', 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2e2b5-33cd-7000-9291-f6e89059e5b1', 0, 0, 0, '01a2e2b5-33cd-7a7c-822c-d762c06dd9a8', 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2e2b5-34a4-7000-bacc-6548f004527d', 1, 1, 1, '01a2e2b5-357c-7000-8c7f-811c0f40ef07', 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2e2b5-3587-7000-a38c-9c42c0384267', 1, 1, 1, '01a2e2b5-365e-7000-878b-224652a3f075', 0, NULL);
INSERT INTO fulfillment.fulfillments VALUES ('01a2e2b5-3667-7000-8f24-f7e223baa6ad', 1, 1, 1, '01a2e2b5-373e-7000-a486-3ba5bd5a425f', 0, NULL);
INSERT INTO fulfillment.handler_leases VALUES ('fulfillment.booking', 1799099850567);
INSERT INTO fulfillment.handler_leases VALUES ('fulfillment.check', 1799099850568);
INSERT INTO fulfillment.handler_leases VALUES ('fulfillment.deadline', 1799099850568);
INSERT INTO fulfillment.handler_leases VALUES ('fulfillment.shipment', 1799099850568);
INSERT INTO fulfillment.handler_leases VALUES ('inventory.rejected', 1799099850568);
INSERT INTO fulfillment.handler_leases VALUES ('order.canceled', 1799099850568);
INSERT INTO fulfillment.handler_leases VALUES ('order.created', 1799099850568);
INSERT INTO fulfillment.handler_leases VALUES ('order.reserved', 1799099850568);
INSERT INTO fulfillment.handler_leases VALUES ('order.shipped', 1799099850568);
INSERT INTO fulfillment.handler_leases VALUES ('payment.completed', 1799099850568);
INSERT INTO fulfillment.handler_leases VALUES ('payment.refunded', 1799099850568);
INSERT INTO fulfillment.schema_migrations VALUES ('event-receipts-1', '2027-01-04 21:57:30.462089+00');
INSERT INTO fulfillment.schema_migrations VALUES ('event-receipts-2', '2027-01-04 21:57:30.462089+00');
INSERT INTO fulfillment.schema_migrations VALUES ('event-receipts-3', '2027-01-04 21:57:30.462089+00');
INSERT INTO fulfillment.schema_migrations VALUES ('retention-horizons-1', '2027-01-04 21:57:30.462089+00');
INSERT INTO fulfillment.schema_migrations VALUES ('poison-messages-1', '2027-01-04 21:57:30.462089+00');
INSERT INTO fulfillment.schema_migrations VALUES ('outbox-1', '2027-01-04 21:57:30.462089+00');
INSERT INTO fulfillment.schema_migrations VALUES ('outbox-size-1', '2027-01-04 21:57:30.462089+00');
INSERT INTO fulfillment.schema_migrations VALUES ('timers-1', '2027-01-04 21:57:30.462089+00');
INSERT INTO fulfillment.schema_migrations VALUES ('timers-2', '2027-01-04 21:57:30.462089+00');
INSERT INTO fulfillment.schema_migrations VALUES ('rate-limits-1', '2027-01-04 21:57:30.462089+00');
INSERT INTO fulfillment.schema_migrations VALUES ('subscriptions-1', '2027-01-04 21:57:30.462089+00');
INSERT INTO fulfillment.schema_migrations VALUES ('shared-servers-1', '2027-01-04 21:57:30.462089+00');
INSERT INTO fulfillment.schema_migrations VALUES ('handler-leases-1', '2027-01-04 21:57:30.462089+00');
INSERT INTO fulfillment.schema_migrations VALUES ('service-leases-1', '2027-01-04 21:57:30.462089+00');
INSERT INTO fulfillment.schema_migrations VALUES ('fulfillment-1', '2027-01-04 21:57:30.462089+00');
INSERT INTO fulfillment.schema_migrations VALUES ('fulfillment-2', '2027-01-04 21:57:30.462089+00');
INSERT INTO fulfillment.schema_migrations VALUES ('fulfillment-3', '2027-01-04 21:57:30.462089+00');
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'fulfillment.booking', 1799099850568);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'fulfillment.check', 1799099850568);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'fulfillment.deadline', 1799099850568);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'fulfillment.shipment', 1799099850568);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'inventory.rejected', 1799099850568);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'order.canceled', 1799099850568);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'order.created', 1799099850568);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'order.reserved', 1799099850568);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'order.shipped', 1799099850568);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'payment.completed', 1799099850568);
INSERT INTO fulfillment.service_leases VALUES ('fulfillment', 'payment.refunded', 1799099850568);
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
