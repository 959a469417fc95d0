"""Uses payments and service records. The fixtures are in a release's folder `payments`."""

from harness.basics import eventually
from harness.system import NO_WORKERS
from releases import baskets
from releases.comparison import assert_kept

SETTINGS = {"EVENT_TYPES": "payment.completed,payment.refunded"}
# By the status that they give an order of 76.40. A negative amount is a refund.
AMOUNTS = {"unpaid": [], "partial": [50], "paid": [50, 26.4], "refunded": [76.4, -76.4]}


def leave_paid(system):
    """Leaves an order in each status of payment, and returns what the order service reports."""
    orders = {}
    for status, amounts in AMOUNTS.items():
        orders[status] = system.request("POST", "/orders", baskets.BASKET).body["order"]["id"]
        for amount in amounts:
            pay(system, orders[status], amount)
    eventually("each worker has announced its service", lambda: len(system.get("/services")["services"]), 4)
    eventually("all are reserved", lambda: len(system.get("/orders?status=reserved")["orders"]), len(orders))
    state = {"orders": orders, **observe(system, orders)}
    assert [payment["status"] for payment in state["payments"].values()] == list(AMOUNTS), state
    return state


def pay(system, order, amount):
    kind = "payment.completed" if amount > 0 else "payment.refunded"
    event = {"type": kind, "subject": order, "data": {"amount": abs(amount)}}
    assert system.request("POST", "/events", event, f"{order}:{amount}").status < 300


def observe(system, orders):
    return {
        "payments": {status: system.get(f"/orders/{order}")["payment"] for status, order in orders.items()},
        "services": {service["name"]: service["record"]["types"] for service in system.get("/services")["services"]},
    }


def assert_continued(system, state):
    """No worker runs, so the records are the stored ones. A repeated payment does not count, and a new one does."""
    system.settings |= SETTINGS
    with system.up(*NO_WORKERS):
        partial = state["orders"]["partial"]
        pay(system, partial, 50)
        assert_kept(state, {"orders": state["orders"], **observe(system, state["orders"])})
        pay(system, partial, 26.4)
        assert_kept({"status": "paid", "paid": 76.4}, system.get(f"/orders/{partial}")["payment"])
