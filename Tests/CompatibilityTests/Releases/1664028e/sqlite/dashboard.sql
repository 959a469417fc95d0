BEGIN TRANSACTION;
CREATE TABLE actions (
    id TEXT PRIMARY KEY,
    user_name TEXT NOT NULL,
    text TEXT NOT NULL
) WITHOUT ROWID;
CREATE TABLE discarded_messages (
    id TEXT PRIMARY KEY,
    service TEXT NOT NULL,
    message TEXT NOT NULL
) WITHOUT ROWID;
CREATE TABLE earlier_repairs (
    id TEXT PRIMARY KEY,
    service TEXT NOT NULL,
    event_id TEXT NOT NULL,
    copy_id TEXT
) WITHOUT ROWID;
CREATE TABLE replay_messages (
    replay_id TEXT NOT NULL,
    number BIGINT NOT NULL,
    message_key TEXT NOT NULL,
    order_id TEXT,
    failed_at TEXT NOT NULL,
    is_done BIGINT NOT NULL,
    PRIMARY KEY (replay_id, number)
) WITHOUT ROWID;
CREATE TABLE replays (
    id TEXT PRIMARY KEY,
    service TEXT NOT NULL,
    cause TEXT NOT NULL,
    rate BIGINT NOT NULL,
    user_name TEXT NOT NULL,
    state TEXT NOT NULL,
    note TEXT NOT NULL
) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('repairs-1','2027-01-07T22:18:35.740Z');
INSERT INTO "schema_migrations" VALUES('repairs-2','2027-01-07T22:18:35.740Z');
INSERT INTO "schema_migrations" VALUES('repairs-3','2027-01-07T22:18:35.742Z');
COMMIT;
