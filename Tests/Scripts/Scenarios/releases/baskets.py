"""Uses baskets, statuses, cancellations and erasures. See behavior.py."""

import json

from harness.basics import eventually
from releases.behavior import normalized, summary

BASKET = {
    "customer_id": "K-9",
    "name": "Grace",
    "email": "grace@customers.example",
    "currency": "GBP",
    "shipping": 3.9,
    "tax": 1.5,
    "discount": 2,
    "metadata": {"door": "blue"},
    "items": [
        {"sku": "10", "name": "Desk Lamp", "quantity": 2, "price": 24.5},
        {"sku": "12", "quantity": 4, "price": 6},
    ],
}
# By reference.
ORDERS = {
    "reserved": BASKET,
    "canceled": BASKET,
    "rejected": BASKET | {"items": [{"sku": "10", "quantity": 1000, "price": 1}]},
    "dead": BASKET | {"items": [{"sku": "NO-SUCH", "quantity": 1, "price": 1}]},
    "erased": BASKET | {"customer_id": "K-10", "email": "lee@customers.example"},
}


def observe(system):
    system.broker("PUT", "queues/{}/tap", {"durable": True})
    system.broker("POST", "bindings/{}/e/orders.events/q/tap", {})
    responses, ids = {}, {}
    for name, order in ORDERS.items():
        responses[name] = system.request("POST", "/orders", order | {"reference": name}, name)
        ids[name] = responses[name].body["order"]["id"]
        system.await_journey(ids[name], 5 if name == "rejected" else 3)
    for name in ["canceled", "rejected"]:
        responses[f"cancel {name}"] = system.request("POST", f"/orders/{ids[name]}/cancel", {"reason": "Moved house"})
    await_idle(system)
    system.await_journey(ids["canceled"], 6)
    for path in ["/orders?reference=reserved", "/orders?status=rejected", "/orders?customer_id=K-10"]:
        responses[path] = system.request("GET", path)
    events = [entry | {"payload": json.loads(entry["payload"])} for entry in system.take_messages("tap")]
    system.broker("DELETE", "queues/{}/tap")
    commands = ["show canceled", "stock 10 --set 70", "erase --email lee@customers.example", "scale"]
    return normalized(
        {
            "responses": {name: summary(response) for name, response in responses.items()},
            "events": events,
            "commands": {command: system.report(*command.split()) for command in commands},
        }
    )


def await_idle(system):
    """Waits until the audit is clean, and only the dead letter is unfinished."""

    def audit():
        report = json.loads(system.orderctl("audit", "--json", codes=(0, 1)))
        return report["clean"], [line.split(": ")[1] for line in report["unfinished"]]

    eventually("only the dead letter is unfinished", audit, (True, ["dead"]))
    eventually("inventory has decided", lambda: len(system.get("/orders?status=accepted")["orders"]), 1)


def contents(system):
    """What a system that is restored from a backup must have."""
    return {
        "orders": system.get("/orders")["orders"],
        "stock": system.get("/stock", "inventory"),
        "totals": system.get("/stats", "analytics")["totals"],
        "dead letters": [letter["id"] for letter in system.report("dead-letters", "list", "inventory")],
    }
