"""20,000 short jobs with some slow ones, while the workers, the broker and the database are killed, and are down for a while."""

import collections
import contextlib
import os
import random
import signal
import tempfile
import time
import unittest

from harness.basics import ROOT, eventually
from harness.fast_jobs import FastJobsTest
from harness.nodes import Cluster
from harness.postgresql import PostgreSQL
from harness.system import PROGRAMS, System

JOBS, WORKERS, CONCURRENCY = 20_000, 2, 2
OUTAGE = 8
SETTINGS = {"concurrency": CONCURRENCY, "delays": "1s,1s,1s,1s,1s"}
REPEATS_PER_CRASH = 64 + CONCURRENCY


class Faults(FastJobsTest):
    def new_system(self):
        cluster = self.enterContext(Cluster())
        self.node, self.database = cluster.add(1, "127.0.0.1"), None
        if os.environ.get("TEST_POSTGRES_URL"):
            self.database = PostgreSQL(self.enterContext(tempfile.TemporaryDirectory()))
            self.database.start()
            self.addCleanup(self.database.kill)
        self.node.await_start()
        broker = f"amqp://guest:guest@127.0.0.1:{cluster.amqp}/", f"http://127.0.0.1:{cluster.management}"
        return System(ROOT, PROGRAMS, None, *broker, self.database and self.database.url)

    def workers(self):
        return [each["pid"] for each in self.system.state["processes"] if "invoice" in each["name"] and each.get("pid")]

    def fail_workers(self, seconds):
        """An outage freezes all of them first."""
        victims = self.workers() if seconds else [random.choice(self.workers())]
        for number, pause in [(signal.SIGSTOP, seconds), (signal.SIGKILL, 0)]:
            for pid in victims:
                with contextlib.suppress(ProcessLookupError):
                    os.kill(pid, number)
            time.sleep(pause)
        return len(victims)

    def fail_broker(self, seconds):
        self.node.kill()
        time.sleep(seconds)
        self.node.start()
        self.node.await_start()
        return WORKERS

    def fail_database(self, seconds):
        if self.database:
            self.database.kill()
            time.sleep(seconds)
            self.database.start()
        else:
            with self.no_commits():
                time.sleep(seconds or 1)
        return 0

    def crash_with_pending_receipts(self):
        """The worst moment for a crash. The workers come back with the default prefetch."""
        with self.no_commits():
            eventually("a commit has timed out", lambda: "Database unavailable" in self.log())
            pending = len(set(self.called())) - self.count("event_receipts")
            self.assertIn(pending, range(1, WORKERS * REPEATS_PER_CRASH + 1))
            self.configure(**SETTINGS)
            for pid in self.workers():
                os.kill(pid, signal.SIGKILL)
        return WORKERS

    def test_nothing_is_lost_and_few_jobs_are_repeated(self):
        random.seed(int(os.environ.get("FAULT_SEED", "1")))
        kinds = [self.fail_workers, self.fail_broker, self.fail_database]
        faults = [(kind, seconds) for kind in kinds for seconds in [0, OUTAGE]] + [(self.fail_workers, 0)] * 4
        random.shuffle(faults)
        jobs = [{"sleep": 1.2 if random.random() < 0.001 else 0.002} for _ in range(JOBS)]
        # With the default prefetch, a worker does not hold enough jobs to exceed the limit on repeats.
        with self.up(**SETTINGS, prefetch=500):
            ids = self.backlog(jobs, WORKERS)
            eventually("jobs run", lambda: len(self.started) >= 500, pause=0.01, timeout=300)
            interrupted = self.crash_with_pending_receipts()
            for fault, seconds in faults:
                target = len(self.started) + random.randrange(500, 1500)
                eventually("jobs run", lambda target=target: len(self.started) >= target, pause=0.01, timeout=300)
                interrupted += fault(seconds)
            eventually("all have their receipts", lambda: self.count("event_receipts"), JOBS, timeout=300)
            calls = collections.Counter(self.called())
            self.assertEqual((set(calls), self.system.report("dead-letters", "list", "invoice")), (set(ids), []))
            repeats = calls.total() - JOBS
            print(f"{repeats} repeats after {len(faults) + 1} faults, which have interrupted a worker {interrupted} times")
            self.assertLessEqual(repeats, interrupted * REPEATS_PER_CRASH)


if __name__ == "__main__":
    unittest.main()
