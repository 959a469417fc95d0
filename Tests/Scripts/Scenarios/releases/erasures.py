"""Uses database ids and pending erasures. The fixtures are in a release's folder `erasures`."""

import json

from harness.basics import eventually
from harness.scenario import receiver
from releases import baskets
from releases.comparison import assert_kept

SERVICES = ["order-service", "inventory"]


def leave_pending(system):
    """Erases a customer while a service does not respond, and returns the order and the id of inventory's database."""
    order = system.request("POST", "/orders", baskets.BASKET).body["order"]["id"]
    system.await_journey(order, 3)
    erase(system, "http://127.0.0.1:1", codes=(69,))
    assert pending(system) == 1
    return {"order": order, "database id": system.value("inventory", "SELECT id FROM database_id")}


def erase(system, reviews, codes):
    """Repeats the command while events are in queues."""
    settings = {"OTHER_SERVICES": "reviews", "REVIEWS_URL": reviews}
    command = ["erase", "--customer", baskets.BASKET["customer_id"], "--json"]
    eventually("no event waits", lambda: json.loads(system.orderctl(*command, codes=codes, **settings))["waiting_events"], 0)


def pending(system):
    """Counts the rows that identify a person. Rows for receipts do not, and outlast an erasure if a worker is busy."""
    return system.number("order-service", "SELECT COUNT(*) FROM pending_erasures WHERE order_id NOT LIKE 'receipt %'")


def assert_continued(system, state):
    """The order has lost its address, but the service that was not reached still gets it."""
    with system.up(), receiver() as (address, posts):
        assert_kept(state["database id"], system.value("inventory", "SELECT id FROM database_id"))
        assert baskets.BASKET["email"] not in json.dumps(system.get(f"/orders/{state['order']}?personal=true"))
        assert pending(system) == 1
        erase(system, address, codes=(0,))
        assert any(baskets.BASKET["email"] in json.dumps(body) for _, body in posts), posts
        assert pending(system) == 0
