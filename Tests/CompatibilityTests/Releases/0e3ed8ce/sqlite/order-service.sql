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
INSERT INTO "events" VALUES('01a2db5e-bfa8-7001-bdaf-a130eb04fe5f',1798976749480,'order.created',1,'/order-service','01a2db5e-bfa8-7000-989a-fddd1a2d78a5',NULL,'{"id":"01a2db5e-bfa8-7000-989a-fddd1a2d78a5","user_id":1001,"product_id":1,"quantity":2,"price":999.99,"total":1999.98,"currency":"USD","created_at":"2027-01-03T11:45:49.480Z","email":"sold@customers.example"}');
INSERT INTO "events" VALUES('01a2db5e-c08f-7001-a150-3a85f22b17eb',1798976749711,'order.created',1,'/order-service','01a2db5e-c08f-7000-b74f-8182719e91e5',NULL,'{"id":"01a2db5e-c08f-7000-b74f-8182719e91e5","user_id":1001,"product_id":2,"quantity":3,"price":19.9,"total":59.7,"currency":"USD","created_at":"2027-01-03T11:45:49.711Z","email":"repeat@customers.example"}');
INSERT INTO "events" VALUES('01a2db5e-c16a-7001-b00e-c252a478203c',1798976749930,'order.created',1,'/order-service','01a2db5e-c16a-7000-b42d-213f98b2e07c',NULL,'{"id":"01a2db5e-c16a-7000-b42d-213f98b2e07c","user_id":1002,"product_id":11,"quantity":41,"price":120,"total":4920,"currency":"USD","created_at":"2027-01-03T11:45:49.930Z","email":"rejected@customers.example"}');
INSERT INTO "events" VALUES('01a2db5e-c16a-7484-9b3f-84e0bc845ab8',1798976749940,'inventory.rejected',1,'/inventory-worker','01a2db5e-c16a-7000-b42d-213f98b2e07c',NULL,'{"order_id":"01a2db5e-c16a-7000-b42d-213f98b2e07c","user_id":1002,"product_id":11,"product_name":"Office Chair","quantity":41,"remaining":40,"total":4920,"currency":"USD","rejected_at":"2027-01-03T11:45:49.940Z","email":"rejected@customers.example"}');
INSERT INTO "events" VALUES('01a2db5e-c250-7001-ba1e-04de01827cb5',1798976750160,'order.created',1,'/order-service','01a2db5e-c250-7000-af9e-c5bae834366c',NULL,'{"id":"01a2db5e-c250-7000-af9e-c5bae834366c","user_id":7,"product_id":4242,"quantity":1,"price":249.5,"total":249.5,"currency":"USD","created_at":"2027-01-03T11:45:50.160Z","email":"dead@customers.example"}');
INSERT INTO "events" VALUES('01a2db5e-c7b9-7001-98a9-418a7861716b',1798976751545,'order.created',1,'/order-service','01a2db5e-c7b9-7000-aa7e-948f4d9bd177',NULL,'{"id":"01a2db5e-c7b9-7000-aa7e-948f4d9bd177","user_id":8,"product_id":3,"quantity":4,"price":45,"total":180,"currency":"USD","created_at":"2027-01-03T11:45:51.545Z","email":"sold-unreported@customers.example"}');
INSERT INTO "events" VALUES('01a2db5e-c7c3-7001-99f4-2e464c72efe1',1798976751555,'order.created',1,'/order-service','01a2db5e-c7c3-7000-be4b-82210750980d',NULL,'{"id":"01a2db5e-c7c3-7000-be4b-82210750980d","user_id":9,"product_id":7,"quantity":76,"price":80,"total":6080,"currency":"USD","created_at":"2027-01-03T11:45:51.555Z","email":"rejected-unreported@customers.example"}');
INSERT INTO "events" VALUES('01a2db5e-ce7b-7001-8fa7-875d8aa26fd1',1798976753275,'order.created',1,'/order-service','01a2db5e-ce7b-7000-9204-c02808bc374e',NULL,'{"id":"01a2db5e-ce7b-7000-9204-c02808bc374e","user_id":1001,"product_id":4,"quantity":5,"price":150.25,"total":751.25,"currency":"USD","created_at":"2027-01-03T11:45:53.275Z","email":"queued@customers.example"}');
INSERT INTO "events" VALUES('01a2db5e-d067-7001-872b-c8755d7d0cc8',1798976753767,'order.created',1,'/order-service','01a2db5e-d067-7000-8942-928886c727c3',NULL,'{"id":"01a2db5e-d067-7000-8942-928886c727c3","user_id":10,"product_id":5,"quantity":6,"price":60,"total":360,"currency":"USD","created_at":"2027-01-03T11:45:53.767Z","email":"unpublished@customers.example"}');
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
INSERT INTO "idempotency_keys" VALUES('dead','01a2db5e-c250-7000-af9e-c5bae834366c','');
INSERT INTO "idempotency_keys" VALUES('queued','01a2db5e-ce7b-7000-9204-c02808bc374e','');
INSERT INTO "idempotency_keys" VALUES('rejected','01a2db5e-c16a-7000-b42d-213f98b2e07c','');
INSERT INTO "idempotency_keys" VALUES('rejected-unreported','01a2db5e-c7c3-7000-be4b-82210750980d','');
INSERT INTO "idempotency_keys" VALUES('repeat','01a2db5e-c08f-7000-b74f-8182719e91e5','');
INSERT INTO "idempotency_keys" VALUES('sold','01a2db5e-bfa8-7000-989a-fddd1a2d78a5','');
INSERT INTO "idempotency_keys" VALUES('sold-unreported','01a2db5e-c7b9-7000-aa7e-948f4d9bd177','');
INSERT INTO "idempotency_keys" VALUES('unpublished','01a2db5e-d067-7000-8942-928886c727c3','');
CREATE TABLE instances (
    id TEXT PRIMARY KEY,
    seen_ms BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "instances" VALUES('disconnected',1798976758658);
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
INSERT INTO "journey" VALUES('01a2db5e-bfa8-7000-989a-fddd1a2d78a5','analytics','01a2db5e-bfa8-7001-bdaf-a130eb04fe5f',1,'done',3,'order.created',1798976749521,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2db5e-bfa8-7000-989a-fddd1a2d78a5','inventory','01a2db5e-bfa8-7001-bdaf-a130eb04fe5f',1,'done',2,'order.created',1798976749517,NULL,'Remaining stock: 48');
INSERT INTO "journey" VALUES('01a2db5e-bfa8-7000-989a-fddd1a2d78a5','loyalty','01a2db5e-bfa8-7001-bdaf-a130eb04fe5f',1,'done',1,'order.created',1798976749499,NULL,'Points: +2');
INSERT INTO "journey" VALUES('01a2db5e-bfa8-7000-989a-fddd1a2d78a5','notification','01a2db5e-bfa8-7001-bdaf-a130eb04fe5f',1,'done',4,'order.created',1798976749527,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2db5e-c08f-7000-b74f-8182719e91e5','analytics','01a2db5e-c08f-7001-a150-3a85f22b17eb',1,'done',2,'order.created',1798976749726,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2db5e-c08f-7000-b74f-8182719e91e5','inventory','01a2db5e-c08f-7001-a150-3a85f22b17eb',1,'done',3,'order.created',1798976749726,NULL,'Remaining stock: 497');
INSERT INTO "journey" VALUES('01a2db5e-c08f-7000-b74f-8182719e91e5','loyalty','01a2db5e-c08f-7001-a150-3a85f22b17eb',1,'done',1,'order.created',1798976749725,NULL,'Points: +3');
INSERT INTO "journey" VALUES('01a2db5e-c08f-7000-b74f-8182719e91e5','notification','01a2db5e-c08f-7001-a150-3a85f22b17eb',1,'done',4,'order.created',1798976749737,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2db5e-c16a-7000-b42d-213f98b2e07c','analytics','01a2db5e-c16a-7001-b00e-c252a478203c',1,'done',2,'order.created',1798976749951,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2db5e-c16a-7000-b42d-213f98b2e07c','analytics','01a2db5e-c16a-7484-9b3f-84e0bc845ab8',1,'done',5,'inventory.rejected',1798976749983,NULL,'Left out of the revenue: rejected');
INSERT INTO "journey" VALUES('01a2db5e-c16a-7000-b42d-213f98b2e07c','inventory','01a2db5e-c16a-7001-b00e-c252a478203c',1,'rejected',3,'order.created',1798976749953,NULL,'Out of stock: 41 ordered, 40 left');
INSERT INTO "journey" VALUES('01a2db5e-c16a-7000-b42d-213f98b2e07c','loyalty','01a2db5e-c16a-7001-b00e-c252a478203c',1,'done',1,'order.created',1798976749945,NULL,'Points: +41');
INSERT INTO "journey" VALUES('01a2db5e-c16a-7000-b42d-213f98b2e07c','notification','01a2db5e-c16a-7001-b00e-c252a478203c',1,'done',4,'order.created',1798976749960,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2db5e-c16a-7000-b42d-213f98b2e07c','notification','01a2db5e-c16a-7484-9b3f-84e0bc845ab8',1,'done',6,'inventory.rejected',1798976749994,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2db5e-c250-7000-af9e-c5bae834366c','analytics','01a2db5e-c250-7001-ba1e-04de01827cb5',1,'done',1,'order.created',1798976750174,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2db5e-c250-7000-af9e-c5bae834366c','inventory','01a2db5e-c250-7001-ba1e-04de01827cb5',1,'dead-lettered',3,'order.created',1798976750175,NULL,'unknown product 4242');
INSERT INTO "journey" VALUES('01a2db5e-c250-7000-af9e-c5bae834366c','loyalty','01a2db5e-c250-7001-ba1e-04de01827cb5',1,'done',2,'order.created',1798976750176,NULL,'Points: +1');
INSERT INTO "journey" VALUES('01a2db5e-c250-7000-af9e-c5bae834366c','notification','01a2db5e-c250-7001-ba1e-04de01827cb5',1,'done',4,'order.created',1798976750185,NULL,'Email written to the maildir');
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
INSERT INTO "orders" VALUES('01a2db5e-bfa8-7000-989a-fddd1a2d78a5','reserved','01a2db5e-bfa8-7001-bdaf-a130eb04fe5f',1,1798976749480,'1001',NULL,'USD',0,0,0,199998,NULL,'sold@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"1","quantity":2,"price":999.99}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2db5e-c08f-7000-b74f-8182719e91e5','reserved','01a2db5e-c08f-7001-a150-3a85f22b17eb',1,1798976749711,'1001',NULL,'USD',0,0,0,5970,NULL,'repeat@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":3,"price":19.9}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2db5e-c16a-7000-b42d-213f98b2e07c','rejected','01a2db5e-c16a-7001-b00e-c252a478203c',1,1798976749930,'1002',NULL,'USD',0,0,0,492000,NULL,'rejected@customers.example',NULL,NULL,NULL,'Out of stock: 11',NULL,'[{"sku":"11","quantity":41,"price":120}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2db5e-c250-7000-af9e-c5bae834366c','accepted','01a2db5e-c250-7001-ba1e-04de01827cb5',1,1798976750160,'7',NULL,'USD',0,0,0,24950,NULL,'dead@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"4242","quantity":1,"price":249.5}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2db5e-c7b9-7000-aa7e-948f4d9bd177','accepted','01a2db5e-c7b9-7001-98a9-418a7861716b',1,1798976751545,'8',NULL,'USD',0,0,0,18000,NULL,'sold-unreported@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"3","quantity":4,"price":45}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2db5e-c7c3-7000-be4b-82210750980d','accepted','01a2db5e-c7c3-7001-99f4-2e464c72efe1',1,1798976751555,'9',NULL,'USD',0,0,0,608000,NULL,'rejected-unreported@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"7","quantity":76,"price":80}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2db5e-ce7b-7000-9204-c02808bc374e','accepted','01a2db5e-ce7b-7001-8fa7-875d8aa26fd1',1,1798976753275,'1001',NULL,'USD',0,0,0,75125,NULL,'queued@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"4","quantity":5,"price":150.25}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2db5e-d067-7000-8942-928886c727c3','accepted','01a2db5e-d067-7001-872b-c8755d7d0cc8',1,1798976753767,'10',NULL,'USD',0,0,0,36000,NULL,'unpublished@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"5","quantity":6,"price":60}]',NULL,0,NULL,NULL);
CREATE TABLE outbox (
    event_id TEXT PRIMARY KEY,
    at_ms BIGINT NOT NULL,
    owner TEXT NOT NULL
, body_size BIGINT NOT NULL DEFAULT 0) WITHOUT ROWID;
INSERT INTO "outbox" VALUES('01a2db5e-d067-7001-872b-c8755d7d0cc8',1798976753767,'01a2db5e-cfd7-7000-a6f4-47b2e5200cec',206);
CREATE TABLE pending_erasures (order_id TEXT PRIMARY KEY, customer_id TEXT, email TEXT) WITHOUT ROWID;
CREATE TABLE possible_poison_messages (event_id TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE replays (service TEXT PRIMARY KEY, state TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('event-log-1','2027-01-03T11:45:48.959Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2027-01-03T11:45:48.975Z');
INSERT INTO "schema_migrations" VALUES('job-outcomes-1','2027-01-03T11:45:48.983Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2027-01-03T11:45:48.956Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2027-01-03T11:45:48.957Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2027-01-03T11:45:48.981Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2027-01-03T11:45:48.958Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2027-01-03T11:45:48.972Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2027-01-03T11:45:48.972Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2027-01-03T11:45:48.974Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2027-01-03T11:45:48.976Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2027-01-03T11:45:48.966Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-03T11:45:48.967Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2027-01-03T11:45:48.980Z');
INSERT INTO "schema_migrations" VALUES('payments-2','2027-01-03T11:45:48.982Z');
INSERT INTO "schema_migrations" VALUES('pending-erasures-1','2027-01-03T11:45:48.981Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-03T11:45:48.966Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-03T11:45:48.973Z');
INSERT INTO "schema_migrations" VALUES('services-1','2027-01-03T11:45:48.981Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"1.10.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-03T11:45:48.521Z"}',1798976748521);
INSERT INTO "services" VALUES('inventory','{"version":"1.10.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-03T11:45:48.657Z"}',1798976748657);
INSERT INTO "services" VALUES('loyalty','{"version":"1.10.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-03T11:45:48.604Z"}',1798976748604);
INSERT INTO "services" VALUES('notification','{"version":"1.10.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-03T11:45:48.868Z"}',1798976748868);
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
