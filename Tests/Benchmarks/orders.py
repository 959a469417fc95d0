"""Adds old orders with published events to the database of a running order service: orders.py DATABASE ROWS [INTERVAL]

Uses short transactions, so that the service does not wait long. Returns when everything is on disk, so that the next
measurement is not affected.
"""

import os
import sqlite3
import sys

STEP = 20_000
ID = "printf('%08x-%04x-7000-8000-%012x', (ms >> 16), ms & 65535, n)"
NUMBERS = "WITH RECURSIVE numbers(n) AS (SELECT ?1 UNION ALL SELECT n + 1 FROM numbers WHERE n < ?2), "
# The milliseconds between two orders. They begin in 2024, so that new orders get higher ids.
INTERVAL = int(sys.argv[3]) if len(sys.argv) > 3 else 1
ROWS = NUMBERS + f"rows AS (SELECT n, 1704067200000 + n * {INTERVAL} AS ms FROM numbers) "
ITEMS = '[{"sku":"1","quantity":1,"price":999.99}]'
ORDERS = f"""INSERT INTO orders (id, status, event_id, event_version, accepted_ms, customer_id, currency, total_minor, items)
{ROWS} SELECT {ID}, 'reserved', {ID}, 1, ms, n, 'USD', 99999, '{ITEMS}' FROM rows WHERE true ON CONFLICT DO NOTHING"""
EVENTS = f"""INSERT INTO events (at_ms, id, type, version, source, subject, body)
{ROWS} SELECT ms, {ID}, 'order.created', 1, '/order-service', {ID}, printf('{{"id":"%s","user_id":%d,"product_id":1,'
|| '"quantity":1,"price":999.99,"total":999.99,"currency":"USD","created_at":"2024-01-01T00:00:00.000Z"}}', {ID}, n)
FROM rows WHERE true ON CONFLICT DO NOTHING"""


def main() -> None:
    database = sqlite3.connect(sys.argv[1], timeout=30, isolation_level=None)
    database.execute("PRAGMA synchronous = OFF")
    for first in range(1, int(sys.argv[2]) + 1, STEP):
        span = (first, min(first + STEP - 1, int(sys.argv[2])))
        database.execute("BEGIN IMMEDIATE")
        database.execute(ORDERS, span)
        database.execute(EVENTS, span)
        database.execute("COMMIT")
    database.execute("PRAGMA wal_checkpoint(TRUNCATE)")
    os.sync()


main()
