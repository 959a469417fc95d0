BEGIN TRANSACTION;
CREATE TABLE event_keys (
    key TEXT PRIMARY KEY,
    event_id TEXT NOT NULL,
    is_erased BIGINT NOT NULL DEFAULT 0
) WITHOUT ROWID;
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
INSERT INTO "events" VALUES('01a2bbaf-545c-7001-9e27-0e011033fe3b',1798445159516,'order.created',1,'/order-service','01a2bbaf-545c-7000-b648-2960b7d6fcc0',NULL,'{"id":"01a2bbaf-545c-7000-b648-2960b7d6fcc0","user_id":1001,"product_id":1,"quantity":2,"price":999.99,"total":1999.98,"currency":"USD","created_at":"2026-12-28T08:05:59.516Z","email":"sold@customers.example"}');
INSERT INTO "events" VALUES('01a2bbaf-5533-7001-aa97-475fa88ee4e1',1798445159731,'order.created',1,'/order-service','01a2bbaf-5533-7000-91c0-f130ae6571d9',NULL,'{"id":"01a2bbaf-5533-7000-91c0-f130ae6571d9","user_id":1001,"product_id":2,"quantity":3,"price":19.9,"total":59.7,"currency":"USD","created_at":"2026-12-28T08:05:59.731Z","email":"repeat@customers.example"}');
INSERT INTO "events" VALUES('01a2bbaf-5613-7001-9ef6-bdbbd8d11197',1798445159955,'order.created',1,'/order-service','01a2bbaf-5613-7000-af87-fc9c9417a64f',NULL,'{"id":"01a2bbaf-5613-7000-af87-fc9c9417a64f","user_id":1002,"product_id":11,"quantity":41,"price":120,"total":4920,"currency":"USD","created_at":"2026-12-28T08:05:59.955Z","email":"rejected@customers.example"}');
INSERT INTO "events" VALUES('01a2bbaf-5613-7224-9954-d56ccd7ea924',1798445159975,'inventory.rejected',1,'/inventory-worker','01a2bbaf-5613-7000-af87-fc9c9417a64f',NULL,'{"order_id":"01a2bbaf-5613-7000-af87-fc9c9417a64f","user_id":1002,"product_id":11,"product_name":"Office Chair","quantity":41,"remaining":40,"total":4920,"currency":"USD","rejected_at":"2026-12-28T08:05:59.975Z","email":"rejected@customers.example"}');
INSERT INTO "events" VALUES('01a2bbaf-56f7-7001-a2d2-69d9c4607372',1798445160183,'order.created',1,'/order-service','01a2bbaf-56f7-7000-bc59-609a48732033',NULL,'{"id":"01a2bbaf-56f7-7000-bc59-609a48732033","user_id":7,"product_id":4242,"quantity":1,"price":249.5,"total":249.5,"currency":"USD","created_at":"2026-12-28T08:06:00.183Z","email":"dead@customers.example"}');
INSERT INTO "events" VALUES('01a2bbaf-5b49-7001-bc3d-7ab8229e3dc1',1798445161289,'order.created',1,'/order-service','01a2bbaf-5b49-7000-9351-55741ff189d8',NULL,'{"id":"01a2bbaf-5b49-7000-9351-55741ff189d8","user_id":8,"product_id":3,"quantity":4,"price":45,"total":180,"currency":"USD","created_at":"2026-12-28T08:06:01.289Z","email":"sold-unreported@customers.example"}');
INSERT INTO "events" VALUES('01a2bbaf-5b52-7001-bfa1-18310f84117d',1798445161298,'order.created',1,'/order-service','01a2bbaf-5b52-7000-ab80-ec3a6b7e4533',NULL,'{"id":"01a2bbaf-5b52-7000-ab80-ec3a6b7e4533","user_id":9,"product_id":7,"quantity":76,"price":80,"total":6080,"currency":"USD","created_at":"2026-12-28T08:06:01.298Z","email":"rejected-unreported@customers.example"}');
INSERT INTO "events" VALUES('01a2bbaf-614b-7001-99d1-c425469b9764',1798445162827,'order.created',1,'/order-service','01a2bbaf-614b-7000-a476-568979ef806c',NULL,'{"id":"01a2bbaf-614b-7000-a476-568979ef806c","user_id":1001,"product_id":4,"quantity":5,"price":150.25,"total":751.25,"currency":"USD","created_at":"2026-12-28T08:06:02.827Z","email":"queued@customers.example"}');
INSERT INTO "events" VALUES('01a2bbaf-6331-7001-a725-5938bab3296b',1798445163313,'order.created',1,'/order-service','01a2bbaf-6331-7000-b915-d3f588b02659',NULL,'{"id":"01a2bbaf-6331-7000-b915-d3f588b02659","user_id":10,"product_id":5,"quantity":6,"price":60,"total":360,"currency":"USD","created_at":"2026-12-28T08:06:03.313Z","email":"unpublished@customers.example"}');
CREATE TABLE expired_events (
    order_id TEXT NOT NULL,
    type TEXT NOT NULL,
    PRIMARY KEY (order_id, type)
) WITHOUT ROWID;
CREATE TABLE idempotency_keys (
    key TEXT PRIMARY KEY,
    order_id TEXT NOT NULL
, requested_currency TEXT) WITHOUT ROWID;
INSERT INTO "idempotency_keys" VALUES('dead','01a2bbaf-56f7-7000-bc59-609a48732033','');
INSERT INTO "idempotency_keys" VALUES('queued','01a2bbaf-614b-7000-a476-568979ef806c','');
INSERT INTO "idempotency_keys" VALUES('rejected','01a2bbaf-5613-7000-af87-fc9c9417a64f','');
INSERT INTO "idempotency_keys" VALUES('rejected-unreported','01a2bbaf-5b52-7000-ab80-ec3a6b7e4533','');
INSERT INTO "idempotency_keys" VALUES('repeat','01a2bbaf-5533-7000-91c0-f130ae6571d9','');
INSERT INTO "idempotency_keys" VALUES('sold','01a2bbaf-545c-7000-b648-2960b7d6fcc0','');
INSERT INTO "idempotency_keys" VALUES('sold-unreported','01a2bbaf-5b49-7000-9351-55741ff189d8','');
INSERT INTO "idempotency_keys" VALUES('unpublished','01a2bbaf-6331-7000-b915-d3f588b02659','');
CREATE TABLE instances (
    id TEXT PRIMARY KEY,
    seen_ms BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "instances" VALUES('disconnected',1798445168200);
CREATE TABLE journey (
    order_id TEXT NOT NULL,
    service TEXT NOT NULL,
    event_id TEXT NOT NULL,
    attempt BIGINT NOT NULL,
    state TEXT NOT NULL,
    number BIGINT NOT NULL,
    event_type TEXT NOT NULL,
    at_ms BIGINT NOT NULL,
    next_ms BIGINT,
    detail TEXT,
    PRIMARY KEY (order_id, service, event_id, attempt, state)
) WITHOUT ROWID;
INSERT INTO "journey" VALUES('01a2bbaf-545c-7000-b648-2960b7d6fcc0','analytics','01a2bbaf-545c-7001-9e27-0e011033fe3b',1,'done',4,'order.created',1798445159569,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2bbaf-545c-7000-b648-2960b7d6fcc0','inventory','01a2bbaf-545c-7001-9e27-0e011033fe3b',1,'done',2,'order.created',1798445159563,NULL,'Remaining stock: 48');
INSERT INTO "journey" VALUES('01a2bbaf-545c-7000-b648-2960b7d6fcc0','loyalty','01a2bbaf-545c-7001-9e27-0e011033fe3b',1,'done',1,'order.created',1798445159543,NULL,'Points: +2');
INSERT INTO "journey" VALUES('01a2bbaf-545c-7000-b648-2960b7d6fcc0','notification','01a2bbaf-545c-7001-9e27-0e011033fe3b',1,'done',3,'order.created',1798445159569,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2bbaf-5533-7000-91c0-f130ae6571d9','analytics','01a2bbaf-5533-7001-aa97-475fa88ee4e1',1,'done',2,'order.created',1798445159751,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2bbaf-5533-7000-91c0-f130ae6571d9','inventory','01a2bbaf-5533-7001-aa97-475fa88ee4e1',1,'done',1,'order.created',1798445159748,NULL,'Remaining stock: 497');
INSERT INTO "journey" VALUES('01a2bbaf-5533-7000-91c0-f130ae6571d9','loyalty','01a2bbaf-5533-7001-aa97-475fa88ee4e1',1,'done',3,'order.created',1798445159749,NULL,'Points: +3');
INSERT INTO "journey" VALUES('01a2bbaf-5533-7000-91c0-f130ae6571d9','notification','01a2bbaf-5533-7001-aa97-475fa88ee4e1',1,'done',4,'order.created',1798445159770,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2bbaf-5613-7000-af87-fc9c9417a64f','analytics','01a2bbaf-5613-7001-9ef6-bdbbd8d11197',1,'done',1,'order.created',1798445159976,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2bbaf-5613-7000-af87-fc9c9417a64f','analytics','01a2bbaf-5613-7224-9954-d56ccd7ea924',1,'done',5,'inventory.rejected',1798445160012,NULL,'Left out of the revenue: rejected');
INSERT INTO "journey" VALUES('01a2bbaf-5613-7000-af87-fc9c9417a64f','inventory','01a2bbaf-5613-7001-9ef6-bdbbd8d11197',1,'rejected',2,'order.created',1798445159977,NULL,'Out of stock: 41 ordered, 40 left');
INSERT INTO "journey" VALUES('01a2bbaf-5613-7000-af87-fc9c9417a64f','loyalty','01a2bbaf-5613-7001-9ef6-bdbbd8d11197',1,'done',3,'order.created',1798445159979,NULL,'Points: +41');
INSERT INTO "journey" VALUES('01a2bbaf-5613-7000-af87-fc9c9417a64f','notification','01a2bbaf-5613-7001-9ef6-bdbbd8d11197',1,'done',4,'order.created',1798445159987,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2bbaf-5613-7000-af87-fc9c9417a64f','notification','01a2bbaf-5613-7224-9954-d56ccd7ea924',1,'done',6,'inventory.rejected',1798445160020,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2bbaf-56f7-7000-bc59-609a48732033','analytics','01a2bbaf-56f7-7001-a2d2-69d9c4607372',1,'done',2,'order.created',1798445160208,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2bbaf-56f7-7000-bc59-609a48732033','inventory','01a2bbaf-56f7-7001-a2d2-69d9c4607372',1,'dead-lettered',3,'order.created',1798445160204,NULL,'unknown product 4242');
INSERT INTO "journey" VALUES('01a2bbaf-56f7-7000-bc59-609a48732033','loyalty','01a2bbaf-56f7-7001-a2d2-69d9c4607372',1,'done',1,'order.created',1798445160203,NULL,'Points: +1');
INSERT INTO "journey" VALUES('01a2bbaf-56f7-7000-bc59-609a48732033','notification','01a2bbaf-56f7-7001-a2d2-69d9c4607372',1,'done',4,'order.created',1798445160220,NULL,'Email written to the maildir');
CREATE TABLE orders (
    id TEXT NOT NULL PRIMARY KEY,
    status TEXT NOT NULL,
    event_id TEXT NOT NULL,
    event_version BIGINT NOT NULL,
    accepted_ms BIGINT NOT NULL,
    customer_id TEXT,
    reference TEXT,
    currency TEXT NOT NULL,
    shipping_minor BIGINT NOT NULL DEFAULT 0,
    tax_minor BIGINT NOT NULL DEFAULT 0,
    discount_minor BIGINT NOT NULL DEFAULT 0,
    total_minor BIGINT NOT NULL,
    name TEXT,
    email TEXT,
    phone TEXT,
    language TEXT,
    traceparent TEXT,
    status_reason TEXT,
    metadata TEXT,
    items TEXT NOT NULL
, is_erased BIGINT, is_tax_included BIGINT);
INSERT INTO "orders" VALUES('01a2bbaf-545c-7000-b648-2960b7d6fcc0','reserved','01a2bbaf-545c-7001-9e27-0e011033fe3b',1,1798445159516,'1001',NULL,'USD',0,0,0,199998,NULL,'sold@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"1","quantity":2,"price":999.99}]',NULL,0);
INSERT INTO "orders" VALUES('01a2bbaf-5533-7000-91c0-f130ae6571d9','reserved','01a2bbaf-5533-7001-aa97-475fa88ee4e1',1,1798445159731,'1001',NULL,'USD',0,0,0,5970,NULL,'repeat@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":3,"price":19.9}]',NULL,0);
INSERT INTO "orders" VALUES('01a2bbaf-5613-7000-af87-fc9c9417a64f','rejected','01a2bbaf-5613-7001-9ef6-bdbbd8d11197',1,1798445159955,'1002',NULL,'USD',0,0,0,492000,NULL,'rejected@customers.example',NULL,NULL,NULL,'Out of stock: 11',NULL,'[{"sku":"11","quantity":41,"price":120}]',NULL,0);
INSERT INTO "orders" VALUES('01a2bbaf-56f7-7000-bc59-609a48732033','accepted','01a2bbaf-56f7-7001-a2d2-69d9c4607372',1,1798445160183,'7',NULL,'USD',0,0,0,24950,NULL,'dead@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"4242","quantity":1,"price":249.5}]',NULL,0);
INSERT INTO "orders" VALUES('01a2bbaf-5b49-7000-9351-55741ff189d8','accepted','01a2bbaf-5b49-7001-bc3d-7ab8229e3dc1',1,1798445161289,'8',NULL,'USD',0,0,0,18000,NULL,'sold-unreported@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"3","quantity":4,"price":45}]',NULL,0);
INSERT INTO "orders" VALUES('01a2bbaf-5b52-7000-ab80-ec3a6b7e4533','accepted','01a2bbaf-5b52-7001-bfa1-18310f84117d',1,1798445161298,'9',NULL,'USD',0,0,0,608000,NULL,'rejected-unreported@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"7","quantity":76,"price":80}]',NULL,0);
INSERT INTO "orders" VALUES('01a2bbaf-614b-7000-a476-568979ef806c','accepted','01a2bbaf-614b-7001-99d1-c425469b9764',1,1798445162827,'1001',NULL,'USD',0,0,0,75125,NULL,'queued@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"4","quantity":5,"price":150.25}]',NULL,0);
INSERT INTO "orders" VALUES('01a2bbaf-6331-7000-b915-d3f588b02659','accepted','01a2bbaf-6331-7001-a725-5938bab3296b',1,1798445163313,'10',NULL,'USD',0,0,0,36000,NULL,'unpublished@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"5","quantity":6,"price":60}]',NULL,0);
CREATE TABLE outbox (
    event_id TEXT PRIMARY KEY,
    at_ms BIGINT NOT NULL,
    owner TEXT NOT NULL
, body_size BIGINT NOT NULL DEFAULT 0) WITHOUT ROWID;
INSERT INTO "outbox" VALUES('01a2bbaf-6331-7001-a725-5938bab3296b',1798445163313,'01a2bbaf-6285-7000-9c30-519991145f79',206);
CREATE TABLE possible_poison_messages (event_id TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE replays (service TEXT PRIMARY KEY, state TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('event-log-1','2026-12-28T08:05:59.194Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2026-12-28T08:05:59.198Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2026-12-28T08:05:59.193Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2026-12-28T08:05:59.193Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2026-12-28T08:05:59.194Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2026-12-28T08:05:59.197Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2026-12-28T08:05:59.197Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2026-12-28T08:05:59.198Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2026-12-28T08:05:59.198Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2026-12-28T08:05:59.196Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-28T08:05:59.196Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-28T08:05:59.196Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-28T08:05:59.197Z');
CREATE INDEX journey_failures ON journey (order_id) WHERE state IN ('retrying', 'dead-lettered');
CREATE INDEX events_subject ON events (subject);
CREATE INDEX orders_status ON orders (status, id);
CREATE INDEX orders_customer ON orders (customer_id, id) WHERE customer_id IS NOT NULL;
CREATE INDEX orders_reference ON orders (reference, id) WHERE reference IS NOT NULL;
CREATE INDEX idempotency_keys_order ON idempotency_keys (order_id);
CREATE INDEX event_keys_event ON event_keys (event_id);
CREATE INDEX events_other_ids ON events (at_ms)
WHERE id NOT LIKE '________-____-7___-____-____________';
CREATE INDEX orders_accepted ON orders (accepted_ms, id);
COMMIT;
