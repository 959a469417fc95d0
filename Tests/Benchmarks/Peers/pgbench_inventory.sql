-- The update and the insert of the inventory worker for one event, with the same ten products.
\set number :number + 1
\set id :number * 100 + :client_id
\set product random(1, 10)
BEGIN;
UPDATE inventory.stock SET stock = stock - 1 WHERE product_id = :product AND stock >= 1 RETURNING name, stock;
INSERT INTO inventory.event_receipts (event_id, state, detail, handled_at)
    VALUES (lpad(:id, 36, '0'), 'done', 'Remaining stock: 999999999', 1767323045678);
COMMIT;
