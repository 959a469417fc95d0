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
INSERT INTO "events" VALUES('01a2d0ae-5ba4-7001-8290-6d3e4f480ca2',1798797417380,'order.created',1,'/order-service','01a2d0ae-5ba4-7000-adbc-f1f4d31b57b8',NULL,'{"id":"01a2d0ae-5ba4-7000-adbc-f1f4d31b57b8","user_id":1001,"product_id":1,"quantity":2,"price":999.99,"total":1999.98,"currency":"USD","created_at":"2027-01-01T09:56:57.380Z","email":"sold@customers.example"}');
INSERT INTO "events" VALUES('01a2d0ae-5c9f-7001-b266-800b2df56c44',1798797417631,'order.created',1,'/order-service','01a2d0ae-5c9f-7000-8b26-334bd040b816',NULL,'{"id":"01a2d0ae-5c9f-7000-8b26-334bd040b816","user_id":1001,"product_id":2,"quantity":3,"price":19.9,"total":59.7,"currency":"USD","created_at":"2027-01-01T09:56:57.631Z","email":"repeat@customers.example"}');
INSERT INTO "events" VALUES('01a2d0ae-5da7-7001-b30e-64116a6d882f',1798797417895,'order.created',1,'/order-service','01a2d0ae-5da7-7000-a5af-89b8c65cf6de',NULL,'{"id":"01a2d0ae-5da7-7000-a5af-89b8c65cf6de","user_id":1002,"product_id":11,"quantity":41,"price":120,"total":4920,"currency":"USD","created_at":"2027-01-01T09:56:57.895Z","email":"rejected@customers.example"}');
INSERT INTO "events" VALUES('01a2d0ae-5da7-7922-983a-2d236ac5a32b',1798797417911,'inventory.rejected',1,'/inventory-worker','01a2d0ae-5da7-7000-a5af-89b8c65cf6de',NULL,'{"order_id":"01a2d0ae-5da7-7000-a5af-89b8c65cf6de","user_id":1002,"product_id":11,"product_name":"Office Chair","quantity":41,"remaining":40,"total":4920,"currency":"USD","rejected_at":"2027-01-01T09:56:57.911Z","email":"rejected@customers.example"}');
INSERT INTO "events" VALUES('01a2d0ae-5ebe-7001-9bb3-8b3e58b089b4',1798797418174,'order.created',1,'/order-service','01a2d0ae-5ebe-7000-a975-d14fa110d1cb',NULL,'{"id":"01a2d0ae-5ebe-7000-a975-d14fa110d1cb","user_id":7,"product_id":4242,"quantity":1,"price":249.5,"total":249.5,"currency":"USD","created_at":"2027-01-01T09:56:58.174Z","email":"dead@customers.example"}');
INSERT INTO "events" VALUES('01a2d0ae-67ff-7001-9c85-0354ab4453b2',1798797420543,'order.created',1,'/order-service','01a2d0ae-67ff-7000-8549-7dbe12c6fccb',NULL,'{"id":"01a2d0ae-67ff-7000-8549-7dbe12c6fccb","user_id":8,"product_id":3,"quantity":4,"price":45,"total":180,"currency":"USD","created_at":"2027-01-01T09:57:00.543Z","email":"sold-unreported@customers.example"}');
INSERT INTO "events" VALUES('01a2d0ae-6821-7000-86be-062e5b46601b',1798797420577,'order.created',1,'/order-service','01a2d0ae-6820-7000-8599-24059f4c4821',NULL,'{"id":"01a2d0ae-6820-7000-8599-24059f4c4821","user_id":9,"product_id":7,"quantity":76,"price":80,"total":6080,"currency":"USD","created_at":"2027-01-01T09:57:00.577Z","email":"rejected-unreported@customers.example"}');
INSERT INTO "events" VALUES('01a2d0ae-7391-7001-9860-b885fca818f2',1798797423505,'order.created',1,'/order-service','01a2d0ae-7391-7000-88ba-d5da2271d478',NULL,'{"id":"01a2d0ae-7391-7000-88ba-d5da2271d478","user_id":1001,"product_id":4,"quantity":5,"price":150.25,"total":751.25,"currency":"USD","created_at":"2027-01-01T09:57:03.505Z","email":"queued@customers.example"}');
INSERT INTO "events" VALUES('01a2d0ae-769f-7001-8e63-b043ac6dfada',1798797424287,'order.created',1,'/order-service','01a2d0ae-769f-7000-8a34-7931cc5e2ede',NULL,'{"id":"01a2d0ae-769f-7000-8a34-7931cc5e2ede","user_id":10,"product_id":5,"quantity":6,"price":60,"total":360,"currency":"USD","created_at":"2027-01-01T09:57:04.287Z","email":"unpublished@customers.example"}');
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
INSERT INTO "idempotency_keys" VALUES('dead','01a2d0ae-5ebe-7000-a975-d14fa110d1cb','');
INSERT INTO "idempotency_keys" VALUES('queued','01a2d0ae-7391-7000-88ba-d5da2271d478','');
INSERT INTO "idempotency_keys" VALUES('rejected','01a2d0ae-5da7-7000-a5af-89b8c65cf6de','');
INSERT INTO "idempotency_keys" VALUES('rejected-unreported','01a2d0ae-6820-7000-8599-24059f4c4821','');
INSERT INTO "idempotency_keys" VALUES('repeat','01a2d0ae-5c9f-7000-8b26-334bd040b816','');
INSERT INTO "idempotency_keys" VALUES('sold','01a2d0ae-5ba4-7000-adbc-f1f4d31b57b8','');
INSERT INTO "idempotency_keys" VALUES('sold-unreported','01a2d0ae-67ff-7000-8549-7dbe12c6fccb','');
INSERT INTO "idempotency_keys" VALUES('unpublished','01a2d0ae-769f-7000-8a34-7931cc5e2ede','');
CREATE TABLE instances (
    id TEXT PRIMARY KEY,
    seen_ms BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "instances" VALUES('disconnected',1798797429162);
CREATE TABLE job_outcomes (
    event_id TEXT NOT NULL,
    service TEXT NOT NULL,
    attempt BIGINT NOT NULL,
    state TEXT NOT NULL,
    number BIGINT NOT NULL,
    event_type TEXT NOT NULL,
    at_ms BIGINT NOT NULL,
    next_ms BIGINT,
    detail TEXT,
    subject TEXT NOT NULL,
    arrived_ms BIGINT NOT NULL,
    PRIMARY KEY (event_id, service, attempt, state)
) WITHOUT ROWID;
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
INSERT INTO "journey" VALUES('01a2d0ae-5ba4-7000-adbc-f1f4d31b57b8','analytics','01a2d0ae-5ba4-7001-8290-6d3e4f480ca2',1,'done',3,'order.created',1798797417464,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2d0ae-5ba4-7000-adbc-f1f4d31b57b8','inventory','01a2d0ae-5ba4-7001-8290-6d3e4f480ca2',1,'done',2,'order.created',1798797417446,NULL,'Remaining stock: 48');
INSERT INTO "journey" VALUES('01a2d0ae-5ba4-7000-adbc-f1f4d31b57b8','loyalty','01a2d0ae-5ba4-7001-8290-6d3e4f480ca2',1,'done',1,'order.created',1798797417432,NULL,'Points: +2');
INSERT INTO "journey" VALUES('01a2d0ae-5ba4-7000-adbc-f1f4d31b57b8','notification','01a2d0ae-5ba4-7001-8290-6d3e4f480ca2',1,'done',4,'order.created',1798797417489,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2d0ae-5c9f-7000-8b26-334bd040b816','analytics','01a2d0ae-5c9f-7001-b266-800b2df56c44',1,'done',3,'order.created',1798797417679,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2d0ae-5c9f-7000-8b26-334bd040b816','inventory','01a2d0ae-5c9f-7001-b266-800b2df56c44',1,'done',2,'order.created',1798797417666,NULL,'Remaining stock: 497');
INSERT INTO "journey" VALUES('01a2d0ae-5c9f-7000-8b26-334bd040b816','loyalty','01a2d0ae-5c9f-7001-b266-800b2df56c44',1,'done',1,'order.created',1798797417658,NULL,'Points: +3');
INSERT INTO "journey" VALUES('01a2d0ae-5c9f-7000-8b26-334bd040b816','notification','01a2d0ae-5c9f-7001-b266-800b2df56c44',1,'done',4,'order.created',1798797417686,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2d0ae-5da7-7000-a5af-89b8c65cf6de','analytics','01a2d0ae-5da7-7001-b30e-64116a6d882f',1,'done',2,'order.created',1798797417924,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2d0ae-5da7-7000-a5af-89b8c65cf6de','analytics','01a2d0ae-5da7-7922-983a-2d236ac5a32b',1,'done',5,'inventory.rejected',1798797418022,NULL,'Left out of the revenue: rejected');
INSERT INTO "journey" VALUES('01a2d0ae-5da7-7000-a5af-89b8c65cf6de','inventory','01a2d0ae-5da7-7001-b30e-64116a6d882f',1,'rejected',1,'order.created',1798797417921,NULL,'Out of stock: 41 ordered, 40 left');
INSERT INTO "journey" VALUES('01a2d0ae-5da7-7000-a5af-89b8c65cf6de','loyalty','01a2d0ae-5da7-7001-b30e-64116a6d882f',1,'done',3,'order.created',1798797417924,NULL,'Points: +41');
INSERT INTO "journey" VALUES('01a2d0ae-5da7-7000-a5af-89b8c65cf6de','notification','01a2d0ae-5da7-7001-b30e-64116a6d882f',1,'done',4,'order.created',1798797417963,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2d0ae-5da7-7000-a5af-89b8c65cf6de','notification','01a2d0ae-5da7-7922-983a-2d236ac5a32b',1,'done',6,'inventory.rejected',1798797418034,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2d0ae-5ebe-7000-a975-d14fa110d1cb','analytics','01a2d0ae-5ebe-7001-9bb3-8b3e58b089b4',1,'done',2,'order.created',1798797418220,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2d0ae-5ebe-7000-a975-d14fa110d1cb','inventory','01a2d0ae-5ebe-7001-9bb3-8b3e58b089b4',1,'dead-lettered',3,'order.created',1798797418205,NULL,'unknown product 4242');
INSERT INTO "journey" VALUES('01a2d0ae-5ebe-7000-a975-d14fa110d1cb','loyalty','01a2d0ae-5ebe-7001-9bb3-8b3e58b089b4',1,'done',1,'order.created',1798797418204,NULL,'Points: +1');
INSERT INTO "journey" VALUES('01a2d0ae-5ebe-7000-a975-d14fa110d1cb','notification','01a2d0ae-5ebe-7001-9bb3-8b3e58b089b4',1,'done',4,'order.created',1798797418236,NULL,'Email written to the maildir');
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
INSERT INTO "orders" VALUES('01a2d0ae-5ba4-7000-adbc-f1f4d31b57b8','reserved','01a2d0ae-5ba4-7001-8290-6d3e4f480ca2',1,1798797417380,'1001',NULL,'USD',0,0,0,199998,NULL,'sold@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"1","quantity":2,"price":999.99}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2d0ae-5c9f-7000-8b26-334bd040b816','reserved','01a2d0ae-5c9f-7001-b266-800b2df56c44',1,1798797417631,'1001',NULL,'USD',0,0,0,5970,NULL,'repeat@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":3,"price":19.9}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2d0ae-5da7-7000-a5af-89b8c65cf6de','rejected','01a2d0ae-5da7-7001-b30e-64116a6d882f',1,1798797417895,'1002',NULL,'USD',0,0,0,492000,NULL,'rejected@customers.example',NULL,NULL,NULL,'Out of stock: 11',NULL,'[{"sku":"11","quantity":41,"price":120}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2d0ae-5ebe-7000-a975-d14fa110d1cb','accepted','01a2d0ae-5ebe-7001-9bb3-8b3e58b089b4',1,1798797418174,'7',NULL,'USD',0,0,0,24950,NULL,'dead@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"4242","quantity":1,"price":249.5}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2d0ae-67ff-7000-8549-7dbe12c6fccb','accepted','01a2d0ae-67ff-7001-9c85-0354ab4453b2',1,1798797420543,'8',NULL,'USD',0,0,0,18000,NULL,'sold-unreported@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"3","quantity":4,"price":45}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2d0ae-6820-7000-8599-24059f4c4821','accepted','01a2d0ae-6821-7000-86be-062e5b46601b',1,1798797420577,'9',NULL,'USD',0,0,0,608000,NULL,'rejected-unreported@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"7","quantity":76,"price":80}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2d0ae-7391-7000-88ba-d5da2271d478','accepted','01a2d0ae-7391-7001-9860-b885fca818f2',1,1798797423505,'1001',NULL,'USD',0,0,0,75125,NULL,'queued@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"4","quantity":5,"price":150.25}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2d0ae-769f-7000-8a34-7931cc5e2ede','accepted','01a2d0ae-769f-7001-8e63-b043ac6dfada',1,1798797424287,'10',NULL,'USD',0,0,0,36000,NULL,'unpublished@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"5","quantity":6,"price":60}]',NULL,0,NULL,NULL);
CREATE TABLE outbox (
    event_id TEXT PRIMARY KEY,
    at_ms BIGINT NOT NULL,
    owner TEXT NOT NULL
, body_size BIGINT NOT NULL DEFAULT 0) WITHOUT ROWID;
INSERT INTO "outbox" VALUES('01a2d0ae-769f-7001-8e63-b043ac6dfada',1798797424287,'01a2d0ae-7591-7000-bc94-6e15598ac511',206);
CREATE TABLE pending_erasures (order_id TEXT PRIMARY KEY, customer_id TEXT, email TEXT) WITHOUT ROWID;
CREATE TABLE possible_poison_messages (event_id TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE replays (service TEXT PRIMARY KEY, state TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('event-log-1','2027-01-01T09:56:56.797Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2027-01-01T09:56:56.849Z');
INSERT INTO "schema_migrations" VALUES('job-outcomes-1','2027-01-01T09:56:56.864Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2027-01-01T09:56:56.794Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2027-01-01T09:56:56.795Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2027-01-01T09:56:56.863Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2027-01-01T09:56:56.796Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2027-01-01T09:56:56.841Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2027-01-01T09:56:56.841Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2027-01-01T09:56:56.847Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2027-01-01T09:56:56.855Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2027-01-01T09:56:56.820Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-01T09:56:56.821Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2027-01-01T09:56:56.862Z');
INSERT INTO "schema_migrations" VALUES('payments-2','2027-01-01T09:56:56.864Z');
INSERT INTO "schema_migrations" VALUES('pending-erasures-1','2027-01-01T09:56:56.863Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-01T09:56:56.820Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-01T09:56:56.842Z');
INSERT INTO "schema_migrations" VALUES('services-1','2027-01-01T09:56:56.863Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"1.7.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-01T09:56:56.185Z"}',1798797416185);
INSERT INTO "services" VALUES('inventory','{"version":"1.7.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-01T09:56:56.369Z"}',1798797416369);
INSERT INTO "services" VALUES('loyalty','{"version":"1.7.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-01T09:56:56.251Z"}',1798797416251);
INSERT INTO "services" VALUES('notification','{"version":"1.7.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-01T09:56:56.656Z"}',1798797416656);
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
CREATE INDEX job_outcomes_arrived ON job_outcomes (arrived_ms);
CREATE INDEX job_outcomes_types ON job_outcomes (service, event_type, at_ms);
CREATE INDEX job_outcomes_retries ON job_outcomes (service, next_ms) WHERE state = 'retrying';
CREATE INDEX journey_retries ON journey (service, next_ms) WHERE state = 'retrying';
COMMIT;
