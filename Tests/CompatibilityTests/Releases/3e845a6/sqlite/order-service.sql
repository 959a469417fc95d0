BEGIN TRANSACTION;
CREATE TABLE ambiguous_payments (order_id TEXT PRIMARY KEY, at_ms BIGINT NOT NULL) WITHOUT ROWID;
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
INSERT INTO "events" VALUES('01a2c569-f8f2-7001-9a81-70cc5c047b0e',1798608386290,'order.created',1,'/order-service','01a2c569-f8f2-7000-ae48-79208a140a20',NULL,'{"id":"01a2c569-f8f2-7000-ae48-79208a140a20","user_id":1001,"product_id":1,"quantity":2,"price":999.99,"total":1999.98,"currency":"USD","created_at":"2026-12-30T05:26:26.290Z","email":"sold@customers.example"}');
INSERT INTO "events" VALUES('01a2c569-f9e5-7001-b279-1f1c365243d0',1798608386533,'order.created',1,'/order-service','01a2c569-f9e5-7000-b0cc-857ceb7c0926',NULL,'{"id":"01a2c569-f9e5-7000-b0cc-857ceb7c0926","user_id":1001,"product_id":2,"quantity":3,"price":19.9,"total":59.7,"currency":"USD","created_at":"2026-12-30T05:26:26.533Z","email":"repeat@customers.example"}');
INSERT INTO "events" VALUES('01a2c569-fad2-7001-8478-2b7cd7f25a5a',1798608386770,'order.created',1,'/order-service','01a2c569-fad2-7000-824a-8320f861027b',NULL,'{"id":"01a2c569-fad2-7000-824a-8320f861027b","user_id":1002,"product_id":11,"quantity":41,"price":120,"total":4920,"currency":"USD","created_at":"2026-12-30T05:26:26.770Z","email":"rejected@customers.example"}');
INSERT INTO "events" VALUES('01a2c569-fad2-71d9-8c95-146aa208777d',1798608386784,'inventory.rejected',1,'/inventory-worker','01a2c569-fad2-7000-824a-8320f861027b',NULL,'{"order_id":"01a2c569-fad2-7000-824a-8320f861027b","user_id":1002,"product_id":11,"product_name":"Office Chair","quantity":41,"remaining":40,"total":4920,"currency":"USD","rejected_at":"2026-12-30T05:26:26.784Z","email":"rejected@customers.example"}');
INSERT INTO "events" VALUES('01a2c569-fbc7-7001-a8f3-d853347c5c5f',1798608387015,'order.created',1,'/order-service','01a2c569-fbc7-7000-8eed-410d5c191e14',NULL,'{"id":"01a2c569-fbc7-7000-8eed-410d5c191e14","user_id":7,"product_id":4242,"quantity":1,"price":249.5,"total":249.5,"currency":"USD","created_at":"2026-12-30T05:26:27.015Z","email":"dead@customers.example"}');
INSERT INTO "events" VALUES('01a2c56a-0078-7001-badb-0e4ec8d46a24',1798608388216,'order.created',1,'/order-service','01a2c56a-0078-7000-8fd1-2fb22dbc1770',NULL,'{"id":"01a2c56a-0078-7000-8fd1-2fb22dbc1770","user_id":8,"product_id":3,"quantity":4,"price":45,"total":180,"currency":"USD","created_at":"2026-12-30T05:26:28.216Z","email":"sold-unreported@customers.example"}');
INSERT INTO "events" VALUES('01a2c56a-0082-7001-b517-829913d15507',1798608388226,'order.created',1,'/order-service','01a2c56a-0082-7000-b3d7-e13a0854ca62',NULL,'{"id":"01a2c56a-0082-7000-b3d7-e13a0854ca62","user_id":9,"product_id":7,"quantity":76,"price":80,"total":6080,"currency":"USD","created_at":"2026-12-30T05:26:28.226Z","email":"rejected-unreported@customers.example"}');
INSERT INTO "events" VALUES('01a2c56a-0774-7001-8f20-05deb7c795d4',1798608390004,'order.created',1,'/order-service','01a2c56a-0774-7000-b45b-32b0395c6165',NULL,'{"id":"01a2c56a-0774-7000-b45b-32b0395c6165","user_id":1001,"product_id":4,"quantity":5,"price":150.25,"total":751.25,"currency":"USD","created_at":"2026-12-30T05:26:30.004Z","email":"queued@customers.example"}');
INSERT INTO "events" VALUES('01a2c56a-096e-7001-ab9b-02ac0900dc4c',1798608390510,'order.created',1,'/order-service','01a2c56a-096e-7000-bbed-8f93236dd121',NULL,'{"id":"01a2c56a-096e-7000-bbed-8f93236dd121","user_id":10,"product_id":5,"quantity":6,"price":60,"total":360,"currency":"USD","created_at":"2026-12-30T05:26:30.510Z","email":"unpublished@customers.example"}');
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
INSERT INTO "idempotency_keys" VALUES('dead','01a2c569-fbc7-7000-8eed-410d5c191e14','');
INSERT INTO "idempotency_keys" VALUES('queued','01a2c56a-0774-7000-b45b-32b0395c6165','');
INSERT INTO "idempotency_keys" VALUES('rejected','01a2c569-fad2-7000-824a-8320f861027b','');
INSERT INTO "idempotency_keys" VALUES('rejected-unreported','01a2c56a-0082-7000-b3d7-e13a0854ca62','');
INSERT INTO "idempotency_keys" VALUES('repeat','01a2c569-f9e5-7000-b0cc-857ceb7c0926','');
INSERT INTO "idempotency_keys" VALUES('sold','01a2c569-f8f2-7000-ae48-79208a140a20','');
INSERT INTO "idempotency_keys" VALUES('sold-unreported','01a2c56a-0078-7000-8fd1-2fb22dbc1770','');
INSERT INTO "idempotency_keys" VALUES('unpublished','01a2c56a-096e-7000-bbed-8f93236dd121','');
CREATE TABLE instances (
    id TEXT PRIMARY KEY,
    seen_ms BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "instances" VALUES('disconnected',1798608395507);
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
INSERT INTO "journey" VALUES('01a2c569-f8f2-7000-ae48-79208a140a20','analytics','01a2c569-f8f2-7001-9a81-70cc5c047b0e',1,'done',4,'order.created',1798608386348,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2c569-f8f2-7000-ae48-79208a140a20','inventory','01a2c569-f8f2-7001-9a81-70cc5c047b0e',1,'done',2,'order.created',1798608386334,NULL,'Remaining stock: 48');
INSERT INTO "journey" VALUES('01a2c569-f8f2-7000-ae48-79208a140a20','loyalty','01a2c569-f8f2-7001-9a81-70cc5c047b0e',1,'done',1,'order.created',1798608386311,NULL,'Points: +2');
INSERT INTO "journey" VALUES('01a2c569-f8f2-7000-ae48-79208a140a20','notification','01a2c569-f8f2-7001-9a81-70cc5c047b0e',1,'done',3,'order.created',1798608386346,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c569-f9e5-7000-b0cc-857ceb7c0926','analytics','01a2c569-f9e5-7001-b279-1f1c365243d0',1,'done',2,'order.created',1798608386556,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2c569-f9e5-7000-b0cc-857ceb7c0926','inventory','01a2c569-f9e5-7001-b279-1f1c365243d0',1,'done',3,'order.created',1798608386560,NULL,'Remaining stock: 497');
INSERT INTO "journey" VALUES('01a2c569-f9e5-7000-b0cc-857ceb7c0926','loyalty','01a2c569-f9e5-7001-b279-1f1c365243d0',1,'done',1,'order.created',1798608386551,NULL,'Points: +3');
INSERT INTO "journey" VALUES('01a2c569-f9e5-7000-b0cc-857ceb7c0926','notification','01a2c569-f9e5-7001-b279-1f1c365243d0',1,'done',4,'order.created',1798608386565,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c569-fad2-7000-824a-8320f861027b','analytics','01a2c569-fad2-7001-8478-2b7cd7f25a5a',1,'done',2,'order.created',1798608386801,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2c569-fad2-7000-824a-8320f861027b','analytics','01a2c569-fad2-71d9-8c95-146aa208777d',1,'done',5,'inventory.rejected',1798608386828,NULL,'Left out of the revenue: rejected');
INSERT INTO "journey" VALUES('01a2c569-fad2-7000-824a-8320f861027b','inventory','01a2c569-fad2-7001-8478-2b7cd7f25a5a',1,'rejected',3,'order.created',1798608386799,NULL,'Out of stock: 41 ordered, 40 left');
INSERT INTO "journey" VALUES('01a2c569-fad2-7000-824a-8320f861027b','loyalty','01a2c569-fad2-7001-8478-2b7cd7f25a5a',1,'done',1,'order.created',1798608386795,NULL,'Points: +41');
INSERT INTO "journey" VALUES('01a2c569-fad2-7000-824a-8320f861027b','notification','01a2c569-fad2-7001-8478-2b7cd7f25a5a',1,'done',4,'order.created',1798608386808,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c569-fad2-7000-824a-8320f861027b','notification','01a2c569-fad2-71d9-8c95-146aa208777d',1,'done',6,'inventory.rejected',1798608386844,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c569-fbc7-7000-8eed-410d5c191e14','analytics','01a2c569-fbc7-7001-a8f3-d853347c5c5f',1,'done',2,'order.created',1798608387037,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2c569-fbc7-7000-8eed-410d5c191e14','inventory','01a2c569-fbc7-7001-a8f3-d853347c5c5f',1,'dead-lettered',4,'order.created',1798608387034,NULL,'unknown product 4242');
INSERT INTO "journey" VALUES('01a2c569-fbc7-7000-8eed-410d5c191e14','loyalty','01a2c569-fbc7-7001-a8f3-d853347c5c5f',1,'done',1,'order.created',1798608387029,NULL,'Points: +1');
INSERT INTO "journey" VALUES('01a2c569-fbc7-7000-8eed-410d5c191e14','notification','01a2c569-fbc7-7001-a8f3-d853347c5c5f',1,'done',3,'order.created',1798608387042,NULL,'Email written to the maildir');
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
INSERT INTO "orders" VALUES('01a2c569-f8f2-7000-ae48-79208a140a20','reserved','01a2c569-f8f2-7001-9a81-70cc5c047b0e',1,1798608386290,'1001',NULL,'USD',0,0,0,199998,NULL,'sold@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"1","quantity":2,"price":999.99}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2c569-f9e5-7000-b0cc-857ceb7c0926','reserved','01a2c569-f9e5-7001-b279-1f1c365243d0',1,1798608386533,'1001',NULL,'USD',0,0,0,5970,NULL,'repeat@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":3,"price":19.9}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2c569-fad2-7000-824a-8320f861027b','rejected','01a2c569-fad2-7001-8478-2b7cd7f25a5a',1,1798608386770,'1002',NULL,'USD',0,0,0,492000,NULL,'rejected@customers.example',NULL,NULL,NULL,'Out of stock: 11',NULL,'[{"sku":"11","quantity":41,"price":120}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2c569-fbc7-7000-8eed-410d5c191e14','accepted','01a2c569-fbc7-7001-a8f3-d853347c5c5f',1,1798608387015,'7',NULL,'USD',0,0,0,24950,NULL,'dead@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"4242","quantity":1,"price":249.5}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2c56a-0078-7000-8fd1-2fb22dbc1770','accepted','01a2c56a-0078-7001-badb-0e4ec8d46a24',1,1798608388216,'8',NULL,'USD',0,0,0,18000,NULL,'sold-unreported@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"3","quantity":4,"price":45}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2c56a-0082-7000-b3d7-e13a0854ca62','accepted','01a2c56a-0082-7001-b517-829913d15507',1,1798608388226,'9',NULL,'USD',0,0,0,608000,NULL,'rejected-unreported@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"7","quantity":76,"price":80}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2c56a-0774-7000-b45b-32b0395c6165','accepted','01a2c56a-0774-7001-8f20-05deb7c795d4',1,1798608390004,'1001',NULL,'USD',0,0,0,75125,NULL,'queued@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"4","quantity":5,"price":150.25}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2c56a-096e-7000-bbed-8f93236dd121','accepted','01a2c56a-096e-7001-ab9b-02ac0900dc4c',1,1798608390510,'10',NULL,'USD',0,0,0,36000,NULL,'unpublished@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"5","quantity":6,"price":60}]',NULL,0,NULL,NULL);
CREATE TABLE outbox (
    event_id TEXT PRIMARY KEY,
    at_ms BIGINT NOT NULL,
    owner TEXT NOT NULL
, body_size BIGINT NOT NULL DEFAULT 0) WITHOUT ROWID;
INSERT INTO "outbox" VALUES('01a2c56a-096e-7001-ab9b-02ac0900dc4c',1798608390510,'01a2c56a-090d-7000-9bed-3b0ef611570d',206);
CREATE TABLE pending_erasures (order_id TEXT PRIMARY KEY, customer_id TEXT, email TEXT) WITHOUT ROWID;
CREATE TABLE possible_poison_messages (event_id TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE replays (service TEXT PRIMARY KEY, state TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('event-log-1','2026-12-30T05:26:25.848Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2026-12-30T05:26:25.862Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2026-12-30T05:26:25.847Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2026-12-30T05:26:25.847Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2026-12-30T05:26:25.868Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2026-12-30T05:26:25.848Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2026-12-30T05:26:25.860Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2026-12-30T05:26:25.860Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2026-12-30T05:26:25.861Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2026-12-30T05:26:25.862Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2026-12-30T05:26:25.853Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-30T05:26:25.854Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2026-12-30T05:26:25.868Z');
INSERT INTO "schema_migrations" VALUES('payments-2','2026-12-30T05:26:25.869Z');
INSERT INTO "schema_migrations" VALUES('pending-erasures-1','2026-12-30T05:26:25.869Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-30T05:26:25.854Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-30T05:26:25.860Z');
INSERT INTO "schema_migrations" VALUES('services-1','2026-12-30T05:26:25.868Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"1.3.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2026-12-30T05:26:25.536Z"}',1798608385536);
INSERT INTO "services" VALUES('inventory','{"version":"1.3.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-30T05:26:25.618Z"}',1798608385618);
INSERT INTO "services" VALUES('loyalty','{"version":"1.3.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-30T05:26:25.555Z"}',1798608385555);
INSERT INTO "services" VALUES('notification','{"version":"1.3.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-30T05:26:25.739Z"}',1798608385739);
CREATE TABLE unclear_amounts (
    order_id TEXT NOT NULL,
    event_id TEXT NOT NULL,
    type TEXT NOT NULL,
    reason TEXT NOT NULL,
    is_replaced BIGINT NOT NULL,
    PRIMARY KEY (order_id, event_id)
) WITHOUT ROWID;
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
