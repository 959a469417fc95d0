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
INSERT INTO "events" VALUES('01a2c91e-ab4f-7001-911f-d48c1cd0b5a4',1798670560079,'order.created',1,'/order-service','01a2c91e-ab4f-7000-a58a-f5eac1fa7647',NULL,'{"id":"01a2c91e-ab4f-7000-a58a-f5eac1fa7647","user_id":1001,"product_id":1,"quantity":2,"price":999.99,"total":1999.98,"currency":"USD","created_at":"2026-12-30T22:42:40.079Z","email":"sold@customers.example"}');
INSERT INTO "events" VALUES('01a2c91e-ac3e-7001-b3b7-6186308b5d82',1798670560318,'order.created',1,'/order-service','01a2c91e-ac3e-7000-b4e8-8404c06f8f61',NULL,'{"id":"01a2c91e-ac3e-7000-b4e8-8404c06f8f61","user_id":1001,"product_id":2,"quantity":3,"price":19.9,"total":59.7,"currency":"USD","created_at":"2026-12-30T22:42:40.318Z","email":"repeat@customers.example"}');
INSERT INTO "events" VALUES('01a2c91e-ad39-7001-a9bb-921c5547fe28',1798670560569,'order.created',1,'/order-service','01a2c91e-ad39-7000-b544-7bbb8ffc3830',NULL,'{"id":"01a2c91e-ad39-7000-b544-7bbb8ffc3830","user_id":1002,"product_id":11,"quantity":41,"price":120,"total":4920,"currency":"USD","created_at":"2026-12-30T22:42:40.569Z","email":"rejected@customers.example"}');
INSERT INTO "events" VALUES('01a2c91e-ad39-7ba8-bcb5-9d09b19e7364',1798670560581,'inventory.rejected',1,'/inventory-worker','01a2c91e-ad39-7000-b544-7bbb8ffc3830',NULL,'{"order_id":"01a2c91e-ad39-7000-b544-7bbb8ffc3830","user_id":1002,"product_id":11,"product_name":"Office Chair","quantity":41,"remaining":40,"total":4920,"currency":"USD","rejected_at":"2026-12-30T22:42:40.581Z","email":"rejected@customers.example"}');
INSERT INTO "events" VALUES('01a2c91e-ae49-7001-89a7-11fc181084dc',1798670560841,'order.created',1,'/order-service','01a2c91e-ae49-7000-b34d-0da8759b21ee',NULL,'{"id":"01a2c91e-ae49-7000-b34d-0da8759b21ee","user_id":7,"product_id":4242,"quantity":1,"price":249.5,"total":249.5,"currency":"USD","created_at":"2026-12-30T22:42:40.841Z","email":"dead@customers.example"}');
INSERT INTO "events" VALUES('01a2c91e-b7b9-7001-aa81-c810ab179f35',1798670563257,'order.created',1,'/order-service','01a2c91e-b7b9-7000-ade3-b46dc0d8cad0',NULL,'{"id":"01a2c91e-b7b9-7000-ade3-b46dc0d8cad0","user_id":8,"product_id":3,"quantity":4,"price":45,"total":180,"currency":"USD","created_at":"2026-12-30T22:42:43.257Z","email":"sold-unreported@customers.example"}');
INSERT INTO "events" VALUES('01a2c91e-b7d1-7001-8235-4d0c95118aa2',1798670563281,'order.created',1,'/order-service','01a2c91e-b7d1-7000-ad5e-7c85d6895a83',NULL,'{"id":"01a2c91e-b7d1-7000-ad5e-7c85d6895a83","user_id":9,"product_id":7,"quantity":76,"price":80,"total":6080,"currency":"USD","created_at":"2026-12-30T22:42:43.281Z","email":"rejected-unreported@customers.example"}');
INSERT INTO "events" VALUES('01a2c91e-c115-7001-a3a0-4295c90deb67',1798670565653,'order.created',1,'/order-service','01a2c91e-c115-7000-8140-8d2e68c67d4b',NULL,'{"id":"01a2c91e-c115-7000-8140-8d2e68c67d4b","user_id":1001,"product_id":4,"quantity":5,"price":150.25,"total":751.25,"currency":"USD","created_at":"2026-12-30T22:42:45.653Z","email":"queued@customers.example"}');
INSERT INTO "events" VALUES('01a2c91e-c362-7000-b825-028591653ba2',1798670566242,'order.created',1,'/order-service','01a2c91e-c35e-7000-9f3e-10826c97c410',NULL,'{"id":"01a2c91e-c35e-7000-9f3e-10826c97c410","user_id":10,"product_id":5,"quantity":6,"price":60,"total":360,"currency":"USD","created_at":"2026-12-30T22:42:46.242Z","email":"unpublished@customers.example"}');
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
INSERT INTO "idempotency_keys" VALUES('dead','01a2c91e-ae49-7000-b34d-0da8759b21ee','');
INSERT INTO "idempotency_keys" VALUES('queued','01a2c91e-c115-7000-8140-8d2e68c67d4b','');
INSERT INTO "idempotency_keys" VALUES('rejected','01a2c91e-ad39-7000-b544-7bbb8ffc3830','');
INSERT INTO "idempotency_keys" VALUES('rejected-unreported','01a2c91e-b7d1-7000-ad5e-7c85d6895a83','');
INSERT INTO "idempotency_keys" VALUES('repeat','01a2c91e-ac3e-7000-b4e8-8404c06f8f61','');
INSERT INTO "idempotency_keys" VALUES('sold','01a2c91e-ab4f-7000-a58a-f5eac1fa7647','');
INSERT INTO "idempotency_keys" VALUES('sold-unreported','01a2c91e-b7b9-7000-ade3-b46dc0d8cad0','');
INSERT INTO "idempotency_keys" VALUES('unpublished','01a2c91e-c35e-7000-9f3e-10826c97c410','');
CREATE TABLE instances (
    id TEXT PRIMARY KEY,
    seen_ms BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "instances" VALUES('disconnected',1798670571205);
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
INSERT INTO "journey" VALUES('01a2c91e-ab4f-7000-a58a-f5eac1fa7647','analytics','01a2c91e-ab4f-7001-911f-d48c1cd0b5a4',1,'done',4,'order.created',1798670560174,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2c91e-ab4f-7000-a58a-f5eac1fa7647','inventory','01a2c91e-ab4f-7001-911f-d48c1cd0b5a4',1,'done',2,'order.created',1798670560147,NULL,'Remaining stock: 48');
INSERT INTO "journey" VALUES('01a2c91e-ab4f-7000-a58a-f5eac1fa7647','loyalty','01a2c91e-ab4f-7001-911f-d48c1cd0b5a4',1,'done',1,'order.created',1798670560138,NULL,'Points: +2');
INSERT INTO "journey" VALUES('01a2c91e-ab4f-7000-a58a-f5eac1fa7647','notification','01a2c91e-ab4f-7001-911f-d48c1cd0b5a4',1,'done',3,'order.created',1798670560148,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c91e-ac3e-7000-b4e8-8404c06f8f61','analytics','01a2c91e-ac3e-7001-b3b7-6186308b5d82',1,'done',4,'order.created',1798670560355,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2c91e-ac3e-7000-b4e8-8404c06f8f61','inventory','01a2c91e-ac3e-7001-b3b7-6186308b5d82',1,'done',1,'order.created',1798670560338,NULL,'Remaining stock: 497');
INSERT INTO "journey" VALUES('01a2c91e-ac3e-7000-b4e8-8404c06f8f61','loyalty','01a2c91e-ac3e-7001-b3b7-6186308b5d82',1,'done',3,'order.created',1798670560345,NULL,'Points: +3');
INSERT INTO "journey" VALUES('01a2c91e-ac3e-7000-b4e8-8404c06f8f61','notification','01a2c91e-ac3e-7001-b3b7-6186308b5d82',1,'done',2,'order.created',1798670560346,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c91e-ad39-7000-b544-7bbb8ffc3830','analytics','01a2c91e-ad39-7001-a9bb-921c5547fe28',1,'done',3,'order.created',1798670560601,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2c91e-ad39-7000-b544-7bbb8ffc3830','analytics','01a2c91e-ad39-7ba8-bcb5-9d09b19e7364',1,'done',5,'inventory.rejected',1798670560696,NULL,'Left out of the revenue: rejected');
INSERT INTO "journey" VALUES('01a2c91e-ad39-7000-b544-7bbb8ffc3830','inventory','01a2c91e-ad39-7001-a9bb-921c5547fe28',1,'rejected',2,'order.created',1798670560595,NULL,'Out of stock: 41 ordered, 40 left');
INSERT INTO "journey" VALUES('01a2c91e-ad39-7000-b544-7bbb8ffc3830','loyalty','01a2c91e-ad39-7001-a9bb-921c5547fe28',1,'done',1,'order.created',1798670560592,NULL,'Points: +41');
INSERT INTO "journey" VALUES('01a2c91e-ad39-7000-b544-7bbb8ffc3830','notification','01a2c91e-ad39-7001-a9bb-921c5547fe28',1,'done',4,'order.created',1798670560618,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c91e-ad39-7000-b544-7bbb8ffc3830','notification','01a2c91e-ad39-7ba8-bcb5-9d09b19e7364',1,'done',6,'inventory.rejected',1798670560698,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c91e-ae49-7000-b34d-0da8759b21ee','analytics','01a2c91e-ae49-7001-89a7-11fc181084dc',1,'done',1,'order.created',1798670560872,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2c91e-ae49-7000-b34d-0da8759b21ee','inventory','01a2c91e-ae49-7001-89a7-11fc181084dc',1,'dead-lettered',3,'order.created',1798670560869,NULL,'unknown product 4242');
INSERT INTO "journey" VALUES('01a2c91e-ae49-7000-b34d-0da8759b21ee','loyalty','01a2c91e-ae49-7001-89a7-11fc181084dc',1,'done',2,'order.created',1798670560876,NULL,'Points: +1');
INSERT INTO "journey" VALUES('01a2c91e-ae49-7000-b34d-0da8759b21ee','notification','01a2c91e-ae49-7001-89a7-11fc181084dc',1,'done',4,'order.created',1798670560915,NULL,'Email written to the maildir');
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
INSERT INTO "orders" VALUES('01a2c91e-ab4f-7000-a58a-f5eac1fa7647','reserved','01a2c91e-ab4f-7001-911f-d48c1cd0b5a4',1,1798670560079,'1001',NULL,'USD',0,0,0,199998,NULL,'sold@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"1","quantity":2,"price":999.99}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2c91e-ac3e-7000-b4e8-8404c06f8f61','reserved','01a2c91e-ac3e-7001-b3b7-6186308b5d82',1,1798670560318,'1001',NULL,'USD',0,0,0,5970,NULL,'repeat@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":3,"price":19.9}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2c91e-ad39-7000-b544-7bbb8ffc3830','rejected','01a2c91e-ad39-7001-a9bb-921c5547fe28',1,1798670560569,'1002',NULL,'USD',0,0,0,492000,NULL,'rejected@customers.example',NULL,NULL,NULL,'Out of stock: 11',NULL,'[{"sku":"11","quantity":41,"price":120}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2c91e-ae49-7000-b34d-0da8759b21ee','accepted','01a2c91e-ae49-7001-89a7-11fc181084dc',1,1798670560841,'7',NULL,'USD',0,0,0,24950,NULL,'dead@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"4242","quantity":1,"price":249.5}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2c91e-b7b9-7000-ade3-b46dc0d8cad0','accepted','01a2c91e-b7b9-7001-aa81-c810ab179f35',1,1798670563257,'8',NULL,'USD',0,0,0,18000,NULL,'sold-unreported@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"3","quantity":4,"price":45}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2c91e-b7d1-7000-ad5e-7c85d6895a83','accepted','01a2c91e-b7d1-7001-8235-4d0c95118aa2',1,1798670563281,'9',NULL,'USD',0,0,0,608000,NULL,'rejected-unreported@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"7","quantity":76,"price":80}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2c91e-c115-7000-8140-8d2e68c67d4b','accepted','01a2c91e-c115-7001-a3a0-4295c90deb67',1,1798670565653,'1001',NULL,'USD',0,0,0,75125,NULL,'queued@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"4","quantity":5,"price":150.25}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2c91e-c35e-7000-9f3e-10826c97c410','accepted','01a2c91e-c362-7000-b825-028591653ba2',1,1798670566242,'10',NULL,'USD',0,0,0,36000,NULL,'unpublished@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"5","quantity":6,"price":60}]',NULL,0,NULL,NULL);
CREATE TABLE outbox (
    event_id TEXT PRIMARY KEY,
    at_ms BIGINT NOT NULL,
    owner TEXT NOT NULL
, body_size BIGINT NOT NULL DEFAULT 0) WITHOUT ROWID;
INSERT INTO "outbox" VALUES('01a2c91e-c362-7000-b825-028591653ba2',1798670566242,'01a2c91e-c2d6-7000-82d5-98814d4b1c30',206);
CREATE TABLE pending_erasures (order_id TEXT PRIMARY KEY, customer_id TEXT, email TEXT) WITHOUT ROWID;
CREATE TABLE possible_poison_messages (event_id TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE replays (service TEXT PRIMARY KEY, state TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('event-log-1','2026-12-30T22:42:39.532Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2026-12-30T22:42:39.560Z');
INSERT INTO "schema_migrations" VALUES('job-outcomes-1','2026-12-30T22:42:39.581Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2026-12-30T22:42:39.529Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2026-12-30T22:42:39.530Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2026-12-30T22:42:39.578Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2026-12-30T22:42:39.531Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2026-12-30T22:42:39.553Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2026-12-30T22:42:39.553Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2026-12-30T22:42:39.559Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2026-12-30T22:42:39.561Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2026-12-30T22:42:39.542Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-30T22:42:39.543Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2026-12-30T22:42:39.573Z');
INSERT INTO "schema_migrations" VALUES('payments-2','2026-12-30T22:42:39.580Z');
INSERT INTO "schema_migrations" VALUES('pending-erasures-1','2026-12-30T22:42:39.579Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-30T22:42:39.543Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-30T22:42:39.553Z');
INSERT INTO "schema_migrations" VALUES('services-1','2026-12-30T22:42:39.578Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"1.4.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2026-12-30T22:42:38.950Z"}',1798670558950);
INSERT INTO "services" VALUES('inventory','{"version":"1.4.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-30T22:42:39.214Z"}',1798670559214);
INSERT INTO "services" VALUES('loyalty','{"version":"1.4.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-30T22:42:39.029Z"}',1798670559029);
INSERT INTO "services" VALUES('notification','{"version":"1.4.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-30T22:42:39.410Z"}',1798670559410);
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
