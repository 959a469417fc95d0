"""Commands and files beside the normal case."""

import json
import os
import pty
import tempfile
import unittest
from pathlib import Path

from harness.basics import eventually, run
from harness.scenario import BASELINE, ShopTest, receiver
from harness.system import NO_WORKERS, System

STOPPED = {"OTHER_SERVICES": "reviews", "REVIEWS_URL": "http://127.0.0.1:1"}


class Operations(ShopTest):
    @classmethod
    def setUpClass(cls):
        cls.start()
        url, cls.posts = cls.enterClassContext(receiver())
        cls.running = STOPPED | {"REVIEWS_URL": url}

    def settled(self, **members):
        order = self.place(**members)
        self.system.await_journey(order, 3)
        return order

    def erase(self, *arguments, **settings):
        """Repeats the command while events are in queues."""

        def attempt():
            result = self.command("erase", *arguments, "--json", **settings)
            report = json.loads(result.stdout)
            return None if report["waiting_events"] else (result.returncode, report)

        return eventually("no event waits", attempt)

    def erased_customer(self):
        return [body for path, body in self.posts if path == "/erasures/customer"][-1]

    def declare(self, queue, exchange=None):
        self.system.broker("PUT", "queues/{}/" + queue, {"durable": True})
        self.addCleanup(self.system.broker, "DELETE", "queues/{}/" + queue)
        if exchange:
            self.system.broker("POST", "bindings/{}/e/" + exchange + "/q/" + queue, {})

    def findings(self, **settings):
        result = self.command("doctor", **settings)
        return result.returncode, result.stdout

    def test_doctor_while_a_worker_is_down(self):
        self.declare("reviews", "orders.events")
        self.declare("reviews.dead")
        code, text = self.findings(**STOPPED)
        self.assertIn("no response at http://127.0.0.1:1", text)
        self.assertEqual(code, 1)

    def test_queues_of_another_application(self):
        message = {"properties": {}, "payload": "an invoice", "payload_encoding": "string"}
        for queue in ["invoices", "invoices.dead"]:
            self.declare(queue)
            self.system.broker("POST", "exchanges/{}/amq.default/publish", message | {"routing_key": queue})
        code, text = self.findings()
        self.assertNotIn("invoices", text + self.system.orderctl("services"))
        self.assertEqual(code, 0, text)

    def test_erase_while_a_service_is_stopped(self):
        for arguments, email in [(["--email", "a@x.example"], "a@x.example"), (["--customer", "K-1"], "b@x.example")]:
            order = self.settled(name="Ada Byron", email=email, customer_id="K-1" if email[0] == "b" else None)
            for _ in range(2):
                code, report = self.erase(*arguments, **STOPPED)
                self.assertEqual((code, report["orders"]), (69, [order]))
                self.assertIn("reviews", report["failures"][0])
            self.assertNotIn("Ada Byron", self.system.dump("order-service"))
            self.assertNotIn(email, json.dumps(self.order(order)))
            code, report = self.erase(*arguments, **self.running)
            self.assertEqual((code, report["orders"]), (0, [order]))
            self.assertEqual([self.erased_customer()[name] for name in ["orders", "emails"]], [[order], [email]])
            self.assertNotIn(email, self.system.dump("order-service"))

    def test_erase_of_a_guest_keeps_the_shared_id(self):
        for email, customer in [("c@x.example", 0), ("d@x.example", 0), ("c@x.example", "K-2")]:
            self.settled(email=email, customer_id=customer)
        self.erase("--email", "c@x.example", **self.running)
        self.assertEqual(self.erased_customer()["customer_ids"], ["K-2"])

    def test_erase_of_events_without_a_subject(self):
        order = self.settled(email="e@x.example", customer_id="K-3")
        owners = [{"payer_email": "E@x.example"}, {"customerId": "K-3"}, {"customer": {"id": "K-3"}}]
        owners += [{"CUSTOMER_ID": "K-3"}, {"userid": "K-3"}, {"USER": {"id": "K-3"}}]
        for owner in [*owners, {"order_id": order}, {"orderId": order}]:
            self.post("parcel.scanned", owner | {"name": "Eve Owner", "page": "https://x.example/@eve.owner"})
        gift = self.settled(metadata={"payer_email": "e@x.example", "address": "1 Mill Lane"})
        self.post("parcel.scanned", {"recipient_email": "e@x.example", "name": "Gil Giver"})
        self.assertEqual(self.erase("--customer", "K-3", "--email", "e@x.example")[0], 0)
        dump = self.system.dump("order-service")
        texts = ["Eve Owner", "eve.owner", "e@x.example", "Gil Giver"]
        self.assertEqual([dump.count(text) for text in texts], [0, 0, 0, 1])
        self.assertIn("1 Mill Lane", json.dumps(self.order(gift)))

    def test_erase_counts_paid_orders(self):
        paid, shipped, _ = [self.settled(customer_id="K-4") for _ in range(3)]
        for order in [paid, shipped]:
            self.post("payment.completed", {}, order)
        self.await_status(shipped, "reserved")
        self.system.orderctl("ship", shipped)
        self.assertIn("would lose their address: 1.", self.command("erase", "--customer", "K-4", "--dry-run").stdout)
        self.assertIn("have lost their address: 1.", self.command("erase", "--customer", "K-4", "--force").stdout)

    def test_csv_on_a_terminal(self):
        order = self.settled(reference="T")
        self.system.request("POST", f"/orders/{order}/cancel", {"reason": "Lamp\x1b]0;title\x07"})
        terminal, device = pty.openpty()
        self.addCleanup(os.close, terminal)
        self.addCleanup(os.close, device)
        self.command("orders", "--csv", "--reference", "T", stdout=device)
        os.write(device, b"end")
        shown = b""
        while not shown.endswith(b"end"):
            shown += os.read(terminal, 4096)
        self.assertIn(rb"Lamp\u{1b}]0;title\u{7}", shown)
        self.assertIn("Lamp\x1b]0", self.command("orders", "--csv", "--reference", "T").stdout)

    def file(self, text):
        path = Path(self.enterContext(tempfile.TemporaryDirectory())) / "export.csv"
        path.write_text(text, encoding="utf-8")
        return path

    def imported(self, text, *flags):
        """The names and counts, or else the error."""
        result = self.command("stock", "--import", self.file(text), "--dry-run", "--json", *flags)
        if result.returncode != 0:
            return result.stderr
        return [(change["name"], change["stock"]) for change in json.loads(result.stdout)["changes"]]

    def test_file_with_a_decimal_mark_per_column(self):
        for counts, expected in [(["7.000", "0.000"], 7), (["7,000", "2500,000"], 7), (["7.000", "3,0"], 7000)]:
            self.assertEqual(self.imported("sku;name;stock\nA;a;{}\nB;b;{}\n".format(*counts))[0], ("a", expected))
        for counts in [["1.200", "5", "6"], ["1.200", "5.0", "6,0"]]:
            self.assertIn("is ambiguous", self.imported("sku;price;stock\nA;1.50;{}\nB;2;{}\nC;2;{}\n".format(*counts)))

    def test_file_with_options_in_words(self):
        rows = "handle,sku,name,stock,{}\nhat,H-1,Hat,1,S\nhat,H-2,Hat,2,L\n"
        self.assertEqual(self.imported(rows.format("variant_option_one_value")), [("Hat - S", 1), ("Hat - L", 2)])
        result = self.command("stock", "--import", self.file(rows.format("Size")), "--dry-run")
        self.assertIn("option1=", result.stderr)

    def test_file_with_white_space_in_names(self):
        text = 'sku,name,stock\nT-1,"Green tea\r\n (loose)",1\nT-2,Black\ttea,2\n'
        self.assertEqual(self.imported(text), [("Green tea (loose)", 1), ("Black tea", 2)])
        customers = self.file('customer_id,name\n1,"Bo\tLind"\n')
        run(self.system.programs / "notification-worker", "--check-settings", "--customers-file", customers)

    def test_file_with_few_bad_rows(self):
        self.assertRegex(self.imported("sku,stock\nA,2.5\nB,3\n"), r'(?s)"2\.5".*--skip-bad-rows')
        self.assertNotIn("--skip-bad-rows", self.imported("sku,stock\nA,x\nB,y\nC,3\n"))

    def test_file_with_notes_above_its_header(self):
        for notes in ["# Required; unique; short,# Optional; whole; positive", "Fill in; do not sort; keep; save"]:
            self.assertIn(
                'has "code", "units"; name columns with --columns', self.imported(f"{notes}\ncode,units\nA,1\n")
            )


class Backup(ShopTest):
    def test_backup_under_a_delivery_limit(self):
        self.start()
        order = self.place(items=[{"sku": "missing", "quantity": 1, "price": 1}])
        eventually("the dead letter", lambda: "unknown product" in self.dead_letters("inventory"))
        self.system.await_journey(order, 3)
        # An old failure without a dead letter would count as discarded.
        self.system.execute("order-service", "UPDATE journey SET at_ms = 1;")
        self.system.broker("PUT", "policies/{}/limit", {"pattern": ".*", "definition": {"delivery-limit": 0}})
        folder = Path(self.enterContext(tempfile.TemporaryDirectory())) / "backup"
        result = self.command("backup", folder)
        self.assertEqual(result.returncode, 69, result.stderr)
        self.assertIn("inventory.dead", result.stderr)
        self.system.broker("DELETE", "policies/{}/limit")
        self.assertIn("unknown product", self.dead_letters("inventory"))

        with System.current(BASELINE) as restored:
            command = [restored.programs / "orderctl", "restore", folder, "--directory", restored.directory, "--json"]
            report = json.loads(run(*command, env=restored.settings | {"PATH": os.environ["PATH"]}))
            self.assertIn("inventory.dead", report["notes"][0])
            self.assertEqual(report["messages"]["inventory"], 1)
            with restored.up(*NO_WORKERS):
                self.assertEqual(restored.get(f"/orders/{order}")["status"], "accepted")


if __name__ == "__main__":
    unittest.main()
