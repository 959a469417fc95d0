-- The rows that the order service inserts for one order. Like its ids, these ascend and have 36 characters.
\set number :number + 1
\set id :number * 100 + :client_id
BEGIN;
INSERT INTO "order-service".orders
    (id, user_id, product_id, quantity, price_minor, total_minor, currency, accepted_ms, event_id)
    VALUES (lpad(:id, 36, '0'), 123, 1, 1, 99999, 99999, 'USD', 1767323045678, lpad(:id, 36, '0'));
INSERT INTO "order-service".events (id, at_ms, type, version, source, subject, body)
    VALUES (lpad(:id, 36, '0'), 1767323045678, 'order.created', 1, '/order-service', lpad(:id, 36, '0'), repeat('x', 174));
INSERT INTO "order-service".outbox (event_id, at_ms, owner)
    VALUES (lpad(:id, 36, '0'), 1767323045678, repeat('x', 36));
COMMIT;
