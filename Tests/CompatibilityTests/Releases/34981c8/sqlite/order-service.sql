BEGIN TRANSACTION;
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
INSERT INTO "events" VALUES('01a2b42d-8515-7001-a0e9-a1640cc6f386',1798319211797,'order.created',1,'/order-service','01a2b42d-8515-7000-ac2e-3c9437525caa',NULL,'{"id":"01a2b42d-8515-7000-ac2e-3c9437525caa","user_id":1001,"product_id":1,"quantity":2,"price":999.99,"total":1999.98,"currency":"USD","created_at":"2026-12-26T21:06:51.797Z","email":"sold@customers.example"}');
INSERT INTO "events" VALUES('01a2b42d-8604-7001-b62c-f3fb145798e7',1798319212036,'order.created',1,'/order-service','01a2b42d-8604-7000-a6bb-eb503d9cbdc6',NULL,'{"id":"01a2b42d-8604-7000-a6bb-eb503d9cbdc6","user_id":1001,"product_id":2,"quantity":3,"price":19.9,"total":59.7,"currency":"USD","created_at":"2026-12-26T21:06:52.036Z","email":"repeat@customers.example"}');
INSERT INTO "events" VALUES('01a2b42d-86e8-7001-b4a9-bfa6348fa50e',1798319212264,'order.created',1,'/order-service','01a2b42d-86e8-7000-97fb-eef6e49b5bac',NULL,'{"id":"01a2b42d-86e8-7000-97fb-eef6e49b5bac","user_id":1002,"product_id":11,"quantity":41,"price":120,"total":4920,"currency":"USD","created_at":"2026-12-26T21:06:52.264Z","email":"rejected@customers.example"}');
INSERT INTO "events" VALUES('01a2b42d-86e8-7a8d-b58c-711078fd2c73',1798319212282,'inventory.rejected',1,'/inventory-worker','01a2b42d-86e8-7000-97fb-eef6e49b5bac',NULL,'{"order_id":"01a2b42d-86e8-7000-97fb-eef6e49b5bac","user_id":1002,"product_id":11,"product_name":"Office Chair","quantity":41,"remaining":40,"total":4920,"currency":"USD","rejected_at":"2026-12-26T21:06:52.282Z","email":"rejected@customers.example"}');
INSERT INTO "events" VALUES('01a2b42d-87c1-7001-b5d3-1cbfddc19980',1798319212481,'order.created',1,'/order-service','01a2b42d-87c1-7000-b17a-f779f5390958',NULL,'{"id":"01a2b42d-87c1-7000-b17a-f779f5390958","user_id":7,"product_id":4242,"quantity":1,"price":249.5,"total":249.5,"currency":"USD","created_at":"2026-12-26T21:06:52.481Z","email":"dead@customers.example"}');
INSERT INTO "events" VALUES('01a2b42d-8cb1-7001-8911-77ae81f949a8',1798319213745,'order.created',1,'/order-service','01a2b42d-8cb1-7000-b127-76cbdda06498',NULL,'{"id":"01a2b42d-8cb1-7000-b127-76cbdda06498","user_id":8,"product_id":3,"quantity":4,"price":45,"total":180,"currency":"USD","created_at":"2026-12-26T21:06:53.745Z","email":"sold-unreported@customers.example"}');
INSERT INTO "events" VALUES('01a2b42d-8cc0-7001-aed1-7383a0e81faf',1798319213760,'order.created',1,'/order-service','01a2b42d-8cc0-7000-8735-8c993e7fa032',NULL,'{"id":"01a2b42d-8cc0-7000-8735-8c993e7fa032","user_id":9,"product_id":7,"quantity":76,"price":80,"total":6080,"currency":"USD","created_at":"2026-12-26T21:06:53.760Z","email":"rejected-unreported@customers.example"}');
INSERT INTO "events" VALUES('01a2b42d-941d-7000-999e-d173648d5174',1798319215645,'order.created',1,'/order-service','01a2b42d-941c-7000-a5cd-e86d5f8c1fb0',NULL,'{"id":"01a2b42d-941c-7000-a5cd-e86d5f8c1fb0","user_id":1001,"product_id":4,"quantity":5,"price":150.25,"total":751.25,"currency":"USD","created_at":"2026-12-26T21:06:55.645Z","email":"queued@customers.example"}');
INSERT INTO "events" VALUES('01a2b42d-9614-7001-9537-167b4751d036',1798319216148,'order.created',1,'/order-service','01a2b42d-9614-7000-9a5c-8cf4a9afbd9c',NULL,'{"id":"01a2b42d-9614-7000-9a5c-8cf4a9afbd9c","user_id":10,"product_id":5,"quantity":6,"price":60,"total":360,"currency":"USD","created_at":"2026-12-26T21:06:56.148Z","email":"unpublished@customers.example"}');
CREATE TABLE idempotency_keys (
    key TEXT PRIMARY KEY,
    order_id TEXT NOT NULL
, requested_currency TEXT) WITHOUT ROWID;
INSERT INTO "idempotency_keys" VALUES('dead','01a2b42d-87c1-7000-b17a-f779f5390958','');
INSERT INTO "idempotency_keys" VALUES('queued','01a2b42d-941c-7000-a5cd-e86d5f8c1fb0','');
INSERT INTO "idempotency_keys" VALUES('rejected','01a2b42d-86e8-7000-97fb-eef6e49b5bac','');
INSERT INTO "idempotency_keys" VALUES('rejected-unreported','01a2b42d-8cc0-7000-8735-8c993e7fa032','');
INSERT INTO "idempotency_keys" VALUES('repeat','01a2b42d-8604-7000-a6bb-eb503d9cbdc6','');
INSERT INTO "idempotency_keys" VALUES('sold','01a2b42d-8515-7000-ac2e-3c9437525caa','');
INSERT INTO "idempotency_keys" VALUES('sold-unreported','01a2b42d-8cb1-7000-b127-76cbdda06498','');
INSERT INTO "idempotency_keys" VALUES('unpublished','01a2b42d-9614-7000-9a5c-8cf4a9afbd9c','');
CREATE TABLE instances (
    id TEXT PRIMARY KEY,
    seen_ms BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "instances" VALUES('disconnected',1798319221120);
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
INSERT INTO "journey" VALUES('01a2b42d-8515-7000-ac2e-3c9437525caa','analytics','01a2b42d-8515-7001-a0e9-a1640cc6f386',1,'done',3,'order.created',1798319211852,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2b42d-8515-7000-ac2e-3c9437525caa','inventory','01a2b42d-8515-7001-a0e9-a1640cc6f386',1,'done',2,'order.created',1798319211845,NULL,'Remaining stock: 48');
INSERT INTO "journey" VALUES('01a2b42d-8515-7000-ac2e-3c9437525caa','loyalty','01a2b42d-8515-7001-a0e9-a1640cc6f386',1,'done',1,'order.created',1798319211831,NULL,'Points: +2');
INSERT INTO "journey" VALUES('01a2b42d-8515-7000-ac2e-3c9437525caa','notification','01a2b42d-8515-7001-a0e9-a1640cc6f386',1,'done',4,'order.created',1798319211861,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2b42d-8604-7000-a6bb-eb503d9cbdc6','analytics','01a2b42d-8604-7001-b62c-f3fb145798e7',1,'done',3,'order.created',1798319212063,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2b42d-8604-7000-a6bb-eb503d9cbdc6','inventory','01a2b42d-8604-7001-b62c-f3fb145798e7',1,'done',1,'order.created',1798319212055,NULL,'Remaining stock: 497');
INSERT INTO "journey" VALUES('01a2b42d-8604-7000-a6bb-eb503d9cbdc6','loyalty','01a2b42d-8604-7001-b62c-f3fb145798e7',1,'done',2,'order.created',1798319212060,NULL,'Points: +3');
INSERT INTO "journey" VALUES('01a2b42d-8604-7000-a6bb-eb503d9cbdc6','notification','01a2b42d-8604-7001-b62c-f3fb145798e7',1,'done',4,'order.created',1798319212081,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2b42d-86e8-7000-97fb-eef6e49b5bac','analytics','01a2b42d-86e8-7001-b4a9-bfa6348fa50e',1,'done',1,'order.created',1798319212274,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2b42d-86e8-7000-97fb-eef6e49b5bac','analytics','01a2b42d-86e8-7a8d-b58c-711078fd2c73',1,'done',5,'inventory.rejected',1798319212379,NULL,'Left out of the revenue: rejected');
INSERT INTO "journey" VALUES('01a2b42d-86e8-7000-97fb-eef6e49b5bac','inventory','01a2b42d-86e8-7001-b4a9-bfa6348fa50e',1,'rejected',3,'order.created',1798319212294,NULL,'Out of stock: 41 ordered, 40 left');
INSERT INTO "journey" VALUES('01a2b42d-86e8-7000-97fb-eef6e49b5bac','loyalty','01a2b42d-86e8-7001-b4a9-bfa6348fa50e',1,'done',2,'order.created',1798319212273,NULL,'Points: +41');
INSERT INTO "journey" VALUES('01a2b42d-86e8-7000-97fb-eef6e49b5bac','notification','01a2b42d-86e8-7001-b4a9-bfa6348fa50e',1,'done',4,'order.created',1798319212320,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2b42d-86e8-7000-97fb-eef6e49b5bac','notification','01a2b42d-86e8-7a8d-b58c-711078fd2c73',1,'done',6,'inventory.rejected',1798319212397,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2b42d-87c1-7000-b17a-f779f5390958','analytics','01a2b42d-87c1-7001-b5d3-1cbfddc19980',1,'done',2,'order.created',1798319212504,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2b42d-87c1-7000-b17a-f779f5390958','inventory','01a2b42d-87c1-7001-b5d3-1cbfddc19980',1,'dead-lettered',3,'order.created',1798319212502,NULL,'unknown product 4242');
INSERT INTO "journey" VALUES('01a2b42d-87c1-7000-b17a-f779f5390958','loyalty','01a2b42d-87c1-7001-b5d3-1cbfddc19980',1,'done',1,'order.created',1798319212503,NULL,'Points: +1');
INSERT INTO "journey" VALUES('01a2b42d-87c1-7000-b17a-f779f5390958','notification','01a2b42d-87c1-7001-b5d3-1cbfddc19980',1,'done',4,'order.created',1798319212524,NULL,'Email written to the maildir');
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
, is_erased BIGINT);
INSERT INTO "orders" VALUES('01a2b42d-8515-7000-ac2e-3c9437525caa','reserved','01a2b42d-8515-7001-a0e9-a1640cc6f386',1,1798319211797,'1001',NULL,'USD',0,0,0,199998,NULL,'sold@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"1","quantity":2,"price":999.99}]',NULL);
INSERT INTO "orders" VALUES('01a2b42d-8604-7000-a6bb-eb503d9cbdc6','reserved','01a2b42d-8604-7001-b62c-f3fb145798e7',1,1798319212036,'1001',NULL,'USD',0,0,0,5970,NULL,'repeat@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":3,"price":19.9}]',NULL);
INSERT INTO "orders" VALUES('01a2b42d-86e8-7000-97fb-eef6e49b5bac','rejected','01a2b42d-86e8-7001-b4a9-bfa6348fa50e',1,1798319212264,'1002',NULL,'USD',0,0,0,492000,NULL,'rejected@customers.example',NULL,NULL,NULL,'Out of stock: 11',NULL,'[{"sku":"11","quantity":41,"price":120}]',NULL);
INSERT INTO "orders" VALUES('01a2b42d-87c1-7000-b17a-f779f5390958','accepted','01a2b42d-87c1-7001-b5d3-1cbfddc19980',1,1798319212481,'7',NULL,'USD',0,0,0,24950,NULL,'dead@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"4242","quantity":1,"price":249.5}]',NULL);
INSERT INTO "orders" VALUES('01a2b42d-8cb1-7000-b127-76cbdda06498','accepted','01a2b42d-8cb1-7001-8911-77ae81f949a8',1,1798319213745,'8',NULL,'USD',0,0,0,18000,NULL,'sold-unreported@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"3","quantity":4,"price":45}]',NULL);
INSERT INTO "orders" VALUES('01a2b42d-8cc0-7000-8735-8c993e7fa032','accepted','01a2b42d-8cc0-7001-aed1-7383a0e81faf',1,1798319213760,'9',NULL,'USD',0,0,0,608000,NULL,'rejected-unreported@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"7","quantity":76,"price":80}]',NULL);
INSERT INTO "orders" VALUES('01a2b42d-941c-7000-a5cd-e86d5f8c1fb0','accepted','01a2b42d-941d-7000-999e-d173648d5174',1,1798319215645,'1001',NULL,'USD',0,0,0,75125,NULL,'queued@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"4","quantity":5,"price":150.25}]',NULL);
INSERT INTO "orders" VALUES('01a2b42d-9614-7000-9a5c-8cf4a9afbd9c','accepted','01a2b42d-9614-7001-9537-167b4751d036',1,1798319216148,'10',NULL,'USD',0,0,0,36000,NULL,'unpublished@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"5","quantity":6,"price":60}]',NULL);
CREATE TABLE outbox (
    event_id TEXT PRIMARY KEY,
    at_ms BIGINT NOT NULL,
    owner TEXT NOT NULL
, body_size BIGINT NOT NULL DEFAULT 0) WITHOUT ROWID;
INSERT INTO "outbox" VALUES('01a2b42d-9614-7001-9537-167b4751d036',1798319216148,'01a2b42d-9586-7000-b5b6-1eb425b1a7aa',206);
CREATE TABLE possible_poison_messages (event_id TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE replays (service TEXT PRIMARY KEY, state TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('event-log-1','2026-12-26T21:06:51.237Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2026-12-26T21:06:51.236Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2026-12-26T21:06:51.236Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2026-12-26T21:06:51.237Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2026-12-26T21:06:51.274Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2026-12-26T21:06:51.274Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2026-12-26T21:06:51.279Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2026-12-26T21:06:51.254Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-26T21:06:51.254Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-26T21:06:51.254Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-26T21:06:51.279Z');
CREATE INDEX journey_failures ON journey (order_id) WHERE state IN ('retrying', 'dead-lettered');
CREATE INDEX events_subject ON events (subject);
CREATE INDEX orders_status ON orders (status, id);
CREATE INDEX orders_customer ON orders (customer_id, id) WHERE customer_id IS NOT NULL;
CREATE INDEX orders_reference ON orders (reference, id) WHERE reference IS NOT NULL;
CREATE INDEX idempotency_keys_order ON idempotency_keys (order_id);
COMMIT;
