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
INSERT INTO "events" VALUES('01a2cbef-7887-7001-9698-475435f6f528',1798717798535,'order.created',1,'/order-service','01a2cbef-7887-7000-a3f4-6cffd02c7801',NULL,'{"id":"01a2cbef-7887-7000-a3f4-6cffd02c7801","user_id":1001,"product_id":1,"quantity":2,"price":999.99,"total":1999.98,"currency":"USD","created_at":"2026-12-31T11:49:58.535Z","email":"sold@customers.example"}');
INSERT INTO "events" VALUES('01a2cbef-7978-7001-bf1a-a0a19967ebd9',1798717798776,'order.created',1,'/order-service','01a2cbef-7978-7000-abe5-ae8ae89efd58',NULL,'{"id":"01a2cbef-7978-7000-abe5-ae8ae89efd58","user_id":1001,"product_id":2,"quantity":3,"price":19.9,"total":59.7,"currency":"USD","created_at":"2026-12-31T11:49:58.776Z","email":"repeat@customers.example"}');
INSERT INTO "events" VALUES('01a2cbef-7a74-7001-92db-79044c68de95',1798717799028,'order.created',1,'/order-service','01a2cbef-7a74-7000-9505-1e53a4a6038e',NULL,'{"id":"01a2cbef-7a74-7000-9505-1e53a4a6038e","user_id":1002,"product_id":11,"quantity":41,"price":120,"total":4920,"currency":"USD","created_at":"2026-12-31T11:49:59.028Z","email":"rejected@customers.example"}');
INSERT INTO "events" VALUES('01a2cbef-7a74-7816-8dc0-f79efd5b1305',1798717799042,'inventory.rejected',1,'/inventory-worker','01a2cbef-7a74-7000-9505-1e53a4a6038e',NULL,'{"order_id":"01a2cbef-7a74-7000-9505-1e53a4a6038e","user_id":1002,"product_id":11,"product_name":"Office Chair","quantity":41,"remaining":40,"total":4920,"currency":"USD","rejected_at":"2026-12-31T11:49:59.042Z","email":"rejected@customers.example"}');
INSERT INTO "events" VALUES('01a2cbef-7b86-7001-b7c7-ca43f229ff53',1798717799302,'order.created',1,'/order-service','01a2cbef-7b86-7000-98e2-82c6d7f7e4e9',NULL,'{"id":"01a2cbef-7b86-7000-98e2-82c6d7f7e4e9","user_id":7,"product_id":4242,"quantity":1,"price":249.5,"total":249.5,"currency":"USD","created_at":"2026-12-31T11:49:59.302Z","email":"dead@customers.example"}');
INSERT INTO "events" VALUES('01a2cbef-8129-7001-bd73-ed2fa40dfbc7',1798717800745,'order.created',1,'/order-service','01a2cbef-8129-7000-8d43-ac16a6de26ae',NULL,'{"id":"01a2cbef-8129-7000-8d43-ac16a6de26ae","user_id":8,"product_id":3,"quantity":4,"price":45,"total":180,"currency":"USD","created_at":"2026-12-31T11:50:00.745Z","email":"sold-unreported@customers.example"}');
INSERT INTO "events" VALUES('01a2cbef-8136-7001-b4b8-038f540ddaac',1798717800758,'order.created',1,'/order-service','01a2cbef-8136-7000-9d6c-4417676a7cbe',NULL,'{"id":"01a2cbef-8136-7000-9d6c-4417676a7cbe","user_id":9,"product_id":7,"quantity":76,"price":80,"total":6080,"currency":"USD","created_at":"2026-12-31T11:50:00.758Z","email":"rejected-unreported@customers.example"}');
INSERT INTO "events" VALUES('01a2cbef-889c-7000-b233-75cb72a24e04',1798717802652,'order.created',1,'/order-service','01a2cbef-889b-7000-9717-56b694feb69c',NULL,'{"id":"01a2cbef-889b-7000-9717-56b694feb69c","user_id":1001,"product_id":4,"quantity":5,"price":150.25,"total":751.25,"currency":"USD","created_at":"2026-12-31T11:50:02.652Z","email":"queued@customers.example"}');
INSERT INTO "events" VALUES('01a2cbef-8a98-7001-b6fd-26705d9b067a',1798717803160,'order.created',1,'/order-service','01a2cbef-8a98-7000-ab58-402ef3cc74f8',NULL,'{"id":"01a2cbef-8a98-7000-ab58-402ef3cc74f8","user_id":10,"product_id":5,"quantity":6,"price":60,"total":360,"currency":"USD","created_at":"2026-12-31T11:50:03.160Z","email":"unpublished@customers.example"}');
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
INSERT INTO "idempotency_keys" VALUES('dead','01a2cbef-7b86-7000-98e2-82c6d7f7e4e9','');
INSERT INTO "idempotency_keys" VALUES('queued','01a2cbef-889b-7000-9717-56b694feb69c','');
INSERT INTO "idempotency_keys" VALUES('rejected','01a2cbef-7a74-7000-9505-1e53a4a6038e','');
INSERT INTO "idempotency_keys" VALUES('rejected-unreported','01a2cbef-8136-7000-9d6c-4417676a7cbe','');
INSERT INTO "idempotency_keys" VALUES('repeat','01a2cbef-7978-7000-abe5-ae8ae89efd58','');
INSERT INTO "idempotency_keys" VALUES('sold','01a2cbef-7887-7000-a3f4-6cffd02c7801','');
INSERT INTO "idempotency_keys" VALUES('sold-unreported','01a2cbef-8129-7000-8d43-ac16a6de26ae','');
INSERT INTO "idempotency_keys" VALUES('unpublished','01a2cbef-8a98-7000-ab58-402ef3cc74f8','');
CREATE TABLE instances (
    id TEXT PRIMARY KEY,
    seen_ms BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "instances" VALUES('disconnected',1798717808080);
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
INSERT INTO "journey" VALUES('01a2cbef-7887-7000-a3f4-6cffd02c7801','analytics','01a2cbef-7887-7001-9698-475435f6f528',1,'done',3,'order.created',1798717798606,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2cbef-7887-7000-a3f4-6cffd02c7801','inventory','01a2cbef-7887-7001-9698-475435f6f528',1,'done',2,'order.created',1798717798586,NULL,'Remaining stock: 48');
INSERT INTO "journey" VALUES('01a2cbef-7887-7000-a3f4-6cffd02c7801','loyalty','01a2cbef-7887-7001-9698-475435f6f528',1,'done',1,'order.created',1798717798561,NULL,'Points: +2');
INSERT INTO "journey" VALUES('01a2cbef-7887-7000-a3f4-6cffd02c7801','notification','01a2cbef-7887-7001-9698-475435f6f528',1,'done',4,'order.created',1798717798615,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2cbef-7978-7000-abe5-ae8ae89efd58','analytics','01a2cbef-7978-7001-bf1a-a0a19967ebd9',1,'done',3,'order.created',1798717798800,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2cbef-7978-7000-abe5-ae8ae89efd58','inventory','01a2cbef-7978-7001-bf1a-a0a19967ebd9',1,'done',2,'order.created',1798717798799,NULL,'Remaining stock: 497');
INSERT INTO "journey" VALUES('01a2cbef-7978-7000-abe5-ae8ae89efd58','loyalty','01a2cbef-7978-7001-bf1a-a0a19967ebd9',1,'done',1,'order.created',1798717798797,NULL,'Points: +3');
INSERT INTO "journey" VALUES('01a2cbef-7978-7000-abe5-ae8ae89efd58','notification','01a2cbef-7978-7001-bf1a-a0a19967ebd9',1,'done',4,'order.created',1798717798816,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2cbef-7a74-7000-9505-1e53a4a6038e','analytics','01a2cbef-7a74-7001-92db-79044c68de95',1,'done',1,'order.created',1798717799050,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2cbef-7a74-7000-9505-1e53a4a6038e','analytics','01a2cbef-7a74-7816-8dc0-f79efd5b1305',1,'done',6,'inventory.rejected',1798717799130,NULL,'Left out of the revenue: rejected');
INSERT INTO "journey" VALUES('01a2cbef-7a74-7000-9505-1e53a4a6038e','inventory','01a2cbef-7a74-7001-92db-79044c68de95',1,'rejected',3,'order.created',1798717799063,NULL,'Out of stock: 41 ordered, 40 left');
INSERT INTO "journey" VALUES('01a2cbef-7a74-7000-9505-1e53a4a6038e','loyalty','01a2cbef-7a74-7001-92db-79044c68de95',1,'done',2,'order.created',1798717799050,NULL,'Points: +41');
INSERT INTO "journey" VALUES('01a2cbef-7a74-7000-9505-1e53a4a6038e','notification','01a2cbef-7a74-7001-92db-79044c68de95',1,'done',4,'order.created',1798717799101,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2cbef-7a74-7000-9505-1e53a4a6038e','notification','01a2cbef-7a74-7816-8dc0-f79efd5b1305',1,'done',5,'inventory.rejected',1798717799130,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2cbef-7b86-7000-98e2-82c6d7f7e4e9','analytics','01a2cbef-7b86-7001-b7c7-ca43f229ff53',1,'done',2,'order.created',1798717799322,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2cbef-7b86-7000-98e2-82c6d7f7e4e9','inventory','01a2cbef-7b86-7001-b7c7-ca43f229ff53',1,'dead-lettered',3,'order.created',1798717799320,NULL,'unknown product 4242');
INSERT INTO "journey" VALUES('01a2cbef-7b86-7000-98e2-82c6d7f7e4e9','loyalty','01a2cbef-7b86-7001-b7c7-ca43f229ff53',1,'done',1,'order.created',1798717799321,NULL,'Points: +1');
INSERT INTO "journey" VALUES('01a2cbef-7b86-7000-98e2-82c6d7f7e4e9','notification','01a2cbef-7b86-7001-b7c7-ca43f229ff53',1,'done',4,'order.created',1798717799362,NULL,'Email written to the maildir');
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
INSERT INTO "orders" VALUES('01a2cbef-7887-7000-a3f4-6cffd02c7801','reserved','01a2cbef-7887-7001-9698-475435f6f528',1,1798717798535,'1001',NULL,'USD',0,0,0,199998,NULL,'sold@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"1","quantity":2,"price":999.99}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2cbef-7978-7000-abe5-ae8ae89efd58','reserved','01a2cbef-7978-7001-bf1a-a0a19967ebd9',1,1798717798776,'1001',NULL,'USD',0,0,0,5970,NULL,'repeat@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":3,"price":19.9}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2cbef-7a74-7000-9505-1e53a4a6038e','rejected','01a2cbef-7a74-7001-92db-79044c68de95',1,1798717799028,'1002',NULL,'USD',0,0,0,492000,NULL,'rejected@customers.example',NULL,NULL,NULL,'Out of stock: 11',NULL,'[{"sku":"11","quantity":41,"price":120}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2cbef-7b86-7000-98e2-82c6d7f7e4e9','accepted','01a2cbef-7b86-7001-b7c7-ca43f229ff53',1,1798717799302,'7',NULL,'USD',0,0,0,24950,NULL,'dead@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"4242","quantity":1,"price":249.5}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2cbef-8129-7000-8d43-ac16a6de26ae','accepted','01a2cbef-8129-7001-bd73-ed2fa40dfbc7',1,1798717800745,'8',NULL,'USD',0,0,0,18000,NULL,'sold-unreported@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"3","quantity":4,"price":45}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2cbef-8136-7000-9d6c-4417676a7cbe','accepted','01a2cbef-8136-7001-b4b8-038f540ddaac',1,1798717800758,'9',NULL,'USD',0,0,0,608000,NULL,'rejected-unreported@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"7","quantity":76,"price":80}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2cbef-889b-7000-9717-56b694feb69c','accepted','01a2cbef-889c-7000-b233-75cb72a24e04',1,1798717802652,'1001',NULL,'USD',0,0,0,75125,NULL,'queued@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"4","quantity":5,"price":150.25}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2cbef-8a98-7000-ab58-402ef3cc74f8','accepted','01a2cbef-8a98-7001-b6fd-26705d9b067a',1,1798717803160,'10',NULL,'USD',0,0,0,36000,NULL,'unpublished@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"5","quantity":6,"price":60}]',NULL,0,NULL,NULL);
CREATE TABLE outbox (
    event_id TEXT PRIMARY KEY,
    at_ms BIGINT NOT NULL,
    owner TEXT NOT NULL
, body_size BIGINT NOT NULL DEFAULT 0) WITHOUT ROWID;
INSERT INTO "outbox" VALUES('01a2cbef-8a98-7001-b6fd-26705d9b067a',1798717803160,'01a2cbef-8a1a-7000-8672-813dde0b5548',206);
CREATE TABLE pending_erasures (order_id TEXT PRIMARY KEY, customer_id TEXT, email TEXT) WITHOUT ROWID;
CREATE TABLE possible_poison_messages (event_id TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE replays (service TEXT PRIMARY KEY, state TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('event-log-1','2026-12-31T11:49:58.136Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2026-12-31T11:49:58.172Z');
INSERT INTO "schema_migrations" VALUES('job-outcomes-1','2026-12-31T11:49:58.187Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2026-12-31T11:49:58.135Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2026-12-31T11:49:58.135Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2026-12-31T11:49:58.183Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2026-12-31T11:49:58.136Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2026-12-31T11:49:58.168Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2026-12-31T11:49:58.168Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2026-12-31T11:49:58.169Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2026-12-31T11:49:58.173Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2026-12-31T11:49:58.159Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-31T11:49:58.161Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2026-12-31T11:49:58.182Z');
INSERT INTO "schema_migrations" VALUES('payments-2','2026-12-31T11:49:58.185Z');
INSERT INTO "schema_migrations" VALUES('pending-erasures-1','2026-12-31T11:49:58.184Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-31T11:49:58.160Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-31T11:49:58.168Z');
INSERT INTO "schema_migrations" VALUES('services-1','2026-12-31T11:49:58.183Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"1.5.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2026-12-31T11:49:57.685Z"}',1798717797685);
INSERT INTO "services" VALUES('inventory','{"version":"1.5.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-31T11:49:57.754Z"}',1798717797754);
INSERT INTO "services" VALUES('loyalty','{"version":"1.5.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-31T11:49:57.529Z"}',1798717797529);
INSERT INTO "services" VALUES('notification','{"version":"1.5.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-31T11:49:57.994Z"}',1798717797994);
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
