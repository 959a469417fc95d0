"""Receives the webhooks of Stripe Checkout, and posts payments and refunds to the order service.

    STRIPE_WEBHOOK_SECRET=whsec_… ORDER_SERVICE_KEY=… python3 Sources/Examples/stripe_webhooks.py

It listens on 127.0.0.1 at PORT (4242), behind your HTTPS proxy, and calls ORDER_SERVICE_URL (http://127.0.0.1:8001).
Give each Checkout Session the order's reference as its client_reference_id, and subscribe to the types in PAYMENTS and
REFUNDS, with API version 2024-10-28 or later. Stripe repeats a request until it gets a 2xx, for up to three days.

The session must charge the order's total, with shipping and tax. Set its expires_at within payment.deadline: by
default, a customer can still pay after 24 hours, when the order has long been canceled.
"""

import hmac
import json
import os
import sqlite3
import time
import urllib.error
import urllib.request
from contextlib import closing
from decimal import Decimal
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

SECRET: bytes = os.environ["STRIPE_WEBHOOK_SECRET"].encode()
ORDERS: str = os.environ.get("ORDER_SERVICE_URL", "http://127.0.0.1:8001")
PAYMENTS: set[str] = {"checkout.session.completed", "checkout.session.async_payment_succeeded"}
REFUNDS: set[str] = {"refund.created", "refund.updated"}
# https://docs.stripe.com/currencies. Unlike ISO 4217, Stripe gives ISK and UGX two decimals, and MGA none.
NO_DECIMALS: str = "bif clp djf gnf jpy kmf krw mga pyg rwf vnd vuv xaf xof xpf"
THREE_DECIMALS: str = "bhd jod kwd omr tnd"


def is_signed(body: bytes, header: str) -> bool:
    """The header has several signatures while a secret is being replaced."""
    parts = [part.partition("=")[::2] for part in header.split(",")]
    sent = dict(parts).get("t", "")
    expected = hmac.new(SECRET, sent.encode() + b"." + body, "sha256").hexdigest().encode()
    is_valid = any(name == "v1" and hmac.compare_digest(value.encode(), expected) for name, value in parts)
    return bool(SECRET) and is_valid and abs(time.time() - int(sent)) <= 300


def post(event: dict[str, Any], source: dict[str, Any], amount: int) -> str:
    """Returns the order's id. The key is the id of the session or refund, because several events can report it."""
    currency = source["currency"]
    decimals = 0 if currency in NO_DECIMALS else 3 if currency in THREE_DECIMALS else 2
    data = {"id": source["id"], "amount": str(Decimal(amount).scaleb(-decimals)), "currency": currency.upper()}
    headers = {"Content-Type": "application/json", "Idempotency-Key": source["id"]}
    if key := os.environ.get("ORDER_SERVICE_KEY"):
        headers["Authorization"] = f"Bearer {key}"
    request = urllib.request.Request(f"{ORDERS}/events", json.dumps({**event, "data": data}).encode(), headers)
    with urllib.request.urlopen(request, timeout=15) as response:
        return str(json.load(response)["event"]["subject"])


def forward(event: dict[str, Any], store: sqlite3.Connection) -> tuple[int, str]:
    """A refund names only its PaymentIntent, so the store keeps the order of each."""
    store.execute("CREATE TABLE IF NOT EXISTS payments (intent TEXT PRIMARY KEY, order_id TEXT)")
    store.execute("CREATE TABLE IF NOT EXISTS early_refunds (id TEXT PRIMARY KEY, intent TEXT, refund TEXT)")
    source = event["data"]["object"]
    intent = source.get("payment_intent")
    # With a delayed method, such as a direct debit, a session is completed days before it is paid.
    if event["type"] in PAYMENTS and source["payment_status"] in ("paid", "no_payment_required"):
        if source["amount_total"] is None:
            return 200, "The session only saves a payment method."
        payment = {"type": "payment.completed", "reference": source["client_reference_id"]}
        order = post(payment, source, source["amount_total"])
        if intent:
            store.execute("INSERT OR IGNORE INTO payments VALUES (?, ?)", (intent, order))
        for (text,) in store.execute("SELECT refund FROM early_refunds WHERE intent = ?", (intent,)).fetchall():
            refund = json.loads(text)
            post({"type": "payment.refunded", "subject": order}, refund, refund["amount"])
    elif event["type"] in REFUNDS and source["status"] == "succeeded":
        row = store.execute("SELECT order_id FROM payments WHERE intent = ?", (intent,)).fetchone()
        if row is None:
            now = time.time()
            if now - min(event.get("created", now), source.get("created", now)) < 3600:
                return 503, "The payment of this refund has not arrived."
            # It may belong to another application. If its payment still arrives, it is posted then.
            kept = json.dumps({name: source[name] for name in ("id", "amount", "currency")})
            store.execute("INSERT OR IGNORE INTO early_refunds VALUES (?, ?, ?)", (source["id"], intent, kept))
            return 200, "No order has the payment of this refund."
        post({"type": "payment.refunded", "subject": row[0]}, source, source["amount"])
    return 200, "OK"


class Handler(BaseHTTPRequestHandler):
    timeout = 30

    def do_POST(self) -> None:
        status, text = self.result()
        self.send_response(status)
        self.send_header("Content-Type", "text/plain; charset=utf-8")
        self.end_headers()
        self.wfile.write(text.encode())

    def result(self) -> tuple[int, str]:
        length = self.headers.get("Content-Length", "")
        if not length.isdecimal() or len(length) > 6:
            return 413, "Content-Length must be below 1,000,000."
        body = self.rfile.read(int(length))
        if not is_signed(body, self.headers.get("Stripe-Signature", "")):
            return 400, "Invalid or expired signature."
        try:
            with closing(sqlite3.connect("stripe-payments.db", isolation_level=None)) as store:
                return forward(json.loads(body), store)
        except urllib.error.HTTPError as error:
            # Stripe's dashboard shows the response.
            return error.code, error.read(10_000).decode(errors="replace")
        except (OSError, sqlite3.Error) as error:
            return 503, f"The outcome is unknown: {error}"


if __name__ == "__main__":
    server = ThreadingHTTPServer(("127.0.0.1", int(os.environ.get("PORT", "4242"))), Handler)
    print("Listening on port", server.server_port, flush=True)
    server.serve_forever()
