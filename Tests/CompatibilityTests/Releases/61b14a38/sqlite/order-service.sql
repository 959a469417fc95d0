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
INSERT INTO "events" VALUES('01a2ce98-2395-7001-99fa-d5e71c562ea9',1798762406805,'order.created',1,'/order-service','01a2ce98-2395-7000-93a8-a379f2073a86',NULL,'{"id":"01a2ce98-2395-7000-93a8-a379f2073a86","user_id":1001,"product_id":1,"quantity":2,"price":999.99,"total":1999.98,"currency":"USD","created_at":"2027-01-01T00:13:26.805Z","email":"sold@customers.example"}');
INSERT INTO "events" VALUES('01a2ce98-2493-7001-b99e-1215768f85df',1798762407059,'order.created',1,'/order-service','01a2ce98-2493-7000-a4c8-7be925587c69',NULL,'{"id":"01a2ce98-2493-7000-a4c8-7be925587c69","user_id":1001,"product_id":2,"quantity":3,"price":19.9,"total":59.7,"currency":"USD","created_at":"2027-01-01T00:13:27.059Z","email":"repeat@customers.example"}');
INSERT INTO "events" VALUES('01a2ce98-258f-7001-b5e1-13dfd850e735',1798762407311,'order.created',1,'/order-service','01a2ce98-258f-7000-833e-b95e682698f2',NULL,'{"id":"01a2ce98-258f-7000-833e-b95e682698f2","user_id":1002,"product_id":11,"quantity":41,"price":120,"total":4920,"currency":"USD","created_at":"2027-01-01T00:13:27.311Z","email":"rejected@customers.example"}');
INSERT INTO "events" VALUES('01a2ce98-258f-788a-8a95-4088eb4c1120',1798762407342,'inventory.rejected',1,'/inventory-worker','01a2ce98-258f-7000-833e-b95e682698f2',NULL,'{"order_id":"01a2ce98-258f-7000-833e-b95e682698f2","user_id":1002,"product_id":11,"product_name":"Office Chair","quantity":41,"remaining":40,"total":4920,"currency":"USD","rejected_at":"2027-01-01T00:13:27.342Z","email":"rejected@customers.example"}');
INSERT INTO "events" VALUES('01a2ce98-2696-7000-bb52-21b879afbe2a',1798762407574,'order.created',1,'/order-service','01a2ce98-2695-7000-89ef-60b72cdfbbb4',NULL,'{"id":"01a2ce98-2695-7000-89ef-60b72cdfbbb4","user_id":7,"product_id":4242,"quantity":1,"price":249.5,"total":249.5,"currency":"USD","created_at":"2027-01-01T00:13:27.574Z","email":"dead@customers.example"}');
INSERT INTO "events" VALUES('01a2ce98-2e14-7001-9b34-6713ced0848c',1798762409492,'order.created',1,'/order-service','01a2ce98-2e14-7000-a7fe-7f56179b3127',NULL,'{"id":"01a2ce98-2e14-7000-a7fe-7f56179b3127","user_id":8,"product_id":3,"quantity":4,"price":45,"total":180,"currency":"USD","created_at":"2027-01-01T00:13:29.492Z","email":"sold-unreported@customers.example"}');
INSERT INTO "events" VALUES('01a2ce98-2e32-7001-9386-8233a243cafa',1798762409522,'order.created',1,'/order-service','01a2ce98-2e32-7000-b949-ae55a277e95c',NULL,'{"id":"01a2ce98-2e32-7000-b949-ae55a277e95c","user_id":9,"product_id":7,"quantity":76,"price":80,"total":6080,"currency":"USD","created_at":"2027-01-01T00:13:29.522Z","email":"rejected-unreported@customers.example"}');
INSERT INTO "events" VALUES('01a2ce98-37ba-7000-8775-f4f58f877538',1798762411962,'order.created',1,'/order-service','01a2ce98-37b9-7000-8322-ebef051efd72',NULL,'{"id":"01a2ce98-37b9-7000-8322-ebef051efd72","user_id":1001,"product_id":4,"quantity":5,"price":150.25,"total":751.25,"currency":"USD","created_at":"2027-01-01T00:13:31.962Z","email":"queued@customers.example"}');
INSERT INTO "events" VALUES('01a2ce98-3a8a-7001-9b13-a05114ce3003',1798762412682,'order.created',1,'/order-service','01a2ce98-3a8a-7000-912b-93fa11415a6a',NULL,'{"id":"01a2ce98-3a8a-7000-912b-93fa11415a6a","user_id":10,"product_id":5,"quantity":6,"price":60,"total":360,"currency":"USD","created_at":"2027-01-01T00:13:32.682Z","email":"unpublished@customers.example"}');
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
INSERT INTO "idempotency_keys" VALUES('dead','01a2ce98-2695-7000-89ef-60b72cdfbbb4','');
INSERT INTO "idempotency_keys" VALUES('queued','01a2ce98-37b9-7000-8322-ebef051efd72','');
INSERT INTO "idempotency_keys" VALUES('rejected','01a2ce98-258f-7000-833e-b95e682698f2','');
INSERT INTO "idempotency_keys" VALUES('rejected-unreported','01a2ce98-2e32-7000-b949-ae55a277e95c','');
INSERT INTO "idempotency_keys" VALUES('repeat','01a2ce98-2493-7000-a4c8-7be925587c69','');
INSERT INTO "idempotency_keys" VALUES('sold','01a2ce98-2395-7000-93a8-a379f2073a86','');
INSERT INTO "idempotency_keys" VALUES('sold-unreported','01a2ce98-2e14-7000-a7fe-7f56179b3127','');
INSERT INTO "idempotency_keys" VALUES('unpublished','01a2ce98-3a8a-7000-912b-93fa11415a6a','');
CREATE TABLE instances (
    id TEXT PRIMARY KEY,
    seen_ms BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "instances" VALUES('disconnected',1798762417543);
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
INSERT INTO "journey" VALUES('01a2ce98-2395-7000-93a8-a379f2073a86','analytics','01a2ce98-2395-7001-99fa-d5e71c562ea9',1,'done',3,'order.created',1798762406866,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2ce98-2395-7000-93a8-a379f2073a86','inventory','01a2ce98-2395-7001-99fa-d5e71c562ea9',1,'done',2,'order.created',1798762406853,NULL,'Remaining stock: 48');
INSERT INTO "journey" VALUES('01a2ce98-2395-7000-93a8-a379f2073a86','loyalty','01a2ce98-2395-7001-99fa-d5e71c562ea9',1,'done',1,'order.created',1798762406836,NULL,'Points: +2');
INSERT INTO "journey" VALUES('01a2ce98-2395-7000-93a8-a379f2073a86','notification','01a2ce98-2395-7001-99fa-d5e71c562ea9',1,'done',4,'order.created',1798762406872,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2ce98-2493-7000-a4c8-7be925587c69','analytics','01a2ce98-2493-7001-b99e-1215768f85df',1,'done',3,'order.created',1798762407083,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2ce98-2493-7000-a4c8-7be925587c69','inventory','01a2ce98-2493-7001-b99e-1215768f85df',1,'done',2,'order.created',1798762407080,NULL,'Remaining stock: 497');
INSERT INTO "journey" VALUES('01a2ce98-2493-7000-a4c8-7be925587c69','loyalty','01a2ce98-2493-7001-b99e-1215768f85df',1,'done',1,'order.created',1798762407080,NULL,'Points: +3');
INSERT INTO "journey" VALUES('01a2ce98-2493-7000-a4c8-7be925587c69','notification','01a2ce98-2493-7001-b99e-1215768f85df',1,'done',4,'order.created',1798762407109,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2ce98-258f-7000-833e-b95e682698f2','analytics','01a2ce98-258f-7001-b5e1-13dfd850e735',1,'done',2,'order.created',1798762407348,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2ce98-258f-7000-833e-b95e682698f2','analytics','01a2ce98-258f-788a-8a95-4088eb4c1120',1,'done',5,'inventory.rejected',1798762407432,NULL,'Left out of the revenue: rejected');
INSERT INTO "journey" VALUES('01a2ce98-258f-7000-833e-b95e682698f2','inventory','01a2ce98-258f-7001-b5e1-13dfd850e735',1,'rejected',3,'order.created',1798762407356,NULL,'Out of stock: 41 ordered, 40 left');
INSERT INTO "journey" VALUES('01a2ce98-258f-7000-833e-b95e682698f2','loyalty','01a2ce98-258f-7001-b5e1-13dfd850e735',1,'done',1,'order.created',1798762407347,NULL,'Points: +41');
INSERT INTO "journey" VALUES('01a2ce98-258f-7000-833e-b95e682698f2','notification','01a2ce98-258f-7001-b5e1-13dfd850e735',1,'done',4,'order.created',1798762407366,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2ce98-258f-7000-833e-b95e682698f2','notification','01a2ce98-258f-788a-8a95-4088eb4c1120',1,'done',6,'inventory.rejected',1798762407458,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2ce98-2695-7000-89ef-60b72cdfbbb4','analytics','01a2ce98-2696-7000-bb52-21b879afbe2a',1,'done',2,'order.created',1798762407600,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2ce98-2695-7000-89ef-60b72cdfbbb4','inventory','01a2ce98-2696-7000-bb52-21b879afbe2a',1,'dead-lettered',3,'order.created',1798762407605,NULL,'unknown product 4242');
INSERT INTO "journey" VALUES('01a2ce98-2695-7000-89ef-60b72cdfbbb4','loyalty','01a2ce98-2696-7000-bb52-21b879afbe2a',1,'done',1,'order.created',1798762407601,NULL,'Points: +1');
INSERT INTO "journey" VALUES('01a2ce98-2695-7000-89ef-60b72cdfbbb4','notification','01a2ce98-2696-7000-bb52-21b879afbe2a',1,'done',4,'order.created',1798762407621,NULL,'Email written to the maildir');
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
INSERT INTO "orders" VALUES('01a2ce98-2395-7000-93a8-a379f2073a86','reserved','01a2ce98-2395-7001-99fa-d5e71c562ea9',1,1798762406805,'1001',NULL,'USD',0,0,0,199998,NULL,'sold@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"1","quantity":2,"price":999.99}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2ce98-2493-7000-a4c8-7be925587c69','reserved','01a2ce98-2493-7001-b99e-1215768f85df',1,1798762407059,'1001',NULL,'USD',0,0,0,5970,NULL,'repeat@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":3,"price":19.9}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2ce98-258f-7000-833e-b95e682698f2','rejected','01a2ce98-258f-7001-b5e1-13dfd850e735',1,1798762407311,'1002',NULL,'USD',0,0,0,492000,NULL,'rejected@customers.example',NULL,NULL,NULL,'Out of stock: 11',NULL,'[{"sku":"11","quantity":41,"price":120}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2ce98-2695-7000-89ef-60b72cdfbbb4','accepted','01a2ce98-2696-7000-bb52-21b879afbe2a',1,1798762407574,'7',NULL,'USD',0,0,0,24950,NULL,'dead@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"4242","quantity":1,"price":249.5}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2ce98-2e14-7000-a7fe-7f56179b3127','accepted','01a2ce98-2e14-7001-9b34-6713ced0848c',1,1798762409492,'8',NULL,'USD',0,0,0,18000,NULL,'sold-unreported@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"3","quantity":4,"price":45}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2ce98-2e32-7000-b949-ae55a277e95c','accepted','01a2ce98-2e32-7001-9386-8233a243cafa',1,1798762409522,'9',NULL,'USD',0,0,0,608000,NULL,'rejected-unreported@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"7","quantity":76,"price":80}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2ce98-37b9-7000-8322-ebef051efd72','accepted','01a2ce98-37ba-7000-8775-f4f58f877538',1,1798762411962,'1001',NULL,'USD',0,0,0,75125,NULL,'queued@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"4","quantity":5,"price":150.25}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2ce98-3a8a-7000-912b-93fa11415a6a','accepted','01a2ce98-3a8a-7001-9b13-a05114ce3003',1,1798762412682,'10',NULL,'USD',0,0,0,36000,NULL,'unpublished@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"5","quantity":6,"price":60}]',NULL,0,NULL,NULL);
CREATE TABLE outbox (
    event_id TEXT PRIMARY KEY,
    at_ms BIGINT NOT NULL,
    owner TEXT NOT NULL
, body_size BIGINT NOT NULL DEFAULT 0) WITHOUT ROWID;
INSERT INTO "outbox" VALUES('01a2ce98-3a8a-7001-9b13-a05114ce3003',1798762412682,'01a2ce98-3962-7000-b8fd-ee87e0a30ad2',206);
CREATE TABLE pending_erasures (order_id TEXT PRIMARY KEY, customer_id TEXT, email TEXT) WITHOUT ROWID;
CREATE TABLE possible_poison_messages (event_id TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE replays (service TEXT PRIMARY KEY, state TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('event-log-1','2027-01-01T00:13:26.380Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2027-01-01T00:13:26.412Z');
INSERT INTO "schema_migrations" VALUES('job-outcomes-1','2027-01-01T00:13:26.423Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2027-01-01T00:13:26.374Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2027-01-01T00:13:26.375Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2027-01-01T00:13:26.420Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2027-01-01T00:13:26.375Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2027-01-01T00:13:26.404Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2027-01-01T00:13:26.404Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2027-01-01T00:13:26.406Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2027-01-01T00:13:26.413Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2027-01-01T00:13:26.391Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-01T00:13:26.392Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2027-01-01T00:13:26.417Z');
INSERT INTO "schema_migrations" VALUES('payments-2','2027-01-01T00:13:26.421Z');
INSERT INTO "schema_migrations" VALUES('pending-erasures-1','2027-01-01T00:13:26.421Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-01T00:13:26.391Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-01T00:13:26.405Z');
INSERT INTO "schema_migrations" VALUES('services-1','2027-01-01T00:13:26.417Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"1.6.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-01T00:13:26.056Z"}',1798762406056);
INSERT INTO "services" VALUES('inventory','{"version":"1.6.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-01T00:13:26.068Z"}',1798762406068);
INSERT INTO "services" VALUES('loyalty','{"version":"1.6.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-01T00:13:25.966Z"}',1798762405966);
INSERT INTO "services" VALUES('notification','{"version":"1.6.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-01T00:13:26.207Z"}',1798762406207);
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
