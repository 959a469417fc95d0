"""The runs of `endpoint.schedule` do not pile up, and do not starve."""

import contextlib
import itertools
import time
import unittest
import urllib.parse

from harness.basics import eventually
from harness.jobs import JobsTest, seconds

TICK = "shop.tick"
WAITING = f"event_timers WHERE type = '{TICK}'"


def due(call):
    return seconds(call["timestamp"])


def let_pass(duration):
    """For a time that is the input of a test."""
    time.sleep(duration)


class OneWorker(JobsTest):
    workers = 1

    def schedule(self, interval="1s", **settings):
        return self.up("--workers", f"invoice={self.workers}", schedule=f"{TICK}={interval}", **settings)

    def regular_runs(self, since=0):
        calls = self.calls(type=TICK)
        return [call for call in calls if call["time"] > since and call["headers"]["webhook-attempt"] == "1"]

    def check_that_it_catches_up(self, since, missed=0):
        """Each worker may begin one stale run, because it has not called the handler since that run was due."""
        eventually("a current run", lambda: [call for call in self.regular_runs(since) if due(call) > since])
        stale = [call for call in self.regular_runs(since) if due(call) < since - 1]
        self.assertLessEqual(len(stale), self.workers + missed)

    @contextlib.contextmanager
    def without_broker(self):
        def close_connections():
            """The management API lists a connection only after some seconds."""
            for connection in self.system.broker("GET", "vhosts/{}/connections"):
                with contextlib.suppress(AssertionError):
                    self.system.broker("DELETE", "connections/" + urllib.parse.quote(connection["name"]))
            return self.count(WAITING) > 8

        self.system.broker("PUT", "vhost-limits/{}/max-connections", {"value": 0})
        eventually("runs wait", close_connections, pause=1)
        yield
        self.system.broker("DELETE", "vhost-limits/{}/max-connections")

    def test_a_slow_handler_skips_periods_and_leaves_room_for_other_jobs(self):
        duration = 2.5 * self.workers
        self.plan(TICK, sleep=duration)
        with self.handler("uvicorn"), self.schedule():
            eventually("four rounds", lambda: len(self.regular_runs()) >= 4 * self.workers)
            self.assertLess(max(call["time"] - due(call) for call in self.regular_runs()), duration + 1.5)
            posted = time.time()
            self.assertLess(self.first_call(id=self.job())["time"] - posted, 2 * duration + 1.5)
            self.assertGreater(self.count("event_receipts WHERE state = 'rejected' AND detail LIKE 'Superseded%'"), 0)
            self.plan(TICK)

    def test_a_slow_handler_that_always_fails_has_all_its_retries_and_no_growing_queue(self):
        self.plan(TICK, sleep=1.5 * self.workers, status=500)
        with self.handler("uvicorn"), self.schedule(delays="1s"):
            eventually("twelve rounds", lambda: len(self.calls(type=TICK)) >= 12 * min(self.workers, 2))
            self.assertLessEqual(self.count(WAITING), 5 + 3 * self.workers)
            failed = {call["id"] for call in self.regular_runs()}
            self.plan(TICK)
            eventually("each is retried", lambda: [len(self.calls(id=run)) for run in failed], [2] * len(failed))

    def test_stale_runs_are_skipped_after_an_outage_of_the_broker(self):
        with self.handler("uvicorn"), self.schedule(delays="1s"):
            self.first_call(type=TICK)
            with self.without_broker():
                since = time.time()
            self.check_that_it_catches_up(since)

    def test_stale_runs_are_skipped_after_an_outage_of_the_handler_and_a_restart(self):
        with self.schedule(delays="8s"):
            let_pass(10)
            counts = [self.count(WAITING)]
            let_pass(10)
            self.assertLessEqual(self.count(WAITING), max(counts[0], 10) + 2)
            self.system.orderctl("scale", "invoice=0")
            let_pass(8)
            with self.handler("uvicorn"):
                since = time.time()
                self.system.orderctl("scale", f"invoice={self.workers}")
                # The first run that was missed while no worker ran has no successor that is due, so it executes, too.
                self.check_that_it_catches_up(since, missed=1)

    def test_runs_keep_executing_under_a_standing_backlog(self):
        def keep_backlog():
            while len(jobs) - len(self.calls(type="invoice.requested")) < 10 * self.workers:
                jobs.append(self.job(sleep=0.3))
            return [call for call in self.regular_runs() if call["time"] - due(call) > 2]

        jobs = []
        with self.handler("uvicorn"), self.schedule():
            eventually("three late runs", lambda: len(keep_backlog()) >= 3, timeout=60)

    def test_an_idle_service_runs_every_period_once(self):
        with self.handler("uvicorn"), self.schedule("2s"):
            since = time.time()
            eventually("five runs", lambda: len(self.regular_runs(since)) >= 5)
            times = sorted(map(due, self.regular_runs(since)))
            self.assertEqual({later - earlier for earlier, later in itertools.pairwise(times)}, {2})


class ThreeWorkers(OneWorker):
    workers = 3


class Operator(JobsTest):
    def test_extra_runs_are_not_superseded_and_a_cancellation_names_the_setting(self):
        self.plan(TICK, sleep=3)
        with self.handler("uvicorn"), self.up(schedule=f"{TICK}=1s,shop.report=1000d"):
            self.first_call(type=TICK)
            refusal = self.command("jobs", "cancel", "invoice", "--type", "shop.report", "--yes")
            self.assertIn("because the setting endpoint.schedule of invoice sets it", refusal.stderr)
            columns = "'extra', type, 'extra run 1', version, subject, body, 1, 1"
            self.system.execute(
                "invoice",
                "INSERT INTO event_timers (id, type, key, version, subject, body, due_ms, send_ms) "
                f"SELECT {columns} FROM {WAITING} LIMIT 1;",
            )
            self.first_call(id="extra")


if __name__ == "__main__":
    unittest.main()
