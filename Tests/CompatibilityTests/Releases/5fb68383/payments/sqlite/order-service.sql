BEGIN TRANSACTION;
CREATE TABLE ambiguous_payments (order_id TEXT PRIMARY KEY, at_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE event_keys (
    key TEXT PRIMARY KEY,
    event_id TEXT NOT NULL,
    is_erased BIGINT NOT NULL DEFAULT 0
) WITHOUT ROWID;
INSERT INTO "event_keys" VALUES('449c3c5f58d070300513f1056a1db30b3fbecd2f8e6c91e2aa1191cfdd53c1be','01a2e2b3-be15-7000-9b0d-6fc442c74f18',0);
INSERT INTO "event_keys" VALUES('55e9b25c77ea314728e35e985ea7eb3f94d7fb0b0e3efe7f5cbe49276f245409','01a2e2b3-be22-7000-b1a2-6acc796d2a9d',0);
INSERT INTO "event_keys" VALUES('b62eb4329eeb61dda12d081cebaa9f2810975707ca02b40ae493baf1f7b7bd09','01a2e2b3-be27-7000-984a-a562fb1b9201',0);
INSERT INTO "event_keys" VALUES('dc121adb63267b0177aabe02b0db0f32adca6d0b269877723fbdd037a420ab6d','01a2e2b3-be38-7000-812c-9bbda4f1aa63',0);
INSERT INTO "event_keys" VALUES('e3bb8bf94d8f505bc863e54dd8b9f2c6c543f8b9ecbe876accb81a17f3f8447f','01a2e2b3-be3d-7000-9b89-ecc01d88e12a',0);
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
INSERT INTO "events" VALUES('01a2e2b3-be0c-7001-aa89-b9c3394a7e24',1799099760140,'order.created',2,'/order-service','01a2e2b3-be0c-7000-90b6-80e304fe7de1',NULL,'{"id":"01a2e2b3-be0c-7000-90b6-80e304fe7de1","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-04T21:56:00.140Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2e2b3-be0e-7001-834f-ad4f5f620706',1799099760142,'order.created',2,'/order-service','01a2e2b3-be0e-7000-b9da-a07b93e68422',NULL,'{"id":"01a2e2b3-be0e-7000-b9da-a07b93e68422","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-04T21:56:00.142Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2e2b3-be15-7000-9b0d-6fc442c74f18',1799099760149,'payment.completed',1,'/order-service','01a2e2b3-be0e-7000-b9da-a07b93e68422',NULL,'{"amount":50}');
INSERT INTO "events" VALUES('01a2e2b3-be1e-7001-8364-b21cb719f49c',1799099760158,'order.created',2,'/order-service','01a2e2b3-be1e-7000-9751-cb9242f23976',NULL,'{"id":"01a2e2b3-be1e-7000-9751-cb9242f23976","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-04T21:56:00.158Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2e2b3-be22-7000-b1a2-6acc796d2a9d',1799099760162,'payment.completed',1,'/order-service','01a2e2b3-be1e-7000-9751-cb9242f23976',NULL,'{"amount":50}');
INSERT INTO "events" VALUES('01a2e2b3-be27-7000-984a-a562fb1b9201',1799099760167,'payment.completed',1,'/order-service','01a2e2b3-be1e-7000-9751-cb9242f23976',NULL,'{"amount":26.4}');
INSERT INTO "events" VALUES('01a2e2b3-be2f-7001-93e4-8a31972083f5',1799099760175,'order.created',2,'/order-service','01a2e2b3-be2f-7000-8263-55f8dd1e1e4a',NULL,'{"id":"01a2e2b3-be2f-7000-8263-55f8dd1e1e4a","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-04T21:56:00.175Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2e2b3-be38-7000-812c-9bbda4f1aa63',1799099760184,'payment.completed',1,'/order-service','01a2e2b3-be2f-7000-8263-55f8dd1e1e4a',NULL,'{"amount":76.4}');
INSERT INTO "events" VALUES('01a2e2b3-be3d-7000-9b89-ecc01d88e12a',1799099760189,'payment.refunded',1,'/order-service','01a2e2b3-be2f-7000-8263-55f8dd1e1e4a',NULL,'{"amount":76.4}');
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
INSERT INTO "journey" VALUES('01a2e2b3-be0c-7000-90b6-80e304fe7de1','analytics','01a2e2b3-be0c-7001-aa89-b9c3394a7e24',1,'done',3,'order.created',1799099760156,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2e2b3-be0c-7000-90b6-80e304fe7de1','inventory','01a2e2b3-be0c-7001-aa89-b9c3394a7e24',1,'done',1,'order.created',1799099760154,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2e2b3-be0c-7000-90b6-80e304fe7de1','loyalty','01a2e2b3-be0c-7001-aa89-b9c3394a7e24',1,'done',2,'order.created',1799099760156,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2e2b3-be0c-7000-90b6-80e304fe7de1','notification','01a2e2b3-be0c-7001-aa89-b9c3394a7e24',1,'done',4,'order.created',1799099760154,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b3-be0e-7000-b9da-a07b93e68422','analytics','01a2e2b3-be0e-7001-834f-ad4f5f620706',1,'done',4,'order.created',1799099760162,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2e2b3-be0e-7000-b9da-a07b93e68422','inventory','01a2e2b3-be0e-7001-834f-ad4f5f620706',1,'done',2,'order.created',1799099760165,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2e2b3-be0e-7000-b9da-a07b93e68422','loyalty','01a2e2b3-be0e-7001-834f-ad4f5f620706',1,'done',3,'order.created',1799099760162,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2e2b3-be0e-7000-b9da-a07b93e68422','notification','01a2e2b3-be0e-7001-834f-ad4f5f620706',1,'done',5,'order.created',1799099760168,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b3-be0e-7000-b9da-a07b93e68422','order-service','01a2e2b3-be15-7000-9b0d-6fc442c74f18',1,'done',1,'payment.completed',1799099760149,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b3-be1e-7000-9751-cb9242f23976','analytics','01a2e2b3-be1e-7001-8364-b21cb719f49c',1,'done',5,'order.created',1799099760172,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2e2b3-be1e-7000-9751-cb9242f23976','inventory','01a2e2b3-be1e-7001-8364-b21cb719f49c',1,'done',3,'order.created',1799099760172,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2e2b3-be1e-7000-9751-cb9242f23976','loyalty','01a2e2b3-be1e-7001-8364-b21cb719f49c',1,'done',4,'order.created',1799099760171,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2e2b3-be1e-7000-9751-cb9242f23976','notification','01a2e2b3-be1e-7001-8364-b21cb719f49c',1,'done',6,'order.created',1799099760182,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b3-be1e-7000-9751-cb9242f23976','order-service','01a2e2b3-be22-7000-b1a2-6acc796d2a9d',1,'done',1,'payment.completed',1799099760162,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b3-be1e-7000-9751-cb9242f23976','order-service','01a2e2b3-be27-7000-984a-a562fb1b9201',1,'done',2,'payment.completed',1799099760167,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b3-be2f-7000-8263-55f8dd1e1e4a','analytics','01a2e2b3-be2f-7001-93e4-8a31972083f5',1,'done',6,'order.created',1799099760185,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2e2b3-be2f-7000-8263-55f8dd1e1e4a','inventory','01a2e2b3-be2f-7001-93e4-8a31972083f5',1,'done',5,'order.created',1799099760185,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2e2b3-be2f-7000-8263-55f8dd1e1e4a','loyalty','01a2e2b3-be2f-7001-93e4-8a31972083f5',1,'done',4,'order.created',1799099760184,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2e2b3-be2f-7000-8263-55f8dd1e1e4a','notification','01a2e2b3-be2f-7001-93e4-8a31972083f5',1,'done',3,'order.created',1799099760191,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b3-be2f-7000-8263-55f8dd1e1e4a','order-service','01a2e2b3-be38-7000-812c-9bbda4f1aa63',1,'done',1,'payment.completed',1799099760184,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b3-be2f-7000-8263-55f8dd1e1e4a','order-service','01a2e2b3-be3d-7000-9b89-ecc01d88e12a',1,'done',2,'payment.refunded',1799099760189,NULL,'Received');
CREATE TABLE last_start (at_ms BIGINT NOT NULL);
INSERT INTO "last_start" VALUES(1799099759892);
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
INSERT INTO "orders" VALUES('01a2e2b3-be0c-7000-90b6-80e304fe7de1','reserved','01a2e2b3-be0c-7001-aa89-b9c3394a7e24',2,1799099760140,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2e2b3-be0e-7000-b9da-a07b93e68422','reserved','01a2e2b3-be0e-7001-834f-ad4f5f620706',2,1799099760142,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,5000,NULL);
INSERT INTO "orders" VALUES('01a2e2b3-be1e-7000-9751-cb9242f23976','reserved','01a2e2b3-be1e-7001-8364-b21cb719f49c',2,1799099760158,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,NULL);
INSERT INTO "orders" VALUES('01a2e2b3-be2f-7000-8263-55f8dd1e1e4a','reserved','01a2e2b3-be2f-7001-93e4-8a31972083f5',2,1799099760175,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,7640);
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
INSERT INTO "schema_migrations" VALUES('delayed-events-1','2027-01-04T21:55:59.886Z');
INSERT INTO "schema_migrations" VALUES('delayed-events-2','2027-01-04T21:55:59.886Z');
INSERT INTO "schema_migrations" VALUES('event-log-1','2027-01-04T21:55:59.882Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2027-01-04T21:55:59.885Z');
INSERT INTO "schema_migrations" VALUES('job-outcomes-1','2027-01-04T21:55:59.886Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2027-01-04T21:55:59.882Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2027-01-04T21:55:59.882Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2027-01-04T21:55:59.886Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2027-01-04T21:55:59.882Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2027-01-04T21:55:59.885Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2027-01-04T21:55:59.885Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2027-01-04T21:55:59.885Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2027-01-04T21:55:59.885Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2027-01-04T21:55:59.884Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-04T21:55:59.884Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2027-01-04T21:55:59.886Z');
INSERT INTO "schema_migrations" VALUES('payments-2','2027-01-04T21:55:59.886Z');
INSERT INTO "schema_migrations" VALUES('pending-erasures-1','2027-01-04T21:55:59.886Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-04T21:55:59.884Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-04T21:55:59.885Z');
INSERT INTO "schema_migrations" VALUES('services-1','2027-01-04T21:55:59.886Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"1.12.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-04T21:55:59.833Z"}',1799099759833);
INSERT INTO "services" VALUES('inventory','{"version":"1.12.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-04T21:55:59.840Z"}',1799099759840);
INSERT INTO "services" VALUES('loyalty','{"version":"1.12.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-04T21:55:59.843Z"}',1799099759843);
INSERT INTO "services" VALUES('notification','{"version":"1.12.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-04T21:55:59.890Z"}',1799099759890);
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
