SELECT pg_catalog.set_config('search_path', '', false);
CREATE SCHEMA "order-service";
CREATE TABLE "order-service".event_keys (
    key text NOT NULL,
    event_id text NOT NULL,
    is_erased bigint DEFAULT 0 NOT NULL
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
CREATE TABLE "order-service".uncounted_orders (
    order_id text NOT NULL
);
INSERT INTO "order-service".event_keys VALUES ('45144185b2fd95a8b3cc736ec7957578fdd555fbc85d634041e97fcd75c7acf3', '01a2c0b0-3281-7000-92da-8ea210689ff1', 0);
INSERT INTO "order-service".event_keys VALUES ('96987adfd75020295558268a44710319d7986c02a566f378a91eddfdcc898a8c', '01a2c0b0-3298-7000-8cbc-83d5cf87b822', 0);
INSERT INTO "order-service".event_keys VALUES ('9b72be742f37aca67722feffc9c87449033227796ebdc62541d9e14cc6621219', '01a2c0b0-32b7-7000-bd77-5394228ed79e', 0);
INSERT INTO "order-service".event_keys VALUES ('d98b506e2d6a73102781cfbf8c9230ad6fc634a62920cb716060705eb7c378e9', '01a2c0b0-32c3-7000-8b2d-44a44cab5996', 0);
INSERT INTO "order-service".event_keys VALUES ('7a97c06343a930d9df6f04147ff9295cce8eb696ec41a23c07d9a472ba8f77a3', '01a2c0b0-32d1-7000-a94e-f9b5f3c9bc3a', 0);
INSERT INTO "order-service".event_keys VALUES ('fde89652a499a51a63d2547fdebea923d60f99bb471c26d35d9b0184c79569af', '01a2c0b0-32e5-7000-84e5-29b1ff0c9184', 0);
INSERT INTO "order-service".event_keys VALUES ('569dd9421b3c5b1eacbbb1dddc65cb582c891d24c495671e272c403c359015a8', '01a2c0b0-32fa-7000-984a-0ec16eb18adc', 0);
INSERT INTO "order-service".event_keys VALUES ('2c2e2f20f88705ae9125ea94e9828f662c359e7fd08185e299f5fb651afd5d57', '01a2c0b0-3304-7000-b2f3-1f0076594fac', 0);
INSERT INTO "order-service".event_keys VALUES ('89417082e3a46422a650d73fdd385285344ab899d92b0c0f002b00b797ce80d2', '01a2c0b0-3313-7000-bc98-2037446e4528', 0);
INSERT INTO "order-service".event_keys VALUES ('bd8ab370e05c296671f9fc721669698deee24081b75f1144f316e7b73881863b', '01a2c0b0-3323-7000-8462-ab92f46cfff4', 0);
INSERT INTO "order-service".event_keys VALUES ('2ddde8b0fe7f661b7129f77f31e5a16ddbe8b6a5d8c4b4d3e37ef9fb289be070', '01a2c0b0-332e-7000-8afe-19f7d2cc344c', 0);
INSERT INTO "order-service".event_keys VALUES ('87b421baf2ed4f4101f740dbbe39db48431244d201809e94fbbf8e7736ac6667', '01a2c0b0-333c-7000-890c-7a57a4269d19', 0);
INSERT INTO "order-service".event_keys VALUES ('e2f8cc31f37544996cea3a06a2aa28397bb3300b2a6d36a0d564b5bd291df85a', '01a2c0b0-334a-7000-814e-14d6573e205b', 0);
INSERT INTO "order-service".event_keys VALUES ('cfc12c8b1a38e14dff46751b0c44bff4ec2f7bd658bfe05237a2c5d1bdb490d9', '01a2c0b0-3358-7000-b4f8-fa0eabf2cc11', 0);
INSERT INTO "order-service".event_keys VALUES ('b8ac4d4f4ca01f24891fb484d164022ec9abc842081d8f194a22cdd2df9af220', '01a2c0b0-335f-7000-a237-dd70681ecfa1', 0);
INSERT INTO "order-service".event_keys VALUES ('4e77e78202f5d18ebe416c98f578759491a0d9ffa7eadcd539e66b87fdf159cb', '01a2c0b0-3367-7000-9884-99e5d56f3e8f', 0);
INSERT INTO "order-service".event_keys VALUES ('49f350af2dc3f17fb635908908b8cb49b42edde73b0634707f14dd42e523ccf3', '01a2c0b0-3371-7000-ac14-ad7a408b0aeb', 0);
INSERT INTO "order-service".events VALUES ('01a2c0b0-3128-7001-ad16-284109f6c021', 1798529102120, 'order.created', 2, '/order-service', '01a2c0b0-3128-7000-9f9c-2ea317b5adbd', NULL, '{"id":"01a2c0b0-3128-7000-9f9c-2ea317b5adbd","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T07:25:02.120Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-3133-7001-b1e6-eef21990b116', 1798529102131, 'order.created', 2, '/order-service', '01a2c0b0-3133-7000-926f-9b0cedc6e633', NULL, '{"id":"01a2c0b0-3133-7000-926f-9b0cedc6e633","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T07:25:02.131Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-3146-7001-8827-d4e896221015', 1798529102150, 'order.created', 2, '/order-service', '01a2c0b0-3146-7000-be98-98d821934924', NULL, '{"id":"01a2c0b0-3146-7000-be98-98d821934924","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T07:25:02.150Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-315a-7001-b0bc-0ab82414d528', 1798529102170, 'order.created', 2, '/order-service', '01a2c0b0-315a-7000-8187-3445f52c61bf', NULL, '{"id":"01a2c0b0-315a-7000-8187-3445f52c61bf","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T07:25:02.170Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-3161-7001-8718-246d1d274499', 1798529102177, 'order.created', 2, '/order-service', '01a2c0b0-3161-7000-9cdd-2ff231b2e239', NULL, '{"id":"01a2c0b0-3161-7000-9cdd-2ff231b2e239","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T07:25:02.177Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-31a7-7001-89b0-11c11dc45dcd', 1798529102247, 'order.created', 2, '/order-service', '01a2c0b0-31a7-7000-9ccf-4e27dfce154b', NULL, '{"id":"01a2c0b0-31a7-7000-9ccf-4e27dfce154b","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T07:25:02.247Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-31b8-7001-ae3d-d80d6cbe3fd9', 1798529102264, 'order.created', 2, '/order-service', '01a2c0b0-31b8-7000-8fce-fe8d5477a2e7', NULL, '{"id":"01a2c0b0-31b8-7000-8fce-fe8d5477a2e7","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T07:25:02.264Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-31cd-7001-9d83-e1c7ad4cb590', 1798529102285, 'order.created', 2, '/order-service', '01a2c0b0-31cd-7000-b05a-e6832f35df54', NULL, '{"id":"01a2c0b0-31cd-7000-b05a-e6832f35df54","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T07:25:02.285Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-31dc-7001-a39e-5d451e8ac37f', 1798529102300, 'order.created', 2, '/order-service', '01a2c0b0-31dc-7000-ae2b-fbd141c61e5a', NULL, '{"id":"01a2c0b0-31dc-7000-ae2b-fbd141c61e5a","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T07:25:02.300Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-31f7-7001-a282-5e479a9323d7', 1798529102327, 'order.created', 2, '/order-service', '01a2c0b0-31f7-7000-8a0a-c7868b4aeed7', NULL, '{"id":"01a2c0b0-31f7-7000-8a0a-c7868b4aeed7","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T07:25:02.327Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-321c-7001-8c69-e85d1b16d086', 1798529102364, 'order.created', 2, '/order-service', '01a2c0b0-321c-7000-b20e-2fc0d8ca09e0', NULL, '{"id":"01a2c0b0-321c-7000-b20e-2fc0d8ca09e0","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T07:25:02.364Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-3244-7001-9917-eab8494d5c9f', 1798529102404, 'order.created', 2, '/order-service', '01a2c0b0-3244-7000-b857-1915442daa1d', NULL, '{"id":"01a2c0b0-3244-7000-b857-1915442daa1d","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T07:25:02.404Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-3261-7001-b4ca-981793de2f65', 1798529102433, 'order.created', 2, '/order-service', '01a2c0b0-3261-7000-ad51-882fc2ef9075', NULL, '{"id":"01a2c0b0-3261-7000-ad51-882fc2ef9075","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T07:25:02.433Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-3281-7000-92da-8ea210689ff1', 1798529102465, 'payment.completed', 1, '/order-service', '01a2c0b0-3128-7000-9f9c-2ea317b5adbd', NULL, '{"amount":"12,50"}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-3298-7000-8cbc-83d5cf87b822', 1798529102488, 'payment.completed', 1, '/order-service', '01a2c0b0-3133-7000-926f-9b0cedc6e633', NULL, '{"amount":"€5.00"}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-32b7-7000-bd77-5394228ed79e', 1798529102519, 'payment.completed', 1, '/order-service', '01a2c0b0-3146-7000-be98-98d821934924', NULL, '{"amount":"1,034.45"}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-32c3-7000-8b2d-44a44cab5996', 1798529102531, 'payment.completed', 1, '/order-service', '01a2c0b0-315a-7000-8187-3445f52c61bf', NULL, '{"amount":{"value":"5.00","currency":"SEK"}}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-32d1-7000-a94e-f9b5f3c9bc3a', 1798529102545, 'payment.completed', 1, '/order-service', '01a2c0b0-3161-7000-9cdd-2ff231b2e239', NULL, '{"amount":{"value":4900}}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-32e5-7000-84e5-29b1ff0c9184', 1798529102565, 'payment.completed', 1, '/order-service', '01a2c0b0-31a7-7000-9ccf-4e27dfce154b', NULL, '{"amount":"n/a"}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-32fa-7000-984a-0ec16eb18adc', 1798529102586, 'payment.completed', 1, '/order-service', '01a2c0b0-31b8-7000-8fce-fe8d5477a2e7', NULL, '{"amount":""}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-3304-7000-b2f3-1f0076594fac', 1798529102596, 'payment.completed', 1, '/order-service', '01a2c0b0-31cd-7000-b05a-e6832f35df54', NULL, '{"amount":null}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-3313-7000-bc98-2037446e4528', 1798529102611, 'payment.completed', 1, '/order-service', '01a2c0b0-31dc-7000-ae2b-fbd141c61e5a', NULL, '{"amount":-5}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-3371-7000-ac14-ad7a408b0aeb', 1798529102705, 'payment.completed', 1, '/order-service', '01a2c0b0-3261-7000-ad51-882fc2ef9075', NULL, '{"amount":76.4}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-3323-7000-8462-ab92f46cfff4', 1798529102627, 'payment.completed', 1, '/order-service', '01a2c0b0-31f7-7000-8a0a-c7868b4aeed7', NULL, '{"amount":76.4}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-332e-7000-8afe-19f7d2cc344c', 1798529102638, 'payment.refunded', 1, '/order-service', '01a2c0b0-31f7-7000-8a0a-c7868b4aeed7', NULL, '{"amount":"4,90"}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-333c-7000-890c-7a57a4269d19', 1798529102652, 'payment.completed', 1, '/order-service', '01a2c0b0-321c-7000-b20e-2fc0d8ca09e0', NULL, '{"amount":76.4}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-334a-7000-814e-14d6573e205b', 1798529102666, 'payment.refunded', 1, '/order-service', '01a2c0b0-321c-7000-b20e-2fc0d8ca09e0', NULL, '{"amount":"n/a"}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-3358-7000-b4f8-fa0eabf2cc11', 1798529102680, 'payment.completed', 1, '/order-service', '01a2c0b0-3244-7000-b857-1915442daa1d', NULL, '{"amount":76.4}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-335f-7000-a237-dd70681ecfa1', 1798529102687, 'payment.refunded', 1, '/order-service', '01a2c0b0-3244-7000-b857-1915442daa1d', NULL, '{"amount":-5}');
INSERT INTO "order-service".events VALUES ('01a2c0b0-3367-7000-9884-99e5d56f3e8f', 1798529102695, 'payment.refunded', 1, '/order-service', '01a2c0b0-3261-7000-ad51-882fc2ef9075', NULL, '{"amount":null}');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-3128-7000-9f9c-2ea317b5adbd', 'inventory', '01a2c0b0-3128-7001-ad16-284109f6c021', 1, 'done', 1, 'order.created', 1798529102161, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-3128-7000-9f9c-2ea317b5adbd', 'analytics', '01a2c0b0-3128-7001-ad16-284109f6c021', 1, 'done', 2, 'order.created', 1798529102171, NULL, 'Counted: the user''s first order');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-3133-7000-926f-9b0cedc6e633', 'analytics', '01a2c0b0-3133-7001-b1e6-eef21990b116', 1, 'done', 1, 'order.created', 1798529102203, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-3133-7000-926f-9b0cedc6e633', 'inventory', '01a2c0b0-3133-7001-b1e6-eef21990b116', 1, 'done', 2, 'order.created', 1798529102198, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-3146-7000-be98-98d821934924', 'analytics', '01a2c0b0-3146-7001-8827-d4e896221015', 1, 'done', 1, 'order.created', 1798529102203, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-3146-7000-be98-98d821934924', 'inventory', '01a2c0b0-3146-7001-8827-d4e896221015', 1, 'done', 2, 'order.created', 1798529102198, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-315a-7000-8187-3445f52c61bf', 'inventory', '01a2c0b0-315a-7001-b0bc-0ab82414d528', 1, 'done', 1, 'order.created', 1798529102221, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-3161-7000-9cdd-2ff231b2e239', 'inventory', '01a2c0b0-3161-7001-8718-246d1d274499', 1, 'done', 1, 'order.created', 1798529102220, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-315a-7000-8187-3445f52c61bf', 'analytics', '01a2c0b0-315a-7001-b0bc-0ab82414d528', 1, 'done', 2, 'order.created', 1798529102233, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-3161-7000-9cdd-2ff231b2e239', 'analytics', '01a2c0b0-3161-7001-8718-246d1d274499', 1, 'done', 2, 'order.created', 1798529102233, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-3128-7000-9f9c-2ea317b5adbd', 'notification', '01a2c0b0-3128-7001-ad16-284109f6c021', 1, 'done', 3, 'order.created', 1798529102249, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-3133-7000-926f-9b0cedc6e633', 'notification', '01a2c0b0-3133-7001-b1e6-eef21990b116', 1, 'done', 3, 'order.created', 1798529102265, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-315a-7000-8187-3445f52c61bf', 'notification', '01a2c0b0-315a-7001-b0bc-0ab82414d528', 1, 'done', 3, 'order.created', 1798529102276, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-3146-7000-be98-98d821934924', 'notification', '01a2c0b0-3146-7001-8827-d4e896221015', 1, 'done', 3, 'order.created', 1798529102289, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-31a7-7000-9ccf-4e27dfce154b', 'inventory', '01a2c0b0-31a7-7001-89b0-11c11dc45dcd', 1, 'done', 1, 'order.created', 1798529102275, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-31a7-7000-9ccf-4e27dfce154b', 'analytics', '01a2c0b0-31a7-7001-89b0-11c11dc45dcd', 1, 'done', 2, 'order.created', 1798529102288, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-31b8-7000-8fce-fe8d5477a2e7', 'analytics', '01a2c0b0-31b8-7001-ae3d-d80d6cbe3fd9', 1, 'done', 1, 'order.created', 1798529102309, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-3161-7000-9cdd-2ff231b2e239', 'notification', '01a2c0b0-3161-7001-8718-246d1d274499', 1, 'done', 3, 'order.created', 1798529102311, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-31a7-7000-9ccf-4e27dfce154b', 'notification', '01a2c0b0-31a7-7001-89b0-11c11dc45dcd', 1, 'done', 3, 'order.created', 1798529102321, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-31b8-7000-8fce-fe8d5477a2e7', 'inventory', '01a2c0b0-31b8-7001-ae3d-d80d6cbe3fd9', 1, 'done', 2, 'order.created', 1798529102309, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-31cd-7000-b05a-e6832f35df54', 'inventory', '01a2c0b0-31cd-7001-9d83-e1c7ad4cb590', 1, 'done', 1, 'order.created', 1798529102332, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-31cd-7000-b05a-e6832f35df54', 'analytics', '01a2c0b0-31cd-7001-9d83-e1c7ad4cb590', 1, 'done', 2, 'order.created', 1798529102336, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-31dc-7000-ae2b-fbd141c61e5a', 'inventory', '01a2c0b0-31dc-7001-a39e-5d451e8ac37f', 1, 'done', 1, 'order.created', 1798529102346, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-31dc-7000-ae2b-fbd141c61e5a', 'analytics', '01a2c0b0-31dc-7001-a39e-5d451e8ac37f', 1, 'done', 2, 'order.created', 1798529102350, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-31b8-7000-8fce-fe8d5477a2e7', 'notification', '01a2c0b0-31b8-7001-ae3d-d80d6cbe3fd9', 1, 'done', 3, 'order.created', 1798529102338, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-31cd-7000-b05a-e6832f35df54', 'notification', '01a2c0b0-31cd-7001-9d83-e1c7ad4cb590', 1, 'done', 3, 'order.created', 1798529102364, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-31dc-7000-ae2b-fbd141c61e5a', 'notification', '01a2c0b0-31dc-7001-a39e-5d451e8ac37f', 1, 'done', 3, 'order.created', 1798529102388, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-31f7-7000-8a0a-c7868b4aeed7', 'analytics', '01a2c0b0-31f7-7001-a282-5e479a9323d7', 1, 'done', 1, 'order.created', 1798529102376, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-31f7-7000-8a0a-c7868b4aeed7', 'inventory', '01a2c0b0-31f7-7001-a282-5e479a9323d7', 1, 'done', 2, 'order.created', 1798529102382, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-321c-7000-b20e-2fc0d8ca09e0', 'inventory', '01a2c0b0-321c-7001-8c69-e85d1b16d086', 1, 'done', 1, 'order.created', 1798529102400, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-31f7-7000-8a0a-c7868b4aeed7', 'notification', '01a2c0b0-31f7-7001-a282-5e479a9323d7', 1, 'done', 3, 'order.created', 1798529102407, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-321c-7000-b20e-2fc0d8ca09e0', 'analytics', '01a2c0b0-321c-7001-8c69-e85d1b16d086', 1, 'done', 2, 'order.created', 1798529102400, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-321c-7000-b20e-2fc0d8ca09e0', 'notification', '01a2c0b0-321c-7001-8c69-e85d1b16d086', 1, 'done', 3, 'order.created', 1798529102417, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-3244-7000-b857-1915442daa1d', 'analytics', '01a2c0b0-3244-7001-9917-eab8494d5c9f', 1, 'done', 1, 'order.created', 1798529102430, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-3128-7000-9f9c-2ea317b5adbd', 'order-service', '01a2c0b0-3281-7000-92da-8ea210689ff1', 1, 'done', 4, 'payment.completed', 1798529102465, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-3244-7000-b857-1915442daa1d', 'inventory', '01a2c0b0-3244-7001-9917-eab8494d5c9f', 1, 'done', 2, 'order.created', 1798529102429, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-3244-7000-b857-1915442daa1d', 'notification', '01a2c0b0-3244-7001-9917-eab8494d5c9f', 1, 'done', 3, 'order.created', 1798529102461, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-3261-7000-ad51-882fc2ef9075', 'analytics', '01a2c0b0-3261-7001-b4ca-981793de2f65', 1, 'done', 1, 'order.created', 1798529102463, NULL, 'Counted: a repeat order');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-3261-7000-ad51-882fc2ef9075', 'inventory', '01a2c0b0-3261-7001-b4ca-981793de2f65', 1, 'done', 2, 'order.created', 1798529102456, NULL, 'Reserved 6 units of 2 products');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-3133-7000-926f-9b0cedc6e633', 'order-service', '01a2c0b0-3298-7000-8cbc-83d5cf87b822', 1, 'done', 4, 'payment.completed', 1798529102488, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-3261-7000-ad51-882fc2ef9075', 'notification', '01a2c0b0-3261-7001-b4ca-981793de2f65', 1, 'done', 3, 'order.created', 1798529102474, NULL, 'Email written to the maildir');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-3161-7000-9cdd-2ff231b2e239', 'order-service', '01a2c0b0-32d1-7000-a94e-f9b5f3c9bc3a', 1, 'done', 4, 'payment.completed', 1798529102545, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-31f7-7000-8a0a-c7868b4aeed7', 'order-service', '01a2c0b0-3323-7000-8462-ab92f46cfff4', 1, 'done', 4, 'payment.completed', 1798529102627, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-31f7-7000-8a0a-c7868b4aeed7', 'order-service', '01a2c0b0-332e-7000-8afe-19f7d2cc344c', 1, 'done', 5, 'payment.refunded', 1798529102638, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-321c-7000-b20e-2fc0d8ca09e0', 'order-service', '01a2c0b0-333c-7000-890c-7a57a4269d19', 1, 'done', 4, 'payment.completed', 1798529102652, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-321c-7000-b20e-2fc0d8ca09e0', 'order-service', '01a2c0b0-334a-7000-814e-14d6573e205b', 1, 'done', 5, 'payment.refunded', 1798529102666, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-3244-7000-b857-1915442daa1d', 'order-service', '01a2c0b0-3358-7000-b4f8-fa0eabf2cc11', 1, 'done', 4, 'payment.completed', 1798529102680, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-3244-7000-b857-1915442daa1d', 'order-service', '01a2c0b0-335f-7000-a237-dd70681ecfa1', 1, 'done', 5, 'payment.refunded', 1798529102687, NULL, 'Received, but not counted: the amount is out of range');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-3261-7000-ad51-882fc2ef9075', 'order-service', '01a2c0b0-3367-7000-9884-99e5d56f3e8f', 1, 'done', 4, 'payment.refunded', 1798529102695, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-3146-7000-be98-98d821934924', 'order-service', '01a2c0b0-32b7-7000-bd77-5394228ed79e', 1, 'done', 4, 'payment.completed', 1798529102519, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-315a-7000-8187-3445f52c61bf', 'order-service', '01a2c0b0-32c3-7000-8b2d-44a44cab5996', 1, 'done', 4, 'payment.completed', 1798529102531, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-31b8-7000-8fce-fe8d5477a2e7', 'order-service', '01a2c0b0-32fa-7000-984a-0ec16eb18adc', 1, 'done', 4, 'payment.completed', 1798529102586, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-31dc-7000-ae2b-fbd141c61e5a', 'order-service', '01a2c0b0-3313-7000-bc98-2037446e4528', 1, 'done', 4, 'payment.completed', 1798529102611, NULL, 'Received, but not counted: the amount is out of range');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-3261-7000-ad51-882fc2ef9075', 'order-service', '01a2c0b0-3371-7000-ac14-ad7a408b0aeb', 1, 'done', 5, 'payment.completed', 1798529102705, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-31a7-7000-9ccf-4e27dfce154b', 'order-service', '01a2c0b0-32e5-7000-84e5-29b1ff0c9184', 1, 'done', 4, 'payment.completed', 1798529102565, NULL, 'Received');
INSERT INTO "order-service".journey VALUES ('01a2c0b0-31cd-7000-b05a-e6832f35df54', 'order-service', '01a2c0b0-3304-7000-b2f3-1f0076594fac', 1, 'done', 4, 'payment.completed', 1798529102596, NULL, 'Received');
INSERT INTO "order-service".last_start VALUES (1798529101828);
INSERT INTO "order-service".orders VALUES ('01a2c0b0-3128-7000-9f9c-2ea317b5adbd', 'reserved', '01a2c0b0-3128-7001-ad16-284109f6c021', 2, 1798529102120, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 7640, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c0b0-3133-7000-926f-9b0cedc6e633', 'reserved', '01a2c0b0-3133-7001-b1e6-eef21990b116', 2, 1798529102131, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 7640, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c0b0-3146-7000-be98-98d821934924', 'reserved', '01a2c0b0-3146-7001-8827-d4e896221015', 2, 1798529102150, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 7640, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c0b0-315a-7000-8187-3445f52c61bf', 'reserved', '01a2c0b0-315a-7001-b0bc-0ab82414d528', 2, 1798529102170, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 7640, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c0b0-3161-7000-9cdd-2ff231b2e239', 'reserved', '01a2c0b0-3161-7001-8718-246d1d274499', 2, 1798529102177, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 7640, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c0b0-31a7-7000-9ccf-4e27dfce154b', 'reserved', '01a2c0b0-31a7-7001-89b0-11c11dc45dcd', 2, 1798529102247, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 7640, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c0b0-31b8-7000-8fce-fe8d5477a2e7', 'reserved', '01a2c0b0-31b8-7001-ae3d-d80d6cbe3fd9', 2, 1798529102264, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 7640, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c0b0-31cd-7000-b05a-e6832f35df54', 'reserved', '01a2c0b0-31cd-7001-9d83-e1c7ad4cb590', 2, 1798529102285, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 7640, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c0b0-31dc-7000-ae2b-fbd141c61e5a', 'reserved', '01a2c0b0-31dc-7001-a39e-5d451e8ac37f', 2, 1798529102300, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 0, NULL);
INSERT INTO "order-service".orders VALUES ('01a2c0b0-31f7-7000-8a0a-c7868b4aeed7', 'reserved', '01a2c0b0-31f7-7001-a282-5e479a9323d7', 2, 1798529102327, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 7640, 7640);
INSERT INTO "order-service".orders VALUES ('01a2c0b0-321c-7000-b20e-2fc0d8ca09e0', 'reserved', '01a2c0b0-321c-7001-8c69-e85d1b16d086', 2, 1798529102364, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 7640, 7640);
INSERT INTO "order-service".orders VALUES ('01a2c0b0-3244-7000-b857-1915442daa1d', 'reserved', '01a2c0b0-3244-7001-9917-eab8494d5c9f', 2, 1798529102404, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 7640, 0);
INSERT INTO "order-service".orders VALUES ('01a2c0b0-3261-7000-ad51-882fc2ef9075', 'reserved', '01a2c0b0-3261-7001-b4ca-981793de2f65', 2, 1798529102433, 'K-9', NULL, 'GBP', 390, 150, 200, 7640, 'Grace', 'grace@customers.example', NULL, NULL, NULL, NULL, '{"door":"blue"}', '[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]', NULL, 0, 7640, 0);
INSERT INTO "order-service".schema_migrations VALUES ('journey-1', '2026-12-29 07:25:01.641799+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-failures-1', '2026-12-29 07:25:01.641799+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-1', '2026-12-29 07:25:01.641799+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-log-1', '2026-12-29 07:25:01.641799+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-2', '2026-12-29 07:25:01.641799+00');
INSERT INTO "order-service".schema_migrations VALUES ('poison-messages-1', '2026-12-29 07:25:01.641799+00');
INSERT INTO "order-service".schema_migrations VALUES ('outbox-size-1', '2026-12-29 07:25:01.641799+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-2', '2026-12-29 07:25:01.641799+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-3', '2026-12-29 07:25:01.641799+00');
INSERT INTO "order-service".schema_migrations VALUES ('retention-horizons-1', '2026-12-29 07:25:01.641799+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-life-cycle-1', '2026-12-29 07:25:01.641799+00');
INSERT INTO "order-service".schema_migrations VALUES ('event-types-1', '2026-12-29 07:25:01.641799+00');
INSERT INTO "order-service".schema_migrations VALUES ('orders-reports-1', '2026-12-29 07:25:01.641799+00');
INSERT INTO "order-service".schema_migrations VALUES ('payments-1', '2026-12-29 07:25:01.641799+00');
INSERT INTO "order-service".schema_migrations VALUES ('services-1', '2026-12-29 07:25:01.641799+00');
INSERT INTO "order-service".schema_migrations VALUES ('journey-numbers-1', '2026-12-29 07:25:01.641799+00');
INSERT INTO "order-service".services VALUES ('analytics', '{"version":"1.2.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2026-12-29T07:25:01.420Z"}', 1798529101420);
INSERT INTO "order-service".services VALUES ('inventory', '{"version":"1.2.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-29T07:25:01.449Z"}', 1798529101449);
INSERT INTO "order-service".services VALUES ('notification', '{"version":"1.2.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-29T07:25:01.571Z"}', 1798529101571);
ALTER TABLE ONLY "order-service".event_keys
    ADD CONSTRAINT event_keys_pkey PRIMARY KEY (key);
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
ALTER TABLE ONLY "order-service".journey
    ADD CONSTRAINT journey_pkey PRIMARY KEY (order_id, service, event_id, attempt, state);
ALTER TABLE ONLY "order-service".orders
    ADD CONSTRAINT orders_pkey1 PRIMARY KEY (id);
ALTER TABLE ONLY "order-service".outbox
    ADD CONSTRAINT outbox_pkey1 PRIMARY KEY (event_id);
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
ALTER TABLE ONLY "order-service".uncounted_orders
    ADD CONSTRAINT uncounted_orders_pkey PRIMARY KEY (order_id);
CREATE INDEX event_keys_event ON "order-service".event_keys USING btree (event_id);
CREATE INDEX events_other_ids ON "order-service".events USING btree (at_ms) WHERE (id !~~ '________-____-7___-____-____________'::text);
CREATE INDEX events_subject ON "order-service".events USING btree (subject);
CREATE INDEX idempotency_keys_order ON "order-service".idempotency_keys USING btree (order_id);
CREATE INDEX journey_failures ON "order-service".journey USING btree (order_id) WHERE (state = ANY (ARRAY['retrying'::text, 'dead-lettered'::text]));
CREATE INDEX journey_numbers ON "order-service".journey USING btree (order_id, number) WHERE (number > 32);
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
