import json
import os
import sqlite3

import pika

store = sqlite3.connect("counter.db")
store.execute("CREATE TABLE IF NOT EXISTS orders (event_id TEXT PRIMARY KEY, units INTEGER)")
url: str = os.environ.get("RABBITMQ_URL", "")
if not url:
    raise SystemExit("Set RABBITMQ_URL; `orderctl broker url` prints it")
channel = pika.BlockingConnection(pika.URLParameters(url)).channel()
channel.basic_qos(prefetch_count=64)


def count(event_id: str | bytes | None, body: bytes) -> None:
    order = json.loads(body)
    # A basket has items. A short order has only a quantity.
    units = sum(item["quantity"] for item in order.get("items", [order]))
    # The id is stored with the effect, so an event that arrives again changes nothing.
    with store:
        store.execute("INSERT OR IGNORE INTO orders VALUES (?, ?)", (event_id, units))
    orders, units = store.execute("SELECT COUNT(*), SUM(units) FROM orders").fetchone()
    print(f"Orders: {orders}, units: {units}")


def handle(_: object, method: pika.spec.Basic.Deliver, event: pika.BasicProperties, body: bytes) -> None:
    try:
        if event.type == "order.created":
            count(event.message_id, body)
    except (ValueError, LookupError, TypeError, AttributeError):
        channel.basic_reject(method.delivery_tag or 0, requeue=False)  # to counter.dead
    else:
        channel.basic_ack(method.delivery_tag or 0)  # only after the commit


channel.basic_consume("counter", handle)
channel.start_consuming()
