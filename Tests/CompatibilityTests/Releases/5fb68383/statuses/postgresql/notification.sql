SELECT pg_catalog.set_config('search_path', '', false);
CREATE SCHEMA notification;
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
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-219e-7001-acf7-198e58a4eddd', 'done', 'Email written to the maildir', 1799099851186);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-219e-7fff-8b17-b8f68f3f158b', 'done', 'No message: the confirmation follows order.created', 1799099851211);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-2274-7001-a179-c1312820abae', 'done', 'Email written to the maildir', 1799099851392);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-2274-7fff-b1d4-c166d29f2001', 'done', 'No message: the confirmation follows order.created', 1799099851419);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-234f-7001-ab20-f6faf896e3ca', 'done', 'Email written to the maildir', 1799099851626);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-234f-7fff-9fed-9f33e2a76f85', 'done', 'No message: the confirmation follows order.created', 1799099851651);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-2442-7001-8ae8-4cd069cee22f', 'done', 'Email written to the maildir', 1799099851859);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-2442-7fff-aeed-377fdf7d7955', 'done', 'No message: the confirmation follows order.created', 1799099851885);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-2521-7001-8ebf-727766caaf43', 'done', 'Email written to the maildir', 1799099852081);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-2521-7fff-a834-1371cd563bda', 'done', 'No message: the confirmation follows order.created', 1799099852106);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-25f9-7001-adab-bd5780d290f2', 'done', 'Email written to the maildir', 1799099852297);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-25f9-7fff-8b1e-14891a28196e', 'done', 'No message: the confirmation follows order.created', 1799099852321);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-26da-7001-8d90-7514eefbc4ac', 'done', 'Email written to the maildir', 1799099852520);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-26da-7fff-938a-3b21ebee0f83', 'done', 'No message: the confirmation follows order.created', 1799099852543);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-27b9-7001-9c79-3e01a95551ff', 'done', 'Email written to the maildir', 1799099852742);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-27b9-7fff-bf76-588850317d0c', 'done', 'No message: the confirmation follows order.created', 1799099852766);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-2892-7001-aff7-9a3107cad6f7', 'done', 'Email written to the maildir', 1799099852965);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-2892-7fff-a505-0ec31340a283', 'done', 'No message: the confirmation follows order.created', 1799099852994);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-296b-7001-93bc-0fb60d9300bd', 'done', 'Email written to the maildir', 1799099853178);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-296b-7fff-938c-67c876b60d6c', 'done', 'No message: the confirmation follows order.created', 1799099853204);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-2a46-7001-8980-e369a17806ef', 'done', 'Email written to the maildir', 1799099853395);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-2a46-7fff-bc2c-9aee48aa0fb2', 'done', 'No message: the confirmation follows order.created', 1799099853418);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-2b21-7001-8e0e-bd46b7f1dfe0', 'done', 'Email written to the maildir', 1799099853615);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-2b21-7fff-a83c-2499fac64206', 'done', 'No message: the confirmation follows order.created', 1799099853639);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-2bfd-7001-a97e-b4e0cbf1c343', 'done', 'Email written to the maildir', 1799099853834);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-2bfd-7fff-94f2-1bcb0c3c8770', 'done', 'No message: the confirmation follows order.created', 1799099853859);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-2cd8-7001-b3f6-0e5d462bd8a0', 'done', 'Email written to the maildir', 1799099854052);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-2cd8-7fff-92fc-0980cbfd7504', 'done', 'No message: the confirmation follows order.created', 1799099854077);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-2db4-7001-90b2-0372c04e4c24', 'done', 'Email written to the maildir', 1799099854273);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-2db4-7fff-81a5-8597315264ab', 'done', 'No message: the confirmation follows order.created', 1799099854298);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-2e91-7001-ac25-f4822ccff431', 'done', 'Email written to the maildir', 1799099854499);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-2e91-7fff-8b37-9b356e177c1b', 'done', 'No message: the confirmation follows order.created', 1799099854521);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-2f6e-7001-8990-3a0f86425502', 'done', 'Email written to the maildir', 1799099854714);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-2f6e-7fff-8db7-9c694e41ed70', 'done', 'No message: the confirmation follows order.created', 1799099854741);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-304d-7001-81ec-9e5a6611d37a', 'done', 'Email written to the maildir', 1799099854938);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-304d-7fff-b9f6-86a453b70f00', 'done', 'No message: the confirmation follows order.created', 1799099854960);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-312d-7001-8188-90cebba661d5', 'done', 'Email written to the maildir', 1799099855162);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-312d-7fff-8efa-462b1d660e47', 'done', 'No message: the confirmation follows order.created', 1799099855188);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-320e-7001-b6ea-cb5d86e6401c', 'done', 'Email written to the maildir', 1799099855386);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-320e-7fff-b9e0-06d69bb15b5e', 'done', 'No message: the confirmation follows order.created', 1799099855411);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-32e6-7000-8809-d7ccae8be50b', 'done', 'Email written to the maildir', 1799099855606);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-32ec-7001-98ee-26224c0b4e30', 'done', 'Email written to the maildir', 1799099855609);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-32ec-7fff-ba18-f392d325c089', 'done', 'No message: the confirmation follows order.created', 1799099855626);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-33c4-7000-9364-c7c09ca6cd5c', 'done', 'Email written to the maildir', 1799099855840);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-33cd-7001-9c41-87dbc8165fd2', 'done', 'Email written to the maildir', 1799099855844);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-33cd-7a7c-822c-d762c06dd9a8', 'done', 'Email written to the maildir', 1799099855857);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-34a4-7001-a669-cd0e36c68781', 'done', 'Email written to the maildir', 1799099856050);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-34a4-7fff-80ee-5724c9fe5632', 'done', 'No message: the confirmation follows order.created', 1799099856072);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-357c-7000-8c7f-811c0f40ef07', 'done', 'Email written to the maildir', 1799099856267);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-3587-7001-bdb9-b6b33d9a8709', 'done', 'Email written to the maildir', 1799099856275);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-3587-7fff-af27-2880ce2426be', 'done', 'No message: the confirmation follows order.created', 1799099856291);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-365e-7000-878b-224652a3f075', 'done', 'Email written to the maildir', 1799099856493);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-3667-7001-82bb-4b38fb6af3c2', 'done', 'Email written to the maildir', 1799099856498);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-3667-7fff-af76-b91859c5660a', 'done', 'No message: the confirmation follows order.created', 1799099856512);
INSERT INTO notification.event_receipts VALUES ('01a2e2b5-373e-7000-a486-3ba5bd5a425f', 'done', 'Email written to the maildir', 1799099856720);
INSERT INTO notification.event_subscriptions VALUES ('inventory.rejected', 1799099850650);
INSERT INTO notification.event_subscriptions VALUES ('order.canceled', 1799099850650);
INSERT INTO notification.event_subscriptions VALUES ('order.created', 1799099850650);
INSERT INTO notification.event_subscriptions VALUES ('order.reserved', 1799099850650);
INSERT INTO notification.event_subscriptions VALUES ('order.shipped', 1799099850650);
INSERT INTO notification.handler_leases VALUES ('inventory.rejected', 1799099850678);
INSERT INTO notification.handler_leases VALUES ('order.canceled', 1799099850679);
INSERT INTO notification.handler_leases VALUES ('order.created', 1799099850679);
INSERT INTO notification.handler_leases VALUES ('order.reserved', 1799099850679);
INSERT INTO notification.handler_leases VALUES ('order.shipped', 1799099850679);
INSERT INTO notification.notification_closings VALUES ('01a2e2b5-320e-7000-9043-5a61985660a4', '01a2e2b5-32e6-7000-8809-d7ccae8be50b');
INSERT INTO notification.notification_closings VALUES ('01a2e2b5-32ec-7000-b056-ba15a03cf33c', '01a2e2b5-33c4-7000-9364-c7c09ca6cd5c');
INSERT INTO notification.notification_closings VALUES ('01a2e2b5-33cd-7000-9291-f6e89059e5b1', '01a2e2b5-33cd-7a7c-822c-d762c06dd9a8');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-219e-7000-9206-3e19579134ec', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-2274-7000-82a3-42f15bb971fe', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-234f-7000-9ba2-8e441797b7a8', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-2442-7000-9e49-ad48689438b8', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-2521-7000-88ca-afbaf1e2a195', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-25f9-7000-b33d-3fdc6ce16d9f', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-26da-7000-a7d8-7dbf4d0f13c8', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-27b9-7000-9190-526c4c99392d', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-2892-7000-b5d2-0e968ac9ae79', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-296b-7000-9943-783bbdb38add', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-2a46-7000-9698-5721944b2918', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-2b21-7000-8598-214ffc5d57d8', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-2bfd-7000-b3e4-644bad70f89f', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-2cd8-7000-8d37-614eee330730', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-2db4-7000-a9dd-6b4998b3688d', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-2e91-7000-a6bb-d5a2a3821bb7', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-2f6e-7000-bbe3-03fc0e3d8238', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-304d-7000-a82e-3a9e41babdfc', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-312d-7000-97f9-84272e63b957', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-320e-7000-9043-5a61985660a4', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-320e-7000-9043-5a61985660a4', 'order-canceled');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-32ec-7000-b056-ba15a03cf33c', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-32ec-7000-b056-ba15a03cf33c', 'order-canceled');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-33cd-7000-9291-f6e89059e5b1', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-33cd-7000-9291-f6e89059e5b1', 'inventory-rejected');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-34a4-7000-bacc-6548f004527d', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-34a4-7000-bacc-6548f004527d', 'order-shipped');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-3587-7000-a38c-9c42c0384267', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-3587-7000-a38c-9c42c0384267', 'order-shipped');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-3667-7000-8f24-f7e223baa6ad', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2e2b5-3667-7000-8f24-f7e223baa6ad', 'order-shipped');
INSERT INTO notification.schema_migrations VALUES ('event-receipts-1', '2027-01-04 21:57:30.459366+00');
INSERT INTO notification.schema_migrations VALUES ('event-receipts-2', '2027-01-04 21:57:30.459366+00');
INSERT INTO notification.schema_migrations VALUES ('event-receipts-3', '2027-01-04 21:57:30.459366+00');
INSERT INTO notification.schema_migrations VALUES ('retention-horizons-1', '2027-01-04 21:57:30.459366+00');
INSERT INTO notification.schema_migrations VALUES ('poison-messages-1', '2027-01-04 21:57:30.459366+00');
INSERT INTO notification.schema_migrations VALUES ('outbox-1', '2027-01-04 21:57:30.459366+00');
INSERT INTO notification.schema_migrations VALUES ('outbox-size-1', '2027-01-04 21:57:30.459366+00');
INSERT INTO notification.schema_migrations VALUES ('timers-1', '2027-01-04 21:57:30.459366+00');
INSERT INTO notification.schema_migrations VALUES ('timers-2', '2027-01-04 21:57:30.459366+00');
INSERT INTO notification.schema_migrations VALUES ('rate-limits-1', '2027-01-04 21:57:30.459366+00');
INSERT INTO notification.schema_migrations VALUES ('subscriptions-1', '2027-01-04 21:57:30.459366+00');
INSERT INTO notification.schema_migrations VALUES ('shared-servers-1', '2027-01-04 21:57:30.459366+00');
INSERT INTO notification.schema_migrations VALUES ('handler-leases-1', '2027-01-04 21:57:30.459366+00');
INSERT INTO notification.schema_migrations VALUES ('service-leases-1', '2027-01-04 21:57:30.459366+00');
INSERT INTO notification.schema_migrations VALUES ('notification-1', '2027-01-04 21:57:30.459366+00');
INSERT INTO notification.schema_migrations VALUES ('notification-2', '2027-01-04 21:57:30.459366+00');
INSERT INTO notification.schema_migrations VALUES ('notification-3', '2027-01-04 21:57:30.459366+00');
INSERT INTO notification.schema_migrations VALUES ('notification-4', '2027-01-04 21:57:30.459366+00');
INSERT INTO notification.schema_migrations VALUES ('notification-retention-1', '2027-01-04 21:57:30.459366+00');
INSERT INTO notification.schema_migrations VALUES ('notification-5', '2027-01-04 21:57:30.459366+00');
INSERT INTO notification.schema_migrations VALUES ('notification-6', '2027-01-04 21:57:30.459366+00');
INSERT INTO notification.schema_migrations VALUES ('notification-retention-2', '2027-01-04 21:57:30.459366+00');
INSERT INTO notification.schema_migrations VALUES ('notification-7', '2027-01-04 21:57:30.459366+00');
INSERT INTO notification.schema_migrations VALUES ('notification-8', '2027-01-04 21:57:30.459366+00');
INSERT INTO notification.schema_migrations VALUES ('notification-retention-3', '2027-01-04 21:57:30.459366+00');
INSERT INTO notification.service_leases VALUES ('notification', 'inventory.rejected', 1799099850679);
INSERT INTO notification.service_leases VALUES ('notification', 'order.canceled', 1799099850679);
INSERT INTO notification.service_leases VALUES ('notification', 'order.created', 1799099850679);
INSERT INTO notification.service_leases VALUES ('notification', 'order.reserved', 1799099850679);
INSERT INTO notification.service_leases VALUES ('notification', 'order.shipped', 1799099850679);
INSERT INTO notification.shared_servers VALUES ('file', 1799099856712, NULL, '');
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
