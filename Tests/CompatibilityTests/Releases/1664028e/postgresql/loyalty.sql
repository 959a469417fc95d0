SELECT pg_catalog.set_config('search_path', '', false);
CREATE SCHEMA loyalty;
CREATE TABLE loyalty.database_id (
    one bigint NOT NULL,
    id text NOT NULL
);
CREATE TABLE loyalty.event_receipts (
    event_id text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL,
    detail text,
    handled_at bigint NOT NULL,
    CONSTRAINT event_receipts_state_check CHECK ((state = ANY (ARRAY['done'::text, 'rejected'::text])))
);
CREATE TABLE loyalty.event_subscriptions (
    type text NOT NULL,
    since_ms bigint NOT NULL
);
CREATE TABLE loyalty.event_timers (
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
CREATE TABLE loyalty.events (
    id text NOT NULL,
    at_ms bigint NOT NULL,
    type text NOT NULL,
    version bigint NOT NULL,
    source text NOT NULL,
    subject text NOT NULL,
    traceparent text,
    body text NOT NULL
);
CREATE TABLE loyalty.handler_leases (
    type text NOT NULL,
    renewed_ms bigint NOT NULL
);
CREATE TABLE loyalty.instances (
    id text NOT NULL,
    seen_ms bigint NOT NULL
);
CREATE TABLE loyalty.outbox (
    event_id text NOT NULL,
    at_ms bigint NOT NULL,
    owner text NOT NULL,
    body_size bigint DEFAULT 0 NOT NULL
);
CREATE TABLE loyalty.points (
    user_id text NOT NULL,
    points bigint NOT NULL
);
CREATE TABLE loyalty.possible_poison_messages (
    event_id text NOT NULL
);
CREATE TABLE loyalty.retention_horizons (
    kind text NOT NULL,
    before_ms bigint NOT NULL
);
CREATE TABLE loyalty.schema_migrations (
    name text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE loyalty.service_leases (
    service text NOT NULL,
    type text NOT NULL,
    renewed_ms bigint NOT NULL
);
CREATE TABLE loyalty.shared_rate_limits (
    name text NOT NULL,
    next_us bigint NOT NULL
);
CREATE TABLE loyalty.shared_servers (
    name text NOT NULL,
    accepted_ms bigint NOT NULL,
    failing_ms bigint,
    refused text NOT NULL
);
INSERT INTO loyalty.database_id VALUES (1, '01a2f23d-56b9-7000-a8c1-7f4256cb124e');
INSERT INTO loyalty.event_receipts VALUES ('01a2f23d-5cc5-7001-aeee-ab276c106cd6', 'done', 'Points: +2', 1799360437504);
INSERT INTO loyalty.event_receipts VALUES ('01a2f23d-5dc5-7001-912a-78c9f4a4e5a2', 'done', 'Points: +3', 1799360437737);
INSERT INTO loyalty.event_receipts VALUES ('01a2f23d-5eb8-7001-ae40-a1d622e4feb1', 'done', 'Points: +41', 1799360437973);
INSERT INTO loyalty.event_receipts VALUES ('01a2f23d-5ff2-7001-95f9-ce8a49ffba50', 'done', 'Points: +1', 1799360438307);
INSERT INTO loyalty.event_subscriptions VALUES ('order.created', 1799360435931);
INSERT INTO loyalty.handler_leases VALUES ('order.created', 1799360435975);
INSERT INTO loyalty.points VALUES ('1001', 5);
INSERT INTO loyalty.points VALUES ('1002', 41);
INSERT INTO loyalty.points VALUES ('7', 1);
INSERT INTO loyalty.schema_migrations VALUES ('event-receipts-1', '2027-01-07 22:20:35.419815+00');
INSERT INTO loyalty.schema_migrations VALUES ('event-receipts-2', '2027-01-07 22:20:35.419815+00');
INSERT INTO loyalty.schema_migrations VALUES ('event-receipts-3', '2027-01-07 22:20:35.419815+00');
INSERT INTO loyalty.schema_migrations VALUES ('retention-horizons-1', '2027-01-07 22:20:35.419815+00');
INSERT INTO loyalty.schema_migrations VALUES ('poison-messages-1', '2027-01-07 22:20:35.419815+00');
INSERT INTO loyalty.schema_migrations VALUES ('outbox-1', '2027-01-07 22:20:35.419815+00');
INSERT INTO loyalty.schema_migrations VALUES ('outbox-size-1', '2027-01-07 22:20:35.419815+00');
INSERT INTO loyalty.schema_migrations VALUES ('timers-1', '2027-01-07 22:20:35.419815+00');
INSERT INTO loyalty.schema_migrations VALUES ('timers-2', '2027-01-07 22:20:35.419815+00');
INSERT INTO loyalty.schema_migrations VALUES ('rate-limits-1', '2027-01-07 22:20:35.419815+00');
INSERT INTO loyalty.schema_migrations VALUES ('subscriptions-1', '2027-01-07 22:20:35.419815+00');
INSERT INTO loyalty.schema_migrations VALUES ('shared-servers-1', '2027-01-07 22:20:35.419815+00');
INSERT INTO loyalty.schema_migrations VALUES ('handler-leases-1', '2027-01-07 22:20:35.419815+00');
INSERT INTO loyalty.schema_migrations VALUES ('service-leases-1', '2027-01-07 22:20:35.419815+00');
INSERT INTO loyalty.schema_migrations VALUES ('loyalty-1', '2027-01-07 22:20:35.419815+00');
INSERT INTO loyalty.schema_migrations VALUES ('loyalty-2', '2027-01-07 22:20:35.419815+00');
INSERT INTO loyalty.schema_migrations VALUES ('database-id-1', '2027-01-07 22:20:35.419815+00');
INSERT INTO loyalty.service_leases VALUES ('loyalty', 'order.created', 1799360435975);
ALTER TABLE ONLY loyalty.database_id
    ADD CONSTRAINT database_id_pkey PRIMARY KEY (one);
ALTER TABLE ONLY loyalty.event_receipts
    ADD CONSTRAINT event_receipts_pkey1 PRIMARY KEY (event_id);
ALTER TABLE ONLY loyalty.event_subscriptions
    ADD CONSTRAINT event_subscriptions_pkey PRIMARY KEY (type);
ALTER TABLE ONLY loyalty.event_timers
    ADD CONSTRAINT event_timers_pkey PRIMARY KEY (id);
ALTER TABLE ONLY loyalty.event_timers
    ADD CONSTRAINT event_timers_type_key_key UNIQUE (type, key);
ALTER TABLE ONLY loyalty.events
    ADD CONSTRAINT events_pkey PRIMARY KEY (id);
ALTER TABLE ONLY loyalty.handler_leases
    ADD CONSTRAINT handler_leases_pkey PRIMARY KEY (type);
ALTER TABLE ONLY loyalty.instances
    ADD CONSTRAINT instances_pkey PRIMARY KEY (id);
ALTER TABLE ONLY loyalty.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY loyalty.points
    ADD CONSTRAINT points_pkey1 PRIMARY KEY (user_id);
ALTER TABLE ONLY loyalty.possible_poison_messages
    ADD CONSTRAINT possible_poison_messages_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY loyalty.retention_horizons
    ADD CONSTRAINT retention_horizons_pkey PRIMARY KEY (kind);
ALTER TABLE ONLY loyalty.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (name);
ALTER TABLE ONLY loyalty.service_leases
    ADD CONSTRAINT service_leases_pkey PRIMARY KEY (service, type);
ALTER TABLE ONLY loyalty.shared_rate_limits
    ADD CONSTRAINT shared_rate_limits_pkey PRIMARY KEY (name);
ALTER TABLE ONLY loyalty.shared_servers
    ADD CONSTRAINT shared_servers_pkey PRIMARY KEY (name);
CREATE INDEX event_timers_by_subject ON loyalty.event_timers USING btree (subject);
CREATE INDEX event_timers_by_type ON loyalty.event_timers USING btree (type, send_ms);
