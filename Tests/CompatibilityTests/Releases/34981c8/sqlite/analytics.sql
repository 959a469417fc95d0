BEGIN TRANSACTION;
CREATE TABLE counted_orders (
    order_id TEXT NOT NULL PRIMARY KEY,
    category TEXT NOT NULL,
    created_ms BIGINT,
    currency TEXT,
    revenue BIGINT,
    products TEXT
);
INSERT INTO "counted_orders" VALUES('01a2b42d-8515-7000-ac2e-3c9437525caa','first',1798319211797,'USD',199998,'[["1",2,199998]]');
INSERT INTO "counted_orders" VALUES('01a2b42d-8604-7000-a6bb-eb503d9cbdc6','repeat',1798319212036,'USD',5970,'[["2",3,5970]]');
INSERT INTO "counted_orders" VALUES('01a2b42d-86e8-7000-97fb-eef6e49b5bac','rejected',1798319212264,'USD',492000,'[["11",41,492000]]');
INSERT INTO "counted_orders" VALUES('01a2b42d-87c1-7000-b17a-f779f5390958','first',1798319212481,'USD',24950,'[["4242",1,24950]]');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2b42d-8515-7001-a0e9-a1640cc6f386','done','Counted: the user''s first order',1798319211843);
INSERT INTO "event_receipts" VALUES('01a2b42d-8604-7001-b62c-f3fb145798e7','done','Counted: a repeat order',1798319212053);
INSERT INTO "event_receipts" VALUES('01a2b42d-86e8-7001-b4a9-bfa6348fa50e','done','Counted: the user''s first order',1798319212272);
INSERT INTO "event_receipts" VALUES('01a2b42d-86e8-7a8d-b58c-711078fd2c73','done','Left out of the revenue: rejected',1798319212378);
INSERT INTO "event_receipts" VALUES('01a2b42d-87c1-7001-b5d3-1cbfddc19980','done','Counted: the user''s first order',1798319212502);
CREATE TABLE events (
    id TEXT PRIMARY KEY,
    at_ms BIGINT NOT NULL,
    type TEXT NOT NULL,
    version BIGINT NOT NULL,
    source TEXT NOT NULL,
    subject TEXT NOT NULL,
    traceparent TEXT,
    body TEXT NOT NULL
) WITHOUT ROWID;
CREATE TABLE first_orders (
    customer_id TEXT PRIMARY KEY,
    order_id TEXT NOT NULL,
    created_ms BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "first_orders" VALUES('1001','01a2b42d-8515-7000-ac2e-3c9437525caa',1798319211797);
INSERT INTO "first_orders" VALUES('1002','01a2b42d-86e8-7000-97fb-eef6e49b5bac',1798319212264);
INSERT INTO "first_orders" VALUES('7','01a2b42d-87c1-7000-b17a-f779f5390958',1798319212481);
CREATE TABLE instances (
    id TEXT PRIMARY KEY,
    seen_ms BIGINT NOT NULL
) WITHOUT ROWID;
CREATE TABLE order_minutes (
    minute BIGINT NOT NULL,
    category TEXT NOT NULL,
    currency TEXT NOT NULL,
    orders BIGINT NOT NULL,
    units BIGINT NOT NULL,
    revenue BIGINT NOT NULL,
    PRIMARY KEY (minute, category, currency)
) WITHOUT ROWID;
INSERT INTO "order_minutes" VALUES(29971986,'first','USD',2,3,224948);
INSERT INTO "order_minutes" VALUES(29971986,'rejected','USD',1,41,492000);
INSERT INTO "order_minutes" VALUES(29971986,'repeat','USD',1,3,5970);
CREATE TABLE order_totals (
    category TEXT NOT NULL,
    currency TEXT NOT NULL,
    orders BIGINT NOT NULL,
    units BIGINT NOT NULL,
    revenue BIGINT NOT NULL CHECK (revenue <= 3000000000000000000),
    PRIMARY KEY (category, currency)
) WITHOUT ROWID;
INSERT INTO "order_totals" VALUES('first','USD',2,3,224948);
INSERT INTO "order_totals" VALUES('rejected','USD',1,41,492000);
INSERT INTO "order_totals" VALUES('repeat','USD',1,3,5970);
CREATE TABLE outbox (
    event_id TEXT PRIMARY KEY,
    at_ms BIGINT NOT NULL,
    owner TEXT NOT NULL
, body_size BIGINT NOT NULL DEFAULT 0) WITHOUT ROWID;
CREATE TABLE possible_poison_messages (event_id TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE product_minutes (
    minute BIGINT NOT NULL,
    sku TEXT NOT NULL,
    currency TEXT NOT NULL,
    orders BIGINT NOT NULL,
    units BIGINT NOT NULL,
    revenue BIGINT NOT NULL,
    PRIMARY KEY (minute, sku, currency)
) WITHOUT ROWID;
INSERT INTO "product_minutes" VALUES(29971986,'1','USD',1,2,199998);
INSERT INTO "product_minutes" VALUES(29971986,'11','USD',0,0,0);
INSERT INTO "product_minutes" VALUES(29971986,'2','USD',1,3,5970);
INSERT INTO "product_minutes" VALUES(29971986,'4242','USD',1,1,24950);
CREATE TABLE product_totals (
    sku TEXT NOT NULL,
    currency TEXT NOT NULL,
    orders BIGINT NOT NULL,
    units BIGINT NOT NULL,
    revenue BIGINT NOT NULL CHECK (revenue <= 3000000000000000000),
    PRIMARY KEY (sku, currency)
) WITHOUT ROWID;
INSERT INTO "product_totals" VALUES('1','USD',1,2,199998);
INSERT INTO "product_totals" VALUES('11','USD',0,0,0);
INSERT INTO "product_totals" VALUES('2','USD',1,3,5970);
INSERT INTO "product_totals" VALUES('4242','USD',1,1,24950);
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('analytics-1','2026-12-26T21:06:51.234Z');
INSERT INTO "schema_migrations" VALUES('analytics-2','2026-12-26T21:06:51.246Z');
INSERT INTO "schema_migrations" VALUES('analytics-3','2026-12-26T21:06:51.246Z');
INSERT INTO "schema_migrations" VALUES('analytics-4','2026-12-26T21:06:51.265Z');
INSERT INTO "schema_migrations" VALUES('analytics-retention-1','2026-12-26T21:06:51.265Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2026-12-26T21:06:51.225Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2026-12-26T21:06:51.227Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2026-12-26T21:06:51.227Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2026-12-26T21:06:51.233Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-26T21:06:51.233Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-26T21:06:51.228Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-26T21:06:51.227Z');
COMMIT;
