"""What the tools report about policies, stopped and retired services, and work in progress."""

import contextlib
import re
import unittest

from harness.basics import eventually, http
from harness.scenario import ShopTest


class Tools(ShopTest):
    @classmethod
    def setUpClass(cls):
        cls.start("--workers", "loyalty=1")

    @contextlib.contextmanager
    def policy(self, definition):
        self.system.broker("PUT", "policies/{}/provider", {"pattern": ".", "definition": definition, "apply-to": "queues"})
        try:
            queues = "queues/{}?columns=effective_policy_definition"
            expected = {"effective_policy_definition": definition}
            eventually("it applies", lambda: all(queue == expected for queue in self.system.broker("GET", queues)))
            yield
        finally:
            self.system.broker("DELETE", "policies/{}/provider")

    @contextlib.contextmanager
    def stopped(self, service):
        self.system.orderctl("scale", f"{service}=0")
        try:
            yield
        finally:
            self.system.orderctl("scale", f"{service}=1")

    def test_policy_of_a_provider(self):
        with self.policy({"max-length": 8_000_000, "overflow": "reject-publish"}):
            doctor = self.command("doctor")
            self.assertEqual((doctor.returncode, doctor.stdout.count("max-length")), (0, 1), doctor.stdout)
        with self.policy({"max-length": 8_000_000, "overflow": "drop-head"}):
            self.assertEqual(self.command("doctor").returncode, 1)
        with self.stopped("analytics"), self.policy({"max-length": 1, "overflow": "reject-publish"}):
            self.place()
            eventually("it is full", lambda: re.search("✗ queue analytics .*max-length", self.command("doctor").stdout))

    def test_audit_names_what_it_has_not_checked(self):
        with self.stopped("loyalty"):
            self.assertRegex(self.command("audit").stdout, "CLEAN: 0 missing, 0 double; not checked: loyalty\n$")
        columns = "id, type, key, version, subject, body, due_ms"
        self.system.execute("loyalty", f"INSERT INTO event_timers ({columns}) VALUES ('t', 'loyalty.t', 't', 1, '', '', 1)")
        self.addCleanup(self.system.execute, "loyalty", "DELETE FROM event_timers")
        self.assertRegex(self.command("audit").stdout, "; not checked: 1 due timer of loyalty .*\n$")

    def test_retired_inventory(self):
        with self.stopped("inventory"):
            self.system.orderctl("services", "retire", "inventory", "--force")
            order = self.place()
            self.assertRegex(self.command("doctor").stdout, "! inventory +is retired")
        self.system.orderctl("events", "replay", "--to", "inventory")
        self.await_status(order, "reserved")


class WorkInProgress(ShopTest):
    @classmethod
    def setUpClass(cls):
        cls.start("--workers", "fulfillment=1", SHIPPING_MANUAL="false")

    def page(self, path=""):
        return http("GET", self.system.state["dashboard"].replace("/?", f"/{path}?")).body

    def test_long_jobs(self):
        with self.system.alone("JobWorker", "jobs", ADMIN_PORT="0", WORKER_DRAIN="0s"):
            eventually("it is known", lambda: re.search(r"jobs +\S+ +1", self.command("services").stdout))
            for sku in ["sleep"] * 6:
                self.place(items=[{"sku": sku, "quantity": 600_000, "price": 0}])
            eventually("they count", lambda: re.search(r"jobs .* 6 +0\n", self.command("services").stdout))
            eventually("the dashboard has them", lambda: re.search("<b>6</b> in progress", self.page()))

    def test_retries(self):
        with self.system.alone("Examples", "payment", ADMIN_PORT="0", EXAMPLE="retry", RETRY_DELAYS="10m"):
            eventually("it is known", lambda: re.search(r"payment +\S+ +1", self.command("services").stdout))
            self.place()
            eventually("doctor has it", lambda: "retry queues: payment 1" in self.command("doctor").stdout)

    def test_service_without_a_handler(self):
        mail = {"SMTP_URL": "smtp://127.0.0.1:1", "SMTP_FROM": "shop@x.example"}
        with self.system.alone("Examples", "alerts", ADMIN_PORT="0", EXAMPLE="alert", **mail):
            eventually("the dashboard has it", lambda: 'data-step="alert' in self.page())
            page = self.page(f"orders/{self.place()}")
            self.assertRegex(page, r"(?s)alert.{0,120}no report")

    def test_erasure_and_retired_service(self):
        self.system.orderctl("scale", "fulfillment=0")
        blocked = self.command("erase", "--customer", "7")
        self.assertEqual(blocked.returncode, 69, blocked.stdout)
        self.assertNotIn("retire", blocked.stdout + blocked.stderr)
        self.assertIn("Its timers", self.system.orderctl("services", "retire", "fulfillment", "--force"))
        self.assertIn("database of fulfillment", self.system.orderctl("erase", "--customer", "7").splitlines()[-1])


if __name__ == "__main__":
    unittest.main(verbosity=2)
