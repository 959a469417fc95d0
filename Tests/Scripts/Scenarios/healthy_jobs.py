"""A job uses no attempt if its handler postpones it, or if its server has closed a kept connection."""

import itertools
import json
import socket
import sys
import threading
import time
import unittest
import uuid

from harness.basics import ROOT, eventually, process
from harness.jobs import SECRET, TYPE, JobsTest

DEAD = "dead-lettered"


class Postponed(JobsTest):
    def later(self, status, seconds):
        return self.job(status=status, headers={"Retry-After": seconds}, repaired={"status": 200})

    def attempts(self, job):
        return [call["headers"]["webhook-attempt"] for call in self.calls(id=job)]

    def test_retry_after_uses_no_attempt(self):
        with self.handler("uvicorn"), self.up(delays="1s"):
            jobs = [self.later(429, "1"), self.later(503, "0"), self.later(503, "3600")]
            self.check(self.job())
            for status, headers in [(429, {}), (503, {}), (500, {"Retry-After": "1"})]:
                self.check(self.job(status=status, headers=headers), DEAD, 2)
            eventually("each comes three times", lambda: all(len(self.calls(id=job)) >= 3 for job in jobs), timeout=30)
            self.assertIn("no attempt used: the endpoint returned 429", self.system.orderctl("events", "show", jobs[0]))
            for job in jobs:
                self.sql("INSERT INTO repairs VALUES (?)", job)
            for job in jobs:
                eventually("it is done", lambda job=job: self.state(job), "done")
                times = [call["time"] for call in self.calls(id=job)]
                self.assertGreaterEqual(min(second - first for first, second in itertools.pairwise(times)), 5)
                self.assertEqual(set(self.attempts(job)), {"1"})

    def test_the_time_is_rounded_up_and_ends_after_a_day(self):
        def queued():
            return self.system.report("jobs", "list", "--state", "retrying")

        set_clock_ahead = self.use_movable_clock()
        # The handler refuses a signature from the future, so it gets the same clock.
        with self.handler("uvicorn", **self.system.settings), self.up(delays="1s,2m,10m"):
            job = self.later(429, "61")
            eventually("it waits", lambda: self.system.broker("GET", "queues/{}/invoice.retry.2m").get("messages"), 1)
            self.assertEqual([each["id"] for each in queued()], [job])
            set_clock_ahead(86_400)
            self.system.orderctl("jobs", "run", "invoice", "--all")
            eventually("it is dead", lambda: self.state(job), DEAD, timeout=30)
            self.assertIn("postponed for 24h", self.dead_letters("invoice"))
            self.system.orderctl("dead-letters", "replay", "invoice", "--id", job)
            eventually("the replay is postponed", lambda: (len(self.calls()), self.state(job)), (3, "retrying"), timeout=30)


class Connections(JobsTest):
    def test_uwsgi(self):
        options = ["--plugin=python3", f"--virtualenv={sys.prefix}", f"--http-socket=127.0.0.1:{self.port}", "--die-on-term"]
        command = ["uwsgi", *options, "--master", "--processes=2", "--disable-logging", "--module=job_handler:wsgi"]
        settings = {"HANDLER_DATABASE": self.folder / "handler.db", "ENDPOINT_SECRET": SECRET, "PYTHONDONTWRITEBYTECODE": "1"}
        with process(command, "spawned uWSGI worker 2", settings, ROOT / "Tests/Programs/Servers"), self.up(concurrency=2):
            batch = [{"type": TYPE, "key": str(key), "data": {"headers": {"Content-Length": "4"}}} for key in range(1000)]
            self.system.request("POST", "/events/batch", batch)
            eventually("all have ended", lambda: self.metric('worker_events_total(?={[^}]*"(?:done|dead_lettered)")', "invoice"), 1000)
            self.assertEqual((self.count("event_receipts"), len(self.calls())), (1000, 1000))

    def serve(self, listener, requests):
        """Responds to the first request of a connection with its `first`, and to a later one with its `reused`."""
        while True:
            try:
                connection, _ = listener.accept()
            except OSError:
                return
            with connection, connection.makefile("rb") as stream:
                for turn in itertools.chain(["first"], itertools.repeat("reused")):
                    lines = itertools.takewhile(bytes.strip, stream)
                    headers = dict(line.decode().strip().split(": ", 1) for line in lines if b": " in line)
                    if not headers:
                        break
                    plan = json.loads(stream.read(int(headers["Content-Length"])))["data"]
                    requests.append(headers["webhook-id"])
                    time.sleep(plan.get("sleep", 0))
                    if plan.get("crashes"):
                        listener.close()
                    connection.sendall(plan.get(turn, "HTTP/1.1 204 No Content\r\n\r\n").encode())
                    if turn in plan:
                        break

    def test_only_a_reused_connection_that_ends_at_once_is_tried_again(self):
        requests = []
        listener = self.enterContext(socket.create_server(("127.0.0.1", self.port)))
        threading.Thread(target=self.serve, args=(listener, requests), daemon=True).start()
        with self.up():
            for plan, state, count in [
                ({"reused": ""}, "done", 2),
                ({"reused": "", "first": ""}, DEAD, 2),
                ({"reused": "", "sleep": 1.2}, DEAD, 1),
                ({"reused": "HTTP/1.1 200 OK\r\n"}, DEAD, 1),
                ({"reused": "", "crashes": True}, DEAD, 1),
            ]:
                batch = [{"type": TYPE, "key": str(uuid.uuid4()), "data": data} for data in [{}, plan]]
                job = self.system.request("POST", "/events/batch", batch).body["results"][1]["event"]["id"]
                eventually(f"{plan} has ended", lambda job=job: self.state(job) != "pending")
                self.assertEqual((self.state(job), requests.count(job)), (state, count), plan)
            self.assertIn("closed before the response", self.system.orderctl("events", "show", job))


if __name__ == "__main__":
    unittest.main()
