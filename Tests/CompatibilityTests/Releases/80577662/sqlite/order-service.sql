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
INSERT INTO "events" VALUES('01a2d4a8-4bcd-7001-87d4-f1098e16fcf4',1798864128973,'order.created',1,'/order-service','01a2d4a8-4bcd-7000-92bb-d56ca821114b',NULL,'{"id":"01a2d4a8-4bcd-7000-92bb-d56ca821114b","user_id":1001,"product_id":1,"quantity":2,"price":999.99,"total":1999.98,"currency":"USD","created_at":"2027-01-02T04:28:48.973Z","email":"sold@customers.example"}');
INSERT INTO "events" VALUES('01a2d4a8-4ca8-7001-91d8-76fffce7975a',1798864129192,'order.created',1,'/order-service','01a2d4a8-4ca8-7000-8ccc-a4f0835d9964',NULL,'{"id":"01a2d4a8-4ca8-7000-8ccc-a4f0835d9964","user_id":1001,"product_id":2,"quantity":3,"price":19.9,"total":59.7,"currency":"USD","created_at":"2027-01-02T04:28:49.192Z","email":"repeat@customers.example"}');
INSERT INTO "events" VALUES('01a2d4a8-4d88-7001-b69d-fd09689d3522',1798864129416,'order.created',1,'/order-service','01a2d4a8-4d88-7000-9ec2-564a8d7fc803',NULL,'{"id":"01a2d4a8-4d88-7000-9ec2-564a8d7fc803","user_id":1002,"product_id":11,"quantity":41,"price":120,"total":4920,"currency":"USD","created_at":"2027-01-02T04:28:49.416Z","email":"rejected@customers.example"}');
INSERT INTO "events" VALUES('01a2d4a8-4d88-71cc-9cbd-73260dcbfaa2',1798864129428,'inventory.rejected',1,'/inventory-worker','01a2d4a8-4d88-7000-9ec2-564a8d7fc803',NULL,'{"order_id":"01a2d4a8-4d88-7000-9ec2-564a8d7fc803","user_id":1002,"product_id":11,"product_name":"Office Chair","quantity":41,"remaining":40,"total":4920,"currency":"USD","rejected_at":"2027-01-02T04:28:49.428Z","email":"rejected@customers.example"}');
INSERT INTO "events" VALUES('01a2d4a8-4e70-7001-911c-6887464ad797',1798864129648,'order.created',1,'/order-service','01a2d4a8-4e70-7000-9c4a-e2f9f1449ddd',NULL,'{"id":"01a2d4a8-4e70-7000-9c4a-e2f9f1449ddd","user_id":7,"product_id":4242,"quantity":1,"price":249.5,"total":249.5,"currency":"USD","created_at":"2027-01-02T04:28:49.648Z","email":"dead@customers.example"}');
INSERT INTO "events" VALUES('01a2d4a8-521c-7001-bb66-d9b469d0a66e',1798864130588,'order.created',1,'/order-service','01a2d4a8-521c-7000-b598-fd2b6db097b1',NULL,'{"id":"01a2d4a8-521c-7000-b598-fd2b6db097b1","user_id":8,"product_id":3,"quantity":4,"price":45,"total":180,"currency":"USD","created_at":"2027-01-02T04:28:50.588Z","email":"sold-unreported@customers.example"}');
INSERT INTO "events" VALUES('01a2d4a8-5227-7001-8090-57470008e690',1798864130599,'order.created',1,'/order-service','01a2d4a8-5227-7000-9cfd-ab0bf6cf508c',NULL,'{"id":"01a2d4a8-5227-7000-9cfd-ab0bf6cf508c","user_id":9,"product_id":7,"quantity":76,"price":80,"total":6080,"currency":"USD","created_at":"2027-01-02T04:28:50.599Z","email":"rejected-unreported@customers.example"}');
INSERT INTO "events" VALUES('01a2d4a8-57e6-7001-8fd0-0c2c7ce40180',1798864132070,'order.created',1,'/order-service','01a2d4a8-57e6-7000-ae81-d142779fab45',NULL,'{"id":"01a2d4a8-57e6-7000-ae81-d142779fab45","user_id":1001,"product_id":4,"quantity":5,"price":150.25,"total":751.25,"currency":"USD","created_at":"2027-01-02T04:28:52.070Z","email":"queued@customers.example"}');
INSERT INTO "events" VALUES('01a2d4a8-59a7-7001-9640-68eb3d88bfd3',1798864132519,'order.created',1,'/order-service','01a2d4a8-59a7-7000-b3bb-6d86c8cdaa2a',NULL,'{"id":"01a2d4a8-59a7-7000-b3bb-6d86c8cdaa2a","user_id":10,"product_id":5,"quantity":6,"price":60,"total":360,"currency":"USD","created_at":"2027-01-02T04:28:52.519Z","email":"unpublished@customers.example"}');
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
INSERT INTO "idempotency_keys" VALUES('dead','01a2d4a8-4e70-7000-9c4a-e2f9f1449ddd','');
INSERT INTO "idempotency_keys" VALUES('queued','01a2d4a8-57e6-7000-ae81-d142779fab45','');
INSERT INTO "idempotency_keys" VALUES('rejected','01a2d4a8-4d88-7000-9ec2-564a8d7fc803','');
INSERT INTO "idempotency_keys" VALUES('rejected-unreported','01a2d4a8-5227-7000-9cfd-ab0bf6cf508c','');
INSERT INTO "idempotency_keys" VALUES('repeat','01a2d4a8-4ca8-7000-8ccc-a4f0835d9964','');
INSERT INTO "idempotency_keys" VALUES('sold','01a2d4a8-4bcd-7000-92bb-d56ca821114b','');
INSERT INTO "idempotency_keys" VALUES('sold-unreported','01a2d4a8-521c-7000-b598-fd2b6db097b1','');
INSERT INTO "idempotency_keys" VALUES('unpublished','01a2d4a8-59a7-7000-b3bb-6d86c8cdaa2a','');
CREATE TABLE instances (
    id TEXT PRIMARY KEY,
    seen_ms BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "instances" VALUES('disconnected',1798864137080);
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
INSERT INTO "journey" VALUES('01a2d4a8-4bcd-7000-92bb-d56ca821114b','analytics','01a2d4a8-4bcd-7001-87d4-f1098e16fcf4',1,'done',3,'order.created',1798864129012,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2d4a8-4bcd-7000-92bb-d56ca821114b','inventory','01a2d4a8-4bcd-7001-87d4-f1098e16fcf4',1,'done',2,'order.created',1798864129003,NULL,'Remaining stock: 48');
INSERT INTO "journey" VALUES('01a2d4a8-4bcd-7000-92bb-d56ca821114b','loyalty','01a2d4a8-4bcd-7001-87d4-f1098e16fcf4',1,'done',1,'order.created',1798864129003,NULL,'Points: +2');
INSERT INTO "journey" VALUES('01a2d4a8-4bcd-7000-92bb-d56ca821114b','notification','01a2d4a8-4bcd-7001-87d4-f1098e16fcf4',1,'done',4,'order.created',1798864129015,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2d4a8-4ca8-7000-8ccc-a4f0835d9964','analytics','01a2d4a8-4ca8-7001-91d8-76fffce7975a',1,'done',3,'order.created',1798864129210,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2d4a8-4ca8-7000-8ccc-a4f0835d9964','inventory','01a2d4a8-4ca8-7001-91d8-76fffce7975a',1,'done',2,'order.created',1798864129204,NULL,'Remaining stock: 497');
INSERT INTO "journey" VALUES('01a2d4a8-4ca8-7000-8ccc-a4f0835d9964','loyalty','01a2d4a8-4ca8-7001-91d8-76fffce7975a',1,'done',1,'order.created',1798864129204,NULL,'Points: +3');
INSERT INTO "journey" VALUES('01a2d4a8-4ca8-7000-8ccc-a4f0835d9964','notification','01a2d4a8-4ca8-7001-91d8-76fffce7975a',1,'done',4,'order.created',1798864129212,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2d4a8-4d88-7000-9ec2-564a8d7fc803','analytics','01a2d4a8-4d88-7001-b69d-fd09689d3522',1,'done',1,'order.created',1798864129432,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2d4a8-4d88-7000-9ec2-564a8d7fc803','analytics','01a2d4a8-4d88-71cc-9cbd-73260dcbfaa2',1,'done',5,'inventory.rejected',1798864129470,NULL,'Left out of the revenue: rejected');
INSERT INTO "journey" VALUES('01a2d4a8-4d88-7000-9ec2-564a8d7fc803','inventory','01a2d4a8-4d88-7001-b69d-fd09689d3522',1,'rejected',3,'order.created',1798864129435,NULL,'Out of stock: 41 ordered, 40 left');
INSERT INTO "journey" VALUES('01a2d4a8-4d88-7000-9ec2-564a8d7fc803','loyalty','01a2d4a8-4d88-7001-b69d-fd09689d3522',1,'done',2,'order.created',1798864129432,NULL,'Points: +41');
INSERT INTO "journey" VALUES('01a2d4a8-4d88-7000-9ec2-564a8d7fc803','notification','01a2d4a8-4d88-7001-b69d-fd09689d3522',1,'done',4,'order.created',1798864129443,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2d4a8-4d88-7000-9ec2-564a8d7fc803','notification','01a2d4a8-4d88-71cc-9cbd-73260dcbfaa2',1,'done',6,'inventory.rejected',1798864129471,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2d4a8-4e70-7000-9c4a-e2f9f1449ddd','analytics','01a2d4a8-4e70-7001-911c-6887464ad797',1,'done',2,'order.created',1798864129668,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2d4a8-4e70-7000-9c4a-e2f9f1449ddd','inventory','01a2d4a8-4e70-7001-911c-6887464ad797',1,'dead-lettered',3,'order.created',1798864129661,NULL,'unknown product 4242');
INSERT INTO "journey" VALUES('01a2d4a8-4e70-7000-9c4a-e2f9f1449ddd','loyalty','01a2d4a8-4e70-7001-911c-6887464ad797',1,'done',1,'order.created',1798864129662,NULL,'Points: +1');
INSERT INTO "journey" VALUES('01a2d4a8-4e70-7000-9c4a-e2f9f1449ddd','notification','01a2d4a8-4e70-7001-911c-6887464ad797',1,'done',4,'order.created',1798864129671,NULL,'Email written to the maildir');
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
INSERT INTO "orders" VALUES('01a2d4a8-4bcd-7000-92bb-d56ca821114b','reserved','01a2d4a8-4bcd-7001-87d4-f1098e16fcf4',1,1798864128973,'1001',NULL,'USD',0,0,0,199998,NULL,'sold@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"1","quantity":2,"price":999.99}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2d4a8-4ca8-7000-8ccc-a4f0835d9964','reserved','01a2d4a8-4ca8-7001-91d8-76fffce7975a',1,1798864129192,'1001',NULL,'USD',0,0,0,5970,NULL,'repeat@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":3,"price":19.9}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2d4a8-4d88-7000-9ec2-564a8d7fc803','rejected','01a2d4a8-4d88-7001-b69d-fd09689d3522',1,1798864129416,'1002',NULL,'USD',0,0,0,492000,NULL,'rejected@customers.example',NULL,NULL,NULL,'Out of stock: 11',NULL,'[{"sku":"11","quantity":41,"price":120}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2d4a8-4e70-7000-9c4a-e2f9f1449ddd','accepted','01a2d4a8-4e70-7001-911c-6887464ad797',1,1798864129648,'7',NULL,'USD',0,0,0,24950,NULL,'dead@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"4242","quantity":1,"price":249.5}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2d4a8-521c-7000-b598-fd2b6db097b1','accepted','01a2d4a8-521c-7001-bb66-d9b469d0a66e',1,1798864130588,'8',NULL,'USD',0,0,0,18000,NULL,'sold-unreported@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"3","quantity":4,"price":45}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2d4a8-5227-7000-9cfd-ab0bf6cf508c','accepted','01a2d4a8-5227-7001-8090-57470008e690',1,1798864130599,'9',NULL,'USD',0,0,0,608000,NULL,'rejected-unreported@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"7","quantity":76,"price":80}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2d4a8-57e6-7000-ae81-d142779fab45','accepted','01a2d4a8-57e6-7001-8fd0-0c2c7ce40180',1,1798864132070,'1001',NULL,'USD',0,0,0,75125,NULL,'queued@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"4","quantity":5,"price":150.25}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2d4a8-59a7-7000-b3bb-6d86c8cdaa2a','accepted','01a2d4a8-59a7-7001-9640-68eb3d88bfd3',1,1798864132519,'10',NULL,'USD',0,0,0,36000,NULL,'unpublished@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"5","quantity":6,"price":60}]',NULL,0,NULL,NULL);
CREATE TABLE outbox (
    event_id TEXT PRIMARY KEY,
    at_ms BIGINT NOT NULL,
    owner TEXT NOT NULL
, body_size BIGINT NOT NULL DEFAULT 0) WITHOUT ROWID;
INSERT INTO "outbox" VALUES('01a2d4a8-59a7-7001-9640-68eb3d88bfd3',1798864132519,'01a2d4a8-5903-7000-9d9d-8c0e43c007a6',206);
CREATE TABLE pending_erasures (order_id TEXT PRIMARY KEY, customer_id TEXT, email TEXT) WITHOUT ROWID;
CREATE TABLE possible_poison_messages (event_id TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE replays (service TEXT PRIMARY KEY, state TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('event-log-1','2027-01-02T04:28:48.563Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2027-01-02T04:28:48.576Z');
INSERT INTO "schema_migrations" VALUES('job-outcomes-1','2027-01-02T04:28:48.581Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2027-01-02T04:28:48.561Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2027-01-02T04:28:48.561Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2027-01-02T04:28:48.579Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2027-01-02T04:28:48.562Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2027-01-02T04:28:48.574Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2027-01-02T04:28:48.574Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2027-01-02T04:28:48.575Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2027-01-02T04:28:48.576Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2027-01-02T04:28:48.570Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-02T04:28:48.571Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2027-01-02T04:28:48.579Z');
INSERT INTO "schema_migrations" VALUES('payments-2','2027-01-02T04:28:48.580Z');
INSERT INTO "schema_migrations" VALUES('pending-erasures-1','2027-01-02T04:28:48.579Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-02T04:28:48.571Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-02T04:28:48.574Z');
INSERT INTO "schema_migrations" VALUES('services-1','2027-01-02T04:28:48.579Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"1.8.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-02T04:28:48.365Z"}',1798864128365);
INSERT INTO "services" VALUES('inventory','{"version":"1.8.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-02T04:28:48.275Z"}',1798864128275);
INSERT INTO "services" VALUES('loyalty','{"version":"1.8.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-02T04:28:48.372Z"}',1798864128372);
INSERT INTO "services" VALUES('notification','{"version":"1.8.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-02T04:28:48.497Z"}',1798864128497);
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
