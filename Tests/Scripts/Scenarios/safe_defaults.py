"""With nothing set but addresses, no result about money, messages, stock or access is wrong."""

import contextlib
import json
import shlex
import subprocess
import tempfile
import unittest
import uuid
from pathlib import Path

from aiosmtpd.controller import Controller
from harness.basics import ROOT, TIMEOUT, eventually, http, process
from harness.jobs import SECRET
from harness.ports import reserve
from harness.scenario import ShopTest, receiver
from harness.system import NO_WORKERS, PROGRAMS, System

SHORT = {"user_id": 7, "product_id": 12, "quantity": 1, "price": 100}


class Money(ShopTest):
    @classmethod
    def setUpClass(cls):
        url, cls.bookings = cls.enterClassContext(receiver(200, {"tracking_number": "1"}))
        cls.start("--workers=fulfillment=1", CARRIER_URL=url, CARRIER_RATE="100")

    def pay(self, data):
        order = self.place()
        self.await_status(order, "reserved")
        return order, self.post("payment.completed", data, order)

    def assert_not_booked(self, order):
        def results():
            return [step.get("detail", "") for step in self.order(order)["journey"] if step["service"] == "fulfillment"]

        eventually("the decision", lambda: any(text.startswith(("Not booked", "Reserved and paid")) for text in results()))
        self.assertIn("Not booked: the payment is partial", results())

    def await_dead_letter(self, event):
        eventually(f"{event} is a dead letter", lambda: event in self.dead_letters("order-service"), timeout=20)

    def test_only_a_full_payment_ships_an_order(self):
        for data in [{"amount": 0.01}, {"amount": 49, "currency": "JPY"}, {"amount": "n/a"}]:
            with self.subTest(data):
                order, payment = self.pay(data)
                self.assert_not_booked(order)
                if "currency" in data:
                    self.await_dead_letter(payment)
                self.post("payment.completed", {"amount": 49}, order)
                self.await_status(order, "shipped")

    def test_data_without_a_readable_amount_is_unknown(self):
        for data in [{"amount_total": 100}, {"amount": ""}, {"amount": None, "currency": "USD"}]:
            with self.subTest(data):
                order, payment = self.pay(data)
                self.assertEqual(self.order(order)["payment"]["paid"], 0)
                self.await_dead_letter(payment)
        for data in [None, {}, {"currency": "usd"}]:
            with self.subTest(data):
                order, _ = self.pay(data)
                self.assertEqual(self.order(order)["payment"]["paid"], 49)
        refund = self.post("payment.refunded", {"amount_refunded": 5}, order)
        self.assertEqual(self.order(order)["payment"], {"status": "paid", "paid": 49, "refunded": 0})
        self.await_dead_letter(refund)
        self.assertIn("other members, but no amount", str(self.order(order)["journey"]))

    def test_fulfillment_needs_a_carrier_or_a_decision(self):
        def check(*flags):
            command = [PROGRAMS / "fulfillment-worker", "--check-settings", *flags]
            return subprocess.run(command, env={}, capture_output=True, text=True, timeout=TIMEOUT, check=False)

        self.assertEqual(check().returncode, 78)
        self.assertRegex(check().stderr, r"shipping\.manual.*carrier\.url")
        for flag in ["--shipping-manual=false", "--shipping-manual=true", "--carrier-url=http://127.0.0.1:1"]:
            self.assertEqual((check(flag).returncode, "carrier.url" in check(flag).stderr), (0, False))

    def test_a_short_order_is_refused_if_it_has_an_unknown_member(self):
        refused = [
            {"currency_code": "JPY"}, {"discount_amount": 20}, {"discount": {"off": 10}}, {"reference": "WEB-1"},
            {"discount": 20, "total": 80}, {"discount": "20"}, {"shipping": 3.9}, {"tax": 19}, {"total": 80},
            {"items": [{"sku": "1", "quantity": 1, "price": 5}]}, {"curency": "EUR"}, {"shipping": {"zip": 10115}}, {"note": None},
        ]
        for members in refused:
            with self.subTest(members):
                response = self.system.request("POST", "/orders", SHORT | members)
                self.assertEqual(response.status, 422)
                self.assertEqual([error["field"] for error in response.body["errors"]], list(members))
        response = self.system.request("POST", "/orders", SHORT | {"discount": 0, "tax": "0.00", "shipping": None, "total": 100.0})
        self.assertEqual((response.status, list(response.body)), (201, ["status", "order"]))

    def test_the_repeat_of_a_stored_short_order_is_not_refused(self):
        key = str(uuid.uuid4())
        first = self.system.request("POST", "/orders", SHORT, key)
        repeat = self.system.request("POST", "/orders", SHORT | {"discount": 20, "note": "x"}, key)
        self.assertEqual((repeat.status, repeat.body["order"]), (201, first.body["order"]))


class RefusedBooking(ShopTest):
    def test_an_error_with_the_status_200_ships_nothing(self):
        url, _ = self.enterContext(receiver(200, {"success": False, "error": "Invalid postcode"}))
        self.start("--workers=fulfillment=1", CARRIER_URL=url)
        order = self.place()
        self.post("payment.completed", {}, order)
        eventually("the dead letter", lambda: "orderctl ship" in self.dead_letters("fulfillment"), timeout=20)
        self.assertIn("Invalid postcode", self.dead_letters("fulfillment"))
        self.assertEqual(self.order(order)["status"], "reserved")
        self.assertIn("is shipped", self.system.orderctl("ship", order))


class ByHand(ShopTest):
    @classmethod
    def setUpClass(cls):
        cls.start("--workers=fulfillment=1", SHIPPING_MANUAL="true", PAYMENT_DEADLINE="4s")

    def test_a_refunded_order_is_shipped_only_with_force(self):
        for refund in [{}, {"amount_refunded": 49}]:
            with self.subTest(refund):
                order = self.place()
                self.post("payment.completed", {}, order)
                self.post("payment.refunded", refund, order)
                self.await_status(order, "reserved")
                result = self.command("ship", order)
                self.assertEqual((result.returncode, self.order(order)["status"]), (1, "reserved"))
                self.assertIn("--force", result.stderr)
                self.system.orderctl("ship", order, "--force")
                self.assertIn("is shipped", self.system.orderctl("ship", order))

    def test_a_partly_paid_order_is_shipped_with_a_warning(self):
        order = self.place()
        self.post("payment.completed", {"amount": 0.01}, order)
        self.await_status(order, "reserved")
        self.assertIn("is not fully paid", self.command("ship", order).stderr)

    def test_only_a_payment_of_0_leaves_the_deadline(self):
        def pay(data):
            order = self.place()
            return order, self.post("payment.completed", data, order)

        unknown = [pay(data) for data in [{"amount": -49}, {"amount": 1e11}, {"amount": 0, "currency": "JPY"}]]
        for order, _ in [pay({"amount": amount}) for amount in [0, "0,00", {"value": "0.00"}]]:
            eventually("the cancellation", lambda order=order: self.order(order)["status"], "canceled", timeout=30)
            self.assertEqual(self.order(order)["payment"]["status"], "unpaid")
            self.post("payment.completed", {"amount": 0}, order)
            eventually("both are handled", lambda order=order: json.dumps(self.order(order)).count("of 0 changes nothing"), 2)
        for order, payment in unknown:
            eventually("the dead letter", lambda payment=payment: payment in self.dead_letters("order-service"), timeout=20)
            response = self.system.request("POST", f"/orders/{order}/cancel", {"unless": "payment.completed"})
            self.assertEqual((response.status, response.body["order_status"]), (409, "reserved"))

    def test_only_a_missed_order_gets_a_deadline_from_its_replay(self):
        self.system.orderctl("scale", "fulfillment=0")
        replayed, missed = self.place(), self.place()
        for order in [replayed, missed]:
            self.await_status(order, "reserved")
        purged = []

        def purge():
            purged.extend(self.system.take_messages("fulfillment"))
            return sum(order in message["payload"] for message in purged for order in [replayed, missed])

        eventually("both events of both orders are purged", purge, 4)
        self.system.orderctl("scale", "fulfillment=1")
        self.system.orderctl("events", "replay", "--to=fulfillment", "--order", replayed)
        eventually("it has no deadline", lambda: "gets no deadline" in json.dumps(self.order(replayed)))
        self.system.orderctl("events", "replay", "--to=fulfillment", "--missing")
        eventually("the cancellation", lambda: self.order(missed)["status"], "canceled", timeout=30)
        self.assertEqual(self.order(replayed)["status"], "reserved")


class Mailbox(list):
    async def handle_DATA(self, _server, _session, envelope):
        self.extend(envelope.rcpt_tos)
        return "250 OK"


class Messages(ShopTest):
    def setUp(self):
        self.system = self.enterContext(System.current(None))
        self.customers = self.system.directory / "customers.csv"
        self.customers.write_text(
            "customer_id,email,phone,channel\nboth,both@customers.example,+44 1632 960001,sms\nphone,,+44 1632 960002,sms\n"
        )
        self.system.settings |= {"CUSTOMERS_FILE": self.customers, "CATALOG_FILE": "sample"}

    @contextlib.contextmanager
    def mail_server(self):
        mails = Mailbox()
        server = Controller(mails, hostname="127.0.0.1", port=reserve())
        server.start()
        self.system.settings |= {"SMTP_URL": f"smtp://127.0.0.1:{server.port}", "SMTP_TLS": "none"}
        self.system.settings["NOTIFICATION_FROM"] = "shop@x.example"
        try:
            yield mails
        finally:
            server.stop()

    def result(self, order):
        def read():
            return [step for step in self.order(order)["journey"] if step["service"] == "notification"]

        [step] = eventually("the notification's result", read)
        return f"{step['state']}: {step['detail']}"

    def offers_example_orders(self):
        address, token = self.system.state["dashboard"].split("?token=")
        return "Place an order" in http("GET", address, None, {"Authorization": f"Bearer {token}"}).body

    def test_the_address_of_a_server_selects_its_transport(self):
        url, texts = self.enterContext(receiver())
        self.system.settings |= {"WEBHOOK_URL": url, "WEBHOOK_SECRET": "secret"}
        with self.mail_server() as mails, self.system.up():
            self.result(self.place(email="pat@customers.example"))
            self.result(self.place(customer_id="both"))
            self.assertEqual((mails, [body["to"] for _, body in texts]), (["pat@customers.example"], ["+44 1632 960001"]))
            self.assertFalse(self.offers_example_orders())
        self.system.settings |= {"NOTIFICATION_TRANSPORT": "log", "NOTIFICATION_SMS_TRANSPORT": "log"}
        with self.system.up():
            for order in [self.place(email="pat@customers.example"), self.place(customer_id="both")]:
                self.assertRegex(self.result(order), "^done: .*log")
            self.assertTrue(self.offers_example_orders())

    def test_a_mail_server_needs_a_sender(self):
        def check(program, **settings):
            settings |= {"SMTP_URL": "smtp://127.0.0.1:1", "EXAMPLE": "alert"}
            command = [PROGRAMS / program, "--check-settings"]
            return subprocess.run(command, env=settings, capture_output=True, text=True, timeout=TIMEOUT, check=False)

        for program, key in [("notification-worker", "notification.from"), ("Examples", "smtp.from")]:
            with self.subTest(program):
                variable = key.upper().replace(".", "_")
                for result in [check(program), check(program, **{variable: ""})]:
                    self.assertEqual(result.returncode, 78)
                    self.assertIn(f"{key}: must be set", result.stderr)
                self.assertEqual(check(program, **{variable: "shop@x.example"}).returncode, 0)
        self.assertEqual(check("notification-worker", NOTIFICATION_TRANSPORT="log").returncode, 0)

    def test_an_email_replaces_a_text_message_that_would_only_be_logged(self):
        self.system.settings["NOTIFICATION_TRANSPORT"] = "smtp"
        with self.mail_server() as mails, self.system.up():
            self.result(self.place(customer_id="both"))
            self.assertEqual(mails, ["both@customers.example"])
            self.assertRegex(self.result(self.place(customer_id="phone")), "^dead-lettered: no email address")
            self.assertRegex(self.result(self.place(phone="+44 1632 960003")), "^done: .*no email address, and text messages")

    def test_guests_in_the_customer_file_are_skipped(self):
        self.customers.write_text(self.customers.read_text() + ",guest@customers.example,,\n,other@customers.example,,\n")
        with self.system.up():
            self.assertRegex(self.result(self.place(customer_id="both")), "^done: Text message")
        self.assertEqual((self.system.directory / "up.log").read_text().count("has no id, and is skipped (2 rows)"), 1)

    def test_a_webhook_gets_other_types_only_on_request(self):
        url, posts = self.enterContext(receiver())
        self.system.settings |= {"ENDPOINT_URL": url, "ENDPOINT_SECRET": SECRET, "EVENT_TYPES": "password.reset"}
        with self.system.up(*NO_WORKERS):
            self.post("password.reset", {"token": "secret"})
            order = self.place()
            eventually("the order is posted", lambda: any(body.get("subject") == order for _, body in posts))
            self.system.orderctl("scale", "webhooks=0")
            self.assertEqual([body["type"] for _, body in posts], ["order.created"])
            self.assertNotIn("payment", self.order(order))
        with self.system.up(*NO_WORKERS, "--workers=webhooks=0"):
            self.assertNotIn("payment", self.order(order))
        self.system.settings["ENDPOINT_EVENTS"] = "all"
        with self.system.up(*NO_WORKERS):
            self.post("password.reset", {"token": "secret"})
            eventually("it is posted", lambda: [body["type"] for _, body in posts], ["order.created", "password.reset"])


class Workers(unittest.TestCase):
    def test_no_worker_takes_events_with_another_database(self):
        system = self.enterContext(System.current(None))
        system.settings.pop("DATABASE_URL", None)
        self.enterContext(system.alone("order-service", "order-service"))
        (system.directory / "invoices-worker").symlink_to(PROGRAMS / "webhooks-worker")
        endpoint = {"ENDPOINT_URL": "http://127.0.0.1:1", "ENDPOINT_SECRET": SECRET}
        programs = {
            PROGRAMS / "analytics-worker": {},
            PROGRAMS / "notification-worker": {},
            PROGRAMS / "loyalty-worker": {},
            PROGRAMS / "fulfillment-worker": {"SHIPPING_MANUAL": "true"},
            PROGRAMS / "webhooks-worker": endpoint,
            system.directory / "invoices-worker": endpoint | {"ENDPOINT_MODE": "jobs", "ENDPOINT_EVENTS": "order.created"},
        }
        for program, settings in programs.items():
            with self.subTest(program.name), contextlib.ExitStack() as stack:
                first, second = (stack.enter_context(tempfile.TemporaryDirectory()) for _ in range(2))
                environment = system.settings | settings
                stack.enter_context(process([program], "established.*worker consume", environment, first))
                refused = subprocess.run([program], env=environment, cwd=second, capture_output=True, timeout=TIMEOUT, check=False)
                self.assertEqual(refused.returncode, 78)
                self.assertIn(b"another database", refused.stderr)


class OwnCatalog(ShopTest):
    def stock(self):
        return {product["sku"]: (product["name"], product["stock"]) for product in self.system.report("stock")}

    def test_the_file_replaces_the_products_of_the_sample(self):
        self.system = self.enterContext(System.current(None))
        catalog = self.system.settings["CATALOG_FILE"] = self.system.directory / "catalog.csv"
        catalog.write_bytes((ROOT / "Tests/Support/SampleData/catalog.csv").read_bytes())
        with self.system.up():
            laptops = self.place(items=[{"sku": "1", "quantity": 12, "price": 1}])
            self.await_status(laptops, "reserved")
            self.system.orderctl("stock", "2", "--set=7")
        own = {str(sku): (f"Shelf {sku}", sku) for sku in range(2, 12)} | {"1": ("Oak Table", 2)}
        rows = "".join(f"{sku},{name},{stock}\n" for sku, (name, stock) in own.items())
        catalog.write_text(f"product_id,name,stock\n{rows}12,Stool,\n")
        expected = own | {"2": ("Mouse", 7), "12": ("Stool", 0)}
        with self.system.up():
            self.assertEqual(self.stock(), expected)
            self.await_status(self.place(items=[{"sku": "1", "quantity": 10, "price": 1}]), "rejected")
            self.system.orderctl("cancel", laptops)
            eventually("no laptop becomes a table", lambda: "No stock to return" in json.dumps(self.order(laptops)))
            eventually("the audit is clean", lambda: self.command("audit").returncode, 0)
        catalog.write_text("product_id,name,stock\n1,Pine Table,9\n")
        with self.system.up():
            self.assertEqual(self.stock(), expected)


class StockAndAccess(ShopTest):
    @classmethod
    def setUpClass(cls):
        cls.start(EVENT_TYPES="none")

    def stock_import(self, text, *flags):
        file = Path(self.enterContext(tempfile.TemporaryDirectory())) / "products.csv"
        file.write_text(text)
        return self.command("stock", "--import", file, *flags)

    def product(self, sku):
        [product] = self.system.report("stock", sku)
        return product["name"], product["stock"]

    def test_a_leading_zero_in_a_product_id_is_ambiguous(self):
        self.assertEqual(self.stock_import("product_id,name,stock\n1234.0,Lamp,5\n").returncode, 0)
        catalog = "product_id,name,stock\n01234,Bulb,9\n"
        result = self.stock_import(catalog)
        self.assertEqual(result.returncode, 1)
        self.assertIn("--columns sku=product_id", result.stderr)
        self.assertEqual(self.stock_import(catalog.replace("01", "+01")).returncode, 1)
        self.assertEqual(self.stock_import(catalog, "--columns", "sku=product_id").returncode, 0)
        self.assertEqual(self.command("submit", "--user=1", "--product=01234", "--quantity=1", "--price=1").returncode, 64)
        self.assertEqual([self.product("1234"), self.product("01234")], [("Lamp", 5), ("Bulb", 9)])

    def test_a_count_from_the_shelf_is_imported_only_on_request(self):
        self.system.orderctl("stock", "KET", "--name=Kettle", "--set=9")
        self.await_status(self.place(items=[{"sku": "KET", "quantity": 4, "price": 1}]), "reserved")
        for header in ["On hand", "Quantity On Hand", "stockOnHand"]:
            with self.subTest(header):
                self.system.orderctl("stock", "KET", "--set=5")
                catalog = f"sku,name,{header}\nKET,Kettle,10\n"
                result = self.stock_import(catalog)
                self.assertEqual((result.returncode, self.product("KET")[1]), (1, 5))
                remedies = [shlex.split(line.split("  ")[1]) for line in result.stderr.splitlines() if line.startswith("  --")]
                for flags, stock in zip(remedies, [6, 10, 10], strict=True):
                    self.assertEqual((self.stock_import(catalog, *flags).returncode, self.product("KET")[1]), (0, stock))

    def test_a_list_refuses_an_unknown_or_empty_filter(self):
        refused = [
            "/orders?email=a@b.example", "/orders?customer_id=", "/orders?reference=%20", "/orders?status", "/orders?payment=paid",
            "/events?subject=", "/events?order=1", "/delayed-events?type=", "/jobs/inventory/retrying?subject=",
        ]
        for path in refused:
            with self.subTest(path):
                self.assertEqual(self.system.request("GET", path).status, 422)
        for path in ["/orders?after=&limit=", "/events?after=&limit=", "/health/ready?_=1"]:
            self.system.get(path)
        self.assertNotIn("payment_status", self.system.orderctl("orders", "--csv", "--customer=nobody"))
        self.assertIn("event.types", self.command("orders", "--payment=paid").stderr)

    def test_a_forwarded_request_needs_a_key(self):
        def status(address, path, **headers):
            return http("GET", address + path, None, {name.replace("_", "-"): value for name, value in headers.items()}).status

        address, key = self.system.state["order_service"], f"Bearer {self.system.state['key']}"
        self.assertEqual(status(address, "/orders"), 200)
        for name in ["Forwarded", "X_Forwarded_For", "X_Forwarded_Proto", "X_Real_IP"]:
            with self.subTest(name):
                self.assertEqual(status(address, "/orders", **{name: "x"}), 401)
                self.assertEqual(status(address, "/orders", Authorization=key, **{name: "x"}), 200)
                self.assertEqual(status(address, "/health/accepting", **{name: "x"}), 200)
        for settings, expected in [({}, 401), ({"HTTP_KEYS": "none"}, 401), ({"HTTP_KEYS": "open"}, 200)]:
            with self.subTest(settings), self.system.alone("order-service", "order-service", **settings) as other:
                self.assertEqual((status(other, "/orders"), status(other, "/orders", Forwarded="x")), (200, expected))
                self.assertEqual(status(other, "/orders", Host="shop.example.com"), expected)

    def test_a_request_for_another_host_needs_a_key(self):
        address, key = self.system.state["order_service"], {"Authorization": f"Bearer {self.system.state['key']}"}
        for host in ["shop.example.com", "192.0.2.1:8001", "localhost.example.com", "127.0.0.1.example.com", "[2001:db8::1]"]:
            with self.subTest(host):
                refused = http("GET", f"{address}/orders", None, {"Host": host})
                self.assertEqual(refused.status, 401)
                self.assertIn("Host", refused.body["detail"])
                self.assertEqual(http("POST", f"{address}/events", {}, {"Host": host}).status, 401)
                self.assertEqual(http("GET", f"{address}/orders", None, key | {"Host": host}).status, 200)
                self.assertEqual(http("GET", f"{address}/health/accepting", None, {"Host": host}).status, 200)
        for host in ["localhost", "LocalHost.:9000", "shop.localhost:8001", "127.0.0.2:8001", "[::1]:8001"]:
            self.assertEqual(http("GET", f"{address}/orders", None, {"Host": host}).status, 200, host)


if __name__ == "__main__":
    unittest.main()
