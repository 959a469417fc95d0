SELECT pg_catalog.set_config('search_path', '', false);
CREATE SCHEMA "order-service";
CREATE TABLE "order-service".ambiguous_payments (
    order_id text NOT NULL,
    at_ms bigint NOT NULL
);
CREATE TABLE "order-service".event_keys (
    key text NOT NULL,
    event_id text NOT NULL,
    is_erased bigint DEFAULT 0 NOT NULL
);
CREATE TABLE "order-service".event_timers (
    id text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C",
    subject text NOT NULL COLLATE pg_catalog."C",
    traceparent text,
    due_ms bigint,
    body text NOT NULL
);
CREATE TABLE "order-service".events (
    id text NOT NULL COLLATE pg_catalog."C",
    at_ms bigint NOT NULL,
    type text NOT NULL,
    version bigint NOT NULL,
    source text NOT NULL,
    subject text NOT NULL COLLATE pg_catalog."C",
    traceparent text,
    body text NOT NULL
);
CREATE TABLE "order-service".expired_events (
    order_id text NOT NULL,
    type text NOT NULL
);
CREATE TABLE "order-service".expired_payments (
    order_id text NOT NULL,
    event_id text NOT NULL,
    key text
);
CREATE TABLE "order-service".idempotency_keys (
    key text NOT NULL,
    order_id text NOT NULL,
    requested_currency text
);
CREATE TABLE "order-service".instances (
    id text NOT NULL,
    seen_ms bigint NOT NULL
);
CREATE TABLE "order-service".job_outcomes (
    event_id text NOT NULL,
    service text NOT NULL,
    attempt bigint NOT NULL,
    state text NOT NULL,
    number bigint NOT NULL,
    event_type text NOT NULL,
    at_ms bigint NOT NULL,
    next_ms bigint,
    detail text,
    subject text NOT NULL,
    arrived_ms bigint NOT NULL
);
CREATE TABLE "order-service".journey (
    order_id text NOT NULL COLLATE pg_catalog."C",
    service text NOT NULL COLLATE pg_catalog."C",
    event_id text NOT NULL COLLATE pg_catalog."C",
    attempt bigint NOT NULL,
    state text NOT NULL COLLATE pg_catalog."C",
    number bigint NOT NULL,
    event_type text NOT NULL,
    at_ms bigint NOT NULL,
    next_ms bigint,
    detail text
);
CREATE TABLE "order-service".last_start (
    at_ms bigint NOT NULL
);
CREATE TABLE "order-service".orders (
    id text NOT NULL COLLATE pg_catalog."C",
    status text NOT NULL COLLATE pg_catalog."C",
    event_id text NOT NULL,
    event_version bigint NOT NULL,
    accepted_ms bigint NOT NULL,
    customer_id text COLLATE pg_catalog."C",
    reference text COLLATE pg_catalog."C",
    currency text NOT NULL,
    shipping_minor bigint DEFAULT 0 NOT NULL,
    tax_minor bigint DEFAULT 0 NOT NULL,
    discount_minor bigint DEFAULT 0 NOT NULL,
    total_minor bigint NOT NULL,
    name text,
    email text,
    phone text,
    language text,
    traceparent text,
    status_reason text,
    metadata text,
    items text NOT NULL,
    is_erased bigint,
    is_tax_included bigint,
    paid_minor bigint,
    refunded_minor bigint,
    carrier text,
    tracking_number text,
    tracking_url text
);
CREATE TABLE "order-service".outbox (
    event_id text NOT NULL COLLATE pg_catalog."C",
    at_ms bigint NOT NULL,
    owner text NOT NULL,
    body_size bigint DEFAULT 0 NOT NULL
);
CREATE TABLE "order-service".pending_erasures (
    order_id text NOT NULL,
    customer_id text,
    email text
);
CREATE TABLE "order-service".possible_poison_messages (
    event_id text NOT NULL
);
CREATE TABLE "order-service".replays (
    service text NOT NULL,
    state text NOT NULL
);
CREATE TABLE "order-service".retention_horizons (
    kind text NOT NULL,
    before_ms bigint NOT NULL
);
CREATE TABLE "order-service".schema_migrations (
    name text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE "order-service".services (
    name text NOT NULL,
    record text,
    at_ms bigint NOT NULL
);
CREATE TABLE "order-service".unclear_amounts (
    order_id text NOT NULL,
    event_id text NOT NULL,
    type text NOT NULL,
    reason text NOT NULL,
    is_replaced bigint NOT NULL
);
CREATE TABLE "order-service".uncounted_orders (
    order_id text NOT NULL
);
INSERT INTO "order-service".event_keys VALUES ('e6831c1c8991d53f48839076f88382a44d28e7fea9fc79c17028004e3d59a621', '01a2f23f-6a83-7000-aa4d-0244d7ba4ad6', 0);
INSERT INTO "order-service".event_keys VALUES ('4a719ed1893b73a4a26215d7400ae10d1952be66702f04ff23e3cc7ffb23dcce', '01a2f23f-6b89-7000-b94c-cb4cdd984b6c', 0);
INSERT INTO "order-service".event_keys VALUES ('dd83c357f7b9a08859915e11f2c78a7be66084f0ed07ed3004c33715002c3c38', '01a2f23f-6c9a-7000-a444-628edaad256d', 0);
INSERT INTO "order-service".event_keys VALUES ('9c4102ce85d85629705efca286f438b8356271e17296d4b6cff0a73765550933', '01a2f23f-6d9a-7000-91d0-dba707934202', 0);
INSERT INTO "order-service".event_keys VALUES ('9df561e71d7f219792bb6403940526c288295a994d63cee8e1b947b3e8451b45', '01a2f23f-6e95-7000-b550-7cccc83f33e4', 0);
INSERT INTO "order-service".event_keys VALUES ('40d067da4181c42bd7b75741644f61f6210a4b3524f819bdd9f98a967a2474ec', '01a2f23f-6eaa-7000-aa81-eeeb6b05c0a6', 0);
INSERT INTO "order-service".event_keys VALUES ('3c415abec11904f688d63ab903a1443760e152ea2aa644c706d7cda3579538ac', '01a2f23f-6fe0-7000-ad44-a7955d0ca44c', 0);
INSERT INTO "order-service".event_keys VALUES ('a2de28dd67f18c65b939c0c87bfe7313cf253ebaf2319f01ef9d888c762e905f', '01a2f23f-6ffa-7000-9f17-c931a2c6ce5c', 0);
INSERT INTO "order-service".event_keys VALUES ('1be6e7e77e3ad31ee00ccbe89881cd8e3b2a3354a340979a73d12df9a74d0157', '01a2f23f-70fa-7000-a3e5-e2cd97b58f80', 0);
INSERT INTO "order-service".event_keys VALUES ('ce9cfebdc1aea30219a569ab175398d2a81bcb28f15b2d3f9fcb6b82320b38fe', '01a2f23f-7203-7000-9099-74f76caf3c11', 0);
INSERT INTO "order-service".event_keys VALUES ('6da368e940a8c2c880910536836a67e035055e17b9ffd68d998c946cd3a1495e', '01a2f23f-7302-7000-9a5a-da8174b9fbd4', 0);
INSERT INTO "order-service".event_keys VALUES ('87f764cd441bea6819b983292690beff4fbd52b6c24a960bbdc45b1ef3a9836c', '01a2f23f-73ff-7000-896f-030ef168d9e6', 0);
INSERT INTO "order-service".event_keys VALUES ('4c30390b1337be88ca8e4db41c7339d682ef07bb724113018939ad425237b283', '01a2f23f-74f9-7000-b3a7-0297f77aac2b', 0);
INSERT INTO "order-service".event_keys VALUES ('3e0343deeae565aa44934bc75274a98f04706b0fece059dcb8323fc6d85730ec', '01a2f23f-7604-7000-8d2a-96c2f7c6f71c', 0);
INSERT INTO "order-service".event_keys VALUES ('0e9a3ae609050561a60fefa7e4b744f56f0ee72859cf20bed2ea7f80a44bdcdc', '01a2f23f-770d-7000-81da-2044666808da', 0);
INSERT INTO "order-service".event_keys VALUES ('d2aa5bc64480c3be5e2f160e7436dc675ac762280e699ee762038170171a5fa9', '01a2f23f-780f-7000-9bb8-71aa8da2f056', 0);
INSERT INTO "order-service".event_keys VALUES ('f0fb5a6d46ad58f6a4ed1e8cd68f3713977bf084bfa8ac7601adf8ca3280a762', '01a2f23f-7926-7000-a746-d38bc817b312', 0);
INSERT INTO "order-service".event_keys VALUES ('d263610c258b7a57c166b87f88c39b11235fa6cd7959dc5f7ad67458609665c5', '01a2f23f-7a55-7000-9430-1b64a3c3e248', 0);
INSERT INTO "order-service".event_keys VALUES ('f09dae0940c48697207c436667e2ba4264fa34ab044003948c25b368c165538f', '01a2f23f-7a61-7000-a1aa-188290bec0cd', 0);
INSERT INTO "order-service".event_keys VALUES ('45a9cd9bd2174c96885f94290bdd6ffda7244ce1c4644ad8cab25ec73d379f27', '01a2f23f-7b70-7000-a413-5db1ba325379', 0);
INSERT INTO "order-service".event_keys VALUES ('30f9456d556628e8b91631d266c36b4fd28c9d530274be7a66bc32d95fd054a1', '01a2f23f-7b98-7000-8b18-c10fc07499e3', 0);
INSERT INTO "order-service".event_keys VALUES ('37b7e3998be29232446041271f8e03eb5388d6a7ce6e16f84bf2e115e67bf4f1', '01a2f23f-7c8e-7000-af0f-2b53c5f1fec4', 0);
INSERT INTO "order-service".event_keys VALUES ('45d590b3d5c4dbcdd7822913f0c33a90ff3f92c04e9a1eb7751a920a6c3017a6', '01a2f23f-7ca0-7000-a844-09fdfca350f1', 0);
INSERT INTO "order-service".event_keys VALUES ('71ee9a656aba03dc8d12b9b21c911f1693988f22e5c462b984d31fe902ac8f41', '01a2f23f-7ed6-7000-99a2-cffa65d997cc', 0);
INSERT INTO "order-service".event_keys VALUES ('75e0203fa18e415d4129cfef55b992e67fe6dfeb35923ebe52feddf7910f2432', '01a2f23f-8004-7000-a1d0-eb172595de73', 0);
INSERT INTO "order-service".event_keys VALUES ('318a19d109bff547c2d9a215e64bf13f57f9758aecddc563d8bcae31c5262537', '01a2f23f-810d-7000-b896-f5220d44cc68', 0);
INSERT INTO "order-service".event_keys VALUES ('e69ff0d4e5e9dfa5002b97ecf878ac141ff4dc2ef9a812a0f6f03b4dfb750f4a', '01a2f23f-822f-7000-9ac5-d30055f32ec5', 0);
INSERT INTO "order-service".event_keys VALUES ('4b75ff008df6a8173320a866c7ad05a788f61c108b7053a8d2327fb18a31f962', '01a2f23f-8340-7000-900b-636446602137', 0);
INSERT INTO "order-service".events VALUES ('01a2f23f-688f-7001-ad8b-3b2ea2c19c3d', 1799360571535, 'order.created', 2, '/order-service', '01a2f23f-688f-7000-93af-09188477ca35', NULL, '{"id":"01a2f23f-688f-7000-93af-09188477ca35","reference":"unpaid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:51.535Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"unpaid@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-688f-7fff-8f67-b24718aee620', 1799360571634, 'order.reserved', 1, '/order-service', '01a2f23f-688f-7000-93af-09188477ca35', NULL, '{"id":"01a2f23f-688f-7000-93af-09188477ca35","reference":"unpaid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:51.535Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"unpaid@customers.example","order_id":"01a2f23f-688f-7000-93af-09188477ca35","created_event_id":"01a2f23f-688f-7001-ad8b-3b2ea2c19c3d","reserved_at":"2027-01-07T22:22:51.634Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-6997-7001-84ff-9f6fcccd7326', 1799360571799, 'order.created', 2, '/order-service', '01a2f23f-6997-7000-b1a7-9dc50810e7ac', NULL, '{"id":"01a2f23f-6997-7000-b1a7-9dc50810e7ac","reference":"one-cent","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:51.799Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"one-cent@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-6997-7fff-b663-6d3e2103bfc5', 1799360571864, 'order.reserved', 1, '/order-service', '01a2f23f-6997-7000-b1a7-9dc50810e7ac', NULL, '{"id":"01a2f23f-6997-7000-b1a7-9dc50810e7ac","reference":"one-cent","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:51.799Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"one-cent@customers.example","order_id":"01a2f23f-6997-7000-b1a7-9dc50810e7ac","created_event_id":"01a2f23f-6997-7001-84ff-9f6fcccd7326","reserved_at":"2027-01-07T22:22:51.864Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-6a83-7000-aa4d-0244d7ba4ad6', 1799360572035, 'payment.completed', 1, '/order-service', '01a2f23f-6997-7000-b1a7-9dc50810e7ac', NULL, '{"amount":0.01}');
INSERT INTO "order-service".events VALUES ('01a2f23f-6a96-7001-8c92-90d4ecdfe70e', 1799360572054, 'order.created', 2, '/order-service', '01a2f23f-6a96-7000-b4c1-2cfb34c2655a', NULL, '{"id":"01a2f23f-6a96-7000-b4c1-2cfb34c2655a","reference":"zero","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:52.054Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"zero@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-6a96-7fff-8dbc-76e6a1ee3368', 1799360572133, 'order.reserved', 1, '/order-service', '01a2f23f-6a96-7000-b4c1-2cfb34c2655a', NULL, '{"id":"01a2f23f-6a96-7000-b4c1-2cfb34c2655a","reference":"zero","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:52.054Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"zero@customers.example","order_id":"01a2f23f-6a96-7000-b4c1-2cfb34c2655a","created_event_id":"01a2f23f-6a96-7001-8c92-90d4ecdfe70e","reserved_at":"2027-01-07T22:22:52.133Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-6b89-7000-b94c-cb4cdd984b6c', 1799360572297, 'payment.completed', 1, '/order-service', '01a2f23f-6a96-7000-b4c1-2cfb34c2655a', NULL, '{"amount":0}');
INSERT INTO "order-service".events VALUES ('01a2f23f-6ba4-7001-ac34-15c4f3fa82ec', 1799360572324, 'order.created', 2, '/order-service', '01a2f23f-6ba4-7000-b2a0-5302083d6162', NULL, '{"id":"01a2f23f-6ba4-7000-b2a0-5302083d6162","reference":"paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:52.324Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"paid@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-6ba4-7fff-8d7a-a3ddc1b9a41e', 1799360572390, 'order.reserved', 1, '/order-service', '01a2f23f-6ba4-7000-b2a0-5302083d6162', NULL, '{"id":"01a2f23f-6ba4-7000-b2a0-5302083d6162","reference":"paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:52.324Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"paid@customers.example","order_id":"01a2f23f-6ba4-7000-b2a0-5302083d6162","created_event_id":"01a2f23f-6ba4-7001-ac34-15c4f3fa82ec","reserved_at":"2027-01-07T22:22:52.390Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-6c9a-7000-a444-628edaad256d', 1799360572570, 'payment.completed', 1, '/order-service', '01a2f23f-6ba4-7000-b2a0-5302083d6162', NULL, '{"amount":49}');
INSERT INTO "order-service".events VALUES ('01a2f23f-6cac-7001-a053-3031451f9ddf', 1799360572588, 'order.created', 2, '/order-service', '01a2f23f-6cac-7000-9045-377f472b3317', NULL, '{"id":"01a2f23f-6cac-7000-9045-377f472b3317","reference":"overpaid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:52.588Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"overpaid@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-6cac-7fff-86b6-ba125f695af5', 1799360572643, 'order.reserved', 1, '/order-service', '01a2f23f-6cac-7000-9045-377f472b3317', NULL, '{"id":"01a2f23f-6cac-7000-9045-377f472b3317","reference":"overpaid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:52.588Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"overpaid@customers.example","order_id":"01a2f23f-6cac-7000-9045-377f472b3317","created_event_id":"01a2f23f-6cac-7001-a053-3031451f9ddf","reserved_at":"2027-01-07T22:22:52.643Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-6d9a-7000-91d0-dba707934202', 1799360572826, 'payment.completed', 1, '/order-service', '01a2f23f-6cac-7000-9045-377f472b3317', NULL, '{"amount":60}');
INSERT INTO "order-service".events VALUES ('01a2f23f-6da6-7001-9046-b712da29f19b', 1799360572838, 'order.created', 2, '/order-service', '01a2f23f-6da6-7000-ad1b-017c71958ab1', NULL, '{"id":"01a2f23f-6da6-7000-ad1b-017c71958ab1","reference":"goodwill","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:52.838Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"goodwill@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-6da6-7fff-bcd6-add12727470b', 1799360572906, 'order.reserved', 1, '/order-service', '01a2f23f-6da6-7000-ad1b-017c71958ab1', NULL, '{"id":"01a2f23f-6da6-7000-ad1b-017c71958ab1","reference":"goodwill","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:52.838Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"goodwill@customers.example","order_id":"01a2f23f-6da6-7000-ad1b-017c71958ab1","created_event_id":"01a2f23f-6da6-7001-9046-b712da29f19b","reserved_at":"2027-01-07T22:22:52.906Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-6e95-7000-b550-7cccc83f33e4', 1799360573077, 'payment.completed', 1, '/order-service', '01a2f23f-6da6-7000-ad1b-017c71958ab1', NULL, '{"amount":49}');
INSERT INTO "order-service".events VALUES ('01a2f23f-6eaa-7000-aa81-eeeb6b05c0a6', 1799360573098, 'payment.refunded', 1, '/order-service', '01a2f23f-6da6-7000-ad1b-017c71958ab1', NULL, '{"amount":5}');
INSERT INTO "order-service".events VALUES ('01a2f23f-6ec9-7001-8ff4-a0fa34223c91', 1799360573129, 'order.created', 2, '/order-service', '01a2f23f-6ec9-7000-a6a0-31d2f7d5b508', NULL, '{"id":"01a2f23f-6ec9-7000-a6a0-31d2f7d5b508","reference":"refunded","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:53.129Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refunded@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-6ec9-7fff-990f-0c907a3ccbcd', 1799360573197, 'order.reserved', 1, '/order-service', '01a2f23f-6ec9-7000-a6a0-31d2f7d5b508', NULL, '{"id":"01a2f23f-6ec9-7000-a6a0-31d2f7d5b508","reference":"refunded","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:53.129Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refunded@customers.example","order_id":"01a2f23f-6ec9-7000-a6a0-31d2f7d5b508","created_event_id":"01a2f23f-6ec9-7001-8ff4-a0fa34223c91","reserved_at":"2027-01-07T22:22:53.197Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-6fe0-7000-ad44-a7955d0ca44c', 1799360573408, 'payment.completed', 1, '/order-service', '01a2f23f-6ec9-7000-a6a0-31d2f7d5b508', NULL, '{"amount":49}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7011-7fff-88b2-a0fc3e6a465d', 1799360573519, 'order.reserved', 1, '/order-service', '01a2f23f-7011-7000-ae11-38aedf8a3d92', NULL, '{"id":"01a2f23f-7011-7000-ae11-38aedf8a3d92","reference":"no-data","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:53.457Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"no-data@customers.example","order_id":"01a2f23f-7011-7000-ae11-38aedf8a3d92","created_event_id":"01a2f23f-7011-7001-89db-10791ac123c8","reserved_at":"2027-01-07T22:22:53.519Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7203-7000-9099-74f76caf3c11', 1799360573955, 'payment.completed', 1, '/order-service', '01a2f23f-7111-7000-9838-c49edf5bb111', NULL, '{}');
INSERT INTO "order-service".events VALUES ('01a2f23f-721c-7001-b781-0eb08912dca5', 1799360573980, 'order.created', 2, '/order-service', '01a2f23f-721c-7000-b8c2-10fc671ac52e', NULL, '{"id":"01a2f23f-721c-7000-b8c2-10fc671ac52e","reference":"only-currency","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:53.980Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"only-currency@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7302-7000-9a5a-da8174b9fbd4', 1799360574210, 'payment.completed', 1, '/order-service', '01a2f23f-721c-7000-b8c2-10fc671ac52e', NULL, '{"currency":"USD"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7604-7000-8d2a-96c2f7c6f71c', 1799360574980, 'payment.completed', 1, '/order-service', '01a2f23f-7514-7000-801d-b84c7edc3378', NULL, '{"amount":""}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7619-7fff-836b-0b2c2cf88c20', 1799360575073, 'order.reserved', 1, '/order-service', '01a2f23f-7619-7000-a60d-c9cd67477904', NULL, '{"id":"01a2f23f-7619-7000-a60d-c9cd67477904","reference":"null-amount","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:55.001Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"null-amount@customers.example","order_id":"01a2f23f-7619-7000-a60d-c9cd67477904","created_event_id":"01a2f23f-7619-7001-820d-9f6f56e4e698","reserved_at":"2027-01-07T22:22:55.073Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-770d-7000-81da-2044666808da', 1799360575245, 'payment.completed', 1, '/order-service', '01a2f23f-7619-7000-a60d-c9cd67477904', NULL, '{"amount":null}');
INSERT INTO "order-service".events VALUES ('01a2f23f-780f-7000-9bb8-71aa8da2f056', 1799360575503, 'payment.completed', 1, '/order-service', '01a2f23f-7717-7000-95c4-8dcf89ee5658', NULL, '{"amount":"n/a"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7926-7000-a746-d38bc817b312', 1799360575782, 'payment.completed', 1, '/order-service', '01a2f23f-781d-7000-9b92-89e71da1eb6e', NULL, '{"amount":49,"currency":"JPY"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7935-7001-9b27-a3e4f27a891a', 1799360575797, 'order.created', 2, '/order-service', '01a2f23f-7935-7000-a4b1-f266df349ad5', NULL, '{"id":"01a2f23f-7935-7000-a4b1-f266df349ad5","reference":"refund-without-data","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:55.797Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refund-without-data@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7a79-7001-a2fe-f4674a989e4d', 1799360576121, 'order.created', 2, '/order-service', '01a2f23f-7a79-7000-b6d6-69ee50e42dbf', NULL, '{"id":"01a2f23f-7a79-7000-b6d6-69ee50e42dbf","reference":"refund-with-other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:56.121Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refund-with-other-member@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7b98-7000-8b18-c10fc07499e3', 1799360576408, 'payment.refunded', 1, '/order-service', '01a2f23f-7a79-7000-b6d6-69ee50e42dbf', NULL, '{"amount_refunded":5}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7ba9-7001-ba15-6883f44a543a', 1799360576425, 'order.created', 2, '/order-service', '01a2f23f-7ba9-7000-9e6f-bc523805fc81', NULL, '{"id":"01a2f23f-7ba9-7000-9e6f-bc523805fc81","reference":"refund-of-other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:56.425Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refund-of-other-member@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7dd6-7fff-b572-9b3d0696b69e', 1799360577030, 'order.reserved', 1, '/order-service', '01a2f23f-7dd6-7000-85c7-c1547a400391', NULL, '{"id":"01a2f23f-7dd6-7000-85c7-c1547a400391","reference":"canceled-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:56.982Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"canceled-paid@customers.example","order_id":"01a2f23f-7dd6-7000-85c7-c1547a400391","created_event_id":"01a2f23f-7dd6-7001-bfc6-9e6aa3ff3205","reserved_at":"2027-01-07T22:22:57.030Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-822f-7000-9ac5-d30055f32ec5', 1799360578095, 'payment.completed', 1, '/order-service', '01a2f23f-8141-7000-b848-55ffe883fea1', NULL, '{"amount":0.01}');
INSERT INTO "order-service".events VALUES ('01a2f23f-8241-7000-9a4e-058db94a308b', 1799360578113, 'order.shipped', 1, '/order-service', '01a2f23f-8141-7000-b848-55ffe883fea1', NULL, '{"id":"01a2f23f-8141-7000-b848-55ffe883fea1","reference":"shipped-one-cent","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:57.857Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-one-cent@customers.example","order_id":"01a2f23f-8141-7000-b848-55ffe883fea1","created_event_id":"01a2f23f-8141-7001-be63-529cf0953998","carrier":"Post","tracking_number":"EP0034","tracking_url":"https://post.example/EP0034","notify":true,"shipped_at":"2027-01-07T22:22:58.113Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-8252-7fff-8231-d4aebfcb4810', 1799360578180, 'order.reserved', 1, '/order-service', '01a2f23f-8251-7000-a22d-4f6d06f98d87', NULL, '{"id":"01a2f23f-8251-7000-a22d-4f6d06f98d87","reference":"shipped-other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:58.130Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-other-member@customers.example","order_id":"01a2f23f-8251-7000-a22d-4f6d06f98d87","created_event_id":"01a2f23f-8252-7000-bcfe-76c3939217fa","reserved_at":"2027-01-07T22:22:58.180Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-6ffa-7000-9f17-c931a2c6ce5c', 1799360573434, 'payment.refunded', 1, '/order-service', '01a2f23f-6ec9-7000-a6a0-31d2f7d5b508', NULL, '{"amount":49}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7011-7001-89db-10791ac123c8', 1799360573457, 'order.created', 2, '/order-service', '01a2f23f-7011-7000-ae11-38aedf8a3d92', NULL, '{"id":"01a2f23f-7011-7000-ae11-38aedf8a3d92","reference":"no-data","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:53.457Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"no-data@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-70fa-7000-a3e5-e2cd97b58f80', 1799360573690, 'payment.completed', 1, '/order-service', '01a2f23f-7011-7000-ae11-38aedf8a3d92', NULL, '{}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7112-7000-864a-f565f6c07e6a', 1799360573713, 'order.created', 2, '/order-service', '01a2f23f-7111-7000-9838-c49edf5bb111', NULL, '{"id":"01a2f23f-7111-7000-9838-c49edf5bb111","reference":"empty-data","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:53.713Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"empty-data@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7112-7fff-9fb3-009bef679e2e', 1799360573785, 'order.reserved', 1, '/order-service', '01a2f23f-7111-7000-9838-c49edf5bb111', NULL, '{"id":"01a2f23f-7111-7000-9838-c49edf5bb111","reference":"empty-data","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:53.713Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"empty-data@customers.example","order_id":"01a2f23f-7111-7000-9838-c49edf5bb111","created_event_id":"01a2f23f-7112-7000-864a-f565f6c07e6a","reserved_at":"2027-01-07T22:22:53.785Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-730c-7fff-b961-2e4d235a05f1', 1799360574320, 'order.reserved', 1, '/order-service', '01a2f23f-730c-7000-ac06-291b8ea02c42', NULL, '{"id":"01a2f23f-730c-7000-ac06-291b8ea02c42","reference":"other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:54.220Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"other-member@customers.example","order_id":"01a2f23f-730c-7000-ac06-291b8ea02c42","created_event_id":"01a2f23f-730c-7001-9cda-a10ff9b5bf84","reserved_at":"2027-01-07T22:22:54.320Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-73ff-7000-896f-030ef168d9e6', 1799360574463, 'payment.completed', 1, '/order-service', '01a2f23f-730c-7000-ac06-291b8ea02c42', NULL, '{"amount_total":100}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7413-7001-bbad-5d0963826558', 1799360574483, 'order.created', 2, '/order-service', '01a2f23f-7413-7000-9859-78a61ece59e5', NULL, '{"id":"01a2f23f-7413-7000-9859-78a61ece59e5","reference":"other-member-with-symbol","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:54.483Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"other-member-with-symbol@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7413-7fff-9030-bcdbae0e52b6', 1799360574543, 'order.reserved', 1, '/order-service', '01a2f23f-7413-7000-9859-78a61ece59e5', NULL, '{"id":"01a2f23f-7413-7000-9859-78a61ece59e5","reference":"other-member-with-symbol","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:54.483Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"other-member-with-symbol@customers.example","order_id":"01a2f23f-7413-7000-9859-78a61ece59e5","created_event_id":"01a2f23f-7413-7001-bbad-5d0963826558","reserved_at":"2027-01-07T22:22:54.543Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7514-7fff-9a0c-a24a23c5c6ae', 1799360574816, 'order.reserved', 1, '/order-service', '01a2f23f-7514-7000-801d-b84c7edc3378', NULL, '{"id":"01a2f23f-7514-7000-801d-b84c7edc3378","reference":"empty-amount","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:54.740Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"empty-amount@customers.example","order_id":"01a2f23f-7514-7000-801d-b84c7edc3378","created_event_id":"01a2f23f-7514-7001-ac14-88069f2c8502","reserved_at":"2027-01-07T22:22:54.816Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7619-7001-820d-9f6f56e4e698', 1799360575001, 'order.created', 2, '/order-service', '01a2f23f-7619-7000-a60d-c9cd67477904', NULL, '{"id":"01a2f23f-7619-7000-a60d-c9cd67477904","reference":"null-amount","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:55.001Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"null-amount@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7717-7001-beed-e1083aa5740e', 1799360575255, 'order.created', 2, '/order-service', '01a2f23f-7717-7000-95c4-8dcf89ee5658', NULL, '{"id":"01a2f23f-7717-7000-95c4-8dcf89ee5658","reference":"unreadable","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:55.255Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"unreadable@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7a55-7000-9430-1b64a3c3e248', 1799360576085, 'payment.completed', 1, '/order-service', '01a2f23f-7935-7000-a4b1-f266df349ad5', NULL, '{"amount":49}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7a61-7000-a1aa-188290bec0cd', 1799360576097, 'payment.refunded', 1, '/order-service', '01a2f23f-7935-7000-a4b1-f266df349ad5', NULL, '{}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7cb7-7fff-af6d-b05833cc95ee', 1799360576756, 'order.reserved', 1, '/order-service', '01a2f23f-7cb7-7000-a23d-54b5dc22c9f5', NULL, '{"id":"01a2f23f-7cb7-7000-a23d-54b5dc22c9f5","reference":"canceled-unpaid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:56.695Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"canceled-unpaid@customers.example","order_id":"01a2f23f-7cb7-7000-a23d-54b5dc22c9f5","created_event_id":"01a2f23f-7cb7-7001-9ecc-51c8948b86f3","reserved_at":"2027-01-07T22:22:56.756Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7db5-7000-aa0e-7f00915e9739', 1799360576949, 'order.canceled', 1, '/order-service', '01a2f23f-7cb7-7000-a23d-54b5dc22c9f5', NULL, '{"id":"01a2f23f-7cb7-7000-a23d-54b5dc22c9f5","reference":"canceled-unpaid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:56.695Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"canceled-unpaid@customers.example","order_id":"01a2f23f-7cb7-7000-a23d-54b5dc22c9f5","created_event_id":"01a2f23f-7cb7-7001-9ecc-51c8948b86f3","canceled_at":"2027-01-07T22:22:56.949Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7ed6-7000-99a2-cffa65d997cc', 1799360577238, 'payment.completed', 1, '/order-service', '01a2f23f-7dd6-7000-85c7-c1547a400391', NULL, '{"amount":49}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7eff-7001-bafc-52f63f84ae16', 1799360577279, 'order.created', 2, '/order-service', '01a2f23f-7eff-7000-abe3-3c6594a7c4b8', NULL, '{"id":"01a2f23f-7eff-7000-abe3-3c6594a7c4b8","reference":"rejected-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:57.279Z","customer_id":null,"items":[{"sku":"2","quantity":4900,"price":0.01}],"email":"rejected-paid@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7eff-7be5-bbd9-90185e8fdfc7', 1799360577307, 'inventory.rejected', 2, '/inventory-worker', '01a2f23f-7eff-7000-abe3-3c6594a7c4b8', NULL, '{"id":"01a2f23f-7eff-7000-abe3-3c6594a7c4b8","reference":"rejected-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:57.279Z","customer_id":null,"items":[{"sku":"2","quantity":4900,"price":0.01}],"email":"rejected-paid@customers.example","order_id":"01a2f23f-7eff-7000-abe3-3c6594a7c4b8","shortages":[{"sku":"2","name":"Mouse","quantity":4900,"remaining":81}],"rejected_at":"2027-01-07T22:22:57.307Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-721c-7fff-869a-136db8cdb341', 1799360574046, 'order.reserved', 1, '/order-service', '01a2f23f-721c-7000-b8c2-10fc671ac52e', NULL, '{"id":"01a2f23f-721c-7000-b8c2-10fc671ac52e","reference":"only-currency","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:53.980Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"only-currency@customers.example","order_id":"01a2f23f-721c-7000-b8c2-10fc671ac52e","created_event_id":"01a2f23f-721c-7001-b781-0eb08912dca5","reserved_at":"2027-01-07T22:22:54.046Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-730c-7001-9cda-a10ff9b5bf84', 1799360574220, 'order.created', 2, '/order-service', '01a2f23f-730c-7000-ac06-291b8ea02c42', NULL, '{"id":"01a2f23f-730c-7000-ac06-291b8ea02c42","reference":"other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:54.220Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"other-member@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-74f9-7000-b3a7-0297f77aac2b', 1799360574713, 'payment.completed', 1, '/order-service', '01a2f23f-7413-7000-9859-78a61ece59e5', NULL, '{"amount_total":100,"currency":"$"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7514-7001-ac14-88069f2c8502', 1799360574740, 'order.created', 2, '/order-service', '01a2f23f-7514-7000-801d-b84c7edc3378', NULL, '{"id":"01a2f23f-7514-7000-801d-b84c7edc3378","reference":"empty-amount","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:54.740Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"empty-amount@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7717-7fff-949b-0961f5fd1e5a', 1799360575331, 'order.reserved', 1, '/order-service', '01a2f23f-7717-7000-95c4-8dcf89ee5658', NULL, '{"id":"01a2f23f-7717-7000-95c4-8dcf89ee5658","reference":"unreadable","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:55.255Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"unreadable@customers.example","order_id":"01a2f23f-7717-7000-95c4-8dcf89ee5658","created_event_id":"01a2f23f-7717-7001-beed-e1083aa5740e","reserved_at":"2027-01-07T22:22:55.331Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-781d-7001-a5c7-47ec75a07361', 1799360575517, 'order.created', 2, '/order-service', '01a2f23f-781d-7000-9b92-89e71da1eb6e', NULL, '{"id":"01a2f23f-781d-7000-9b92-89e71da1eb6e","reference":"yen","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:55.517Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"yen@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-781d-7fff-8a57-14f60a15a2c4', 1799360575592, 'order.reserved', 1, '/order-service', '01a2f23f-781d-7000-9b92-89e71da1eb6e', NULL, '{"id":"01a2f23f-781d-7000-9b92-89e71da1eb6e","reference":"yen","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:55.517Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"yen@customers.example","order_id":"01a2f23f-781d-7000-9b92-89e71da1eb6e","created_event_id":"01a2f23f-781d-7001-a5c7-47ec75a07361","reserved_at":"2027-01-07T22:22:55.592Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7935-7fff-ad68-bad4b3bea6bf', 1799360575887, 'order.reserved', 1, '/order-service', '01a2f23f-7935-7000-a4b1-f266df349ad5', NULL, '{"id":"01a2f23f-7935-7000-a4b1-f266df349ad5","reference":"refund-without-data","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:55.797Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refund-without-data@customers.example","order_id":"01a2f23f-7935-7000-a4b1-f266df349ad5","created_event_id":"01a2f23f-7935-7001-9b27-a3e4f27a891a","reserved_at":"2027-01-07T22:22:55.887Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7a79-7fff-9306-cb620efd4e72', 1799360576207, 'order.reserved', 1, '/order-service', '01a2f23f-7a79-7000-b6d6-69ee50e42dbf', NULL, '{"id":"01a2f23f-7a79-7000-b6d6-69ee50e42dbf","reference":"refund-with-other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:56.121Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refund-with-other-member@customers.example","order_id":"01a2f23f-7a79-7000-b6d6-69ee50e42dbf","created_event_id":"01a2f23f-7a79-7001-a2fe-f4674a989e4d","reserved_at":"2027-01-07T22:22:56.207Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7b70-7000-a413-5db1ba325379', 1799360576368, 'payment.completed', 1, '/order-service', '01a2f23f-7a79-7000-b6d6-69ee50e42dbf', NULL, '{"amount":49}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7ba9-7fff-b7ce-220c7c56a1a5', 1799360576509, 'order.reserved', 1, '/order-service', '01a2f23f-7ba9-7000-9e6f-bc523805fc81', NULL, '{"id":"01a2f23f-7ba9-7000-9e6f-bc523805fc81","reference":"refund-of-other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:56.425Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refund-of-other-member@customers.example","order_id":"01a2f23f-7ba9-7000-9e6f-bc523805fc81","created_event_id":"01a2f23f-7ba9-7001-ba15-6883f44a543a","reserved_at":"2027-01-07T22:22:56.509Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7c8e-7000-af0f-2b53c5f1fec4', 1799360576654, 'payment.completed', 1, '/order-service', '01a2f23f-7ba9-7000-9e6f-bc523805fc81', NULL, '{"amount_total":100}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7ca0-7000-a844-09fdfca350f1', 1799360576672, 'payment.refunded', 1, '/order-service', '01a2f23f-7ba9-7000-9e6f-bc523805fc81', NULL, '{"amount":5}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7cb7-7001-9ecc-51c8948b86f3', 1799360576695, 'order.created', 2, '/order-service', '01a2f23f-7cb7-7000-a23d-54b5dc22c9f5', NULL, '{"id":"01a2f23f-7cb7-7000-a23d-54b5dc22c9f5","reference":"canceled-unpaid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:56.695Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"canceled-unpaid@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7dd6-7001-bfc6-9e6aa3ff3205', 1799360576982, 'order.created', 2, '/order-service', '01a2f23f-7dd6-7000-85c7-c1547a400391', NULL, '{"id":"01a2f23f-7dd6-7000-85c7-c1547a400391","reference":"canceled-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:56.982Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"canceled-paid@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-7ee1-7000-8adb-f52ee1db806a', 1799360577249, 'order.canceled', 1, '/order-service', '01a2f23f-7dd6-7000-85c7-c1547a400391', NULL, '{"id":"01a2f23f-7dd6-7000-85c7-c1547a400391","reference":"canceled-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:56.982Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"canceled-paid@customers.example","order_id":"01a2f23f-7dd6-7000-85c7-c1547a400391","created_event_id":"01a2f23f-7dd6-7001-bfc6-9e6aa3ff3205","canceled_at":"2027-01-07T22:22:57.249Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-8004-7000-a1d0-eb172595de73', 1799360577540, 'payment.completed', 1, '/order-service', '01a2f23f-7eff-7000-abe3-3c6594a7c4b8', NULL, '{"amount":49}');
INSERT INTO "order-service".events VALUES ('01a2f23f-801c-7fff-92bc-66f717a677ce', 1799360577630, 'order.reserved', 1, '/order-service', '01a2f23f-801c-7000-bf1b-39376939267f', NULL, '{"id":"01a2f23f-801c-7000-bf1b-39376939267f","reference":"shipped-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:57.564Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-paid@customers.example","order_id":"01a2f23f-801c-7000-bf1b-39376939267f","created_event_id":"01a2f23f-801c-7001-981b-674802d10e10","reserved_at":"2027-01-07T22:22:57.630Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-810d-7000-b896-f5220d44cc68', 1799360577805, 'payment.completed', 1, '/order-service', '01a2f23f-801c-7000-bf1b-39376939267f', NULL, '{"amount":49}');
INSERT INTO "order-service".events VALUES ('01a2f23f-801c-7001-981b-674802d10e10', 1799360577564, 'order.created', 2, '/order-service', '01a2f23f-801c-7000-bf1b-39376939267f', NULL, '{"id":"01a2f23f-801c-7000-bf1b-39376939267f","reference":"shipped-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:57.564Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-paid@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-8340-7000-900b-636446602137', 1799360578368, 'payment.completed', 1, '/order-service', '01a2f23f-8251-7000-a22d-4f6d06f98d87', NULL, '{"amount_total":100}');
INSERT INTO "order-service".events VALUES ('01a2f23f-834a-7000-945d-f99028fd2fd4', 1799360578378, 'order.shipped', 1, '/order-service', '01a2f23f-8251-7000-a22d-4f6d06f98d87', NULL, '{"id":"01a2f23f-8251-7000-a22d-4f6d06f98d87","reference":"shipped-other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:58.130Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-other-member@customers.example","order_id":"01a2f23f-8251-7000-a22d-4f6d06f98d87","created_event_id":"01a2f23f-8252-7000-bcfe-76c3939217fa","carrier":"Post","tracking_number":"EP0034","tracking_url":"https://post.example/EP0034","notify":true,"shipped_at":"2027-01-07T22:22:58.378Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-8123-7000-8787-f699a6b42230', 1799360577827, 'order.shipped', 1, '/order-service', '01a2f23f-801c-7000-bf1b-39376939267f', NULL, '{"id":"01a2f23f-801c-7000-bf1b-39376939267f","reference":"shipped-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:57.564Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-paid@customers.example","order_id":"01a2f23f-801c-7000-bf1b-39376939267f","created_event_id":"01a2f23f-801c-7001-981b-674802d10e10","carrier":"Post","tracking_number":"EP0034","tracking_url":"https://post.example/EP0034","notify":true,"shipped_at":"2027-01-07T22:22:57.827Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-8141-7001-be63-529cf0953998', 1799360577857, 'order.created', 2, '/order-service', '01a2f23f-8141-7000-b848-55ffe883fea1', NULL, '{"id":"01a2f23f-8141-7000-b848-55ffe883fea1","reference":"shipped-one-cent","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:57.857Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-one-cent@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-8141-7fff-a29f-2d201ef7d85a', 1799360577922, 'order.reserved', 1, '/order-service', '01a2f23f-8141-7000-b848-55ffe883fea1', NULL, '{"id":"01a2f23f-8141-7000-b848-55ffe883fea1","reference":"shipped-one-cent","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:57.857Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-one-cent@customers.example","order_id":"01a2f23f-8141-7000-b848-55ffe883fea1","created_event_id":"01a2f23f-8141-7001-be63-529cf0953998","reserved_at":"2027-01-07T22:22:57.922Z"}');
INSERT INTO "order-service".events VALUES ('01a2f23f-8252-7000-bcfe-76c3939217fa', 1799360578130, 'order.created', 2, '/order-service', '01a2f23f-8251-7000-a22d-4f6d06f98d87', NULL, '{"id":"01a2f23f-8251-7000-a22d-4f6d06f98d87","reference":"shipped-other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-07T22:22:58.130Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-other-member@customers.example"}');
INSERT INTO "order-service".journey VALUES ('01a2f23f-688f-7000-93af-09188477ca35', 'fulfillment', '01a2f23f-688f-7001-ad8b-3b2ea2c19c3d', 1, 'done', 1, 'order.created', 1799360571589, NULL, 'Waiting for the payment until 2028-01-08T22:22:51.535Z');
INSERT INTO "order-service".journey VALUES ('01a2f23f-688f-7000-93af-09188477ca35', 'inventory', '01a2f23f-688f-7001-ad8b-3b2ea2c19c3d', 1, 'done', 2, 'order.created', 1799360571587, NULL, 'Remaining stock: 99');
INSERT INTO "order-service".journey VALUES ('01a2f23f-688f-7000-93af-09188477ca35', 'analytics', '01a2f23f-688f-7001-ad8b-3b2ea2c19c3d', 1, 'done', 3, 'order.created', 1799360571588, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2f23f-688f-7000-93af-09188477ca35', 'notification', '01a2f23f-688f-7001-ad8b-3b2ea2c19c3d', 1, 'done', 4, 'order.created', 1799360571613, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-688f-7000-93af-09188477ca35', 'notification', '01a2f23f-688f-7fff-8f67-b24718aee620', 1, 'done', 5, 'order.reserved', 1799360571658, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2f23f-688f-7000-93af-09188477ca35', 'fulfillment', '01a2f23f-688f-7fff-8f67-b24718aee620', 1, 'done', 6, 'order.reserved', 1799360571662, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6997-7000-b1a7-9dc50810e7ac', 'inventory', '01a2f23f-6997-7001-84ff-9f6fcccd7326', 1, 'done', 1, 'order.created', 1799360571830, NULL, 'Remaining stock: 98');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6997-7000-b1a7-9dc50810e7ac', 'fulfillment', '01a2f23f-6997-7001-84ff-9f6fcccd7326', 1, 'done', 2, 'order.created', 1799360571845, NULL, 'Waiting for the payment until 2028-01-08T22:22:51.799Z');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6997-7000-b1a7-9dc50810e7ac', 'analytics', '01a2f23f-6997-7001-84ff-9f6fcccd7326', 1, 'done', 3, 'order.created', 1799360571848, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6997-7000-b1a7-9dc50810e7ac', 'notification', '01a2f23f-6997-7001-84ff-9f6fcccd7326', 1, 'done', 4, 'order.created', 1799360571858, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6997-7000-b1a7-9dc50810e7ac', 'notification', '01a2f23f-6997-7fff-b663-6d3e2103bfc5', 1, 'done', 5, 'order.reserved', 1799360571892, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6997-7000-b1a7-9dc50810e7ac', 'fulfillment', '01a2f23f-6997-7fff-b663-6d3e2103bfc5', 1, 'done', 6, 'order.reserved', 1799360571896, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6997-7000-b1a7-9dc50810e7ac', 'order-service', '01a2f23f-6a83-7000-aa4d-0244d7ba4ad6', 1, 'done', 7, 'payment.completed', 1799360572035, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6997-7000-b1a7-9dc50810e7ac', 'fulfillment', '01a2f23f-6a83-7000-aa4d-0244d7ba4ad6', 1, 'done', 8, 'payment.completed', 1799360572079, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6a96-7000-b4c1-2cfb34c2655a', 'fulfillment', '01a2f23f-6a96-7001-8c92-90d4ecdfe70e', 1, 'done', 1, 'order.created', 1799360572099, NULL, 'Waiting for the payment until 2028-01-08T22:22:52.054Z');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6a96-7000-b4c1-2cfb34c2655a', 'inventory', '01a2f23f-6a96-7001-8c92-90d4ecdfe70e', 1, 'done', 2, 'order.created', 1799360572102, NULL, 'Remaining stock: 97');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6a96-7000-b4c1-2cfb34c2655a', 'analytics', '01a2f23f-6a96-7001-8c92-90d4ecdfe70e', 1, 'done', 3, 'order.created', 1799360572105, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6a96-7000-b4c1-2cfb34c2655a', 'notification', '01a2f23f-6a96-7001-8c92-90d4ecdfe70e', 1, 'done', 4, 'order.created', 1799360572119, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6a96-7000-b4c1-2cfb34c2655a', 'notification', '01a2f23f-6a96-7fff-8dbc-76e6a1ee3368', 1, 'done', 5, 'order.reserved', 1799360572164, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6a96-7000-b4c1-2cfb34c2655a', 'fulfillment', '01a2f23f-6a96-7fff-8dbc-76e6a1ee3368', 1, 'done', 6, 'order.reserved', 1799360572166, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6a96-7000-b4c1-2cfb34c2655a', 'order-service', '01a2f23f-6b89-7000-b94c-cb4cdd984b6c', 1, 'done', 7, 'payment.completed', 1799360572297, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6a96-7000-b4c1-2cfb34c2655a', 'fulfillment', '01a2f23f-6b89-7000-b94c-cb4cdd984b6c', 1, 'done', 8, 'payment.completed', 1799360572319, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6ba4-7000-b2a0-5302083d6162', 'fulfillment', '01a2f23f-6ba4-7001-ac34-15c4f3fa82ec', 1, 'done', 1, 'order.created', 1799360572354, NULL, 'Waiting for the payment until 2028-01-08T22:22:52.324Z');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6ba4-7000-b2a0-5302083d6162', 'inventory', '01a2f23f-6ba4-7001-ac34-15c4f3fa82ec', 1, 'done', 2, 'order.created', 1799360572343, NULL, 'Remaining stock: 96');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6ba4-7000-b2a0-5302083d6162', 'analytics', '01a2f23f-6ba4-7001-ac34-15c4f3fa82ec', 1, 'done', 3, 'order.created', 1799360572352, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6ba4-7000-b2a0-5302083d6162', 'notification', '01a2f23f-6ba4-7001-ac34-15c4f3fa82ec', 1, 'done', 4, 'order.created', 1799360572380, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6ba4-7000-b2a0-5302083d6162', 'notification', '01a2f23f-6ba4-7fff-8d7a-a3ddc1b9a41e', 1, 'done', 5, 'order.reserved', 1799360572417, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6ba4-7000-b2a0-5302083d6162', 'fulfillment', '01a2f23f-6ba4-7fff-8d7a-a3ddc1b9a41e', 1, 'done', 6, 'order.reserved', 1799360572423, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6ba4-7000-b2a0-5302083d6162', 'order-service', '01a2f23f-6c9a-7000-a444-628edaad256d', 1, 'done', 7, 'payment.completed', 1799360572570, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6ba4-7000-b2a0-5302083d6162', 'fulfillment', '01a2f23f-6c9a-7000-a444-628edaad256d', 1, 'done', 8, 'payment.completed', 1799360572587, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6cac-7000-9045-377f472b3317', 'inventory', '01a2f23f-6cac-7001-a053-3031451f9ddf', 1, 'done', 1, 'order.created', 1799360572612, NULL, 'Remaining stock: 95');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6cac-7000-9045-377f472b3317', 'analytics', '01a2f23f-6cac-7001-a053-3031451f9ddf', 1, 'done', 2, 'order.created', 1799360572617, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6cac-7000-9045-377f472b3317', 'fulfillment', '01a2f23f-6cac-7001-a053-3031451f9ddf', 1, 'done', 3, 'order.created', 1799360572620, NULL, 'Waiting for the payment until 2028-01-08T22:22:52.588Z');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6cac-7000-9045-377f472b3317', 'notification', '01a2f23f-6cac-7001-a053-3031451f9ddf', 1, 'done', 4, 'order.created', 1799360572630, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6cac-7000-9045-377f472b3317', 'fulfillment', '01a2f23f-6cac-7fff-86b6-ba125f695af5', 1, 'done', 5, 'order.reserved', 1799360572677, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6cac-7000-9045-377f472b3317', 'notification', '01a2f23f-6cac-7fff-86b6-ba125f695af5', 1, 'done', 6, 'order.reserved', 1799360572679, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6cac-7000-9045-377f472b3317', 'order-service', '01a2f23f-6d9a-7000-91d0-dba707934202', 1, 'done', 7, 'payment.completed', 1799360572826, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6cac-7000-9045-377f472b3317', 'fulfillment', '01a2f23f-6d9a-7000-91d0-dba707934202', 1, 'done', 8, 'payment.completed', 1799360572865, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6da6-7000-ad1b-017c71958ab1', 'fulfillment', '01a2f23f-6da6-7001-9046-b712da29f19b', 1, 'done', 1, 'order.created', 1799360572876, NULL, 'Waiting for the payment until 2028-01-08T22:22:52.838Z');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6da6-7000-ad1b-017c71958ab1', 'inventory', '01a2f23f-6da6-7001-9046-b712da29f19b', 1, 'done', 2, 'order.created', 1799360572874, NULL, 'Remaining stock: 94');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6da6-7000-ad1b-017c71958ab1', 'fulfillment', '01a2f23f-6e95-7000-b550-7cccc83f33e4', 1, 'done', 9, 'payment.completed', 1799360573103, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6ec9-7000-a6a0-31d2f7d5b508', 'fulfillment', '01a2f23f-6ec9-7001-8ff4-a0fa34223c91', 1, 'done', 1, 'order.created', 1799360573162, NULL, 'Waiting for the payment until 2028-01-08T22:22:53.129Z');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6ec9-7000-a6a0-31d2f7d5b508', 'notification', '01a2f23f-6ec9-7fff-990f-0c907a3ccbcd', 1, 'done', 6, 'order.reserved', 1799360573233, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6ec9-7000-a6a0-31d2f7d5b508', 'order-service', '01a2f23f-6ffa-7000-9f17-c931a2c6ce5c', 1, 'done', 8, 'payment.refunded', 1799360573434, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7011-7000-ae11-38aedf8a3d92', 'notification', '01a2f23f-7011-7001-89db-10791ac123c8', 1, 'done', 3, 'order.created', 1799360573494, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7011-7000-ae11-38aedf8a3d92', 'fulfillment', '01a2f23f-7011-7001-89db-10791ac123c8', 1, 'done', 4, 'order.created', 1799360573494, NULL, 'Waiting for the payment until 2028-01-08T22:22:53.457Z');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7011-7000-ae11-38aedf8a3d92', 'fulfillment', '01a2f23f-7011-7fff-88b2-a0fc3e6a465d', 1, 'done', 5, 'order.reserved', 1799360573540, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7011-7000-ae11-38aedf8a3d92', 'order-service', '01a2f23f-70fa-7000-a3e5-e2cd97b58f80', 1, 'done', 7, 'payment.completed', 1799360573690, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7011-7000-ae11-38aedf8a3d92', 'fulfillment', '01a2f23f-70fa-7000-a3e5-e2cd97b58f80', 1, 'done', 8, 'payment.completed', 1799360573716, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7111-7000-9838-c49edf5bb111', 'fulfillment', '01a2f23f-7112-7000-864a-f565f6c07e6a', 1, 'done', 1, 'order.created', 1799360573746, NULL, 'Waiting for the payment until 2028-01-08T22:22:53.713Z');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7111-7000-9838-c49edf5bb111', 'analytics', '01a2f23f-7112-7000-864a-f565f6c07e6a', 1, 'done', 2, 'order.created', 1799360573745, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7111-7000-9838-c49edf5bb111', 'inventory', '01a2f23f-7112-7000-864a-f565f6c07e6a', 1, 'done', 3, 'order.created', 1799360573755, NULL, 'Remaining stock: 91');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7111-7000-9838-c49edf5bb111', 'notification', '01a2f23f-7112-7000-864a-f565f6c07e6a', 1, 'done', 4, 'order.created', 1799360573789, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7111-7000-9838-c49edf5bb111', 'notification', '01a2f23f-7112-7fff-9fb3-009bef679e2e', 1, 'done', 5, 'order.reserved', 1799360573809, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7111-7000-9838-c49edf5bb111', 'fulfillment', '01a2f23f-7112-7fff-9fb3-009bef679e2e', 1, 'done', 6, 'order.reserved', 1799360573813, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2f23f-721c-7000-b8c2-10fc671ac52e', 'notification', '01a2f23f-721c-7fff-869a-136db8cdb341', 1, 'done', 5, 'order.reserved', 1799360574069, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2f23f-721c-7000-b8c2-10fc671ac52e', 'fulfillment', '01a2f23f-7302-7000-9a5a-da8174b9fbd4', 1, 'done', 8, 'payment.completed', 1799360574235, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-730c-7000-ac06-291b8ea02c42', 'fulfillment', '01a2f23f-730c-7001-9cda-a10ff9b5bf84', 1, 'done', 1, 'order.created', 1799360574270, NULL, 'Waiting for the payment until 2028-01-08T22:22:54.220Z');
INSERT INTO "order-service".journey VALUES ('01a2f23f-730c-7000-ac06-291b8ea02c42', 'analytics', '01a2f23f-730c-7001-9cda-a10ff9b5bf84', 1, 'done', 2, 'order.created', 1799360574261, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2f23f-730c-7000-ac06-291b8ea02c42', 'inventory', '01a2f23f-730c-7001-9cda-a10ff9b5bf84', 1, 'done', 3, 'order.created', 1799360574264, NULL, 'Remaining stock: 89');
INSERT INTO "order-service".journey VALUES ('01a2f23f-730c-7000-ac06-291b8ea02c42', 'notification', '01a2f23f-730c-7001-9cda-a10ff9b5bf84', 1, 'done', 4, 'order.created', 1799360574301, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-730c-7000-ac06-291b8ea02c42', 'order-service', '01a2f23f-73ff-7000-896f-030ef168d9e6', 1, 'done', 7, 'payment.completed', 1799360574463, NULL, 'Received, but not counted: its data has other members, but no amount');
INSERT INTO "order-service".journey VALUES ('01a2f23f-730c-7000-ac06-291b8ea02c42', 'fulfillment', '01a2f23f-73ff-7000-896f-030ef168d9e6', 1, 'done', 8, 'payment.completed', 1799360574494, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7413-7000-9859-78a61ece59e5', 'fulfillment', '01a2f23f-7413-7001-bbad-5d0963826558', 1, 'done', 1, 'order.created', 1799360574502, NULL, 'Waiting for the payment until 2028-01-08T22:22:54.483Z');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7413-7000-9859-78a61ece59e5', 'inventory', '01a2f23f-7413-7001-bbad-5d0963826558', 1, 'done', 2, 'order.created', 1799360574508, NULL, 'Remaining stock: 88');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7413-7000-9859-78a61ece59e5', 'notification', '01a2f23f-7413-7fff-9030-bcdbae0e52b6', 1, 'done', 5, 'order.reserved', 1799360574566, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7413-7000-9859-78a61ece59e5', 'fulfillment', '01a2f23f-7413-7fff-9030-bcdbae0e52b6', 1, 'done', 6, 'order.reserved', 1799360574573, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7413-7000-9859-78a61ece59e5', 'fulfillment', '01a2f23f-74f9-7000-b3a7-0297f77aac2b', 1, 'done', 8, 'payment.completed', 1799360574749, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7514-7000-801d-b84c7edc3378', 'analytics', '01a2f23f-7514-7001-ac14-88069f2c8502', 1, 'done', 1, 'order.created', 1799360574775, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7514-7000-801d-b84c7edc3378', 'fulfillment', '01a2f23f-7514-7001-ac14-88069f2c8502', 1, 'done', 2, 'order.created', 1799360574785, NULL, 'Waiting for the payment until 2028-01-08T22:22:54.740Z');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7514-7000-801d-b84c7edc3378', 'inventory', '01a2f23f-7514-7001-ac14-88069f2c8502', 1, 'done', 3, 'order.created', 1799360574789, NULL, 'Remaining stock: 87');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7514-7000-801d-b84c7edc3378', 'notification', '01a2f23f-7514-7001-ac14-88069f2c8502', 1, 'done', 4, 'order.created', 1799360574813, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7514-7000-801d-b84c7edc3378', 'notification', '01a2f23f-7514-7fff-9a0c-a24a23c5c6ae', 1, 'done', 5, 'order.reserved', 1799360574838, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7514-7000-801d-b84c7edc3378', 'fulfillment', '01a2f23f-7514-7fff-9a0c-a24a23c5c6ae', 1, 'done', 6, 'order.reserved', 1799360574849, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7619-7000-a60d-c9cd67477904', 'fulfillment', '01a2f23f-7619-7001-820d-9f6f56e4e698', 1, 'done', 2, 'order.created', 1799360575050, NULL, 'Waiting for the payment until 2028-01-08T22:22:55.001Z');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7619-7000-a60d-c9cd67477904', 'fulfillment', '01a2f23f-7619-7fff-836b-0b2c2cf88c20', 1, 'done', 6, 'order.reserved', 1799360575097, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7717-7000-95c4-8dcf89ee5658', 'analytics', '01a2f23f-7717-7001-beed-e1083aa5740e', 1, 'done', 3, 'order.created', 1799360575301, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2f23f-781d-7000-9b92-89e71da1eb6e', 'fulfillment', '01a2f23f-7926-7000-a746-d38bc817b312', 1, 'done', 8, 'payment.completed', 1799360575806, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6da6-7000-ad1b-017c71958ab1', 'analytics', '01a2f23f-6da6-7001-9046-b712da29f19b', 1, 'done', 3, 'order.created', 1799360572876, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6da6-7000-ad1b-017c71958ab1', 'notification', '01a2f23f-6da6-7001-9046-b712da29f19b', 1, 'done', 4, 'order.created', 1799360572901, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6da6-7000-ad1b-017c71958ab1', 'notification', '01a2f23f-6da6-7fff-bcd6-add12727470b', 1, 'done', 5, 'order.reserved', 1799360572927, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6da6-7000-ad1b-017c71958ab1', 'fulfillment', '01a2f23f-6da6-7fff-bcd6-add12727470b', 1, 'done', 6, 'order.reserved', 1799360572926, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6da6-7000-ad1b-017c71958ab1', 'order-service', '01a2f23f-6e95-7000-b550-7cccc83f33e4', 1, 'done', 7, 'payment.completed', 1799360573077, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6da6-7000-ad1b-017c71958ab1', 'order-service', '01a2f23f-6eaa-7000-aa81-eeeb6b05c0a6', 1, 'done', 8, 'payment.refunded', 1799360573098, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7111-7000-9838-c49edf5bb111', 'fulfillment', '01a2f23f-7203-7000-9099-74f76caf3c11', 1, 'done', 8, 'payment.completed', 1799360573978, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-721c-7000-b8c2-10fc671ac52e', 'fulfillment', '01a2f23f-721c-7001-b781-0eb08912dca5', 1, 'done', 1, 'order.created', 1799360574009, NULL, 'Waiting for the payment until 2028-01-08T22:22:53.980Z');
INSERT INTO "order-service".journey VALUES ('01a2f23f-721c-7000-b8c2-10fc671ac52e', 'analytics', '01a2f23f-721c-7001-b781-0eb08912dca5', 1, 'done', 2, 'order.created', 1799360574007, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2f23f-721c-7000-b8c2-10fc671ac52e', 'inventory', '01a2f23f-721c-7001-b781-0eb08912dca5', 1, 'done', 3, 'order.created', 1799360574016, NULL, 'Remaining stock: 90');
INSERT INTO "order-service".journey VALUES ('01a2f23f-721c-7000-b8c2-10fc671ac52e', 'notification', '01a2f23f-721c-7001-b781-0eb08912dca5', 1, 'done', 4, 'order.created', 1799360574030, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-721c-7000-b8c2-10fc671ac52e', 'fulfillment', '01a2f23f-721c-7fff-869a-136db8cdb341', 1, 'done', 6, 'order.reserved', 1799360574071, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2f23f-730c-7000-ac06-291b8ea02c42', 'fulfillment', '01a2f23f-730c-7fff-b961-2e4d235a05f1', 1, 'done', 5, 'order.reserved', 1799360574351, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2f23f-730c-7000-ac06-291b8ea02c42', 'notification', '01a2f23f-730c-7fff-b961-2e4d235a05f1', 1, 'done', 6, 'order.reserved', 1799360574353, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7413-7000-9859-78a61ece59e5', 'analytics', '01a2f23f-7413-7001-bbad-5d0963826558', 1, 'done', 3, 'order.created', 1799360574518, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7413-7000-9859-78a61ece59e5', 'notification', '01a2f23f-7413-7001-bbad-5d0963826558', 1, 'done', 4, 'order.created', 1799360574524, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7413-7000-9859-78a61ece59e5', 'order-service', '01a2f23f-74f9-7000-b3a7-0297f77aac2b', 1, 'done', 7, 'payment.completed', 1799360574713, NULL, 'Received, but not counted: its data has other members, but no amount');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7619-7000-a60d-c9cd67477904', 'fulfillment', '01a2f23f-770d-7000-81da-2044666808da', 1, 'done', 8, 'payment.completed', 1799360575273, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7717-7000-95c4-8dcf89ee5658', 'fulfillment', '01a2f23f-7717-7001-beed-e1083aa5740e', 1, 'done', 1, 'order.created', 1799360575296, NULL, 'Waiting for the payment until 2028-01-08T22:22:55.255Z');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7717-7000-95c4-8dcf89ee5658', 'inventory', '01a2f23f-7717-7001-beed-e1083aa5740e', 1, 'done', 2, 'order.created', 1799360575292, NULL, 'Remaining stock: 85');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7717-7000-95c4-8dcf89ee5658', 'notification', '01a2f23f-7717-7fff-949b-0961f5fd1e5a', 1, 'done', 6, 'order.reserved', 1799360575358, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2f23f-781d-7000-9b92-89e71da1eb6e', 'analytics', '01a2f23f-781d-7001-a5c7-47ec75a07361', 1, 'done', 2, 'order.created', 1799360575550, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2f23f-781d-7000-9b92-89e71da1eb6e', 'inventory', '01a2f23f-781d-7001-a5c7-47ec75a07361', 1, 'done', 3, 'order.created', 1799360575551, NULL, 'Remaining stock: 84');
INSERT INTO "order-service".journey VALUES ('01a2f23f-781d-7000-9b92-89e71da1eb6e', 'fulfillment', '01a2f23f-781d-7fff-8a57-14f60a15a2c4', 1, 'done', 5, 'order.reserved', 1799360575607, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7935-7000-a4b1-f266df349ad5', 'fulfillment', '01a2f23f-7935-7001-9b27-a3e4f27a891a', 1, 'done', 1, 'order.created', 1799360575835, NULL, 'Waiting for the payment until 2028-01-08T22:22:55.797Z');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7935-7000-a4b1-f266df349ad5', 'analytics', '01a2f23f-7935-7001-9b27-a3e4f27a891a', 1, 'done', 2, 'order.created', 1799360575824, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7935-7000-a4b1-f266df349ad5', 'inventory', '01a2f23f-7935-7001-9b27-a3e4f27a891a', 1, 'done', 3, 'order.created', 1799360575841, NULL, 'Remaining stock: 83');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7935-7000-a4b1-f266df349ad5', 'notification', '01a2f23f-7935-7001-9b27-a3e4f27a891a', 1, 'done', 4, 'order.created', 1799360575874, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7935-7000-a4b1-f266df349ad5', 'notification', '01a2f23f-7935-7fff-ad68-bad4b3bea6bf', 1, 'done', 6, 'order.reserved', 1799360575918, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7935-7000-a4b1-f266df349ad5', 'fulfillment', '01a2f23f-7a55-7000-9430-1b64a3c3e248', 1, 'done', 9, 'payment.completed', 1799360576125, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7935-7000-a4b1-f266df349ad5', 'fulfillment', '01a2f23f-7a61-7000-a1aa-188290bec0cd', 1, 'done', 10, 'payment.refunded', 1799360576134, NULL, 'Refund received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7a79-7000-b6d6-69ee50e42dbf', 'inventory', '01a2f23f-7a79-7001-a2fe-f4674a989e4d', 1, 'done', 2, 'order.created', 1799360576163, NULL, 'Remaining stock: 82');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7a79-7000-b6d6-69ee50e42dbf', 'fulfillment', '01a2f23f-7a79-7001-a2fe-f4674a989e4d', 1, 'done', 3, 'order.created', 1799360576174, NULL, 'Waiting for the payment until 2028-01-08T22:22:56.121Z');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7a79-7000-b6d6-69ee50e42dbf', 'notification', '01a2f23f-7a79-7001-a2fe-f4674a989e4d', 1, 'done', 4, 'order.created', 1799360576184, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7a79-7000-b6d6-69ee50e42dbf', 'fulfillment', '01a2f23f-7a79-7fff-9306-cb620efd4e72', 1, 'done', 5, 'order.reserved', 1799360576227, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7a79-7000-b6d6-69ee50e42dbf', 'order-service', '01a2f23f-7b70-7000-a413-5db1ba325379', 1, 'done', 7, 'payment.completed', 1799360576368, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7ba9-7000-9e6f-bc523805fc81', 'analytics', '01a2f23f-7ba9-7001-ba15-6883f44a543a', 1, 'done', 2, 'order.created', 1799360576461, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7ba9-7000-9e6f-bc523805fc81', 'inventory', '01a2f23f-7ba9-7001-ba15-6883f44a543a', 1, 'done', 3, 'order.created', 1799360576467, NULL, 'Remaining stock: 81');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7ba9-7000-9e6f-bc523805fc81', 'order-service', '01a2f23f-7c8e-7000-af0f-2b53c5f1fec4', 1, 'done', 7, 'payment.completed', 1799360576654, NULL, 'Received, but not counted: its data has other members, but no amount');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6da6-7000-ad1b-017c71958ab1', 'fulfillment', '01a2f23f-6eaa-7000-aa81-eeeb6b05c0a6', 1, 'done', 10, 'payment.refunded', 1799360573127, NULL, 'Refund received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6ec9-7000-a6a0-31d2f7d5b508', 'inventory', '01a2f23f-6ec9-7001-8ff4-a0fa34223c91', 1, 'done', 2, 'order.created', 1799360573161, NULL, 'Remaining stock: 93');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6ec9-7000-a6a0-31d2f7d5b508', 'analytics', '01a2f23f-6ec9-7001-8ff4-a0fa34223c91', 1, 'done', 3, 'order.created', 1799360573162, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6ec9-7000-a6a0-31d2f7d5b508', 'notification', '01a2f23f-6ec9-7001-8ff4-a0fa34223c91', 1, 'done', 4, 'order.created', 1799360573185, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6ec9-7000-a6a0-31d2f7d5b508', 'fulfillment', '01a2f23f-6ec9-7fff-990f-0c907a3ccbcd', 1, 'done', 5, 'order.reserved', 1799360573227, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6ec9-7000-a6a0-31d2f7d5b508', 'order-service', '01a2f23f-6fe0-7000-ad44-a7955d0ca44c', 1, 'done', 7, 'payment.completed', 1799360573408, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6ec9-7000-a6a0-31d2f7d5b508', 'fulfillment', '01a2f23f-6fe0-7000-ad44-a7955d0ca44c', 1, 'done', 9, 'payment.completed', 1799360573454, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-6ec9-7000-a6a0-31d2f7d5b508', 'fulfillment', '01a2f23f-6ffa-7000-9f17-c931a2c6ce5c', 1, 'done', 10, 'payment.refunded', 1799360573458, NULL, 'Refund received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7011-7000-ae11-38aedf8a3d92', 'inventory', '01a2f23f-7011-7001-89db-10791ac123c8', 1, 'done', 1, 'order.created', 1799360573484, NULL, 'Remaining stock: 92');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7011-7000-ae11-38aedf8a3d92', 'analytics', '01a2f23f-7011-7001-89db-10791ac123c8', 1, 'done', 2, 'order.created', 1799360573484, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7011-7000-ae11-38aedf8a3d92', 'notification', '01a2f23f-7011-7fff-88b2-a0fc3e6a465d', 1, 'done', 6, 'order.reserved', 1799360573539, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7111-7000-9838-c49edf5bb111', 'order-service', '01a2f23f-7203-7000-9099-74f76caf3c11', 1, 'done', 7, 'payment.completed', 1799360573955, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-721c-7000-b8c2-10fc671ac52e', 'order-service', '01a2f23f-7302-7000-9a5a-da8174b9fbd4', 1, 'done', 7, 'payment.completed', 1799360574210, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7514-7000-801d-b84c7edc3378', 'order-service', '01a2f23f-7604-7000-8d2a-96c2f7c6f71c', 1, 'done', 7, 'payment.completed', 1799360574980, NULL, 'Received, but not counted: the amount is unreadable');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7514-7000-801d-b84c7edc3378', 'fulfillment', '01a2f23f-7604-7000-8d2a-96c2f7c6f71c', 1, 'done', 8, 'payment.completed', 1799360575012, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7619-7000-a60d-c9cd67477904', 'inventory', '01a2f23f-7619-7001-820d-9f6f56e4e698', 1, 'done', 1, 'order.created', 1799360575041, NULL, 'Remaining stock: 86');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7619-7000-a60d-c9cd67477904', 'analytics', '01a2f23f-7619-7001-820d-9f6f56e4e698', 1, 'done', 3, 'order.created', 1799360575055, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7619-7000-a60d-c9cd67477904', 'notification', '01a2f23f-7619-7001-820d-9f6f56e4e698', 1, 'done', 4, 'order.created', 1799360575067, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7619-7000-a60d-c9cd67477904', 'notification', '01a2f23f-7619-7fff-836b-0b2c2cf88c20', 1, 'done', 5, 'order.reserved', 1799360575097, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7619-7000-a60d-c9cd67477904', 'order-service', '01a2f23f-770d-7000-81da-2044666808da', 1, 'done', 7, 'payment.completed', 1799360575245, NULL, 'Received, but not counted: its data has other members, but no amount');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7717-7000-95c4-8dcf89ee5658', 'notification', '01a2f23f-7717-7001-beed-e1083aa5740e', 1, 'done', 4, 'order.created', 1799360575315, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7717-7000-95c4-8dcf89ee5658', 'fulfillment', '01a2f23f-7717-7fff-949b-0961f5fd1e5a', 1, 'done', 5, 'order.reserved', 1799360575357, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7717-7000-95c4-8dcf89ee5658', 'order-service', '01a2f23f-780f-7000-9bb8-71aa8da2f056', 1, 'done', 7, 'payment.completed', 1799360575503, NULL, 'Received, but not counted: the amount is unreadable');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7717-7000-95c4-8dcf89ee5658', 'fulfillment', '01a2f23f-780f-7000-9bb8-71aa8da2f056', 1, 'done', 8, 'payment.completed', 1799360575534, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-781d-7000-9b92-89e71da1eb6e', 'fulfillment', '01a2f23f-781d-7001-a5c7-47ec75a07361', 1, 'done', 1, 'order.created', 1799360575563, NULL, 'Waiting for the payment until 2028-01-08T22:22:55.517Z');
INSERT INTO "order-service".journey VALUES ('01a2f23f-781d-7000-9b92-89e71da1eb6e', 'notification', '01a2f23f-781d-7001-a5c7-47ec75a07361', 1, 'done', 4, 'order.created', 1799360575563, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-781d-7000-9b92-89e71da1eb6e', 'notification', '01a2f23f-781d-7fff-8a57-14f60a15a2c4', 1, 'done', 6, 'order.reserved', 1799360575607, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2f23f-781d-7000-9b92-89e71da1eb6e', 'order-service', '01a2f23f-7926-7000-a746-d38bc817b312', 1, 'done', 7, 'payment.completed', 1799360575782, NULL, 'Received, but not counted: the order''s currency is USD');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7a79-7000-b6d6-69ee50e42dbf', 'analytics', '01a2f23f-7a79-7001-a2fe-f4674a989e4d', 1, 'done', 1, 'order.created', 1799360576160, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7a79-7000-b6d6-69ee50e42dbf', 'notification', '01a2f23f-7a79-7fff-9306-cb620efd4e72', 1, 'done', 6, 'order.reserved', 1799360576228, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7a79-7000-b6d6-69ee50e42dbf', 'order-service', '01a2f23f-7b98-7000-8b18-c10fc07499e3', 1, 'done', 8, 'payment.refunded', 1799360576408, NULL, 'Received, but not counted: its data has other members, but no amount');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7a79-7000-b6d6-69ee50e42dbf', 'fulfillment', '01a2f23f-7b70-7000-a413-5db1ba325379', 1, 'done', 9, 'payment.completed', 1799360576446, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7a79-7000-b6d6-69ee50e42dbf', 'fulfillment', '01a2f23f-7b98-7000-8b18-c10fc07499e3', 1, 'done', 10, 'payment.refunded', 1799360576476, NULL, 'Refund received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7ba9-7000-9e6f-bc523805fc81', 'fulfillment', '01a2f23f-7ba9-7001-ba15-6883f44a543a', 1, 'done', 1, 'order.created', 1799360576476, NULL, 'Waiting for the payment until 2028-01-08T22:22:56.425Z');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7ba9-7000-9e6f-bc523805fc81', 'notification', '01a2f23f-7ba9-7001-ba15-6883f44a543a', 1, 'done', 4, 'order.created', 1799360576487, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7ba9-7000-9e6f-bc523805fc81', 'fulfillment', '01a2f23f-7ba9-7fff-b7ce-220c7c56a1a5', 1, 'done', 5, 'order.reserved', 1799360576529, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7ba9-7000-9e6f-bc523805fc81', 'notification', '01a2f23f-7ba9-7fff-b7ce-220c7c56a1a5', 1, 'done', 6, 'order.reserved', 1799360576528, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7ba9-7000-9e6f-bc523805fc81', 'fulfillment', '01a2f23f-7c8e-7000-af0f-2b53c5f1fec4', 1, 'done', 9, 'payment.completed', 1799360576682, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7935-7000-a4b1-f266df349ad5', 'fulfillment', '01a2f23f-7935-7fff-ad68-bad4b3bea6bf', 1, 'done', 5, 'order.reserved', 1799360575917, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7935-7000-a4b1-f266df349ad5', 'order-service', '01a2f23f-7a55-7000-9430-1b64a3c3e248', 1, 'done', 7, 'payment.completed', 1799360576085, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7935-7000-a4b1-f266df349ad5', 'order-service', '01a2f23f-7a61-7000-a1aa-188290bec0cd', 1, 'done', 8, 'payment.refunded', 1799360576097, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7ba9-7000-9e6f-bc523805fc81', 'fulfillment', '01a2f23f-7ca0-7000-a844-09fdfca350f1', 1, 'done', 10, 'payment.refunded', 1799360576703, NULL, 'Refund received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7cb7-7000-a23d-54b5dc22c9f5', 'analytics', '01a2f23f-7cb7-7001-9ecc-51c8948b86f3', 1, 'done', 1, 'order.created', 1799360576720, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7cb7-7000-a23d-54b5dc22c9f5', 'inventory', '01a2f23f-7cb7-7001-9ecc-51c8948b86f3', 1, 'done', 2, 'order.created', 1799360576721, NULL, 'Remaining stock: 80');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7cb7-7000-a23d-54b5dc22c9f5', 'notification', '01a2f23f-7cb7-7001-9ecc-51c8948b86f3', 1, 'done', 5, 'order.created', 1799360576756, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7cb7-7000-a23d-54b5dc22c9f5', 'notification', '01a2f23f-7cb7-7fff-af6d-b05833cc95ee', 1, 'done', 6, 'order.reserved', 1799360576773, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7cb7-7000-a23d-54b5dc22c9f5', 'notification', '01a2f23f-7db5-7000-aa0e-7f00915e9739', 1, 'done', 10, 'order.canceled', 1799360577017, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7dd6-7000-85c7-c1547a400391', 'notification', '01a2f23f-7dd6-7001-bfc6-9e6aa3ff3205', 1, 'done', 4, 'order.created', 1799360577037, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7dd6-7000-85c7-c1547a400391', 'order-service', '01a2f23f-7ed6-7000-99a2-cffa65d997cc', 1, 'done', 7, 'payment.completed', 1799360577238, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7dd6-7000-85c7-c1547a400391', 'fulfillment', '01a2f23f-7ee1-7000-8adb-f52ee1db806a', 1, 'dead-lettered', 11, 'order.canceled', 1799360577285, NULL, 'the order is paid, but canceled or rejected: refund the payment');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7eff-7000-abe3-3c6594a7c4b8', 'fulfillment', '01a2f23f-7eff-7001-bafc-52f63f84ae16', 1, 'done', 1, 'order.created', 1799360577307, NULL, 'Waiting for the payment until 2028-01-08T22:22:57.279Z');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7dd6-7000-85c7-c1547a400391', 'notification', '01a2f23f-7ee1-7000-8adb-f52ee1db806a', 1, 'done', 12, 'order.canceled', 1799360577464, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7eff-7000-abe3-3c6594a7c4b8', 'notification', '01a2f23f-7eff-7001-bafc-52f63f84ae16', 1, 'done', 2, 'order.created', 1799360577477, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7eff-7000-abe3-3c6594a7c4b8', 'analytics', '01a2f23f-7eff-7001-bafc-52f63f84ae16', 1, 'done', 3, 'order.created', 1799360577465, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7eff-7000-abe3-3c6594a7c4b8', 'inventory', '01a2f23f-7eff-7001-bafc-52f63f84ae16', 1, 'rejected', 4, 'order.created', 1799360577467, NULL, 'Out of stock: 2');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7eff-7000-abe3-3c6594a7c4b8', 'fulfillment', '01a2f23f-7eff-7be5-bbd9-90185e8fdfc7', 1, 'done', 6, 'inventory.rejected', 1799360577512, NULL, NULL);
INSERT INTO "order-service".journey VALUES ('01a2f23f-7eff-7000-abe3-3c6594a7c4b8', 'notification', '01a2f23f-7eff-7be5-bbd9-90185e8fdfc7', 1, 'done', 7, 'inventory.rejected', 1799360577514, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7eff-7000-abe3-3c6594a7c4b8', 'analytics', '01a2f23f-7eff-7be5-bbd9-90185e8fdfc7', 1, 'done', 8, 'inventory.rejected', 1799360577529, NULL, 'Left out of the revenue: rejected');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7eff-7000-abe3-3c6594a7c4b8', 'fulfillment', '01a2f23f-8004-7000-a1d0-eb172595de73', 1, 'dead-lettered', 9, 'payment.completed', 1799360577572, NULL, 'the order is paid, but canceled or rejected: refund the payment');
INSERT INTO "order-service".journey VALUES ('01a2f23f-801c-7000-bf1b-39376939267f', 'fulfillment', '01a2f23f-801c-7001-981b-674802d10e10', 1, 'done', 1, 'order.created', 1799360577597, NULL, 'Waiting for the payment until 2028-01-08T22:22:57.564Z');
INSERT INTO "order-service".journey VALUES ('01a2f23f-801c-7000-bf1b-39376939267f', 'analytics', '01a2f23f-801c-7001-981b-674802d10e10', 1, 'done', 2, 'order.created', 1799360577600, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2f23f-801c-7000-bf1b-39376939267f', 'notification', '01a2f23f-801c-7001-981b-674802d10e10', 1, 'done', 4, 'order.created', 1799360577614, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-8251-7000-a22d-4f6d06f98d87', 'fulfillment', '01a2f23f-8252-7000-bcfe-76c3939217fa', 1, 'done', 2, 'order.created', 1799360578156, NULL, 'Waiting for the payment until 2028-01-08T22:22:58.130Z');
INSERT INTO "order-service".journey VALUES ('01a2f23f-8251-7000-a22d-4f6d06f98d87', 'order-service', '01a2f23f-8340-7000-900b-636446602137', 1, 'done', 7, 'payment.completed', 1799360578368, NULL, 'Received, but not counted: its data has other members, but no amount');
INSERT INTO "order-service".journey VALUES ('01a2f23f-8251-7000-a22d-4f6d06f98d87', 'fulfillment', '01a2f23f-8340-7000-900b-636446602137', 1, 'done', 8, 'payment.completed', 1799360578387, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7ba9-7000-9e6f-bc523805fc81', 'order-service', '01a2f23f-7ca0-7000-a844-09fdfca350f1', 1, 'done', 8, 'payment.refunded', 1799360576672, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7cb7-7000-a23d-54b5dc22c9f5', 'fulfillment', '01a2f23f-7cb7-7001-9ecc-51c8948b86f3', 1, 'done', 3, 'order.created', 1799360576728, NULL, 'Waiting for the payment until 2028-01-08T22:22:56.695Z');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7cb7-7000-a23d-54b5dc22c9f5', 'fulfillment', '01a2f23f-7cb7-7fff-af6d-b05833cc95ee', 1, 'done', 4, 'order.reserved', 1799360576772, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7cb7-7000-a23d-54b5dc22c9f5', 'analytics', '01a2f23f-7db5-7000-aa0e-7f00915e9739', 1, 'done', 7, 'order.canceled', 1799360576977, NULL, 'Left out of the revenue: canceled');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7cb7-7000-a23d-54b5dc22c9f5', 'inventory', '01a2f23f-7db5-7000-aa0e-7f00915e9739', 1, 'done', 8, 'order.canceled', 1799360576978, NULL, 'Units returned to the stock: 1');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7cb7-7000-a23d-54b5dc22c9f5', 'fulfillment', '01a2f23f-7db5-7000-aa0e-7f00915e9739', 1, 'done', 9, 'order.canceled', 1799360576980, NULL, NULL);
INSERT INTO "order-service".journey VALUES ('01a2f23f-7dd6-7000-85c7-c1547a400391', 'fulfillment', '01a2f23f-7dd6-7001-bfc6-9e6aa3ff3205', 1, 'done', 1, 'order.created', 1799360577000, NULL, 'Waiting for the payment until 2028-01-08T22:22:56.982Z');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7dd6-7000-85c7-c1547a400391', 'analytics', '01a2f23f-7dd6-7001-bfc6-9e6aa3ff3205', 1, 'done', 3, 'order.created', 1799360577007, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7dd6-7000-85c7-c1547a400391', 'notification', '01a2f23f-7dd6-7fff-b572-9b3d0696b69e', 1, 'done', 5, 'order.reserved', 1799360577068, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7dd6-7000-85c7-c1547a400391', 'fulfillment', '01a2f23f-7dd6-7fff-b572-9b3d0696b69e', 1, 'done', 6, 'order.reserved', 1799360577073, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7eff-7000-abe3-3c6594a7c4b8', 'order-service', '01a2f23f-8004-7000-a1d0-eb172595de73', 1, 'done', 5, 'payment.completed', 1799360577540, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-801c-7000-bf1b-39376939267f', 'inventory', '01a2f23f-801c-7001-981b-674802d10e10', 1, 'done', 3, 'order.created', 1799360577602, NULL, 'Remaining stock: 80');
INSERT INTO "order-service".journey VALUES ('01a2f23f-801c-7000-bf1b-39376939267f', 'notification', '01a2f23f-801c-7fff-92bc-66f717a677ce', 1, 'done', 5, 'order.reserved', 1799360577652, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2f23f-801c-7000-bf1b-39376939267f', 'fulfillment', '01a2f23f-801c-7fff-92bc-66f717a677ce', 1, 'done', 6, 'order.reserved', 1799360577655, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2f23f-801c-7000-bf1b-39376939267f', 'order-service', '01a2f23f-810d-7000-b896-f5220d44cc68', 1, 'done', 7, 'payment.completed', 1799360577805, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-801c-7000-bf1b-39376939267f', 'fulfillment', '01a2f23f-8123-7000-8787-f699a6b42230', 1, 'done', 9, 'order.shipped', 1799360577853, NULL, NULL);
INSERT INTO "order-service".journey VALUES ('01a2f23f-801c-7000-bf1b-39376939267f', 'inventory', '01a2f23f-8123-7000-8787-f699a6b42230', 1, 'done', 10, 'order.shipped', 1799360577850, NULL, 'No longer on hand');
INSERT INTO "order-service".journey VALUES ('01a2f23f-8141-7000-b848-55ffe883fea1', 'notification', '01a2f23f-8141-7001-be63-529cf0953998', 1, 'done', 2, 'order.created', 1799360577896, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-8141-7000-b848-55ffe883fea1', 'analytics', '01a2f23f-8141-7001-be63-529cf0953998', 1, 'done', 3, 'order.created', 1799360577888, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2f23f-8141-7000-b848-55ffe883fea1', 'inventory', '01a2f23f-8141-7001-be63-529cf0953998', 1, 'done', 4, 'order.created', 1799360577894, NULL, 'Remaining stock: 79');
INSERT INTO "order-service".journey VALUES ('01a2f23f-8141-7000-b848-55ffe883fea1', 'notification', '01a2f23f-8141-7fff-a29f-2d201ef7d85a', 1, 'done', 5, 'order.reserved', 1799360577954, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7dd6-7000-85c7-c1547a400391', 'inventory', '01a2f23f-7dd6-7001-bfc6-9e6aa3ff3205', 1, 'done', 2, 'order.created', 1799360577003, NULL, 'Remaining stock: 80');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7dd6-7000-85c7-c1547a400391', 'fulfillment', '01a2f23f-7ed6-7000-99a2-cffa65d997cc', 1, 'done', 8, 'payment.completed', 1799360577263, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7dd6-7000-85c7-c1547a400391', 'analytics', '01a2f23f-7ee1-7000-8adb-f52ee1db806a', 1, 'done', 9, 'order.canceled', 1799360577283, NULL, 'Left out of the revenue: canceled');
INSERT INTO "order-service".journey VALUES ('01a2f23f-7dd6-7000-85c7-c1547a400391', 'inventory', '01a2f23f-7ee1-7000-8adb-f52ee1db806a', 1, 'done', 10, 'order.canceled', 1799360577289, NULL, 'Units returned to the stock: 1');
INSERT INTO "order-service".journey VALUES ('01a2f23f-801c-7000-bf1b-39376939267f', 'fulfillment', '01a2f23f-810d-7000-b896-f5220d44cc68', 1, 'done', 8, 'payment.completed', 1799360577822, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-801c-7000-bf1b-39376939267f', 'notification', '01a2f23f-8123-7000-8787-f699a6b42230', 1, 'done', 11, 'order.shipped', 1799360577867, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-8141-7000-b848-55ffe883fea1', 'fulfillment', '01a2f23f-8141-7001-be63-529cf0953998', 1, 'done', 1, 'order.created', 1799360577882, NULL, 'Waiting for the payment until 2028-01-08T22:22:57.857Z');
INSERT INTO "order-service".journey VALUES ('01a2f23f-8141-7000-b848-55ffe883fea1', 'fulfillment', '01a2f23f-8141-7fff-a29f-2d201ef7d85a', 1, 'done', 6, 'order.reserved', 1799360577956, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2f23f-8141-7000-b848-55ffe883fea1', 'order-service', '01a2f23f-822f-7000-9ac5-d30055f32ec5', 1, 'done', 7, 'payment.completed', 1799360578095, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-8141-7000-b848-55ffe883fea1', 'fulfillment', '01a2f23f-822f-7000-9ac5-d30055f32ec5', 1, 'done', 8, 'payment.completed', 1799360578118, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2f23f-8141-7000-b848-55ffe883fea1', 'fulfillment', '01a2f23f-8241-7000-9a4e-058db94a308b', 1, 'done', 9, 'order.shipped', 1799360578136, NULL, NULL);
INSERT INTO "order-service".journey VALUES ('01a2f23f-8141-7000-b848-55ffe883fea1', 'inventory', '01a2f23f-8241-7000-9a4e-058db94a308b', 1, 'done', 10, 'order.shipped', 1799360578141, NULL, 'No longer on hand');
INSERT INTO "order-service".journey VALUES ('01a2f23f-8251-7000-a22d-4f6d06f98d87', 'inventory', '01a2f23f-8252-7000-bcfe-76c3939217fa', 1, 'done', 1, 'order.created', 1799360578164, NULL, 'Remaining stock: 78');
INSERT INTO "order-service".journey VALUES ('01a2f23f-8251-7000-a22d-4f6d06f98d87', 'analytics', '01a2f23f-8252-7000-bcfe-76c3939217fa', 1, 'done', 3, 'order.created', 1799360578161, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2f23f-8141-7000-b848-55ffe883fea1', 'notification', '01a2f23f-8241-7000-9a4e-058db94a308b', 1, 'done', 11, 'order.shipped', 1799360578176, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-8251-7000-a22d-4f6d06f98d87', 'notification', '01a2f23f-8252-7000-bcfe-76c3939217fa', 1, 'done', 4, 'order.created', 1799360578190, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2f23f-8251-7000-a22d-4f6d06f98d87', 'notification', '01a2f23f-8252-7fff-8231-d4aebfcb4810', 1, 'done', 5, 'order.reserved', 1799360578207, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2f23f-8251-7000-a22d-4f6d06f98d87', 'fulfillment', '01a2f23f-8252-7fff-8231-d4aebfcb4810', 1, 'done', 6, 'order.reserved', 1799360578199, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2f23f-8251-7000-a22d-4f6d06f98d87', 'inventory', '01a2f23f-834a-7000-945d-f99028fd2fd4', 1, 'done', 9, 'order.shipped', 1799360578411, NULL, 'No longer on hand');
INSERT INTO "order-service".journey VALUES ('01a2f23f-8251-7000-a22d-4f6d06f98d87', 'fulfillment', '01a2f23f-834a-7000-945d-f99028fd2fd4', 1, 'done', 10, 'order.shipped', 1799360578425, NULL, NULL);
INSERT INTO "order-service".journey VALUES ('01a2f23f-8251-7000-a22d-4f6d06f98d87', 'notification', '01a2f23f-834a-7000-945d-f99028fd2fd4', 1, 'done', 11, 'order.shipped', 1799360578443, NULL, 'Email written to the maildir');
INSERT INTO "order-service".last_start VALUES (1799360570999);
INSERT INTO "order-service".orders VALUES ('01a2f23f-688f-7000-93af-09188477ca35', 'reserved', '01a2f23f-688f-7001-ad8b-3b2ea2c19c3d', 2, 1799360571535, NULL, 'unpaid', 'USD', 0, 0, 0, 4900, NULL, 'unpaid@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23f-6997-7000-b1a7-9dc50810e7ac', 'reserved', '01a2f23f-6997-7001-84ff-9f6fcccd7326', 2, 1799360571799, NULL, 'one-cent', 'USD', 0, 0, 0, 4900, NULL, 'one-cent@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 1, NULL, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23f-6a96-7000-b4c1-2cfb34c2655a', 'reserved', '01a2f23f-6a96-7001-8c92-90d4ecdfe70e', 2, 1799360572054, NULL, 'zero', 'USD', 0, 0, 0, 4900, NULL, 'zero@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 0, NULL, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23f-6ba4-7000-b2a0-5302083d6162', 'reserved', '01a2f23f-6ba4-7001-ac34-15c4f3fa82ec', 2, 1799360572324, NULL, 'paid', 'USD', 0, 0, 0, 4900, NULL, 'paid@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 4900, NULL, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23f-6cac-7000-9045-377f472b3317', 'reserved', '01a2f23f-6cac-7001-a053-3031451f9ddf', 2, 1799360572588, NULL, 'overpaid', 'USD', 0, 0, 0, 4900, NULL, 'overpaid@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 6000, NULL, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23f-6da6-7000-ad1b-017c71958ab1', 'reserved', '01a2f23f-6da6-7001-9046-b712da29f19b', 2, 1799360572838, NULL, 'goodwill', 'USD', 0, 0, 0, 4900, NULL, 'goodwill@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 4900, 500, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23f-6ec9-7000-a6a0-31d2f7d5b508', 'reserved', '01a2f23f-6ec9-7001-8ff4-a0fa34223c91', 2, 1799360573129, NULL, 'refunded', 'USD', 0, 0, 0, 4900, NULL, 'refunded@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 4900, 4900, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23f-7011-7000-ae11-38aedf8a3d92', 'reserved', '01a2f23f-7011-7001-89db-10791ac123c8', 2, 1799360573457, NULL, 'no-data', 'USD', 0, 0, 0, 4900, NULL, 'no-data@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 4900, NULL, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23f-7111-7000-9838-c49edf5bb111', 'reserved', '01a2f23f-7112-7000-864a-f565f6c07e6a', 2, 1799360573713, NULL, 'empty-data', 'USD', 0, 0, 0, 4900, NULL, 'empty-data@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 4900, NULL, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23f-721c-7000-b8c2-10fc671ac52e', 'reserved', '01a2f23f-721c-7001-b781-0eb08912dca5', 2, 1799360573980, NULL, 'only-currency', 'USD', 0, 0, 0, 4900, NULL, 'only-currency@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 4900, NULL, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23f-730c-7000-ac06-291b8ea02c42', 'reserved', '01a2f23f-730c-7001-9cda-a10ff9b5bf84', 2, 1799360574220, NULL, 'other-member', 'USD', 0, 0, 0, 4900, NULL, 'other-member@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 0, NULL, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23f-7413-7000-9859-78a61ece59e5', 'reserved', '01a2f23f-7413-7001-bbad-5d0963826558', 2, 1799360574483, NULL, 'other-member-with-symbol', 'USD', 0, 0, 0, 4900, NULL, 'other-member-with-symbol@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 0, NULL, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23f-7514-7000-801d-b84c7edc3378', 'reserved', '01a2f23f-7514-7001-ac14-88069f2c8502', 2, 1799360574740, NULL, 'empty-amount', 'USD', 0, 0, 0, 4900, NULL, 'empty-amount@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 0, NULL, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23f-7619-7000-a60d-c9cd67477904', 'reserved', '01a2f23f-7619-7001-820d-9f6f56e4e698', 2, 1799360575001, NULL, 'null-amount', 'USD', 0, 0, 0, 4900, NULL, 'null-amount@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 0, NULL, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23f-7717-7000-95c4-8dcf89ee5658', 'reserved', '01a2f23f-7717-7001-beed-e1083aa5740e', 2, 1799360575255, NULL, 'unreadable', 'USD', 0, 0, 0, 4900, NULL, 'unreadable@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 0, NULL, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23f-781d-7000-9b92-89e71da1eb6e', 'reserved', '01a2f23f-781d-7001-a5c7-47ec75a07361', 2, 1799360575517, NULL, 'yen', 'USD', 0, 0, 0, 4900, NULL, 'yen@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 0, NULL, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23f-7935-7000-a4b1-f266df349ad5', 'reserved', '01a2f23f-7935-7001-9b27-a3e4f27a891a', 2, 1799360575797, NULL, 'refund-without-data', 'USD', 0, 0, 0, 4900, NULL, 'refund-without-data@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 4900, 4900, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23f-7a79-7000-b6d6-69ee50e42dbf', 'reserved', '01a2f23f-7a79-7001-a2fe-f4674a989e4d', 2, 1799360576121, NULL, 'refund-with-other-member', 'USD', 0, 0, 0, 4900, NULL, 'refund-with-other-member@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 4900, 0, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23f-7ba9-7000-9e6f-bc523805fc81', 'reserved', '01a2f23f-7ba9-7001-ba15-6883f44a543a', 2, 1799360576425, NULL, 'refund-of-other-member', 'USD', 0, 0, 0, 4900, NULL, 'refund-of-other-member@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 0, 500, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23f-7cb7-7000-a23d-54b5dc22c9f5', 'canceled', '01a2f23f-7cb7-7001-9ecc-51c8948b86f3', 2, 1799360576695, NULL, 'canceled-unpaid', 'USD', 0, 0, 0, 4900, NULL, 'canceled-unpaid@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23f-7dd6-7000-85c7-c1547a400391', 'canceled', '01a2f23f-7dd6-7001-bfc6-9e6aa3ff3205', 2, 1799360576982, NULL, 'canceled-paid', 'USD', 0, 0, 0, 4900, NULL, 'canceled-paid@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 4900, NULL, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23f-801c-7000-bf1b-39376939267f', 'shipped', '01a2f23f-801c-7001-981b-674802d10e10', 2, 1799360577564, NULL, 'shipped-paid', 'USD', 0, 0, 0, 4900, NULL, 'shipped-paid@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 4900, NULL, 'Post', 'EP0034', 'https://post.example/EP0034');
INSERT INTO "order-service".orders VALUES ('01a2f23f-7eff-7000-abe3-3c6594a7c4b8', 'rejected', '01a2f23f-7eff-7001-bafc-52f63f84ae16', 2, 1799360577279, NULL, 'rejected-paid', 'USD', 0, 0, 0, 4900, NULL, 'rejected-paid@customers.example', NULL, NULL, NULL, 'Out of stock: 2', NULL, '[{"sku":"2","quantity":4900,"price":0.01}]', NULL, 0, 4900, NULL, NULL, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2f23f-8141-7000-b848-55ffe883fea1', 'shipped', '01a2f23f-8141-7001-be63-529cf0953998', 2, 1799360577857, NULL, 'shipped-one-cent', 'USD', 0, 0, 0, 4900, NULL, 'shipped-one-cent@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 1, NULL, 'Post', 'EP0034', 'https://post.example/EP0034');
INSERT INTO "order-service".orders VALUES ('01a2f23f-8251-7000-a22d-4f6d06f98d87', 'shipped', '01a2f23f-8252-7000-bcfe-76c3939217fa', 2, 1799360578130, NULL, 'shipped-other-member', 'USD', 0, 0, 0, 4900, NULL, 'shipped-other-member@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 0, NULL, 'Post', 'EP0034', 'https://post.example/EP0034');
INSERT INTO "order-service".schema_migrations VALUES ('journey-1', '2027-01-07 22:22:50.546032+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-failures-1', '2027-01-07 22:22:50.546032+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-1', '2027-01-07 22:22:50.546032+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-log-1', '2027-01-07 22:22:50.546032+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-2', '2027-01-07 22:22:50.546032+00');
INSERT INTO "order-service".schema_migrations VALUES ('poison-messages-1', '2027-01-07 22:22:50.546032+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-size-1', '2027-01-07 22:22:50.546032+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-2', '2027-01-07 22:22:50.546032+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-3', '2027-01-07 22:22:50.546032+00');
INSERT INTO "order-service".schema_migrations VALUES ('retention-horizons-1', '2027-01-07 22:22:50.546032+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-life-cycle-1', '2027-01-07 22:22:50.546032+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-types-1', '2027-01-07 22:22:50.546032+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-reports-1', '2027-01-07 22:22:50.546032+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-1', '2027-01-07 22:22:50.546032+00');
INSERT INTO "order-service".schema_migrations VALUES ('services-1', '2027-01-07 22:22:50.546032+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-numbers-1', '2027-01-07 22:22:50.546032+00');
INSERT INTO "order-service".schema_migrations VALUES ('pending-erasures-1', '2027-01-07 22:22:50.546032+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-2', '2027-01-07 22:22:50.546032+00');
INSERT INTO "order-service".schema_migrations VALUES ('job-outcomes-1', '2027-01-07 22:22:50.546032+00');
INSERT INTO "order-service".schema_migrations VALUES ('delayed-events-1', '2027-01-07 22:22:50.546032+00');
INSERT INTO "order-service".schema_migrations VALUES ('delayed-events-2', '2027-01-07 22:22:50.546032+00');
INSERT INTO "order-service".schema_migrations VALUES ('order-parcels-1', '2027-01-07 22:22:50.546032+00');
INSERT INTO "order-service".services VALUES ('analytics', '{"version":"2.0.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-07T22:22:50.332Z"}', 1799360570332);
INSERT INTO "order-service".services VALUES ('inventory', '{"version":"2.0.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-07T22:22:50.445Z"}', 1799360570445);
INSERT INTO "order-service".services VALUES ('notification', '{"version":"2.0.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-07T22:22:50.502Z"}', 1799360570502);
INSERT INTO "order-service".services VALUES ('fulfillment', '{"version":"2.0.0","types":["fulfillment.booking","fulfillment.check","fulfillment.deadline","fulfillment.shipment","inventory.rejected","order.canceled","order.created","order.reserved","order.shipped","payment.completed","payment.refunded"],"awaited":["order.reserved","payment.completed","payment.refunded"],"has_timers":true,"has_erasure":false,"announced_at":"2027-01-07T22:22:50.216Z"}', 1799360570216);
INSERT INTO "order-service".unclear_amounts VALUES ('01a2f23f-730c-7000-ac06-291b8ea02c42', '01a2f23f-73ff-7000-896f-030ef168d9e6', 'payment.completed', 'its data has other members, but no amount', 0);
INSERT INTO "order-service".unclear_amounts VALUES ('01a2f23f-7413-7000-9859-78a61ece59e5', '01a2f23f-74f9-7000-b3a7-0297f77aac2b', 'payment.completed', 'its data has other members, but no amount', 0);
INSERT INTO "order-service".unclear_amounts VALUES ('01a2f23f-7514-7000-801d-b84c7edc3378', '01a2f23f-7604-7000-8d2a-96c2f7c6f71c', 'payment.completed', 'the amount is unreadable', 0);
INSERT INTO "order-service".unclear_amounts VALUES ('01a2f23f-7619-7000-a60d-c9cd67477904', '01a2f23f-770d-7000-81da-2044666808da', 'payment.completed', 'its data has other members, but no amount', 0);
INSERT INTO "order-service".unclear_amounts VALUES ('01a2f23f-7717-7000-95c4-8dcf89ee5658', '01a2f23f-780f-7000-9bb8-71aa8da2f056', 'payment.completed', 'the amount is unreadable', 0);
INSERT INTO "order-service".unclear_amounts VALUES ('01a2f23f-781d-7000-9b92-89e71da1eb6e', '01a2f23f-7926-7000-a746-d38bc817b312', 'payment.completed', 'the order''s currency is USD', 0);
INSERT INTO "order-service".unclear_amounts VALUES ('01a2f23f-7a79-7000-b6d6-69ee50e42dbf', '01a2f23f-7b98-7000-8b18-c10fc07499e3', 'payment.refunded', 'its data has other members, but no amount', 0);
INSERT INTO "order-service".unclear_amounts VALUES ('01a2f23f-7ba9-7000-9e6f-bc523805fc81', '01a2f23f-7c8e-7000-af0f-2b53c5f1fec4', 'payment.completed', 'its data has other members, but no amount', 0);
INSERT INTO "order-service".unclear_amounts VALUES ('01a2f23f-8251-7000-a22d-4f6d06f98d87', '01a2f23f-8340-7000-900b-636446602137', 'payment.completed', 'its data has other members, but no amount', 0);
ALTER TABLE ONLY "order-service".ambiguous_payments
    ADD CONSTRAINT ambiguous_payments_pkey PRIMARY KEY (order_id);
ALTER TABLE ONLY "order-service".event_keys
    ADD CONSTRAINT event_keys_pkey PRIMARY KEY (key);
ALTER TABLE ONLY "order-service".event_timers
    ADD CONSTRAINT event_timers_pkey PRIMARY KEY (id);
ALTER TABLE ONLY "order-service".events
    ADD CONSTRAINT events_pkey1 PRIMARY KEY (id);
ALTER TABLE ONLY "order-service".expired_events
    ADD CONSTRAINT expired_events_pkey PRIMARY KEY (order_id, type);
ALTER TABLE ONLY "order-service".expired_payments
    ADD CONSTRAINT expired_payments_pkey PRIMARY KEY (order_id, event_id);
ALTER TABLE ONLY "order-service".idempotency_keys
    ADD CONSTRAINT idempotency_keys_pkey PRIMARY KEY (key);
ALTER TABLE ONLY "order-service".instances
    ADD CONSTRAINT instances_pkey PRIMARY KEY (id);
ALTER TABLE ONLY "order-service".job_outcomes
    ADD CONSTRAINT job_outcomes_pkey PRIMARY KEY (event_id, service, attempt, state);
ALTER TABLE ONLY "order-service".journey
    ADD CONSTRAINT journey_pkey PRIMARY KEY (order_id, service, event_id, attempt, state);
ALTER TABLE ONLY "order-service".orders
    ADD CONSTRAINT orders_pkey1 PRIMARY KEY (id);
ALTER TABLE ONLY "order-service".outbox
    ADD CONSTRAINT outbox_pkey1 PRIMARY KEY (event_id);
ALTER TABLE ONLY "order-service".pending_erasures
    ADD CONSTRAINT pending_erasures_pkey PRIMARY KEY (order_id);
ALTER TABLE ONLY "order-service".possible_poison_messages
    ADD CONSTRAINT possible_poison_messages_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY "order-service".replays
    ADD CONSTRAINT replays_pkey PRIMARY KEY (service);
ALTER TABLE ONLY "order-service".retention_horizons
    ADD CONSTRAINT retention_horizons_pkey PRIMARY KEY (kind);
ALTER TABLE ONLY "order-service".schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (name);
ALTER TABLE ONLY "order-service".services
    ADD CONSTRAINT services_pkey PRIMARY KEY (name);
ALTER TABLE ONLY "order-service".unclear_amounts
    ADD CONSTRAINT unclear_amounts_pkey PRIMARY KEY (order_id, event_id);
ALTER TABLE ONLY "order-service".uncounted_orders
    ADD CONSTRAINT uncounted_orders_pkey PRIMARY KEY (order_id);
CREATE INDEX event_keys_event ON "order-service".event_keys USING btree (event_id);
CREATE INDEX event_timers_due ON "order-service".event_timers USING btree (due_ms, type);
CREATE INDEX event_timers_subject ON "order-service".event_timers USING btree (subject, due_ms);
CREATE INDEX events_other_ids ON "order-service".events USING btree (at_ms) WHERE (id !~~ '________-____-7___-____-____________'::text);
CREATE INDEX events_subject ON "order-service".events USING btree (subject);
CREATE INDEX idempotency_keys_order ON "order-service".idempotency_keys USING btree (order_id);
CREATE INDEX job_outcomes_arrived ON "order-service".job_outcomes USING btree (arrived_ms);
CREATE INDEX job_outcomes_retries ON "order-service".job_outcomes USING btree (service, next_ms) WHERE (state = 'retrying'::text);
CREATE INDEX job_outcomes_types ON "order-service".job_outcomes USING btree (service, event_type, at_ms);
CREATE INDEX journey_failures ON "order-service".journey USING btree (order_id) WHERE (state = ANY (ARRAY['retrying'::text, 'dead-lettered'::text]));
CREATE INDEX journey_numbers ON "order-service".journey USING btree (order_id, number) WHERE (number > 32);
CREATE INDEX journey_retries ON "order-service".journey USING btree (service, next_ms) WHERE (state = 'retrying'::text);
CREATE INDEX orders_accepted ON "order-service".orders USING btree (accepted_ms, id);
CREATE INDEX orders_customer ON "order-service".orders USING btree (customer_id, id) WHERE (customer_id IS NOT NULL);
CREATE INDEX orders_payment ON "order-service".orders USING btree ((
CASE
    WHEN ((COALESCE(paid_minor, (0)::bigint) - COALESCE(refunded_minor, (0)::bigint)) >
    CASE
        WHEN ((status = 'canceled'::text) OR (status = 'rejected'::text)) THEN (0)::bigint
        ELSE total_minor
    END) THEN 'refund_due'::text
    WHEN ((total_minor = 0) OR ((paid_minor - COALESCE(refunded_minor, (0)::bigint)) = total_minor)) THEN 'paid'::text
    WHEN (paid_minor IS NULL) THEN 'unpaid'::text
    WHEN (refunded_minor >= paid_minor) THEN 'refunded'::text
    ELSE 'partial'::text
END), id) WHERE ((paid_minor IS NOT NULL) OR (total_minor = 0));
CREATE INDEX orders_payment_status ON "order-service".orders USING btree ((
CASE
    WHEN ((COALESCE(paid_minor, (0)::bigint) - COALESCE(refunded_minor, (0)::bigint)) >
    CASE
        WHEN ((status = 'canceled'::text) OR (status = 'rejected'::text)) THEN (0)::bigint
        ELSE total_minor
    END) THEN 'refund_due'::text
    WHEN ((total_minor = 0) OR ((paid_minor - COALESCE(refunded_minor, (0)::bigint)) = total_minor)) THEN 'paid'::text
    WHEN (paid_minor IS NULL) THEN 'unpaid'::text
    WHEN (refunded_minor >= paid_minor) THEN 'refunded'::text
    ELSE 'partial'::text
END), status, id) WHERE ((paid_minor IS NOT NULL) OR (total_minor = 0));
CREATE INDEX orders_reference ON "order-service".orders USING btree (reference, id) WHERE (reference IS NOT NULL);
CREATE INDEX orders_status ON "order-service".orders USING btree (status, id);
