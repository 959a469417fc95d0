"""What `doctor` and the dashboard report after a purge, and whether their advice repairs it."""

import time
import unittest

from harness.basics import eventually
from harness.jobs import TYPE, JobsTest

TICK, REPORT = "shop.tick", "shop.report"


class Purges(JobsTest):
    def purge(self):
        self.system.broker("DELETE", "queues/{}/invoice/contents")

    def lose(self, post):
        """Purges the jobs that the function posts, and returns them."""
        self.system.orderctl("scale", "invoice=0")
        jobs = post()
        eventually("they are published", lambda: self.system.get(f"/events/{jobs[-1]}")["state"], "published")
        self.purge()
        self.system.orderctl("scale", "invoice=1")
        return jobs

    def await_loss(self, text):
        def losses():
            return [finding for finding in self.findings("events") if text in finding["detail"]]

        return eventually(f"doctor reports: {text}", losses, pause=5)[0]

    def log_other_events(self, count):
        """They only fill the checked part of the log."""
        now = time.time_ns() // 10**6 + 1
        prefix = f"{now >> 16:08x}-{now & 0xFFFF:04x}-7000-8000-"
        rows = ",".join(f"('{prefix}{index:012}', {now}, 'page.viewed', 1, '/', '', '{{}}')" for index in range(count))
        self.system.execute(
            "order-service", f"INSERT INTO events (id, at_ms, type, version, source, subject, body) VALUES {rows};"
        )

    def test_a_loss_that_reaches_the_edge_of_the_check_is_repaired_completely(self):
        def post():
            older = [self.post("invoice.voided", {}), self.job()]
            self.log_other_events(10_000)
            return older + [self.job() for _ in range(3)]

        self.system.settings["DASHBOARD_CHECK_INTERVAL"] = "20s"
        with self.handler("uvicorn"), self.up(events=f"{TYPE},invoice.voided"):
            self.check(done := self.job())
            jobs = self.lose(post)
            finding = self.await_loss("3 events are missing")
            self.assertIn("at least 3", finding["detail"])
            eventually("the dashboard agrees", lambda: "at least 3 events" in self.dashboard(), pause=2)
            self.assertNotIn("jobs cancel", finding["remedy"])
            self.assertIn("5 events replayed", self.system.orderctl(*finding["remedy"].split()[1:]))
            for job in [done, *jobs]:
                self.check(job)

            self.lose(lambda: [self.job()])
            finding = self.await_loss("invoice: 1 event is missing")
            self.assertIn("--since", finding["remedy"])

    def test_a_later_run_ends_the_warning_about_a_purged_one(self):
        def queued():
            return {timer["id"] for timer in self.system.get("/queued-timers", "invoice")["timers"]}

        def losses():
            return [each["detail"] for each in self.findings("invoice") if "has lost" in each["detail"]]

        self.system.settings["DASHBOARD_CHECK_INTERVAL"] = "5s"
        with self.handler("uvicorn"), self.up(schedule=f"{TICK}=3s,{REPORT}=1000d", prefetch=1):
            self.first_call(type=TICK)
            self.first_call(id=(slow := self.job(sleep=100)))
            eventually("two runs are queued", lambda: len(queued()) >= 2)
            purged = queued()
            self.purge()
            self.system.orderctl("jobs", "fail", "invoice", "--id", slow)
            eventually("a later run", lambda: max(call["id"] for call in self.calls(type=TICK)) > max(purged))
            # No later run follows this one.
            self.system.execute("invoice", f"UPDATE event_timers SET send_ms = NULL WHERE type = '{REPORT}';")
            [loss] = eventually("a loss", losses)
            self.assertIn(f"lost 1 due timer: {REPORT}", loss)
            eventually("the dashboard agrees", lambda: f"lost 1 due timer: {REPORT}" in self.dashboard(), pause=2)
            self.system.orderctl("timers", "resend", "invoice")
            self.assertEqual(self.count(f"event_timers WHERE type = '{REPORT}' AND send_ms IS NULL"), 0)
            self.assertEqual(losses(), [])
            self.assertEqual(purged & {call["id"] for call in self.calls()}, set())


if __name__ == "__main__":
    unittest.main()
