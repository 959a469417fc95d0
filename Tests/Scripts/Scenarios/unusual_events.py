"""Events, payments and requests beside the normal case."""

import base64
import hashlib
import json
import time
import unittest
import urllib.parse
import uuid

from harness.basics import eventually, http
from harness.scenario import ShopTest, receiver

PAID, REFUNDED, SCANNED = "payment.completed", "payment.refunded", "parcel.scanned"


class Events(ShopTest):
    @classmethod
    def setUpClass(cls):
        url, cls.posts = cls.enterClassContext(receiver())
        settings = {"ENDPOINT_URL": url, "ENDPOINT_SECRET": "whsec_" + base64.b64encode(bytes(32)).decode()}
        settings |= {"ENDPOINT_EVENTS": SCANNED, "ENDPOINT_KEEP": "warehouse.city,metadata.channel"}
        cls.start("--workers", "fulfillment=1", "--workers", "webhooks=1", SHIPPING_MANUAL="false", **settings)

    def sent(self, data):
        subject = str(uuid.uuid4())
        self.post(SCANNED, data, subject)
        return eventually("the webhook", lambda: [b["data"] for _, b in self.posts if b.get("subject") == subject])[0]

    def payment(self, order):
        return tuple(self.order(order)["payment"].values())

    def await_dead_letter(self, event, text):
        def errors():
            letters = json.loads(self.dead_letters("order-service"))
            return [letter["error"] for letter in letters if event in json.dumps(letter)]

        self.assertIn(text, eventually("the dead letter", errors)[0])

    def await_note(self, order, text):
        eventually(f"the journey says {text}", lambda: text in json.dumps(self.order(order)["journey"]))

    def test_webhook_keeps_text_that_is_no_address(self):
        whole = ["Charger 9V@1.5A", "https://cdn.example/img/cup@3x.jpg", "left-pad@1.3.0", "https://x.example/@a.bc"]
        self.assertEqual(self.sent({"texts": whole})["texts"], whole)
        link = "https://track.example/p?id=7&email={}&lang=en"
        changed = {
            link.format("ada@shop.example"): link.format("[erased]"),
            link.format("ada%40shop.example"): link.format("[erased]"),
            "https://x.example/ada@shop.example.pdf": "https://x.example/[erased].pdf",
            "Write to o'hara/x@shop.example.": "Write to [erased].",
            "a@b.cc " * 50_000: "[erased] " * 50_000,
        }
        self.assertEqual(self.sent({"texts": list(changed)})["texts"], list(changed.values()))

    def test_webhook_has_kept_members_but_no_person_under_items(self):
        items = [{"name": "Ada", "email": "a@b.example"}, {"name": "Bo", "seat": 4}, {"name": "Lamp", "quantity": 1}]
        data = {"warehouse": {"city": "Leeds", "phone": "1"}, "city": "Bath", "metadata": {"channel": "web", "a": 1}}
        expected = {
            "warehouse": {"city": "Leeds"},
            "metadata": {"channel": "web"},
            "items": [{}, {"seat": 4}, items[2]],
        }
        self.assertEqual(self.sent(data | {"items": items}), expected)

    def test_payment_through_a_users_exchange(self):
        def publish(exchange):
            order, event = self.place(), str(uuid.uuid4())
            self.system.broker("PUT", "exchanges/{}/" + exchange, {"type": "fanout", "durable": True})
            self.system.broker("POST", "bindings/{}/e/" + exchange + "/e/orders.events", {})
            attributes = {"specversion": "1.0", "id": event, "source": "/bank", "type": PAID, "subject": order}
            properties = {"message_id": event, "type": PAID, "content_type": "application/json"}
            properties["headers"] = {f"cloudEvents_{name}": value for name, value in attributes.items()}
            message = {"properties": properties, "routing_key": "", "payload": "{}", "payload_encoding": "string"}
            self.system.broker("POST", "exchanges/{}/" + exchange + "/publish", message)
            return order, event

        order, _ = publish("bank.payments")
        eventually("the payment counts", lambda: self.payment(order), ("paid", 49, 0))
        self.system.execute("order-service", "INSERT INTO services VALUES ('rewards', NULL, 0);")
        for exchange in ["loyalty", "analytics.out", "rewards.out"]:
            order, event = publish(exchange)
            self.await_dead_letter(event, "may be forged")
            self.assertEqual(self.payment(order), ("unpaid", 0, 0))

    def test_cloud_event_with_its_own_reference(self):
        def post(kind, reference):
            event = {"specversion": "1.0", "id": f"{kind}{reference}", "source": "/a", "type": kind}
            url = self.system.state["order_service"] + "/events"
            response = http(
                "POST", url, event | {"reference": reference}, {"Content-Type": "application/cloudevents+json"}
            )
            return response.status, response.body.get("event", {}).get("subject")

        order = self.place(reference="ONE")
        for _ in range(2):
            self.place(reference="TWO")
        for _ in range(2):
            self.assertEqual([post(SCANNED, text) for text in ["none", "TWO", True, "x" * 300]], [(201, "")] * 4)
            self.assertEqual(post(SCANNED, "ONE"), (201, order))
        self.assertEqual(post(PAID, "none"), (422, None))

    def test_amount_with_one_reading(self):
        cases = [("12,50", 12.5), ("$5.00", 5), ("€5.00", 0), ("1,034.45", 1034.45), ("1.034,45 USD", 1034.45)]
        cases += [({"value": "5.00", "currency": "SEK"}, 0), ({"value": "5.00", "currency_code": "usd"}, 5)]
        cases += [({"value": 4900}, 49), ({"value": 49}, 49), ("49,000", 49), ("1.234", 1.23), ("", 0), (None, 0)]
        cases += [({"centAmount": 49}, 0.49), ({"value": "49.00", "currency": "USDC"}, 0)]
        orders = [self.place() for _ in cases]
        for order, (amount, _) in zip(orders, cases):
            self.post(PAID, {"amount": amount}, order)
        self.assertEqual([(amount, self.payment(order)[1]) for order, (amount, _) in zip(orders, cases)], cases)

    def test_unreadable_payment(self):
        for amount in ["n/a", {"value": 500}, "1,034", True, [49]]:
            order = self.place()
            event = self.post(PAID, {"amount": amount}, order)
            self.assertEqual(self.payment(order), ("partial", 0, 0))
            self.await_dead_letter(event, "post the amount again")
        self.post(PAID, {"amount": 49}, order)
        self.await_status(order, "shipped")

    def waiting_order(self, *events):
        """An order that inventory gets only after these payments and refunds. With None, an event has no amount."""
        self.system.orderctl("scale", "inventory=0")
        try:
            order = self.place()
            ids = [self.post(kind, {} if amount is None else {"amount": amount}, order) for kind, amount in events]
            return order, ids
        finally:
            self.system.orderctl("scale", "inventory=1")

    def test_goodwill(self):
        order, _ = self.waiting_order((PAID, 49), (REFUNDED, 4.9))
        self.await_status(order, "shipped")
        self.assertEqual(self.payment(order), ("partial", 49, 4.9))
        half, _ = self.waiting_order((PAID, 49), (REFUNDED, 24.5))
        self.await_note(half, "Not booked: the payment is partial")

    def test_goodwill_is_no_warning(self):
        order = self.place(items=[{"sku": "unknown", "quantity": 1, "price": 49}])
        self.system.execute("order-service", f"UPDATE orders SET accepted_ms = 1 WHERE id = '{order}';")
        self.post(PAID, {"amount": 49}, order)
        for amount, count in [(4.9, 0), (20, 1)]:
            self.post(REFUNDED, {"amount": amount}, order)
            self.assertIn(f"orders_partially_paid {count}\n", self.system.get("/metrics"))

    def test_unclear_refund(self):
        for events in [[(PAID, 49), (REFUNDED, "n/a")], [(PAID, 49), (REFUNDED, -5)], [(REFUNDED, None), (PAID, 49)]]:
            order, ids = self.waiting_order(*events)
            self.assertEqual(self.payment(order), ("paid", 49, 0))
            self.await_dead_letter(ids[[kind for kind, _ in events].index(REFUNDED)], "post the amount again")
            self.await_note(order, "Not booked: the amount of a refund is unknown")
            self.assertEqual(self.order(order)["status"], "reserved")
        self.post(REFUNDED, {"amount": 1}, order)
        self.await_status(order, "shipped")

    def test_refund_of_all_after_an_unreadable_payment(self):
        order, _ = self.waiting_order((PAID, "n/a"), (REFUNDED, None), (PAID, 49))
        self.await_note(order, "Not booked: the amount of a refund is unknown")

    def test_payment_for_an_order_that_was_sent_twice(self):
        orders = [self.place(reference="TWICE") for _ in range(2)]
        self.assertEqual(self.system.request("POST", "/events", {"type": PAID, "reference": "TWICE"}, "k").status, 422)
        self.assertIn("several orders have the reference TWICE", self.command("doctor").stdout)
        self.assertEqual(self.system.request("POST", "/events", {"type": PAID, "subject": orders[0]}, "k").status, 201)
        week_ago = int(time.time() - 7 * 86_400) * 1_000
        self.system.execute("order-service", f"UPDATE ambiguous_payments SET at_ms = {week_ago};")
        self.assertNotIn("TWICE", self.command("doctor").stdout)

    def test_shipping_an_unpaid_order(self):
        order = self.place()
        self.await_status(order, "reserved")
        result = self.command("ship", order)
        self.assertEqual((result.returncode, result.stderr), (0, f"Warning: order {order} is unpaid.\n"))

    def test_floating_point_in_an_order(self):
        items = [{"sku": "2", "quantity": 3, "price": 1.1}]
        for total in [3.3000000000000003, "3.2999999999999994"]:
            self.assertEqual(self.order(self.place(items=items, total=total))["total"], 3.3)
        for total in [3.305, 3.3001]:
            self.assertEqual(self.system.request("POST", "/orders", {"items": items, "total": total}).status, 422)

    def test_white_space_in_the_name_of_an_order(self):
        self.assertEqual(self.order(self.place(name="Ida\tvan \r\n Marsh\n"))["name"], "Ida van Marsh")

    def test_page_after_dns_rebinding(self):
        key = self.system.state["key"]
        keys = f"open,operator/admin/{hashlib.sha256(key.encode()).hexdigest()}"
        url = self.enterContext(self.system.alone("order-service", "order-service", HTTP_KEYS=keys))
        port = urllib.parse.urlsplit(url).port
        foreign = {"Origin": f"http://page.example:{port}", "Host": f"page.example:{port}"}
        order = self.place()
        self.assertEqual(http("POST", f"{url}/orders/{order}/cancel", {}, foreign).status, 403)
        payment = {"type": PAID, "subject": order}
        self.assertEqual(http("POST", f"{url}/events", payment, foreign | {"Idempotency-Key": "page"}).status, 403)
        for headers in [
            {"Host": foreign["Host"]},
            {"Origin": "https://shop.example", "Host": "shop.example"},
            {"Origin": f"http://localhost:{port}"},
            {"Origin": url},
            foreign | {"Authorization": f"Bearer {key}"},
        ]:
            self.assertEqual(http("POST", f"{url}/orders/{order}/cancel", {}, headers).status, 200, headers)


if __name__ == "__main__":
    unittest.main()
