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
INSERT INTO notification.database_id VALUES (1, '01a2f23d-576a-7000-91ae-4aa8857f88af');
INSERT INTO notification.event_receipts VALUES ('01a2f23d-5cc5-7001-aeee-ab276c106cd6', 'done', 'Email written to the maildir', 1799360437562);
INSERT INTO notification.event_receipts VALUES ('01a2f23d-5dc5-7001-912a-78c9f4a4e5a2', 'done', 'Email written to the maildir', 1799360437769);
INSERT INTO notification.event_receipts VALUES ('01a2f23d-5eb8-7001-ae40-a1d622e4feb1', 'done', 'Email written to the maildir', 1799360437984);
INSERT INTO notification.event_receipts VALUES ('01a2f23d-5eb8-7ebf-b5d5-657975112085', 'done', 'Email written to the maildir', 1799360438052);
INSERT INTO notification.event_receipts VALUES ('01a2f23d-5ff2-7001-95f9-ce8a49ffba50', 'done', 'Email written to the maildir', 1799360438332);
INSERT INTO notification.event_subscriptions VALUES ('inventory.rejected', 1799360436326);
INSERT INTO notification.event_subscriptions VALUES ('order.canceled', 1799360436326);
INSERT INTO notification.event_subscriptions VALUES ('order.created', 1799360436326);
INSERT INTO notification.event_subscriptions VALUES ('order.reserved', 1799360436326);
INSERT INTO notification.event_subscriptions VALUES ('order.shipped', 1799360436326);
INSERT INTO notification.handler_leases VALUES ('inventory.rejected', 1799360436356);
INSERT INTO notification.handler_leases VALUES ('order.canceled', 1799360436356);
INSERT INTO notification.handler_leases VALUES ('order.created', 1799360436356);
INSERT INTO notification.handler_leases VALUES ('order.reserved', 1799360436356);
INSERT INTO notification.handler_leases VALUES ('order.shipped', 1799360436356);
INSERT INTO notification.notification_closings VALUES ('01a2f23d-5eb8-7000-bbbc-dd4675a6ea55', '01a2f23d-5eb8-7ebf-b5d5-657975112085');
INSERT INTO notification.notification_orders VALUES ('01a2f23d-5cc5-7000-84c1-922db897c180', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2f23d-5dc5-7000-a8a4-ab27f0ae6db7', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2f23d-5eb8-7000-bbbc-dd4675a6ea55', 'order-created');
INSERT INTO notification.notification_orders VALUES ('01a2f23d-5eb8-7000-bbbc-dd4675a6ea55', 'inventory-rejected');
INSERT INTO notification.notification_orders VALUES ('01a2f23d-5ff2-7000-9100-42d90153f1ce', 'order-created');
INSERT INTO notification.schema_migrations VALUES ('event-receipts-1', '2027-01-07 22:20:35.41304+00');
INSERT INTO notification.schema_migrations VALUES ('event-receipts-2', '2027-01-07 22:20:35.41304+00');
INSERT INTO notification.schema_migrations VALUES ('event-receipts-3', '2027-01-07 22:20:35.41304+00');
INSERT INTO notification.schema_migrations VALUES ('retention-horizons-1', '2027-01-07 22:20:35.41304+00');
INSERT INTO notification.schema_migrations VALUES ('poison-messages-1', '2027-01-07 22:20:35.41304+00');
INSERT INTO notification.schema_migrations VALUES ('outbox-1', '2027-01-07 22:20:35.41304+00');
INSERT INTO notification.schema_migrations VALUES ('outbox-size-1', '2027-01-07 22:20:35.41304+00');
INSERT INTO notification.schema_migrations VALUES ('timers-1', '2027-01-07 22:20:35.41304+00');
INSERT INTO notification.schema_migrations VALUES ('timers-2', '2027-01-07 22:20:35.41304+00');
INSERT INTO notification.schema_migrations VALUES ('rate-limits-1', '2027-01-07 22:20:35.41304+00');
INSERT INTO notification.schema_migrations VALUES ('subscriptions-1', '2027-01-07 22:20:35.41304+00');
INSERT INTO notification.schema_migrations VALUES ('shared-servers-1', '2027-01-07 22:20:35.41304+00');
INSERT INTO notification.schema_migrations VALUES ('handler-leases-1', '2027-01-07 22:20:35.41304+00');
INSERT INTO notification.schema_migrations VALUES ('service-leases-1', '2027-01-07 22:20:35.41304+00');
INSERT INTO notification.schema_migrations VALUES ('notification-1', '2027-01-07 22:20:35.41304+00');
INSERT INTO notification.schema_migrations VALUES ('notification-2', '2027-01-07 22:20:35.41304+00');
INSERT INTO notification.schema_migrations VALUES ('notification-3', '2027-01-07 22:20:35.41304+00');
INSERT INTO notification.schema_migrations VALUES ('notification-4', '2027-01-07 22:20:35.41304+00');
INSERT INTO notification.schema_migrations VALUES ('notification-retention-1', '2027-01-07 22:20:35.41304+00');
INSERT INTO notification.schema_migrations VALUES ('notification-5', '2027-01-07 22:20:35.41304+00');
INSERT INTO notification.schema_migrations VALUES ('notification-6', '2027-01-07 22:20:35.41304+00');
INSERT INTO notification.schema_migrations VALUES ('notification-retention-2', '2027-01-07 22:20:35.41304+00');
INSERT INTO notification.schema_migrations VALUES ('notification-7', '2027-01-07 22:20:35.41304+00');
INSERT INTO notification.schema_migrations VALUES ('notification-8', '2027-01-07 22:20:35.41304+00');
INSERT INTO notification.schema_migrations VALUES ('notification-retention-3', '2027-01-07 22:20:35.41304+00');
INSERT INTO notification.schema_migrations VALUES ('database-id-1', '2027-01-07 22:20:35.41304+00');
INSERT INTO notification.service_leases VALUES ('notification', 'inventory.rejected', 1799360436356);
INSERT INTO notification.service_leases VALUES ('notification', 'order.canceled', 1799360436356);
INSERT INTO notification.service_leases VALUES ('notification', 'order.created', 1799360436356);
INSERT INTO notification.service_leases VALUES ('notification', 'order.reserved', 1799360436356);
INSERT INTO notification.service_leases VALUES ('notification', 'order.shipped', 1799360436356);
INSERT INTO notification.shared_servers VALUES ('file', 1799360437480, NULL, '');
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
