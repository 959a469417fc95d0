BEGIN TRANSACTION;
CREATE TABLE ambiguous_payments (order_id TEXT PRIMARY KEY, at_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE event_keys (
    key TEXT PRIMARY KEY,
    event_id TEXT NOT NULL,
    is_erased BIGINT NOT NULL DEFAULT 0
) WITHOUT ROWID;
INSERT INTO "event_keys" VALUES('250bd18f49e3a108a6000338dc33040c062b15b28ed53ac43d5a5e883a78886d','01a2c91f-4eac-7000-8473-4e5062fee7d3',0);
INSERT INTO "event_keys" VALUES('2d20a9de89e5cc6d9d6944c32ea19b22e8b53ce4848ad8e471ae153d6f4c1de7','01a2c91f-4f9d-7000-a0c7-f5de2fb39bff',0);
INSERT INTO "event_keys" VALUES('8489ed81ad1772851833596988dafe9d896c690c785aadad9e227618a4060b9b','01a2c91f-4f62-7000-a2b6-6d6c2cbf499a',0);
INSERT INTO "event_keys" VALUES('d61cf3f0721bcbe669fd8666630b0e25d0f81642416fa5734b138dabff90a3ab','01a2c91f-4f36-7000-bc79-c6b1c37fe3a1',0);
INSERT INTO "event_keys" VALUES('fe3ababe16df994edf83d8f4e9cd52af58b498fd7af585c9b9249223561eb961','01a2c91f-4fe3-7000-875d-509e31fa615f',0);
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
INSERT INTO "events" VALUES('01a2c91f-4e23-7001-96e6-c451965205ca',1798670601763,'order.created',2,'/order-service','01a2c91f-4e23-7000-acbe-3da49ff5306b',NULL,'{"id":"01a2c91f-4e23-7000-acbe-3da49ff5306b","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-30T22:43:21.763Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2c91f-4e53-7001-a22d-54d905f29931',1798670601811,'order.created',2,'/order-service','01a2c91f-4e53-7000-bb5a-e4d822ef0c07',NULL,'{"id":"01a2c91f-4e53-7000-bb5a-e4d822ef0c07","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-30T22:43:21.811Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2c91f-4eac-7000-8473-4e5062fee7d3',1798670601900,'payment.completed',1,'/order-service','01a2c91f-4e53-7000-bb5a-e4d822ef0c07',NULL,'{"amount":50}');
INSERT INTO "events" VALUES('01a2c91f-4f02-7001-bdae-608db7fe30a6',1798670601986,'order.created',2,'/order-service','01a2c91f-4f02-7000-b3f9-ee42a7d807aa',NULL,'{"id":"01a2c91f-4f02-7000-b3f9-ee42a7d807aa","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-30T22:43:21.986Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2c91f-4f36-7000-bc79-c6b1c37fe3a1',1798670602038,'payment.completed',1,'/order-service','01a2c91f-4f02-7000-b3f9-ee42a7d807aa',NULL,'{"amount":50}');
INSERT INTO "events" VALUES('01a2c91f-4f62-7000-a2b6-6d6c2cbf499a',1798670602082,'payment.completed',1,'/order-service','01a2c91f-4f02-7000-b3f9-ee42a7d807aa',NULL,'{"amount":26.4}');
INSERT INTO "events" VALUES('01a2c91f-4f83-7001-bd0a-a1f26b3a49aa',1798670602115,'order.created',2,'/order-service','01a2c91f-4f83-7000-9a1f-0598c5bd3236',NULL,'{"id":"01a2c91f-4f83-7000-9a1f-0598c5bd3236","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-30T22:43:22.115Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2c91f-4f9d-7000-a0c7-f5de2fb39bff',1798670602141,'payment.completed',1,'/order-service','01a2c91f-4f83-7000-9a1f-0598c5bd3236',NULL,'{"amount":76.4}');
INSERT INTO "events" VALUES('01a2c91f-4fe3-7000-875d-509e31fa615f',1798670602211,'payment.refunded',1,'/order-service','01a2c91f-4f83-7000-9a1f-0598c5bd3236',NULL,'{"amount":76.4}');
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
CREATE TABLE instances (
    id TEXT PRIMARY KEY,
    seen_ms BIGINT NOT NULL
) WITHOUT ROWID;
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
INSERT INTO "journey" VALUES('01a2c91f-4e23-7000-acbe-3da49ff5306b','analytics','01a2c91f-4e23-7001-96e6-c451965205ca',1,'done',3,'order.created',1798670601862,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2c91f-4e23-7000-acbe-3da49ff5306b','inventory','01a2c91f-4e23-7001-96e6-c451965205ca',1,'done',2,'order.created',1798670601831,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2c91f-4e23-7000-acbe-3da49ff5306b','loyalty','01a2c91f-4e23-7001-96e6-c451965205ca',1,'done',1,'order.created',1798670601818,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2c91f-4e23-7000-acbe-3da49ff5306b','notification','01a2c91f-4e23-7001-96e6-c451965205ca',1,'done',4,'order.created',1798670601940,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c91f-4e53-7000-bb5a-e4d822ef0c07','analytics','01a2c91f-4e53-7001-a22d-54d905f29931',1,'done',2,'order.created',1798670601884,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2c91f-4e53-7000-bb5a-e4d822ef0c07','inventory','01a2c91f-4e53-7001-a22d-54d905f29931',1,'done',4,'order.created',1798670601873,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2c91f-4e53-7000-bb5a-e4d822ef0c07','loyalty','01a2c91f-4e53-7001-a22d-54d905f29931',1,'done',3,'order.created',1798670601870,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2c91f-4e53-7000-bb5a-e4d822ef0c07','notification','01a2c91f-4e53-7001-a22d-54d905f29931',1,'done',5,'order.created',1798670601947,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c91f-4e53-7000-bb5a-e4d822ef0c07','order-service','01a2c91f-4eac-7000-8473-4e5062fee7d3',1,'done',1,'payment.completed',1798670601900,NULL,'Received');
INSERT INTO "journey" VALUES('01a2c91f-4f02-7000-b3f9-ee42a7d807aa','analytics','01a2c91f-4f02-7001-bdae-608db7fe30a6',1,'done',2,'order.created',1798670602020,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2c91f-4f02-7000-b3f9-ee42a7d807aa','inventory','01a2c91f-4f02-7001-bdae-608db7fe30a6',1,'done',3,'order.created',1798670602021,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2c91f-4f02-7000-b3f9-ee42a7d807aa','loyalty','01a2c91f-4f02-7001-bdae-608db7fe30a6',1,'done',4,'order.created',1798670602019,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2c91f-4f02-7000-b3f9-ee42a7d807aa','notification','01a2c91f-4f02-7001-bdae-608db7fe30a6',1,'done',6,'order.created',1798670602074,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c91f-4f02-7000-b3f9-ee42a7d807aa','order-service','01a2c91f-4f36-7000-bc79-c6b1c37fe3a1',1,'done',1,'payment.completed',1798670602038,NULL,'Received');
INSERT INTO "journey" VALUES('01a2c91f-4f02-7000-b3f9-ee42a7d807aa','order-service','01a2c91f-4f62-7000-a2b6-6d6c2cbf499a',1,'done',5,'payment.completed',1798670602082,NULL,'Received');
INSERT INTO "journey" VALUES('01a2c91f-4f83-7000-9a1f-0598c5bd3236','analytics','01a2c91f-4f83-7001-bd0a-a1f26b3a49aa',1,'done',3,'order.created',1798670602159,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2c91f-4f83-7000-9a1f-0598c5bd3236','inventory','01a2c91f-4f83-7001-bd0a-a1f26b3a49aa',1,'done',2,'order.created',1798670602158,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2c91f-4f83-7000-9a1f-0598c5bd3236','loyalty','01a2c91f-4f83-7001-bd0a-a1f26b3a49aa',1,'done',4,'order.created',1798670602161,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2c91f-4f83-7000-9a1f-0598c5bd3236','notification','01a2c91f-4f83-7001-bd0a-a1f26b3a49aa',1,'done',6,'order.created',1798670602206,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c91f-4f83-7000-9a1f-0598c5bd3236','order-service','01a2c91f-4f9d-7000-a0c7-f5de2fb39bff',1,'done',1,'payment.completed',1798670602141,NULL,'Received');
INSERT INTO "journey" VALUES('01a2c91f-4f83-7000-9a1f-0598c5bd3236','order-service','01a2c91f-4fe3-7000-875d-509e31fa615f',1,'done',5,'payment.refunded',1798670602211,NULL,'Received');
CREATE TABLE last_start (at_ms BIGINT NOT NULL);
INSERT INTO "last_start" VALUES(1798670601091);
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
INSERT INTO "orders" VALUES('01a2c91f-4e23-7000-acbe-3da49ff5306b','reserved','01a2c91f-4e23-7001-96e6-c451965205ca',2,1798670601763,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2c91f-4e53-7000-bb5a-e4d822ef0c07','reserved','01a2c91f-4e53-7001-a22d-54d905f29931',2,1798670601811,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,5000,NULL);
INSERT INTO "orders" VALUES('01a2c91f-4f02-7000-b3f9-ee42a7d807aa','reserved','01a2c91f-4f02-7001-bdae-608db7fe30a6',2,1798670601986,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,NULL);
INSERT INTO "orders" VALUES('01a2c91f-4f83-7000-9a1f-0598c5bd3236','reserved','01a2c91f-4f83-7001-bd0a-a1f26b3a49aa',2,1798670602115,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,7640);
CREATE TABLE outbox (
    event_id TEXT PRIMARY KEY,
    at_ms BIGINT NOT NULL,
    owner TEXT NOT NULL
, body_size BIGINT NOT NULL DEFAULT 0) WITHOUT ROWID;
CREATE TABLE pending_erasures (order_id TEXT PRIMARY KEY, customer_id TEXT, email TEXT) WITHOUT ROWID;
CREATE TABLE possible_poison_messages (event_id TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE replays (service TEXT PRIMARY KEY, state TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('event-log-1','2026-12-30T22:43:21.007Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2026-12-30T22:43:21.041Z');
INSERT INTO "schema_migrations" VALUES('job-outcomes-1','2026-12-30T22:43:21.067Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2026-12-30T22:43:21.005Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2026-12-30T22:43:21.005Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2026-12-30T22:43:21.060Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2026-12-30T22:43:21.007Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2026-12-30T22:43:21.033Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2026-12-30T22:43:21.033Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2026-12-30T22:43:21.040Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2026-12-30T22:43:21.045Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2026-12-30T22:43:21.021Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-30T22:43:21.023Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2026-12-30T22:43:21.055Z');
INSERT INTO "schema_migrations" VALUES('payments-2','2026-12-30T22:43:21.061Z');
INSERT INTO "schema_migrations" VALUES('pending-erasures-1','2026-12-30T22:43:21.060Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-30T22:43:21.021Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-30T22:43:21.039Z');
INSERT INTO "schema_migrations" VALUES('services-1','2026-12-30T22:43:21.059Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"1.4.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2026-12-30T22:43:20.362Z"}',1798670600362);
INSERT INTO "services" VALUES('inventory','{"version":"1.4.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-30T22:43:20.214Z"}',1798670600214);
INSERT INTO "services" VALUES('loyalty','{"version":"1.4.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-30T22:43:20.110Z"}',1798670600110);
INSERT INTO "services" VALUES('notification','{"version":"1.4.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-30T22:43:20.814Z"}',1798670600814);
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
