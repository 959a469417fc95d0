"""A service in another language: it declares a queue, binds it to `orders.events`, and stores the id of each event together
with its effect. It packs the orders that are reserved, so the order service's `event.types` must list `order.reserved`.

    RABBITMQ_URL=$(orderctl broker url) python3 Sources/Examples/shipping.py

It needs Debian's package python3-pika. `GET /asyncapi.yaml` of the order service describes all events and headers.
"""

import json, os, pika, sqlite3

store = sqlite3.connect("shipping.db")
store.execute("CREATE TABLE IF NOT EXISTS parcels (event_id TEXT PRIMARY KEY, order_id TEXT)")
store.execute("CREATE INDEX IF NOT EXISTS parcels_by_order ON parcels (order_id)")
store.execute("CREATE TABLE IF NOT EXISTS stopped (order_id TEXT PRIMARY KEY)")
channel = pika.BlockingConnection(pika.URLParameters(os.environ["RABBITMQ_URL"])).channel()
# RabbitMQ 4 moves a message to the dead-letter queue after 20 deliveries without an ack. The dead-letter queue needs a
# higher limit, because the dashboard returns the messages that it has read.
channel.queue_declare("shipping.dead", durable=True, arguments={"x-queue-type": "quorum",
    "x-delivery-limit": 2000000000})
channel.queue_declare("shipping", durable=True, arguments={"x-queue-type": "quorum", "x-delivery-limit": 20,
    "x-dead-letter-exchange": "", "x-dead-letter-routing-key": "shipping.dead"})
channel.queue_bind("shipping", "orders.events")
channel.basic_qos(prefetch_count=64)  # maximum number of unacknowledged messages

def pack(event_id: str, order: dict) -> str | None:
    # A cancellation can arrive before the reservation.
    if store.execute("SELECT 1 FROM stopped WHERE order_id = ?", (order["id"],)).fetchone():
        return None
    if store.execute("INSERT OR IGNORE INTO parcels VALUES (?, ?)", (event_id, order["id"])).rowcount:
        return "Packing " + ", ".join(f"{item['quantity']} of product {item['sku']}" for item in order["items"])

def stop(order_id: str) -> str | None:
    store.execute("INSERT OR IGNORE INTO stopped VALUES (?)", (order_id,))
    if store.execute("DELETE FROM parcels WHERE order_id = ?", (order_id,)).rowcount:
        return f"Unpacking order {order_id}"

def handle(channel, method, properties, body):
    headers = properties.headers or {}
    event_type = headers.get("cloudEvents_type", properties.type)
    try:
        if event_type in ("order.reserved", "order.canceled"):
            if int(headers.get("event-version", 1)) > 1:
                raise ValueError("unknown version")
            with store:  # one transaction; a repeated event changes nothing
                if event_type == "order.reserved":
                    change = pack(headers.get("cloudEvents_id", properties.message_id), json.loads(body))
                else:
                    change = stop(json.loads(body)["order_id"])
            if change:  # only after the commit
                print(change)
    except (ValueError, KeyError, TypeError):
        return channel.basic_reject(method.delivery_tag, requeue=False)  # to shipping.dead
    channel.basic_ack(method.delivery_tag)  # after the effect is stored

channel.basic_consume("shipping", handle)
print("Waiting for orders")
channel.start_consuming()
