"""`orderctl pause` stops the jobs of a service without a fault, and `resume` continues them."""

import json
import os
import re
import signal
import time
import unittest

from harness.basics import eventually
from harness.fast_jobs import FastJobsTest
from harness.jobs import TYPE, from_now, seconds
from harness.ports import reserve

GAUGE = "service_pause_end_timestamp_seconds"


class PauseTest(FastJobsTest):
    def pause(self, *arguments, service="invoice"):
        return self.system.report("pause", service, *arguments)

    def faults(self, service="invoice"):
        findings = json.loads(self.command("doctor", "--json", CONFIG_DIRECTORY=self.folder).stdout)
        return [each for each in findings if each["state"] in ["problem", "warning"] and service in each["check"]]


class Jobs(PauseTest):
    def test_no_call_is_made_although_the_workers_are_killed(self):
        with self.up(events=TYPE, delays="1s", concurrency=4):
            jobs = self.backlog([{"sleep": 0.03}] * 1500, workers=2)
            eventually("jobs run", lambda: len(self.started) > 50, pause=0.02)
            self.assertEqual(self.pause("--reason", "maintenance")["running"], 0)
            count = len(self.started)
            self.assertEqual(self.service()["waiting"], len(jobs) - count)
            self.assertLess(count, len(jobs))
            killed = {each["pid"] for each in self.system.state["processes"] if each["name"].startswith("invoice")}
            for pid in killed:
                os.kill(pid, signal.SIGKILL)
            jobs += self.enqueue([{}] * 10)
            eventually("they are back", lambda: self.log().count("Service paused"), 4)
            self.system.orderctl("restart", "invoice")
            self.assertEqual((self.readiness().status, self.faults()), (200, []))
            self.assertEqual((self.service()["workers"], len(self.started)), (2, count))
            self.system.orderctl("resume", "invoice")
            self.await_receipts(len(jobs))
            self.assertEqual(sorted(self.called()), sorted(jobs))
            self.assertEqual({job["webhook-attempt"] for job in self.started}, {"1"})
            self.assertEqual([each["name"] for each in self.system.broker("GET", "queues/{}") if "paused" in each["name"]], [])

    def test_a_running_job_finishes_and_the_held_ones_return(self):
        with self.up(events=TYPE, concurrency=2, prefetch=6):
            jobs = self.enqueue([{"hold": True}] * 2 + [{}] * 4)
            self.await_held(2)
            self.assertIn("2 jobs still run", self.system.orderctl("pause", "invoice"))
            self.assertEqual((self.service()["waiting"], self.prefetched()), (4, []))
            self.release.set()
            self.await_receipts(2)
            self.assertEqual(len(self.started), 2)

            self.release.clear()
            jobs += self.enqueue([{"hold": True}])
            self.system.orderctl("resume", "invoice")
            self.await_held(3)
            self.pause()
            jobs += self.enqueue([{}])
            self.system.orderctl("resume", "invoice")
            eventually("a job starts beside the long one", lambda: sorted(self.called()), sorted(jobs), timeout=30)
            self.release.set()

    def test_jobs_that_wait_for_their_server_or_a_rate_limit(self):
        with self.up(events=TYPE, url="http://127.0.0.1:1/", delays="100ms", concurrency=2):
            jobs = self.enqueue([{}] * 5)
            eventually("the worker is not ready", lambda: self.readiness().status, 503)
            self.assertEqual(self.pause()["running"], 0)
            eventually("it is ready", lambda: self.readiness().status, 200, timeout=10)
            self.assertEqual((self.metric("circuit_breaker_open", "invoice"), self.faults()), (0, []))

            self.configure(events=TYPE, concurrency=4, rate=0.1)
            self.system.orderctl("restart", "invoice")
            self.system.orderctl("resume", "invoice")
            eventually("one job runs", self.called)
            self.assertEqual(self.pause()["running"], 0)
            self.assertEqual((len(self.started), self.service()["waiting"]), (1, len(jobs) - 1))

    def test_timers_wait_until_the_pause_ends_by_itself(self):
        with self.up(events=TYPE, schedule="invoice.tick=1s"):
            until = self.pause("--for", "6s")["pause"]["until"]
            count = len(self.started)
            self.assertEqual(self.metric(GAUGE, "invoice"), seconds(until))
            while from_now(1) < until:
                self.assertEqual((len(self.started), self.service()["waiting"] <= 1), (count, True))
            eventually("the schedule goes on", lambda: len(self.started) > count + 1, timeout=30)
            self.assertNotIn("pause", self.service())

    def test_inventory_keeps_its_routes_and_later_its_stock(self):
        with self.up(events=TYPE):
            orders = [self.place() for _ in range(40)]
            for order in orders[::2]:
                self.system.orderctl("cancel", order)
            self.system.orderctl("scale", "inventory=1")
            self.pause(service="inventory")
            waiting = self.place()
            self.system.orderctl("stock", "2")
            self.assertIn("running worker", self.command("services", "retire", "inventory", "--force").stderr)
            accept = ["database", "accept", "inventory", self.place()]
            self.assertIn("consumer", self.command(*accept).stderr)
            self.assertIn("paused worker", self.command(*accept, "--management-url", f"http://127.0.0.1:{reserve()}").stderr)
            self.assertEqual((self.order(waiting)["status"], self.faults("inventory")), ("accepted", []))
            self.system.orderctl("resume", "inventory")
            self.await_status(waiting, "reserved")


class Tools(PauseTest):
    def test_the_tools_show_a_pause_that_was_set_without_a_worker(self):
        with self.up(events=TYPE):
            self.system.orderctl("scale", "invoice=0")
            [job] = self.enqueue([{}])
            pause = self.pause("--for", "20m", "--reason", "partner <down>")["pause"]
            self.assertAlmostEqual(seconds(pause["until"]), time.time() + 1200, delta=60)
            for workers in [0, 1]:
                self.system.orderctl("scale", f"invoice={workers}")
                self.assertEqual((self.service()["pause"], self.faults()), (pause, []))
                for command in ["services", "doctor"]:
                    self.assertRegex(self.command(command).stdout, r"paused until 2\d{3}-.*: partner <down>")
                eventually("the dashboard shows it", lambda: "partner &lt;down&gt;" in self.dashboard())
                gauge = rf'{GAUGE}{{service="invoice"}} {int(seconds(pause["until"]))}'
                eventually("the dashboard's gauge", lambda gauge=gauge: re.search(gauge, self.dashboard("metrics")))
            self.assertIn("the service is paused", self.system.orderctl("jobs", "list", "invoice"))
            self.assertEqual(self.started, [])

            page = self.dashboard("pause", b"service=invoice&action=resume")
            self.assertRegex(page, "(?s)invoice is resumed.*invoice is not paused")
            eventually("the job runs", self.called, [job])
            page = self.dashboard("pause", b"service=invoice&action=pause&duration=&reason=by+button")
            self.assertIn("paused until it is resumed: by button", page)
            self.assertEqual(self.metric(GAUGE, "invoice"), float("inf"))

    def test_the_dashboard_offers_both_buttons_if_the_pause_is_unknown(self):
        with self.up(events=TYPE):
            self.system.orderctl("scale", "invoice=0")
            self.system.execute("invoice", "ALTER TABLE service_pauses RENAME TO unreadable;")
            unknown = "(?s)unknown whether invoice is paused.*>Pause</button>.*>Resume</button>"
            eventually("the page says so", lambda: re.search(unknown, self.dashboard("pause?service=invoice")))

    def test_the_last_state_holds_if_the_pause_cannot_be_read(self):
        with self.up(events=TYPE):
            self.pause()
            self.system.execute("invoice", "ALTER TABLE service_pauses RENAME TO unreadable;")
            self.enqueue([{}])
            eventually("a read fails", lambda: self.metric("database_last_error_age_seconds", "invoice") >= 0, ignoring=AssertionError)
            self.system.execute("invoice", "ALTER TABLE unreadable RENAME TO service_pauses;")
            self.assertEqual((self.service()["waiting"], self.started), (1, []))

    def test_refusals_and_workers_that_do_not_follow(self):
        with self.up("--workers", "invoice=2", events=TYPE):
            for arguments, code, text in [
                (["order-service"], 1, "cannot be paused"),
                (["invoce"], 1, "Did you mean invoice?"),
                (["invoice", "--for", "20"], 64, "--for must be a duration"),
                (["invoice", "--reason", "a\nb"], 64, "--reason must be one line"),
            ]:
                result = self.command("pause", *arguments)
                self.assertEqual((result.returncode, text in result.stderr), (code, True), result)
            pid = self.worker_pid("invoice-worker-2")
            os.kill(pid, signal.SIGSTOP)
            try:
                result = self.command("pause", "invoice")
            finally:
                os.kill(pid, signal.SIGCONT)
            self.assertEqual(result.returncode, 1, result)
            self.assertRegex(result.stdout, r"Could not ask (invoice-worker-2 [^,]*|http://[^,]*)\n")
            self.assertEqual(self.pause()["pause"], {"reason": None, "until": None})
            os.kill(pid, signal.SIGSTOP)
            try:
                result = self.command("resume", "invoice")
            finally:
                os.kill(pid, signal.SIGCONT)
            self.assertEqual((result.returncode, "1 paused worker" in result.stdout + result.stderr), (1, True), result)


if __name__ == "__main__":
    unittest.main()
