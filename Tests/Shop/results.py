"""Compares what the shop's servers have seen with what the orders and payments require."""

import json
from collections import Counter, defaultdict

from system import SERVICES


def check(orders, stock, system, servers):
    """Returns a summary, or raises AssertionError."""
    statuses = {order["id"]: order["status"] for order in system.pages("/orders", "orders")}
    assert len(statuses) == len(orders), f"{len(statuses)} orders"
    for order in orders:
        assert statuses[order.id] in expected_statuses(order, stock), f"{statuses[order.id]}: {order}"
    shipped = [order for order in orders if statuses[order.id] == "shipped"]
    assert set(servers.carrier_calls) == {(order.id, order.id) for order in shipped}, "the calls to the carrier differ"

    left = stock.copy()
    for line in (line for order in shipped for line in order.items):
        left[line["sku"]] -= line["quantity"]
    products = json.loads(system.orderctl("stock", "--json"))
    assert {product["sku"]: product["stock"] for product in products} == dict(left), "the stock differs"

    events = list(system.pages("/events", "events"))
    refunds = check_refunds(orders, statuses, events, system)
    emails = check_emails(orders, statuses, servers.emails())
    requests = servers.log("endpoint_server")
    assert all(request["verified"] for request in requests), "a webhook has an invalid signature"
    delivered = {request["id"] for request in requests if request["status"] == 200}
    assert delivered >= {event["id"] for event in events}, "a webhook is missing"
    assert not any("@customers.example" in request["body"] for request in requests), "a webhook has an address"

    audit = json.loads(system.orderctl("audit", "--json"))
    assert audit["clean"] and not audit["not_judged"], audit
    return (
        f"OK: {len(orders)} orders, {dict(sorted(Counter(statuses.values()).items()))}; "
        f"{len(servers.carrier_calls)} calls to the carrier with {len(shipped)} keys; {refunds} refunds as dead letters; "
        f"{emails}; {len(events)} events, {len(requests)} verified webhook requests; the audit is clean"
    )


def expected_statuses(order, stock):
    if any(stock[line["sku"]] == 0 for line in order.items):
        # On a slow machine, the deadline can pass before inventory decides.
        return ["rejected"] if order.is_paid_in_time else ["rejected", "canceled"]
    if order.payment in ("never", "late"):
        return ["canceled"]
    return ["shipped"] if order.is_paid_in_time else ["shipped", "canceled"]


def check_refunds(orders, statuses, events, system):
    for service in set(SERVICES) - {"fulfillment"}:
        assert not system.dead_letters(service), f"{service}: {system.dead_letters(service)}"
    letters = system.dead_letters("fulfillment")
    assert all("refund" in letter["error"] for letter in letters), letters
    ids = {letter["id"] for letter in letters}
    refunded = {event["subject"] for event in events if event["id"] in ids}
    assert refunded == {order.id for order in orders if order.payments and statuses[order.id] != "shipped"}, "refunds"
    assert ids >= {order.payments[0] for order in orders if order.payment == "late"}, "a late payment is no dead letter"
    return len(ids)


def check_emails(orders, statuses, emails):
    """After a crash or a restore, an email can be repeated, but only with the same Message-ID."""
    subjects = defaultdict(dict)
    for message in emails:
        subjects[message["To"].addresses[0].username][message["Message-ID"]] = message["Subject"]
    for order in orders:
        words = ("Confirmation", "shipped", "canceled", "could not")
        confirmed, shipped, canceled, rejected = (sum(w in s for s in subjects[order.reference].values()) for w in words)
        status, found = statuses[order.id], f"{order.reference}, {statuses[order.id]}: {subjects[order.reference]}"
        assert confirmed <= (status != "rejected") and shipped == (status == "shipped"), found
        assert rejected == (status == "rejected") or status == "canceled", found
        assert canceled + rejected <= (status != "shipped"), found
    return f"{len(emails)} emails, {len(emails) - sum(map(len, subjects.values()))} of them repeats"
