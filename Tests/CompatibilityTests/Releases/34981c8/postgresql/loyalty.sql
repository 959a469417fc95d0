SELECT pg_catalog.set_config('search_path', '', false);
CREATE SCHEMA loyalty;
CREATE TABLE loyalty.event_receipts (
    event_id text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL,
    detail text,
    handled_at bigint NOT NULL,
    CONSTRAINT event_receipts_state_check CHECK ((state = ANY (ARRAY['done'::text, 'rejected'::text])))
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
INSERT INTO loyalty.event_receipts VALUES ('01a2b42d-e46b-7000-b40a-28ae834935d6', 'done', 'Points: +2', 1798319236260);
INSERT INTO loyalty.event_receipts VALUES ('01a2b42d-e582-7001-badf-1205fd98e224', 'done', 'Points: +3', 1798319236517);
INSERT INTO loyalty.event_receipts VALUES ('01a2b42d-e69a-7001-bad3-f073a62475ff', 'done', 'Points: +41', 1798319236795);
INSERT INTO loyalty.event_receipts VALUES ('01a2b42d-e7a9-7001-8ce8-4a1a90ee7f60', 'done', 'Points: +1', 1798319237063);
INSERT INTO loyalty.points VALUES ('1001', 5);
INSERT INTO loyalty.points VALUES ('1002', 41);
INSERT INTO loyalty.points VALUES ('7', 1);
INSERT INTO loyalty.schema_migrations VALUES ('event-receipts-1', '2026-12-26 21:07:14.941687+00');
INSERT INTO loyalty.schema_migrations VALUES ('event-receipts-2', '2026-12-26 21:07:14.941687+00');
INSERT INTO loyalty.schema_migrations VALUES ('event-receipts-3', '2026-12-26 21:07:14.941687+00');
INSERT INTO loyalty.schema_migrations VALUES ('retention-horizons-1', '2026-12-26 21:07:14.941687+00');
INSERT INTO loyalty.schema_migrations VALUES ('poison-messages-1', '2026-12-26 21:07:14.941687+00');
INSERT INTO loyalty.schema_migrations VALUES ('outbox-1', '2026-12-26 21:07:14.941687+00');
INSERT INTO loyalty.schema_migrations VALUES ('outbox-size-1', '2026-12-26 21:07:14.941687+00');
INSERT INTO loyalty.schema_migrations VALUES ('loyalty-1', '2026-12-26 21:07:14.941687+00');
INSERT INTO loyalty.schema_migrations VALUES ('loyalty-2', '2026-12-26 21:07:14.941687+00');
ALTER TABLE ONLY loyalty.event_receipts
    ADD CONSTRAINT event_receipts_pkey1 PRIMARY KEY (event_id);
ALTER TABLE ONLY loyalty.events
    ADD CONSTRAINT events_pkey PRIMARY KEY (id);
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
