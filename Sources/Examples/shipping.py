"""A service in another language. It stores the id of each event together with its effect, retries after delays, and
reports its outcomes. It packs the orders that are reserved, and needs Debian's package python3-pika.

The order service publishes `order.reserved` only on request, so start the system like this:

    EVENT_TYPES=order.reserved Config/run

Then, in a second terminal and the same folder:

    export PATH="$PWD/.build/debug:$PATH"
    orderctl topology apply shipping
    RABBITMQ_URL=$(orderctl broker url) /usr/bin/python3 -u Sources/Examples/shipping.py &
    orderctl submit --user 123 --product 1 --quantity 2 --price 10

When you are done, run `kill $!` and `orderctl services retire shipping --force`.
`GET /asyncapi.yaml` of the order service describes all events and headers.
"""

import json
import os
import re
import sqlite3
import sys
import time
import uuid
from typing import Any

import pika
from pika.exceptions import ChannelClosedByBroker, UnroutableError
from pika.spec import Basic, BasicProperties

# As in the names of the retry queues, with their milliseconds.
DELAYS: list[tuple[str, int]] = [
    (number + unit, int(number) * {"ms": 1, "s": 1000, "m": 60_000, "h": 3_600_000}[unit])
    for number, unit in re.findall(r"(\d+)(ms|s|m|h)", os.environ.get("RETRY_DELAYS", "1s,5s,30s,2m,10m"))
]
# The broker has written these, or would act on them.
BROKER_HEADERS: tuple[str, ...] = (
    "x-death", "x-first-death-", "x-last-death-", "x-delivery-count", "x-acquired-count", "CC", "BCC"
)

# With an empty URL, pika would connect to its default address.
if not os.environ.get("RABBITMQ_URL"):
    sys.exit("RABBITMQ_URL is empty or not set; `orderctl broker url` prints it while the system is running")

store = sqlite3.connect("shipping.db")
store.execute("CREATE TABLE IF NOT EXISTS parcels (event_id TEXT PRIMARY KEY, order_id TEXT)")
store.execute("CREATE INDEX IF NOT EXISTS parcels_by_order ON parcels (order_id)")
store.execute("CREATE TABLE IF NOT EXISTS stopped (order_id TEXT PRIMARY KEY)")
broker = pika.URLParameters(os.environ["RABBITMQ_URL"])
connection = pika.BlockingConnection(broker)
channel, reports = connection.channel(), connection.channel()
channel.confirm_delivery()  # basic_publish then waits until the broker has the message
channel.basic_qos(prefetch_count=64)  # maximum number of unacknowledged messages


def has_retry_queues() -> bool:
    """Without `orderctl topology apply`, this declares the two queues that are enough to receive events."""
    try:
        # On its own connection, because pika 1.5 raises a channel's error again in the connection's next call.
        with pika.BlockingConnection(broker) as probe:
            probe.channel().exchange_declare("shipping.failures", passive=True)
        return True
    except ChannelClosedByBroker:
        print("No delayed retries and no outcomes; run `orderctl topology apply shipping`, and start this program again")
    quorum: dict[str, Any] = {"x-queue-type": "quorum"}
    # RabbitMQ 4 would delete a dead letter that the dashboard has read 20 times.
    channel.queue_declare("shipping.dead", durable=True, arguments=quorum | {"x-delivery-limit": 2000000000})
    channel.queue_declare("shipping", durable=True, arguments=quorum | {
        "x-delivery-limit": 20, "x-dead-letter-exchange": "", "x-dead-letter-routing-key": "shipping.dead"
    })
    channel.queue_bind("shipping", "orders.events")
    return False


def pack(event_id: str, order: dict[str, Any]) -> str | None:
    # A cancellation can arrive before the reservation.
    if store.execute("SELECT 1 FROM stopped WHERE order_id = ?", (order["id"],)).fetchone():
        return None
    insert = "INSERT OR IGNORE INTO parcels (event_id, order_id) VALUES (?, ?)"
    if store.execute(insert, (event_id, order["id"])).rowcount:
        return "Packing " + ", ".join(f"{item['quantity']} of product {item['sku']}" for item in order["items"])
    return None


def stop(order_id: str) -> str | None:
    store.execute("INSERT OR IGNORE INTO stopped (order_id) VALUES (?)", (order_id,))
    if store.execute("DELETE FROM parcels WHERE order_id = ?", (order_id,)).rowcount:
        return f"Unpacking order {order_id}"
    return None


def fail(tag: int, properties: BasicProperties, body: bytes, attempt: int, error: Exception) -> dict[str, Any]:
    """Replaces the message with a copy in a retry queue or in `shipping.dead`, and returns a part of the outcome."""
    is_temporary = isinstance(error, sqlite3.OperationalError)
    outcome: dict[str, Any] = {"state": "dead-lettered", "detail": f"{type(error).__name__}: {error}"[:1024]}
    if not has_retries:
        channel.basic_reject(tag, requeue=is_temporary)
        return outcome
    headers = {name: value for name, value in (properties.headers or {}).items() if not name.startswith(BROKER_HEADERS)}
    at = int(time.time() * 1000)
    outcome["at"] = at
    failed_at = time.strftime(f"%Y-%m-%dT%H:%M:%S.{at % 1000:03}Z", time.gmtime(at // 1000))
    headers |= {"retry-attempt": attempt, "retry-error": outcome["detail"], "retry-last-failed-at": failed_at}
    if is_temporary and attempt <= len(DELAYS):
        name, delay = DELAYS[attempt - 1]
        key = f"retry.{name}"
        outcome |= {"state": "retrying", "next_at": at + delay}
    else:
        key = "dead"
        headers["dead-letter-reason"] = "exhausted" if is_temporary else "permanent"
    properties.headers, properties.delivery_mode, properties.expiration, properties.user_id = headers, 2, None, None
    try:
        channel.basic_publish("shipping.failures", key, body, properties, mandatory=True)
    except UnroutableError:
        sys.exit(f"There is no queue shipping.{key}; set RETRY_DELAYS to the delays in the names of the retry queues")
    channel.basic_ack(tag)  # only after the broker has confirmed the copy
    return outcome


def report(outcome: dict[str, Any]) -> None:
    """For the journey and `orderctl jobs`. No effect depends on it, so it waits for no confirm."""
    batch = {"service": "shipping", "outcomes": [{"at": int(time.time() * 1000)} | outcome]}
    properties = BasicProperties(type="worker.outcomes", message_id=str(uuid.uuid4()), delivery_mode=2)
    reports.basic_publish("orders.outcomes", "", json.dumps(batch), properties)


def handle(_: object, method: Basic.Deliver, properties: BasicProperties, body: bytes) -> None:
    tag = method.delivery_tag or 0
    headers: dict[str, Any] = dict(properties.headers or {})
    event_id: Any = headers.get("cloudEvents_id", properties.message_id)
    event_type = headers.get("cloudEvents_type", properties.type)
    if event_type not in ("order.reserved", "order.canceled"):
        channel.basic_ack(tag)
        return
    attempt = 1
    try:
        attempt += int(headers.get("retry-attempt", 0))
        if int(headers.get("event-version", 1)) > 1:
            raise ValueError("unknown version")
        event = json.loads(body)
        with store:  # one transaction; a repeated event changes nothing
            change = pack(event_id, event) if event_type == "order.reserved" else stop(event["order_id"])
        if change:  # only after the commit
            print(change)
        channel.basic_ack(tag)  # after the effect is stored
        outcome: dict[str, Any] = {"state": "done", "detail": change}
    except (sqlite3.OperationalError, ValueError, KeyError, TypeError) as error:
        outcome = fail(tag, properties, body, attempt, error)
    if has_retries and event_id:
        subject = headers.get("cloudEvents_subject", properties.correlation_id)
        report(outcome | {"event_id": event_id, "event_type": event_type, "subject": subject, "attempt": attempt})


has_retries: bool = has_retry_queues()
channel.basic_consume("shipping", handle)
print("Waiting for orders; they arrive only if the order service's setting event.types has order.reserved")
channel.start_consuming()
