"""The metrics, the lists of jobs and the page Load are true, and distinguish the types."""

import re
import time
import unittest

from harness.basics import eventually
from harness.fast_jobs import FastJobsTest
from harness.jobs import TYPE

OTHER, TICK = "invoice.voided", "invoice.tick"


class Numbers(FastJobsTest):
    def series(self, name, **labels):
        return self.metric(name + "".join(f'(?={{[^}}]*{key}="{value}")' for key, value in labels.items()), "invoice")

    def listed(self, *arguments):
        return [job["id"] for job in self.system.report("jobs", "list", "invoice", *arguments)]

    def test_metrics_and_lists_by_type(self):
        with self.up(events=f"{TYPE},{OTHER}", schedule=f"{TICK}=1s", delays="1h", concurrency=3):
            done = [self.job(body='{"detail": "Mail to ann@example.com"}'), self.post(OTHER, {}, "march")]
            failed = [self.job(status=500), self.post(OTHER, {"status": 500})]
            held = [self.job(hold=True), self.post(OTHER, {"hold": True})]
            delayed = [self.delay("1d"), self.delay("1d", type=OTHER)]
            message = {"properties": {"message_id": "a", "type": "invented"}, "payload": "{}", "payload_encoding": "string"}
            self.system.broker("POST", "exchanges/{}/orders.events/publish", message | {"routing_key": ""})
            self.await_held(2)
            for state, jobs in {"done": done, "retrying": failed, "running": held, "scheduled": delayed}.items():
                for kind, job in zip([TYPE, OTHER], jobs, strict=True):
                    arguments = ["--state", state, "--type", kind]
                    eventually(f"{arguments}", lambda arguments=arguments: self.listed(*arguments), [job], timeout=30)
            self.assertEqual(self.listed("--state", "done", "--subject", "march"), done[1:])
            eventually("past runs", lambda: len(self.listed("--state", "done", "--type", TICK)) > 2)
            newest = self.system.report("jobs", "list", "--state", "done", "--limit", "2")
            self.assertEqual([job["type"] for job in newest], [TICK, TICK])
            self.assertGreater(newest[0]["finished_at"], newest[1]["finished_at"])
            self.assertIn("Mail to …", self.system.orderctl("jobs", "list", "--state", "done", "--type", TYPE))

            for kind in [TYPE, OTHER]:
                counts = [self.series("worker_events_total", outcome=outcome, type=kind) for outcome in ["done", "retried"]]
                self.assertEqual([*counts, self.series("worker_handle_seconds_bucket", le=3600, type=kind)], [1, 1, 2])
            self.assertEqual(self.series("worker_events_total", outcome="unknown_type"), 1)
            self.assertNotIn("invented", self.system.get("/metrics", "invoice"))
            self.assertAlmostEqual(self.series("worker_periodic_last_success_timestamp_seconds", type=TICK), time.time(), delta=30)
            self.release.set()

    def test_the_wait_for_a_rate_limit_is_not_part_of_the_handler(self):
        with self.up(events=TYPE, rate=1, concurrency=4):
            self.enqueue([{}] * 4)
            self.await_receipts(4)
            self.assertLess(self.series("worker_handle_seconds_sum", type=TYPE), 1)

    def test_the_page_load_follows_the_backlog(self):
        def cell(label):
            row = re.search(r'(?s)"Service">invoice<.*?</tr>', self.dashboard("load"))[0]
            return re.search(rf'"{label}">([^<]*)', row)[1]

        with self.up(events=TYPE):
            self.enqueue([{"sleep": 0.1}] * 50)
            eventually("jobs run", lambda: len(self.started) > 5)
            self.assertNotEqual(cell("Events/s"), "0.0")
            for _ in range(8):
                count = len(self.started)
                self.enqueue([{"sleep": 0.1}] * 40)
                eventually("ten jobs run", lambda count=count: len(self.started) > count + 10)
                self.assertIn(cell("Time to drain"), ["not shrinking", "?"])
            eventually("a time", lambda: re.fullmatch(r"[\d.]+ s", cell("Time to drain")), timeout=40, pause=1)


if __name__ == "__main__":
    unittest.main()
