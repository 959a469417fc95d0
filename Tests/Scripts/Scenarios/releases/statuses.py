"""Uses orders in each status, and payments without an amount. The fixtures are in a release's folder `statuses`."""

import contextlib
import json

from harness.basics import eventually
from harness.system import WORKERS
from releases.comparison import assert_kept

SERVICES = ["order-service", *WORKERS, "fulfillment"]
DEAD_LETTER_QUEUES = ["order-service.dead", "fulfillment.dead"]
PAYMENT_STATUSES = ["unpaid", "partial", "paid", "refund_due", "refunded"]
TRACKING = {"carrier": "Post", "tracking_number": "EP0034", "tracking_url": "https://post.example/EP0034"}
IN_STOCK = {"sku": "2", "quantity": 1, "price": 49}
OUT_OF_STOCK = {"sku": "2", "quantity": 4900, "price": 0.01}

PAID, REFUNDED = "payment.completed", "payment.refunded"
PAID_IN_FULL = (PAID, {"amount": 49})
# The payments and refunds of orders of 49 USD, by reference. With None, the event has no data.
EVENTS = {
    "unpaid": [],
    "one-cent": [(PAID, {"amount": 0.01})],
    "zero": [(PAID, {"amount": 0})],
    "paid": [PAID_IN_FULL],
    "overpaid": [(PAID, {"amount": 60})],
    "goodwill": [PAID_IN_FULL, (REFUNDED, {"amount": 5})],
    "refunded": [PAID_IN_FULL, (REFUNDED, {"amount": 49})],
    "no-data": [(PAID, None)],
    "empty-data": [(PAID, {})],
    "only-currency": [(PAID, {"currency": "USD"})],
    "other-member": [(PAID, {"amount_total": 100})],
    "other-member-with-symbol": [(PAID, {"amount_total": 100, "currency": "$"})],
    "empty-amount": [(PAID, {"amount": ""})],
    "null-amount": [(PAID, {"amount": None})],
    "unreadable": [(PAID, {"amount": "n/a"})],
    "yen": [(PAID, {"amount": 49, "currency": "JPY"})],
    "refund-without-data": [PAID_IN_FULL, (REFUNDED, None)],
    "refund-with-other-member": [PAID_IN_FULL, (REFUNDED, {"amount_refunded": 5})],
    "refund-of-other-member": [(PAID, {"amount_total": 100}), (REFUNDED, {"amount": 5})],
    "canceled-unpaid": [],
    "canceled-paid": [PAID_IN_FULL],
    "rejected-paid": [PAID_IN_FULL],
    "shipped-paid": [PAID_IN_FULL],
    "shipped-one-cent": [(PAID, {"amount": 0.01})],
    "shipped-other-member": [(PAID, {"amount_total": 100})],
}


@contextlib.contextmanager
def running(system):
    system.settings |= {"SHIPPING_MANUAL": "true", "PAYMENT_DEADLINE": "366d"}
    with system.up("--workers", "fulfillment=1"):
        yield


def leave_orders(system):
    """Leaves the orders of `EVENTS`, of which those without a status in their reference are reserved."""
    system.orderctl("stock", "2", "--set", "100")
    for reference, events in EVENTS.items():
        status, item = ("rejected", OUT_OF_STOCK) if reference.startswith("rejected") else ("reserved", IN_STOCK)
        request = {"reference": reference, "email": f"{reference}@customers.example", "items": [item]}
        order = system.request("POST", "/orders", request).body["order"]["id"]
        eventually(f"the status of {reference}", lambda order=order: system.get(f"/orders/{order}")["status"], status)
        for kind, data in events:
            event = {"type": kind, "subject": order} | ({} if data is None else {"data": data})
            assert system.request("POST", "/events", event, f"{reference}:{kind}").status == 201
        if reference.startswith("canceled"):
            assert system.request("POST", f"/orders/{order}/cancel").status == 200
        if reference.startswith("shipped"):
            assert system.request("POST", f"/orders/{order}/ship", TRACKING).status == 200
    await_idle(system)
    state = observe(system)
    assert all(state["by payment"].values()), state
    return state


def await_idle(system):
    """Waits until the audit is clean, and only dead letters are unfinished."""

    def rest():
        report = json.loads(system.orderctl("audit", "--json", codes=(0, 1)))
        unfinished = [line for line in report["unfinished"] if line.split(": ")[1] != "dead"]
        return report["clean"], unfinished + report["findings"] + report["not_judged"]

    eventually("the audit is clean", rest, (True, []))


def observe(system):
    def orders(query=""):
        return system.get(f"/orders?limit=100{query}")["orders"]

    def letters(queue):
        return sorted(letter["id"] for letter in system.report("dead-letters", "list", queue.removesuffix(".dead")))

    return {
        "orders": {order["reference"]: order for order in orders()},
        "by payment": {name: [order["reference"] for order in orders(f"&payment={name}")] for name in PAYMENT_STATUSES},
        "totals": system.get("/stats", "analytics")["totals"],
        "dead letters": {queue: letters(queue) for queue in DEAD_LETTER_QUEUES},
    }


def assert_continued(system, state):
    """Nothing has changed, although a new payment with the same data may count differently."""
    with running(system):
        await_idle(system)
        assert_kept(state, observe(system))
        assert "CLEAN" in system.orderctl("audit")
        shipped = state["orders"]["shipped-paid"]["id"]
        assert_kept(TRACKING, system.get(f"/orders/{shipped}?personal=true"))

        # The audit does compare the sums of these orders.
        system.execute("order-service", "UPDATE orders SET paid_minor = 1 WHERE reference = 'other-member';")
        assert "the payment sums are 0.01 paid" in system.orderctl("audit", codes=(1,))
