"""Uses timers and posted events. The fixtures are in the folder `timers` of a release."""

from harness.basics import eventually
from harness.system import NO_WORKERS
from releases import baskets
from releases.comparison import assert_kept

SERVICES = ["order-service", "fulfillment"]
WITH_FULFILLMENT = ["--workers", "fulfillment=1"]
SETTINGS = {"SHIPPING_MANUAL": "false"}


def leave_waiting(system):
    """Leaves two reserved orders whose deadlines are waiting, and a payment that fulfillment has not handled."""
    orders = {}
    for name in ["paid", "unpaid"]:
        orders[name] = {"id": system.request("POST", "/orders", baskets.BASKET).body["order"]["id"]}
    reserved = "SELECT COUNT(*) FROM fulfillments WHERE is_reserved = 1"
    eventually("both orders are reserved", lambda: system.number("fulfillment", reserved), 2)
    eventually("both have a deadline", lambda: waiting(system), 2)
    system.orderctl("scale", "fulfillment=0")
    orders["paid"]["payment"] = pay(system, orders).body
    eventually("the outbox is empty", lambda: system.number("order-service", "SELECT COUNT(*) FROM outbox"), 0)
    return orders


def waiting(system):
    return system.number("fulfillment", "SELECT COUNT(*) FROM event_timers WHERE send_ms = due_ms")


def pay(system, orders):
    payment = {"type": "payment.completed", "subject": orders["paid"]["id"], "data": {"amount": 76.4}}
    return system.request("POST", "/events", payment, "payment")


def assert_continued(system, orders):
    """The deadlines have passed since the recording, so one order is canceled, and the payment ships the other."""

    def statuses():
        return {name: system.get(f"/orders/{order['id']}")["status"] for name, order in orders.items()}

    system.settings |= SETTINGS | {"PAYMENT_GRACE": "1s"}
    with system.up(*NO_WORKERS, *WITH_FULFILLMENT):
        eventually("the statuses", statuses, {"paid": "shipped", "unpaid": "canceled"})
        assert_kept(orders["paid"]["payment"], pay(system, orders).body)
        assert_kept({"status": "paid", "paid": 76.4}, system.get(f"/orders/{orders['paid']['id']}")["payment"])
        assert_kept({"status": "unpaid"}, system.get(f"/orders/{orders['unpaid']['id']}")["payment"])
        assert_kept([{"data": {"amount": 76.4}}], system.get("/events?type=payment.completed")["events"])
