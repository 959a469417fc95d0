BEGIN TRANSACTION;
CREATE TABLE ambiguous_payments (order_id TEXT PRIMARY KEY, at_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE event_keys (
    key TEXT PRIMARY KEY,
    event_id TEXT NOT NULL,
    is_erased BIGINT NOT NULL DEFAULT 0
) WITHOUT ROWID;
INSERT INTO "event_keys" VALUES('0e9a3ae609050561a60fefa7e4b744f56f0ee72859cf20bed2ea7f80a44bdcdc','01a2f23d-0cc3-7000-9dd2-8c01df0ae56a',0);
INSERT INTO "event_keys" VALUES('1be6e7e77e3ad31ee00ccbe89881cd8e3b2a3354a340979a73d12df9a74d0157','01a2f23d-063d-7000-85ca-3fb02f91d8d4',0);
INSERT INTO "event_keys" VALUES('30f9456d556628e8b91631d266c36b4fd28c9d530274be7a66bc32d95fd054a1','01a2f23d-113a-7000-a9ba-a55242216189',0);
INSERT INTO "event_keys" VALUES('318a19d109bff547c2d9a215e64bf13f57f9758aecddc563d8bcae31c5262537','01a2f23d-1975-7000-a2a9-c46f5dd20942',0);
INSERT INTO "event_keys" VALUES('37b7e3998be29232446041271f8e03eb5388d6a7ce6e16f84bf2e115e67bf4f1','01a2f23d-13b1-7000-add8-8e37a2d66f98',0);
INSERT INTO "event_keys" VALUES('3c415abec11904f688d63ab903a1443760e152ea2aa644c706d7cda3579538ac','01a2f23d-0507-7000-acb3-bc12d401413a',0);
INSERT INTO "event_keys" VALUES('3e0343deeae565aa44934bc75274a98f04706b0fece059dcb8323fc6d85730ec','01a2f23d-0bae-7000-a7d0-7b2fad4b0c8b',0);
INSERT INTO "event_keys" VALUES('40d067da4181c42bd7b75741644f61f6210a4b3524f819bdd9f98a967a2474ec','01a2f23d-03f3-7000-94a2-c19fbf692309',0);
INSERT INTO "event_keys" VALUES('45a9cd9bd2174c96885f94290bdd6ffda7244ce1c4644ad8cab25ec73d379f27','01a2f23d-1129-7000-b5ff-943d0e27f200',0);
INSERT INTO "event_keys" VALUES('45d590b3d5c4dbcdd7822913f0c33a90ff3f92c04e9a1eb7751a920a6c3017a6','01a2f23d-14b6-7000-b694-db509cbf2c6b',0);
INSERT INTO "event_keys" VALUES('4a719ed1893b73a4a26215d7400ae10d1952be66702f04ff23e3cc7ffb23dcce','01a2f23d-00bc-7000-a72c-17a37d9b7994',0);
INSERT INTO "event_keys" VALUES('4b75ff008df6a8173320a866c7ad05a788f61c108b7053a8d2327fb18a31f962','01a2f23d-1bd0-7000-94c6-fbcf36f6b785',0);
INSERT INTO "event_keys" VALUES('4c30390b1337be88ca8e4db41c7339d682ef07bb724113018939ad425237b283','01a2f23d-0a8f-7000-a047-987adc7522d3',0);
INSERT INTO "event_keys" VALUES('6da368e940a8c2c880910536836a67e035055e17b9ffd68d998c946cd3a1495e','01a2f23d-0871-7000-a215-30353e04a313',0);
INSERT INTO "event_keys" VALUES('71ee9a656aba03dc8d12b9b21c911f1693988f22e5c462b984d31fe902ac8f41','01a2f23d-170b-7000-9c9a-58b5de600cfe',0);
INSERT INTO "event_keys" VALUES('75e0203fa18e415d4129cfef55b992e67fe6dfeb35923ebe52feddf7910f2432','01a2f23d-184d-7000-a2b5-a13689ae33e5',0);
INSERT INTO "event_keys" VALUES('87f764cd441bea6819b983292690beff4fbd52b6c24a960bbdc45b1ef3a9836c','01a2f23d-0984-7000-bb9e-52b44e5347c9',0);
INSERT INTO "event_keys" VALUES('9c4102ce85d85629705efca286f438b8356271e17296d4b6cff0a73765550933','01a2f23d-02df-7000-91ab-c57fccc7b5fa',0);
INSERT INTO "event_keys" VALUES('9df561e71d7f219792bb6403940526c288295a994d63cee8e1b947b3e8451b45','01a2f23d-03e2-7000-b042-ea707d0e7a93',0);
INSERT INTO "event_keys" VALUES('a2de28dd67f18c65b939c0c87bfe7313cf253ebaf2319f01ef9d888c762e905f','01a2f23d-0514-7000-a508-cf69d3236450',0);
INSERT INTO "event_keys" VALUES('ce9cfebdc1aea30219a569ab175398d2a81bcb28f15b2d3f9fcb6b82320b38fe','01a2f23d-075b-7000-b4d4-fa557a661932',0);
INSERT INTO "event_keys" VALUES('d263610c258b7a57c166b87f88c39b11235fa6cd7959dc5f7ad67458609665c5','01a2f23d-0ffa-7000-8a9f-8dcc4af8a000',0);
INSERT INTO "event_keys" VALUES('d2aa5bc64480c3be5e2f160e7436dc675ac762280e699ee762038170171a5fa9','01a2f23d-0dc2-7000-af4e-05e754a99c1b',0);
INSERT INTO "event_keys" VALUES('dd83c357f7b9a08859915e11f2c78a7be66084f0ed07ed3004c33715002c3c38','01a2f23d-01cf-7000-8550-04be4d07c8ca',0);
INSERT INTO "event_keys" VALUES('e6831c1c8991d53f48839076f88382a44d28e7fea9fc79c17028004e3d59a621','01a2f23c-ff99-7000-b128-8a3cd9054262',0);
INSERT INTO "event_keys" VALUES('e69ff0d4e5e9dfa5002b97ecf878ac141ff4dc2ef9a812a0f6f03b4dfb750f4a','01a2f23d-1aa9-7000-91f6-fd3846c91ee2',0);
INSERT INTO "event_keys" VALUES('f09dae0940c48697207c436667e2ba4264fa34ab044003948c25b368c165538f','01a2f23d-1011-7000-be47-9dca5da4526f',0);
INSERT INTO "event_keys" VALUES('f0fb5a6d46ad58f6a4ed1e8cd68f3713977bf084bfa8ac7601adf8ca3280a762','01a2f23d-0ee1-7000-b642-4be2787812d0',0);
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
INSERT INTO "events" VALUES('01a2f23c-fd95-7001-bdf4-3c4aa6577999',1799360413077,'order.created',2,'/order-service','01a2f23c-fd95-7000-a617-31083dfaff22',NULL,'{"id":"01a2f23c-fd95-7000-a617-31083dfaff22","reference":"unpaid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:13.077Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"unpaid@customers.example"}');
INSERT INTO "events" VALUES('01a2f23c-fd95-7fff-bc98-2dd8eb661be8',1799360413186,'order.reserved',1,'/order-service','01a2f23c-fd95-7000-a617-31083dfaff22',NULL,'{"id":"01a2f23c-fd95-7000-a617-31083dfaff22","reference":"unpaid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:13.077Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"unpaid@customers.example","order_id":"01a2f23c-fd95-7000-a617-31083dfaff22","created_event_id":"01a2f23c-fd95-7001-bdf4-3c4aa6577999","reserved_at":"2027-01-07T22:20:13.186Z"}');
INSERT INTO "events" VALUES('01a2f23c-fe8f-7001-bc4a-82b47a00bc2a',1799360413327,'order.created',2,'/order-service','01a2f23c-fe8f-7000-8465-8a1ed2e33d7f',NULL,'{"id":"01a2f23c-fe8f-7000-8465-8a1ed2e33d7f","reference":"one-cent","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:13.327Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"one-cent@customers.example"}');
INSERT INTO "events" VALUES('01a2f23c-fe8f-7fff-8308-aa70a25e43ea',1799360413385,'order.reserved',1,'/order-service','01a2f23c-fe8f-7000-8465-8a1ed2e33d7f',NULL,'{"id":"01a2f23c-fe8f-7000-8465-8a1ed2e33d7f","reference":"one-cent","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:13.327Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"one-cent@customers.example","order_id":"01a2f23c-fe8f-7000-8465-8a1ed2e33d7f","created_event_id":"01a2f23c-fe8f-7001-bc4a-82b47a00bc2a","reserved_at":"2027-01-07T22:20:13.385Z"}');
INSERT INTO "events" VALUES('01a2f23c-ff99-7000-b128-8a3cd9054262',1799360413593,'payment.completed',1,'/order-service','01a2f23c-fe8f-7000-8465-8a1ed2e33d7f',NULL,'{"amount":0.01}');
INSERT INTO "events" VALUES('01a2f23c-ffad-7001-b77d-ef368d06ce79',1799360413613,'order.created',2,'/order-service','01a2f23c-ffad-7000-86a5-0de285e65ff5',NULL,'{"id":"01a2f23c-ffad-7000-86a5-0de285e65ff5","reference":"zero","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:13.613Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"zero@customers.example"}');
INSERT INTO "events" VALUES('01a2f23c-ffad-7fff-aee1-e0da82ee72b5',1799360413715,'order.reserved',1,'/order-service','01a2f23c-ffad-7000-86a5-0de285e65ff5',NULL,'{"id":"01a2f23c-ffad-7000-86a5-0de285e65ff5","reference":"zero","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:13.613Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"zero@customers.example","order_id":"01a2f23c-ffad-7000-86a5-0de285e65ff5","created_event_id":"01a2f23c-ffad-7001-b77d-ef368d06ce79","reserved_at":"2027-01-07T22:20:13.715Z"}');
INSERT INTO "events" VALUES('01a2f23d-00bc-7000-a72c-17a37d9b7994',1799360413884,'payment.completed',1,'/order-service','01a2f23c-ffad-7000-86a5-0de285e65ff5',NULL,'{"amount":0}');
INSERT INTO "events" VALUES('01a2f23d-00d4-7001-9eea-f620b349a6fc',1799360413908,'order.created',2,'/order-service','01a2f23d-00d4-7000-9b8a-eda8bb486f33',NULL,'{"id":"01a2f23d-00d4-7000-9b8a-eda8bb486f33","reference":"paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:13.908Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"paid@customers.example"}');
INSERT INTO "events" VALUES('01a2f23d-00d4-7fff-895d-b8a3f3eaa743',1799360413983,'order.reserved',1,'/order-service','01a2f23d-00d4-7000-9b8a-eda8bb486f33',NULL,'{"id":"01a2f23d-00d4-7000-9b8a-eda8bb486f33","reference":"paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:13.908Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"paid@customers.example","order_id":"01a2f23d-00d4-7000-9b8a-eda8bb486f33","created_event_id":"01a2f23d-00d4-7001-9eea-f620b349a6fc","reserved_at":"2027-01-07T22:20:13.983Z"}');
INSERT INTO "events" VALUES('01a2f23d-01cf-7000-8550-04be4d07c8ca',1799360414159,'payment.completed',1,'/order-service','01a2f23d-00d4-7000-9b8a-eda8bb486f33',NULL,'{"amount":49}');
INSERT INTO "events" VALUES('01a2f23d-01ea-7001-967d-9747fa5e0203',1799360414186,'order.created',2,'/order-service','01a2f23d-01ea-7000-b4da-dfd9d620b7ee',NULL,'{"id":"01a2f23d-01ea-7000-b4da-dfd9d620b7ee","reference":"overpaid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:14.186Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"overpaid@customers.example"}');
INSERT INTO "events" VALUES('01a2f23d-01ea-7fff-93b5-2f1454008824',1799360414266,'order.reserved',1,'/order-service','01a2f23d-01ea-7000-b4da-dfd9d620b7ee',NULL,'{"id":"01a2f23d-01ea-7000-b4da-dfd9d620b7ee","reference":"overpaid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:14.186Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"overpaid@customers.example","order_id":"01a2f23d-01ea-7000-b4da-dfd9d620b7ee","created_event_id":"01a2f23d-01ea-7001-967d-9747fa5e0203","reserved_at":"2027-01-07T22:20:14.266Z"}');
INSERT INTO "events" VALUES('01a2f23d-02df-7000-91ab-c57fccc7b5fa',1799360414431,'payment.completed',1,'/order-service','01a2f23d-01ea-7000-b4da-dfd9d620b7ee',NULL,'{"amount":60}');
INSERT INTO "events" VALUES('01a2f23d-02ec-7001-9c4f-343859835bf4',1799360414444,'order.created',2,'/order-service','01a2f23d-02ec-7000-a58e-c4a231a15e5c',NULL,'{"id":"01a2f23d-02ec-7000-a58e-c4a231a15e5c","reference":"goodwill","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:14.444Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"goodwill@customers.example"}');
INSERT INTO "events" VALUES('01a2f23d-02ec-7fff-ba1b-132d5d8d5231',1799360414514,'order.reserved',1,'/order-service','01a2f23d-02ec-7000-a58e-c4a231a15e5c',NULL,'{"id":"01a2f23d-02ec-7000-a58e-c4a231a15e5c","reference":"goodwill","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:14.444Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"goodwill@customers.example","order_id":"01a2f23d-02ec-7000-a58e-c4a231a15e5c","created_event_id":"01a2f23d-02ec-7001-9c4f-343859835bf4","reserved_at":"2027-01-07T22:20:14.514Z"}');
INSERT INTO "events" VALUES('01a2f23d-03e2-7000-b042-ea707d0e7a93',1799360414690,'payment.completed',1,'/order-service','01a2f23d-02ec-7000-a58e-c4a231a15e5c',NULL,'{"amount":49}');
INSERT INTO "events" VALUES('01a2f23d-03f3-7000-94a2-c19fbf692309',1799360414707,'payment.refunded',1,'/order-service','01a2f23d-02ec-7000-a58e-c4a231a15e5c',NULL,'{"amount":5}');
INSERT INTO "events" VALUES('01a2f23d-0408-7001-b13a-4c61f9dc3e4c',1799360414728,'order.created',2,'/order-service','01a2f23d-0408-7000-b330-01d27851fd4d',NULL,'{"id":"01a2f23d-0408-7000-b330-01d27851fd4d","reference":"refunded","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:14.728Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refunded@customers.example"}');
INSERT INTO "events" VALUES('01a2f23d-0408-7fff-8850-1e7b646dc3f7',1799360414812,'order.reserved',1,'/order-service','01a2f23d-0408-7000-b330-01d27851fd4d',NULL,'{"id":"01a2f23d-0408-7000-b330-01d27851fd4d","reference":"refunded","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:14.728Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refunded@customers.example","order_id":"01a2f23d-0408-7000-b330-01d27851fd4d","created_event_id":"01a2f23d-0408-7001-b13a-4c61f9dc3e4c","reserved_at":"2027-01-07T22:20:14.812Z"}');
INSERT INTO "events" VALUES('01a2f23d-0507-7000-acb3-bc12d401413a',1799360414984,'payment.completed',1,'/order-service','01a2f23d-0408-7000-b330-01d27851fd4d',NULL,'{"amount":49}');
INSERT INTO "events" VALUES('01a2f23d-0514-7000-a508-cf69d3236450',1799360414996,'payment.refunded',1,'/order-service','01a2f23d-0408-7000-b330-01d27851fd4d',NULL,'{"amount":49}');
INSERT INTO "events" VALUES('01a2f23d-0529-7001-ab9e-befafd2443ef',1799360415017,'order.created',2,'/order-service','01a2f23d-0529-7000-9223-e09f72581ec9',NULL,'{"id":"01a2f23d-0529-7000-9223-e09f72581ec9","reference":"no-data","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:15.017Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"no-data@customers.example"}');
INSERT INTO "events" VALUES('01a2f23d-0529-7fff-bf00-6b4206bfbd61',1799360415093,'order.reserved',1,'/order-service','01a2f23d-0529-7000-9223-e09f72581ec9',NULL,'{"id":"01a2f23d-0529-7000-9223-e09f72581ec9","reference":"no-data","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:15.017Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"no-data@customers.example","order_id":"01a2f23d-0529-7000-9223-e09f72581ec9","created_event_id":"01a2f23d-0529-7001-ab9e-befafd2443ef","reserved_at":"2027-01-07T22:20:15.093Z"}');
INSERT INTO "events" VALUES('01a2f23d-063d-7000-85ca-3fb02f91d8d4',1799360415293,'payment.completed',1,'/order-service','01a2f23d-0529-7000-9223-e09f72581ec9',NULL,'{}');
INSERT INTO "events" VALUES('01a2f23d-065a-7001-91fe-306167489441',1799360415322,'order.created',2,'/order-service','01a2f23d-065a-7000-ad57-4be60844b44b',NULL,'{"id":"01a2f23d-065a-7000-ad57-4be60844b44b","reference":"empty-data","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:15.322Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"empty-data@customers.example"}');
INSERT INTO "events" VALUES('01a2f23d-065a-7fff-b762-ea8a594ae2b5',1799360415391,'order.reserved',1,'/order-service','01a2f23d-065a-7000-ad57-4be60844b44b',NULL,'{"id":"01a2f23d-065a-7000-ad57-4be60844b44b","reference":"empty-data","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:15.322Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"empty-data@customers.example","order_id":"01a2f23d-065a-7000-ad57-4be60844b44b","created_event_id":"01a2f23d-065a-7001-91fe-306167489441","reserved_at":"2027-01-07T22:20:15.391Z"}');
INSERT INTO "events" VALUES('01a2f23d-075b-7000-b4d4-fa557a661932',1799360415579,'payment.completed',1,'/order-service','01a2f23d-065a-7000-ad57-4be60844b44b',NULL,'{}');
INSERT INTO "events" VALUES('01a2f23d-076c-7001-bfab-ba6022054117',1799360415596,'order.created',2,'/order-service','01a2f23d-076c-7000-8016-008d47fdde7c',NULL,'{"id":"01a2f23d-076c-7000-8016-008d47fdde7c","reference":"only-currency","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:15.596Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"only-currency@customers.example"}');
INSERT INTO "events" VALUES('01a2f23d-076c-7fff-be7a-af8498fe8635',1799360415654,'order.reserved',1,'/order-service','01a2f23d-076c-7000-8016-008d47fdde7c',NULL,'{"id":"01a2f23d-076c-7000-8016-008d47fdde7c","reference":"only-currency","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:15.596Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"only-currency@customers.example","order_id":"01a2f23d-076c-7000-8016-008d47fdde7c","created_event_id":"01a2f23d-076c-7001-bfab-ba6022054117","reserved_at":"2027-01-07T22:20:15.654Z"}');
INSERT INTO "events" VALUES('01a2f23d-0871-7000-a215-30353e04a313',1799360415857,'payment.completed',1,'/order-service','01a2f23d-076c-7000-8016-008d47fdde7c',NULL,'{"currency":"USD"}');
INSERT INTO "events" VALUES('01a2f23d-0893-7000-b75c-118b18a7102c',1799360415891,'order.created',2,'/order-service','01a2f23d-0892-7000-9b43-a022c63206f2',NULL,'{"id":"01a2f23d-0892-7000-9b43-a022c63206f2","reference":"other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:15.891Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"other-member@customers.example"}');
INSERT INTO "events" VALUES('01a2f23d-0893-7fff-97e9-474f1ac982a6',1799360415963,'order.reserved',1,'/order-service','01a2f23d-0892-7000-9b43-a022c63206f2',NULL,'{"id":"01a2f23d-0892-7000-9b43-a022c63206f2","reference":"other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:15.891Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"other-member@customers.example","order_id":"01a2f23d-0892-7000-9b43-a022c63206f2","created_event_id":"01a2f23d-0893-7000-b75c-118b18a7102c","reserved_at":"2027-01-07T22:20:15.963Z"}');
INSERT INTO "events" VALUES('01a2f23d-0984-7000-bb9e-52b44e5347c9',1799360416132,'payment.completed',1,'/order-service','01a2f23d-0892-7000-9b43-a022c63206f2',NULL,'{"amount_total":100}');
INSERT INTO "events" VALUES('01a2f23d-0994-7001-bb0a-c9bb5bc4cc26',1799360416148,'order.created',2,'/order-service','01a2f23d-0994-7000-9f68-e9827493a4b5',NULL,'{"id":"01a2f23d-0994-7000-9f68-e9827493a4b5","reference":"other-member-with-symbol","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:16.148Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"other-member-with-symbol@customers.example"}');
INSERT INTO "events" VALUES('01a2f23d-0994-7fff-aee2-c6725962534f',1799360416210,'order.reserved',1,'/order-service','01a2f23d-0994-7000-9f68-e9827493a4b5',NULL,'{"id":"01a2f23d-0994-7000-9f68-e9827493a4b5","reference":"other-member-with-symbol","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:16.148Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"other-member-with-symbol@customers.example","order_id":"01a2f23d-0994-7000-9f68-e9827493a4b5","created_event_id":"01a2f23d-0994-7001-bb0a-c9bb5bc4cc26","reserved_at":"2027-01-07T22:20:16.210Z"}');
INSERT INTO "events" VALUES('01a2f23d-0a8f-7000-a047-987adc7522d3',1799360416399,'payment.completed',1,'/order-service','01a2f23d-0994-7000-9f68-e9827493a4b5',NULL,'{"amount_total":100,"currency":"$"}');
INSERT INTO "events" VALUES('01a2f23d-0aa4-7001-b539-b7078c1c61ee',1799360416420,'order.created',2,'/order-service','01a2f23d-0aa4-7000-822b-d7b3f57953d5',NULL,'{"id":"01a2f23d-0aa4-7000-822b-d7b3f57953d5","reference":"empty-amount","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:16.420Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"empty-amount@customers.example"}');
INSERT INTO "events" VALUES('01a2f23d-0aa4-7fff-be3b-998a2c0eff3e',1799360416492,'order.reserved',1,'/order-service','01a2f23d-0aa4-7000-822b-d7b3f57953d5',NULL,'{"id":"01a2f23d-0aa4-7000-822b-d7b3f57953d5","reference":"empty-amount","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:16.420Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"empty-amount@customers.example","order_id":"01a2f23d-0aa4-7000-822b-d7b3f57953d5","created_event_id":"01a2f23d-0aa4-7001-b539-b7078c1c61ee","reserved_at":"2027-01-07T22:20:16.492Z"}');
INSERT INTO "events" VALUES('01a2f23d-0bae-7000-a7d0-7b2fad4b0c8b',1799360416686,'payment.completed',1,'/order-service','01a2f23d-0aa4-7000-822b-d7b3f57953d5',NULL,'{"amount":""}');
INSERT INTO "events" VALUES('01a2f23d-0bc6-7001-8794-54a687e45914',1799360416710,'order.created',2,'/order-service','01a2f23d-0bc6-7000-9b2d-9bad2b48332e',NULL,'{"id":"01a2f23d-0bc6-7000-9b2d-9bad2b48332e","reference":"null-amount","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:16.710Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"null-amount@customers.example"}');
INSERT INTO "events" VALUES('01a2f23d-0bc6-7fff-8441-5e6db50d50c7',1799360416767,'order.reserved',1,'/order-service','01a2f23d-0bc6-7000-9b2d-9bad2b48332e',NULL,'{"id":"01a2f23d-0bc6-7000-9b2d-9bad2b48332e","reference":"null-amount","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:16.710Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"null-amount@customers.example","order_id":"01a2f23d-0bc6-7000-9b2d-9bad2b48332e","created_event_id":"01a2f23d-0bc6-7001-8794-54a687e45914","reserved_at":"2027-01-07T22:20:16.767Z"}');
INSERT INTO "events" VALUES('01a2f23d-0cc3-7000-9dd2-8c01df0ae56a',1799360416963,'payment.completed',1,'/order-service','01a2f23d-0bc6-7000-9b2d-9bad2b48332e',NULL,'{"amount":null}');
INSERT INTO "events" VALUES('01a2f23d-0cdb-7001-8d19-8c3dc5322813',1799360416987,'order.created',2,'/order-service','01a2f23d-0cdb-7000-ad6c-0dcd96a6e8df',NULL,'{"id":"01a2f23d-0cdb-7000-ad6c-0dcd96a6e8df","reference":"unreadable","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:16.987Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"unreadable@customers.example"}');
INSERT INTO "events" VALUES('01a2f23d-0cdb-7fff-b5f4-eefe72eff9a9',1799360417042,'order.reserved',1,'/order-service','01a2f23d-0cdb-7000-ad6c-0dcd96a6e8df',NULL,'{"id":"01a2f23d-0cdb-7000-ad6c-0dcd96a6e8df","reference":"unreadable","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:16.987Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"unreadable@customers.example","order_id":"01a2f23d-0cdb-7000-ad6c-0dcd96a6e8df","created_event_id":"01a2f23d-0cdb-7001-8d19-8c3dc5322813","reserved_at":"2027-01-07T22:20:17.042Z"}');
INSERT INTO "events" VALUES('01a2f23d-0dc2-7000-af4e-05e754a99c1b',1799360417218,'payment.completed',1,'/order-service','01a2f23d-0cdb-7000-ad6c-0dcd96a6e8df',NULL,'{"amount":"n/a"}');
INSERT INTO "events" VALUES('01a2f23d-0de3-7001-9ce8-84e53d2e4926',1799360417251,'order.created',2,'/order-service','01a2f23d-0de3-7000-ab3e-0f7cb7d0eb04',NULL,'{"id":"01a2f23d-0de3-7000-ab3e-0f7cb7d0eb04","reference":"yen","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:17.251Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"yen@customers.example"}');
INSERT INTO "events" VALUES('01a2f23d-0de3-7fff-ac69-7d56d5979904',1799360417327,'order.reserved',1,'/order-service','01a2f23d-0de3-7000-ab3e-0f7cb7d0eb04',NULL,'{"id":"01a2f23d-0de3-7000-ab3e-0f7cb7d0eb04","reference":"yen","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:17.251Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"yen@customers.example","order_id":"01a2f23d-0de3-7000-ab3e-0f7cb7d0eb04","created_event_id":"01a2f23d-0de3-7001-9ce8-84e53d2e4926","reserved_at":"2027-01-07T22:20:17.327Z"}');
INSERT INTO "events" VALUES('01a2f23d-0ee1-7000-b642-4be2787812d0',1799360417505,'payment.completed',1,'/order-service','01a2f23d-0de3-7000-ab3e-0f7cb7d0eb04',NULL,'{"amount":49,"currency":"JPY"}');
INSERT INTO "events" VALUES('01a2f23d-0ef6-7001-beb0-7df08431f32c',1799360417526,'order.created',2,'/order-service','01a2f23d-0ef6-7000-abff-68b1e9a7f30a',NULL,'{"id":"01a2f23d-0ef6-7000-abff-68b1e9a7f30a","reference":"refund-without-data","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:17.526Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refund-without-data@customers.example"}');
INSERT INTO "events" VALUES('01a2f23d-0ef6-7fff-9db7-4e731a966bf5',1799360417591,'order.reserved',1,'/order-service','01a2f23d-0ef6-7000-abff-68b1e9a7f30a',NULL,'{"id":"01a2f23d-0ef6-7000-abff-68b1e9a7f30a","reference":"refund-without-data","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:17.526Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refund-without-data@customers.example","order_id":"01a2f23d-0ef6-7000-abff-68b1e9a7f30a","created_event_id":"01a2f23d-0ef6-7001-beb0-7df08431f32c","reserved_at":"2027-01-07T22:20:17.591Z"}');
INSERT INTO "events" VALUES('01a2f23d-0ffa-7000-8a9f-8dcc4af8a000',1799360417786,'payment.completed',1,'/order-service','01a2f23d-0ef6-7000-abff-68b1e9a7f30a',NULL,'{"amount":49}');
INSERT INTO "events" VALUES('01a2f23d-1011-7000-be47-9dca5da4526f',1799360417809,'payment.refunded',1,'/order-service','01a2f23d-0ef6-7000-abff-68b1e9a7f30a',NULL,'{}');
INSERT INTO "events" VALUES('01a2f23d-1023-7001-9e3e-469de23a4a38',1799360417827,'order.created',2,'/order-service','01a2f23d-1023-7000-95d8-730b56cc3235',NULL,'{"id":"01a2f23d-1023-7000-95d8-730b56cc3235","reference":"refund-with-other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:17.827Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refund-with-other-member@customers.example"}');
INSERT INTO "events" VALUES('01a2f23d-1023-7fff-83f9-82cd8a42d3c0',1799360417900,'order.reserved',1,'/order-service','01a2f23d-1023-7000-95d8-730b56cc3235',NULL,'{"id":"01a2f23d-1023-7000-95d8-730b56cc3235","reference":"refund-with-other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:17.827Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refund-with-other-member@customers.example","order_id":"01a2f23d-1023-7000-95d8-730b56cc3235","created_event_id":"01a2f23d-1023-7001-9e3e-469de23a4a38","reserved_at":"2027-01-07T22:20:17.900Z"}');
INSERT INTO "events" VALUES('01a2f23d-1129-7000-b5ff-943d0e27f200',1799360418089,'payment.completed',1,'/order-service','01a2f23d-1023-7000-95d8-730b56cc3235',NULL,'{"amount":49}');
INSERT INTO "events" VALUES('01a2f23d-113a-7000-a9ba-a55242216189',1799360418106,'payment.refunded',1,'/order-service','01a2f23d-1023-7000-95d8-730b56cc3235',NULL,'{"amount_refunded":5}');
INSERT INTO "events" VALUES('01a2f23d-1143-7000-a26f-6ae0b86499aa',1799360418115,'order.created',2,'/order-service','01a2f23d-1142-7000-aa0e-9c9d61f6fe05',NULL,'{"id":"01a2f23d-1142-7000-aa0e-9c9d61f6fe05","reference":"refund-of-other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:18.115Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refund-of-other-member@customers.example"}');
INSERT INTO "events" VALUES('01a2f23d-1143-7fff-bd1b-bd19c62e5606',1799360418179,'order.reserved',1,'/order-service','01a2f23d-1142-7000-aa0e-9c9d61f6fe05',NULL,'{"id":"01a2f23d-1142-7000-aa0e-9c9d61f6fe05","reference":"refund-of-other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:18.115Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refund-of-other-member@customers.example","order_id":"01a2f23d-1142-7000-aa0e-9c9d61f6fe05","created_event_id":"01a2f23d-1143-7000-a26f-6ae0b86499aa","reserved_at":"2027-01-07T22:20:18.179Z"}');
INSERT INTO "events" VALUES('01a2f23d-13b1-7000-add8-8e37a2d66f98',1799360418737,'payment.completed',1,'/order-service','01a2f23d-1142-7000-aa0e-9c9d61f6fe05',NULL,'{"amount_total":100}');
INSERT INTO "events" VALUES('01a2f23d-14b6-7000-b694-db509cbf2c6b',1799360418998,'payment.refunded',1,'/order-service','01a2f23d-1142-7000-aa0e-9c9d61f6fe05',NULL,'{"amount":5}');
INSERT INTO "events" VALUES('01a2f23d-14e4-7001-b10c-ea9efbdc112c',1799360419044,'order.created',2,'/order-service','01a2f23d-14e4-7000-ab47-ca0b6c090b3d',NULL,'{"id":"01a2f23d-14e4-7000-ab47-ca0b6c090b3d","reference":"canceled-unpaid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:19.044Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"canceled-unpaid@customers.example"}');
INSERT INTO "events" VALUES('01a2f23d-14e4-7fff-83b5-3b4ee4701f66',1799360419118,'order.reserved',1,'/order-service','01a2f23d-14e4-7000-ab47-ca0b6c090b3d',NULL,'{"id":"01a2f23d-14e4-7000-ab47-ca0b6c090b3d","reference":"canceled-unpaid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:19.044Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"canceled-unpaid@customers.example","order_id":"01a2f23d-14e4-7000-ab47-ca0b6c090b3d","created_event_id":"01a2f23d-14e4-7001-b10c-ea9efbdc112c","reserved_at":"2027-01-07T22:20:19.118Z"}');
INSERT INTO "events" VALUES('01a2f23d-15e4-7000-b9ad-291199e362bf',1799360419299,'order.canceled',1,'/order-service','01a2f23d-14e4-7000-ab47-ca0b6c090b3d',NULL,'{"id":"01a2f23d-14e4-7000-ab47-ca0b6c090b3d","reference":"canceled-unpaid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:19.044Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"canceled-unpaid@customers.example","order_id":"01a2f23d-14e4-7000-ab47-ca0b6c090b3d","created_event_id":"01a2f23d-14e4-7001-b10c-ea9efbdc112c","canceled_at":"2027-01-07T22:20:19.299Z"}');
INSERT INTO "events" VALUES('01a2f23d-1601-7001-a191-b198add5062a',1799360419329,'order.created',2,'/order-service','01a2f23d-1601-7000-a99f-0c4a3be04d4a',NULL,'{"id":"01a2f23d-1601-7000-a99f-0c4a3be04d4a","reference":"canceled-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:19.329Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"canceled-paid@customers.example"}');
INSERT INTO "events" VALUES('01a2f23d-1601-7fff-83a4-8ebb0551de12',1799360419413,'order.reserved',1,'/order-service','01a2f23d-1601-7000-a99f-0c4a3be04d4a',NULL,'{"id":"01a2f23d-1601-7000-a99f-0c4a3be04d4a","reference":"canceled-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:19.329Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"canceled-paid@customers.example","order_id":"01a2f23d-1601-7000-a99f-0c4a3be04d4a","created_event_id":"01a2f23d-1601-7001-a191-b198add5062a","reserved_at":"2027-01-07T22:20:19.413Z"}');
INSERT INTO "events" VALUES('01a2f23d-170b-7000-9c9a-58b5de600cfe',1799360419595,'payment.completed',1,'/order-service','01a2f23d-1601-7000-a99f-0c4a3be04d4a',NULL,'{"amount":49}');
INSERT INTO "events" VALUES('01a2f23d-1721-7000-93aa-274875a822f4',1799360419615,'order.canceled',1,'/order-service','01a2f23d-1601-7000-a99f-0c4a3be04d4a',NULL,'{"id":"01a2f23d-1601-7000-a99f-0c4a3be04d4a","reference":"canceled-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:19.329Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"canceled-paid@customers.example","order_id":"01a2f23d-1601-7000-a99f-0c4a3be04d4a","created_event_id":"01a2f23d-1601-7001-a191-b198add5062a","canceled_at":"2027-01-07T22:20:19.615Z"}');
INSERT INTO "events" VALUES('01a2f23d-1747-7001-a9b7-1e050810f11d',1799360419655,'order.created',2,'/order-service','01a2f23d-1747-7000-b905-abe97029c1af',NULL,'{"id":"01a2f23d-1747-7000-b905-abe97029c1af","reference":"rejected-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:19.655Z","customer_id":null,"items":[{"sku":"2","quantity":4900,"price":0.01}],"email":"rejected-paid@customers.example"}');
INSERT INTO "events" VALUES('01a2f23d-1747-7d48-b0ed-94ddbcfe8b5b',1799360419688,'inventory.rejected',2,'/inventory-worker','01a2f23d-1747-7000-b905-abe97029c1af',NULL,'{"id":"01a2f23d-1747-7000-b905-abe97029c1af","reference":"rejected-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:19.655Z","customer_id":null,"items":[{"sku":"2","quantity":4900,"price":0.01}],"email":"rejected-paid@customers.example","order_id":"01a2f23d-1747-7000-b905-abe97029c1af","shortages":[{"sku":"2","name":"Mouse","quantity":4900,"remaining":81}],"rejected_at":"2027-01-07T22:20:19.688Z"}');
INSERT INTO "events" VALUES('01a2f23d-184d-7000-a2b5-a13689ae33e5',1799360419917,'payment.completed',1,'/order-service','01a2f23d-1747-7000-b905-abe97029c1af',NULL,'{"amount":49}');
INSERT INTO "events" VALUES('01a2f23d-185c-7001-bee1-10b7e0005376',1799360419932,'order.created',2,'/order-service','01a2f23d-185c-7000-9917-9242b2207527',NULL,'{"id":"01a2f23d-185c-7000-9917-9242b2207527","reference":"shipped-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:19.932Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-paid@customers.example"}');
INSERT INTO "events" VALUES('01a2f23d-185c-7fff-b4f0-4e5bc0ac3e54',1799360420046,'order.reserved',1,'/order-service','01a2f23d-185c-7000-9917-9242b2207527',NULL,'{"id":"01a2f23d-185c-7000-9917-9242b2207527","reference":"shipped-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:19.932Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-paid@customers.example","order_id":"01a2f23d-185c-7000-9917-9242b2207527","created_event_id":"01a2f23d-185c-7001-bee1-10b7e0005376","reserved_at":"2027-01-07T22:20:20.046Z"}');
INSERT INTO "events" VALUES('01a2f23d-1975-7000-a2a9-c46f5dd20942',1799360420213,'payment.completed',1,'/order-service','01a2f23d-185c-7000-9917-9242b2207527',NULL,'{"amount":49}');
INSERT INTO "events" VALUES('01a2f23d-1997-7000-bc45-8db081f9585a',1799360420247,'order.shipped',1,'/order-service','01a2f23d-185c-7000-9917-9242b2207527',NULL,'{"id":"01a2f23d-185c-7000-9917-9242b2207527","reference":"shipped-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:19.932Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-paid@customers.example","order_id":"01a2f23d-185c-7000-9917-9242b2207527","created_event_id":"01a2f23d-185c-7001-bee1-10b7e0005376","carrier":"Post","tracking_number":"EP0034","tracking_url":"https://post.example/EP0034","notify":true,"shipped_at":"2027-01-07T22:20:20.247Z"}');
INSERT INTO "events" VALUES('01a2f23d-19b1-7001-bd4f-8b80a329c4a2',1799360420273,'order.created',2,'/order-service','01a2f23d-19b1-7000-bbcc-d2dbe19dc8b2',NULL,'{"id":"01a2f23d-19b1-7000-bbcc-d2dbe19dc8b2","reference":"shipped-one-cent","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:20.273Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-one-cent@customers.example"}');
INSERT INTO "events" VALUES('01a2f23d-19b1-7fff-89c5-b52f6c81019d',1799360420345,'order.reserved',1,'/order-service','01a2f23d-19b1-7000-bbcc-d2dbe19dc8b2',NULL,'{"id":"01a2f23d-19b1-7000-bbcc-d2dbe19dc8b2","reference":"shipped-one-cent","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:20.273Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-one-cent@customers.example","order_id":"01a2f23d-19b1-7000-bbcc-d2dbe19dc8b2","created_event_id":"01a2f23d-19b1-7001-bd4f-8b80a329c4a2","reserved_at":"2027-01-07T22:20:20.345Z"}');
INSERT INTO "events" VALUES('01a2f23d-1aa9-7000-91f6-fd3846c91ee2',1799360420521,'payment.completed',1,'/order-service','01a2f23d-19b1-7000-bbcc-d2dbe19dc8b2',NULL,'{"amount":0.01}');
INSERT INTO "events" VALUES('01a2f23d-1ab7-7000-b496-c9a65413e2ea',1799360420535,'order.shipped',1,'/order-service','01a2f23d-19b1-7000-bbcc-d2dbe19dc8b2',NULL,'{"id":"01a2f23d-19b1-7000-bbcc-d2dbe19dc8b2","reference":"shipped-one-cent","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:20.273Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-one-cent@customers.example","order_id":"01a2f23d-19b1-7000-bbcc-d2dbe19dc8b2","created_event_id":"01a2f23d-19b1-7001-bd4f-8b80a329c4a2","carrier":"Post","tracking_number":"EP0034","tracking_url":"https://post.example/EP0034","notify":true,"shipped_at":"2027-01-07T22:20:20.535Z"}');
INSERT INTO "events" VALUES('01a2f23d-1ace-7001-99e1-9a7bcd74266a',1799360420558,'order.created',2,'/order-service','01a2f23d-1ace-7000-9f69-3a4819db4085',NULL,'{"id":"01a2f23d-1ace-7000-9f69-3a4819db4085","reference":"shipped-other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:20.558Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-other-member@customers.example"}');
INSERT INTO "events" VALUES('01a2f23d-1ace-7fff-a949-d0abbed2e156',1799360420622,'order.reserved',1,'/order-service','01a2f23d-1ace-7000-9f69-3a4819db4085',NULL,'{"id":"01a2f23d-1ace-7000-9f69-3a4819db4085","reference":"shipped-other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:20.558Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-other-member@customers.example","order_id":"01a2f23d-1ace-7000-9f69-3a4819db4085","created_event_id":"01a2f23d-1ace-7001-99e1-9a7bcd74266a","reserved_at":"2027-01-07T22:20:20.622Z"}');
INSERT INTO "events" VALUES('01a2f23d-1bd0-7000-94c6-fbcf36f6b785',1799360420816,'payment.completed',1,'/order-service','01a2f23d-1ace-7000-9f69-3a4819db4085',NULL,'{"amount_total":100}');
INSERT INTO "events" VALUES('01a2f23d-1be6-7000-a7bc-dd8b88667359',1799360420838,'order.shipped',1,'/order-service','01a2f23d-1ace-7000-9f69-3a4819db4085',NULL,'{"id":"01a2f23d-1ace-7000-9f69-3a4819db4085","reference":"shipped-other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:20:20.558Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-other-member@customers.example","order_id":"01a2f23d-1ace-7000-9f69-3a4819db4085","created_event_id":"01a2f23d-1ace-7001-99e1-9a7bcd74266a","carrier":"Post","tracking_number":"EP0034","tracking_url":"https://post.example/EP0034","notify":true,"shipped_at":"2027-01-07T22:20:20.838Z"}');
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
INSERT INTO "journey" VALUES('01a2f23c-fd95-7000-a617-31083dfaff22','analytics','01a2f23c-fd95-7001-bdf4-3c4aa6577999',1,'done',3,'order.created',1799360413154,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2f23c-fd95-7000-a617-31083dfaff22','fulfillment','01a2f23c-fd95-7001-bdf4-3c4aa6577999',1,'done',2,'order.created',1799360413139,NULL,'Waiting for the payment until 2028-01-08T22:20:13.077Z');
INSERT INTO "journey" VALUES('01a2f23c-fd95-7000-a617-31083dfaff22','fulfillment','01a2f23c-fd95-7fff-bc98-2dd8eb661be8',1,'done',6,'order.reserved',1799360413221,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2f23c-fd95-7000-a617-31083dfaff22','inventory','01a2f23c-fd95-7001-bdf4-3c4aa6577999',1,'done',1,'order.created',1799360413134,NULL,'Remaining stock: 99');
INSERT INTO "journey" VALUES('01a2f23c-fd95-7000-a617-31083dfaff22','notification','01a2f23c-fd95-7001-bdf4-3c4aa6577999',1,'done',4,'order.created',1799360413193,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23c-fd95-7000-a617-31083dfaff22','notification','01a2f23c-fd95-7fff-bc98-2dd8eb661be8',1,'done',5,'order.reserved',1799360413220,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2f23c-fe8f-7000-8465-8a1ed2e33d7f','analytics','01a2f23c-fe8f-7001-bc4a-82b47a00bc2a',1,'done',4,'order.created',1799360413356,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2f23c-fe8f-7000-8465-8a1ed2e33d7f','fulfillment','01a2f23c-fe8f-7001-bc4a-82b47a00bc2a',1,'done',1,'order.created',1799360413354,NULL,'Waiting for the payment until 2028-01-08T22:20:13.327Z');
INSERT INTO "journey" VALUES('01a2f23c-fe8f-7000-8465-8a1ed2e33d7f','fulfillment','01a2f23c-fe8f-7fff-8308-aa70a25e43ea',1,'done',5,'order.reserved',1799360413403,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2f23c-fe8f-7000-8465-8a1ed2e33d7f','fulfillment','01a2f23c-ff99-7000-b128-8a3cd9054262',1,'done',8,'payment.completed',1799360413633,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2f23c-fe8f-7000-8465-8a1ed2e33d7f','inventory','01a2f23c-fe8f-7001-bc4a-82b47a00bc2a',1,'done',2,'order.created',1799360413355,NULL,'Remaining stock: 98');
INSERT INTO "journey" VALUES('01a2f23c-fe8f-7000-8465-8a1ed2e33d7f','notification','01a2f23c-fe8f-7001-bc4a-82b47a00bc2a',1,'done',3,'order.created',1799360413362,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23c-fe8f-7000-8465-8a1ed2e33d7f','notification','01a2f23c-fe8f-7fff-8308-aa70a25e43ea',1,'done',6,'order.reserved',1799360413409,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2f23c-fe8f-7000-8465-8a1ed2e33d7f','order-service','01a2f23c-ff99-7000-b128-8a3cd9054262',1,'done',7,'payment.completed',1799360413593,NULL,'Received');
INSERT INTO "journey" VALUES('01a2f23c-ffad-7000-86a5-0de285e65ff5','analytics','01a2f23c-ffad-7001-b77d-ef368d06ce79',1,'done',3,'order.created',1799360413675,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2f23c-ffad-7000-86a5-0de285e65ff5','fulfillment','01a2f23c-ffad-7001-b77d-ef368d06ce79',1,'done',1,'order.created',1799360413662,NULL,'Waiting for the payment until 2028-01-08T22:20:13.613Z');
INSERT INTO "journey" VALUES('01a2f23c-ffad-7000-86a5-0de285e65ff5','fulfillment','01a2f23c-ffad-7fff-aee1-e0da82ee72b5',1,'done',5,'order.reserved',1799360413752,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2f23c-ffad-7000-86a5-0de285e65ff5','fulfillment','01a2f23d-00bc-7000-a72c-17a37d9b7994',1,'done',8,'payment.completed',1799360413909,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2f23c-ffad-7000-86a5-0de285e65ff5','inventory','01a2f23c-ffad-7001-b77d-ef368d06ce79',1,'done',2,'order.created',1799360413673,NULL,'Remaining stock: 97');
INSERT INTO "journey" VALUES('01a2f23c-ffad-7000-86a5-0de285e65ff5','notification','01a2f23c-ffad-7001-b77d-ef368d06ce79',1,'done',4,'order.created',1799360413700,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23c-ffad-7000-86a5-0de285e65ff5','notification','01a2f23c-ffad-7fff-aee1-e0da82ee72b5',1,'done',6,'order.reserved',1799360413753,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2f23c-ffad-7000-86a5-0de285e65ff5','order-service','01a2f23d-00bc-7000-a72c-17a37d9b7994',1,'done',7,'payment.completed',1799360413884,NULL,'Received');
INSERT INTO "journey" VALUES('01a2f23d-00d4-7000-9b8a-eda8bb486f33','analytics','01a2f23d-00d4-7001-9eea-f620b349a6fc',1,'done',1,'order.created',1799360413942,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2f23d-00d4-7000-9b8a-eda8bb486f33','fulfillment','01a2f23d-00d4-7001-9eea-f620b349a6fc',1,'done',2,'order.created',1799360413942,NULL,'Waiting for the payment until 2028-01-08T22:20:13.908Z');
INSERT INTO "journey" VALUES('01a2f23d-00d4-7000-9b8a-eda8bb486f33','fulfillment','01a2f23d-00d4-7fff-895d-b8a3f3eaa743',1,'done',5,'order.reserved',1799360414011,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2f23d-00d4-7000-9b8a-eda8bb486f33','fulfillment','01a2f23d-01cf-7000-8550-04be4d07c8ca',1,'done',8,'payment.completed',1799360414188,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2f23d-00d4-7000-9b8a-eda8bb486f33','inventory','01a2f23d-00d4-7001-9eea-f620b349a6fc',1,'done',3,'order.created',1799360413953,NULL,'Remaining stock: 96');
INSERT INTO "journey" VALUES('01a2f23d-00d4-7000-9b8a-eda8bb486f33','notification','01a2f23d-00d4-7001-9eea-f620b349a6fc',1,'done',4,'order.created',1799360413967,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23d-00d4-7000-9b8a-eda8bb486f33','notification','01a2f23d-00d4-7fff-895d-b8a3f3eaa743',1,'done',6,'order.reserved',1799360414015,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2f23d-00d4-7000-9b8a-eda8bb486f33','order-service','01a2f23d-01cf-7000-8550-04be4d07c8ca',1,'done',7,'payment.completed',1799360414159,NULL,'Received');
INSERT INTO "journey" VALUES('01a2f23d-01ea-7000-b4da-dfd9d620b7ee','analytics','01a2f23d-01ea-7001-967d-9747fa5e0203',1,'done',2,'order.created',1799360414227,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2f23d-01ea-7000-b4da-dfd9d620b7ee','fulfillment','01a2f23d-01ea-7001-967d-9747fa5e0203',1,'done',1,'order.created',1799360414215,NULL,'Waiting for the payment until 2028-01-08T22:20:14.186Z');
INSERT INTO "journey" VALUES('01a2f23d-01ea-7000-b4da-dfd9d620b7ee','fulfillment','01a2f23d-01ea-7fff-93b5-2f1454008824',1,'done',5,'order.reserved',1799360414282,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2f23d-01ea-7000-b4da-dfd9d620b7ee','fulfillment','01a2f23d-02df-7000-91ab-c57fccc7b5fa',1,'done',8,'payment.completed',1799360414460,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2f23d-01ea-7000-b4da-dfd9d620b7ee','inventory','01a2f23d-01ea-7001-967d-9747fa5e0203',1,'done',3,'order.created',1799360414226,NULL,'Remaining stock: 95');
INSERT INTO "journey" VALUES('01a2f23d-01ea-7000-b4da-dfd9d620b7ee','notification','01a2f23d-01ea-7001-967d-9747fa5e0203',1,'done',4,'order.created',1799360414243,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23d-01ea-7000-b4da-dfd9d620b7ee','notification','01a2f23d-01ea-7fff-93b5-2f1454008824',1,'done',6,'order.reserved',1799360414285,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2f23d-01ea-7000-b4da-dfd9d620b7ee','order-service','01a2f23d-02df-7000-91ab-c57fccc7b5fa',1,'done',7,'payment.completed',1799360414431,NULL,'Received');
INSERT INTO "journey" VALUES('01a2f23d-02ec-7000-a58e-c4a231a15e5c','analytics','01a2f23d-02ec-7001-9c4f-343859835bf4',1,'done',3,'order.created',1799360414489,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2f23d-02ec-7000-a58e-c4a231a15e5c','fulfillment','01a2f23d-02ec-7001-9c4f-343859835bf4',1,'done',1,'order.created',1799360414487,NULL,'Waiting for the payment until 2028-01-08T22:20:14.444Z');
INSERT INTO "journey" VALUES('01a2f23d-02ec-7000-a58e-c4a231a15e5c','fulfillment','01a2f23d-02ec-7fff-ba1b-132d5d8d5231',1,'done',6,'order.reserved',1799360414537,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2f23d-02ec-7000-a58e-c4a231a15e5c','fulfillment','01a2f23d-03e2-7000-b042-ea707d0e7a93',1,'done',9,'payment.completed',1799360414715,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2f23d-02ec-7000-a58e-c4a231a15e5c','fulfillment','01a2f23d-03f3-7000-94a2-c19fbf692309',1,'done',10,'payment.refunded',1799360414735,NULL,'Refund received');
INSERT INTO "journey" VALUES('01a2f23d-02ec-7000-a58e-c4a231a15e5c','inventory','01a2f23d-02ec-7001-9c4f-343859835bf4',1,'done',2,'order.created',1799360414486,NULL,'Remaining stock: 94');
INSERT INTO "journey" VALUES('01a2f23d-02ec-7000-a58e-c4a231a15e5c','notification','01a2f23d-02ec-7001-9c4f-343859835bf4',1,'done',4,'order.created',1799360414523,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23d-02ec-7000-a58e-c4a231a15e5c','notification','01a2f23d-02ec-7fff-ba1b-132d5d8d5231',1,'done',5,'order.reserved',1799360414538,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2f23d-02ec-7000-a58e-c4a231a15e5c','order-service','01a2f23d-03e2-7000-b042-ea707d0e7a93',1,'done',7,'payment.completed',1799360414690,NULL,'Received');
INSERT INTO "journey" VALUES('01a2f23d-02ec-7000-a58e-c4a231a15e5c','order-service','01a2f23d-03f3-7000-94a2-c19fbf692309',1,'done',8,'payment.refunded',1799360414707,NULL,'Received');
INSERT INTO "journey" VALUES('01a2f23d-0408-7000-b330-01d27851fd4d','analytics','01a2f23d-0408-7001-b13a-4c61f9dc3e4c',1,'done',1,'order.created',1799360414774,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2f23d-0408-7000-b330-01d27851fd4d','fulfillment','01a2f23d-0408-7001-b13a-4c61f9dc3e4c',1,'done',2,'order.created',1799360414776,NULL,'Waiting for the payment until 2028-01-08T22:20:14.728Z');
INSERT INTO "journey" VALUES('01a2f23d-0408-7000-b330-01d27851fd4d','fulfillment','01a2f23d-0408-7fff-8850-1e7b646dc3f7',1,'done',6,'order.reserved',1799360414828,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2f23d-0408-7000-b330-01d27851fd4d','fulfillment','01a2f23d-0507-7000-acb3-bc12d401413a',1,'done',9,'payment.completed',1799360415003,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2f23d-0408-7000-b330-01d27851fd4d','fulfillment','01a2f23d-0514-7000-a508-cf69d3236450',1,'done',10,'payment.refunded',1799360415025,NULL,'Refund received');
INSERT INTO "journey" VALUES('01a2f23d-0408-7000-b330-01d27851fd4d','inventory','01a2f23d-0408-7001-b13a-4c61f9dc3e4c',1,'done',3,'order.created',1799360414776,NULL,'Remaining stock: 93');
INSERT INTO "journey" VALUES('01a2f23d-0408-7000-b330-01d27851fd4d','notification','01a2f23d-0408-7001-b13a-4c61f9dc3e4c',1,'done',4,'order.created',1799360414806,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23d-0408-7000-b330-01d27851fd4d','notification','01a2f23d-0408-7fff-8850-1e7b646dc3f7',1,'done',5,'order.reserved',1799360414829,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2f23d-0408-7000-b330-01d27851fd4d','order-service','01a2f23d-0507-7000-acb3-bc12d401413a',1,'done',7,'payment.completed',1799360414984,NULL,'Received');
INSERT INTO "journey" VALUES('01a2f23d-0408-7000-b330-01d27851fd4d','order-service','01a2f23d-0514-7000-a508-cf69d3236450',1,'done',8,'payment.refunded',1799360414996,NULL,'Received');
INSERT INTO "journey" VALUES('01a2f23d-0529-7000-9223-e09f72581ec9','analytics','01a2f23d-0529-7001-ab9e-befafd2443ef',1,'done',3,'order.created',1799360415061,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2f23d-0529-7000-9223-e09f72581ec9','fulfillment','01a2f23d-0529-7001-ab9e-befafd2443ef',1,'done',1,'order.created',1799360415052,NULL,'Waiting for the payment until 2028-01-08T22:20:15.017Z');
INSERT INTO "journey" VALUES('01a2f23d-0529-7000-9223-e09f72581ec9','fulfillment','01a2f23d-0529-7fff-bf00-6b4206bfbd61',1,'done',6,'order.reserved',1799360415118,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2f23d-0529-7000-9223-e09f72581ec9','fulfillment','01a2f23d-063d-7000-85ca-3fb02f91d8d4',1,'done',8,'payment.completed',1799360415313,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2f23d-0529-7000-9223-e09f72581ec9','inventory','01a2f23d-0529-7001-ab9e-befafd2443ef',1,'done',2,'order.created',1799360415056,NULL,'Remaining stock: 92');
INSERT INTO "journey" VALUES('01a2f23d-0529-7000-9223-e09f72581ec9','notification','01a2f23d-0529-7001-ab9e-befafd2443ef',1,'done',4,'order.created',1799360415087,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23d-0529-7000-9223-e09f72581ec9','notification','01a2f23d-0529-7fff-bf00-6b4206bfbd61',1,'done',5,'order.reserved',1799360415121,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2f23d-0529-7000-9223-e09f72581ec9','order-service','01a2f23d-063d-7000-85ca-3fb02f91d8d4',1,'done',7,'payment.completed',1799360415293,NULL,'Received');
INSERT INTO "journey" VALUES('01a2f23d-065a-7000-ad57-4be60844b44b','analytics','01a2f23d-065a-7001-91fe-306167489441',1,'done',2,'order.created',1799360415356,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2f23d-065a-7000-ad57-4be60844b44b','fulfillment','01a2f23d-065a-7001-91fe-306167489441',1,'done',1,'order.created',1799360415354,NULL,'Waiting for the payment until 2028-01-08T22:20:15.322Z');
INSERT INTO "journey" VALUES('01a2f23d-065a-7000-ad57-4be60844b44b','fulfillment','01a2f23d-065a-7fff-b762-ea8a594ae2b5',1,'done',6,'order.reserved',1799360415420,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2f23d-065a-7000-ad57-4be60844b44b','fulfillment','01a2f23d-075b-7000-b4d4-fa557a661932',1,'done',8,'payment.completed',1799360415601,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2f23d-065a-7000-ad57-4be60844b44b','inventory','01a2f23d-065a-7001-91fe-306167489441',1,'done',3,'order.created',1799360415361,NULL,'Remaining stock: 91');
INSERT INTO "journey" VALUES('01a2f23d-065a-7000-ad57-4be60844b44b','notification','01a2f23d-065a-7001-91fe-306167489441',1,'done',4,'order.created',1799360415379,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23d-065a-7000-ad57-4be60844b44b','notification','01a2f23d-065a-7fff-b762-ea8a594ae2b5',1,'done',5,'order.reserved',1799360415414,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2f23d-065a-7000-ad57-4be60844b44b','order-service','01a2f23d-075b-7000-b4d4-fa557a661932',1,'done',7,'payment.completed',1799360415579,NULL,'Received');
INSERT INTO "journey" VALUES('01a2f23d-076c-7000-8016-008d47fdde7c','analytics','01a2f23d-076c-7001-bfab-ba6022054117',1,'done',3,'order.created',1799360415628,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2f23d-076c-7000-8016-008d47fdde7c','fulfillment','01a2f23d-076c-7001-bfab-ba6022054117',1,'done',1,'order.created',1799360415619,NULL,'Waiting for the payment until 2028-01-08T22:20:15.596Z');
INSERT INTO "journey" VALUES('01a2f23d-076c-7000-8016-008d47fdde7c','fulfillment','01a2f23d-076c-7fff-be7a-af8498fe8635',1,'done',6,'order.reserved',1799360415676,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2f23d-076c-7000-8016-008d47fdde7c','fulfillment','01a2f23d-0871-7000-a215-30353e04a313',1,'done',8,'payment.completed',1799360415875,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2f23d-076c-7000-8016-008d47fdde7c','inventory','01a2f23d-076c-7001-bfab-ba6022054117',1,'done',2,'order.created',1799360415619,NULL,'Remaining stock: 90');
INSERT INTO "journey" VALUES('01a2f23d-076c-7000-8016-008d47fdde7c','notification','01a2f23d-076c-7001-bfab-ba6022054117',1,'done',4,'order.created',1799360415643,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23d-076c-7000-8016-008d47fdde7c','notification','01a2f23d-076c-7fff-be7a-af8498fe8635',1,'done',5,'order.reserved',1799360415675,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2f23d-076c-7000-8016-008d47fdde7c','order-service','01a2f23d-0871-7000-a215-30353e04a313',1,'done',7,'payment.completed',1799360415857,NULL,'Received');
INSERT INTO "journey" VALUES('01a2f23d-0892-7000-9b43-a022c63206f2','analytics','01a2f23d-0893-7000-b75c-118b18a7102c',1,'done',3,'order.created',1799360415936,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2f23d-0892-7000-9b43-a022c63206f2','fulfillment','01a2f23d-0893-7000-b75c-118b18a7102c',1,'done',1,'order.created',1799360415926,NULL,'Waiting for the payment until 2028-01-08T22:20:15.891Z');
INSERT INTO "journey" VALUES('01a2f23d-0892-7000-9b43-a022c63206f2','fulfillment','01a2f23d-0893-7fff-97e9-474f1ac982a6',1,'done',6,'order.reserved',1799360415984,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2f23d-0892-7000-9b43-a022c63206f2','fulfillment','01a2f23d-0984-7000-bb9e-52b44e5347c9',1,'done',8,'payment.completed',1799360416155,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2f23d-0892-7000-9b43-a022c63206f2','inventory','01a2f23d-0893-7000-b75c-118b18a7102c',1,'done',2,'order.created',1799360415928,NULL,'Remaining stock: 89');
INSERT INTO "journey" VALUES('01a2f23d-0892-7000-9b43-a022c63206f2','notification','01a2f23d-0893-7000-b75c-118b18a7102c',1,'done',4,'order.created',1799360415956,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23d-0892-7000-9b43-a022c63206f2','notification','01a2f23d-0893-7fff-97e9-474f1ac982a6',1,'done',5,'order.reserved',1799360415984,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2f23d-0892-7000-9b43-a022c63206f2','order-service','01a2f23d-0984-7000-bb9e-52b44e5347c9',1,'done',7,'payment.completed',1799360416132,NULL,'Received, but not counted: its data has other members, but no amount');
INSERT INTO "journey" VALUES('01a2f23d-0994-7000-9f68-e9827493a4b5','analytics','01a2f23d-0994-7001-bb0a-c9bb5bc4cc26',1,'done',3,'order.created',1799360416180,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2f23d-0994-7000-9f68-e9827493a4b5','fulfillment','01a2f23d-0994-7001-bb0a-c9bb5bc4cc26',1,'done',1,'order.created',1799360416181,NULL,'Waiting for the payment until 2028-01-08T22:20:16.148Z');
INSERT INTO "journey" VALUES('01a2f23d-0994-7000-9f68-e9827493a4b5','fulfillment','01a2f23d-0994-7fff-aee2-c6725962534f',1,'done',6,'order.reserved',1799360416227,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2f23d-0994-7000-9f68-e9827493a4b5','fulfillment','01a2f23d-0a8f-7000-a047-987adc7522d3',1,'done',8,'payment.completed',1799360416437,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2f23d-0994-7000-9f68-e9827493a4b5','inventory','01a2f23d-0994-7001-bb0a-c9bb5bc4cc26',1,'done',2,'order.created',1799360416181,NULL,'Remaining stock: 88');
INSERT INTO "journey" VALUES('01a2f23d-0994-7000-9f68-e9827493a4b5','notification','01a2f23d-0994-7001-bb0a-c9bb5bc4cc26',1,'done',4,'order.created',1799360416193,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23d-0994-7000-9f68-e9827493a4b5','notification','01a2f23d-0994-7fff-aee2-c6725962534f',1,'done',5,'order.reserved',1799360416227,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2f23d-0994-7000-9f68-e9827493a4b5','order-service','01a2f23d-0a8f-7000-a047-987adc7522d3',1,'done',7,'payment.completed',1799360416399,NULL,'Received, but not counted: its data has other members, but no amount');
INSERT INTO "journey" VALUES('01a2f23d-0aa4-7000-822b-d7b3f57953d5','analytics','01a2f23d-0aa4-7001-b539-b7078c1c61ee',1,'done',3,'order.created',1799360416466,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2f23d-0aa4-7000-822b-d7b3f57953d5','fulfillment','01a2f23d-0aa4-7001-b539-b7078c1c61ee',1,'done',1,'order.created',1799360416460,NULL,'Waiting for the payment until 2028-01-08T22:20:16.420Z');
INSERT INTO "journey" VALUES('01a2f23d-0aa4-7000-822b-d7b3f57953d5','fulfillment','01a2f23d-0aa4-7fff-be3b-998a2c0eff3e',1,'done',5,'order.reserved',1799360416521,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2f23d-0aa4-7000-822b-d7b3f57953d5','fulfillment','01a2f23d-0bae-7000-a7d0-7b2fad4b0c8b',1,'done',8,'payment.completed',1799360416719,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2f23d-0aa4-7000-822b-d7b3f57953d5','inventory','01a2f23d-0aa4-7001-b539-b7078c1c61ee',1,'done',2,'order.created',1799360416462,NULL,'Remaining stock: 87');
INSERT INTO "journey" VALUES('01a2f23d-0aa4-7000-822b-d7b3f57953d5','notification','01a2f23d-0aa4-7001-b539-b7078c1c61ee',1,'done',4,'order.created',1799360416484,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23d-0aa4-7000-822b-d7b3f57953d5','notification','01a2f23d-0aa4-7fff-be3b-998a2c0eff3e',1,'done',6,'order.reserved',1799360416521,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2f23d-0aa4-7000-822b-d7b3f57953d5','order-service','01a2f23d-0bae-7000-a7d0-7b2fad4b0c8b',1,'done',7,'payment.completed',1799360416686,NULL,'Received, but not counted: the amount is unreadable');
INSERT INTO "journey" VALUES('01a2f23d-0bc6-7000-9b2d-9bad2b48332e','analytics','01a2f23d-0bc6-7001-8794-54a687e45914',1,'done',3,'order.created',1799360416742,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2f23d-0bc6-7000-9b2d-9bad2b48332e','fulfillment','01a2f23d-0bc6-7001-8794-54a687e45914',1,'done',2,'order.created',1799360416742,NULL,'Waiting for the payment until 2028-01-08T22:20:16.710Z');
INSERT INTO "journey" VALUES('01a2f23d-0bc6-7000-9b2d-9bad2b48332e','fulfillment','01a2f23d-0bc6-7fff-8441-5e6db50d50c7',1,'done',5,'order.reserved',1799360416794,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2f23d-0bc6-7000-9b2d-9bad2b48332e','fulfillment','01a2f23d-0cc3-7000-9dd2-8c01df0ae56a',1,'done',8,'payment.completed',1799360416985,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2f23d-0bc6-7000-9b2d-9bad2b48332e','inventory','01a2f23d-0bc6-7001-8794-54a687e45914',1,'done',1,'order.created',1799360416737,NULL,'Remaining stock: 86');
INSERT INTO "journey" VALUES('01a2f23d-0bc6-7000-9b2d-9bad2b48332e','notification','01a2f23d-0bc6-7001-8794-54a687e45914',1,'done',4,'order.created',1799360416757,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23d-0bc6-7000-9b2d-9bad2b48332e','notification','01a2f23d-0bc6-7fff-8441-5e6db50d50c7',1,'done',6,'order.reserved',1799360416795,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2f23d-0bc6-7000-9b2d-9bad2b48332e','order-service','01a2f23d-0cc3-7000-9dd2-8c01df0ae56a',1,'done',7,'payment.completed',1799360416963,NULL,'Received, but not counted: its data has other members, but no amount');
INSERT INTO "journey" VALUES('01a2f23d-0cdb-7000-ad6c-0dcd96a6e8df','analytics','01a2f23d-0cdb-7001-8d19-8c3dc5322813',1,'done',3,'order.created',1799360417013,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2f23d-0cdb-7000-ad6c-0dcd96a6e8df','fulfillment','01a2f23d-0cdb-7001-8d19-8c3dc5322813',1,'done',1,'order.created',1799360417021,NULL,'Waiting for the payment until 2028-01-08T22:20:16.987Z');
INSERT INTO "journey" VALUES('01a2f23d-0cdb-7000-ad6c-0dcd96a6e8df','fulfillment','01a2f23d-0cdb-7fff-b5f4-eefe72eff9a9',1,'done',5,'order.reserved',1799360417070,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2f23d-0cdb-7000-ad6c-0dcd96a6e8df','fulfillment','01a2f23d-0dc2-7000-af4e-05e754a99c1b',1,'done',8,'payment.completed',1799360417241,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2f23d-0cdb-7000-ad6c-0dcd96a6e8df','inventory','01a2f23d-0cdb-7001-8d19-8c3dc5322813',1,'done',2,'order.created',1799360417006,NULL,'Remaining stock: 85');
INSERT INTO "journey" VALUES('01a2f23d-0cdb-7000-ad6c-0dcd96a6e8df','notification','01a2f23d-0cdb-7001-8d19-8c3dc5322813',1,'done',4,'order.created',1799360417033,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23d-0cdb-7000-ad6c-0dcd96a6e8df','notification','01a2f23d-0cdb-7fff-b5f4-eefe72eff9a9',1,'done',6,'order.reserved',1799360417070,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2f23d-0cdb-7000-ad6c-0dcd96a6e8df','order-service','01a2f23d-0dc2-7000-af4e-05e754a99c1b',1,'done',7,'payment.completed',1799360417218,NULL,'Received, but not counted: the amount is unreadable');
INSERT INTO "journey" VALUES('01a2f23d-0de3-7000-ab3e-0f7cb7d0eb04','analytics','01a2f23d-0de3-7001-9ce8-84e53d2e4926',1,'done',3,'order.created',1799360417285,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2f23d-0de3-7000-ab3e-0f7cb7d0eb04','fulfillment','01a2f23d-0de3-7001-9ce8-84e53d2e4926',1,'done',2,'order.created',1799360417282,NULL,'Waiting for the payment until 2028-01-08T22:20:17.251Z');
INSERT INTO "journey" VALUES('01a2f23d-0de3-7000-ab3e-0f7cb7d0eb04','fulfillment','01a2f23d-0de3-7fff-ac69-7d56d5979904',1,'done',5,'order.reserved',1799360417355,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2f23d-0de3-7000-ab3e-0f7cb7d0eb04','fulfillment','01a2f23d-0ee1-7000-b642-4be2787812d0',1,'done',8,'payment.completed',1799360417524,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2f23d-0de3-7000-ab3e-0f7cb7d0eb04','inventory','01a2f23d-0de3-7001-9ce8-84e53d2e4926',1,'done',1,'order.created',1799360417270,NULL,'Remaining stock: 84');
INSERT INTO "journey" VALUES('01a2f23d-0de3-7000-ab3e-0f7cb7d0eb04','notification','01a2f23d-0de3-7001-9ce8-84e53d2e4926',1,'done',4,'order.created',1799360417321,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23d-0de3-7000-ab3e-0f7cb7d0eb04','notification','01a2f23d-0de3-7fff-ac69-7d56d5979904',1,'done',6,'order.reserved',1799360417356,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2f23d-0de3-7000-ab3e-0f7cb7d0eb04','order-service','01a2f23d-0ee1-7000-b642-4be2787812d0',1,'done',7,'payment.completed',1799360417505,NULL,'Received, but not counted: the order''s currency is USD');
INSERT INTO "journey" VALUES('01a2f23d-0ef6-7000-abff-68b1e9a7f30a','analytics','01a2f23d-0ef6-7001-beb0-7df08431f32c',1,'done',2,'order.created',1799360417552,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2f23d-0ef6-7000-abff-68b1e9a7f30a','fulfillment','01a2f23d-0ef6-7001-beb0-7df08431f32c',1,'done',1,'order.created',1799360417546,NULL,'Waiting for the payment until 2028-01-08T22:20:17.526Z');
INSERT INTO "journey" VALUES('01a2f23d-0ef6-7000-abff-68b1e9a7f30a','fulfillment','01a2f23d-0ef6-7fff-9db7-4e731a966bf5',1,'done',5,'order.reserved',1799360417624,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2f23d-0ef6-7000-abff-68b1e9a7f30a','fulfillment','01a2f23d-0ffa-7000-8a9f-8dcc4af8a000',1,'done',9,'payment.completed',1799360417814,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2f23d-0ef6-7000-abff-68b1e9a7f30a','fulfillment','01a2f23d-1011-7000-be47-9dca5da4526f',1,'done',10,'payment.refunded',1799360417836,NULL,'Refund received');
INSERT INTO "journey" VALUES('01a2f23d-0ef6-7000-abff-68b1e9a7f30a','inventory','01a2f23d-0ef6-7001-beb0-7df08431f32c',1,'done',3,'order.created',1799360417554,NULL,'Remaining stock: 83');
INSERT INTO "journey" VALUES('01a2f23d-0ef6-7000-abff-68b1e9a7f30a','notification','01a2f23d-0ef6-7001-beb0-7df08431f32c',1,'done',4,'order.created',1799360417567,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23d-0ef6-7000-abff-68b1e9a7f30a','notification','01a2f23d-0ef6-7fff-9db7-4e731a966bf5',1,'done',6,'order.reserved',1799360417626,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2f23d-0ef6-7000-abff-68b1e9a7f30a','order-service','01a2f23d-0ffa-7000-8a9f-8dcc4af8a000',1,'done',7,'payment.completed',1799360417786,NULL,'Received');
INSERT INTO "journey" VALUES('01a2f23d-0ef6-7000-abff-68b1e9a7f30a','order-service','01a2f23d-1011-7000-be47-9dca5da4526f',1,'done',8,'payment.refunded',1799360417809,NULL,'Received');
INSERT INTO "journey" VALUES('01a2f23d-1023-7000-95d8-730b56cc3235','analytics','01a2f23d-1023-7001-9e3e-469de23a4a38',1,'done',3,'order.created',1799360417873,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2f23d-1023-7000-95d8-730b56cc3235','fulfillment','01a2f23d-1023-7001-9e3e-469de23a4a38',1,'done',1,'order.created',1799360417866,NULL,'Waiting for the payment until 2028-01-08T22:20:17.827Z');
INSERT INTO "journey" VALUES('01a2f23d-1023-7000-95d8-730b56cc3235','fulfillment','01a2f23d-1023-7fff-83f9-82cd8a42d3c0',1,'done',5,'order.reserved',1799360417930,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2f23d-1023-7000-95d8-730b56cc3235','fulfillment','01a2f23d-1129-7000-b5ff-943d0e27f200',1,'done',9,'payment.completed',1799360418116,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2f23d-1023-7000-95d8-730b56cc3235','fulfillment','01a2f23d-113a-7000-a9ba-a55242216189',1,'done',10,'payment.refunded',1799360418136,NULL,'Refund received');
INSERT INTO "journey" VALUES('01a2f23d-1023-7000-95d8-730b56cc3235','inventory','01a2f23d-1023-7001-9e3e-469de23a4a38',1,'done',2,'order.created',1799360417871,NULL,'Remaining stock: 82');
INSERT INTO "journey" VALUES('01a2f23d-1023-7000-95d8-730b56cc3235','notification','01a2f23d-1023-7001-9e3e-469de23a4a38',1,'done',4,'order.created',1799360417896,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23d-1023-7000-95d8-730b56cc3235','notification','01a2f23d-1023-7fff-83f9-82cd8a42d3c0',1,'done',6,'order.reserved',1799360417931,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2f23d-1023-7000-95d8-730b56cc3235','order-service','01a2f23d-1129-7000-b5ff-943d0e27f200',1,'done',7,'payment.completed',1799360418089,NULL,'Received');
INSERT INTO "journey" VALUES('01a2f23d-1023-7000-95d8-730b56cc3235','order-service','01a2f23d-113a-7000-a9ba-a55242216189',1,'done',8,'payment.refunded',1799360418106,NULL,'Received, but not counted: its data has other members, but no amount');
INSERT INTO "journey" VALUES('01a2f23d-1142-7000-aa0e-9c9d61f6fe05','analytics','01a2f23d-1143-7000-a26f-6ae0b86499aa',1,'done',2,'order.created',1799360418134,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2f23d-1142-7000-aa0e-9c9d61f6fe05','fulfillment','01a2f23d-1143-7000-a26f-6ae0b86499aa',1,'done',1,'order.created',1799360418136,NULL,'Waiting for the payment until 2028-01-08T22:20:18.115Z');
INSERT INTO "journey" VALUES('01a2f23d-1142-7000-aa0e-9c9d61f6fe05','fulfillment','01a2f23d-1143-7fff-bd1b-bd19c62e5606',1,'done',5,'order.reserved',1799360418205,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2f23d-1142-7000-aa0e-9c9d61f6fe05','fulfillment','01a2f23d-13b1-7000-add8-8e37a2d66f98',1,'done',9,'payment.completed',1799360419017,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2f23d-1142-7000-aa0e-9c9d61f6fe05','fulfillment','01a2f23d-14b6-7000-b694-db509cbf2c6b',1,'done',10,'payment.refunded',1799360419043,NULL,'Refund received');
INSERT INTO "journey" VALUES('01a2f23d-1142-7000-aa0e-9c9d61f6fe05','inventory','01a2f23d-1143-7000-a26f-6ae0b86499aa',1,'done',3,'order.created',1799360418151,NULL,'Remaining stock: 81');
INSERT INTO "journey" VALUES('01a2f23d-1142-7000-aa0e-9c9d61f6fe05','notification','01a2f23d-1143-7000-a26f-6ae0b86499aa',1,'done',4,'order.created',1799360418160,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23d-1142-7000-aa0e-9c9d61f6fe05','notification','01a2f23d-1143-7fff-bd1b-bd19c62e5606',1,'done',7,'order.reserved',1799360418213,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2f23d-1142-7000-aa0e-9c9d61f6fe05','order-service','01a2f23d-13b1-7000-add8-8e37a2d66f98',1,'done',6,'payment.completed',1799360418737,NULL,'Received, but not counted: its data has other members, but no amount');
INSERT INTO "journey" VALUES('01a2f23d-1142-7000-aa0e-9c9d61f6fe05','order-service','01a2f23d-14b6-7000-b694-db509cbf2c6b',1,'done',8,'payment.refunded',1799360418998,NULL,'Received');
INSERT INTO "journey" VALUES('01a2f23d-14e4-7000-ab47-ca0b6c090b3d','analytics','01a2f23d-14e4-7001-b10c-ea9efbdc112c',1,'done',3,'order.created',1799360419092,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2f23d-14e4-7000-ab47-ca0b6c090b3d','analytics','01a2f23d-15e4-7000-b9ad-291199e362bf',1,'done',7,'order.canceled',1799360419346,NULL,'Left out of the revenue: canceled');
INSERT INTO "journey" VALUES('01a2f23d-14e4-7000-ab47-ca0b6c090b3d','fulfillment','01a2f23d-14e4-7001-b10c-ea9efbdc112c',1,'done',2,'order.created',1799360419090,NULL,'Waiting for the payment until 2028-01-08T22:20:19.044Z');
INSERT INTO "journey" VALUES('01a2f23d-14e4-7000-ab47-ca0b6c090b3d','fulfillment','01a2f23d-14e4-7fff-83b5-3b4ee4701f66',1,'done',6,'order.reserved',1799360419147,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2f23d-14e4-7000-ab47-ca0b6c090b3d','fulfillment','01a2f23d-15e4-7000-b9ad-291199e362bf',1,'done',8,'order.canceled',1799360419347,NULL,NULL);
INSERT INTO "journey" VALUES('01a2f23d-14e4-7000-ab47-ca0b6c090b3d','inventory','01a2f23d-14e4-7001-b10c-ea9efbdc112c',1,'done',1,'order.created',1799360419090,NULL,'Remaining stock: 80');
INSERT INTO "journey" VALUES('01a2f23d-14e4-7000-ab47-ca0b6c090b3d','inventory','01a2f23d-15e4-7000-b9ad-291199e362bf',1,'done',9,'order.canceled',1799360419351,NULL,'Units returned to the stock: 1');
INSERT INTO "journey" VALUES('01a2f23d-14e4-7000-ab47-ca0b6c090b3d','notification','01a2f23d-14e4-7001-b10c-ea9efbdc112c',1,'done',4,'order.created',1799360419129,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23d-14e4-7000-ab47-ca0b6c090b3d','notification','01a2f23d-14e4-7fff-83b5-3b4ee4701f66',1,'done',5,'order.reserved',1799360419148,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2f23d-14e4-7000-ab47-ca0b6c090b3d','notification','01a2f23d-15e4-7000-b9ad-291199e362bf',1,'done',10,'order.canceled',1799360419397,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23d-1601-7000-a99f-0c4a3be04d4a','analytics','01a2f23d-1601-7001-a191-b198add5062a',1,'done',3,'order.created',1799360419390,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2f23d-1601-7000-a99f-0c4a3be04d4a','analytics','01a2f23d-1721-7000-93aa-274875a822f4',1,'done',9,'order.canceled',1799360419671,NULL,'Left out of the revenue: canceled');
INSERT INTO "journey" VALUES('01a2f23d-1601-7000-a99f-0c4a3be04d4a','fulfillment','01a2f23d-1601-7001-a191-b198add5062a',1,'done',1,'order.created',1799360419382,NULL,'Waiting for the payment until 2028-01-08T22:20:19.329Z');
INSERT INTO "journey" VALUES('01a2f23d-1601-7000-a99f-0c4a3be04d4a','fulfillment','01a2f23d-1601-7fff-83a4-8ebb0551de12',1,'done',5,'order.reserved',1799360419461,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2f23d-1601-7000-a99f-0c4a3be04d4a','fulfillment','01a2f23d-170b-7000-9c9a-58b5de600cfe',1,'done',8,'payment.completed',1799360419632,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2f23d-1601-7000-a99f-0c4a3be04d4a','fulfillment','01a2f23d-1721-7000-93aa-274875a822f4',1,'dead-lettered',11,'order.canceled',1799360419670,NULL,'the order is paid, but canceled or rejected: refund the payment');
INSERT INTO "journey" VALUES('01a2f23d-1601-7000-a99f-0c4a3be04d4a','inventory','01a2f23d-1601-7001-a191-b198add5062a',1,'done',2,'order.created',1799360419385,NULL,'Remaining stock: 80');
INSERT INTO "journey" VALUES('01a2f23d-1601-7000-a99f-0c4a3be04d4a','inventory','01a2f23d-1721-7000-93aa-274875a822f4',1,'done',10,'order.canceled',1799360419673,NULL,'Units returned to the stock: 1');
INSERT INTO "journey" VALUES('01a2f23d-1601-7000-a99f-0c4a3be04d4a','notification','01a2f23d-1601-7001-a191-b198add5062a',1,'done',4,'order.created',1799360419421,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23d-1601-7000-a99f-0c4a3be04d4a','notification','01a2f23d-1601-7fff-83a4-8ebb0551de12',1,'done',6,'order.reserved',1799360419476,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2f23d-1601-7000-a99f-0c4a3be04d4a','notification','01a2f23d-1721-7000-93aa-274875a822f4',1,'done',12,'order.canceled',1799360419706,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23d-1601-7000-a99f-0c4a3be04d4a','order-service','01a2f23d-170b-7000-9c9a-58b5de600cfe',1,'done',7,'payment.completed',1799360419595,NULL,'Received');
INSERT INTO "journey" VALUES('01a2f23d-1747-7000-b905-abe97029c1af','analytics','01a2f23d-1747-7001-a9b7-1e050810f11d',1,'done',1,'order.created',1799360419694,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2f23d-1747-7000-b905-abe97029c1af','analytics','01a2f23d-1747-7d48-b0ed-94ddbcfe8b5b',1,'done',6,'inventory.rejected',1799360419779,NULL,'Left out of the revenue: rejected');
INSERT INTO "journey" VALUES('01a2f23d-1747-7000-b905-abe97029c1af','fulfillment','01a2f23d-1747-7001-a9b7-1e050810f11d',1,'done',3,'order.created',1799360419698,NULL,'Waiting for the payment until 2028-01-08T22:20:19.655Z');
INSERT INTO "journey" VALUES('01a2f23d-1747-7000-b905-abe97029c1af','fulfillment','01a2f23d-1747-7d48-b0ed-94ddbcfe8b5b',1,'done',5,'inventory.rejected',1799360419770,NULL,NULL);
INSERT INTO "journey" VALUES('01a2f23d-1747-7000-b905-abe97029c1af','fulfillment','01a2f23d-184d-7000-a2b5-a13689ae33e5',1,'dead-lettered',9,'payment.completed',1799360419937,NULL,'the order is paid, but canceled or rejected: refund the payment');
INSERT INTO "journey" VALUES('01a2f23d-1747-7000-b905-abe97029c1af','inventory','01a2f23d-1747-7001-a9b7-1e050810f11d',1,'rejected',2,'order.created',1799360419699,NULL,'Out of stock: 2');
INSERT INTO "journey" VALUES('01a2f23d-1747-7000-b905-abe97029c1af','notification','01a2f23d-1747-7001-a9b7-1e050810f11d',1,'done',4,'order.created',1799360419750,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23d-1747-7000-b905-abe97029c1af','notification','01a2f23d-1747-7d48-b0ed-94ddbcfe8b5b',1,'done',7,'inventory.rejected',1799360419796,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23d-1747-7000-b905-abe97029c1af','order-service','01a2f23d-184d-7000-a2b5-a13689ae33e5',1,'done',8,'payment.completed',1799360419917,NULL,'Received');
INSERT INTO "journey" VALUES('01a2f23d-185c-7000-9917-9242b2207527','analytics','01a2f23d-185c-7001-bee1-10b7e0005376',1,'done',3,'order.created',1799360419992,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2f23d-185c-7000-9917-9242b2207527','fulfillment','01a2f23d-185c-7001-bee1-10b7e0005376',1,'done',1,'order.created',1799360419973,NULL,'Waiting for the payment until 2028-01-08T22:20:19.932Z');
INSERT INTO "journey" VALUES('01a2f23d-185c-7000-9917-9242b2207527','fulfillment','01a2f23d-185c-7fff-b4f0-4e5bc0ac3e54',1,'done',5,'order.reserved',1799360420094,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2f23d-185c-7000-9917-9242b2207527','fulfillment','01a2f23d-1975-7000-a2a9-c46f5dd20942',1,'done',8,'payment.completed',1799360420240,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2f23d-185c-7000-9917-9242b2207527','fulfillment','01a2f23d-1997-7000-bc45-8db081f9585a',1,'done',9,'order.shipped',1799360420274,NULL,NULL);
INSERT INTO "journey" VALUES('01a2f23d-185c-7000-9917-9242b2207527','inventory','01a2f23d-185c-7001-bee1-10b7e0005376',1,'done',2,'order.created',1799360419990,NULL,'Remaining stock: 80');
INSERT INTO "journey" VALUES('01a2f23d-185c-7000-9917-9242b2207527','inventory','01a2f23d-1997-7000-bc45-8db081f9585a',1,'done',10,'order.shipped',1799360420272,NULL,'No longer on hand');
INSERT INTO "journey" VALUES('01a2f23d-185c-7000-9917-9242b2207527','notification','01a2f23d-185c-7001-bee1-10b7e0005376',1,'done',4,'order.created',1799360420033,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23d-185c-7000-9917-9242b2207527','notification','01a2f23d-185c-7fff-b4f0-4e5bc0ac3e54',1,'done',6,'order.reserved',1799360420096,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2f23d-185c-7000-9917-9242b2207527','notification','01a2f23d-1997-7000-bc45-8db081f9585a',1,'done',11,'order.shipped',1799360420320,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23d-185c-7000-9917-9242b2207527','order-service','01a2f23d-1975-7000-a2a9-c46f5dd20942',1,'done',7,'payment.completed',1799360420213,NULL,'Received');
INSERT INTO "journey" VALUES('01a2f23d-19b1-7000-bbcc-d2dbe19dc8b2','analytics','01a2f23d-19b1-7001-bd4f-8b80a329c4a2',1,'done',2,'order.created',1799360420296,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2f23d-19b1-7000-bbcc-d2dbe19dc8b2','fulfillment','01a2f23d-19b1-7001-bd4f-8b80a329c4a2',1,'done',1,'order.created',1799360420306,NULL,'Waiting for the payment until 2028-01-08T22:20:20.273Z');
INSERT INTO "journey" VALUES('01a2f23d-19b1-7000-bbcc-d2dbe19dc8b2','fulfillment','01a2f23d-19b1-7fff-89c5-b52f6c81019d',1,'done',5,'order.reserved',1799360420372,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2f23d-19b1-7000-bbcc-d2dbe19dc8b2','fulfillment','01a2f23d-1aa9-7000-91f6-fd3846c91ee2',1,'done',8,'payment.completed',1799360420536,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2f23d-19b1-7000-bbcc-d2dbe19dc8b2','fulfillment','01a2f23d-1ab7-7000-b496-c9a65413e2ea',1,'done',10,'order.shipped',1799360420566,NULL,NULL);
INSERT INTO "journey" VALUES('01a2f23d-19b1-7000-bbcc-d2dbe19dc8b2','inventory','01a2f23d-19b1-7001-bd4f-8b80a329c4a2',1,'done',3,'order.created',1799360420307,NULL,'Remaining stock: 79');
INSERT INTO "journey" VALUES('01a2f23d-19b1-7000-bbcc-d2dbe19dc8b2','inventory','01a2f23d-1ab7-7000-b496-c9a65413e2ea',1,'done',9,'order.shipped',1799360420566,NULL,'No longer on hand');
INSERT INTO "journey" VALUES('01a2f23d-19b1-7000-bbcc-d2dbe19dc8b2','notification','01a2f23d-19b1-7001-bd4f-8b80a329c4a2',1,'done',4,'order.created',1799360420334,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23d-19b1-7000-bbcc-d2dbe19dc8b2','notification','01a2f23d-19b1-7fff-89c5-b52f6c81019d',1,'done',6,'order.reserved',1799360420372,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2f23d-19b1-7000-bbcc-d2dbe19dc8b2','notification','01a2f23d-1ab7-7000-b496-c9a65413e2ea',1,'done',11,'order.shipped',1799360420589,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23d-19b1-7000-bbcc-d2dbe19dc8b2','order-service','01a2f23d-1aa9-7000-91f6-fd3846c91ee2',1,'done',7,'payment.completed',1799360420521,NULL,'Received');
INSERT INTO "journey" VALUES('01a2f23d-1ace-7000-9f69-3a4819db4085','analytics','01a2f23d-1ace-7001-99e1-9a7bcd74266a',1,'done',3,'order.created',1799360420599,NULL,'Counted: a guest''s order');
INSERT INTO "journey" VALUES('01a2f23d-1ace-7000-9f69-3a4819db4085','fulfillment','01a2f23d-1ace-7001-99e1-9a7bcd74266a',1,'done',1,'order.created',1799360420599,NULL,'Waiting for the payment until 2028-01-08T22:20:20.558Z');
INSERT INTO "journey" VALUES('01a2f23d-1ace-7000-9f69-3a4819db4085','fulfillment','01a2f23d-1ace-7fff-a949-d0abbed2e156',1,'done',6,'order.reserved',1799360420643,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2f23d-1ace-7000-9f69-3a4819db4085','fulfillment','01a2f23d-1bd0-7000-94c6-fbcf36f6b785',1,'done',8,'payment.completed',1799360420860,NULL,'Payment received');
INSERT INTO "journey" VALUES('01a2f23d-1ace-7000-9f69-3a4819db4085','fulfillment','01a2f23d-1be6-7000-a7bc-dd8b88667359',1,'done',9,'order.shipped',1799360420893,NULL,NULL);
INSERT INTO "journey" VALUES('01a2f23d-1ace-7000-9f69-3a4819db4085','inventory','01a2f23d-1ace-7001-99e1-9a7bcd74266a',1,'done',2,'order.created',1799360420602,NULL,'Remaining stock: 78');
INSERT INTO "journey" VALUES('01a2f23d-1ace-7000-9f69-3a4819db4085','inventory','01a2f23d-1be6-7000-a7bc-dd8b88667359',1,'done',10,'order.shipped',1799360420892,NULL,'No longer on hand');
INSERT INTO "journey" VALUES('01a2f23d-1ace-7000-9f69-3a4819db4085','notification','01a2f23d-1ace-7001-99e1-9a7bcd74266a',1,'done',4,'order.created',1799360420625,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23d-1ace-7000-9f69-3a4819db4085','notification','01a2f23d-1ace-7fff-a949-d0abbed2e156',1,'done',5,'order.reserved',1799360420645,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2f23d-1ace-7000-9f69-3a4819db4085','notification','01a2f23d-1be6-7000-a7bc-dd8b88667359',1,'done',11,'order.shipped',1799360420929,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23d-1ace-7000-9f69-3a4819db4085','order-service','01a2f23d-1bd0-7000-94c6-fbcf36f6b785',1,'done',7,'payment.completed',1799360420816,NULL,'Received, but not counted: its data has other members, but no amount');
CREATE TABLE last_start (at_ms BIGINT NOT NULL);
INSERT INTO "last_start" VALUES(1799360412381);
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
, is_erased BIGINT, is_tax_included BIGINT, paid_minor BIGINT, refunded_minor BIGINT, carrier TEXT, tracking_number TEXT, tracking_url TEXT);
INSERT INTO "orders" VALUES('01a2f23c-fd95-7000-a617-31083dfaff22','reserved','01a2f23c-fd95-7001-bdf4-3c4aa6577999',2,1799360413077,NULL,'unpaid','USD',0,0,0,4900,NULL,'unpaid@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23c-fe8f-7000-8465-8a1ed2e33d7f','reserved','01a2f23c-fe8f-7001-bc4a-82b47a00bc2a',2,1799360413327,NULL,'one-cent','USD',0,0,0,4900,NULL,'one-cent@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,1,NULL,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23c-ffad-7000-86a5-0de285e65ff5','reserved','01a2f23c-ffad-7001-b77d-ef368d06ce79',2,1799360413613,NULL,'zero','USD',0,0,0,4900,NULL,'zero@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,0,NULL,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23d-00d4-7000-9b8a-eda8bb486f33','reserved','01a2f23d-00d4-7001-9eea-f620b349a6fc',2,1799360413908,NULL,'paid','USD',0,0,0,4900,NULL,'paid@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,4900,NULL,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23d-01ea-7000-b4da-dfd9d620b7ee','reserved','01a2f23d-01ea-7001-967d-9747fa5e0203',2,1799360414186,NULL,'overpaid','USD',0,0,0,4900,NULL,'overpaid@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,6000,NULL,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23d-02ec-7000-a58e-c4a231a15e5c','reserved','01a2f23d-02ec-7001-9c4f-343859835bf4',2,1799360414444,NULL,'goodwill','USD',0,0,0,4900,NULL,'goodwill@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,4900,500,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23d-0408-7000-b330-01d27851fd4d','reserved','01a2f23d-0408-7001-b13a-4c61f9dc3e4c',2,1799360414728,NULL,'refunded','USD',0,0,0,4900,NULL,'refunded@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,4900,4900,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23d-0529-7000-9223-e09f72581ec9','reserved','01a2f23d-0529-7001-ab9e-befafd2443ef',2,1799360415017,NULL,'no-data','USD',0,0,0,4900,NULL,'no-data@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,4900,NULL,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23d-065a-7000-ad57-4be60844b44b','reserved','01a2f23d-065a-7001-91fe-306167489441',2,1799360415322,NULL,'empty-data','USD',0,0,0,4900,NULL,'empty-data@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,4900,NULL,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23d-076c-7000-8016-008d47fdde7c','reserved','01a2f23d-076c-7001-bfab-ba6022054117',2,1799360415596,NULL,'only-currency','USD',0,0,0,4900,NULL,'only-currency@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,4900,NULL,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23d-0892-7000-9b43-a022c63206f2','reserved','01a2f23d-0893-7000-b75c-118b18a7102c',2,1799360415891,NULL,'other-member','USD',0,0,0,4900,NULL,'other-member@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,0,NULL,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23d-0994-7000-9f68-e9827493a4b5','reserved','01a2f23d-0994-7001-bb0a-c9bb5bc4cc26',2,1799360416148,NULL,'other-member-with-symbol','USD',0,0,0,4900,NULL,'other-member-with-symbol@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,0,NULL,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23d-0aa4-7000-822b-d7b3f57953d5','reserved','01a2f23d-0aa4-7001-b539-b7078c1c61ee',2,1799360416420,NULL,'empty-amount','USD',0,0,0,4900,NULL,'empty-amount@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,0,NULL,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23d-0bc6-7000-9b2d-9bad2b48332e','reserved','01a2f23d-0bc6-7001-8794-54a687e45914',2,1799360416710,NULL,'null-amount','USD',0,0,0,4900,NULL,'null-amount@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,0,NULL,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23d-0cdb-7000-ad6c-0dcd96a6e8df','reserved','01a2f23d-0cdb-7001-8d19-8c3dc5322813',2,1799360416987,NULL,'unreadable','USD',0,0,0,4900,NULL,'unreadable@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,0,NULL,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23d-0de3-7000-ab3e-0f7cb7d0eb04','reserved','01a2f23d-0de3-7001-9ce8-84e53d2e4926',2,1799360417251,NULL,'yen','USD',0,0,0,4900,NULL,'yen@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,0,NULL,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23d-0ef6-7000-abff-68b1e9a7f30a','reserved','01a2f23d-0ef6-7001-beb0-7df08431f32c',2,1799360417526,NULL,'refund-without-data','USD',0,0,0,4900,NULL,'refund-without-data@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,4900,4900,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23d-1023-7000-95d8-730b56cc3235','reserved','01a2f23d-1023-7001-9e3e-469de23a4a38',2,1799360417827,NULL,'refund-with-other-member','USD',0,0,0,4900,NULL,'refund-with-other-member@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,4900,0,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23d-1142-7000-aa0e-9c9d61f6fe05','reserved','01a2f23d-1143-7000-a26f-6ae0b86499aa',2,1799360418115,NULL,'refund-of-other-member','USD',0,0,0,4900,NULL,'refund-of-other-member@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,0,500,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23d-14e4-7000-ab47-ca0b6c090b3d','canceled','01a2f23d-14e4-7001-b10c-ea9efbdc112c',2,1799360419044,NULL,'canceled-unpaid','USD',0,0,0,4900,NULL,'canceled-unpaid@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23d-1601-7000-a99f-0c4a3be04d4a','canceled','01a2f23d-1601-7001-a191-b198add5062a',2,1799360419329,NULL,'canceled-paid','USD',0,0,0,4900,NULL,'canceled-paid@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,4900,NULL,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23d-1747-7000-b905-abe97029c1af','rejected','01a2f23d-1747-7001-a9b7-1e050810f11d',2,1799360419655,NULL,'rejected-paid','USD',0,0,0,4900,NULL,'rejected-paid@customers.example',NULL,NULL,NULL,'Out of stock: 2',NULL,'[{"sku":"2","quantity":4900,"price":0.01}]',NULL,0,4900,NULL,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23d-185c-7000-9917-9242b2207527','shipped','01a2f23d-185c-7001-bee1-10b7e0005376',2,1799360419932,NULL,'shipped-paid','USD',0,0,0,4900,NULL,'shipped-paid@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,4900,NULL,'Post','EP0034','https://post.example/EP0034');
INSERT INTO "orders" VALUES('01a2f23d-19b1-7000-bbcc-d2dbe19dc8b2','shipped','01a2f23d-19b1-7001-bd4f-8b80a329c4a2',2,1799360420273,NULL,'shipped-one-cent','USD',0,0,0,4900,NULL,'shipped-one-cent@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,1,NULL,'Post','EP0034','https://post.example/EP0034');
INSERT INTO "orders" VALUES('01a2f23d-1ace-7000-9f69-3a4819db4085','shipped','01a2f23d-1ace-7001-99e1-9a7bcd74266a',2,1799360420558,NULL,'shipped-other-member','USD',0,0,0,4900,NULL,'shipped-other-member@customers.example',NULL,NULL,NULL,NULL,NULL,'[{"sku":"2","quantity":1,"price":49}]',NULL,0,0,NULL,'Post','EP0034','https://post.example/EP0034');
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
INSERT INTO "schema_migrations" VALUES('delayed-events-1','2027-01-07T22:20:12.358Z');
INSERT INTO "schema_migrations" VALUES('delayed-events-2','2027-01-07T22:20:12.358Z');
INSERT INTO "schema_migrations" VALUES('event-log-1','2027-01-07T22:20:12.287Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2027-01-07T22:20:12.336Z');
INSERT INTO "schema_migrations" VALUES('job-outcomes-1','2027-01-07T22:20:12.357Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2027-01-07T22:20:12.286Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2027-01-07T22:20:12.286Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2027-01-07T22:20:12.351Z');
INSERT INTO "schema_migrations" VALUES('order-parcels-1','2027-01-07T22:20:12.366Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2027-01-07T22:20:12.287Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2027-01-07T22:20:12.334Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2027-01-07T22:20:12.334Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2027-01-07T22:20:12.335Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2027-01-07T22:20:12.345Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2027-01-07T22:20:12.317Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-07T22:20:12.318Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2027-01-07T22:20:12.351Z');
INSERT INTO "schema_migrations" VALUES('payments-2','2027-01-07T22:20:12.355Z');
INSERT INTO "schema_migrations" VALUES('pending-erasures-1','2027-01-07T22:20:12.352Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-07T22:20:12.317Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-07T22:20:12.334Z');
INSERT INTO "schema_migrations" VALUES('services-1','2027-01-07T22:20:12.351Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"2.0.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-07T22:20:11.768Z"}',1799360411768);
INSERT INTO "services" VALUES('fulfillment','{"version":"2.0.0","types":["fulfillment.booking","fulfillment.check","fulfillment.deadline","fulfillment.shipment","inventory.rejected","order.canceled","order.created","order.reserved","order.shipped","payment.completed","payment.refunded"],"awaited":["order.reserved","payment.completed","payment.refunded"],"has_timers":true,"has_erasure":false,"announced_at":"2027-01-07T22:20:11.945Z"}',1799360411945);
INSERT INTO "services" VALUES('inventory','{"version":"2.0.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-07T22:20:12.086Z"}',1799360412086);
INSERT INTO "services" VALUES('notification','{"version":"2.0.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-07T22:20:12.173Z"}',1799360412173);
CREATE TABLE unclear_amounts (
    order_id TEXT NOT NULL,
    event_id TEXT NOT NULL,
    type TEXT NOT NULL,
    reason TEXT NOT NULL,
    is_replaced BIGINT NOT NULL,
    PRIMARY KEY (order_id, event_id)
) WITHOUT ROWID;
INSERT INTO "unclear_amounts" VALUES('01a2f23d-0892-7000-9b43-a022c63206f2','01a2f23d-0984-7000-bb9e-52b44e5347c9','payment.completed','its data has other members, but no amount',0);
INSERT INTO "unclear_amounts" VALUES('01a2f23d-0994-7000-9f68-e9827493a4b5','01a2f23d-0a8f-7000-a047-987adc7522d3','payment.completed','its data has other members, but no amount',0);
INSERT INTO "unclear_amounts" VALUES('01a2f23d-0aa4-7000-822b-d7b3f57953d5','01a2f23d-0bae-7000-a7d0-7b2fad4b0c8b','payment.completed','the amount is unreadable',0);
INSERT INTO "unclear_amounts" VALUES('01a2f23d-0bc6-7000-9b2d-9bad2b48332e','01a2f23d-0cc3-7000-9dd2-8c01df0ae56a','payment.completed','its data has other members, but no amount',0);
INSERT INTO "unclear_amounts" VALUES('01a2f23d-0cdb-7000-ad6c-0dcd96a6e8df','01a2f23d-0dc2-7000-af4e-05e754a99c1b','payment.completed','the amount is unreadable',0);
INSERT INTO "unclear_amounts" VALUES('01a2f23d-0de3-7000-ab3e-0f7cb7d0eb04','01a2f23d-0ee1-7000-b642-4be2787812d0','payment.completed','the order''s currency is USD',0);
INSERT INTO "unclear_amounts" VALUES('01a2f23d-1023-7000-95d8-730b56cc3235','01a2f23d-113a-7000-a9ba-a55242216189','payment.refunded','its data has other members, but no amount',0);
INSERT INTO "unclear_amounts" VALUES('01a2f23d-1142-7000-aa0e-9c9d61f6fe05','01a2f23d-13b1-7000-add8-8e37a2d66f98','payment.completed','its data has other members, but no amount',0);
INSERT INTO "unclear_amounts" VALUES('01a2f23d-1ace-7000-9f69-3a4819db4085','01a2f23d-1bd0-7000-94c6-fbcf36f6b785','payment.completed','its data has other members, but no amount',0);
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
