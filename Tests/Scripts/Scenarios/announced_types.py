"""Clients can post the types that an HTTP service announces."""

import concurrent.futures
import json
import threading
import unittest

from harness.basics import eventually
from harness.jobs import TYPE, JobsTest


class Types(JobsTest):
    def test_a_type_is_added_while_orders_arrive(self):
        stop, statuses = threading.Event(), []

        def load():
            while not stop.wait(0.1) and len(statuses) < 1000:
                self.place()
                statuses.append(self.request(type="mail.send").status)

        with self.handler("uvicorn"), self.up("--workers", "invoice=2", events=TYPE, delays="1s"):
            self.start_standard_workers()
            self.assertNotIn("EVENT_TYPES", json.dumps(self.request(type="mail.send").body))
            self.configure(events=f"{TYPE},mail.send", delays="1s")
            with concurrent.futures.ThreadPoolExecutor() as pool:
                loading = pool.submit(load)
                try:
                    self.assertEqual(self.command("restart", "invoice").stderr, "")
                    self.check(job := self.post("mail.send", {}))
                finally:
                    stop.set()
                loading.result()
            self.assertEqual(statuses, sorted(statuses, reverse=True))
            eventually("all have run", lambda: len(self.calls()), statuses.count(201) + 1)
            types = self.system.get("/event-types")
            self.assertEqual((types["listed"], types["accepted"]), ([TYPE], [TYPE, "mail.send"]))
            self.assertEqual(self.findings("invoice"), [])
            self.await_clean_audit()
            self.system.execute("order-service", "ALTER TABLE services RENAME TO unreadable;")
            self.assertNotIn("does not list", self.command("doctor").stdout)
            self.system.execute("order-service", "ALTER TABLE unreadable RENAME TO services;")
            self.system.orderctl("scale", "invoice=0")
            self.post("mail.send", {})
            self.system.orderctl("services", "retire", "invoice", "--force")
            self.assertEqual(self.request(type="mail.send").status, 422)
            self.assertTrue(self.system.get(f"/events/{job}/state")["finished"])


if __name__ == "__main__":
    unittest.main()
