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
    refunded_minor bigint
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
INSERT INTO "order-service".event_keys VALUES ('e6831c1c8991d53f48839076f88382a44d28e7fea9fc79c17028004e3d59a621', '01a2e2b5-234a-7000-8b20-199ebfaf2c9c', 0);
INSERT INTO "order-service".event_keys VALUES ('4a719ed1893b73a4a26215d7400ae10d1952be66702f04ff23e3cc7ffb23dcce', '01a2e2b5-2435-7000-a213-f40545dc2742', 0);
INSERT INTO "order-service".event_keys VALUES ('dd83c357f7b9a08859915e11f2c78a7be66084f0ed07ed3004c33715002c3c38', '01a2e2b5-251d-7000-8ef0-19c950dcd87a', 0);
INSERT INTO "order-service".event_keys VALUES ('9c4102ce85d85629705efca286f438b8356271e17296d4b6cff0a73765550933', '01a2e2b5-25f6-7000-bf7c-13ba776da42b', 0);
INSERT INTO "order-service".event_keys VALUES ('9df561e71d7f219792bb6403940526c288295a994d63cee8e1b947b3e8451b45', '01a2e2b5-26d0-7000-a15f-27bc322547a3', 0);
INSERT INTO "order-service".event_keys VALUES ('40d067da4181c42bd7b75741644f61f6210a4b3524f819bdd9f98a967a2474ec', '01a2e2b5-26d5-7000-8eaf-25df223f2df9', 0);
INSERT INTO "order-service".event_keys VALUES ('3c415abec11904f688d63ab903a1443760e152ea2aa644c706d7cda3579538ac', '01a2e2b5-27ad-7000-b649-c2ada09d219b', 0);
INSERT INTO "order-service".event_keys VALUES ('a2de28dd67f18c65b939c0c87bfe7313cf253ebaf2319f01ef9d888c762e905f', '01a2e2b5-27b2-7000-b125-c322840bf54e', 0);
INSERT INTO "order-service".event_keys VALUES ('1be6e7e77e3ad31ee00ccbe89881cd8e3b2a3354a340979a73d12df9a74d0157', '01a2e2b5-288d-7000-9269-6b5a21eed18c', 0);
INSERT INTO "order-service".event_keys VALUES ('ce9cfebdc1aea30219a569ab175398d2a81bcb28f15b2d3f9fcb6b82320b38fe', '01a2e2b5-2967-7000-87d4-68832c72dc0c', 0);
INSERT INTO "order-service".event_keys VALUES ('6da368e940a8c2c880910536836a67e035055e17b9ffd68d998c946cd3a1495e', '01a2e2b5-2a40-7000-a0bd-3f59ce00edc1', 0);
INSERT INTO "order-service".event_keys VALUES ('87f764cd441bea6819b983292690beff4fbd52b6c24a960bbdc45b1ef3a9836c', '01a2e2b5-2b1c-7000-aa0a-1a48a667263d', 0);
INSERT INTO "order-service".event_keys VALUES ('4c30390b1337be88ca8e4db41c7339d682ef07bb724113018939ad425237b283', '01a2e2b5-2bf9-7000-b606-b27e06580697', 0);
INSERT INTO "order-service".event_keys VALUES ('3e0343deeae565aa44934bc75274a98f04706b0fece059dcb8323fc6d85730ec', '01a2e2b5-2cd3-7000-9a2a-c68a4ea57285', 0);
INSERT INTO "order-service".event_keys VALUES ('0e9a3ae609050561a60fefa7e4b744f56f0ee72859cf20bed2ea7f80a44bdcdc', '01a2e2b5-2daf-7000-ba68-fc0380426f4a', 0);
INSERT INTO "order-service".event_keys VALUES ('d2aa5bc64480c3be5e2f160e7436dc675ac762280e699ee762038170171a5fa9', '01a2e2b5-2e8c-7000-802f-04b4f5e3f57d', 0);
INSERT INTO "order-service".event_keys VALUES ('f0fb5a6d46ad58f6a4ed1e8cd68f3713977bf084bfa8ac7601adf8ca3280a762', '01a2e2b5-2f69-7000-93b3-cbd2f611cc28', 0);
INSERT INTO "order-service".event_keys VALUES ('d263610c258b7a57c166b87f88c39b11235fa6cd7959dc5f7ad67458609665c5', '01a2e2b5-3042-7000-972e-d0844d654670', 0);
INSERT INTO "order-service".event_keys VALUES ('f09dae0940c48697207c436667e2ba4264fa34ab044003948c25b368c165538f', '01a2e2b5-3046-7000-b3aa-f391c013c310', 0);
INSERT INTO "order-service".event_keys VALUES ('45a9cd9bd2174c96885f94290bdd6ffda7244ce1c4644ad8cab25ec73d379f27', '01a2e2b5-3120-7000-9e53-18566ab7ea8a', 0);
INSERT INTO "order-service".event_keys VALUES ('30f9456d556628e8b91631d266c36b4fd28c9d530274be7a66bc32d95fd054a1', '01a2e2b5-3124-7000-867c-b50177ad9a5d', 0);
INSERT INTO "order-service".event_keys VALUES ('37b7e3998be29232446041271f8e03eb5388d6a7ce6e16f84bf2e115e67bf4f1', '01a2e2b5-3202-7000-97ae-fd2e5075fe76', 0);
INSERT INTO "order-service".event_keys VALUES ('45d590b3d5c4dbcdd7822913f0c33a90ff3f92c04e9a1eb7751a920a6c3017a6', '01a2e2b5-3207-7000-8dc9-c6ed5dbfc4f1', 0);
INSERT INTO "order-service".event_keys VALUES ('71ee9a656aba03dc8d12b9b21c911f1693988f22e5c462b984d31fe902ac8f41', '01a2e2b5-33bf-7000-ac4c-dae2fff8fb87', 0);
INSERT INTO "order-service".event_keys VALUES ('75e0203fa18e415d4129cfef55b992e67fe6dfeb35923ebe52feddf7910f2432', '01a2e2b5-34a0-7000-a0ac-d169b297b95b', 0);
INSERT INTO "order-service".event_keys VALUES ('318a19d109bff547c2d9a215e64bf13f57f9758aecddc563d8bcae31c5262537', '01a2e2b5-3577-7000-9ebd-7ad29c6fbd37', 0);
INSERT INTO "order-service".event_keys VALUES ('e69ff0d4e5e9dfa5002b97ecf878ac141ff4dc2ef9a812a0f6f03b4dfb750f4a', '01a2e2b5-365a-7000-a732-e10d8a660e17', 0);
INSERT INTO "order-service".event_keys VALUES ('4b75ff008df6a8173320a866c7ad05a788f61c108b7053a8d2327fb18a31f962', '01a2e2b5-373a-7000-abcc-66e21e780c9c', 0);
INSERT INTO "order-service".events VALUES ('01a2e2b5-219e-7001-acf7-198e58a4eddd', 1799099851166, 'order.created', 2, '/order-service', '01a2e2b5-219e-7000-9206-3e19579134ec', NULL, '{"id":"01a2e2b5-219e-7000-9206-3e19579134ec","reference":"unpaid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:31.166Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"unpaid@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-219e-7fff-8b17-b8f68f3f158b', 1799099851205, 'order.reserved', 1, '/order-service', '01a2e2b5-219e-7000-9206-3e19579134ec', NULL, '{"id":"01a2e2b5-219e-7000-9206-3e19579134ec","reference":"unpaid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:31.166Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"unpaid@customers.example","order_id":"01a2e2b5-219e-7000-9206-3e19579134ec","created_event_id":"01a2e2b5-219e-7001-acf7-198e58a4eddd","reserved_at":"2027-01-04T21:57:31.205Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2274-7001-a179-c1312820abae', 1799099851380, 'order.created', 2, '/order-service', '01a2e2b5-2274-7000-82a3-42f15bb971fe', NULL, '{"id":"01a2e2b5-2274-7000-82a3-42f15bb971fe","reference":"one-cent","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:31.380Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"one-cent@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2274-7fff-b1d4-c166d29f2001', 1799099851413, 'order.reserved', 1, '/order-service', '01a2e2b5-2274-7000-82a3-42f15bb971fe', NULL, '{"id":"01a2e2b5-2274-7000-82a3-42f15bb971fe","reference":"one-cent","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:31.380Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"one-cent@customers.example","order_id":"01a2e2b5-2274-7000-82a3-42f15bb971fe","created_event_id":"01a2e2b5-2274-7001-a179-c1312820abae","reserved_at":"2027-01-04T21:57:31.413Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-234a-7000-8b20-199ebfaf2c9c', 1799099851594, 'payment.completed', 1, '/order-service', '01a2e2b5-2274-7000-82a3-42f15bb971fe', NULL, '{"amount":0.01}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-234f-7001-ab20-f6faf896e3ca', 1799099851599, 'order.created', 2, '/order-service', '01a2e2b5-234f-7000-9ba2-8e441797b7a8', NULL, '{"id":"01a2e2b5-234f-7000-9ba2-8e441797b7a8","reference":"zero","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:31.599Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"zero@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-234f-7fff-9fed-9f33e2a76f85', 1799099851644, 'order.reserved', 1, '/order-service', '01a2e2b5-234f-7000-9ba2-8e441797b7a8', NULL, '{"id":"01a2e2b5-234f-7000-9ba2-8e441797b7a8","reference":"zero","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:31.599Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"zero@customers.example","order_id":"01a2e2b5-234f-7000-9ba2-8e441797b7a8","created_event_id":"01a2e2b5-234f-7001-ab20-f6faf896e3ca","reserved_at":"2027-01-04T21:57:31.644Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2435-7000-a213-f40545dc2742', 1799099851829, 'payment.completed', 1, '/order-service', '01a2e2b5-234f-7000-9ba2-8e441797b7a8', NULL, '{"amount":0}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2442-7001-8ae8-4cd069cee22f', 1799099851842, 'order.created', 2, '/order-service', '01a2e2b5-2442-7000-9e49-ad48689438b8', NULL, '{"id":"01a2e2b5-2442-7000-9e49-ad48689438b8","reference":"paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:31.842Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"paid@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2442-7fff-aeed-377fdf7d7955', 1799099851880, 'order.reserved', 1, '/order-service', '01a2e2b5-2442-7000-9e49-ad48689438b8', NULL, '{"id":"01a2e2b5-2442-7000-9e49-ad48689438b8","reference":"paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:31.842Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"paid@customers.example","order_id":"01a2e2b5-2442-7000-9e49-ad48689438b8","created_event_id":"01a2e2b5-2442-7001-8ae8-4cd069cee22f","reserved_at":"2027-01-04T21:57:31.880Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-251d-7000-8ef0-19c950dcd87a', 1799099852061, 'payment.completed', 1, '/order-service', '01a2e2b5-2442-7000-9e49-ad48689438b8', NULL, '{"amount":49}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2521-7001-8ebf-727766caaf43', 1799099852065, 'order.created', 2, '/order-service', '01a2e2b5-2521-7000-88ca-afbaf1e2a195', NULL, '{"id":"01a2e2b5-2521-7000-88ca-afbaf1e2a195","reference":"overpaid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:32.065Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"overpaid@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2521-7fff-a834-1371cd563bda', 1799099852102, 'order.reserved', 1, '/order-service', '01a2e2b5-2521-7000-88ca-afbaf1e2a195', NULL, '{"id":"01a2e2b5-2521-7000-88ca-afbaf1e2a195","reference":"overpaid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:32.065Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"overpaid@customers.example","order_id":"01a2e2b5-2521-7000-88ca-afbaf1e2a195","created_event_id":"01a2e2b5-2521-7001-8ebf-727766caaf43","reserved_at":"2027-01-04T21:57:32.102Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-25f6-7000-bf7c-13ba776da42b', 1799099852278, 'payment.completed', 1, '/order-service', '01a2e2b5-2521-7000-88ca-afbaf1e2a195', NULL, '{"amount":60}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-25f9-7001-adab-bd5780d290f2', 1799099852281, 'order.created', 2, '/order-service', '01a2e2b5-25f9-7000-b33d-3fdc6ce16d9f', NULL, '{"id":"01a2e2b5-25f9-7000-b33d-3fdc6ce16d9f","reference":"goodwill","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:32.281Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"goodwill@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-25f9-7fff-8b1e-14891a28196e', 1799099852316, 'order.reserved', 1, '/order-service', '01a2e2b5-25f9-7000-b33d-3fdc6ce16d9f', NULL, '{"id":"01a2e2b5-25f9-7000-b33d-3fdc6ce16d9f","reference":"goodwill","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:32.281Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"goodwill@customers.example","order_id":"01a2e2b5-25f9-7000-b33d-3fdc6ce16d9f","created_event_id":"01a2e2b5-25f9-7001-adab-bd5780d290f2","reserved_at":"2027-01-04T21:57:32.316Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-26d0-7000-a15f-27bc322547a3', 1799099852496, 'payment.completed', 1, '/order-service', '01a2e2b5-25f9-7000-b33d-3fdc6ce16d9f', NULL, '{"amount":49}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-26d5-7000-8eaf-25df223f2df9', 1799099852501, 'payment.refunded', 1, '/order-service', '01a2e2b5-25f9-7000-b33d-3fdc6ce16d9f', NULL, '{"amount":5}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-26da-7001-8d90-7514eefbc4ac', 1799099852506, 'order.created', 2, '/order-service', '01a2e2b5-26da-7000-a7d8-7dbf4d0f13c8', NULL, '{"id":"01a2e2b5-26da-7000-a7d8-7dbf4d0f13c8","reference":"refunded","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:32.506Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refunded@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-26da-7fff-938a-3b21ebee0f83', 1799099852539, 'order.reserved', 1, '/order-service', '01a2e2b5-26da-7000-a7d8-7dbf4d0f13c8', NULL, '{"id":"01a2e2b5-26da-7000-a7d8-7dbf4d0f13c8","reference":"refunded","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:32.506Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refunded@customers.example","order_id":"01a2e2b5-26da-7000-a7d8-7dbf4d0f13c8","created_event_id":"01a2e2b5-26da-7001-8d90-7514eefbc4ac","reserved_at":"2027-01-04T21:57:32.539Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-27ad-7000-b649-c2ada09d219b', 1799099852717, 'payment.completed', 1, '/order-service', '01a2e2b5-26da-7000-a7d8-7dbf4d0f13c8', NULL, '{"amount":49}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-27b9-7001-9c79-3e01a95551ff', 1799099852729, 'order.created', 2, '/order-service', '01a2e2b5-27b9-7000-9190-526c4c99392d', NULL, '{"id":"01a2e2b5-27b9-7000-9190-526c4c99392d","reference":"no-data","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:32.729Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"no-data@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-27b9-7fff-bf76-588850317d0c', 1799099852762, 'order.reserved', 1, '/order-service', '01a2e2b5-27b9-7000-9190-526c4c99392d', NULL, '{"id":"01a2e2b5-27b9-7000-9190-526c4c99392d","reference":"no-data","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:32.729Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"no-data@customers.example","order_id":"01a2e2b5-27b9-7000-9190-526c4c99392d","created_event_id":"01a2e2b5-27b9-7001-9c79-3e01a95551ff","reserved_at":"2027-01-04T21:57:32.762Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2892-7fff-a505-0ec31340a283', 1799099852990, 'order.reserved', 1, '/order-service', '01a2e2b5-2892-7000-b5d2-0e968ac9ae79', NULL, '{"id":"01a2e2b5-2892-7000-b5d2-0e968ac9ae79","reference":"empty-data","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:32.946Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"empty-data@customers.example","order_id":"01a2e2b5-2892-7000-b5d2-0e968ac9ae79","created_event_id":"01a2e2b5-2892-7001-aff7-9a3107cad6f7","reserved_at":"2027-01-04T21:57:32.990Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2967-7000-87d4-68832c72dc0c', 1799099853159, 'payment.completed', 1, '/order-service', '01a2e2b5-2892-7000-b5d2-0e968ac9ae79', NULL, '{}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-296b-7001-93bc-0fb60d9300bd', 1799099853163, 'order.created', 2, '/order-service', '01a2e2b5-296b-7000-9943-783bbdb38add', NULL, '{"id":"01a2e2b5-296b-7000-9943-783bbdb38add","reference":"only-currency","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:33.163Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"only-currency@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2a46-7fff-bc2c-9aee48aa0fb2', 1799099853415, 'order.reserved', 1, '/order-service', '01a2e2b5-2a46-7000-9698-5721944b2918', NULL, '{"id":"01a2e2b5-2a46-7000-9698-5721944b2918","reference":"other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:33.382Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"other-member@customers.example","order_id":"01a2e2b5-2a46-7000-9698-5721944b2918","created_event_id":"01a2e2b5-2a46-7001-8980-e369a17806ef","reserved_at":"2027-01-04T21:57:33.415Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2bfd-7fff-94f2-1bcb0c3c8770', 1799099853854, 'order.reserved', 1, '/order-service', '01a2e2b5-2bfd-7000-b3e4-644bad70f89f', NULL, '{"id":"01a2e2b5-2bfd-7000-b3e4-644bad70f89f","reference":"empty-amount","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:33.821Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"empty-amount@customers.example","order_id":"01a2e2b5-2bfd-7000-b3e4-644bad70f89f","created_event_id":"01a2e2b5-2bfd-7001-a97e-b4e0cbf1c343","reserved_at":"2027-01-04T21:57:33.854Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2cd8-7fff-92fc-0980cbfd7504', 1799099854073, 'order.reserved', 1, '/order-service', '01a2e2b5-2cd8-7000-8d37-614eee330730', NULL, '{"id":"01a2e2b5-2cd8-7000-8d37-614eee330730","reference":"null-amount","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:34.040Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"null-amount@customers.example","order_id":"01a2e2b5-2cd8-7000-8d37-614eee330730","created_event_id":"01a2e2b5-2cd8-7001-b3f6-0e5d462bd8a0","reserved_at":"2027-01-04T21:57:34.073Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2db4-7001-90b2-0372c04e4c24', 1799099854260, 'order.created', 2, '/order-service', '01a2e2b5-2db4-7000-a9dd-6b4998b3688d', NULL, '{"id":"01a2e2b5-2db4-7000-a9dd-6b4998b3688d","reference":"unreadable","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:34.260Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"unreadable@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2e8c-7000-802f-04b4f5e3f57d', 1799099854476, 'payment.completed', 1, '/order-service', '01a2e2b5-2db4-7000-a9dd-6b4998b3688d', NULL, '{"amount":"n/a"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2e91-7001-ac25-f4822ccff431', 1799099854481, 'order.created', 2, '/order-service', '01a2e2b5-2e91-7000-a6bb-d5a2a3821bb7', NULL, '{"id":"01a2e2b5-2e91-7000-a6bb-d5a2a3821bb7","reference":"yen","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:34.481Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"yen@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2e91-7fff-8b37-9b356e177c1b', 1799099854516, 'order.reserved', 1, '/order-service', '01a2e2b5-2e91-7000-a6bb-d5a2a3821bb7', NULL, '{"id":"01a2e2b5-2e91-7000-a6bb-d5a2a3821bb7","reference":"yen","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:34.481Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"yen@customers.example","order_id":"01a2e2b5-2e91-7000-a6bb-d5a2a3821bb7","created_event_id":"01a2e2b5-2e91-7001-ac25-f4822ccff431","reserved_at":"2027-01-04T21:57:34.516Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2f6e-7001-8990-3a0f86425502', 1799099854702, 'order.created', 2, '/order-service', '01a2e2b5-2f6e-7000-bbe3-03fc0e3d8238', NULL, '{"id":"01a2e2b5-2f6e-7000-bbe3-03fc0e3d8238","reference":"refund-without-data","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:34.702Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refund-without-data@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2f6e-7fff-8db7-9c694e41ed70', 1799099854736, 'order.reserved', 1, '/order-service', '01a2e2b5-2f6e-7000-bbe3-03fc0e3d8238', NULL, '{"id":"01a2e2b5-2f6e-7000-bbe3-03fc0e3d8238","reference":"refund-without-data","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:34.702Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refund-without-data@customers.example","order_id":"01a2e2b5-2f6e-7000-bbe3-03fc0e3d8238","created_event_id":"01a2e2b5-2f6e-7001-8990-3a0f86425502","reserved_at":"2027-01-04T21:57:34.736Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-304d-7001-81ec-9e5a6611d37a', 1799099854925, 'order.created', 2, '/order-service', '01a2e2b5-304d-7000-a82e-3a9e41babdfc', NULL, '{"id":"01a2e2b5-304d-7000-a82e-3a9e41babdfc","reference":"refund-with-other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:34.925Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refund-with-other-member@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-312d-7001-8188-90cebba661d5', 1799099855149, 'order.created', 2, '/order-service', '01a2e2b5-312d-7000-97f9-84272e63b957', NULL, '{"id":"01a2e2b5-312d-7000-97f9-84272e63b957","reference":"refund-of-other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:35.149Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refund-of-other-member@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-27b2-7000-b125-c322840bf54e', 1799099852722, 'payment.refunded', 1, '/order-service', '01a2e2b5-26da-7000-a7d8-7dbf4d0f13c8', NULL, '{"amount":49}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-288d-7000-9269-6b5a21eed18c', 1799099852941, 'payment.completed', 1, '/order-service', '01a2e2b5-27b9-7000-9190-526c4c99392d', NULL, '{}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2892-7001-aff7-9a3107cad6f7', 1799099852946, 'order.created', 2, '/order-service', '01a2e2b5-2892-7000-b5d2-0e968ac9ae79', NULL, '{"id":"01a2e2b5-2892-7000-b5d2-0e968ac9ae79","reference":"empty-data","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:32.946Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"empty-data@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-296b-7fff-938c-67c876b60d6c', 1799099853199, 'order.reserved', 1, '/order-service', '01a2e2b5-296b-7000-9943-783bbdb38add', NULL, '{"id":"01a2e2b5-296b-7000-9943-783bbdb38add","reference":"only-currency","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:33.163Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"only-currency@customers.example","order_id":"01a2e2b5-296b-7000-9943-783bbdb38add","created_event_id":"01a2e2b5-296b-7001-93bc-0fb60d9300bd","reserved_at":"2027-01-04T21:57:33.199Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2a46-7001-8980-e369a17806ef', 1799099853382, 'order.created', 2, '/order-service', '01a2e2b5-2a46-7000-9698-5721944b2918', NULL, '{"id":"01a2e2b5-2a46-7000-9698-5721944b2918","reference":"other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:33.382Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"other-member@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2b1c-7000-aa0a-1a48a667263d', 1799099853596, 'payment.completed', 1, '/order-service', '01a2e2b5-2a46-7000-9698-5721944b2918', NULL, '{"amount_total":100}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2b21-7001-8e0e-bd46b7f1dfe0', 1799099853601, 'order.created', 2, '/order-service', '01a2e2b5-2b21-7000-8598-214ffc5d57d8', NULL, '{"id":"01a2e2b5-2b21-7000-8598-214ffc5d57d8","reference":"other-member-with-symbol","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:33.601Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"other-member-with-symbol@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2b21-7fff-a83c-2499fac64206', 1799099853634, 'order.reserved', 1, '/order-service', '01a2e2b5-2b21-7000-8598-214ffc5d57d8', NULL, '{"id":"01a2e2b5-2b21-7000-8598-214ffc5d57d8","reference":"other-member-with-symbol","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:33.601Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"other-member-with-symbol@customers.example","order_id":"01a2e2b5-2b21-7000-8598-214ffc5d57d8","created_event_id":"01a2e2b5-2b21-7001-8e0e-bd46b7f1dfe0","reserved_at":"2027-01-04T21:57:33.634Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2bf9-7000-b606-b27e06580697', 1799099853817, 'payment.completed', 1, '/order-service', '01a2e2b5-2b21-7000-8598-214ffc5d57d8', NULL, '{"amount_total":100,"currency":"$"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2cd3-7000-9a2a-c68a4ea57285', 1799099854035, 'payment.completed', 1, '/order-service', '01a2e2b5-2bfd-7000-b3e4-644bad70f89f', NULL, '{"amount":""}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2cd8-7001-b3f6-0e5d462bd8a0', 1799099854040, 'order.created', 2, '/order-service', '01a2e2b5-2cd8-7000-8d37-614eee330730', NULL, '{"id":"01a2e2b5-2cd8-7000-8d37-614eee330730","reference":"null-amount","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:34.040Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"null-amount@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2daf-7000-ba68-fc0380426f4a', 1799099854255, 'payment.completed', 1, '/order-service', '01a2e2b5-2cd8-7000-8d37-614eee330730', NULL, '{"amount":null}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2db4-7fff-81a5-8597315264ab', 1799099854293, 'order.reserved', 1, '/order-service', '01a2e2b5-2db4-7000-a9dd-6b4998b3688d', NULL, '{"id":"01a2e2b5-2db4-7000-a9dd-6b4998b3688d","reference":"unreadable","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:34.260Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"unreadable@customers.example","order_id":"01a2e2b5-2db4-7000-a9dd-6b4998b3688d","created_event_id":"01a2e2b5-2db4-7001-90b2-0372c04e4c24","reserved_at":"2027-01-04T21:57:34.293Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2f69-7000-93b3-cbd2f611cc28', 1799099854697, 'payment.completed', 1, '/order-service', '01a2e2b5-2e91-7000-a6bb-d5a2a3821bb7', NULL, '{"amount":49,"currency":"JPY"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-3042-7000-972e-d0844d654670', 1799099854914, 'payment.completed', 1, '/order-service', '01a2e2b5-2f6e-7000-bbe3-03fc0e3d8238', NULL, '{"amount":49}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-3046-7000-b3aa-f391c013c310', 1799099854918, 'payment.refunded', 1, '/order-service', '01a2e2b5-2f6e-7000-bbe3-03fc0e3d8238', NULL, '{}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-3120-7000-9e53-18566ab7ea8a', 1799099855136, 'payment.completed', 1, '/order-service', '01a2e2b5-304d-7000-a82e-3a9e41babdfc', NULL, '{"amount":49}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-3124-7000-867c-b50177ad9a5d', 1799099855140, 'payment.refunded', 1, '/order-service', '01a2e2b5-304d-7000-a82e-3a9e41babdfc', NULL, '{"amount_refunded":5}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-3587-7fff-af27-2880ce2426be', 1799099856286, 'order.reserved', 1, '/order-service', '01a2e2b5-3587-7000-a38c-9c42c0384267', NULL, '{"id":"01a2e2b5-3587-7000-a38c-9c42c0384267","reference":"shipped-one-cent","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:36.263Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-one-cent@customers.example","order_id":"01a2e2b5-3587-7000-a38c-9c42c0384267","created_event_id":"01a2e2b5-3587-7001-bdb9-b6b33d9a8709","reserved_at":"2027-01-04T21:57:36.286Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-365a-7000-a732-e10d8a660e17', 1799099856474, 'payment.completed', 1, '/order-service', '01a2e2b5-3587-7000-a38c-9c42c0384267', NULL, '{"amount":0.01}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-3667-7001-82bb-4b38fb6af3c2', 1799099856487, 'order.created', 2, '/order-service', '01a2e2b5-3667-7000-8f24-f7e223baa6ad', NULL, '{"id":"01a2e2b5-3667-7000-8f24-f7e223baa6ad","reference":"shipped-other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:36.487Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-other-member@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-373a-7000-abcc-66e21e780c9c', 1799099856698, 'payment.completed', 1, '/order-service', '01a2e2b5-3667-7000-8f24-f7e223baa6ad', NULL, '{"amount_total":100}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-373e-7000-a486-3ba5bd5a425f', 1799099856702, 'order.shipped', 1, '/order-service', '01a2e2b5-3667-7000-8f24-f7e223baa6ad', NULL, '{"id":"01a2e2b5-3667-7000-8f24-f7e223baa6ad","reference":"shipped-other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:36.487Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-other-member@customers.example","order_id":"01a2e2b5-3667-7000-8f24-f7e223baa6ad","created_event_id":"01a2e2b5-3667-7001-82bb-4b38fb6af3c2","carrier":"Post","tracking_number":"EP0034","tracking_url":"https://post.example/EP0034","notify":true,"shipped_at":"2027-01-04T21:57:36.702Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2a40-7000-a0bd-3f59ce00edc1', 1799099853376, 'payment.completed', 1, '/order-service', '01a2e2b5-296b-7000-9943-783bbdb38add', NULL, '{"currency":"USD"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-2bfd-7001-a97e-b4e0cbf1c343', 1799099853821, 'order.created', 2, '/order-service', '01a2e2b5-2bfd-7000-b3e4-644bad70f89f', NULL, '{"id":"01a2e2b5-2bfd-7000-b3e4-644bad70f89f","reference":"empty-amount","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:33.821Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"empty-amount@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-304d-7fff-b9f6-86a453b70f00', 1799099854956, 'order.reserved', 1, '/order-service', '01a2e2b5-304d-7000-a82e-3a9e41babdfc', NULL, '{"id":"01a2e2b5-304d-7000-a82e-3a9e41babdfc","reference":"refund-with-other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:34.925Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refund-with-other-member@customers.example","order_id":"01a2e2b5-304d-7000-a82e-3a9e41babdfc","created_event_id":"01a2e2b5-304d-7001-81ec-9e5a6611d37a","reserved_at":"2027-01-04T21:57:34.956Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-3202-7000-97ae-fd2e5075fe76', 1799099855362, 'payment.completed', 1, '/order-service', '01a2e2b5-312d-7000-97f9-84272e63b957', NULL, '{"amount_total":100}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-3207-7000-8dc9-c6ed5dbfc4f1', 1799099855367, 'payment.refunded', 1, '/order-service', '01a2e2b5-312d-7000-97f9-84272e63b957', NULL, '{"amount":5}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-32ec-7fff-ba18-f392d325c089', 1799099855621, 'order.reserved', 1, '/order-service', '01a2e2b5-32ec-7000-b056-ba15a03cf33c', NULL, '{"id":"01a2e2b5-32ec-7000-b056-ba15a03cf33c","reference":"canceled-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:35.596Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"canceled-paid@customers.example","order_id":"01a2e2b5-32ec-7000-b056-ba15a03cf33c","created_event_id":"01a2e2b5-32ec-7001-98ee-26224c0b4e30","reserved_at":"2027-01-04T21:57:35.621Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-33bf-7000-ac4c-dae2fff8fb87', 1799099855807, 'payment.completed', 1, '/order-service', '01a2e2b5-32ec-7000-b056-ba15a03cf33c', NULL, '{"amount":49}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-33c4-7000-9364-c7c09ca6cd5c', 1799099855812, 'order.canceled', 1, '/order-service', '01a2e2b5-32ec-7000-b056-ba15a03cf33c', NULL, '{"id":"01a2e2b5-32ec-7000-b056-ba15a03cf33c","reference":"canceled-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:35.596Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"canceled-paid@customers.example","order_id":"01a2e2b5-32ec-7000-b056-ba15a03cf33c","created_event_id":"01a2e2b5-32ec-7001-98ee-26224c0b4e30","canceled_at":"2027-01-04T21:57:35.812Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-33cd-7001-9c41-87dbc8165fd2', 1799099855821, 'order.created', 2, '/order-service', '01a2e2b5-33cd-7000-9291-f6e89059e5b1', NULL, '{"id":"01a2e2b5-33cd-7000-9291-f6e89059e5b1","reference":"rejected-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:35.821Z","customer_id":null,"items":[{"sku":"2","quantity":4900,"price":0.01}],"email":"rejected-paid@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-33cd-7a7c-822c-d762c06dd9a8', 1799099855833, 'inventory.rejected', 2, '/inventory-worker', '01a2e2b5-33cd-7000-9291-f6e89059e5b1', NULL, '{"id":"01a2e2b5-33cd-7000-9291-f6e89059e5b1","reference":"rejected-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:35.821Z","customer_id":null,"items":[{"sku":"2","quantity":4900,"price":0.01}],"email":"rejected-paid@customers.example","order_id":"01a2e2b5-33cd-7000-9291-f6e89059e5b1","shortages":[{"sku":"2","name":"Mouse","quantity":4900,"remaining":81}],"rejected_at":"2027-01-04T21:57:35.833Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-34a0-7000-a0ac-d169b297b95b', 1799099856032, 'payment.completed', 1, '/order-service', '01a2e2b5-33cd-7000-9291-f6e89059e5b1', NULL, '{"amount":49}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-34a4-7001-a669-cd0e36c68781', 1799099856036, 'order.created', 2, '/order-service', '01a2e2b5-34a4-7000-bacc-6548f004527d', NULL, '{"id":"01a2e2b5-34a4-7000-bacc-6548f004527d","reference":"shipped-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:36.036Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-paid@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-3587-7001-bdb9-b6b33d9a8709', 1799099856263, 'order.created', 2, '/order-service', '01a2e2b5-3587-7000-a38c-9c42c0384267', NULL, '{"id":"01a2e2b5-3587-7000-a38c-9c42c0384267","reference":"shipped-one-cent","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:36.263Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-one-cent@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-365e-7000-878b-224652a3f075', 1799099856478, 'order.shipped', 1, '/order-service', '01a2e2b5-3587-7000-a38c-9c42c0384267', NULL, '{"id":"01a2e2b5-3587-7000-a38c-9c42c0384267","reference":"shipped-one-cent","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:36.263Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-one-cent@customers.example","order_id":"01a2e2b5-3587-7000-a38c-9c42c0384267","created_event_id":"01a2e2b5-3587-7001-bdb9-b6b33d9a8709","carrier":"Post","tracking_number":"EP0034","tracking_url":"https://post.example/EP0034","notify":true,"shipped_at":"2027-01-04T21:57:36.478Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-312d-7fff-8efa-462b1d660e47', 1799099855183, 'order.reserved', 1, '/order-service', '01a2e2b5-312d-7000-97f9-84272e63b957', NULL, '{"id":"01a2e2b5-312d-7000-97f9-84272e63b957","reference":"refund-of-other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:35.149Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"refund-of-other-member@customers.example","order_id":"01a2e2b5-312d-7000-97f9-84272e63b957","created_event_id":"01a2e2b5-312d-7001-8188-90cebba661d5","reserved_at":"2027-01-04T21:57:35.183Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-320e-7001-b6ea-cb5d86e6401c', 1799099855374, 'order.created', 2, '/order-service', '01a2e2b5-320e-7000-9043-5a61985660a4', NULL, '{"id":"01a2e2b5-320e-7000-9043-5a61985660a4","reference":"canceled-unpaid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:35.374Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"canceled-unpaid@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-320e-7fff-b9e0-06d69bb15b5e', 1799099855406, 'order.reserved', 1, '/order-service', '01a2e2b5-320e-7000-9043-5a61985660a4', NULL, '{"id":"01a2e2b5-320e-7000-9043-5a61985660a4","reference":"canceled-unpaid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:35.374Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"canceled-unpaid@customers.example","order_id":"01a2e2b5-320e-7000-9043-5a61985660a4","created_event_id":"01a2e2b5-320e-7001-b6ea-cb5d86e6401c","reserved_at":"2027-01-04T21:57:35.406Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-32e6-7000-8809-d7ccae8be50b', 1799099855590, 'order.canceled', 1, '/order-service', '01a2e2b5-320e-7000-9043-5a61985660a4', NULL, '{"id":"01a2e2b5-320e-7000-9043-5a61985660a4","reference":"canceled-unpaid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:35.374Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"canceled-unpaid@customers.example","order_id":"01a2e2b5-320e-7000-9043-5a61985660a4","created_event_id":"01a2e2b5-320e-7001-b6ea-cb5d86e6401c","canceled_at":"2027-01-04T21:57:35.590Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-32ec-7001-98ee-26224c0b4e30', 1799099855596, 'order.created', 2, '/order-service', '01a2e2b5-32ec-7000-b056-ba15a03cf33c', NULL, '{"id":"01a2e2b5-32ec-7000-b056-ba15a03cf33c","reference":"canceled-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:35.596Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"canceled-paid@customers.example"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-34a4-7fff-80ee-5724c9fe5632', 1799099856069, 'order.reserved', 1, '/order-service', '01a2e2b5-34a4-7000-bacc-6548f004527d', NULL, '{"id":"01a2e2b5-34a4-7000-bacc-6548f004527d","reference":"shipped-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:36.036Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-paid@customers.example","order_id":"01a2e2b5-34a4-7000-bacc-6548f004527d","created_event_id":"01a2e2b5-34a4-7001-a669-cd0e36c68781","reserved_at":"2027-01-04T21:57:36.069Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-3577-7000-9ebd-7ad29c6fbd37', 1799099856247, 'payment.completed', 1, '/order-service', '01a2e2b5-34a4-7000-bacc-6548f004527d', NULL, '{"amount":49}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-357c-7000-8c7f-811c0f40ef07', 1799099856252, 'order.shipped', 1, '/order-service', '01a2e2b5-34a4-7000-bacc-6548f004527d', NULL, '{"id":"01a2e2b5-34a4-7000-bacc-6548f004527d","reference":"shipped-paid","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:36.036Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-paid@customers.example","order_id":"01a2e2b5-34a4-7000-bacc-6548f004527d","created_event_id":"01a2e2b5-34a4-7001-a669-cd0e36c68781","carrier":"Post","tracking_number":"EP0034","tracking_url":"https://post.example/EP0034","notify":true,"shipped_at":"2027-01-04T21:57:36.252Z"}');
INSERT INTO "order-service".events VALUES ('01a2e2b5-3667-7fff-af76-b91859c5660a', 1799099856508, 'order.reserved', 1, '/order-service', '01a2e2b5-3667-7000-8f24-f7e223baa6ad', NULL, '{"id":"01a2e2b5-3667-7000-8f24-f7e223baa6ad","reference":"shipped-other-member","shipping":0,"tax":0,"discount":0,"total":49,"currency":"USD","created_at":"2027-01-04T21:57:36.487Z","customer_id":null,"items":[{"sku":"2","quantity":1,"price":49}],"email":"shipped-other-member@customers.example","order_id":"01a2e2b5-3667-7000-8f24-f7e223baa6ad","created_event_id":"01a2e2b5-3667-7001-82bb-4b38fb6af3c2","reserved_at":"2027-01-04T21:57:36.508Z"}');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-219e-7000-9206-3e19579134ec', 'inventory', '01a2e2b5-219e-7001-acf7-198e58a4eddd', 1, 'done', 1, 'order.created', 1799099851179, NULL, 'Remaining stock: 99');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-219e-7000-9206-3e19579134ec', 'fulfillment', '01a2e2b5-219e-7001-acf7-198e58a4eddd', 1, 'done', 2, 'order.created', 1799099851184, NULL, 'Waiting for the payment until 2028-01-05T21:57:31.166Z');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-219e-7000-9206-3e19579134ec', 'notification', '01a2e2b5-219e-7001-acf7-198e58a4eddd', 1, 'done', 3, 'order.created', 1799099851187, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-219e-7000-9206-3e19579134ec', 'analytics', '01a2e2b5-219e-7001-acf7-198e58a4eddd', 1, 'done', 4, 'order.created', 1799099851189, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-219e-7000-9206-3e19579134ec', 'fulfillment', '01a2e2b5-219e-7fff-8b17-b8f68f3f158b', 1, 'done', 5, 'order.reserved', 1799099851212, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-219e-7000-9206-3e19579134ec', 'notification', '01a2e2b5-219e-7fff-8b17-b8f68f3f158b', 1, 'done', 6, 'order.reserved', 1799099851213, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2274-7000-82a3-42f15bb971fe', 'analytics', '01a2e2b5-2274-7001-a179-c1312820abae', 1, 'done', 1, 'order.created', 1799099851388, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2274-7000-82a3-42f15bb971fe', 'fulfillment', '01a2e2b5-2274-7001-a179-c1312820abae', 1, 'done', 2, 'order.created', 1799099851388, NULL, 'Waiting for the payment until 2028-01-05T21:57:31.380Z');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2274-7000-82a3-42f15bb971fe', 'inventory', '01a2e2b5-2274-7001-a179-c1312820abae', 1, 'done', 3, 'order.created', 1799099851389, NULL, 'Remaining stock: 98');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2274-7000-82a3-42f15bb971fe', 'notification', '01a2e2b5-2274-7001-a179-c1312820abae', 1, 'done', 4, 'order.created', 1799099851393, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2274-7000-82a3-42f15bb971fe', 'notification', '01a2e2b5-2274-7fff-b1d4-c166d29f2001', 1, 'done', 5, 'order.reserved', 1799099851420, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2274-7000-82a3-42f15bb971fe', 'fulfillment', '01a2e2b5-2274-7fff-b1d4-c166d29f2001', 1, 'done', 6, 'order.reserved', 1799099851420, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2274-7000-82a3-42f15bb971fe', 'order-service', '01a2e2b5-234a-7000-8b20-199ebfaf2c9c', 1, 'done', 7, 'payment.completed', 1799099851594, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2274-7000-82a3-42f15bb971fe', 'fulfillment', '01a2e2b5-234a-7000-8b20-199ebfaf2c9c', 1, 'done', 8, 'payment.completed', 1799099851608, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-234f-7000-9ba2-8e441797b7a8', 'fulfillment', '01a2e2b5-234f-7001-ab20-f6faf896e3ca', 1, 'done', 1, 'order.created', 1799099851622, NULL, 'Waiting for the payment until 2028-01-05T21:57:31.599Z');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-234f-7000-9ba2-8e441797b7a8', 'inventory', '01a2e2b5-234f-7001-ab20-f6faf896e3ca', 1, 'done', 2, 'order.created', 1799099851621, NULL, 'Remaining stock: 97');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-234f-7000-9ba2-8e441797b7a8', 'analytics', '01a2e2b5-234f-7001-ab20-f6faf896e3ca', 1, 'done', 3, 'order.created', 1799099851623, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-234f-7000-9ba2-8e441797b7a8', 'notification', '01a2e2b5-234f-7001-ab20-f6faf896e3ca', 1, 'done', 4, 'order.created', 1799099851626, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-234f-7000-9ba2-8e441797b7a8', 'notification', '01a2e2b5-234f-7fff-9fed-9f33e2a76f85', 1, 'done', 5, 'order.reserved', 1799099851652, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-234f-7000-9ba2-8e441797b7a8', 'fulfillment', '01a2e2b5-234f-7fff-9fed-9f33e2a76f85', 1, 'done', 6, 'order.reserved', 1799099851653, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-234f-7000-9ba2-8e441797b7a8', 'order-service', '01a2e2b5-2435-7000-a213-f40545dc2742', 1, 'done', 7, 'payment.completed', 1799099851829, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-234f-7000-9ba2-8e441797b7a8', 'fulfillment', '01a2e2b5-2435-7000-a213-f40545dc2742', 1, 'done', 8, 'payment.completed', 1799099851843, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2442-7000-9e49-ad48689438b8', 'fulfillment', '01a2e2b5-2442-7001-8ae8-4cd069cee22f', 1, 'done', 1, 'order.created', 1799099851850, NULL, 'Waiting for the payment until 2028-01-05T21:57:31.842Z');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2442-7000-9e49-ad48689438b8', 'inventory', '01a2e2b5-2442-7001-8ae8-4cd069cee22f', 1, 'done', 2, 'order.created', 1799099851856, NULL, 'Remaining stock: 96');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2442-7000-9e49-ad48689438b8', 'analytics', '01a2e2b5-2442-7001-8ae8-4cd069cee22f', 1, 'done', 3, 'order.created', 1799099851857, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2442-7000-9e49-ad48689438b8', 'notification', '01a2e2b5-2442-7001-8ae8-4cd069cee22f', 1, 'done', 4, 'order.created', 1799099851865, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2442-7000-9e49-ad48689438b8', 'notification', '01a2e2b5-2442-7fff-aeed-377fdf7d7955', 1, 'done', 5, 'order.reserved', 1799099851887, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2442-7000-9e49-ad48689438b8', 'fulfillment', '01a2e2b5-2442-7fff-aeed-377fdf7d7955', 1, 'done', 6, 'order.reserved', 1799099851887, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2442-7000-9e49-ad48689438b8', 'order-service', '01a2e2b5-251d-7000-8ef0-19c950dcd87a', 1, 'done', 7, 'payment.completed', 1799099852061, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2442-7000-9e49-ad48689438b8', 'fulfillment', '01a2e2b5-251d-7000-8ef0-19c950dcd87a', 1, 'done', 8, 'payment.completed', 1799099852072, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2521-7000-88ca-afbaf1e2a195', 'fulfillment', '01a2e2b5-2521-7001-8ebf-727766caaf43', 1, 'done', 1, 'order.created', 1799099852079, NULL, 'Waiting for the payment until 2028-01-05T21:57:32.065Z');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2521-7000-88ca-afbaf1e2a195', 'analytics', '01a2e2b5-2521-7001-8ebf-727766caaf43', 1, 'done', 2, 'order.created', 1799099852078, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2521-7000-88ca-afbaf1e2a195', 'inventory', '01a2e2b5-2521-7001-8ebf-727766caaf43', 1, 'done', 3, 'order.created', 1799099852078, NULL, 'Remaining stock: 95');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2521-7000-88ca-afbaf1e2a195', 'notification', '01a2e2b5-2521-7001-8ebf-727766caaf43', 1, 'done', 4, 'order.created', 1799099852081, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2521-7000-88ca-afbaf1e2a195', 'notification', '01a2e2b5-2521-7fff-a834-1371cd563bda', 1, 'done', 5, 'order.reserved', 1799099852107, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2521-7000-88ca-afbaf1e2a195', 'fulfillment', '01a2e2b5-2521-7fff-a834-1371cd563bda', 1, 'done', 6, 'order.reserved', 1799099852108, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2521-7000-88ca-afbaf1e2a195', 'order-service', '01a2e2b5-25f6-7000-bf7c-13ba776da42b', 1, 'done', 7, 'payment.completed', 1799099852278, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2521-7000-88ca-afbaf1e2a195', 'fulfillment', '01a2e2b5-25f6-7000-bf7c-13ba776da42b', 1, 'done', 8, 'payment.completed', 1799099852286, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-25f9-7000-b33d-3fdc6ce16d9f', 'fulfillment', '01a2e2b5-25f9-7001-adab-bd5780d290f2', 1, 'done', 1, 'order.created', 1799099852293, NULL, 'Waiting for the payment until 2028-01-05T21:57:32.281Z');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-25f9-7000-b33d-3fdc6ce16d9f', 'inventory', '01a2e2b5-25f9-7001-adab-bd5780d290f2', 1, 'done', 2, 'order.created', 1799099852293, NULL, 'Remaining stock: 94');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-25f9-7000-b33d-3fdc6ce16d9f', 'notification', '01a2e2b5-25f9-7001-adab-bd5780d290f2', 1, 'done', 4, 'order.created', 1799099852297, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-25f9-7000-b33d-3fdc6ce16d9f', 'fulfillment', '01a2e2b5-25f9-7fff-8b1e-14891a28196e', 1, 'done', 5, 'order.reserved', 1799099852322, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-25f9-7000-b33d-3fdc6ce16d9f', 'order-service', '01a2e2b5-26d0-7000-a15f-27bc322547a3', 1, 'done', 7, 'payment.completed', 1799099852496, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-25f9-7000-b33d-3fdc6ce16d9f', 'order-service', '01a2e2b5-26d5-7000-8eaf-25df223f2df9', 1, 'done', 8, 'payment.refunded', 1799099852501, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-25f9-7000-b33d-3fdc6ce16d9f', 'fulfillment', '01a2e2b5-26d0-7000-a15f-27bc322547a3', 1, 'done', 9, 'payment.completed', 1799099852503, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-25f9-7000-b33d-3fdc6ce16d9f', 'fulfillment', '01a2e2b5-26d5-7000-8eaf-25df223f2df9', 1, 'done', 10, 'payment.refunded', 1799099852509, NULL, 'Refund received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-26da-7000-a7d8-7dbf4d0f13c8', 'fulfillment', '01a2e2b5-26da-7001-8d90-7514eefbc4ac', 1, 'done', 1, 'order.created', 1799099852513, NULL, 'Waiting for the payment until 2028-01-05T21:57:32.506Z');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-26da-7000-a7d8-7dbf4d0f13c8', 'analytics', '01a2e2b5-26da-7001-8d90-7514eefbc4ac', 1, 'done', 2, 'order.created', 1799099852514, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-26da-7000-a7d8-7dbf4d0f13c8', 'inventory', '01a2e2b5-26da-7001-8d90-7514eefbc4ac', 1, 'done', 3, 'order.created', 1799099852516, NULL, 'Remaining stock: 93');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-26da-7000-a7d8-7dbf4d0f13c8', 'notification', '01a2e2b5-26da-7fff-938a-3b21ebee0f83', 1, 'done', 6, 'order.reserved', 1799099852545, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-26da-7000-a7d8-7dbf4d0f13c8', 'order-service', '01a2e2b5-27b2-7000-b125-c322840bf54e', 1, 'done', 8, 'payment.refunded', 1799099852722, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-27b9-7000-9190-526c4c99392d', 'fulfillment', '01a2e2b5-288d-7000-9269-6b5a21eed18c', 1, 'done', 8, 'payment.completed', 1799099852954, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2892-7000-b5d2-0e968ac9ae79', 'fulfillment', '01a2e2b5-2892-7001-aff7-9a3107cad6f7', 1, 'done', 1, 'order.created', 1799099852961, NULL, 'Waiting for the payment until 2028-01-05T21:57:32.946Z');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2892-7000-b5d2-0e968ac9ae79', 'notification', '01a2e2b5-2892-7001-aff7-9a3107cad6f7', 1, 'done', 4, 'order.created', 1799099852966, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2892-7000-b5d2-0e968ac9ae79', 'fulfillment', '01a2e2b5-2892-7fff-a505-0ec31340a283', 1, 'done', 5, 'order.reserved', 1799099852999, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-25f9-7000-b33d-3fdc6ce16d9f', 'analytics', '01a2e2b5-25f9-7001-adab-bd5780d290f2', 1, 'done', 3, 'order.created', 1799099852293, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-25f9-7000-b33d-3fdc6ce16d9f', 'notification', '01a2e2b5-25f9-7fff-8b1e-14891a28196e', 1, 'done', 6, 'order.reserved', 1799099852322, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-27b9-7000-9190-526c4c99392d', 'analytics', '01a2e2b5-27b9-7001-9c79-3e01a95551ff', 1, 'done', 3, 'order.created', 1799099852740, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-27b9-7000-9190-526c4c99392d', 'order-service', '01a2e2b5-288d-7000-9269-6b5a21eed18c', 1, 'done', 7, 'payment.completed', 1799099852941, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-296b-7000-9943-783bbdb38add', 'inventory', '01a2e2b5-296b-7001-93bc-0fb60d9300bd', 1, 'done', 3, 'order.created', 1799099853176, NULL, 'Remaining stock: 90');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-296b-7000-9943-783bbdb38add', 'notification', '01a2e2b5-296b-7fff-938c-67c876b60d6c', 1, 'done', 6, 'order.reserved', 1799099853205, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2a46-7000-9698-5721944b2918', 'order-service', '01a2e2b5-2b1c-7000-aa0a-1a48a667263d', 1, 'done', 7, 'payment.completed', 1799099853596, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2b21-7000-8598-214ffc5d57d8', 'inventory', '01a2e2b5-2b21-7001-8e0e-bd46b7f1dfe0', 1, 'done', 3, 'order.created', 1799099853611, NULL, 'Remaining stock: 88');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2b21-7000-8598-214ffc5d57d8', 'notification', '01a2e2b5-2b21-7001-8e0e-bd46b7f1dfe0', 1, 'done', 4, 'order.created', 1799099853615, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2b21-7000-8598-214ffc5d57d8', 'order-service', '01a2e2b5-2bf9-7000-b606-b27e06580697', 1, 'done', 7, 'payment.completed', 1799099853817, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2bfd-7000-b3e4-644bad70f89f', 'analytics', '01a2e2b5-2bfd-7001-a97e-b4e0cbf1c343', 1, 'done', 3, 'order.created', 1799099853833, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2bfd-7000-b3e4-644bad70f89f', 'fulfillment', '01a2e2b5-2bfd-7fff-94f2-1bcb0c3c8770', 1, 'done', 6, 'order.reserved', 1799099853860, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2bfd-7000-b3e4-644bad70f89f', 'order-service', '01a2e2b5-2cd3-7000-9a2a-c68a4ea57285', 1, 'done', 7, 'payment.completed', 1799099854035, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2cd8-7000-8d37-614eee330730', 'analytics', '01a2e2b5-2cd8-7001-b3f6-0e5d462bd8a0', 1, 'done', 3, 'order.created', 1799099854050, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2cd8-7000-8d37-614eee330730', 'fulfillment', '01a2e2b5-2cd8-7fff-92fc-0980cbfd7504', 1, 'done', 6, 'order.reserved', 1799099854079, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2cd8-7000-8d37-614eee330730', 'order-service', '01a2e2b5-2daf-7000-ba68-fc0380426f4a', 1, 'done', 7, 'payment.completed', 1799099854255, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2cd8-7000-8d37-614eee330730', 'fulfillment', '01a2e2b5-2daf-7000-ba68-fc0380426f4a', 1, 'done', 8, 'payment.completed', 1799099854263, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2db4-7000-a9dd-6b4998b3688d', 'fulfillment', '01a2e2b5-2db4-7001-90b2-0372c04e4c24', 1, 'done', 1, 'order.created', 1799099854270, NULL, 'Waiting for the payment until 2028-01-05T21:57:34.260Z');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2db4-7000-a9dd-6b4998b3688d', 'inventory', '01a2e2b5-2db4-7001-90b2-0372c04e4c24', 1, 'done', 2, 'order.created', 1799099854271, NULL, 'Remaining stock: 85');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2db4-7000-a9dd-6b4998b3688d', 'fulfillment', '01a2e2b5-2db4-7fff-81a5-8597315264ab', 1, 'done', 5, 'order.reserved', 1799099854299, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2e91-7000-a6bb-d5a2a3821bb7', 'analytics', '01a2e2b5-2e91-7001-ac25-f4822ccff431', 1, 'done', 3, 'order.created', 1799099854495, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2e91-7000-a6bb-d5a2a3821bb7', 'notification', '01a2e2b5-2e91-7001-ac25-f4822ccff431', 1, 'done', 4, 'order.created', 1799099854499, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2e91-7000-a6bb-d5a2a3821bb7', 'notification', '01a2e2b5-2e91-7fff-8b37-9b356e177c1b', 1, 'done', 5, 'order.reserved', 1799099854521, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2e91-7000-a6bb-d5a2a3821bb7', 'fulfillment', '01a2e2b5-2e91-7fff-8b37-9b356e177c1b', 1, 'done', 6, 'order.reserved', 1799099854522, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2e91-7000-a6bb-d5a2a3821bb7', 'order-service', '01a2e2b5-2f69-7000-93b3-cbd2f611cc28', 1, 'done', 7, 'payment.completed', 1799099854697, NULL, 'Received, but not counted: the order''s currency is USD');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2f6e-7000-bbe3-03fc0e3d8238', 'analytics', '01a2e2b5-2f6e-7001-8990-3a0f86425502', 1, 'done', 3, 'order.created', 1799099854713, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2f6e-7000-bbe3-03fc0e3d8238', 'notification', '01a2e2b5-2f6e-7001-8990-3a0f86425502', 1, 'done', 4, 'order.created', 1799099854715, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2f6e-7000-bbe3-03fc0e3d8238', 'fulfillment', '01a2e2b5-2f6e-7fff-8db7-9c694e41ed70', 1, 'done', 5, 'order.reserved', 1799099854741, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2f6e-7000-bbe3-03fc0e3d8238', 'order-service', '01a2e2b5-3042-7000-972e-d0844d654670', 1, 'done', 7, 'payment.completed', 1799099854914, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2f6e-7000-bbe3-03fc0e3d8238', 'order-service', '01a2e2b5-3046-7000-b3aa-f391c013c310', 1, 'done', 8, 'payment.refunded', 1799099854918, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-304d-7000-a82e-3a9e41babdfc', 'notification', '01a2e2b5-304d-7001-81ec-9e5a6611d37a', 1, 'done', 4, 'order.created', 1799099854939, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-304d-7000-a82e-3a9e41babdfc', 'order-service', '01a2e2b5-3120-7000-9e53-18566ab7ea8a', 1, 'done', 7, 'payment.completed', 1799099855136, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-304d-7000-a82e-3a9e41babdfc', 'order-service', '01a2e2b5-3124-7000-867c-b50177ad9a5d', 1, 'done', 8, 'payment.refunded', 1799099855140, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-33cd-7000-9291-f6e89059e5b1', 'analytics', '01a2e2b5-33cd-7a7c-822c-d762c06dd9a8', 1, 'done', 4, 'inventory.rejected', 1799099855854, NULL, 'Left out of the revenue: rejected');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-32ec-7000-b056-ba15a03cf33c', 'notification', '01a2e2b5-33c4-7000-9364-c7c09ca6cd5c', 1, 'done', 12, 'order.canceled', 1799099855842, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-33cd-7000-9291-f6e89059e5b1', 'notification', '01a2e2b5-33cd-7001-9c41-87dbc8165fd2', 1, 'done', 5, 'order.created', 1799099855844, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-33cd-7000-9291-f6e89059e5b1', 'notification', '01a2e2b5-33cd-7a7c-822c-d762c06dd9a8', 1, 'done', 6, 'inventory.rejected', 1799099855858, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-33cd-7000-9291-f6e89059e5b1', 'fulfillment', '01a2e2b5-33cd-7a7c-822c-d762c06dd9a8', 1, 'done', 7, 'inventory.rejected', 1799099855854, NULL, NULL);
INSERT INTO "order-service".journey VALUES ('01a2e2b5-34a4-7000-bacc-6548f004527d', 'fulfillment', '01a2e2b5-3577-7000-9ebd-7ad29c6fbd37', 1, 'done', 8, 'payment.completed', 1799099856261, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-34a4-7000-bacc-6548f004527d', 'fulfillment', '01a2e2b5-357c-7000-8c7f-811c0f40ef07', 1, 'done', 9, 'order.shipped', 1799099856266, NULL, NULL);
INSERT INTO "order-service".journey VALUES ('01a2e2b5-26da-7000-a7d8-7dbf4d0f13c8', 'notification', '01a2e2b5-26da-7001-8d90-7514eefbc4ac', 1, 'done', 4, 'order.created', 1799099852520, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-26da-7000-a7d8-7dbf4d0f13c8', 'fulfillment', '01a2e2b5-26da-7fff-938a-3b21ebee0f83', 1, 'done', 5, 'order.reserved', 1799099852544, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-26da-7000-a7d8-7dbf4d0f13c8', 'order-service', '01a2e2b5-27ad-7000-b649-c2ada09d219b', 1, 'done', 7, 'payment.completed', 1799099852717, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-26da-7000-a7d8-7dbf4d0f13c8', 'fulfillment', '01a2e2b5-27ad-7000-b649-c2ada09d219b', 1, 'done', 9, 'payment.completed', 1799099852728, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-26da-7000-a7d8-7dbf4d0f13c8', 'fulfillment', '01a2e2b5-27b2-7000-b125-c322840bf54e', 1, 'done', 10, 'payment.refunded', 1799099852733, NULL, 'Refund received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-27b9-7000-9190-526c4c99392d', 'fulfillment', '01a2e2b5-27b9-7001-9c79-3e01a95551ff', 1, 'done', 1, 'order.created', 1799099852740, NULL, 'Waiting for the payment until 2028-01-05T21:57:32.729Z');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-27b9-7000-9190-526c4c99392d', 'inventory', '01a2e2b5-27b9-7001-9c79-3e01a95551ff', 1, 'done', 2, 'order.created', 1799099852740, NULL, 'Remaining stock: 92');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-27b9-7000-9190-526c4c99392d', 'notification', '01a2e2b5-27b9-7001-9c79-3e01a95551ff', 1, 'done', 4, 'order.created', 1799099852743, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-27b9-7000-9190-526c4c99392d', 'notification', '01a2e2b5-27b9-7fff-bf76-588850317d0c', 1, 'done', 5, 'order.reserved', 1799099852767, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-27b9-7000-9190-526c4c99392d', 'fulfillment', '01a2e2b5-27b9-7fff-bf76-588850317d0c', 1, 'done', 6, 'order.reserved', 1799099852768, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2892-7000-b5d2-0e968ac9ae79', 'analytics', '01a2e2b5-2892-7001-aff7-9a3107cad6f7', 1, 'done', 2, 'order.created', 1799099852960, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2892-7000-b5d2-0e968ac9ae79', 'inventory', '01a2e2b5-2892-7001-aff7-9a3107cad6f7', 1, 'done', 3, 'order.created', 1799099852962, NULL, 'Remaining stock: 91');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2892-7000-b5d2-0e968ac9ae79', 'notification', '01a2e2b5-2892-7fff-a505-0ec31340a283', 1, 'done', 6, 'order.reserved', 1799099852995, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2892-7000-b5d2-0e968ac9ae79', 'order-service', '01a2e2b5-2967-7000-87d4-68832c72dc0c', 1, 'done', 7, 'payment.completed', 1799099853159, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-296b-7000-9943-783bbdb38add', 'fulfillment', '01a2e2b5-2a40-7000-a0bd-3f59ce00edc1', 1, 'done', 8, 'payment.completed', 1799099853384, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2a46-7000-9698-5721944b2918', 'fulfillment', '01a2e2b5-2a46-7001-8980-e369a17806ef', 1, 'done', 1, 'order.created', 1799099853391, NULL, 'Waiting for the payment until 2028-01-05T21:57:33.382Z');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2a46-7000-9698-5721944b2918', 'analytics', '01a2e2b5-2a46-7001-8980-e369a17806ef', 1, 'done', 2, 'order.created', 1799099853390, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2a46-7000-9698-5721944b2918', 'inventory', '01a2e2b5-2a46-7001-8980-e369a17806ef', 1, 'done', 3, 'order.created', 1799099853391, NULL, 'Remaining stock: 89');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2a46-7000-9698-5721944b2918', 'notification', '01a2e2b5-2a46-7001-8980-e369a17806ef', 1, 'done', 4, 'order.created', 1799099853396, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2a46-7000-9698-5721944b2918', 'notification', '01a2e2b5-2a46-7fff-bc2c-9aee48aa0fb2', 1, 'done', 5, 'order.reserved', 1799099853419, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2a46-7000-9698-5721944b2918', 'fulfillment', '01a2e2b5-2a46-7fff-bc2c-9aee48aa0fb2', 1, 'done', 6, 'order.reserved', 1799099853422, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2b21-7000-8598-214ffc5d57d8', 'fulfillment', '01a2e2b5-2bf9-7000-b606-b27e06580697', 1, 'done', 8, 'payment.completed', 1799099853825, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2bfd-7000-b3e4-644bad70f89f', 'fulfillment', '01a2e2b5-2bfd-7001-a97e-b4e0cbf1c343', 1, 'done', 1, 'order.created', 1799099853832, NULL, 'Waiting for the payment until 2028-01-05T21:57:33.821Z');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2bfd-7000-b3e4-644bad70f89f', 'inventory', '01a2e2b5-2bfd-7001-a97e-b4e0cbf1c343', 1, 'done', 2, 'order.created', 1799099853831, NULL, 'Remaining stock: 87');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2bfd-7000-b3e4-644bad70f89f', 'notification', '01a2e2b5-2bfd-7001-a97e-b4e0cbf1c343', 1, 'done', 4, 'order.created', 1799099853834, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2bfd-7000-b3e4-644bad70f89f', 'notification', '01a2e2b5-2bfd-7fff-94f2-1bcb0c3c8770', 1, 'done', 5, 'order.reserved', 1799099853860, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2bfd-7000-b3e4-644bad70f89f', 'fulfillment', '01a2e2b5-2cd3-7000-9a2a-c68a4ea57285', 1, 'done', 8, 'payment.completed', 1799099854045, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2cd8-7000-8d37-614eee330730', 'fulfillment', '01a2e2b5-2cd8-7001-b3f6-0e5d462bd8a0', 1, 'done', 1, 'order.created', 1799099854051, NULL, 'Waiting for the payment until 2028-01-05T21:57:34.040Z');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2cd8-7000-8d37-614eee330730', 'inventory', '01a2e2b5-2cd8-7001-b3f6-0e5d462bd8a0', 1, 'done', 2, 'order.created', 1799099854050, NULL, 'Remaining stock: 86');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2cd8-7000-8d37-614eee330730', 'notification', '01a2e2b5-2cd8-7001-b3f6-0e5d462bd8a0', 1, 'done', 4, 'order.created', 1799099854052, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2cd8-7000-8d37-614eee330730', 'notification', '01a2e2b5-2cd8-7fff-92fc-0980cbfd7504', 1, 'done', 5, 'order.reserved', 1799099854078, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2db4-7000-a9dd-6b4998b3688d', 'analytics', '01a2e2b5-2db4-7001-90b2-0372c04e4c24', 1, 'done', 3, 'order.created', 1799099854271, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2db4-7000-a9dd-6b4998b3688d', 'notification', '01a2e2b5-2db4-7001-90b2-0372c04e4c24', 1, 'done', 4, 'order.created', 1799099854274, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2db4-7000-a9dd-6b4998b3688d', 'notification', '01a2e2b5-2db4-7fff-81a5-8597315264ab', 1, 'done', 6, 'order.reserved', 1799099854299, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2db4-7000-a9dd-6b4998b3688d', 'order-service', '01a2e2b5-2e8c-7000-802f-04b4f5e3f57d', 1, 'done', 7, 'payment.completed', 1799099854476, NULL, 'Received, but not counted: the amount is unreadable');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2db4-7000-a9dd-6b4998b3688d', 'fulfillment', '01a2e2b5-2e8c-7000-802f-04b4f5e3f57d', 1, 'done', 8, 'payment.completed', 1799099854485, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2e91-7000-a6bb-d5a2a3821bb7', 'fulfillment', '01a2e2b5-2e91-7001-ac25-f4822ccff431', 1, 'done', 1, 'order.created', 1799099854495, NULL, 'Waiting for the payment until 2028-01-05T21:57:34.481Z');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2e91-7000-a6bb-d5a2a3821bb7', 'inventory', '01a2e2b5-2e91-7001-ac25-f4822ccff431', 1, 'done', 2, 'order.created', 1799099854493, NULL, 'Remaining stock: 84');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2e91-7000-a6bb-d5a2a3821bb7', 'fulfillment', '01a2e2b5-2f69-7000-93b3-cbd2f611cc28', 1, 'done', 8, 'payment.completed', 1799099854705, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2892-7000-b5d2-0e968ac9ae79', 'fulfillment', '01a2e2b5-2967-7000-87d4-68832c72dc0c', 1, 'done', 8, 'payment.completed', 1799099853169, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-296b-7000-9943-783bbdb38add', 'fulfillment', '01a2e2b5-296b-7001-93bc-0fb60d9300bd', 1, 'done', 1, 'order.created', 1799099853175, NULL, 'Waiting for the payment until 2028-01-05T21:57:33.163Z');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-296b-7000-9943-783bbdb38add', 'analytics', '01a2e2b5-296b-7001-93bc-0fb60d9300bd', 1, 'done', 2, 'order.created', 1799099853175, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-296b-7000-9943-783bbdb38add', 'notification', '01a2e2b5-296b-7001-93bc-0fb60d9300bd', 1, 'done', 4, 'order.created', 1799099853179, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-296b-7000-9943-783bbdb38add', 'fulfillment', '01a2e2b5-296b-7fff-938c-67c876b60d6c', 1, 'done', 5, 'order.reserved', 1799099853205, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-296b-7000-9943-783bbdb38add', 'order-service', '01a2e2b5-2a40-7000-a0bd-3f59ce00edc1', 1, 'done', 7, 'payment.completed', 1799099853376, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2a46-7000-9698-5721944b2918', 'fulfillment', '01a2e2b5-2b1c-7000-aa0a-1a48a667263d', 1, 'done', 8, 'payment.completed', 1799099853605, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2b21-7000-8598-214ffc5d57d8', 'fulfillment', '01a2e2b5-2b21-7001-8e0e-bd46b7f1dfe0', 1, 'done', 1, 'order.created', 1799099853612, NULL, 'Waiting for the payment until 2028-01-05T21:57:33.601Z');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2b21-7000-8598-214ffc5d57d8', 'analytics', '01a2e2b5-2b21-7001-8e0e-bd46b7f1dfe0', 1, 'done', 2, 'order.created', 1799099853611, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2b21-7000-8598-214ffc5d57d8', 'fulfillment', '01a2e2b5-2b21-7fff-a83c-2499fac64206', 1, 'done', 5, 'order.reserved', 1799099853638, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2b21-7000-8598-214ffc5d57d8', 'notification', '01a2e2b5-2b21-7fff-a83c-2499fac64206', 1, 'done', 6, 'order.reserved', 1799099853640, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2f6e-7000-bbe3-03fc0e3d8238', 'fulfillment', '01a2e2b5-3042-7000-972e-d0844d654670', 1, 'done', 9, 'payment.completed', 1799099854924, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2f6e-7000-bbe3-03fc0e3d8238', 'fulfillment', '01a2e2b5-3046-7000-b3aa-f391c013c310', 1, 'done', 10, 'payment.refunded', 1799099854929, NULL, 'Refund received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-304d-7000-a82e-3a9e41babdfc', 'fulfillment', '01a2e2b5-304d-7001-81ec-9e5a6611d37a', 1, 'done', 1, 'order.created', 1799099854937, NULL, 'Waiting for the payment until 2028-01-05T21:57:34.925Z');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-304d-7000-a82e-3a9e41babdfc', 'inventory', '01a2e2b5-304d-7001-81ec-9e5a6611d37a', 1, 'done', 2, 'order.created', 1799099854934, NULL, 'Remaining stock: 82');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-304d-7000-a82e-3a9e41babdfc', 'analytics', '01a2e2b5-304d-7001-81ec-9e5a6611d37a', 1, 'done', 3, 'order.created', 1799099854937, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-304d-7000-a82e-3a9e41babdfc', 'notification', '01a2e2b5-304d-7fff-b9f6-86a453b70f00', 1, 'done', 5, 'order.reserved', 1799099854961, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-304d-7000-a82e-3a9e41babdfc', 'fulfillment', '01a2e2b5-304d-7fff-b9f6-86a453b70f00', 1, 'done', 6, 'order.reserved', 1799099854962, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-312d-7000-97f9-84272e63b957', 'notification', '01a2e2b5-312d-7001-8188-90cebba661d5', 1, 'done', 4, 'order.created', 1799099855163, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-312d-7000-97f9-84272e63b957', 'notification', '01a2e2b5-312d-7fff-8efa-462b1d660e47', 1, 'done', 5, 'order.reserved', 1799099855190, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-312d-7000-97f9-84272e63b957', 'fulfillment', '01a2e2b5-312d-7fff-8efa-462b1d660e47', 1, 'done', 6, 'order.reserved', 1799099855190, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-312d-7000-97f9-84272e63b957', 'order-service', '01a2e2b5-3202-7000-97ae-fd2e5075fe76', 1, 'done', 7, 'payment.completed', 1799099855362, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-312d-7000-97f9-84272e63b957', 'order-service', '01a2e2b5-3207-7000-8dc9-c6ed5dbfc4f1', 1, 'done', 8, 'payment.refunded', 1799099855367, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-320e-7000-9043-5a61985660a4', 'analytics', '01a2e2b5-320e-7001-b6ea-cb5d86e6401c', 1, 'done', 3, 'order.created', 1799099855383, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-320e-7000-9043-5a61985660a4', 'notification', '01a2e2b5-320e-7001-b6ea-cb5d86e6401c', 1, 'done', 4, 'order.created', 1799099855387, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-320e-7000-9043-5a61985660a4', 'fulfillment', '01a2e2b5-320e-7fff-b9e0-06d69bb15b5e', 1, 'done', 5, 'order.reserved', 1799099855411, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-320e-7000-9043-5a61985660a4', 'fulfillment', '01a2e2b5-32e6-7000-8809-d7ccae8be50b', 1, 'done', 7, 'order.canceled', 1799099855597, NULL, NULL);
INSERT INTO "order-service".journey VALUES ('01a2e2b5-320e-7000-9043-5a61985660a4', 'inventory', '01a2e2b5-32e6-7000-8809-d7ccae8be50b', 1, 'done', 8, 'order.canceled', 1799099855598, NULL, 'Units returned to the stock: 1');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-32ec-7000-b056-ba15a03cf33c', 'fulfillment', '01a2e2b5-32ec-7001-98ee-26224c0b4e30', 1, 'done', 1, 'order.created', 1799099855608, NULL, 'Waiting for the payment until 2028-01-05T21:57:35.596Z');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-32ec-7000-b056-ba15a03cf33c', 'inventory', '01a2e2b5-32ec-7001-98ee-26224c0b4e30', 1, 'done', 2, 'order.created', 1799099855607, NULL, 'Remaining stock: 80');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-32ec-7000-b056-ba15a03cf33c', 'order-service', '01a2e2b5-33bf-7000-ac4c-dae2fff8fb87', 1, 'done', 7, 'payment.completed', 1799099855807, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-32ec-7000-b056-ba15a03cf33c', 'fulfillment', '01a2e2b5-33bf-7000-ac4c-dae2fff8fb87', 1, 'done', 8, 'payment.completed', 1799099855815, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-33cd-7000-9291-f6e89059e5b1', 'fulfillment', '01a2e2b5-33cd-7001-9c41-87dbc8165fd2', 1, 'done', 1, 'order.created', 1799099855832, NULL, 'Waiting for the payment until 2028-01-05T21:57:35.821Z');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-32ec-7000-b056-ba15a03cf33c', 'fulfillment', '01a2e2b5-33c4-7000-9364-c7c09ca6cd5c', 1, 'dead-lettered', 9, 'order.canceled', 1799099855826, NULL, 'the order is paid, but canceled or rejected: refund the payment');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-32ec-7000-b056-ba15a03cf33c', 'analytics', '01a2e2b5-33c4-7000-9364-c7c09ca6cd5c', 1, 'done', 10, 'order.canceled', 1799099855832, NULL, 'Left out of the revenue: canceled');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-32ec-7000-b056-ba15a03cf33c', 'inventory', '01a2e2b5-33c4-7000-9364-c7c09ca6cd5c', 1, 'done', 11, 'order.canceled', 1799099855832, NULL, 'Units returned to the stock: 1');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-33cd-7000-9291-f6e89059e5b1', 'analytics', '01a2e2b5-33cd-7001-9c41-87dbc8165fd2', 1, 'done', 2, 'order.created', 1799099855837, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-33cd-7000-9291-f6e89059e5b1', 'inventory', '01a2e2b5-33cd-7001-9c41-87dbc8165fd2', 1, 'rejected', 3, 'order.created', 1799099855838, NULL, 'Out of stock: 2');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-33cd-7000-9291-f6e89059e5b1', 'order-service', '01a2e2b5-34a0-7000-a0ac-d169b297b95b', 1, 'done', 8, 'payment.completed', 1799099856032, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2f6e-7000-bbe3-03fc0e3d8238', 'fulfillment', '01a2e2b5-2f6e-7001-8990-3a0f86425502', 1, 'done', 1, 'order.created', 1799099854712, NULL, 'Waiting for the payment until 2028-01-05T21:57:34.702Z');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2f6e-7000-bbe3-03fc0e3d8238', 'inventory', '01a2e2b5-2f6e-7001-8990-3a0f86425502', 1, 'done', 2, 'order.created', 1799099854713, NULL, 'Remaining stock: 83');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-2f6e-7000-bbe3-03fc0e3d8238', 'notification', '01a2e2b5-2f6e-7fff-8db7-9c694e41ed70', 1, 'done', 6, 'order.reserved', 1799099854742, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-304d-7000-a82e-3a9e41babdfc', 'fulfillment', '01a2e2b5-3120-7000-9e53-18566ab7ea8a', 1, 'done', 9, 'payment.completed', 1799099855145, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-304d-7000-a82e-3a9e41babdfc', 'fulfillment', '01a2e2b5-3124-7000-867c-b50177ad9a5d', 1, 'done', 10, 'payment.refunded', 1799099855149, NULL, 'Refund received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-312d-7000-97f9-84272e63b957', 'fulfillment', '01a2e2b5-312d-7001-8188-90cebba661d5', 1, 'done', 1, 'order.created', 1799099855161, NULL, 'Waiting for the payment until 2028-01-05T21:57:35.149Z');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-312d-7000-97f9-84272e63b957', 'analytics', '01a2e2b5-312d-7001-8188-90cebba661d5', 1, 'done', 2, 'order.created', 1799099855160, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-312d-7000-97f9-84272e63b957', 'inventory', '01a2e2b5-312d-7001-8188-90cebba661d5', 1, 'done', 3, 'order.created', 1799099855158, NULL, 'Remaining stock: 81');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-312d-7000-97f9-84272e63b957', 'fulfillment', '01a2e2b5-3202-7000-97ae-fd2e5075fe76', 1, 'done', 9, 'payment.completed', 1799099855372, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-312d-7000-97f9-84272e63b957', 'fulfillment', '01a2e2b5-3207-7000-8dc9-c6ed5dbfc4f1', 1, 'done', 10, 'payment.refunded', 1799099855378, NULL, 'Refund received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-320e-7000-9043-5a61985660a4', 'fulfillment', '01a2e2b5-320e-7001-b6ea-cb5d86e6401c', 1, 'done', 1, 'order.created', 1799099855384, NULL, 'Waiting for the payment until 2028-01-05T21:57:35.374Z');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-320e-7000-9043-5a61985660a4', 'inventory', '01a2e2b5-320e-7001-b6ea-cb5d86e6401c', 1, 'done', 2, 'order.created', 1799099855383, NULL, 'Remaining stock: 80');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-320e-7000-9043-5a61985660a4', 'notification', '01a2e2b5-320e-7fff-b9e0-06d69bb15b5e', 1, 'done', 6, 'order.reserved', 1799099855412, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-320e-7000-9043-5a61985660a4', 'analytics', '01a2e2b5-32e6-7000-8809-d7ccae8be50b', 1, 'done', 9, 'order.canceled', 1799099855598, NULL, 'Left out of the revenue: canceled');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-32ec-7000-b056-ba15a03cf33c', 'analytics', '01a2e2b5-32ec-7001-98ee-26224c0b4e30', 1, 'done', 3, 'order.created', 1799099855606, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-320e-7000-9043-5a61985660a4', 'notification', '01a2e2b5-32e6-7000-8809-d7ccae8be50b', 1, 'done', 10, 'order.canceled', 1799099855607, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-32ec-7000-b056-ba15a03cf33c', 'notification', '01a2e2b5-32ec-7001-98ee-26224c0b4e30', 1, 'done', 4, 'order.created', 1799099855610, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-32ec-7000-b056-ba15a03cf33c', 'notification', '01a2e2b5-32ec-7fff-ba18-f392d325c089', 1, 'done', 5, 'order.reserved', 1799099855627, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-32ec-7000-b056-ba15a03cf33c', 'fulfillment', '01a2e2b5-32ec-7fff-ba18-f392d325c089', 1, 'done', 6, 'order.reserved', 1799099855626, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-33cd-7000-9291-f6e89059e5b1', 'fulfillment', '01a2e2b5-34a0-7000-a0ac-d169b297b95b', 1, 'dead-lettered', 9, 'payment.completed', 1799099856041, NULL, 'the order is paid, but canceled or rejected: refund the payment');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-34a4-7000-bacc-6548f004527d', 'fulfillment', '01a2e2b5-34a4-7001-a669-cd0e36c68781', 1, 'done', 1, 'order.created', 1799099856046, NULL, 'Waiting for the payment until 2028-01-05T21:57:36.036Z');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-34a4-7000-bacc-6548f004527d', 'inventory', '01a2e2b5-34a4-7001-a669-cd0e36c68781', 1, 'done', 2, 'order.created', 1799099856046, NULL, 'Remaining stock: 80');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-34a4-7000-bacc-6548f004527d', 'notification', '01a2e2b5-34a4-7fff-80ee-5724c9fe5632', 1, 'done', 5, 'order.reserved', 1799099856073, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-34a4-7000-bacc-6548f004527d', 'fulfillment', '01a2e2b5-34a4-7fff-80ee-5724c9fe5632', 1, 'done', 6, 'order.reserved', 1799099856074, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-34a4-7000-bacc-6548f004527d', 'order-service', '01a2e2b5-3577-7000-9ebd-7ad29c6fbd37', 1, 'done', 7, 'payment.completed', 1799099856247, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-3587-7000-a38c-9c42c0384267', 'fulfillment', '01a2e2b5-365a-7000-a732-e10d8a660e17', 1, 'done', 8, 'payment.completed', 1799099856482, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-3587-7000-a38c-9c42c0384267', 'fulfillment', '01a2e2b5-365e-7000-878b-224652a3f075', 1, 'done', 9, 'order.shipped', 1799099856488, NULL, NULL);
INSERT INTO "order-service".journey VALUES ('01a2e2b5-3667-7000-8f24-f7e223baa6ad', 'fulfillment', '01a2e2b5-3667-7001-82bb-4b38fb6af3c2', 1, 'done', 1, 'order.created', 1799099856494, NULL, 'Waiting for the payment until 2028-01-05T21:57:36.487Z');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-3587-7000-a38c-9c42c0384267', 'inventory', '01a2e2b5-365e-7000-878b-224652a3f075', 1, 'done', 10, 'order.shipped', 1799099856486, NULL, 'No longer on hand');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-3667-7000-8f24-f7e223baa6ad', 'inventory', '01a2e2b5-3667-7001-82bb-4b38fb6af3c2', 1, 'done', 2, 'order.created', 1799099856495, NULL, 'Remaining stock: 78');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-3587-7000-a38c-9c42c0384267', 'notification', '01a2e2b5-365e-7000-878b-224652a3f075', 1, 'done', 11, 'order.shipped', 1799099856494, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-3667-7000-8f24-f7e223baa6ad', 'notification', '01a2e2b5-3667-7001-82bb-4b38fb6af3c2', 1, 'done', 3, 'order.created', 1799099856499, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-3667-7000-8f24-f7e223baa6ad', 'notification', '01a2e2b5-3667-7fff-af76-b91859c5660a', 1, 'done', 4, 'order.reserved', 1799099856513, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-34a4-7000-bacc-6548f004527d', 'analytics', '01a2e2b5-34a4-7001-a669-cd0e36c68781', 1, 'done', 3, 'order.created', 1799099856047, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-34a4-7000-bacc-6548f004527d', 'notification', '01a2e2b5-34a4-7001-a669-cd0e36c68781', 1, 'done', 4, 'order.created', 1799099856050, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-3587-7000-a38c-9c42c0384267', 'analytics', '01a2e2b5-3587-7001-bdb9-b6b33d9a8709', 1, 'done', 4, 'order.created', 1799099856272, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-3587-7000-a38c-9c42c0384267', 'notification', '01a2e2b5-3587-7fff-af27-2880ce2426be', 1, 'done', 5, 'order.reserved', 1799099856292, NULL, 'No message: the confirmation follows order.created');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-3587-7000-a38c-9c42c0384267', 'fulfillment', '01a2e2b5-3587-7fff-af27-2880ce2426be', 1, 'done', 6, 'order.reserved', 1799099856291, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-3587-7000-a38c-9c42c0384267', 'fulfillment', '01a2e2b5-3587-7001-bdb9-b6b33d9a8709', 1, 'done', 1, 'order.created', 1799099856270, NULL, 'Waiting for the payment until 2028-01-05T21:57:36.263Z');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-34a4-7000-bacc-6548f004527d', 'inventory', '01a2e2b5-357c-7000-8c7f-811c0f40ef07', 1, 'done', 10, 'order.shipped', 1799099856263, NULL, 'No longer on hand');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-3587-7000-a38c-9c42c0384267', 'inventory', '01a2e2b5-3587-7001-bdb9-b6b33d9a8709', 1, 'done', 2, 'order.created', 1799099856273, NULL, 'Remaining stock: 79');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-34a4-7000-bacc-6548f004527d', 'notification', '01a2e2b5-357c-7000-8c7f-811c0f40ef07', 1, 'done', 11, 'order.shipped', 1799099856270, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-3587-7000-a38c-9c42c0384267', 'notification', '01a2e2b5-3587-7001-bdb9-b6b33d9a8709', 1, 'done', 3, 'order.created', 1799099856276, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-3587-7000-a38c-9c42c0384267', 'order-service', '01a2e2b5-365a-7000-a732-e10d8a660e17', 1, 'done', 7, 'payment.completed', 1799099856474, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-3667-7000-8f24-f7e223baa6ad', 'analytics', '01a2e2b5-3667-7001-82bb-4b38fb6af3c2', 1, 'done', 5, 'order.created', 1799099856495, NULL, 'Counted: a guest''s order');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-3667-7000-8f24-f7e223baa6ad', 'fulfillment', '01a2e2b5-3667-7fff-af76-b91859c5660a', 1, 'done', 6, 'order.reserved', 1799099856511, NULL, 'Reserved');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-3667-7000-8f24-f7e223baa6ad', 'order-service', '01a2e2b5-373a-7000-abcc-66e21e780c9c', 1, 'done', 7, 'payment.completed', 1799099856698, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-3667-7000-8f24-f7e223baa6ad', 'fulfillment', '01a2e2b5-373a-7000-abcc-66e21e780c9c', 1, 'done', 8, 'payment.completed', 1799099856707, NULL, 'Payment received');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-3667-7000-8f24-f7e223baa6ad', 'fulfillment', '01a2e2b5-373e-7000-a486-3ba5bd5a425f', 1, 'done', 9, 'order.shipped', 1799099856716, NULL, NULL);
INSERT INTO "order-service".journey VALUES ('01a2e2b5-3667-7000-8f24-f7e223baa6ad', 'inventory', '01a2e2b5-373e-7000-a486-3ba5bd5a425f', 1, 'done', 10, 'order.shipped', 1799099856715, NULL, 'No longer on hand');
INSERT INTO "order-service".journey VALUES ('01a2e2b5-3667-7000-8f24-f7e223baa6ad', 'notification', '01a2e2b5-373e-7000-a486-3ba5bd5a425f', 1, 'done', 11, 'order.shipped', 1799099856720, NULL, 'Email written to the maildir');
INSERT INTO "order-service".last_start VALUES (1799099850836);
INSERT INTO "order-service".orders VALUES ('01a2e2b5-219e-7000-9206-3e19579134ec', 'reserved', '01a2e2b5-219e-7001-acf7-198e58a4eddd', 2, 1799099851166, NULL, 'unpaid', 'USD', 0, 0, 0, 4900, NULL, 'unpaid@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b5-2274-7000-82a3-42f15bb971fe', 'reserved', '01a2e2b5-2274-7001-a179-c1312820abae', 2, 1799099851380, NULL, 'one-cent', 'USD', 0, 0, 0, 4900, NULL, 'one-cent@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 1, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b5-234f-7000-9ba2-8e441797b7a8', 'reserved', '01a2e2b5-234f-7001-ab20-f6faf896e3ca', 2, 1799099851599, NULL, 'zero', 'USD', 0, 0, 0, 4900, NULL, 'zero@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 0, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b5-2442-7000-9e49-ad48689438b8', 'reserved', '01a2e2b5-2442-7001-8ae8-4cd069cee22f', 2, 1799099851842, NULL, 'paid', 'USD', 0, 0, 0, 4900, NULL, 'paid@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 4900, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b5-2521-7000-88ca-afbaf1e2a195', 'reserved', '01a2e2b5-2521-7001-8ebf-727766caaf43', 2, 1799099852065, NULL, 'overpaid', 'USD', 0, 0, 0, 4900, NULL, 'overpaid@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 6000, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b5-25f9-7000-b33d-3fdc6ce16d9f', 'reserved', '01a2e2b5-25f9-7001-adab-bd5780d290f2', 2, 1799099852281, NULL, 'goodwill', 'USD', 0, 0, 0, 4900, NULL, 'goodwill@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 4900, 500);
INSERT INTO "order-service".orders VALUES ('01a2e2b5-26da-7000-a7d8-7dbf4d0f13c8', 'reserved', '01a2e2b5-26da-7001-8d90-7514eefbc4ac', 2, 1799099852506, NULL, 'refunded', 'USD', 0, 0, 0, 4900, NULL, 'refunded@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 4900, 4900);
INSERT INTO "order-service".orders VALUES ('01a2e2b5-27b9-7000-9190-526c4c99392d', 'reserved', '01a2e2b5-27b9-7001-9c79-3e01a95551ff', 2, 1799099852729, NULL, 'no-data', 'USD', 0, 0, 0, 4900, NULL, 'no-data@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 4900, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b5-2892-7000-b5d2-0e968ac9ae79', 'reserved', '01a2e2b5-2892-7001-aff7-9a3107cad6f7', 2, 1799099852946, NULL, 'empty-data', 'USD', 0, 0, 0, 4900, NULL, 'empty-data@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 4900, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b5-296b-7000-9943-783bbdb38add', 'reserved', '01a2e2b5-296b-7001-93bc-0fb60d9300bd', 2, 1799099853163, NULL, 'only-currency', 'USD', 0, 0, 0, 4900, NULL, 'only-currency@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 4900, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b5-2a46-7000-9698-5721944b2918', 'reserved', '01a2e2b5-2a46-7001-8980-e369a17806ef', 2, 1799099853382, NULL, 'other-member', 'USD', 0, 0, 0, 4900, NULL, 'other-member@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 4900, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b5-2b21-7000-8598-214ffc5d57d8', 'reserved', '01a2e2b5-2b21-7001-8e0e-bd46b7f1dfe0', 2, 1799099853601, NULL, 'other-member-with-symbol', 'USD', 0, 0, 0, 4900, NULL, 'other-member-with-symbol@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 4900, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b5-2bfd-7000-b3e4-644bad70f89f', 'reserved', '01a2e2b5-2bfd-7001-a97e-b4e0cbf1c343', 2, 1799099853821, NULL, 'empty-amount', 'USD', 0, 0, 0, 4900, NULL, 'empty-amount@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 4900, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b5-2cd8-7000-8d37-614eee330730', 'reserved', '01a2e2b5-2cd8-7001-b3f6-0e5d462bd8a0', 2, 1799099854040, NULL, 'null-amount', 'USD', 0, 0, 0, 4900, NULL, 'null-amount@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 4900, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b5-2db4-7000-a9dd-6b4998b3688d', 'reserved', '01a2e2b5-2db4-7001-90b2-0372c04e4c24', 2, 1799099854260, NULL, 'unreadable', 'USD', 0, 0, 0, 4900, NULL, 'unreadable@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 0, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b5-2e91-7000-a6bb-d5a2a3821bb7', 'reserved', '01a2e2b5-2e91-7001-ac25-f4822ccff431', 2, 1799099854481, NULL, 'yen', 'USD', 0, 0, 0, 4900, NULL, 'yen@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 0, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b5-2f6e-7000-bbe3-03fc0e3d8238', 'reserved', '01a2e2b5-2f6e-7001-8990-3a0f86425502', 2, 1799099854702, NULL, 'refund-without-data', 'USD', 0, 0, 0, 4900, NULL, 'refund-without-data@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 4900, 4900);
INSERT INTO "order-service".orders VALUES ('01a2e2b5-304d-7000-a82e-3a9e41babdfc', 'reserved', '01a2e2b5-304d-7001-81ec-9e5a6611d37a', 2, 1799099854925, NULL, 'refund-with-other-member', 'USD', 0, 0, 0, 4900, NULL, 'refund-with-other-member@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 4900, 4900);
INSERT INTO "order-service".orders VALUES ('01a2e2b5-312d-7000-97f9-84272e63b957', 'reserved', '01a2e2b5-312d-7001-8188-90cebba661d5', 2, 1799099855149, NULL, 'refund-of-other-member', 'USD', 0, 0, 0, 4900, NULL, 'refund-of-other-member@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 4900, 500);
INSERT INTO "order-service".orders VALUES ('01a2e2b5-320e-7000-9043-5a61985660a4', 'canceled', '01a2e2b5-320e-7001-b6ea-cb5d86e6401c', 2, 1799099855374, NULL, 'canceled-unpaid', 'USD', 0, 0, 0, 4900, NULL, 'canceled-unpaid@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, NULL, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b5-32ec-7000-b056-ba15a03cf33c', 'canceled', '01a2e2b5-32ec-7001-98ee-26224c0b4e30', 2, 1799099855596, NULL, 'canceled-paid', 'USD', 0, 0, 0, 4900, NULL, 'canceled-paid@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 4900, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b5-33cd-7000-9291-f6e89059e5b1', 'rejected', '01a2e2b5-33cd-7001-9c41-87dbc8165fd2', 2, 1799099855821, NULL, 'rejected-paid', 'USD', 0, 0, 0, 4900, NULL, 'rejected-paid@customers.example', NULL, NULL, NULL, 'Out of stock: 2', NULL, '[{"sku":"2","quantity":4900,"price":0.01}]', NULL, 0, 4900, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b5-34a4-7000-bacc-6548f004527d', 'shipped', '01a2e2b5-34a4-7001-a669-cd0e36c68781', 2, 1799099856036, NULL, 'shipped-paid', 'USD', 0, 0, 0, 4900, NULL, 'shipped-paid@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 4900, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b5-3587-7000-a38c-9c42c0384267', 'shipped', '01a2e2b5-3587-7001-bdb9-b6b33d9a8709', 2, 1799099856263, NULL, 'shipped-one-cent', 'USD', 0, 0, 0, 4900, NULL, 'shipped-one-cent@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 1, NULL);
INSERT INTO "order-service".orders VALUES ('01a2e2b5-3667-7000-8f24-f7e223baa6ad', 'shipped', '01a2e2b5-3667-7001-82bb-4b38fb6af3c2', 2, 1799099856487, NULL, 'shipped-other-member', 'USD', 0, 0, 0, 4900, NULL, 'shipped-other-member@customers.example', NULL, NULL, NULL, NULL, NULL, '[{"sku":"2","quantity":1,"price":49}]', NULL, 0, 4900, NULL);
INSERT INTO "order-service".schema_migrations VALUES ('journey-1', '2027-01-04 21:57:30.742244+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-failures-1', '2027-01-04 21:57:30.742244+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-1', '2027-01-04 21:57:30.742244+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-log-1', '2027-01-04 21:57:30.742244+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-2', '2027-01-04 21:57:30.742244+00');
INSERT INTO "order-service".schema_migrations VALUES ('poison-messages-1', '2027-01-04 21:57:30.742244+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-size-1', '2027-01-04 21:57:30.742244+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-2', '2027-01-04 21:57:30.742244+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-3', '2027-01-04 21:57:30.742244+00');
INSERT INTO "order-service".schema_migrations VALUES ('retention-horizons-1', '2027-01-04 21:57:30.742244+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-life-cycle-1', '2027-01-04 21:57:30.742244+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-types-1', '2027-01-04 21:57:30.742244+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-reports-1', '2027-01-04 21:57:30.742244+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-1', '2027-01-04 21:57:30.742244+00');
INSERT INTO "order-service".schema_migrations VALUES ('services-1', '2027-01-04 21:57:30.742244+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-numbers-1', '2027-01-04 21:57:30.742244+00');
INSERT INTO "order-service".schema_migrations VALUES ('pending-erasures-1', '2027-01-04 21:57:30.742244+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-2', '2027-01-04 21:57:30.742244+00');
INSERT INTO "order-service".schema_migrations VALUES ('job-outcomes-1', '2027-01-04 21:57:30.742244+00');
INSERT INTO "order-service".schema_migrations VALUES ('delayed-events-1', '2027-01-04 21:57:30.742244+00');
INSERT INTO "order-service".schema_migrations VALUES ('delayed-events-2', '2027-01-04 21:57:30.742244+00');
INSERT INTO "order-service".services VALUES ('fulfillment', '{"version":"1.12.0","types":["fulfillment.booking","fulfillment.check","fulfillment.deadline","fulfillment.shipment","inventory.rejected","order.canceled","order.created","order.reserved","order.shipped","payment.completed","payment.refunded"],"awaited":["order.reserved","payment.completed","payment.refunded"],"has_timers":true,"has_erasure":false,"announced_at":"2027-01-04T21:57:30.611Z"}', 1799099850611);
INSERT INTO "order-service".services VALUES ('analytics', '{"version":"1.12.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-04T21:57:30.658Z"}', 1799099850658);
INSERT INTO "order-service".services VALUES ('inventory', '{"version":"1.12.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-04T21:57:30.698Z"}', 1799099850698);
INSERT INTO "order-service".services VALUES ('notification', '{"version":"1.12.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-04T21:57:30.725Z"}', 1799099850725);
INSERT INTO "order-service".unclear_amounts VALUES ('01a2e2b5-2db4-7000-a9dd-6b4998b3688d', '01a2e2b5-2e8c-7000-802f-04b4f5e3f57d', 'payment.completed', 'the amount is unreadable', 0);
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
