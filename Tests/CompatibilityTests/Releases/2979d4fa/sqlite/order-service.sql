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
INSERT INTO "events" VALUES('01a2d76d-683d-7001-b958-3a41fccbd339',1798910601277,'order.created',1,'/order-service','01a2d76d-683d-7000-92d0-bc7cd89fe5f1',NULL,'{"id":"01a2d76d-683d-7000-92d0-bc7cd89fe5f1","user_id":1001,"product_id":1,"quantity":2,"price":999.99,"total":1999.98,"currency":"USD","created_at":"2027-01-02T17:23:21.277Z","email":"sold@customers.example"}');
INSERT INTO "events" VALUES('01a2d76d-6935-7001-af99-b9865e91f063',1798910601525,'order.created',1,'/order-service','01a2d76d-6935-7000-bf15-262c2f741932',NULL,'{"id":"01a2d76d-6935-7000-bf15-262c2f741932","user_id":1001,"product_id":2,"quantity":3,"price":19.9,"total":59.7,"currency":"USD","created_at":"2027-01-02T17:23:21.525Z","email":"repeat@customers.example"}');
INSERT INTO "events" VALUES('01a2d76d-6a28-7001-9b40-8fd36417b2d1',1798910601768,'order.created',1,'/order-service','01a2d76d-6a28-7000-bf15-1b4fc5f81cf2',NULL,'{"id":"01a2d76d-6a28-7000-bf15-1b4fc5f81cf2","user_id":1002,"product_id":11,"quantity":41,"price":120,"total":4920,"currency":"USD","created_at":"2027-01-02T17:23:21.768Z","email":"rejected@customers.example"}');
INSERT INTO "events" VALUES('01a2d76d-6a28-76a6-9896-2e0881dc22c2',1798910601783,'inventory.rejected',1,'/inventory-worker','01a2d76d-6a28-7000-bf15-1b4fc5f81cf2',NULL,'{"order_id":"01a2d76d-6a28-7000-bf15-1b4fc5f81cf2","user_id":1002,"product_id":11,"product_name":"Office Chair","quantity":41,"remaining":40,"total":4920,"currency":"USD","rejected_at":"2027-01-02T17:23:21.783Z","email":"rejected@customers.example"}');
INSERT INTO "events" VALUES('01a2d76d-6b2a-7001-9594-c0dd6d3a5d0d',1798910602026,'order.created',1,'/order-service','01a2d76d-6b2a-7000-a387-d39200f97130',NULL,'{"id":"01a2d76d-6b2a-7000-a387-d39200f97130","user_id":7,"product_id":4242,"quantity":1,"price":249.5,"total":249.5,"currency":"USD","created_at":"2027-01-02T17:23:22.026Z","email":"dead@customers.example"}');
INSERT INTO "events" VALUES('01a2d76d-70a2-7001-8da0-b32f291bb453',1798910603426,'order.created',1,'/order-service','01a2d76d-70a2-7000-915f-aaba3c582e71',NULL,'{"id":"01a2d76d-70a2-7000-915f-aaba3c582e71","user_id":8,"product_id":3,"quantity":4,"price":45,"total":180,"currency":"USD","created_at":"2027-01-02T17:23:23.426Z","email":"sold-unreported@customers.example"}');
INSERT INTO "events" VALUES('01a2d76d-70b1-7001-9a45-3efa584546a9',1798910603441,'order.created',1,'/order-service','01a2d76d-70b1-7000-93d8-80f2f2d199de',NULL,'{"id":"01a2d76d-70b1-7000-93d8-80f2f2d199de","user_id":9,"product_id":7,"quantity":76,"price":80,"total":6080,"currency":"USD","created_at":"2027-01-02T17:23:23.441Z","email":"rejected-unreported@customers.example"}');
INSERT INTO "events" VALUES('01a2d76d-77ba-7001-8e3a-392d0a8e0d27',1798910605242,'order.created',1,'/order-service','01a2d76d-77ba-7000-9a17-26d0db8abded',NULL,'{"id":"01a2d76d-77ba-7000-9a17-26d0db8abded","user_id":1001,"product_id":4,"quantity":5,"price":150.25,"total":751.25,"currency":"USD","created_at":"2027-01-02T17:23:25.242Z","email":"queued@customers.example"}');
INSERT INTO "events" VALUES('01a2d76d-79a9-7001-82f3-b07e0bb62156',1798910605737,'order.created',1,'/order-service','01a2d76d-79a9-7000-a739-54c1b2625d98',NULL,'{"id":"01a2d76d-79a9-7000-a739-54c1b2625d98","user_id":10,"product_id":5,"quantity":6,"price":60,"total":360,"currency":"USD","created_at":"2027-01-02T17:23:25.737Z","email":"unpublished@customers.example"}');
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
INSERT INTO "idempotency_keys" VALUES('dead','01a2d76d-6b2a-7000-a387-d39200f97130','');
INSERT INTO "idempotency_keys" VALUES('queued','01a2d76d-77ba-7000-9a17-26d0db8abded','');
INSERT INTO "idempotency_keys" VALUES('rejected','01a2d76d-6a28-7000-bf15-1b4fc5f81cf2','');
INSERT INTO "idempotency_keys" VALUES('rejected-unreported','01a2d76d-70b1-7000-93d8-80f2f2d199de','');
INSERT INTO "idempotency_keys" VALUES('repeat','01a2d76d-6935-7000-bf15-262c2f741932','');
INSERT INTO "idempotency_keys" VALUES('sold','01a2d76d-683d-7000-92d0-bc7cd89fe5f1','');
INSERT INTO "idempotency_keys" VALUES('sold-unreported','01a2d76d-70a2-7000-915f-aaba3c582e71','');
INSERT INTO "idempotency_keys" VALUES('unpublished','01a2d76d-79a9-7000-a739-54c1b2625d98','');
CREATE TABLE instances (
    id TEXT PRIMARY KEY,
    seen_ms BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "instances" VALUES('disconnected',1798910610698);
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
INSERT INTO "journey" VALUES('01a2d76d-683d-7000-92d0-bc7cd89fe5f1','analytics','01a2d76d-683d-7001-b958-3a41fccbd339',1,'done',3,'order.created',1798910601318,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2d76d-683d-7000-92d0-bc7cd89fe5f1','inventory','01a2d76d-683d-7001-b958-3a41fccbd339',1,'done',2,'order.created',1798910601310,NULL,'Remaining stock: 48');
INSERT INTO "journey" VALUES('01a2d76d-683d-7000-92d0-bc7cd89fe5f1','loyalty','01a2d76d-683d-7001-b958-3a41fccbd339',1,'done',1,'order.created',1798910601299,NULL,'Points: +2');
INSERT INTO "journey" VALUES('01a2d76d-683d-7000-92d0-bc7cd89fe5f1','notification','01a2d76d-683d-7001-b958-3a41fccbd339',1,'done',4,'order.created',1798910601330,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2d76d-6935-7000-bf15-262c2f741932','analytics','01a2d76d-6935-7001-af99-b9865e91f063',1,'done',1,'order.created',1798910601545,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2d76d-6935-7000-bf15-262c2f741932','inventory','01a2d76d-6935-7001-af99-b9865e91f063',1,'done',2,'order.created',1798910601546,NULL,'Remaining stock: 497');
INSERT INTO "journey" VALUES('01a2d76d-6935-7000-bf15-262c2f741932','loyalty','01a2d76d-6935-7001-af99-b9865e91f063',1,'done',3,'order.created',1798910601549,NULL,'Points: +3');
INSERT INTO "journey" VALUES('01a2d76d-6935-7000-bf15-262c2f741932','notification','01a2d76d-6935-7001-af99-b9865e91f063',1,'done',4,'order.created',1798910601570,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2d76d-6a28-7000-bf15-1b4fc5f81cf2','analytics','01a2d76d-6a28-7001-9b40-8fd36417b2d1',1,'done',3,'order.created',1798910601798,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2d76d-6a28-7000-bf15-1b4fc5f81cf2','analytics','01a2d76d-6a28-76a6-9896-2e0881dc22c2',1,'done',5,'inventory.rejected',1798910601846,NULL,'Left out of the revenue: rejected');
INSERT INTO "journey" VALUES('01a2d76d-6a28-7000-bf15-1b4fc5f81cf2','inventory','01a2d76d-6a28-7001-9b40-8fd36417b2d1',1,'rejected',2,'order.created',1798910601793,NULL,'Out of stock: 41 ordered, 40 left');
INSERT INTO "journey" VALUES('01a2d76d-6a28-7000-bf15-1b4fc5f81cf2','loyalty','01a2d76d-6a28-7001-9b40-8fd36417b2d1',1,'done',1,'order.created',1798910601791,NULL,'Points: +41');
INSERT INTO "journey" VALUES('01a2d76d-6a28-7000-bf15-1b4fc5f81cf2','notification','01a2d76d-6a28-7001-9b40-8fd36417b2d1',1,'done',4,'order.created',1798910601803,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2d76d-6a28-7000-bf15-1b4fc5f81cf2','notification','01a2d76d-6a28-76a6-9896-2e0881dc22c2',1,'done',6,'inventory.rejected',1798910601849,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2d76d-6b2a-7000-a387-d39200f97130','analytics','01a2d76d-6b2a-7001-9594-c0dd6d3a5d0d',1,'done',1,'order.created',1798910602048,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2d76d-6b2a-7000-a387-d39200f97130','inventory','01a2d76d-6b2a-7001-9594-c0dd6d3a5d0d',1,'dead-lettered',2,'order.created',1798910602047,NULL,'unknown product 4242');
INSERT INTO "journey" VALUES('01a2d76d-6b2a-7000-a387-d39200f97130','loyalty','01a2d76d-6b2a-7001-9594-c0dd6d3a5d0d',1,'done',3,'order.created',1798910602057,NULL,'Points: +1');
INSERT INTO "journey" VALUES('01a2d76d-6b2a-7000-a387-d39200f97130','notification','01a2d76d-6b2a-7001-9594-c0dd6d3a5d0d',1,'done',4,'order.created',1798910602073,NULL,'Email written to the maildir');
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
INSERT INTO "orders" VALUES('01a2d76d-683d-7000-92d0-bc7cd89fe5f1','reserved','01a2d76d-683d-7001-b958-3a41fccbd339',1,1798910601277,'1001',NULL,'USD',0,0,0,199998,NULL,'sold@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"1","quantity":2,"price":999.99}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2d76d-6935-7000-bf15-262c2f741932','reserved','01a2d76d-6935-7001-af99-b9865e91f063',1,1798910601525,'1001',NULL,'USD',0,0,0,5970,NULL,'repeat@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":3,"price":19.9}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2d76d-6a28-7000-bf15-1b4fc5f81cf2','rejected','01a2d76d-6a28-7001-9b40-8fd36417b2d1',1,1798910601768,'1002',NULL,'USD',0,0,0,492000,NULL,'rejected@customers.example',NULL,NULL,NULL,'Out of stock: 11',NULL,'[{"sku":"11","quantity":41,"price":120}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2d76d-6b2a-7000-a387-d39200f97130','accepted','01a2d76d-6b2a-7001-9594-c0dd6d3a5d0d',1,1798910602026,'7',NULL,'USD',0,0,0,24950,NULL,'dead@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"4242","quantity":1,"price":249.5}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2d76d-70a2-7000-915f-aaba3c582e71','accepted','01a2d76d-70a2-7001-8da0-b32f291bb453',1,1798910603426,'8',NULL,'USD',0,0,0,18000,NULL,'sold-unreported@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"3","quantity":4,"price":45}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2d76d-70b1-7000-93d8-80f2f2d199de','accepted','01a2d76d-70b1-7001-9a45-3efa584546a9',1,1798910603441,'9',NULL,'USD',0,0,0,608000,NULL,'rejected-unreported@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"7","quantity":76,"price":80}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2d76d-77ba-7000-9a17-26d0db8abded','accepted','01a2d76d-77ba-7001-8e3a-392d0a8e0d27',1,1798910605242,'1001',NULL,'USD',0,0,0,75125,NULL,'queued@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"4","quantity":5,"price":150.25}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2d76d-79a9-7000-a739-54c1b2625d98','accepted','01a2d76d-79a9-7001-82f3-b07e0bb62156',1,1798910605737,'10',NULL,'USD',0,0,0,36000,NULL,'unpublished@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"5","quantity":6,"price":60}]',NULL,0,NULL,NULL);
CREATE TABLE outbox (
    event_id TEXT PRIMARY KEY,
    at_ms BIGINT NOT NULL,
    owner TEXT NOT NULL
, body_size BIGINT NOT NULL DEFAULT 0) WITHOUT ROWID;
INSERT INTO "outbox" VALUES('01a2d76d-79a9-7001-82f3-b07e0bb62156',1798910605737,'01a2d76d-7929-7000-b420-fe823c1e8819',206);
CREATE TABLE pending_erasures (order_id TEXT PRIMARY KEY, customer_id TEXT, email TEXT) WITHOUT ROWID;
CREATE TABLE possible_poison_messages (event_id TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE replays (service TEXT PRIMARY KEY, state TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('event-log-1','2027-01-02T17:23:20.860Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2027-01-02T17:23:20.882Z');
INSERT INTO "schema_migrations" VALUES('job-outcomes-1','2027-01-02T17:23:20.889Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2027-01-02T17:23:20.858Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2027-01-02T17:23:20.859Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2027-01-02T17:23:20.887Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2027-01-02T17:23:20.859Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2027-01-02T17:23:20.876Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2027-01-02T17:23:20.876Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2027-01-02T17:23:20.881Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2027-01-02T17:23:20.883Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2027-01-02T17:23:20.868Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-02T17:23:20.868Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2027-01-02T17:23:20.887Z');
INSERT INTO "schema_migrations" VALUES('payments-2','2027-01-02T17:23:20.888Z');
INSERT INTO "schema_migrations" VALUES('pending-erasures-1','2027-01-02T17:23:20.887Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-02T17:23:20.868Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-02T17:23:20.876Z');
INSERT INTO "schema_migrations" VALUES('services-1','2027-01-02T17:23:20.887Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"1.9.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-02T17:23:20.463Z"}',1798910600463);
INSERT INTO "services" VALUES('inventory','{"version":"1.9.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-02T17:23:20.458Z"}',1798910600458);
INSERT INTO "services" VALUES('loyalty','{"version":"1.9.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-02T17:23:20.399Z"}',1798910600399);
INSERT INTO "services" VALUES('notification','{"version":"1.9.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-02T17:23:20.771Z"}',1798910600771);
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
