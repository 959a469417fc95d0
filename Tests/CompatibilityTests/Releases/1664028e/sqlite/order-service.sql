BEGIN TRANSACTION;
CREATE TABLE ambiguous_payments (order_id TEXT PRIMARY KEY, at_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE event_keys (
    key TEXT PRIMARY KEY,
    event_id TEXT NOT NULL,
    is_erased BIGINT NOT NULL DEFAULT 0
) WITHOUT ROWID;
CREATE TABLE event_timers (
    id TEXT NOT NULL PRIMARY KEY,
    type TEXT NOT NULL,
    subject TEXT NOT NULL,
    traceparent TEXT,
    due_ms BIGINT,
    body TEXT NOT NULL
);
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
INSERT INTO "events" VALUES('01a2f23b-8211-7001-a261-b2dbb6228e31',1799360315921,'order.created',1,'/order-service','01a2f23b-8211-7000-9b20-c4f9837de34c',NULL,'{"id":"01a2f23b-8211-7000-9b20-c4f9837de34c","user_id":1001,"product_id":1,"quantity":2,"price":999.99,"total":1999.98,"currency":"USD","created_at":"2027-01-07T22:18:35.921Z","email":"sold@customers.example"}');
INSERT INTO "events" VALUES('01a2f23b-82ed-7001-ae34-9e3a44b7eca1',1799360316141,'order.created',1,'/order-service','01a2f23b-82ed-7000-9c12-f104034537d1',NULL,'{"id":"01a2f23b-82ed-7000-9c12-f104034537d1","user_id":1001,"product_id":2,"quantity":3,"price":19.9,"total":59.7,"currency":"USD","created_at":"2027-01-07T22:18:36.141Z","email":"repeat@customers.example"}');
INSERT INTO "events" VALUES('01a2f23b-83d2-7001-b6a6-f82f4ddab076',1799360316370,'order.created',1,'/order-service','01a2f23b-83d2-7000-b842-9ae120c330f5',NULL,'{"id":"01a2f23b-83d2-7000-b842-9ae120c330f5","user_id":1002,"product_id":11,"quantity":41,"price":120,"total":4920,"currency":"USD","created_at":"2027-01-07T22:18:36.370Z","email":"rejected@customers.example"}');
INSERT INTO "events" VALUES('01a2f23b-83d2-74f8-b2e5-f50eb0d634d3',1799360316391,'inventory.rejected',1,'/inventory-worker','01a2f23b-83d2-7000-b842-9ae120c330f5',NULL,'{"order_id":"01a2f23b-83d2-7000-b842-9ae120c330f5","user_id":1002,"product_id":11,"product_name":"Office Chair","quantity":41,"remaining":40,"total":4920,"currency":"USD","rejected_at":"2027-01-07T22:18:36.391Z","email":"rejected@customers.example"}');
INSERT INTO "events" VALUES('01a2f23b-84b0-7001-9172-cba2bd992c9a',1799360316592,'order.created',1,'/order-service','01a2f23b-84b0-7000-bfbb-860dd8875d7f',NULL,'{"id":"01a2f23b-84b0-7000-bfbb-860dd8875d7f","user_id":7,"product_id":4242,"quantity":1,"price":249.5,"total":249.5,"currency":"USD","created_at":"2027-01-07T22:18:36.592Z","email":"dead@customers.example"}');
INSERT INTO "events" VALUES('01a2f23b-8a08-7001-8ebb-14f017870673',1799360317960,'order.created',1,'/order-service','01a2f23b-8a08-7000-a38f-013028ec4295',NULL,'{"id":"01a2f23b-8a08-7000-a38f-013028ec4295","user_id":8,"product_id":3,"quantity":4,"price":45,"total":180,"currency":"USD","created_at":"2027-01-07T22:18:37.960Z","email":"sold-unreported@customers.example"}');
INSERT INTO "events" VALUES('01a2f23b-8a14-7001-b6cf-1bd86e32cbc1',1799360317972,'order.created',1,'/order-service','01a2f23b-8a14-7000-9390-0b87f8306689',NULL,'{"id":"01a2f23b-8a14-7000-9390-0b87f8306689","user_id":9,"product_id":7,"quantity":76,"price":80,"total":6080,"currency":"USD","created_at":"2027-01-07T22:18:37.972Z","email":"rejected-unreported@customers.example"}');
INSERT INTO "events" VALUES('01a2f23b-8fe0-7001-a8f9-198ef952d9f5',1799360319456,'order.created',1,'/order-service','01a2f23b-8fe0-7000-bc40-0f3a628a3d56',NULL,'{"id":"01a2f23b-8fe0-7000-bc40-0f3a628a3d56","user_id":1001,"product_id":4,"quantity":5,"price":150.25,"total":751.25,"currency":"USD","created_at":"2027-01-07T22:18:39.456Z","email":"queued@customers.example"}');
INSERT INTO "events" VALUES('01a2f23b-91c9-7001-a885-df02e50bed20',1799360319945,'order.created',1,'/order-service','01a2f23b-91c9-7000-8533-d71fd2dc53a7',NULL,'{"id":"01a2f23b-91c9-7000-8533-d71fd2dc53a7","user_id":10,"product_id":5,"quantity":6,"price":60,"total":360,"currency":"USD","created_at":"2027-01-07T22:18:39.945Z","email":"unpublished@customers.example"}');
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
INSERT INTO "idempotency_keys" VALUES('dead','01a2f23b-84b0-7000-bfbb-860dd8875d7f','');
INSERT INTO "idempotency_keys" VALUES('queued','01a2f23b-8fe0-7000-bc40-0f3a628a3d56','');
INSERT INTO "idempotency_keys" VALUES('rejected','01a2f23b-83d2-7000-b842-9ae120c330f5','');
INSERT INTO "idempotency_keys" VALUES('rejected-unreported','01a2f23b-8a14-7000-9390-0b87f8306689','');
INSERT INTO "idempotency_keys" VALUES('repeat','01a2f23b-82ed-7000-9c12-f104034537d1','');
INSERT INTO "idempotency_keys" VALUES('sold','01a2f23b-8211-7000-9b20-c4f9837de34c','');
INSERT INTO "idempotency_keys" VALUES('sold-unreported','01a2f23b-8a08-7000-a38f-013028ec4295','');
INSERT INTO "idempotency_keys" VALUES('unpublished','01a2f23b-91c9-7000-8533-d71fd2dc53a7','');
CREATE TABLE instances (
    id TEXT PRIMARY KEY,
    seen_ms BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "instances" VALUES('disconnected',1799360324819);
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
INSERT INTO "journey" VALUES('01a2f23b-8211-7000-9b20-c4f9837de34c','analytics','01a2f23b-8211-7001-a261-b2dbb6228e31',1,'done',3,'order.created',1799360315953,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2f23b-8211-7000-9b20-c4f9837de34c','inventory','01a2f23b-8211-7001-a261-b2dbb6228e31',1,'done',2,'order.created',1799360315952,NULL,'Remaining stock: 48');
INSERT INTO "journey" VALUES('01a2f23b-8211-7000-9b20-c4f9837de34c','loyalty','01a2f23b-8211-7001-a261-b2dbb6228e31',1,'done',1,'order.created',1799360315940,NULL,'Points: +2');
INSERT INTO "journey" VALUES('01a2f23b-8211-7000-9b20-c4f9837de34c','notification','01a2f23b-8211-7001-a261-b2dbb6228e31',1,'done',4,'order.created',1799360315958,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23b-82ed-7000-9c12-f104034537d1','analytics','01a2f23b-82ed-7001-ae34-9e3a44b7eca1',1,'done',3,'order.created',1799360316155,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2f23b-82ed-7000-9c12-f104034537d1','inventory','01a2f23b-82ed-7001-ae34-9e3a44b7eca1',1,'done',2,'order.created',1799360316155,NULL,'Remaining stock: 497');
INSERT INTO "journey" VALUES('01a2f23b-82ed-7000-9c12-f104034537d1','loyalty','01a2f23b-82ed-7001-ae34-9e3a44b7eca1',1,'done',1,'order.created',1799360316152,NULL,'Points: +3');
INSERT INTO "journey" VALUES('01a2f23b-82ed-7000-9c12-f104034537d1','notification','01a2f23b-82ed-7001-ae34-9e3a44b7eca1',1,'done',4,'order.created',1799360316169,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23b-83d2-7000-b842-9ae120c330f5','analytics','01a2f23b-83d2-7001-b6a6-f82f4ddab076',1,'done',2,'order.created',1799360316394,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2f23b-83d2-7000-b842-9ae120c330f5','analytics','01a2f23b-83d2-74f8-b2e5-f50eb0d634d3',1,'done',6,'inventory.rejected',1799360316430,NULL,'Left out of the revenue: rejected');
INSERT INTO "journey" VALUES('01a2f23b-83d2-7000-b842-9ae120c330f5','inventory','01a2f23b-83d2-7001-b6a6-f82f4ddab076',1,'rejected',3,'order.created',1799360316397,NULL,'Out of stock: 41 ordered, 40 left');
INSERT INTO "journey" VALUES('01a2f23b-83d2-7000-b842-9ae120c330f5','loyalty','01a2f23b-83d2-7001-b6a6-f82f4ddab076',1,'done',1,'order.created',1799360316393,NULL,'Points: +41');
INSERT INTO "journey" VALUES('01a2f23b-83d2-7000-b842-9ae120c330f5','notification','01a2f23b-83d2-7001-b6a6-f82f4ddab076',1,'done',4,'order.created',1799360316400,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23b-83d2-7000-b842-9ae120c330f5','notification','01a2f23b-83d2-74f8-b2e5-f50eb0d634d3',1,'done',5,'inventory.rejected',1799360316424,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23b-84b0-7000-bfbb-860dd8875d7f','analytics','01a2f23b-84b0-7001-9172-cba2bd992c9a',1,'done',1,'order.created',1799360316602,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2f23b-84b0-7000-bfbb-860dd8875d7f','inventory','01a2f23b-84b0-7001-9172-cba2bd992c9a',1,'dead-lettered',3,'order.created',1799360316600,NULL,'unknown product 4242');
INSERT INTO "journey" VALUES('01a2f23b-84b0-7000-bfbb-860dd8875d7f','loyalty','01a2f23b-84b0-7001-9172-cba2bd992c9a',1,'done',2,'order.created',1799360316601,NULL,'Points: +1');
INSERT INTO "journey" VALUES('01a2f23b-84b0-7000-bfbb-860dd8875d7f','notification','01a2f23b-84b0-7001-9172-cba2bd992c9a',1,'done',4,'order.created',1799360316608,NULL,'Email written to the maildir');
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
, is_erased BIGINT, is_tax_included BIGINT, paid_minor BIGINT, refunded_minor BIGINT, carrier TEXT, tracking_number TEXT, tracking_url TEXT);
INSERT INTO "orders" VALUES('01a2f23b-8211-7000-9b20-c4f9837de34c','reserved','01a2f23b-8211-7001-a261-b2dbb6228e31',1,1799360315921,'1001',NULL,'USD',0,0,0,199998,NULL,'sold@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"1","quantity":2,"price":999.99}]',NULL,0,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23b-82ed-7000-9c12-f104034537d1','reserved','01a2f23b-82ed-7001-ae34-9e3a44b7eca1',1,1799360316141,'1001',NULL,'USD',0,0,0,5970,NULL,'repeat@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":3,"price":19.9}]',NULL,0,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23b-83d2-7000-b842-9ae120c330f5','rejected','01a2f23b-83d2-7001-b6a6-f82f4ddab076',1,1799360316370,'1002',NULL,'USD',0,0,0,492000,NULL,'rejected@customers.example',NULL,NULL,NULL,'Out of stock: 11',NULL,'[{"sku":"11","quantity":41,"price":120}]',NULL,0,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23b-84b0-7000-bfbb-860dd8875d7f','accepted','01a2f23b-84b0-7001-9172-cba2bd992c9a',1,1799360316592,'7',NULL,'USD',0,0,0,24950,NULL,'dead@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"4242","quantity":1,"price":249.5}]',NULL,0,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23b-8a08-7000-a38f-013028ec4295','accepted','01a2f23b-8a08-7001-8ebb-14f017870673',1,1799360317960,'8',NULL,'USD',0,0,0,18000,NULL,'sold-unreported@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"3","quantity":4,"price":45}]',NULL,0,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23b-8a14-7000-9390-0b87f8306689','accepted','01a2f23b-8a14-7001-b6cf-1bd86e32cbc1',1,1799360317972,'9',NULL,'USD',0,0,0,608000,NULL,'rejected-unreported@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"7","quantity":76,"price":80}]',NULL,0,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23b-8fe0-7000-bc40-0f3a628a3d56','accepted','01a2f23b-8fe0-7001-a8f9-198ef952d9f5',1,1799360319456,'1001',NULL,'USD',0,0,0,75125,NULL,'queued@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"4","quantity":5,"price":150.25}]',NULL,0,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23b-91c9-7000-8533-d71fd2dc53a7','accepted','01a2f23b-91c9-7001-a885-df02e50bed20',1,1799360319945,'10',NULL,'USD',0,0,0,36000,NULL,'unpublished@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"5","quantity":6,"price":60}]',NULL,0,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE outbox (
    event_id TEXT PRIMARY KEY,
    at_ms BIGINT NOT NULL,
    owner TEXT NOT NULL
, body_size BIGINT NOT NULL DEFAULT 0) WITHOUT ROWID;
INSERT INTO "outbox" VALUES('01a2f23b-91c9-7001-a885-df02e50bed20',1799360319945,'01a2f23b-9130-7000-86ed-57b0f2d6b303',206);
CREATE TABLE pending_erasures (order_id TEXT PRIMARY KEY, customer_id TEXT, email TEXT) WITHOUT ROWID;
CREATE TABLE possible_poison_messages (event_id TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE replays (service TEXT PRIMARY KEY, state TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('delayed-events-1','2027-01-07T22:18:35.733Z');
INSERT INTO "schema_migrations" VALUES('delayed-events-2','2027-01-07T22:18:35.733Z');
INSERT INTO "schema_migrations" VALUES('event-log-1','2027-01-07T22:18:35.722Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2027-01-07T22:18:35.728Z');
INSERT INTO "schema_migrations" VALUES('job-outcomes-1','2027-01-07T22:18:35.732Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2027-01-07T22:18:35.721Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2027-01-07T22:18:35.721Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2027-01-07T22:18:35.731Z');
INSERT INTO "schema_migrations" VALUES('order-parcels-1','2027-01-07T22:18:35.734Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2027-01-07T22:18:35.722Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2027-01-07T22:18:35.727Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2027-01-07T22:18:35.727Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2027-01-07T22:18:35.728Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2027-01-07T22:18:35.729Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2027-01-07T22:18:35.725Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-07T22:18:35.725Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2027-01-07T22:18:35.730Z');
INSERT INTO "schema_migrations" VALUES('payments-2','2027-01-07T22:18:35.731Z');
INSERT INTO "schema_migrations" VALUES('pending-erasures-1','2027-01-07T22:18:35.731Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-07T22:18:35.725Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-07T22:18:35.727Z');
INSERT INTO "schema_migrations" VALUES('services-1','2027-01-07T22:18:35.731Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"2.0.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-07T22:18:35.577Z"}',1799360315577);
INSERT INTO "services" VALUES('inventory','{"version":"2.0.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-07T22:18:35.545Z"}',1799360315545);
INSERT INTO "services" VALUES('loyalty','{"version":"2.0.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-07T22:18:35.484Z"}',1799360315484);
INSERT INTO "services" VALUES('notification','{"version":"2.0.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-07T22:18:35.619Z"}',1799360315619);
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
CREATE INDEX event_timers_due ON event_timers (due_ms, type);
CREATE INDEX event_timers_subject ON event_timers (subject, due_ms);
COMMIT;
