"""Input is accepted as common programs write it, and a mistake gets advice."""

import json
import subprocess
import unittest
import urllib.parse
import uuid

from harness.basics import ROOT, TIMEOUT, eventually, process, run
from harness.jobs import JobsTest


class Input(JobsTest):
    def test_times_and_delays(self):
        def post(**members):
            return self.system.request("POST", "/events", {"type": "invoice.requested"} | members, str(uuid.uuid4()))

        with self.up():
            for text in ["2030-01-31T10:00+01:00", "2030-01-31T10:00+01:00[Europe/Paris]", "2030-01-31 10:00:00+01"]:
                with self.subTest(text):
                    self.assertEqual(post(at=text).body.get("event", {}).get("time"), "2030-01-31T09:00:00.000Z")
            for text in ["P0Y0M3D", "PT1.5H", "9m59.5s", "-PT5S", "PT-5S"]:
                with self.subTest(text):
                    self.assertEqual(post(after=text).status, 201)
            self.assertIn("months vary in length", json.dumps(post(after="P1M").body))

    def test_a_schedule_can_be_a_map(self):
        def types():
            return sorted(job["type"] for job in self.system.report("jobs", "list", "--state", "scheduled"))

        with self.up(schedule="\n    shop.sync: 1000d\n    shop.report: 03:30"):
            eventually("both are scheduled", types, ["shop.report", "shop.sync"])
        self.configure(schedule="{shop.sync: soon}")
        command = [self.program, "--check-settings", f"--config-directory={self.folder}"]
        result = subprocess.run(command, capture_output=True, text=True, timeout=TIMEOUT, check=False)
        self.assertRegex(result.stderr, 'endpoint.schedule: must be .* not "shop.sync=soon" .line 6 ')

    def test_a_catalog_can_name_its_skus_product_number(self):
        catalog = self.folder / "catalog.csv"
        with self.up():
            self.system.orderctl("scale", "inventory=1")
            catalog.write_text("id;product_number;stock;name\n7;SW-1;5;Lamp\n")
            self.system.orderctl("stock", "--import", catalog)
            catalog.write_text("product_number,Reference,stock\nSW-1,OLD-1,9\n")
            self.system.orderctl("stock", "--import", catalog)
            self.assertEqual([self.system.report("stock", sku)[0]["stock"] for sku in ["SW-1", "OLD-1"]], [5, 9])

    def test_the_email_address_can_be_the_id_and_a_resend_does_not_change_it(self):
        (self.folder / "customers.csv").write_text("Name,Email\nAnn,ann@example.com\nGuest,guest\n")
        self.system.settings |= {
            "CUSTOMERS_FILE": self.folder / "customers.csv",
            "CUSTOMERS_COLUMNS": "customer_id=email",
            "NOTIFICATION_TRANSPORT": "file",
            "NOTIFICATION_DIRECTORY": self.folder / "mail",
        }
        with self.up():
            self.start_standard_workers()
            order = self.place(customer_id="ann@example.com")
            with self.subTest("the address"):
                [mail] = eventually("an email", lambda: list(self.folder.glob("mail/new/*")), timeout=20)
                self.assertRegex(mail.read_text(), "To: .*ann@example.com")
            result = self.command("message", "resend", order, "--to", "bob@example.com")
            self.assertIn("later messages still go to the order's address", result.stderr)

    def test_a_worker_with_the_default_url_says_where_to_start_it(self):
        """The default port may be taken, so a library redirects it to the test's broker."""
        source = ROOT / "Tests/Programs/Servers/other_amqp_port.c"
        broker = urllib.parse.urlsplit(self.system.settings["RABBITMQ_URL"])
        run("gcc", "-shared", "-fPIC", f"-DPORT={broker.port}", "-o", self.folder / "port.so", source)
        worker, line = [self.system.programs / "inventory-worker"], "ACCESS_REFUSED.*\n"
        with process(worker, line, {"LD_PRELOAD": self.folder / "port.so"}, self.folder) as match:
            self.assertIn("start it in the folder of Config/run, or set RABBITMQ_URL", match[0])
        with process(worker, line, {"RABBITMQ_URL": f"amqp://a:b@127.0.0.1:{broker.port}"}, self.folder) as match:
            self.assertNotIn("Config/run", match[0])


if __name__ == "__main__":
    unittest.main()
