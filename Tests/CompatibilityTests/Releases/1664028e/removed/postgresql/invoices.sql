SELECT pg_catalog.set_config('search_path', '', false);
CREATE SCHEMA invoices;
CREATE TABLE invoices.database_id (
    one bigint NOT NULL,
    id text NOT NULL
);
CREATE TABLE invoices.event_receipts (
    event_id text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL,
    detail text,
    handled_at bigint NOT NULL,
    CONSTRAINT event_receipts_state_check CHECK ((state = ANY (ARRAY['done'::text, 'rejected'::text])))
);
CREATE TABLE invoices.event_subscriptions (
    type text NOT NULL,
    since_ms bigint NOT NULL
);
CREATE TABLE invoices.event_timers (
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
CREATE TABLE invoices.events (
    id text NOT NULL,
    at_ms bigint NOT NULL,
    type text NOT NULL,
    version bigint NOT NULL,
    source text NOT NULL,
    subject text NOT NULL,
    traceparent text,
    body text NOT NULL
);
CREATE TABLE invoices.handler_leases (
    type text NOT NULL,
    renewed_ms bigint NOT NULL
);
CREATE TABLE invoices.instances (
    id text NOT NULL,
    seen_ms bigint NOT NULL
);
CREATE TABLE invoices.job_types (
    service text NOT NULL,
    type text NOT NULL,
    until_ms bigint NOT NULL
);
CREATE TABLE invoices.outbox (
    event_id text NOT NULL,
    at_ms bigint NOT NULL,
    owner text NOT NULL,
    body_size bigint DEFAULT 0 NOT NULL
);
CREATE TABLE invoices.possible_poison_messages (
    event_id text NOT NULL
);
CREATE TABLE invoices.retention_horizons (
    kind text NOT NULL,
    before_ms bigint NOT NULL
);
CREATE TABLE invoices.schema_migrations (
    name text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE invoices.service_leases (
    service text NOT NULL,
    type text NOT NULL,
    renewed_ms bigint NOT NULL
);
CREATE TABLE invoices.shared_rate_limits (
    name text NOT NULL,
    next_us bigint NOT NULL
);
CREATE TABLE invoices.shared_servers (
    name text NOT NULL,
    accepted_ms bigint NOT NULL,
    failing_ms bigint,
    refused text NOT NULL
);
INSERT INTO invoices.database_id VALUES (1, '01a2f23f-3980-7000-ac2d-7f8a8ec837b0');
INSERT INTO invoices.event_receipts VALUES ('01a2f23f-3d6e-7000-90c1-98b076516f52', 'done', 'Invoice 7', 1799360560557);
INSERT INTO invoices.event_subscriptions VALUES ('invoice.paid', 1799360559536);
INSERT INTO invoices.event_subscriptions VALUES ('invoice.requested', 1799360559536);
INSERT INTO invoices.event_subscriptions VALUES ('invoices.timer', 1799360559536);
INSERT INTO invoices.handler_leases VALUES ('invoice.paid', 1799360559570);
INSERT INTO invoices.handler_leases VALUES ('invoice.requested', 1799360559570);
INSERT INTO invoices.handler_leases VALUES ('invoices.timer', 1799360559570);
INSERT INTO invoices.job_types VALUES ('invoices', 'invoice.paid', 1799360569527);
INSERT INTO invoices.job_types VALUES ('invoices', 'invoice.requested', 1799360569527);
INSERT INTO invoices.job_types VALUES ('invoices', 'invoices.timer', 1799360569527);
INSERT INTO invoices.schema_migrations VALUES ('event-receipts-1', '2027-01-07 22:22:39.262283+00');
INSERT INTO invoices.schema_migrations VALUES ('event-receipts-2', '2027-01-07 22:22:39.262283+00');
INSERT INTO invoices.schema_migrations VALUES ('event-receipts-3', '2027-01-07 22:22:39.262283+00');
INSERT INTO invoices.schema_migrations VALUES ('retention-horizons-1', '2027-01-07 22:22:39.262283+00');
INSERT INTO invoices.schema_migrations VALUES ('poison-messages-1', '2027-01-07 22:22:39.262283+00');
INSERT INTO invoices.schema_migrations VALUES ('outbox-1', '2027-01-07 22:22:39.262283+00');
INSERT INTO invoices.schema_migrations VALUES ('outbox-size-1', '2027-01-07 22:22:39.262283+00');
INSERT INTO invoices.schema_migrations VALUES ('timers-1', '2027-01-07 22:22:39.262283+00');
INSERT INTO invoices.schema_migrations VALUES ('timers-2', '2027-01-07 22:22:39.262283+00');
INSERT INTO invoices.schema_migrations VALUES ('rate-limits-1', '2027-01-07 22:22:39.262283+00');
INSERT INTO invoices.schema_migrations VALUES ('subscriptions-1', '2027-01-07 22:22:39.262283+00');
INSERT INTO invoices.schema_migrations VALUES ('shared-servers-1', '2027-01-07 22:22:39.262283+00');
INSERT INTO invoices.schema_migrations VALUES ('handler-leases-1', '2027-01-07 22:22:39.262283+00');
INSERT INTO invoices.schema_migrations VALUES ('service-leases-1', '2027-01-07 22:22:39.262283+00');
INSERT INTO invoices.schema_migrations VALUES ('job-types-1', '2027-01-07 22:22:39.262283+00');
INSERT INTO invoices.schema_migrations VALUES ('database-id-1', '2027-01-07 22:22:39.262283+00');
INSERT INTO invoices.service_leases VALUES ('invoices', 'invoice.paid', 1799360559570);
INSERT INTO invoices.service_leases VALUES ('invoices', 'invoice.requested', 1799360559570);
INSERT INTO invoices.service_leases VALUES ('invoices', 'invoices.timer', 1799360559570);
INSERT INTO invoices.shared_servers VALUES ('endpoint', 1799360560540, NULL, '');
ALTER TABLE ONLY invoices.database_id
    ADD CONSTRAINT database_id_pkey PRIMARY KEY (one);
ALTER TABLE ONLY invoices.event_receipts
    ADD CONSTRAINT event_receipts_pkey1 PRIMARY KEY (event_id);
ALTER TABLE ONLY invoices.event_subscriptions
    ADD CONSTRAINT event_subscriptions_pkey PRIMARY KEY (type);
ALTER TABLE ONLY invoices.event_timers
    ADD CONSTRAINT event_timers_pkey PRIMARY KEY (id);
ALTER TABLE ONLY invoices.event_timers
    ADD CONSTRAINT event_timers_type_key_key UNIQUE (type, key);
ALTER TABLE ONLY invoices.events
    ADD CONSTRAINT events_pkey PRIMARY KEY (id);
ALTER TABLE ONLY invoices.handler_leases
    ADD CONSTRAINT handler_leases_pkey PRIMARY KEY (type);
ALTER TABLE ONLY invoices.instances
    ADD CONSTRAINT instances_pkey PRIMARY KEY (id);
ALTER TABLE ONLY invoices.job_types
    ADD CONSTRAINT job_types_pkey PRIMARY KEY (service, type);
ALTER TABLE ONLY invoices.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY invoices.possible_poison_messages
    ADD CONSTRAINT possible_poison_messages_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY invoices.retention_horizons
    ADD CONSTRAINT retention_horizons_pkey PRIMARY KEY (kind);
ALTER TABLE ONLY invoices.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (name);
ALTER TABLE ONLY invoices.service_leases
    ADD CONSTRAINT service_leases_pkey PRIMARY KEY (service, type);
ALTER TABLE ONLY invoices.shared_rate_limits
    ADD CONSTRAINT shared_rate_limits_pkey PRIMARY KEY (name);
ALTER TABLE ONLY invoices.shared_servers
    ADD CONSTRAINT shared_servers_pkey PRIMARY KEY (name);
CREATE INDEX event_timers_by_subject ON invoices.event_timers USING btree (subject);
CREATE INDEX event_timers_by_type ON invoices.event_timers USING btree (type, send_ms);
