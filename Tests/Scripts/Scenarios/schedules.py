"""The entries of `endpoint.schedule`. periodic_jobs.py tests the runs that are late."""

import itertools
import json
import subprocess
import time
import unittest

from harness.basics import TIMEOUT, eventually
from harness.jobs import TYPE, JobsTest, seconds


class Schedules(JobsTest):
    def runs(self, kind="shop.tick"):
        return [seconds(call["timestamp"]) for call in self.calls(type=kind)]

    def test_three_workers_run_each_period_once_also_after_a_failure(self):
        self.system.settings["TZ"] = "Asia/Kolkata"
        schedule = "shop.tick=1s,shop.report=03:30"
        with self.handler("uvicorn"), self.up("--workers", "invoice=3", events=None, schedule=schedule):
            self.assertEqual(self.first_call(type="shop.tick")["data"], {})
            self.sql("ALTER TABLE repairs RENAME TO broken")
            eventually("a run fails", lambda: "shop.tick" in self.dead_letters("invoice"))
            self.sql("ALTER TABLE broken RENAME TO repairs")
            count = len(self.runs())
            eventually("further runs", lambda: len(self.runs()) > count + 4)
            self.assertEqual({later - earlier for earlier, later in itertools.pairwise(sorted(self.runs()))}, {1})
            [report] = [job for job in self.scheduled() if job["type"] == "shop.report"]
            self.assertIn("T22:00:00", report["due_at"])
            self.assertEqual(self.system.get("/event-types"), {"listed": [], "accepted": []})
            self.assertIn("is a periodic job", json.dumps(self.request(type="shop.tick").body))
        with self.system.up("--workers", "invoice=0", "--inventory-workers=0", "--notification-workers=0"):
            self.assertEqual(self.system.get("/event-types")["listed"], [])

    def test_runs_do_not_pile_up_while_the_handler_is_down(self):
        with self.up(schedule="shop.tick=1s", delays="1s"):
            job = self.job()
            started = time.time()
            eventually("the outage lasts", lambda: time.time() > started + 8)
            with self.handler("uvicorn"):
                self.check(job)
                call = self.first_call(type="shop.tick")
                self.assertLess(call["time"] - seconds(call["timestamp"]), 3)
            superseded = "event_receipts WHERE state = 'rejected' AND detail LIKE 'Superseded%'"
            self.assertGreaterEqual(self.count(superseded), 6)
            self.assertEqual(self.dead_letters("invoice"), "[]")

    def test_a_removed_entry_has_no_run(self):
        with self.handler("uvicorn"), self.up(schedule="shop.tick=1s,shop.report=1000d", delays="1s"):
            self.first_call(type="shop.tick")
            self.system.execute("invoice", "CREATE TABLE stored AS SELECT * FROM event_timers;")
            self.configure(delays="1s")
            self.system.orderctl("restart", "invoice")
            eventually("the run is removed", lambda: self.count("event_timers WHERE type = 'shop.report'"), 0)
            # As an old worker would, before its lease expires.
            again = "INSERT INTO event_timers SELECT * FROM stored WHERE type = 'shop.report';"
            self.system.execute("invoice", again + "DELETE FROM service_leases WHERE type LIKE 'shop.%';")
            eventually("no run is left", lambda: self.count("event_timers"), 0, timeout=30)
            self.assertEqual(self.dead_letters("invoice"), "[]")

    def test_an_invalid_entry_is_refused_with_its_reason(self):
        for schedule, error in [
            (f"{TYPE}=1h", "also in endpoint.events"),
            ("order.created=1h", "reserved"),
            ("payment.completed=1h", "reserved"),
            ("a.timer=1h", "reserved"),
            ("a=1h,a=2h", "twice"),
            *((text, "such as shop.cleanup=1h") for text in ["a", "a=60", "a=24:00", "a=0s", "a=0 3 * * *"]),
        ]:
            self.configure(schedule=schedule)
            command = [self.program, "--check-settings", f"--config-directory={self.folder}"]
            result = subprocess.run(command, capture_output=True, text=True, timeout=TIMEOUT, check=False)
            self.assertEqual(result.returncode, 78)
            self.assertIn(error, result.stderr)


if __name__ == "__main__":
    unittest.main()
