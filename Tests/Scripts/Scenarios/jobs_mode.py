"""`endpoint.mode: jobs` for a linked service `invoice`."""

import concurrent.futures
import itertools
import json
import os
import random
import signal
import socket
import subprocess
import time
import unittest

from harness.basics import TIMEOUT, eventually, http
from harness.jobs import JobsTest
from harness.system import System


class Responses(JobsTest):
    def test_each_response_alone_and_amid_good_jobs(self):
        dead, large = "dead-lettered", {"key": "a", "after": "1d", "data": "x" * (256 << 10)}
        cases = [
            ({"status": 202, "text": ""}, "done", 1),
            ({"body": {"detail": "Sent to ann@example.com"}, "size": 1 << 20}, "done", 1, "Sent to …"),
            ({"text": "{", "size": 2 << 20, "headers": {"Content-Type": "text/html"}}, dead, 1, "1 MiB"),
            ({"status": 422, "body": {"detail": "no tax code"}}, dead, 1, "422: no tax code"),
            *(({"status": status}, dead, 2, f"returned {status}") for status in [307, 400, 429, 500, 503]),
            ({"sleep": 4}, dead, 2, "endpoint.timeout"),
            ({"raw": ""}, dead, 2),
            ({"raw": "HTTP/1.1 200 OK\r\n"}, dead, 2),
            ({"raw": "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n{}"}, dead, 2),
            ({"text": "{"}, dead, 1, "not JSON"),
            ({"size": (1 << 20) + 1}, dead, 1, "1 MiB"),
            ({"body": {"timers": [{"key": "b", "after": "1d"}, large]}}, dead, 1, "timers[1].data"),
        ]
        with self.handler("gunicorn"), self.up(delays="100ms", timeout="3s"):
            for plan, *expected in cases:
                self.check(self.job(**plan), *expected)
            for job, good, expected in [(self.job(**plan), self.job(), expected) for plan, *expected in cases]:
                self.check(job, *expected)
                self.check(good)
            self.assertEqual(self.count("event_timers"), 0)
            self.assertEqual(self.first_call()["headers"]["accept"], "application/json")

    def test_retry_after_only_lengthens_a_delay(self):
        with self.handler("uvicorn"), self.up(delays="1s,3s"):
            jobs = [self.job(status=500, headers={"Retry-After": seconds}) for seconds in ["1", "3600"]]
            for job, delays in zip(jobs, [[1, 3], [3, 3]]):
                self.check(job, "dead-lettered", 3)
                for (earlier, later), delay in zip(itertools.pairwise(self.calls(id=job)), delays):
                    self.assertGreater(later["time"] - earlier["time"], delay - 0.1)

    def test_without_retries_each_job_has_one_call_on_a_sound_connection(self):
        with self.handler("uvicorn"), self.up(headers="accept=text/plain"):
            self.job(sleep=2)
            for bad, good in [(self.job(**{"raise": True}), self.job()) for _ in range(10)]:
                self.check(bad, "dead-lettered", 1, "500")
                self.check(good)
            time.sleep(1.2)  # The connection becomes too old.
            self.check(self.job())
            self.assertNotEqual(*[call["port"] for call in self.calls()[-2:]])
            self.assertEqual(self.first_call()["headers"]["accept"], "text/plain")
            self.job(count="Ann")
            eventually("FastAPI's error", lambda: "body.data.count: Input should" in self.dead_letters("invoice"))


class SlowJobs(JobsTest):
    def test_twenty_orders_give_twenty_invoices(self):
        with self.handler("gunicorn"), self.up(concurrency=2):
            plan = {"sleep": 5, "body": {"detail": "Invoice for $subject"}}
            orders = [self.place(metadata=plan) for _ in range(20)]
            eventually("two run", lambda: len(self.system.get("/live-jobs/running", "invoice")["jobs"]), 2)
            self.await_receipts(20)
            self.assertCountEqual([call["subject"] for call in self.calls()], orders)
            self.assertIn(f"Invoice for {orders[0]}", json.dumps(self.order(orders[0])["journey"]))

    def test_a_job_runs_once_across_a_restart(self):
        with self.handler("uvicorn"), self.up():
            job = self.job(sleep=90)
            self.first_call()
            self.system.orderctl("restart", "invoice")
            self.check(job)

    def test_fail_lets_the_next_job_start(self):
        with self.handler("uvicorn"), self.up():
            hung, following = self.job(sleep=280), self.job()
            self.first_call()
            self.assertEqual(self.system.get("/live-jobs/running?prefetched=true", "invoice")["prefetched"], [])
            self.system.orderctl("jobs", "fail", "invoice", "--id", hung)
            self.check(hung, "dead-lettered", 1, "stopped by an operator")
            self.check(following)

    def replay(self, *durations):
        for seconds in durations:
            job = self.post("invoice.requested", {"status": 422, "repaired": {"status": 200, "sleep": seconds}})
            self.check(job, "dead-lettered")
            self.sql("INSERT INTO repairs VALUES (?)", job)
        self.first_call(id=self.job(sleep=durations[0]))
        return self.command("dead-letters", "replay", "invoice", "--rate=10")

    def test_a_stepped_replay_waits_for_the_job_ahead_and_for_its_own(self):
        with self.handler("uvicorn"), self.up():
            replay = self.replay(25, 0)
            self.assertEqual(replay.stdout, "2 of 2 replayed.\n", replay.stderr)
            self.assertRegex(replay.stderr, r"(?s)running other jobs.*still running")
            self.assertEqual(self.count("event_receipts"), 3)

    def test_a_replayed_webhook_waits_for_a_connection_and_is_still_a_trial(self):
        self.system.settings["EVENT_TYPES"] = "invoice.requested"
        with self.handler("uvicorn"), self.up(mode="webhooks", concurrency=16, timeout="60s"):
            for job in [self.job(status=422) for _ in range(2)]:
                eventually("a dead letter", lambda job=job: self.system.get(f"/events/{job}/state")["finished"])
            for _ in range(8):
                self.first_call(id=self.job(sleep=30))
            replay = self.command("dead-letters", "replay", "invoice", "--rate=10")
            self.assertRegex(replay.stderr, r"(?s)running other jobs.*1 of 1 failed again")

    def test_stop_ends_the_wait_of_a_replay(self):
        with self.up(), self.handler("uvicorn"), concurrent.futures.ThreadPoolExecutor() as pool:
            replay = pool.submit(self.replay, 280, 0)
            select = "SELECT MAX(id) FROM replays WHERE note LIKE 'waiting up to 20m%'"
            waiting = eventually("the replay waits", lambda: self.system.value("dashboard", select))
            dashboard, token = self.system.state["dashboard"].split("?token=")
            http("POST", f"{dashboard}replays/{waiting}/stop", b"", {"Authorization": f"Bearer {token}"})
            self.assertIn("stopped by", replay.result(30).stderr)


class Timers(JobsTest):
    def timer(self, key):
        return self.system.value("invoice", f"SELECT id FROM event_timers WHERE key = '{key}'")

    def test_tools(self):
        data = {"invoice": 7, "name": "Ann"}
        timers = [{"key": key, "after": "3d", "data": data} for key in ["run", "cancel", "keep"]]
        with self.handler("uvicorn"):
            with self.up():
                self.system.orderctl("scale", "inventory=1", "notification=1", "analytics=1")
                order = self.place(email="ann@example.com", metadata={"body": {"timers": timers}})
                self.await_receipts(1)
                run, cancel, keep = (self.timer(timer["key"]) for timer in timers)
                self.assertRegex(self.system.orderctl("jobs", "list", "invoice"), f"{run} +invoice.timer +{order}")
                self.system.orderctl("jobs", "run", "invoice", "--id", run)
                self.first_call(id=run, type="invoice.timer", key="run", subject=order, data=data)
                self.system.orderctl("jobs", "cancel", "invoice", "--id", cancel, "--yes")
                eventually("one timer is left", lambda: self.count("event_timers"), 1)
                self.system.orderctl("backup", self.folder / "backup", PATH=os.environ["PATH"])
            self.system = self.enterContext(System.current(None))
            self.system.restore_backup(self.folder / "backup")
            with self.up():
                self.system.orderctl("scale", "inventory=1", "notification=1", "analytics=1")
                eventually("the audit passes", lambda: self.system.orderctl("audit"), ignoring=AssertionError)
                self.system.orderctl("erase", "--email", "ann@example.com")
                self.system.orderctl("jobs", "run", "invoice", "--id", keep)
                erased = self.first_call(id=keep, key="keep")["data"]
                self.assertEqual(erased, {"invoice": 7, "name": "[erased]", "erased": True})
                self.assertEqual(len(self.calls()), 3)

    def test_keys(self):
        with self.handler("uvicorn"), self.up(delays="100ms"):
            keys = [str(number) for number in range(1000)]
            self.check(self.job(body={"timers": [{"key": key, "after": "1d"} for key in keys]}))
            self.assertEqual(self.count("event_timers"), 1000)
            again = {"body": {"timers": [{"key": "0", "after": "0s"}]}}
            failing = {"status": 500, "repaired": {"status": 200}}
            timers = [{"key": "0", "after": "0s", "data": again}, {"key": "1", "after": "0s", "data": failing}]
            self.check(self.job(body={"timers": timers, "cancel_timers": [*keys[1:], "unknown"]}))
            self.assertNotIn("subject", self.first_call(key="0", data={}))
            eventually("a dead letter", lambda: "invoice.timer" in self.dead_letters("invoice"))
            self.sql("INSERT INTO repairs VALUES (?)", self.first_call(key="1")["id"])
            self.system.orderctl("dead-letters", "replay", "invoice")
            self.await_receipts(5)
            self.assertEqual((len(self.calls(key="1")), self.count("event_timers")), (3, 0))

    def test_a_backlog_does_not_starve_a_timer(self):
        with self.up(), self.handler("uvicorn"):
            self.job(body={"timers": [{"key": "a", "after": "2s"}]})
            # The jobs arrive faster than they end.
            eventually("the timer runs", lambda: self.job(sleep=1) and self.calls(key="a"), pause=0.5, timeout=30)


class Faults(JobsTest):
    def test_a_closed_port_uses_no_attempt(self):
        with self.up(delays="100ms", concurrency=2):
            jobs = [self.job(sleep=8) for _ in range(2)]
            eventually("the breaker opens", lambda: self.readiness().status, 503)
            time.sleep(5)  # Longer than all retries.
            with self.handler("uvicorn"):
                eventually("both run", lambda: len(self.calls()), 2)
                self.assertEqual((self.readiness().status, self.count("event_receipts")), (200, 0))
                for job in jobs:
                    self.check(job)

    def test_dropped_packets_use_no_attempt(self):
        address = ("127.0.0.1", self.port)
        with self.up():
            # Linux drops further handshakes while the backlog is full.
            with socket.create_server(address, backlog=0), socket.create_connection(address):
                job = self.job()
                eventually("the timeout", lambda: "timed out" in json.dumps(self.readiness().body), timeout=30)
            with self.handler("gunicorn"):
                self.check(job)

    def await_new_call(self):
        before = len(self.calls())
        eventually("a further call", lambda: len(self.calls()) > before)
        time.sleep(random.random())

    def test_random_kills(self, prefetch=None):
        keys = []
        with self.up(delays=",".join(["100ms"] * 10), concurrency=2, prefetch=prefetch):
            for _ in range(4):
                with self.handler("gunicorn"):
                    for _ in range(20):
                        keys.append(str(len(keys)))
                        timer = {"key": keys[-1], "after": "1s", "data": {"linger": 0.1}}
                        self.job(sleep=0.1, linger=0.2, body={"timers": [timer]})
                    self.await_new_call()
                    os.kill(self.worker_pid(), signal.SIGKILL)
                    time.sleep(0.5)  # A request that was on its way arrives.
                    self.await_new_call()
            with self.handler("gunicorn"):
                self.await_receipts(160)
            self.assertCountEqual(self.sql("SELECT key FROM effects"), keys + [None] * 80)
            self.assertGreater(len(self.calls()), 160)
            self.assertEqual((self.count("event_timers"), self.dead_letters("invoice")), (0, "[]"))


class Prefetch(JobsTest):
    await_new_call = Faults.await_new_call

    def test_random_kills(self):
        Faults.test_random_kills(self, prefetch=16)

    def test_a_drain_and_a_cancellation_during_a_backlog(self):
        with self.handler("uvicorn"), self.up(prefetch=16):
            jobs = [self.job(sleep=8), *(self.job(sleep=0.2) for _ in range(30))]
            running = "/live-jobs/running?prefetched=true"
            eventually("15 wait", lambda: self.system.get(running, "invoice")["prefetched"], jobs[1:16])
            canceled = [jobs.pop(20), jobs.pop(5)]
            for job in canceled:
                self.system.orderctl("jobs", "cancel", "invoice", "--id", job)
            self.system.orderctl("scale", "invoice=0")
            self.assertLess(len(self.calls()), 16)
            self.system.orderctl("scale", "invoice=1")
            for job in jobs:
                self.check(job)
            self.assertEqual([self.state(job) for job in canceled], ["rejected"] * 2)
            self.assertEqual((len(self.calls()), self.dead_letters("invoice")), (29, "[]"))


class Settings(JobsTest):
    def test_a_change_of_the_mode_keeps_waiting_events(self):
        self.system.settings["ENDPOINT_MODE"] = "jobs"
        # With that variable, this service would need a list of events.
        with self.up(mode=None, events=None, delays="1s"):
            for number, mode in enumerate(["jobs", "webhooks"], 1):
                self.system.orderctl("scale", "invoice=1")
                orders = [self.place() for _ in range(5)]
                eventually("the breaker opens", lambda: self.readiness().status, 503)
                self.system.orderctl("scale", "invoice=0")
                self.configure(mode=mode, delays="1s")
                with self.handler("uvicorn"):
                    self.system.orderctl("scale", "invoice=1")
                    self.await_receipts(5 * number)
                for order in orders:
                    [call] = self.calls(subject=order)
                    self.assertEqual("webhook-attempt" in call["headers"], mode == "jobs")

    def test_a_timer_is_not_sent_as_a_webhook(self):
        with self.handler("uvicorn"), self.up():
            self.check(self.job(body={"timers": [{"key": "a", "after": "1d"}]}))
            self.configure(mode=None, events="all")
            self.system.orderctl("restart", "invoice")
            timer = self.system.value("invoice", "SELECT id FROM event_timers")
            self.system.orderctl("jobs", "run", "invoice", "--id", timer)
            eventually("a dead letter", lambda: "needs endpoint.mode jobs" in self.dead_letters("invoice"), timeout=30)

    def test_workers_share_the_rate_and_compare_their_modes(self):
        with self.handler("uvicorn"), self.up(rate=2):
            self.system.orderctl("scale", "invoice=2")
            for job in [self.job() for _ in range(11)]:
                self.check(job)
            self.assertGreater(self.calls()[-1]["time"] - self.calls()[0]["time"], 4)
            self.configure(mode="webhooks")
            self.system.orderctl("scale", "invoice=3")
            eventually("a warning", lambda: "differ in endpoint.mode" in self.command("doctor").stdout, pause=2)

    def test_own_types_can_be_posted_but_not_that_of_timers(self):
        self.system.settings["EVENT_TYPES"] = "invoice.timer,kitchen.timer"
        with self.up():
            eventually("the announcement", lambda: "invoice.timer" in json.dumps(self.system.get("/services")))
        with self.up("--workers", "invoice=0"):
            self.job()
            self.post("kitchen.timer", {})
            self.assertEqual(self.system.request("POST", "/events", {"type": "invoice.timer"}, "a").status, 422)

    def test_checks(self):
        self.configure()
        for flag, code, text in [
            ("--endpoint-events=all", 78, "must list the types"),
            ("--endpoint-timeout=16m", 78, "to 15m"),
            ("--endpoint-prefetch=0", 78, "from 1 to 2000"),
            ("--worker-prefetch=9", 0, "worker.prefetch is ignored"),
        ]:
            command = [self.program, "--check-settings", f"--config-directory={self.folder}", flag]
            result = subprocess.run(command, capture_output=True, text=True, timeout=TIMEOUT, check=False)
            self.assertEqual(result.returncode, code)
            self.assertIn(text, result.stdout + result.stderr)


if __name__ == "__main__":
    unittest.main()
