BEGIN TRANSACTION;
CREATE TABLE event_keys (
    key TEXT PRIMARY KEY,
    event_id TEXT NOT NULL,
    is_erased BIGINT NOT NULL DEFAULT 0
) WITHOUT ROWID;
INSERT INTO "event_keys" VALUES('df807153104158a8cd1c19b671043cf10398471be8f44e382857ae62be2c2ecb','01a2bbaf-a3b2-7000-859d-c83c4e92031d',0);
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
INSERT INTO "events" VALUES('01a2bbaf-a235-7001-9bca-fe5525aa28e1',1798445179445,'order.created',2,'/order-service','01a2bbaf-a235-7000-b5bd-1d52c5db8ccc',NULL,'{"id":"01a2bbaf-a235-7000-b5bd-1d52c5db8ccc","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-28T08:06:19.445Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2bbaf-a235-7fff-9663-6b7f5d9bc4a5',1798445179521,'order.reserved',1,'/order-service','01a2bbaf-a235-7000-b5bd-1d52c5db8ccc',NULL,'{"id":"01a2bbaf-a235-7000-b5bd-1d52c5db8ccc","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-28T08:06:19.445Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"},"order_id":"01a2bbaf-a235-7000-b5bd-1d52c5db8ccc","created_event_id":"01a2bbaf-a235-7001-9bca-fe5525aa28e1","reserved_at":"2026-12-28T08:06:19.521Z"}');
INSERT INTO "events" VALUES('01a2bbaf-a24a-7001-9814-22ff08d708a9',1798445179466,'order.created',2,'/order-service','01a2bbaf-a24a-7000-9b75-ca41d6fa0e00',NULL,'{"id":"01a2bbaf-a24a-7000-9b75-ca41d6fa0e00","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-28T08:06:19.466Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2bbaf-a24a-7fff-875b-4da9aaae90a3',1798445179521,'order.reserved',1,'/order-service','01a2bbaf-a24a-7000-9b75-ca41d6fa0e00',NULL,'{"id":"01a2bbaf-a24a-7000-9b75-ca41d6fa0e00","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-28T08:06:19.466Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"},"order_id":"01a2bbaf-a24a-7000-9b75-ca41d6fa0e00","created_event_id":"01a2bbaf-a24a-7001-9814-22ff08d708a9","reserved_at":"2026-12-28T08:06:19.521Z"}');
INSERT INTO "events" VALUES('01a2bbaf-a3b2-7000-859d-c83c4e92031d',1798445179826,'payment.completed',1,'/order-service','01a2bbaf-a235-7000-b5bd-1d52c5db8ccc',NULL,'{"amount":76.4}');
CREATE TABLE expired_events (
    order_id TEXT NOT NULL,
    type TEXT NOT NULL,
    PRIMARY KEY (order_id, type)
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
INSERT INTO "journey" VALUES('01a2bbaf-a235-7000-b5bd-1d52c5db8ccc','analytics','01a2bbaf-a235-7001-9bca-fe5525aa28e1',1,'done',3,'order.created',1798445179488,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2bbaf-a235-7000-b5bd-1d52c5db8ccc','fulfillment','01a2bbaf-a235-7001-9bca-fe5525aa28e1',1,'done',2,'order.created',1798445179486,NULL,'Waiting for the payment until 2026-12-28T08:07:19.445Z');
INSERT INTO "journey" VALUES('01a2bbaf-a235-7000-b5bd-1d52c5db8ccc','fulfillment','01a2bbaf-a235-7fff-9663-6b7f5d9bc4a5',1,'done',6,'order.reserved',1798445179533,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2bbaf-a235-7000-b5bd-1d52c5db8ccc','inventory','01a2bbaf-a235-7001-9bca-fe5525aa28e1',1,'done',1,'order.created',1798445179482,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2bbaf-a235-7000-b5bd-1d52c5db8ccc','notification','01a2bbaf-a235-7001-9bca-fe5525aa28e1',1,'done',4,'order.created',1798445179511,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2bbaf-a235-7000-b5bd-1d52c5db8ccc','notification','01a2bbaf-a235-7fff-9663-6b7f5d9bc4a5',1,'done',5,'order.reserved',1798445179531,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2bbaf-a235-7000-b5bd-1d52c5db8ccc','order-service','01a2bbaf-a3b2-7000-859d-c83c4e92031d',1,'done',7,'payment.completed',1798445179826,NULL,'Received');
INSERT INTO "journey" VALUES('01a2bbaf-a24a-7000-9b75-ca41d6fa0e00','analytics','01a2bbaf-a24a-7001-9814-22ff08d708a9',1,'done',3,'order.created',1798445179495,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2bbaf-a24a-7000-9b75-ca41d6fa0e00','fulfillment','01a2bbaf-a24a-7001-9814-22ff08d708a9',1,'done',2,'order.created',1798445179494,NULL,'Waiting for the payment until 2026-12-28T08:07:19.466Z');
INSERT INTO "journey" VALUES('01a2bbaf-a24a-7000-9b75-ca41d6fa0e00','fulfillment','01a2bbaf-a24a-7fff-875b-4da9aaae90a3',1,'done',6,'order.reserved',1798445179533,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2bbaf-a24a-7000-9b75-ca41d6fa0e00','inventory','01a2bbaf-a24a-7001-9814-22ff08d708a9',1,'done',1,'order.created',1798445179495,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2bbaf-a24a-7000-9b75-ca41d6fa0e00','notification','01a2bbaf-a24a-7001-9814-22ff08d708a9',1,'done',4,'order.created',1798445179521,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2bbaf-a24a-7000-9b75-ca41d6fa0e00','notification','01a2bbaf-a24a-7fff-875b-4da9aaae90a3',1,'done',5,'order.reserved',1798445179531,NULL,'No message: the confirmation follows order.created');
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
, is_erased BIGINT, is_tax_included BIGINT);
INSERT INTO "orders" VALUES('01a2bbaf-a235-7000-b5bd-1d52c5db8ccc','reserved','01a2bbaf-a235-7001-9bca-fe5525aa28e1',2,1798445179445,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0);
INSERT INTO "orders" VALUES('01a2bbaf-a24a-7000-9b75-ca41d6fa0e00','reserved','01a2bbaf-a24a-7001-9814-22ff08d708a9',2,1798445179466,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0);
CREATE TABLE outbox (
    event_id TEXT PRIMARY KEY,
    at_ms BIGINT NOT NULL,
    owner TEXT NOT NULL
, body_size BIGINT NOT NULL DEFAULT 0) WITHOUT ROWID;
CREATE TABLE possible_poison_messages (event_id TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE replays (service TEXT PRIMARY KEY, state TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('event-log-1','2026-12-28T08:06:19.166Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2026-12-28T08:06:19.175Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2026-12-28T08:06:19.165Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2026-12-28T08:06:19.165Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2026-12-28T08:06:19.166Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2026-12-28T08:06:19.174Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2026-12-28T08:06:19.174Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2026-12-28T08:06:19.175Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2026-12-28T08:06:19.175Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2026-12-28T08:06:19.172Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-28T08:06:19.173Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-28T08:06:19.173Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-28T08:06:19.174Z');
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
COMMIT;
