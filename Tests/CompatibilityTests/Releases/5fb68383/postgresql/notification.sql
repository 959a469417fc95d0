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
INSERT INTO notification.event_receipts VALUES ('01a2e2b4-556f-7001-8c39-9860a8c7f946', 'done', 'Email written to the maildir', 1799099798914);
INSERT INTO notification.event_receipts VALUES ('01a2e2b4-5645-7001-881a-ec64f7806002', 'done', 'Email written to the maildir', 1799099799121);
INSERT INTO notification.event_receipts VALUES ('01a2e2b4-5717-7001-9de1-75480a3874ee', 'done', 'Email written to the maildir', 1799099799332);
INSERT INTO notification.event_receipts VALUES ('01a2e2b4-5717-7f29-98e5-037475be42cb', 'done', 'Email written to the maildir', 1799099799342);
INSERT INTO notification.event_receipts VALUES ('01a2e2b4-57e8-7001-a447-172ed4370e20', 'done', 'Email written to the maildir', 1799099799541);
INSERT INTO notification.event_subscriptions VALUES ('inventory.rejected', 1799099798537);
INSERT INTO notification.event_subscriptions VALUES ('order.canceled', 1799099798537);
INSERT INTO notification.event_subscriptions VALUES ('order.created', 1799099798537);
INSERT INTO notification.event_subscriptions VALUES ('order.reserved', 1799099798537);
INSERT INTO notification.event_subscriptions VALUES ('order.shipped', 1799099798537);
INSERT INTO notification.handler_leases VALUES ('inventory.rejected', 1799099798542);
INSERT INTO notification.handler_leases VALUES ('order.canceled', 1799099798542);
INSERT INTO notification.handler_leases VALUES ('order.created', 1799099798542);
INSERT INTO notification.handler_leases VALUES ('order.reserved', 1799099798542);
INSERT INTO notification.handler_leases VALUES ('order.shipped', 1799099798542);
INSERT INTO notification.notification_closings VALUES ('01a2e2b4-5717-7000-92e6-f8fa888331b4', '01a2e2b4-5717-7f29-98e5-037475be42cb');
INSERT INTO notification.notification_orders VALUES ('01a2e2b4-556f-7000-815e-d7d9ac6f1bb7', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2e2b4-5645-7000-a0ea-cd34a3842d86', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2e2b4-5717-7000-92e6-f8fa888331b4', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2e2b4-5717-7000-92e6-f8fa888331b4', 'inventory-rejected');
INSERT INTO notification.notification_orders VALUES ('01a2e2b4-57e8-7000-87f6-de6c49dc3077', 'order-created');
INSERT INTO notification.schema_migrations VALUES ('event-receipts-1', '2027-01-04 21:56:38.299934+00');
INSERT INTO notification.schema_migrations VALUES ('event-receipts-2', '2027-01-04 21:56:38.299934+00');
INSERT INTO notification.schema_migrations VALUES ('event-receipts-3', '2027-01-04 21:56:38.299934+00');
INSERT INTO notification.schema_migrations VALUES ('retention-horizons-1', '2027-01-04 21:56:38.299934+00');
INSERT INTO notification.schema_migrations VALUES ('poison-messages-1', '2027-01-04 21:56:38.299934+00');
INSERT INTO notification.schema_migrations VALUES ('outbox-1', '2027-01-04 21:56:38.299934+00');
INSERT INTO notification.schema_migrations VALUES ('outbox-size-1', '2027-01-04 21:56:38.299934+00');
INSERT INTO notification.schema_migrations VALUES ('timers-1', '2027-01-04 21:56:38.299934+00');
INSERT INTO notification.schema_migrations VALUES ('timers-2', '2027-01-04 21:56:38.299934+00');
INSERT INTO notification.schema_migrations VALUES ('rate-limits-1', '2027-01-04 21:56:38.299934+00');
INSERT INTO notification.schema_migrations VALUES ('subscriptions-1', '2027-01-04 21:56:38.299934+00');
INSERT INTO notification.schema_migrations VALUES ('shared-servers-1', '2027-01-04 21:56:38.299934+00');
INSERT INTO notification.schema_migrations VALUES ('handler-leases-1', '2027-01-04 21:56:38.299934+00');
INSERT INTO notification.schema_migrations VALUES ('service-leases-1', '2027-01-04 21:56:38.299934+00');
INSERT INTO notification.schema_migrations VALUES ('notification-1', '2027-01-04 21:56:38.299934+00');
INSERT INTO notification.schema_migrations VALUES ('notification-2', '2027-01-04 21:56:38.299934+00');
INSERT INTO notification.schema_migrations VALUES ('notification-3', '2027-01-04 21:56:38.299934+00');
INSERT INTO notification.schema_migrations VALUES ('notification-4', '2027-01-04 21:56:38.299934+00');
INSERT INTO notification.schema_migrations VALUES ('notification-retention-1', '2027-01-04 21:56:38.299934+00');
INSERT INTO notification.schema_migrations VALUES ('notification-5', '2027-01-04 21:56:38.299934+00');
INSERT INTO notification.schema_migrations VALUES ('notification-6', '2027-01-04 21:56:38.299934+00');
INSERT INTO notification.schema_migrations VALUES ('notification-retention-2', '2027-01-04 21:56:38.299934+00');
INSERT INTO notification.schema_migrations VALUES ('notification-7', '2027-01-04 21:56:38.299934+00');
INSERT INTO notification.schema_migrations VALUES ('notification-8', '2027-01-04 21:56:38.299934+00');
INSERT INTO notification.schema_migrations VALUES ('notification-retention-3', '2027-01-04 21:56:38.299934+00');
INSERT INTO notification.service_leases VALUES ('notification', 'inventory.rejected', 1799099798542);
INSERT INTO notification.service_leases VALUES ('notification', 'order.canceled', 1799099798542);
INSERT INTO notification.service_leases VALUES ('notification', 'order.created', 1799099798542);
INSERT INTO notification.service_leases VALUES ('notification', 'order.reserved', 1799099798542);
INSERT INTO notification.service_leases VALUES ('notification', 'order.shipped', 1799099798542);
INSERT INTO notification.shared_servers VALUES ('file', 1799099798900, NULL, '');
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
