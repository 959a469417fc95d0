"""Short jobs are fetched in advance and share their commits, without a change to what a job can rely on."""

import collections
import os
import signal
import unittest

from harness.basics import eventually
from harness.fast_jobs import FastJobsTest


class Rules(FastJobsTest):
    def test_one_slot_keeps_the_order_while_the_prefetch_changes(self):
        with self.up():
            ids = self.backlog([{}] * 300 + [{"hold": True}] + [{}] * 300 + [{"sleep": 0.7}] + [{}] * 300)
            self.await_held()
            eventually("jobs are prefetched", lambda: 0 < len(self.prefetched()) <= 64, timeout=10)
            self.assertRegex(self.system.orderctl("jobs", "list", "invoice"), r"invoice: \d+ jobs prefetched")
            self.assertEqual(self.service()["workers"], 1)
            self.release.set()
            self.await_receipts(len(ids))
            self.assertEqual((self.called(), self.most_running), (ids, 1))
            self.assertEqual(self.metric('worker_events_total(?={[^}]*"requeued")', "invoice"), 0)

    def test_slow_jobs_are_not_fetched_in_advance(self):
        with self.up(concurrency=2):
            self.backlog([{"sleep": 0.06}] * 70 + [{"hold": True}] * 2 + [{}] * 10)
            self.await_held(2)
            self.assertEqual((self.prefetched(), self.service()["workers"]), ([], 1))
            self.release.set()

    def test_a_worker_settles_on_one_subscription_when_its_jobs_become_slow(self):
        def subscriptions():
            consumers = self.system.broker("GET", "consumers/{}")
            return [each["prefetch_count"] for each in consumers if each["queue"]["name"] == "invoice"]

        with self.up(concurrency=4):
            self.backlog([{}] * 200 + [{"sleep": 0.1 + number % 7 / 30} for number in range(2000)])
            eventually("the jobs are slow", lambda: len(self.started) > 300)
            eventually("the broker lists the worker", subscriptions, [4], timeout=40)

    def test_an_erasure_remembers_a_job_that_has_just_started(self):
        with self.up():
            self.start_standard_workers()
            eventually("statistics", lambda: self.system.broker("GET", "queues/{}/invoice").get("messages"), 0)
            self.job(hold=True, email="ann@example.com", body='{"detail": "Sent to Ann Byron"}')
            self.await_held()
            self.command("erase", "--email", "ann@example.com")
            self.release.set()
            self.await_receipts(1)
            self.command("erase", "--email", "ann@example.com")
            self.assertEqual([each["detail"] for each in self.system.get("/receipts", "invoice")["receipts"]], ["[erased]"])

    def test_a_fixed_prefetch_stays_fixed(self):
        with self.up(prefetch=5):
            self.backlog([{}] * 200 + [{"hold": True}] + [{}] * 100)
            self.await_held()
            eventually("four wait", lambda: len(self.prefetched()), 4, timeout=10)
            self.release.set()

    def test_a_slow_job_strands_no_others_and_its_worker_counts_once(self):
        with self.up(concurrency=2):
            ids = self.backlog([{}] * 300 + [{"hold": True}] * 2 + [{}] * 40)
            self.await_held(2)
            eventually("jobs are prefetched", self.prefetched, timeout=10)
            self.system.orderctl("scale", "invoice=2")
            eventually("all others have run", lambda: self.count("event_receipts"), len(ids) - 2, timeout=20)
            self.system.orderctl("jobs", "fail", "invoice", "--id", ids[300])
            eventually("two workers are counted", lambda: self.service()["workers"], 2, timeout=20)
            self.assertNotIn("not reached", self.system.orderctl("jobs", "list", "invoice"))
            self.release.set()
            self.await_receipts(len(ids) - 1)
            self.assertEqual((sorted(self.called()), self.most_running <= 4), (sorted(ids), True))
            self.assertIn(ids[300], self.dead_letters("invoice"))

    def test_a_canceled_job_that_was_prefetched_makes_no_call(self):
        with self.up():
            ids = self.backlog([{}] * 200 + [{"hold": True}] + [{}] * 10)
            self.await_held()
            eventually("it is prefetched", lambda: ids[201] in self.prefetched(), timeout=10)
            self.system.orderctl("jobs", "cancel", "invoice", "--id", ids[201], "--yes")
            self.release.set()
            self.await_receipts(len(ids))
            self.assertEqual(self.called(), ids[:201] + ids[202:])

    def test_a_second_delivery_makes_no_call(self):
        with self.up(concurrency=4):
            self.system.orderctl("scale", "invoice=0")
            ids = self.enqueue([{}] * 100)
            for message in self.system.take_messages("invoice"):
                for _ in range(3):
                    self.system.broker("POST", "exchanges/{}/amq.default/publish", message | {"routing_key": "invoice"})
            self.system.orderctl("scale", "invoice=1")
            eventually("all are acked", lambda: self.metric('worker_events_total(?={[^}]*"done")', "invoice"), 300)
            self.assertEqual(sorted(self.called()), sorted(ids))

    def test_a_stop_stores_the_receipts_of_all_calls(self):
        with self.up():
            ids = self.backlog([{"sleep": 0.002}] * 1000)
            eventually("jobs run", lambda: len(self.started) > 100, pause=0.01)
            self.system.orderctl("scale", "invoice=0")
            self.assertEqual(self.count("event_receipts"), len(self.started))
            self.system.orderctl("scale", "invoice=1")
            self.await_receipts(len(ids))
            self.assertEqual(sorted(self.called()), sorted(ids))

    def test_no_job_is_acked_before_its_receipt_and_a_crash_repeats_few(self):
        with self.up(prefetch=500):
            ids = self.backlog([{}] * 100 + [{"hold": True}] + [{}] * 300)
            self.await_held()
            self.await_receipts(100)
            with self.no_commits():
                self.release.set()
                # The limit may not be reached: once per second, a call waits to store the circuit breaker's state.
                eventually("calls continue without receipts", lambda: len(self.started) > 101)
                eventually("a commit has timed out", lambda: "Database unavailable" in self.log())
                self.assertLessEqual(len(self.started), 100 + 65)
                self.assertEqual(self.metric('worker_events_total(?={[^}]*"done")', "invoice"), 100)
                os.kill(self.worker_pid(), signal.SIGKILL)
            self.await_receipts(len(ids))
            repeats = collections.Counter(self.called()) - collections.Counter(ids)
            # PostgreSQL can still complete the commit that was waiting for the lock.
            self.assertEqual(set(repeats) - set(ids[100:165]), set())


class Responses(FastJobsTest):
    def test_an_error_with_the_status_200_fails_unless_strict_is_off(self):
        bodies = ["<html>Fatal error</html>", '{"error": "no such invoice"}']
        with self.up():
            for job in [self.job(body=body) for body in bodies]:
                eventually("it has failed", lambda job=job: self.state(job), "dead-lettered", timeout=20)
        with self.up(strict="false"):
            for job in [self.job(body=body) for body in bodies]:
                eventually("it is done", lambda job=job: self.state(job), "done", timeout=20)
            self.assertNotIn("endpoint.strict", self.log())
        with self.up(mode="webhooks"):
            self.assertNotIn("endpoint.strict", self.log())

    def test_the_last_attempt_has_a_header(self):
        with self.up(delays="10ms,10ms"):
            job = self.job(status=500)
            eventually("it has failed", lambda: self.state(job), "dead-lettered")
            self.assertEqual([job.get("webhook-last-attempt") for job in self.started], [None, None, "true"])


if __name__ == "__main__":
    unittest.main()
