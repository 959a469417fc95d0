"""Delayed events and a schedule, while two order services, three workers and the broker are killed at random."""

import concurrent.futures
import contextlib
import http.client
import os
import random
import signal
import subprocess
import threading
import time
import unittest

from harness import basics
from harness.basics import ROOT, TIMEOUT, eventually
from harness.jobs import TYPE, JobsTest, seconds
from harness.ports import reserve
from harness.system import PROGRAMS, System

KILLS = ["second", "order-service", "invoice-worker-1", "invoice-worker-2", "invoice-worker-3"] * 3 + ["rabbitmq"]


class Faults(JobsTest):
    def new_system(self):
        """It has a broker of its own."""
        return System(ROOT, PROGRAMS, postgres=os.environ.get("TEST_POSTGRES_URL"))

    def start_second(self):
        state, database = self.system.state, f"sqlite:{self.system.directory}/order-service.db"
        settings = {"DATABASE_URL": self.system.settings.get("DATABASE_URL", database), "HTTP_PORT": str(self.ports[1])}
        settings |= {"RABBITMQ_URL": state["rabbitmq"], "LOG_LEVEL": "critical", "UP_DIRECTORY": self.folder}
        self.second = subprocess.Popen([PROGRAMS / "order-service"], env=settings, cwd=self.folder)

    def kill_second(self):
        self.second.kill()
        self.second.wait(TIMEOUT)

    def send(self, method, path, body=None, key=""):
        """Repeats the request at either order service until its outcome is known."""

        def known():
            url = f"http://127.0.0.1:{random.choice(self.ports)}{path}"
            response = basics.http(method, url, body, {"Idempotency-Key": key} if key else {})
            return response if response.status < 500 else None

        return eventually(f"{method} {path}", known, ignoring=(OSError, http.client.HTTPException))

    def load(self, stop):
        """Returns the due time of each event that must run, and the ids of the canceled ones."""
        due, canceled = {}, set()
        while not stop.wait(0.05) and len(due) < 2000:
            body = {"type": TYPE, "after": f"{random.randrange(3000)}ms"}
            event = self.send("POST", "/events", body, str(len(due))).body["event"]
            due[event["id"]] = int(event["id"].replace("-", "")[:12], 16) / 1000
            if random.random() < 0.3:
                victim = random.choice(list(due)[-20:])
                if self.send("DELETE", f"/events/{victim}").status == 204:
                    canceled.add(victim)
        return {job: time for job, time in due.items() if job not in canceled}, canceled

    def kill(self, name):
        if name == "second":
            self.kill_second()
            return self.start_second()
        for process in self.system.state["processes"]:
            if process["name"] == name:
                with contextlib.suppress(ProcessLookupError):
                    os.kill(process["pid"], signal.SIGKILL)

    def test_each_event_takes_effect_once_and_never_early(self):
        self.ports, stop = [reserve(), reserve()], threading.Event()
        self.system.settings["HTTP_PORT"] = str(self.ports[0])
        with self.handler("uvicorn"), self.up("--workers", "invoice=3", schedule="shop.tick=2s", delays="1s,1s,1s"):
            self.start_standard_workers()
            self.start_second()
            self.addCleanup(self.kill_second)
            with concurrent.futures.ThreadPoolExecutor() as pool:
                loading = pool.submit(self.load, stop)
                try:
                    for name in random.sample(KILLS, len(KILLS)):
                        time.sleep(1 + 2 * random.random())
                        self.kill(name)
                finally:
                    stop.set()
                due, canceled = loading.result()
            eventually("all have run", lambda: due.keys() - {call["id"] for call in self.calls()}, set(), timeout=240)
            self.await_clean_audit()
            calls = self.calls(type=TYPE)
            self.assertEqual({call["id"] for call in calls}, due.keys())
            self.assertTrue(canceled and all(call["time"] >= due[call["id"]] for call in calls))
            self.assertEqual(self.system.number("order-service", "SELECT COUNT(*) FROM events"), len(due))
            runs = {call["id"]: seconds(call["timestamp"]) for call in self.calls(type="shop.tick")}
            self.assertEqual(len(set(runs.values())), len(runs))
            self.assertGreater(len(runs), 10)
            print(f"{len(due)} events in {len(calls)} calls, {len(canceled)} canceled, {len(runs)} periodic runs")


if __name__ == "__main__":
    unittest.main()
