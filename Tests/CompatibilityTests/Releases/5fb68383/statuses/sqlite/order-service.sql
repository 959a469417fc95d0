BEGIN TRANSACTION;
CREATE TABLE ambiguous_payments (order_id TEXT PRIMARY KEY, at_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE event_keys (
    key TEXT PRIMARY KEY,
    event_id TEXT NOT NULL,
    is_erased BIGINT NOT NULL DEFAULT 0
) WITHOUT ROWID;
INSERT INTO "event_keys" VALUES('0e9a3ae609050561a60fefa7e4b744f56f0ee72859cf20bed2ea7f80a44bdcdc','01a2e2b4-38df-7000-bdce-ea31fbd6f34b',0);
INSERT INTO "event_keys" VALUES('1be6e7e77e3ad31ee00ccbe89881cd8e3b2a3354a340979a73d12df9a74d0157','01a2e2b4-33e4-7000-b337-c7b3abc4aaf9',0);
INSERT INTO "event_keys" VALUES('30f9456d556628e8b91631d266c36b4fd28c9d530274be7a66bc32d95fd054a1','01a2e2b4-3c41-7000-8af4-d8b19759a6ee',0);
INSERT INTO "event_keys" VALUES('318a19d109bff547c2d9a215e64bf13f57f9758aecddc563d8bcae31c5262537','01a2e2b4-4080-7000-a091-15c14f2b6758',0);
INSERT INTO "event_keys" VALUES('37b7e3998be29232446041271f8e03eb5388d6a7ce6e16f84bf2e115e67bf4f1','01a2e2b4-3d16-7000-b476-4c91333750c1',0);
INSERT INTO "event_keys" VALUES('3c415abec11904f688d63ab903a1443760e152ea2aa644c706d7cda3579538ac','01a2e2b4-3307-7000-b287-6ed4811f1cca',0);
INSERT INTO "event_keys" VALUES('3e0343deeae565aa44934bc75274a98f04706b0fece059dcb8323fc6d85730ec','01a2e2b4-380a-7000-8a41-c2973ca4f624',0);
INSERT INTO "event_keys" VALUES('40d067da4181c42bd7b75741644f61f6210a4b3524f819bdd9f98a967a2474ec','01a2e2b4-322f-7000-9c11-50917d63d3f8',0);
INSERT INTO "event_keys" VALUES('45a9cd9bd2174c96885f94290bdd6ffda7244ce1c4644ad8cab25ec73d379f27','01a2e2b4-3c3f-7000-8c1f-8f05f294e61c',0);
INSERT INTO "event_keys" VALUES('45d590b3d5c4dbcdd7822913f0c33a90ff3f92c04e9a1eb7751a920a6c3017a6','01a2e2b4-3d19-7000-bd7b-cd250a7287b1',0);
INSERT INTO "event_keys" VALUES('4a719ed1893b73a4a26215d7400ae10d1952be66702f04ff23e3cc7ffb23dcce','01a2e2b4-2fab-7000-8c29-7356c0ca0bac',0);
INSERT INTO "event_keys" VALUES('4b75ff008df6a8173320a866c7ad05a788f61c108b7053a8d2327fb18a31f962','01a2e2b4-4237-7000-9629-89c95bb9e756',0);
INSERT INTO "event_keys" VALUES('4c30390b1337be88ca8e4db41c7339d682ef07bb724113018939ad425237b283','01a2e2b4-3734-7000-81d7-bc2fe7ce4376',0);
INSERT INTO "event_keys" VALUES('6da368e940a8c2c880910536836a67e035055e17b9ffd68d998c946cd3a1495e','01a2e2b4-358c-7000-9d85-1065714dee05',0);
INSERT INTO "event_keys" VALUES('71ee9a656aba03dc8d12b9b21c911f1693988f22e5c462b984d31fe902ac8f41','01a2e2b4-3eca-7000-92eb-a6ee355390b9',0);
INSERT INTO "event_keys" VALUES('75e0203fa18e415d4129cfef55b992e67fe6dfeb35923ebe52feddf7910f2432','01a2e2b4-3fa8-7000-aa4f-3d618169515b',0);
INSERT INTO "event_keys" VALUES('87f764cd441bea6819b983292690beff4fbd52b6c24a960bbdc45b1ef3a9836c','01a2e2b4-365d-7000-ab06-d4ba2e8fb747',0);
INSERT INTO "event_keys" VALUES('9c4102ce85d85629705efca286f438b8356271e17296d4b6cff0a73765550933','01a2e2b4-3157-7000-9a0a-fda6f46e2eda',0);
INSERT INTO "event_keys" VALUES('9df561e71d7f219792bb6403940526c288295a994d63cee8e1b947b3e8451b45','01a2e2b4-322d-7000-900d-c5edaebd1a19',0);
INSERT INTO "event_keys" VALUES('a2de28dd67f18c65b939c0c87bfe7313cf253ebaf2319f01ef9d888c762e905f','01a2e2b4-330a-7000-ace7-90680b3d440e',0);
INSERT INTO "event_keys" VALUES('ce9cfebdc1aea30219a569ab175398d2a81bcb28f15b2d3f9fcb6b82320b38fe','01a2e2b4-34b9-7000-98e4-f3190be087ec',0);
INSERT INTO "event_keys" VALUES('d263610c258b7a57c166b87f88c39b11235fa6cd7959dc5f7ad67458609665c5','01a2e2b4-3b66-7000-9e03-e777d18783b4',0);
INSERT INTO "event_keys" VALUES('d2aa5bc64480c3be5e2f160e7436dc675ac762280e699ee762038170171a5fa9','01a2e2b4-39b6-7000-807e-9e5bf2228ffc',0);
INSERT INTO "event_keys" VALUES('dd83c357f7b9a08859915e11f2c78a7be66084f0ed07ed3004c33715002c3c38','01a2e2b4-3081-7000-a48c-6d58afb20146',0);
INSERT INTO "event_keys" VALUES('e6831c1c8991d53f48839076f88382a44d28e7fea9fc79c17028004e3d59a621','01a2e2b4-2ed7-7000-831b-1efa146f997e',0);
INSERT INTO "event_keys" VALUES('e69ff0d4e5e9dfa5002b97ecf878ac141ff4dc2ef9a812a0f6f03b4dfb750f4a','01a2e2b4-4159-7000-93d8-4c13cd413646',0);
INSERT INTO "event_keys" VALUES('f09dae0940c48697207c436667e2ba4264fa34ab044003948c25b368c165538f','01a2e2b4-3b69-7000-891e-e44a3db54ce9',0);
INSERT INTO "event_keys" VALUES('f0fb5a6d46ad58f6a4ed1e8cd68f3713977bf084bfa8ac7601adf8ca3280a762','01a2e2b4-3a8d-7000-b448-0a4510abd026',0);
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
INSERT INTO "events" VALUES('01a2e2b4-2d31-7001-86d4-79f9fec9af61',1799099788593,'order.created',2,'/order-service','01a2e2b4-2d31-7000-8b40-df1ce99925b1',NULL,'{"id":"01a2e2b4-2d31-7000-8b40-df1ce99925b1","reference":"unpaid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:28.593Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"unpaid@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b4-2d31-7fff-aec8-6232ed57aeb2',1799099788629,'order.reserved',1,'/order-service','01a2e2b4-2d31-7000-8b40-df1ce99925b1',NULL,'{"id":"01a2e2b4-2d31-7000-8b40-df1ce99925b1","reference":"unpaid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:28.593Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"unpaid@customers.example","order_id":"01a2e2b4-2d31-7000-8b40-df1ce99925b1","created_event_id":"01a2e2b4-2d31-7001-86d4-79f9fec9af61","reserved_at":"2027-01-04T21:56:28.629Z"}');
INSERT INTO "events" VALUES('01a2e2b4-2e03-7001-beed-7e67cf1f6a79',1799099788803,'order.created',2,'/order-service','01a2e2b4-2e03-7000-8053-843ad15de415',NULL,'{"id":"01a2e2b4-2e03-7000-8053-843ad15de415","reference":"one-cent","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:28.803Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"one-cent@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b4-2e03-7fff-9ff7-ad69182ac749',1799099788831,'order.reserved',1,'/order-service','01a2e2b4-2e03-7000-8053-843ad15de415',NULL,'{"id":"01a2e2b4-2e03-7000-8053-843ad15de415","reference":"one-cent","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:28.803Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"one-cent@customers.example","order_id":"01a2e2b4-2e03-7000-8053-843ad15de415","created_event_id":"01a2e2b4-2e03-7001-beed-7e67cf1f6a79","reserved_at":"2027-01-04T21:56:28.831Z"}');
INSERT INTO "events" VALUES('01a2e2b4-2ed7-7000-831b-1efa146f997e',1799099789015,'payment.completed',1,'/order-service','01a2e2b4-2e03-7000-8053-843ad15de415',NULL,'{"amount":0.01}');
INSERT INTO "events" VALUES('01a2e2b4-2ed9-7001-94aa-4056a21189fc',1799099789017,'order.created',2,'/order-service','01a2e2b4-2ed9-7000-9daa-6363193e26c2',NULL,'{"id":"01a2e2b4-2ed9-7000-9daa-6363193e26c2","reference":"zero","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:29.017Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"zero@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b4-2ed9-7fff-bccc-35eb6de006ac',1799099789048,'order.reserved',1,'/order-service','01a2e2b4-2ed9-7000-9daa-6363193e26c2',NULL,'{"id":"01a2e2b4-2ed9-7000-9daa-6363193e26c2","reference":"zero","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:29.017Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"zero@customers.example","order_id":"01a2e2b4-2ed9-7000-9daa-6363193e26c2","created_event_id":"01a2e2b4-2ed9-7001-94aa-4056a21189fc","reserved_at":"2027-01-04T21:56:29.048Z"}');
INSERT INTO "events" VALUES('01a2e2b4-2fab-7000-8c29-7356c0ca0bac',1799099789227,'payment.completed',1,'/order-service','01a2e2b4-2ed9-7000-9daa-6363193e26c2',NULL,'{"amount":0}');
INSERT INTO "events" VALUES('01a2e2b4-2fad-7001-b460-91abf00058b4',1799099789229,'order.created',2,'/order-service','01a2e2b4-2fad-7000-8241-418278b31503',NULL,'{"id":"01a2e2b4-2fad-7000-8241-418278b31503","reference":"paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:29.229Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"paid@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b4-2fad-7fff-b4fb-11d60f0c2559',1799099789258,'order.reserved',1,'/order-service','01a2e2b4-2fad-7000-8241-418278b31503',NULL,'{"id":"01a2e2b4-2fad-7000-8241-418278b31503","reference":"paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:29.229Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"paid@customers.example","order_id":"01a2e2b4-2fad-7000-8241-418278b31503","created_event_id":"01a2e2b4-2fad-7001-b460-91abf00058b4","reserved_at":"2027-01-04T21:56:29.258Z"}');
INSERT INTO "events" VALUES('01a2e2b4-3081-7000-a48c-6d58afb20146',1799099789441,'payment.completed',1,'/order-service','01a2e2b4-2fad-7000-8241-418278b31503',NULL,'{"amount":49}');
INSERT INTO "events" VALUES('01a2e2b4-3085-7001-83e0-85088a6a2a58',1799099789445,'order.created',2,'/order-service','01a2e2b4-3085-7000-a262-d32a3926a222',NULL,'{"id":"01a2e2b4-3085-7000-a262-d32a3926a222","reference":"overpaid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:29.445Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"overpaid@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b4-3085-7fff-bc4c-5313f25334b8',1799099789472,'order.reserved',1,'/order-service','01a2e2b4-3085-7000-a262-d32a3926a222',NULL,'{"id":"01a2e2b4-3085-7000-a262-d32a3926a222","reference":"overpaid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:29.445Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"overpaid@customers.example","order_id":"01a2e2b4-3085-7000-a262-d32a3926a222","created_event_id":"01a2e2b4-3085-7001-83e0-85088a6a2a58","reserved_at":"2027-01-04T21:56:29.472Z"}');
INSERT INTO "events" VALUES('01a2e2b4-3157-7000-9a0a-fda6f46e2eda',1799099789655,'payment.completed',1,'/order-service','01a2e2b4-3085-7000-a262-d32a3926a222',NULL,'{"amount":60}');
INSERT INTO "events" VALUES('01a2e2b4-315b-7001-bd88-a1205e4f744a',1799099789659,'order.created',2,'/order-service','01a2e2b4-315b-7000-84e0-14596b528c58',NULL,'{"id":"01a2e2b4-315b-7000-84e0-14596b528c58","reference":"goodwill","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:29.659Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"goodwill@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b4-315b-7fff-ac53-9f3fdfa5b67c',1799099789687,'order.reserved',1,'/order-service','01a2e2b4-315b-7000-84e0-14596b528c58',NULL,'{"id":"01a2e2b4-315b-7000-84e0-14596b528c58","reference":"goodwill","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:29.659Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"goodwill@customers.example","order_id":"01a2e2b4-315b-7000-84e0-14596b528c58","created_event_id":"01a2e2b4-315b-7001-bd88-a1205e4f744a","reserved_at":"2027-01-04T21:56:29.687Z"}');
INSERT INTO "events" VALUES('01a2e2b4-322d-7000-900d-c5edaebd1a19',1799099789869,'payment.completed',1,'/order-service','01a2e2b4-315b-7000-84e0-14596b528c58',NULL,'{"amount":49}');
INSERT INTO "events" VALUES('01a2e2b4-322f-7000-9c11-50917d63d3f8',1799099789872,'payment.refunded',1,'/order-service','01a2e2b4-315b-7000-84e0-14596b528c58',NULL,'{"amount":5}');
INSERT INTO "events" VALUES('01a2e2b4-3235-7001-9f14-5a68f0360f2f',1799099789877,'order.created',2,'/order-service','01a2e2b4-3235-7000-985a-e3c50ee47da8',NULL,'{"id":"01a2e2b4-3235-7000-985a-e3c50ee47da8","reference":"refunded","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:29.877Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refunded@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b4-3235-7fff-ab2b-63294e0ce93c',1799099789903,'order.reserved',1,'/order-service','01a2e2b4-3235-7000-985a-e3c50ee47da8',NULL,'{"id":"01a2e2b4-3235-7000-985a-e3c50ee47da8","reference":"refunded","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:29.877Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refunded@customers.example","order_id":"01a2e2b4-3235-7000-985a-e3c50ee47da8","created_event_id":"01a2e2b4-3235-7001-9f14-5a68f0360f2f","reserved_at":"2027-01-04T21:56:29.903Z"}');
INSERT INTO "events" VALUES('01a2e2b4-3307-7000-b287-6ed4811f1cca',1799099790087,'payment.completed',1,'/order-service','01a2e2b4-3235-7000-985a-e3c50ee47da8',NULL,'{"amount":49}');
INSERT INTO "events" VALUES('01a2e2b4-330a-7000-ace7-90680b3d440e',1799099790090,'payment.refunded',1,'/order-service','01a2e2b4-3235-7000-985a-e3c50ee47da8',NULL,'{"amount":49}');
INSERT INTO "events" VALUES('01a2e2b4-330f-7001-861c-724475c0a8f8',1799099790095,'order.created',2,'/order-service','01a2e2b4-330f-7000-825b-3a9c9adb7bf5',NULL,'{"id":"01a2e2b4-330f-7000-825b-3a9c9adb7bf5","reference":"no-data","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:30.095Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"no-data@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b4-330f-7fff-835c-a623705a171e',1799099790123,'order.reserved',1,'/order-service','01a2e2b4-330f-7000-825b-3a9c9adb7bf5',NULL,'{"id":"01a2e2b4-330f-7000-825b-3a9c9adb7bf5","reference":"no-data","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:30.095Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"no-data@customers.example","order_id":"01a2e2b4-330f-7000-825b-3a9c9adb7bf5","created_event_id":"01a2e2b4-330f-7001-861c-724475c0a8f8","reserved_at":"2027-01-04T21:56:30.123Z"}');
INSERT INTO "events" VALUES('01a2e2b4-33e4-7000-b337-c7b3abc4aaf9',1799099790308,'payment.completed',1,'/order-service','01a2e2b4-330f-7000-825b-3a9c9adb7bf5',NULL,'{}');
INSERT INTO "events" VALUES('01a2e2b4-33e6-7001-821a-8c3b6feeb1ab',1799099790310,'order.created',2,'/order-service','01a2e2b4-33e6-7000-94a3-e59c2055faeb',NULL,'{"id":"01a2e2b4-33e6-7000-94a3-e59c2055faeb","reference":"empty-data","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:30.310Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"empty-data@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b4-33e6-7fff-b0bb-28ac68ff0706',1799099790340,'order.reserved',1,'/order-service','01a2e2b4-33e6-7000-94a3-e59c2055faeb',NULL,'{"id":"01a2e2b4-33e6-7000-94a3-e59c2055faeb","reference":"empty-data","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:30.310Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"empty-data@customers.example","order_id":"01a2e2b4-33e6-7000-94a3-e59c2055faeb","created_event_id":"01a2e2b4-33e6-7001-821a-8c3b6feeb1ab","reserved_at":"2027-01-04T21:56:30.340Z"}');
INSERT INTO "events" VALUES('01a2e2b4-34b9-7000-98e4-f3190be087ec',1799099790521,'payment.completed',1,'/order-service','01a2e2b4-33e6-7000-94a3-e59c2055faeb',NULL,'{}');
INSERT INTO "events" VALUES('01a2e2b4-34bb-7001-a753-26349c8bbe6f',1799099790523,'order.created',2,'/order-service','01a2e2b4-34bb-7000-9e60-d866fb89928d',NULL,'{"id":"01a2e2b4-34bb-7000-9e60-d866fb89928d","reference":"only-currency","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:30.523Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"only-currency@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b4-34bb-7fff-8ed7-5b8739278732',1799099790552,'order.reserved',1,'/order-service','01a2e2b4-34bb-7000-9e60-d866fb89928d',NULL,'{"id":"01a2e2b4-34bb-7000-9e60-d866fb89928d","reference":"only-currency","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:30.523Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"only-currency@customers.example","order_id":"01a2e2b4-34bb-7000-9e60-d866fb89928d","created_event_id":"01a2e2b4-34bb-7001-a753-26349c8bbe6f","reserved_at":"2027-01-04T21:56:30.552Z"}');
INSERT INTO "events" VALUES('01a2e2b4-358c-7000-9d85-1065714dee05',1799099790732,'payment.completed',1,'/order-service','01a2e2b4-34bb-7000-9e60-d866fb89928d',NULL,'{"currency":"USD"}');
INSERT INTO "events" VALUES('01a2e2b4-358e-7001-8c66-00fdf2161741',1799099790734,'order.created',2,'/order-service','01a2e2b4-358e-7000-ac2d-ae60c2a4114e',NULL,'{"id":"01a2e2b4-358e-7000-ac2d-ae60c2a4114e","reference":"other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:30.734Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"other-member@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b4-358e-7fff-a09f-c93def12e756',1799099790761,'order.reserved',1,'/order-service','01a2e2b4-358e-7000-ac2d-ae60c2a4114e',NULL,'{"id":"01a2e2b4-358e-7000-ac2d-ae60c2a4114e","reference":"other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:30.734Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"other-member@customers.example","order_id":"01a2e2b4-358e-7000-ac2d-ae60c2a4114e","created_event_id":"01a2e2b4-358e-7001-8c66-00fdf2161741","reserved_at":"2027-01-04T21:56:30.761Z"}');
INSERT INTO "events" VALUES('01a2e2b4-365d-7000-ab06-d4ba2e8fb747',1799099790941,'payment.completed',1,'/order-service','01a2e2b4-358e-7000-ac2d-ae60c2a4114e',NULL,'{"amount_total":100}');
INSERT INTO "events" VALUES('01a2e2b4-365f-7001-8d8a-842d2df8d999',1799099790943,'order.created',2,'/order-service','01a2e2b4-365f-7000-a307-b605ceaba862',NULL,'{"id":"01a2e2b4-365f-7000-a307-b605ceaba862","reference":"other-member-with-symbol","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:30.943Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"other-member-with-symbol@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b4-365f-7fff-9c7b-b1ba1bc165ec',1799099790971,'order.reserved',1,'/order-service','01a2e2b4-365f-7000-a307-b605ceaba862',NULL,'{"id":"01a2e2b4-365f-7000-a307-b605ceaba862","reference":"other-member-with-symbol","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:30.943Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"other-member-with-symbol@customers.example","order_id":"01a2e2b4-365f-7000-a307-b605ceaba862","created_event_id":"01a2e2b4-365f-7001-8d8a-842d2df8d999","reserved_at":"2027-01-04T21:56:30.971Z"}');
INSERT INTO "events" VALUES('01a2e2b4-3734-7000-81d7-bc2fe7ce4376',1799099791156,'payment.completed',1,'/order-service','01a2e2b4-365f-7000-a307-b605ceaba862',NULL,'{"amount_total":100,"currency":"$"}');
INSERT INTO "events" VALUES('01a2e2b4-3737-7001-8a2a-511e28a43d20',1799099791159,'order.created',2,'/order-service','01a2e2b4-3737-7000-ba01-ad8a5465a37b',NULL,'{"id":"01a2e2b4-3737-7000-ba01-ad8a5465a37b","reference":"empty-amount","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:31.159Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"empty-amount@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b4-3737-7fff-88f0-8ccc2f927ac7',1799099791186,'order.reserved',1,'/order-service','01a2e2b4-3737-7000-ba01-ad8a5465a37b',NULL,'{"id":"01a2e2b4-3737-7000-ba01-ad8a5465a37b","reference":"empty-amount","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:31.159Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"empty-amount@customers.example","order_id":"01a2e2b4-3737-7000-ba01-ad8a5465a37b","created_event_id":"01a2e2b4-3737-7001-8a2a-511e28a43d20","reserved_at":"2027-01-04T21:56:31.186Z"}');
INSERT INTO "events" VALUES('01a2e2b4-380a-7000-8a41-c2973ca4f624',1799099791370,'payment.completed',1,'/order-service','01a2e2b4-3737-7000-ba01-ad8a5465a37b',NULL,'{"amount":""}');
INSERT INTO "events" VALUES('01a2e2b4-380e-7001-8465-2ea494c6f5c1',1799099791374,'order.created',2,'/order-service','01a2e2b4-380e-7000-84c8-0368901c9f6d',NULL,'{"id":"01a2e2b4-380e-7000-84c8-0368901c9f6d","reference":"null-amount","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:31.374Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"null-amount@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b4-380e-7fff-a17e-1e75d635c7ff',1799099791405,'order.reserved',1,'/order-service','01a2e2b4-380e-7000-84c8-0368901c9f6d',NULL,'{"id":"01a2e2b4-380e-7000-84c8-0368901c9f6d","reference":"null-amount","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:31.374Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"null-amount@customers.example","order_id":"01a2e2b4-380e-7000-84c8-0368901c9f6d","created_event_id":"01a2e2b4-380e-7001-8465-2ea494c6f5c1","reserved_at":"2027-01-04T21:56:31.405Z"}');
INSERT INTO "events" VALUES('01a2e2b4-38df-7000-bdce-ea31fbd6f34b',1799099791583,'payment.completed',1,'/order-service','01a2e2b4-380e-7000-84c8-0368901c9f6d',NULL,'{"amount":null}');
INSERT INTO "events" VALUES('01a2e2b4-38e1-7001-bb8c-67d3b2658ed8',1799099791585,'order.created',2,'/order-service','01a2e2b4-38e1-7000-9a88-c867e89c8ca1',NULL,'{"id":"01a2e2b4-38e1-7000-9a88-c867e89c8ca1","reference":"unreadable","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:31.585Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"unreadable@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b4-38e1-7fff-82a8-37231a544d6e',1799099791615,'order.reserved',1,'/order-service','01a2e2b4-38e1-7000-9a88-c867e89c8ca1',NULL,'{"id":"01a2e2b4-38e1-7000-9a88-c867e89c8ca1","reference":"unreadable","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:31.585Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"unreadable@customers.example","order_id":"01a2e2b4-38e1-7000-9a88-c867e89c8ca1","created_event_id":"01a2e2b4-38e1-7001-bb8c-67d3b2658ed8","reserved_at":"2027-01-04T21:56:31.615Z"}');
INSERT INTO "events" VALUES('01a2e2b4-39b6-7000-807e-9e5bf2228ffc',1799099791798,'payment.completed',1,'/order-service','01a2e2b4-38e1-7000-9a88-c867e89c8ca1',NULL,'{"amount":"n/a"}');
INSERT INTO "events" VALUES('01a2e2b4-39b9-7001-9dd8-566bbeb4a424',1799099791801,'order.created',2,'/order-service','01a2e2b4-39b9-7000-8164-e5b126e4d4a2',NULL,'{"id":"01a2e2b4-39b9-7000-8164-e5b126e4d4a2","reference":"yen","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:31.801Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"yen@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b4-39b9-7fff-af2d-f15296dd3034',1799099791831,'order.reserved',1,'/order-service','01a2e2b4-39b9-7000-8164-e5b126e4d4a2',NULL,'{"id":"01a2e2b4-39b9-7000-8164-e5b126e4d4a2","reference":"yen","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:31.801Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"yen@customers.example","order_id":"01a2e2b4-39b9-7000-8164-e5b126e4d4a2","created_event_id":"01a2e2b4-39b9-7001-9dd8-566bbeb4a424","reserved_at":"2027-01-04T21:56:31.831Z"}');
INSERT INTO "events" VALUES('01a2e2b4-3a8d-7000-b448-0a4510abd026',1799099792013,'payment.completed',1,'/order-service','01a2e2b4-39b9-7000-8164-e5b126e4d4a2',NULL,'{"amount":49,"currency":"JPY"}');
INSERT INTO "events" VALUES('01a2e2b4-3a91-7001-8ce7-39976b58c168',1799099792017,'order.created',2,'/order-service','01a2e2b4-3a91-7000-a54e-7d71b61b558e',NULL,'{"id":"01a2e2b4-3a91-7000-a54e-7d71b61b558e","reference":"refund-without-data","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:32.017Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refund-without-data@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b4-3a91-7fff-994e-b5ee7ba4b345',1799099792048,'order.reserved',1,'/order-service','01a2e2b4-3a91-7000-a54e-7d71b61b558e',NULL,'{"id":"01a2e2b4-3a91-7000-a54e-7d71b61b558e","reference":"refund-without-data","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:32.017Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refund-without-data@customers.example","order_id":"01a2e2b4-3a91-7000-a54e-7d71b61b558e","created_event_id":"01a2e2b4-3a91-7001-8ce7-39976b58c168","reserved_at":"2027-01-04T21:56:32.048Z"}');
INSERT INTO "events" VALUES('01a2e2b4-3b66-7000-9e03-e777d18783b4',1799099792230,'payment.completed',1,'/order-service','01a2e2b4-3a91-7000-a54e-7d71b61b558e',NULL,'{"amount":49}');
INSERT INTO "events" VALUES('01a2e2b4-3b69-7000-891e-e44a3db54ce9',1799099792233,'payment.refunded',1,'/order-service','01a2e2b4-3a91-7000-a54e-7d71b61b558e',NULL,'{}');
INSERT INTO "events" VALUES('01a2e2b4-3b6d-7001-8d5e-d41ea2f750b8',1799099792237,'order.created',2,'/order-service','01a2e2b4-3b6d-7000-80e5-1d16fb320806',NULL,'{"id":"01a2e2b4-3b6d-7000-80e5-1d16fb320806","reference":"refund-with-other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:32.237Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refund-with-other-member@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b4-3b6d-7fff-8059-da85c391b6e0',1799099792267,'order.reserved',1,'/order-service','01a2e2b4-3b6d-7000-80e5-1d16fb320806',NULL,'{"id":"01a2e2b4-3b6d-7000-80e5-1d16fb320806","reference":"refund-with-other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:32.237Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refund-with-other-member@customers.example","order_id":"01a2e2b4-3b6d-7000-80e5-1d16fb320806","created_event_id":"01a2e2b4-3b6d-7001-8d5e-d41ea2f750b8","reserved_at":"2027-01-04T21:56:32.267Z"}');
INSERT INTO "events" VALUES('01a2e2b4-3c3f-7000-8c1f-8f05f294e61c',1799099792447,'payment.completed',1,'/order-service','01a2e2b4-3b6d-7000-80e5-1d16fb320806',NULL,'{"amount":49}');
INSERT INTO "events" VALUES('01a2e2b4-3c41-7000-8af4-d8b19759a6ee',1799099792449,'payment.refunded',1,'/order-service','01a2e2b4-3b6d-7000-80e5-1d16fb320806',NULL,'{"amount_refunded":5}');
INSERT INTO "events" VALUES('01a2e2b4-3c44-7001-a9d9-7c193aabdeb9',1799099792452,'order.created',2,'/order-service','01a2e2b4-3c44-7000-840d-8f12cb7f5685',NULL,'{"id":"01a2e2b4-3c44-7000-840d-8f12cb7f5685","reference":"refund-of-other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:32.452Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refund-of-other-member@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b4-3c44-7fff-936d-e5b16a6038ce',1799099792483,'order.reserved',1,'/order-service','01a2e2b4-3c44-7000-840d-8f12cb7f5685',NULL,'{"id":"01a2e2b4-3c44-7000-840d-8f12cb7f5685","reference":"refund-of-other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:32.452Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refund-of-other-member@customers.example","order_id":"01a2e2b4-3c44-7000-840d-8f12cb7f5685","created_event_id":"01a2e2b4-3c44-7001-a9d9-7c193aabdeb9","reserved_at":"2027-01-04T21:56:32.483Z"}');
INSERT INTO "events" VALUES('01a2e2b4-3d16-7000-b476-4c91333750c1',1799099792662,'payment.completed',1,'/order-service','01a2e2b4-3c44-7000-840d-8f12cb7f5685',NULL,'{"amount_total":100}');
INSERT INTO "events" VALUES('01a2e2b4-3d19-7000-bd7b-cd250a7287b1',1799099792665,'payment.refunded',1,'/order-service','01a2e2b4-3c44-7000-840d-8f12cb7f5685',NULL,'{"amount":5}');
INSERT INTO "events" VALUES('01a2e2b4-3d1d-7001-bd37-0f7d522a1827',1799099792669,'order.created',2,'/order-service','01a2e2b4-3d1d-7000-a9b3-e2426f4b55b6',NULL,'{"id":"01a2e2b4-3d1d-7000-a9b3-e2426f4b55b6","reference":"canceled-unpaid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:32.669Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"canceled-unpaid@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b4-3d1d-7fff-88e7-5ecf2416373d',1799099792704,'order.reserved',1,'/order-service','01a2e2b4-3d1d-7000-a9b3-e2426f4b55b6',NULL,'{"id":"01a2e2b4-3d1d-7000-a9b3-e2426f4b55b6","reference":"canceled-unpaid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:32.669Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"canceled-unpaid@customers.example","order_id":"01a2e2b4-3d1d-7000-a9b3-e2426f4b55b6","created_event_id":"01a2e2b4-3d1d-7001-bd37-0f7d522a1827","reserved_at":"2027-01-04T21:56:32.704Z"}');
INSERT INTO "events" VALUES('01a2e2b4-3def-7000-9b2e-3476567133c1',1799099792879,'order.canceled',1,'/order-service','01a2e2b4-3d1d-7000-a9b3-e2426f4b55b6',NULL,'{"id":"01a2e2b4-3d1d-7000-a9b3-e2426f4b55b6","reference":"canceled-unpaid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:32.669Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"canceled-unpaid@customers.example","order_id":"01a2e2b4-3d1d-7000-a9b3-e2426f4b55b6","created_event_id":"01a2e2b4-3d1d-7001-bd37-0f7d522a1827","canceled_at":"2027-01-04T21:56:32.879Z"}');
INSERT INTO "events" VALUES('01a2e2b4-3df3-7001-92a8-036bd8c97324',1799099792883,'order.created',2,'/order-service','01a2e2b4-3df3-7000-8226-ad3db49e03bf',NULL,'{"id":"01a2e2b4-3df3-7000-8226-ad3db49e03bf","reference":"canceled-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:32.883Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"canceled-paid@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b4-3df3-7fff-9ebf-d525f944e9b5',1799099792908,'order.reserved',1,'/order-service','01a2e2b4-3df3-7000-8226-ad3db49e03bf',NULL,'{"id":"01a2e2b4-3df3-7000-8226-ad3db49e03bf","reference":"canceled-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:32.883Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"canceled-paid@customers.example","order_id":"01a2e2b4-3df3-7000-8226-ad3db49e03bf","created_event_id":"01a2e2b4-3df3-7001-92a8-036bd8c97324","reserved_at":"2027-01-04T21:56:32.908Z"}');
INSERT INTO "events" VALUES('01a2e2b4-3eca-7000-92eb-a6ee355390b9',1799099793098,'payment.completed',1,'/order-service','01a2e2b4-3df3-7000-8226-ad3db49e03bf',NULL,'{"amount":49}');
INSERT INTO "events" VALUES('01a2e2b4-3ecd-7000-a2d3-a849b16f3fa4',1799099793101,'order.canceled',1,'/order-service','01a2e2b4-3df3-7000-8226-ad3db49e03bf',NULL,'{"id":"01a2e2b4-3df3-7000-8226-ad3db49e03bf","reference":"canceled-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:32.883Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"canceled-paid@customers.example","order_id":"01a2e2b4-3df3-7000-8226-ad3db49e03bf","created_event_id":"01a2e2b4-3df3-7001-92a8-036bd8c97324","canceled_at":"2027-01-04T21:56:33.101Z"}');
INSERT INTO "events" VALUES('01a2e2b4-3ed4-7001-9aaf-a2f91af6e466',1799099793108,'order.created',2,'/order-service','01a2e2b4-3ed4-7000-885c-83f7da7eb0d4',NULL,'{"id":"01a2e2b4-3ed4-7000-885c-83f7da7eb0d4","reference":"rejected-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:33.108Z","customer_id":null,"items":[{"sku":"2","quantity":4900,"price":0.01}],"email":"rejected-paid@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b4-3ed4-7279-8b91-2831c66bad6f',1799099793117,'inventory.rejected',2,'/inventory-worker','01a2e2b4-3ed4-7000-885c-83f7da7eb0d4',NULL,'{"id":"01a2e2b4-3ed4-7000-885c-83f7da7eb0d4","reference":"rejected-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:33.108Z","customer_id":null,"items":[{"sku":"2","quantity":4900,"price":0.01}],"email":"rejected-paid@customers.example","order_id":"01a2e2b4-3ed4-7000-885c-83f7da7eb0d4","shortages":[{"sku":"2","name":"Mouse","quantity":4900,"remaining":81}],"rejected_at":"2027-01-04T21:56:33.117Z"}');
INSERT INTO "events" VALUES('01a2e2b4-3fa8-7000-aa4f-3d618169515b',1799099793320,'payment.completed',1,'/order-service','01a2e2b4-3ed4-7000-885c-83f7da7eb0d4',NULL,'{"amount":49}');
INSERT INTO "events" VALUES('01a2e2b4-3faa-7001-91af-56b6af02a3c8',1799099793322,'order.created',2,'/order-service','01a2e2b4-3faa-7000-8f78-e961900ad983',NULL,'{"id":"01a2e2b4-3faa-7000-8f78-e961900ad983","reference":"shipped-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:33.322Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-paid@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b4-3faa-7fff-afda-7f613f1f9f83',1799099793352,'order.reserved',1,'/order-service','01a2e2b4-3faa-7000-8f78-e961900ad983',NULL,'{"id":"01a2e2b4-3faa-7000-8f78-e961900ad983","reference":"shipped-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:33.322Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-paid@customers.example","order_id":"01a2e2b4-3faa-7000-8f78-e961900ad983","created_event_id":"01a2e2b4-3faa-7001-91af-56b6af02a3c8","reserved_at":"2027-01-04T21:56:33.352Z"}');
INSERT INTO "events" VALUES('01a2e2b4-4080-7000-a091-15c14f2b6758',1799099793536,'payment.completed',1,'/order-service','01a2e2b4-3faa-7000-8f78-e961900ad983',NULL,'{"amount":49}');
INSERT INTO "events" VALUES('01a2e2b4-4084-7000-b210-f8a5d412f3c0',1799099793540,'order.shipped',1,'/order-service','01a2e2b4-3faa-7000-8f78-e961900ad983',NULL,'{"id":"01a2e2b4-3faa-7000-8f78-e961900ad983","reference":"shipped-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:33.322Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-paid@customers.example","order_id":"01a2e2b4-3faa-7000-8f78-e961900ad983","created_event_id":"01a2e2b4-3faa-7001-91af-56b6af02a3c8","carrier":"Post","tracking_number":"EP0034","tracking_url":"https://post.example/EP0034","notify":true,"shipped_at":"2027-01-04T21:56:33.540Z"}');
INSERT INTO "events" VALUES('01a2e2b4-4089-7001-9bef-3efe81b799fa',1799099793545,'order.created',2,'/order-service','01a2e2b4-4089-7000-adc9-404d575d12f4',NULL,'{"id":"01a2e2b4-4089-7000-adc9-404d575d12f4","reference":"shipped-one-cent","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:33.545Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-one-cent@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b4-4089-7fff-9f0f-9ff94f7bbf2d',1799099793568,'order.reserved',1,'/order-service','01a2e2b4-4089-7000-adc9-404d575d12f4',NULL,'{"id":"01a2e2b4-4089-7000-adc9-404d575d12f4","reference":"shipped-one-cent","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:33.545Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-one-cent@customers.example","order_id":"01a2e2b4-4089-7000-adc9-404d575d12f4","created_event_id":"01a2e2b4-4089-7001-9bef-3efe81b799fa","reserved_at":"2027-01-04T21:56:33.568Z"}');
INSERT INTO "events" VALUES('01a2e2b4-4159-7000-93d8-4c13cd413646',1799099793753,'payment.completed',1,'/order-service','01a2e2b4-4089-7000-adc9-404d575d12f4',NULL,'{"amount":0.01}');
INSERT INTO "events" VALUES('01a2e2b4-415c-7000-857f-eb1b0e60dd9a',1799099793756,'order.shipped',1,'/order-service','01a2e2b4-4089-7000-adc9-404d575d12f4',NULL,'{"id":"01a2e2b4-4089-7000-adc9-404d575d12f4","reference":"shipped-one-cent","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:33.545Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-one-cent@customers.example","order_id":"01a2e2b4-4089-7000-adc9-404d575d12f4","created_event_id":"01a2e2b4-4089-7001-9bef-3efe81b799fa","carrier":"Post","tracking_number":"EP0034","tracking_url":"https://post.example/EP0034","notify":true,"shipped_at":"2027-01-04T21:56:33.756Z"}');
INSERT INTO "events" VALUES('01a2e2b4-4163-7001-a159-807f8564130b',1799099793763,'order.created',2,'/order-service','01a2e2b4-4163-7000-95a9-c1f05a6f0518',NULL,'{"id":"01a2e2b4-4163-7000-95a9-c1f05a6f0518","reference":"shipped-other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:33.763Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-other-member@customers.example"}');
INSERT INTO "events" VALUES('01a2e2b4-4163-7fff-9c0c-a7e348a55d70',1799099793785,'order.reserved',1,'/order-service','01a2e2b4-4163-7000-95a9-c1f05a6f0518',NULL,'{"id":"01a2e2b4-4163-7000-95a9-c1f05a6f0518","reference":"shipped-other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:33.763Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-other-member@customers.example","order_id":"01a2e2b4-4163-7000-95a9-c1f05a6f0518","created_event_id":"01a2e2b4-4163-7001-a159-807f8564130b","reserved_at":"2027-01-04T21:56:33.785Z"}');
INSERT INTO "events" VALUES('01a2e2b4-4237-7000-9629-89c95bb9e756',1799099793975,'payment.completed',1,'/order-service','01a2e2b4-4163-7000-95a9-c1f05a6f0518',NULL,'{"amount_total":100}');
INSERT INTO "events" VALUES('01a2e2b4-423b-7000-9b1c-1526896e1b7f',1799099793979,'order.shipped',1,'/order-service','01a2e2b4-4163-7000-95a9-c1f05a6f0518',NULL,'{"id":"01a2e2b4-4163-7000-95a9-c1f05a6f0518","reference":"shipped-other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:56:33.763Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-other-member@customers.example","order_id":"01a2e2b4-4163-7000-95a9-c1f05a6f0518","created_event_id":"01a2e2b4-4163-7001-a159-807f8564130b","carrier":"Post","tracking_number":"EP0034","tracking_url":"https://post.example/EP0034","notify":true,"shipped_at":"2027-01-04T21:56:33.979Z"}');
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
INSERT INTO "journey" VALUES('01a2e2b4-2d31-7000-8b40-df1ce99925b1','analytics','01a2e2b4-2d31-7001-86d4-79f9fec9af61',1,'done',3,'order.created',1799099788606,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2e2b4-2d31-7000-8b40-df1ce99925b1','fulfillment','01a2e2b4-2d31-7001-86d4-79f9fec9af61',1,'done',1,'order.created',1799099788606,NULL,'Waiting for the payment until 2028-01-05T21:56:28.593Z');
INSERT INTO "journey" VALUES('01a2e2b4-2d31-7000-8b40-df1ce99925b1','fulfillment','01a2e2b4-2d31-7fff-aec8-6232ed57aeb2',1,'done',5,'order.reserved',1799099788634,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2e2b4-2d31-7000-8b40-df1ce99925b1','inventory','01a2e2b4-2d31-7001-86d4-79f9fec9af61',1,'done',2,'order.created',1799099788606,NULL,'Remaining stock: 99');
INSERT INTO "journey" VALUES('01a2e2b4-2d31-7000-8b40-df1ce99925b1','notification','01a2e2b4-2d31-7001-86d4-79f9fec9af61',1,'done',4,'order.created',1799099788609,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-2d31-7000-8b40-df1ce99925b1','notification','01a2e2b4-2d31-7fff-aec8-6232ed57aeb2',1,'done',6,'order.reserved',1799099788634,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2e2b4-2e03-7000-8053-843ad15de415','analytics','01a2e2b4-2e03-7001-beed-7e67cf1f6a79',1,'done',4,'order.created',1799099788810,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2e2b4-2e03-7000-8053-843ad15de415','fulfillment','01a2e2b4-2e03-7001-beed-7e67cf1f6a79',1,'done',2,'order.created',1799099788810,NULL,'Waiting for the payment until 2028-01-05T21:56:28.803Z');
INSERT INTO "journey" VALUES('01a2e2b4-2e03-7000-8053-843ad15de415','fulfillment','01a2e2b4-2e03-7fff-9ff7-ad69182ac749',1,'done',5,'order.reserved',1799099788835,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2e2b4-2e03-7000-8053-843ad15de415','fulfillment','01a2e2b4-2ed7-7000-831b-1efa146f997e',1,'done',8,'payment.completed',1799099789021,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2e2b4-2e03-7000-8053-843ad15de415','inventory','01a2e2b4-2e03-7001-beed-7e67cf1f6a79',1,'done',1,'order.created',1799099788809,NULL,'Remaining stock: 98');
INSERT INTO "journey" VALUES('01a2e2b4-2e03-7000-8053-843ad15de415','notification','01a2e2b4-2e03-7001-beed-7e67cf1f6a79',1,'done',3,'order.created',1799099788811,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-2e03-7000-8053-843ad15de415','notification','01a2e2b4-2e03-7fff-9ff7-ad69182ac749',1,'done',6,'order.reserved',1799099788835,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2e2b4-2e03-7000-8053-843ad15de415','order-service','01a2e2b4-2ed7-7000-831b-1efa146f997e',1,'done',7,'payment.completed',1799099789015,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b4-2ed9-7000-9daa-6363193e26c2','analytics','01a2e2b4-2ed9-7001-94aa-4056a21189fc',1,'done',3,'order.created',1799099789027,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2e2b4-2ed9-7000-9daa-6363193e26c2','fulfillment','01a2e2b4-2ed9-7001-94aa-4056a21189fc',1,'done',1,'order.created',1799099789026,NULL,'Waiting for the payment until 2028-01-05T21:56:29.017Z');
INSERT INTO "journey" VALUES('01a2e2b4-2ed9-7000-9daa-6363193e26c2','fulfillment','01a2e2b4-2ed9-7fff-bccc-35eb6de006ac',1,'done',5,'order.reserved',1799099789052,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2e2b4-2ed9-7000-9daa-6363193e26c2','fulfillment','01a2e2b4-2fab-7000-8c29-7356c0ca0bac',1,'done',8,'payment.completed',1799099789232,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2e2b4-2ed9-7000-9daa-6363193e26c2','inventory','01a2e2b4-2ed9-7001-94aa-4056a21189fc',1,'done',2,'order.created',1799099789026,NULL,'Remaining stock: 97');
INSERT INTO "journey" VALUES('01a2e2b4-2ed9-7000-9daa-6363193e26c2','notification','01a2e2b4-2ed9-7001-94aa-4056a21189fc',1,'done',4,'order.created',1799099789028,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-2ed9-7000-9daa-6363193e26c2','notification','01a2e2b4-2ed9-7fff-bccc-35eb6de006ac',1,'done',6,'order.reserved',1799099789053,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2e2b4-2ed9-7000-9daa-6363193e26c2','order-service','01a2e2b4-2fab-7000-8c29-7356c0ca0bac',1,'done',7,'payment.completed',1799099789227,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b4-2fad-7000-8241-418278b31503','analytics','01a2e2b4-2fad-7001-b460-91abf00058b4',1,'done',2,'order.created',1799099789235,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2e2b4-2fad-7000-8241-418278b31503','fulfillment','01a2e2b4-2fad-7001-b460-91abf00058b4',1,'done',1,'order.created',1799099789236,NULL,'Waiting for the payment until 2028-01-05T21:56:29.229Z');
INSERT INTO "journey" VALUES('01a2e2b4-2fad-7000-8241-418278b31503','fulfillment','01a2e2b4-2fad-7fff-b4fb-11d60f0c2559',1,'done',5,'order.reserved',1799099789263,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2e2b4-2fad-7000-8241-418278b31503','fulfillment','01a2e2b4-3081-7000-a48c-6d58afb20146',1,'done',8,'payment.completed',1799099789446,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2e2b4-2fad-7000-8241-418278b31503','inventory','01a2e2b4-2fad-7001-b460-91abf00058b4',1,'done',3,'order.created',1799099789237,NULL,'Remaining stock: 96');
INSERT INTO "journey" VALUES('01a2e2b4-2fad-7000-8241-418278b31503','notification','01a2e2b4-2fad-7001-b460-91abf00058b4',1,'done',4,'order.created',1799099789240,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-2fad-7000-8241-418278b31503','notification','01a2e2b4-2fad-7fff-b4fb-11d60f0c2559',1,'done',6,'order.reserved',1799099789263,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2e2b4-2fad-7000-8241-418278b31503','order-service','01a2e2b4-3081-7000-a48c-6d58afb20146',1,'done',7,'payment.completed',1799099789441,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b4-3085-7000-a262-d32a3926a222','analytics','01a2e2b4-3085-7001-83e0-85088a6a2a58',1,'done',3,'order.created',1799099789451,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2e2b4-3085-7000-a262-d32a3926a222','fulfillment','01a2e2b4-3085-7001-83e0-85088a6a2a58',1,'done',1,'order.created',1799099789452,NULL,'Waiting for the payment until 2028-01-05T21:56:29.445Z');
INSERT INTO "journey" VALUES('01a2e2b4-3085-7000-a262-d32a3926a222','fulfillment','01a2e2b4-3085-7fff-bc4c-5313f25334b8',1,'done',5,'order.reserved',1799099789476,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2e2b4-3085-7000-a262-d32a3926a222','fulfillment','01a2e2b4-3157-7000-9a0a-fda6f46e2eda',1,'done',8,'payment.completed',1799099789660,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2e2b4-3085-7000-a262-d32a3926a222','inventory','01a2e2b4-3085-7001-83e0-85088a6a2a58',1,'done',2,'order.created',1799099789451,NULL,'Remaining stock: 95');
INSERT INTO "journey" VALUES('01a2e2b4-3085-7000-a262-d32a3926a222','notification','01a2e2b4-3085-7001-83e0-85088a6a2a58',1,'done',4,'order.created',1799099789454,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-3085-7000-a262-d32a3926a222','notification','01a2e2b4-3085-7fff-bc4c-5313f25334b8',1,'done',6,'order.reserved',1799099789477,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2e2b4-3085-7000-a262-d32a3926a222','order-service','01a2e2b4-3157-7000-9a0a-fda6f46e2eda',1,'done',7,'payment.completed',1799099789655,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b4-315b-7000-84e0-14596b528c58','analytics','01a2e2b4-315b-7001-bd88-a1205e4f744a',1,'done',2,'order.created',1799099789664,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2e2b4-315b-7000-84e0-14596b528c58','fulfillment','01a2e2b4-315b-7001-bd88-a1205e4f744a',1,'done',1,'order.created',1799099789665,NULL,'Waiting for the payment until 2028-01-05T21:56:29.659Z');
INSERT INTO "journey" VALUES('01a2e2b4-315b-7000-84e0-14596b528c58','fulfillment','01a2e2b4-315b-7fff-ac53-9f3fdfa5b67c',1,'done',6,'order.reserved',1799099789690,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2e2b4-315b-7000-84e0-14596b528c58','fulfillment','01a2e2b4-322d-7000-900d-c5edaebd1a19',1,'done',9,'payment.completed',1799099789874,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2e2b4-315b-7000-84e0-14596b528c58','fulfillment','01a2e2b4-322f-7000-9c11-50917d63d3f8',1,'done',10,'payment.refunded',1799099789877,NULL,'Refund received');
INSERT INTO "journey" VALUES('01a2e2b4-315b-7000-84e0-14596b528c58','inventory','01a2e2b4-315b-7001-bd88-a1205e4f744a',1,'done',3,'order.created',1799099789666,NULL,'Remaining stock: 94');
INSERT INTO "journey" VALUES('01a2e2b4-315b-7000-84e0-14596b528c58','notification','01a2e2b4-315b-7001-bd88-a1205e4f744a',1,'done',4,'order.created',1799099789669,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-315b-7000-84e0-14596b528c58','notification','01a2e2b4-315b-7fff-ac53-9f3fdfa5b67c',1,'done',5,'order.reserved',1799099789690,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2e2b4-315b-7000-84e0-14596b528c58','order-service','01a2e2b4-322d-7000-900d-c5edaebd1a19',1,'done',7,'payment.completed',1799099789869,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b4-315b-7000-84e0-14596b528c58','order-service','01a2e2b4-322f-7000-9c11-50917d63d3f8',1,'done',8,'payment.refunded',1799099789872,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b4-3235-7000-985a-e3c50ee47da8','analytics','01a2e2b4-3235-7001-9f14-5a68f0360f2f',1,'done',3,'order.created',1799099789883,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2e2b4-3235-7000-985a-e3c50ee47da8','fulfillment','01a2e2b4-3235-7001-9f14-5a68f0360f2f',1,'done',1,'order.created',1799099789884,NULL,'Waiting for the payment until 2028-01-05T21:56:29.877Z');
INSERT INTO "journey" VALUES('01a2e2b4-3235-7000-985a-e3c50ee47da8','fulfillment','01a2e2b4-3235-7fff-ab2b-63294e0ce93c',1,'done',6,'order.reserved',1799099789907,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2e2b4-3235-7000-985a-e3c50ee47da8','fulfillment','01a2e2b4-3307-7000-b287-6ed4811f1cca',1,'done',9,'payment.completed',1799099790094,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2e2b4-3235-7000-985a-e3c50ee47da8','fulfillment','01a2e2b4-330a-7000-ace7-90680b3d440e',1,'done',10,'payment.refunded',1799099790098,NULL,'Refund received');
INSERT INTO "journey" VALUES('01a2e2b4-3235-7000-985a-e3c50ee47da8','inventory','01a2e2b4-3235-7001-9f14-5a68f0360f2f',1,'done',2,'order.created',1799099789882,NULL,'Remaining stock: 93');
INSERT INTO "journey" VALUES('01a2e2b4-3235-7000-985a-e3c50ee47da8','notification','01a2e2b4-3235-7001-9f14-5a68f0360f2f',1,'done',4,'order.created',1799099789886,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-3235-7000-985a-e3c50ee47da8','notification','01a2e2b4-3235-7fff-ab2b-63294e0ce93c',1,'done',5,'order.reserved',1799099789907,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2e2b4-3235-7000-985a-e3c50ee47da8','order-service','01a2e2b4-3307-7000-b287-6ed4811f1cca',1,'done',7,'payment.completed',1799099790087,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b4-3235-7000-985a-e3c50ee47da8','order-service','01a2e2b4-330a-7000-ace7-90680b3d440e',1,'done',8,'payment.refunded',1799099790090,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b4-330f-7000-825b-3a9c9adb7bf5','analytics','01a2e2b4-330f-7001-861c-724475c0a8f8',1,'done',3,'order.created',1799099790103,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2e2b4-330f-7000-825b-3a9c9adb7bf5','fulfillment','01a2e2b4-330f-7001-861c-724475c0a8f8',1,'done',1,'order.created',1799099790104,NULL,'Waiting for the payment until 2028-01-05T21:56:30.095Z');
INSERT INTO "journey" VALUES('01a2e2b4-330f-7000-825b-3a9c9adb7bf5','fulfillment','01a2e2b4-330f-7fff-835c-a623705a171e',1,'done',6,'order.reserved',1799099790127,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2e2b4-330f-7000-825b-3a9c9adb7bf5','fulfillment','01a2e2b4-33e4-7000-b337-c7b3abc4aaf9',1,'done',8,'payment.completed',1799099790312,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2e2b4-330f-7000-825b-3a9c9adb7bf5','inventory','01a2e2b4-330f-7001-861c-724475c0a8f8',1,'done',2,'order.created',1799099790102,NULL,'Remaining stock: 92');
INSERT INTO "journey" VALUES('01a2e2b4-330f-7000-825b-3a9c9adb7bf5','notification','01a2e2b4-330f-7001-861c-724475c0a8f8',1,'done',4,'order.created',1799099790105,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-330f-7000-825b-3a9c9adb7bf5','notification','01a2e2b4-330f-7fff-835c-a623705a171e',1,'done',5,'order.reserved',1799099790127,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2e2b4-330f-7000-825b-3a9c9adb7bf5','order-service','01a2e2b4-33e4-7000-b337-c7b3abc4aaf9',1,'done',7,'payment.completed',1799099790308,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b4-33e6-7000-94a3-e59c2055faeb','analytics','01a2e2b4-33e6-7001-821a-8c3b6feeb1ab',1,'done',2,'order.created',1799099790318,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2e2b4-33e6-7000-94a3-e59c2055faeb','fulfillment','01a2e2b4-33e6-7001-821a-8c3b6feeb1ab',1,'done',1,'order.created',1799099790319,NULL,'Waiting for the payment until 2028-01-05T21:56:30.310Z');
INSERT INTO "journey" VALUES('01a2e2b4-33e6-7000-94a3-e59c2055faeb','fulfillment','01a2e2b4-33e6-7fff-b0bb-28ac68ff0706',1,'done',5,'order.reserved',1799099790344,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2e2b4-33e6-7000-94a3-e59c2055faeb','fulfillment','01a2e2b4-34b9-7000-98e4-f3190be087ec',1,'done',8,'payment.completed',1799099790526,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2e2b4-33e6-7000-94a3-e59c2055faeb','inventory','01a2e2b4-33e6-7001-821a-8c3b6feeb1ab',1,'done',3,'order.created',1799099790319,NULL,'Remaining stock: 91');
INSERT INTO "journey" VALUES('01a2e2b4-33e6-7000-94a3-e59c2055faeb','notification','01a2e2b4-33e6-7001-821a-8c3b6feeb1ab',1,'done',4,'order.created',1799099790321,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-33e6-7000-94a3-e59c2055faeb','notification','01a2e2b4-33e6-7fff-b0bb-28ac68ff0706',1,'done',6,'order.reserved',1799099790344,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2e2b4-33e6-7000-94a3-e59c2055faeb','order-service','01a2e2b4-34b9-7000-98e4-f3190be087ec',1,'done',7,'payment.completed',1799099790521,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b4-34bb-7000-9e60-d866fb89928d','analytics','01a2e2b4-34bb-7001-a753-26349c8bbe6f',1,'done',3,'order.created',1799099790530,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2e2b4-34bb-7000-9e60-d866fb89928d','fulfillment','01a2e2b4-34bb-7001-a753-26349c8bbe6f',1,'done',1,'order.created',1799099790530,NULL,'Waiting for the payment until 2028-01-05T21:56:30.523Z');
INSERT INTO "journey" VALUES('01a2e2b4-34bb-7000-9e60-d866fb89928d','fulfillment','01a2e2b4-34bb-7fff-8ed7-5b8739278732',1,'done',6,'order.reserved',1799099790557,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2e2b4-34bb-7000-9e60-d866fb89928d','fulfillment','01a2e2b4-358c-7000-9d85-1065714dee05',1,'done',8,'payment.completed',1799099790737,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2e2b4-34bb-7000-9e60-d866fb89928d','inventory','01a2e2b4-34bb-7001-a753-26349c8bbe6f',1,'done',2,'order.created',1799099790531,NULL,'Remaining stock: 90');
INSERT INTO "journey" VALUES('01a2e2b4-34bb-7000-9e60-d866fb89928d','notification','01a2e2b4-34bb-7001-a753-26349c8bbe6f',1,'done',4,'order.created',1799099790533,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-34bb-7000-9e60-d866fb89928d','notification','01a2e2b4-34bb-7fff-8ed7-5b8739278732',1,'done',5,'order.reserved',1799099790556,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2e2b4-34bb-7000-9e60-d866fb89928d','order-service','01a2e2b4-358c-7000-9d85-1065714dee05',1,'done',7,'payment.completed',1799099790732,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b4-358e-7000-ac2d-ae60c2a4114e','analytics','01a2e2b4-358e-7001-8c66-00fdf2161741',1,'done',3,'order.created',1799099790741,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2e2b4-358e-7000-ac2d-ae60c2a4114e','fulfillment','01a2e2b4-358e-7001-8c66-00fdf2161741',1,'done',1,'order.created',1799099790740,NULL,'Waiting for the payment until 2028-01-05T21:56:30.734Z');
INSERT INTO "journey" VALUES('01a2e2b4-358e-7000-ac2d-ae60c2a4114e','fulfillment','01a2e2b4-358e-7fff-a09f-c93def12e756',1,'done',6,'order.reserved',1799099790765,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2e2b4-358e-7000-ac2d-ae60c2a4114e','fulfillment','01a2e2b4-365d-7000-ab06-d4ba2e8fb747',1,'done',8,'payment.completed',1799099790946,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2e2b4-358e-7000-ac2d-ae60c2a4114e','inventory','01a2e2b4-358e-7001-8c66-00fdf2161741',1,'done',2,'order.created',1799099790740,NULL,'Remaining stock: 89');
INSERT INTO "journey" VALUES('01a2e2b4-358e-7000-ac2d-ae60c2a4114e','notification','01a2e2b4-358e-7001-8c66-00fdf2161741',1,'done',4,'order.created',1799099790744,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-358e-7000-ac2d-ae60c2a4114e','notification','01a2e2b4-358e-7fff-a09f-c93def12e756',1,'done',5,'order.reserved',1799099790765,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2e2b4-358e-7000-ac2d-ae60c2a4114e','order-service','01a2e2b4-365d-7000-ab06-d4ba2e8fb747',1,'done',7,'payment.completed',1799099790941,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b4-365f-7000-a307-b605ceaba862','analytics','01a2e2b4-365f-7001-8d8a-842d2df8d999',1,'done',2,'order.created',1799099790950,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2e2b4-365f-7000-a307-b605ceaba862','fulfillment','01a2e2b4-365f-7001-8d8a-842d2df8d999',1,'done',1,'order.created',1799099790950,NULL,'Waiting for the payment until 2028-01-05T21:56:30.943Z');
INSERT INTO "journey" VALUES('01a2e2b4-365f-7000-a307-b605ceaba862','fulfillment','01a2e2b4-365f-7fff-9c7b-b1ba1bc165ec',1,'done',6,'order.reserved',1799099790974,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2e2b4-365f-7000-a307-b605ceaba862','fulfillment','01a2e2b4-3734-7000-81d7-bc2fe7ce4376',1,'done',8,'payment.completed',1799099791162,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2e2b4-365f-7000-a307-b605ceaba862','inventory','01a2e2b4-365f-7001-8d8a-842d2df8d999',1,'done',3,'order.created',1799099790950,NULL,'Remaining stock: 88');
INSERT INTO "journey" VALUES('01a2e2b4-365f-7000-a307-b605ceaba862','notification','01a2e2b4-365f-7001-8d8a-842d2df8d999',1,'done',4,'order.created',1799099790953,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-365f-7000-a307-b605ceaba862','notification','01a2e2b4-365f-7fff-9c7b-b1ba1bc165ec',1,'done',5,'order.reserved',1799099790974,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2e2b4-365f-7000-a307-b605ceaba862','order-service','01a2e2b4-3734-7000-81d7-bc2fe7ce4376',1,'done',7,'payment.completed',1799099791156,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b4-3737-7000-ba01-ad8a5465a37b','analytics','01a2e2b4-3737-7001-8a2a-511e28a43d20',1,'done',3,'order.created',1799099791167,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2e2b4-3737-7000-ba01-ad8a5465a37b','fulfillment','01a2e2b4-3737-7001-8a2a-511e28a43d20',1,'done',1,'order.created',1799099791165,NULL,'Waiting for the payment until 2028-01-05T21:56:31.159Z');
INSERT INTO "journey" VALUES('01a2e2b4-3737-7000-ba01-ad8a5465a37b','fulfillment','01a2e2b4-3737-7fff-88f0-8ccc2f927ac7',1,'done',6,'order.reserved',1799099791190,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2e2b4-3737-7000-ba01-ad8a5465a37b','fulfillment','01a2e2b4-380a-7000-8a41-c2973ca4f624',1,'done',8,'payment.completed',1799099791376,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2e2b4-3737-7000-ba01-ad8a5465a37b','inventory','01a2e2b4-3737-7001-8a2a-511e28a43d20',1,'done',2,'order.created',1799099791165,NULL,'Remaining stock: 87');
INSERT INTO "journey" VALUES('01a2e2b4-3737-7000-ba01-ad8a5465a37b','notification','01a2e2b4-3737-7001-8a2a-511e28a43d20',1,'done',4,'order.created',1799099791168,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-3737-7000-ba01-ad8a5465a37b','notification','01a2e2b4-3737-7fff-88f0-8ccc2f927ac7',1,'done',5,'order.reserved',1799099791190,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2e2b4-3737-7000-ba01-ad8a5465a37b','order-service','01a2e2b4-380a-7000-8a41-c2973ca4f624',1,'done',7,'payment.completed',1799099791370,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b4-380e-7000-84c8-0368901c9f6d','analytics','01a2e2b4-380e-7001-8465-2ea494c6f5c1',1,'done',2,'order.created',1799099791380,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2e2b4-380e-7000-84c8-0368901c9f6d','fulfillment','01a2e2b4-380e-7001-8465-2ea494c6f5c1',1,'done',1,'order.created',1799099791383,NULL,'Waiting for the payment until 2028-01-05T21:56:31.374Z');
INSERT INTO "journey" VALUES('01a2e2b4-380e-7000-84c8-0368901c9f6d','fulfillment','01a2e2b4-380e-7fff-a17e-1e75d635c7ff',1,'done',6,'order.reserved',1799099791409,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2e2b4-380e-7000-84c8-0368901c9f6d','fulfillment','01a2e2b4-38df-7000-bdce-ea31fbd6f34b',1,'done',8,'payment.completed',1799099791589,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2e2b4-380e-7000-84c8-0368901c9f6d','inventory','01a2e2b4-380e-7001-8465-2ea494c6f5c1',1,'done',3,'order.created',1799099791383,NULL,'Remaining stock: 86');
INSERT INTO "journey" VALUES('01a2e2b4-380e-7000-84c8-0368901c9f6d','notification','01a2e2b4-380e-7001-8465-2ea494c6f5c1',1,'done',4,'order.created',1799099791384,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-380e-7000-84c8-0368901c9f6d','notification','01a2e2b4-380e-7fff-a17e-1e75d635c7ff',1,'done',5,'order.reserved',1799099791408,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2e2b4-380e-7000-84c8-0368901c9f6d','order-service','01a2e2b4-38df-7000-bdce-ea31fbd6f34b',1,'done',7,'payment.completed',1799099791583,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b4-38e1-7000-9a88-c867e89c8ca1','analytics','01a2e2b4-38e1-7001-bb8c-67d3b2658ed8',1,'done',3,'order.created',1799099791594,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2e2b4-38e1-7000-9a88-c867e89c8ca1','fulfillment','01a2e2b4-38e1-7001-bb8c-67d3b2658ed8',1,'done',1,'order.created',1799099791593,NULL,'Waiting for the payment until 2028-01-05T21:56:31.585Z');
INSERT INTO "journey" VALUES('01a2e2b4-38e1-7000-9a88-c867e89c8ca1','fulfillment','01a2e2b4-38e1-7fff-82a8-37231a544d6e',1,'done',6,'order.reserved',1799099791618,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2e2b4-38e1-7000-9a88-c867e89c8ca1','fulfillment','01a2e2b4-39b6-7000-807e-9e5bf2228ffc',1,'done',8,'payment.completed',1799099791804,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2e2b4-38e1-7000-9a88-c867e89c8ca1','inventory','01a2e2b4-38e1-7001-bb8c-67d3b2658ed8',1,'done',2,'order.created',1799099791593,NULL,'Remaining stock: 85');
INSERT INTO "journey" VALUES('01a2e2b4-38e1-7000-9a88-c867e89c8ca1','notification','01a2e2b4-38e1-7001-bb8c-67d3b2658ed8',1,'done',4,'order.created',1799099791597,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-38e1-7000-9a88-c867e89c8ca1','notification','01a2e2b4-38e1-7fff-82a8-37231a544d6e',1,'done',5,'order.reserved',1799099791619,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2e2b4-38e1-7000-9a88-c867e89c8ca1','order-service','01a2e2b4-39b6-7000-807e-9e5bf2228ffc',1,'done',7,'payment.completed',1799099791798,NULL,'Received, but not counted: the amount is unreadable');
INSERT INTO "journey" VALUES('01a2e2b4-39b9-7000-8164-e5b126e4d4a2','analytics','01a2e2b4-39b9-7001-9dd8-566bbeb4a424',1,'done',2,'order.created',1799099791809,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2e2b4-39b9-7000-8164-e5b126e4d4a2','fulfillment','01a2e2b4-39b9-7001-9dd8-566bbeb4a424',1,'done',1,'order.created',1799099791808,NULL,'Waiting for the payment until 2028-01-05T21:56:31.801Z');
INSERT INTO "journey" VALUES('01a2e2b4-39b9-7000-8164-e5b126e4d4a2','fulfillment','01a2e2b4-39b9-7fff-af2d-f15296dd3034',1,'done',5,'order.reserved',1799099791834,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2e2b4-39b9-7000-8164-e5b126e4d4a2','fulfillment','01a2e2b4-3a8d-7000-b448-0a4510abd026',1,'done',8,'payment.completed',1799099792018,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2e2b4-39b9-7000-8164-e5b126e4d4a2','inventory','01a2e2b4-39b9-7001-9dd8-566bbeb4a424',1,'done',3,'order.created',1799099791809,NULL,'Remaining stock: 84');
INSERT INTO "journey" VALUES('01a2e2b4-39b9-7000-8164-e5b126e4d4a2','notification','01a2e2b4-39b9-7001-9dd8-566bbeb4a424',1,'done',4,'order.created',1799099791812,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-39b9-7000-8164-e5b126e4d4a2','notification','01a2e2b4-39b9-7fff-af2d-f15296dd3034',1,'done',6,'order.reserved',1799099791834,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2e2b4-39b9-7000-8164-e5b126e4d4a2','order-service','01a2e2b4-3a8d-7000-b448-0a4510abd026',1,'done',7,'payment.completed',1799099792013,NULL,'Received, but not counted: the order''s currency is USD');
INSERT INTO "journey" VALUES('01a2e2b4-3a91-7000-a54e-7d71b61b558e','analytics','01a2e2b4-3a91-7001-8ce7-39976b58c168',1,'done',2,'order.created',1799099792025,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2e2b4-3a91-7000-a54e-7d71b61b558e','fulfillment','01a2e2b4-3a91-7001-8ce7-39976b58c168',1,'done',1,'order.created',1799099792026,NULL,'Waiting for the payment until 2028-01-05T21:56:32.017Z');
INSERT INTO "journey" VALUES('01a2e2b4-3a91-7000-a54e-7d71b61b558e','fulfillment','01a2e2b4-3a91-7fff-994e-b5ee7ba4b345',1,'done',5,'order.reserved',1799099792052,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2e2b4-3a91-7000-a54e-7d71b61b558e','fulfillment','01a2e2b4-3b66-7000-9e03-e777d18783b4',1,'done',9,'payment.completed',1799099792237,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2e2b4-3a91-7000-a54e-7d71b61b558e','fulfillment','01a2e2b4-3b69-7000-891e-e44a3db54ce9',1,'done',10,'payment.refunded',1799099792240,NULL,'Refund received');
INSERT INTO "journey" VALUES('01a2e2b4-3a91-7000-a54e-7d71b61b558e','inventory','01a2e2b4-3a91-7001-8ce7-39976b58c168',1,'done',3,'order.created',1799099792026,NULL,'Remaining stock: 83');
INSERT INTO "journey" VALUES('01a2e2b4-3a91-7000-a54e-7d71b61b558e','notification','01a2e2b4-3a91-7001-8ce7-39976b58c168',1,'done',4,'order.created',1799099792029,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-3a91-7000-a54e-7d71b61b558e','notification','01a2e2b4-3a91-7fff-994e-b5ee7ba4b345',1,'done',6,'order.reserved',1799099792052,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2e2b4-3a91-7000-a54e-7d71b61b558e','order-service','01a2e2b4-3b66-7000-9e03-e777d18783b4',1,'done',7,'payment.completed',1799099792230,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b4-3a91-7000-a54e-7d71b61b558e','order-service','01a2e2b4-3b69-7000-891e-e44a3db54ce9',1,'done',8,'payment.refunded',1799099792233,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b4-3b6d-7000-80e5-1d16fb320806','analytics','01a2e2b4-3b6d-7001-8d5e-d41ea2f750b8',1,'done',3,'order.created',1799099792245,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2e2b4-3b6d-7000-80e5-1d16fb320806','fulfillment','01a2e2b4-3b6d-7001-8d5e-d41ea2f750b8',1,'done',1,'order.created',1799099792243,NULL,'Waiting for the payment until 2028-01-05T21:56:32.237Z');
INSERT INTO "journey" VALUES('01a2e2b4-3b6d-7000-80e5-1d16fb320806','fulfillment','01a2e2b4-3b6d-7fff-8059-da85c391b6e0',1,'done',6,'order.reserved',1799099792272,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2e2b4-3b6d-7000-80e5-1d16fb320806','fulfillment','01a2e2b4-3c3f-7000-8c1f-8f05f294e61c',1,'done',9,'payment.completed',1799099792454,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2e2b4-3b6d-7000-80e5-1d16fb320806','fulfillment','01a2e2b4-3c41-7000-8af4-d8b19759a6ee',1,'done',10,'payment.refunded',1799099792457,NULL,'Refund received');
INSERT INTO "journey" VALUES('01a2e2b4-3b6d-7000-80e5-1d16fb320806','inventory','01a2e2b4-3b6d-7001-8d5e-d41ea2f750b8',1,'done',2,'order.created',1799099792244,NULL,'Remaining stock: 82');
INSERT INTO "journey" VALUES('01a2e2b4-3b6d-7000-80e5-1d16fb320806','notification','01a2e2b4-3b6d-7001-8d5e-d41ea2f750b8',1,'done',4,'order.created',1799099792247,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-3b6d-7000-80e5-1d16fb320806','notification','01a2e2b4-3b6d-7fff-8059-da85c391b6e0',1,'done',5,'order.reserved',1799099792271,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2e2b4-3b6d-7000-80e5-1d16fb320806','order-service','01a2e2b4-3c3f-7000-8c1f-8f05f294e61c',1,'done',7,'payment.completed',1799099792447,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b4-3b6d-7000-80e5-1d16fb320806','order-service','01a2e2b4-3c41-7000-8af4-d8b19759a6ee',1,'done',8,'payment.refunded',1799099792449,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b4-3c44-7000-840d-8f12cb7f5685','analytics','01a2e2b4-3c44-7001-a9d9-7c193aabdeb9',1,'done',3,'order.created',1799099792461,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2e2b4-3c44-7000-840d-8f12cb7f5685','fulfillment','01a2e2b4-3c44-7001-a9d9-7c193aabdeb9',1,'done',1,'order.created',1799099792461,NULL,'Waiting for the payment until 2028-01-05T21:56:32.452Z');
INSERT INTO "journey" VALUES('01a2e2b4-3c44-7000-840d-8f12cb7f5685','fulfillment','01a2e2b4-3c44-7fff-936d-e5b16a6038ce',1,'done',6,'order.reserved',1799099792487,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2e2b4-3c44-7000-840d-8f12cb7f5685','fulfillment','01a2e2b4-3d16-7000-b476-4c91333750c1',1,'done',9,'payment.completed',1799099792671,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2e2b4-3c44-7000-840d-8f12cb7f5685','fulfillment','01a2e2b4-3d19-7000-bd7b-cd250a7287b1',1,'done',10,'payment.refunded',1799099792677,NULL,'Refund received');
INSERT INTO "journey" VALUES('01a2e2b4-3c44-7000-840d-8f12cb7f5685','inventory','01a2e2b4-3c44-7001-a9d9-7c193aabdeb9',1,'done',2,'order.created',1799099792461,NULL,'Remaining stock: 81');
INSERT INTO "journey" VALUES('01a2e2b4-3c44-7000-840d-8f12cb7f5685','notification','01a2e2b4-3c44-7001-a9d9-7c193aabdeb9',1,'done',4,'order.created',1799099792465,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-3c44-7000-840d-8f12cb7f5685','notification','01a2e2b4-3c44-7fff-936d-e5b16a6038ce',1,'done',5,'order.reserved',1799099792487,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2e2b4-3c44-7000-840d-8f12cb7f5685','order-service','01a2e2b4-3d16-7000-b476-4c91333750c1',1,'done',7,'payment.completed',1799099792662,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b4-3c44-7000-840d-8f12cb7f5685','order-service','01a2e2b4-3d19-7000-bd7b-cd250a7287b1',1,'done',8,'payment.refunded',1799099792665,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b4-3d1d-7000-a9b3-e2426f4b55b6','analytics','01a2e2b4-3d1d-7001-bd37-0f7d522a1827',1,'done',3,'order.created',1799099792681,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2e2b4-3d1d-7000-a9b3-e2426f4b55b6','analytics','01a2e2b4-3def-7000-9b2e-3476567133c1',1,'done',8,'order.canceled',1799099792886,NULL,'Left out of the revenue: canceled');
INSERT INTO "journey" VALUES('01a2e2b4-3d1d-7000-a9b3-e2426f4b55b6','fulfillment','01a2e2b4-3d1d-7001-bd37-0f7d522a1827',1,'done',1,'order.created',1799099792681,NULL,'Waiting for the payment until 2028-01-05T21:56:32.669Z');
INSERT INTO "journey" VALUES('01a2e2b4-3d1d-7000-a9b3-e2426f4b55b6','fulfillment','01a2e2b4-3d1d-7fff-88e7-5ecf2416373d',1,'done',6,'order.reserved',1799099792711,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2e2b4-3d1d-7000-a9b3-e2426f4b55b6','fulfillment','01a2e2b4-3def-7000-9b2e-3476567133c1',1,'done',9,'order.canceled',1799099792888,NULL,NULL);
INSERT INTO "journey" VALUES('01a2e2b4-3d1d-7000-a9b3-e2426f4b55b6','inventory','01a2e2b4-3d1d-7001-bd37-0f7d522a1827',1,'done',2,'order.created',1799099792682,NULL,'Remaining stock: 80');
INSERT INTO "journey" VALUES('01a2e2b4-3d1d-7000-a9b3-e2426f4b55b6','inventory','01a2e2b4-3def-7000-9b2e-3476567133c1',1,'done',7,'order.canceled',1799099792885,NULL,'Units returned to the stock: 1');
INSERT INTO "journey" VALUES('01a2e2b4-3d1d-7000-a9b3-e2426f4b55b6','notification','01a2e2b4-3d1d-7001-bd37-0f7d522a1827',1,'done',4,'order.created',1799099792686,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-3d1d-7000-a9b3-e2426f4b55b6','notification','01a2e2b4-3d1d-7fff-88e7-5ecf2416373d',1,'done',5,'order.reserved',1799099792708,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2e2b4-3d1d-7000-a9b3-e2426f4b55b6','notification','01a2e2b4-3def-7000-9b2e-3476567133c1',1,'done',10,'order.canceled',1799099792893,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-3df3-7000-8226-ad3db49e03bf','analytics','01a2e2b4-3df3-7001-92a8-036bd8c97324',1,'done',2,'order.created',1799099792894,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2e2b4-3df3-7000-8226-ad3db49e03bf','analytics','01a2e2b4-3ecd-7000-a2d3-a849b16f3fa4',1,'done',10,'order.canceled',1799099793109,NULL,'Left out of the revenue: canceled');
INSERT INTO "journey" VALUES('01a2e2b4-3df3-7000-8226-ad3db49e03bf','fulfillment','01a2e2b4-3df3-7001-92a8-036bd8c97324',1,'done',3,'order.created',1799099792892,NULL,'Waiting for the payment until 2028-01-05T21:56:32.883Z');
INSERT INTO "journey" VALUES('01a2e2b4-3df3-7000-8226-ad3db49e03bf','fulfillment','01a2e2b4-3df3-7fff-9ebf-d525f944e9b5',1,'done',6,'order.reserved',1799099792912,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2e2b4-3df3-7000-8226-ad3db49e03bf','fulfillment','01a2e2b4-3eca-7000-92eb-a6ee355390b9',1,'done',8,'payment.completed',1799099793104,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2e2b4-3df3-7000-8226-ad3db49e03bf','fulfillment','01a2e2b4-3ecd-7000-a2d3-a849b16f3fa4',1,'dead-lettered',9,'order.canceled',1799099793109,NULL,'the order is paid, but canceled or rejected: refund the payment');
INSERT INTO "journey" VALUES('01a2e2b4-3df3-7000-8226-ad3db49e03bf','inventory','01a2e2b4-3df3-7001-92a8-036bd8c97324',1,'done',1,'order.created',1799099792893,NULL,'Remaining stock: 80');
INSERT INTO "journey" VALUES('01a2e2b4-3df3-7000-8226-ad3db49e03bf','inventory','01a2e2b4-3ecd-7000-a2d3-a849b16f3fa4',1,'done',11,'order.canceled',1799099793110,NULL,'Units returned to the stock: 1');
INSERT INTO "journey" VALUES('01a2e2b4-3df3-7000-8226-ad3db49e03bf','notification','01a2e2b4-3df3-7001-92a8-036bd8c97324',1,'done',4,'order.created',1799099792896,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-3df3-7000-8226-ad3db49e03bf','notification','01a2e2b4-3df3-7fff-9ebf-d525f944e9b5',1,'done',5,'order.reserved',1799099792912,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2e2b4-3df3-7000-8226-ad3db49e03bf','notification','01a2e2b4-3ecd-7000-a2d3-a849b16f3fa4',1,'done',12,'order.canceled',1799099793117,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-3df3-7000-8226-ad3db49e03bf','order-service','01a2e2b4-3eca-7000-92eb-a6ee355390b9',1,'done',7,'payment.completed',1799099793098,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b4-3ed4-7000-885c-83f7da7eb0d4','analytics','01a2e2b4-3ed4-7001-9aaf-a2f91af6e466',1,'done',2,'order.created',1799099793120,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2e2b4-3ed4-7000-885c-83f7da7eb0d4','analytics','01a2e2b4-3ed4-7279-8b91-2831c66bad6f',1,'done',5,'inventory.rejected',1799099793138,NULL,'Left out of the revenue: rejected');
INSERT INTO "journey" VALUES('01a2e2b4-3ed4-7000-885c-83f7da7eb0d4','fulfillment','01a2e2b4-3ed4-7001-9aaf-a2f91af6e466',1,'done',1,'order.created',1799099793120,NULL,'Waiting for the payment until 2028-01-05T21:56:33.108Z');
INSERT INTO "journey" VALUES('01a2e2b4-3ed4-7000-885c-83f7da7eb0d4','fulfillment','01a2e2b4-3ed4-7279-8b91-2831c66bad6f',1,'done',6,'inventory.rejected',1799099793139,NULL,NULL);
INSERT INTO "journey" VALUES('01a2e2b4-3ed4-7000-885c-83f7da7eb0d4','fulfillment','01a2e2b4-3fa8-7000-aa4f-3d618169515b',1,'dead-lettered',9,'payment.completed',1799099793325,NULL,'the order is paid, but canceled or rejected: refund the payment');
INSERT INTO "journey" VALUES('01a2e2b4-3ed4-7000-885c-83f7da7eb0d4','inventory','01a2e2b4-3ed4-7001-9aaf-a2f91af6e466',1,'rejected',3,'order.created',1799099793119,NULL,'Out of stock: 2');
INSERT INTO "journey" VALUES('01a2e2b4-3ed4-7000-885c-83f7da7eb0d4','notification','01a2e2b4-3ed4-7001-9aaf-a2f91af6e466',1,'done',4,'order.created',1799099793123,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-3ed4-7000-885c-83f7da7eb0d4','notification','01a2e2b4-3ed4-7279-8b91-2831c66bad6f',1,'done',7,'inventory.rejected',1799099793143,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-3ed4-7000-885c-83f7da7eb0d4','order-service','01a2e2b4-3fa8-7000-aa4f-3d618169515b',1,'done',8,'payment.completed',1799099793320,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b4-3faa-7000-8f78-e961900ad983','analytics','01a2e2b4-3faa-7001-91af-56b6af02a3c8',1,'done',2,'order.created',1799099793330,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2e2b4-3faa-7000-8f78-e961900ad983','fulfillment','01a2e2b4-3faa-7001-91af-56b6af02a3c8',1,'done',1,'order.created',1799099793331,NULL,'Waiting for the payment until 2028-01-05T21:56:33.322Z');
INSERT INTO "journey" VALUES('01a2e2b4-3faa-7000-8f78-e961900ad983','fulfillment','01a2e2b4-3faa-7fff-afda-7f613f1f9f83',1,'done',6,'order.reserved',1799099793356,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2e2b4-3faa-7000-8f78-e961900ad983','fulfillment','01a2e2b4-4080-7000-a091-15c14f2b6758',1,'done',8,'payment.completed',1799099793541,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2e2b4-3faa-7000-8f78-e961900ad983','fulfillment','01a2e2b4-4084-7000-b210-f8a5d412f3c0',1,'done',9,'order.shipped',1799099793546,NULL,NULL);
INSERT INTO "journey" VALUES('01a2e2b4-3faa-7000-8f78-e961900ad983','inventory','01a2e2b4-3faa-7001-91af-56b6af02a3c8',1,'done',3,'order.created',1799099793330,NULL,'Remaining stock: 80');
INSERT INTO "journey" VALUES('01a2e2b4-3faa-7000-8f78-e961900ad983','inventory','01a2e2b4-4084-7000-b210-f8a5d412f3c0',1,'done',10,'order.shipped',1799099793546,NULL,'No longer on hand');
INSERT INTO "journey" VALUES('01a2e2b4-3faa-7000-8f78-e961900ad983','notification','01a2e2b4-3faa-7001-91af-56b6af02a3c8',1,'done',4,'order.created',1799099793334,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-3faa-7000-8f78-e961900ad983','notification','01a2e2b4-3faa-7fff-afda-7f613f1f9f83',1,'done',5,'order.reserved',1799099793356,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2e2b4-3faa-7000-8f78-e961900ad983','notification','01a2e2b4-4084-7000-b210-f8a5d412f3c0',1,'done',11,'order.shipped',1799099793555,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-3faa-7000-8f78-e961900ad983','order-service','01a2e2b4-4080-7000-a091-15c14f2b6758',1,'done',7,'payment.completed',1799099793536,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b4-4089-7000-adc9-404d575d12f4','analytics','01a2e2b4-4089-7001-9bef-3efe81b799fa',1,'done',3,'order.created',1799099793552,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2e2b4-4089-7000-adc9-404d575d12f4','fulfillment','01a2e2b4-4089-7001-9bef-3efe81b799fa',1,'done',1,'order.created',1799099793551,NULL,'Waiting for the payment until 2028-01-05T21:56:33.545Z');
INSERT INTO "journey" VALUES('01a2e2b4-4089-7000-adc9-404d575d12f4','fulfillment','01a2e2b4-4089-7fff-9f0f-9ff94f7bbf2d',1,'done',6,'order.reserved',1799099793572,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2e2b4-4089-7000-adc9-404d575d12f4','fulfillment','01a2e2b4-4159-7000-93d8-4c13cd413646',1,'done',8,'payment.completed',1799099793758,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2e2b4-4089-7000-adc9-404d575d12f4','fulfillment','01a2e2b4-415c-7000-857f-eb1b0e60dd9a',1,'done',9,'order.shipped',1799099793763,NULL,NULL);
INSERT INTO "journey" VALUES('01a2e2b4-4089-7000-adc9-404d575d12f4','inventory','01a2e2b4-4089-7001-9bef-3efe81b799fa',1,'done',2,'order.created',1799099793552,NULL,'Remaining stock: 79');
INSERT INTO "journey" VALUES('01a2e2b4-4089-7000-adc9-404d575d12f4','inventory','01a2e2b4-415c-7000-857f-eb1b0e60dd9a',1,'done',10,'order.shipped',1799099793763,NULL,'No longer on hand');
INSERT INTO "journey" VALUES('01a2e2b4-4089-7000-adc9-404d575d12f4','notification','01a2e2b4-4089-7001-9bef-3efe81b799fa',1,'done',4,'order.created',1799099793556,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-4089-7000-adc9-404d575d12f4','notification','01a2e2b4-4089-7fff-9f0f-9ff94f7bbf2d',1,'done',5,'order.reserved',1799099793571,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2e2b4-4089-7000-adc9-404d575d12f4','notification','01a2e2b4-415c-7000-857f-eb1b0e60dd9a',1,'done',11,'order.shipped',1799099793772,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-4089-7000-adc9-404d575d12f4','order-service','01a2e2b4-4159-7000-93d8-4c13cd413646',1,'done',7,'payment.completed',1799099793753,NULL,'Received');
INSERT INTO "journey" VALUES('01a2e2b4-4163-7000-95a9-c1f05a6f0518','analytics','01a2e2b4-4163-7001-a159-807f8564130b',1,'done',3,'order.created',1799099793770,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2e2b4-4163-7000-95a9-c1f05a6f0518','fulfillment','01a2e2b4-4163-7001-a159-807f8564130b',1,'done',1,'order.created',1799099793771,NULL,'Waiting for the payment until 2028-01-05T21:56:33.763Z');
INSERT INTO "journey" VALUES('01a2e2b4-4163-7000-95a9-c1f05a6f0518','fulfillment','01a2e2b4-4163-7fff-9c0c-a7e348a55d70',1,'done',6,'order.reserved',1799099793788,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2e2b4-4163-7000-95a9-c1f05a6f0518','fulfillment','01a2e2b4-4237-7000-9629-89c95bb9e756',1,'done',8,'payment.completed',1799099793981,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2e2b4-4163-7000-95a9-c1f05a6f0518','fulfillment','01a2e2b4-423b-7000-9b1c-1526896e1b7f',1,'done',9,'order.shipped',1799099793988,NULL,NULL);
INSERT INTO "journey" VALUES('01a2e2b4-4163-7000-95a9-c1f05a6f0518','inventory','01a2e2b4-4163-7001-a159-807f8564130b',1,'done',2,'order.created',1799099793769,NULL,'Remaining stock: 78');
INSERT INTO "journey" VALUES('01a2e2b4-4163-7000-95a9-c1f05a6f0518','inventory','01a2e2b4-423b-7000-9b1c-1526896e1b7f',1,'done',11,'order.shipped',1799099793990,NULL,'No longer on hand');
INSERT INTO "journey" VALUES('01a2e2b4-4163-7000-95a9-c1f05a6f0518','notification','01a2e2b4-4163-7001-a159-807f8564130b',1,'done',4,'order.created',1799099793773,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-4163-7000-95a9-c1f05a6f0518','notification','01a2e2b4-4163-7fff-9c0c-a7e348a55d70',1,'done',5,'order.reserved',1799099793789,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2e2b4-4163-7000-95a9-c1f05a6f0518','notification','01a2e2b4-423b-7000-9b1c-1526896e1b7f',1,'done',10,'order.shipped',1799099793992,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2e2b4-4163-7000-95a9-c1f05a6f0518','order-service','01a2e2b4-4237-7000-9629-89c95bb9e756',1,'done',7,'payment.completed',1799099793975,NULL,'Received');
CREATE TABLE last_start (at_ms BIGINT NOT NULL);
INSERT INTO "last_start" VALUES(1799099788315);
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
INSERT INTO "orders" VALUES('01a2e2b4-2d31-7000-8b40-df1ce99925b1','reserved','01a2e2b4-2d31-7001-86d4-79f9fec9af61',2,1799099788593,NULL,'unpaid','USD',0,0,0,4900,NULL,'unpaid@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2e2b4-2e03-7000-8053-843ad15de415','reserved','01a2e2b4-2e03-7001-beed-7e67cf1f6a79',2,1799099788803,NULL,'one-cent','USD',0,0,0,4900,NULL,'one-cent@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,1,NULL);
INSERT INTO "orders" VALUES('01a2e2b4-2ed9-7000-9daa-6363193e26c2','reserved','01a2e2b4-2ed9-7001-94aa-4056a21189fc',2,1799099789017,NULL,'zero','USD',0,0,0,4900,NULL,'zero@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,0,NULL);
INSERT INTO "orders" VALUES('01a2e2b4-2fad-7000-8241-418278b31503','reserved','01a2e2b4-2fad-7001-b460-91abf00058b4',2,1799099789229,NULL,'paid','USD',0,0,0,4900,NULL,'paid@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,4900,NULL);
INSERT INTO "orders" VALUES('01a2e2b4-3085-7000-a262-d32a3926a222','reserved','01a2e2b4-3085-7001-83e0-85088a6a2a58',2,1799099789445,NULL,'overpaid','USD',0,0,0,4900,NULL,'overpaid@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,6000,NULL);
INSERT INTO "orders" VALUES('01a2e2b4-315b-7000-84e0-14596b528c58','reserved','01a2e2b4-315b-7001-bd88-a1205e4f744a',2,1799099789659,NULL,'goodwill','USD',0,0,0,4900,NULL,'goodwill@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,4900,500);
INSERT INTO "orders" VALUES('01a2e2b4-3235-7000-985a-e3c50ee47da8','reserved','01a2e2b4-3235-7001-9f14-5a68f0360f2f',2,1799099789877,NULL,'refunded','USD',0,0,0,4900,NULL,'refunded@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,4900,4900);
INSERT INTO "orders" VALUES('01a2e2b4-330f-7000-825b-3a9c9adb7bf5','reserved','01a2e2b4-330f-7001-861c-724475c0a8f8',2,1799099790095,NULL,'no-data','USD',0,0,0,4900,NULL,'no-data@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,4900,NULL);
INSERT INTO "orders" VALUES('01a2e2b4-33e6-7000-94a3-e59c2055faeb','reserved','01a2e2b4-33e6-7001-821a-8c3b6feeb1ab',2,1799099790310,NULL,'empty-data','USD',0,0,0,4900,NULL,'empty-data@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,4900,NULL);
INSERT INTO "orders" VALUES('01a2e2b4-34bb-7000-9e60-d866fb89928d','reserved','01a2e2b4-34bb-7001-a753-26349c8bbe6f',2,1799099790523,NULL,'only-currency','USD',0,0,0,4900,NULL,'only-currency@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,4900,NULL);
INSERT INTO "orders" VALUES('01a2e2b4-358e-7000-ac2d-ae60c2a4114e','reserved','01a2e2b4-358e-7001-8c66-00fdf2161741',2,1799099790734,NULL,'other-member','USD',0,0,0,4900,NULL,'other-member@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,4900,NULL);
INSERT INTO "orders" VALUES('01a2e2b4-365f-7000-a307-b605ceaba862','reserved','01a2e2b4-365f-7001-8d8a-842d2df8d999',2,1799099790943,NULL,'other-member-with-symbol','USD',0,0,0,4900,NULL,'other-member-with-symbol@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,4900,NULL);
INSERT INTO "orders" VALUES('01a2e2b4-3737-7000-ba01-ad8a5465a37b','reserved','01a2e2b4-3737-7001-8a2a-511e28a43d20',2,1799099791159,NULL,'empty-amount','USD',0,0,0,4900,NULL,'empty-amount@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,4900,NULL);
INSERT INTO "orders" VALUES('01a2e2b4-380e-7000-84c8-0368901c9f6d','reserved','01a2e2b4-380e-7001-8465-2ea494c6f5c1',2,1799099791374,NULL,'null-amount','USD',0,0,0,4900,NULL,'null-amount@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,4900,NULL);
INSERT INTO "orders" VALUES('01a2e2b4-38e1-7000-9a88-c867e89c8ca1','reserved','01a2e2b4-38e1-7001-bb8c-67d3b2658ed8',2,1799099791585,NULL,'unreadable','USD',0,0,0,4900,NULL,'unreadable@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,0,NULL);
INSERT INTO "orders" VALUES('01a2e2b4-39b9-7000-8164-e5b126e4d4a2','reserved','01a2e2b4-39b9-7001-9dd8-566bbeb4a424',2,1799099791801,NULL,'yen','USD',0,0,0,4900,NULL,'yen@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,0,NULL);
INSERT INTO "orders" VALUES('01a2e2b4-3a91-7000-a54e-7d71b61b558e','reserved','01a2e2b4-3a91-7001-8ce7-39976b58c168',2,1799099792017,NULL,'refund-without-data','USD',0,0,0,4900,NULL,'refund-without-data@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,4900,4900);
INSERT INTO "orders" VALUES('01a2e2b4-3b6d-7000-80e5-1d16fb320806','reserved','01a2e2b4-3b6d-7001-8d5e-d41ea2f750b8',2,1799099792237,NULL,'refund-with-other-member','USD',0,0,0,4900,NULL,'refund-with-other-member@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,4900,4900);
INSERT INTO "orders" VALUES('01a2e2b4-3c44-7000-840d-8f12cb7f5685','reserved','01a2e2b4-3c44-7001-a9d9-7c193aabdeb9',2,1799099792452,NULL,'refund-of-other-member','USD',0,0,0,4900,NULL,'refund-of-other-member@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,4900,500);
INSERT INTO "orders" VALUES('01a2e2b4-3d1d-7000-a9b3-e2426f4b55b6','canceled','01a2e2b4-3d1d-7001-bd37-0f7d522a1827',2,1799099792669,NULL,'canceled-unpaid','USD',0,0,0,4900,NULL,'canceled-unpaid@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2e2b4-3df3-7000-8226-ad3db49e03bf','canceled','01a2e2b4-3df3-7001-92a8-036bd8c97324',2,1799099792883,NULL,'canceled-paid','USD',0,0,0,4900,NULL,'canceled-paid@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,4900,NULL);
INSERT INTO "orders" VALUES('01a2e2b4-3ed4-7000-885c-83f7da7eb0d4','rejected','01a2e2b4-3ed4-7001-9aaf-a2f91af6e466',2,1799099793108,NULL,'rejected-paid','USD',0,0,0,4900,NULL,'rejected-paid@customers.example',NULL,NULL,NULL,'Out of stock: 2',NULL,'[{"sku":"2","quantity":4900,"price":0.01}]',NULL,0,4900,NULL);
INSERT INTO "orders" VALUES('01a2e2b4-3faa-7000-8f78-e961900ad983','shipped','01a2e2b4-3faa-7001-91af-56b6af02a3c8',2,1799099793322,NULL,'shipped-paid','USD',0,0,0,4900,NULL,'shipped-paid@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,4900,NULL);
INSERT INTO "orders" VALUES('01a2e2b4-4089-7000-adc9-404d575d12f4','shipped','01a2e2b4-4089-7001-9bef-3efe81b799fa',2,1799099793545,NULL,'shipped-one-cent','USD',0,0,0,4900,NULL,'shipped-one-cent@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,1,NULL);
INSERT INTO "orders" VALUES('01a2e2b4-4163-7000-95a9-c1f05a6f0518','shipped','01a2e2b4-4163-7001-a159-807f8564130b',2,1799099793763,NULL,'shipped-other-member','USD',0,0,0,4900,NULL,'shipped-other-member@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,4900,NULL);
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
INSERT INTO "schema_migrations" VALUES('delayed-events-1','2027-01-04T21:56:28.309Z');
INSERT INTO "schema_migrations" VALUES('delayed-events-2','2027-01-04T21:56:28.309Z');
INSERT INTO "schema_migrations" VALUES('event-log-1','2027-01-04T21:56:28.304Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2027-01-04T21:56:28.306Z');
INSERT INTO "schema_migrations" VALUES('job-outcomes-1','2027-01-04T21:56:28.308Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2027-01-04T21:56:28.303Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2027-01-04T21:56:28.304Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2027-01-04T21:56:28.307Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2027-01-04T21:56:28.304Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2027-01-04T21:56:28.306Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2027-01-04T21:56:28.306Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2027-01-04T21:56:28.306Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2027-01-04T21:56:28.306Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2027-01-04T21:56:28.305Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-04T21:56:28.305Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2027-01-04T21:56:28.307Z');
INSERT INTO "schema_migrations" VALUES('payments-2','2027-01-04T21:56:28.308Z');
INSERT INTO "schema_migrations" VALUES('pending-erasures-1','2027-01-04T21:56:28.307Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-04T21:56:28.305Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-04T21:56:28.306Z');
INSERT INTO "schema_migrations" VALUES('services-1','2027-01-04T21:56:28.307Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"1.12.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-04T21:56:28.308Z"}',1799099788308);
INSERT INTO "services" VALUES('fulfillment','{"version":"1.12.0","types":["fulfillment.booking","fulfillment.check","fulfillment.deadline","fulfillment.shipment","inventory.rejected","order.canceled","order.created","order.reserved","order.shipped","payment.completed","payment.refunded"],"awaited":["order.reserved","payment.completed","payment.refunded"],"has_timers":true,"has_erasure":false,"announced_at":"2027-01-04T21:56:28.234Z"}',1799099788234);
INSERT INTO "services" VALUES('inventory','{"version":"1.12.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-04T21:56:28.266Z"}',1799099788266);
INSERT INTO "services" VALUES('notification','{"version":"1.12.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-04T21:56:28.313Z"}',1799099788313);
CREATE TABLE unclear_amounts (
    order_id TEXT NOT NULL,
    event_id TEXT NOT NULL,
    type TEXT NOT NULL,
    reason TEXT NOT NULL,
    is_replaced BIGINT NOT NULL,
    PRIMARY KEY (order_id, event_id)
) WITHOUT ROWID;
INSERT INTO "unclear_amounts" VALUES('01a2e2b4-38e1-7000-9a88-c867e89c8ca1','01a2e2b4-39b6-7000-807e-9e5bf2228ffc','payment.completed','the amount is unreadable',0);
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
