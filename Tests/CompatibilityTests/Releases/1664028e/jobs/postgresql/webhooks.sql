SELECT pg_catalog.set_config('search_path', '', false);
CREATE SCHEMA webhooks;
CREATE TABLE webhooks.database_id (
    one bigint NOT NULL,
    id text NOT NULL
);
CREATE TABLE webhooks.event_receipts (
    event_id text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL,
    detail text,
    handled_at bigint NOT NULL,
    CONSTRAINT event_receipts_state_check CHECK ((state = ANY (ARRAY['done'::text, 'rejected'::text])))
);
CREATE TABLE webhooks.event_subscriptions (
    type text NOT NULL,
    since_ms bigint NOT NULL
);
CREATE TABLE webhooks.event_timers (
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
CREATE TABLE webhooks.events (
    id text NOT NULL,
    at_ms bigint NOT NULL,
    type text NOT NULL,
    version bigint NOT NULL,
    source text NOT NULL,
    subject text NOT NULL,
    traceparent text,
    body text NOT NULL
);
CREATE TABLE webhooks.handler_leases (
    type text NOT NULL,
    renewed_ms bigint NOT NULL
);
CREATE TABLE webhooks.instances (
    id text NOT NULL,
    seen_ms bigint NOT NULL
);
CREATE TABLE webhooks.job_types (
    service text NOT NULL,
    type text NOT NULL,
    until_ms bigint NOT NULL
);
CREATE TABLE webhooks.outbox (
    event_id text NOT NULL,
    at_ms bigint NOT NULL,
    owner text NOT NULL,
    body_size bigint DEFAULT 0 NOT NULL
);
CREATE TABLE webhooks.possible_poison_messages (
    event_id text NOT NULL
);
CREATE TABLE webhooks.retention_horizons (
    kind text NOT NULL,
    before_ms bigint NOT NULL
);
CREATE TABLE webhooks.schema_migrations (
    name text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE webhooks.service_leases (
    service text NOT NULL,
    type text NOT NULL,
    renewed_ms bigint NOT NULL
);
CREATE TABLE webhooks.shared_rate_limits (
    name text NOT NULL,
    next_us bigint NOT NULL
);
CREATE TABLE webhooks.shared_servers (
    name text NOT NULL,
    accepted_ms bigint NOT NULL,
    failing_ms bigint,
    refused text NOT NULL
);
INSERT INTO webhooks.database_id VALUES (1, '01a2f23e-9531-7000-97ce-69de9aacf048');
INSERT INTO webhooks.event_receipts VALUES ('01a2f23e-995f-7000-852e-e5508b46dfb0', 'done', 'Accepted by the endpoint', 1799360518635);
INSERT INTO webhooks.event_receipts VALUES ('01a2f23e-99c4-7000-bd80-08b5fc0a7d87', 'done', 'Accepted by the endpoint', 1799360518680);
INSERT INTO webhooks.event_subscriptions VALUES ('export.requested', 1799360517490);
INSERT INTO webhooks.event_subscriptions VALUES ('import.requested', 1799360517490);
INSERT INTO webhooks.handler_leases VALUES ('export.requested', 1799360517530);
INSERT INTO webhooks.handler_leases VALUES ('import.requested', 1799360517530);
INSERT INTO webhooks.schema_migrations VALUES ('event-receipts-1', '2027-01-07 22:21:57.091069+00');
INSERT INTO webhooks.schema_migrations VALUES ('event-receipts-2', '2027-01-07 22:21:57.091069+00');
INSERT INTO webhooks.schema_migrations VALUES ('event-receipts-3', '2027-01-07 22:21:57.091069+00');
INSERT INTO webhooks.schema_migrations VALUES ('retention-horizons-1', '2027-01-07 22:21:57.091069+00');
INSERT INTO webhooks.schema_migrations VALUES ('poison-messages-1', '2027-01-07 22:21:57.091069+00');
INSERT INTO webhooks.schema_migrations VALUES ('outbox-1', '2027-01-07 22:21:57.091069+00');
INSERT INTO webhooks.schema_migrations VALUES ('outbox-size-1', '2027-01-07 22:21:57.091069+00');
INSERT INTO webhooks.schema_migrations VALUES ('timers-1', '2027-01-07 22:21:57.091069+00');
INSERT INTO webhooks.schema_migrations VALUES ('timers-2', '2027-01-07 22:21:57.091069+00');
INSERT INTO webhooks.schema_migrations VALUES ('rate-limits-1', '2027-01-07 22:21:57.091069+00');
INSERT INTO webhooks.schema_migrations VALUES ('subscriptions-1', '2027-01-07 22:21:57.091069+00');
INSERT INTO webhooks.schema_migrations VALUES ('shared-servers-1', '2027-01-07 22:21:57.091069+00');
INSERT INTO webhooks.schema_migrations VALUES ('handler-leases-1', '2027-01-07 22:21:57.091069+00');
INSERT INTO webhooks.schema_migrations VALUES ('service-leases-1', '2027-01-07 22:21:57.091069+00');
INSERT INTO webhooks.schema_migrations VALUES ('job-types-1', '2027-01-07 22:21:57.091069+00');
INSERT INTO webhooks.schema_migrations VALUES ('database-id-1', '2027-01-07 22:21:57.091069+00');
INSERT INTO webhooks.service_leases VALUES ('webhooks', 'export.requested', 1799360517530);
INSERT INTO webhooks.service_leases VALUES ('webhooks', 'import.requested', 1799360517530);
INSERT INTO webhooks.shared_servers VALUES ('endpoint', 1799360518598, NULL, '');
ALTER TABLE ONLY webhooks.database_id
    ADD CONSTRAINT database_id_pkey PRIMARY KEY (one);
ALTER TABLE ONLY webhooks.event_receipts
    ADD CONSTRAINT event_receipts_pkey1 PRIMARY KEY (event_id);
ALTER TABLE ONLY webhooks.event_subscriptions
    ADD CONSTRAINT event_subscriptions_pkey PRIMARY KEY (type);
ALTER TABLE ONLY webhooks.event_timers
    ADD CONSTRAINT event_timers_pkey PRIMARY KEY (id);
ALTER TABLE ONLY webhooks.event_timers
    ADD CONSTRAINT event_timers_type_key_key UNIQUE (type, key);
ALTER TABLE ONLY webhooks.events
    ADD CONSTRAINT events_pkey PRIMARY KEY (id);
ALTER TABLE ONLY webhooks.handler_leases
    ADD CONSTRAINT handler_leases_pkey PRIMARY KEY (type);
ALTER TABLE ONLY webhooks.instances
    ADD CONSTRAINT instances_pkey PRIMARY KEY (id);
ALTER TABLE ONLY webhooks.job_types
    ADD CONSTRAINT job_types_pkey PRIMARY KEY (service, type);
ALTER TABLE ONLY webhooks.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY webhooks.possible_poison_messages
    ADD CONSTRAINT possible_poison_messages_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY webhooks.retention_horizons
    ADD CONSTRAINT retention_horizons_pkey PRIMARY KEY (kind);
ALTER TABLE ONLY webhooks.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (name);
ALTER TABLE ONLY webhooks.service_leases
    ADD CONSTRAINT service_leases_pkey PRIMARY KEY (service, type);
ALTER TABLE ONLY webhooks.shared_rate_limits
    ADD CONSTRAINT shared_rate_limits_pkey PRIMARY KEY (name);
ALTER TABLE ONLY webhooks.shared_servers
    ADD CONSTRAINT shared_servers_pkey PRIMARY KEY (name);
CREATE INDEX event_timers_by_subject ON webhooks.event_timers USING btree (subject);
CREATE INDEX event_timers_by_type ON webhooks.event_timers USING btree (type, send_ms);
