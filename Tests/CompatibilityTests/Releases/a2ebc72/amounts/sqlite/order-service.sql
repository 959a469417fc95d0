BEGIN TRANSACTION;
CREATE TABLE event_keys (
    key TEXT PRIMARY KEY,
    event_id TEXT NOT NULL,
    is_erased BIGINT NOT NULL DEFAULT 0
) WITHOUT ROWID;
INSERT INTO "event_keys" VALUES('04d146f650ba4da8645bed9013111f46956d868e8d2d052ca2e38832a7545d19','01a2c0b0-1339-7000-b46d-208edd8d7b34',0);
INSERT INTO "event_keys" VALUES('0b7dec2b3a54fedec8c807a48a8472dd3012b8cf1b088d9aa68aa45866e5cabe','01a2c0b0-13a3-7000-a0a8-adf941a859f1',0);
INSERT INTO "event_keys" VALUES('284646edcd851d8968ce5d78871b87ec082beb92b48f583d42348130aeab7402','01a2c0b0-1421-7000-b79f-eedb2c8f8c30',0);
INSERT INTO "event_keys" VALUES('2cedec052c7d52bcb5913acbef2c09208844ceaa4cb310ca803b22779c5dde41','01a2c0b0-132a-7000-b22e-be52a4ea9090',0);
INSERT INTO "event_keys" VALUES('312debe87a40a1a776bf1ff0e13554ab28d220fd88d34aa8be66f63456896a1b','01a2c0b0-13c9-7000-b02a-4cd521a6eb8f',0);
INSERT INTO "event_keys" VALUES('3a62cd0d28251c378bce3d3785cc1cb8249acdf872bf8eae6cd206d547021534','01a2c0b0-1362-7000-b1c7-f78bbd160f76',0);
INSERT INTO "event_keys" VALUES('3d7b84cd036d484f73dc60a4f8c1610f5288eaa8567c483c725675986f68aaee','01a2c0b0-1377-7000-91bb-3a6fbbeee469',0);
INSERT INTO "event_keys" VALUES('52d58607c2dc1caeb400c37e3d944701e9a647ce1eb566fca1b0861e869c49f6','01a2c0b0-1412-7000-b111-0ee8c86186bf',0);
INSERT INTO "event_keys" VALUES('5714bf05748a0abeade8c663040c559f81cdffcd40929989844d624d64f843fb','01a2c0b0-1387-7000-bf65-ade85c37646d',0);
INSERT INTO "event_keys" VALUES('5ca055df6e2549a25b57312bde0a3fade5ce565ba1cd56268c353fa2dbc3c94b','01a2c0b0-13e9-7000-8ad8-2fe7bdc4769d',0);
INSERT INTO "event_keys" VALUES('6d54c4ff69b19dfcd99ad97a9ca70160c59ceac78c39f2fb1a365a939da6ea84','01a2c0b0-13da-7000-9236-b816ef6fd815',0);
INSERT INTO "event_keys" VALUES('7d328928016ed507afca9d5565ae460b200eec39d20f724729348f59530e071b','01a2c0b0-134b-7000-a8a0-8d18694d758d',0);
INSERT INTO "event_keys" VALUES('907897f5361c250fc6fdb64f39f01d672eb9b1fb9b3dc6877582314b07edae59','01a2c0b0-1401-7000-81c0-de9aa5803903',0);
INSERT INTO "event_keys" VALUES('9bf2fc99df59d2ce9dd15f8c4a4f41f0dd77fd72df0b81e5b2c539cd750f1d3f','01a2c0b0-13b3-7000-9126-cc636853eaf6',0);
INSERT INTO "event_keys" VALUES('ec22c18d435cb49b46012a945727291c9c85495f584defe93819ab308e7e5e34','01a2c0b0-1396-7000-a966-a149d94e6ea1',0);
INSERT INTO "event_keys" VALUES('f7c61b819a5505a69d8c3ac2fa1ac094b4a87d9e9ce11cb67448a5cc3ef6ee7d','01a2c0b0-1359-7000-ab81-2acf24aca78e',0);
INSERT INTO "event_keys" VALUES('fef1bfef9a1d651d0c719153d5c0fe210ec11fe174372d0ad504d8904a2db29f','01a2c0b0-13f2-7000-bb0a-23efbc230be0',0);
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
INSERT INTO "events" VALUES('01a2c0b0-11a6-7001-a52f-3ebe1057b4f8',1798529094054,'order.created',2,'/order-service','01a2c0b0-11a6-7000-b303-c9b4c2c3ada1',NULL,'{"id":"01a2c0b0-11a6-7000-b303-c9b4c2c3ada1","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T07:24:54.054Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2c0b0-11bd-7001-9c19-3c0198e7ad11',1798529094077,'order.created',2,'/order-service','01a2c0b0-11bd-7000-9ed1-68e9cce2d4db',NULL,'{"id":"01a2c0b0-11bd-7000-9ed1-68e9cce2d4db","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T07:24:54.077Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2c0b0-11c9-7001-85ad-b344acde0510',1798529094089,'order.created',2,'/order-service','01a2c0b0-11c9-7000-8549-29522eae02ed',NULL,'{"id":"01a2c0b0-11c9-7000-8549-29522eae02ed","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T07:24:54.089Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2c0b0-11e9-7001-b661-4e021d3bf45a',1798529094121,'order.created',2,'/order-service','01a2c0b0-11e9-7000-afdd-808c61b0308a',NULL,'{"id":"01a2c0b0-11e9-7000-afdd-808c61b0308a","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T07:24:54.121Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2c0b0-1208-7001-9b2a-11fa5d2f54ac',1798529094152,'order.created',2,'/order-service','01a2c0b0-1208-7000-9be3-8d84f00ec6a0',NULL,'{"id":"01a2c0b0-1208-7000-9be3-8d84f00ec6a0","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T07:24:54.152Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2c0b0-1248-7001-87dd-f6d31648718e',1798529094216,'order.created',2,'/order-service','01a2c0b0-1248-7000-b466-02ee11ce5fa1',NULL,'{"id":"01a2c0b0-1248-7000-b466-02ee11ce5fa1","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T07:24:54.216Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2c0b0-1289-7001-ac81-bf11f8ef5ef5',1798529094281,'order.created',2,'/order-service','01a2c0b0-1289-7000-aa57-7bd8d67a0484',NULL,'{"id":"01a2c0b0-1289-7000-aa57-7bd8d67a0484","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T07:24:54.281Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2c0b0-12b2-7001-970f-fa95abae7a91',1798529094322,'order.created',2,'/order-service','01a2c0b0-12b2-7000-8abe-557bda0d5599',NULL,'{"id":"01a2c0b0-12b2-7000-8abe-557bda0d5599","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T07:24:54.322Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2c0b0-12c8-7000-93cd-c6cce289ebb7',1798529094344,'order.created',2,'/order-service','01a2c0b0-12c6-7000-88ae-254877b6ac07',NULL,'{"id":"01a2c0b0-12c6-7000-88ae-254877b6ac07","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T07:24:54.344Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2c0b0-12e1-7001-8a62-25af457ddbd2',1798529094369,'order.created',2,'/order-service','01a2c0b0-12e1-7000-815e-dbe105329f8b',NULL,'{"id":"01a2c0b0-12e1-7000-815e-dbe105329f8b","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T07:24:54.369Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2c0b0-12f4-7001-97a4-7246d6d747e6',1798529094388,'order.created',2,'/order-service','01a2c0b0-12f4-7000-b550-07d3f7e62a0b',NULL,'{"id":"01a2c0b0-12f4-7000-b550-07d3f7e62a0b","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T07:24:54.388Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2c0b0-1307-7001-b233-0846fdf98e80',1798529094407,'order.created',2,'/order-service','01a2c0b0-1307-7000-8dfd-92b08a7706ec',NULL,'{"id":"01a2c0b0-1307-7000-8dfd-92b08a7706ec","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T07:24:54.407Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2c0b0-131e-7001-b10b-282efd1d6cab',1798529094430,'order.created',2,'/order-service','01a2c0b0-131e-7000-9ba3-c4a7e87ab6de',NULL,'{"id":"01a2c0b0-131e-7000-9ba3-c4a7e87ab6de","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T07:24:54.430Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2c0b0-132a-7000-b22e-be52a4ea9090',1798529094442,'payment.completed',1,'/order-service','01a2c0b0-11a6-7000-b303-c9b4c2c3ada1',NULL,'{"amount":"12,50"}');
INSERT INTO "events" VALUES('01a2c0b0-1339-7000-b46d-208edd8d7b34',1798529094457,'payment.completed',1,'/order-service','01a2c0b0-11bd-7000-9ed1-68e9cce2d4db',NULL,'{"amount":"€5.00"}');
INSERT INTO "events" VALUES('01a2c0b0-134b-7000-a8a0-8d18694d758d',1798529094475,'payment.completed',1,'/order-service','01a2c0b0-11c9-7000-8549-29522eae02ed',NULL,'{"amount":"1,034.45"}');
INSERT INTO "events" VALUES('01a2c0b0-1359-7000-ab81-2acf24aca78e',1798529094489,'payment.completed',1,'/order-service','01a2c0b0-11e9-7000-afdd-808c61b0308a',NULL,'{"amount":{"value":"5.00","currency":"SEK"}}');
INSERT INTO "events" VALUES('01a2c0b0-1362-7000-b1c7-f78bbd160f76',1798529094498,'payment.completed',1,'/order-service','01a2c0b0-1208-7000-9be3-8d84f00ec6a0',NULL,'{"amount":{"value":4900}}');
INSERT INTO "events" VALUES('01a2c0b0-1377-7000-91bb-3a6fbbeee469',1798529094519,'payment.completed',1,'/order-service','01a2c0b0-1248-7000-b466-02ee11ce5fa1',NULL,'{"amount":"n/a"}');
INSERT INTO "events" VALUES('01a2c0b0-1387-7000-bf65-ade85c37646d',1798529094535,'payment.completed',1,'/order-service','01a2c0b0-1289-7000-aa57-7bd8d67a0484',NULL,'{"amount":""}');
INSERT INTO "events" VALUES('01a2c0b0-1396-7000-a966-a149d94e6ea1',1798529094550,'payment.completed',1,'/order-service','01a2c0b0-12b2-7000-8abe-557bda0d5599',NULL,'{"amount":null}');
INSERT INTO "events" VALUES('01a2c0b0-13a3-7000-a0a8-adf941a859f1',1798529094563,'payment.completed',1,'/order-service','01a2c0b0-12c6-7000-88ae-254877b6ac07',NULL,'{"amount":-5}');
INSERT INTO "events" VALUES('01a2c0b0-13b3-7000-9126-cc636853eaf6',1798529094579,'payment.completed',1,'/order-service','01a2c0b0-12e1-7000-815e-dbe105329f8b',NULL,'{"amount":76.4}');
INSERT INTO "events" VALUES('01a2c0b0-13c9-7000-b02a-4cd521a6eb8f',1798529094601,'payment.refunded',1,'/order-service','01a2c0b0-12e1-7000-815e-dbe105329f8b',NULL,'{"amount":"4,90"}');
INSERT INTO "events" VALUES('01a2c0b0-13da-7000-9236-b816ef6fd815',1798529094618,'payment.completed',1,'/order-service','01a2c0b0-12f4-7000-b550-07d3f7e62a0b',NULL,'{"amount":76.4}');
INSERT INTO "events" VALUES('01a2c0b0-13e9-7000-8ad8-2fe7bdc4769d',1798529094633,'payment.refunded',1,'/order-service','01a2c0b0-12f4-7000-b550-07d3f7e62a0b',NULL,'{"amount":"n/a"}');
INSERT INTO "events" VALUES('01a2c0b0-13f2-7000-bb0a-23efbc230be0',1798529094642,'payment.completed',1,'/order-service','01a2c0b0-1307-7000-8dfd-92b08a7706ec',NULL,'{"amount":76.4}');
INSERT INTO "events" VALUES('01a2c0b0-1401-7000-81c0-de9aa5803903',1798529094657,'payment.refunded',1,'/order-service','01a2c0b0-1307-7000-8dfd-92b08a7706ec',NULL,'{"amount":-5}');
INSERT INTO "events" VALUES('01a2c0b0-1412-7000-b111-0ee8c86186bf',1798529094674,'payment.refunded',1,'/order-service','01a2c0b0-131e-7000-9ba3-c4a7e87ab6de',NULL,'{"amount":null}');
INSERT INTO "events" VALUES('01a2c0b0-1421-7000-b79f-eedb2c8f8c30',1798529094689,'payment.completed',1,'/order-service','01a2c0b0-131e-7000-9ba3-c4a7e87ab6de',NULL,'{"amount":76.4}');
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
INSERT INTO "journey" VALUES('01a2c0b0-11a6-7000-b303-c9b4c2c3ada1','analytics','01a2c0b0-11a6-7001-a52f-3ebe1057b4f8',1,'done',2,'order.created',1798529094122,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2c0b0-11a6-7000-b303-c9b4c2c3ada1','inventory','01a2c0b0-11a6-7001-a52f-3ebe1057b4f8',1,'done',1,'order.created',1798529094111,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2c0b0-11a6-7000-b303-c9b4c2c3ada1','notification','01a2c0b0-11a6-7001-a52f-3ebe1057b4f8',1,'done',3,'order.created',1798529094156,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c0b0-11a6-7000-b303-c9b4c2c3ada1','order-service','01a2c0b0-132a-7000-b22e-be52a4ea9090',1,'done',4,'payment.completed',1798529094442,NULL,'Received');
INSERT INTO "journey" VALUES('01a2c0b0-11bd-7000-9ed1-68e9cce2d4db','analytics','01a2c0b0-11bd-7001-9c19-3c0198e7ad11',1,'done',1,'order.created',1798529094153,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2c0b0-11bd-7000-9ed1-68e9cce2d4db','inventory','01a2c0b0-11bd-7001-9c19-3c0198e7ad11',1,'done',2,'order.created',1798529094157,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2c0b0-11bd-7000-9ed1-68e9cce2d4db','notification','01a2c0b0-11bd-7001-9c19-3c0198e7ad11',1,'done',3,'order.created',1798529094240,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c0b0-11bd-7000-9ed1-68e9cce2d4db','order-service','01a2c0b0-1339-7000-b46d-208edd8d7b34',1,'done',4,'payment.completed',1798529094457,NULL,'Received');
INSERT INTO "journey" VALUES('01a2c0b0-11c9-7000-8549-29522eae02ed','analytics','01a2c0b0-11c9-7001-85ad-b344acde0510',1,'done',1,'order.created',1798529094153,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2c0b0-11c9-7000-8549-29522eae02ed','inventory','01a2c0b0-11c9-7001-85ad-b344acde0510',1,'done',2,'order.created',1798529094157,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2c0b0-11c9-7000-8549-29522eae02ed','notification','01a2c0b0-11c9-7001-85ad-b344acde0510',1,'done',3,'order.created',1798529094205,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c0b0-11c9-7000-8549-29522eae02ed','order-service','01a2c0b0-134b-7000-a8a0-8d18694d758d',1,'done',4,'payment.completed',1798529094475,NULL,'Received');
INSERT INTO "journey" VALUES('01a2c0b0-11e9-7000-afdd-808c61b0308a','analytics','01a2c0b0-11e9-7001-b661-4e021d3bf45a',1,'done',1,'order.created',1798529094187,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2c0b0-11e9-7000-afdd-808c61b0308a','inventory','01a2c0b0-11e9-7001-b661-4e021d3bf45a',1,'done',2,'order.created',1798529094193,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2c0b0-11e9-7000-afdd-808c61b0308a','notification','01a2c0b0-11e9-7001-b661-4e021d3bf45a',1,'done',3,'order.created',1798529094270,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c0b0-11e9-7000-afdd-808c61b0308a','order-service','01a2c0b0-1359-7000-ab81-2acf24aca78e',1,'done',4,'payment.completed',1798529094489,NULL,'Received');
INSERT INTO "journey" VALUES('01a2c0b0-1208-7000-9be3-8d84f00ec6a0','analytics','01a2c0b0-1208-7001-9b2a-11fa5d2f54ac',1,'done',1,'order.created',1798529094220,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2c0b0-1208-7000-9be3-8d84f00ec6a0','inventory','01a2c0b0-1208-7001-9b2a-11fa5d2f54ac',1,'done',2,'order.created',1798529094220,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2c0b0-1208-7000-9be3-8d84f00ec6a0','notification','01a2c0b0-1208-7001-9b2a-11fa5d2f54ac',1,'done',3,'order.created',1798529094298,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c0b0-1208-7000-9be3-8d84f00ec6a0','order-service','01a2c0b0-1362-7000-b1c7-f78bbd160f76',1,'done',4,'payment.completed',1798529094498,NULL,'Received');
INSERT INTO "journey" VALUES('01a2c0b0-1248-7000-b466-02ee11ce5fa1','analytics','01a2c0b0-1248-7001-87dd-f6d31648718e',1,'done',2,'order.created',1798529094257,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2c0b0-1248-7000-b466-02ee11ce5fa1','inventory','01a2c0b0-1248-7001-87dd-f6d31648718e',1,'done',1,'order.created',1798529094272,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2c0b0-1248-7000-b466-02ee11ce5fa1','notification','01a2c0b0-1248-7001-87dd-f6d31648718e',1,'done',3,'order.created',1798529094340,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c0b0-1248-7000-b466-02ee11ce5fa1','order-service','01a2c0b0-1377-7000-91bb-3a6fbbeee469',1,'done',4,'payment.completed',1798529094519,NULL,'Received');
INSERT INTO "journey" VALUES('01a2c0b0-1289-7000-aa57-7bd8d67a0484','analytics','01a2c0b0-1289-7001-ac81-bf11f8ef5ef5',1,'done',1,'order.created',1798529094320,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2c0b0-1289-7000-aa57-7bd8d67a0484','inventory','01a2c0b0-1289-7001-ac81-bf11f8ef5ef5',1,'done',2,'order.created',1798529094326,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2c0b0-1289-7000-aa57-7bd8d67a0484','notification','01a2c0b0-1289-7001-ac81-bf11f8ef5ef5',1,'done',3,'order.created',1798529094372,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c0b0-1289-7000-aa57-7bd8d67a0484','order-service','01a2c0b0-1387-7000-bf65-ade85c37646d',1,'done',4,'payment.completed',1798529094535,NULL,'Received');
INSERT INTO "journey" VALUES('01a2c0b0-12b2-7000-8abe-557bda0d5599','analytics','01a2c0b0-12b2-7001-970f-fa95abae7a91',1,'done',1,'order.created',1798529094356,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2c0b0-12b2-7000-8abe-557bda0d5599','inventory','01a2c0b0-12b2-7001-970f-fa95abae7a91',1,'done',2,'order.created',1798529094356,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2c0b0-12b2-7000-8abe-557bda0d5599','notification','01a2c0b0-12b2-7001-970f-fa95abae7a91',1,'done',3,'order.created',1798529094403,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c0b0-12b2-7000-8abe-557bda0d5599','order-service','01a2c0b0-1396-7000-a966-a149d94e6ea1',1,'done',4,'payment.completed',1798529094550,NULL,'Received');
INSERT INTO "journey" VALUES('01a2c0b0-12c6-7000-88ae-254877b6ac07','analytics','01a2c0b0-12c8-7000-93cd-c6cce289ebb7',1,'done',1,'order.created',1798529094371,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2c0b0-12c6-7000-88ae-254877b6ac07','inventory','01a2c0b0-12c8-7000-93cd-c6cce289ebb7',1,'done',2,'order.created',1798529094371,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2c0b0-12c6-7000-88ae-254877b6ac07','notification','01a2c0b0-12c8-7000-93cd-c6cce289ebb7',1,'done',3,'order.created',1798529094421,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c0b0-12c6-7000-88ae-254877b6ac07','order-service','01a2c0b0-13a3-7000-a0a8-adf941a859f1',1,'done',4,'payment.completed',1798529094563,NULL,'Received, but not counted: the amount is out of range');
INSERT INTO "journey" VALUES('01a2c0b0-12e1-7000-815e-dbe105329f8b','analytics','01a2c0b0-12e1-7001-8a62-25af457ddbd2',1,'done',2,'order.created',1798529094392,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2c0b0-12e1-7000-815e-dbe105329f8b','inventory','01a2c0b0-12e1-7001-8a62-25af457ddbd2',1,'done',1,'order.created',1798529094391,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2c0b0-12e1-7000-815e-dbe105329f8b','notification','01a2c0b0-12e1-7001-8a62-25af457ddbd2',1,'done',3,'order.created',1798529094466,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c0b0-12e1-7000-815e-dbe105329f8b','order-service','01a2c0b0-13b3-7000-9126-cc636853eaf6',1,'done',4,'payment.completed',1798529094579,NULL,'Received');
INSERT INTO "journey" VALUES('01a2c0b0-12e1-7000-815e-dbe105329f8b','order-service','01a2c0b0-13c9-7000-b02a-4cd521a6eb8f',1,'done',5,'payment.refunded',1798529094601,NULL,'Received');
INSERT INTO "journey" VALUES('01a2c0b0-12f4-7000-b550-07d3f7e62a0b','analytics','01a2c0b0-12f4-7001-97a4-7246d6d747e6',1,'done',2,'order.created',1798529094417,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2c0b0-12f4-7000-b550-07d3f7e62a0b','inventory','01a2c0b0-12f4-7001-97a4-7246d6d747e6',1,'done',1,'order.created',1798529094416,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2c0b0-12f4-7000-b550-07d3f7e62a0b','notification','01a2c0b0-12f4-7001-97a4-7246d6d747e6',1,'done',3,'order.created',1798529094485,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c0b0-12f4-7000-b550-07d3f7e62a0b','order-service','01a2c0b0-13da-7000-9236-b816ef6fd815',1,'done',4,'payment.completed',1798529094618,NULL,'Received');
INSERT INTO "journey" VALUES('01a2c0b0-12f4-7000-b550-07d3f7e62a0b','order-service','01a2c0b0-13e9-7000-8ad8-2fe7bdc4769d',1,'done',5,'payment.refunded',1798529094633,NULL,'Received');
INSERT INTO "journey" VALUES('01a2c0b0-1307-7000-8dfd-92b08a7706ec','analytics','01a2c0b0-1307-7001-b233-0846fdf98e80',1,'done',1,'order.created',1798529094449,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2c0b0-1307-7000-8dfd-92b08a7706ec','inventory','01a2c0b0-1307-7001-b233-0846fdf98e80',1,'done',2,'order.created',1798529094453,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2c0b0-1307-7000-8dfd-92b08a7706ec','notification','01a2c0b0-1307-7001-b233-0846fdf98e80',1,'done',3,'order.created',1798529094500,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c0b0-1307-7000-8dfd-92b08a7706ec','order-service','01a2c0b0-13f2-7000-bb0a-23efbc230be0',1,'done',4,'payment.completed',1798529094642,NULL,'Received');
INSERT INTO "journey" VALUES('01a2c0b0-1307-7000-8dfd-92b08a7706ec','order-service','01a2c0b0-1401-7000-81c0-de9aa5803903',1,'done',5,'payment.refunded',1798529094657,NULL,'Received, but not counted: the amount is out of range');
INSERT INTO "journey" VALUES('01a2c0b0-131e-7000-9ba3-c4a7e87ab6de','analytics','01a2c0b0-131e-7001-b10b-282efd1d6cab',1,'done',2,'order.created',1798529094482,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2c0b0-131e-7000-9ba3-c4a7e87ab6de','inventory','01a2c0b0-131e-7001-b10b-282efd1d6cab',1,'done',1,'order.created',1798529094480,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2c0b0-131e-7000-9ba3-c4a7e87ab6de','notification','01a2c0b0-131e-7001-b10b-282efd1d6cab',1,'done',3,'order.created',1798529094510,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c0b0-131e-7000-9ba3-c4a7e87ab6de','order-service','01a2c0b0-1412-7000-b111-0ee8c86186bf',1,'done',4,'payment.refunded',1798529094674,NULL,'Received');
INSERT INTO "journey" VALUES('01a2c0b0-131e-7000-9ba3-c4a7e87ab6de','order-service','01a2c0b0-1421-7000-b79f-eedb2c8f8c30',1,'done',5,'payment.completed',1798529094689,NULL,'Received');
CREATE TABLE last_start (at_ms BIGINT NOT NULL);
INSERT INTO "last_start" VALUES(1798529093806);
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
INSERT INTO "orders" VALUES('01a2c0b0-11a6-7000-b303-c9b4c2c3ada1','reserved','01a2c0b0-11a6-7001-a52f-3ebe1057b4f8',2,1798529094054,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,NULL);
INSERT INTO "orders" VALUES('01a2c0b0-11bd-7000-9ed1-68e9cce2d4db','reserved','01a2c0b0-11bd-7001-9c19-3c0198e7ad11',2,1798529094077,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,NULL);
INSERT INTO "orders" VALUES('01a2c0b0-11c9-7000-8549-29522eae02ed','reserved','01a2c0b0-11c9-7001-85ad-b344acde0510',2,1798529094089,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,NULL);
INSERT INTO "orders" VALUES('01a2c0b0-11e9-7000-afdd-808c61b0308a','reserved','01a2c0b0-11e9-7001-b661-4e021d3bf45a',2,1798529094121,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,NULL);
INSERT INTO "orders" VALUES('01a2c0b0-1208-7000-9be3-8d84f00ec6a0','reserved','01a2c0b0-1208-7001-9b2a-11fa5d2f54ac',2,1798529094152,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,NULL);
INSERT INTO "orders" VALUES('01a2c0b0-1248-7000-b466-02ee11ce5fa1','reserved','01a2c0b0-1248-7001-87dd-f6d31648718e',2,1798529094216,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,NULL);
INSERT INTO "orders" VALUES('01a2c0b0-1289-7000-aa57-7bd8d67a0484','reserved','01a2c0b0-1289-7001-ac81-bf11f8ef5ef5',2,1798529094281,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,NULL);
INSERT INTO "orders" VALUES('01a2c0b0-12b2-7000-8abe-557bda0d5599','reserved','01a2c0b0-12b2-7001-970f-fa95abae7a91',2,1798529094322,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,NULL);
INSERT INTO "orders" VALUES('01a2c0b0-12c6-7000-88ae-254877b6ac07','reserved','01a2c0b0-12c8-7000-93cd-c6cce289ebb7',2,1798529094344,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,0,NULL);
INSERT INTO "orders" VALUES('01a2c0b0-12e1-7000-815e-dbe105329f8b','reserved','01a2c0b0-12e1-7001-8a62-25af457ddbd2',2,1798529094369,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,7640);
INSERT INTO "orders" VALUES('01a2c0b0-12f4-7000-b550-07d3f7e62a0b','reserved','01a2c0b0-12f4-7001-97a4-7246d6d747e6',2,1798529094388,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,7640);
INSERT INTO "orders" VALUES('01a2c0b0-1307-7000-8dfd-92b08a7706ec','reserved','01a2c0b0-1307-7001-b233-0846fdf98e80',2,1798529094407,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,0);
INSERT INTO "orders" VALUES('01a2c0b0-131e-7000-9ba3-c4a7e87ab6de','reserved','01a2c0b0-131e-7001-b10b-282efd1d6cab',2,1798529094430,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,0);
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
INSERT INTO "schema_migrations" VALUES('event-log-1','2026-12-29T07:24:53.779Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2026-12-29T07:24:53.793Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2026-12-29T07:24:53.777Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2026-12-29T07:24:53.778Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2026-12-29T07:24:53.796Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2026-12-29T07:24:53.778Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2026-12-29T07:24:53.791Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2026-12-29T07:24:53.791Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2026-12-29T07:24:53.792Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2026-12-29T07:24:53.793Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2026-12-29T07:24:53.786Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-29T07:24:53.787Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2026-12-29T07:24:53.796Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-29T07:24:53.787Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-29T07:24:53.791Z');
INSERT INTO "schema_migrations" VALUES('services-1','2026-12-29T07:24:53.796Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"1.2.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2026-12-29T07:24:53.509Z"}',1798529093509);
INSERT INTO "services" VALUES('inventory','{"version":"1.2.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-29T07:24:53.509Z"}',1798529093509);
INSERT INTO "services" VALUES('notification','{"version":"1.2.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-29T07:24:53.700Z"}',1798529093700);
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
