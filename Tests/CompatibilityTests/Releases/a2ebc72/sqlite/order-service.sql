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
INSERT INTO "events" VALUES('01a2c086-78f6-7001-9cc7-1068fc2ecb1b',1798526367990,'order.created',1,'/order-service','01a2c086-78f6-7000-abd0-4eda115fb82c',NULL,'{"id":"01a2c086-78f6-7000-abd0-4eda115fb82c","user_id":1001,"product_id":1,"quantity":2,"price":999.99,"total":1999.98,"currency":"USD","created_at":"2026-12-29T06:39:27.990Z","email":"sold@customers.example"}');
INSERT INTO "events" VALUES('01a2c086-79dd-7001-84ee-ec36bbeb0400',1798526368221,'order.created',1,'/order-service','01a2c086-79dd-7000-bd83-95ad6b3501fe',NULL,'{"id":"01a2c086-79dd-7000-bd83-95ad6b3501fe","user_id":1001,"product_id":2,"quantity":3,"price":19.9,"total":59.7,"currency":"USD","created_at":"2026-12-29T06:39:28.221Z","email":"repeat@customers.example"}');
INSERT INTO "events" VALUES('01a2c086-7ac6-7001-bf86-1e66673f876e',1798526368454,'order.created',1,'/order-service','01a2c086-7ac6-7000-9a5d-14a26416d442',NULL,'{"id":"01a2c086-7ac6-7000-9a5d-14a26416d442","user_id":1002,"product_id":11,"quantity":41,"price":120,"total":4920,"currency":"USD","created_at":"2026-12-29T06:39:28.454Z","email":"rejected@customers.example"}');
INSERT INTO "events" VALUES('01a2c086-7ac6-7034-9f9d-2d29b7db8cc2',1798526368463,'inventory.rejected',1,'/inventory-worker','01a2c086-7ac6-7000-9a5d-14a26416d442',NULL,'{"order_id":"01a2c086-7ac6-7000-9a5d-14a26416d442","user_id":1002,"product_id":11,"product_name":"Office Chair","quantity":41,"remaining":40,"total":4920,"currency":"USD","rejected_at":"2026-12-29T06:39:28.463Z","email":"rejected@customers.example"}');
INSERT INTO "events" VALUES('01a2c086-7bbb-7001-8ecf-4e260a470e9f',1798526368699,'order.created',1,'/order-service','01a2c086-7bbb-7000-869c-6a16a8252754',NULL,'{"id":"01a2c086-7bbb-7000-869c-6a16a8252754","user_id":7,"product_id":4242,"quantity":1,"price":249.5,"total":249.5,"currency":"USD","created_at":"2026-12-29T06:39:28.699Z","email":"dead@customers.example"}');
INSERT INTO "events" VALUES('01a2c086-807c-7001-8df1-2ffd28497633',1798526369916,'order.created',1,'/order-service','01a2c086-807c-7000-aba2-18b87e48b2aa',NULL,'{"id":"01a2c086-807c-7000-aba2-18b87e48b2aa","user_id":8,"product_id":3,"quantity":4,"price":45,"total":180,"currency":"USD","created_at":"2026-12-29T06:39:29.916Z","email":"sold-unreported@customers.example"}');
INSERT INTO "events" VALUES('01a2c086-8087-7001-8d00-2f390cb55d2a',1798526369927,'order.created',1,'/order-service','01a2c086-8087-7000-beaf-a8ad5931471b',NULL,'{"id":"01a2c086-8087-7000-beaf-a8ad5931471b","user_id":9,"product_id":7,"quantity":76,"price":80,"total":6080,"currency":"USD","created_at":"2026-12-29T06:39:29.927Z","email":"rejected-unreported@customers.example"}');
INSERT INTO "events" VALUES('01a2c086-864f-7001-ab52-a8ed95f7030e',1798526371407,'order.created',1,'/order-service','01a2c086-864f-7000-b4f4-078c63c1bb69',NULL,'{"id":"01a2c086-864f-7000-b4f4-078c63c1bb69","user_id":1001,"product_id":4,"quantity":5,"price":150.25,"total":751.25,"currency":"USD","created_at":"2026-12-29T06:39:31.407Z","email":"queued@customers.example"}');
INSERT INTO "events" VALUES('01a2c086-8842-7001-bf1c-1410391e89a0',1798526371906,'order.created',1,'/order-service','01a2c086-8842-7000-9035-0a94921b93fc',NULL,'{"id":"01a2c086-8842-7000-9035-0a94921b93fc","user_id":10,"product_id":5,"quantity":6,"price":60,"total":360,"currency":"USD","created_at":"2026-12-29T06:39:31.906Z","email":"unpublished@customers.example"}');
CREATE TABLE expired_events (
    order_id TEXT NOT NULL,
    type TEXT NOT NULL,
    PRIMARY KEY (order_id, type)
) WITHOUT ROWID;
CREATE TABLE expired_payments (
    order_id TEXT NOT NULL,
    event_id TEXT NOT NULL,
    key TEXT,
    PRIMARY KEY (order_id, event_id)
) WITHOUT ROWID;
CREATE TABLE idempotency_keys (
    key TEXT PRIMARY KEY,
    order_id TEXT NOT NULL
, requested_currency TEXT) WITHOUT ROWID;
INSERT INTO "idempotency_keys" VALUES('dead','01a2c086-7bbb-7000-869c-6a16a8252754','');
INSERT INTO "idempotency_keys" VALUES('queued','01a2c086-864f-7000-b4f4-078c63c1bb69','');
INSERT INTO "idempotency_keys" VALUES('rejected','01a2c086-7ac6-7000-9a5d-14a26416d442','');
INSERT INTO "idempotency_keys" VALUES('rejected-unreported','01a2c086-8087-7000-beaf-a8ad5931471b','');
INSERT INTO "idempotency_keys" VALUES('repeat','01a2c086-79dd-7000-bd83-95ad6b3501fe','');
INSERT INTO "idempotency_keys" VALUES('sold','01a2c086-78f6-7000-abd0-4eda115fb82c','');
INSERT INTO "idempotency_keys" VALUES('sold-unreported','01a2c086-807c-7000-aba2-18b87e48b2aa','');
INSERT INTO "idempotency_keys" VALUES('unpublished','01a2c086-8842-7000-9035-0a94921b93fc','');
CREATE TABLE instances (
    id TEXT PRIMARY KEY,
    seen_ms BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "instances" VALUES('disconnected',1798526376774);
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
INSERT INTO "journey" VALUES('01a2c086-78f6-7000-abd0-4eda115fb82c','analytics','01a2c086-78f6-7001-9cc7-1068fc2ecb1b',1,'done',3,'order.created',1798526368037,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2c086-78f6-7000-abd0-4eda115fb82c','inventory','01a2c086-78f6-7001-9cc7-1068fc2ecb1b',1,'done',2,'order.created',1798526368024,NULL,'Remaining stock: 48');
INSERT INTO "journey" VALUES('01a2c086-78f6-7000-abd0-4eda115fb82c','loyalty','01a2c086-78f6-7001-9cc7-1068fc2ecb1b',1,'done',1,'order.created',1798526368022,NULL,'Points: +2');
INSERT INTO "journey" VALUES('01a2c086-78f6-7000-abd0-4eda115fb82c','notification','01a2c086-78f6-7001-9cc7-1068fc2ecb1b',1,'done',4,'order.created',1798526368044,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c086-79dd-7000-bd83-95ad6b3501fe','analytics','01a2c086-79dd-7001-84ee-ec36bbeb0400',1,'done',2,'order.created',1798526368239,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2c086-79dd-7000-bd83-95ad6b3501fe','inventory','01a2c086-79dd-7001-84ee-ec36bbeb0400',1,'done',3,'order.created',1798526368240,NULL,'Remaining stock: 497');
INSERT INTO "journey" VALUES('01a2c086-79dd-7000-bd83-95ad6b3501fe','loyalty','01a2c086-79dd-7001-84ee-ec36bbeb0400',1,'done',1,'order.created',1798526368238,NULL,'Points: +3');
INSERT INTO "journey" VALUES('01a2c086-79dd-7000-bd83-95ad6b3501fe','notification','01a2c086-79dd-7001-84ee-ec36bbeb0400',1,'done',4,'order.created',1798526368250,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c086-7ac6-7000-9a5d-14a26416d442','analytics','01a2c086-7ac6-7001-bf86-1e66673f876e',1,'done',1,'order.created',1798526368473,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2c086-7ac6-7000-9a5d-14a26416d442','analytics','01a2c086-7ac6-7034-9f9d-2d29b7db8cc2',1,'done',5,'inventory.rejected',1798526368522,NULL,'Left out of the revenue: rejected');
INSERT INTO "journey" VALUES('01a2c086-7ac6-7000-9a5d-14a26416d442','inventory','01a2c086-7ac6-7001-bf86-1e66673f876e',1,'rejected',3,'order.created',1798526368476,NULL,'Out of stock: 41 ordered, 40 left');
INSERT INTO "journey" VALUES('01a2c086-7ac6-7000-9a5d-14a26416d442','loyalty','01a2c086-7ac6-7001-bf86-1e66673f876e',1,'done',2,'order.created',1798526368473,NULL,'Points: +41');
INSERT INTO "journey" VALUES('01a2c086-7ac6-7000-9a5d-14a26416d442','notification','01a2c086-7ac6-7001-bf86-1e66673f876e',1,'done',4,'order.created',1798526368490,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c086-7ac6-7000-9a5d-14a26416d442','notification','01a2c086-7ac6-7034-9f9d-2d29b7db8cc2',1,'done',6,'inventory.rejected',1798526368521,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c086-7bbb-7000-869c-6a16a8252754','analytics','01a2c086-7bbb-7001-8ecf-4e260a470e9f',1,'done',1,'order.created',1798526368717,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2c086-7bbb-7000-869c-6a16a8252754','inventory','01a2c086-7bbb-7001-8ecf-4e260a470e9f',1,'dead-lettered',3,'order.created',1798526368711,NULL,'unknown product 4242');
INSERT INTO "journey" VALUES('01a2c086-7bbb-7000-869c-6a16a8252754','loyalty','01a2c086-7bbb-7001-8ecf-4e260a470e9f',1,'done',2,'order.created',1798526368720,NULL,'Points: +1');
INSERT INTO "journey" VALUES('01a2c086-7bbb-7000-869c-6a16a8252754','notification','01a2c086-7bbb-7001-8ecf-4e260a470e9f',1,'done',4,'order.created',1798526368730,NULL,'Email written to the maildir');
CREATE TABLE last_start (at_ms BIGINT NOT NULL);
INSERT INTO "last_start" VALUES(0);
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
, is_erased BIGINT, is_tax_included BIGINT, paid_minor BIGINT, refunded_minor BIGINT);
INSERT INTO "orders" VALUES('01a2c086-78f6-7000-abd0-4eda115fb82c','reserved','01a2c086-78f6-7001-9cc7-1068fc2ecb1b',1,1798526367990,'1001',NULL,'USD',0,0,0,199998,NULL,'sold@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"1","quantity":2,"price":999.99}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2c086-79dd-7000-bd83-95ad6b3501fe','reserved','01a2c086-79dd-7001-84ee-ec36bbeb0400',1,1798526368221,'1001',NULL,'USD',0,0,0,5970,NULL,'repeat@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":3,"price":19.9}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2c086-7ac6-7000-9a5d-14a26416d442','rejected','01a2c086-7ac6-7001-bf86-1e66673f876e',1,1798526368454,'1002',NULL,'USD',0,0,0,492000,NULL,'rejected@customers.example',NULL,NULL,NULL,'Out of stock: 11',NULL,'[{"sku":"11","quantity":41,"price":120}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2c086-7bbb-7000-869c-6a16a8252754','accepted','01a2c086-7bbb-7001-8ecf-4e260a470e9f',1,1798526368699,'7',NULL,'USD',0,0,0,24950,NULL,'dead@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"4242","quantity":1,"price":249.5}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2c086-807c-7000-aba2-18b87e48b2aa','accepted','01a2c086-807c-7001-8df1-2ffd28497633',1,1798526369916,'8',NULL,'USD',0,0,0,18000,NULL,'sold-unreported@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"3","quantity":4,"price":45}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2c086-8087-7000-beaf-a8ad5931471b','accepted','01a2c086-8087-7001-8d00-2f390cb55d2a',1,1798526369927,'9',NULL,'USD',0,0,0,608000,NULL,'rejected-unreported@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"7","quantity":76,"price":80}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2c086-864f-7000-b4f4-078c63c1bb69','accepted','01a2c086-864f-7001-ab52-a8ed95f7030e',1,1798526371407,'1001',NULL,'USD',0,0,0,75125,NULL,'queued@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"4","quantity":5,"price":150.25}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2c086-8842-7000-9035-0a94921b93fc','accepted','01a2c086-8842-7001-bf1c-1410391e89a0',1,1798526371906,'10',NULL,'USD',0,0,0,36000,NULL,'unpublished@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"5","quantity":6,"price":60}]',NULL,0,NULL,NULL);
CREATE TABLE outbox (
    event_id TEXT PRIMARY KEY,
    at_ms BIGINT NOT NULL,
    owner TEXT NOT NULL
, body_size BIGINT NOT NULL DEFAULT 0) WITHOUT ROWID;
INSERT INTO "outbox" VALUES('01a2c086-8842-7001-bf1c-1410391e89a0',1798526371906,'01a2c086-879d-7000-84d6-ee2f3770802d',206);
CREATE TABLE possible_poison_messages (event_id TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE replays (service TEXT PRIMARY KEY, state TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('event-log-1','2026-12-29T06:39:27.611Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2026-12-29T06:39:27.628Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2026-12-29T06:39:27.610Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2026-12-29T06:39:27.610Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2026-12-29T06:39:27.631Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2026-12-29T06:39:27.610Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2026-12-29T06:39:27.627Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2026-12-29T06:39:27.627Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2026-12-29T06:39:27.628Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2026-12-29T06:39:27.629Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2026-12-29T06:39:27.624Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-29T06:39:27.625Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2026-12-29T06:39:27.631Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-29T06:39:27.625Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-29T06:39:27.627Z');
INSERT INTO "schema_migrations" VALUES('services-1','2026-12-29T06:39:27.631Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"1.2.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2026-12-29T06:39:27.394Z"}',1798526367394);
INSERT INTO "services" VALUES('inventory','{"version":"1.2.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-29T06:39:27.469Z"}',1798526367469);
INSERT INTO "services" VALUES('loyalty','{"version":"1.2.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-29T06:39:27.406Z"}',1798526367406);
INSERT INTO "services" VALUES('notification','{"version":"1.2.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-29T06:39:27.518Z"}',1798526367518);
CREATE TABLE uncounted_orders (order_id TEXT PRIMARY KEY) WITHOUT ROWID;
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
CREATE INDEX orders_payment ON orders ((CASE WHEN COALESCE(paid_minor, 0) - COALESCE(refunded_minor, 0)
        > CASE WHEN status = 'canceled' OR status = 'rejected' THEN 0 ELSE total_minor END THEN 'refund_due'
    WHEN total_minor = 0 OR paid_minor - COALESCE(refunded_minor, 0) = total_minor THEN 'paid'
    WHEN paid_minor IS NULL THEN 'unpaid'
    WHEN refunded_minor >= paid_minor THEN 'refunded'
    ELSE 'partial' END), id) WHERE (paid_minor IS NOT NULL OR total_minor = 0);
CREATE INDEX orders_payment_status ON orders ((CASE WHEN COALESCE(paid_minor, 0) - COALESCE(refunded_minor, 0)
        > CASE WHEN status = 'canceled' OR status = 'rejected' THEN 0 ELSE total_minor END THEN 'refund_due'
    WHEN total_minor = 0 OR paid_minor - COALESCE(refunded_minor, 0) = total_minor THEN 'paid'
    WHEN paid_minor IS NULL THEN 'unpaid'
    WHEN refunded_minor >= paid_minor THEN 'refunded'
    ELSE 'partial' END), status, id) WHERE (paid_minor IS NOT NULL OR total_minor = 0);
CREATE INDEX journey_numbers ON journey (order_id, number) WHERE number > 32;
COMMIT;
