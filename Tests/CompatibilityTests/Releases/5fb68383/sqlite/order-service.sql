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
INSERT INTO "events" VALUES('01a2e2b3-74bf-7000-aea0-d3bc1f68c165',1799099741374,'order.created',1,'/order-service','01a2e2b3-74be-7000-9cc0-64085f7a686e',NULL,'{"id":"01a2e2b3-74be-7000-9cc0-64085f7a686e","user_id":1001,"product_id":1,"quantity":2,"price":999.99,"total":1999.98,"currency":"USD","created_at":"2027-01-04T21:55:41.374Z","email":"sold@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b3-7592-7001-bfbd-f538876e51cc',1799099741586,'order.created',1,'/order-service','01a2e2b3-7592-7000-9be9-37da75ed7d89',NULL,'{"id":"01a2e2b3-7592-7000-9be9-37da75ed7d89","user_id":1001,"product_id":2,"quantity":3,"price":19.9,"total":59.7,"currency":"USD","created_at":"2027-01-04T21:55:41.586Z","email":"repeat@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b3-7663-7001-9bb5-497bfe5f70e8',1799099741795,'order.created',1,'/order-service','01a2e2b3-7663-7000-9505-6b7e610955c5',NULL,'{"id":"01a2e2b3-7663-7000-9505-6b7e610955c5","user_id":1002,"product_id":11,"quantity":41,"price":120,"total":4920,"currency":"USD","created_at":"2027-01-04T21:55:41.795Z","email":"rejected@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b3-7663-76ba-b65b-f6e5476fb382',1799099741799,'inventory.rejected',1,'/inventory-worker','01a2e2b3-7663-7000-9505-6b7e610955c5',NULL,'{"order_id":"01a2e2b3-7663-7000-9505-6b7e610955c5","user_id":1002,"product_id":11,"product_name":"Office Chair","quantity":41,"remaining":40,"total":4920,"currency":"USD","rejected_at":"2027-01-04T21:55:41.799Z","email":"rejected@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b3-7738-7001-a2e4-ef23d3b9c539',1799099742008,'order.created',1,'/order-service','01a2e2b3-7738-7000-b660-6886061dbd87',NULL,'{"id":"01a2e2b3-7738-7000-b660-6886061dbd87","user_id":7,"product_id":4242,"quantity":1,"price":249.5,"total":249.5,"currency":"USD","created_at":"2027-01-04T21:55:42.008Z","email":"dead@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b3-79e6-7001-b13f-301ec6992f06',1799099742694,'order.created',1,'/order-service','01a2e2b3-79e6-7000-9663-cf76279148a0',NULL,'{"id":"01a2e2b3-79e6-7000-9663-cf76279148a0","user_id":8,"product_id":3,"quantity":4,"price":45,"total":180,"currency":"USD","created_at":"2027-01-04T21:55:42.694Z","email":"sold-unreported@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b3-79e9-7001-a0ea-97ea9c19fb70',1799099742697,'order.created',1,'/order-service','01a2e2b3-79e9-7000-a287-a91c04d9a0ff',NULL,'{"id":"01a2e2b3-79e9-7000-a287-a91c04d9a0ff","user_id":9,"product_id":7,"quantity":76,"price":80,"total":6080,"currency":"USD","created_at":"2027-01-04T21:55:42.697Z","email":"rejected-unreported@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b3-7d79-7001-aa68-f75cc25a834b',1799099743609,'order.created',1,'/order-service','01a2e2b3-7d79-7000-b473-8c6994041c0f',NULL,'{"id":"01a2e2b3-7d79-7000-b473-8c6994041c0f","user_id":1001,"product_id":4,"quantity":5,"price":150.25,"total":751.25,"currency":"USD","created_at":"2027-01-04T21:55:43.609Z","email":"queued@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b3-7f33-7001-84e2-3e2cbe5b7580',1799099744051,'order.created',1,'/order-service','01a2e2b3-7f33-7000-b5f5-ad0ee55720ff',NULL,'{"id":"01a2e2b3-7f33-7000-b5f5-ad0ee55720ff","user_id":10,"product_id":5,"quantity":6,"price":60,"total":360,"currency":"USD","created_at":"2027-01-04T21:55:44.051Z","email":"unpublished@customers.example"}');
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
INSERT INTO "idempotency_keys" VALUES('dead','01a2e2b3-7738-7000-b660-6886061dbd87','');
INSERT INTO "idempotency_keys" VALUES('queued','01a2e2b3-7d79-7000-b473-8c6994041c0f','');
INSERT INTO "idempotency_keys" VALUES('rejected','01a2e2b3-7663-7000-9505-6b7e610955c5','');
INSERT INTO "idempotency_keys" VALUES('rejected-unreported','01a2e2b3-79e9-7000-a287-a91c04d9a0ff','');
INSERT INTO "idempotency_keys" VALUES('repeat','01a2e2b3-7592-7000-9be9-37da75ed7d89','');
INSERT INTO "idempotency_keys" VALUES('sold','01a2e2b3-74be-7000-9cc0-64085f7a686e','');
INSERT INTO "idempotency_keys" VALUES('sold-unreported','01a2e2b3-79e6-7000-9663-cf76279148a0','');
INSERT INTO "idempotency_keys" VALUES('unpublished','01a2e2b3-7f33-7000-b5f5-ad0ee55720ff','');
CREATE TABLE instances (
    id TEXT PRIMARY KEY,
    seen_ms BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "instances" VALUES('disconnected',1799099748881);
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
INSERT INTO "journey" VALUES('01a2e2b3-74be-7000-9cc0-64085f7a686e','analytics','01a2e2b3-74bf-7000-aea0-d3bc1f68c165',1,'done',2,'order.created',1799099741386,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2e2b3-74be-7000-9cc0-64085f7a686e','inventory','01a2e2b3-74bf-7000-aea0-d3bc1f68c165',1,'done',3,'order.created',1799099741387,NULL,'Remaining stock: 48');
INSERT INTO "journey" VALUES('01a2e2b3-74be-7000-9cc0-64085f7a686e','loyalty','01a2e2b3-74bf-7000-aea0-d3bc1f68c165',1,'done',1,'order.created',1799099741381,NULL,'Points: +2');
INSERT INTO "journey" VALUES('01a2e2b3-74be-7000-9cc0-64085f7a686e','notification','01a2e2b3-74bf-7000-aea0-d3bc1f68c165',1,'done',4,'order.created',1799099741389,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b3-7592-7000-9be9-37da75ed7d89','analytics','01a2e2b3-7592-7001-bfbd-f538876e51cc',1,'done',2,'order.created',1799099741592,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2e2b3-7592-7000-9be9-37da75ed7d89','inventory','01a2e2b3-7592-7001-bfbd-f538876e51cc',1,'done',3,'order.created',1799099741592,NULL,'Remaining stock: 497');
INSERT INTO "journey" VALUES('01a2e2b3-7592-7000-9be9-37da75ed7d89','loyalty','01a2e2b3-7592-7001-bfbd-f538876e51cc',1,'done',1,'order.created',1799099741591,NULL,'Points: +3');
INSERT INTO "journey" VALUES('01a2e2b3-7592-7000-9be9-37da75ed7d89','notification','01a2e2b3-7592-7001-bfbd-f538876e51cc',1,'done',4,'order.created',1799099741595,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b3-7663-7000-9505-6b7e610955c5','analytics','01a2e2b3-7663-7001-9bb5-497bfe5f70e8',1,'done',2,'order.created',1799099741800,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2e2b3-7663-7000-9505-6b7e610955c5','analytics','01a2e2b3-7663-76ba-b65b-f6e5476fb382',1,'done',3,'inventory.rejected',1799099741811,NULL,'Left out of the revenue: rejected');
INSERT INTO "journey" VALUES('01a2e2b3-7663-7000-9505-6b7e610955c5','inventory','01a2e2b3-7663-7001-9bb5-497bfe5f70e8',1,'rejected',4,'order.created',1799099741801,NULL,'Out of stock: 41 ordered, 40 left');
INSERT INTO "journey" VALUES('01a2e2b3-7663-7000-9505-6b7e610955c5','loyalty','01a2e2b3-7663-7001-9bb5-497bfe5f70e8',1,'done',1,'order.created',1799099741800,NULL,'Points: +41');
INSERT INTO "journey" VALUES('01a2e2b3-7663-7000-9505-6b7e610955c5','notification','01a2e2b3-7663-7001-9bb5-497bfe5f70e8',1,'done',5,'order.created',1799099741805,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b3-7663-7000-9505-6b7e610955c5','notification','01a2e2b3-7663-76ba-b65b-f6e5476fb382',1,'done',6,'inventory.rejected',1799099741812,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b3-7738-7000-b660-6886061dbd87','analytics','01a2e2b3-7738-7001-a2e4-ef23d3b9c539',1,'done',2,'order.created',1799099742016,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2e2b3-7738-7000-b660-6886061dbd87','inventory','01a2e2b3-7738-7001-a2e4-ef23d3b9c539',1,'dead-lettered',3,'order.created',1799099742011,NULL,'unknown product 4242');
INSERT INTO "journey" VALUES('01a2e2b3-7738-7000-b660-6886061dbd87','loyalty','01a2e2b3-7738-7001-a2e4-ef23d3b9c539',1,'done',1,'order.created',1799099742015,NULL,'Points: +1');
INSERT INTO "journey" VALUES('01a2e2b3-7738-7000-b660-6886061dbd87','notification','01a2e2b3-7738-7001-a2e4-ef23d3b9c539',1,'done',4,'order.created',1799099742017,NULL,'Email written to the maildir');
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
INSERT INTO "orders" VALUES('01a2e2b3-74be-7000-9cc0-64085f7a686e','reserved','01a2e2b3-74bf-7000-aea0-d3bc1f68c165',1,1799099741374,'1001',NULL,'USD',0,0,0,199998,NULL,'sold@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"1","quantity":2,"price":999.99}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2e2b3-7592-7000-9be9-37da75ed7d89','reserved','01a2e2b3-7592-7001-bfbd-f538876e51cc',1,1799099741586,'1001',NULL,'USD',0,0,0,5970,NULL,'repeat@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":3,"price":19.9}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2e2b3-7663-7000-9505-6b7e610955c5','rejected','01a2e2b3-7663-7001-9bb5-497bfe5f70e8',1,1799099741795,'1002',NULL,'USD',0,0,0,492000,NULL,'rejected@customers.example',NULL,NULL,NULL,'Out of stock: 11',NULL,'[{"sku":"11","quantity":41,"price":120}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2e2b3-7738-7000-b660-6886061dbd87','accepted','01a2e2b3-7738-7001-a2e4-ef23d3b9c539',1,1799099742008,'7',NULL,'USD',0,0,0,24950,NULL,'dead@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"4242","quantity":1,"price":249.5}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2e2b3-79e6-7000-9663-cf76279148a0','accepted','01a2e2b3-79e6-7001-b13f-301ec6992f06',1,1799099742694,'8',NULL,'USD',0,0,0,18000,NULL,'sold-unreported@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"3","quantity":4,"price":45}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2e2b3-79e9-7000-a287-a91c04d9a0ff','accepted','01a2e2b3-79e9-7001-a0ea-97ea9c19fb70',1,1799099742697,'9',NULL,'USD',0,0,0,608000,NULL,'rejected-unreported@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"7","quantity":76,"price":80}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2e2b3-7d79-7000-b473-8c6994041c0f','accepted','01a2e2b3-7d79-7001-aa68-f75cc25a834b',1,1799099743609,'1001',NULL,'USD',0,0,0,75125,NULL,'queued@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"4","quantity":5,"price":150.25}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2e2b3-7f33-7000-b5f5-ad0ee55720ff','accepted','01a2e2b3-7f33-7001-84e2-3e2cbe5b7580',1,1799099744051,'10',NULL,'USD',0,0,0,36000,NULL,'unpublished@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"5","quantity":6,"price":60}]',NULL,0,NULL,NULL);
CREATE TABLE outbox (
    event_id TEXT PRIMARY KEY,
    at_ms BIGINT NOT NULL,
    owner TEXT NOT NULL
, body_size BIGINT NOT NULL DEFAULT 0) WITHOUT ROWID;
INSERT INTO "outbox" VALUES('01a2e2b3-7f33-7001-84e2-3e2cbe5b7580',1799099744051,'01a2e2b3-7e7b-7000-97ad-6bdba8253297',206);
CREATE TABLE pending_erasures (order_id TEXT PRIMARY KEY, customer_id TEXT, email TEXT) WITHOUT ROWID;
CREATE TABLE possible_poison_messages (event_id TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE replays (service TEXT PRIMARY KEY, state TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('delayed-events-1','2027-01-04T21:55:41.194Z');
INSERT INTO "schema_migrations" VALUES('delayed-events-2','2027-01-04T21:55:41.194Z');
INSERT INTO "schema_migrations" VALUES('event-log-1','2027-01-04T21:55:41.190Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2027-01-04T21:55:41.193Z');
INSERT INTO "schema_migrations" VALUES('job-outcomes-1','2027-01-04T21:55:41.194Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2027-01-04T21:55:41.190Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2027-01-04T21:55:41.190Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2027-01-04T21:55:41.193Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2027-01-04T21:55:41.190Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2027-01-04T21:55:41.192Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2027-01-04T21:55:41.192Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2027-01-04T21:55:41.193Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2027-01-04T21:55:41.193Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2027-01-04T21:55:41.191Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-04T21:55:41.191Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2027-01-04T21:55:41.193Z');
INSERT INTO "schema_migrations" VALUES('payments-2','2027-01-04T21:55:41.194Z');
INSERT INTO "schema_migrations" VALUES('pending-erasures-1','2027-01-04T21:55:41.194Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-04T21:55:41.191Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-04T21:55:41.192Z');
INSERT INTO "schema_migrations" VALUES('services-1','2027-01-04T21:55:41.193Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"1.12.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-04T21:55:41.102Z"}',1799099741102);
INSERT INTO "services" VALUES('inventory','{"version":"1.12.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-04T21:55:41.139Z"}',1799099741139);
INSERT INTO "services" VALUES('loyalty','{"version":"1.12.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-04T21:55:41.091Z"}',1799099741091);
INSERT INTO "services" VALUES('notification','{"version":"1.12.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-04T21:55:41.194Z"}',1799099741194);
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
