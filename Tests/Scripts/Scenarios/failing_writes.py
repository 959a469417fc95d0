"""The worker of an HTTP service reports a database that can be read, but not written."""

import contextlib
import sqlite3
import unittest

from harness.basics import TIMEOUT, eventually
from harness.jobs import JobsTest


class FailingWrites(JobsTest):
    @contextlib.contextmanager
    def write_lock(self):
        with contextlib.closing(sqlite3.connect(self.system.directory / "invoice.db", timeout=TIMEOUT)) as database:
            database.execute("BEGIN IMMEDIATE")
            yield

    def await_state(self, status, gauge):
        """The alert CircuitOpen reads that gauge."""
        eventually("the readiness", lambda: self.readiness().status, status, timeout=40)
        self.assertEqual(self.readiness().body["checks"]["database"] == "ok", status == 200)
        self.assertIn(f'circuit_breaker_open{{transport="database"}} {gauge}', self.system.get("/metrics", "invoice"))

    def test_receipts_cannot_be_stored(self):
        with self.handler("uvicorn"), self.up(concurrency=2):
            self.check(self.job())
            with self.write_lock():
                jobs = [self.job()]
                self.await_state(503, 1)
                # Its receipt can be read, which must not end the outage.
                jobs.append(self.job())
                self.first_call(id=jobs[1])
                self.await_state(503, 1)
            for job in jobs:
                self.check(job)
            self.await_state(200, 0)

    def test_timers_cannot_be_sent(self):
        with self.handler("uvicorn"), self.up():
            self.check(self.job(body={"timers": [{"key": "a", "after": "5s"}]}))
            with self.write_lock():
                self.await_state(503, 1)
            self.await_receipts(2)
            self.await_state(200, 0)


if __name__ == "__main__":
    unittest.main()
