"""Sends Stripe's webhooks to the example, in front of a real order service.

usage: stripe_example.py ORDER_SERVICE_URL DIRECTORY

The service has no broker and outbox.limit=12, so its thirteenth event gets 503.
"""

import json
import sys
import time

import stripe
from harness.basics import ROOT, http, process

ORDERS, SECRET = sys.argv[1], "whsec_test"


def place(reference, currency, price):
    body = {"reference": reference, "currency": currency, "items": [{"sku": "1", "quantity": 1, "price": price}]}
    order = http("POST", f"{ORDERS}/orders", body).body["order"]["id"]
    return lambda: list(http("GET", f"{ORDERS}/orders/{order}").body["payment"].values())


def send(kind, source, secret=SECRET, age=0):
    body = json.dumps({"id": f"evt_{time.time_ns()}", "object": "event", "type": kind, "data": {"object": source}})
    header = stripe.WebhookSignature.generate_signature_header(body, secret, int(time.time()) - age) + ",v1=00"
    status = http("POST", example, body.encode(), {"Stripe-Signature": header}).status
    try:
        stripe.Webhook.construct_event(body, header, SECRET)
        assert status != 400
    except stripe.SignatureVerificationError:
        assert status == 400
    return status


def session(reference, amount, currency, status="paid"):
    ids = {"id": f"cs_{reference}", "payment_intent": f"pi_{reference}", "client_reference_id": reference}
    return {**ids, "amount_total": amount, "currency": currency, "payment_status": status}


def refund(name, amount, status="succeeded"):
    return {"id": name, "payment_intent": "pi_A", "amount": amount, "currency": "gbp", "status": status}


command = [sys.executable, ROOT / "Sources/Examples/stripe_webhooks.py"]
settings = {"STRIPE_WEBHOOK_SECRET": SECRET, "ORDER_SERVICE_URL": ORDERS, "PORT": "0"}
with process(command, r"istening.* (\d+)\n", settings, sys.argv[2]) as port:
    example = f"http://127.0.0.1:{port[1]}/"
    pounds, yen, last = place("A", "GBP", 76.9), place("B", "JPY", 1990), place("C", "EUR", 1)
    completed = "checkout.session.completed"

    assert send(completed, session("A", 7690, "gbp"), secret="whsec_other") == 400
    assert send(completed, session("A", 7690, "gbp"), age=400) == 400
    assert send("refund.created", refund("re_1", 690)) == 503
    assert send(completed, session("X", 1, "gbp")) == 422
    assert send("customer.created", {}) == 200 and pounds() == ["unpaid", 0, 0]
    for _ in range(2):
        assert send(completed, session("A", 7690, "gbp")) == 200 and pounds() == ["paid", 76.9, 0]

    assert send(completed, session("B", 1990, "jpy", "unpaid")) == 200 and yen() == ["unpaid", 0, 0]
    assert send("checkout.session.async_payment_succeeded", session("B", 1990, "jpy")) == 200
    assert yen() == ["paid", 1990, 0]

    assert send("refund.created", refund("re_2", 7000, "pending")) == 200
    for kind in ("refund.created", "refund.updated"):
        assert send(kind, refund("re_1", 690)) == 200 and pounds() == ["partial", 76.9, 6.9]
    assert send("refund.updated", refund("re_2", 7000)) == 200 and pounds() == ["refunded", 76.9, 76.9]

    # A coupon of Stripe has covered the total.
    covered = place("D", "EUR", 5)
    assert send(completed, session("D", 0, "eur", "no_payment_required") | {"payment_intent": None}) == 200
    assert covered() == ["unpaid", 0, 0]

    late = place("E", "GBP", 10)
    early = refund("re_3", 100) | {"payment_intent": "pi_E", "created": time.time() - 4000}
    assert send("refund.created", early) == 200
    assert send(completed, session("E", 1000, "gbp")) == 200 and late() == ["partial", 10, 1]
    assert send(completed, session("C", 100, "eur")) == 503 and last() == ["unpaid", 0, 0]
