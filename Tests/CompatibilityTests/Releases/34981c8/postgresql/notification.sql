SELECT pg_catalog.set_config('search_path', '', false);
CREATE SCHEMA notification;
CREATE TABLE notification.event_receipts (
    event_id text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL,
    detail text,
    handled_at bigint NOT NULL,
    CONSTRAINT event_receipts_state_check CHECK ((state = ANY (ARRAY['done'::text, 'rejected'::text])))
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
CREATE TABLE notification.notification_claims (
    event_id text NOT NULL COLLATE pg_catalog."C",
    expires_at bigint NOT NULL,
    attempts bigint NOT NULL,
    order_id text
);
CREATE TABLE notification.notification_closings (
    order_id text NOT NULL COLLATE pg_catalog."C",
    event_id text NOT NULL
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
INSERT INTO notification.event_receipts VALUES ('01a2b42d-e46b-7000-b40a-28ae834935d6', 'done', 'Email written to the maildir', 1798319236301);
INSERT INTO notification.event_receipts VALUES ('01a2b42d-e582-7001-badf-1205fd98e224', 'done', 'Email written to the maildir', 1798319236557);
INSERT INTO notification.event_receipts VALUES ('01a2b42d-e69a-7001-bad3-f073a62475ff', 'done', 'Email written to the maildir', 1798319236821);
INSERT INTO notification.event_receipts VALUES ('01a2b42d-e69a-7d84-8c1d-2893a0f52c4f', 'done', 'Email written to the maildir', 1798319236889);
INSERT INTO notification.event_receipts VALUES ('01a2b42d-e7a9-7001-8ce8-4a1a90ee7f60', 'done', 'Email written to the maildir', 1798319237089);
INSERT INTO notification.notification_closings VALUES ('01a2b42d-e69a-7000-85d9-29cff15c12db', '01a2b42d-e69a-7d84-8c1d-2893a0f52c4f');
INSERT INTO notification.schema_migrations VALUES ('event-receipts-1', '2026-12-26 21:07:14.965162+00');
INSERT INTO notification.schema_migrations VALUES ('event-receipts-2', '2026-12-26 21:07:14.965162+00');
INSERT INTO notification.schema_migrations VALUES ('event-receipts-3', '2026-12-26 21:07:14.965162+00');
INSERT INTO notification.schema_migrations VALUES ('retention-horizons-1', '2026-12-26 21:07:14.965162+00');
INSERT INTO notification.schema_migrations VALUES ('poison-messages-1', '2026-12-26 21:07:14.965162+00');
INSERT INTO notification.schema_migrations VALUES ('outbox-1', '2026-12-26 21:07:14.965162+00');
INSERT INTO notification.schema_migrations VALUES ('outbox-size-1', '2026-12-26 21:07:14.965162+00');
INSERT INTO notification.schema_migrations VALUES ('notification-1', '2026-12-26 21:07:14.965162+00');
INSERT INTO notification.schema_migrations VALUES ('notification-2', '2026-12-26 21:07:14.965162+00');
INSERT INTO notification.schema_migrations VALUES ('notification-3', '2026-12-26 21:07:14.965162+00');
INSERT INTO notification.schema_migrations VALUES ('notification-4', '2026-12-26 21:07:14.965162+00');
INSERT INTO notification.schema_migrations VALUES ('notification-retention-1', '2026-12-26 21:07:14.965162+00');
ALTER TABLE ONLY notification.event_receipts
    ADD CONSTRAINT event_receipts_pkey1 PRIMARY KEY (event_id);
ALTER TABLE ONLY notification.events
    ADD CONSTRAINT events_pkey PRIMARY KEY (id);
ALTER TABLE ONLY notification.instances
    ADD CONSTRAINT instances_pkey PRIMARY KEY (id);
ALTER TABLE ONLY notification.notification_claims
    ADD CONSTRAINT notification_claims_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY notification.notification_closings
    ADD CONSTRAINT notification_closings_pkey PRIMARY KEY (order_id);
ALTER TABLE ONLY notification.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY notification.possible_poison_messages
    ADD CONSTRAINT possible_poison_messages_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY notification.retention_horizons
    ADD CONSTRAINT retention_horizons_pkey PRIMARY KEY (kind);
ALTER TABLE ONLY notification.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (name);
