"""Compares what the shop's servers have seen with what the orders and payments require."""

import json
from collections import Counter, defaultdict

from day.programs import SERVICES


def check(orders, stock, system, servers):
    """Returns a summary, or raises AssertionError."""
    listed = {order["id"]: order for order in system.pages("/orders", "orders")}
    statuses = {key: order["status"] for key, order in listed.items()}
    assert len(statuses) == len(orders), f"{len(statuses)} orders"
    for order in orders:
        assert statuses[order.id] in expected_statuses(order, stock), f"{statuses[order.id]}: {order}"
        assert listed[order.id]["payment"] == expected_payment(order, statuses[order.id]), f"{listed[order.id]}: {order}"
    shipped = [order for order in orders if statuses[order.id] == "shipped"]
    assert set(servers.carrier_calls) == {(order.id, order.id) for order in shipped}, "the calls to the carrier differ"

    left = stock.copy()
    for line in (line for order in orders if statuses[order.id] in ("shipped", "reserved") for line in order.items):
        left[line["sku"]] -= line["quantity"]
    products = json.loads(system.orderctl("stock", "--json"))
    assert {product["sku"]: product["stock"] for product in products} == dict(left), "the stock differs"

    events = list(system.pages("/events", "events"))
    paid = set()
    for event in events:
        if event["type"] == "payment.completed":
            paid.add(event["subject"])
        assert event["type"] != "order.canceled" or event["subject"] not in paid, f"canceled after a payment: {event}"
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
        f"{dict(sorted(Counter(order['payment']['status'] for order in listed.values()).items()))}; "
        f"{len(servers.carrier_calls)} calls to the carrier with {len(shipped)} keys; {refunds} refunds as dead letters; "
        f"{emails}; {len(events)} events, {len(requests)} verified webhook requests; the audit is clean"
    )


def expected_statuses(order, stock):
    if any(stock[line["sku"]] == 0 for line in order.items):
        # On a slow machine, the deadline can pass before inventory decides.
        return ["rejected"] if order.is_paid_in_time else ["rejected", "canceled"]
    if order.payment in ("never", "late"):
        return ["canceled"] if order.total else ["shipped"]
    status = "reserved" if order.payment in ("short", "refunded") else "shipped"
    return [status] if order.is_paid_in_time else [status, "canceled"]


def expected_payment(order, status):
    if order.payment == "never":
        word = "unpaid" if order.total else "paid"
    elif order.payment == "refunded":
        word = "refunded"
    elif order.payment == "twice" or status in ("canceled", "rejected"):
        word = "refund_due"
    else:
        word = "partial" if order.payment == "short" else "paid"
    return {"status": word, "paid": float(order.paid), "refunded": float(order.refunded)}


def check_refunds(orders, statuses, events, system):
    for service in set(SERVICES) - {"fulfillment"}:
        assert not system.dead_letters(service), f"{service}: {system.dead_letters(service)}"
    letters = system.dead_letters("fulfillment")
    assert all("refund" in letter["error"] for letter in letters), letters
    ids = {letter["id"] for letter in letters}
    refunded = {event["subject"] for event in events if event["id"] in ids}
    assert refunded == {order.id for order in orders if order.payments and statuses[order.id] in ("canceled", "rejected")}, "refunds"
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
