"""Runs a shop's day from the checkout to the parcel, with faults, and checks the results from the outside.

usage: .build/test-python/bin/python Tests/Scripts/Scenarios/shop_day.py [--orders FILE] [--restore]

FILE has the columns of the data set Online Retail; without it, the orders are generated. Each service has two instances.
Some products are short. Payments are whole, split, doubled, short, refunded, late or missing. Each program and the broker are
killed once, and the webhook receiver is down at first. At noon, the whole system stays down past a deadline, and the provider
repeats its calls afterwards. With --restore, the afternoon runs in an empty system that was restored from a backup.
For PostgreSQL, run it through Tests/Scripts/postgresql.
"""

import argparse
import csv
import json
import random
import tempfile
import time
from collections import Counter
from contextlib import ExitStack
from dataclasses import dataclass, field
from datetime import datetime
from decimal import Decimal
from pathlib import Path

from cloudevents.core.bindings.http import to_binary_event, to_structured_event
from cloudevents.core.v1.event import CloudEvent
from day.programs import DEADLINE, GRACE, Shop, wait_for
from day.results import check
from day.servers import Servers


@dataclass
class Order:
    reference: str
    items: list = field(default_factory=list)
    payment: str = "once"
    id: str = ""
    created: float = 0
    payments: list = field(default_factory=list)
    is_paid_in_time: bool = False
    paid: Decimal = Decimal(0)
    refunded: Decimal = Decimal(0)

    @property
    def total(self):
        return sum(Decimal(str(line["price"])) * line["quantity"] for line in self.items)


def read_orders(path):
    orders = {}
    with open(path, encoding="utf-8") as file:
        for row in csv.DictReader(file):
            if not row["InvoiceNo"].startswith("C") and int(row["Quantity"]) > 0:
                line = {"sku": row["StockCode"], "quantity": int(row["Quantity"]), "price": float(row["UnitPrice"])}
                orders.setdefault(row["InvoiceNo"], Order(row["InvoiceNo"])).items.append(line)
    return list(orders.values())


def generate_orders():
    numbers = random.Random(1)
    return [
        Order(f"W-{number}", [{"sku": f"P{sku}", "quantity": numbers.randint(1, 9), "price": 2.5} for sku in skus])
        for number, skus in enumerate(numbers.sample(range(150), 3) for _ in range(50))
    ]


def plan(orders):
    """Chooses the payments, and returns the stock. A product of every eleventh order is sold out."""
    stock = Counter()
    for number, order in enumerate(orders):
        kinds = ("once", "split", "short", "late", "never", "refunded", "twice", "surplus refunded", "once", "never")
        order.payment = kinds[number % 10] if order.total else "never"
        for line in order.items:
            stock[line["sku"]] += line["quantity"]
    demand = Counter(line["sku"] for order in orders for line in order.items)
    for order in orders[::11]:
        stock[min((line["sku"] for line in order.items), key=demand.get)] = 0
    return stock


def place(system, order):
    body = {"reference": order.reference, "currency": "GBP", "email": f"{order.reference}@customers.example"}
    placed = system.post("/orders", json.dumps({**body, "items": order.items}), {"Idempotency-Key": order.reference})
    order.id, order.created = placed["order"]["id"], datetime.fromisoformat(placed["order"]["created_at"]).timestamp()


def pay(system, order):
    def report(kind, amount, encode=to_structured_event):
        """The provider repeats each call."""
        attributes = {"type": f"payment.{kind}", "source": "/bank", "id": f"{order.id}-{kind}-{len(order.payments)}"}
        attributes |= {"reference": order.reference} if order.payments else {"subject": order.id.upper()}
        message = encode(CloudEvent({**attributes, "specversion": "1.0"}, {"amount": str(amount), "currency": "GBP"}))
        (event,) = {system.post("/events", message.body.decode(), message.headers)["event"]["id"] for _ in range(2)}
        if kind == "completed":
            order.payments.append(event)
            order.paid += amount
        else:
            order.refunded += amount

    cent = Decimal("0.01")
    # The refund overtakes its payment; otherwise, the parcel could be booked in between.
    if order.payment == "refunded":
        report("refunded", order.total)
    report("completed", order.total - cent if order.payment in ("split", "short") else order.total)
    order.is_paid_in_time = time.time() < order.created + DEADLINE
    if order.payment in ("split", "twice", "surplus refunded"):
        report("completed", cent if order.payment == "split" else order.total, to_binary_event)
    if order.payment == "surplus refunded":
        report("refunded", order.total)


def pay_in_time(system, orders):
    for order in orders:
        if order.payment not in ("never", "late"):
            pay(system, order)


def sell(system, orders, faults=()):
    """Places and pays the orders, and kills the named programs in between."""
    steps = {(number + 1) * len(orders) // (len(faults) + 1): name for number, name in enumerate(faults)}
    for number, order in enumerate(orders):
        place(system, order)
        pay_in_time(system, [order])
        if number in steps:
            system.kill(steps[number])


def prepare_outage(system, orders, folder):
    """Makes a backup. Half of the orders have their payments in the queue, and the others have none yet."""
    for order in orders:
        place(system, order)
    wait_for("the deadlines are set", lambda: all(system.has_handled(order.id, "order.created") for order in orders))
    system.orderctl("scale", "fulfillment=0")
    stopped = time.time()
    pay_in_time(system, orders[::2])
    system.orderctl("backup", folder)
    return stopped


def pay_late(system, orders):
    for order in orders:
        if order.payment == "late":
            ends = ("order.canceled", "inventory.rejected")
            wait_for("an unpaid order ends", lambda o=order, ends=ends: any(system.has_handled(o.id, t) for t in ends))
            pay(system, order)


def run(options, work, stack):
    orders = read_orders(options.orders) if options.orders else generate_orders()
    stock = plan(orders)
    (work / "catalog.csv").write_text("sku,name,stock\n" + "".join(f"{s},Item {s},{n}\n" for s, n in stock.items()))
    servers = Servers(work, stack)
    settings = {**servers.settings, "CATALOG_FILE": str(work / "catalog.csv")}
    middle = len(orders) // 2
    noon = orders[middle - 6 : middle]

    servers.set_receiver_status(503)
    system = stack.enter_context(Shop(settings))
    with system.open():
        system.orderctl("scale", "inventory=0")
        sell(system, orders[:8])
        system.orderctl("scale", "inventory=2")
        wait_for("the receiver was down for longer than all retry delays", lambda: servers.receiver_outage() > 3)
        servers.set_receiver_status(200)
        services = ("inventory", "fulfillment", "notification", "webhooks", "analytics")
        sell(system, orders[8 : middle - 6], [f"{service}-worker" for service in services])
        stopped = prepare_outage(system, noon, work / "backup")
    wait_for("the deadlines have passed", lambda: time.time() > noon[-1].created + DEADLINE)
    if options.restore:
        system = stack.enter_context(Shop(settings))
        print(system.restore_backup(work / "backup"))
    with system.open():
        for order in noon[1::2]:
            wait_for("the deadline is handled", lambda o=order: not o.total or system.is_past_deadline(o.id))
            # On a slow machine, the deadline can pass before the worker stops.
            if stopped < order.created + DEADLINE:
                order.created = system.started + GRACE - DEADLINE
            pay_in_time(system, [order])
        sell(system, orders[middle:], ["order-service", "rabbitmq"])
        pay_late(system, orders)
        print(wait_for("the results are right", lambda: check(orders, stock, system, servers), timeout=240, pause=1))


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--orders")
    parser.add_argument("--restore", action="store_true")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="shop-") as work, ExitStack() as stack:
        run(options, Path(work), stack)


if __name__ == "__main__":
    main()
