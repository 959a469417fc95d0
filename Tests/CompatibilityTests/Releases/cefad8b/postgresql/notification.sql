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
CREATE TABLE notification.shared_rate_limits (
    name text NOT NULL,
    next_us bigint NOT NULL
);
INSERT INTO notification.event_receipts VALUES ('01a2bbaf-be04-7001-bf8d-aacf7e8ca3b2', 'done', 'Email written to the maildir', 1798445186603);
INSERT INTO notification.event_receipts VALUES ('01a2bbaf-bf03-7001-83ab-285c01c5a2be', 'done', 'Email written to the maildir', 1798445186859);
INSERT INTO notification.event_receipts VALUES ('01a2bbaf-bffa-7001-b345-b9545505b1e4', 'done', 'Email written to the maildir', 1798445187085);
INSERT INTO notification.event_receipts VALUES ('01a2bbaf-bffa-765f-b596-033ee0abb09d', 'done', 'Email written to the maildir', 1798445187124);
INSERT INTO notification.event_receipts VALUES ('01a2bbaf-c0d2-7001-93a3-769e0b5e2172', 'done', 'Email written to the maildir', 1798445187309);
INSERT INTO notification.event_subscriptions VALUES ('inventory.rejected', 1798445185994);
INSERT INTO notification.event_subscriptions VALUES ('order.canceled', 1798445185994);
INSERT INTO notification.event_subscriptions VALUES ('order.created', 1798445185994);
INSERT INTO notification.event_subscriptions VALUES ('order.reserved', 1798445185994);
INSERT INTO notification.event_subscriptions VALUES ('order.shipped', 1798445185994);
INSERT INTO notification.notification_closings VALUES ('01a2bbaf-bffa-7000-85ab-0fc09d80798c', '01a2bbaf-bffa-765f-b596-033ee0abb09d');
INSERT INTO notification.schema_migrations VALUES ('event-receipts-1', '2026-12-28 08:06:25.625642+00');
INSERT INTO notification.schema_migrations VALUES ('event-receipts-2', '2026-12-28 08:06:25.625642+00');
INSERT INTO notification.schema_migrations VALUES ('event-receipts-3', '2026-12-28 08:06:25.625642+00');
INSERT INTO notification.schema_migrations VALUES ('retention-horizons-1', '2026-12-28 08:06:25.625642+00');
INSERT INTO notification.schema_migrations VALUES ('poison-messages-1', '2026-12-28 08:06:25.625642+00');
INSERT INTO notification.schema_migrations VALUES ('outbox-1', '2026-12-28 08:06:25.625642+00');
INSERT INTO notification.schema_migrations VALUES ('outbox-size-1', '2026-12-28 08:06:25.625642+00');
INSERT INTO notification.schema_migrations VALUES ('timers-1', '2026-12-28 08:06:25.625642+00');
INSERT INTO notification.schema_migrations VALUES ('rate-limits-1', '2026-12-28 08:06:25.625642+00');
INSERT INTO notification.schema_migrations VALUES ('subscriptions-1', '2026-12-28 08:06:25.625642+00');
INSERT INTO notification.schema_migrations VALUES ('notification-1', '2026-12-28 08:06:25.625642+00');
INSERT INTO notification.schema_migrations VALUES ('notification-2', '2026-12-28 08:06:25.625642+00');
INSERT INTO notification.schema_migrations VALUES ('notification-3', '2026-12-28 08:06:25.625642+00');
INSERT INTO notification.schema_migrations VALUES ('notification-4', '2026-12-28 08:06:25.625642+00');
INSERT INTO notification.schema_migrations VALUES ('notification-retention-1', '2026-12-28 08:06:25.625642+00');
INSERT INTO notification.schema_migrations VALUES ('notification-5', '2026-12-28 08:06:25.625642+00');
INSERT INTO notification.schema_migrations VALUES ('notification-6', '2026-12-28 08:06:25.625642+00');
INSERT INTO notification.schema_migrations VALUES ('notification-retention-2', '2026-12-28 08:06:25.625642+00');
INSERT INTO notification.schema_migrations VALUES ('notification-7', '2026-12-28 08:06:25.625642+00');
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
ALTER TABLE ONLY notification.instances
    ADD CONSTRAINT instances_pkey PRIMARY KEY (id);
ALTER TABLE ONLY notification.notification_acceptances
    ADD CONSTRAINT notification_acceptances_pkey PRIMARY KEY (transport);
ALTER TABLE ONLY notification.notification_claims
    ADD CONSTRAINT notification_claims_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY notification.notification_closings
    ADD CONSTRAINT notification_closings_pkey PRIMARY KEY (order_id);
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
ALTER TABLE ONLY notification.shared_rate_limits
    ADD CONSTRAINT shared_rate_limits_pkey PRIMARY KEY (name);
CREATE INDEX event_timers_by_subject ON notification.event_timers USING btree (subject);
CREATE INDEX event_timers_by_time ON notification.event_timers USING btree (send_ms);
