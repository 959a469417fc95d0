BEGIN TRANSACTION;
CREATE TABLE ambiguous_payments (order_id TEXT PRIMARY KEY, at_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE event_keys (
    key TEXT PRIMARY KEY,
    event_id TEXT NOT NULL,
    is_erased BIGINT NOT NULL DEFAULT 0
) WITHOUT ROWID;
INSERT INTO "event_keys" VALUES('02dc94af0b9552398f4fe4073b709795fa504bdb614f8f82b13640421277ded0','01a2db5f-3525-7000-9d8c-eba94d58cdd2',0);
INSERT INTO "event_keys" VALUES('15d1a79becb5aee508d5c437e6bd9f11c5a5d1dbd39b076e52da22cf9fe76093','01a2db5f-34c9-7000-9a31-367660811aed',0);
INSERT INTO "event_keys" VALUES('351a19c92214f855c69d655526a07867834dd3401f801d2f95ba1bea3c2bfb2d','01a2db5f-34a3-7000-82bb-aa0ff1d7d7ce',0);
INSERT INTO "event_keys" VALUES('770df3f8115bab93997a64889e30abe5fdd4d2cb9542443b179d3b1d01c85426','01a2db5f-3510-7000-9147-e7f26430216e',0);
INSERT INTO "event_keys" VALUES('9644f81d4bed3411e25b418d975ff205a5d2fdbc37189c91a9a32a078dc7254c','01a2db5f-34d9-7000-a54a-75b5f970ba4b',0);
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
INSERT INTO "events" VALUES('01a2db5f-3489-7001-bd21-0a14d8aba173',1798976779401,'order.created',2,'/order-service','01a2db5f-3489-7000-b0df-27aadb17116d',NULL,'{"id":"01a2db5f-3489-7000-b0df-27aadb17116d","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-03T11:46:19.401Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2db5f-3496-7001-906a-080acab21c32',1798976779414,'order.created',2,'/order-service','01a2db5f-3496-7000-957d-12d29b0a588a',NULL,'{"id":"01a2db5f-3496-7000-957d-12d29b0a588a","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-03T11:46:19.414Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2db5f-34a3-7000-82bb-aa0ff1d7d7ce',1798976779427,'payment.completed',1,'/order-service','01a2db5f-3496-7000-957d-12d29b0a588a',NULL,'{"amount":50}');
INSERT INTO "events" VALUES('01a2db5f-34b7-7001-bba9-5955d255cf34',1798976779447,'order.created',2,'/order-service','01a2db5f-34b7-7000-9999-f7430cf73023',NULL,'{"id":"01a2db5f-34b7-7000-9999-f7430cf73023","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-03T11:46:19.447Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2db5f-34c9-7000-9a31-367660811aed',1798976779465,'payment.completed',1,'/order-service','01a2db5f-34b7-7000-9999-f7430cf73023',NULL,'{"amount":50}');
INSERT INTO "events" VALUES('01a2db5f-34d9-7000-a54a-75b5f970ba4b',1798976779481,'payment.completed',1,'/order-service','01a2db5f-34b7-7000-9999-f7430cf73023',NULL,'{"amount":26.4}');
INSERT INTO "events" VALUES('01a2db5f-34f9-7001-8e5b-4bdc43678361',1798976779513,'order.created',2,'/order-service','01a2db5f-34f9-7000-ae06-1e94996141fd',NULL,'{"id":"01a2db5f-34f9-7000-ae06-1e94996141fd","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-03T11:46:19.513Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2db5f-3510-7000-9147-e7f26430216e',1798976779536,'payment.completed',1,'/order-service','01a2db5f-34f9-7000-ae06-1e94996141fd',NULL,'{"amount":76.4}');
INSERT INTO "events" VALUES('01a2db5f-3525-7000-9d8c-eba94d58cdd2',1798976779557,'payment.refunded',1,'/order-service','01a2db5f-34f9-7000-ae06-1e94996141fd',NULL,'{"amount":76.4}');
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
INSERT INTO "journey" VALUES('01a2db5f-3489-7000-b0df-27aadb17116d','analytics','01a2db5f-3489-7001-bd21-0a14d8aba173',1,'done',4,'order.created',1798976779496,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2db5f-3489-7000-b0df-27aadb17116d','inventory','01a2db5f-3489-7001-bd21-0a14d8aba173',1,'done',2,'order.created',1798976779458,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2db5f-3489-7000-b0df-27aadb17116d','loyalty','01a2db5f-3489-7001-bd21-0a14d8aba173',1,'done',1,'order.created',1798976779441,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2db5f-3489-7000-b0df-27aadb17116d','notification','01a2db5f-3489-7001-bd21-0a14d8aba173',1,'done',3,'order.created',1798976779486,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2db5f-3496-7000-957d-12d29b0a588a','analytics','01a2db5f-3496-7001-906a-080acab21c32',1,'done',4,'order.created',1798976779502,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2db5f-3496-7000-957d-12d29b0a588a','inventory','01a2db5f-3496-7001-906a-080acab21c32',1,'done',2,'order.created',1798976779481,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2db5f-3496-7000-957d-12d29b0a588a','loyalty','01a2db5f-3496-7001-906a-080acab21c32',1,'done',3,'order.created',1798976779483,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2db5f-3496-7000-957d-12d29b0a588a','notification','01a2db5f-3496-7001-906a-080acab21c32',1,'done',5,'order.created',1798976779525,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2db5f-3496-7000-957d-12d29b0a588a','order-service','01a2db5f-34a3-7000-82bb-aa0ff1d7d7ce',1,'done',1,'payment.completed',1798976779427,NULL,'Received');
INSERT INTO "journey" VALUES('01a2db5f-34b7-7000-9999-f7430cf73023','analytics','01a2db5f-34b7-7001-bba9-5955d255cf34',1,'done',5,'order.created',1798976779503,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2db5f-34b7-7000-9999-f7430cf73023','inventory','01a2db5f-34b7-7001-bba9-5955d255cf34',1,'done',4,'order.created',1798976779495,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2db5f-34b7-7000-9999-f7430cf73023','loyalty','01a2db5f-34b7-7001-bba9-5955d255cf34',1,'done',3,'order.created',1798976779495,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2db5f-34b7-7000-9999-f7430cf73023','notification','01a2db5f-34b7-7001-bba9-5955d255cf34',1,'done',6,'order.created',1798976779521,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2db5f-34b7-7000-9999-f7430cf73023','order-service','01a2db5f-34c9-7000-9a31-367660811aed',1,'done',1,'payment.completed',1798976779465,NULL,'Received');
INSERT INTO "journey" VALUES('01a2db5f-34b7-7000-9999-f7430cf73023','order-service','01a2db5f-34d9-7000-a54a-75b5f970ba4b',1,'done',2,'payment.completed',1798976779481,NULL,'Received');
INSERT INTO "journey" VALUES('01a2db5f-34f9-7000-ae06-1e94996141fd','analytics','01a2db5f-34f9-7001-8e5b-4bdc43678361',1,'done',5,'order.created',1798976779553,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2db5f-34f9-7000-ae06-1e94996141fd','inventory','01a2db5f-34f9-7001-8e5b-4bdc43678361',1,'done',4,'order.created',1798976779541,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2db5f-34f9-7000-ae06-1e94996141fd','loyalty','01a2db5f-34f9-7001-8e5b-4bdc43678361',1,'done',3,'order.created',1798976779540,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2db5f-34f9-7000-ae06-1e94996141fd','notification','01a2db5f-34f9-7001-8e5b-4bdc43678361',1,'done',6,'order.created',1798976779570,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2db5f-34f9-7000-ae06-1e94996141fd','order-service','01a2db5f-3510-7000-9147-e7f26430216e',1,'done',1,'payment.completed',1798976779536,NULL,'Received');
INSERT INTO "journey" VALUES('01a2db5f-34f9-7000-ae06-1e94996141fd','order-service','01a2db5f-3525-7000-9d8c-eba94d58cdd2',1,'done',2,'payment.refunded',1798976779557,NULL,'Received');
CREATE TABLE last_start (at_ms BIGINT NOT NULL);
INSERT INTO "last_start" VALUES(1798976779081);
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
INSERT INTO "orders" VALUES('01a2db5f-3489-7000-b0df-27aadb17116d','reserved','01a2db5f-3489-7001-bd21-0a14d8aba173',2,1798976779401,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2db5f-3496-7000-957d-12d29b0a588a','reserved','01a2db5f-3496-7001-906a-080acab21c32',2,1798976779414,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,5000,NULL);
INSERT INTO "orders" VALUES('01a2db5f-34b7-7000-9999-f7430cf73023','reserved','01a2db5f-34b7-7001-bba9-5955d255cf34',2,1798976779447,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,NULL);
INSERT INTO "orders" VALUES('01a2db5f-34f9-7000-ae06-1e94996141fd','reserved','01a2db5f-34f9-7001-8e5b-4bdc43678361',2,1798976779513,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,7640);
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
INSERT INTO "schema_migrations" VALUES('event-log-1','2027-01-03T11:46:19.043Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2027-01-03T11:46:19.060Z');
INSERT INTO "schema_migrations" VALUES('job-outcomes-1','2027-01-03T11:46:19.068Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2027-01-03T11:46:19.041Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2027-01-03T11:46:19.041Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2027-01-03T11:46:19.065Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2027-01-03T11:46:19.042Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2027-01-03T11:46:19.057Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2027-01-03T11:46:19.057Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2027-01-03T11:46:19.058Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2027-01-03T11:46:19.061Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2027-01-03T11:46:19.050Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-03T11:46:19.051Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2027-01-03T11:46:19.064Z');
INSERT INTO "schema_migrations" VALUES('payments-2','2027-01-03T11:46:19.067Z');
INSERT INTO "schema_migrations" VALUES('pending-erasures-1','2027-01-03T11:46:19.066Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-03T11:46:19.050Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-03T11:46:19.057Z');
INSERT INTO "schema_migrations" VALUES('services-1','2027-01-03T11:46:19.065Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"1.10.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-03T11:46:18.747Z"}',1798976778747);
INSERT INTO "services" VALUES('inventory','{"version":"1.10.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-03T11:46:18.835Z"}',1798976778835);
INSERT INTO "services" VALUES('loyalty','{"version":"1.10.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-03T11:46:18.759Z"}',1798976778759);
INSERT INTO "services" VALUES('notification','{"version":"1.10.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-03T11:46:18.968Z"}',1798976778968);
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
