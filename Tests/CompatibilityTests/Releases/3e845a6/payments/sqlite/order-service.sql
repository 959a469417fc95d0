BEGIN TRANSACTION;
CREATE TABLE ambiguous_payments (order_id TEXT PRIMARY KEY, at_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE event_keys (
    key TEXT PRIMARY KEY,
    event_id TEXT NOT NULL,
    is_erased BIGINT NOT NULL DEFAULT 0
) WITHOUT ROWID;
INSERT INTO "event_keys" VALUES('3661600f2bb6f33cb181c5736849bc979642c3fbf34d263da576908b2f85402f','01a2c56a-75cb-7000-8e70-c214b2b83310',0);
INSERT INTO "event_keys" VALUES('6fa57735a4581ba8162bac2d6eda8be2c102642e8486052f05c36fec514f2e98','01a2c56a-75af-7000-a076-459c0f9c3748',0);
INSERT INTO "event_keys" VALUES('a8678cfa646f34dbd318f7405118e78cfdfe25d3d8ffb33322c1f374fd21065c','01a2c56a-7601-7000-9a9f-8d5125778c16',0);
INSERT INTO "event_keys" VALUES('d059fe1798187d5f30ac9a3b274e2f224e8a23b5c3939c28de11d85f147b9618','01a2c56a-7568-7000-9be8-2c4779d44cf8',0);
INSERT INTO "event_keys" VALUES('ebf5daece53be1dfcb99ada07bb7a5f820bd7d5d580c56a0084eb85dcdeb594e','01a2c56a-762d-7000-9576-950bece295d5',0);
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
INSERT INTO "events" VALUES('01a2c56a-7539-7001-8083-8d507cc824a4',1798608418105,'order.created',2,'/order-service','01a2c56a-7539-7000-b192-42f08b3f8adc',NULL,'{"id":"01a2c56a-7539-7000-b192-42f08b3f8adc","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-30T05:26:58.105Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2c56a-7548-7001-93f1-ed0d2d6c6b1c',1798608418120,'order.created',2,'/order-service','01a2c56a-7548-7000-af9f-b86b6f8ea6f0',NULL,'{"id":"01a2c56a-7548-7000-af9f-b86b6f8ea6f0","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-30T05:26:58.120Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2c56a-7568-7000-9be8-2c4779d44cf8',1798608418152,'payment.completed',1,'/order-service','01a2c56a-7548-7000-af9f-b86b6f8ea6f0',NULL,'{"amount":50}');
INSERT INTO "events" VALUES('01a2c56a-7593-7001-aa96-5adeadabe6a4',1798608418195,'order.created',2,'/order-service','01a2c56a-7593-7000-8851-7e6e07f7ec16',NULL,'{"id":"01a2c56a-7593-7000-8851-7e6e07f7ec16","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-30T05:26:58.195Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2c56a-75af-7000-a076-459c0f9c3748',1798608418223,'payment.completed',1,'/order-service','01a2c56a-7593-7000-8851-7e6e07f7ec16',NULL,'{"amount":50}');
INSERT INTO "events" VALUES('01a2c56a-75cb-7000-8e70-c214b2b83310',1798608418251,'payment.completed',1,'/order-service','01a2c56a-7593-7000-8851-7e6e07f7ec16',NULL,'{"amount":26.4}');
INSERT INTO "events" VALUES('01a2c56a-75e1-7001-b890-3f1dc90d8c46',1798608418273,'order.created',2,'/order-service','01a2c56a-75e1-7000-a73f-a786cabf1d54',NULL,'{"id":"01a2c56a-75e1-7000-a73f-a786cabf1d54","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-30T05:26:58.273Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2c56a-7601-7000-9a9f-8d5125778c16',1798608418305,'payment.completed',1,'/order-service','01a2c56a-75e1-7000-a73f-a786cabf1d54',NULL,'{"amount":76.4}');
INSERT INTO "events" VALUES('01a2c56a-762d-7000-9576-950bece295d5',1798608418349,'payment.refunded',1,'/order-service','01a2c56a-75e1-7000-a73f-a786cabf1d54',NULL,'{"amount":76.4}');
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
INSERT INTO "journey" VALUES('01a2c56a-7539-7000-b192-42f08b3f8adc','analytics','01a2c56a-7539-7001-8083-8d507cc824a4',1,'done',3,'order.created',1798608418152,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2c56a-7539-7000-b192-42f08b3f8adc','inventory','01a2c56a-7539-7001-8083-8d507cc824a4',1,'done',2,'order.created',1798608418152,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2c56a-7539-7000-b192-42f08b3f8adc','loyalty','01a2c56a-7539-7001-8083-8d507cc824a4',1,'done',1,'order.created',1798608418143,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2c56a-7539-7000-b192-42f08b3f8adc','notification','01a2c56a-7539-7001-8083-8d507cc824a4',1,'done',4,'order.created',1798608418173,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c56a-7548-7000-af9f-b86b6f8ea6f0','analytics','01a2c56a-7548-7001-93f1-ed0d2d6c6b1c',1,'done',3,'order.created',1798608418177,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2c56a-7548-7000-af9f-b86b6f8ea6f0','inventory','01a2c56a-7548-7001-93f1-ed0d2d6c6b1c',1,'done',2,'order.created',1798608418175,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2c56a-7548-7000-af9f-b86b6f8ea6f0','loyalty','01a2c56a-7548-7001-93f1-ed0d2d6c6b1c',1,'done',4,'order.created',1798608418169,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2c56a-7548-7000-af9f-b86b6f8ea6f0','notification','01a2c56a-7548-7001-93f1-ed0d2d6c6b1c',1,'done',5,'order.created',1798608418200,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c56a-7548-7000-af9f-b86b6f8ea6f0','order-service','01a2c56a-7568-7000-9be8-2c4779d44cf8',1,'done',1,'payment.completed',1798608418152,NULL,'Received');
INSERT INTO "journey" VALUES('01a2c56a-7593-7000-8851-7e6e07f7ec16','analytics','01a2c56a-7593-7001-aa96-5adeadabe6a4',1,'done',3,'order.created',1798608418217,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2c56a-7593-7000-8851-7e6e07f7ec16','inventory','01a2c56a-7593-7001-aa96-5adeadabe6a4',1,'done',4,'order.created',1798608418217,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2c56a-7593-7000-8851-7e6e07f7ec16','loyalty','01a2c56a-7593-7001-aa96-5adeadabe6a4',1,'done',5,'order.created',1798608418216,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2c56a-7593-7000-8851-7e6e07f7ec16','notification','01a2c56a-7593-7001-aa96-5adeadabe6a4',1,'done',6,'order.created',1798608418250,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c56a-7593-7000-8851-7e6e07f7ec16','order-service','01a2c56a-75af-7000-a076-459c0f9c3748',1,'done',1,'payment.completed',1798608418223,NULL,'Received');
INSERT INTO "journey" VALUES('01a2c56a-7593-7000-8851-7e6e07f7ec16','order-service','01a2c56a-75cb-7000-8e70-c214b2b83310',1,'done',2,'payment.completed',1798608418251,NULL,'Received');
INSERT INTO "journey" VALUES('01a2c56a-75e1-7000-a73f-a786cabf1d54','analytics','01a2c56a-75e1-7001-b890-3f1dc90d8c46',1,'done',2,'order.created',1798608418298,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2c56a-75e1-7000-a73f-a786cabf1d54','inventory','01a2c56a-75e1-7001-b890-3f1dc90d8c46',1,'done',4,'order.created',1798608418300,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2c56a-75e1-7000-a73f-a786cabf1d54','loyalty','01a2c56a-75e1-7001-b890-3f1dc90d8c46',1,'done',3,'order.created',1798608418298,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2c56a-75e1-7000-a73f-a786cabf1d54','notification','01a2c56a-75e1-7001-b890-3f1dc90d8c46',1,'done',6,'order.created',1798608418329,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c56a-75e1-7000-a73f-a786cabf1d54','order-service','01a2c56a-7601-7000-9a9f-8d5125778c16',1,'done',1,'payment.completed',1798608418305,NULL,'Received');
INSERT INTO "journey" VALUES('01a2c56a-75e1-7000-a73f-a786cabf1d54','order-service','01a2c56a-762d-7000-9576-950bece295d5',1,'done',5,'payment.refunded',1798608418349,NULL,'Received');
CREATE TABLE last_start (at_ms BIGINT NOT NULL);
INSERT INTO "last_start" VALUES(1798608417709);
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
INSERT INTO "orders" VALUES('01a2c56a-7539-7000-b192-42f08b3f8adc','reserved','01a2c56a-7539-7001-8083-8d507cc824a4',2,1798608418105,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2c56a-7548-7000-af9f-b86b6f8ea6f0','reserved','01a2c56a-7548-7001-93f1-ed0d2d6c6b1c',2,1798608418120,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,5000,NULL);
INSERT INTO "orders" VALUES('01a2c56a-7593-7000-8851-7e6e07f7ec16','reserved','01a2c56a-7593-7001-aa96-5adeadabe6a4',2,1798608418195,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,NULL);
INSERT INTO "orders" VALUES('01a2c56a-75e1-7000-a73f-a786cabf1d54','reserved','01a2c56a-75e1-7001-b890-3f1dc90d8c46',2,1798608418273,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,7640);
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
INSERT INTO "schema_migrations" VALUES('event-log-1','2026-12-30T05:26:57.682Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2026-12-30T05:26:57.693Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2026-12-30T05:26:57.681Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2026-12-30T05:26:57.682Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2026-12-30T05:26:57.695Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2026-12-30T05:26:57.682Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2026-12-30T05:26:57.688Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2026-12-30T05:26:57.688Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2026-12-30T05:26:57.693Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2026-12-30T05:26:57.694Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2026-12-30T05:26:57.685Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-30T05:26:57.686Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2026-12-30T05:26:57.695Z');
INSERT INTO "schema_migrations" VALUES('payments-2','2026-12-30T05:26:57.696Z');
INSERT INTO "schema_migrations" VALUES('pending-erasures-1','2026-12-30T05:26:57.696Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-30T05:26:57.685Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-30T05:26:57.688Z');
INSERT INTO "schema_migrations" VALUES('services-1','2026-12-30T05:26:57.695Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"1.3.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2026-12-30T05:26:57.367Z"}',1798608417367);
INSERT INTO "services" VALUES('inventory','{"version":"1.3.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-30T05:26:57.444Z"}',1798608417444);
INSERT INTO "services" VALUES('loyalty','{"version":"1.3.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-30T05:26:57.369Z"}',1798608417369);
INSERT INTO "services" VALUES('notification','{"version":"1.3.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-30T05:26:57.597Z"}',1798608417597);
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
COMMIT;
